//! Tests of the judge of goals: what counts, what is refused, and that a run that grows is judged like one
//! that is read anew.

use splitbrain::base::rng::KeyedRng;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::{Act, Monitor};
use splitbrain::node::NodeId;
use splitbrain::scenario::{GoalChecker, GoalState, GoalStatus, Scenario};
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain::sim::{Fault, LinkState};

/// Three servers with a leader, S1, and a person who may do little.
const TEXT: &str = "title Nobody leads\nservers 3\nclients 1\nelection-timeout 300 ms to 600 ms\n\
    fire S1 election\nuntil S1 leads\n\
    goal Keep the cluster without a leader.\nreach no leader for 1 s\n\
    allow crash 2, cut 2, restart\nwithin 10 s\nhint Crash them.\n\
    solution\ncrash S1 S2\nwait 1 s\n";

const SERVERS: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];

struct Run {
    scenario: Scenario,
    timeline: Timeline<Monitor>,
    checker: GoalChecker,
}

/// The run of a person who has just been given the goal.
fn begin(text: &str) -> Run {
    let scenario = Scenario::parse(text).expect("it is a scenario");
    let telling = scenario.run().unwrap_or_else(|failure| panic!("{failure}"));
    let timeline = Timeline::from_saved_run(telling.timeline.saved_run()).expect("it opens");
    let checker = GoalChecker::new(&scenario).expect("it has a goal");
    let mut run = Run { scenario, timeline, checker };
    let saved = telling.timeline.now();
    run.timeline.seek(Target { at: saved.at, step: Some(saved.step) }, &mut || true);
    run
}

impl Run {
    fn act(&mut self, act: impl Into<Act>) -> &mut Run {
        self.timeline.act(act).expect("it is possible");
        self
    }

    fn wait(&mut self, span: Span) -> &mut Run {
        let until = self.timeline.now().at + span;
        while self.timeline.step(until) {}
        self
    }

    fn status(&mut self) -> GoalStatus {
        self.checker.check(&self.timeline.saved_run())
    }
}

fn crash(node: NodeId) -> Fault {
    Fault::Crash { node }
}

fn link(from: NodeId, to: NodeId, state: LinkState) -> Fault {
    Fault::Link { from, to, state }
}

#[test]
fn a_goal_is_reached_once_its_facts_have_been_true_for_long_enough() {
    let mut run = begin(TEXT);
    let status = run.status();
    assert_eq!((status.state, status.spent), (GoalState::Open, vec![0, 0, 0]));
    assert_eq!((&*status.why, status.due), ("Still to do: no server may lead.", None));
    let [s1, s2, _] = SERVERS;
    let crashed = run.timeline.now().at;
    let status = run.act(crash(s1)).act(crash(s2)).wait(Span::millis(400)).status();
    assert_eq!((status.state, status.spent), (GoalState::Open, vec![2, 0, 0]));
    assert_eq!(status.why, "This has been true for 400 ms of 1 s.");
    assert_eq!(status.due, Some(crashed + Span::secs(1)));
    let status = run.wait(Span::secs(3)).status();
    assert_eq!((status.state, status.at.at), (GoalState::Solved, crashed + Span::secs(1)));
    // What comes later changes nothing, allowed or not.
    let status = run.act(Fault::Wipe { node: s2 }).wait(Span::secs(60)).status();
    assert_eq!((status.state, status.spent), (GoalState::Solved, vec![2, 0, 0]));
}

#[test]
fn an_action_that_is_not_allowed_ends_the_attempt_until_it_is_taken_back() {
    let [s1, s2, s3] = SERVERS;
    let mut run = begin(TEXT);
    let status = run.act(crash(s1)).wait(Span::millis(10)).act(Fault::Isolate { node: s2 }).status();
    assert_eq!((status.state, status.spent.clone()), (GoalState::Failed, vec![1, 0, 0]));
    assert_eq!(
        status.why,
        "To cut off a node is not allowed here. Allowed: crash a node 2 times, cut a link 2 times, restart a node."
    );
    assert_eq!(run.wait(Span::secs(5)).status(), status, "nothing that follows helps");
    // Back to where it happened, and on in another way.
    run.timeline.seek(Target { at: status.at.at, step: Some(status.at.step) }, &mut || true);
    assert_eq!(run.status().state, GoalState::Open);
    assert_eq!(run.act(crash(s2)).wait(Span::secs(1)).status().state, GoalState::Solved);

    let mut run = begin(&TEXT.replace("allow crash 2, cut 2, restart", "allow isolate 0, anything 5"));
    let status = run.act(crash(s1)).act(Fault::Isolate { node: s2 }).status();
    assert_eq!(status.why, "To cut off a node is not allowed here. Allowed: anything else 5 times.");

    let mut run = begin(TEXT);
    let status = run.act(crash(s3)).act(crash(s2)).act(Fault::Restart { node: s2 }).act(crash(s2)).status();
    assert_eq!((status.state, status.spent), (GoalState::Failed, vec![2, 0, 0]));
    assert!(
        status.why.starts_with("That was too many actions. Allowed: crash a node 2 times"),
        "{}",
        status.why
    );
}

