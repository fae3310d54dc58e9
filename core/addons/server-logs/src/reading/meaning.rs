//! The two lists of the pattern language: what a line can mean, and what its marked parts can be.

use crate::model::fact::Kind;
use crate::model::report::{FieldSummary, MeaningSummary};

/// Declares an enum with the name that each item has in a pattern, and its title.
macro_rules! named {
    ($list:ident: $($item:ident $name:literal $title:literal;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum $list { $($item),* }

        impl $list {
            pub(crate) const ALL: &[$list] = &[$($list::$item),*];

            pub(crate) fn named(name: &str) -> Option<$list> {
                Self::ALL.iter().copied().find(|item| item.name() == name)
            }

            pub(crate) fn name(self) -> &'static str {
                [$($name),*][self as usize]
            }

            pub(crate) fn title(self) -> &'static str {
                [$($title),*][self as usize]
            }

            /// Returns all names, for an error message.
            pub(crate) fn names() -> String {
                [$($name),*].join(", ")
            }
        }
    };
}

named! { Field:
    Who "who" "who writes";
    Term "term" "term";
    TermBefore "term-before" "the term before it rises";
    For "for" "for whom";
    From "from" "from whom";
    To "to" "to whom";
    Leader "leader" "its leader";
    Commit "commit" "commit index";
    Index "index" "index";
    Entry "entry" "command";
    Group "group" "group or shard";
    Role "role" "its role";
    Voted "voted" "the server that has its vote";
    Message "message" "the kind of message";
    MessageTerm "message-term" "the message's term";
    Name "name" "the name to show";
    Alias "alias" "another id of the server";
    Cluster "cluster" "the cluster's id";
    Only "only" "a number that must be just this one";
    Any "any" "something that does not matter";
}

named! { Meaning:
    Leads "leads" "a server becomes leader";
    Stands "stands" "a server stands for election";
    Votes "votes" "a server gives its vote";
    Follows "follows" "a server becomes a follower";
    Counts "counts" "a server counts a vote that it got";
    Asks "asks" "a server asks a server for its vote";
    Refuses "refuses" "a server refuses its vote";
    Probes "probes" "a server asks for pre-votes";
    Is "is" "a server reports its current term";
    Starts "starts" "a server starts or restarts";
    Stops "stops" "a server stops";
    Committed "committed" "a server has committed up to an index";
    Applied "applied" "a server applies an entry";
    Sends "sends" "a server sends a message";
    Receives "receives" "a server receives a message";
    LosesQuorum "loses-quorum" "a leader gives up for lack of a quorum";
    TimesOut "times-out" "a server misses its leader's heartbeats";
    NoLeader "no-leader" "a server says that it knows no leader";
    SlowDisk "slow-disk" "a server warns of a slow disk";
    Overloaded "overloaded" "a server warns that its heartbeats or ticks are late";
    Unreachable "unreachable" "a server cannot reach a peer";
    Transfers "transfers" "leadership is handed over";
    ProbeFails "probe-fails" "a server gets too few pre-votes";
    Recovers "recovers" "a server is forced to form a new cluster";
    Restores "restores" "a server is restored from a backup";
    WrongCluster "wrong-cluster" "a server and a peer have different cluster ids";
    Leaves "leaves" "a server leaves the cluster";
    NotVoter "not-voter" "a server starts no election, because it is not a voter";
    HigherTerm "higher-term" "a leader learns of a peer's higher term";
    Announces "announces" "a server or a client is told who leads";
    Test "test" "a new test begins";
    Ignore "ignore" "nothing that matters";
    Names "names" "gives a server's name";
    Also "also" "adds its marks to the other lines";
}

impl Field {
    pub(crate) fn is_number(self) -> bool {
        matches!(self, Field::Term | Field::TermBefore | Field::Commit | Field::Index | Field::MessageTerm)
    }
}

