//! The Raft server: its state (Figure 2), and the dispatch of each input to the rule that answers it. The rules
//! themselves are in the neighbouring modules, such as `election` and `replication`.

use super::dissertation::{Leadership, Writes};
use super::host::{Config, File, HardState, Output, Request, Timer};
use super::log::{Command, Index, Term};
use super::members::Members;
use super::message::{Appended, Message};
use super::note::Note;
use super::replication::Entries;
use super::rules::Rule;
use super::snapshot::{Chunk, Incoming, Snapshot};
use super::view::{Progress, Receiving, Role, View, Vote};
use crate::base::bytes::Bytes;
use crate::base::time::Time;
use crate::node::{FileOp, Files, Input, Node, NodeId, Outbox};
use alloc::rc::Rc;
use alloc::vec;
use alloc::vec::Vec;
use core::iter::once;

/// A Raft server. See the [module `raft`](super) for an introduction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Raft<C: Command> {
    pub(super) config: Config,
    /// The members that the cluster began with.
    first: Rc<Members>,
    /// The members now: those of the latest entry about them in the log, or else the first.
    pub(super) members: Rc<Members>,
    /// The persistent state, as it will be on the disk once all writes under way are done.
    pub(super) hard: HardState<C>,
    pub(super) writes: Writes<C>,
    pub(super) role: Role,
    /// The server that this server believes to be the leader of the current term.
    pub(super) leader: Option<NodeId>,
    pub(super) commit_index: Index,
    pub(super) last_applied: Index,
    /// An index that the host's state machine has certainly reached: that of the last snapshot that the host has taken.
    pub(super) host_applied: Index,
    /// The snapshot that arrives from the leader in chunks.
    pub(super) incoming: Option<Incoming>,
    /// On a leader: the snapshots that it is sending, each with its follower.
    pub(super) outgoing: Vec<(NodeId, Rc<Snapshot>)>,
    /// On a leader: the number of its latest heartbeat round.
    pub(super) round: u64,
    /// On a leader: its evidence that it still leads.
    pub(super) leadership: Leadership,
    /// The progress of the followers when this server last led. Used only while the rule `progress-reset-at-election`
    /// is off.
    pub(super) past_progress: Option<Rc<Vec<(NodeId, Progress)>>>,
    /// During a pre-vote: the servers that were asked, and their answers.
    pub(super) canvassed: Option<Rc<Vec<(NodeId, Vote)>>>,
    /// The time at which this server last heard a leader, on its own clock. Only pre-votes and leases use it.
    pub(super) heard_at: Option<Time>,
    /// This server's clock at the current input. Only pre-votes and leases use it.
    pub(super) now: Time,
}

impl<C: Command> Node for Raft<C> {
    type Config = Config;
    type Message = Message<C>;
    type Timer = Timer;
    type Request = Request<C>;
    type Output = Output<C>;
    type File = File;
    type Content = HardState<C>;
    type View = View<C>;
    type Note = Note;

    /// Creates a follower from the saved state. The entries that its snapshot replaces count as committed and applied. The server has to
    /// learn again which later entries are committed.
    fn boot(config: &Config, durable: &Files<Self>) -> Self {
        let mut hard = durable.get(&File::State).cloned().unwrap_or_default();
        hard.snapshot = snapshot_of(&hard, durable.get(&File::Snapshot));
        let base = hard.log.base_index();
        let first = Rc::new(Members::new(config.peers.iter().copied()));
        let (role, commit_index) = (Role::Follower, base);
        #[cfg(splitbrain_unstable)]
        let (role, commit_index) = (
            if config.boots_as_leader { Role::Leader { progress: Rc::default() } } else { role },
            commit_index.max(config.boots_with_commit),
        );
        Raft {
            members: hard.log.members().unwrap_or(&first).clone(),
            first,
            config: config.clone(),
            hard,
            writes: Writes::new(),
            role,
            leader: None,
            commit_index,
            last_applied: base,
            host_applied: base,
            incoming: None,
            outgoing: Vec::new(),
            round: 0,
            leadership: Leadership::default(),
            past_progress: None,
            canvassed: None,
            heard_at: None,
            now: Time::ZERO,
        }
    }

