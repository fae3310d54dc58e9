//! Runs a user's Go program as a *guest*: a Raft server whose code is not ours. The program, compiled to
//! WebAssembly, takes the place of [`Raft`] in a server of the cluster, with the same messages to its host:
//! commands in, committed commands out.
//!
//! The application that embeds the engine runs the program ([`machines`]); a world holds only its `process`.
//! The program exchanges `record`s with the engine, through a Go file of ours that is compiled into it. Its
//! calls of other servers are [`Call`]s on the simulated network, so they can be delayed, lost, held and
//! read. A message leaves only when all that the guest saved before is on the simulated disk.
//!
//! Some of a guest's state is known exactly: its term, whether it leads, and what it sends, saves and
//! delivers. Its messages show whether it is a candidate, and which servers vote for it. Its log, its vote
//! and its indexes are read from its memory by the names of its fields, and are missing in the [`View`] if
//! those names are not recognised.
//!
//! [`check`] checks such servers from outside, and [`goroutines`] reads their stack traces. The key/value
//! service calls a guest only through the traits of [`kv::guest`](crate::protocols::kv::guest).
//!
//! [`Raft`]: crate::protocols::raft::Raft

mod wasm_guest;
mod process;
pub mod machines;
mod record;
mod call;
mod gob;
mod view;
mod service;
pub mod check;
pub mod goroutines;

pub use machines::Program;

use crate::base::bytes::Bytes;
use crate::base::fingerprint::fingerprint;
use crate::base::time::Time;
use crate::node::{Effect, FileOp, Input, NodeId, Outbox};
use crate::protocols::kv::guest::GuestOptions;
use crate::protocols::raft::host::{Config, File, HardState, Output, Request, SAVED_BY_GUEST, Timer};
use crate::protocols::raft::log::{Command, Index, Log, Term};
use crate::protocols::raft::message::{Call, Message};
use crate::protocols::raft::node::Raft;
use crate::protocols::raft::snapshot::Snapshot;
use crate::protocols::raft::view::View;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use process::Process;
use record::{Record, encode, event, report};

/// One server's instance of a guest that is compiled to WebAssembly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct WasmGuest<C: Command> {
    id: NodeId,
    /// The seed of the run, from which the seed of each process is derived.
    seed: u64,
    peers: Rc<[NodeId]>,
    process: Process,
    /// Identifies this boot of the server, so that replies to calls from before a crash are ignored.
    boot_id: u64,
    view: View<C>,
    /// True if the guest's log can be read. Otherwise the log in the view holds the delivered commands.
    is_log_readable: bool,
    /// The state and snapshot that the guest saved last.
    saved: Saved,
    /// The calls that the guest has not answered yet, each with its handle and its caller.
    unanswered_calls: Vec<(i64, NodeId, Rc<Call>)>,
    last_handle: i64,
    /// The indexes that it gave to commands, with their terms, as long as they are not applied.
    started: Vec<(Index, Term)>,
    started_at: Option<i64>,
    options: GuestOptions,
    /// The last two texts that it printed, each with the hash of the process after it. A step has at most two
    /// events.
    printed: Vec<(u64, Rc<str>)>,
    /// What the user's `Clerk` has returned, until the client takes it.
    returned: Option<service::ClerkResult>,
}

/// The bytes that a guest has given to the `Persister` of MIT's labs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Saved {
    state: Bytes,
    /// The snapshot, after its index in eight bytes.
    snapshot: Bytes,
}

impl Saved {
    /// Encodes both parts as one file, because a guest saves them atomically: the length of the state, the
    /// state, the snapshot.
    fn to_file(&self) -> Bytes {
        let length = self.state.len().to_le_bytes();
        Bytes::new(&[&length, self.state.as_slice(), self.snapshot.as_slice()].concat())
    }

