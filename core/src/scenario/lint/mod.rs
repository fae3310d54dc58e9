//! Warnings about lines that are valid, but unlikely to do what their author wants.
//!
//! They cannot be errors, because released stories must keep running. The parser knows which words and lines
//! it ignores. All else is checked while the story runs, since a name gets its node only then.

mod actions;
mod facts;
mod values;

use super::directive::carried;
use super::parse::{ignored_text, lines_beginning_with};
use super::stage::Stage;
use super::{Beat, Fact, Failure, Goal, Line, Scenario, SecondRun, Statement, Transcript, run};
use crate::cluster::{Kind, Roster};
use crate::node::NodeId;
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use facts::Usage;
use serde::Serialize;

/// A warning for the author of a scenario.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[non_exhaustive]
pub struct Warning {
    /// The line, from 1.
    pub line: u32,
    /// A message that says what the line does and how to correct it.
    pub text: String,
}

/// Runs a story, and collects the warnings about its lines.
///
/// ```
/// use splitbrain::scenario::{Linter, Scenario};
///
/// let text = "title A\nisolate S1\nheal after 5 s";
/// let mut linter = Linter::new(text);
/// linter.run(&Scenario::parse(text)?)?;
/// assert_eq!(linter.warnings()[0].line, 3);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, Default)]
pub struct Linter {
    /// A [`Scenario`] lacks the line numbers of its head, its answers and its `reach`.
    text: String,
    /// The line and the fact of each answer to the open question.
    answers: Vec<(u32, Fact)>,
    /// Both runs of a story play the lines before its checkpoint, and must not report them twice.
    warnings: BTreeSet<Warning>,
}

impl Linter {
    /// Checks a text for words and lines that the parser ignores.
    pub fn new(text: &str) -> Linter {
        Linter { text: text.into(), answers: Vec::new(), warnings: ignored_text(text).into_iter().collect() }
    }

    /// Like [`Scenario::run`], for the scenario that was parsed from the text.
    pub fn run(&mut self, scenario: &Scenario) -> Result<Transcript, Failure> {
        self.check_story(scenario);
        run::run(scenario, Some(self))
    }

    /// Like [`SecondRun::run`].
    pub fn run_second(&mut self, second: &SecondRun) -> Result<Transcript, Failure> {
        self.check_story(&second.scenario);
        second.run_with(Some(self))
    }

    /// Returns the warnings so far, in the order of their lines. After a failed run they may explain the failure.
    pub fn warnings(&self) -> Vec<Warning> {
        self.warnings.iter().cloned().collect()
    }

    /// Checks all that needs no run.
    pub(super) fn check_story(&mut self, scenario: &Scenario) {
        self.warnings.extend(scenario.warnings());

        let roster = scenario.config.roster();
        for (line, selection) in lines_beginning_with("select", &self.text) {
            self.add(line, selection_warning(&selection, roster));
        }
        for (line, followed) in lines_beginning_with("follow", &self.text) {
            self.add(line, follow_warning(&followed, roster));
        }
    }

    /// Checks a line that has just been played, or has just failed.
    pub(super) fn check_line(&mut self, Line { number, beat }: &Line, stage: &Stage) {
        match beat {
            Beat::Until(fact, _) | Beat::Expect(fact) => {
                self.add(*number, facts::warnings(fact, Usage::Assertion, stage));
            }
            Beat::Question(question) => {
                let lines = lines_beginning_with("answer", &self.text).into_iter().map(|(line, _)| line);
                let lines = lines.filter(|line| line > number).chain(core::iter::repeat(*number));
                self.answers = lines.zip(question.choices.iter().map(|choice| choice.fact.clone())).collect();
            }
            Beat::Answered => {
                for (line, fact) in core::mem::take(&mut self.answers) {
                    self.add(line, facts::warnings(&fact, Usage::Possibility, stage));
                }
            }
            Beat::Name(name, _) => self.add(*number, name_warning(name, stage)),
            Beat::Do(statement) => {
                self.add(*number, actions::warning(statement, stage.timeline.subject().roster()));
            }
            _ => {}
        }
    }

    /// Checks the facts of a goal at the end of its solution.
    pub(super) fn check_goal(&mut self, goal: &Goal, stage: &Stage) {
        let line = lines_beginning_with("reach", &self.text).last().map_or(goal.line, |(line, _)| *line);
        for wanted in &goal.reach {
            self.add(line, facts::warnings(&wanted.fact, Usage::Possibility, stage));
        }
    }

    fn add(&mut self, line: u32, texts: impl IntoIterator<Item = String>) {
        self.warnings.extend(texts.into_iter().map(|text| Warning { line, text }));
    }
}

impl Scenario {
    /// Returns the warnings about the actions of the story and of its solution. It runs nothing, so a
    /// [`Linter`] finds more.
    pub fn warnings(&self) -> Vec<Warning> {
        let solution = self.goal.iter().flat_map(|goal| &goal.solution);
        let lines = self.lines.iter().chain(solution);
        let last_job = lines.clone().rfind(|line| matches!(line.beat, Beat::Do(Statement::Submit(_))));

        let mut warnings = Vec::new();
        for Line { number, beat } in lines {
            let text = match beat {
                Beat::Do(statement) => actions::warning(statement, self.config.roster()),
                Beat::Text { .. }
                    if carried(beat).is_none() && last_job.is_none_or(|job| job.number < *number) =>
                {
                    Some("no job reads this text: write it before a `submit` line".into())
                }
                _ => None,
            };
            warnings.extend(text.map(|text| Warning { line: *number, text }));
        }
        warnings
    }
}

/// Warns if a name that was just given hides a node, or means the same node as another name.
fn name_warning(name: &str, stage: &Stage) -> Option<String> {
    let roster = stage.timeline.subject().roster();
    let node = *stage.names.get(name)?;
    let own_name = roster.name(node);
    if roster.named(name).is_some_and(|hidden| hidden != node) {
        return Some(format!("`{name}` means {own_name} from here on: choose a name that no node has"));
    }

    let (other, _) = stage.names.iter().find(|&(other, &named)| other != name && named == node)?;
    Some(format!(
        "`{name}` and `{other}` both mean {own_name}, because `name` takes the first node that fits: use `{other}`, or write the other node's own name"
    ))
}

fn selection_warning(selection: &str, roster: Roster) -> Option<String> {
    let is_message = selection.strip_prefix("message ").is_some_and(is_number);
    (!is_message && kind_named(selection, roster).is_none())
        .then(|| format!("there is no `{selection}` to select: name one node, or write `message 17`"))
}

fn follow_warning(followed: &str, roster: Roster) -> Option<String> {
    // Any text can be a key of a job.
    if roster.workers().next().is_some() {
        return None;
    }
    let is_client = |name| matches!(kind_named(name, roster), Some(Kind::Client | Kind::User));
    match followed.split(' ').collect::<Vec<_>>()[..] {
        [client, number] | [client, number, "life", _] if is_client(client) && is_number(number) => None,
        _ => {
            Some(format!("there is no `{followed}` to follow: name a client and its operation, as in `C1 2`"))
        }
    }
}

/// Returns the kind of the node that the page finds for a name. The page ignores case.
fn kind_named(name: &str, roster: Roster) -> Option<Kind> {
    let mut nodes = (0..roster.len()).map(NodeId);
    roster.kind(nodes.find(|&node| roster.name(node).eq_ignore_ascii_case(name))?)
}

fn is_number(word: &str) -> bool {
    word.parse::<u64>().is_ok()
}
