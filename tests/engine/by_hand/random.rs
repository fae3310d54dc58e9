//! Random moves, on clusters with random settings.

use super::promises::assert_promise_kept;
use super::results::Told;
use super::{play, run_lines, seek};
use splitbrain::base::time::Span;
use splitbrain::cluster::act::job_moves;
use splitbrain::cluster::config::setting::{SETTINGS, Setting, ValueKind};
use splitbrain::cluster::quorum::Quorum;
use splitbrain::cluster::roster::{leader, server};
use splitbrain::cluster::{Act, AnyNode, Kind, Monitor, Roster};
use splitbrain::describe::last_move;
use splitbrain::node::{Message as _, Node as _, NodeId};
use splitbrain::protocols::kv::Service;
use splitbrain::protocols::mapreduce::Stage;
use splitbrain::scenario;
use splitbrain::sim::timeline::Timeline;
use splitbrain::sim::{Cause, Fault, FlightAction, Status};
use splitbrain::swarm::rng::Rng;

/// Returns the lines that a setting may have in a cluster. A new row of the table is drawn without a change here.
fn lines_of(setting: &Setting) -> Vec<String> {
    let Some((example, _)) = setting.about.line else { return Vec::new() };
    let (word, _) = example.split_once(' ').unwrap();
    let values: &[&str] = match (setting.name, setting.about.kind) {
        // `draw_cluster` writes these itself.
        ("seed" | "spares" | "clients" | "judged", _) => &[],
        // These break a rule, or replace the service or the servers. `draw_job` has the workers.
        ("without" | "host" | "logs" | "workers" | "coordinator", _) => &[],
        ("reads", _) => &["read-index", "lease"],
        // The examples of these would change nothing in a short run.
        ("servers", _) => &["1", "2", "3", "4"],
        ("maxRaftState", _) => &["256 bytes"],
        ("leaseLook", _) => &["30 ms"],
        ("bandwidth", _) => &["1 Mbit/s"],
        (_, ValueKind::Choice(words)) => words,
        _ => return vec![example.into()],
    };
    values.iter().map(|value| format!("{word} {value}")).collect()
}

/// Returns the line with which C1 writes the key `x`, if it has this version.
fn put(run: &Timeline<Monitor>, version: u64) -> String {
    if run.config().service == Service::Versions {
        format!("put-at C1 x {version} 1")
    } else {
        "put C1 x 1".into()
    }
}

fn draw_cluster(seed: u64, rng: &mut Rng) -> Timeline<Monitor> {
    let mut settings = String::new();
    for lines in SETTINGS.iter().map(lines_of) {
        if let Some(line) = lines.get(rng.below(lines.len() as u32 + 1) as usize) {
            settings += &format!("{line}\n");
        }
    }
    let checks = "judge leader-in-time followers-in-time hand-over-in-time";
    let mut run = play(&format!("title A\nseed {seed}\nspares 1\nclients 2\n{settings}{checks}\nwait 0 ms"));
    let first_put = put(&run, 0);
    run_lines(&mut run, &first_put);
    if rng.happens(500) {
        let spare = run.config().servers + 1;
        run_lines(&mut run, &format!("until not C1 waits\nadd S{spare} by leader"));
    }
    run_lines(&mut run, &format!("wait {} ms\nby-hand on", rng.below(700)));
    run
}

