//! Tests of the course: it names every scenario, and covers every section that a rule cites. Each question
//! has one right answer by the run.

use crate::stories::{is_demonstration, is_only_for_a_rule};
use splitbrain::cluster::Monitor;
use splitbrain::cluster::examples::EXAMPLES;
use splitbrain::cluster::rules::AnyRule;
use splitbrain::scenario::{Directive, Scenario, Transcript};
use splitbrain::sim::timeline::Timeline;
use splitbrain_tests::stories::parse;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// A scenario, as the course names it.
struct Listed {
    name: String,
    /// Whether it is in a chapter.
    lesson: bool,
    scenario: Scenario,
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/scenarios")
}

/// Every scenario that `course.txt` names, in order.
fn course() -> Vec<Listed> {
    let text = fs::read_to_string(folder().join("course.txt")).expect("there is a course");
    let (mut found, mut lesson) = (Vec::new(), false);
    for line in text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        match line.split_once(' ').map_or(line, |(word, _)| word) {
            "chapter" => lesson = true,
            "system" | "about" => {}
            "stories" => lesson = false,
            name => {
                let text = fs::read_to_string(folder().join(name).with_extension("txt"));
                let text = text.unwrap_or_else(|error| panic!("{name}: {error}"));
                let scenario = parse(&text).unwrap_or_else(|error| panic!("{name}, {error}"));
                found.push(Listed { name: name.into(), lesson, scenario });
            }
        }
    }
    found
}

fn run(listed: &Listed) -> Transcript {
    listed.scenario.run().unwrap_or_else(|failure| panic!("{}, {failure}", listed.name))
}

#[test]
fn the_course_names_every_scenario_once() {
    let named: Vec<String> = course().into_iter().map(|listed| listed.name).collect();
    let mut there = BTreeSet::new();
    for room in
        fs::read_dir(folder()).expect("there are scenarios").flatten().filter(|room| room.path().is_dir())
    {
        for file in fs::read_dir(room.path()).expect("a room is a folder").flatten().map(|file| file.path()) {
            if file.extension().is_some_and(|kind| kind == "txt")
                && !is_only_for_a_rule(&file)
                && !is_demonstration(&file)
            {
                let part =
                    |part: Option<&std::ffi::OsStr>| part.unwrap_or_default().to_string_lossy().into_owned();
                there.insert(format!("{}/{}", part(room.path().file_name()), part(file.file_stem())));
            }
        }
    }
    assert_eq!(named.iter().cloned().collect::<BTreeSet<_>>(), there);
    assert_eq!(named.len(), there.len(), "a scenario is named twice");
}

#[test]
fn every_section_that_a_rule_cites_is_covered() {
    let course = course();
    let covered: BTreeSet<String> =
        course.iter().flat_map(|listed| sections(&listed.scenario.paper)).collect();
    for rule in AnyRule::all() {
        for section in sections(rule.about().citation) {
            assert!(
                covered.contains(&section),
                "no scenario is about {section}, which {} cites",
                rule.name()
            );
        }
    }
}

/// The sections and figures in a citation, each with its paper: `Raft §5.3` and `Raft Figure 2` for
/// `§5.3, Figure 2`.
fn sections(citation: &str) -> Vec<String> {
    let (mut paper, mut found) = ("Raft", Vec::new());
    for part in citation.split(", ") {
        // `lab 1` is not a section of a paper.
        let Some(at) = part.find('§').or_else(|| part.find("Figure")) else { continue };
        if at > 0 {
            paper = part[..at].trim_end();
        }
        found.push(format!("{paper} {}", &part[at..]));
    }
    found
}

/// The page shows the texts as they are.
#[test]
fn no_text_has_markup() {
    for Listed { name, .. } in course() {
        let text =
            fs::read_to_string(folder().join(&name).with_extension("txt")).expect("it was read before");
        let told = |line: &&str| {
            [">", "question", "answer", "because", "take", "goal", "hint"]
                .iter()
                .any(|word| line.starts_with(word))
        };
        for line in text.lines().filter(told) {
            assert!(!line.contains(['*', '_', '`']), "{name}: {line}");
        }
    }
}

