//! `assume`, `cluster`, the options `at` and `retry`, and what properties know of clocks and crashes.

use super::errors::assert_blames;
use super::*;
use splitbrain::addons::workshop::scripted::AssumptionId;
use splitbrain::search::protocol::trial;
use splitbrain::sim::Fault;

const ROLES: &str = "cluster({ lock: ['Lock'], worker: ['Alice', 'Bob'] });";

#[test]
fn assumptions_have_their_ids_lines_and_bounds() {
    let code = "assume({ links: 'fifo', loss: true, crashes: 1 });\nassume({ delay: 100, clocks: { drift: 0.05, offset: 200 } });\n\
                assume(() => true);\nassume('all is well', () => true);";
    let program = cluster(code, 3).loaded().unwrap().unwrap();
    let stated =
        program.assumptions().list().iter().map(|one| format!("{} {} {}", one.line, one.id, one.title));
    let expected = [
        "1 links Links deliver in order",
        "1 crashes At most 1 node is down at once",
        "2 delay A message takes at most 100 ms",
        "2 drift Clocks drift by at most 5%",
        "2 offset Clocks differ by at most 200 ms",
        "3 own-1 The condition in line 3 holds",
        "4 own-2 all is well",
    ];
    assert_eq!(stated.collect::<Vec<_>>(), expected);
}

#[test]
fn a_wrong_declaration_is_refused_with_its_line() {
    for (first, line, words) in [
        ("", "assume({ lose: false })", "assume has no option \"lose\": it has links, loss"),
        ("", "assume({ links: 'FIFO' })", "links cannot be \"FIFO\": it takes \"fifo\""),
        ("", "assume({ loss: 0 })", "it takes false"),
        ("", "assume({ crashes: -1 })", "whole number of nodes"),
        ("", "assume({ delay: 0 })", "milliseconds from 1"),
        ("", "assume({ clocks: { drift: 5 } })", "0.05 for 5%"),
        ("", "assume({ clocks: { skew: 5 } })", "it has drift, offset"),
        ("", "assume({ clocks: null })", "clocks takes an object"),
        ("", "assume(true)", "one object or one predicate"),
        ("", "assume('fifo')", "a function is missing"),
        ("assume({ crashes: 1 });", "assume({ crashes: 2 })", "stated in line 1 already"),
        ("", "cluster(5)", "has 5 nodes, so it cannot run on 3"),
        ("", "cluster([])", "1 to 25 nodes, not 0"),
        ("", "cluster(['A', 'a', 'B'])", "two nodes are called"),
        ("", "cluster(['A', 'B C', 'D'])", "cannot name a node"),
        ("", "cluster(['A', 'B', 'Client'])", "built-in client"),
        ("", "cluster(['N2', 'A', 'B'])", "stands for node number 2"),
        ("", "cluster({ A: ['B'], b: ['A', 'C'] })", "both a node and a role"),
        ("", "cluster(nodes.map((name) => name + 'x'))", "must not depend"),
        ("", "client(1, 'A', 'put'); cluster(['A', 'B', 'C'])", "unless cluster(…) names them first"),
        ("cluster(3);", "nodesOf('lock')", "needs roles"),
        (ROLES, "cluster(3)", "already"),
        (ROLES, "nodesOf('workers')", "the roles are lock, worker"),
        (ROLES, "const mine = String(role)", "role differs from node to node"),
        (ROLES, "start(() => {}, { at: 'Carol' })", "no node or role \"Carol\""),
        (ROLES, "start(() => {}, { on: 'Bob' })", "no option \"on\""),
        (ROLES, "start(() => {}, 'Bob')", "options as an object"),
        (
            ROLES,
            "start(() => {}, { at: 'worker' }); start(() => {}, { at: 'Bob' })",
            "Bob has start(…) already",
        ),
        (ROLES, "ask('put', () => {}, { at: 'Bob' }); client(1, 'Lock', 'put')", "Lock has no ask"),
        ("ask('put', () => {});", "client(1, 'N1', 'put', 1, { retries: 0 })", "it has retry"),
        ("ask('put', () => {});", "client(1, 'N1', 'put', 1, { retry: 0 })", "true or false"),
    ] {
        let code = format!("{first}\n{line}; //!");
        assert_blames(&code, words, cluster(&code, 3).loaded().err());
    }
}

#[test]
fn the_check_finds_wrong_handlers_and_predicates() {
    for (line, words) in [
        ("on('a', () => {}, { at: 'Bob' }); start(() => send('Lock', 'a'))", "Lock has no on(\"a\", …)"),
        ("timer('a', () => {}, { at: ['Lock', 'Bob'] }); start(() => after(1, 'a'))", "Alice has no timer"),
        ("start(() => send('N1', 'a'))", "the nodes are \"Lock\", \"Alice\", \"Bob\""),
        ("start(() => isUp('Bob'))", "isUp works only in a property"),
        ("assume(() => missing)", "missing is not defined"),
        ("assume(() => nodes.map(isUp))", "an assumption must return true or false"),
        ("assume('never', () => !isUp('Bob'))", "“never” is false as soon as the nodes have started"),
    ] {
        let code = format!("{ROLES}\n{line}; //!");
        assert_blames(&code, words, trial(&cluster(&code, 3)).unwrap());
    }
}

