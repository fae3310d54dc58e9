//! The searches on the example protocols. `make proofs` runs a thousand seeds of each.

use super::*;
use serde::Deserialize;
use splitbrain::search::guided::GuidedSearch;
use splitbrain::search::model_checking::{Limits, Search};
use splitbrain::search::protocol::{confirm, run, trial};
use splitbrain::search::random::{FaultCategory, Options, StartState};
use splitbrain::search::shrink::{Shrink, rerun};
use splitbrain::sim::timeline::SavedRun;
use splitbrain::sim::{Fault, FlightAction};

#[derive(Deserialize)]
struct Entry {
    name: String,
    nodes: u16,
    changes: Vec<Change>,
}

#[derive(Deserialize)]
struct Change {
    from: String,
    to: String,
    claim: String,
}

fn examples() -> Vec<Entry> {
    serde_json::from_str(include_str!("../../../core/example-protocols/index.json")).unwrap()
}

fn code(name: &str) -> String {
    std::fs::read_to_string(format!("{}/../core/example-protocols/{name}.js", env!("CARGO_MANIFEST_DIR")))
        .unwrap()
}

fn forgetful_paxos() -> Config {
    cluster(&code("paxos").replace("acceptor = disk", "acceptor = memory"), 3)
}

/// Returns the first run that the hunt finds from the beginning, with the claim that it breaks.
fn hunt(config: Config, seed: u64) -> (SavedRun<Monitor>, &'static str) {
    let mut hunt = GuidedSearch::from(&StartState::at(&Timeline::open(config).unwrap()), seed);
    while hunt.advance() {
        assert!(hunt.tried() < 5_000, "nothing was found");
    }
    (hunt.saved_run().unwrap(), hunt.found().unwrap().name())
}

/// Replays a script to its end.
fn replayed(script: SavedRun<Monitor>) -> Run {
    let saved = script.saved;
    let mut run = Timeline::from_saved_run(script).unwrap();
    run.seek(Target { at: saved.at, step: Some(saved.step) }, &mut || true);
    assert_eq!((run.mismatch(), run.now().step), (None, saved.step));
    Run(run)
}

#[test]
fn every_example_protocol_is_short_and_keeps_its_properties_under_faults() {
    for Entry { name, nodes, .. } in examples() {
        assert!(code(&name).lines().count() <= 150, "{name}");
        let config = cluster(&code(&name), nodes);
        assert_eq!(trial(&config), Ok(None), "{name}");
        for seed in 1..=crate::scaled(20) {
            let run = run(&config, seed).unwrap();
            assert_eq!(run.broken(), None, "{name}, seed {seed}");
            let claims = run.system.claims().unwrap();
            assert!(claims.is_settled() && claims.client().answers > 0, "{name}, seed {seed}");
        }
    }
}

#[test]
fn each_change_to_an_example_breaks_its_property_in_a_run_of_a_few_actions() {
    for Entry { name, nodes, changes } in examples() {
        assert!(!changes.is_empty(), "{name}");
        for (place, Change { from, to, claim }) in changes.into_iter().enumerate() {
            assert_eq!(code(&name).matches(&from).count(), 1, "{name}: {from}");
            // The first change must lead straight to its claim. With a further one, another claim may break
            // earlier in some runs.
            let config = cluster(&code(&name).replace(&from, &to), nodes);
            let mut finds = (1..=if place == 0 { 1 } else { 3 }).map(|seed| hunt(config.clone(), seed));
            let (script, broken) =
                finds.find(|(_, broken)| *broken == claim).unwrap_or_else(|| panic!("{name}: {to}"));
            let mut shrink = Shrink::named(&script, broken).unwrap();
            while shrink.advance() {}
            assert!(shrink.acts() <= 12, "{name}: {to}: {} acts", shrink.acts());
            assert!(
                replayed(shrink.saved_run()).broken().iter().any(|one| one.starts_with(&claim)),
                "{name}: {to}"
            );
            assert!(shrink.story().unwrap().last().unwrap().text.contains(&claim));
        }
    }
}

#[test]
fn a_counterexample_keeps_the_requests_that_its_property_counts_on_and_tells_of_retries() {
    let story = |code: &str| {
        let (script, claim) = hunt(cluster(code, 3), 1);
        let mut shrink = Shrink::named(&script, claim).unwrap();
        while shrink.advance() {}
        shrink.story().unwrap().into_iter().map(|narration| narration.text).collect::<Vec<_>>().join("\n")
    };
    let forgets = story(
        "const state = memory({ value: null }); ask('tell', (value, r) => { state.value = value; answer(r); }); client(100, 'N1', 'tell', 7);
        eventually('somebody knows', () => everywhere(() => state.value).includes(7));",
    );
    assert!(
        forgets.contains("The client asks N1: tell 7.")
            && forgets.contains("its memory and its timers are gone"),
        "{forgets}"
    );
    let twice = story(
        "const state = disk({ sum: 0 }); ask('add', (n, r) => { state.sum += n; answer(r); }); client(100, 'N1', 'add', 1);
        always('once', () => everywhere(() => state.sum).reduce((a, b) => a + b) <= asked.length);",
    );
    assert!(twice.contains("The client has no answer, and asks N2: add 1."), "{twice}");
}

