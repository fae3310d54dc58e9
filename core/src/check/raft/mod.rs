//! Checks of Raft's five safety properties (Figure 3) and of the promises on which they rest.
//!
//! The checker remembers, for all servers and across all their restarts:
//!
//! - for every term, its leader and the longest log that the leader had (`terms`). A leader creates one entry
//!   at each index and only appends, so every entry of that term, in any server's log, must be on that one
//!   log. Election Safety and Log Matching are comparisons with it;
//! - what leaders have committed, and in which term (`committed`): each new leader must have everything that
//!   was committed in *earlier* terms (Leader Completeness);
//! - the longest log that any server has applied: what every other server has applied must be a beginning of
//!   it (State Machine Safety);
//! - every vote that a server has sent, and the highest term in its messages (`promises`);
//! - every write to a disk, so that it can tell what a server may find there after a restart (`disks`).
//!
//! If it also knows what caused a step, it checks whether the server may do what it did (`turns`).
//!
//! A crash may lose a vote or an entry that was never sent, and that is no violation: a vote counts once its
//! message has left the server.
//!
//! `past` is the longest log that any server has applied. It supplies the hashes of entries that a snapshot
//! has replaced.

mod committed;
mod logs;
mod promises;
mod terms;
mod turns;
mod disks;
mod past;

use super::{Property, Server, Verdicts};
use crate::base::fingerprint::Fingerprint;
use crate::node::NodeId;
use crate::protocols::raft::log::{Command, Index, Log, Term};
use crate::protocols::raft::members::Members;
use crate::protocols::raft::message::Message;
use crate::protocols::raft::view::{Role, View};
use alloc::format;
use alloc::string::String;
use committed::Committed;
use disks::Written;
use past::Past;
use promises::Promises;
use terms::Terms;
use turns::TurnChecker;

pub use disks::Disks;
pub use turns::{Cause, Turn};

/// What a server has on its disk.
#[derive(Clone, Copy, Debug)]
pub struct Durable<'a, C> {
    /// Its `currentTerm`; 0 if nothing was written yet.
    pub current_term: Term,
    /// Its `votedFor`.
    pub voted_for: Option<NodeId>,
    /// Its log.
    pub log: &'a Log<C>,
}

/// Returns true if `servers` are a majority of the voting members. During a change of members, they must be a
/// majority of both the old and the new voters.
fn is_majority(members: &Members, servers: &[NodeId]) -> bool {
    let groups = [Some(&members.voters), members.next.as_ref()];
    groups.into_iter().flatten().all(|voters| {
        let agreeing = voters.iter().filter(|&voter| servers.contains(voter)).count();
        2 * agreeing > voters.len()
    })
}

/// The checker for the servers of one Raft group. Start it at the beginning of a run. It is cheap to clone at
/// any time.
#[derive(Clone, Debug)]
pub struct Checker<C: Command> {
    terms: Terms<C>,
    committed: Committed<C>,
    applied: Past<C>,
    promises: Promises,
    written: Written,
    leases: bool,
}

impl<C: Command> Default for Checker<C> {
    fn default() -> Self {
        Checker::new()
    }
}

impl<C: Command> Checker<C> {
    /// Creates a checker that has seen no step.
    pub fn new() -> Checker<C> {
        Checker {
            terms: Terms::new(),
            committed: Committed::new(),
            applied: Past::new(),
            promises: Promises::new(),
            written: Written::new(),
            leases: false,
        }
    }

    /// Sets whether leaders hold leases. If so, a server that hears from a leader may ignore vote requests
    /// (dissertation §6.4.1).
    pub(crate) fn with_leases(self, leases: bool) -> Checker<C> {
        Checker { leases, ..self }
    }

    /// Sets whether leaders write in parallel with their followers, and so send entries that are not on their
    /// disks (dissertation §10.2.1).
    pub(crate) fn with_parallel_write(mut self, parallel_write: bool) -> Checker<C> {
        self.promises.parallel_write = parallel_write;
        self
    }

