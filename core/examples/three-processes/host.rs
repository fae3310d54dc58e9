//! The host of one server. It does everything that `Raft` does not do itself: it reads the clock, runs the
//! timers, writes files and sends messages.
//!
//! One thread handles all inputs one after another: messages, client requests and timers. `Raft` answers each
//! input with effects. The host must keep one rule: a message leaves only after all earlier writes are
//! durable. This host handles several waiting inputs, saves all their writes together, and then sends all
//! their messages. A message may wait a little longer than necessary, but many inputs share one write to the
//! disk.

use crate::disk::Disk;
use crate::sockets::{Event, Peers};
use crate::store::{Put, Store};
use crate::wire::{self, Answer, ClientRequest, Status};
use crate::{Failure, SERVERS};
use splitbrain::base::bytes::Bytes;
use splitbrain::base::rng::KeyedRng;
use splitbrain::base::time::Time;
use splitbrain::node::{Effect, Input, Node, NodeId};
use splitbrain::protocols::raft::{Config, Index, Output, Raft, Request, Role, Term, Timer};
use std::collections::hash_map::RandomState;
use std::collections::{BTreeMap, VecDeque};
use std::hash::{BuildHasher, Hasher};
use std::path::PathBuf;
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender};
use std::time::{Duration, Instant};

type Server = Raft<Put>;

pub(crate) struct Host {
    id: NodeId,
    raft: Server,
    disk: Disk,
    peers: Peers,
    /// The start of this process. The server's clock counts from here.
    began: Instant,
    timers: BTreeMap<Timer, Instant>,
    /// The source of random timeouts. `draws` counts them, so that each gets another random number.
    rng: KeyedRng,
    draws: u64,
    store: Store,
    applied: Index,
    /// The number of snapshots received from leaders since the start.
    installed: u64,
    /// Clients whose commands Raft has not accepted or refused yet, in the order of their requests.
    proposing: VecDeque<ReplyChannel>,
    /// Clients whose commands are in the log but not applied yet, with the term of each log entry.
    waiting: BTreeMap<Index, (Term, ReplyChannel)>,
    was_leader: bool,
}

type ReplyChannel = Sender<Vec<u8>>;

/// The host takes a snapshot when Raft's state reaches this many bytes.
const MAX_STATE_BYTES: u64 = 4_096;

/// The largest number of snapshot bytes in one message.
const MAX_CHUNK_BYTES: u32 = 4_096;

/// The largest number of further inputs that are handled before their effects are carried out.
const MAX_BATCH: usize = 64;

impl Host {
    /// Starts the server from the files that the last process has left in the folder.
    pub(crate) fn start(id: NodeId, folder: PathBuf, peers: Peers) -> Result<Host, Failure> {
        let plain = Config::new(id, (0..SERVERS).map(NodeId).collect());
        let config =
            Config { snapshot_chunk: Some(MAX_CHUNK_BYTES), pre_vote: true, check_quorum: true, ..plain };
        let (disk, files) = Disk::open(folder)?;
        let raft = Server::boot(&config, &files);
        let store = raft
            .snapshot()
            .map_or(Ok(Store::default()), |snapshot| wire::decode(snapshot.data.as_slice()))?;
        let view = raft.view();
        if view.current_term > Term(0) {
            let (term, base, last) = (view.current_term, view.log.base_index(), view.log.last_index());
            eprintln!(
                "    S{}: is back in term {term}, with a log up to {last}, of it {base} in a snapshot",
                id.0 + 1
            );
        }
        Ok(Host {
            id,
            applied: view.last_applied,
            raft,
            disk,
            peers,
            began: Instant::now(),
            timers: BTreeMap::new(),
            // The standard library seeds its hash maps with random numbers from the operating system. This
            // takes one of them as the seed.
            rng: KeyedRng::new(RandomState::new().build_hasher().finish()),
            draws: 0,
            store,
            installed: 0,
            proposing: VecDeque::new(),
            waiting: BTreeMap::new(),
            was_leader: false,
        })
    }

    /// Handles inputs until the channel of events is closed.
    pub(crate) fn run(mut self, inbox: &Receiver<Event>) -> Result<(), Failure> {
        let mut effects = Vec::new();
        self.handle(Input::Start, &mut effects);
        loop {
            self.carry_out(std::mem::take(&mut effects))?;
            self.take_snapshot_if_large()?;
            self.print_if_newly_leader();
            match inbox.recv_timeout(self.until_next_timer()) {
                Ok(event) => self.handle_event(event, &mut effects),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return Ok(()),
            }
            for event in inbox.try_iter().take(MAX_BATCH) {
                self.handle_event(event, &mut effects);
            }
            while let Some(timer) = self.pop_expired_timer() {
                self.handle(Input::Timer(timer), &mut effects);
            }
        }
    }

    /// Gives one input to Raft with the current time, and appends the resulting effects to `effects`.
    fn handle(&mut self, input: Input<Server>, effects: &mut Vec<Effect<Server>>) {
        let at = u64::try_from(self.began.elapsed().as_micros()).unwrap_or(u64::MAX);
        self.raft.handle(Time(at), input, effects);
    }

    /// Handles one frame from a peer or a client. Malformed frames are dropped, as if the network had lost
    /// them.
    fn handle_event(&mut self, event: Event, effects: &mut Vec<Effect<Server>>) {
        match event {
            Event::Peer(from, frame) => {
                if let Ok(body) = wire::decode_message(&frame) {
                    self.handle(Input::Message { from, body }, effects);
                }
            }
            Event::Client(frame, reply_to) => match wire::decode(&frame) {
                Ok(ClientRequest::Put(command)) => {
                    self.proposing.push_back(reply_to);
                    // `key` is a random number for nodes whose requests need one. Raft ignores it.
                    self.handle(Input::Call { request: Request::Propose(command), key: 0 }, effects);
                }
                Ok(ClientRequest::Status) => answer(&reply_to, &Answer::Status(self.status())),
                Err(_) => {}
            },
        }
    }

