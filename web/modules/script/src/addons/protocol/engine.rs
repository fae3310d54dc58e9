//! An engine with one protocol loaded, and the tasks that it does.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use rquickjs::{Array, Context, Ctx, Function, Object, Persistent, Value};
use splitbrain::addons::workshop::scripted::declarations::{Condition, Environment, Evaluation};
use splitbrain::addons::workshop::scripted::interpreter::{
    Answer, Call, HandlerEffect, Reaction, Task, Verdict,
};
use splitbrain::addons::workshop::scripted::{AssumptionId, ProtocolError};

use super::cache::Cache;
use super::call_context::{CallContext, UNDECIDED, functions};
use super::error::{empty_loop, of_limit, of_thrown};
use super::is_same_text;
use super::read::read;
use super::source::{constants_lister, reads_clock};
use super::ticks::{ADDED_STEPS, uncounted};
use super::write::{MAX_TEXT_BYTES, Refusal, Writer};
use crate::built_ins::BuiltIns;
use crate::direct::OwnScript;
use crate::failure::{PROGRAM, shortened};
use crate::limits::Limits;
use crate::meter::{Limit, Meter};
use crate::output::Output;
use crate::sandbox::{Helpers, engine, prepare_globals, script};

static API: OwnScript = OwnScript::new(include_str!("api.js"));
static STATE: OwnScript = OwnScript::new(include_str!("state.js"));
static SEAL: OwnScript = OwnScript::new(include_str!("seal.js"));
static ADDITIONS: OwnScript = OwnScript::new(include_str!("additions.js"));
static CLUSTER: OwnScript = OwnScript::new(include_str!("cluster.js"));
static ASSUME: OwnScript = OwnScript::new(include_str!("assume.js"));
static LINEARIZABLE: OwnScript = OwnScript::new(include_str!("linearizable.js"));

/// The memory of an engine, in bytes.
const MEMORY: usize = 32 << 20;

const MAX_LABEL_BYTES: usize = 80;

/// An engine with one protocol loaded.
pub(super) struct Engine {
    // Values of an engine must be dropped before it.
    /// The functions that api.js returns.
    driver: Persistent<Object<'static>>,
    /// The function of api.js that calls a handler.
    handle: Persistent<Function<'static>>,
    /// The one that calls a property.
    check: Persistent<Function<'static>>,
    /// Returns the name of an object's class, so that objects that are not plain data can be refused.
    class_of: Persistent<Function<'static>>,
    /// Returns an exception's text and stack trace.
    describe_exception: Persistent<Function<'static>>,
    context: Context,
    /// Its `meter` counts steps and memory; `refuel` sets the steps that are left.
    output: Rc<Output>,
    call_context: Rc<RefCell<CallContext>>,
    /// True if a handler has left work for later, which nothing would ever do.
    used_promises: Rc<Cell<bool>>,
    code: String,
    nodes: u16,
}

impl Drop for Engine {
    fn drop(&mut self) {
        // The engine's own functions hold the call context, which would otherwise keep the cached values
        // until it is too late.
        self.context.with(|_| self.call_context.borrow_mut().cache = Cache::default());
    }
}

/// Why a task has no answer.
enum Stopped {
    /// The program threw, or exceeded a limit.
    Threw(rquickjs::Error),
    /// A field cannot be kept. The sentence says why.
    Field(u8, String),
}

impl From<rquickjs::Error> for Stopped {
    fn from(error: rquickjs::Error) -> Stopped {
        Stopped::Threw(error)
    }
}

impl Engine {
    /// Creates an engine for the protocol `code` on so many nodes. Runs the code outside of its handlers
    /// within `steps`, and then freezes all that it has declared, so that handlers cannot hide state there.
    pub(super) fn load(code: &str, nodes: u16, steps: u64) -> Result<Engine, ProtocolError> {
        let first = CallContext::of_numbered_nodes(nodes);
        let engine = Engine::load_into(first.clone(), code, steps);
        // `nodes` is a constant, so `cluster(…)` ends the first attempt if it has other names.
        let names: Vec<String> =
            first.borrow().declarations.cluster.iter().map(|node| node.name.clone()).collect();
        if names.len() == usize::from(nodes) && names != first.borrow().names {
            return Engine::load_into(CallContext::of_nodes(names), code, steps);
        }
        if engine.is_ok() && !names.is_empty() && names.len() != usize::from(nodes) {
            return Err(ProtocolError::new(
                None,
                "the protocol has caught the error of cluster(…): call it outside of try",
            ));
        }
        engine
    }

