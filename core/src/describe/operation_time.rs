//! Splits the latency of one operation into network, disk and waiting, along its critical path.
//!
//! The causes of the answer's step do not give that path: with batching, they lead to the write of another
//! client's entry. So this replays the operation and follows it forwards. Each node and each message that it
//! reaches gets the costs of the path there, and the reply that the client accepts has the costs of the
//! critical path. All other time is waiting.

use crate::base::time::{Span, Time};
use crate::check::StepTime;
use crate::cluster::Monitor;
use crate::cluster::nodes::{AnyNode, Message};
use crate::node::Effect;
use crate::protocols::kv::{self, Note, Session};
use crate::protocols::raft::Message::{AppendEntries, AppendReply};
use crate::protocols::raft::log::{Index, Term};
use crate::sim::timeline::Timeline;
use crate::sim::{Cause, Fate, FlightId, Step, WorldEvent};
use alloc::vec;
use alloc::vec::Vec;

/// The parts of an operation's latency. They add up to it exactly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct OperationTime {
    /// The time of its messages, with redirects, and with their queueing for bandwidth.
    pub network: Span,
    /// The time of the writes that saved its entry.
    pub disk: Span,
    /// The remaining time, in which it waited for earlier writes or rounds of heartbeats, for a timeout, or
    /// for the end of a fault.
    pub waiting: Span,
}

/// Splits the latency of the operation that returned in this step, up to the present moment. Returns none if
/// the run's records have no such operation, or if the servers run a user's program, whose messages have no
/// known meaning.
pub fn operation_time(timeline: &Timeline<Monitor>, step: u64) -> Option<OperationTime> {
    let history = timeline.system().linearization().filter(|_| timeline.config().program.is_none())?;
    let operation = history.returned_in(step)?;
    let called = operation.called;
    let returned = operation.end()?;

    let mut tracer = Tracer {
        session: operation.session,
        number: operation.number,
        nodes: vec![NodeState::default(); timeline.system().roster().len().into()],
        flights: Vec::new(),
    };
    timeline.replay_between(called.at, returned.at, &mut |world| {
        if (called.step..=returned.step).contains(&world.steps()) {
            tracer.observe(world.last_step());
        }
    });

    let Path { network, disk, .. } = tracer.nodes[operation.session.client.index()].path?;
    Some(OperationTime { network, disk, waiting: returned.at.since(called.at) - network - disk })
}

/// The costs of the path from the call to a node or a message.
#[derive(Clone, Copy, Default)]
struct Path {
    network: Span,
    disk: Span,
    /// The entry that a leader on this path appended for the operation.
    entry: Option<(Index, Term)>,
}

/// What the operation has done at one node so far.
#[derive(Clone, Copy, Default)]
struct NodeState {
    /// The path by which the operation came here.
    path: Option<Path>,
    /// The path to the client's latest request or the server's latest reply, which may still wait for the
    /// disk.
    sent: Path,
    /// True from the arrival of the entry until a write of it is issued.
    is_unwritten: bool,
    /// The step in which the entry's write was issued, until that write is durable.
    write: Option<StepTime>,
    /// The end of the disk's previous write.
    disk_free_at: Time,
}

/// A message in flight that can lead to the answer.
struct Flight {
    id: FlightId,
    path: Path,
    sent_at: Time,
    /// The time at which it arrives unless a fault delays it.
    due: Time,
}

/// Follows one operation, the request `number` of `session`, through the steps of a replay.
struct Tracer {
    session: Session,
    number: u64,
    nodes: Vec<NodeState>,
    flights: Vec<Flight>,
}

impl Tracer {
    fn observe(&mut self, step: &Step<AnyNode>) {
        if let Some(id) = step.node() {
            self.nodes[id.index()] = self.after_step(self.nodes[id.index()], step);
        }
        for event in &step.events {
            self.on_departure(event, step.at);
        }
    }