impl Meaning {
    /// Returns the kind of fact that such a line tells.
    pub(crate) fn kind(self) -> Option<Kind> {
        Some(match self {
            Meaning::Leads => Kind::Leads,
            Meaning::Stands => Kind::Stands,
            Meaning::Votes => Kind::Votes,
            Meaning::Follows | Meaning::Announces => Kind::Follows,
            Meaning::Counts => Kind::Counts,
            Meaning::Asks | Meaning::Sends => Kind::Sends,
            Meaning::Refuses => Kind::Refuses,
            Meaning::Probes => Kind::Probes,
            Meaning::Is | Meaning::HigherTerm => Kind::State,
            Meaning::Leaves => Kind::Leaves,
            Meaning::Starts => Kind::Starts,
            Meaning::Stops => Kind::Stops,
            Meaning::Committed => Kind::Commits,
            Meaning::Applied => Kind::Applies,
            Meaning::Receives => Kind::Receives,
            Meaning::LosesQuorum => Kind::LosesQuorum,
            Meaning::TimesOut => Kind::TimesOut,
            Meaning::NoLeader | Meaning::NotVoter => Kind::NoLeader,
            Meaning::SlowDisk => Kind::SlowDisk,
            Meaning::Overloaded => Kind::Overloaded,
            Meaning::Unreachable => Kind::Unreachable,
            Meaning::Transfers => Kind::Transfers,
            Meaning::ProbeFails => Kind::ProbeFails,
            Meaning::Recovers => Kind::Recovers,
            Meaning::Restores => Kind::Restores,
            Meaning::WrongCluster => Kind::WrongCluster,
            Meaning::Test | Meaning::Ignore | Meaning::Names | Meaning::Also => return None,
        })
    }

    /// Returns the fields that are offered for such a line.
    pub(crate) fn fields(self) -> &'static [Field] {
        use Field::{Commit, Entry, For, From, Group, Index, Leader, Term, TermBefore, To, Who};
        match self {
            Meaning::Stands => &[Who, Term, TermBefore, Group],
            Meaning::Leads
            | Meaning::Probes
            | Meaning::Is
            | Meaning::LosesQuorum
            | Meaning::SlowDisk
            | Meaning::Overloaded
            | Meaning::ProbeFails
            | Meaning::Recovers
            | Meaning::Restores => &[Who, Term, Group],
            Meaning::Votes | Meaning::Refuses => &[Who, For, Term, Group],
            Meaning::Follows | Meaning::TimesOut | Meaning::NoLeader => &[Who, Term, Leader, Group],
            Meaning::Counts | Meaning::Receives => &[Who, From, Term, Group],
            Meaning::Asks
            | Meaning::Sends
            | Meaning::Unreachable
            | Meaning::Transfers
            | Meaning::WrongCluster => &[Who, To, Term, Group],
            Meaning::Starts | Meaning::Committed => &[Who, Commit, Term, Group],
            Meaning::Stops | Meaning::Leaves | Meaning::NotVoter => &[Who, Group],
            Meaning::HigherTerm => &[Who, From, Group],
            Meaning::Announces => &[Who, Leader, Group],
            Meaning::Applied => &[Who, Index, Entry, Group],
            Meaning::Test | Meaning::Ignore | Meaning::Names | Meaning::Also => &[],
        }
    }

    /// Returns the field without which such a line tells nothing.
    pub(crate) fn required(self) -> Option<Field> {
        match self {
            Meaning::Votes => Some(Field::For),
            Meaning::Counts | Meaning::Receives => Some(Field::From),
            Meaning::Asks | Meaning::Sends => Some(Field::To),
            Meaning::Announces => Some(Field::Leader),
            Meaning::Committed => Some(Field::Commit),
            Meaning::Applied => Some(Field::Index),
            _ => None,
        }
    }
}

/// Returns the meanings that a person can give to a sentence, the most useful first.
pub fn meanings() -> Vec<MeaningSummary> {
    let summary = |meaning: &Meaning| {
        let field = |&field: &Field| FieldSummary {
            name: field.name().into(),
            title: field.title().into(),
            required: meaning.required() == Some(field),
        };
        MeaningSummary {
            name: meaning.name().into(),
            title: meaning.title().into(),
            fields: meaning.fields().iter().map(field).collect(),
        }
    };
    Meaning::ALL
        .iter()
        .filter(|meaning| !matches!(meaning, Meaning::Names | Meaning::Also))
        .map(summary)
        .collect()
}
