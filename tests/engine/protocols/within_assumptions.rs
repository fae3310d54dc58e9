//! Property-based: under random assumptions, no searched or shrunk run breaks one of them.
//!
//! The oracle here reads the steps of a replay, and shares no code with the engine's monitor.

use super::*;
use splitbrain::search::guided::GuidedSearch;
use splitbrain::search::protocol::ProtocolSearch;
use splitbrain::search::random::{FaultCategory, Options, StartState};
use splitbrain::search::shrink::Shrink;
use splitbrain::sim::timeline::SavedRun;
use splitbrain::sim::{Action, Cause, Fate, Fault, FlightAction, LinkState, Missed, Status, WorldEvent};
use splitbrain::swarm::rng::Rng;
use std::collections::{BTreeMap, BTreeSet};

const STATEMENTS: [(&str, &str); 12] = [
    ("links", "{ links: 'fifo' }"),
    ("loss", "{ loss: false }"),
    ("duplicates", "{ duplicates: false }"),
    ("crashes", "{ crashes: 1 }"),
    ("restarts", "{ restarts: false }"),
    ("pauses", "{ pauses: false }"),
    ("partitions", "{ partitions: false }"),
    ("delay", "{ delay: 60 }"),
    ("timers", "{ timers: 'punctual' }"),
    ("drift", "{ clocks: { drift: 0.05 } }"),
    ("offset", "{ clocks: { offset: 30 } }"),
    ("own-1", "() => isUp('N1')"),
];

/// Almost any fault breaks this protocol after a while, so the shrinker has runs with many faults to work on.
const FRAGILE: &str = "
    const s = disk({ sent: 0, last: {}, surprises: 0 });
    start(() => after(100, 'tick'));
    timer('tick', () => {
      for (const n of [++s.sent, ++s.sent]) send(others, 'count', { n, at: now() });
      if (s.sent < 20) after(100, 'tick');
    });
    on('count', ({ n, at }, from) => {
      if (n > (s.last[from] ?? 0) + 2 || Math.abs(now() - at) > 40) s.surprises++;
      s.last[from] = Math.max(n, s.last[from] ?? 0);
    });
    always('few surprises', () => everywhere(() => s.surprises < 6).every(Boolean));";

fn assuming(ids: &BTreeSet<&str>) -> Config {
    let stated = STATEMENTS.iter().filter(|(id, _)| ids.contains(id));
    cluster(&(stated.map(|(_, what)| format!("assume({what});\n")).collect::<String>() + FRAGILE), 3)
}

/// Returns the ids of all `STATEMENTS` that are false of a run.
fn broken_statements(saved: SavedRun<Monitor>) -> BTreeSet<&'static str> {
    let end = saved.saved;
    let mut run = Timeline::from_saved_run(saved).unwrap();
    let (mut broken, mut sent_at, mut newest) = (BTreeSet::new(), BTreeMap::new(), BTreeMap::new());
    // The last moment at which a pause or a partition may have held messages up.
    let (mut held_until, mut was_held) = (Time::ZERO, false);
    // The messages of each node's last step. If it crashes in that step, the last of them may never leave.
    let mut last_sent = BTreeMap::<_, Vec<_>>::new();
    while run.now().step < end.step && run.step(end.at) {
        let (world, step) = (run.world(), run.world().last_step());
        let mut flag = |id, is_broken: bool| broken.extend(is_broken.then_some(id));
        let nodes = [N1, N2, N3];
        let count = |status| nodes.iter().filter(|&&node| world.status(node) == status).count();
        let is_split =
            nodes.iter().any(|&from| nodes.iter().any(|&to| world.link_state(from, to) != LinkState::Open));
        let is_held = is_split || count(Status::Paused) > 0;
        if std::mem::replace(&mut was_held, is_held) {
            held_until = step.at;
        }
        let clocks = nodes.map(|node| world.clock(node).0);
        flag("partitions", is_split);
        flag(
            "pauses",
            count(Status::Paused) > 0 || nodes.iter().any(|&node| world.disk(node).unwrap().stalled),
        );
        flag("crashes", count(Status::Down) > 1);
        flag("own-1", world.status(N1) == Status::Down);
        flag("drift", nodes.iter().any(|&node| world.drift(node).abs() > 50_000));
        flag("offset", clocks.iter().max().unwrap() - clocks.iter().min().unwrap() > 30_000);
        match &step.cause {
            Cause::Arrival { flight, from, to, .. } if sent_at.contains_key(flight) => {
                flag("links", newest.insert((*from, *to), *flight) > Some(*flight));
                flag("delay", step.at.since(held_until.max(sent_at[flight])) > Span::millis(60));
            }
            Cause::Missed { why, .. } => flag("loss", *why != Missed::Down),
            Cause::Action(Action::Fault(fault)) => {
                if let Fault::Flight { flight, fate: FlightAction::Drop } = fault {
                    let mut crashed =
                        last_sent.iter_mut().filter(|(node, _)| world.status(**node) == Status::Down);
                    flag("loss", !crashed.any(|(_, sent)| sent.pop_if(|last| last == flight).is_some()));
                }
                flag("restarts", matches!(fault, Fault::Restart { .. }));
                flag("timers", matches!(fault, Fault::Fire { .. } | Fault::Postpone { .. }));
            }
            _ => {}
        }
        if let Some(node) = step.node().filter(|&node| world.status(node) == Status::Up) {
            let sent = step.events.iter().filter_map(|event| match event {
                WorldEvent::Departed { flight, .. } => Some(*flight),
                _ => None,
            });
            last_sent.insert(node, sent.collect());
        }
        for event in &step.events {
            match event {
                WorldEvent::Departed { fate: Fate::Copy(_), .. } => flag("duplicates", true),
                WorldEvent::Departed { fate: Fate::Lost | Fate::Cut, .. } => flag("loss", true),
                WorldEvent::Departed { flight, .. } => _ = sent_at.insert(*flight, step.at),
                _ => {}
            }
        }
    }
    assert_eq!((run.mismatch(), run.now().step), (None, end.step));
    broken
}

