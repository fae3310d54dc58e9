//! When claims are judged, and what is said of a broken one.

use super::*;
use splitbrain::describe::headline;
use splitbrain::sim::Fault;

const VALUES: &str = r#"
const state = memory({ a: 0, b: 0 });
ask("a", (value, request) => { state.a = value; answer(request); });
ask("b", (value, request) => { state.b = value; answer(request); });
"#;

fn with(claim: &str) -> Run {
    Run::of(&format!("{VALUES}{claim}"))
}

#[test]
fn a_property_breaks_in_the_step_that_makes_it_false_and_says_what_it_read() {
    let mut run = with("always('all agree', () => new Set(everywhere(() => state.a)).size === 1);");
    run.ask(N2, "b", "1").wait(100).ask(N2, "a", "5");
    while run.field(N2, "state.a") == "0" {
        assert_eq!(run.broken(), [""; 0]);
        run.0.step(Time(1_000_000));
    }
    assert_eq!(run.broken(), ["all agree: state.a is 0 at N1 and N3, 5 at N2"]);
    assert_eq!(
        headline(run.0.world(), run.0.system()).hint,
        "This property of the protocol was violated: all agree."
    );
}

#[test]
fn a_property_is_checked_for_a_field_that_it_reads_only_since_another_has_changed() {
    let mut run = with(
        "always('b only without a', () => everywhere(() => state.a === 0 || state.b === 0).every(Boolean));",
    );
    assert_eq!(run.ask(N1, "a", "1").wait(100).broken(), [""; 0]);
    assert_eq!(run.ask(N1, "b", "1").wait(100).broken().len(), 1);
}

#[test]
fn a_property_sees_the_steps_of_actions_and_a_node_that_is_down_as_it_would_start() {
    let mut run = with(
        "always('nothing is lost', () => asked.every((one) => !one.answered || everywhere(() => state.a).includes(one.value)));",
    );
    assert_eq!(run.ask(N1, "a", "1").wait(100).broken(), [""; 0]);
    assert_eq!(
        run.act(Fault::Crash { node: N1 }).broken(),
        ["nothing is lost: state.a is 0 everywhere; a 1 was answered with null"]
    );
}

#[test]
fn each_property_breaks_by_itself_and_one_with_an_error_does_not_hold() {
    let mut run = with(
        "always('a list', () => everywhere(() => true));
        always('whose', () => state.a === 0);
        always('writes', () => everywhere(() => { state.a = 1; }).length > 0);
        always('fine', () => true);",
    );
    let broken = run.wait(1).broken();
    assert_eq!(broken.len(), 3, "{broken:?}");
    assert!(
        broken[0].ends_with(
            "line 5: a property must return true or false, not [true, true, true]: add .every(Boolean)"
        ),
        "{broken:?}"
    );
    assert!(
        broken[1].ends_with(
            "line 6: state.a differs from node to node: in a property, write everywhere(() => state.a)"
        ),
        "{broken:?}"
    );
    assert!(broken[2].contains("line 7: changing state.a works only in a handler"), "{broken:?}");
}

#[test]
fn a_property_that_never_ends_is_broken_and_takes_no_other_with_it() {
    let mut run = with(
        "always('fine', () => true);\nalways('endless', () => { for (;;); });\nalways('fine too', () => true);",
    );
    let broken = run.wait(1).broken();
    assert!(broken.len() == 1 && broken[0].starts_with("endless: line 6: it ran for too long"), "{broken:?}");
}

#[test]
fn a_property_cannot_change_the_run() {
    let code = "const state = memory({ list: [3, 1, 2] }); always('sorts', () => everywhere(() => state.list.sort().pop() === 3).every(Boolean));";
    let mut run = Run::of(code);
    assert_eq!(run.wait(100).field(N1, "state.list"), "[3, 1, 2]");
    assert_eq!(run.broken(), [""; 0]);
}

#[test]
fn eventually_is_checked_ten_seconds_after_the_last_fault_or_request_and_not_while_a_fault_lasts() {
    let faults: [(Fault, Fault); 5] = [
        (Fault::Crash { node: N1 }, Fault::Restart { node: N1 }),
        (Fault::Pause { node: N1 }, Fault::Resume { node: N1 }),
        (Fault::Isolate { node: N1 }, Fault::Heal),
        (Fault::Stall { node: N1 }, Fault::Unstall { node: N1 }),
        (loss(10), loss(0)),
    ];
    for (fault, repair) in faults {
        let mut run = with("eventually('never', () => false);");
        assert_eq!(run.wait(9_000).ask(N2, "a", "1").wait(9_000).act(fault).wait(60_000).broken(), [""; 0]);
        assert_eq!(run.act(repair).wait(9_900).broken(), [""; 0]);
        assert_eq!(run.wait(1_200).broken(), ["never: the property returned false"]);
    }
}

#[test]
fn eventually_waits_for_a_request_that_is_planned_for_late() {
    let mut run = with(
        "client(25000, 'N1', 'a', 1); eventually('it is set', () => everywhere(() => state.a).includes(1));",
    );
    assert_eq!(run.wait(40_000).broken(), [""; 0]);
    assert!(run.0.system().claims().unwrap().is_settled());
}

#[test]
fn a_search_goes_on_through_the_recovery_phase_also_without_a_liveness_property() {
    let code = "const state = memory({ late: false }); start(() => after(8000, 'late')); timer('late', () => { state.late = true; });
        always('never late', () => !everywhere(() => state.late).includes(true));";
    assert!(
        (1..=5).all(|seed| splitbrain::search::protocol::run(&cluster(code, 3), seed)
            .unwrap()
            .broken()
            .is_some())
    );
}

fn loss(per_mille: u32) -> Fault {
    Fault::Quality {
        from: None,
        to: None,
        latency: None,
        loss: Some(per_mille),
        duplication: None,
        reordering: None,
    }
}

#[test]
fn a_violation_lists_the_values_of_all_nodes_and_fields() {
    let code = "const s = memory({ a: 0, b: 0, c: 0, d: 0, balance: 0 });
        start(() => { s.balance = me === 'N7' ? -4321 : nodes.indexOf(me); });";
    for read in ["s.balance", "s.a + s.b + s.c + s.d + s.balance"] {
        let code = format!("{code} always('no debt', () => everywhere(() => {read} >= 0).every(Boolean));");
        let broken = Run(Timeline::open(cluster(&code, 7)).unwrap()).wait(1).broken();
        assert!(broken[0].contains("5 at N6, -4321 at N7"), "{broken:?}");
    }
}
