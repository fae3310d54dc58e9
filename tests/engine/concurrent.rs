//! A client that keeps many requests open.

use crate::latency::play;
use splitbrain::base::time::{Span, Time};
use splitbrain::check::Property;
use splitbrain::cluster::nodes::{Output, View};
use splitbrain::cluster::roster::server;
use splitbrain::cluster::service::linearization::Linearizability;
use splitbrain::cluster::{Act, Config, MarkKind, Monitor};
use splitbrain::describe::describe_step;
use splitbrain::node::{Message as _, NodeId};
use splitbrain::protocols::kv::message::Outcome;
use splitbrain::protocols::kv::{Message, Op, Reply, Service, Session, clerk};
use splitbrain::scenario::write;
use splitbrain::sim::WorldEvent;
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};
use splitbrain::swarm::{Plan, Run, profile};

const C1: NodeId = NodeId(3);

fn open_requests(run: &Timeline<Monitor>) -> u16 {
    let Some(View::Client(view)) = run.world().view(C1) else { panic!("C1 is down") };
    view.open_requests()
}

fn verdict(run: &Timeline<Monitor>) -> &Linearizability {
    run.system().linearization().unwrap().verdict()
}

#[test]
fn a_thousand_requests_of_20_ms_are_50_000_a_second_also_after_rewinding() {
    let mut run = play("reads lease", "wait 1 ms; concurrent C1 1000 gets; wait 199 ms");
    for (now, answers) in [(1_200_000, 9_000), (1_060_000, 2_000), (1_100_000, 4_000)] {
        run.seek(Target { at: Time(now), step: None }, &mut || true);
        let found = run.system().operations().periods().between(Time(1_020_000), Time(u64::MAX), Time(now));
        assert_eq!((found.answers, found.throughput()), (answers, 50_000));
        assert_eq!(
            (found.median, found.p99, open_requests(&run)),
            (Span::millis(20), Span::millis(20), 1_000)
        );
    }
    assert_eq!(run.mismatch(), None);
}

#[test]
fn the_load_can_be_changed_and_stopped_and_a_crash_ends_it() {
    for (lines, open) in [
        ("concurrent C1 80 gets", 80),
        ("concurrent C1 3 puts", 3),
        ("concurrent C1 0 puts", 0),
        ("quiet C1", 0),
        ("quiet C1; wait 200 ms; concurrent C1 7 puts", 7),
        ("crash C1; restart C1", 0),
        ("crash C1; restart C1; concurrent C1 5 puts", 5),
        ("put C1 x 5; get C1 x; until C1 has the answer 5", 50),
    ] {
        let run = play(
            "batching on",
            &format!("concurrent C1 50 puts; wait 100 ms; {lines}; wait 200 ms; expect all properties hold"),
        );
        assert_eq!((open_requests(&run), verdict(&run)), (open, &Linearizability::Holds), "{lines}");
    }
}

#[test]
fn every_request_returns_once_although_the_leader_crashes() {
    let run = play(
        "batching on; reads read-index",
        "concurrent C1 1000 requests with 50% puts of 100 bytes; wait 115 ms; ask S2 snapshot; crash S1; quiet C1; wait 100 ms; \
         crash S2; restart S2; wait 5 s; expect all properties hold",
    );
    let (mut called, mut returned) = (Vec::new(), Vec::new());
    run.replay_between(Time::ZERO, run.now().at, &mut |world| {
        for event in &world.last_step().events {
            match event {
                WorldEvent::Handed {
                    node: C1,
                    output: Output::Client(clerk::Output::Called { number, .. }),
                } => called.push(*number),
                WorldEvent::Handed {
                    node: C1,
                    output: Output::Client(clerk::Output::Returned { number, .. }),
                } => returned.push(*number),
                _ => {}
            }
        }
    });
    returned.sort_unstable();
    assert!(called.len() > 2_000 && called == returned);
    assert_eq!(verdict(&run), &Linearizability::Holds);
    let store = &server(run.world(), NodeId(1)).unwrap().store;
    assert!(store.len() > 500 && store.with_prefix(&"k".into()).all(|(_, held)| held.value.len() == 100));
}

#[test]
fn a_wrong_answer_outside_the_sample_is_noticed() {
    // C1 goes on reading from S1, which the other servers have replaced.
    let run = play(
        "reads local",
        "partition S1 C1 | S2 S3 C2 C3; concurrent C1 100 gets; put C2 k7 new; until fresh-reads is broken",
    );
    assert!(
        matches!(verdict(&run), Linearizability::Unknown(wrong) if wrong.session.stream > 1 && wrong.op.key().as_str() == "k7")
    );
}

