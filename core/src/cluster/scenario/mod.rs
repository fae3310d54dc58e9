//! The scenario language: a lesson in plain words that is also a test.
//!
//! A scenario says how a cluster begins, what is done to it and what must then be true. Its lines are read in order:
//! `>` tells the student something, `question` asks, `until` waits for a fact, `expect` asserts one, and everything else is
//! done to the cluster. At the end, `goal` may give the student a task. After every step all properties are checked,
//! whatever the scenario asserts.
//!
//! A scenario that teaches, and a test that is read: the same text is both.
//!
//! ```text
//! title A crashed leader is replaced
//! paper §5.2
//! servers 5
//!
//! > Whose election timer runs out first asks the others for their votes.
//! until a leader
//! name OLD the leader
//! crash OLD
//! > The others hear no more heartbeats.
//! until a leader other than OLD within 5 s
//! expect all properties hold
//! ```
//!
//! [`language`] has every form of line with an example, as `docs/scenarios.md` shows them.
//!
//! # Questions
//!
//! A question is asked before the run gives the answer. Each answer is a fact, and where the line `answered` stands, exactly one of
//! them must be true. So no text says what is right: the run does, and a test notices if it does not.
//!
//! ```text
//! question Which server will lead?
//! answer S1: servers lead in their order: S1 leads                     the words, and after the last colon the fact
//! because They are equal: only their timers differ.                    why it is right, or what is wrong with it
//! answer The one whose timer runs out first: not S1 leads and a leader
//! because The first to ask gets the votes.
//! until a leader
//! answered                                    may follow at once, if the question is about the present
//! take The votes of a majority make a leader. the sentence to take along
//! ```
//!
//! # The goal: what the person does
//!
//! A scenario may end with a task. The person goes on from there, and [`Judge`] says when the goal is reached. The lines after `solution`
//! are part of the test: they must reach the goal with the allowed acts. The number of acts that they need is the par.
//!
//! ```text
//! goal Keep the cluster without a leader for five seconds.
//! reach no leader for 5 s                     facts, and how long they must stay true
//! allow crash 3, heal                         acts and how often; without a number they are free
//! within 30 s                                 60 s if not said
//! hint Two servers are no majority of five.   several, from little help to much
//! solution
//! crash S1 S2 S3
//! wait 5 s
//! ```
//!
//! `allow` has the names of the deeds, but `links` for all changes of links, and `isolate`, `partition` and `cut` are three acts.
//! A link that is cut in both directions at once counts once. `anything` stands for each act that the line does not name, so `rule 0,
//! anything 5` allows five acts, but no rule may be switched.
//!
//! # The course
//!
//! `core/scenarios/course.txt` has the chapters with their lessons, and every other scenario.

mod fact;
mod flights;
mod notes;
mod question;
mod goal;
mod parse;
mod stage;
mod run;
mod demand;
mod judge;
mod solution;
mod deed;
mod language;
mod write;

pub use deed::acts;
pub use fact::{Fact, Many};
pub use flights::{Flights, Which, kinds};
pub use goal::{ANYTHING, Allowed, Goal, Wanted};
pub use judge::{Judge, Judged, Standing};
pub use language::{Chapter, Entry, Written, language};
pub use notes::name as note_name;
pub use parse::PANELS;
pub use question::{Answered, Choice, Question};
pub use run::{Failure, Played, Telling};
pub use write::{Said, write, write_test};

use super::act::Act;
use super::config::Config;
use super::tell::Topic;
use crate::base::time::Span;
use crate::check::Property;
use crate::protocols::kv::Op;
use crate::sim::{Fault, FlightAction, Gate};
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

/// A lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// What it is called.
    pub title: String,
    /// Where in the papers its claim stands.
    pub paper: String,
    /// The panel that opens beside it.
    pub panel: Option<&'static str>,
    /// How its cluster begins.
    pub config: Config,
    /// The properties that it will break.
    pub breaks: Vec<Property>,
    /// What happens, in order.
    pub lines: Vec<Line>,
    /// The sentence to take along.
    pub take: Option<String>,
    /// What the person is to do at the end.
    pub goal: Option<Goal>,
}

