//! The budget of a story and of the replay of a solution. Small limits keep these tests short:
//! `tests/cli/homework.test.mjs` runs into the real one.

use crate::stories::{name, scenarios};
use splitbrain::base::time::Time;
use splitbrain::cluster::Monitor;
use splitbrain::scenario::{
    Budget, GoalChecker, GoalState, Homework, Linter, MAX_WORK, Scenario, Session, Shown,
};
use splitbrain::sim::timeline::{SavedPosition, SavedRun, Timeline};
use splitbrain_tests::stories::parse;
use std::cell::RefCell;
use std::fs;
use std::rc::Rc;

const LIMIT: u64 = 5_000;
const LED: &str = "title A\nservers 3\nfire S1 election\nuntil S1 leads\n";
/// After these lines the cluster takes steps for ever, and no time passes.
const TIMELESS_LOAD: &str = "links take 0 ms to 0 ms\ndisk S1 takes 0 ms to 0 ms\n\
    disk S2 takes 0 ms to 0 ms\ndisk S3 takes 0 ms to 0 ms\nconcurrent C1 10 gets\n";
const GOAL: &str = "goal Let S2 lead.\nreach S2 leads\nallow anything\nwithin 3600 s\nsolution withheld\n";

fn limited(text: &str, limit: u64) -> Scenario {
    Scenario { budget: Budget::of(limit), ..parse(text).unwrap() }
}

fn work_of(text: &str) -> u64 {
    parse(text).unwrap().run().unwrap().work
}

/// Returns a student's run that does `lines` where the task begins, and says that it was saved an hour later.
fn saved_after_an_hour(lines: &str) -> SavedRun<Monitor> {
    let mut run = parse(&format!("{LED}{lines}")).unwrap().run().unwrap().timeline.saved_run();
    run.saved = SavedPosition { at: Time(3_600_000_000), step: 1_000_000_000_000 };
    run
}

#[test]
fn every_line_that_takes_steps_ends_at_the_budget() {
    let protocol = "title A\nprotocol gossip\n";
    for text in [
        format!("{LED}concurrent C1 1000 puts of 16384 bytes\nwait 600 s"),
        format!("{LED}wait 3600 s"),
        format!("{LED}wait up to 3600 s"),
        format!("{LED}wait 1000000 steps"),
        format!("{LED}until no leader within 3600 s"),
        format!("{LED}{TIMELESS_LOAD}wait 1 s"),
        format!(
            "{LED}goal Wait.\nreach a leader for 1000 s\nallow heal\nwithin 3600 s\nsolution\nwait 1000 s"
        ),
        format!("{protocol}wait 3600 s"),
    ] {
        let failed = Linter::new(&text).attempt(&limited(&text, LIMIT)).err().expect(&text);
        let last_line = text.lines().count() as u32;
        assert_eq!(failed.failure.line, last_line, "{text}\n{}", failed.failure);
        assert!(
            failed.failure.why.contains("more than the limit of 5,000 units of work"),
            "{}",
            failed.failure
        );
        assert!(failed.so_far.is_none(), "{text}");
    }
}

#[test]
fn try_does_not_skip_a_line_that_exhausts_the_budget() {
    let story = "title A\nprotocol gossip\nwait 1 s\n";
    let failure = limited(&format!("{story}try crash N2"), work_of(story)).run().err().unwrap();
    assert!(failure.why.contains("was given up"), "{failure}");
}

#[test]
fn the_lines_share_one_budget_and_may_spend_all_of_it() {
    let text = format!("{LED}{}", "wait 1 s\n".repeat(20));
    let work = work_of(&text);
    assert_eq!(limited(&text, work).run().unwrap().work, work);
    assert_eq!(limited(&text, work - 1).run().err().unwrap().line, 24);
}

