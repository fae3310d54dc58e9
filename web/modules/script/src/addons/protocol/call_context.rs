//! Rust implementations of the protocol API, and the context that holds the current call and its result.
//!
//! api.js has checked their arguments. They convert values to texts at once, because a handler may change a
//! value after it was sent.

use std::cell::RefCell;
use std::rc::Rc;

use rquickjs::{Ctx, Function, Object, Result, Value};
use splitbrain::addons::workshop::scripted::Assumption;
use splitbrain::addons::workshop::scripted::declarations::{Declarations, DeclaredNode, Environment};
use splitbrain::addons::workshop::scripted::interpreter::{
    ASKED, DeclaredProperty, Event, Field, Handler, HandlerEffect, Outline, Planned,
};
use splitbrain::base::rng::KeyedRng;

use super::cache::Cache;
use super::read::read;
use super::register::{self, Finding};
use super::write::{MAX_TEXT_BYTES, Writer};
use crate::failure::shortened;
use crate::limits::STEPS_A_CALL;
use crate::output::Output;
use crate::sandbox::{complain, stop};

/// The most messages, answers, timers and notes of one step.
const MAX_EFFECTS: usize = 1_000;

/// The most bytes that they have together.
const MAX_EFFECT_BYTES: usize = 16 * MAX_TEXT_BYTES;

const MAX_NOTE_BYTES: usize = 300;

pub(super) const UNDECIDED: &str = "cannot tell whether the history is linearizable, because too many \
    requests overlap: plan fewer, or write each value only once";

/// What the current task has to read, and what it has done so far.
#[derive(Default)]
pub(super) struct CallContext {
    /// What the protocol has declared.
    pub(super) outline: Outline,
    pub(super) declarations: Declarations,
    /// The names with which the protocol is loaded.
    pub(super) names: Vec<String>,
    /// The node whose handler runs; none in any other task.
    pub(super) node: Option<u16>,
    pub(super) cache: Cache,
    pub(super) environment: Environment,
    pub(super) read_clock: bool,
    pub(super) read_is_up: bool,
    /// True if `linearizable` has run out of steps.
    pub(super) is_undecided: bool,
    /// The fields of the nodes that the task may read, one node after the other.
    pub(super) states: Vec<Rc<str>>,
    /// The text of the list `asked`.
    pub(super) asked: Rc<str>,
    /// The set of fields that were read: bit `n` stands for field `n`.
    pub(super) read: u64,
    pub(super) effects: Vec<HandlerEffect>,
    /// The number of effects, with a message to several nodes counted for each, and their bytes.
    pub(super) spent: (usize, usize),
    /// The state of the node's generator of random numbers.
    pub(super) rng_state: u64,
    /// The line of an error that was found when the protocol had been loaded.
    pub(super) blamed: Option<u32>,
}

impl CallContext {
    pub(super) fn of_nodes(names: Vec<String>) -> Rc<RefCell<CallContext>> {
        Rc::new(RefCell::new(CallContext { names, ..CallContext::default() }))
    }

    pub(super) fn of_numbered_nodes(nodes: u16) -> Rc<RefCell<CallContext>> {
        CallContext::of_nodes((1..=nodes).map(|number| format!("N{number}")).collect())
    }
}

/// The state that the functions share. `output` has the meter of the program's steps, and remembers our own
/// error messages.
#[derive(Clone)]
struct Host {
    call_context: Rc<RefCell<CallContext>>,
    output: Rc<Output>,
}

/// Returns the functions that api.js calls, as an object.
pub(super) fn functions<'js>(
    ctx: &Ctx<'js>,
    call_context: &Rc<RefCell<CallContext>>,
    output: &Rc<Output>,
) -> Result<Object<'js>> {
    let (object, host) =
        (Object::new(ctx.clone())?, Host { call_context: call_context.clone(), output: output.clone() });
    macro_rules! functions {
        ($($name:ident($($argument:ident: $type:ty),*);)+) => {$(
            let shared = host.clone();
            let function = move |ctx: Ctx<'js>, $($argument: $type),*| shared.$name(&ctx, $($argument),*);
            object.set(stringify!($name), Function::new(ctx.clone(), function)?)?;
        )+};
    }
    functions! {
        refuse(message: String);
        refuse_at(line: u32, message: String);
        text(class_of: Function<'js>, value: Value<'js>, name: String);
        value(text: String);
        field(name: String, is_on_disk: bool, initial: String);
        handler(event: usize, name: String, line: u32);
        property(name: String, is_always: bool, line: u32);
        plan(at: u32, node: u16, handler: u8, value: String);
        load(index: usize, field: u8);
        asked();
        send(class_of: Function<'js>, to: u32, handler: u8, body: Value<'js>);
        answer(class_of: Function<'js>, request: u16, value: Value<'js>);
        after(handler: u8, from: u32, to: u32);
        stop(handler: u8);
        note(text: String);
        random(below: u32);
        assume(id: String, bound: u32, line: u32, title: Option<String>);
        cluster(names: Vec<String>, roles: Vec<String>);
        place_handler(nodes: u32);
        send_once(planned: u16);
        clock(node: i32);
        is_up(node: u16);
        linearizable(requests: Vec<register::Request>, initial: String);
    }
    Ok(object)
}