/// The action may not be possible at this moment.
fn draw_move(run: &Timeline<Monitor>, rng: &mut Rng) -> Option<Act> {
    let (world, roster) = (run.world(), run.system().roster());
    let servers: Vec<NodeId> = roster.servers().collect();
    let any = NodeId(rng.below(roster.len().into()) as u16);
    let node = rng.pick(&servers)?;
    let client = rng.pick(&roster.clients().collect::<Vec<_>>())?;
    let between = rng.happens(600).then_some((node, any));

    Some(match rng.below(34) {
        0..=7 => Fault::DeliverAll { between }.into(),
        8..=13 => {
            let timers: Vec<_> = world.timers(any).map(|(timer, _)| timer).collect();
            Fault::Fire { node: any, timer: AnyNode::timer_name(rng.pick(&timers)?) }.into()
        }
        14..=17 => {
            let flight = rng.pick(&world.flights().map(|flight| flight.id).collect::<Vec<_>>())?;
            let fate = rng.pick(&[FlightAction::Deliver, FlightAction::Drop, FlightAction::Duplicate])?;
            Fault::Flight { flight, fate }.into()
        }
        18 if rng.happens(500) => Act::SendTo { client, to: node },
        18 => Act::DropAll { between },
        19 => Fault::Crash { node }.into(),
        20..=22 => Fault::Restart { node }.into(),
        23 => Fault::Isolate { node }.into(),
        24 => Fault::Heal.into(),
        25 => Act::Start { node, command: "a".into() },
        26 | 27 => Act::Start { node: leader(world)?, command: "b".into() },
        28 => Act::Get { client, key: "x".into() },
        29 if run.config().service == Service::Versions => {
            Act::PutAt { client, key: "x".into(), value: "c".into(), version: rng.below(3).into() }
        }
        29 => Act::Append { client, key: "x".into(), value: "c".into() },
        30 => Act::Transfer { node: leader(world)?, to: node },
        31 | 32 => Act::TakeSnapshot { node },
        _ => {
            let voters = servers.into_iter().filter(|&voter| voter != any).collect();
            Act::Members { node: leader(world)?, voters, single: rng.happens(500) }
        }
    })
}

fn is_asked_for(cause: &Cause<AnyNode>, act: &Act, roster: Roster) -> bool {
    let is_worker = |node: &NodeId| roster.kind(*node) == Some(Kind::Worker);
    let is_server = |node: &NodeId| roster.kind(*node) == Some(Kind::Server);
    match (cause, act) {
        (Cause::Timeout { timer, .. }, _) if AnyNode::waits_for_writes(*timer) => true,
        (Cause::Arrival { from, to, .. }, _) if from == to => true,
        (
            Cause::Timeout { node: fired, timer, .. },
            Act::AskForTask { node, .. } | Act::RunTask { node, .. },
        ) => {
            let is_of_store = ["retry", "heartbeat"].contains(&&*AnyNode::timer_name(*timer));
            fired == node || !is_worker(fired) && is_of_store && roster.servers().next().is_some()
        }
        (Cause::Timeout { timer, .. }, Act::TimeOutTask { .. }) => AnyNode::timer_name(*timer) == "overdue",
        (Cause::Timeout { timer, .. }, Act::TimeOutWorker { .. }) => AnyNode::timer_name(*timer) == "ping",
        (Cause::Arrival { from, to, body, .. }, Act::AskForTask { node, .. } | Act::RunTask { node, .. }) => {
            let is_storing_input =
                matches!(act, Act::AskForTask { .. }) && !is_worker(from) && !is_worker(to);
            let is_with_servers = is_server(from) || is_server(to);
            [from, to].contains(&node)
                || is_storing_input
                || is_with_servers
                || body.kind().name == "set of replicas"
        }
        (Cause::Arrival { from, body, .. }, Act::TimeOutWorker { node }) => {
            from != node && ["ping", "answer to a ping"].contains(&body.kind().name)
        }
        (Cause::Timeout { node, timer, .. }, _) => {
            *act == Fault::Fire { node: *node, timer: AnyNode::timer_name(*timer) }.into()
        }
        (Cause::Arrival { from, to, .. }, Act::Fault(Fault::DeliverAll { between })) => {
            between.is_none_or(|pair| pair == (*from, *to) || pair == (*to, *from))
        }
        (Cause::Arrival { flight, .. }, _) => {
            *act == Fault::Flight { flight: *flight, fate: FlightAction::Deliver }.into()
        }
        _ => true,
    }
}

/// Makes a move, takes it back, and makes it again.
fn check_move(run: &mut Timeline<Monitor>, act: &Act) {
    let state = |run: &Timeline<Monitor>| (run.now(), run.world().fingerprint());
    let before = state(run);
    if run.act(act.clone()).is_err() || state(run) == before {
        return;
    }
    let after = state(run);
    for step in run.trace().filter(|step| step.number > before.0.step) {
        assert!(is_asked_for(&step.cause, act, run.system().roster()), "{act:?} caused {:?}", step.cause);
    }
    assert!(run.world().clone().step_until(after.0.at + Span::secs(3_600)).is_none(), "{act:?}");

    seek(run, last_move(run).unwrap().undo.unwrap());
    assert_eq!(state(run), before, "{act:?}");
    seek(run, last_move(run).unwrap().redo.unwrap());
    assert_eq!(state(run), after, "{act:?}");
}