    /// Checks the five safety properties, and that terms and indexes are in order, for one step of one
    /// server. Records its leadership and what it has appended, committed and applied. `before` and `after`
    /// are its views, none while it is down. Call it for every step that changes the server's view, crashes
    /// and restarts included.
    pub(crate) fn observe(
        &mut self,
        server: NodeId,
        before: Option<&View<C>>,
        after: Option<&View<C>>,
        verdicts: &mut Verdicts,
    ) {
        let Some(after) = after else {
            return;
        };
        self.check_nothing_falls(server, before, after, verdicts);
        check_view_is_consistent(server, after, verdicts);
        let led_before =
            before.is_some_and(|before| leads(before) && before.current_term == after.current_term);
        let log_changed = before.is_none_or(|before| before.log != after.log);
        if let Some(before) = before.filter(|_| log_changed) {
            logs::nothing_lost(&self.applied, server, before, after, verdicts);
        }
        let is_elected = leads(after) && !led_before;
        if is_elected || log_changed {
            // A new leader's log is checked first, like a follower's: a leader's log decides only about
            // entries of its own term.
            let log_before = before.map(|before| &before.log);
            logs::check(&mut self.terms, &self.applied, server, log_before, after, verdicts);
        }
        if is_elected {
            self.check_new_leader(server, after, verdicts);
        }
        let committed_before = before.map_or(0, |before| before.commit_index);
        if leads(after) && after.commit_index > committed_before {
            self.check_leader_commit(server, after, verdicts);
        }
        if after.last_applied > before.map_or(0, |before| before.last_applied) {
            self.check_applied(server, before, after, verdicts);
        }
    }

    /// Checks that a server's reaction to one input was allowed, and that what it loaded or committed is on
    /// disk. Call it after [`Checker::observe`] for every step in which a server handled an input, even if
    /// its view did not change.
    pub(crate) fn turned(&mut self, turn: &Turn<'_, C>, disks: &Disks<'_, C>, verdicts: &mut Verdicts) {
        if turn.before.is_none() {
            self.written.booted(turn.server, &disks.of(turn.server), turn.after, verdicts);
        }
        // True if the server starts its election timer for the first time since it booted.
        let fresh = turn.timer_reset && self.written.starts(turn.server);
        // A `TurnChecker` runs the checks of one turn, that is, of a server's reaction to one input.
        let mut checker = TurnChecker { turn, past: &self.applied, fresh, leases: self.leases, verdicts };
        // The server has decided by the members that it knew before. It may have learned of others in the
        // same turn. A log names no members until they first change; `disks.first` has the members that the
        // cluster began with.
        let members = turn.before.unwrap_or(turn.after).log.members().map_or(disks.first, |members| members);
        // Checks the server's role, term, vote, election timer, removed entries and commit.
        checker.check(&self.promises, members);
        // Checks that a leader's match index covers only entries on the follower's disk.
        checker.progress(disks);
        // Checks that the committed entries are on the disks of a majority.
        self.written.committed(turn.server, turn.after, members, disks, &self.applied, verdicts);
    }

    /// Records that a server has begun to write this state to its disk. Call it for each such write, in
    /// order.
    pub fn wrote(&mut self, server: NodeId, state: &Durable<'_, C>) {
        self.written.wrote(server, state);
    }

    /// Records that a server's oldest pending write is durable.
    pub(crate) fn completed(&mut self, server: NodeId) {
        self.written.completed(server);
    }

    /// Records the term and the vote in a message, and checks that what it promises is true and is in
    /// `durable`, the sender's disk. Call it when the message leaves its sender, after the writes that it had
    /// to wait for.
    pub(crate) fn departed(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: &Message<C>,
        durable: Durable<'_, C>,
        verdicts: &mut Verdicts,
    ) {
        self.promises.departed(from, to, message, durable, &self.terms, &self.applied, verdicts);
    }

    /// Returns the longest log that any server has applied: the history of the replicated state machine.
    pub(crate) fn applied_log(&self) -> &Log<C> {
        &self.applied.latest
    }

    /// Returns the highest index that any leader has committed, even if no running server knows it.
    pub fn highest_committed(&self) -> u64 {
        self.committed.last_index()
    }

    /// Returns the highest index that any leader's log has had. It takes time for each term.
    pub fn highest_appended(&self) -> u64 {
        self.terms.all().map(|record| record.log.last_index()).max().unwrap_or(0)
    }

    /// Returns a hash of what the checker remembers of leaders and of committed and applied logs. Two
    /// checkers with the same hash check later calls of [`Checker::observe`] alike, apart from the term after
    /// a restart, which is compared with the server's messages.
    pub fn memory(&self) -> u64 {
        let mut memory = Fingerprint::default();
        self.terms.all().for_each(|record| memory.absorb(&(record.term, record.leader, &record.log)));
        self.committed.all().for_each(|committed| memory.absorb(&committed));
        memory.absorb(&self.applied.latest);
        memory.value()
    }

    /// Returns the leader of a term, if there was one.
    pub(crate) fn leader_of(&self, term: Term) -> Option<NodeId> {
        self.terms.of(term).and_then(|record| record.leader)
    }

