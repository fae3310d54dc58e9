//! The record of a protocol's run from which causes are found: each handled input, what became of each
//! message, and the faults.

use crate::addons::workshop::scripted::interpreter::ASKED;
use crate::addons::workshop::scripted::{Message, Name, Program, State, client};
use crate::base::time::{Span, Time};
use crate::cluster::Monitor;
use crate::cluster::nodes::{self, AnyNode, View};
use crate::node::{Effect, Node as _, NodeId};
use crate::sim::{
    Action, Cause, Fate, Fault, FlightAction, FlightId, Found, LinkState, Step, World, WorldEvent,
};
use alloc::collections::{BTreeMap, VecDeque};
use alloc::rc::Rc;
use alloc::vec::Vec;

/// The oldest turns are forgotten when all take about this many bytes.
const MAX_BYTES: usize = 32 << 20;

/// Of the messages that one message overtakes, only the oldest are recorded.
const MAX_OVERTAKEN: usize = 8;

/// The step whose handler sent a message, and the message's index among those of that step.
pub(super) type MessageId = (u64, usize);

/// A message in flight by its sender, its receiver and its number. The messages of a link are neighbours, in
/// the order of sending.
type OnLink = (NodeId, NodeId, FlightId);

pub(crate) struct Trace {
    pub(super) program: Program,
    /// By the numbers of their steps.
    pub(super) turns: BTreeMap<u64, Turn>,
    pub(super) faults: Vec<Injected>,
    /// For each node, the messages that wait for its disk.
    waiting: Vec<VecDeque<MessageId>>,
    in_flight: BTreeMap<OnLink, InFlight>,
    /// When each timer was due as its node set it.
    due: BTreeMap<(NodeId, nodes::Timer), Time>,
    bytes: usize,
}

#[derive(Clone, Copy)]
struct InFlight {
    id: MessageId,
    is_copy: bool,
}

/// A step in which a node or the client handled an input.
pub(super) struct Turn {
    pub(super) step: Rc<Step<AnyNode>>,
    pub(super) at: Time,
    pub(super) node: NodeId,
    /// What the node's own clock read.
    pub(super) clock: Time,
    pub(super) trigger: Trigger,
    /// The state before and after; none for the client. A node that has failed keeps its state here.
    pub(super) states: Option<(State, State)>,
    /// One bit for each changed field; `ASKED` for a new request or a first answer.
    pub(super) changed: u64,
    pub(super) sent: Vec<Sent>,
    /// How much too soon a fault made the timer run out.
    pub(super) early: Option<Span>,
}

pub(super) enum Trigger {
    Start,
    Timer {
        name: Name,
        set_in: u64,
    },
    Message {
        from: NodeId,
        body: Message,
        id: MessageId,
        is_repeat: bool,
        overtaken: Vec<MessageId>,
    },
    /// The client makes a new request.
    Request,
    /// The client repeats a request.
    Retry,
}

pub(super) struct Sent {
    pub(super) to: NodeId,
    pub(super) body: Message,
    /// The step and the time at which it left, which is after the sender's writes.
    pub(super) left: Option<(u64, Time)>,
    pub(super) outcome: Outcome,
    /// True if a fault was aimed at this message.
    pub(super) is_target: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    Pending,
    Received(u64),
    /// It met a cut link or a crashed node in this step.
    Missed(u64),
    Lost,
}

/// A step that injected or repaired a fault.
pub(super) struct Injected {
    pub(super) step: Rc<Step<AnyNode>>,
    /// The links that were cut or held their messages afterwards, in ascending order.
    pub(super) closed: Vec<(NodeId, NodeId)>,
}

impl Sent {
    pub(super) fn is_lost(&self) -> bool {
        matches!(self.outcome, Outcome::Lost | Outcome::Missed(_))
    }
}

impl Injected {
    pub(super) fn fault(&self) -> Option<&Fault> {
        if let Cause::Action(Action::Fault(fault)) = &self.step.cause { Some(fault) } else { None }
    }
}

impl Turn {
    /// Returns true if both turns handle the same timer, or the same kind of message between nodes.
    pub(super) fn has_handler_of(&self, other: &Turn) -> bool {
        use Message::Own;
        match (&self.trigger, &other.trigger) {
            (Trigger::Timer { name, .. }, Trigger::Timer { name: other, .. }) => name == other,
            (
                Trigger::Message { body: Own { kind, .. }, .. },
                Trigger::Message { body: Own { kind: other, .. }, .. },
            ) => kind.name == other.name,
            _ => false,
        }
    }

    pub(super) fn is_idle(&self) -> bool {
        self.changed == 0 && self.step.effects.is_empty()
    }