    /// Splits the file that [`Saved::to_file`] has made into the state and the snapshot.
    fn from_file(file: &Bytes) -> Saved {
        let length = file.as_slice().first_chunk().map_or(0, |bytes| u64::from_le_bytes(*bytes));
        let end = length.saturating_add(8);
        Saved { state: file.slice(8, end), snapshot: file.slice(end, file.len()) }
    }

    /// Returns the saved snapshot as the host gave it to the guest; none if the guest has saved no snapshot.
    fn snapshot(&self) -> Option<Rc<Snapshot>> {
        decode_snapshot(&self.snapshot).map(Rc::new)
    }
}

/// Puts a snapshot's index before its data, so that the index is known wherever the guest hands the bytes
/// back.
fn encode_snapshot(index: Index, data: &Bytes) -> Vec<u8> {
    [&index.to_le_bytes(), data.as_slice()].concat()
}

/// Decodes the result of [`encode_snapshot`]; none if the bytes are too short.
fn decode_snapshot(bytes: &Bytes) -> Option<Snapshot> {
    let index = Index::from_le_bytes(*bytes.as_slice().first_chunk()?);
    // The bytes hold neither the last entry's term nor the hash of the log (`chain`), so both are left at 0.
    Some(Snapshot { index, term: Term(0), chain: 0, members: None, data: bytes.slice(8, bytes.len()) })
}

impl<C: Command> WasmGuest<C> {
    /// Creates the instance from `durable`, the state on its disk, which is none if it has saved nothing yet.
    /// `seed` is the seed of the run. The program begins to run at [`Input::Start`].
    fn boot(config: &Config, program: &Program, seed: u64, durable: Option<&HardState<C>>) -> WasmGuest<C> {
        // All that the guest saved, its state included, is stored in the `snapshot` field of the `HardState`.
        let file = durable.and_then(|state| state.snapshot.as_ref());
        let saved = file.map(|file| Saved::from_file(&file.data)).unwrap_or_default();
        let snapshot = saved.snapshot();
        let base = snapshot.as_ref().map_or(0, |snapshot| snapshot.index);
        // The view's log is empty until the guest reports its entries. The term and the hash at the snapshot
        // are unknown, and left at 0.
        let log = Log::starting_after(base, Term(0), 0);
        let view = View {
            delivered: Some(log.clone()),
            log,
            snapshot,
            commit_index: base,
            last_applied: base,
            ..View::default()
        };
        WasmGuest {
            id: config.id,
            seed,
            peers: config.peers.clone(),
            process: Process::new(program.clone(), 0),
            boot_id: 0,
            view,
            is_log_readable: false,
            saved,
            unanswered_calls: Vec::new(),
            last_handle: 0,
            started: Vec::new(),
            started_at: None,
            options: GuestOptions::default(),
            printed: Vec::new(),
            returned: None,
        }
    }

    /// Returns the guest's Raft state, as far as the checkers and the page can see it.
    fn view(&self) -> &View<C> {
        &self.view
    }

    /// Returns a hash of the program and of all its inputs so far. The program is deterministic, so the hash
    /// identifies its state.
    fn chain(&self) -> u64 {
        self.process.chain()
    }

    /// Returns the size of the state that the guest saved last, without the snapshot, in bytes.
    fn state_size(&self) -> u64 {
        self.saved.state.len()
    }

    /// Returns two texts for debugging: the guest's state, and the stacks of its goroutines. The run does not
    /// change.
    fn dump(&self, at: Time) -> [String; 2] {
        let mut texts = [String::new(), String::new()];
        // The guest answers `DUMP` with two `DUMPED` records: its state (`a` is 0) and its stacks (`a` is 1).
        for record in self.process.query(at, &encode(event::DUMP, [0; 3], &[])) {
            let is_stacks = record.a == 1;
            if let (report::DUMPED, Some(text)) = (record.op, texts.get_mut(usize::from(is_stacks))) {
                *text = record.data.text().into_owned();
            }
        }
        texts
    }