/// Reboots all servers, leaves a minority of the members down, and lets one server after another time out.
fn check_election(mut run: Timeline<Monitor>) {
    let roster = run.system().roster();
    let mut up = Quorum::of(run.world(), roster).members().all();
    for node in roster.servers() {
        run.act(Fault::Crash { node }).unwrap();
    }
    up.truncate(up.len() / 2 + 1);
    for &node in &up {
        run.act(Fault::Restart { node }).unwrap();
    }
    elect_one_of(&mut run, &up);
}

fn elect_one_of(run: &mut Timeline<Monitor>, servers: &[NodeId]) {
    let term = |run: &Timeline<Monitor>, node| server(run.world(), node).unwrap().raft.current_term;
    for &node in servers.iter().cycle().take(4 * servers.len()) {
        // A leader and a spare have no such timer.
        drop(run.act(Fault::Fire { node, timer: "election".into() }));
        run.act(Fault::DeliverAll { between: None }).unwrap();
        if leader(run.world()).is_some_and(|leader| term(run, leader) >= term(run, node)) {
            return;
        }
    }
    panic!("no leader:\n{}", scenario::write(&run.saved_run(), "A").unwrap());
}

#[test]
fn random_moves_are_safe_can_be_undone_and_leave_a_cluster_that_recovers() {
    for seed in 1..=if crate::is_proof() { 1_000 } else { 40 } {
        println!("seed {seed}");
        let rng = &mut Rng::new(seed, 0);
        let mut run = draw_cluster(seed, rng);
        for _ in 0..100 {
            if let Some(act) = draw_move(&run, rng) {
                check_move(&mut run, &act);
            }
        }
        // This fails if the story would take other steps.
        scenario::write(&run.saved_run(), "A").unwrap();

        let servers: Vec<NodeId> = run.system().roster().servers().collect();
        run_lines(&mut run, "heal");
        for &node in &servers {
            if run.world().status(node) == Status::Down {
                run.act(Fault::Restart { node }).unwrap();
            }
        }
        // The last move ends a wait that is longer than any time limit of the checks.
        run_lines(&mut run, "wait 60 s\ndeliver-all C1 <-> C2");
        elect_one_of(&mut run.clone(), &servers);

        let last_put = put(&run, 1);
        run_lines(
            &mut run,
            &format!("by-hand off\n{last_put}\nuntil not C1 waits and not C2 waits within 30 s\nwait 2 s"),
        );
        run_lines(&mut run, "expect all properties hold\nby-hand on");
        assert_eq!(run.mismatch(), None);
        check_election(run);
    }
}

/// Favours what decides elections and deletes entries: timeouts, commands, snapshots, and deliveries that leave a
/// server out.
fn draw_move_of_rivals(run: &Timeline<Monitor>, rng: &mut Rng) -> Option<Act> {
    let servers: Vec<NodeId> = run.system().roster().servers().collect();
    let node = rng.pick(&servers)?;
    let other = rng.pick(&servers)?;
    Some(match rng.below(16) {
        0 | 1 => Fault::Fire { node, timer: "election".into() }.into(),
        2 | 3 => Act::Start { node: leader(run.world())?, command: "a".into() },
        4 => Act::TakeSnapshot { node: leader(run.world())? },
        5 => Fault::Isolate { node: leader(run.world())? }.into(),
        6 => Fault::Fire { node: leader(run.world())?, timer: "heartbeat".into() }.into(),
        7 | 8 => Fault::DeliverAll { between: Some((node, other)) }.into(),
        9..=11 => Fault::DeliverAll { between: None }.into(),
        12 => Fault::Heal.into(),
        _ => draw_move(run, rng)?,
    })
}

#[test]
fn every_election_that_a_move_decides_and_every_entry_that_it_deletes_is_in_its_headline() {
    let mut told = Told::default();
    for seed in 1..=if crate::is_proof() { 2_000 } else { 60 } {
        println!("seed {seed}");
        let rng = &mut Rng::new(seed, 0);
        let servers = 3 + rng.below(3);
        let mut run = match seed % 3 {
            0 => draw_cluster(seed, rng),
            _ => {
                play(&format!("title A\nservers {servers}\nclients 1\nsnapshot-near 1500 bytes\nby-hand on"))
            }
        };
        told.begin_run();
        for _ in 0..200 {
            let before = run.now().step;
            let Some(act) = draw_move_of_rivals(&run, rng) else { continue };
            if run.act(act).is_ok() && run.now().step > before {
                told.check(&run, before);
            }
        }
    }
    println!("{told:?}");
    let counts = [told.wins, told.defeats, told.overwritten_entries, told.entries_lost_to_snapshots];
    assert!(counts.iter().all(|&count| count >= 5), "too few to prove anything: {told:?}");
}

