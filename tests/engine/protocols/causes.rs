//! The causal chain of a violation: what its sentences name, what they leave out, and which steps the diagram
//! gets.

use super::*;
use splitbrain::describe::causes::CausalChain;
use splitbrain::describe::{Diagram, describe_step, headline};
use splitbrain::search::shrink::Shrink;
use splitbrain::sim::{Fault, FlightAction};

/// A register that is written to one node and read from two.
const REGISTER: &str = "const copy = disk({ value: null }), get = memory({ request: null, values: [] }), idle = memory({ pings: 0 });
    ask('put', (value, request) => { copy.value = value; answer(request, 'ok'); });
    ask('get', (_, request) => { get.request = request; send(['N2', 'N3'], 'read'); });
    on('read', () => reply('has', { value: copy.value }));
    on('has', ({ value }) => { if (get.values.push(value) === 2) answer(get.request, get.values[0] ?? value); });
    start(() => after(7, 'ping')); timer('ping', () => { send(others, 'ping'); after(7, 'ping'); }); on('ping', () => idle.pings++);
    client(100, 'N1', 'put', 1); client(200, 'N3', 'get');
    always('fresh', () => { note('stale'); return !asked[1]?.answered || asked[1].answer === 1; });";

/// A protocol that needs FIFO links: it fails if `enter` overtakes `open`. `hello` commutes with both.
const DOOR: &str = "const door = memory({ open: false, forced: false });
    start(() => me === 'N1' && ['hello', 'open', 'enter'].forEach((name) => send('N2', name, { key: 7 })));
    on('hello', () => {}); on('open', () => { door.open = true; }); on('enter', () => { door.forced = !door.open; });
    always('whole', () => !everywhere(() => door.forced).includes(true));";

const ALARM: &str = "const s = memory({ rang: false });
    start(() => me === nodes[0] && after(5000, 'bell')); timer('bell', () => { s.rang = true; });
    always('silent', () => !everywhere(() => s.rang).includes(true));";

/// Opens a run in which a message takes 10 ms.
fn steady(code: &str) -> Run {
    Run(Timeline::open(Config { latency: (Span::millis(10), Span::millis(10)), ..cluster(code, 3) }).unwrap())
}

fn chain(run: &Run, property: &str) -> CausalChain {
    let mut diagram = Diagram::new(Timeline::from_saved_run(run.0.saved_run()).unwrap());
    while !diagram.advance(Target { at: run.0.now().at, step: None }, 100) {}
    diagram.causal_chain(property).unwrap().clone()
}

fn told(run: &Run, property: &str) -> Vec<String> {
    chain(run, property).lines.into_iter().map(|line| line.text).collect()
}

/// Returns a fault on the message in flight with this index.
fn on_flight(run: &Run, index: usize, fate: FlightAction) -> Fault {
    Fault::Flight { flight: run.0.world().flights_in_order().nth(index).unwrap().id, fate }
}

#[test]
fn a_stale_null_is_followed_to_the_replicas_that_supplied_it_past_all_unrelated_messages() {
    let mut run = steady(REGISTER);
    let lines = told(run.wait(300), "fresh");
    assert_eq!(
        lines,
        [
            "The client asks N1: put 1.",
            "N1 got the request “put” 1 from the client. It set copy.value to 1, and sent the answer \"ok\" to the client.",
            "The client got the answer \"ok\" to put 1 from N1.",
            "The client asks N3: get.",
            "N3 got the request “get” from the client. It set get.request to \"r2\", and sent “read” to N2 and N3.",
            "N3 got “has” {value: null} from N2 and N3. It set get.values to [null, null], and sent the answer null to the client.",
            "The client got the answer null to get from N3.",
            "That violates the property “fresh”: stale.",
        ]
    );
    // The two replies to “read” have no line, and the two arrivals of “has” share one.
    let CausalChain { steps, from, .. } = chain(&run, "fresh");
    assert_eq!((steps.len(), from), (10, Time(100_000)));
    let story = Shrink::named(&run.0.saved_run(), "fresh").unwrap().story().unwrap();
    assert_eq!(story.into_iter().map(|narration| narration.text).collect::<Vec<_>>(), lines);
}

#[test]
fn the_overtaking_that_matters_is_named_with_and_without_an_assumption() {
    for assumption in ["", "assume({ links: 'fifo' });"] {
        let mut run = steady(&format!("{assumption}{DOOR}"));
        run.wait(1);
        let (delay, deliver) = (
            on_flight(&run, 1, FlightAction::Delay(Span::millis(2_700))),
            on_flight(&run, 2, FlightAction::Deliver),
        );
        let lines = told(run.act(delay).act(deliver).wait(5), "whole").join("\n");
        assert!(lines.contains("“open” {key: 7} from N1 to N2 was delayed by 2.7 s."), "{lines}");
        assert!(
            lines.contains("N2 got “enter” {key: 7} from N1: this message overtook “open” {key: 7}"),
            "{lines}"
        );
        assert_eq!(
            lines.contains("The run goes outside the assumption “"),
            !assumption.is_empty(),
            "{lines}"
        );
        assert_eq!(chain(&run, "whole").undelivered, [(1, N2)]);
    }
}

