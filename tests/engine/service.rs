//! The records of the key/value service against the steps of random runs, and its named actions.

use splitbrain::base::time::{Span, Time};
use splitbrain::check::linearizable::{self, Model};
use splitbrain::cluster::monitor::{Highlight, MarkKind};
use splitbrain::cluster::nodes::{Note, View};
use splitbrain::cluster::operations::seen;
use splitbrain::cluster::roster::{leader, server};
use splitbrain::cluster::service::events::PathEventKind;
use splitbrain::cluster::service::linearization::{Interval, Linearizability};
use splitbrain::cluster::service::replicas::ApplyResult;
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::server::Reads;
use splitbrain::protocols::kv::{self, Op, Reply, Service, Store};
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};
use splitbrain::simulation::Simulation;
use splitbrain::swarm::rng::Rng;
use std::collections::BTreeSet;

const C1: NodeId = NodeId(3);

type Run = Timeline<Monitor>;

/// Three servers and three clients, two seconds old, and the leader.
fn open(config: Config) -> (Run, NodeId) {
    let mut run = Run::open(Config { servers: 3, clients: 3, workers: 0, ..config }).unwrap();
    play(&mut run, 2_000);
    let leader = leader(run.world()).unwrap_or(NodeId(0));
    (run, leader)
}

fn play(run: &mut Run, millis: u64) {
    let until = run.world().now() + Span::millis(millis);
    while run.step(until) {}
}

