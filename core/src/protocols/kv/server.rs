//! A server of the key/value service. It decides what becomes of a client's request: an answer at once, a
//! read of its own store, or a command that its replicated state machine (`rsm`) executes.

use super::any_raft::AnyRaft;
use super::guest::{Guest, Guests};
use super::message::{Message, Outcome};
use super::note::Note;
use super::rsm::{Rsm, answer};
use super::rules::{Rule, Rules};
use super::session::Command;
use super::state_machine::Executed;
use super::store::{Op, Service};
use super::view::ServerView;
use crate::base::time::Time;
use crate::node::{Files, Input, Node, Outbox};
use crate::protocols::raft;
use serde::{Deserialize, Serialize};

/// A server of the service. Only its Raft saves files. After a crash the server builds its state machine
/// again, from Raft's snapshot and the log after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Server {
    rsm: Rsm,
    reads: Reads,
}

/// The configuration of a server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Config {
    /// The configuration of its Raft.
    pub raft: raft::Config,
    /// The size limit of Raft's encoded state in bytes. The server takes a snapshot when the state comes near
    /// it; none if it never takes snapshots.
    pub max_raft_state: Option<u64>,
    /// The service that it offers.
    #[serde(skip_serializing_if = "Service::is_default")]
    pub service: Service,
    /// How the server answers reads.
    pub reads: Reads,
    /// The rules of the service that are switched on. Raft's rules are in `raft`.
    pub rules: Rules,
    /// Says which code executes the committed commands.
    pub host: Host,
    /// The user's program that takes the place of our Raft, if any.
    #[serde(skip)]
    pub guests: Option<Guests>,
}

/// How a server answers reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Reads {
    /// Through the log, like writes.
    #[default]
    Log,
    /// From the server's store, after a majority has confirmed that this server still leads (ReadIndex).
    ReadIndex,
    /// From the server's store at once while Raft holds a lease, otherwise as with ReadIndex.
    Lease,
    /// From the server's store at once, even if it does not lead, so reads can be stale. This needs the rule
    /// `reads-through-the-log` to be off. While that rule is on, reads go through the log.
    Local,
}

/// Says which code executes the commands that Raft has committed: the service or the caller.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Host {
    /// The service itself. Its clients are other nodes, and the host sends no requests of its own.
    #[default]
    Service,
    /// The caller of the server, like the tester of the course. It proposes commands and gets Raft's outputs
    /// unchanged. The store stays empty.
    Tester,
}

impl Node for Server {
    type Config = Config;
    type Message = Message;
    type Timer = raft::Timer;
    type Request = raft::Request<Command>;
    type Output = raft::Output<Command>;
    type File = raft::File;
    type Content = raft::HardState<Command>;
    type View = ServerView;
    type Note = Note;

    /// Creates the server from the files on its disk, at its first start and after each crash.
    fn boot(config: &Config, durable: &Files<Self>) -> Self {
        Server { rsm: Rsm::boot(config, durable), reads: config.reads }
    }

    fn leaves_early(config: &Config, message: &Message) -> bool {
        match message {
            Message::Raft(message) => raft::Raft::leaves_early(&config.raft, message),
            // A reply tells only of committed commands, which are on the disks of a majority.
            _ => config.raft.parallel_write,
        }
    }

    fn waits_for_writes(timer: raft::Timer) -> bool {
        raft::Raft::<Command>::waits_for_writes(timer)
    }

    /// Handles a client's request or a new configuration, and passes Raft's messages, timers and calls on to
    /// Raft.
    fn handle(&mut self, at: Time, input: Input<Self>, out: &mut impl Outbox<Self>) {
        match input {
            Input::Start => self.rsm.step_raft(at, Input::Start, out),
            Input::Timer(which) => self.rsm.step_raft(at, Input::Timer(which), out),
            Input::Message { from, body: Message::Raft(body) } => {
                self.rsm.step_raft(at, Input::Message { from, body }, out);
            }
            Input::Message { body: Message::Request { session, number, op }, .. } => {
                self.handle_client_request(at, Command { session, number, op }, out);
            }
            Input::Message { body: Message::Reply { .. }, .. } => out.note(Note::NotForServer),
            Input::Call { request, key } => self.rsm.step_raft(at, Input::Call { request, key }, out),
            Input::Configure(config) => {
                self.rsm.configure(config.rules, config.max_raft_state);
                self.reads = config.reads;
                self.rsm.step_raft(at, Input::Configure(config.raft), out);
            }
        }
    }

    /// Returns a copy of the state that the checkers and the page may see.
    fn view(&self) -> ServerView {
        self.rsm.view()
    }
}

impl Server {
    /// Returns the user's own Raft program, if this server runs one in place of our Raft.
    pub fn guest(&self) -> Option<&dyn Guest> {
        if let AnyRaft::Guest(guest) = self.rsm.raft() { Some(&**guest) } else { None }
    }

    /// Returns the members that this server was asked to change to, until the change has an entry.
    pub(crate) fn requested_members(&self) -> Option<&raft::Members> {
        if let AnyRaft::Ours(raft) = self.rsm.raft() { raft.requested_members() } else { None }
    }

    /// Returns what a change of the members waits for, if this server was asked for one.
    pub(crate) fn change_wait(&self) -> Option<raft::ChangeWait> {
        if let AnyRaft::Ours(raft) = self.rsm.raft() { raft.change_wait() } else { None }
    }

    /// Handles a client's request: puts it into the log, or treats it as a read that needs no log entry. If
    /// the command has been executed already, this server answers at once, even if it does not lead, because
    /// the reply will not change.
    fn handle_client_request(&mut self, at: Time, command: Command, out: &mut impl Outbox<Self>) {
        let rules = self.rsm.rules();
        let state_machine = self.rsm.state_machine();

        if rules.obeys(Rule::DuplicateDetection) {
            match state_machine.find_duplicate(&command, rules) {
                Some(Executed::Now(reply) | Executed::Before(reply)) => {
                    out.note(Note::AnsweredBefore);
                    return answer(&command, Outcome::Done(reply), out);
                }
                // A later command of this session was executed, so the client has this reply already.
                Some(Executed::LongBefore) => return out.note(Note::RequestOutlived),
                None => {}
            }
        }

        // A user can switch this rule off. Any server then answers a read from its own store, which may be
        // stale.
        if !rules.obeys(Rule::ReadsThroughTheLog)
            && let Op::Get { key } = &command.op
        {
            return answer(&command, Outcome::Done(state_machine.store.read(key)), out);
        }

        // This is a retry of a command that this server has accepted and will answer.
        if self.rsm.is_waiting(&command) {
            return out.note(Note::AlreadyWaiting);
        }

        // A leader that has not committed an entry of its term cannot confirm reads yet. Such a read goes
        // through the log, and once it is committed, later reads need not.
        let reads_skip_log = matches!(self.reads, Reads::ReadIndex | Reads::Lease);
        if reads_skip_log && command.op.is_read() && self.rsm.raft().can_read() {
            self.rsm.read(at, command, out);
        } else {
            self.rsm.submit(at, command, out);
        }
    }
}