#[test]
fn a_lesson_asks_and_leaves_a_sentence_and_a_challenge_has_hints() {
    let mut lessons = 0;
    for Listed { name, scenario, .. } in course().into_iter().filter(|listed| listed.lesson) {
        let asks = asks_something(&scenario);
        // The example protocols have their own measure: one lesson for each protocol.
        lessons += usize::from(asks && scenario.source.is_none());
        assert!(asks || scenario.goal.is_some(), "{name} neither asks nor has a goal");
        assert!(!asks || scenario.take.is_some(), "{name} has no sentence to take along");
        assert!(scenario.goal.is_none_or(|goal| !goal.hints.is_empty()), "the goal of {name} has no hint");
    }
    assert!(lessons <= 39, "{lessons} lessons are too many");
}

#[test]
fn each_example_protocol_has_one_lesson_with_a_challenge() {
    let lessons = course().into_iter().filter_map(|Listed { name, lesson, scenario }| {
        let example = scenario.source?.example?;
        assert!(lesson && scenario.goal.is_some(), "{name} is no lesson with a challenge");
        assert_eq!(name, format!("protocols/{}", example.name));
        Some(example.name)
    });
    assert_eq!(lessons.collect::<Vec<_>>(), EXAMPLES.iter().map(|example| example.name).collect::<Vec<_>>());
}

fn asks_something(scenario: &Scenario) -> bool {
    scenario.lines.iter().any(|line| matches!(line.directive, Directive::Question(_)))
}

#[test]
fn a_step_of_the_run_decides_each_question_and_the_right_answer_has_no_usual_place() {
    let (mut first, mut all) = (0, 0);
    for listed in course() {
        for answered in run(&listed).questions {
            let text = &answered.question.text;
            assert!(answered.decided > 0, "{}: nothing decides `{text}`", listed.name);
            assert!(answered.decided <= answered.answered.step);
            first += usize::from(answered.right == 0);
            all += 1;
        }
    }
    assert!(first * 2 <= all, "the first answer is right in {first} of {all} questions");
}

/// A person who has the right idea at once must not have to wait until it is possible, for a reason that
/// nobody sees.
#[test]
fn what_a_solution_begins_with_is_possible_when_the_task_begins() {
    let mut checked = 0;
    for listed in course() {
        let telling = run(&listed);
        let Some(played) = &telling.solution else { continue };
        let (begin, given) = (telling.end(), telling.timeline.saved_run());
        let first = &played.timeline.saved_run().acts[given.acts.len()];
        if first.at != begin.at {
            continue;
        }
        checked += 1;
        let mut timeline: Timeline<Monitor> = Timeline::from_saved_run(given).expect("it opens");
        timeline.seek(begin, &mut || true);
        if let Err(why) = timeline.act(first.act.clone()) {
            panic!("{}: {why}", listed.name);
        }
    }
    assert!(checked >= 30, "only {checked} solutions begin at once");
}

#[test]
fn each_solution_is_told_action_by_action() {
    for listed in course() {
        let telling = run(&listed);
        let Some(played) = &telling.solution else { continue };
        let events = played.describe_actions(telling.timeline.now().step).expect("it is replayed");
        assert!(events.len() as u32 >= played.status.spent.iter().sum(), "{}: {events:?}", listed.name);
        // This solution goes on after its goal, with a restart that the task does not allow.
        assert!(listed.name != "raft/no-noop" || events.len() == 1, "{events:?}");
        for event in &events {
            // The name of a protocol's message keeps its case.
            let begins_with_name = listed.scenario.source.is_some() && event.starts_with('“');
            let is_sentence =
                (event.starts_with(char::is_uppercase) || begins_with_name) && event.ends_with(['.', '”']);
            assert!(is_sentence, "{}: {event}", listed.name);
        }
    }
}
