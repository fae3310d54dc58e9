//! Progress in a run that asks for it: it is judged only in the recovery phase, and correct servers raise no alarm.

use splitbrain::check::Property;
use splitbrain::cluster::progress::JUDGED;
use splitbrain::scenario::Scenario;
use splitbrain::swarm::profile::{self, Profile};
use splitbrain::swarm::{Plan, Run};

/// Runs these lines in a cluster of three that judges whether there is soon a leader, and returns true if
/// that is broken.
fn misses_a_leader(lines: &str) -> bool {
    // With equal times and no randomness in them, all three stand at once, again and again.
    let head = "title A\nservers 3\nclients 0\nlatency 10 ms\ndisk 2 ms\nwithout random-election-timeout\njudge leader-in-time\n";
    let ran = Scenario::parse(&format!("{head}{lines}\nexpect no leader")).expect("it can be read").run();
    let ran = ran.unwrap_or_else(|failure| panic!("{failure}"));
    ran.timeline.system().verdicts().of(Property::LeaderInTime).is_some()
}

#[test]
fn the_time_limit_runs_only_while_a_majority_is_up_and_connected_and_nothing_is_late() {
    assert!(misses_a_leader("wait 7 s"));
    assert!(misses_a_leader("crash S3\nwait 7 s"), "two of three are enough");
    assert!(!misses_a_leader("wait 5 s"), "the limit is ten election timeouts");
    assert!(!misses_a_leader("wait 5 s\nheal\nwait 5 s"), "each act on the cluster begins the limit anew");
    for fault in [
        "crash S2 S3",
        "partition S1 | S2 | S3",
        "pause S2 S3",
        "stall S2 S3",
        "links lose 1000",
        "links take 2 s",
    ] {
        assert!(!misses_a_leader(&format!("{fault}\nwait 10 s")), "{fault}");
    }
}

#[test]
fn only_a_property_of_progress_can_be_asked_for() {
    let error = Scenario::parse("title A\njudge fresh-reads\n").expect_err("it is always judged").to_string();
    assert!(
        error.contains("line 2: `fresh-reads` is not a liveness property")
            && error.contains("leader-in-time"),
        "{error}"
    );
}

/// Asserts that these seeds of a profile break nothing if their runs ask for every property of progress that
/// their Raft promises.
fn assert_no_alarm(profile: &Profile, seeds: u64) {
    for seed in 1..=seeds {
        let mut plan = Plan::draw(seed, profile, 10);
        let promised = JUDGED
            .into_iter()
            .filter(|&property| property != Property::LeaderStays || profile.name == "comebacks");
        plan.config.judged = promised.map(|property| property.name().into()).collect();
        assert_eq!(Run::new(plan).to_the_end().violations, [], "{}, seed {seed}", profile.name);
    }
}

#[test]
fn correct_servers_raise_no_alarm() {
    let seeds = if crate::is_proof() { 200 } else { 4 };
    for profile in
        [&profile::RAFT, &profile::ENDINGS, &profile::STRANDED, &profile::BATCHES, &profile::COMEBACKS]
    {
        assert_no_alarm(profile, seeds);
    }
}
