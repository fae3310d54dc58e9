//! A program that was loaded, and the calls of its functions. Arguments and results are texts.

use std::rc::Rc;

use rquickjs::convert::List;
use rquickjs::function::IntoArgs;
use rquickjs::{Coerced, Ctx, Error, FromJs, Function, IntoJs, Object, Result, Value};
use splitbrain::protocols::mapreduce::script::{Failure, FailureKind};
use splitbrain::protocols::mapreduce::user_program::Details;
use splitbrain::protocols::mapreduce::{Module, keys};

use crate::built_ins::BuiltIns;
use crate::direct::array_of;
use crate::failure::{failure, of_limit, of_thrown, shown};
use crate::limits::STEPS_A_CALL;
use crate::meter::Limit;
use crate::module;
use crate::output::Output;
use crate::sandbox::{Helpers, called, complain, prepare_globals, program, script, stop};
use crate::shortcuts::Shortcuts;

/// Returns the functions of a program: `undefined` if the name is not defined, and `null` if it is defined
/// but is not a function.
const FUNCTIONS: &str = r#"[
    typeof map === "function" ? map : typeof map === "undefined" ? undefined : null,
    typeof reduce === "function" ? reduce : typeof reduce === "undefined" ? undefined : null,
    typeof combine === "function" ? combine : typeof combine === "undefined" ? undefined : null,
    typeof partition === "function" ? partition : typeof partition === "undefined" ? undefined : null,
]"#;

/// The functions of a program, for the error that one is missing.
const SHAPE: &str = "a program defines map(key, value, emit) and reduce(key, values), and may define combine(key, values) and \
    partition(key, n)";

pub(crate) type ProgramResult<T> = std::result::Result<T, Failure>;

/// A value as a text, or else a few words that say what the value is. The outer error is an exception.
type Converted = Result<std::result::Result<String, &'static str>>;

pub(crate) struct Program<'a, 'js> {
    ctx: Ctx<'js>,
    code: &'a str,
    output: Rc<Output>,
    /// JavaScript helpers that were set up before the program ran, so that it cannot replace them. `write`
    /// makes JSON of plain data.
    helpers: Helpers<'js>,
    built_ins: BuiltIns,
    shortcuts: Option<&'a Rc<Shortcuts>>,
    /// The present step of a module; none for a script.
    step: Option<Object<'js>>,
}

pub(crate) struct Functions<'js> {
    pub(crate) map: Function<'js>,
    pub(crate) reduce: Function<'js>,
    pub(crate) combine: Option<Function<'js>>,
    pub(crate) partition: Option<Function<'js>>,
}

impl<'a, 'js> Program<'a, 'js> {
    /// Sets up the environment in `ctx`, and runs the top-level code of the program `code`. Returns the
    /// program and its functions.
    pub(crate) fn read(
        ctx: &Ctx<'js>,
        code: &'a str,
        module: Option<&Module>,
        output: &Rc<Output>,
        shortcuts: Option<&'a Rc<Shortcuts>>,
    ) -> ProgramResult<(Self, Functions<'js>)> {
        let built_ins = BuiltIns::of(module.and_then(|module| module.revision));
        // `prepare_globals` prepares the globals, such as `count`. It can fail only for lack of memory.
        let helpers = prepare_globals(ctx, output, built_ins).map_err(|_| of_limit(Limit::Memory))?;
        if let Some(shortcuts) = shortcuts {
            shortcuts.replace_exec(ctx, &helpers.exec).map_err(|_| of_limit(Limit::Memory))?;
        }
        let mut loaded = Program {
            ctx: ctx.clone(),
            code,
            output: Rc::clone(output),
            helpers,
            built_ins,
            shortcuts,
            step: None,
        };
        if code.contains('\0') {
            return Err(failure(
                FailureKind::Program,
                "a program is a text without the character of code zero",
            ));
        }
        let functions = match module {
            Some(module) => loaded.load_module(module),
            None => loaded.run_top_level(),
        };
        let is_first_job = module.is_some_and(|module| module.position.is_none());
        let functions = functions.map_err(|failure| match failure.kind {
            // The code expects `require`, or the classes of another framework. Such a job is refused, so its
            // error is in no fingerprint.
            FailureKind::Thrown if is_first_job && failure.message.starts_with("ReferenceError") => {
                let message = format!("{}. Note that {SHAPE}", failure.message);
                Failure { kind: FailureKind::Program, message, ..failure }
            }
            // These kinds are about a record, and no record is being processed here.
            FailureKind::Thrown | FailureKind::Wrong => Failure { kind: FailureKind::Program, ..failure },
            _ => failure,
        })?;
        Ok((loaded, functions))
    }

