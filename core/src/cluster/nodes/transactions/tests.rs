//! Transactions under faults: they always end in the same way everywhere, and the checks notice if not.

use super::*;
use crate::base::rng::KeyedRng;
use crate::base::rules::Rule as _;
use crate::base::time::{Span, Time};
use crate::cluster::nodes::View;
use crate::cluster::{Act, AnyNode, Kind, Monitor, Roster};
use crate::protocols::two_phase_commit::{Records, Rule, Rules};
use crate::sim::timeline::Timeline;
use crate::sim::{Fault, FlightAction, LinkState, World};

fn config(seed: u64) -> Cluster {
    let others = [("participant".into(), 3)].into();
    Cluster { servers: 0, clients: 0, workers: 0, others, seed, ..Cluster::default() }
}

fn open(config: Cluster) -> (Timeline<Monitor>, Roster) {
    let roster = config.roster();
    (Timeline::open(config).unwrap(), roster)
}

fn run_for(run: &mut Timeline<Monitor>, span: Span) {
    let until = run.now().at + span;
    while run.step(until) {}
}

/// The records of all participants.
fn records(run: &Timeline<Monitor>, roster: Roster) -> Vec<Records> {
    let view = |node| match run.world().view(node) {
        Some(View::Participant(view)) => Some(view.records.clone()),
        _ => None,
    };
    roster.all(Kind::Participant).filter_map(view).collect()
}

#[test]
fn whatever_crashes_every_transaction_ends_in_the_same_way_everywhere() {
    let (mut committed, mut aborted) = (0, 0);
    for seed in 0..150 {
        let (mut run, roster) = open(Cluster { loss: 50, duplication: 50, ..config(seed) });
        let rng = KeyedRng::new(seed);
        let manager = roster.all(Kind::Manager).next().unwrap();
        for round in 0..12 {
            // What cannot be done now (a crash of a node that is down) is refused, and that is fine.
            let _ = run.act(Act::Ask { node: manager, what: "begin".into() });
            let node = NodeId(rng.key(1).key(round).below(4) as u16);
            let act: Act = match rng.key(2).key(round).below(4) {
                0 => Fault::Crash { node }.into(),
                1 => Fault::Restart { node }.into(),
                2 => Fault::Isolate { node }.into(),
                _ => Fault::Heal.into(),
            };
            run_for(&mut run, Span::millis(u64::from(rng.key(3).key(round).below(40))));
            let _ = run.act(act);
            run_for(&mut run, Span::millis(u64::from(rng.key(4).key(round).below(900))));
        }
        run.act(Fault::Heal).unwrap();
        for node in run.world().ids().collect::<Vec<_>>() {
            let _ = run.act(Fault::Restart { node });
        }
        run_for(&mut run, Span::secs(20));
        let violations = run.system().verdicts().violations();
        assert!(violations.is_empty(), "seed {seed}: {violations:?}");
        for record in records(&run, roster) {
            assert!(
                record.values().all(|&state| state != State::Prepared),
                "seed {seed}: somebody is still blocked"
            );
            committed += record.values().filter(|&&state| state == State::Committed).count();
            aborted += record.values().filter(|&&state| state == State::Aborted).count();
        }
    }
    assert!(committed > 500 && aborted > 500, "{committed} committed, {aborted} aborted");
}

#[test]
fn a_no_aborts_the_transaction_everywhere() {
    let (mut run, roster) = open(config(1));
    let (manager, second) = (roster.named("manager").unwrap(), roster.named("P2").unwrap());
    run_for(&mut run, Span::millis(10));
    run.act(Act::Ask { node: second, what: "refuse".into() }).unwrap();
    run.act(Act::Ask { node: manager, what: "begin".into() }).unwrap();
    run_for(&mut run, Span::secs(5));
    assert!(records(&run, roster).iter().all(|record| record[&1] == State::Aborted));
    let refused = run.act(Act::Ask { node: second, what: "begin".into() }).unwrap_err();
    assert!(refused.contains("use `refuse`"), "{refused}");
}

fn until(run: &mut Timeline<Monitor>, is_so: impl Fn(&World<AnyNode>) -> bool) {
    while !is_so(run.world()) {
        assert!(run.step(Time::ZERO + Span::secs(10)), "it never happens");
    }
}

