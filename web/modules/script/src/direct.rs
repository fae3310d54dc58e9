//! Quick ways into QuickJS that `rquickjs` does not offer.
#![allow(unsafe_code)] // These are calls of C functions.

use std::ffi::{CString, c_int};
use std::sync::OnceLock;

use rquickjs::allocator::RustAllocator;
use rquickjs::context::intrinsic;
use rquickjs::{Context, Ctx, Error, Function, Result, Runtime, Value, qjs};

use crate::limits::STACK;

/// One of our own scripts, whose value is a function. It is compiled once, since compiling would take most of
/// a short call.
pub(crate) struct OwnScript {
    source: &'static str,
    bytecode: OnceLock<Vec<u8>>,
}

impl OwnScript {
    pub(crate) const fn new(source: &'static str) -> Self {
        OwnScript { source, bytecode: OnceLock::new() }
    }

    /// Evaluates the script in strict mode, under the file name `splitbrain`.
    pub(crate) fn evaluate<'js>(&self, ctx: &Ctx<'js>) -> Result<Function<'js>> {
        let bytecode = match self.bytecode.get() {
            Some(bytecode) => bytecode,
            None => compile(self.source).map(|bytecode| self.bytecode.get_or_init(|| bytecode))?,
        };
        let (raw, flags) = (ctx.as_raw().as_ptr(), qjs::JS_READ_OBJ_BYTECODE as c_int);
        // SAFETY: this very library has written the bytecode. `JS_EvalFunction` takes the compiled script
        // over.
        unsafe {
            let script = qjs::JS_ReadObject(raw, bytecode.as_ptr(), bytecode.len() as _, flags);
            owned(ctx, if qjs::JS_IsException(script) { script } else { qjs::JS_EvalFunction(raw, script) })?
                .get()
        }
    }
}

/// Compiles a script in an engine of its own, so that the first call of a program has as much memory as any
/// other.
fn compile(source: &str) -> Result<Vec<u8>> {
    // A script that TypeScript imports too has its function as the default export.
    let source = source.replace("\nexport default ", "\n");
    let text = CString::new(source.as_str())?;
    let runtime = Runtime::new_with_alloc(RustAllocator)?;
    // The usual limit is more than a WebAssembly module has.
    runtime.set_max_stack_size(STACK);
    Context::custom::<(intrinsic::Eval, intrinsic::RegExpCompiler)>(&runtime)?.with(|ctx| {
        let (raw, flags) = (ctx.as_raw().as_ptr(), qjs::JS_EVAL_FLAG_STRICT | qjs::JS_EVAL_FLAG_COMPILE_ONLY);
        // SAFETY: both texts end with a zero. `JS_WriteObject` returns null or a buffer of `size` bytes,
        // which is ours to free.
        unsafe {
            let script =
                qjs::JS_Eval(raw, text.as_ptr(), source.len() as _, c"splitbrain".as_ptr(), flags as c_int);
            let (script, mut size) = (owned(&ctx, script)?, 0);
            let buffer =
                qjs::JS_WriteObject(raw, &mut size, script.as_raw(), qjs::JS_WRITE_OBJ_BYTECODE as c_int);
            if buffer.is_null() {
                return Err(Error::Allocation);
            }
            let bytecode = std::slice::from_raw_parts(buffer, size as usize).to_vec();
            qjs::js_free(raw, buffer.cast());
            Ok(bytecode)
        }
    })
}

/// Returns an array of these numbers. It takes no step.
pub(crate) fn array_of<'js>(ctx: &Ctx<'js>, numbers: &[i32]) -> Result<Value<'js>> {
    let values: Vec<_> = numbers.iter().map(|&number| qjs::JS_MKVAL(qjs::JS_TAG_INT, number)).collect();
    let count = c_int::try_from(values.len()).map_err(|_| Error::Allocation)?;
    // SAFETY: the engine copies `count` values, and integers own no memory.
    unsafe { owned(ctx, qjs::JS_NewArrayFrom(ctx.as_raw().as_ptr(), count, values.as_ptr())) }
}

/// Defines the engine's own `Date`.
pub(crate) fn add_date(ctx: &Ctx<'_>) -> Result<()> {
    // SAFETY: the context is alive, and has no `Date` yet.
    if unsafe { qjs::JS_AddIntrinsicDate(ctx.as_raw().as_ptr()) } < 0 {
        Err(Error::Exception)
    } else {
        Ok(())
    }
}

/// Takes over what a function of the engine has returned in `ctx`. The caller must own the value.
pub(crate) unsafe fn owned<'js>(ctx: &Ctx<'js>, value: qjs::JSValue) -> Result<Value<'js>> {
    // SAFETY: the caller's promise is passed on.
    unsafe {
        if qjs::JS_IsException(value) {
            Err(Error::Exception)
        } else {
            Ok(Value::from_raw(ctx.clone(), value))
        }
    }
}
