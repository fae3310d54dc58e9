//! Calls that end as they do in MIT's `labrpc`, for the run that confirms the verdict on a user's program.
//!
//! In other runs a guest's `Call` returns false after a timeout of its own. In `labrpc` it has none: it waits
//! for the handler, and returns false when the network has lost the request or the reply. The simulated world
//! does not tell a sender about a loss. So the tester follows each call here, and tells the caller through a
//! mailbox beside the world. Such a run cannot be saved or rewound.

use alloc::boxed::Box;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::cell::RefCell;
use splitbrain::base::rng::KeyedRng;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::AnyNode;
use splitbrain::cluster::nodes::Message;
use splitbrain::node::{Effect, Input, NodeId};
use splitbrain::protocols::kv::guest::{Guest, GuestOptions, Program};
use splitbrain::protocols::kv::{self, Command, Guests, Op, Reply};
use splitbrain::protocols::raft::message::Call;
use splitbrain::protocols::raft::{self, HardState, Raft, Timer, View};
use splitbrain::sim::{Cause, Fate, LinkState, Quality, Replies, Status, World, WorldEvent};

/// The time that a message takes where `labrpc` adds no delay. Without any, a clerk that never sleeps would
/// stop the clock.
const LATENCY: (Span, Span) = (Span::ZERO, Span::millis(1));

/// How often `labrpc` looks whether the server of a waiting call is still there.
const POLL: Span = Span::millis(100);

/// How far the clocks of two neighbouring nodes are apart. Equal clocks would seed the generators of all
/// servers alike.
const CLOCK_STEP: Span = Span::micros(1_370);

type Effects = Vec<Effect<Raft<Command>>>;

/// The calling node, and the number of the call in its process.
type CallId = (NodeId, u64);

/// The calls that have failed, until their callers take them.
type Mailbox = Rc<RefCell<Vec<CallId>>>;

/// The calls that have not returned.
pub(crate) struct Calls {
    open: BTreeMap<CallId, Open>,
    /// The open calls by [`Open::due`].
    by_due_time: BTreeSet<(Time, CallId)>,
    mailbox: Mailbox,
    /// The longest time until a call of a server that cannot be reached fails.
    unreachable: Span,
    rng: KeyedRng,
}

#[derive(Clone, Copy)]
struct Open {
    callee: NodeId,
    /// The calling process. A reply to an earlier process of the node may have the same number.
    process: u64,
    /// True if the call fails at `due`, unless its reply arrives before. Otherwise its link is checked then.
    fails: bool,
    due: Time,
}

/// Returns `quality` without the delays that `labrpc` does not have.
pub(crate) fn without_our_delays(quality: Quality) -> Quality {
    Quality {
        latency: if quality.loss.of == 0 { LATENCY } else { quality.latency },
        replies: quality.replies.map(|replies| Replies { latency: LATENCY, ..replies }),
        ..quality
    }
}

impl Calls {
    /// Returns the record of a new run, and `guests` changed so that their calls end by that record.
    pub(crate) fn of(guests: &Guests, rng: KeyedRng) -> (Calls, Guests) {
        let mailbox = Mailbox::default();
        let program = Rc::new(CallerProgram { guests: guests.clone(), mailbox: mailbox.clone() });
        // MIT's tests of Raft switch on `LongDelays`.
        let unreachable = if guests.options().service { POLL } else { Span::secs(7) };
        let calls = Calls { open: BTreeMap::new(), by_due_time: BTreeSet::new(), mailbox, unreachable, rng };
        (calls, Guests::new(program).with_options(guests.options()))
    }

    /// Follows the calls through the world's last step.
    pub(crate) fn observe(&mut self, world: &World<AnyNode>) {
        let step = world.last_step();
        match &step.cause {
            Cause::Arrival { to, body, .. } => {
                if let Some(reply) = call_in(body).filter(|call| call.kind.is_reply()) {
                    self.take(*to, reply);
                }
            }
            Cause::Missed { from, body, .. } => {
                if let Some(request) = call_in(body).filter(|call| !call.kind.is_reply()) {
                    self.fail_at(*from, request, step.at);
                }
            }
            _ => {}
        }
        for event in &step.events {
            let WorldEvent::Departed { from, to, body, fate, .. } = event else { continue };
            match (call_in(body), *fate) {
                (Some(call), fate) if !call.kind.is_reply() => self.begin(world, (*from, *to), call, fate),
                // A fault can still remove the reply on its way.
                (Some(reply), Fate::Arrives(at)) => self.fail_at(*to, reply, at + Span::micros(1)),
                (Some(reply), _) => self.fail_at(*to, reply, step.at),
                (None, _) => {}
            }
        }
        if let Some(change) = step.change.as_ref().filter(|change| change.after.is_none()) {
            self.crashed(change.node);
        }
    }

    /// Returns when [`Calls::fail_next`] has something to do.
    pub(crate) fn next_due(&self) -> Option<Time> {
        self.by_due_time.first().map(|&(due, _)| due)
    }

    /// Handles the call that is due first. If it fails, returns its caller, which must be woken to read the
    /// mailbox.
    pub(crate) fn fail_next(&mut self, world: &World<AnyNode>) -> Option<NodeId> {
        let (_, id @ (caller, _)) = self.by_due_time.pop_first()?;
        let open = self.open.remove(&id)?;
        if open.fails || world.link_state(caller, open.callee) == LinkState::Cut {
            self.mailbox.borrow_mut().push(id);
            return Some(caller);
        }
        self.insert(id, Open { due: open.due + POLL, ..open });
        None
    }

