//! The reference of the scenario language: every form with an example, in chapters. It is built from the
//! parser's own tables.

use super::event::{About, EVENTS, EventForm};
use super::flights::kinds;
use super::notes;
use super::parse::{
    BEATS, FACTS, FIXED, PROGRAM, PROTOCOL_FACTS, SHOW, STATEMENTS, cost_examples, faults, head_examples,
    properties,
};
use super::pictures::{PICTURES, SUBJECT_KINDS, SubjectKind};
use crate::cluster::examples::EXAMPLES;
use crate::cluster::rules::AnyRule;
use crate::describe::Topic;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use serde::Serialize;

/// The kind of entries in a chapter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(rename_all = "lowercase")]
pub enum EntryKind {
    /// Whole lines.
    Lines,
    /// Facts, which are used in lines.
    Facts,
    /// Names, which are used in lines and facts.
    Names,
}

/// A chapter of the reference.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "Forms"))]
pub struct Chapter {
    /// Its title.
    pub title: &'static str,
    /// The introduction to its entries.
    pub about: &'static str,
    /// The kind of its entries.
    pub written: EntryKind,
    /// Its entries, in reading order.
    #[cfg_attr(feature = "typescript", tsify(type = "Form[]"))]
    pub entries: Vec<Entry>,
}

/// The syntax of a line or of a fact, or a name.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "Form"))]
pub struct Entry {
    /// An example of it.
    pub example: String,
    /// The meaning of the example.
    pub means: String,
}

/// The lines of a question, in their order.
const QUESTION: [(&str, &str); 7] = [
    ("question Which server will lead?", "asks the reader a question"),
    (
        "answer S1: servers lead in their order: S1 leads",
        "an answer that the reader can choose. After the last colon comes a fact, and the answer is right if that fact is true",
    ),
    (
        "because All servers are equal. Only their timers differ.",
        "tells a reader who chooses this answer why it is right or wrong",
    ),
    ("answer The one whose timer runs out first: not S1 leads", "another answer. A question has two or more"),
    ("because The first server that asks finds all votes free.", "each answer can have its own explanation"),
    ("answered", "the question is decided here. The story fails unless exactly one answer is right"),
    (
        "take The votes of a majority make a leader.",
        "the conclusion to remember. It is shown after the paragraphs of the stop at which this line stands, or else at the next \
         stop without an open question. Before the first paragraph or after `goal`, it belongs to the end of the story",
    ),
];

/// The lines of a goal, in their order.
const GOAL: [(&str, &str); 10] = [
    ("goal Keep the cluster without a leader for five seconds.", "the reader's task"),
    ("reach no leader for 5 s", "the facts to reach, and how long they must stay true"),
    ("reach 3 servers are down", "a further `reach` line must hold at the same moment as the line before it"),
    (
        "then a leader was elected",
        "what must be reached afterwards, written like `reach`. The lines before it need not hold any longer, \
         and only later events count. You can write several",
    ),
    (
        "allow crash 3, heal",
        "the actions that the reader may use, and how often. An action without a number is unlimited. `links` stands for \
         changes of a link's quality, and `anything` for every action that the line does not name",
    ),
    ("within 30 s", "the simulated time that the reader has; 60 s by default"),
    (
        "hint Two servers are no majority of five.",
        "a hint for the reader. You can write several, with the weakest first",
    ),
    (
        "solution",
        "the lines after this one must reach the goal with the allowed actions, or the story fails. \
         In the link for homework, `solution withheld` stands in their place",
    ),
    (
        "crash S1 S2 S3",
        "an action of the solution. The reader's target, called par, is the number of limited actions that the solution uses",
    ),
    ("wait 5 s", "if the facts must stay true for some time, the solution must wait that long too"),
];

/// The lines of a story with two runs, in their order.
const TWO_RUNS: [(&str, &str); 5] = [
    ("without one-vote-a-term", "in the head: this rule is off in the first run"),
    ("checkpoint", "the lines before this one belong to both runs. It must come before a goal"),
    (
        "expect two leaders",
        "the lines after `checkpoint` belong to the first run, which may have questions and a goal",
    ),
    (
        "again with one-vote-a-term",
        "starts the second run, with this rule on from the beginning. It repeats the lines before `checkpoint`, without their narration and questions",
    ),
    (
        "expect not two leaders",
        "the remaining lines belong to the second run, which has its own narration and `take`. It must not violate any property",
    ),
];

/// Lines of other chapters, as they look in a story whose nodes run a protocol.
const WITH_A_PROTOCOL: [(&str, &str); 6] = [
    (
        r#"breaks "only one value is chosen""#,
        "in the head: the story must violate these properties, and no others",
    ),
    (
        r#"ask N1 propose "red""#,
        "the client sends this request to N1. Its value is the rest of the line, written as in JavaScript. In `allow`, it counts as `ask`",
    ),
    ("fire N1 retry", "a timer has the name that the program gives it"),
    (
        "drop the promise from N2 to N1",
        "a message has the name that the program gives it. Those of the client are a `request` and an `answer`",
    ),
    ("partition N1 client | others", "the client is a node too, but it cannot crash"),
    ("tell client fault replication", "the topic `replication` has every step in which a field changes"),
];

