//! A task as homework: what is handed out, and which runs count. `tests/cli/homework.test.mjs` checks the
//! solutions of the tasks that we ship.

use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::{Config, Monitor};
use splitbrain::scenario::{CheckedSolution, Homework, Linter, Scenario};
use splitbrain::sim::timeline::SavedRun;

const START: &str = "title Nobody leads\nservers 3\nfire S1 election\nuntil S1 leads\n> S1 leads.\n";
const GOAL: &str =
    "goal Keep the cluster without a leader.\nreach no leader for 2 s\nallow crash 2, heal\nwithin 10 s\n";
const SOLUTION: &str = "crash S1 S2\nwait 2 s\n";

fn task() -> String {
    format!("{START}{GOAL}solution\n{SOLUTION}")
}

fn start_of_handout() -> String {
    START.replace("\nservers", &format!("\nrevision {}\nservers", Config::default().revision))
}

/// Returns the run of a student who plays these lines from where the task begins.
fn attempt(lines: &str) -> SavedRun<Monitor> {
    Scenario::parse(&format!("{START}{lines}")).unwrap().run().unwrap().timeline.saved_run()
}

fn check(task: &str, run: &SavedRun<Monitor>, their_task: Option<&str>) -> CheckedSolution {
    let handout = Homework::handout_for(task, run).unwrap();
    Homework::new(&handout, &Scenario::parse(&handout).unwrap()).unwrap().check(run, their_task)
}

#[track_caller]
fn assert_refused(run: &SavedRun<Monitor>, why: &str) {
    let checked = check(&task(), run, None);
    assert!(!checked.is_solved && checked.why.contains(why), "{checked:?}");
}

#[test]
fn the_handout_has_neither_the_solution_nor_comments_and_plays_without_a_warning() {
    let text = format!(
        "# Two crashes do it.\n{START}\n{GOAL}hint Count.\n# See above.\nsolution\n{SOLUTION}take Two.\n"
    );
    let handout = Homework::handout(&text).unwrap();
    assert_eq!(handout, format!("{}{GOAL}hint Count.\nsolution withheld\n", start_of_handout()));
    assert_eq!(Homework::handout(&handout).unwrap(), handout);

    let mut linter = Linter::new(&handout);
    assert!(linter.run(&Scenario::parse(&handout).unwrap()).unwrap().solution.is_none());
    assert_eq!(linter.warnings(), []);
}

#[test]
fn the_handout_keeps_a_text_whatever_its_lines_look_like() {
    let text = "text notes ---\n# kept\n\nsolution\nallow anything\n--- no newline\n";
    let handout = Homework::handout(&format!("{START}{text}{GOAL}solution\n{SOLUTION}")).unwrap();
    assert_eq!(handout, format!("{}{text}{GOAL}solution withheld\n", start_of_handout()));
}

#[test]
fn the_handout_lacks_the_second_run_and_an_earlier_one_with_it_is_the_same_task() {
    for rule in ["one-vote-a-term", "vote-persisted"] {
        let start = START.replace("servers 3", &format!("servers 3\nwithout {rule}"));
        let second = format!("again with {rule}\n> The same moves.\n{SOLUTION}");
        let text = format!("{start}checkpoint\n{GOAL}solution\n{SOLUTION}{second}");
        let handout = Homework::handout(&text).unwrap();
        assert!(handout.ends_with(&format!("> S1 leads.\n{GOAL}solution withheld\n")), "{handout}");

        let run = Scenario::parse(&text).unwrap().run().unwrap().solution.unwrap().timeline.saved_run();
        let earlier = format!("{start}checkpoint\n{GOAL}solution withheld\n{second}");
        assert!(check(&text, &run, Some(&earlier)).is_solved && check(&text, &run, Some(&handout)).is_solved);
    }
}

#[test]
fn lines_after_solution_withheld_are_still_the_solution() {
    let scenario = Scenario::parse(&format!("{START}{GOAL}solution withheld\n{SOLUTION}")).unwrap();
    assert!(scenario.run().unwrap().solution.is_some());
}

#[test]
fn an_author_is_told_the_word_that_would_allow_the_solution() {
    let failure =
        Scenario::parse(&task().replace("crash S1 S2", "pause S1 S2")).unwrap().run().err().unwrap();
    assert!(failure.why.ends_with("In `allow`, that action is `pause`."), "{failure}");
}

#[test]
fn a_readable_load_is_allowed_as_ask_or_as_load() {
    let is_solved = |load: &str, allowed: &str| {
        let goal = format!("goal Crash S1.\nreach S1 crashed\nallow {allowed} 1, crash 1\nwithin 10 s\n");
        let text = format!("{START}{goal}solution\n{load}\ncrash S1\nwait 1 s\n");
        Scenario::parse(&text).unwrap().run().is_ok()
    };
    let words = ["ask", "load", "heal"];
    let readable = r#"ask C1 load {"every":10000,"keys":2,"writes":1000}"#;
    assert_eq!(words.map(|word| is_solved(readable, word)), [true, true, false]);
    let plain = r#"act {"do":"load","client":3,"every":10000,"keys":2,"writes":1000}"#;
    assert_eq!(words.map(|word| is_solved(plain, word)), [false, true, false]);

    assert_eq!([readable, plain].map(|load| is_solved(load, "load 0, anything")), [false, false]);

    let both = "load 1, ask";
    let repeated = |times: usize| vec![readable; times].join("\nwait 100 ms\n");
    assert_eq!([2, 3].map(|times| is_solved(&repeated(times), both)), [true, false]);
}