    /// Returns the number of nodes that a protocol gives to `cluster(…)` when it is loaded for `nodes`,
    /// whatever happens after that call.
    pub(super) fn declared_nodes(code: &str, nodes: u16, steps: u64) -> Option<u16> {
        let call_context = CallContext::of_numbered_nodes(nodes);
        if code.contains("cluster") {
            drop(Engine::load_into(call_context.clone(), code, steps));
        }
        Some(call_context.borrow().declarations.cluster.len() as u16).filter(|&size| size > 0)
    }

    fn load_into(
        call_context: Rc<RefCell<CallContext>>,
        code: &str,
        steps: u64,
    ) -> Result<Engine, ProtocolError> {
        let nodes = call_context.borrow().names.len() as u16;
        // Setting up an engine can fail only for lack of memory, so any error there is reported as that.
        let out_of_memory = |_| of_limit(Limit::Memory, None);
        // Our own setup has no limit on steps; `refuel` sets it below. The limit on output is only for
        // MapReduce.
        let meter = Rc::new(Meter::new(Limits { steps: u64::MAX, memory: MEMORY, output: 0 }));
        let context = engine(&meter).map_err(out_of_memory)?;
        // An error in an asynchronous function would otherwise vanish in its promise.
        let used_promises = Rc::new(Cell::new(false));
        let rejected = used_promises.clone();
        context
            .runtime()
            .set_host_promise_rejection_tracker(Some(Box::new(move |_, _, _, _| rejected.set(true))));
        let output = Rc::new(Output::new(meter));
        let (driver, handle, check, class_of, describe_exception) = context.with(|ctx| {
            let helpers = prepare_globals(&ctx, &output, BuiltIns::Native).map_err(out_of_memory)?;
            let describe_exception = helpers.describe_exception.clone();
            // `within` leaves only a small stack, so that parsing deeply nested code fails safely.
            let loaded = output.meter.within(|| {
                let driver = run_top_level(&ctx, code, steps, &call_context, &output, &helpers)?;
                // Keeps a function of api.js for later tasks.
                let save =
                    |name| driver.get::<_, Function>(name).map(|function| Persistent::save(&ctx, function));
                Ok((
                    Persistent::save(&ctx, driver.clone()),
                    save("handle")?,
                    save("check")?,
                    save("classOf")?,
                    Persistent::save(&ctx, describe_exception.clone()),
                ))
            });
            // `blamed` is the line that a check after loading has found, such as that of a variable outside
            // of the handlers.
            value_or_error(&ctx, loaded, &describe_exception, &output, code)
                .map_err(|error| ProtocolError { line: error.line.or(call_context.borrow().blamed), ..error })
        })?;
        let code = code.into();
        let engine = Engine {
            driver,
            handle,
            check,
            class_of,
            describe_exception,
            context,
            output,
            call_context,
            used_promises,
            code,
            nodes,
        };
        engine.check_no_promises(None)?;
        Ok(engine)
    }

    /// Returns true if this engine has loaded exactly this `code` for this number of nodes, so that it can be
    /// used again.
    pub(super) fn runs(&self, code: &str, nodes: u16) -> bool {
        self.nodes == nodes && is_same_text(&self.code, code)
    }

    /// Returns true if the engine must not be used again, because a task has exceeded a limit or left a
    /// promise behind.
    pub(super) fn is_spent(&self) -> bool {
        self.output.meter.exceeded().is_some() || self.used_promises.get()
    }

