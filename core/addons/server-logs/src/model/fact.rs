//! The facts that log lines state, and the parts (a group or a test each) into which they are sorted.

use super::compact::{Compact32, Compact64};
use super::disorder::Disorders;
pub use super::location::Location;
use std::collections::BTreeMap;

/// The lines about one shutdown lie within this many microseconds.
pub(crate) const MAX_SHUTDOWN_TIME: u64 = 60_000_000;

/// What happened, as far as one line tells it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// The server starts, for the first time or again.
    Starts,
    /// The server is shut down in an orderly way.
    Stops,
    /// The server follows. `other` is its leader, if the line names one.
    Follows,
    /// The server stands for election in `term`.
    Stands,
    /// The server has won `term`.
    Leads,
    /// The server votes for `other` in `term`.
    Votes,
    /// The server counts the vote that `other` gave it in `term`. `other` may be the server itself.
    Counts,
    /// The server sends `message` to `other`.
    Sends,
    /// The server receives `message` from `other`.
    Receives,
    /// The server's commit index is `commit`.
    Commits,
    /// The server applies the entry at `index`.
    Applies,
    /// The line only tells the server's term, role or commit index.
    #[default]
    State,
    /// The server asks for pre-votes. It does not raise its term, and does not vote for itself.
    Probes,
    /// The server refuses `other` its vote.
    Refuses,
    /// The leader gives up, because no quorum answers it.
    LosesQuorum,
    /// The server has heard no heartbeat in time.
    TimesOut,
    /// The server knows no leader. `other` is the one that it lost, if the line names it.
    NoLeader,
    /// A write to the server's disk was slow.
    SlowDisk,
    /// The server's own heartbeats or ticks are late.
    Overloaded,
    /// The server cannot reach `other`.
    Unreachable,
    /// Leadership is to be handed to `other`. The old leader or the target writes the line.
    Transfers,
    /// The server's request for pre-votes has failed.
    ProbeFails,
    /// An operator forces a new membership on the server, as with `--force-new-cluster` or `peers.json`.
    Recovers,
    /// The server's state is replaced by a backup.
    Restores,
    /// The server and `other` have different cluster ids.
    WrongCluster,
    /// The server is asked to stop, and still writes lines.
    Stopping,
    /// The server leaves the cluster.
    Leaves,
}

/// What a line says beyond its [`Kind`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// A peer refuses the connection.
    Refused,
    /// A peer's name cannot be resolved.
    Dns,
    /// A certificate is rejected.
    Certificate,
    /// There is no route to a peer.
    NoRoute,
    /// A peer does not answer in time.
    TimedOut,
    /// The server starts no election, because it is not a voter.
    NotVoter,
    /// The leader learns that `other` has a higher term.
    HigherTerm,
    /// The leader's name comes from outside Raft, as by Consul's gossip, and can be late.
    Announced,
    /// The server has won with one vote, so it is the only voter in its configuration.
    OneVote,
}

impl Kind {
    /// The names of all kinds, in the order of their numbers.
    pub const NAMES: [&str; 27] = [
        "starts",
        "stops",
        "follows",
        "stands",
        "leads",
        "votes",
        "counts",
        "sends",
        "receives",
        "commits",
        "applies",
        "state",
        "probes",
        "refuses",
        "loses-quorum",
        "times-out",
        "no-leader",
        "slow-disk",
        "overloaded",
        "unreachable",
        "transfers",
        "probe-fails",
        "recovers",
        "restores",
        "wrong-cluster",
        "stopping",
        "leaves",
    ];

    /// Returns true for a line that reports trouble, and tells no change of role.
    pub fn is_warning(self) -> bool {
        matches!(
            self,
            Kind::NoLeader | Kind::SlowDisk | Kind::Overloaded | Kind::Unreachable | Kind::WrongCluster
        )
    }

    /// Returns true for a warning, and for a line that gives a reason. Such lines can come between two steps
    /// of an election.
    pub fn is_diagnostic(self) -> bool {
        self >= Kind::LosesQuorum
    }
}

/// A server's role. The numbers are those of the page's diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// It follows, or asks for pre-votes.
    Follower = 1,
    /// It stands for election.
    Candidate = 2,
    /// It leads.
    Leader = 3,
}

/// The kind of a message between servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Message {
    /// A request for a vote.
    Vote,
    /// A vote, or its refusal.
    VoteReply,
    /// A request for a pre-vote.
    PreVote,
    /// A pre-vote, or its refusal.
    PreVoteReply,
    /// Entries, or a heartbeat.
    Append,
    /// The answer to entries or to a heartbeat.
    AppendReply,
    /// A snapshot.
    Snapshot,
    /// Any other message.
    Other,
}

impl Message {
    /// For each kind, in the order of their numbers: its name, its letter in the diagram, and true if it is a
    /// reply.
    pub const LABELS: [(&str, &str, bool); 8] = [
        ("vote request", "V", false),
        ("answer to a vote request", "", true),
        ("pre-vote request", "V", false),
        ("answer to a pre-vote request", "", true),
        ("entries or a heartbeat", "A", false),
        ("answer to entries or a heartbeat", "", true),
        ("snapshot", "S", false),
        ("message", "", false),
    ];
}

