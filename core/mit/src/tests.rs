//! Tests of the tester itself: it fails where it should, and its runs can be opened like other runs.

use super::tester::Tester;
use super::user::Work;
use super::*;
use splitbrain::cluster::nodes::View;
use splitbrain::cluster::{Act, Monitor};
use splitbrain::protocols::kv::{Op, Reply};
use splitbrain::protocols::raft::log::Term;
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::{Target, Timeline};

/// Returns options with short chapters for lab 1.
fn options() -> Options {
    let chapters = ["Call me Ishmael. Some years ago", "whenever it is a damp, drizzly November"];
    Options {
        chapters: chapters.iter().cycle().take(8).map(|&text| text.into()).collect(),
        ..Options::default()
    }
}

/// Returns a tester with three servers on a reliable network, and their leader.
fn led() -> (Tester, usize) {
    let test = raft_and_service_labs().next().unwrap();
    let mut tester = Tester::new(test, false, 0, 7, &Options::default()).unwrap();
    tester.network(MitNetwork::Reliable).unwrap();
    let leader = tester.check_one_leader().unwrap();
    (tester, leader)
}

/// Returns a tester with a key/value service of five servers on a reliable network, with six clients, and the
/// leader.
fn served() -> (ServiceTester, usize) {
    let test = all().find(|test| test.function == "TestConcurrent3A").unwrap();
    let mut tester =
        ServiceTester::new(test, (6, ServiceLab::of("3A", None)), 0, 7, &Options::default()).unwrap();
    tester.network(MitNetwork::Reliable).unwrap();
    tester.put(tester.client(0), "x", "1").unwrap();
    let leader = tester.leader().unwrap();
    (tester, leader)
}

/// Returns how often a client has booted.
fn boots(tester: &ServiceTester, client: u32) -> u64 {
    match tester.world().view(tester.client(client)) {
        Some(View::Client(view)) => view.session.incarnation,
        _ => 0,
    }
}

/// Starts an agreement in a parallel client, does something else, and returns the failure of the agreement.
fn agreement(tester: &mut Tester, meanwhile: impl FnOnce(&mut Tester)) -> Failure {
    tester.begin_agreement("x".into(), 3, false);
    tester.sleep(Span::ZERO).unwrap();
    meanwhile(tester);
    tester.join_clients().unwrap_err()
}

#[test]
fn an_agreement_fails_after_two_seconds_and_that_is_no_bad_luck_while_the_term_stays_the_same() {
    let (mut tester, leader) = led();
    tester.disconnect(tester.server_after(leader, 1)).unwrap();
    let began = tester.now();
    let failure = agreement(&mut tester, |_| {});
    assert_eq!(failure.at.since(began), Span::secs(2));
    assert!(failure.why.contains("not delivered by 3 servers") && !failure.unlucky, "{}", failure.why);
}

#[test]
fn an_agreement_that_is_overtaken_by_another_term_is_bad_luck() {
    let (mut tester, leader) = led();
    let failure = agreement(&mut tester, |tester| tester.disconnect(leader).unwrap());
    assert!(failure.unlucky, "{}", failure.why);
}

#[test]
fn an_agreement_that_may_be_retried_is_given_up_after_ten_seconds_and_that_is_never_bad_luck() {
    let (mut tester, leader) = led();
    for by in 1..3 {
        tester.disconnect(tester.server_after(leader, by)).unwrap();
    }
    let began = tester.now();
    let failure = tester.one("x", 2, true).unwrap_err();
    assert!((Span::secs(10)..Span::secs(13)).contains(&failure.at.since(began)) && !failure.unlucky);
}

#[test]
fn a_cluster_without_a_majority_has_no_leader_for_as_long_as_the_tester_waits() {
    let (mut tester, leader) = led();
    for by in 0..3 {
        tester.crash(tester.server_after(leader, by)).unwrap();
    }
    for by in 0..2 {
        tester.restart(tester.server_after(leader, by)).unwrap();
    }
    let failure = tester.check_one_leader().unwrap_err();
    assert_eq!(failure.why, "there was no leader for five seconds");
    assert_eq!(tester.terms().count(), 2);
}

#[test]
fn a_leader_that_is_cut_off_goes_on_leading_its_term_and_the_tester_counts_the_later_one() {
    let (mut tester, leader) = led();
    let before = tester.term(leader).unwrap_or_default();
    tester.disconnect(leader).unwrap();
    let later = tester.check_one_leader().unwrap();
    assert!(later != leader && tester.leads(leader) && tester.term(later) > Some(before));
    tester.connect(leader).unwrap();
    tester.sleep(Span::secs(1)).unwrap();
    assert!(!tester.leads(leader) && tester.check_terms().unwrap() > Term(1));
}