    /// Passes one input (the start, a message, a timer or a request of the host) to its handler. `at` is this server's clock.
    fn handle(&mut self, at: Time, input: Input<Self>, out: &mut impl Outbox<Self>) {
        self.now = at;
        // With this rule off, the server makes a common mistake: every input restarts its election timer.
        if !matches!(self.role, Role::Leader { .. }) && !self.keeps(Rule::ResetTimerOnlyWhen) {
            self.reset_election_timer(out);
        }
        match input {
            Input::Start => self.start(out),
            Input::Message { from, body } => self.receive(from, body, out),
            Input::Timer(Timer::Election) => self.election_timed_out(out),
            Input::Timer(Timer::Heartbeat) => self.heartbeat_due(out),
            // The leader checks that a majority still answers it, and steps down if not.
            Input::Timer(Timer::Quorum) => self.look_for_quorum(out),
            Input::Timer(Timer::Transfer) => self.transfer_timed_out(out),
            // Only a guest sets this timer.
            Input::Timer(Timer::Wake) => {}
            #[cfg(splitbrain_unstable)]
            Input::Timer(Timer::Saved) => self.write_done(out),
            Input::Call { request, .. } => match request {
                Request::Propose(command) => self.propose(command, out),
                Request::Snapshot { index, data } => self.take_snapshot(index, data, out),
                // The host asks whether it may still install a snapshot that it was handed earlier.
                Request::CondInstall { term, index } => self.may_install(term, index, out),
                Request::Read { read } => self.read(read, out),
                Request::Transfer { to } => self.transfer(to, out),
                Request::Change { voters, joint } => self.change(&voters, joint, out),
            },
            Input::Configure(config) => self.configure(config, out),
        }
    }

    fn leaves_early(config: &Config, message: &Message<C>) -> bool {
        match *message {
            // A leader's term was durable before it asked for votes, and its snapshot holds only committed entries.
            Message::AppendEntries { .. } | Message::InstallSnapshot { .. } => config.writes_in_parallel(),
            // The answer to a heartbeat confirms the log up to the leader's last entry, so it must wait like any other, although the
            // heartbeat itself gave the follower nothing to save.
            Message::AppendReply { prev_log_index, outcome: Appended::Match(index), .. } => {
                index <= prev_log_index && !config.rules.has(Rule::HeartbeatAnswerDurable)
            }
            _ => false,
        }
    }

    #[cfg(splitbrain_unstable)]
    fn waits_for_writes(timer: Timer) -> bool {
        timer == Timer::Saved
    }

    /// Returns a copy of the state that the checkers and the page may see.
    fn view(&self) -> View<C> {
        // Sums up a partly received snapshot for the view: its index and the number of bytes so far.
        let receiving =
            |incoming: &Incoming| Receiving { index: incoming.index, bytes: incoming.data.len() as u64 };
        View {
            role: self.role.clone(),
            current_term: self.hard.current_term,
            voted_for: self.hard.voted_for,
            log: self.hard.log.clone(),
            snapshot: self.hard.snapshot.clone(),
            receiving: self.incoming.as_ref().map(receiving),
            commit_index: self.commit_index,
            last_applied: self.last_applied,
            leader: self.leader,
            // The answers in a running pre-vote.
            canvassed: self.canvassed.clone(),
            transfer: self.leadership.transfer,
            lease: self.leadership.lease,
            // Only a guest's view lists the delivered commands.
            delivered: None,
        }
    }
}