    /// Does a task within so many steps: returns what the protocol declares, calls a handler, checks
    /// properties, labels a node, or looks up a part of a value. The error is the protocol's error, with its
    /// line if that is known.
    pub(super) fn run(&self, task: &Task, steps: u64) -> Result<Answer, ProtocolError> {
        let line = if let Task::Handle(call) = task { self.line_of(call.handler) } else { None };
        let answer = self.context.with(|ctx| {
            self.output.meter.begin(steps);
            match task {
                Task::Load => Ok(Answer::Loaded(self.call_context.borrow().outline.clone())),
                Task::Handle(call) => self.handle(&ctx, call, steps).map(Answer::Handled),
                Task::Declarations => {
                    let mut declarations = self.call_context.borrow().declarations.clone();
                    declarations.reads_clock = self.output.meter.within(|| reads_clock(&ctx, &self.code));
                    Ok(Answer::Declared(declarations))
                }
                Task::Size => {
                    unreachable!("the size is found without an engine that has loaded the protocol")
                }
                Task::Evaluate { conditions, states, asked, environment } => {
                    self.prepare_conditions(states, asked, environment);
                    let evaluations = conditions.iter().map(|&condition| self.check(&ctx, condition, steps));
                    evaluations.collect::<Result<_, _>>().map(Answer::Evaluated)
                }
                Task::Show { node, state } => {
                    drop(self.prepare_context(state));
                    // `show` returns the node's label and the number that chooses its colour.
                    let shown = self.call_driver::<Array>(&ctx, "show", (*node,));
                    let shown = shown.and_then(|shown| Ok((shown.get::<String>(0)?, shown.get(1)?)));
                    self.value_or_error(&ctx, shown)
                        .map(|(label, number)| Answer::Shown(shortened(&label, MAX_LABEL_BYTES), number))
                }
                Task::Read { text, path } => {
                    // Parses the text, and `at` returns the text of the part at this path of keys.
                    let text = read(&ctx, text)
                        .and_then(|value| self.call_driver::<String>(&ctx, "at", (value, path.clone())));
                    // The value is typed by a person and is no part of the protocol, so the error gets no
                    // line and no `SyntaxError:`.
                    let without_class = |error: ProtocolError| {
                        ProtocolError::new(None, error.message.trim_start_matches("SyntaxError: "))
                    };
                    self.value_or_error(&ctx, text)
                        .map(|text| Answer::Read(text.into()))
                        .map_err(without_class)
                }
            }
        });
        self.check_no_promises(line)?;
        answer.map_err(|error| ProtocolError { line: error.line.or(line), ..error })
    }

    /// Calls a handler, and returns its changed fields and its effects, or its error. If a field cannot be
    /// stored as text, the call is repeated to learn the last line that touched the field.
    fn handle(&self, ctx: &Ctx<'_>, call: &Call, steps: u64) -> Result<Reaction, ProtocolError> {
        match self.call_handler_once(ctx, call, false) {
            Ok(reaction) => self.value_or_error(ctx, Ok(reaction)),
            Err(Stopped::Threw(error)) => self.value_or_error(ctx, Err(error)),
            Err(Stopped::Field(field, sentence)) => {
                // An exceeded limit is reported instead of the field.
                self.value_or_error(ctx, Ok(()))?;
                // Recording the line of each access costs steps, so the second call gets more.
                self.output.meter.refuel(100 * steps);
                let line = self
                    .call_handler_once(ctx, call, true)
                    .err()
                    .and_then(|_| self.call_driver(ctx, "lineOf", (field,)).ok());
                // `lineOf` gives 0 if it finds no line.
                Err(ProtocolError::new(line.filter(|&line| line > 0), sentence))
            }
        }
    }

    /// Calls a handler once, for `handle`, and converts the fields that it has read or set to texts, to find
    /// those that changed. With `records_lines`, the line of each access is remembered.
    fn call_handler_once(
        &self,
        ctx: &Ctx<'_>,
        call: &Call,
        records_lines: bool,
    ) -> Result<Reaction, Stopped> {
        self.prepare_context(&call.state).rng_state = call.rng_state;
        self.call_context.borrow_mut().node = Some(call.node);
        let value = call.value.as_ref().map(|text| read(ctx, text)).transpose()?;
        let arguments = (call.node, call.handler, value, call.from, call.now as f64, records_lines);
        // The list has the number of each touched field, followed by its value.
        let touched: Array = self.handle.clone().restore(ctx)?.call(arguments)?;
        let mut writer = Writer::new(self.class_of.clone().restore(ctx)?);
        let name = |field: u8| self.call_context.borrow().outline.fields[usize::from(field)].name.clone();
        // Converts the reason why a field has no text into the error of this call.
        let refused = |field, refusal: Refusal| match refusal.sentence(&name(field), name) {
            Ok(sentence) => Stopped::Field(field, sentence),
            Err(error) => Stopped::Threw(error),
        };
        let mut changed = Vec::new();
        let mut size: usize = call.state.iter().map(|text| text.len()).sum();
        let touched =
            (0..touched.len()).step_by(2).map(|index| Ok((touched.get(index)?, touched.get(index + 1)?)));
        let touched = touched.collect::<rquickjs::Result<Vec<(u8, Value)>>>()?;
        let has_long_field =
            touched.iter().any(|(field, _)| Cache::is_worthwhile(&call.state[usize::from(*field)]));
        let texts = has_long_field
            .then(|| self.call_context.borrow_mut().cache.write(ctx, call.node, &touched, &mut writer));
        let mut texts = texts.flatten().unwrap_or_default().into_iter();
        for (field, value) in touched {
            let text = texts.next().map_or_else(|| writer.field(field, &value), Ok);
            let text = text.map_err(|refusal| refused(field, refusal))?;
            let old = &call.state[usize::from(field)];
            if !is_same_text(&text, old) {
                size = size + text.len() - old.len();
                changed.push((field, text));
            }
        }
        // `MAX_TEXT_BYTES` limits all fields of a node together. The largest changed field is blamed.
        if let Some((largest, _)) =
            changed.iter().max_by_key(|(_, text)| text.len()).filter(|_| size > MAX_TEXT_BYTES)
        {
            return Err(refused(*largest, Refusal::TooLarge));
        }
        let mut call_context = self.call_context.borrow_mut();
        Ok(Reaction {
            changed,
            effects: std::mem::take(&mut call_context.effects),
            rng_state: call_context.rng_state,
        })
    }

