//! A guest: a Raft server whose code is not ours. A user's program, compiled to WebAssembly, takes the place of [`Raft`] in a
//! server of the cluster, with the same messages to its host: commands in, committed commands out.
//!
//! The host of the playground runs the program ([`machines`]); the `process` is what a world knows of it. The program speaks in
//! `record`s, which a file of ours puts into it. Its calls of other servers are the [`Call`]s of the simulated network, so they
//! can be delayed, lost, held and read. What it saves is on the simulated disk before any message leaves that was sent after it.
//!
//! What can be known of a stranger from outside is exact: its term and whether it leads, what it says, saves and delivers. That
//! it is a candidate, and who votes for it, follows from its messages. Its log, its vote and its indexes are read from its
//! memory by the names of its fields, and are missing in the [`View`] if they have names of another kind.
//!
//! [`Raft`]: super::Raft

mod call;
mod gob;
pub mod machines;
mod process;
mod record;
mod seen;

pub use call::{Call, Sort};
pub use machines::Program;

use super::host::{Config, File, HOSTED, HardState, Output, Request, Timer};
use super::log::{Command, Index, Log, Term};
use super::message::Message;
use super::node::Raft;
use super::snapshot::Snapshot;
use super::view::View;
use crate::base::bytes::Bytes;
use crate::base::fingerprint::fingerprint;
use crate::base::time::Time;
use crate::node::{Effect, FileOp, Input, NodeId, Outbox};
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use process::Process;
use record::{Record, deed, encode, event};
use serde::{Deserialize, Serialize};

/// How a user's program is run. The default is that of runs which do not say it; new runs take [`Seating::new`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
#[non_exhaustive]
pub struct Seating {
    /// Whether the dates of the servers differ by about an hour each. Students seed their generator with the date in seconds. In
    /// the course all servers share one generator; here equal dates would give all of them the same election time-outs.
    pub dates_apart: bool,
    /// Whether `Snapshot` is called by the goroutine that reads the `applyCh`, between two commands, as in the course.
    pub snapshots_between: bool,
}

impl Seating {
    /// The seating for a new run, in which the service takes snapshots or not.
    pub fn new(snapshots: bool) -> Seating {
        Seating { dates_apart: true, snapshots_between: snapshots }
    }

    /// Returns true if a saved run need not mention it.
    pub fn is_default(&self) -> bool {
        *self == Seating::default()
    }
}

/// A server that runs a user's program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hosted<C: Command> {
    id: NodeId,
    /// The seed of the run. Each process gets one of its own that follows from it.
    seed: u64,
    peers: Rc<[NodeId]>,
    process: Process,
    /// The number that tells the calls of this life of the server from those of earlier ones.
    life: u64,
    view: View<C>,
    /// Whether the program tells its log. Otherwise the log in the view is what was delivered.
    tells_log: bool,
    /// What it saved last.
    saved: Saved,
    /// The calls that it has not answered yet, each with its caller.
    open: Vec<(i64, NodeId, Rc<Call>)>,
    handles: i64,
    /// The indexes that it gave to commands, with their terms, as long as they are not applied.
    started: Vec<(Index, Term)>,
    pub(crate) seating: Seating,
    /// The last two texts that it printed, each with the hash of the process after it. A step has at most two events.
    pub(crate) printed: Vec<(u64, Rc<str>)>,
}

/// What a program has given to the course's `Persister`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Saved {
    state: Bytes,
    /// The snapshot, after its index in eight bytes.
    snapshot: Bytes,
}

impl Saved {
    /// Both parts in one file, because a program saves them together: the length of the first, and then the two.
    fn file(&self) -> Bytes {
        let length = self.state.len().to_le_bytes();
        Bytes::new(&[&length, self.state.as_slice(), self.snapshot.as_slice()].concat())
    }

    fn of(file: &Bytes) -> Saved {
        let length = file.as_slice().first_chunk().map_or(0, |bytes| u64::from_le_bytes(*bytes));
        let end = length.saturating_add(8);
        Saved { state: file.slice(8, end), snapshot: file.slice(end, file.len()) }
    }

    /// The snapshot as the host gave it to the program.
    fn snapshot(&self) -> Option<Rc<Snapshot>> {
        unwrapped(&self.snapshot).map(Rc::new)
    }
}

/// A snapshot with its index before it, so that the index is known wherever the program hands the bytes back.
fn wrapped(index: Index, data: &Bytes) -> Vec<u8> {
    [&index.to_le_bytes(), data.as_slice()].concat()
}