/// The lines of a regression test.
const TESTING: [(&str, &str); 4] = [
    (
        r#"check only "only one value is chosen" "no node fails""#,
        "from here on, only a violation of these properties counts. The story fails if the protocol lacks one of them",
    ),
    (
        "try drop the promise from N2 to N1",
        "does the action if it is possible. Otherwise the action is skipped, and the narration says \
         so. That includes a message or a timer that the protocol does not have",
    ),
    ("wait up to 2 steps", "takes up to two steps, but only those that are due now, so no time passes"),
    (
        "settle",
        "time passes until the `eventually` properties have been checked. The story fails if a lasting fault prevents that",
    ),
];

/// Returns the entry of an event, which also shows how to name its node.
fn event_entry(form: &EventForm) -> Entry {
    let example = form.written(None);
    let mut others =
        Vec::from_iter(Some(form.written(Some(form.example_node()))).filter(|other| *other != example));
    let mut means = String::from(form.means);
    match form.about {
        About::Itself(noun) => others.push(format!("that {noun} {}", form.past)),
        About::Object(noun) => means += &format!(". It is about the {noun}"),
        About::Nothing => {}
    }
    if !others.is_empty() {
        means += &format!("; also `{}`", others.join("` and `"));
    }
    Entry { example, means }
}