    /// Checks that terms never fall, even across restarts (§5.1): after a crash a server must remember at
    /// least the highest term in its messages. Commit and applied indexes are volatile, so they start again
    /// after each restart.
    fn check_nothing_falls(
        &self,
        server: NodeId,
        before: Option<&View<C>>,
        after: &View<C>,
        verdicts: &mut Verdicts,
    ) {
        let mut check_not_fallen = |what: &str, from: u64, to: u64| {
            if to < from {
                verdicts.broken(Property::OnlyForward, &[server], || {
                    format!("the {what} of {} fell from {from} to {to}.", Server(server))
                });
            }
        };
        match before {
            Some(before) => {
                check_not_fallen("term", before.current_term.0, after.current_term.0);
                check_not_fallen("commit index", before.commit_index, after.commit_index);
                check_not_fallen("applied index", before.last_applied, after.last_applied);
                check_not_fallen("snapshot's last index", before.log.base_index(), after.log.base_index());
            }
            // The server has just booted.
            None => check_not_fallen("term", self.promises.highest_sent_term(server).0, after.current_term.0),
        }
    }

    /// Records a new leader, and checks that its term has had no other leader and that its log has all that
    /// was committed in earlier terms.
    fn check_new_leader(&mut self, server: NodeId, after: &View<C>, verdicts: &mut Verdicts) {
        let term = after.current_term;
        match self.leader_of(term) {
            Some(other) if other != server => {
                verdicts.broken(Property::ElectionSafety, &[server, other], || {
                    format!(
                        "{} became leader of term {term}, which {} had already led.",
                        Server(server),
                        Server(other)
                    )
                });
            }
            _ => self.terms.elected(&self.applied, server, after),
        }
        if let Some((earlier, entries)) = self.committed.before(term)
            // `holds` is true if the leader's log begins with `entries`.
            && !logs::holds(&self.applied, &after.log, entries)
        {
            report_incomplete_leader(&self.applied, server, after, earlier, entries, verdicts);
        }
    }

    /// Records what a leader has committed, and checks that the leaders of later terms have it too. A leader
    /// may learn that an entry is committed when a later leader is already elected. Replies from a majority
    /// were in flight by then, so there are few such terms.
    fn check_leader_commit(&mut self, server: NodeId, after: &View<C>, verdicts: &mut Verdicts) {
        let term = after.current_term;
        let entries = after.log.prefix(after.commit_index);
        // `later.log` is the longest log of that term's leader. It must begin with `entries`, which `holds`
        // tests.
        for later in self.terms.time_to_leader(term) {
            if let Some(leader) = later.leader.filter(|_| !logs::holds(&self.applied, &later.log, &entries)) {
                verdicts.broken(Property::LeaderCompleteness, &[leader, server], || {
                    format!(
                        "{} committed up to index {} in term {term}, but {} was elected in term {} without it.",
                        Server(server),
                        after.commit_index,
                        Server(leader),
                        later.term
                    )
                });
            }
        }
        self.committed.by_leader(term, entries);
    }

    /// Checks that what a server has applied is a prefix of what others have applied, or continues it; then
    /// it becomes the longest applied log. An entry that was just applied may already be in a snapshot. Then
    /// it is taken from the log that the server had before the step, or from its leader's log.
    fn check_applied(
        &mut self,
        server: NodeId,
        before: Option<&View<C>>,
        after: &View<C>,
        verdicts: &mut Verdicts,
    ) {
        // `chain_at` is the hash of all entries up to an index, so equal hashes mean that the same entries
        // were applied.
        let Some(chain) = after.log.chain_at(after.last_applied) else {
            return; // It applied more than it holds, which `check_view_is_consistent` has reported.
        };
        // The longest applied log with this server's new entries; none if the server is not ahead of it.
        let mut longer = None;
        let latest = &self.applied.latest;
        if after.last_applied > latest.last_index() {
            // A log that still has all its entries is shared, not copied.
            let are_whole = after.log.base_index() == 0 && latest.base_index() == 0;
            longer = Some(if are_whole && after.log.extends(latest) {
                after.log.prefix(after.last_applied)
            } else {
                let leader_log = self.terms.of(after.current_term).map(|record| &record.log);
                let sources = [Some(&after.log), before.map(|before| &before.log), leader_log];
                extended_log(latest, after.last_applied, sources.into_iter().flatten())
            });
        }
        let applied = longer.as_ref().unwrap_or(latest);
        // No log had the missing entries, so the server has them only as a snapshot.
        if applied.last_index() < after.last_applied {
            verdicts.broken(Property::TrueSnapshots, &[server], || {
                format!(
                    "{} has a snapshot up to index {}, but nobody has applied more than {} entries.",
                    Server(server),
                    after.log.base_index(),
                    latest.last_index()
                )
            });
        } else if logs::chain_at(&self.applied, applied, after.last_applied) != Some(chain) {
            verdicts.broken(Property::StateMachineSafety, &[server], || {
                let index =
                    logs::first_difference(&self.applied, applied, &after.log).min(after.last_applied);
                let (here, there) = describe_entries(&after.log, self.applied.at(index), index);
                format!(
                    "at index {index} {} applied {here}, but another server had applied {there}.",
                    Server(server)
                )
            });
        } else if let Some(longer) = longer {
            self.applied.latest = longer;
        }
    }
}