    fn load_module(&mut self, module: &Module) -> ProgramResult<Functions<'js>> {
        let step = self.settle(module::load(&self.ctx, module, &self.output))?;
        self.check_no_pending_jobs("the program")?;
        self.step = Some(step.clone());
        Ok(Functions {
            map: self.settle(step.get("map"))?,
            reduce: self.settle(step.get("reduce"))?,
            combine: self.settle(step.get("combine"))?,
            partition: self.settle(step.get("partition"))?,
        })
    }

    /// Returns the steps of a module, and what follows a round that is done.
    pub(crate) fn check(&self) -> ProgramResult<Details> {
        let Some(step) = &self.step else { return Ok(Details::default()) };
        let json: String = self.settle(step.get("check").and_then(|check: Function| check.call(())))?;
        serde_json::from_str(&json)
            .map_err(|error| failure(FailureKind::Program, format!("the steps cannot be read: {error}")))
    }

    /// Returns the present step of a module; none for a script.
    pub(crate) fn step(&self) -> Option<&Object<'js>> {
        self.step.as_ref()
    }

    /// Decodes a key of an intermediate file.
    pub(crate) fn key(&self, key: &str) -> ProgramResult<Value<'js>> {
        self.settle(match keys::json(key).filter(|_| self.step.is_some()) {
            Some(json) => self.output.meter.within(|| self.ctx.json_parse(json)),
            None => key.into_js(&self.ctx),
        })
    }

    /// Runs a script's top-level code, and looks up its functions. `map` and `reduce` must exist.
    fn run_top_level(&self) -> ProgramResult<Functions<'js>> {
        // `within` leaves only a small stack, so that parsing deeply nested code fails safely.
        let done: Result<Value> =
            self.output.meter.within(|| self.ctx.eval_with_options(self.code, program()));
        self.settle(done)?;
        self.check_no_pending_jobs("the program")?;
        // Our own code runs in strict mode and under another file name, so that errors are not placed in the
        // user's program.
        let names: Result<Object> = self.ctx.eval_with_options(FUNCTIONS, script("splitbrain", true));
        let names = self.settle(names)?;
        // Returns the function at this index of `FUNCTIONS`; none if it is not defined. Fails if the name is
        // defined as something else.
        let function = |index: u32, name: &str| {
            let found: Value = self.settle(names.get(index))?;
            match found.is_null() {
                true => Err(failure(FailureKind::Program, format!("{name} is not a function: {SHAPE}"))),
                false => Ok(found.into_function()),
            }
        };
        // Returns the failure that a required function is missing.
        let missing =
            |name: &str| failure(FailureKind::Program, format!("the function {name} is missing: {SHAPE}"));
        Ok(Functions {
            map: function(0, "map")?.ok_or_else(|| missing("map"))?,
            reduce: function(1, "reduce")?.ok_or_else(|| missing("reduce"))?,
            combine: function(2, "combine")?,
            partition: function(3, "partition")?,
        })
    }

    /// Creates the JavaScript function `emit(key, value)` that the program's `map` gets. It adds pairs to the
    /// output.
    pub(crate) fn emit(&self) -> ProgramResult<Function<'js>> {
        let output = Rc::clone(&self.output);
        // The Rust side of `emit`. `emitter` wraps it, and supplies the argument `write`.
        let add_pair = move |ctx: Ctx<'js>, key: Value<'js>, value: Value<'js>, write: Function<'js>| {
            emit(&ctx, &output, &key, &value, &write)
        };
        let made = match &self.step {
            Some(step) => step.get("emit"),
            None => Function::new(self.ctx.clone(), add_pair)
                .and_then(|add_pair| self.helpers.emitter.call((add_pair,))),
        };
        let emit = self.settle(made)?;
        match self.shortcuts {
            Some(shortcuts) => self.settle(shortcuts.emit(&self.ctx, &emit)),
            None => Ok(emit),
        }
    }

    /// Calls a function of the program with `arguments`, and returns its value. Fails if it throws, exceeds a
    /// limit, or uses promises. `name` is what errors call the function.
    pub(crate) fn call<A: IntoArgs<'js>>(
        &self,
        name: &str,
        function: &Function<'js>,
        arguments: A,
    ) -> ProgramResult<Value<'js>> {
        // The program may emit and count only between `begin` and `end`.
        self.output.begin();
        let returned: ProgramResult<Value> = self.settle(function.call(arguments));
        self.output.end();
        let returned = returned?;
        if returned.is_promise() {
            let sentence = format!(
                "{name} returned a promise: it does all of its work before it returns, without async and await"
            );
            return Err(failure(FailureKind::Wrong, sentence));
        }
        self.check_no_pending_jobs(name)?;
        Ok(returned)
    }

    /// Converts the value that a reduce returned for `key` into a text. For a module, that is the group's
    /// lines of output.
    pub(crate) fn text(&self, key: &str, value: &Value<'js>) -> ProgramResult<String> {
        let text = || self.text_or_failure(text_of(&self.ctx, value), "reduce", TEXTS);
        match self.step {
            None => text(),
            Some(_) if value.is_undefined() => {
                Ok(self.output.take_pairs(0).into_iter().map(|(_, line)| line).collect())
            }
            Some(_) => Ok([key, " ", &text()?, "\n"].concat()),
        }
    }

    /// Converts the value that a combine returned into its text in an intermediate file.
    pub(crate) fn value(&self, value: &Value<'js>) -> ProgramResult<String> {
        if self.step.is_some() {
            let List((text, is_json)) = self.settle(value.get())?;
            return Ok(module::encode(self.settle(module::text(&self.output, &text))?, is_json));
        }
        self.text_or_failure(encode(&self.ctx, &self.output, value, &self.helpers.write), "combine", VALUES)
    }

    /// Returns the text of what the function `name` has returned. If there is none, the failure says which
    /// values are `allowed`.
    fn text_or_failure(&self, converted: Converted, name: &str, allowed: &str) -> ProgramResult<String> {
        let wrong =
            |what| failure(FailureKind::Wrong, format!("{name} returned {what}: it returns {allowed}"));
        converted.or_else(|error| self.settle(Err(error)))?.map_err(wrong)
    }

    /// Returns the kind of an object, for example `[object Generator]`, or `None` if the value is not an
    /// object.
    pub(crate) fn kind(&self, value: &Value<'js>) -> ProgramResult<Option<String>> {
        if !value.is_object() {
            return Ok(None);
        }
        self.settle(self.helpers.kind.call((value.clone(),))).map(Some)
    }

    /// Decodes texts of intermediate files into a JavaScript array of their values, with a single call into
    /// the engine.
    pub(crate) fn list(&self, texts: &[&str]) -> ProgramResult<Value<'js>> {
        if let Some(counts) = texts.iter().map(|text| small_count(text)).collect::<Option<Vec<_>>>() {
            // The call of `parse` is a step, which must be taken here too.
            return self.settle(
                self.helpers.parse.call::<_, Value>((0,)).and_then(|_| array_of(&self.ctx, &counts)),
            );
        }
        let mut json = String::from("[");
        for (index, text) in texts.iter().enumerate() {
            json.push_str(if index > 0 { "," } else { "" });
            match looks_like_json(text) || self.step.is_some() && *text == "null" {
                true => json.push_str(text),
                false => json.push_str(&quoted(text)),
            }
        }
        json.push(']');
        self.settle(self.output.meter.within(|| self.helpers.parse.call((json,))))
    }

    /// Fails if the program has left promise jobs for later, because a function must do all its work before
    /// it returns. It finds the jobs by running them. `name` is what the error blames.
    fn check_no_pending_jobs(&self, name: &str) -> ProgramResult<()> {
        let mut had_jobs = false;
        while self.ctx.execute_pending_job() {
            had_jobs = true;
            if !self.output.meter.charge(STEPS_A_CALL) {
                break;
            }
        }
        // Fails if a job has exceeded a limit.
        self.settle(Ok(()))?;
        match had_jobs {
            true => Err(failure(
                FailureKind::Wrong,
                format!(
                    "{name} left work for later: it does all of its work before it returns, without promises, async, await and import()"
                ),
            )),
            false => Ok(()),
        }
    }

    /// Returns the value of a call into the engine, or converts its error into a failure. If a limit was
    /// exceeded, the failure names that limit, even if the engine reports no error.
    pub(crate) fn settle<T>(&self, result: Result<T>) -> ProgramResult<T> {
        let result = result.map_err(|error| match error {
            Error::Exception => self.failure_of_exception(&self.ctx.catch()),
            // The engine threw no exception, or its value could not be converted for Rust.
            error => {
                self.ctx.catch();
                failure(FailureKind::Thrown, error.to_string())
            }
        });
        let Some(limit) = self.output.meter.exceeded() else { return result };
        let (line, column) = result.err().map_or((None, None), |thrown| (thrown.line, thrown.column));
        Err(Failure { line, column, ..of_limit(limit) })
    }

    /// Converts a thrown value into a failure with its message and its place in the program.
    fn failure_of_exception(&self, thrown: &Value<'js>) -> Failure {
        let parts: Result<Object> = self.helpers.describe_exception.call((thrown.clone(),));
        let texts = parts.and_then(|parts| Ok((parts.get::<_, String>(0)?, parts.get::<_, String>(1)?)));
        match texts {
            Ok((message, stack)) => {
                self.built_ins.name_limit(of_thrown(self.code, &self.output, &message, &stack))
            }
            Err(_) => {
                self.ctx.catch();
                failure(FailureKind::Thrown, "something was thrown that cannot be read")
            }
        }
    }
}