/// Returns the reference manual of the scenario language: its chapters, in the order in which a scenario uses
/// them. Most entries come from the parser's tables, in which each form of line has an example and its
/// meaning.
pub fn language() -> Vec<Chapter> {
    let entry = |example: &str, means: &str| Entry { example: example.to_string(), means: means.to_string() };
    let chapter = |title, written, about, entries| Chapter { title, about, written, entries };
    // Turns a table of examples and their meanings into entries.
    let entries_of =
        |entries: &[(&str, &str)]| entries.iter().map(|(example, means)| entry(example, means)).collect();
    let facts = FIXED.iter().map(|(example, means, _)| entry(example, means));
    // The faults that take no argument or only a node. The meaning of each is the sentence that reports it
    // for S1.
    let simple_faults = faults().map(|(word, fault)| {
        let means = format!("a fault, which the story reports as “{}”", fault.describe(&|_| "S1".into()));
        Entry { example: if fault.node().is_some() { format!("{word} S1") } else { word.into() }, means }
    });
    alloc::vec![
        chapter(
            "The head",
            EntryKind::Lines,
            "The head is the first lines of a story. It describes the cluster at the start. Only the title is required. \
             Here and below, “also” introduces other words that you can write in the same place.",
            entries_of(&head_examples()),
        ),
        chapter(
            "Bandwidth and sites",
            EntryKind::Lines,
            "These lines of the head set the cost model. Without them, the size of a message or a write and the distance between nodes cost no time.",
            entries_of(&cost_examples())
        ),
        chapter(
            "Narration and waiting",
            EntryKind::Lines,
            "These lines tell the story and let time pass. The page stops at each paragraph of \
             narration until the reader goes on.",
            BEATS.iter().map(|syntax| entry(syntax.example, syntax.means)).collect(),
        ),
        chapter(
            "The subject of a paragraph",
            EntryKind::Lines,
            "`show` names what the next paragraph is about. The picture highlights that, and dims the rest. Separate \
             several things with commas. Without `show`, the picture highlights the nodes that the paragraph mentions \
             by a numbered name, such as S1. \
             A blank line does not end a paragraph, but a `show` line does. If nothing happens between two paragraphs, they are \
             one stop with the same highlights: write `wait 1 ms` between them.",
            SHOW.iter().map(|syntax| entry(syntax.example, syntax.means)).collect(),
        ),
        chapter(
            "The pictures of a subject",
            EntryKind::Names,
            "Not every picture draws every subject of `show`. A story's screen has more room than a figure or a cluster \
             beside a column of text, so its pictures draw more.",
            SUBJECT_KINDS.into_iter().map(|kind| entry(kind.example, &describe_pictures(kind))).collect(),
        ),
        chapter(
            "Facts",
            EntryKind::Facts,
            "A fact is true or false at each moment of the run. `until` waits for a fact, and `expect` asserts one. Answers and goals \
             use facts too. Write `not` before a fact to negate it, and `and` between facts to require them all.",
            facts.chain(FACTS.iter().map(|syntax| entry(syntax.example, syntax.means))).collect(),
        ),
        chapter(
            "Events",
            EntryKind::Facts,
            "An event is a fact that becomes true when something happens, and then stays true. In a goal, it counts from the \
             task's beginning, or from the moment at which the lines before its `then` were reached. Elsewhere it counts from \
             the last narration. `no vote was refused` denies an event. To say how often, add `once`, `twice` or `3 times`, \
             which are exact, or `at least twice`. In place of `an entry` you can write `a write`, which is a command other \
             than a get. You can also name an index, as in `entry 3 was overwritten`. After `then`, `that entry`, \
             `that candidate`, `that request` and `that task` are one that an event on an earlier line was about.",
            EVENTS.iter().map(event_entry).collect(),
        ),
        chapter(
            "Actions",
            EntryKind::Lines,
            "An action does something to the cluster. Most faults of a node accept several nodes, as in `crash S1 S2` and `fire S1 S2 election`.",
            simple_faults
                .chain(STATEMENTS.iter().map(|syntax| entry(syntax.example, syntax.means)))
                .collect(),
        ),
        chapter(
            "Questions",
            EntryKind::Lines,
            "A question asks the reader to predict what will happen. The run then decides which answer is right.",
            entries_of(&QUESTION)
        ),
        chapter(
            "A goal",
            EntryKind::Lines,
            "A story may end with a task. The reader takes over the run from there, and the page checks whether the goal is reached.",
            entries_of(&GOAL)
        ),
        chapter(
            "Without a rule, and with it",
            EntryKind::Lines,
            "A story can show the same situation twice: first without a rule, and then with it. The story passes only if both runs pass.",
            entries_of(&TWO_RUNS)
        ),
        chapter(
            "A protocol",
            EntryKind::Lines,
            "The nodes can run a protocol in JavaScript. They are called `N1`, `N2` and so on, unless `cluster(…)` gives them \
             other names. The node `client` sends them requests. The lines below belong to the head. If a story from a link \
             contains or changes a program, the page asks the reader before it runs the story.",
            PROGRAM.iter().map(|syntax| entry(syntax.example, syntax.means)).collect(),
        ),
        chapter(
            "Lines about a protocol",
            EntryKind::Lines,
            "All faults, questions and goals work as above. The examples below use `protocol paxos`.",
            entries_of(&WITH_A_PROTOCOL)
        ),
        chapter(
            "Facts about a protocol",
            EntryKind::Facts,
            "A story about a protocol uses these facts in place of those above. The client's requests \
             are called `r1`, `r2` and so on, in the order in which it makes them.",
            PROTOCOL_FACTS.iter().map(|syntax| entry(syntax.example, syntax.means)).collect(),
        ),
        chapter(
            "Regression tests of a protocol",
            EntryKind::Lines,
            "A search saves a counterexample as a story with `protocol given` and the lines below. The story fails while the bug is there, and passes \
             after the fix. It repeats only one run, so a mere change of timing can also make it pass. Search again after a fix.",
            entries_of(&TESTING)
        ),
        chapter(
            "Example protocols",
            EntryKind::Names,
            "You can write these names after `protocol`.",
            EXAMPLES.iter().map(|example| entry(example.name, "")).collect(),
        ),
        chapter(
            "Topics",
            EntryKind::Names,
            "You can write these topics after `tell`.",
            Topic::ALL.iter().map(|topic| entry(topic.name(), topic.about())).collect(),
        ),
        chapter(
            "Messages",
            EntryKind::Names,
            "Facts and actions about messages in flight use these names. A redirect to the leader is an `answer` \
             too, so write `the answer from leader to C1` for the result of an operation.",
            kinds().into_iter().map(|kind| entry(kind, "")).collect(),
        ),
        chapter(
            "Notes",
            EntryKind::Names,
            "A note is a node's reason for a decision. You can write these names after `noted`.",
            notes::all_named().map(|note| entry(&notes::name(note), note.why())).collect(),
        ),
        chapter(
            "Properties",
            EntryKind::Names,
            "You can name a property in `breaks` and in `is broken`. A story checks a liveness \
             property only if its head names that property in a `judge` line.",
            properties().map(|property| entry(property.name(), property.sentence())).collect(),
        ),
        chapter(
            "Rules",
            EntryKind::Names,
            "You can switch a rule off with `without` in the head, or with `rule` during the run.",
            AnyRule::all().map(|rule| entry(rule.name(), rule.about().meaning)).collect(),
        ),
    ]
}

/// Says which pictures draw a kind of subject.
fn describe_pictures(kind: SubjectKind) -> String {
    let list = |pictures: &[&str]| format!("`{}`", pictures.join("`, `"));
    let is_only_on_screen =
        |picture: &&str| kind.is_on_screen_of(picture) && !kind.pictures.contains(picture);
    let only_on_screen: Vec<&str> = PICTURES.into_iter().filter(is_only_on_screen).collect();

    let always = format!("{}: {}", kind.what, list(kind.pictures));
    if only_on_screen.is_empty() {
        return always;
    }
    format!("{always}. On a story's screen, also {}", list(&only_on_screen))
}
