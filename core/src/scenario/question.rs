//! Questions to the student. Each answer is a fact, so the run says which one is right.
//!
//! A `Stage` is the running scenario: it evaluates facts, and knows the names that the scenario has given to
//! nodes.

use super::Fact;
use super::stage::Stage;
use crate::sim::timeline::RunPosition;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A question to the student.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The text of the question.
    pub text: String,
    /// The answers, of which the run makes one true.
    pub choices: Vec<Choice>,
}

/// A possible answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The text of the answer.
    pub text: String,
    /// The fact that makes it right.
    pub fact: Fact,
    /// The explanation for a student who chooses this answer.
    pub why: Option<String>,
}

/// A question that the run has answered.
#[derive(Clone, Debug)]
pub struct Answered {
    /// The question.
    pub question: Question,
    /// The moment at which it was asked.
    pub asked: RunPosition,
    /// The moment of the line `answered`.
    pub answered: RunPosition,
    /// The index of the right answer among the choices.
    pub right: u32,
    /// The step that decided it: since then the right answer's fact has been true.
    pub decided: u64,
    /// How many paragraphs were told before it was asked.
    pub paragraphs_before: u32,
}

/// A question that is not answered yet. The facts of its answers are evaluated after every step.
#[derive(Clone)]
pub(super) struct OpenQuestion {
    pub(super) question: Question,
    pub(super) asked: Option<RunPosition>,
    paragraphs_before: u32,
    /// For each answer, the step since which it has been true; none while it is false.
    true_since: Vec<Option<u64>>,
}

impl OpenQuestion {
    /// Starts to track a question that is not asked yet. No answer counts as true so far.
    pub(super) fn new(question: &Question) -> OpenQuestion {
        OpenQuestion {
            question: question.clone(),
            asked: None,
            paragraphs_before: 0,
            true_since: question.choices.iter().map(|_| None).collect(),
        }
    }

    /// Marks the question as asked now, and evaluates its answers. Replaces names such as `OLD` in its texts
    /// by the nodes that they mean.
    pub(super) fn ask(&mut self, stage: &Stage, paragraphs_before: u32) {
        self.paragraphs_before = paragraphs_before;
        self.asked = Some(stage.timeline.now());
        self.question.text = stage.replace_names(&self.question.text);
        for choice in &mut self.question.choices {
            choice.text = stage.replace_names(&choice.text);
        }
        self.evaluate_choices(stage);
    }

    /// Evaluates the answers after a step, and updates `true_since`. An answer that uses a name that is not
    /// bound yet counts as false.
    pub(super) fn evaluate_choices(&mut self, stage: &Stage) {
        let now = stage.timeline.now().step;
        for (choice, true_since) in self.question.choices.iter().zip(&mut self.true_since) {
            *true_since = stage.holds(&choice.fact).unwrap_or(false).then(|| true_since.unwrap_or(now));
        }
    }

    /// Returns the question with the answer whose fact is true now. `asked` is the moment at which the
    /// question was asked. Fails unless exactly one answer is true.
    pub(super) fn find_right_answer(&self, asked: RunPosition, stage: &Stage) -> Result<Answered, String> {
        let mut right = Vec::new();
        for (index, choice) in self.question.choices.iter().enumerate() {
            if stage.holds(&choice.fact)? {
                right.push(index);
            }
        }
        let answered = stage.timeline.now();
        match right[..] {
            [right] => {
                let decided = self.true_since[right].unwrap_or(answered.step);
                let mut question = self.question.clone();
                for choice in &mut question.choices {
                    choice.why = choice.why.as_ref().map(|why| stage.replace_names(why));
                }
                let paragraphs_before = self.paragraphs_before;
                Ok(Answered { question, asked, answered, right: right as u32, decided, paragraphs_before })
            }
            _ => {
                let true_answers: Vec<&str> =
                    right.into_iter().map(|index| self.question.choices[index].text.as_str()).collect();
                let true_answers =
                    if true_answers.is_empty() { "none is".into() } else { true_answers.join("; ") };
                let facts =
                    Fact::All(self.question.choices.iter().map(|choice| choice.fact.clone()).collect());
                let state = stage.with_cluster(|cluster| cluster.describe_state(&facts));
                Err(format!("exactly one answer must be true here, and true are: {true_answers}. {state}"))
            }
        }
    }
}