/// What a key or a line of the output can be, for error messages.
const TEXTS: &str = "a text, a finite number, true or false (JSON.stringify makes a text of anything else)";

/// Converts a value into a text by JavaScript's rules. If it cannot be emitted or returned, the inner error
/// says what it is.
fn text_of<'js>(ctx: &Ctx<'js>, value: &Value<'js>) -> Converted {
    if let Some(text) = value.as_string() {
        return match text.to_string() {
            Ok(text) => Ok(Ok(text)),
            Err(Error::Utf8(_)) => {
                Ok(Err("a text with half a surrogate pair in it, which toWellFormed() mends"))
            }
            Err(_) => Err(Error::Exception),
        };
    }
    if let Some(number) = value.as_int() {
        return Ok(Ok(number.to_string()));
    }
    let number = value.as_float();
    let what = match value {
        value if value.is_bool() || value.is_big_int() || number.is_some_and(f64::is_finite) => {
            let text: Coerced<String> = Coerced::from_js(ctx, value.clone())?;
            return Ok(Ok(text.0));
        }
        value if value.is_float() && number.is_some_and(f64::is_nan) => "NaN",
        value if value.is_float() => "an infinite number",
        value if value.is_undefined() => "undefined",
        value if value.is_null() => "null",
        value if value.is_symbol() => "a symbol",
        value if value.is_array() => "an array",
        value if value.is_function() => "a function",
        value if value.is_promise() => "a promise",
        _ => "an object",
    };
    Ok(Err(what))
}

