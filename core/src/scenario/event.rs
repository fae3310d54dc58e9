//! Events: things that happen in one step, such as “an entry was overwritten”. A fact can ask whether one has
//! happened, whatever state the cluster has reached since.
//!
//! [`Tally`](super::tally::Tally) finds them in the steps of a run, and counts them.

use super::NodeName;
use crate::cluster::Kind;
use crate::node::NodeId;
use alloc::format;
use alloc::string::String;

/// A fact that is true once an event has happened often enough.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Happened {
    pub(super) event: Event,
    /// [`Entries::Any`] unless the event is about a log entry.
    pub(super) entries: Entries,
    /// None for any node.
    pub(super) node: Option<NodeName>,
    /// The smallest number of times.
    pub(super) times: u64,
}

/// The events that a fact counts.
#[derive(Clone, Copy)]
pub(super) struct Selection {
    pub(super) event: Event,
    pub(super) entries: Entries,
    /// None for any node.
    pub(super) node: Option<NodeId>,
}

/// The log entries that an event must be about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Entries {
    Any,
    /// Those with a client's command that is not a get.
    Writes,
    /// Those that an event on an earlier line of the goal was about.
    Followed,
    /// The one at this index.
    At(u64),
}

impl Entries {
    pub(super) const WITHOUT_INDEX: [Entries; 3] = [Entries::Any, Entries::Writes, Entries::Followed];

    pub(super) fn words(self) -> String {
        match self {
            Entries::Any => ENTRY.into(),
            Entries::Writes => "a write".into(),
            Entries::Followed => "that entry".into(),
            Entries::At(index) => format!("entry {index}"),
        }
    }
}

/// The subject of the events that are about a log entry.
pub(super) const ENTRY: &str = "an entry";

pub(super) const NO_FOLLOWED_ENTRY: &str = "`that entry` belongs into a goal's line `then`, after a line such as \
    `reach a write was appended`. Here, write `an entry` or `a write`";

/// Where the words of an event name its node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NodePlace {
    /// In place of the subject: `S1 stepped down`.
    Subject,
    /// After the subject and this preposition: `a reply from S1 was lost`.
    Within(&'static str),
    /// At the end, after this preposition: `a vote was refused by S1`.
    After(&'static str),
    /// The event happens at whichever coordinator is in charge.
    Nowhere,
}

/// The words of an event.
pub(super) struct EventForm {
    pub(super) event: Event,
    pub(super) subject: &'static str,
    /// What follows the subject in a story.
    pub(super) past: &'static str,
    /// What follows “must” in a sentence for the student.
    infinitive: &'static str,
    pub(super) node_place: NodePlace,
    /// The kind of node at which it happens.
    pub(super) kind: Kind,
    pub(super) means: &'static str,
}

/// Declares the events, in the order of the manual.
macro_rules! events {
    ($($event:ident $subject:tt $past:literal $infinitive:literal $place:expr, $kind:ident $means:literal;)+) => {
        /// A kind of event.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub(super) enum Event { $($event,)+ }

        pub(super) const EVENTS: &[EventForm] = {
            use NodePlace::{After, Nowhere, Subject, Within};
            &[$(EventForm {
                event: Event::$event,
                subject: $subject,
                past: $past,
                infinitive: $infinitive,
                node_place: $place,
                kind: Kind::$kind,
                means: $means,
            },)+]
        };
    };
}

events! {
    TaskRanAgain "a task" "ran again" "run again" After("on"), Worker
        "a worker began a task that had been begun before. A backup does not count";
    TaskTimedOut "a task" "timed out" "time out" Nowhere, Coordinator
        "the coordinator stopped waiting for a worker's attempt at a task";
    BackupWon "a backup" "won" "win" After("on"), Worker
        "a backup attempt completed its task before the first attempt did";
    WorkerCrashedInTask "a worker" "crashed during a task" "crash during a task" Subject, Worker
        "a worker went down while it had a task";
    JobFinished "a job" "finished" "finish" Nowhere, Coordinator
        "a job finished successfully";
    ElectionStarted "an election" "was started" "be started" After("by"), Server
        "a server began a new term as a candidate. A pre-vote does not count";
    VoteGranted "a vote" "was granted" "be granted" After("by"), Server
        "a server voted for another one";
    VoteRefused "a vote" "was refused" "be refused" After("by"), Server
        "a server refused a candidate its vote, for any reason";
    LeaderElected "a leader" "was elected" "be elected" Subject, Server
        "a candidate won its election";
    LeaderSteppedDown "a leader" "stepped down" "step down" Subject, Server
        "a leader became a follower. A crash does not count";
    EntryAppended ENTRY "was appended" "be appended" After("by"), Server
        "a leader added a new entry to its own log";
    EntryCommitted ENTRY "was committed" "be committed" After("by"), Server
        "a leader was the first to commit an entry";
    EntryOverwritten ENTRY "was overwritten" "be overwritten" After("on"), Server
        "a leader's entries or its snapshot removed an entry from a server's log. An entry that a crash loses does not count";
    SnapshotTaken "a snapshot" "was taken" "be taken" After("by"), Server
        "a server replaced entries with a snapshot of its own";
    SnapshotInstalled "a snapshot" "was installed" "be installed" After("by"), Server
        "a server installed the leader's snapshot";
    RequestAnswered "a request" "was answered" "be answered" Within("of"), Client
        "an operation of a client returned";
    RequestRetried "a request" "was retried" "be retried" After("by"), Client
        "a client got no answer in time, and so tries again. A redirect to the leader does not count";
    ReplyLost "a reply" "was lost" "be lost" Within("from"), Server
        "the result of an operation did not reach its client";
    ReplyRepeated "a reply" "was repeated" "be repeated" After("by"), Server
        "a server answered a retry from its session table";
    DuplicateSkipped "a duplicate" "was skipped" "be skipped" After("by"), Server
        "a server found a command in its log that it had executed already";
}

impl Event {
    pub(super) fn form(self) -> &'static EventForm {
        &EVENTS[self as usize]
    }
}