/// Returns the snapshot that belongs to a saved log; none if it has none. Normally both are in one file, `hard`. While the rule
/// `snapshot-with-state` is off, the snapshot is written separately, to `apart`. A crash between the two writes then leaves the log with an
/// older snapshot or with none, and the server cannot detect this from the bytes.
fn snapshot_of<C: Command>(hard: &HardState<C>, apart: Option<&HardState<C>>) -> Option<Rc<Snapshot>> {
    let (index, term, chain) = (hard.log.base_index(), hard.log.base_term(), hard.log.base_chain());
    let fits = hard.snapshot.as_ref().is_some_and(|snapshot| snapshot.index == index);
    if fits || index == 0 {
        return hard.snapshot.clone();
    }
    let found = apart.and_then(|apart| apart.snapshot.as_ref());
    let data = found.map_or_else(Bytes::default, |snapshot| snapshot.data.clone());
    Some(Rc::new(Snapshot { index, term, chain, members: hard.log.members_at(index).cloned(), data }))
}

/// The encoded size of the term, of the vote with its presence flag, and of the log's base (index, term and hash), in
/// bytes.
pub(super) const HEADER_BYTES: u64 = 8 + 3 + 24;

/// Queries that the host can make between two inputs.
impl<C: Command> Raft<C> {
    /// Returns the current term if this server is its leader.
    pub fn leads(&self) -> Option<Term> {
        matches!(self.role, Role::Leader { .. }).then_some(self.hard.current_term)
    }

    /// Returns the server that this server believes to be the leader of the current term.
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// Returns the snapshot from which the host must restore its state machine after a boot.
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.hard.snapshot.as_deref()
    }

    /// Returns the encoded size of the persistent state without the snapshot, in bytes. It grows with the log. A host
    /// that finds it too large takes a snapshot ([`Request::Snapshot`]). This call is cheap.
    pub fn state_size(&self) -> u64 {
        HEADER_BYTES + self.hard.log.bytes()
    }

    /// Returns the part of [`Raft::state_size`] that a snapshot of the applied entries would save, in bytes.
    pub fn applied_size(&self) -> u64 {
        self.hard.log.bytes_upto(self.last_applied)
    }
}

impl<C: Command> Raft<C> {
    /// Handles the first input after a boot: starts the election timer and, with leases, assumes that a leader was just heard. While the
    /// rule `snapshot-with-state` is off, it also saves the snapshot in its own file.
    fn start(&mut self, out: &mut impl Outbox<Self>) {
        // Only a run that starts from given logs has a leader or committed entries at this point.
        match self.role {
            Role::Leader { .. } => self.become_leader(out),
            _ => self.reset_election_timer(out),
        }
        if self.commit_index > self.last_applied {
            self.commit(self.commit_index, out);
        }
        if self.config.lease_drift.is_some() {
            // This server may have heard a leader just before it crashed. That leader's lease still depends on this
            // server.
            self.heard_at = Some(self.now);
        }
        if !self.keeps(Rule::SnapshotWithState) {
            self.persist_snapshot_apart(out);
        }
    }

