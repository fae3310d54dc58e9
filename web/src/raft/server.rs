//! The state of a key/value server: the Raft state of Figure 2 of the paper, the store that the log is
//! applied to, and the state on disk that would survive a crash.

use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::cluster::Monitor;
use splitbrain::cluster::nodes::{AnyNode, Content, File};
use splitbrain::cluster::operations::is_followed;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::session::Sessions;
use splitbrain::protocols::kv::{Command, Op, Reply, ServerView, Store, Text};
use splitbrain::protocols::raft::{self, HardState, Sending};
use splitbrain::sim::World;
use tsify::Tsify;

/// The largest number of keys of a store that are shown.
const MAX_KEYS: usize = 200;

/// The largest number of characters of a key or value that are shown.
const MAX_CHARACTERS: usize = 120;

/// A server that is not down.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Server {
    /// Its role.
    pub role: Role,
    /// Its current term.
    pub term: u64,
    /// The server for which it voted in that term.
    pub voted_for: Option<NodeId>,
    /// The server that it believes to be the leader.
    pub leader_hint: Option<NodeId>,
    /// The highest index that it knows to be committed.
    pub commit_index: u64,
    /// The highest index applied to the store.
    pub last_applied: u64,
    /// The index of the last entry; 0 if there is none.
    pub last_index: u64,
    /// The term of that entry.
    pub last_log_term: u64,
    /// The index of the last entry that was replaced by a snapshot; 0 if there is no snapshot.
    pub last_included_index: u64,
    /// The term of that entry.
    pub last_included_term: u64,
    /// The size of that snapshot, in bytes.
    pub snapshot_bytes: u64,
    /// The size of its Raft state, which is compared with maxraftstate; null for a user's own Raft.
    pub state_bytes: Option<u64>,
    /// The last snapshot that it ignored, until it crashes or has a new snapshot.
    pub stale_snapshot: Option<StaleSnapshot>,
    /// The number of bytes received of a snapshot that is sent in chunks; null if no snapshot is arriving.
    pub receiving: Option<u64>,
    /// For a candidate: the servers that it asked for a vote, and their replies.
    pub votes: Vec<Vote>,
    /// For a leader: what it knows of the followers' logs.
    pub progress: Vec<FollowerProgress>,
    /// The state on disk, which would survive a crash.
    pub durable: PersistentState,
    /// The number of keys in the store.
    pub store_size: u64,
    /// The first keys in order, with their values and versions. Long texts are cut and end in "…".
    pub store: Vec<(String, String, u64)>,
    /// The last command in the latest session of each client.
    pub sessions: Vec<Session>,
    /// The requests whose log entries are not applied yet.
    pub waiting: Vec<WaitingRequest>,
}

/// A snapshot that a server ignored, because it had applied all of its entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct StaleSnapshot {
    /// The leader that sent it.
    pub from: NodeId,
    /// The index of its last entry.
    pub index: u64,
    /// The highest index that the server had applied.
    pub applied: u64,
    /// The time at which it arrived.
    pub at: Micros,
    /// The step in which it arrived.
    pub step: u64,
}

/// The three roles of a Raft server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// It replies to leaders and candidates.
    Follower,
    /// It asks for votes.
    Candidate,
    /// It replicates its log to the followers.
    Leader,
}

/// The state of a candidate's request for one vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Vote {
    /// The voter.
    pub voter: NodeId,
    /// The voter's reply, or "asked" if there is none yet.
    #[tsify(type = "\"granted\" | \"refused\" | \"asked\"")]
    pub vote: &'static str,
}

/// A leader's record of one follower's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct FollowerProgress {
    /// The follower.
    pub peer: NodeId,
    /// The index of the next entry to send. This is a guess.
    pub next_index: u64,
    /// The highest index that is known to be replicated on the follower.
    pub match_index: u64,
    /// The mode in which the leader sends entries to this follower.
    #[tsify(type = "\"replicating\" | \"probing\" | \"installing\"")]
    pub sending: &'static str,
}

/// The state on a server's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct PersistentState {
    /// False if a guest, a user's own Raft, saved the state. Only the guest can read it, so the other fields
    /// mean nothing.
    pub known: bool,
    /// The current term.
    pub term: u64,
    /// The vote in that term.
    pub voted_for: Option<NodeId>,
    /// The index of the last entry.
    pub last_index: u64,
    /// The index of the last entry that was replaced by a snapshot; 0 if there is no snapshot.
    pub last_included_index: u64,
}

/// A client's session, with its last command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Session {
    /// The client.
    pub client: NodeId,
    /// The client's incarnation, from 1.
    pub incarnation: u64,
    /// The number of its last command.
    pub number: u64,
    /// The reply to that command.
    pub reply: Option<String>,
}

/// A request that waits until its log entry is applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct WaitingRequest {
    /// The client.
    pub client: NodeId,
    /// The number of the command.
    pub number: u64,
    /// The index of its log entry.
    pub index: u64,
}

impl PersistentState {
    /// Converts the state on a disk for the page. A server that has never written has the initial state.
    pub(crate) fn of(state: Option<&HardState<Command>>) -> PersistentState {
        PersistentState {
            // `is_saved_by_guest` is true if a user's own Raft saved this state, in a format that only that
            // program can read.
            known: !state.is_some_and(HardState::is_saved_by_guest),
            term: state.map_or(0, |state| state.current_term.0),
            voted_for: state.and_then(|state| state.voted_for),
            last_index: state.map_or(0, |state| state.log.last_index()),
            last_included_index: state.map_or(0, |state| state.log.base_index()),
        }
    }
}