#[test]
fn large_values_batches_snapshots_many_facts_and_protocols_cost_more_than_their_steps() {
    let price_of_a_step = |text: &str| {
        let transcript = parse(text).unwrap().run().unwrap();
        transcript.work / transcript.timeline.now().step
    };
    let puts = |bytes: u32| format!("{LED}concurrent C1 10 puts of {bytes} bytes\nwait 1 s");
    let facts = "a leader and ".repeat(100);
    let question =
        format!("question Who?\nanswer A: {facts}S1 leads\nanswer B: S2 leads\nwait 9 s\nanswered");

    assert_eq!(price_of_a_step(&puts(16)), 1);
    assert!(price_of_a_step(&puts(16_384)) > 1);
    assert!(
        price_of_a_step("title A\nservers 9\nbatching on\nuntil a leader\nconcurrent C1 200 puts\nwait 1 s")
            > 1
    );
    assert!(work_of(&format!("{}\nask S1 snapshot\nwait 0 s", puts(16_384))) > work_of(&puts(16_384)) + 4);
    let keys = format!("{LED}load C1 every 1 ms over 1000 keys\nwait 20 s\nquiet C1\nwait 1 s\n");
    assert!(work_of(&format!("{keys}ask S1 snapshot\nwait 0 s")) > work_of(&keys) + 8);
    assert!(price_of_a_step(&format!("{LED}{question}")) > 4);
    assert!(price_of_a_step(&format!("{LED}put C1 x 1\nuntil {facts}x on S3 is 1")) > 1);
    assert!(price_of_a_step("title A\nprotocol gossip\nwait 1 s") >= 20);
}

#[test]
fn progress_grows_to_a_hundred_percent_and_a_story_that_is_given_up_runs_only_once() {
    let reports = Rc::new(RefCell::new(Vec::new()));
    let recorded = reports.clone();
    let budget = Budget::of(LIMIT).reporting(move |percent| recorded.borrow_mut().push(percent));
    let text = format!("{LED}wait 3600 s");

    assert!(Linter::new(&text).run(&Scenario { budget, ..parse(&text).unwrap() }).is_err());
    assert_eq!(*reports.borrow(), (1..=100).collect::<Vec<_>>());
}

#[test]
fn a_program_opens_a_story_within_the_budget_and_then_plays_lines_without_one() {
    let open = |text: &str| {
        let story = limited(text, LIMIT);
        let mut run = Timeline::open(story.config.clone()).unwrap();
        let session = Session::from_story(&mut run, &story, Shown::default(), 1, &mut Linter::new(text));
        session.map(|session| (session, run))
    };
    assert!(open(&format!("{LED}wait 200 s")).err().unwrap().why.contains("was given up"));

    let (mut session, mut run) = open(LED).unwrap();
    session.play(&mut run, "wait 200 s").unwrap();
    assert!(run.now().step > LIMIT);
}

#[test]
fn a_solution_that_exhausts_the_budget_is_given_up_and_the_next_has_a_whole_budget() {
    let task = format!("{LED}{GOAL}");
    let homework = Homework::new(&task, &limited(&task, LIMIT)).unwrap();
    // The last of these would reach the goal, but too late.
    for lines in [TIMELESS_LOAD, "", "wait 200 s\nfire S2 election"] {
        let checked = homework.check(&saved_after_an_hour(lines), None);
        assert!(checked.is_given_up && !checked.is_solved, "{lines}: {checked:?}");
        assert!(checked.at.step <= work_of(LED) + LIMIT + 1, "{checked:?}");

        let checked = homework.check(&saved_after_an_hour("wait 60 s\nfire S2 election"), None);
        assert!(checked.is_solved && !checked.is_given_up, "{checked:?}");
    }
}

#[test]
fn the_story_before_a_task_takes_nothing_from_the_budget_of_a_solution() {
    let story = format!("{LED}wait 60 s\n");
    let task = format!("{story}{GOAL}");
    let homework = Homework::new(&task, &limited(&task, work_of(&story))).unwrap();
    assert!(homework.check(&saved_after_an_hour("wait 90 s\nfire S2 election"), None).is_solved);
}

#[test]
fn a_run_that_is_checked_as_it_grows_is_given_up_at_the_same_step() {
    let checker = || GoalChecker::new(&limited(&format!("{LED}{GOAL}"), LIMIT)).unwrap();
    let mut run = parse(LED).unwrap().run().unwrap().timeline;
    let mut growing = checker();
    for seconds in (10..=200).step_by(10) {
        while run.step(Time(seconds * 1_000_000)) {}
        growing.check(&run.saved_run());
    }

    let status = growing.check(&run.saved_run());
    assert_eq!(status.state, GoalState::GivenUp);
    assert_eq!(status, checker().check(&run.saved_run()));
}

#[test]
fn each_of_our_stories_needs_less_than_a_fiftieth_of_the_budget() {
    for path in scenarios() {
        let story = limited(&fs::read_to_string(&path).unwrap(), MAX_WORK / 50);
        assert_eq!(story.run().err(), None, "{}", name(&path));
    }
}