impl EventForm {
    /// Writes the event as a story does, at any node or at this one.
    pub(super) fn written(&self, node: Option<&str>) -> String {
        let (subject, predicate) = self.with_node(self.subject.into(), self.past, node);
        format!("{subject} {predicate}")
    }

    /// Returns the name of a node at which the event can happen.
    pub(super) fn example_node(&self) -> &'static str {
        match self.kind {
            Kind::Client => "C1",
            Kind::Worker => "W1",
            _ => "S1",
        }
    }

    fn with_node(&self, subject: String, verb: &str, node: Option<&str>) -> (String, String) {
        match (node, self.node_place) {
            (None, _) | (_, NodePlace::Nowhere) => (subject, verb.into()),
            (Some(node), NodePlace::Within(preposition)) => {
                (format!("{subject} {preposition} {node}"), verb.into())
            }
            (Some(node), NodePlace::Subject) => (node.into(), verb.into()),
            (Some(node), NodePlace::After(preposition)) => (subject, format!("{verb} {preposition} {node}")),
        }
    }
}

impl Happened {
    /// Returns the subject and the predicate of a demand: `a vote` must `be refused by S1 twice`.
    pub(super) fn demand(&self, name: &dyn Fn(&NodeName) -> String) -> (String, String) {
        let (subject, predicate) = self.clause(self.event.form().infinitive, name);
        let times = if self.times == 1 { String::new() } else { format!(" {}", how_often(self.times)) };
        (subject, predicate + &times)
    }

    /// Says how often the event has happened: `a vote was refused by S1 once`.
    pub(super) fn describe(&self, count: u64, name: &dyn Fn(&NodeName) -> String) -> String {
        let (subject, predicate) = self.clause(self.event.form().past, name);
        format!("{subject} {predicate} {}", how_often(count))
    }

    fn clause(&self, verb: &str, name: &dyn Fn(&NodeName) -> String) -> (String, String) {
        let form = self.event.form();
        let subject = if self.is_about_entries() { self.entries.words() } else { form.subject.into() };
        form.with_node(subject, verb, self.node.as_ref().map(name).as_deref())
    }

    /// Fails if `resolve` does not know the node.
    pub(super) fn selection(
        &self,
        resolve: &dyn Fn(&NodeName) -> Result<NodeId, String>,
    ) -> Result<Selection, String> {
        let node = self.node.as_ref().map(resolve).transpose()?;
        Ok(Selection { event: self.event, entries: self.entries, node })
    }

    pub(super) fn is_about_entries(&self) -> bool {
        self.event.form().subject == ENTRY
    }
}

pub(super) fn how_often(times: u64) -> String {
    match times {
        1 => "once".into(),
        2 => "twice".into(),
        _ => format!("{times} times"),
    }
}