#[test]
fn the_size_of_a_cluster_is_known_before_it_loads() {
    let runtime = cluster("", 1).runtime;
    let codes =
        [ROLES, "cluster(25); missing;", "// cluster(4)", "function cluster() {} cluster(4);", "cluster(26)"];
    assert_eq!(codes.map(|code| runtime.declared_nodes(code)), [Some(3), Some(25), None, None, None]);
}

#[test]
fn a_protocol_reads_the_clock_only_if_its_code_names_now() {
    for (code, reads) in [
        ("start(() => note(`at ${now()}`));", true),
        ("const time = now;", true),
        ("start(() => globalThis['now']());", true),
        ("// now()\nconst known = 'for now'; start(() => known.now);", false),
    ] {
        assert_eq!(cluster(code, 1).loaded().unwrap().unwrap().reads_clock(), reads, "{code}");
    }
}

#[test]
fn each_node_runs_the_handlers_of_its_role_and_a_retry_skips_the_others() {
    let code = "const s = memory({ is: '' });
        start(() => { s.is = `${me}, the ${role} of ${nodesOf('worker')}`; }, { at: 'Lock' });
        start(() => { s.is = role; }, { at: 'worker' });
        ask('get', (_, request) => me === 'Alice' && answer(request), { at: 'worker' });
        client(1, 'Bob', 'get');
        always('unanswered', () => everywhere(() => s.is) && !asked.some((one) => one.node === 'Bob' && one.by === 'Alice'));";
    let mut run = Run::of(&format!("{ROLES}{code}"));
    let why = r#"unanswered: s.is is "Lock, the lock of Alice,Bob" at Lock, "worker" at Alice and Bob; get was answered with null"#;
    assert_eq!(run.wait(1_500).broken(), [why]);
    assert!(
        run.0
            .act(Act::Request { node: N1, what: "get".into(), value: "1".into(), once: true })
            .unwrap_err()
            .to_string()
            .contains("Lock has no ask")
    );
}

#[test]
fn a_request_without_retry_reaches_only_its_node() {
    let mut run = Run::of(
        "const s = memory({ got: [] }); ask('put', (value) => s.got.push(value));
         client(200, 'N1', 'put', 2); client(100, 'N1', 'put', 1, { retry: false });",
    );
    run.wait(300)
        .act(Act::Request { node: N1, what: "put".into(), value: "3".into(), once: true })
        .wait(1_500);
    assert_eq!([N1, N2].map(|node| run.field(node, "s.got")), ["[1, 2, 3]", "[2]"]);
    let client = run.0.system().claims().unwrap().client();
    assert_eq!([1, 2, 3].map(|number| client.asked.get(&number).unwrap().request.once), [true, false, true]);
}

#[test]
fn a_property_is_checked_again_when_only_a_clock_or_liveness_changes() {
    let mut run = Run::of(
        "always('up', () => nodes.every(isUp)); always('early', () => now() < 1500);
         always('in time', () => everywhere(now).every((clock) => clock === now()));",
    );
    assert_eq!(run.wait(100).act(Fault::Pause { node: N1 }).broken(), [""; 0]);
    run.act(Fault::Crash { node: N2 }).act(Act::SetClock { node: N3, offset: 50_000 }).wait(2_000);
    let clocks = "in time: now() is 100 at N1 and N2, 150 at N3, and true time is 100";
    assert_eq!(run.broken()[..2], ["up: N2 is down", clocks]);
    assert!(run.broken()[2].starts_with("early: now() is 2000"));
}

#[test]
fn a_predicate_is_breached_in_each_step_that_makes_it_false() {
    let mut run = Run::of(
        "const s = disk({ next: null }); start(() => { s.next = 'N3'; });
         assume(() => everywhere(() => isUp(s.next)).every(Boolean));",
    );
    assert!(run.wait(100).act(Fault::Crash { node: N2 }).0.system().breaches().is_empty());
    for _ in 0..2 {
        let before = run.0.now().step;
        run.act(Fault::Crash { node: N3 });
        let breach = run.0.system().breaches().after(before).next().unwrap();
        assert_eq!((breach.id, breach.moment.step), (AssumptionId::Own(0), before + 1));
        assert_eq!(breach.why, "s.next is \"N3\" everywhere; N2 and N3 are down");
        assert_eq!(run.act(Fault::Restart { node: N3 }).wait(100).broken(), [""; 0]);
    }
}

#[test]
fn a_predicate_that_throws_is_a_violation_and_no_breach() {
    let mut run = Run::of("assume('fine', () => isUp('N1') || missing);");
    let why = "no node fails: the assumption “fine” cannot be checked: line 1: ReferenceError: missing is not defined";
    assert_eq!(run.wait(10).act(Fault::Crash { node: N1 }).broken(), [why]);
    assert!(run.0.system().breaches().is_empty());
}

#[test]
fn a_violation_shows_where_long_values_differ() {
    let mut run = Run::of(
        "const s = memory({ text: '' }); start(() => { s.text = 'é'.repeat(200) + (me === 'N2') + 'é'.repeat(200); });
         eventually('same', () => new Set(everywhere(() => s.text)).size === 1);",
    );
    let why = &run.wait(11_000).broken()[0];
    assert!(why.contains("étrueé") && why.contains("éfalseé") && why.len() < 350, "{why}");
}