/// One line of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// Its number in the text, from 1.
    pub number: u32,
    /// What it says.
    pub beat: Beat,
}

/// What a line says. Nodes are still words here: a name may be bound only when the scenario runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Beat {
    /// The student is told something.
    Say(String),
    /// From here on only steps about these topics are told.
    Tell {
        /// The topics.
        topics: Vec<Topic>,
        /// Whether every step is told in which something was refused or ignored, with the reason.
        notes: bool,
    },
    /// A word becomes the name of a node.
    Name(String, Who),
    /// Time passes.
    Wait(Span),
    /// So many steps happen.
    Steps(u32),
    /// Time passes until a fact is true, at most for this long.
    Until(Fact, Span),
    /// A fact is true.
    Expect(Fact),
    /// A text becomes an input of the next job.
    Text {
        /// The input's name.
        name: String,
        /// The text.
        text: String,
    },
    /// The student is asked something.
    Question(Question),
    /// The run has answered the question: exactly one of its answers is true.
    Answered,
    /// Something is done.
    Do(Deed),
}

/// Whom a name is given to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Who {
    /// The leader of the highest term.
    Leader,
    /// The first running server that does not lead.
    Follower,
    /// The first worker that has a task.
    BusyWorker,
}

/// A node, as a scenario names it: `S1`, `leader`, or a name given earlier.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Word(pub String);

/// One direction of some links, or both.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ends {
    /// The senders.
    pub from: Vec<Word>,
    /// The addressees.
    pub to: Vec<Word>,
    /// Whether the other direction is meant too.
    pub both: bool,
}

/// Something done to the cluster, its nodes still words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Deed {
    /// Anything done to nodes, one after the other: the acts are made once the words are resolved.
    Node(Vec<Word>, NodeDeed),
    /// The network is split.
    Partition(Vec<Vec<Word>>),
    /// Links open, are cut, or hold what is sent.
    Link(Ends, Gate),
    /// These links, or all, work otherwise.
    Quality(Option<Ends>, Change),
    /// Something happens to messages in flight.
    Flight(Flights, FlightAction),
    /// The first is asked to hand leadership to the second.
    Transfer(Word, Word),
    /// A server is asked to make these the members, by joint consensus.
    Members(Word, Vec<Word>),
    /// A server is asked to add or remove one member.
    Member {
        /// The server that is asked.
        by: Word,
        /// The member.
        who: Word,
        /// Whether it is added.
        added: bool,
    },
    /// A job over the texts given so far.
    Submit(crate::protocols::mapreduce::Spec),
    /// What names no node.
    Plain(Act),
}

/// How links work otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// The shortest and the longest time that a message takes.
    Latency((Span, Span)),
    /// How many messages in a thousand are lost.
    Loss(u32),
    /// How many in a thousand arrive twice.
    Duplication(u32),
    /// How many in a thousand are overtaken.
    Reordering(u32),
}

/// What is done to one node.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "named after the acts that they become")]
pub enum NodeDeed {
    /// Whichever node the fault names: it is done to those that the line names.
    Fault(Fault),
    Speed(u32),
    Ask(Op),
    Load(Span, u32),
    Quiet,
    Lock(String),
    Unlock(String),
    Please(String),
    Start(String),
    Snapshot(u64),
}

/// Why a text is not a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError {
    /// The line, from 1.
    pub line: u32,
    /// What is wrong, and what would be right.
    pub why: String,
}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.why)
    }
}

impl core::error::Error for ScenarioError {}

impl Scenario {
    /// Reads a scenario.
    pub fn parse(text: &str) -> Result<Scenario, ScenarioError> {
        parse::scenario(text)
    }

    /// Runs it: the telling, or the line at which it failed.
    pub fn run(&self) -> Result<Telling, Failure> {
        run::run(self)
    }
}
