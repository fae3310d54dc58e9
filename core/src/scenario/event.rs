//! Events: things that happen in one step, such as “an entry was overwritten”. A fact can ask whether one has
//! happened, whatever state the cluster has reached since.
//!
//! [`Tally`](super::tally::Tally) finds them in the steps of a run, and counts them.

use super::NodeName;
use crate::cluster::Kind;
use crate::node::NodeId;
use alloc::format;
use alloc::string::String;

/// A fact about how often an event has happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Happened {
    pub(super) event: Event,
    pub(super) scope: Scope,
    /// None for any node.
    pub(super) node: Option<NodeName>,
    pub(super) times: Times,
}

/// How often an event must have happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Times {
    AtLeast(u64),
    Exactly(u64),
}

impl Times {
    /// The number of an event that has none written after it.
    pub(super) const DEFAULT: Times = Times::AtLeast(1);

    pub(super) fn accepts(self, count: u64) -> bool {
        match self {
            Times::AtLeast(least) => count >= least,
            Times::Exactly(times) => count == times,
        }
    }
}

/// The events that a fact counts.
#[derive(Clone, Copy)]
pub(super) struct Selection {
    pub(super) event: Event,
    pub(super) scope: Scope,
    /// None for any node.
    pub(super) node: Option<NodeId>,
}

/// What an event must be about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Scope {
    Any,
    /// Something that an event on an earlier line of the goal was about, as in `that entry`.
    Followed,
    /// A log entry with a client's command that is not a get.
    Write,
    /// The log entry at this index.
    Index(u64),
}

/// The subject of the events that are about a log entry.
pub(super) const ENTRY: &str = "an entry";

/// The subject for [`Scope::Write`].
pub(super) const WRITE: &str = "a write";

/// The noun by which a later line of a goal can refer to what an event is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum About {
    Nothing,
    /// The event's own subject is something else, such as the vote that a candidate gets.
    Object(&'static str),
    /// The event's subject can be `that` with this noun.
    Itself(&'static str),
}

impl About {
    pub(super) fn noun(self) -> Option<&'static str> {
        match self {
            About::Nothing => None,
            About::Object(noun) | About::Itself(noun) => Some(noun),
        }
    }
}

