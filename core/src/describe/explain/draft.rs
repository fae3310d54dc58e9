//! An explanation while it is written, with the queries about its step that all nodes share.

use super::explanation::{
    Check, CheckCode, Explanation, Field, InSummary, Outcome, Reaction, ReactionCode, Value,
};
use crate::base::join_with_and;
use crate::base::rules::Rule;
use crate::cluster::description::describe_step;
use crate::cluster::nodes::phrases::{Topic, upper};
use crate::cluster::nodes::{AnyNode, AnyNodeConfig, Message, Note, Timer};
use crate::cluster::{Monitor, Roster};
use crate::node::{Effect, Node as _, NodeId};
use crate::protocols::kv::Command;
use crate::protocols::mapreduce::{self, FileRequest};
use crate::protocols::raft::Log;
use crate::sim::{Action, Cause, Fault, FlightAction, Step};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// What a failed check means for the rest of its step.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OnFailure {
    Stops,
    /// The node goes on, but in another way.
    Decides,
    /// A no is as usual as a yes.
    GoesOn,
}

/// A check whose outcome is not known yet.
pub(super) struct Question {
    check: Check,
    has_failed: bool,
    failing_notes: Vec<Note>,
    rules: Vec<&'static str>,
    on_failure: OnFailure,
}

impl Question {
    /// `facts` states the values. It must be true whatever the outcome is.
    pub(super) fn new(code: CheckCode, question: impl Into<String>, facts: String) -> Question {
        let check = Check {
            code,
            question: question.into(),
            outcome: Outcome::Passed,
            is_decisive: false,
            values: Vec::new(),
            facts,
            rule: None,
            section: code.section(),
        };
        let on_failure = OnFailure::Stops;
        Question { check, has_failed: false, failing_notes: Vec::new(), rules: Vec::new(), on_failure }
    }

    pub(super) fn value(mut self, name: &'static str, value: impl Into<Value>) -> Question {
        self.check.values.push(Field::new(name, value));
        self
    }

    /// The check is skipped while this rule is off.
    pub(super) fn rule(mut self, rule: impl Rule) -> Question {
        self.rules.push(rule.name());
        self
    }

    pub(super) fn fails_with(mut self, note: impl Into<Note>) -> Question {
        self.failing_notes.push(note.into());
        self
    }

    /// `is_seen` must come from what the node did, not from the values.
    pub(super) fn fails_if(mut self, is_seen: bool) -> Question {
        self.has_failed |= is_seen;
        self
    }

    /// After a failure the node goes on in another way.
    pub(super) fn branches(self) -> Question {
        Question { on_failure: OnFailure::Decides, ..self }
    }

    /// A failure is nothing to point out.
    pub(super) fn optional(self) -> Question {
        Question { on_failure: OnFailure::GoesOn, ..self }
    }
}

pub(super) struct Draft<'a> {
    pub(super) step: &'a Step<AnyNode>,
    pub(super) roster: Roster,
    /// The longest log that any server has applied, which has the entries of every snapshot.
    pub(super) applied: &'a Log<Command>,
    rules_off: Vec<&'static str>,
    input: Option<Input>,
    checks: Vec<Check>,
    reactions: Vec<Reaction>,
    /// The notes that a check has told already.
    described_notes: Vec<Note>,
    /// True once the node has given up its input.
    is_stopped: bool,
}

struct Input {
    /// The title without its subject.
    event: String,
    /// What the node would ignore: `the reply`.
    noun: &'static str,
    fields: Vec<Field>,
    section: &'static str,
}

/// Queries about the step.
impl<'a> Draft<'a> {
    pub(super) fn name(&self, node: NodeId) -> String {
        self.roster.name_in_sentence(node)
    }

    /// Joins the names of nodes: `S1, S2 and S3`.
    pub(super) fn names(&self, nodes: impl IntoIterator<Item = NodeId>) -> String {
        let names: Vec<String> = nodes.into_iter().map(|node| self.name(node)).collect();
        join_with_and(&names)
    }