fn draw_job(seed: u64, rng: &mut Rng) -> Timeline<Monitor> {
    let design =
        rng.pick(&["", "long-poll on", "intermediate local", "mapreduce paper", "mapreduce paper"]).unwrap();
    let backups = rng.pick(&["", "backup-after 1 s"]).unwrap();
    let (workers, reduces, wait) = (1 + rng.below(4), 1 + rng.below(2), rng.pick(&[0, 0, 30, 500]).unwrap());
    let (servers, start) = match rng.happens(300) {
        true => ("servers 3\ncoordinator replicated", "until coordinator noted took-over"),
        false => ("servers 0", "wait 5 ms"),
    };
    play(&format!(
        "title A\nseed {seed}\n{servers}\nclients 0\nworkers {workers}\n{design}\n{backups}\n{start}\n\
         text a: the whale\ntext b: the ship\ntext c: a ship\nsubmit word-count into {reduces}\nwait {wait} ms\nby-hand on"
    ))
}

/// A crash of the coordinator would lose the job.
fn draw_fault_of_job(run: &Timeline<Monitor>, rng: &mut Rng) -> Option<Act> {
    let world = run.world();
    let roster = run.system().roster();
    let others: Vec<NodeId> =
        world.ids().filter(|&node| roster.kind(node) != Some(Kind::Coordinator)).collect();
    let node = rng.pick(&others)?;
    let other = NodeId(rng.below(world.len().into()) as u16);

    Some(match rng.below(12) {
        0 | 1 => Fault::DeliverAll { between: rng.happens(700).then_some((node, other)) }.into(),
        2 | 3 => {
            let flight = rng.pick(&world.flights().map(|flight| flight.id).collect::<Vec<_>>())?;
            let fate = rng.pick(&[FlightAction::Deliver, FlightAction::Drop, FlightAction::Duplicate])?;
            Fault::Flight { flight, fate }.into()
        }
        4 => {
            let timers: Vec<_> = world.timers(other).map(|(timer, _)| AnyNode::timer_name(timer)).collect();
            let timer = timers.get(rng.below(timers.len().max(1) as u32) as usize)?.clone();
            // A take-over would lose a job whose input is not stored yet.
            let is_stored = run.system().known_job(None).is_some_and(|job| job.stage > Stage::Loading);
            (is_stored || timer != "take-over").then_some(Fault::Fire { node: other, timer })?.into()
        }
        5 => Act::DropAll { between: Some((node, other)) },
        6 => Fault::Crash { node }.into(),
        7 | 8 => Fault::Restart { node }.into(),
        9 => Fault::Isolate { node }.into(),
        _ => Fault::Heal.into(),
    })
}

#[test]
fn random_moves_of_a_job_do_what_they_say_can_be_undone_and_leave_a_job_that_ends_with_the_right_output() {
    for seed in 1..=if crate::is_proof() { 2_000 } else { 100 } {
        println!("seed {seed}");
        let rng = &mut Rng::new(seed, 0);
        let mut run = draw_job(seed, rng);
        for _ in 0..60 {
            let offered = job_moves(run.config(), run.world());
            let before = run.now().step;
            if !offered.is_empty() && rng.happens(650) {
                let act = &offered[rng.below(offered.len() as u32) as usize];
                check_move(&mut run, act);
                assert!((before + 1..before + 1_000).contains(&run.now().step), "{act:?}");
                assert_promise_kept(&run, act, before);
            } else if let Some(act) = draw_fault_of_job(&run, rng) {
                check_move(&mut run, &act);
            }
        }
        // This fails if the story would take other steps.
        scenario::write(&run.saved_run(), "A").unwrap();

        run_lines(&mut run, "heal");
        for node in run.world().ids() {
            if run.world().status(node) == Status::Down {
                run.act(Fault::Restart { node }).unwrap();
            }
        }
        run_lines(&mut run, "by-hand off\nuntil the job is done within 120 s\nwait 2 s");
        run_lines(&mut run, "expect the output equals the sequential run\nexpect all properties hold");
        assert_eq!(run.mismatch(), None);
    }
}