fn unwrapped(bytes: &Bytes) -> Option<Snapshot> {
    let index = Index::from_le_bytes(*bytes.as_slice().first_chunk()?);
    Some(Snapshot { index, term: Term(0), chain: 0, members: None, data: bytes.slice(8, bytes.len()) })
}

impl<C: Command> Hosted<C> {
    pub(crate) fn boot(
        config: &Config,
        program: &Program,
        seed: u64,
        durable: Option<&HardState<C>>,
    ) -> Hosted<C> {
        let file = durable.and_then(|state| state.snapshot.as_ref());
        let saved = file.map(|file| Saved::of(&file.data)).unwrap_or_default();
        let snapshot = saved.snapshot();
        let base = snapshot.as_ref().map_or(0, |snapshot| snapshot.index);
        let log = Log::starting_after(base, Term(0), 0);
        let view = View {
            delivered: Some(log.clone()),
            log,
            snapshot,
            commit_index: base,
            last_applied: base,
            ..View::default()
        };
        Hosted {
            id: config.id,
            seed,
            peers: config.peers.clone(),
            process: Process::new(program.clone(), 0),
            life: 0,
            view,
            tells_log: false,
            saved,
            open: Vec::new(),
            handles: 0,
            started: Vec::new(),
            seating: Seating::default(),
            printed: Vec::new(),
        }
    }

    pub(crate) fn view(&self) -> &View<C> {
        &self.view
    }

    /// A hash of the program and of all that has happened to it.
    pub(crate) fn chain(&self) -> u64 {
        self.process.chain()
    }

    /// The size of the state that it saved last, without the snapshot.
    pub(crate) fn state_size(&self) -> u64 {
        self.saved.state.len()
    }

    /// What the program says of its state and of its goroutines. The run does not change.
    pub(crate) fn tell(&self, at: Time) -> [String; 2] {
        let mut told = [String::new(), String::new()];
        for record in self.process.tell(at, &encode(event::TELL, [0; 3], &[])) {
            if let (deed::TOLD, Some(text)) = (record.op, told.get_mut(usize::from(record.a == 1))) {
                *text = record.data.text().into_owned();
            }
        }
        told
    }

    pub(crate) fn handle(&mut self, at: Time, input: Input<Raft<C>>, out: &mut impl Outbox<Raft<C>>) {
        let event = match input {
            Input::Start => self.start(at),
            Input::Message { from, body: Message::Guest(call) } => match self.called(from, &call) {
                Some(event) => event,
                None => return,
            },
            Input::Timer(Timer::Wake) => Bytes::default(),
            Input::Call { request, .. } => match request {
                Request::Propose(command) => encode(event::START, [0; 3], &[command.text().as_bytes()]),
                Request::Snapshot { index, data } => {
                    let event = encode(event::SNAPSHOT, [index as i64, 0, 0], &[&wrapped(index, &data)]);
                    self.compact(Snapshot { index, term: Term(0), chain: 0, members: None, data });
                    event
                }
                // A guest knows no other way to read than the log, no way to hand leadership over, and no other members.
                Request::Read { .. } | Request::Transfer { .. } | Request::Change { .. } => {
                    return out.output(Output::NotLeader { leader: self.view.leader });
                }
                Request::CondInstall { index, .. } => {
                    return out.output(Output::CondInstall { index, install: true });
                }
            },
            // Its times and rules are in its code. A message of a server of ours means nothing to it.
            Input::Configure(_) | Input::Timer(_) | Input::Message { .. } => return,
        };
        let answer = self.process.feed(at, event);
        answer.iter().for_each(|record| self.see(record));
        let mut wakes = false;
        for record in answer.iter() {
            if let Some(effect) = self.effect(record) {
                out.effect(effect);
            } else if record.op == deed::TIMER {
                let within = Time(record.a.unsigned_abs()).since(at);
                out.set_timer(Timer::Wake, (within, within));
                wakes = true;
            }
        }
        if !wakes {
            out.cancel_timer(Timer::Wake);
        }
        let printed = answer.iter().filter(|record| record.op == deed::TEXT);
        let printed: String = printed.map(|record| record.data.text()).collect();
        if let Some(why) = ending(&answer, &printed) {
            out.effect(Effect::Halt(why.into()));
        } else if !printed.is_empty() {
            self.printed.drain(..self.printed.len().saturating_sub(1));
            self.printed.push((self.chain(), printed.into()));
        }
    }