    pub(super) fn own_name(&self) -> String {
        self.step.node().map(|node| self.name(node)).unwrap_or_default()
    }

    pub(super) fn has_note(&self, note: impl Into<Note>) -> bool {
        let note = note.into();
        self.step.notes().any(|given| *given == note)
    }

    pub(super) fn is_off(&self, rule: impl Rule) -> bool {
        self.rules_off.contains(&rule.name())
    }

    /// Returns the messages that the node sends, with their addressees.
    pub(super) fn sent(&self) -> impl Iterator<Item = (NodeId, &'a Message)> + use<'a> {
        self.step.effects.iter().filter_map(|effect| match effect {
            Effect::Send { to, body } => Some((*to, body)),
            _ => None,
        })
    }

    /// Returns what the node last does with a timer: true if it sets it, and false if it stops it.
    pub(super) fn sets_timer(&self, timer: Timer) -> Option<bool> {
        self.step.effects.iter().rev().find_map(|effect| match *effect {
            Effect::SetTimer { which, .. } if which == timer => Some(true),
            Effect::CancelTimer(which) if which == timer => Some(false),
            _ => None,
        })
    }

    pub(super) fn writes(&self) -> bool {
        self.step.effects.iter().any(|effect| matches!(effect, Effect::Write(_)))
    }
}

/// Writing the explanation.
impl<'a> Draft<'a> {
    pub(super) fn new(
        step: &'a Step<AnyNode>,
        monitor: &'a Monitor,
        config: Option<&AnyNodeConfig>,
    ) -> Draft<'a> {
        Draft {
            step,
            roster: monitor.roster(),
            applied: monitor.applied_log(),
            rules_off: config.map(AnyNodeConfig::rules_off).unwrap_or_default(),
            input: None,
            checks: Vec::new(),
            reactions: Vec::new(),
            described_notes: Vec::new(),
            is_stopped: false,
        }
    }

    /// Names the input. `event` follows the node's name in the title, and `noun` is what the node would ignore.
    pub(super) fn begin(
        &mut self,
        event: String,
        noun: &'static str,
        fields: Vec<Field>,
        section: &'static str,
    ) {
        self.input = Some(Input { event, noun, fields, section });
    }

    /// Adds the node's next check.
    pub(super) fn check(&mut self, question: Question) {
        let Question { mut check, has_failed, failing_notes, rules, on_failure } = question;
        let note = failing_notes.into_iter().find(|&note| self.has_note(note));
        let rule_off = rules.into_iter().find(|rule| self.rules_off.contains(rule));

        if self.is_stopped {
            check.outcome = Outcome::NotReached;
            check.values.clear();
        } else if has_failed || note.is_some() {
            check.outcome = Outcome::Failed;
            check.is_decisive = on_failure != OnFailure::GoesOn;
            self.is_stopped = on_failure == OnFailure::Stops;
            self.described_notes.extend(note);
        } else if rule_off.is_some() {
            check.outcome = Outcome::Skipped;
            check.rule = rule_off;
        }
        self.checks.push(check);
    }

    /// Shows these rules as skipped if they are off. They apply at this point, but are no checks.
    pub(super) fn rules<R: Rule>(&mut self, rules: &[R]) {
        for &rule in rules {
            if self.is_off(rule) && !self.is_stopped {
                let mut question =
                    Question::new(CheckCode::Rule, rule.about().meaning, String::new()).rule(rule);
                question.check.section = rule.about().citation;
                self.check(question);
            }
        }
    }

    /// Ends the checks here if the node has left this note, which then gives the reason.
    pub(super) fn stop_at(&mut self, note: impl Into<Note>) {
        self.is_stopped |= self.has_note(note);
    }

    pub(super) fn stop(&mut self) {
        self.is_stopped = true;
    }