/// What one line tells about one server. A field is `None` if the line does not tell it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Fact {
    /// Microseconds since the part's first fact, with the clocks corrected. Without a clock, facts are a
    /// millisecond apart.
    pub at: u64,
    /// The line.
    pub place: Location,
    /// The server that wrote the line, as an index into [`Part::servers`].
    pub server: u32,
    /// What happened.
    pub kind: Kind,
    /// What else the line says.
    pub detail: Option<Detail>,
    /// The server's term. For [`Kind::Counts`] it is the term of the vote.
    pub term: Option<u64>,
    /// True if the line has no term, and `term` is the last one that this server named. Such a term is never
    /// evidence of a violation.
    pub inferred: bool,
    /// True if `term` is the server's own term at this line, and not that of a message that may be late.
    pub is_current: bool,
    /// True if the order of this fact and the server's previous one is not known: they are in two files, or
    /// the clock went back.
    pub is_order_unknown: bool,
    /// True if an earlier line of the server has a later time. Its threads may have written them in the wrong
    /// order.
    pub is_out_of_order: bool,
    /// True if the line has the words of a win, but also a negation such as "not". It then proves nothing,
    /// and `message_term` is the term that it names.
    pub is_negated: bool,
    /// True if the end of the line is lost. The values here are whole, but the end may have named a group or
    /// a server.
    pub is_cut: bool,
    /// The server's role after the line.
    pub role: Option<Role>,
    /// The other server: see [`Kind`]. `None` also if the line has an id that cannot be matched with the
    /// servers' addresses.
    pub other: Option<u32>,
    /// In the place of `other`, a peer that only warnings name, as an index into [`Part::unknown_peers`].
    pub unknown_peer: Option<u8>,
    /// The message that the server sent or received. A vote is sent as a [`Message::VoteReply`], and counted
    /// as one.
    pub message: Option<Message>,
    /// The term that the message carries.
    pub message_term: Compact64,
    /// The earlier fact that sent what this one received or answers, as an index into [`Part::facts`].
    pub cause: Option<u32>,
    /// The server for which this server has voted in `term`, where a trace tells a server's whole state.
    pub voted: Compact32,
    /// The server's commit index.
    pub commit: Compact64,
    /// The index of the applied entry, or the index that a message names.
    pub index: Compact64,
    /// A fingerprint of the applied entry's text.
    pub entry: Compact32,
    /// True if that text looks like an address in memory.
    pub is_pointer: bool,
}

/// The facts of one cluster in one run: a group (a region, a partition), or one test of several.
#[derive(Clone, Debug, Default)]
pub struct Part {
    /// The part's name, such as `region 4` or the line that begins a test.
    pub name: String,
    /// The servers' names, sorted. Some are only named by others, and have no fact of their own.
    pub servers: Vec<String>,
    /// The names that only warnings have. Each may be a removed member, or a second name of a server.
    pub unknown_peers: Vec<String>,
    /// The facts in corrected order. Those of one server are in the order in which it wrote them.
    pub facts: Vec<Fact>,
    /// The time of the first fact in microseconds since 1970, in the time zone of the first file by name.
    /// Lines without a date are on the first day of 1970, and lines without a year in 2000. `None` if the
    /// lines tell no time of day.
    pub origin: Option<i64>,
    /// True if the lines tell the time.
    pub has_clock: bool,
    /// The usual election timeout in microseconds, if the program has no setting for it.
    pub election_timeout: Option<u64>,
    /// The microseconds after which a server that still has no leader says so again, if that time is fixed.
    pub(crate) reminder_interval: Option<u64>,
    /// What was corrected about the clocks, and where that was not possible.
    pub clocks: String,
    /// True if lines are cut off that may have told of terms, votes or leaders.
    pub has_cut_lines: bool,
    pub(crate) disorders: Disorders,
    /// The number of lines that name a leader which did not lead.
    pub(crate) false_leaders: usize,
    /// For each server, the microseconds for which its log goes on after its last fact.
    pub(crate) trailing_times: Vec<u64>,
    /// The lines that were left out because their writer is not known, each as its time and its kind. They
    /// are sorted.
    pub(crate) unattributed: Vec<(u64, Kind)>,
    /// The largest number of voters that a line lists.
    pub(crate) listed_voters: Option<usize>,
    /// The servers that a line lists as non-voters, each with the time of its promotion, if any.
    pub(crate) non_voters: BTreeMap<u32, Option<u64>>,
    /// True if the same file has an earlier test, whose servers may still write.
    pub follows_a_test: bool,
    /// True if several tests may have run at once.
    pub is_parallel: bool,
    /// True if the lines are the output of tests.
    pub is_test: bool,
    /// True if all lines were read by formats that were compared with the source of their program.
    pub is_verified_format: bool,
    /// True if the program may elect several leaders in a term by design, as openraft does.
    pub shares_terms: bool,
    /// The reason why what is shown as one server may be several.
    pub guessed: Option<String>,
    /// True if the lines show that one of the servers is really several.
    pub(crate) merges_servers: bool,
    /// The servers whose logs are given, and have lines only in other parts.
    pub servers_in_other_parts: Vec<u32>,
    /// For each server, true if only a file or a container names it. Other servers may then know it by
    /// another name.
    pub unnamed: Vec<bool>,
    /// For each server, a number that it shares with all servers to which the lines connect it.
    pub components: Vec<u32>,
}