    pub(super) fn notes(&self) -> impl Iterator<Item = &str> {
        crate::cluster::protocol::notes(&self.step)
    }

    /// Estimates the memory that the turn keeps in use.
    fn bytes(&self) -> usize {
        let fields = self.states.iter().flat_map(|(before, after)| before.0.iter().zip(&*after.0));
        let changed = fields.filter(|(was, is)| was != is).map(|(_, is)| is);
        let values = changed.chain(self.sent.iter().map(|sent| sent.body.name_and_value().1));
        500 + values.map(|value| 300 + value.text().len()).sum::<usize>()
    }
}

impl Trace {
    /// Begins the record of a run that has taken no step; none if its nodes run no protocol.
    pub(crate) fn of(monitor: &Monitor) -> Option<Trace> {
        Some(Trace {
            program: monitor.claims()?.program().clone(),
            turns: BTreeMap::new(),
            faults: Vec::new(),
            waiting: alloc::vec![VecDeque::new(); monitor.roster().len().into()],
            in_flight: BTreeMap::new(),
            due: BTreeMap::new(),
            bytes: 0,
        })
    }

    /// Records the world's last step.
    pub(crate) fn observe(&mut self, world: &World<AnyNode>) {
        let step = world.last_step();
        if let Some((node, trigger)) = step.node().zip(self.trigger(step)) {
            self.record_turn(world, node, trigger);
        } else if let Cause::Missed { flight, from, to, .. } = step.cause {
            self.end_flight((from, to, flight), Outcome::Missed(step.number));
        } else if matches!(step.cause, Cause::Action(_)) && step.found != Some(Found::Already) {
            let links = world.ids().flat_map(|from| world.ids().map(move |to| (from, to)));
            let closed = links.filter(|&(from, to)| world.link_state(from, to) != LinkState::Open).collect();
            self.faults.push(Injected { step: step.clone(), closed });
        }
        let target = self.record_target(step);
        self.record_departures(step, target);
        if let Some(crash) = step.change.as_ref().filter(|change| change.after.is_none()) {
            for id in core::mem::take(&mut self.waiting[crash.node.index()]) {
                self.update(id, |sent| sent.outcome = Outcome::Lost);
            }
        }
    }

    /// Returns a message; none if the turn that sent it is forgotten.
    pub(super) fn sent(&self, (step, index): MessageId) -> Option<&Sent> {
        self.turns.get(&step)?.sent.get(index)
    }

    /// Returns the message that a turn has received.
    pub(super) fn received(&self, turn: &Turn) -> Option<&Sent> {
        if let Trigger::Message { id, .. } = turn.trigger { self.sent(id) } else { None }
    }

    /// Returns the time at which that message left.
    pub(super) fn departure(&self, turn: &Turn) -> Option<Time> {
        self.received(turn)?.left.map(|(_, at)| at)
    }

    /// Returns the turns of a node before a step that changed one of `fields`, the latest first.
    pub(super) fn writers(&self, node: NodeId, fields: u64, before: u64) -> impl Iterator<Item = &Turn> {
        let earlier = self.turns.range(..before).rev().map(|(_, turn)| turn);
        earlier.filter(move |turn| turn.node == node && turn.changed & fields != 0)
    }

    /// Returns the input that a step has handled, and records the arrival if it is a message.
    fn trigger(&mut self, step: &Step<AnyNode>) -> Option<Trigger> {
        Some(match step.cause {
            Cause::Start { node, .. } if node != self.program.client() => Trigger::Start,
            Cause::Timeout { timer: nodes::Timer::Scripted(name), set_in, .. } => {
                Trigger::Timer { name, set_in }
            }
            Cause::Timeout { timer: nodes::Timer::Caller(client::Timer::Retry), .. } => Trigger::Retry,
            Cause::Timeout { timer: nodes::Timer::Caller(client::Timer::NextRequest), .. } => {
                Trigger::Request
            }
            Cause::Action(Action::Call(..)) => Trigger::Request,
            Cause::Arrival { flight, from, to, body: nodes::Message::Scripted(ref body), .. } => {
                // An action can deliver a message that was drawn to be lost. Its origin is forgotten, and no
                // step has the number 0.
                let id = self.in_flight.get(&(from, to, flight)).map_or((0, 0), |one| one.id);
                let is_repeat =
                    self.sent(id).is_some_and(|sent| matches!(sent.outcome, Outcome::Received(_)));
                self.end_flight((from, to, flight), Outcome::Received(step.number));
                let ahead =
                    self.in_flight.range((from, to, FlightId(0))..(from, to, flight)).map(|(_, one)| one);
                let ahead = ahead.filter(|one| !one.is_copy && one.id < id).map(|one| one.id);
                let overtaken = ahead.take(MAX_OVERTAKEN).collect();
                Trigger::Message { from, body: body.clone(), id, is_repeat, overtaken }
            }
            _ => return None,
        })
    }