    /// Begins the checks of what the node does after it has handled its input, such as applying entries.
    pub(super) fn resume(&mut self) {
        self.is_stopped = false;
    }

    pub(super) fn describe_note(&mut self, note: impl Into<Note>) {
        self.described_notes.push(note.into());
    }

    pub(super) fn react(&mut self, code: ReactionCode, text: impl Into<String>) {
        self.reactions.push(Reaction { code, text: text.into() });
    }

    pub(super) fn finish(mut self) -> Explanation {
        let description = describe_step(self.step, self.roster);
        if let Some(Input { noun, .. }) = self.input
            && self.reactions.is_empty()
        {
            let has_failed = self.checks.iter().any(|check| check.outcome == Outcome::Failed);
            if self.step.notes().next().is_some() {
                self.react(ReactionCode::Ignore, format!("ignores {noun}"));
            } else if has_failed && self.step.change.is_none() {
                self.react(ReactionCode::Ignore, "has nothing to do");
            }
        }

        let name = upper(&self.own_name());
        let summary = self.summary(&name).unwrap_or(description.text);
        let (title, fields, section) = match self.input {
            Some(Input { event, fields, section, .. }) => (format!("{name}{event}"), fields, Some(section)),
            None => (summary.clone(), Vec::new(), description.section),
        };

        let mut notes = description.notes;
        notes.retain(|note| !self.described_notes.iter().any(|described| described.why() == note));
        notes.dedup();
        Explanation {
            step: self.step.number,
            at: self.step.at,
            node: self.step.node(),
            title,
            summary,
            fields,
            checks: self.checks,
            reactions: self.reactions,
            notes,
            section,
            is_routine: is_routine(self.step, description.topic),
        }
    }

    /// Joins the main reactions into a sentence; none if the step's usual sentence must do.
    fn summary(&self, name: &str) -> Option<String> {
        self.input.as_ref()?;
        let of_kinds = |kinds: &[InSummary]| -> Vec<String> {
            let chosen = self.reactions.iter().filter(|reaction| kinds.contains(&reaction.code.in_summary()));
            chosen.map(|reaction| reaction.text.clone()).collect()
        };
        let mut chosen = of_kinds(&[InSummary::Always]);
        let with_details = of_kinds(&[InSummary::Always, InSummary::IfRoom]);
        if with_details.len() <= 2 || chosen.is_empty() {
            chosen = with_details;
        }
        // A clause can end in a list of names, so a comma comes before the last one.
        match chosen.split_last()? {
            (only, []) => Some(format!("{name} {only}.")),
            (last, others) => Some(format!("{name} {}, and {last}.", others.join(", "))),
        }
    }
}

fn moves_pieces(message: &mapreduce::Message) -> bool {
    use mapreduce::Message::{File, FileReply, Replicas, Reported};
    matches!(
        message,
        FileReply { .. } | Reported { .. } | Replicas(_) | File { request: FileRequest::Append { .. }, .. }
    )
}

fn is_routine(step: &Step<AnyNode>, topic: Topic) -> bool {
    match &step.cause {
        Cause::Durable { .. } | Cause::Start { .. } | Cause::Configured { .. } => true,
        Cause::Timeout { timer, .. } if AnyNode::waits_for_writes(*timer) => topic == Topic::Quiet,
        Cause::Action(Action::Fault(fault)) => matches!(
            fault,
            Fault::Fire { .. } | Fault::DeliverAll { .. } | Fault::Flight { fate: FlightAction::Deliver, .. }
        ),
        Cause::Action(_) | Cause::Missed { .. } => false,
        // A task moves dozens of pieces of files, and each changes a count.
        Cause::Arrival { body: Message::MapReduce(message), .. } if moves_pieces(message) => {
            topic == Topic::Quiet
        }
        Cause::Timeout { .. } | Cause::Arrival { .. } => step.change.is_none() && topic == Topic::Quiet,
    }
}