#[test]
fn the_faults_that_broke_a_protocol_are_repeated_on_the_mended_one() {
    let (script, claim) = hunt(forgetful_paxos(), 1);
    let (same, left_out) = rerun(&script, forgetful_paxos()).unwrap();
    assert_eq!((&same.acts, left_out), (&script.acts, 0));
    assert!(replayed(same).broken()[0].starts_with(claim));
    let (mended, _) = rerun(&script, cluster(&code("paxos"), 3)).unwrap();
    assert!(mended.acts.iter().any(|recorded| matches!(recorded.act, Act::Fault(Fault::Crash { .. }))));
    assert_eq!(mended.saved.at, script.saved.at);
    assert_eq!(replayed(mended).broken(), [""; 0]);
}

#[test]
fn an_action_on_a_message_follows_it_into_another_program_or_is_counted_as_left_out() {
    let code = "const got = memory({ a: 0 }); on('a', () => got.a++); on('b', () => {}); start(() => { if (me === 'N1') { send('N2', 'a'); } });";
    let mut run = Run::of(code);
    let flight = run.wait(1).0.world().flights().next().unwrap().id;
    let script = run.act(Fault::Flight { flight, fate: FlightAction::Drop }).wait(100).0.saved_run();
    let (more, left_out) =
        rerun(&script, cluster(&code.replace("{ send", "{ send(nodes, 'b'); send"), 3)).unwrap();
    assert_eq!((&*replayed(more).field(N2, "got.a"), left_out), ("0", 0));
    assert_eq!(rerun(&script, cluster(&code.replace("'N2', 'a'", "'N3', 'a'"), 3)).unwrap().1, 1);
}

#[test]
fn a_random_run_counts_what_the_protocol_has_spent_and_is_the_same_each_time() {
    let code = "on('a', () => {}); ask('go', (_, r) => { send(nodes, 'a'); answer(r); }); client(10, 'N1', 'go'); client(20, 'N2', 'go');";
    let terms = Options { lasts: Span::secs(1), fault_categories: Vec::new(), busy: true };
    let future = StartState::at(&Run::of(code).0).random_run(&terms, 1);
    let costs = future.costs.unwrap();
    assert_eq!((future.answers, costs.requests, costs.messages), (2, 2, 4));
    assert!((Span::millis(16)..=Span::millis(32)).contains(&costs.median));
    let here = StartState::at(&Timeline::open(forgetful_paxos()).unwrap());
    let terms = Options { lasts: Span::secs(3), fault_categories: FaultCategory::ALL.into(), busy: true };
    let broken =
        (0..500).find_map(|seed| here.random_run(&terms, seed).broken.map(|broken| (seed, broken))).unwrap();
    assert_eq!(
        replayed(here.saved_run(&terms, broken.0)).0.system().verdicts().named(broken.1.name()),
        Some(&broken.1)
    );
}

#[test]
fn a_closure_that_the_check_does_not_reach_is_found_in_the_run_of_a_search() {
    let code = "const state = memory({ n: 0 }); { let n = 0;\nask('late', (_, r) => { state.n = ++n; answer(r); }); }\nclient(9000, 'N1', 'late');";
    let mut run = Run::of(code);
    assert_eq!(confirm(&run.wait(8_000).0.saved_run()), Ok(()));
    assert_eq!(confirm(&run.wait(2_000).0.saved_run()).unwrap_err().line, Some(2));
}

#[test]
fn every_order_finds_a_race_a_loss_by_a_crash_and_a_handler_that_throws() {
    let search = |code: &str, crashes| {
        let mut run = Run::of(code);
        run.wait(1);
        let limits = Limits { depth: 8, timeouts: Some(0), crashes: Some(crashes), ..Limits::default() };
        let mut search = Search::open(run.0, limits).unwrap();
        while !search.advance(1_000) {}
        search.found().unwrap().map(|found| (replayed(found.script).broken().remove(0), found.events.len()))
    };
    let code = "const state = disk({ last: null, count: 0 }); start(() => me !== 'N3' && send(nodes, 'set'));
        on('set', (_, from) => { state.last = from; state.count++; });
        always('all agree', () => new Set(everywhere(() => state.count === 2 && state.last).filter(Boolean)).size < 2);";
    assert!(search(code, 0).is_some_and(|(broken, events)| broken.starts_with("all agree") && events == 4));
    assert_eq!(search(&code.replace("= from", "= from > (state.last ?? '') ? from : state.last"), 0), None);
    assert!(
        search(&code.replace("state.count++", "state.count.a.b"), 0)
            .is_some_and(|(broken, _)| broken.starts_with("no node fails"))
    );
    let kept = "const kept = disk({ a: 0 }), also = disk({ a: 0 }); start(() => send(me, 'set')); on('set', () => { kept.a = also.a = 1; });
        always('both', () => everywhere(() => kept.a === also.a).every(Boolean));";
    assert_eq!(search(kept, 1), None);
    assert!(search(&kept.replace("also = disk", "also = memory"), 1).is_some_and(|(_, events)| events == 2));
}
