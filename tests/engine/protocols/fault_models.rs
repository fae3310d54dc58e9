//! What the searches find and report under a protocol's assumptions.

use super::*;
use splitbrain::addons::workshop::scripted::AssumptionId;
use splitbrain::search::fault_model::{Exclusion, FaultKind};
use splitbrain::search::model_checking::{Limits, Search};
use splitbrain::search::protocol::ProtocolSearch;
use splitbrain::search::random::FaultCategory;
use splitbrain::search::shrink::Shrink;
use splitbrain::sim::Fault;

const LAST_WRITE_WINS: &str = "
    ask('put', (_, request) => answer(request, now()));
    for (const [i, node] of nodes.entries()) client(1000 + 100 * i, node, 'put', i, { retry: false });
    always('a later write wins', () => asked.every((a) => asked.every((b) => !(b.answered && a.ended < b.began) || a.answer < b.answer)));";

/// Searches 150 seeds, and shrinks the first counterexample.
fn search(code: &str, without: Option<AssumptionId>) -> (ProtocolSearch, Option<Shrink>) {
    let mut search = ProtocolSearch::new(&cluster(code, 3), without).unwrap();
    let shrunk = (1..=150).find_map(|seed| {
        let run = search.run(seed).unwrap();
        let mut shrink = Shrink::named(&run.saved_run(), run.broken()?.name()).unwrap();
        while shrink.advance() {}
        Some(shrink)
    });
    (search, shrunk)
}

#[test]
fn a_protocol_that_reads_its_clock_gets_drift_and_offset_up_to_its_bounds() {
    let acts = search(LAST_WRITE_WINS, None).1.unwrap().saved_run().acts;
    let is_of_clock = |act: &Act| matches!(act, Act::SetClock { .. } | Act::Fault(Fault::Drift { .. }));
    assert!(acts.iter().any(|recorded| is_of_clock(&recorded.act)), "{acts:?}");
    // An answer and the next request take at least 16 ms together.
    let synchronised = format!("assume({{ clocks: {{ offset: 5, drift: 0.1 }} }}); {LAST_WRITE_WINS}");
    let (bounded, found) = search(&synchronised, None);
    assert!(found.is_none() && bounded.totals().discarded.is_empty());
    assert!([FaultKind::Drift, FaultKind::Offset].iter().all(|&kind| bounded.totals().faults.of(kind) > 0));
    assert!(search(&synchronised.replace("offset: 5", "offset: 120"), None).1.is_some());
    let shrunk = search(&synchronised, Some(AssumptionId::Offset)).1.unwrap();
    assert_eq!(shrunk.breaches().first().map(|breach| breach.id).collect::<Vec<_>>(), [AssumptionId::Offset]);
}

#[test]
fn a_search_injects_exactly_the_kinds_of_fault_that_it_does_not_call_excluded() {
    let code = "assume({ restarts: false, loss: false, pauses: false }); const s = disk({ n: 0 }); start(() => after(50, 'go'));
        timer('go', () => { send(others, 'a'); if (++s.n < 5) after(50, 'go'); }); on('a', () => {});";
    let (search, _) = search(code, None);
    let kinds = search.model().kinds(&FaultCategory::ALL);
    for &(kind, exclusion) in &kinds {
        assert_eq!(search.totals().faults.of(kind) == 0, exclusion.is_some(), "{kind:?}");
    }
    assert!(kinds.contains(&(FaultKind::Restart, Some(Exclusion::Assumed))));
    assert!(kinds.contains(&(FaultKind::Drift, Some(Exclusion::ClockNotRead))));
    assert!(search.model().kinds(&[]).contains(&(FaultKind::Crash, Some(Exclusion::NotChosen))));
    let error = ProtocolSearch::new(&cluster(code, 3), Some(AssumptionId::Links)).unwrap_err();
    assert!(error.contains("`links` is not an assumption") && error.contains("restarts"), "{error}");
}