/// What a value may be.
const VALUES: &str = "a text, a finite number, true, false, or a list or a plain object of such";

/// Encodes a value for an intermediate file. If the value is not allowed there, the inner error says what it
/// is. A text stays as it is and everything else becomes JSON, so that people can read the files of a job. A
/// text that could be taken for JSON becomes JSON, too. `write` is the JavaScript function that makes JSON of
/// plain data.
fn encode<'js>(ctx: &Ctx<'js>, output: &Output, value: &Value<'js>, write: &Function<'js>) -> Converted {
    if value.is_big_int() {
        return Ok(Err("a bigint, of which String(value) makes a text"));
    }
    if value.is_object() && !value.is_function() {
        let json: Value = output.meter.within(|| write.call((value.clone(),)))?;
        if json.is_string() {
            return text_of(ctx, &json);
        }
    }
    Ok(match text_of(ctx, value)? {
        Ok(text) if value.is_string() && looks_like_json(&text) => Ok(quoted(&text)),
        Err("an array" | "an object") => Err("an object that is not plain data"),
        other => other,
    })
}

/// Returns true if this text of an intermediate file is decoded as JSON.
pub(crate) fn looks_like_json(text: &str) -> bool {
    text.starts_with(['"', '[', '{', '-'])
        || text.starts_with(|c: char| c.is_ascii_digit())
        || matches!(text, "true" | "false")
}