#[test]
fn a_restarted_server_delivers_everything_again_and_that_counts_once() {
    let (mut tester, leader) = led();
    for command in ["1", "2", "3"] {
        tester.one(command, 3, false).unwrap();
    }
    tester.restart(leader).unwrap();
    tester.connect(leader).unwrap();
    tester.one("4", 3, true).unwrap();
    assert_eq!(tester.n_committed(1), 3);
    assert_eq!(tester.delivered(4).map(splitbrain::protocols::kv::Text::as_str), Some("4"));
    assert_eq!(tester.figures().commits, 4);
}

#[test]
fn a_partition_is_between_servers_and_clients_reach_both_sides() {
    let (mut tester, leader) = served();
    let others: Vec<usize> = (0..5).filter(|&server| server != leader).collect();
    tester.partition(&[leader], &others).unwrap();
    let client = tester.client(0);
    // The client knows the leader, which accepts the request but cannot commit it.
    tester.begin(client, Op::Get { key: "x".into() }).unwrap();
    assert!(!tester.returns_by(client, tester.now() + Span::millis(300)).unwrap());
    assert_eq!(tester.view(leader).unwrap().waiting.len(), 1);
    // The other servers soon have a new leader, and the client finds it.
    assert!(tester.returns_by(client, tester.now() + Span::secs(5)).unwrap());
    assert_eq!(tester.answer(client), Some(&Reply::Value(Some("1".into()))));
    assert!(tester.leads(leader), "it never heard of that");
}

#[test]
fn a_client_of_some_servers_waits_for_as_long_as_the_test_lasts_if_none_of_them_can_answer() {
    let (mut tester, leader) = served();
    let client = tester.client_of(1, &[(leader + 1) % 5]).unwrap();
    let failure = tester.get(client, "x").unwrap_err();
    assert!(
        failure.why.contains("has not returned") && failure.at == Time::ZERO + TEST_TIMEOUT,
        "{failure:?}"
    );
}

#[test]
fn users_begin_each_round_as_new_clients_and_stop_when_they_are_told_to() {
    let (mut tester, _) = served();
    for round in 1..=2 {
        tester.begin_users(3, Work::OwnKey).unwrap();
        tester.sleep(Span::secs(1)).unwrap();
        assert!(!tester.lab.clients_have_ended());
        tester.clients_stop = true;
        tester.join_clients().unwrap();
        assert!(tester.written().iter().all(|written| written.done > 10), "{:?}", tester.written());
        // The client that had called an operation before has booted once more than the other.
        assert_eq!([0, 1].map(|client| boots(&tester, client)), [round + 1, round]);
    }
    let (_, history) = tester.into_run(false);
    for client in 5..8 {
        let own: Vec<_> = history.iter().filter(|operation| operation.client.0 == client).collect();
        let returned = |operation: &&Operation| operation.returned.as_ref().unwrap().1;
        assert!(own.iter().all(|operation| operation.called < returned(operation)));
        assert!(own.windows(2).all(|two| returned(&two[0]) <= two[1].called));
    }
}

#[test]
fn the_partitioner_splits_servers_about_once_a_second_until_clients_are_to_stop() {
    let (mut tester, _) = served();
    tester.begin_partitioner();
    tester.sleep(Span::secs(10)).unwrap();
    tester.clients_stop = true;
    tester.join_partitioner().unwrap();
    let (script, _) = tester.into_run(false);
    let splits = script.acts.iter().filter_map(|recorded| match &recorded.act {
        Act::Fault(Fault::Partition { groups }) => Some(groups.iter().map(Vec::len).sum()),
        _ => None,
    });
    let splits: Vec<usize> = splits.collect();
    assert!((9..=10).contains(&splits.len()) && splits.iter().all(|&servers| servers == 5), "{splits:?}");
}

#[test]
fn all_servers_end_and_start_again_from_what_they_persisted() {
    let (mut tester, _) = served();
    tester.shut_down_all().unwrap();
    assert!((0..5).all(|server| !tester.is_up(server)) && tester.world().flights().all(|flight| flight.lost));
    tester.start_all().unwrap();
    tester.check(tester.client(1), "x", "1").unwrap();
}

#[test]
fn what_led_up_to_a_test_does_not_count_among_its_figures() {
    let (mut tester, _) = served();
    let before = tester.figures();
    tester.begin_measuring();
    assert_eq!(tester.figures(), Figures { bytes: Some(0), ..Figures::default() });
    tester.check(tester.client(0), "x", "1").unwrap();
    let after = tester.figures();
    assert!(before.commits == 1 && after.commits == 1 && after.took < before.took, "{after:?}");
}

#[test]
fn every_test_is_a_run_that_can_be_opened_at_its_moment_of_interest() {
    for test in all() {
        let Outcome { report, script, .. } = test.run(3, &options()).unwrap();
        assert!(report.passed(), "{report:?}");
        let json = script.to_json().unwrap();
        let saved = script.saved;
        assert!(saved.at > Time::ZERO && saved.step <= report.steps, "{}", test.name);
        let read = splitbrain::sim::timeline::SavedRun::<Monitor>::from_json(&json).unwrap();
        let mut run: Timeline<Monitor> = Timeline::from_saved_run(read).unwrap();
        run.seek(Target { at: saved.at, step: Some(saved.step) }, &mut || true);
        assert_eq!(run.mismatch(), None, "{}", test.name);
        assert_eq!(Some(run.world().fingerprint()), script.fingerprint, "{}", test.name);
    }
}