    /// Evaluates a condition on the states in the call context, and returns whether it holds and which fields
    /// it read. A property that throws does not hold. One that exceeds a limit ends the task, because the
    /// engine is then spent.
    fn check(&self, ctx: &Ctx<'_>, condition: Condition, steps: u64) -> Result<Evaluation, ProtocolError> {
        self.output.meter.refuel(steps);
        let unknown = || ProtocolError::new(None, "the protocol has no such property");
        let (property, line) = self.index_and_line(condition).ok_or_else(unknown)?;
        let holds = self.check.clone().restore(ctx).and_then(|check| check.call((property,)));
        let holds = self.value_or_error(ctx, holds);
        let holds = holds.map_err(|error| ProtocolError { line: error.line.or(Some(line)), ..error });
        let mut call_context = self.call_context.borrow_mut();
        // A property's only effects are notes. The last note is kept as the reason if the property does not
        // hold.
        let note = if let Some(HandlerEffect::Note(note)) = call_context.effects.pop() {
            Some(note.to_string())
        } else {
            None
        };
        let read = std::mem::take(&mut call_context.read);
        (call_context.effects, call_context.spent) = Default::default();
        let is_undecided = std::mem::take(&mut call_context.is_undecided);
        let failed = |error| Verdict { holds: false, read, explanation: Some(Err(error)) };
        let mut evaluation = Evaluation::from(match holds {
            Err(error) if self.is_spent() => return Err(error),
            // The property may have caught the error.
            _ if is_undecided => failed(ProtocolError::new(Some(line), UNDECIDED)),
            Ok(holds) => Verdict { holds, read, explanation: note.filter(|_| !holds).map(Ok) },
            Err(error) => failed(error),
        });
        evaluation.is_undecided = is_undecided;
        evaluation.read_clock = std::mem::take(&mut call_context.read_clock);
        evaluation.read_is_up = std::mem::take(&mut call_context.read_is_up);
        Ok(evaluation)
    }

    /// Returns the index of a condition in api.js, where the predicates follow the properties, and its line.
    fn index_and_line(&self, condition: Condition) -> Option<(usize, u32)> {
        let CallContext { outline, declarations, .. } = &*self.call_context.borrow();
        match condition {
            Condition::Property(index) => Some((index.into(), outline.claims.get(usize::from(index))?.line)),
            Condition::Predicate(index) => {
                let line = declarations.assumptions.get(AssumptionId::Own(index))?.line;
                Some((outline.claims.len() + usize::from(index), line))
            }
            _ => None,
        }
    }

    fn prepare_conditions(&self, states: &[Rc<str>], asked: &Rc<str>, environment: &Environment) {
        let mut call_context = self.prepare_context(states);
        (call_context.asked, call_context.environment) = (asked.clone(), environment.clone());
    }