#[test]
fn a_violation_in_the_step_that_breaks_a_predicate_is_no_counterexample() {
    let code = "const s = disk({ n: 0 }); start(() => after(50, 'go')); timer('go', () => s.n++);
        const isZero = () => everywhere(() => s.n === 0).every(Boolean); assume(isZero); always('zero', isZero);";
    let (kept, found) = search(code, None);
    assert!(found.is_none());
    assert_eq!(kept.totals().discarded, [(AssumptionId::Own(0), 150)].into());
    assert!(search(code, Some(AssumptionId::Own(0))).1.is_some());
}

#[test]
fn the_shrinker_keeps_a_restart_that_only_an_assumption_needs() {
    let code = "const s = disk({ heard: false, late: false }); start(() => { if (me === 'N3') { send('N1', 'ping'); after(500, 'check'); } });
        on('ping', () => reply('pong')); on('pong', () => { s.heard = true; }); timer('check', () => { s.late = !s.heard; });
        always('p', () => isUp('N2') || !everywhere(() => s.late)[2]);";
    let acts = |assumption: &str| {
        let mut run = Run::of(&format!("{assumption} {code}"));
        run.wait(1).act(Fault::Crash { node: N1 }).wait(100).act(Fault::Restart { node: N1 });
        let saved = run.wait(100).act(Fault::Crash { node: N2 }).wait(500).0.saved_run();
        let mut shrink = Shrink::named(&saved, "p").unwrap();
        while shrink.advance() {}
        shrink.acts()
    };
    assert_eq!((acts(""), acts("assume({ crashes: 1 });")), (2, 3));
}

/// Returns whether model checking, with two crashes and a loss, finds a counterexample.
fn model_check(code: &str) -> Result<bool, String> {
    let mut run = Run::of(code);
    run.wait(5);
    let limits =
        Limits { depth: 6, timeouts: Some(0), crashes: Some(2), losses: Some(1), ..Limits::default() };
    let mut search = Search::open(run.0, limits)?;
    while !search.advance(1_000) {}
    let Some(found) = search.found()? else { return Ok(false) };
    let end = Target { at: found.script.saved.at, step: Some(found.script.saved.step) };
    let mut replay = Timeline::from_saved_run(found.script)?;
    replay.seek(end, &mut || true);
    assert_eq!(replay.system().breaches().first().next(), None);
    Ok(true)
}

#[test]
fn model_checking_keeps_the_assumptions_or_says_why_it_cannot() {
    let relay =
        "const s = disk({ got: '' }); start(() => me === 'N1' && [1, 3].forEach((n) => send('N2', 'a', n)));
        on('a', (n) => { send('N3', 'b', n); send('N3', 'b', n + 1); }); on('b', (n) => { s.got += n; });
        assume({ crashes: 0 }); always('in order', () => '1234'.startsWith(everywhere(() => s.got)[2]));";
    // Two orders of events differ only in the order on one link, and only one of them fails.
    let merge = "const s = disk({ got: '' }); start(() => me !== 'N2' && send('N2', 'a')); assume({ crashes: 0, loss: false });
        on('a', (_, from) => send('N3', 'b', from)); on('b', (from) => { s.got += from; });
        always('one order', () => everywhere(() => s.got)[2] !== 'N3N1');";
    let majority = "always('a majority is up', () => nodes.filter((node) => isUp(node)).length >= majority);";
    let boots = "const s = disk({ n: 0 }); start(() => s.n++); always('one start', () => everywhere(() => s.n < 2).every(Boolean));";
    for (code, assumption, breaks) in [
        (relay, "{ loss: false }", true),
        (relay, "{ links: 'fifo' }", true),
        (relay, "{ links: 'fifo', loss: false }", false),
        (merge, "{ links: 'fifo' }", true),
        (majority, "{ crashes: 2 }", true),
        (majority, "{ crashes: 1 }", false),
        (majority, "() => isUp('N1')", true),
        (majority, "() => isUp('N1') && isUp('N2')", false),
        (boots, "{ crashes: 1 }", true),
        (boots, "{ restarts: false }", false),
    ] {
        assert_eq!(model_check(&format!("assume({assumption}); {code}")), Ok(breaks), "{assumption} {code}");
    }
    assert!(model_check("assume({ delay: 50 });").unwrap_err().contains("A message takes at most 50 ms"));
}