    fn start(&mut self, at: Time) -> Bytes {
        let seed = fingerprint(&(self.seed, self.id, at)) as u32;
        (self.process, self.life) = (Process::new(self.process.program(), seed), seed.into());
        if !self.seating.is_default() {
            const HOUR: u64 = 3_600_000_000;
            let ahead = u64::from(self.id.0) * HOUR + fingerprint(&(self.seed, self.id)) % (HOUR / 2);
            let ahead = if self.seating.dates_apart { ahead as i64 } else { 0 };
            self.process
                .feed(at, encode(event::SEAT, [ahead, self.seating.snapshots_between.into(), 0], &[]));
        }
        let Saved { state, snapshot } = &self.saved;
        let numbers = [i64::from(self.id.0), self.peers.len() as i64, state.len() as i64];
        encode(event::BOOT, numbers, &[state.as_slice(), snapshot.as_slice()])
    }

    /// A call from another server, or the reply to a call of this one; none if the reply is to an earlier life.
    fn called(&mut self, from: NodeId, call: &Rc<Call>) -> Option<Bytes> {
        self.heard(from, call);
        if call.sort.is_reply() {
            let numbers = [1, call.number as i64, 0];
            return (call.caller == self.life)
                .then(|| encode(event::REPLY, numbers, &[call.body.as_slice()]));
        }
        self.handles += 1;
        let numbers = [i64::from(from.0), self.handles, 0];
        let event = encode(event::REQUEST, numbers, &[call.method.as_bytes(), &[0], call.body.as_slice()]);
        self.open.push((self.handles, from, call.clone()));
        Some(event)
    }

    /// What a record asks of the world; none if it only tells something.
    fn effect(&mut self, record: &Record) -> Option<Effect<Raft<C>>> {
        let index = record.a.unsigned_abs();
        Some(match record.op {
            deed::REQUEST => {
                let place = record.data.as_slice().iter().position(|byte| *byte == 0)? as u64;
                let method = record.data.slice(0, place).text().as_ref().into();
                let body = record.data.slice(place + 1, record.data.len());
                let call = Call::new(self.life, record.b as u64, method, body);
                let to = NodeId(u16::try_from(record.a).ok()?);
                self.asks(to, &call);
                Effect::Send { to, body: Message::Guest(Rc::new(call)) }
            }
            deed::REPLY => {
                let place = self.open.iter().position(|(handle, ..)| *handle == record.b)?;
                let (_, to, call) = self.open.remove(place);
                Effect::Send { to, body: Message::Guest(Rc::new(call.reply(record.data.clone()))) }
            }
            deed::STARTED if record.c == 1 => {
                let term = Term(record.b.unsigned_abs());
                self.started.retain(|(other, _)| *other != index);
                self.started.push((index, term));
                Effect::Output(Output::Accepted { index, term })
            }
            deed::STARTED => Effect::Output(Output::NotLeader { leader: self.view.leader }),
            deed::APPLIED => {
                let known = self.started.iter().position(|(other, _)| *other == index);
                let term = known.map(|place| self.started.remove(place).1);
                let term = term.or_else(|| self.view.log.term_at(index)).unwrap_or_default();
                Effect::Output(Output::Apply { index, term, command: C::of_text(&record.data.text())? })
            }
            deed::INSTALLED => {
                let Snapshot { index, data, .. } = unwrapped(&record.data)?;
                Effect::Output(Output::Snapshot { index, term: Term(record.b.unsigned_abs()), data })
            }
            // The state comes right after it, and both are one write.
            deed::SAVED_SNAPSHOT => {
                self.saved.snapshot = record.data.clone();
                return None;
            }
            deed::SAVED => {
                self.saved.state = record.data.clone();
                let View { current_term, voted_for, log, .. } = self.view.clone();
                let file = Snapshot {
                    index: log.base_index(),
                    term: Term(0),
                    chain: HOSTED,
                    members: None,
                    data: self.saved.file(),
                };
                let state = HardState { current_term, voted_for, log, snapshot: Some(Rc::new(file)) };
                Effect::Write(vec![FileOp::Put(File::State, state)])
            }
            _ => return None,
        })
    }
}

/// Why a process ended, if it did: what it printed, or where it was.
fn ending(answer: &[Record], printed: &str) -> Option<String> {
    let end = answer.iter().find(|record| record.is_the_end())?;
    Some(match end.op {
        deed::EXIT if printed.trim().is_empty() => alloc::format!("the program ended with code {}", end.a),
        deed::EXIT => printed.trim().into(),
        deed::SPENT => {
            let place = end.data.text();
            alloc::format!(
                "the program went on without a pause and was stopped. It was in:\n{}",
                place.trim()
            )
        }
        _ => end.data.text().trim().into(),
    })
}

#[cfg(test)]
mod tests;