/// Returns the number that a text of an intermediate file stands for, if it is the JSON of a whole number
/// from 0 to 2^31 - 1.
fn small_count(text: &str) -> Option<i32> {
    match text.as_bytes() {
        [digit @ b'0'..=b'9'] => Some(i32::from(digit - b'0')),
        [b'1'..=b'9', ..] => text.parse().ok(),
        _ => None,
    }
}

/// Returns a text as a JSON string, with quotes and escapes.
pub(crate) fn quoted(text: &str) -> String {
    serde_json::to_string(text).expect("a text is always JSON")
}

/// Implements the program's `emit(key, value)`: checks both, and adds the pair to the output.
fn emit<'js>(
    ctx: &Ctx<'js>,
    output: &Output,
    key: &Value<'js>,
    value: &Value<'js>,
    write: &Function<'js>,
) -> Result<()> {
    // Charges steps for this call, and throws the message if no function of the program is running.
    called(ctx, output, "emit can be called only while the map runs that it was given to")?;
    let key = text_of(ctx, key)?.map_err(|what| {
        complain(ctx, output, format!("the key given to emit is {what}: it takes {TEXTS}"))
    })?;
    let value = encode(ctx, output, value, write)?.map_err(|what| {
        complain(ctx, output, format!("the value given to emit is {what}: it takes {VALUES}"))
    })?;
    add_pair(ctx, output, key, false, value)
}

/// Adds a pair to the output. Throws if a string key has a line break, or if a limit is exceeded.
pub(crate) fn add_pair(
    ctx: &Ctx<'_>,
    output: &Output,
    key: String,
    is_json_key: bool,
    value: String,
) -> Result<()> {
    if !is_json_key && key.contains('\n') {
        let key = shown(&key);
        let sentence =
            format!("the key \"{key}\" holds a line break: a key and its value are one line of the output");
        return Err(complain(ctx, output, sentence));
    }
    // False means that a limit is exceeded, and `stop` throws the error for that.
    match output.emit(key, value) {
        true => Ok(()),
        false => Err(stop(ctx)),
    }
}