    fn held_locks(&self, at: Time) -> Option<String> {
        let answer = self.process.query(at, &encode(event::DUMP, [0; 3], &[]));
        let locks = answer.iter().find(|record| record.op == report::LOCKS && !record.data.is_empty())?;
        Some(locks.data.text().into_owned())
    }

    /// Passes an input to the program, and turns the records of its answer into a new view and effects. `at`
    /// is this server's clock.
    fn handle(&mut self, at: Time, input: Input<Raft<C>>, out: &mut impl Outbox<Raft<C>>) {
        let event = match input {
            Input::Start => self.start(at),
            Input::Message { from, body: Message::Guest(call) } => match self.event_of_call(from, &call) {
                Some(event) => event,
                None => return,
            },
            // An event without bytes tells the program that its timer is due.
            Input::Timer(Timer::Wake) => Bytes::default(),
            Input::Call { request, .. } => match request {
                // `START` calls the guest's `Start(command)`, as in MIT's labs. It does not start the
                // process.
                Request::Propose(command) => encode(event::START, [0; 3], &[command.text().as_bytes()]),
                Request::Snapshot { index, data } => {
                    let event =
                        encode(event::SNAPSHOT, [index as i64, 0, 0], &[&encode_snapshot(index, &data)]);
                    // Only the view is updated here. The guest shortens its own log when it gets the event.
                    self.compact(Snapshot { index, term: Term(0), chain: 0, members: None, data });
                    event
                }
                // A guest supports no reads outside the log, no leadership transfer and no membership
                // changes.
                Request::Read { .. } | Request::Transfer { .. } | Request::Change { .. } => {
                    return out.output(Output::NotLeader { leader: self.view.leader });
                }
                // The host asks whether it may still install a delivered snapshot. The guest is not asked,
                // and the answer is always yes.
                Request::CondInstall { index, .. } => {
                    return out.output(Output::CondInstall { index, install: true });
                }
            },
            // A guest has its timeouts and rules in its own code, and does not understand the messages of our
            // Raft.
            Input::Configure(_) | Input::Timer(_) | Input::Message { .. } => return,
        };
        self.feed(at, event, out);
    }

    /// Switches off the timeouts of the program's calls.
    fn wait_for_replies(&mut self, at: Time, out: &mut impl Outbox<Raft<C>>) {
        self.feed(at, encode(event::WAIT_FOR_REPLIES, [0; 3], &[]), out);
    }

    /// Lets the program's call with this number return false.
    fn fail_call(&mut self, at: Time, number: u64, out: &mut impl Outbox<Raft<C>>) {
        self.feed(at, encode(event::REPLY, [0, number as i64, 0], &[]), out);
    }

    /// Runs the program on an encoded event, and carries out its answer.
    fn feed(&mut self, at: Time, event: Bytes, out: &mut impl Outbox<Raft<C>>) {
        let answer = self.process.feed(at, event);
        self.apply_answer(at, &answer, out);
    }

    /// Applies the guest's answer to an event: updates the view, emits the effects, and sets or cancels the
    /// wake-up timer. Halts the server if the program has ended, and otherwise stores what it printed.
    fn apply_answer(&mut self, at: Time, answer: &[Record], out: &mut impl Outbox<Raft<C>>) {
        answer.iter().for_each(|record| self.update_view(record));
        let mut has_timer = false;
        for record in answer {
            if let Some(effect) = self.effect_of_record(record) {
                out.effect(effect);
            } else if record.op == report::TIMER {
                // `a` is the time at which the guest wants to be woken, in microseconds.
                let within = Time(record.a.unsigned_abs()).since(at);
                out.set_timer(Timer::Wake, (within, within));
                has_timer = true;
            }
        }
        if !has_timer {
            out.cancel_timer(Timer::Wake);
        }
        let printed = answer.iter().filter(|record| record.op == report::TEXT);
        let printed: String = printed.map(|record| record.data.text()).collect();
        if let Some(why) = exit_reason(answer, &printed) {
            out.effect(Effect::Halt(why.into()));
        } else if !printed.is_empty() {
            // Only the previous text stays beside the new one, because a step has at most two events.
            self.printed.drain(..self.printed.len().saturating_sub(1));
            self.printed.push((self.chain(), printed.into()));
        }
    }