    fn begin(&mut self, world: &World<AnyNode>, (from, to): (NodeId, NodeId), call: &Call, fate: Fate) {
        let rng = self.rng.key(from.0.into()).key(call.number);
        let (fails, after) = match fate {
            _ if fate == Fate::Cut || world.status(to) != Status::Up => {
                (true, rng.within((Span::ZERO, self.unreachable)))
            }
            Fate::Lost => (true, rng.within(world.quality(from, to).latency)),
            _ => (false, POLL),
        };
        let open = Open { callee: to, process: call.caller, fails, due: world.now() + after };
        self.insert((from, call.number), open);
    }

    /// Lets a call fail at `due`, unless its failure has a time already.
    fn fail_at(&mut self, caller: NodeId, call: &Call, due: Time) {
        if let Some(open) = self.take(caller, call) {
            let due = if open.fails { open.due } else { due };
            self.insert((caller, call.number), Open { fails: true, due, ..open });
        }
    }

    /// Forgets the calls of a node that has crashed, and lets the calls that it was handling fail.
    fn crashed(&mut self, node: NodeId) {
        self.open.retain(|&(caller, _), _| caller != node);
        self.by_due_time.retain(|&(_, (caller, _))| caller != node);
        self.mailbox.borrow_mut().retain(|&(caller, _)| caller != node);
        self.open.values_mut().for_each(|open| open.fails |= open.callee == node);
    }

    fn insert(&mut self, id: CallId, open: Open) {
        self.by_due_time.insert((open.due, id));
        self.open.insert(id, open);
    }

    fn take(&mut self, caller: NodeId, call: &Call) -> Option<Open> {
        let id = (caller, call.number);
        let open = *self.open.get(&id).filter(|open| open.process == call.caller)?;
        self.by_due_time.remove(&(open.due, id));
        self.open.remove(&id)
    }
}

pub(crate) fn call_in(message: &Message) -> Option<&Call> {
    match message {
        Message::Kv(kv::Message::Raft(raft::Message::Guest(call))) => Some(call),
        _ => None,
    }
}

/// A user's program whose instances are [`Caller`]s.
struct CallerProgram {
    guests: Guests,
    mailbox: Mailbox,
}

impl Program for CallerProgram {
    fn hash(&self) -> &str {
        self.guests.program()
    }

    fn boot(&self, config: &raft::Config, seed: u64, durable: Option<&HardState<Command>>) -> Box<dyn Guest> {
        let guest = self.guests.with_seed(seed).boot(config, durable);
        Box::new(Caller { guest, id: config.id, mailbox: self.mailbox.clone(), was_asked: false })
    }
}

/// A guest whose calls have no timeout, and fail when the mailbox says so.
#[derive(Clone, Debug)]
struct Caller {
    guest: Box<dyn Guest>,
    id: NodeId,
    mailbox: Mailbox,
    was_asked: bool,
}

impl Caller {
    fn clock(&self, at: Time) -> Time {
        at + Span(CLOCK_STEP.0 * u64::from(self.id.0))
    }

    /// Lets the calls in the mailbox return false. Returns true if there were any.
    fn read_mailbox(&mut self, at: Time, out: &mut Effects) -> bool {
        let failed: Vec<CallId> =
            self.mailbox.borrow_mut().extract_if(.., |call| call.0 == self.id).collect();
        failed.iter().for_each(|&(_, number)| self.guest.fail_call(at, number, out));
        !failed.is_empty()
    }
}

/// Replaces each effect that stops a guest's timer, because the tester wakes the guest by that timer.
fn keep_timer_running(out: &mut Effects) {
    let never = crate::TEST_TIMEOUT + crate::TEST_TIMEOUT;
    for effect in out.iter_mut().filter(|effect| matches!(effect, Effect::CancelTimer(_))) {
        *effect = Effect::SetTimer { which: Timer::Wake, within: (never, never) };
    }
}

impl Guest for Caller {
    fn handle(&mut self, at: Time, input: Input<Raft<Command>>, out: &mut Effects) {
        let at = self.clock(at);
        let starts = matches!(input, Input::Start);
        // After a failed call the guest sets its timer anew, so a timer of its own that is due now runs out
        // again.
        if !(self.read_mailbox(at, out) && matches!(input, Input::Timer(_))) {
            self.guest.handle(at, input, out);
        }
        if starts {
            self.guest.wait_for_replies(at, out);
        }
        keep_timer_running(out);
    }

    fn ask(&mut self, at: Time, boots: u64, op: &Op, out: &mut Effects) {
        let at = self.clock(at);
        self.read_mailbox(at, out);
        self.guest.ask(at, boots, op, out);
        // The process of a client starts with its first operation.
        if !core::mem::replace(&mut self.was_asked, true) {
            self.guest.wait_for_replies(at, out);
        }
        keep_timer_running(out);
    }

    fn view(&self) -> &View<Command> {
        self.guest.view()
    }

    fn state_size(&self) -> u64 {
        self.guest.state_size()
    }

    fn dump(&self, at: Time) -> [String; 2] {
        self.guest.dump(self.clock(at))
    }

    fn held_locks(&self, at: Time) -> Option<String> {
        self.guest.held_locks(self.clock(at))
    }

    fn started_at(&self) -> Option<i64> {
        self.guest.started_at()
    }

    fn printed(&self) -> &[(u64, Rc<str>)] {
        self.guest.printed()
    }

    fn copy(&self) -> Box<dyn Guest> {
        Box::new(self.clone())
    }

    fn chain(&self) -> u64 {
        self.guest.chain()
    }

    fn set_options(&mut self, options: GuestOptions) {
        self.guest.set_options(options);
    }

    fn take_reply(&mut self, op: &Op) -> Option<Reply> {
        self.guest.take_reply(op)
    }
}
