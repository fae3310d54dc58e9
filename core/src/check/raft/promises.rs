//! Checks of the messages that servers send: their votes, their terms, and whether these were on disk before
//! the message left.

use super::super::{Property, Server, Verdicts};
use super::logs;
use super::past::Past;
use super::terms::Terms;
use super::{Durable, is_majority};
use crate::base::tree::Tree;
use crate::node::NodeId;
use crate::protocols::raft::log::{Command, Index, Log, Term};
use crate::protocols::raft::members::Members;
use crate::protocols::raft::message::{Appended, Message, Received};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The terms and votes that servers have sent. A server must never go back on them.
#[derive(Clone, Debug)]
pub(super) struct Promises {
    /// The highest term in each server's messages, by the server's number.
    highest_sent_term: Vec<Term>,
    /// The candidate that each server voted for in each term.
    votes: Tree<(Term, NodeId), NodeId>,
    /// True if leaders may send their own entries before these are on their disks.
    pub(super) parallel_write: bool,
}

impl Promises {
    /// Creates a record in which no server has sent a message or voted.
    pub(super) fn new() -> Promises {
        Promises { highest_sent_term: Vec::new(), votes: Tree::new(), parallel_write: false }
    }

    /// Returns the highest term in a server's messages.
    pub(super) fn highest_sent_term(&self, server: NodeId) -> Term {
        self.highest_sent_term.get(server.index()).copied().unwrap_or_default()
    }

    /// Returns true if a majority of `members` has sent votes for `candidate` in `term`.
    pub(super) fn elect(&self, candidate: NodeId, term: Term, members: &Members) -> bool {
        let mut voters = members.all();
        voters.retain(|&voter| self.votes.get(&(term, voter)) == Some(&candidate));
        is_majority(members, &voters)
    }

    /// Lists each member's first vote in `term` in words, for the message that `candidate` leads without a
    /// majority.
    pub(super) fn ballot(&self, candidate: NodeId, term: Term, members: &Members) -> String {
        // Describes one member's vote.
        let vote = |voter: NodeId| match self.votes.get(&(term, voter)) {
            Some(&chosen) if chosen == voter => format!("{} voted for itself", Server(voter)),
            Some(&chosen) if chosen == candidate => format!("{} voted for it", Server(voter)),
            Some(&other) => format!("{} had already voted for {}", Server(voter), Server(other)),
            None => format!("{} has not voted", Server(voter)),
        };
        let outside = (!members.contains(candidate)).then(|| "it is no member".into());
        outside.into_iter().chain(members.all().into_iter().map(vote)).collect::<Vec<_>>().join(", ")
    }

    /// Records the term and the vote in a message that leaves `from`. Checks that the term, vote or entries
    /// that it promises are in `durable`, the state on the sender's disk, and that it is no second vote and
    /// no false acknowledgement.
    #[expect(clippy::too_many_arguments, reason = "they are what there is to know of one departure")]
    pub(super) fn departed<C: Command>(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: &Message<C>,
        durable: Durable<'_, C>,
        terms: &Terms<C>,
        past: &Past<C>,
        verdicts: &mut Verdicts,
    ) {
        let term = message.term();
        self.record_term(from, term);
        if durable.current_term < term {
            report_not_durable(from, verdicts, || {
                format!("it is in term {term}, but its disk says term {}", durable.current_term)
            });
        }
        let holds_earlier_terms = |entries: &Log<C>| {
            entries.base_term() == term
                || logs::holds(
                    past,
                    durable.log,
                    &entries.prefix(entries.last_before_term(term, entries.last_index())),
                )
        };
        match *message {
            // A candidate votes for itself (§5.2).
            Message::RequestVote { .. } => self.record_vote(from, from, term, durable, verdicts),
            Message::VoteReply { granted: true, .. } => self.record_vote(from, to, term, durable, verdicts),
            Message::VoteReply { granted: false, .. } => {}
            // Only the entries of the leader's own term may be missing on its disk. `durable-majority` checks
            // that it does not count them.
            Message::AppendEntries { ref entries, .. }
                if self.parallel_write && entries.last_term() == term && holds_earlier_terms(entries) => {}
            Message::InstallSnapshot { last_included_term, .. }
                if self.parallel_write && last_included_term == term => {}
            // The leader's own copy counts towards a majority as soon as followers answer, so it must be on
            // disk by then.
            Message::AppendEntries { ref entries, .. } => {
                // `entries` is the leader's whole log up to the last entry sent, and the log on disk must
                // begin with it. A disk in a later term is not compared, because its entries may have been
                // replaced since.
                if durable.current_term == term && !logs::holds(past, durable.log, entries) {
                    report_not_durable(from, verdicts, || {
                        format!(
                            "it holds entries up to {} as leader of term {term}, but not all are on its disk",
                            entries.last_index()
                        )
                    });
                }
            }
            Message::AppendReply { outcome: Appended::Match(index), .. } => {
                check_acknowledgement(from, to, term, index, durable, terms, past, verdicts);
            }
            // A snapshot replaces only committed entries, and its sender must have it on disk.
            Message::InstallSnapshot { last_included_index: index, last_included_chain: chain, .. } => {
                // A chain is the hash of all entries up to an index. The message has the chain of the entries
                // in its snapshot.
                let held = logs::chain_at(past, durable.log, index);
                if durable.current_term == term && held != Some(chain) {
                    report_not_durable(from, verdicts, || {
                        format!("it has a snapshot up to index {index}, but that is not on its disk")
                    });
                }
            }
            Message::SnapshotReply { last_included_index, outcome: Received::Installed, .. } => {
                let index = last_included_index;
                check_acknowledgement(from, to, term, index, durable, terms, past, verdicts);
            }
            Message::AppendReply { .. } | Message::SnapshotReply { .. } => {}
            // Pre-votes are no promises, and neither is a request to stand for election.
            Message::RequestPreVote { .. } | Message::PreVoteReply { .. } | Message::TimeoutNow { .. } => {}
            // These are the messages of a user's own Raft program, which has its own checker.
            Message::Guest(_) => {}
        }
    }