    /// Handles a message from another server: adopts a later term (§5.1), then calls the handler for that kind of message.
    fn receive(&mut self, from: NodeId, body: Message<C>, out: &mut impl Outbox<Self>) {
        // `owes_a_leader` is true if this server has recently heard a leader, and either that leader's lease depends on this server or the
        // candidate may not be a member. An election that the leader asked for (`transfer`) is exempt.
        if let Message::RequestVote { transfer: false, .. } = body
            && self.owes_a_leader(from)
        {
            // The request's term is ignored too. Otherwise it would depose a leader that may be serving reads
            // (dissertation §4.2.3).
            return out.note(Note::VoteRefusedLeaderHeard);
        }
        // With this rule off, a server that is behind never learns the newer term from a refusal, and its own consent does not count.
        if let Message::PreVoteReply { term, .. } = body
            && term != self.hard.current_term
            && !self.keeps(Rule::PreVoteAcrossTerms)
        {
            return out.note(Note::PreVoteReplyOfOtherTerm);
        }
        // A pre-vote request must not change this server's term.
        let asks = matches!(body, Message::RequestPreVote { .. });
        let newer = !asks && body.term() > self.hard.current_term;
        if newer {
            self.adopt_term(body.term(), out);
        }
        match body {
            Message::RequestVote { term, last_log_index, last_log_term, .. } => {
                self.vote_requested(from, term, (last_log_term, last_log_index), newer, out);
            }
            Message::AppendEntries { term, prev_log_index, prev_log_term, entries, leader_commit, round } => {
                let request = Entries { prev_log_index, prev_log_term, entries, leader_commit, round };
                self.entries_received(from, term, &request, newer, out);
            }
            Message::InstallSnapshot {
                term,
                last_included_index,
                last_included_term,
                last_included_chain,
                members,
                offset,
                data,
                done,
                round,
            } => {
                let chunk = Chunk {
                    members,
                    last_included_index,
                    last_included_term,
                    last_included_chain,
                    offset,
                    data,
                    done,
                    round,
                };
                self.snapshot_received(from, term, chunk, newer, out);
            }
            Message::RequestPreVote { term, last_log_index, last_log_term } => {
                self.pre_vote_requested(from, term, (last_log_term, last_log_index), out);
            }
            // The leader hands over leadership, and tells this server to start an election at once.
            Message::TimeoutNow { term } => self.told_to_stand(term, newer, out),
            // A guest is never in a cluster with servers of ours.
            Message::Guest(_) => {}
            // A reply from a later term tells this server only that the term exists. The term is saved now, so that it
            // is durable before the next message leaves.
            Message::VoteReply { .. }
            | Message::AppendReply { .. }
            | Message::SnapshotReply { .. }
            | Message::PreVoteReply { .. }
                if newer =>
            {
                self.persist(out);
            }
            Message::PreVoteReply { asked_in, granted, .. } => {
                self.pre_vote_answered(from, asked_in, granted, out);
            }
            Message::VoteReply { term, granted } => self.vote_answered(from, term, granted, out),
            Message::AppendReply { term, prev_log_index, outcome, round } => {
                self.append_answered(from, term, prev_log_index, outcome, round, out);
            }
            Message::SnapshotReply { term, last_included_index, offset, outcome, round } => {
                self.snapshot_answered(from, term, (last_included_index, offset), outcome, round, out);
            }
        }
    }

    /// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (§5.1). The
    /// caller saves the new term, in one write with the other changes that the message causes.
    fn adopt_term(&mut self, term: Term, out: &mut impl Outbox<Self>) {
        self.hard.current_term = term;
        if self.keeps(Rule::NewTermNewVote) {
            self.hard.voted_for = None;
        }
        self.leader = None;
        self.canvassed = None;
        if self.keeps(Rule::StepDownOnHigherTerm) {
            self.become_follower(out);
        }
    }

    /// Becomes a follower. A leader has no election timer running, so a former leader starts one. On other servers the
    /// timer continues, because a new term alone is no reason to wait longer.
    pub(super) fn become_follower(&mut self, out: &mut impl Outbox<Self>) {
        // With this rule off, a server that gives up an election, a pre-vote or its leadership acts as if a new term had begun.
        if !self.keeps(Rule::VoteOutlivesStepDown)
            && (self.canvassed.is_some() || self.role != Role::Follower)
        {
            self.hard.voted_for = None;
        }
        self.canvassed = None;
        if let Role::Leader { progress } = core::mem::replace(&mut self.role, Role::Follower) {
            self.past_progress = Some(progress);
            self.outgoing.clear();
            // Fails the waiting reads, and drops the lease and any transfer or requested change of members.
            self.lose_standing(out);
            out.cancel_timer(Timer::Heartbeat);
            self.reset_election_timer(out);
        }
    }