#[test]
fn no_searched_or_shrunk_run_breaks_its_assumptions() {
    let cases = if crate::is_proof() { 1_000 } else { 40 };
    let (mut seen, mut shrunk, mut discarded) = (BTreeSet::new(), 0, 0);
    for case in 0..cases {
        let mut rng = Rng::new(case, 0);
        let assumed: BTreeSet<_> =
            STATEMENTS.iter().map(|(id, _)| *id).filter(|_| rng.happens(500)).collect();
        let config = assuming(&assumed);
        let mut check = |what: &str, saved| {
            let broken = broken_statements(saved);
            assert!(
                broken.is_disjoint(&assumed),
                "case {case}: the {what} run breaks {broken:?} under {assumed:?}"
            );
            seen.extend(broken);
        };
        let mut plain = Run(Timeline::open(config.clone()).unwrap());
        let start = StartState::at(&plain.wait(150).0);
        check("plain", plain.wait(500).0.saved_run());
        let options =
            Options { lasts: Span::secs(1), fault_categories: FaultCategory::ALL.into(), busy: false };
        if start.counted_run(&options, case).1.unwrap().discarded.is_empty() {
            check("random", start.saved_run(&options, case));
        }
        let mut guided = GuidedSearch::from(&start, case);
        while guided.tried() < 2 && guided.advance() {}
        guided.saved_run().into_iter().for_each(|saved| check("guided", saved));
        let (mut search, mut failure) = (ProtocolSearch::new(&config, None).unwrap(), None);
        for seed in 4 * case..4 * case + 4 {
            let run = search.run(seed).unwrap();
            match run.discarded() {
                Some(_) => discarded += 1,
                None => check("searched", run.saved_run()),
            }
            failure = failure.or(run.broken().map(|_| run.saved_run()));
        }
        if let Some(saved) = failure {
            let mut shrink = Shrink::named(&saved, "few surprises").unwrap();
            while shrink.tried() < 30 && shrink.advance() {}
            check("shrunk", shrink.saved_run());
            shrunk += 1;
        }
    }
    assert_eq!(seen.len(), STATEMENTS.len(), "the oracle has only ever seen {seen:?}");
    assert!(shrunk > cases / 2 && discarded <= cases / 20, "{shrunk} shrunk, {discarded} discarded");
}

#[test]
fn a_search_without_one_assumption_breaks_that_one_and_no_other() {
    let config = assuming(&STATEMENTS.iter().map(|(id, _)| *id).collect());
    for (id, _) in STATEMENTS {
        let mut search = ProtocolSearch::new(&config, Some(id.parse().unwrap())).unwrap();
        let mut seen = BTreeSet::new();
        for seed in 1..=12 {
            let run = search.run(seed).unwrap();
            assert_eq!(run.discarded(), None, "{id}, seed {seed}");
            let broken = broken_statements(run.saved_run());
            assert!(
                broken.is_empty() || !run.system.breaches().is_empty(),
                "the monitor misses {broken:?}, seed {seed}"
            );
            seen.extend(broken);
        }
        assert_eq!(seen, [id].into());
        assert!(search.totals().outside > 0, "{id}");
    }
}
