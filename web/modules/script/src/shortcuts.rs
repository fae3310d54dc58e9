//! Quick versions of `emit` and `RegExp.prototype.exec`, which a program calls for each word.
//!
//! The ordinary versions are wrappers in JavaScript. A saved run holds the very place at which a program
//! passed a limit, and that depends on each step of those wrappers. So the shortcuts charge a little more
//! than the wrappers would. If the call then keeps all limits, it would have kept them without shortcuts, and
//! its answer stands. If it does not, it is made again without them. The same happens if an error passes
//! through a shortcut, since its stack trace names other functions.
#![allow(unsafe_code)] // The safe way of `rquickjs` to be called from JavaScript costs more than all the work of `emit`.

use std::cell::Cell;
use std::ffi::{CStr, c_int};
use std::rc::Rc;

use rquickjs::qjs::{self, JSContext, JSValue};
use rquickjs::{Ctx, Function, Result};

use crate::direct::owned;
use crate::limits::STEPS_A_CALL;
use crate::meter::Limit;
use crate::output::Output;
use crate::program::looks_like_json;
use crate::sandbox::regexp_prototype;

/// At least what the `exec` of fuel.js costs: the price of a match, and its calls and jumps.
const STEPS_AN_EXEC: u64 = 110;

/// At least what the ordinary `emit` costs.
const STEPS_AN_EMIT: u64 = STEPS_A_CALL + 2;

pub(crate) struct Shortcuts {
    output: Rc<Output>,
    /// Steps that the first shortcut costs besides. Ticks and fuel.js charge late and round down, and this
    /// covers the difference.
    margin: Cell<Option<u64>>,
}

impl Shortcuts {
    /// Creates the shortcuts for a call that may use `steps`.
    pub(crate) fn new(output: Rc<Output>, steps: u64) -> Rc<Self> {
        Rc::new(Shortcuts { output, margin: Cell::new(Some(steps / 100)) })
    }

    /// Returns true if a call of the program `code` must be made again without shortcuts.
    pub(crate) fn have_failed(&self, code: &str) -> bool {
        // The ordinary `emit` reports the limit on output, at the same pair and the same place either way. A
        // program that catches this error runs on, and then the place depends on its steps.
        let may_catch = code.contains("catch") || code.contains("finally");
        let depends_on_steps = |limit| limit != Limit::Output || may_catch;
        self.margin.get().is_none() && self.output.meter.exceeded().is_some_and(depends_on_steps)
    }

    /// Replaces `RegExp.prototype.exec` by a shortcut to the engine's own `exec`. It takes no step.
    pub(crate) fn replace_exec<'js>(self: &Rc<Self>, ctx: &Ctx<'js>, exec: &Function<'js>) -> Result<()> {
        regexp_prototype(ctx)?.set("exec", self.function(ctx, Some(quick_exec), c"exec", 1, exec)?)
    }

    /// Returns an `emit` that adds the usual pairs itself, and leaves all others to `ordinary`. It takes no
    /// step.
    pub(crate) fn emit<'js>(
        self: &Rc<Self>,
        ctx: &Ctx<'js>,
        ordinary: &Function<'js>,
    ) -> Result<Function<'js>> {
        self.function(ctx, Some(quick_emit), c"emit", 2, ordinary)
    }

    /// Makes a JavaScript function of `code`, which gets `inner` as its data and finds `self` in the context.
    fn function<'js>(
        self: &Rc<Self>,
        ctx: &Ctx<'js>,
        code: qjs::JSCFunctionData,
        name: &CStr,
        length: c_int,
        inner: &Function<'js>,
    ) -> Result<Function<'js>> {
        ctx.store_userdata(Owner(Rc::clone(self))).map_err(|_| rquickjs::Error::Unknown)?;
        let (raw, mut data) = (ctx.as_raw().as_ptr(), inner.as_raw());
        // SAFETY: the runtime owns `self` now, so the pointer is valid while any function can run. The engine
        // keeps its own reference to `data`.
        unsafe {
            qjs::JS_SetContextOpaque(raw, Rc::as_ptr(self).cast_mut().cast());
            owned(ctx, qjs::JS_NewCFunctionData2(raw, code, name.as_ptr(), length, 0, 1, &mut data))?.get()
        }
    }

    /// Returns the shortcuts of a context, after it has charged them `steps`. The context must have a
    /// function that `function` made.
    unsafe fn charged<'a>(ctx: *mut JSContext, steps: u64) -> &'a Shortcuts {
        // SAFETY: `function` has set the pointer.
        let this = unsafe { &*qjs::JS_GetContextOpaque(ctx).cast::<Shortcuts>() };
        this.output.meter.charge(steps + this.margin.take().unwrap_or(0));
        this
    }

    /// Calls `inner` with the first `count` of `given`, which must be valid. Ends the program if that throws
    /// or a limit is passed.
    unsafe fn call(
        &self,
        ctx: *mut JSContext,
        inner: JSValue,
        this: JSValue,
        count: c_int,
        given: *mut JSValue,
    ) -> JSValue {
        // SAFETY: the caller's promise is passed on.
        unsafe {
            if self.output.meter.exceeded().is_some() {
                return qjs::JS_Throw(ctx, qjs::JS_UNDEFINED);
            }
            let result = qjs::JS_Call(ctx, inner, this, count, given);
            if qjs::JS_IsException(result) {
                self.output.meter.exceed(Limit::Steps);
            }
            result
        }
    }
}