    /// Starts a new process, and returns the event that boots it from the saved state.
    fn start(&mut self, at: Time) -> Bytes {
        self.start_process(at);
        if self.options.service {
            return self.boot_event_of_service();
        }
        let Saved { state, snapshot } = &self.saved;
        let numbers = [i64::from(self.id.0), self.peers.len() as i64, state.len() as i64];
        encode(event::BOOT, numbers, &[state.as_slice(), snapshot.as_slice()])
    }

    /// Replaces the process with a new one, which has its options but has run no code yet.
    fn start_process(&mut self, at: Time) {
        self.process.program().make_room_for(self.id);
        let seed = fingerprint(&(self.seed, self.id, at)) as u32;
        self.process = Process::new(self.process.program(), seed);
        self.boot_id = seed.into();

        // With the default options no `OPTIONS` event is sent, so that saved runs without options replay as
        // before.
        if !self.options.is_default() {
            // The date of server n is n hours and up to half an hour more ahead, in microseconds.
            const HOUR: u64 = 3_600_000_000;
            let ahead = u64::from(self.id.0) * HOUR + fingerprint(&(self.seed, self.id)) % (HOUR / 2);
            let ahead = if self.options.dates_apart { ahead as i64 } else { 0 };
            let numbers =
                [ahead, self.options.snapshots_between.into(), self.options.parks_busy_waits.into()];
            let delays: &[u8] = if self.options.delays_goroutines { &[1] } else { &[] };
            self.process.feed(at, encode(event::OPTIONS, numbers, &[delays]));
        }
    }

    /// Updates the view from an incoming call or reply, and returns the event for the program. A call is
    /// remembered in `unanswered_calls` until the guest answers it. Returns none for the reply to a call from
    /// before a crash.
    fn event_of_call(&mut self, from: NodeId, call: &Rc<Call>) -> Option<Bytes> {
        self.update_view_on_receive(from, call);
        if call.kind.is_reply() {
            // `a` is 1 for a call that succeeded, and `b` is the number that the guest gave the call.
            let numbers = [1, call.number as i64, 0];
            return (call.caller == self.boot_id)
                .then(|| encode(event::REPLY, numbers, &[call.body.as_slice()]));
        }
        self.last_handle += 1;
        // `a` is the caller, and `b` a handle that the guest's reply repeats. The data is the method, a zero
        // byte and the arguments.
        let numbers = [i64::from(from.0), self.last_handle, 0];
        let event = encode(event::REQUEST, numbers, &[call.method.as_bytes(), &[0], call.body.as_slice()]);
        self.unanswered_calls.push((self.last_handle, from, call.clone()));
        Some(event)
    }