#[test]
fn figure_8_passes_and_fails_without_the_rule_that_it_is_about() {
    let without = Options { without: alloc::vec!["current-term-commit".into()], ..Options::default() };
    for seed in 0..40 {
        let report = |options: &Options| drills::FIGURE_8.run(seed, options).unwrap().report;
        let right = report(&Options::default());
        assert!(right.passed(), "{right:?}");
        assert!(!report(&Options { course_only: true, ..without.clone() }).passed(), "seed {seed}");
    }
}

/// Runs a test with the conditions of a year, and without these rules.
fn run_in(year: u16, function: &str, seed: u64, without: &[&str]) -> Finished {
    let options =
        Options { without: without.iter().map(|&rule| rule.into()).collect(), ..Options::default() };
    named(function).next().unwrap().run_with(seed, Setup { year, ..Setup::from(&options) }).unwrap()
}

#[test]
fn the_tests_of_persistence_crash_more_servers_since_2025() {
    let restarts = |year| {
        let Finished { outcome, failure, .. } = run_in(year, "TestPersist22C", 1, &[]);
        assert_eq!(failure, None);
        outcome.script.acts.iter().filter(|one| matches!(one.act, Act::Fault(Fault::Restart { .. }))).count()
    };
    assert_eq!([2024, 2025].map(restarts), [15, 25]);
}

#[test]
fn the_tests_of_snapshots_give_eleven_commands_at_once_in_2021() {
    let Finished { outcome, failure, .. } = run_in(2021, "TestSnapshotBasic2D", 1, &[]);
    // In ten of the thirty rounds they go to a follower, which refuses them.
    assert_eq!((failure, outcome.report.figures.commits), (None, 1 + 30 + 20 * 11));
}

#[test]
fn a_violation_that_the_course_does_not_see_at_that_moment_is_added() {
    let failures = (0..).map(|seed| run_in(2023, "TestFigure82C", seed, &["current-term-commit"]).failure);
    let failure = failures.take(20).flatten().next().unwrap();
    assert_eq!((failure.cause.name().as_str(), failure.is_extra), ("commits own term", true));
}

#[test]
fn an_outcome_names_the_violated_property() {
    let without = Options { without: alloc::vec!["current-term-commit".into()], ..Options::default() };
    let run = |options: &Options| drills::FIGURE_8.run(0, options).unwrap();
    assert_eq!(run(&Options::default()).violated_property(), None);
    assert_eq!(run(&without).violated_property(), Some("commits-own-term"));

    let outcome = run(&Options { course_only: true, ..without });
    assert!(!outcome.report.passed() && outcome.violated_property().is_none());
}

#[test]
fn a_wrong_answer_violates_linearizability() {
    let test = named("TestPersistPartitionUnreliableLinearizable3A").next().unwrap();
    let without = alloc::vec!["reads-through-the-log".into()];
    let outcome = test.run(1, &Options { without, course_only: true, ..Options::default() }).unwrap();
    assert_eq!(outcome.violated_property(), Some("linearizability"));
}

#[test]
fn names_are_the_courses_and_no_two_are_the_same() {
    assert_eq!(
        ALL_SUITES.iter().map(|&suite| all().filter(|test| test.suite == suite).count()).collect::<Vec<_>>(),
        [7, 3, 10, 8, 7, 16, 9, 10, 7, 15, 10, 14, 2, 7]
    );
    for (position, test) in all().enumerate() {
        let lab_2 = test.name.starts_with(&alloc::format!("Test ({}): ", test.suite));
        let lab_3 =
            test.name.starts_with("Test: ") && test.name.ends_with(&alloc::format!(" ({})", test.suite));
        let lab_1 = test.suite == "1" && test.name.ends_with(" test");
        // Since 2025 MIT's tester prints the kind of network, and the functions of lab 2 have no number.
        let today = test.name.ends_with("reliable network)");
        assert!(lab_1 || lab_2 || lab_3 || today, "{}", test.name);
        let with_suite_of_function = test.function.ends_with(test.suite) || test.suite == "2";
        assert!(lab_1 || test.function.starts_with("Test") && with_suite_of_function, "{}", test.function);
        let same_function = |other: &&Test| other.function == test.function;
        let three_in_one = test.function.starts_with("TestOnePartition");
        assert_eq!(all().filter(same_function).count(), if three_in_one { 3 } else { 1 });
        assert!(all().skip(position + 1).all(|other| other.name != test.name));
    }
    assert!(
        lab1::TESTS[0].run(1, &Options::default()).is_err_and(|why| why.contains("chapters are not here"))
    );
    assert_eq!(named("figure 8").count(), 2);
    assert_eq!(named("TestRejoin2B").map(|test| test.suite).collect::<Vec<_>>(), ["2B"]);
}
