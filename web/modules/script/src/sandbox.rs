//! The environment of a program: the parts of the language that it can use, the function `count`, and
//! functions that Rust calls.

use std::rc::Rc;

use rquickjs::context::{EvalOptions, intrinsic};
use rquickjs::function::Opt;
use rquickjs::{Context, Ctx, Error, Exception, Function, Object, Result, Runtime, Value};

use crate::built_ins::BuiltIns;
use crate::direct::OwnScript;
use crate::failure::PROGRAM;
use crate::limits::{STACK, STEPS_A_CALL};
use crate::math;
use crate::memory::Counted;
use crate::meter::Meter;
use crate::output::Output;
use crate::trace::note;
use crate::unsupported::RANDOM;

static SANDBOX: OwnScript = OwnScript::new(include_str!("sandbox.js"));
static FUEL: OwnScript = OwnScript::new(include_str!("fuel.js"));

/// The parts of the language that a program can use. Dates are missing. So are features that show when memory
/// is collected, and binary arrays: they show the bits of a number, and machines differ in the sign bit of
/// *not a number*.
type Language = (
    intrinsic::Eval,
    intrinsic::RegExpCompiler,
    intrinsic::RegExp,
    intrinsic::Json,
    intrinsic::Proxy,
    intrinsic::MapSet,
    intrinsic::Promise,
);

/// Creates a JavaScript engine whose steps, memory and stack are limited by `meter`.
pub(crate) fn engine(meter: &Rc<Meter>) -> Result<Context> {
    // This computes nothing. It makes the linker give the engine our own `sin`, `exp` and so on, and not the
    // C library's.
    math::link();
    let runtime = Runtime::new_with_alloc(Counted(Rc::clone(meter)))?;
    runtime.set_max_stack_size(STACK);
    let meter_for_ticks = Rc::clone(meter);
    // `tick` charges steps, and returns true if the program may continue. The engine ends the program if the
    // handler returns true.
    runtime.set_interrupt_handler(Some(Box::new(move || !meter_for_ticks.tick())));
    // If an asynchronous function has too little stack to start, its error goes only into its promise and is
    // not reported. So the stack is checked whenever a promise is created.
    // `check_stack` records the stack limit as exceeded if too little stack is left.
    let meter_for_promises = Rc::clone(meter);
    runtime.set_promise_hook(Some(Box::new(move |_, _, _, _| meter_for_promises.check_stack())));
    Context::custom::<Language>(&runtime)
}

/// Functions of the engine that Rust calls. They are taken before the program runs, so the program cannot
/// replace them.
pub(crate) struct Helpers<'js> {
    pub(crate) describe_exception: Function<'js>,
    /// Returns the kind of an object.
    pub(crate) kind: Function<'js>,
    /// `JSON.parse`.
    pub(crate) parse: Function<'js>,
    /// The JSON of a list or a plain object, if JSON can hold all of it.
    pub(crate) write: Function<'js>,
    /// Makes the function `emit` of one that takes the key, the value and `write`.
    pub(crate) emitter: Function<'js>,
    /// `RegExp.prototype.exec`, before fuel.js has wrapped it.
    pub(crate) exec: Function<'js>,
    /// Sets the steps that fuel.js has not paid yet, and returns those before.
    pub(crate) swap_debt: Function<'js>,
}