    /// Records that a server has sent a message of this term.
    fn record_term(&mut self, server: NodeId, term: Term) {
        if self.highest_sent_term(server) < term {
            if self.highest_sent_term.len() <= server.index() {
                self.highest_sent_term.resize(server.index() + 1, Term(0));
            }
            self.highest_sent_term[server.index()] = term;
        }
    }

    /// Records a vote whose message leaves the voter. Reports a violation if it is for a second candidate in
    /// this term, or is not on disk.
    fn record_vote<C: Command>(
        &mut self,
        voter: NodeId,
        candidate: NodeId,
        term: Term,
        durable: Durable<'_, C>,
        verdicts: &mut Verdicts,
    ) {
        match self.votes.get(&(term, voter)) {
            None => self.votes.insert((term, voter), candidate),
            Some(&earlier) if earlier == candidate => {}
            Some(&earlier) => verdicts.broken(Property::SingleVote, &[voter, candidate, earlier], || {
                format!(
                    "{} votes for {} in term {term}, but it had already voted for {} in that term.",
                    Server(voter),
                    Server(candidate),
                    Server(earlier)
                )
            }),
        }
        // A disk in a later term no longer has this term's vote. A disk in an earlier term is reported by
        // `departed`.
        if durable.current_term == term && durable.voted_for != Some(candidate) {
            report_not_durable(voter, verdicts, || {
                format!("it votes for {} in term {term}, but that vote is not on its disk", Server(candidate))
            });
        }
    }
}

/// Checks an acknowledgement. It promises that the follower's log is equal to the leader's up to an index,
/// and that a crash will not change that (§5.3). If the follower's disk is already in a later term, its
/// entries may have been replaced since, and nothing can be checked.
#[expect(clippy::too_many_arguments, reason = "they are what there is to know of one departure")]
fn check_acknowledgement<C: Command>(
    follower: NodeId,
    leader: NodeId,
    term: Term,
    index: Index,
    durable: Durable<'_, C>,
    terms: &Terms<C>,
    past: &Past<C>,
    verdicts: &mut Verdicts,
) {
    if durable.current_term != term {
        return;
    }
    let empty = Log::new();
    let leader_log = terms.of(term).map_or(&empty, |record| &record.log);
    // A late acknowledgement of applied entries that both servers have in their snapshots is true.
    if index < past.first_comparable(durable.log, leader_log) && index <= past.latest.last_index() {
        return;
    }
    match (logs::chain_at(past, durable.log, index), logs::chain_at(past, leader_log, index)) {
        (_, None) => verdicts.broken(Property::TrueAcknowledgements, &[follower, leader], || {
            format!(
                "{} acknowledges entries up to index {index} in term {term}, but the leader of that term had only \
                 {}.",
                Server(follower),
                leader_log.last_index()
            )
        }),
        (None, Some(_)) => report_not_durable(follower, verdicts, || {
            format!("it acknowledges entries up to {index}, but its disk ends at {}", durable.log.last_index())
        }),
        (Some(held), Some(wanted)) if held != wanted => {
            verdicts.broken(Property::TrueAcknowledgements, &[follower, leader], || {
                let first = logs::first_difference(past, durable.log, leader_log);
                let (here, there) = super::describe_entries(durable.log, leader_log, first);
                format!(
                    "{} acknowledges entries up to index {index} of term {term}'s leader, but at index {first} it \
                     holds {here} where the leader holds {there}.",
                    Server(follower)
                )
            });
        }
        _ => {}
    }
}

/// Reports that a server has sent a promise that is not on its disk. `what` describes the promise.
fn report_not_durable(server: NodeId, verdicts: &mut Verdicts, what: impl FnOnce() -> String) {
    verdicts.broken(Property::PromisesDurable, &[server], || {
        format!("{} says that {}: a crash now would make it forget.", Server(server), what())
    });
}
