//! Records every error that is created: it costs steps, and if the stack ran out, the limit on the stack
//! counts as exceeded.
//!
//! The engine checks its stack itself and throws an error. A program could catch that error and continue with
//! an answer that depends on the target. But for each exception and each new error, the engine calls a
//! function that prepares the stack trace. This module provides that function, and it works even if almost no
//! stack is left.
//!
//! One error is not reported, because the language says so: an iterator is closed because of another error,
//! and its method `return` needs more stack than is left. The work of that method is then not done.
#![allow(unsafe_code)] // The stack limit is changed while a program runs, and the safe function does not allow that.

use std::rc::Rc;

use rquickjs::function::FuncArg;
use rquickjs::{Ctx, Function, Object, Result, Value, qjs};

use crate::direct::OwnScript;
use crate::limits::{STACK, STACK_TO_NOTE, STEPS_AN_ERROR};
use crate::meter::Limit;
use crate::output::Output;

static TRACE: OwnScript = OwnScript::new(include_str!("trace.js"));

/// Installs the hook that the engine calls for each new error, which reports to the meter of `output`, the
/// counter of a program's limits. Returns the JavaScript function that gives the stack trace of an error as a
/// text.
pub(crate) fn note<'js>(ctx: &Ctx<'js>, output: &Rc<Output>) -> Result<Function<'js>> {
    let output = Rc::clone(output);
    // The hook: charges steps for the error, and records an overflow of the stack. The stack frames in
    // `frames` pass unchanged.
    let on_error = move |hook: FuncArg<Object<'js>>, error: Value<'js>, frames: Value<'js>| {
        let meter = &output.meter;
        meter.charge(STEPS_AN_ERROR);
        with_extra_stack(error.ctx(), || {
            if error.is_error() && call_hook_method(&hook, "ranOut", &error) {
                meter.exceed(Limit::Stack);
            }
            // The engine ignores ticks while it calls this function. The next tick has to end the program, so
            // the engine must not call this function any more.
            if meter.exceeded().is_some() {
                call_hook_method(&hook, "forget", &error);
            }
        });
        frames
    };
    TRACE.evaluate(ctx)?.call((Function::new(ctx.clone(), on_error)?,))
}

/// Calls the method `name` that trace.js has put on the hook, and returns its answer: `ranOut` tells whether
/// `error` is an overflow of the stack, and `forget` removes the hook. Returns false if the call fails, which
/// happens only after a limit was exceeded.
fn call_hook_method<'js>(hook: &Object<'js>, name: &str, error: &Value<'js>) -> bool {
    let answer = hook.get(name).and_then(|method: Function<'js>| method.call((error,)));
    answer.unwrap_or_else(|_| {
        error.ctx().catch();
        false
    })
}

/// Runs `work` with a slightly higher stack limit than the program has, so that it works even after the
/// program's stack ran out.
fn with_extra_stack(ctx: &Ctx<'_>, work: impl FnOnce()) {
    // Sets the engine's stack limit.
    // SAFETY: the runtime is the one that is running on this thread, and the call only sets two numbers in
    // it.
    let set_limit = |bytes: usize| unsafe {
        qjs::JS_SetMaxStackSize(qjs::JS_GetRuntime(ctx.as_raw().as_ptr()), bytes as _);
    };
    set_limit(STACK + STACK_TO_NOTE);
    work();
    set_limit(STACK);
}