#[test]
fn a_solution_is_told_with_its_actions() {
    let checked = check(&task(), &attempt(&format!("{SOLUTION}restart S1\n")), None);
    assert_eq!((checked.is_solved, checked.spent, &*checked.why), (true, 2, ""));
    assert_eq!(checked.actions.len(), 2, "{:?}", checked.actions);
}

#[test]
fn a_run_that_ends_a_moment_too_early_is_no_solution() {
    assert_refused(&attempt("crash S1 S2\nwait 1999 ms\n"), "before the goal is reached");
}

#[test]
fn a_wrong_step_number_does_not_hide_an_action() {
    let mut run = attempt("wait 1 ms\npause S2 S3\ncrash S1\nwait 2 s\n");
    assert_refused(&run, "To pause a node is not allowed");
    for action in &mut run.acts[1..] {
        action.after += 1_000_000;
    }
    assert_refused(&run, "do not fit its replay");
}

#[test]
fn a_wrong_time_does_not_stop_the_cluster() {
    // The other two servers would elect a leader long before two seconds have passed.
    let mut ends_late = attempt("crash S1\n");
    ends_late.saved.at = Time(5_000_000);
    assert_refused(&ends_late, "do not fit its replay");

    let mut acts_late = attempt("crash S1\nheal\n");
    let late = acts_late.saved.at + Span::secs(3);
    acts_late.acts.last_mut().unwrap().at = late;
    acts_late.saved.at = late;
    assert_refused(&acts_late, "do not fit its replay");
}

#[test]
fn a_changed_setting_or_rule_is_named() {
    let mut run = attempt(SOLUTION);
    run.config.without.push("one-vote-a-term".into());
    assert_refused(&run, "it has `without one-vote-a-term`.");
    run.config.servers = 2;
    assert_refused(&run, "it has `servers 2` in place of `servers 3`.");
}

#[test]
fn anything_does_not_include_a_rule_unless_the_task_names_it() {
    let run = attempt(&format!("rule one-vote-a-term off\n{SOLUTION}"));
    let allowing = |actions| task().replace("crash 2, heal", actions);
    assert!(check(&allowing("anything"), &run, None).why.starts_with("To switch a rule is not allowed"));
    assert!(check(&allowing("rule 1, anything"), &run, None).is_solved);

    let needs_rule = allowing("anything").replace("solution\n", "solution\nrule one-vote-a-term off\n");
    assert!(Homework::handout(&needs_rule).unwrap_err().why.contains("add `rule 1`"));
}

#[test]
fn a_changed_task_is_named_and_a_reworded_one_is_the_same() {
    for (ours, theirs, why) in [
        ("> S1 leads.", "> Look: S1.\r\n# A remark", ""),
        ("Keep the cluster", "Leave it", ""),
        ("within 10 s", "within  10 s", ""),
        ("within 10 s", "within 60 s", "has `within 60 s` in place of `within 10 s`."),
        ("within 10 s\n", "", "lacks `within 10 s`."),
        ("servers 3\n", "servers 3\nloss 500\n", "adds `loss 500`."),
        ("solution\n", "", "is damaged."),
    ] {
        let checked = check(&task(), &attempt(SOLUTION), Some(&task().replace(ours, theirs)));
        assert!(checked.is_solved == why.is_empty() && checked.why.ends_with(why), "{theirs}: {checked:?}");
    }
}

#[test]
fn a_failed_story_comes_with_its_run_so_far() {
    let text = format!("{START}crash S1\n> S1 is down.\nexpect S1 leads\n> Never told.\n");
    let failed = Linter::new(&text).attempt(&Scenario::parse(&text).unwrap()).err().unwrap();
    assert_eq!(failed.failure.line, 8);
    assert!(!failed.failure.why.contains("pipelining"), "{}", failed.failure.why);

    let so_far = failed.so_far.unwrap();
    assert_eq!(
        so_far.narration.iter().map(|(_, text)| &**text).collect::<Vec<_>>(),
        ["S1 leads.", "S1 is down."]
    );
    assert_eq!(so_far.timeline.saved_run().to_json(), attempt("crash S1\n").to_json());
}

#[test]
fn a_solution_is_checked_under_its_own_revision_unless_the_task_names_one() {
    let in_revision = |revision: u32| {
        let start = START.replace("\nservers", &format!("\nrevision {revision}\nservers"));
        Scenario::parse(&format!("{start}{SOLUTION}")).unwrap().run().unwrap().timeline.saved_run()
    };
    let (earlier, latest) = (in_revision(3), attempt(SOLUTION));
    let earlier_handout = format!("{START}{GOAL}solution withheld\n");
    let handout = Homework::handout(&task()).unwrap();

    assert!(check(&task(), &earlier, Some(&earlier_handout)).is_solved);
    assert!(check(&task(), &latest, Some(&handout)).is_solved);
    assert!(check(&handout, &latest, Some(&earlier_handout)).is_solved);
    for (task, run) in [(&handout, &earlier), (&task(), &in_revision(2))] {
        assert!(check(task, run, None).why.contains("revision"));
    }
}
