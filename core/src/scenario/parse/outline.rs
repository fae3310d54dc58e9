//! Reads a story by the first words of its lines, without checking the rest of them.

use super::program::{StoryLine, lines_until_error};
use super::second_run::split_runs;
use super::tokens::split;
use crate::scenario::{LineKind, Outline};
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

const WORDS_PER_MINUTE: usize = 160;
const SECONDS_PER_QUESTION: usize = 25;
const SECONDS_PER_TASK: usize = 60;
const SECONDS_PER_SOLUTION_LINE: usize = 10;

pub(in crate::scenario) fn outline(text: &str) -> Outline {
    let (lines, _) = lines_until_error(text);
    let mut outline =
        Outline { paragraphs: paragraphs(&lines), minutes: minutes(&lines), ..Outline::default() };
    for line in &lines {
        match split(line.text) {
            ("title", title) => outline.title = title.into(),
            ("paper", paper) => outline.paper = paper.into(),
            ("question", _) => outline.questions += 1,
            ("take", takeaway) => outline.takeaways.push(takeaway.into()),
            ("goal", task) => outline.task = Some(task.into()),
            ("again", with_rule) => outline.second_run = Some(split(with_rule).1.into()),
            ("submit", _) => outline.has_job = true,
            _ => {}
        }
    }
    Outline { has_solution: !solution(&lines).is_empty(), ..outline }
}

fn paragraphs(lines: &[StoryLine<'_>]) -> Vec<String> {
    // These lines are not played, so they do not end a paragraph.
    let played =
        lines.iter().map(|line| split(line.text)).filter(|(word, _)| !["take", "checkpoint"].contains(word));
    let played: Vec<(&str, &str)> = played.collect();

    let groups = played.split(|(word, _)| *word != ">").filter(|group| !group.is_empty());
    groups.map(|group| group.iter().map(|(_, text)| *text).collect::<Vec<_>>().join(" ")).collect()
}

/// Returns the lines of the solution. A stored story can have them after `solution withheld` too.
fn solution<'a>(lines: &[StoryLine<'a>]) -> Vec<&'a str> {
    let (first_run, _) = split_runs(lines);
    let texts = first_run.iter().map(|line| line.text);
    let after_mark = texts.skip_while(|text| split(text).0 != "solution").skip(1);
    after_mark.filter(|text| split(text).0 != "take").collect()
}

fn minutes(lines: &[StoryLine<'_>]) -> u32 {
    let (first_run, _) = split_runs(lines);
    let mut words = 0;
    let mut seconds = solution(lines).len() * SECONDS_PER_SOLUTION_LINE;
    for line in first_run {
        seconds += match split(line.text).0 {
            "question" => SECONDS_PER_QUESTION,
            "goal" => SECONDS_PER_TASK,
            ">" | "answer" => 0,
            _ => continue,
        };
        words += line.text.split_whitespace().count();
    }

    seconds += words * 60 / WORDS_PER_MINUTE;
    ((seconds + 30) / 60).max(1) as u32
}

pub(in crate::scenario) fn line_kinds(text: &str) -> Vec<LineKind> {
    let mut kinds = vec![LineKind::Comment; text.split('\n').count()];
    let (lines, error) = lines_until_error(text);
    for line in lines {
        let index = line.number as usize - 1;
        kinds[index..index + line.written.lines().count()].fill(LineKind::Block);
        kinds[index] = match split(line.text).0 {
            ">" | "question" | "answer" | "because" | "take" | "goal" | "hint" => LineKind::Prose,
            "until" | "expect" | "reach" | "then" => LineKind::Facts,
            _ => LineKind::Instruction,
        };
    }

    if let Some(error) = error {
        let index = error.line as usize - 1;
        kinds[index..].fill(LineKind::Block);
        kinds[index] = LineKind::Instruction;
    }
    kinds
}

pub(in crate::scenario) fn first_run(text: &str) -> String {
    let (lines, _) = lines_until_error(text);
    let (first, [again, ..]) = split_runs(&lines) else { return text.into() };
    let checkpoint = first.iter().find(|line| line.text == "checkpoint").map(|line| line.number);

    let numbered = (1..again.number).zip(text.split_inclusive('\n'));
    let kept: String =
        numbered.filter(|(number, _)| Some(*number) != checkpoint).map(|(_, line)| line).collect();
    format!("{}\n", kept.trim_end())
}