fn load(node: NodeId, value: &str) -> Act {
    let fields = value.trim_start_matches('{');
    serde_json::from_str(&format!(r#"{{"do":"load","client":{},"readable":true,{fields}"#, node.0)).unwrap()
}

fn append(value: &str) -> Act {
    Act::Append { client: C1, key: "x".into(), value: value.into() }
}

fn history(run: &Run) -> Vec<&Interval> {
    let (all, is_complete) =
        run.system().linearization().unwrap().between(Time::ZERO, Time(u64::MAX), usize::MAX);
    assert!(is_complete);
    all
}

/// Plays a run under a load and random faults, and calls `look` after each step that no action caused.
fn play_with_faults(config: Config, look: &mut dyn FnMut(&Run)) -> Run {
    play_with_more_faults(config, &mut || None, look)
}

/// Like `play_with_faults`, with an action from `more` after each fault.
fn play_with_more_faults(
    config: Config,
    more: &mut dyn FnMut() -> Option<Act>,
    look: &mut dyn FnMut(&Run),
) -> Run {
    let mut rng = Rng::new(config.seed, 3);
    let shares = if config.service == Service::Versions { "" } else { r#","cas":200,"deletes":100"# };
    let workload = format!(r#"{{"every":20000,"keys":2,"writes":500{shares}}}"#);
    let (mut run, _) = open(Config { loss: 30, duplication: 30, max_raft_state: Some(900), ..config });
    for _ in 0..16 {
        let node = NodeId(rng.below(6) as u16);
        let first = leader(run.world()).unwrap_or(node);
        let act = match rng.below(8) {
            0 => Fault::Crash { node }.into(),
            1 => Fault::Isolate { node: first }.into(),
            2 => Fault::Partition {
                groups: vec![
                    vec![first, C1],
                    run.world().ids().filter(|&id| id != first && id != C1).collect(),
                ],
            }
            .into(),
            3 => Act::TakeSnapshot { node },
            4 | 5 => Fault::Heal.into(),
            _ => Fault::Restart {
                node: run.world().ids().find(|&id| run.world().view(id).is_none()).unwrap_or(node),
            }
            .into(),
        };
        // Some actions are not possible at this moment.
        for act in (3..6).map(|client| load(NodeId(client), &workload)).chain([act]).chain(more()) {
            let _ = run.act(act);
        }
        let until = run.world().now() + rng.within(Span::millis(50), Span::millis(900));
        while run.step(until) {
            look(&run);
        }
    }
    run
}

/// Checks that the points lie in their intervals, and that one store gives every answer in their order.
fn assert_valid_order(run: &Run) {
    let mut all = history(run);
    all.sort_by_key(|one| one.point.map(|point| point.order));
    let (mut store, mut last_step) = (Store::default(), 0);
    for one in all {
        let answer = one.returned.as_ref().filter(|(reply, _)| *reply != Reply::Maybe);
        let Some(point) = one.point else {
            assert_eq!(answer, None, "{one:?}");
            continue;
        };
        assert!(point.moment >= one.called && point.moment.step >= last_step, "{one:?}");
        last_step = point.moment.step;
        let given = store.apply(&one.op);
        assert!(
            answer.is_none_or(|(reply, returned)| *reply == given && point.moment < *returned),
            "{one:?} got {given:?}"
        );
    }
}

/// Checks that the verdict does not contradict the full checker, and returns whether that finds the history
/// linearizable.
fn check_verdict(run: &Run) -> Option<bool> {
    let convert = |one: &&Interval| {
        let process = u64::from(one.session.client.0) | one.session.incarnation << 16;
        let returned = one.returned.as_ref().map(|(reply, moment)| (reply, moment.step * 2));
        seen(process, &one.op, one.called.step * 2 + 1, returned)
    };
    let operations: Vec<_> = history(run).iter().filter_map(convert).collect();
    let &Config { seed, service, .. } = run.config();
    let model = if service == Service::Versions { Model::Versions } else { Model::KeyValue };
    let truth = linearizable::check(&operations, model, 1_000_000).is_linearizable();
    match run.system().linearization().unwrap().verdict() {
        Linearizability::Holds => {
            assert_valid_order(run);
            assert_ne!(truth, Some(false), "seed {seed}");
        }
        Linearizability::Violated(_) => assert_ne!(truth, Some(true), "seed {seed}"),
        _ => {}
    }
    truth
}

#[test]
fn the_points_give_one_valid_order_with_every_safe_way_to_read() {
    let mut points = 0;
    for seed in 0..crate::scaled(120) {
        let reads = [Reads::Log, Reads::ReadIndex, Reads::Lease][seed as usize % 3];
        let service = if seed % 4 == 0 { Service::Versions } else { Service::Sessions };
        let run = play_with_faults(Config { seed, reads, service, ..Config::default() }, &mut |_| {});
        assert_eq!(*run.system().linearization().unwrap().verdict(), Linearizability::Holds, "seed {seed}");
        assert_valid_order(&run);
        points += history(&run).iter().filter(|one| one.point.is_some()).count();
    }
    assert!(points > crate::scaled(5_000), "{points}");
}

#[test]
fn with_a_rule_off_the_verdict_never_contradicts_the_full_checker() {
    let rules = [
        "reads-through-the-log",
        "duplicate-detection",
        "answer-after-apply",
        "retry-keeps-number",
        "versions-checked",
    ];
    let (mut violated, mut missed) = (0, 0);
    for seed in 0..crate::scaled(100) {
        let rule = rules[seed as usize % rules.len()];
        let service = if rule == "versions-checked" { Service::Versions } else { Service::Sessions };
        let run = play_with_faults(
            Config { seed, service, without: vec![rule.into()], ..Config::default() },
            &mut |_| {},
        );
        let truth = check_verdict(&run);
        match run.system().linearization().unwrap().verdict() {
            Linearizability::Violated(_) => violated += 1,
            _ => missed += usize::from(truth == Some(false)),
        }
    }
    assert!(violated >= crate::scaled(30) && missed * 4 <= violated, "{violated} found, {missed} missed");
}

#[test]
fn the_verdict_is_right_with_wiped_disks_locks_and_switched_rules_also_after_a_seek_and_in_a_branch() {
    let rules = [
        "reads-through-the-log",
        "duplicate-detection",
        "answer-after-apply",
        "answer-only-own-operation",
        "retry-keeps-number",
        "sessions-in-snapshot",
        "restore-before-delivery",
        "new-session-after-crash",
        "versions-checked",
        "maybe-after-retry",
    ];
    let (mut holds, mut violated) = (0, 0);
    for seed in 0..crate::scaled(100) {
        let mut rng = Rng::new(seed, 4);
        let mut more = || {
            let (node, key) = (NodeId(rng.below(6) as u16), "x".into());
            Some(match rng.below(8) {
                0 => Fault::Wipe { node }.into(),
                1 | 2 => Act::Lock { client: node, key },
                3 => Act::Unlock { client: node, key },
                kind => Act::Rule { rule: rules[seed as usize % rules.len()].into(), on: kind == 4 },
            })
        };
        let service = if seed % 3 == 0 { Service::Versions } else { Service::Sessions };
        let config = Config { seed, service, ..Config::default() };
        let mut run = play_with_more_faults(config, &mut more, &mut |_| {});
        check_verdict(&run);
        let state = |run: &Run| {
            let verdict = run.system().linearization().unwrap().verdict().clone();
            (verdict, history(run).into_iter().cloned().collect::<Vec<_>>())
        };
        let (end, at_end) = (run.now().at, state(&run));
        holds += usize::from(at_end.0 == Linearizability::Holds);
        violated += usize::from(matches!(at_end.0, Linearizability::Violated(_)));
        let seek = |run: &mut Run, at| run.seek(Target { at, step: None }, &mut || true);
        seek(&mut run, Time(end.0 / 2));
        check_verdict(&run);
        seek(&mut run, end);
        assert_eq!(state(&run), at_end, "seed {seed}");
        seek(&mut run, Time(end.0 / 2));
        run.act(Fault::Heal).unwrap();
        play(&mut run, 1_000);
        check_verdict(&run);
    }
    assert!(
        holds >= crate::scaled(10) && violated >= crate::scaled(10),
        "{holds} hold, {violated} are violated"
    );
}

#[test]
fn a_server_has_skipped_as_many_entries_as_its_notes_say_and_only_repeated_ones() {
    let mut skips = 0;
    for seed in 0..60 {
        let without = if seed % 3 == 0 { vec!["sessions-on-every-replica".into()] } else { Vec::new() };
        play_with_faults(Config { seed, without, ..Config::default() }, &mut |run| {
            let step = run.world().last_step();
            let Some(change) = &step.change else { return };
            let (Some(View::Server(before)), Some(View::Server(after))) = change.views() else { return };
            if after.raft.log.base_index() > before.last_applied {
                return;
            }
            let is_skipped =
                |&index: &u64| run.system().replicas().result(change.node, index) == ApplyResult::Skipped;
            let skipped: Vec<u64> =
                (before.last_applied + 1..=after.last_applied).filter(is_skipped).collect();
            let notes = step.notes().filter(|note| **note == Note::Kv(kv::Note::SkippedDuplicate));
            assert_eq!(skipped.len(), notes.count(), "seed {seed}, step {}", step.number);
            for index in skipped {
                let log = run.system().applied_log();
                let command = log.entry(index).unwrap().command();
                assert!(log.range(0, index - 1).iter().any(|link| link.entry.command() == command));
                skips += 1;
            }
        });
    }
    assert!(skips > 30, "{skips}");
}

#[test]
fn every_snapshot_in_memory_or_on_a_disk_has_its_record() {
    for seed in 0..20 {
        play_with_faults(Config { seed, ..Config::default() }, &mut |run| {
            for node in run.system().roster().servers() {
                let on_disk = splitbrain::cluster::quorum::durable(run.world(), node).log.base_index();
                let in_memory = server(run.world(), node).map_or(0, |view| view.raft.log.base_index());
                for index in [on_disk, in_memory].into_iter().filter(|&index| index > 0) {
                    assert!(run.system().replicas().snapshot(node, index).is_some(), "seed {seed}");
                }
            }
        });
    }
}

#[test]
fn a_retried_append_has_its_whole_path_also_after_a_restart_and_a_seek() {
    use PathEventKind::{Committed, Executed, Logged, ReplyLost, Returned, Skipped};
    let (mut run, old) = open(Config::default());
    run.act(append("b")).unwrap();
    while run.system().applied_log().last_index() == 0 {
        play(&mut run, 1);
    }
    run.act(Fault::Isolate { node: old }).unwrap();
    let before = run.now();
    play(&mut run, 4_000);
    let path = &run.system().operations().traced().next().unwrap().path;
    let is_main = |kind| matches!(kind, Logged | Committed | Executed | ReplyLost | Skipped | Returned);
    let main: Vec<_> =
        path.iter().filter(|event| is_main(event.kind)).map(|event| (event.kind, event.index)).collect();
    let (one, two) = (Some(1), Some(2));
    let expected = [
        (Logged, one),
        (Committed, one),
        (Executed, one),
        (ReplyLost, None),
        (Logged, two),
        (Committed, two),
        (Skipped, two),
        (Returned, None),
    ];
    assert_eq!(main, expected);
    let mut highlights: Vec<_> = run
        .marks()
        .filter_map(|mark| match mark.kind {
            MarkKind::Highlight(highlight) => Some(highlight),
            _ => None,
        })
        .collect();
    highlights.dedup();
    assert_eq!(highlights, [Highlight::ReplyLost, Highlight::RequestTimedOut, Highlight::DuplicateSkipped]);

    let node = run.world().ids().find(|&node| node != old && Some(node) != leader(run.world())).unwrap();
    let result = |run: &Run| run.system().replicas().result(node, 2);
    assert_eq!(result(&run), ApplyResult::Skipped);
    for act in [
        Fault::Crash { node }.into(),
        Act::Rule { rule: "duplicate-detection".into(), on: false },
        Fault::Restart { node }.into(),
    ] {
        run.act(act).unwrap();
    }
    play(&mut run, 1_000);
    assert_eq!((server(run.world(), node).unwrap().last_applied, result(&run)), (2, ApplyResult::Executed));
    run.seek(Target { at: before.at + Span::millis(3_999), step: None }, &mut || true);
    assert_eq!(result(&run), ApplyResult::Skipped);
}

#[test]
fn a_snapshot_on_request_is_saved_with_the_run_and_reaches_a_server_that_fell_behind() {
    let (mut run, node) = open(Config::default());
    let (snapshot, behind) = (Act::TakeSnapshot { node }, NodeId((node.0 + 1) % 3));
    assert!(run.act(snapshot.clone()).unwrap_err().contains("has no applied entry"));
    run.act(Fault::Crash { node: behind }).unwrap();
    run.act(append("a")).unwrap();
    play(&mut run, 2_000);
    run.act(snapshot).unwrap();
    run.act(Fault::Restart { node: behind }).unwrap();
    play(&mut run, 500);
    let records = [node, behind].map(|server| run.system().replicas().snapshot(server, 1).unwrap());
    assert_eq!(records.map(|record| record.from), [None, Some(node)]);
    assert_eq!(records[1].state().store.get(&"x".into()), Some(&"a".into()));
    assert!(run.system().verdicts().violations().is_empty());
    let saved = SavedRun::from_json(&run.saved_run().to_json().unwrap()).unwrap();
    let mut again = Run::from_saved_run(saved).unwrap();
    again.seek(Target { at: run.now().at, step: None }, &mut || true);
    assert_eq!(again.world().fingerprint(), run.world().fingerprint());
}

#[test]
fn a_story_asks_for_a_snapshot_or_a_load_by_name_and_is_written_back_alike() {
    let lines = ["ask C1 load {\"every\":9000,\"keys\":2,\"writes\":700}", "ask S1 snapshot"];
    let mut run = Simulation::open(Config { servers: 1, ..Config::default() }).unwrap();
    run.play(&lines.join("\nwait 2 s\n")).unwrap();
    let written = run.story("Names").unwrap();
    assert!(lines.iter().all(|line| written.contains(line)), "{written}");

    for (line, complaint) in [
        ("ask C1 load {}", "this is not a load"),
        ("ask S1 snapshto", "did you mean `ask S1 snapshot`"),
        ("ask S1 snapshot 5", "takes no value"),
        ("ask C1 snapshot", "C1 cannot take a snapshot"),
        ("ask S1 begin", "S1 cannot be asked for `begin`"),
    ] {
        let error = run.play(line).unwrap_err().to_string();
        assert!(error.contains(complaint), "{line}: {error}");
    }
}

#[test]
fn a_readable_load_writes_short_values_that_all_differ_and_keeps_the_users_own_operations() {
    let (mut run, _) = open(Config::default());
    assert!(run.act(load(C1, r#"{"every":1,"keys":0,"writes":1}"#)).unwrap_err().contains("out of range"));
    let on_a_server = run.act(load(NodeId(0), r#"{"every":1,"keys":1,"writes":1}"#));
    assert!(on_a_server.unwrap_err().contains("S1 is not a client"));
    run.act(append("mine")).unwrap();
    for client in 3..5 {
        run.act(load(NodeId(client), r#"{"every":1000,"keys":3,"writes":1000}"#)).unwrap();
    }
    play(&mut run, 10_000);
    let all = history(&run);
    let keys: BTreeSet<&str> = all.iter().map(|one| one.op.key().as_str()).collect();
    assert_eq!(Vec::from_iter(keys), ["x", "y", "z"]);
    let values: BTreeSet<&str> = all.iter().map(|one| one.op.value().unwrap().as_str()).collect();
    assert!(values.len() == all.len() && values.contains("a7") && values.contains("b12"), "{values:?}");
    let asked: Vec<&Op> = run
        .system()
        .operations()
        .traced()
        .map(|one| &one.operation)
        .filter(|one| one.asked)
        .map(|one| &one.op)
        .collect();
    assert!(all.len() > 300 && asked == [&all[0].op], "{asked:?}");
}

#[test]
fn only_a_cluster_that_just_runs_jobs_may_lack_servers() {
    let jobs = Config { servers: 0, clients: 0, ..Config::default() };
    assert_eq!(jobs.check(), Ok(()));
    let coordinator = splitbrain::cluster::config::Coordination::Replicated;
    for config in [
        Config { clients: 1, ..jobs.clone() },
        Config { workers: 0, ..jobs.clone() },
        Config { coordinator, ..jobs },
    ] {
        assert!(config.check().unwrap_err().contains("0 servers"));
    }
}

#[test]
fn a_get_that_misses_a_put_that_returned_early_is_not_linearizable() {
    let story = include_str!("../../core/scenarios/rules/put-waits-for-answer.txt");
    let run = splitbrain_tests::stories::parse(story).unwrap().run().unwrap().timeline;
    let verdict = run.system().linearization().unwrap().verdict();
    assert!(matches!(verdict, Linearizability::Violated(get) if get.op.is_read()), "{verdict:?}");
}