    /// Prepares the call context for a task and returns it: sets `states`, the texts of the nodes' fields,
    /// and clears the last task's reads and effects.
    fn prepare_context(&self, states: &[Rc<str>]) -> std::cell::RefMut<'_, CallContext> {
        let mut call_context = self.call_context.borrow_mut();
        call_context.node = None;
        states.clone_into(&mut call_context.states);
        (call_context.read, call_context.effects, call_context.spent) = Default::default();
        call_context
    }

    /// Calls a function that api.js has returned.
    fn call_driver<'js, T: rquickjs::FromJs<'js>>(
        &self,
        ctx: &Ctx<'js>,
        name: &str,
        arguments: impl rquickjs::function::IntoArgs<'js>,
    ) -> rquickjs::Result<T> {
        self.driver.clone().restore(ctx)?.get::<_, Function>(name)?.call(arguments)
    }

    /// Returns the value of a call, or the error for its exception or for a limit that it has exceeded.
    fn value_or_error<T>(&self, ctx: &Ctx<'_>, result: rquickjs::Result<T>) -> Result<T, ProtocolError> {
        match result {
            Ok(value) if !self.is_spent() => Ok(value),
            result => value_or_error(
                ctx,
                result,
                &self.describe_exception.clone().restore(ctx).expect("it is a value of this engine"),
                &self.output,
                &self.code,
            ),
        }
    }

    fn line_of(&self, handler: u8) -> Option<u32> {
        self.call_context.borrow().outline.handlers.get(usize::from(handler)).map(|handler| handler.line)
    }

    /// Returns an error in `line` if the program waits for a promise, or has rejected one. The engine is then
    /// marked as spent.
    fn check_no_promises(&self, line: Option<u32>) -> Result<(), ProtocolError> {
        self.used_promises.set(self.used_promises.get() || self.context.runtime().is_job_pending());
        match self.used_promises.get() {
            true => Err(ProtocolError::new(
                line,
                "there are no promises and no async functions here: return, and go on in the handler of the reply",
            )),
            false => Ok(()),
        }
    }
}

/// Defines the API, runs the protocol's code outside of its handlers, and freezes what that has declared.
/// Returns the functions of api.js.
fn run_top_level<'js>(
    ctx: &Ctx<'js>,
    code: &str,
    steps: u64,
    call_context: &Rc<RefCell<CallContext>>,
    output: &Rc<Output>,
    Helpers { describe_exception, swap_debt, .. }: &Helpers<'js>,
) -> rquickjs::Result<Object<'js>> {
    let (host, meter) = (functions(ctx, call_context, output)?, &output.meter);
    let names = call_context.borrow().names.clone();
    let arguments = (host.clone(), describe_exception.clone(), names, STATE.evaluate(ctx)?);
    let driver: Object = API.evaluate(ctx)?.call(arguments)?;
    let seal: Function = SEAL.evaluate(ctx)?.call((host.clone(), driver.clone()))?;
    let additions: Object = uncounted(meter, swap_debt, steps, 0, || {
        let shared: Object = driver.get("shared")?;
        let (cluster, assume) = (CLUSTER.evaluate(ctx)?, ASSUME.evaluate(ctx)?);
        ADDITIONS.evaluate(ctx)?.call((host, shared, cluster, assume, LINEARIZABLE.evaluate(ctx)?))
    })?;

    meter.refuel(steps);
    ctx.eval_with_options::<Value, _>(code, script(PROGRAM, true))?;

    meter.refuel(4 * steps);
    let scope: Object = additions.get("scope")?;
    scope.keys::<rquickjs::Atom>().try_for_each(|name| scope.remove(name?))?;
    let constants: Function = ctx.eval_with_options(constants_lister(code), script("splitbrain", true))?;
    seal.call::<_, ()>((constants, code))?;
    let shows = driver.get::<_, Function>("finish")?.call(())?;
    call_context.borrow_mut().outline.shows = shows;

    let finish: Function = additions.get("finish")?;
    uncounted(meter, swap_debt, 4 * steps, ADDED_STEPS, || finish.call::<_, ()>(()))?;
    Ok(driver)
}

/// Returns the value of a call into the protocol, or an error if it threw or exceeded a limit.
/// `describe_exception` is a JavaScript function that gives an exception's text and stack trace, and `code`
/// is the protocol's source.
fn value_or_error<'js, T>(
    ctx: &Ctx<'js>,
    result: rquickjs::Result<T>,
    describe_exception: &Function<'js>,
    output: &Output,
    code: &str,
) -> Result<T, ProtocolError> {
    let result =
        result.map_err(|error| match describe_exception.call::<_, Vec<String>>((ctx.catch(),)).as_deref() {
            Ok([message, stack]) if error.is_exception() => of_thrown(output, message, stack),
            _ => ProtocolError::new(None, "it has a text that is no Unicode, or a zero byte"),
        });
    match output.meter.exceeded() {
        Some(limit) => {
            let line = result.err().and_then(|error| error.line);
            // The engine knows no line for an empty loop such as `while (true) {}`, so the source is searched
            // for one.
            Err(of_limit(limit, empty_loop(code, line).filter(|_| limit == Limit::Steps).or(line)))
        }
        None => result,
    }
}