    /// Converts a record of the guest into an effect, and updates the open calls, the started commands and
    /// the saved state to match. Returns none if the record asks for no message, write or output, or if it is
    /// malformed.
    fn effect_of_record(&mut self, record: &Record) -> Option<Effect<Raft<C>>> {
        let index = record.a.unsigned_abs();
        Some(match record.op {
            // The guest calls the server `a`, with the call number `b`. The data is the method, a zero byte
            // and the arguments.
            report::REQUEST => {
                let method_end = record.data.as_slice().iter().position(|byte| *byte == 0)? as u64;
                let method = record.data.slice(0, method_end).text().as_ref().into();
                let body = record.data.slice(method_end + 1, record.data.len());
                let mut call = Call::new(self.boot_id, record.b as u64, method, body);
                // A client is not among the peers. Its calls are no part of Raft, even if their names sound
                // so, as `PutAppend` does.
                if self.options.service
                    && (!self.peers.contains(&self.id) || call.method.starts_with("KVServer."))
                {
                    call = call.outside_raft();
                }
                let to = NodeId(u16::try_from(record.a).ok()?);
                self.update_view_on_send(to, &call);
                Effect::Send { to, body: Message::Guest(Rc::new(call)) }
            }
            // The guest answers the incoming call with the handle `b`.
            report::REPLY => {
                let position = self.unanswered_calls.iter().position(|(handle, ..)| *handle == record.b)?;
                let (_, to, call) = self.unanswered_calls.remove(position);
                Effect::Send { to, body: Message::Guest(Rc::new(call.reply(record.data.clone()))) }
            }
            // `Start` has returned the index `a` and the term `b`. `c` is 1 if the guest leads.
            report::STARTED if record.c == 1 => {
                let term = Term(record.b.unsigned_abs());
                self.started_at = Some(record.a);
                self.started.retain(|(other, _)| *other != index);
                self.started.push((index, term));
                Effect::Output(Output::Accepted { index, term })
            }
            report::STARTED => Effect::Output(Output::NotLeader { leader: self.view.leader }),
            // The guest delivers the command in the data at the index `a`.
            report::APPLIED => {
                // The record has no term. Use the one that `Start` returned for this index, or else the one
                // in the view's log, or else 0.
                let known = self.started.iter().position(|(other, _)| *other == index);
                let term = known.map(|position| self.started.remove(position).1);
                let term = term.or_else(|| self.view.log.term_at(index)).unwrap_or_default();
                Effect::Output(Output::Apply { index, term, command: C::of_text(&record.data.text())? })
            }
            // The guest delivers a snapshot whose last entry has the term `b`.
            report::INSTALLED => {
                let Snapshot { index, data, .. } = decode_snapshot(&record.data)?;
                Effect::Output(Output::Snapshot { index, term: Term(record.b.unsigned_abs()), data })
            }
            // A `SAVED` record follows, which writes the snapshot and the state together.
            report::SAVED_SNAPSHOT => {
                self.saved.snapshot = record.data.clone();
                if self.options.service {
                    self.update_view_of_snapshot();
                }
                return None;
            }
            // The guest's own bytes go to the disk in the `snapshot` field of a `HardState`, marked by
            // `SAVED_BY_GUEST`.
            report::SAVED => {
                self.saved.state = record.data.clone();
                let View { current_term, voted_for, log, .. } = self.view.clone();
                let file = Snapshot {
                    index: log.base_index(),
                    term: Term(0),
                    chain: SAVED_BY_GUEST,
                    members: None,
                    data: self.saved.to_file(),
                };
                let state = HardState { current_term, voted_for, log, snapshot: Some(Rc::new(file)) };
                Effect::Write(vec![FileOp::Put(File::State, state)])
            }
            report::RETURNED => {
                self.returned = service::ClerkResult::of(record);
                return None;
            }
            _ => return None,
        })
    }
}

/// Returns the reason why the process ended, if this answer ends it: what it printed, or where it was
/// stopped.
fn exit_reason(answer: &[Record], printed: &str) -> Option<String> {
    let end = answer.iter().find(|record| record.ends_process())?;
    Some(match end.op {
        // `EXIT`: the program ended itself, with the code `a`.
        report::EXIT if printed.trim().is_empty() => alloc::format!("the program ended with code {}", end.a),
        report::EXIT => printed.trim().into(),
        // `SPENT`: it computed for too long without waiting. The data names the functions that it was in.
        report::SPENT => {
            let stack = end.data.text();
            alloc::format!(
                "the program went on without a pause and was stopped. It was in:\n{}",
                stack.trim()
            )
        }
        // `BROKEN`: it failed in another way, which the data describes.
        _ => end.data.text().trim().into(),
    })
}

#[cfg(test)]
mod tests;