#[expect(clippy::unnecessary_wraps, reason = "all functions have the form that the macro above calls")]
impl Host {
    /// Throws `message` as an error in the program, and marks it as one of our own explanations.
    fn refuse(&self, ctx: &Ctx<'_>, message: String) -> Result<()> {
        // The engine cuts off error messages after 255 bytes.
        Err(complain(ctx, &self.output, shortened(&message, 250)))
    }

    /// Throws like `refuse`, and blames a line of the protocol that is not running now. Line 0 stands for
    /// none.
    fn refuse_at(&self, ctx: &Ctx<'_>, line: u32, message: String) -> Result<()> {
        self.call_context.borrow_mut().blamed = Some(line).filter(|&line| line > 0);
        self.refuse(ctx, message)
    }

    /// Converts a JavaScript value to its text, or throws if it is no plain data. `name` is what the error
    /// calls the value.
    fn text<'js>(
        &self,
        ctx: &Ctx<'js>,
        class_of: Function<'js>,
        value: Value<'js>,
        name: String,
    ) -> Result<String> {
        Ok(self.to_text(ctx, class_of, &value, || name)?.to_string())
    }

    /// Parses a text back into a new JavaScript value, and charges steps for it.
    fn value<'js>(&self, ctx: &Ctx<'js>, text: String) -> Result<Value<'js>> {
        self.charge_for_text(ctx, text.len())?;
        read(ctx, &text)
    }

    /// Adds a field of the nodes' state to the outline. With `is_on_disk` it survives a crash. `initial` is
    /// the text of its first value.
    fn field(&self, _: &Ctx<'_>, name: String, is_on_disk: bool, initial: String) -> Result<()> {
        self.call_context.borrow_mut().outline.fields.push(Field {
            name,
            is_on_disk,
            initial: initial.into(),
        });
        Ok(())
    }

    /// Adds a handler to the outline. `event` is 0 for `start`, 1 for `on`, 2 for `timer` and 3 for `ask`.
    fn handler(&self, _: &Ctx<'_>, event: usize, name: String, line: u32) -> Result<()> {
        let event = [Event::Start, Event::Message, Event::Timer, Event::Request][event];
        self.call_context.borrow_mut().outline.handlers.push(Handler { event, name, line });
        Ok(())
    }

    /// Adds the property in this line of the protocol to the outline. It must hold always if `is_always`, and
    /// otherwise eventually.
    fn property(&self, _: &Ctx<'_>, name: String, is_always: bool, line: u32) -> Result<()> {
        self.call_context.borrow_mut().outline.claims.push(DeclaredProperty { name, is_always, line });
        Ok(())
    }

    /// Adds a planned request to the outline: at `at` milliseconds, `node` gets a request for `handler` with
    /// the text `value`. The plan stays sorted by time.
    fn plan(&self, _: &Ctx<'_>, at: u32, node: u16, handler: u8, value: String) -> Result<()> {
        let plan = &mut self.call_context.borrow_mut().outline.plan;
        plan.insert(
            plan.partition_point(|earlier| earlier.at <= at),
            Planned { at, node, handler, value: value.into() },
        );
        Ok(())
    }

    fn assume(&self, _: &Ctx<'_>, id: String, bound: u32, line: u32, title: Option<String>) -> Result<()> {
        let mut assumption = Assumption::new(id.parse().map_err(|_| rquickjs::Error::Unknown)?, bound, line);
        assumption.title = title.unwrap_or(assumption.title);
        self.call_context.borrow_mut().declarations.assumptions.add(assumption);
        Ok(())
    }

    /// `roles` has the role of each node, or is empty.
    fn cluster(&self, _: &Ctx<'_>, names: Vec<String>, roles: Vec<String>) -> Result<()> {
        let mut roles = roles.into_iter();
        let nodes = names.into_iter().map(|name| DeclaredNode::new(name, roles.next()));
        self.call_context.borrow_mut().declarations.cluster = nodes.collect();
        Ok(())
    }

    /// Records the set of the nodes that have the next handler.
    fn place_handler(&self, _: &Ctx<'_>, nodes: u32) -> Result<()> {
        self.call_context.borrow_mut().declarations.handler_nodes.push(nodes);
        Ok(())
    }

    fn send_once(&self, _: &Ctx<'_>, planned: u16) -> Result<()> {
        self.call_context.borrow_mut().declarations.sent_once.push(planned);
        Ok(())
    }

    /// Returns a node's clock for a property, or true time for the node -1.
    fn clock(&self, _: &Ctx<'_>, node: i32) -> Result<f64> {
        let CallContext { read_clock, environment, .. } = &mut *self.call_context.borrow_mut();
        *read_clock = true;
        let clock = usize::try_from(node).ok().and_then(|node| environment.clocks.get(node));
        Ok(*clock.unwrap_or(&environment.now) as f64)
    }

    fn is_up(&self, _: &Ctx<'_>, node: u16) -> Result<bool> {
        let mut call_context = self.call_context.borrow_mut();
        call_context.read_is_up = true;
        Ok(call_context.environment.down >> node & 1 == 0)
    }

    /// Notes the wrong answer if the history is not linearizable. Throws if the checker cannot tell.
    fn linearizable(&self, ctx: &Ctx<'_>, requests: Vec<register::Request>, initial: String) -> Result<bool> {
        let (finding, steps) = register::check(&requests, &initial);
        if !self.output.meter.charge(steps / 4) {
            return Err(stop(ctx));
        }
        match finding {
            Finding::Linearizable => return Ok(true),
            Finding::Violated(why) => self.record_small_effect(ctx, HandlerEffect::Note(why.into()))?,
            Finding::Undecided => {
                self.call_context.borrow_mut().is_undecided = true;
                self.refuse(ctx, UNDECIDED.into())?;
            }
        }
        Ok(false)
    }

    /// Throws if there are `nodes`, and none of them has `handler` or another one for the same message or
    /// timer.
    fn check_handled(&self, ctx: &Ctx<'_>, nodes: &[u16], handler: u8) -> Result<()> {
        let call_context = self.call_context.borrow();
        let CallContext { outline, declarations, names, .. } = &*call_context;
        let Handler { event, name, .. } = &outline.handlers[usize::from(handler)];
        let is_there = |handler| nodes.iter().any(|&node| declarations.has_handler(node, handler));
        let mut alike =
            (0..).zip(&outline.handlers).filter(|(_, one)| one.event == *event && one.name == *name);
        if nodes.is_empty() || is_there(handler.into()) || alike.any(|(handler, _)| is_there(handler)) {
            return Ok(());
        }
        let builtin = if *event == Event::Timer { "timer" } else { "on" };
        let node = &names[usize::from(nodes[0])];
        let message = format!("{node} has no {builtin}(\"{name}\", …): the option `at` leaves it out");
        drop(call_context);
        self.refuse(ctx, message)
    }

    /// Builds the value of a field from its text, and marks the field as read. `index` is the index of the
    /// node in `CallContext::states`.
    fn load<'js>(&self, ctx: &Ctx<'js>, index: usize, field: u8) -> Result<Value<'js>> {
        let mut call_context = self.call_context.borrow_mut();
        call_context.read |= 1 << field;
        let text = call_context
            .states
            .get(index * call_context.outline.fields.len() + usize::from(field))
            .cloned()
            .unwrap_or_default();
        let kept = match call_context.node.filter(|_| Cache::is_worthwhile(&text)) {
            Some(node) => call_context.cache.lend(ctx, (node, field), &text)?,
            None => None,
        };
        drop(call_context);
        self.charge_for_text(ctx, text.len())?;
        kept.map_or_else(|| read(ctx, &text), Ok)
    }

    /// Builds `asked`, the list of the requests made so far, for a property to read. Marks the list as read.
    fn asked<'js>(&self, ctx: &Ctx<'js>) -> Result<Value<'js>> {
        // `ASKED` is the last bit of the set, which no field uses.
        self.call_context.borrow_mut().read |= ASKED;
        let text = self.call_context.borrow().asked.clone();
        self.charge_for_text(ctx, text.len())?;
        read(ctx, &text)
    }

    /// Records that the message `body` is sent to `handler` at each node in the set `to`, in which bit `n`
    /// stands for node `n`.
    fn send<'js>(
        &self,
        ctx: &Ctx<'js>,
        class_of: Function<'js>,
        to: u32,
        handler: u8,
        body: Value<'js>,
    ) -> Result<()> {
        let body = self.to_text(ctx, class_of, &body, || "the message".into())?;
        let to: Vec<u16> = (0..u32::BITS as u16).filter(|node| to >> node & 1 == 1).collect();
        self.check_handled(ctx, &to, handler)?;
        self.record_effect(ctx, to.len(), body.len(), HandlerEffect::Send { to, handler, body })
    }

    fn answer<'js>(
        &self,
        ctx: &Ctx<'js>,
        class_of: Function<'js>,
        request: u16,
        value: Value<'js>,
    ) -> Result<()> {
        let value = self.to_text(ctx, class_of, &value, || "the answer".into())?;
        self.record_effect(ctx, 1, value.len(), HandlerEffect::Answer { request, value })
    }

    /// Records that the timer of this handler starts, to run out in `from` to `to` milliseconds.
    fn after(&self, ctx: &Ctx<'_>, handler: u8, from: u32, to: u32) -> Result<()> {
        let node = self.call_context.borrow().node;
        self.check_handled(ctx, node.as_slice(), handler)?;
        self.record_small_effect(ctx, HandlerEffect::After { handler, within: (from, to) })
    }

    fn stop(&self, ctx: &Ctx<'_>, handler: u8) -> Result<()> {
        self.record_small_effect(ctx, HandlerEffect::Stop { handler })
    }

    fn note(&self, ctx: &Ctx<'_>, text: String) -> Result<()> {
        self.record_small_effect(ctx, HandlerEffect::Note(shortened(&text, MAX_NOTE_BYTES).into()))
    }

    /// Draws a number from 0 to `below - 1`, and advances the node's key for random numbers.
    fn random(&self, _: &Ctx<'_>, below: u32) -> Result<u32> {
        let rng_state = &mut self.call_context.borrow_mut().rng_state;
        let rng = KeyedRng::new(*rng_state);
        *rng_state = rng.key(1).draw();
        Ok(rng.below(below))
    }

    /// Records a timer or a note, which counts as one effect of no bytes.
    fn record_small_effect(&self, ctx: &Ctx<'_>, effect: HandlerEffect) -> Result<()> {
        self.record_effect(ctx, 1, 0, effect)
    }

    /// Records a message, answer, timer or note, which counts as `effects` towards `MAX_EFFECTS` and as
    /// `bytes` towards `MAX_EFFECT_BYTES`. Throws if the handler then exceeds one of these limits.
    fn record_effect(
        &self,
        ctx: &Ctx<'_>,
        effects: usize,
        bytes: usize,
        effect: HandlerEffect,
    ) -> Result<()> {
        let mut call_context = self.call_context.borrow_mut();
        call_context.spent = (call_context.spent.0 + effects.max(1), call_context.spent.1 + bytes);
        if call_context.spent.0 <= MAX_EFFECTS && call_context.spent.1 <= MAX_EFFECT_BYTES {
            call_context.effects.push(effect);
            return Ok(());
        }
        drop(call_context);
        let most = format!("{MAX_EFFECTS} messages, timers and notes, with {} MB", MAX_EFFECT_BYTES >> 20);
        self.refuse(ctx, format!("the node does too much in one step: it may have {most} together"))
    }

    /// Returns the text of a value and charges steps for it. Throws if the value has no text; `name` is what
    /// the error calls the value. The call context must not be borrowed, because a getter of the program may
    /// run.
    fn to_text<'js>(
        &self,
        ctx: &Ctx<'js>,
        class_of: Function<'js>,
        value: &Value<'js>,
        name: impl FnOnce() -> String,
    ) -> Result<Rc<str>> {
        let written = Writer::new(class_of).text(value);
        // A refused value is charged like the longest allowed text.
        self.charge_for_text(ctx, written.as_ref().map_or(MAX_TEXT_BYTES, |text| text.len()))?;
        // The closure would name another field that shares a list or an object. That is only checked for
        // fields, so it is never called.
        written.map_err(|refusal| match refusal.sentence(&name(), |_| String::new()) {
            Ok(sentence) => complain(ctx, &self.output, shortened(&sentence, 250)),
            Err(thrown) => thrown,
        })
    }

    /// Charges steps for converting a text of this length. Stops the program if its steps are used up.
    fn charge_for_text(&self, ctx: &Ctx<'_>, bytes: usize) -> Result<()> {
        if self.output.meter.charge(STEPS_A_CALL / 3 + bytes as u64 / 8) { Ok(()) } else { Err(stop(ctx)) }
    }
}