    fn record_turn(&mut self, world: &World<AnyNode>, node: NodeId, trigger: Trigger) {
        let step = world.last_step().clone();
        let state = |view: Option<&View>| match view {
            Some(View::Scripted(view)) => Some(view.state.clone()),
            _ => None,
        };
        let before = state(step.change.as_ref().map_or(world.view(node), |change| change.views().0));
        let states = before.map(|before| (before.clone(), state(world.view(node)).unwrap_or(before)));
        let changed = match &states {
            Some((before, after)) => before.difference(after),
            None if step.change.is_some() => ASKED,
            None => 0,
        };
        let sent = step.effects.iter().filter_map(|effect| match effect {
            Effect::Send { to, body: nodes::Message::Scripted(body) } => Some(Sent {
                to: *to,
                body: body.clone(),
                left: None,
                outcome: Outcome::Pending,
                is_target: false,
            }),
            _ => None,
        });
        let sent: Vec<Sent> = sent.collect();
        self.waiting[node.index()].extend((0..sent.len()).map(|index| (step.number, index)));
        let early = self.early(&step);
        let set_now = world.timers(node).filter(|(_, armed)| armed.set_in == step.number);
        self.due.extend(set_now.map(|(timer, armed)| ((node, timer), armed.due)));
        let turn =
            Turn { at: step.at, step, node, clock: world.clock(node), trigger, states, changed, sent, early };
        self.bytes += turn.bytes();
        self.turns.insert(turn.step.number, turn);
        while self.bytes > MAX_BYTES
            && let Some((_, oldest)) = self.turns.pop_first()
        {
            self.bytes -= oldest.bytes();
        }
    }

    fn early(&self, step: &Step<AnyNode>) -> Option<Span> {
        let Cause::Timeout { node, timer, set_in } = step.cause else { return None };
        let due = self.due.get(&(node, timer)).filter(|&&due| due > step.at)?;
        let fire = Fault::Fire { node, timer: AnyNode::timer_name(timer) };
        let mut since = self.faults.iter().rev().take_while(|one| one.step.number > set_in);
        since.any(|one| one.fault() == Some(&fire)).then(|| due.since(step.at))
    }

    /// Records a fault that is aimed at one message, and returns that message.
    fn record_target(&mut self, step: &Step<AnyNode>) -> Option<MessageId> {
        let Cause::Action(Action::Fault(Fault::Flight { flight, fate })) = step.cause else { return None };
        let Some(Found::Message { from, to, .. }) = step.found else { return None };
        let id = self.in_flight.get(&(from, to, flight))?.id;
        self.update(id, |sent| sent.is_target = true);
        if fate == FlightAction::Drop {
            self.end_flight((from, to, flight), Outcome::Lost);
        }
        Some(id)
    }

    /// A node's messages leave in the order in which its handlers sent them. A copy is one of the message
    /// before it, or of the target of the step's fault, with which `latest` begins.
    fn record_departures(&mut self, step: &Step<AnyNode>, mut latest: Option<MessageId>) {
        for event in &step.events {
            let &WorldEvent::Departed { flight, from, to, fate, .. } = event else { continue };
            let is_copy = matches!(fate, Fate::Copy(_));
            if !is_copy {
                latest = self.waiting[from.index()].pop_front();
            }
            let Some(id) = latest else { continue };
            self.update(id, |sent| sent.left = sent.left.or(Some((step.number, step.at))));
            match fate {
                Fate::Lost | Fate::Cut => self.update(id, |sent| sent.outcome = Outcome::Lost),
                _ => _ = self.in_flight.insert((from, to, flight), InFlight { id, is_copy }),
            }
        }
    }

    /// Ends a flight. A message counts as received if any copy of it was.
    fn end_flight(&mut self, flight: OnLink, outcome: Outcome) {
        let Some(InFlight { id, .. }) = self.in_flight.remove(&flight) else { return };
        self.update(id, |sent| {
            if !matches!(sent.outcome, Outcome::Received(_)) {
                sent.outcome = outcome;
            }
        });
    }

    fn update(&mut self, (step, index): MessageId, change: impl FnOnce(&mut Sent)) {
        if let Some(turn) = self.turns.get_mut(&step) {
            change(&mut turn.sent[index]);
        }
    }
}
