//! A test harness for a single node. The test plays its network, disk, clock and host.

use crate::base::time::{Span, Time};
use crate::node::{Effect, FileOp, Files, Input, Node, NodeId};
use crate::protocols::kv::clerk::{self, Clerk, Output};
use crate::protocols::kv::message::Outcome;
use crate::protocols::kv::server::{self, Server};
use crate::protocols::kv::view::{ClerkView, Pending};
use crate::protocols::kv::{Command, Message, Note, Op, Reply, Rule, Rules, Session, Text};
use crate::protocols::raft::{self, Entry, Log, Term};
use alloc::rc::Rc;
use alloc::vec::Vec;

pub(super) const S1: NodeId = NodeId(0);
pub(super) const S2: NodeId = NodeId(1);
pub(super) const S3: NodeId = NodeId(2);
pub(super) const C1: NodeId = NodeId(3);
pub(super) const STREAM_1: Session = Session { stream: 1, ..Session::new(C1, 1) };
pub(super) const STREAM_2: Session = Session { stream: 2, ..Session::new(C1, 1) };
pub(super) const C2: NodeId = NodeId(4);

/// The sender of a request: a client in its first session, or any other session, such as that of a stream.
pub(super) trait Client: Copy {
    fn session(self) -> Session;
}

impl Client for NodeId {
    fn session(self) -> Session {
        Session::new(self, 1)
    }
}

impl Client for Session {
    fn session(self) -> Session {
        self
    }
}

pub(super) fn get(key: &str) -> Op {
    Op::Get { key: key.into() }
}
pub(super) fn put(key: &str, value: &str) -> Op {
    Op::Put { key: key.into(), value: value.into() }
}
pub(super) fn append(key: &str, value: &str) -> Op {
    Op::Append { key: key.into(), value: value.into() }
}
pub(super) fn value(text: &str) -> Reply {
    Reply::Value(Some(text.into()))
}
pub(super) fn session(client: impl Client) -> Session {
    client.session()
}
pub(super) fn command(client: impl Client, number: u64, op: Op) -> Command {
    Command { session: session(client), number, op }
}
pub(super) fn without(rule: Rule) -> Rules {
    Rules::ALL.without(rule)
}

pub(super) fn raft_config(id: NodeId) -> raft::Config {
    raft::Config {
        heartbeat: Span::millis(50),
        election_timeout: (Span::millis(150), Span::millis(300)),
        ..raft::Config::new(id, Rc::from([S1, S2, S3]))
    }
}

pub(super) fn clerk_config(id: NodeId) -> clerk::Config {
    let usual = clerk::Config::new(id, Rc::from([S1, S2, S3]));
    clerk::Config { retry: (Span::millis(300), Span::millis(400)), ..usual }
}

impl ClerkView {
    /// Creates a view for tests: a client in its first session. `pending` is the number and the operation
    /// that it waits for, if any.
    pub(crate) fn example(client: NodeId, next_number: u64, pending: Option<(u64, Op)>) -> ClerkView {
        let pending = pending.map(|(number, op)| Pending {
            number,
            sent_as: number,
            op,
            since: Time(0),
            attempt: 1,
            to: S1,
            pausing: false,
        });
        let idle = Clerk::boot(&clerk_config(client), &Files::<Clerk>::new());
        ClerkView { next_number, pending, ..idle.view() }
    }
}

/// A node under test, with its disk and all effects since it was created.
pub(super) struct Harness<N: Node> {
    pub(super) node: N,
    pub(super) config: N::Config,
    pub(super) disk: Files<N>,
    pub(super) done: Vec<Effect<N>>,
    pub(super) now: Time,
}

impl<N: Node> Harness<N> {
    fn new(config: N::Config) -> Harness<N> {
        let disk = Files::<N>::new();
        let node = N::boot(&config, &disk);
        let mut harness = Harness { node, config, disk, done: Vec::new(), now: Time::ZERO };
        harness.happens(Input::Start);
        harness
    }

    /// Gives the node one input, makes its writes durable at once, and returns its effects.
    pub(super) fn happens(&mut self, input: Input<N>) -> Vec<Effect<N>> {
        let mut effects = Vec::new();
        self.now += Span::millis(1);
        self.node.handle(self.now, input, &mut effects);
        for effect in &effects {
            if let Effect::Write(batch) = effect {
                for operation in batch {
                    if let FileOp::Put(file, content) = operation {
                        self.disk.insert(file.clone(), content.clone());
                    }
                }
            }
        }
        self.done.extend(effects.iter().cloned());
        effects
    }

    pub(super) fn receives(&mut self, from: NodeId, body: N::Message) -> Vec<Effect<N>> {
        self.happens(Input::Message { from, body })
    }

    pub(super) fn crashes_and_restarts(&mut self) {
        self.node = N::boot(&self.config, &self.disk);
        self.happens(Input::Start);
    }
}

pub(super) fn notes<N: Node<Note = Note>>(effects: &[Effect<N>]) -> Vec<Note> {
    effects
        .iter()
        .filter_map(|effect| if let Effect::Note(note) = effect { Some(*note) } else { None })
        .collect()
}

/// Returns the messages of the service among these effects, without Raft's own.
pub(super) fn said<N: Node<Message = Message>>(effects: &[Effect<N>]) -> Vec<(NodeId, Message)> {
    effects
        .iter()
        .filter_map(|effect| match effect {
            Effect::Send { body: Message::Raft(_), .. } => None,
            Effect::Send { to, body } => Some((*to, body.clone())),
            _ => None,
        })
        .collect()
}

pub(super) fn outputs(effects: &[Effect<Clerk>]) -> Vec<Output> {
    effects
        .iter()
        .filter_map(|effect| if let Effect::Output(output) = effect { Some(output.clone()) } else { None })
        .collect()
}