#[test]
fn a_link_that_is_cut_both_ways_counts_once_and_what_has_no_limit_does_not_count() {
    let [s1, s2, s3] = SERVERS;
    let mut run = begin(TEXT);
    run.act(link(s1, s2, LinkState::Cut)).act(link(s2, s1, LinkState::Cut));
    assert_eq!(run.status().spent, [0, 1, 0]);
    run.act(link(s1, s3, LinkState::Cut))
        .wait(Span::millis(1))
        .act(crash(s3))
        .act(Fault::Restart { node: s3 });
    assert_eq!((run.status().state, run.status().spent), (GoalState::Open, vec![1, 2, 0]));
    assert_eq!(
        run.act(link(s3, s1, LinkState::Cut)).status().state,
        GoalState::Failed,
        "that was another moment"
    );
}

#[test]
fn the_time_for_a_goal_ends() {
    let mut run = begin(TEXT);
    let began = run.timeline.now().at;
    assert_eq!(run.wait(Span::millis(9_999)).status().state, GoalState::Open);
    let status = run.wait(Span::secs(30)).status();
    assert_eq!((status.state, status.at.at), (GoalState::Failed, began + Span::secs(10)));
    assert_eq!(status.why, "The 10 s are over. Still to do: no server may lead.");
}

#[test]
fn a_run_that_begins_in_another_way_is_refused_with_a_reason() {
    let mut run = begin(TEXT);
    let mut script = run.timeline.saved_run();
    script.config.seed += 1;
    let status = run.checker.check(&script);
    assert_eq!(status.state, GoalState::Failed);
    assert!(status.why.ends_with("it has `seed 43` in place of `seed 42`."), "{}", status.why);

    // An act before the goal begins.
    run.timeline.seek(Target { at: Time(1_000), step: None }, &mut || true);
    let status = run.status();
    assert_eq!(status.state, GoalState::Open);
    assert!(status.why.starts_with("The task begins at "), "{}", status.why);
    let status = run.act(crash(NodeId(1))).wait(Span::secs(2)).status();
    assert!(status.why.contains("differs from the lesson"), "{}", status.why);
    // And after that the judge still knows the right run.
    assert_eq!(begin(TEXT).status(), run.checker.check(&begin(TEXT).timeline.saved_run()));

    let without = Scenario::parse("title A\n").expect("it is a scenario");
    assert!(GoalChecker::new(&without).is_err_and(|failure| failure.why.contains("no goal")));
}

#[test]
fn a_run_that_grows_or_goes_back_is_checked_like_one_that_is_read_anew() {
    let texts = [TEXT.into(), in_order()];
    let mut seen = [0; 3];
    for seed in 0..crate::scaled(120) {
        let text =
            texts[seed as usize % 2].replace("allow crash 2, cut 2, restart", "allow wipe 1, anything");
        let rng = KeyedRng::new(seed);
        let mut run = begin(&text);
        let began = run.timeline.now();
        for turn in 0..12 {
            let draw = |what: u64, below: u32| rng.key(what).key(turn).below(below);
            let node = SERVERS[draw(1, 3) as usize];
            let other = SERVERS[draw(2, 3) as usize];
            let act = match draw(3, 9) {
                0..=2 => crash(node),
                3 => Fault::Restart { node },
                4 => Fault::Isolate { node },
                5 => link(node, other, LinkState::Cut),
                6 => Fault::Heal,
                7 => Fault::Wipe { node },
                _ => Fault::Fire { node, timer: "election".into() },
            };
            // What is not possible at this moment is left out.
            let _ = run.timeline.act(act);
            run.wait(Span::millis(u64::from(draw(4, 900))));
            if draw(5, 4) == 0 {
                let since = run.timeline.now().at.since(began.at).0 / 1_000;
                let back = began.at + Span::millis(u64::from(draw(6, since as u32 + 1)));
                run.timeline.seek(Target { at: back, step: None }, &mut || true);
            }
            let status = run.status();
            let anew =
                GoalChecker::new(&run.scenario).expect("it has a goal").check(&run.timeline.saved_run());
            assert_eq!(status, anew, "seed {seed}, turn {turn}");
            seen[status.state as usize] += 1;
        }
    }
    assert!(seen.iter().all(|&times| times > crate::scaled(20)), "each verdict is given: {seen:?}");
}