/// Returns false for the empty key. It holds the text of the last command by hand, and no client can use it.
pub(crate) fn is_client_key(key: &Text) -> bool {
    !key.is_empty()
}

/// Returns the number of keys that clients have written.
pub(crate) fn key_count(store: &Store) -> u64 {
    store.len() - u64::from(store.get(&Text::default()).is_some())
}

/// Returns the Raft state on a server's disk. `None` if the disk is empty, or if the node is not a server.
pub(crate) fn durable_state(world: &World<AnyNode>, server: NodeId) -> Option<&HardState<Command>> {
    match world.durable(server)?.get(&File::Server(raft::File::State))? {
        Content::Server(state) => Some(state),
        _ => None,
    }
}

/// Converts a server's state for the page.
pub(crate) fn server(world: &World<AnyNode>, monitor: &Monitor, id: NodeId, view: &ServerView) -> Server {
    let is_ours = matches!(world.node(id), Some(AnyNode::Server(server)) if server.guest().is_none());
    let raft = &view.raft;
    let (role, votes, progress) = match &raft.role {
        raft::Role::Follower => (Role::Follower, Vec::new(), Vec::new()),
        raft::Role::Candidate { votes } => (Role::Candidate, votes_of(votes), Vec::new()),
        raft::Role::Leader { progress } => (Role::Leader, Vec::new(), follower_progress(progress)),
    };
    Server {
        role,
        term: raft.current_term.0,
        voted_for: raft.voted_for,
        leader_hint: raft.leader,
        commit_index: raft.commit_index,
        last_applied: raft.last_applied,
        last_index: raft.log.last_index(),
        last_log_term: raft.log.last_term().0,
        last_included_index: raft.log.base_index(),
        last_included_term: raft.log.base_term().0,
        snapshot_bytes: raft.snapshot.as_ref().map_or(0, |snapshot| snapshot.data.len()),
        state_bytes: is_ours.then(|| raft.state_size()),
        stale_snapshot: monitor.replicas().stale_snapshot(id).map(|stale| StaleSnapshot {
            from: stale.from,
            index: stale.index,
            applied: stale.applied,
            at: stale.moment.at.0,
            step: stale.moment.step,
        }),
        receiving: raft.receiving.map(|receiving| receiving.bytes),
        votes,
        progress,
        durable: PersistentState::of(durable_state(world, id)),
        store_size: key_count(&view.store),
        store: view
            .store
            .iter()
            .filter(|(key, _)| is_client_key(key))
            .take(MAX_KEYS)
            .map(|(key, stored)| {
                (abbreviate(key.as_str()), abbreviate(stored.value.as_str()), stored.version)
            })
            .collect(),
        sessions: sessions(&view.sessions),
        waiting: view
            .waiting
            .iter()
            .map(|waiter| WaitingRequest {
                client: waiter.session.client,
                number: waiter.number,
                index: waiter.index,
            })
            .collect(),
    }
}

/// Converts a candidate's votes for the page.
fn votes_of(votes: &[(NodeId, raft::Vote)]) -> Vec<Vote> {
    let vote = |vote: raft::Vote| match vote {
        raft::Vote::Asked => "asked",
        raft::Vote::Granted => "granted",
        raft::Vote::Refused => "refused",
    };
    votes.iter().map(|&(voter, reply)| Vote { voter, vote: vote(reply) }).collect()
}

/// Converts a leader's records of its followers for the page.
fn follower_progress(progress: &[(NodeId, raft::Progress)]) -> Vec<FollowerProgress> {
    // Converts the leader's record of one follower.
    let follower = |&(peer, progress): &(NodeId, raft::Progress)| FollowerProgress {
        peer,
        next_index: progress.next_index,
        match_index: progress.match_index,
        sending: match progress.sending {
            Sending::Replicating => "replicating",
            Sending::Probing => "probing",
            Sending::Installing { .. } => "installing",
        },
    };
    progress.iter().map(follower).collect()
}

/// Returns the latest session of each client. A client that crashed begins a new session. This relies on
/// `table` being sorted by client, and then oldest first.
pub(crate) fn sessions(table: &Sessions) -> Vec<Session> {
    let mut latest: Vec<Session> = Vec::new();
    for (session, last) in table.iter().filter(|(session, _)| is_followed(**session)) {
        // Of a client's own session and the first stream of its concurrent load, the one with the later
        // command is shown.
        if latest.last().is_some_and(|own| {
            (own.client, own.incarnation) == (session.client, session.incarnation) && own.number > last.number
        }) {
            continue;
        }
        latest.pop_if(|before| before.client == session.client);
        latest.push(Session {
            client: session.client,
            incarnation: session.incarnation,
            number: last.number,
            reply: Some(describe_reply(&last.reply, None)),
        });
    }
    latest
}

/// Formats a reply for the page: the value that was read, or the result of a write. If `op` is known to be a
/// put with a version, a refusal gets its name from MIT's labs.
pub(crate) fn describe_reply(reply: &Reply, op: Option<&Op>) -> String {
    match reply {
        Reply::Done => "ok".to_owned(),
        Reply::NotEqual if matches!(op, Some(Op::PutAt { .. })) => "another version (ErrVersion)".to_owned(),
        Reply::Value(None) if matches!(op, Some(Op::PutAt { .. })) => "no such key (ErrNoKey)".to_owned(),
        // `ErrMaybe` in MIT's labs: the client cannot know whether its put was executed.
        Reply::Maybe => "maybe (ErrMaybe)".to_owned(),
        _ => reply.describe(abbreviate),
    }
}

/// Cuts a text after 120 characters (`MAX_CHARACTERS`), and marks the cut with "…".
pub fn abbreviate(text: &str) -> String {
    match text.char_indices().nth(MAX_CHARACTERS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