#[test]
fn a_dropped_message_is_lost_and_not_overtaken() {
    let mut run = steady(DOOR);
    let drop = on_flight(run.wait(1), 1, FlightAction::Drop);
    let lines = told(run.act(drop).wait(20), "whole").join("\n");
    assert!(lines.contains("“open” {key: 7} to N2 (lost)") && !lines.contains("overtook"), "{lines}");
}

#[test]
fn each_fault_has_its_size_and_neither_a_repair_nor_a_seed_has_a_line() {
    let mut run = steady(ALARM);
    run.wait(1).act(Fault::Reseed { seed: 9 });
    run.act(Fault::Pause { node: N2 })
        .act(Fault::Crash { node: N3 })
        .wait(200)
        .act(Fault::Resume { node: N2 });
    run.wait(99).act(Fault::Restart { node: N3 }).act(Fault::Drift { node: N2, ppm: -25_000 });
    run.act(Fault::Partition { groups: vec![vec![N1], vec![N2, N3]] }).wait(1_500).act(Fault::Heal);
    let latency = Some((Span::millis(5), Span::millis(80)));
    run.act(Fault::Quality {
        from: Some(N1),
        to: None,
        latency,
        loss: Some(300),
        duplication: Some(0),
        reordering: None,
    });
    run.act(Fault::Fire { node: N1, timer: "bell".into() }).wait(1);
    assert_eq!(
        told(&run, "silent"),
        [
            "N2 was paused for 200 ms.",
            "N3 crashed, and restarted 299 ms later: its memory and its timers are gone.",
            "N2's clock ran 2.5% slow from here on.",
            "The network was split for 1.5 s: N1 | N2 N3.",
            "The quality of every link from N1 was changed to a latency of 5 ms to 80 ms, 30% loss and no duplication.",
            "N1's timer “bell” ran out 3.2 s early. It set s.rang to true.",
            "That violates the property “silent”: s.rang is true at N1, false at N2 and N3.",
        ]
    );
}

#[test]
fn a_crash_is_told_with_what_it_has_cost() {
    let code = "const s = memory({ money: 0, calls: 0 });
        start(() => me === 'N1' && after(100, 'pay'));
        timer('pay', () => { send('N2', 'money', { amount: 10 }); if (now() < 400) after(100, 'pay'); });
        on('money', ({ amount }) => { s.money += amount; s.calls++; });
        eventually('paid', () => everywhere(() => s.money).includes(30));";
    let mut run = steady(code);
    run.wait(150).act(Fault::Crash { node: N2 }).wait(300).act(Fault::Restart { node: N2 });
    let lines = told(run.wait(12_000), "paid");
    let cost = "It forgot that s.money was 10. Meanwhile “money” {amount: 10} from N1 to N2 was lost, and one more message.";
    assert!(lines.iter().any(|line| line.ends_with(cost)), "{lines:#?}");
}

#[test]
fn the_lies_of_a_liar_are_told_in_one_line_before_they_arrive() {
    let code = "const s = disk({ lies: 0, order: null });
        start(() => me === 'N1' && after(50, 'lie'));
        timer('lie', () => { send(others[s.lies], 'order', { to: ['attack', 'retreat'][s.lies] }); if (++s.lies < 2) after(50, 'lie'); });
        on('order', ({ to }) => { s.order = to; });
        always('agreed', () => new Set(everywhere(() => s.order)).size < 3);";
    assert_eq!(
        told(steady(code).wait(200), "agreed")[0],
        "N1's timer “lie” ran out twice within 50 ms. It set s.lies to 2, and sent “order” {to: \"attack\"} to N2, and “order” {to: \"retreat\"} to N3."
    );
}

#[test]
fn a_long_run_is_told_in_few_lines_without_the_wait_for_liveness() {
    let code = "const s = memory({ hops: 0 });
        start(() => send(others[0], 'hop', { n: 1 }));
        on('hop', ({ n }) => { s.hops += n; if (n < 50) send(others[n % 2], 'hop', { n: n + 1 }); });
        eventually('still', () => everywhere(() => s.hops).includes(0));";
    let CausalChain { lines, to, .. } = chain(steady(code).wait(12_000), "still");
    assert!((8..=15).contains(&lines.len()), "{lines:#?}");
    assert_eq!(to, Time(500_000));

    let mut run = steady(ALARM);
    for _ in 0..40 {
        run.wait(1).act(Fault::Pause { node: N2 }).wait(1).act(Fault::Resume { node: N2 });
    }
    let lines = told(run.wait(5_000), "silent");
    assert_eq!((lines.len(), &*lines[0]), (14, "The first 29 faults are left out here."));
}