    /// Carries out effects: first all writes, then all other effects in order.
    fn carry_out(&mut self, effects: Vec<Effect<Server>>) -> Result<(), Failure> {
        let mut ops = Vec::new();
        let mut rest = Vec::new();
        for effect in effects {
            match effect {
                Effect::Write(batch) => ops.extend(batch),
                other => rest.push(other),
            }
        }
        self.disk.write(ops.into_iter())?;
        for effect in rest {
            match effect {
                // The writes are done above. A note only explains a decision, and our Raft never halts by
                // itself.
                Effect::Write(_) | Effect::Note(_) | Effect::Halt(_) => {}
                Effect::Send { to, body } => self.peers.send(to, wire::encode_message(body)),
                Effect::Output(output) => self.handle_output(output)?,
                Effect::SetTimer { which, within } => {
                    self.draws += 1;
                    let delay = self.rng.key(self.draws).within(within);
                    self.timers.insert(which, Instant::now() + Duration::from_micros(delay.0));
                }
                Effect::CancelTimer(which) => {
                    self.timers.remove(&which);
                }
            }
        }
        Ok(())
    }

    /// Applies a committed command or a snapshot to the store, and answers the clients that wait for this
    /// output.
    fn handle_output(&mut self, output: Output<Put>) -> Result<(), Failure> {
        match output {
            // Raft answers each proposal at once with one of these two outputs, so the outputs come in the
            // order of the requests.
            Output::Accepted { index, term } => {
                if let Some(reply_to) = self.proposing.pop_front() {
                    self.waiting.insert(index, (term, reply_to));
                }
            }
            Output::NotLeader { leader } => {
                if let Some(reply_to) = self.proposing.pop_front() {
                    answer(&reply_to, &Answer::NotLeader(leader));
                }
            }
            Output::Apply { index, term, command } => {
                self.store.apply(command);
                self.applied = index;
                if let Some((accepted_term, reply_to)) = self.waiting.remove(&index) {
                    // Another leader may have put another command at this index.
                    answer(
                        &reply_to,
                        &if accepted_term == term { Answer::Done(index) } else { Answer::Lost },
                    );
                }
            }
            Output::Snapshot { index, data, .. } => {
                self.store = wire::decode(data.as_slice())?;
                self.applied = index;
                self.installed += 1;
                // The snapshot does not say which commands it contains, so clients that wait for an index in
                // it must ask again.
                let still_waiting = self.waiting.split_off(&(index + 1));
                for (_, reply_to) in std::mem::replace(&mut self.waiting, still_waiting).into_values() {
                    answer(&reply_to, &Answer::Lost);
                }
            }
            // A change of membership takes a log index, but does not change the store.
            Output::Members { index, .. } => self.applied = index,
            // The other outputs answer requests that this host never makes, or need settings that it leaves
            // off.
            _ => {}
        }
        Ok(())
    }

    /// Takes a snapshot if Raft's state is large and a snapshot would save enough of it. The whole log is
    /// written again for every new entry, so it must stay short (§7).
    fn take_snapshot_if_large(&mut self) -> Result<(), Failure> {
        if self.raft.state_size() < MAX_STATE_BYTES || self.raft.applied_size() < MAX_STATE_BYTES / 2 {
            return Ok(());
        }
        let data = Bytes::new(&wire::encode(&self.store));
        let mut effects = Vec::new();
        let request = Request::Snapshot { index: self.applied, data };
        // Raft ignores `key`, a random number for nodes whose requests need one.
        self.handle(Input::Call { request, key: 0 }, &mut effects);
        self.carry_out(effects)
    }

    fn until_next_timer(&self) -> Duration {
        let next = self.timers.values().min();
        next.map_or(Duration::from_secs(1), |at| at.saturating_duration_since(Instant::now()))
    }

    /// Returns a timer that has run out, if there is one, and disarms it.
    fn pop_expired_timer(&mut self) -> Option<Timer> {
        let now = Instant::now();
        let due = self.timers.iter().filter(|&(_, &at)| at <= now).min_by_key(|&(_, &at)| at);
        let timer = due.map(|(&timer, _)| timer)?;
        self.timers.remove(&timer);
        Some(timer)
    }

    fn status(&self) -> Status {
        let view = self.raft.view();
        Status {
            leads: matches!(view.role, Role::Leader { .. }),
            term: view.current_term,
            applied: self.applied,
            // The hash of all log entries up to `applied`, by which the histories of two servers are
            // compared.
            chain: view.log.chain_at(self.applied).unwrap_or_default(),
            base: view.log.base_index(),
            installed: self.installed,
            store: self.store.clone(),
        }
    }

    fn print_if_newly_leader(&mut self) {
        let view = self.raft.view();
        let leads = matches!(view.role, Role::Leader { .. });
        if leads && !self.was_leader {
            eprintln!("    S{}: leads in term {}", self.id.0 + 1, view.current_term);
        }
        self.was_leader = leads;
    }
}

/// Sends an answer to a client. If the client has disconnected, the answer is dropped.
fn answer(reply_to: &ReplyChannel, answer: &Answer) {
    reply_to.send(wire::encode(answer)).ok();
}
