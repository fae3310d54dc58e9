//! Checks of servers that run a user's program: what must hold of any Raft, checked only by what shows
//! outside.
//!
//! Such a server says whether it leads, and in which term. It sends messages, whose votes and terms can be
//! read. And it delivers commands. Its log, its timers and its indexes are not checked.

use crate::base::tree::Tree;
use crate::check::{Property, Server, Verdicts};
use crate::node::NodeId;
use crate::protocols::raft::log::{Command, Entry, Index, Log, Term};
use crate::protocols::raft::message::{Call, RpcKind};
use crate::protocols::raft::view::{Role, View};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

/// The properties that are checked when the servers run a user's program: those of this module and those of
/// the service. The others are about what happens inside a server of ours.
pub(crate) const CHECKED: [Property; 11] = [
    Property::ElectionSafety,
    Property::RoleChanges,
    Property::StateMachineSafety,
    Property::OnlyForward,
    Property::SingleVote,
    Property::InOrder,
    Property::KeepsRunning,
    Property::TrueSnapshots,
    Property::SameState,
    Property::ExactlyOnce,
    Property::FreshReads,
];

/// The properties that are checked step by step when the program is a whole key/value service. What its Raft
/// delivers is then not visible.
pub(crate) const CHECKED_IN_A_SERVICE: [Property; 5] = [
    Property::ElectionSafety,
    Property::RoleChanges,
    Property::OnlyForward,
    Property::SingleVote,
    Property::KeepsRunning,
];

/// The checker of one group of such servers. Start it at the beginning of a run. It is cheap to clone at any
/// time.
#[derive(Clone, Debug)]
pub struct Checker<C> {
    /// The leaders of all terms that had one.
    leaders: Rc<Vec<(Term, NodeId)>>,
    votes: Tree<(Term, NodeId), NodeId>,
    /// The highest term in each server's messages, by the server's number.
    highest_sent_terms: Vec<Term>,
    /// The command that was delivered first at each index.
    delivered: Log<C>,
    /// The server that delivered each of these commands first, from index 1 on.
    first_delivered_by: Rc<Vec<NodeId>>,
    /// The number of servers.
    voters: u16,
    /// True if any vote was recognised. A program may give its messages names that the engine does not know.
    knows_votes: bool,
    /// Formats a command for the message of a violation.
    describe: fn(&C) -> String,
}

impl<C: Command> Checker<C> {
    /// Creates a checker for a cluster of `voters` servers. `describe` formats a command for the message of a
    /// violation.
    pub fn new(voters: u16, describe: fn(&C) -> String) -> Checker<C> {
        Checker {
            leaders: Rc::default(),
            votes: Tree::new(),
            highest_sent_terms: Vec::new(),
            delivered: Log::new(),
            first_delivered_by: Rc::default(),
            voters,
            knows_votes: false,
            describe,
        }
    }

    /// Checks a change of a server's state: its term does not fall, a term has one leader, and commands are
    /// delivered in order and agree with those of other servers. Records new leaders and commands. `before`
    /// and `after` are none while the server is down.
    pub(crate) fn observe(
        &mut self,
        server: NodeId,
        before: Option<&View<C>>,
        after: Option<&View<C>>,
        verdicts: &mut Verdicts,
    ) {
        let Some(after) = after else { return };
        let term = after.current_term;
        // The term that the server must not fall below. A server that has not started yet shows term 0, which
        // is not checked. Once it has started, it must be at least in the highest term of its earlier
        // messages.
        let was = match before {
            Some(before) if before.current_term > Term(0) => before.current_term,
            _ if term == Term(0) => Term(0),
            _ => self.highest_sent_terms.get(server.index()).copied().unwrap_or_default(),
        };
        if term < was {
            verdicts.broken(Property::OnlyForward, &[server], || {
                format!("{} had said that it is in term {was}, and is now in term {term}.", Server(server))
            });
        }
        if matches!(after.role, Role::Leader { .. }) {
            match self.leaders.iter().find(|(led, _)| *led == term).map(|(_, leader)| *leader) {
                Some(other) if other != server => {
                    verdicts.broken(Property::ElectionSafety, &[server, other], || {
                        format!(
                            "{} leads term {term}, which {} had already led.",
                            Server(server),
                            Server(other)
                        )
                    });
                }
                Some(_) => {}
                None => {
                    self.check_majority(server, term, verdicts);
                    Rc::make_mut(&mut self.leaders).push((term, server));
                }
            }
        }
        if after.delivered.is_none() {
            return; // The program is a whole service, whose own code takes the deliveries.
        }
        // The last index of the commands that a server has delivered to its service; 0 if there are none.
        let delivered = |view: &View<C>| view.delivered.as_ref().map_or(0, Log::last_index);
        let (known, last) = (before.map_or(0, delivered), delivered(after));
        // While a server runs, only a snapshot can move the end of its delivered commands back.
        if let Some(snapshot) = after.snapshot.as_ref().filter(|_| last < known) {
            verdicts.broken(Property::InOrder, &[server], || {
                let (name, index) = (Server(server), snapshot.index);
                format!("{name} gave its service a snapshot up to index {index} after it had delivered index {known}.")
            });
        }
        // `last_applied` is the index that the program delivered last. A command out of order is not added to
        // `delivered`, so the two then differ.
        if after.last_applied != last {
            verdicts.broken(Property::InOrder, &[server], || {
                let (name, index) = (Server(server), after.last_applied);
                let hint = if last == 0 {
                    " After a restart, delivery begins anew: at 1, or after a saved snapshot."
                } else if index < last {
                    " An old index is harmless only if the service ignores it, as the course's tester did until 2021."
                } else {
                    ""
                };
                format!("{name} delivered index {index} after index {last}: each must come once and in order.{hint}")
            });
        }
        // Check the commands that are new in this step: those after `known`, up to `last`. After a restart,
        // and after a snapshot, everything that the server delivers counts anew.
        let entries =
            after.delivered.iter().flat_map(|log| log.range(if known < last { known } else { last }, last));
        for link in entries {
            if let Some(command) = link.entry.command() {
                self.check_delivery(server, link.index, command, verdicts);
            }
        }
    }

