//! A user's model for the linearizability checker. A search calls it millions of times, so it keeps one
//! engine. Each call has the full limit of steps.

use std::rc::Rc;

use rquickjs::{Context, Ctx, Function, Object, Persistent, Value};
use splitbrain::protocols::mapreduce::script::{Call, Failure, FailureKind};

use crate::built_ins::BuiltIns;
use crate::failure::{failure, of_limit, of_thrown};
use crate::limits::Limits;
use crate::meter::{Limit, Meter};
use crate::output::Output;
use crate::sandbox::{engine, prepare_globals, program, script};

const DRIVER: &str = include_str!("model.js");

/// A model that was loaded. States and operations are JSON. An error is a sentence for the model's author.
pub struct Model {
    // Values of an engine must be dropped before it.
    /// The object that model.js returns, with the functions `initial`, `step` and `reads`.
    driver: Persistent<Object<'static>>,
    describe_exception: Persistent<Function<'static>>,
    engine: Context,
    /// Its `meter` counts the engine's steps and memory, and records a limit that was exceeded.
    output: Rc<Output>,
    code: String,
}

impl Model {
    /// Loads a model, and runs the code outside of its functions.
    pub fn new(code: &str) -> Result<Model, String> {
        // Setting up an engine can fail only for lack of memory, so any error there is reported as that.
        let out_of_memory = |_| format_failure(&of_limit(Limit::Memory));
        // The limits are those of a MapReduce call without input.
        let meter = Rc::new(Meter::new(Limits::of(code, &Call::Check)));
        let engine = engine(&meter).map_err(out_of_memory)?;
        let output = Rc::new(Output::new(meter));
        let (driver, describe_exception) = engine.with(|ctx| {
            let helpers = prepare_globals(&ctx, &output, BuiltIns::Checked).map_err(out_of_memory)?;
            // `within` leaves only a small stack, so that parsing deeply nested code fails safely.
            let driver = output.meter.within(|| {
                ctx.eval_with_options::<Value, _>(code, program())?;
                ctx.eval_with_options::<Function, _>(DRIVER, script("splitbrain", true))?
                    .call::<_, Object>((helpers.write,))
            });
            let driver = value_or_message(&ctx, driver, &helpers.describe_exception, code, &output)?;
            Ok::<_, String>((
                Persistent::save(&ctx, driver),
                Persistent::save(&ctx, helpers.describe_exception),
            ))
        })?;
        Ok(Model { driver, describe_exception, engine, output, code: code.into() })
    }

    /// Returns the state before the first operation.
    pub fn initial(&self) -> Result<String, String> {
        self.call("initial", "", "").map(Option::unwrap_or_default)
    }

    /// Returns the state after an operation; none if its answer is impossible.
    pub fn step(&self, state: &str, operation: &str) -> Result<Option<String>, String> {
        self.call("step", state, operation)
    }

    /// Returns true if the model says that an operation changes no state.
    pub fn reads(&self, operation: &str) -> Result<bool, String> {
        self.call("reads", "", operation).map(|yes| yes.is_some())
    }

    /// Calls the function `name` of model.js, the wrapper around the user's model, with a fresh limit of
    /// steps. Returns its text, or none for `undefined`.
    fn call(&self, name: &str, state: &str, operation: &str) -> Result<Option<String>, String> {
        // The limit grows with the size of the input, like that of a map over one record.
        let input = Call::Map { records: &[(state, operation)], skipping: false };
        self.output.meter.refuel(Limits::of(&self.code, &input).steps);
        self.engine.with(|ctx| {
            let describe_exception =
                self.describe_exception.clone().restore(&ctx).expect("it is a value of this engine");
            let driver = self.driver.clone().restore(&ctx);
            let result = driver.and_then(|driver| driver.get::<_, Function>(name)?.call((state, operation)));
            value_or_message(&ctx, result, &describe_exception, &self.code, &self.output)
        })
    }
}

/// Returns the value of a call into the model, or a sentence for its author if it threw or exceeded a limit.
/// `describe_exception` is a JavaScript function that gives an exception's text and stack trace, and `code`
/// is the model's source.
fn value_or_message<'js, T>(
    ctx: &Ctx<'js>,
    result: rquickjs::Result<T>,
    describe_exception: &Function<'js>,
    code: &str,
    output: &Output,
) -> Result<T, String> {
    let result =
        result.map_err(|error| match describe_exception.call::<_, Vec<String>>((ctx.catch(),)).as_deref() {
            Ok([message, stack]) if error.is_exception() => of_thrown(code, output, message, stack),
            _ => failure(FailureKind::Program, "it cannot be read as JavaScript in UTF-8"),
        });
    match output.meter.exceeded() {
        Some(limit) => Err(format_failure(&Failure {
            line: result.err().and_then(|failure| failure.line),
            ..of_limit(limit)
        })),
        None => result.map_err(|failure| format_failure(&failure)),
    }
}

/// Formats a failure for the model's author, with its line if that is known.
fn format_failure(Failure { line, message, .. }: &Failure) -> String {
    format!("your model{}: {message}", line.map(|line| format!(", line {line}")).unwrap_or_default())
}