    /// Saves the persistent state. Every message sent after this waits until the state is durable.
    pub(super) fn persist(&mut self, out: &mut impl Outbox<Self>) {
        // Each rule that is switched off leaves its part out of the write, so that a crash loses that part.
        let mut saved = self.hard.clone();
        if !self.keeps(Rule::VotePersisted) {
            saved.voted_for = None;
        }
        if !self.keeps(Rule::TermPersisted) {
            saved.current_term = Term(0);
        }
        if !self.keeps(Rule::SnapshotWithState) {
            saved.snapshot = None;
        }
        out.write(vec![FileOp::Put(File::State, saved)]);
        if self.follows_writes() {
            self.write_begun(out);
        }
    }

    /// Saves the snapshot in a separate write after the log's. Used only while the rule `snapshot-with-state` is off.
    pub(super) fn persist_snapshot_apart(&self, out: &mut impl Outbox<Self>) {
        if let Some(snapshot) = &self.hard.snapshot {
            let alone = HardState { snapshot: Some(snapshot.clone()), ..HardState::default() };
            out.write(vec![FileOp::Put(File::Snapshot, alone)]);
        }
    }

    /// Applies new rules and times from the next decision on. The members of the cluster cannot be changed this way.
    fn configure(&mut self, config: Config, out: &mut impl Outbox<Self>) {
        if config.id != self.config.id || config.peers != self.config.peers {
            out.note(Note::MembershipIsFixed);
        }
        self.config.heartbeat = config.heartbeat;
        self.config.election_timeout = config.election_timeout;
        self.config.snapshot_chunk = config.snapshot_chunk;
        self.config.pre_vote = config.pre_vote;
        self.config.lease_drift = config.lease_drift;
        self.config.entries_per_message = config.entries_per_message;
        self.config.lease_look = config.lease_look;
        #[cfg(splitbrain_unstable)]
        {
            self.config.no_op = config.no_op;
        }
        // This is the old setting. A leader that did not check its quorum has no such timer yet, and starts one if the check is now on.
        let checks_quorum = core::mem::replace(&mut self.config.check_quorum, config.check_quorum);
        if matches!(self.role, Role::Leader { .. }) && !checks_quorum {
            self.set_quorum_timer(out);
        }
        let had_own_match_index = self.has_own_match_index();
        self.config.rules = config.rules;
        if self.has_own_match_index() != had_own_match_index {
            self.follow_members();
        }
        if !self.keeps(Rule::SnapshotWithState) {
            self.persist_snapshot_apart(out);
        }
    }

    /// Returns true if this rule of the protocol is switched on. Users can switch rules off to see what breaks.
    pub(super) fn keeps(&self, rule: Rule) -> bool {
        self.config.rules.has(rule)
    }

    /// The servers to which this server sends the log if it leads, and this server itself if it has a `match_index` of its own.
    pub(super) fn followers(&self) -> Vec<NodeId> {
        if self.has_own_match_index() { self.members.all() } else { self.others() }
    }

    /// Returns all members of the cluster except this server.
    pub(super) fn others(&self) -> Vec<NodeId> {
        let mut others = self.members.all();
        others.retain(|&server| server != self.config.id);
        others
    }

    /// Updates `members` from the log, after entries were added or removed. A leader also updates the list of servers that get its log.
    pub(super) fn learn_members(&mut self) {
        let latest = self.hard.log.members().unwrap_or(&self.first);
        if !Rc::ptr_eq(latest, &self.members) {
            self.members = latest.clone();
            self.follow_members();
        }
    }

    /// Returns true if this server together with `others`, which has no duplicates, is a majority of the cluster's members.
    pub(super) fn agree(&self, others: impl Iterator<Item = NodeId>) -> bool {
        self.members.decide(&mut once(self.config.id).chain(others))
    }

    /// Returns true if this server is the only one in the cluster. Then no other server's answer can prove that its
    /// writes are done, so it sends a message to itself, which waits for the writes.
    pub(super) fn is_alone(&self) -> bool {
        self.members.next.is_none() && matches!(*self.members.voters, [only] if only == self.config.id)
    }
}