/// Returns a copy of `log`, extended up to the index `upto` with entries from `sources`. Stops early at an
/// index that no source has.
fn extended_log<'a, C: Command + 'a>(
    log: &Log<C>,
    upto: Index,
    sources: impl Iterator<Item = &'a Log<C>> + Clone,
) -> Log<C> {
    let mut extended = log.clone();
    while extended.last_index() < upto {
        let next = extended.last_index() + 1;
        match sources.clone().find_map(|source| source.entry(next)) {
            Some(entry) => drop(extended.push(entry.clone())),
            None => break,
        }
    }
    extended
}

fn leads<C: Command>(view: &View<C>) -> bool {
    matches!(view.role, Role::Leader { .. })
}

/// Checks that a view is consistent: applied ≤ committed ≤ last index, the log begins where the snapshot
/// ends, and no entry is of a later term than the server's.
fn check_view_is_consistent<C: Command>(server: NodeId, after: &View<C>, verdicts: &mut Verdicts) {
    let (applied, commit, last) = (after.last_applied, after.commit_index, after.log.last_index());
    if applied > commit || commit > last {
        verdicts.broken(Property::InOrder, &[server], || {
            format!(
                "{} has applied up to {applied}, but its commit index is {commit} and its log ends at {last}.",
                Server(server)
            )
        });
    }
    // The snapshot's last index must be the log's `base_index`: the last index that the log has dropped, or 0
    // if it dropped none.
    let snapshot = after.snapshot.as_ref().map_or(0, |snapshot| snapshot.index);
    if after.log.base_index() > applied || snapshot != after.log.base_index() {
        verdicts.broken(Property::TrueSnapshots, &[server], || {
            format!(
                "{} has a snapshot up to index {snapshot} in place of the entries up to {}, and has applied up to \
                 {applied}.",
                Server(server),
                after.log.base_index()
            )
        });
    }
    if after.log.last_term() > after.current_term {
        verdicts.broken(Property::InOrder, &[server], || {
            format!(
                "{} is in term {} but holds an entry of term {}.",
                Server(server),
                after.current_term,
                after.log.last_term()
            )
        });
    }
}

/// Reports that a new leader's log lacks some of the `entries` that were committed in the term `earlier`.
fn report_incomplete_leader<C: Command>(
    past: &Past<C>,
    server: NodeId,
    after: &View<C>,
    earlier: Term,
    entries: &Log<C>,
    verdicts: &mut Verdicts,
) {
    verdicts.broken(Property::LeaderCompleteness, &[server], || {
        let index = logs::first_difference(past, entries, &after.log);
        // A snapshot does not keep the terms of the entries that it has replaced.
        let of_term = entries.term_at(index).map_or(String::new(), |term| format!(" of term {term}"));
        format!(
            "{} was elected in term {} without the entry{of_term} at index {index}, which was committed in term \
             {earlier}.",
            Server(server),
            after.current_term
        )
    });
}

/// Describes the entries of two logs at an index, as two phrases for a violation's message. Commands are left
/// out, as they can be long.
fn describe_entries<C: Command>(one: &Log<C>, other: &Log<C>, index: Index) -> (String, String) {
    // Describes a log's entry at `index` by its term.
    let describe = |log: &Log<C>| match log.term_at(index) {
        Some(term) => format!("an entry of term {term}"),
        None if index < log.base_index() => "an entry that is part of a snapshot".into(),
        None => "nothing".into(),
    };
    match (one.term_at(index), other.term_at(index)) {
        (Some(same), Some(term)) if same == term => (describe(one), "another of that term".into()),
        (Some(_), Some(term)) => (describe(one), format!("one of term {term}")),
        _ if index <= one.last_index() && index < other.base_index() => {
            (describe(one), "a different one, as part of a snapshot".into())
        }
        _ => (describe(one), describe(other)),
    }
}

#[cfg(test)]
mod tests;
