//! Protocols from textbooks get the verdicts of those books.

use super::*;
use splitbrain::addons::workshop::scripted::AssumptionId;
use splitbrain::search::protocol::ProtocolSearch;
use splitbrain::search::shrink::Shrink;
use splitbrain::sim::{Fault, FlightAction, FlightId};

const RICART_AGRAWALA: &str = include_str!("textbook/ricart-agrawala.js");
const DIJKSTRA_SAFRA: &str = include_str!("textbook/dijkstra-safra.js");
const BEST_EFFORT: &str = include_str!("textbook/best-effort.js");
const FLOODSET: &str = include_str!("textbook/floodset.js");

/// Returns the property that the default number of runs breaks first. The shrunk run must break no assumption
/// but `without`.
fn broken(code: &str, nodes: u16, without: Option<AssumptionId>) -> Option<String> {
    let mut search = ProtocolSearch::new(&cluster(code, nodes), without).unwrap();
    let run = (1..=1_000).map(|seed| search.run(seed).unwrap()).find(|run| run.broken().is_some());
    assert!(search.totals().discarded.is_empty(), "{:?}", search.totals());
    let name = run.as_ref()?.broken()?.name();
    let mut shrink = Shrink::named(&run.as_ref()?.saved_run(), name).unwrap();
    while shrink.advance() {}
    assert!(shrink.breaches().first().map(|breach| breach.id).eq(without));
    Some(name.into())
}

fn flights(run: &Run) -> Vec<FlightId> {
    run.0.world().flights_in_order().map(|flight| flight.id).collect()
}

#[test]
fn protocols_that_never_send_again_are_live_on_reliable_links() {
    assert_eq!(broken(RICART_AGRAWALA, 3, None), None);
    assert_eq!(broken(DIJKSTRA_SAFRA, 3, None), None);
}

#[test]
fn liveness_is_checked_ten_seconds_after_a_delayed_message_or_timer() {
    let by = Span::secs(30);
    for delays_message in [true, false] {
        let mut run = Run::of(&format!("{BEST_EFFORT} eventually('never', () => false);"));
        let fault = match delays_message {
            true => Fault::Flight {
                flight: *flights(run.wait(101)).last().unwrap(),
                fate: FlightAction::Delay(by),
            },
            false => Fault::Postpone { node: N1, timer: "go".into(), by },
        };
        assert_eq!(run.wait(1).act(fault).wait(39_000).broken(), [""; 0]);
        assert_eq!(run.wait(3_000).broken(), ["never: the property returned false"]);
    }
}

#[test]
fn a_broadcast_is_reliable_only_if_it_is_relayed_and_is_then_not_uniform() {
    assert_eq!(broken(BEST_EFFORT, 3, None).unwrap(), "agreement");
    let eager = BEST_EFFORT
        .replace("s.delivered = true;", "if (!s.delivered) send(others, 'm'); s.delivered = true;");
    let eager = eager.replace("crashes: 1", "crashes: 2");
    assert_eq!(broken(&eager, 3, None), None);
    let uniform = "eventually('uniform', () => !everywhere(() => s.delivered).includes(true)
        || everywhere(() => s.delivered || !isUp(me)).every(Boolean));";
    assert_eq!(broken(&(eager + uniform), 3, None).unwrap(), "uniform");
}

#[test]
fn a_crash_excuses_the_loss_of_only_the_last_messages_of_the_last_step() {
    let code = "assume({ loss: false }); on('m', () => {}); timer('later', () => {});
        start(() => { send(others, 'm'); after(3, 'later'); }, { at: 'N1' });";
    for (wait, crashed, dropped, is_excused) in [
        (1, N1, &[1][..], true),
        (1, N1, &[1, 0], true),
        (1, N1, &[0], false),
        (1, N2, &[1], false),
        (4, N1, &[1], false),
    ] {
        let mut run = Run::of(code);
        let sent = flights(run.wait(wait).act(Fault::Crash { node: crashed }));
        for &index in dropped {
            run.act(Fault::Flight { flight: sent[index], fate: FlightAction::Drop });
        }
        assert_eq!(run.0.system().breaches().is_empty(), is_excused, "{wait} {crashed} {dropped:?}");
    }
}

#[test]
fn floodset_needs_one_round_more_than_there_are_crashes() {
    assert_eq!(broken(FLOODSET, 4, Some(AssumptionId::Crashes)).unwrap(), "agreement");
    let in_one_step = FLOODSET.replace("s.todo = [...others];", "send(others, 'values', s.out);");
    for (code, crashes) in [(FLOODSET, 2), (&in_one_step, 2), (&in_one_step, 3)] {
        let nodes = crashes + 2;
        let code = code
            .replace("F = 1", &format!("F = {crashes}"))
            .replace("cluster(4)", &format!("cluster({nodes})"));
        assert_eq!(broken(&code, nodes, None), None);
        assert_eq!(broken(&code.replace("= F + 1", "= F"), nodes, None).unwrap(), "agreement");
    }
}
