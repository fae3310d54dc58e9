//! Our tasks check what their sentences ask, and solutions to their released versions keep their verdicts.

use crate::stories::scenarios;
use splitbrain::base::with_commas;
use splitbrain::scenario::{GoalChecker, GoalState, Homework, Trial};
use splitbrain::sim::timeline::SavedPosition;
use splitbrain_tests::stories::parse;
use std::fs;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

fn read(path: &str) -> String {
    fs::read_to_string(format!("{ROOT}/{path}")).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Returns the name and the text of each story that has a task.
fn tasks() -> Vec<(String, String)> {
    let named = scenarios().into_iter().map(|path| {
        let folder = path.parent().unwrap().file_name().unwrap().display();
        (format!("{folder}/{}", path.file_stem().unwrap().display()), fs::read_to_string(&path).unwrap())
    });
    named.filter(|(_, text)| Homework::handout(text).is_ok()).collect()
}

/// Plays `lines` from where the task of a story begins, waits until its time is over, and returns the verdict.
fn attempt(story: &str, lines: &str) -> Result<(GoalState, String), String> {
    let scenario = parse(story).map_err(|error| error.to_string())?;
    let goal = scenario.goal.as_ref().unwrap();
    let handout = Homework::handout(story).unwrap();
    let (beginning, _) = handout.split_once("\ngoal ").unwrap();
    let played =
        parse(&format!("{beginning}\n> The task begins.\n{lines}")).map_err(|error| error.to_string())?;
    let mut run = played.run().map_err(|failure| failure.to_string())?.timeline.saved_run();

    run.saved = SavedPosition { at: run.saved.at + goal.within, step: u64::MAX };
    let status = GoalChecker::new(&scenario).unwrap().check(&run);
    Ok((status.state, status.why))
}

/// Checks the attempts in a file, and returns the number of right runs and of near misses for each story.
fn check_attempts(file: &str, story_of: impl Fn(&str) -> String) -> Vec<(String, [usize; 2])> {
    let mut failures = String::new();
    let mut counts = Vec::new();
    for section in read(file).split("\n== ").skip(1) {
        let mut attempts = section.split("\n-- ");
        let name = attempts.next().unwrap().trim();
        let mut count = [0, 0];
        for text in attempts {
            let (heading, lines) = text.split_once('\n').unwrap();
            let is_right = heading.starts_with("solved:");
            count[usize::from(!is_right)] += 1;
            match attempt(&story_of(name), lines) {
                Ok((GoalState::Solved, _)) if is_right => {}
                // A near miss must not fail for another reason, such as a forbidden action.
                Ok((GoalState::Failed, why))
                    if !is_right && (why.contains("are over") || why.contains("no longer")) => {}
                other => failures += &format!("{name}, {heading}: {other:?}\n"),
            }
        }
        counts.push((name.into(), count));
    }
    assert!(failures.is_empty(), "\n{failures}");
    counts
}

#[test]
fn other_right_runs_solve_our_tasks_and_near_misses_do_not() {
    let counts =
        check_attempts("tests/engine/tasks/attempts.txt", |name| read(&format!("core/scenarios/{name}.txt")));
    assert!(counts.len() > 15);
    for (name, count) in counts {
        assert!(!count.contains(&0), "{name} needs a right run and a near miss");
    }
}

#[test]
fn the_manuals_task_about_an_overwritten_write_is_judged_by_what_happened() {
    let manual = read("docs/reference/scenarios.md");
    let blocks = manual.split("```text\n").map(|block| block.split("```").next().unwrap());
    let story = blocks.skip(1).find(|block| block.contains("then that entry was overwritten")).unwrap();
    assert!(Trial::of(story, &parse(story).unwrap()).unwrap().needless.is_empty());
    let counts = check_attempts("tests/engine/tasks/overwritten-write.txt", |_| story.into());
    assert!(counts[0].1.iter().all(|&count| count >= 3));
}

#[test]
fn each_of_our_tasks_passes_its_trial() {
    let mut failures = String::new();
    for (name, text) in tasks() {
        match Trial::of(&text, &parse(&text).unwrap()) {
            Ok(trial) => {
                for needless in &trial.needless {
                    failures += &format!("{name}, line {}: not needed: {}\n", needless.line, needless.action);
                }
                assert_eq!(trial.untried, 0, "{name}");
            }
            Err(failure) => failures += &format!("{name}, {failure}\n"),
        }
    }
    assert!(failures.is_empty(), "\n{failures}");
}

#[test]
fn each_released_task_is_todays_or_is_recognised() {
    let released = read("tests/stored/ada85b7a/lesson-tasks.txt");
    let tasks = tasks();
    let mut rows = String::new();
    let mut is_complete = true;
    for section in released.split("\n== ").skip(1) {
        let (name, theirs) = section.split_once('\n').unwrap();
        let (_, ours) = tasks.iter().find(|(known, _)| known == name).expect("the lesson has a task");
        let [old, new] = [theirs, ours].map(|text| Homework::fingerprint(text).unwrap());
        if old == new {
            continue;
        }
        let literal = |hash| with_commas(hash).replace(',', "_");
        rows += &format!("    ({}, {}), // {name}\n", literal(old), literal(new));
        is_complete &= Homework::version_for(ours, Some(theirs)) == theirs;

        // Neither a student's edit nor a teacher's is taken for a release.
        let edited = |text: &str| text.replace("\nallow ", "\nallow flush 7, ");
        assert_eq!(Homework::version_for(ours, Some(&edited(theirs))), ours);
        assert_eq!(Homework::version_for(&edited(ours), Some(theirs)), edited(ours));
    }
    assert!(is_complete, "write these rows into core/src/scenario/released_tasks.rs:\n{rows}");
}