/// P2 votes yes and crashes. Then it is asked again, and would rather say no.
fn crash_after_the_vote(run: &mut Timeline<Monitor>, [manager, _, second]: [NodeId; 3]) {
    let asked = |world: &World<AnyNode>| {
        world.flights().map(|one| (one.id, one.to)).filter(|one| one.1 == second).max()
    };
    until(run, |world| asked(world).is_some());
    for fate in [FlightAction::Duplicate, FlightAction::Hold] {
        let (flight, _) = asked(run.world()).unwrap();
        run.act(Fault::Flight { flight, fate }).unwrap();
    }
    let (again, _) = asked(run.world()).unwrap();
    until(
        run,
        |world| matches!(world.view(manager), Some(View::Manager(view)) if view.ledger.open.get(&1) == Some(&Some(true))),
    );
    run.act(Fault::Crash { node: second }).unwrap();
    run_for(run, Span::millis(50));
    run.act(Fault::Restart { node: second }).unwrap();
    run_for(run, Span::millis(1));
    run.act(Act::Ask { node: second, what: "refuse".into() }).unwrap();
    run.act(Fault::Flight { flight: again, fate: FlightAction::Release }).unwrap();
}

/// P1 commits, and the manager crashes before it could tell P2.
fn crash_after_the_decision(run: &mut Timeline<Monitor>, [manager, first, second]: [NodeId; 3]) {
    let stands = |world: &World<AnyNode>, node, state| matches!(world.view(node), Some(View::Participant(view)) if view.records.get(&1) == Some(&state));
    until(run, |world| stands(world, second, State::Prepared));
    run.act(Fault::Link { from: manager, to: second, state: LinkState::Cut }).unwrap();
    until(run, |world| stands(world, first, State::Committed));
    run.act(Fault::Crash { node: manager }).unwrap();
    run.act(Fault::Restart { node: manager }).unwrap();
    run.act(Fault::Heal).unwrap();
}

#[test]
fn each_write_before_a_message_is_needed() {
    type Faults = fn(&mut Timeline<Monitor>, [NodeId; 3]);
    let writes: [(Rule, Faults); 2] =
        [(Rule::VoteLogged, crash_after_the_vote), (Rule::DecisionLogged, crash_after_the_decision)];
    for (rule, faults) in writes {
        for without in [None, Some(rule.name().into())] {
            let is_off = without.is_some();
            let without = without.into_iter().collect();
            let (mut run, roster) = open(Cluster { without, ..config(1) });
            let nodes = ["manager", "P1", "P2"].map(|name| roster.named(name).unwrap());
            run_for(&mut run, Span::millis(10));
            run.act(Act::Ask { node: nodes[0], what: "begin".into() }).unwrap();
            faults(&mut run, nodes);
            run_for(&mut run, Span::secs(5));
            assert_eq!(run.system().verdicts().of(Property::SameDecision).is_some(), is_off, "{rule:?}");
            let first = run.system().verdicts().violations().first().map(|violation| violation.property);
            assert_eq!(first, is_off.then_some(Property::PromisesDurable), "{rule:?}");
        }
    }
}

#[test]
fn different_ends_and_missing_votes_are_noticed() {
    let config = Config { manager: NodeId(0), participants: [1, 2, 3].map(NodeId).into(), rules: Rules::ALL };
    let judged = |states: &[(u16, State)]| {
        let (mut seen, mut verdicts) = (BTreeMap::new(), Verdicts::new());
        for &(node, state) in states {
            let view = Participant { config: config.clone(), records: [(1, state)].into(), refuses: false };
            Participant::check(&mut seen, NodeId(node), &view, &mut verdicts);
        }
        verdicts.violations().iter().map(|violation| violation.property).collect::<Vec<_>>()
    };
    let (yes, committed, aborted) = (State::Prepared, State::Committed, State::Aborted);
    assert_eq!(
        judged(&[(1, yes), (2, yes), (3, yes), (1, committed), (2, aborted)]),
        [Property::SameDecision]
    );
    assert_eq!(judged(&[(1, yes), (2, yes), (1, committed)]), [Property::EveryVoteCounts]);
    assert_eq!(judged(&[(1, yes), (2, yes), (3, yes), (1, committed), (2, committed)]), []);
}