/// Where the words of an event name its node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NodePlace {
    /// In place of the subject: `S1 stepped down`.
    Subject,
    /// After the subject and this preposition: `a reply from S1 was lost`.
    Within(&'static str),
    /// At the end, after this preposition: `a vote was refused by S1`.
    After(&'static str),
    /// It takes no node.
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
    pub(super) about: About,
    pub(super) means: &'static str,
}

/// Declares the events, in the order of the manual.
macro_rules! events {
    ($($event:ident $subject:tt $past:literal $infinitive:literal $place:expr, $kind:ident $about:expr, $means:literal;)+) => {
        /// A kind of event.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub(super) enum Event { $($event,)+ }

        pub(super) const EVENTS: &[EventForm] = {
            use About::{Itself, Nothing, Object};
            use NodePlace::{After, Nowhere, Subject, Within};
            &[$(EventForm {
                event: Event::$event,
                subject: $subject,
                past: $past,
                infinitive: $infinitive,
                node_place: $place,
                kind: Kind::$kind,
                about: $about,
                means: $means,
            },)+]
        };
    };
}

events! {
    TaskRanAgain "a task" "ran again" "run again" After("on"), Worker Itself("task"),
        "a worker began a task that had been begun before. A backup does not count";
    TaskTimedOut "a task" "timed out" "time out" Nowhere, Coordinator Nothing,
        "the coordinator stopped waiting for a worker's attempt at a task";
    BackupWon "a backup" "won" "win" After("on"), Worker Object("task"),
        "a backup attempt completed its task before the first attempt did";
    WorkerCrashedInTask "a worker" "crashed during a task" "crash during a task" Subject, Worker Object("task"),
        "a worker went down while it had a task";
    WorkerCrashed "a worker" "crashed" "crash" Nowhere, Worker Nothing,
        "a worker went down, with or without a task";
    JobFinished "a job" "finished" "finish" Nowhere, Coordinator Nothing,
        "a job finished successfully";
    ServerCrashed "a server" "crashed" "crash" Nowhere, Server Nothing,
        "a server went down";
    ElectionStarted "an election" "was started" "be started" After("by"), Server Object("candidate"),
        "a server began a new term as a candidate. A pre-vote does not count";
    VoteGranted "a vote" "was granted" "be granted" After("by"), Server Object("candidate"),
        "a server voted for another one";
    VoteRefused "a vote" "was refused" "be refused" After("by"), Server Object("candidate"),
        "a server refused a candidate its vote, for any reason";
    LeaderElected "a leader" "was elected" "be elected" Subject, Server Itself("candidate"),
        "a candidate won its election";
    LeaderSteppedDown "a leader" "stepped down" "step down" Subject, Server Nothing,
        "a leader became a follower. A crash does not count";
    EntryAppended ENTRY "was appended" "be appended" After("by"), Server Itself("entry"),
        "a leader added a new entry to its own log. A retried request can get a second entry";
    EntryCommitted ENTRY "was committed" "be committed" After("by"), Server Itself("entry"),
        "a leader was the first to commit an entry";
    EntryOverwritten ENTRY "was overwritten" "be overwritten" After("on"), Server Itself("entry"),
        "a leader's entries or its snapshot removed an entry from a server's log. An entry that a crash loses does not count";
    SnapshotTaken "a snapshot" "was taken" "be taken" After("by"), Server Nothing,
        "a server replaced entries with a snapshot of its own";
    SnapshotInstalled "a snapshot" "was installed" "be installed" After("by"), Server Nothing,
        "a server installed the leader's snapshot";
    RequestAnswered "a request" "was answered" "be answered" Within("of"), Client Itself("request"),
        "an operation of a client returned";
    RequestRetried "a request" "was retried" "be retried" After("by"), Client Itself("request"),
        "a client tries again, after its timeout or by `send-to`. A redirect to the leader does not count";
    ReplyLost "a reply" "was lost" "be lost" Within("from"), Server Object("request"),
        "the result of an operation did not reach its client";
    ReplyRepeated "a reply" "was repeated" "be repeated" After("by"), Server Object("request"),
        "a server answered a retry from its session table";
    DuplicateSkipped "a duplicate" "was skipped" "be skipped" After("by"), Server Nothing,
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
        match self.times {
            Times::DEFAULT => (subject, predicate),
            Times::AtLeast(least) => (subject, format!("{predicate} at least {}", how_often(least))),
            Times::Exactly(times) => (subject, format!("{predicate} {}", how_often(times))),
        }
    }

    /// Says how often the event has happened: `a vote was refused by S1 once`.
    pub(super) fn describe(&self, count: u64, name: &dyn Fn(&NodeName) -> String) -> String {
        let (subject, predicate) = self.clause(self.event.form().past, name);
        format!("{subject} {predicate} {}", how_often(count))
    }

    fn clause(&self, verb: &str, name: &dyn Fn(&NodeName) -> String) -> (String, String) {
        let form = self.event.form();
        let subject = match self.scope {
            Scope::Any => form.subject.into(),
            Scope::Followed => format!("that {}", form.about.noun().unwrap_or_default()),
            Scope::Write => WRITE.into(),
            Scope::Index(index) => format!("entry {index}"),
        };
        form.with_node(subject, verb, self.node.as_ref().map(name).as_deref())
    }

    /// Fails if `resolve` does not know the node.
    pub(super) fn selection(
        &self,
        resolve: &dyn Fn(&NodeName) -> Result<NodeId, String>,
    ) -> Result<Selection, String> {
        let node = self.node.as_ref().map(resolve).transpose()?;
        Ok(Selection { event: self.event, scope: self.scope, node })
    }

    /// Fails if the event says `that entry` or the like, and none of the `earlier` events is about such a thing.
    pub(super) fn check_followed<'a>(
        &self,
        mut earlier: impl Iterator<Item = &'a Happened>,
    ) -> Result<(), String> {
        let form = self.event.form();
        let noun = form.about.noun();
        if self.scope != Scope::Followed || earlier.any(|other| other.event.form().about.noun() == noun) {
            return Ok(());
        }
        let noun = noun.unwrap_or_default();
        Err(format!(
            "`that {noun}` belongs into a goal's line `then`, after a line with an event about the {noun}. Here, write `{}`",
            form.subject
        ))
    }
}

pub(super) fn how_often(times: u64) -> String {
    match times {
        1 => "once".into(),
        2 => "twice".into(),
        _ => format!("{times} times"),
    }
}