#[test]
fn waiting_is_promised_only_if_it_solves_the_task() {
    let [s1, s2, s3] = SERVERS;
    // The other two servers will elect a leader within the second.
    let status = begin(TEXT).act(crash(s1)).wait(Span::millis(10)).status();
    assert_eq!((&*status.why, status.due), ("This has been true for 10 ms of 1 s.", None));

    // The task's time ends first.
    let mut late = begin(TEXT);
    assert_eq!(late.wait(Span::millis(9_500)).act(crash(s1)).act(crash(s2)).status().due, None);

    // Each action changes the forecast.
    let mut run = begin(TEXT);
    assert_eq!(run.act(crash(s1)).status().due, None);
    assert!(run.act(crash(s3)).status().due.is_some());
    assert_eq!(run.act(Fault::Restart { node: s3 }).status().due, None);
}

#[test]
fn all_reach_lines_must_hold_together() {
    let [s1, s2, s3] = SERVERS;
    let first = TEXT.replace("reach no", "reach S2 is down\nreach no");
    let last = TEXT.replace("\nallow", "\nreach S2 is down\nallow");
    for text in [first, last] {
        let state =
            |one, other| begin(&text).act(crash(one)).act(crash(other)).wait(Span::secs(2)).status().state;
        assert_eq!(
            [state(s1, s2), state(s1, s3), state(s2, s3)],
            [GoalState::Solved, GoalState::Open, GoalState::Open]
        );
    }
}

/// The cluster must be without a leader for a second, and then elect one.
fn in_order() -> String {
    let goal = TEXT.replace("\nallow", "\nthen a leader was elected\nallow");
    format!("{goal}restart S1\nuntil a leader\n")
}

#[test]
fn then_counts_only_what_happens_after_the_lines_before_it() {
    let [s1, s2, s3] = SERVERS;
    let mut run = begin(&in_order());
    let status = run.act(crash(s1)).wait(Span::secs(2)).status();
    assert_eq!(status.why, "Still to do: no server may lead. After that: a leader must be elected.");

    let leader = splitbrain::cluster::roster::leader(run.timeline.world()).unwrap();
    assert!([s2, s3].contains(&leader));
    let status = run.act(crash(leader)).wait(Span::millis(500)).status();
    assert_eq!(status.due, None);
    let status = run.wait(Span::secs(1)).status();
    assert_eq!(status.why, "Still to do: a leader must be elected.");
    assert_eq!(run.act(Fault::Restart { node: s1 }).wait(Span::secs(3)).status().state, GoalState::Solved);
}

#[test]
fn going_back_in_time_takes_a_milestone_back() {
    let [s1, s2, _] = SERVERS;
    let mut run = begin(&in_order());
    let crashed = run.timeline.now().at;
    run.act(crash(s1)).act(crash(s2)).wait(Span::secs(2)).status();
    run.timeline.seek(Target { at: crashed + Span::millis(100), step: None }, &mut || true);
    let status = run.act(Fault::Restart { node: s1 }).wait(Span::secs(3)).status();
    assert!(status.why.starts_with("Still to do: no server may lead."), "{}", status.why);
}

#[test]
fn a_solution_with_too_many_actions_is_blamed_on_the_extra_one() {
    for (lines, line) in
        [("crash S1\ncrash S2\ncrash S3\nwait 1 s", 15), ("crash S1 S2 S3\nrestart S3\nwait 1 s", 13)]
    {
        let text = TEXT.replace("crash S1 S2\nwait 1 s", lines);
        let failure = Scenario::parse(&text).unwrap().run().err().unwrap();
        assert!(failure.line == line && failure.why.contains("too many actions"), "{failure}");
    }
}
