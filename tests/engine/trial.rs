//! The trial of a task before it is handed out.

use splitbrain::scenario::{Budget, Failure, GoalChecker, GoalState, Scenario, Trial};

const START: &str = "title T\nservers 3\nfire S1 election\nuntil S1 leads\n";

fn task(lines: &str) -> String {
    format!("{START}{}\n", lines.replace("; ", "\n"))
}

fn trial(text: &str) -> Result<Trial, Failure> {
    Trial::of(text, &Scenario::parse(text).unwrap())
}

#[test]
fn a_task_that_waiting_solves_plays_but_is_not_handed_out() {
    for lines in [
        "crash S1; goal Elect.; reach a leader; allow fire 1; solution; fire S2 election; until S2 leads",
        "heal; goal Keep it.; reach the same leader for 59 s; allow crash 1; solution; crash S2; wait 59 s",
        "heal; goal Nothing.; reach S1 leads; allow crash 1; solution; crash S2",
    ] {
        let text = task(lines);
        assert!(Scenario::parse(&text).unwrap().run().is_ok());
        let failure = trial(&text).err().unwrap();
        assert!(failure.line == 6 && failure.why.starts_with("waiting alone solves this task"), "{failure}");
    }
}

#[test]
fn a_task_that_waiting_solves_too_late_is_handed_out() {
    let lines = "crash S1; goal Elect.; reach a leader; allow fire 1; within 100 ms; solution; fire S2 election; until S2 leads";
    assert!(trial(&task(lines)).unwrap().needless.is_empty());
}

#[test]
fn a_task_with_an_ignored_line_or_without_a_solution_is_not_handed_out() {
    for (lines, line, why) in [
        ("allow heal; allow crash 1; solution; crash S1", 7, "`allow` on line 8 replaces it"),
        ("allow crash 1; within 1 s; within 9 s; solution; crash S1", 8, "`within` on line 9 replaces it"),
        ("allow crash 1; solution withheld", 5, "nothing proves the task"),
    ] {
        let failure = trial(&task(&format!("goal Crash.; reach S1 crashed; {lines}"))).err().unwrap();
        assert!(failure.line == line && failure.why.contains(why), "{failure}");
    }
}

#[test]
fn each_needless_action_comes_with_a_run_that_solves_the_task_without_it() {
    let goal = "goal No leader.; reach no leader for 2 s; allow anything 9; solution";
    for (solution, needless) in [
        ("crash S1 S2; wait 2 s", &[][..]),
        ("crash S1 S2 S3; wait 2 s", &[(9, "S2 crashed"), (9, "S3 crashed")]),
        ("crash S1; cut S2 <-> S3; cut C1 <-> S2; wait 2 s", &[(11, "C1")]),
        ("put C1 x 1; until log of S1 is 1; crash S1 S2; wait 2 s", &[(9, "C1")]),
        // What follows the goal is no part of the solution.
        ("crash S1 S2; wait 3 s; restart S1", &[]),
    ] {
        let text = task(&format!("{goal}; {solution}"));
        let scenario = Scenario::parse(&text).unwrap();
        let par: u32 = scenario.run().unwrap().solution.unwrap().status.spent.iter().sum();
        let found = trial(&text).unwrap().needless;
        assert_eq!(found.len(), needless.len(), "{solution}");
        for (found, (line, words)) in found.iter().zip(needless) {
            assert!(found.line == *line && found.action.contains(words), "{solution}: {}", found.action);
            let judged = GoalChecker::new(&scenario).unwrap().check(&found.run);
            assert_eq!((judged.state, judged.spent), (GoalState::Solved, vec![par - 1]), "{solution}");
        }
    }
}

#[test]
fn a_long_solution_is_tried_only_as_far_as_the_budget_goes() {
    let puts = "put C1 x 1; until not C1 waits; ".repeat(40);
    let text =
        task(&format!("goal Write.; reach commit of S1 is 40; allow put; within 10 s; solution; {puts}"));
    let scenario = Scenario { budget: Budget::of(5_000), ..Scenario::parse(&text).unwrap() };
    let trial = Trial::of(&text, &scenario).unwrap();
    assert!(trial.needless.is_empty() && (1..40).contains(&trial.untried), "{}", trial.untried);
}