struct Owner(#[expect(dead_code, reason = "it only keeps the shortcuts alive")] Rc<Shortcuts>);

// SAFETY: it holds no value of JavaScript.
unsafe impl rquickjs::JsLifetime<'_> for Owner {
    type Changed<'to> = Owner;
}

unsafe extern "C" fn quick_exec(
    ctx: *mut JSContext,
    this: JSValue,
    _: c_int,
    given: *mut JSValue,
    _: c_int,
    exec: *mut JSValue,
) -> JSValue {
    // SAFETY: the engine passes the function's data, and at least as many arguments as its length says.
    unsafe { Shortcuts::charged(ctx, STEPS_AN_EXEC).call(ctx, *exec, this, 1, given) }
}

unsafe extern "C" fn quick_emit(
    ctx: *mut JSContext,
    this: JSValue,
    _: c_int,
    given: *mut JSValue,
    _: c_int,
    ordinary: *mut JSValue,
) -> JSValue {
    // SAFETY: the engine passes the function's data, and at least as many arguments as its length says.
    unsafe {
        let shortcuts = Shortcuts::charged(ctx, 0);
        let output = &shortcuts.output;
        if output.is_running()
            && let Some(value) = usual_value(ctx, *given.add(1))
            && let Some(key) = text(ctx, *given).filter(|key| key.bytes().all(|byte| byte != b'\n'))
            && output.has_room_for(&key, &value)
            && output.meter.charge(STEPS_AN_EMIT)
            && output.emit(key, value)
        {
            return qjs::JS_UNDEFINED;
        }
        shortcuts.call(ctx, *ordinary, this, 2, given)
    }
}

/// Returns the text of a value of `ctx` in an intermediate file, if it is a small integer or a text that
/// stays as it is.
unsafe fn usual_value(ctx: *mut JSContext, value: JSValue) -> Option<String> {
    // SAFETY: the caller's promise is passed on, and the tag says what the value holds.
    unsafe {
        if qjs::JS_VALUE_GET_TAG(value) != qjs::JS_TAG_INT {
            return text(ctx, value).filter(|text| !looks_like_json(text) && text != "null");
        }
        let number = qjs::JS_VALUE_GET_INT(value);
        Some(if number == 1 { "1".into() } else { number.to_string() })
    }
}

/// Returns a copy of a value of `ctx`, if it is a well-formed text.
unsafe fn text(ctx: *mut JSContext, value: JSValue) -> Option<String> {
    // SAFETY: the engine returns null or `length` bytes, which are valid until they are freed.
    unsafe {
        if qjs::JS_VALUE_GET_TAG(value) != qjs::JS_TAG_STRING {
            return None;
        }
        let mut length = 0;
        let start = qjs::JS_ToCStringLen2(ctx, &mut length, value, false);
        if start.is_null() {
            return None;
        }
        let text =
            str::from_utf8(std::slice::from_raw_parts(start.cast(), length as usize)).ok().map(String::from);
        qjs::JS_FreeCString(ctx, start);
        text
    }
}