    /// Returns the state of the node that has taken this step.
    fn after_step(&mut self, mut node: NodeState, step: &Step<AnyNode>) -> NodeState {
        let is_own_message =
            |effect: &Effect<AnyNode>| matches!(effect, Effect::Send { body, .. } if self.is_own(body));
        let replies = step.effects.iter().any(is_own_message);
        let writes = step.effects.iter().any(|effect| matches!(effect, Effect::Write(_)));

        let mut arrived = None;
        match &step.cause {
            Cause::Arrival { flight, body: Message::Kv(body), .. } => {
                arrived = self.on_arrival(*flight, step.at);
                if let Some(path) = arrived.and_then(|path| continued(path, body, step, replies)) {
                    node.path = Some(path);
                    node.is_unwritten = path.entry.is_some();
                    node.write = None;
                }
            }
            Cause::Missed { flight, .. } => _ = self.on_arrival(*flight, step.at),
            Cause::Durable { issued_in, .. } => {
                if let Some(write) = node.write.take_if(|write| write.step == *issued_in)
                    && let Some(path) = &mut node.path
                {
                    let began_at = write.at.max(node.disk_free_at);
                    path.disk = path.disk + step.at.since(began_at);
                }
                node.disk_free_at = step.at;
            }
            // A crash has lost what was not written.
            Cause::Start { .. } => node.is_unwritten = false,
            _ => {}
        }

        if node.is_unwritten && writes {
            node.is_unwritten = false;
            node.write = Some(StepTime { step: step.number, at: step.at });
        }
        if replies {
            node.sent = arrived.or(node.path).unwrap_or_default();
        }
        node
    }

    /// Follows a message that leaves, if it can lead to the answer.
    fn on_departure(&mut self, event: &WorldEvent<AnyNode>, sent_at: Time) {
        let WorldEvent::Departed { flight, from, body, fate, .. } = event else { return };
        let node = &self.nodes[from.index()];
        let path = match body {
            Message::Kv(kv::Message::Raft(AppendEntries { .. } | AppendReply { .. }))
                if let Some(path) = node.path =>
            {
                path
            }
            _ if self.is_own(body) => node.sent,
            _ => return,
        };
        let due = match *fate {
            Fate::Arrives(at) | Fate::Copy(at) => at,
            Fate::Held => sent_at,
            Fate::Lost | Fate::Cut => return,
        };
        self.flights.push(Flight { id: *flight, path, sent_at, due });
    }

    /// Stops following a message, and returns its path; none if it was not followed.
    fn on_arrival(&mut self, id: FlightId, at: Time) -> Option<Path> {
        let position = self.flights.iter().position(|flight| flight.id == id)?;
        let Flight { path, sent_at, due, .. } = self.flights.swap_remove(position);
        Some(Path { network: path.network + at.min(due).since(sent_at), ..path })
    }

    /// Returns true for a request of the operation or a reply to it. With the rule `retry-keeps-number` off,
    /// retries have higher numbers.
    fn is_own(&self, body: &Message) -> bool {
        let Message::Kv(
            kv::Message::Request { session, number, .. } | kv::Message::Reply { session, number, .. },
        ) = body
        else {
            return false;
        };
        *session == self.session && *number >= self.number
    }
}

/// Returns the path to the receiver of a message, if the operation goes on from there. `replies` is true if a
/// server has replied at once.
fn continued(path: Path, body: &kv::Message, step: &Step<AnyNode>, replies: bool) -> Option<Path> {
    match body {
        // A client leaves a note if it ignores a reply.
        kv::Message::Reply { .. } => step.notes().next().is_none().then_some(path),
        kv::Message::Request { .. } if !replies && !step.has_note(Note::AlreadyWaiting) => {
            let entry = match step.raft_change() {
                Some((_, before, after)) if after.log.last_index() > before.log.last_index() => {
                    Some((after.log.last_index(), after.current_term))
                }
                _ => None,
            };
            Some(Path { entry, ..path })
        }
        kv::Message::Raft(AppendEntries { .. }) => {
            // A read without an entry is confirmed by the answer to a heartbeat.
            let Some((index, term)) = path.entry else { return Some(path) };
            let (_, before, after) = step.raft_change()?;
            let had_entry = before.log.term_at(index) == Some(term);
            let has_entry = after.log.term_at(index) == Some(term);
            (has_entry && !had_entry).then_some(path)
        }
        _ => None,
    }
}