/// Prepares a new context for a program: adds `count`, makes `Math.random` throw, and makes errors and
/// built-in functions cost steps. Returns the JavaScript helpers that Rust calls later.
pub(crate) fn prepare_globals<'js>(
    ctx: &Ctx<'js>,
    output: &Rc<Output>,
    built_ins: BuiltIns,
) -> Result<Helpers<'js>> {
    let output_for_pay = Rc::clone(output);
    // fuel.js calls this to charge for the work of built-in functions.
    let pay = Function::new(ctx.clone(), move |ctx: Ctx<'js>, steps: f64| {
        match output_for_pay.meter.charge(steps as u64) {
            true => Ok(()),
            false => Err(stop(&ctx)),
        }
    })?;
    let output_for_within = Rc::clone(output);
    // fuel.js calls this to run a built-in function that recurses with a smaller stack.
    let within = Function::new(ctx.clone(), move |work: Function<'js>| -> Result<Value<'js>> {
        output_for_within.meter.within(|| work.call(()))
    })?;
    let output_for_count = Rc::clone(output);
    let count =
        Function::new(ctx.clone(), move |ctx: Ctx<'js>, name: Opt<Value<'js>>, by: Opt<Value<'js>>| {
            count(&ctx, &output_for_count, name.0, by.0)
        })?
        .with_name("count")?
        .with_length(1)?;
    let throwing_random = Function::new(ctx.clone(), |ctx: Ctx<'js>| -> Result<()> {
        Err(Exception::throw_message(&ctx, RANDOM))
    })?
    .with_name("random")?;

    // `note` installs the hook that charges for each new error. It returns the function that formats a stack
    // trace.
    let trace = note(ctx, output)?;
    let helpers: Object = SANDBOX.evaluate(ctx)?.call((count, throwing_random, trace))?;
    let exec = regexp_prototype(ctx)?.get("exec")?;
    let swap_debt = FUEL.evaluate(ctx)?.call((pay, within, built_ins == BuiltIns::Checked))?;
    built_ins.install(ctx, output)?;
    Ok(Helpers {
        describe_exception: helpers.get(0)?,
        kind: helpers.get(1)?,
        parse: helpers.get(2)?,
        write: helpers.get(3)?,
        emitter: helpers.get(4)?,
        exec,
        swap_debt,
    })
}

pub(crate) fn regexp_prototype<'js>(ctx: &Ctx<'js>) -> Result<Object<'js>> {
    ctx.globals().get::<_, Object>("RegExp")?.get("prototype")
}

/// Returns the options for evaluating a script, in strict mode if `strict`. `name` is its file name in stack
/// traces.
pub(crate) fn script(name: &str, strict: bool) -> EvalOptions {
    let mut options = EvalOptions::default();
    options.strict = strict;
    options.filename = Some(name.to_string());
    options
}

/// Returns the options for the user's program, which is a classic script and not strict.
pub(crate) fn program() -> EvalOptions {
    script(PROGRAM, false)
}

/// Throws an error to a program that has exceeded a limit. The program may catch it, but the next tick ends
/// the program anyway.
pub(crate) fn stop(ctx: &Ctx<'_>) -> Error {
    Exception::throw_internal(ctx, "a limit was passed")
}

/// Throws an error of this crate to the program. The message says what was wrong and how to correct it.
pub(crate) fn complain(ctx: &Ctx<'_>, output: &Output, message: String) -> Error {
    // The engine cuts off messages after 255 bytes.
    debug_assert!(message.len() < 256, "a sentence of ours is short");
    // `complain` remembers the message and returns it, so that this error can later be told from the
    // program's own errors.
    Exception::throw_type(ctx, &output.complain(message))
}

/// Begins a call from the program into Rust, such as `emit` or `count`: charges steps for it. Throws the
/// message `error_if_not_running` if none of the program's functions is running, as in its top-level code.
pub(crate) fn called(ctx: &Ctx<'_>, output: &Output, error_if_not_running: &str) -> Result<()> {
    if !output.meter.charge(STEPS_A_CALL) {
        return Err(stop(ctx));
    }
    if output.is_running() { Ok(()) } else { Err(complain(ctx, output, error_if_not_running.into())) }
}

/// Implements the program's `count(name, by = 1)`: checks both, and adds to the counter.
fn count<'js>(
    ctx: &Ctx<'js>,
    output: &Output,
    name: Option<Value<'js>>,
    by: Option<Value<'js>>,
) -> Result<()> {
    called(ctx, output, "count can be called only while map, combine, partition or reduce runs")?;
    let refuse = |why: &str| Err(complain(ctx, output, why.into()));
    let Some(name) = name.as_ref().and_then(Value::as_string) else {
        return refuse("count takes a name first, which is a text: count(\"words\")");
    };
    let by = match by.filter(|by| !by.is_undefined()) {
        None => Some(1),
        // JavaScript is exact up to 2^53 - 1.
        Some(by) => by
            .as_number()
            .filter(|by| *by >= 0.0 && by.fract() == 0.0 && *by < 9_007_199_254_740_992.0)
            .map(|by| by as u64),
    };
    let Some(by) = by else {
        return refuse("count takes a whole number second, zero or more: count(\"letters\", word.length)");
    };
    let Ok(name) = name.to_string() else {
        return refuse("the name of a count is a whole text, without half a surrogate pair");
    };
    // `Output::count` returns false if a limit is exceeded, such as that on the number of counters or on the
    // length of their names.
    match output.count(&name, by) {
        true => Ok(()),
        false => Err(stop(ctx)),
    }
}