#[test]
fn the_records_keep_a_sample_and_say_so() {
    let run = play("", "concurrent C1 100 puts; wait 1 s");
    let (history, is_complete) =
        run.system().linearization().unwrap().between(Time(1_000_000), run.now().at, 1_000);
    assert!(!is_complete && history.iter().all(|one| one.session.stream == 1 && !one.asked));
    // A reply leaves after the 100 writes before it, so each request takes 220 ms. C3 has put a key before.
    assert_eq!((history.len(), run.system().operations().iter().count()), (5, 6));
    let commits = run.marks().filter(|mark| matches!(mark.kind, MarkKind::Commit(_))).count();
    assert!((45..=51).contains(&commits), "{commits}");
    let answer = run.trace().rfind(|step| step.node() == Some(C1)).unwrap();
    assert!(describe_step(answer, run.system().roster()).text.ends_with("” is done."));
}

#[test]
fn time_advances_although_operations_take_none() {
    let none = (Span::ZERO, Span::ZERO);
    let mut run = Timeline::<Monitor>::open(Config {
        servers: 3,
        latency: none,
        disk_latency: none,
        ..Config::default()
    })
    .unwrap();
    while run.step(Time(2_000_000)) {}
    run.act(Act::Concurrent { client: C1, requests: 2, writes: 500, value_bytes: 0 }).unwrap();
    assert!((0..10_000).any(|_| !run.step(Time(2_000_009))));
    assert_eq!(run.system().operations().periods().iter().last().unwrap().answers, 20);
}

#[test]
fn the_action_is_saved_and_written_as_it_was_read() {
    for line in [
        "concurrent C1 9 gets",
        "concurrent C1 9 puts of 256 bytes",
        "concurrent C1 9 requests with 20% puts",
    ] {
        let json = play("", &format!("{line}; wait 50 ms")).saved_run().to_json().unwrap();
        let story = write(&SavedRun::from_json(&json).unwrap(), "T").unwrap();
        assert!(story.lines().any(|written| written == line), "{story}");
    }
}

#[test]
fn an_impossible_load_is_refused_with_a_remedy() {
    for (service, client, requests, writes, value_bytes, remedy) in [
        (Service::Sessions, C1, 1_001, 0, 0, "at most 1000 requests"),
        (Service::Sessions, C1, 1, 1_001, 0, "1000 writes"),
        (Service::Sessions, C1, 1, 0, 16_385, "16384 bytes"),
        (Service::Sessions, NodeId(0), 1, 0, 0, "the first one is C1"),
        (Service::Versions, C1, 1, 0, 0, "use `load`"),
    ] {
        let mut run = Timeline::<Monitor>::open(Config { servers: 3, service, ..Config::default() }).unwrap();
        let error = run.act(Act::Concurrent { client, requests, writes, value_bytes }).unwrap_err();
        assert!(error.contains(remedy), "{error}");
    }
}

#[test]
fn a_message_has_the_size_of_its_keys_and_values() {
    let (session, number) = (Session::new(C1, 1), 1);
    let request = |op| Message::Request { session, number, op }.payload_bytes();
    let reply = |reply| Message::Reply { session, number, outcome: Outcome::Done(reply) }.payload_bytes();
    assert_eq!(request(Op::Put { key: "x".into(), value: "12".into() }), 3);
    assert_eq!(request(Op::Cas { key: "x".into(), expected: Some("1234".into()), value: "12".into() }), 7);
    assert_eq!([Reply::Done, Reply::Value(Some("12".into()))].map(reply), [0, 2]);
}

#[test]
fn all_properties_hold_under_random_faults() {
    let mut answered = 0;
    for seed in 1..=if crate::is_proof() { 300 } else { 8 } {
        let (outcome, saved) = Run::new(Plan::draw(seed, &profile::CONCURRENT, 5)).trial();
        assert_eq!(outcome.violations, [], "seed {seed}");
        let mut run = Timeline::from_saved_run(saved).unwrap();
        run.seek(Target { at: outcome.at, step: None }, &mut || true);
        assert_eq!((verdict(&run), run.mismatch()), (&Linearizability::Holds, None), "seed {seed}");
        answered += run
            .system()
            .operations()
            .iter()
            .filter(|one| one.session.stream > 0 && one.returned.is_some())
            .count();
    }
    assert!(answered > 100, "{answered}");
}

#[test]
fn the_checkers_notice_a_rule_that_is_off_by_the_streams_alone() {
    for (rule, property) in [
        ("duplicate-detection", Property::ExactlyOnce),
        ("retry-keeps-number", Property::ExactlyOnce),
        ("answer-after-apply", Property::ExactlyOnce),
        ("reads-through-the-log", Property::FreshReads),
        ("retry-until-answered", Property::AnswerInTime),
    ] {
        let is_noticed = |seed| {
            let mut plan = Plan::draw(seed, &profile::CONCURRENT, 10);
            plan.config.without.push(rule.into());
            // The clients' own loads begin with one get, and then pause for the whole run.
            plan.loads
                .iter_mut()
                .for_each(|(every, workload)| (*every, workload.writes) = (Span::secs(60), 0));
            let violations = Run::new(plan).until(|broken| broken == property).violations;
            violations.iter().any(|one| one.property == property && !one.why.contains("operation 1 "))
        };
        assert!((1..=40).any(is_noticed), "{rule}");
    }
}
