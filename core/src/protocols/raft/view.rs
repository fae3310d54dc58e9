//! The visible state of a Raft server, for the page, the tests and the checkers. The names are those of
//! Figure 2 in the paper.

use super::log::{Command, Index, Log, Term};
use super::node::HEADER_BYTES;
use super::snapshot::Snapshot;
use crate::base::time::Time;
use crate::node::NodeId;
use alloc::rc::Rc;
use alloc::vec::Vec;
use serde::Serialize;

/// A server's state. It is cheap to clone and compare, because the log and the tables are shared persistent
/// values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct View<C: Command> {
    /// Follower, candidate or leader, with the state that only this role has.
    pub role: Role,
    /// Latest term this server has seen.
    pub current_term: Term,
    /// The candidate that this server voted for in the current term, if any.
    pub voted_for: Option<NodeId>,
    /// The log. Its base is the last entry that the snapshot replaces.
    pub log: Log<C>,
    /// The snapshot that replaces the entries up to the log's base; none if no entry was replaced.
    pub snapshot: Option<Rc<Snapshot>>,
    /// The snapshot that a leader is sending in chunks, if any.
    pub receiving: Option<Receiving>,
    /// Highest index known to be committed.
    pub commit_index: Index,
    /// Highest index applied to the state machine.
    pub last_applied: Index,
    /// The server that this server believes to be the leader of the current term.
    pub leader: Option<NodeId>,
    /// During a pre-vote: the servers that were asked, and their answers.
    pub pre_votes: Option<Rc<Vec<(NodeId, Vote)>>>,
    /// On a leader: the server that it is handing leadership to.
    pub transfer: Option<NodeId>,
    /// On a leader: the end of its read lease, on its own clock.
    pub lease: Option<Time>,
    /// On a guest: the commands that it has delivered, at least those after its last snapshot. What its
    /// memory holds may differ.
    #[serde(skip)]
    pub delivered: Option<Log<C>>,
}

impl<C: Command> View<C> {
    /// Returns [`Raft::state_size`](super::Raft::state_size) in bytes. A guest has an encoding of its own, to
    /// which this does not apply.
    pub fn state_size(&self) -> u64 {
        HEADER_BYTES + self.log.bytes()
    }
}

/// The state of a server before its first start.
impl<C: Command> Default for View<C> {
    fn default() -> View<C> {
        View {
            role: Role::Follower,
            current_term: Term(0),
            voted_for: None,
            log: Log::new(),
            snapshot: None,
            receiving: None,
            commit_index: 0,
            last_applied: 0,
            leader: None,
            pre_votes: None,
            transfer: None,
            lease: None,
            delivered: None,
        }
    }
}

/// The three roles (§5.1).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Role {
    /// Answers leaders and candidates.
    Follower,
    /// Asks for votes.
    Candidate {
        /// The servers that were asked, in the order of the configuration, and their answers.
        votes: Rc<Vec<(NodeId, Vote)>>,
    },
    /// Replicates its log to the followers.
    Leader {
        /// The leader's knowledge of each follower, in the order of the configuration. A leader that is alone
        /// or writes in parallel is listed too, with what is on its disk.
        progress: Rc<Vec<(NodeId, Progress)>>,
    },
}

/// The answer of one voter, as the candidate knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Vote {
    /// No answer yet.
    Asked,
    /// The voter votes for this candidate.
    Granted,
    /// The voter refuses its vote.
    Refused,
}

/// A leader's knowledge of one follower's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Progress {
    /// Index of the next entry to send to the follower. This is a guess, and a refusal corrects it.
    pub next_index: Index,
    /// Highest index known to be replicated on the follower. This is proved by an answer.
    pub match_index: Index,
    /// How the leader sends entries to this follower now.
    pub sending: Sending,
}

/// How a leader keeps a follower up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Sending {
    /// The leader sends new entries at once, without waiting for answers.
    Replicating,
    /// The leader looks for the index up to which the logs agree, with one request at a time.
    Probing,
    /// The leader sends a snapshot because it no longer has the entries that the follower needs, one chunk at
    /// a time.
    Installing {
        /// The first byte of the chunk that was sent last, as an offset in the snapshot.
        offset: u64,
    },
}

/// The progress of a snapshot that arrives in chunks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Receiving {
    /// The index of the last entry that the snapshot will replace.
    pub index: Index,
    /// How many bytes of the snapshot have arrived.
    pub bytes: u64,
}