    /// Checks that a majority has voted for `server`, the new leader of `term` (§5.2 of the Raft paper). A
    /// vote counts once its message is sent. Reports nothing until some vote has been recognised, because a
    /// program may use unknown names for its messages.
    fn check_majority(&self, server: NodeId, term: Term, verdicts: &mut Verdicts) {
        // True if `voter` has voted for the new leader, or is that leader.
        let of = |&voter: &NodeId| voter == server || self.votes.get(&(term, voter)) == Some(&server);
        let votes = (0..self.voters).map(NodeId).filter(of).count();
        if self.knows_votes && votes <= usize::from(self.voters) / 2 {
            verdicts.broken(Property::RoleChanges, &[server], || {
                let (name, all) = (Server(server), self.voters);
                format!(
                    "{name} leads term {term}, but only {votes} of {all} servers voted for it in that term."
                )
            });
        }
    }

    /// Checks that no server has delivered another command at this index, and records the command if it is
    /// the first.
    fn check_delivery(&mut self, server: NodeId, index: Index, command: &C, verdicts: &mut Verdicts) {
        match self.delivered.entry(index).and_then(Entry::command) {
            Some(known) if known == command => {}
            Some(known) => {
                let position = usize::try_from(index - 1).unwrap_or(usize::MAX);
                let other = self.first_delivered_by.get(position).copied().unwrap_or(server);
                verdicts.broken(Property::StateMachineSafety, &[server, other], || {
                    let (here, there) = ((self.describe)(command), (self.describe)(known));
                    format!(
                        "At index {index} {} delivered “{here}”, but {} had delivered “{there}”.",
                        Server(server),
                        Server(other)
                    )
                });
            }
            None if index == self.delivered.last_index() + 1 => {
                // The term of a delivered command is not known, and is not compared.
                self.delivered.push(Entry::of(Term(0), command.clone()));
                Rc::make_mut(&mut self.first_delivered_by).push(server);
            }
            // The server skipped an index. That has already been reported.
            None => {}
        }
    }

    /// Returns all commands that were delivered, in order.
    pub(crate) fn delivered(&self) -> &Log<C> {
        &self.delivered
    }

    /// Records the term and any vote in a message that leaves the server `from`, and checks that the server
    /// votes only once in a term. `call` is what could be read from the message. A vote counts for
    /// `asked_in`, the term of the request that it answers.
    pub(crate) fn departed(&mut self, from: NodeId, to: NodeId, call: &Call, verdicts: &mut Verdicts) {
        if self.highest_sent_terms.len() <= from.index() {
            self.highest_sent_terms.resize(from.index() + 1, Term(0));
        }
        self.highest_sent_terms[from.index()] = self.highest_sent_terms[from.index()].max(call.term);
        let (term, candidate) = match call.kind {
            // A candidate votes for itself (§5.2).
            RpcKind::VoteRequest => (call.term, from),
            RpcKind::Vote => {
                self.knows_votes = true;
                (call.asked_in, to)
            }
            _ => return,
        };
        match self.votes.get(&(term, from)).copied() {
            Some(other) if other != candidate => {
                verdicts.broken(Property::SingleVote, &[from, other, candidate], || {
                    describe_second_vote(from, term, other, candidate)
                });
            }
            Some(_) => {}
            None => self.votes.insert((term, from), candidate),
        }
    }

    /// Reports that a server's program ended by itself, for example by a panic.
    pub(crate) fn halted(&mut self, server: NodeId, why: &str, verdicts: &mut Verdicts) {
        verdicts.broken(Property::KeepsRunning, &[server], || {
            // The clients of a user's own service are numbered after its servers.
            let client = server.0.checked_sub(self.voters).map(|client| format!("C{}", client + 1));
            let name = client.unwrap_or_else(|| format!("{}", Server(server)));
            format!("The program of {name} ended: {}", super::goroutines::ending(why))
        });
    }
}

/// Describes two votes of one term. A server's vote for itself is not seen, but inferred from its request.
fn describe_second_vote(voter: NodeId, term: Term, first: NodeId, second: NodeId) -> String {
    let event = |candidate: NodeId| {
        if candidate == voter { "asked for votes".into() } else { format!("voted for {}", Server(candidate)) }
    };
    let has_asked = first == voter || second == voter;
    let inference = if has_asked { " Its request counts as a vote for itself." } else { "" };
    let (name, first, second) = (Server(voter), event(first), event(second));
    format!("{name} {first} in term {term}, and then {second} in the same term.{inference}")
}