pub(super) fn done(client: impl Client, number: u64, reply: Reply) -> (NodeId, Message) {
    let session = client.session();
    (session.client, Message::Reply { session, number, outcome: Outcome::Done(reply) })
}

pub(super) fn not_leader(client: impl Client, number: u64, leader: Option<NodeId>) -> (NodeId, Message) {
    let session = client.session();
    (session.client, Message::Reply { session, number, outcome: Outcome::NotLeader { leader } })
}

pub(super) fn log(entries: &[(u64, Command)]) -> Log<Command> {
    entries.iter().fold(Log::new(), |mut log, (term, command)| {
        log.push(Entry::of(Term(*term), command.clone()));
        log
    })
}

/// Methods for the server S1.
impl Harness<Server> {
    pub(super) fn server(rules: Rules) -> Harness<Server> {
        Harness::new(server::Config {
            raft: raft_config(S1),
            max_raft_state: None,
            service: crate::protocols::kv::Service::Sessions,
            reads: server::Reads::Log,
            rules,
            host: server::Host::Service,
            guests: None,
        })
    }

    /// Returns S1 as the leader of term 1.
    pub(super) fn leader(rules: Rules) -> Harness<Server> {
        let mut harness = Harness::server(rules);
        harness.is_elected();
        harness
    }

    pub(super) fn is_elected(&mut self) {
        self.happens(Input::Timer(raft::Timer::Election));
        let term = self.node.view().raft.current_term;
        self.receives(S2, Message::Raft(raft::Message::VoteReply { term, granted: true }));
        assert!(self.leads());
    }

    pub(super) fn leads(&self) -> bool {
        matches!(self.node.view().raft.role, raft::Role::Leader { .. })
    }

    /// Gives the server a client's request and returns the messages that the service sends.
    pub(super) fn is_asked(&mut self, client: impl Client, number: u64, op: Op) -> Vec<(NodeId, Message)> {
        let session = client.session();
        said(&self.receives(session.client, Message::Request { session, number, op }))
    }

    /// Lets S2 acknowledge all entries of S1. If S1 leads, this commits them.
    pub(super) fn replicates(&mut self) -> Vec<Effect<Server>> {
        self.replicates_up_to(self.last_index())
    }

    pub(super) fn replicates_up_to(&mut self, index: u64) -> Vec<Effect<Server>> {
        let raft = self.node.view().raft;
        let outcome = raft::Appended::Match(index);
        let reply =
            raft::Message::AppendReply { term: raft.current_term, prev_log_index: 0, outcome, round: 0 };
        self.receives(S2, Message::Raft(reply))
    }

    /// Lets S2, as the leader of `term`, send its whole log, which is committed up to `commit`.
    pub(super) fn follows(&mut self, term: u64, log: Log<Command>, commit: u64) -> Vec<Effect<Server>> {
        let request = raft::Message::AppendEntries {
            term: Term(term),
            prev_log_index: 0,
            prev_log_term: Term(0),
            entries: log,
            leader_commit: commit,
            round: 0,
        };
        self.receives(S2, Message::Raft(request))
    }

    /// Returns S1 as a leader that has executed some puts and taken a snapshot of them.
    pub(super) fn leader_with_snapshot() -> Harness<Server> {
        let mut harness = Harness::server(Rules::ALL);
        let limited = server::Config { max_raft_state: Some(300), ..harness.config.clone() };
        harness.config = limited.clone();
        harness.happens(Input::Configure(limited));
        harness.is_elected();
        let mut number = 0;
        while harness.node.view().raft.snapshot.is_none() {
            number += 1;
            harness.is_asked(C1, number, put("x", &alloc::format!("{number}")));
            if harness.node.view().raft.snapshot.is_none() {
                harness.replicates();
            }
            assert!(number < 99, "there is never a snapshot");
        }
        harness
    }

    /// Lets S2, as the leader of `term`, send a snapshot.
    pub(super) fn installs(&mut self, term: u64, snapshot: &raft::Snapshot) -> Vec<Effect<Server>> {
        let request = raft::Message::InstallSnapshot {
            term: Term(term),
            last_included_index: snapshot.index,
            last_included_term: snapshot.term,
            last_included_chain: snapshot.chain,
            members: None,
            offset: 0,
            data: snapshot.data.clone(),
            done: true,
            round: 0,
        };
        self.receives(S2, Message::Raft(request))
    }

    /// Returns the value of a key in the server's store.
    pub(super) fn holds(&self, key: &str) -> Option<Text> {
        self.node.view().store.get(&key.into()).cloned()
    }

    pub(super) fn last_index(&self) -> u64 {
        self.node.view().raft.log.last_index()
    }
}

/// Methods for the client C1.
impl Harness<Clerk> {
    pub(super) fn clerk(rules: Rules) -> Harness<Clerk> {
        Harness::new(clerk::Config { rules, ..clerk_config(C1) })
    }

    pub(super) fn is_told(&mut self, request: clerk::Request) -> Vec<Effect<Clerk>> {
        self.happens(Input::Call { request, key: 7 })
    }

    pub(super) fn puts(&mut self, key: &str, value: &str) -> Vec<Effect<Clerk>> {
        self.is_told(clerk::Request::Do(put(key, value)))
    }

    pub(super) fn hears_nothing(&mut self) -> Vec<Effect<Clerk>> {
        self.happens(Input::Timer(clerk::Timer::Retry))
    }

    pub(super) fn is_answered(&mut self, from: NodeId, number: u64, outcome: Outcome) -> Vec<Effect<Clerk>> {
        self.receives(from, Message::Reply { session: self.node.view().session, number, outcome })
    }
}