#[test]
fn names_from_the_program_keep_their_case_at_the_start_of_a_sentence() {
    let mut run = steady(&format!("cluster(['alice', 'bob', 'eve']); {ALARM}"));
    run.wait(1).act(Fault::Pause { node: N2 });
    assert_eq!(describe_step(run.0.world().last_step(), run.0.system().roster()).text, "bob was paused.");
    let lines = told(run.wait(9).act(Fault::Resume { node: N2 }).wait(4_990), "silent");
    assert_eq!(
        lines[..2],
        ["bob was paused for 9 ms.", "alice's timer “bell” ran out. It set s.rang to true."]
    );
    assert_eq!(headline(run.0.world(), run.0.system()).text, "s.rang is true at alice, false at bob and eve");
}

#[test]
fn a_bully_election_that_hangs_shows_the_answers_after_which_its_nodes_wait() {
    const PROPERTY: &str = "the highest live node leads";
    let config = Config { seed: 7, ..cluster(include_str!("textbook/bully-waits.js"), 4) };
    let mut run = Run(Timeline::open(config).unwrap());
    run.go_to(Time(18_750)).act(Fault::Crash { node: NodeId(3) });
    run.go_to(Time(340_824)).act(Fault::Crash { node: N3 });
    // A crash after the check changes nothing.
    run.wait(12_000).act(Fault::Crash { node: N1 });

    let lines = told(&run, PROPERTY);
    for node in ["N1", "N2"] {
        let is_answer = |line: &String| line.starts_with(&format!("{node} got “ok”")) && line.contains("N3");
        assert!(lines.iter().any(is_answer), "{lines:#?}");
    }
    assert_eq!(lines[lines.len() - 2], "N1 and N2 took no further step before the check.");
    let story = Shrink::named(&run.0.saved_run(), PROPERTY).unwrap().story().unwrap();
    assert_eq!(story.into_iter().map(|narration| narration.text).collect::<Vec<_>>(), lines);
}

#[test]
fn timers_that_tick_for_ever_do_not_hide_the_last_step() {
    let code = "const s = memory({ done: false, waits: false, ticks: 0 });
        start(() => { after(500, 'tick'); if (me === 'N2') send('N1', 'lock'); });
        timer('tick', () => { s.ticks++; after(500, 'tick'); });
        on('lock', () => reply('busy')); on('busy', () => { s.waits = true; });
        eventually('done', () => everywhere(() => s.done).includes(true));";
    let mut run = steady(code);
    assert_eq!(
        told(run.wait(12_000), "done")[..4],
        [
            "N2 started. It sent “lock” to N1.",
            "N1 got “lock” from N2. It sent “busy” to N2.",
            "N2 got “busy” from N1. It set s.waits to true.",
            "N1, N2 and N3 went on handling “tick”.",
        ]
    );
    assert_eq!(chain(&run, "done").to, Time(20_000));
}

#[test]
fn the_last_tick_of_a_timer_is_not_counted_together_with_a_much_earlier_one() {
    let code = "const s = memory({ heard: false });
        start(() => me === 'N1' && after(100, 'call'));
        timer('call', () => { send('N2', 'hello'); if (now() < 500) after(100, 'call'); });
        on('hello', () => { s.heard = true; });
        eventually('heard', () => everywhere(() => s.heard).every(Boolean));";
    let lines = told(steady(code).wait(12_000), "heard");
    let ticks = lines.iter().filter(|line| line.starts_with("N1's timer “call” ran out."));
    assert_eq!(ticks.count(), 2, "{lines:#?}");
}

#[test]
fn among_many_nodes_the_one_that_differs_has_its_last_step_told_and_the_omitted_ones_are_counted() {
    let code = "const s = memory({ done: false });
        start(() => after(100, me === 'N20' ? 'give-up' : 'finish'));
        timer('finish', () => { s.done = true; }); timer('give-up', () => {});
        eventually('done', () => everywhere(() => s.done).every(Boolean));";
    let mut run = Run(Timeline::open(cluster(code, 25)).unwrap());
    let lines = told(run.wait(12_000), "done");
    assert_eq!(lines.len(), 15);
    assert!(lines.contains(&"N20's timer “give-up” ran out. It did nothing.".into()), "{lines:#?}");
    assert!(lines[13].ends_with("The last steps of 12 nodes are left out here."), "{lines:#?}");
}
