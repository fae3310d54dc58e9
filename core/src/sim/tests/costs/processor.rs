//! The service time. Here N0 takes 100 ms for each message, and a link takes 10 ms.

use super::*;
use alloc::format;

/// Returns a world in which N1 has just sent `a`, `b` and `c` to N0, with their ids.
fn three_sent() -> (World<Puppet>, [FlightId; 3]) {
    let costs = Costs { service_time: Span::millis(100), servers: vec![N0], ..Costs::default() };
    let mut world = world(3, steady()).with_costs(costs);
    let flights = ["a", "b", "c"].map(|text| send(&mut world, N1, N0, text));
    (world, flights)
}

fn send(world: &mut World<Puppet>, from: NodeId, to: NodeId, text: &str) -> FlightId {
    departures(&order(world, from, [Order::say(to, text)]))[0].0
}

/// Returns the messages that are handled in the next minute, each with its time in milliseconds.
fn handled(world: &mut World<Puppet>) -> String {
    let steps = run(world, world.now() + Span::secs(60));
    let texts = arrivals(&steps).into_iter().map(|(at, _, text)| format!("{text} {}", at.0 / 1_000));
    texts.collect::<Vec<_>>().join(", ")
}

#[test]
fn a_server_has_one_queue_for_all_senders_and_saves_up_no_idle_time() {
    let (mut world, _) = three_sent();
    send(&mut world, N2, N0, "d");
    send(&mut world, N0, N1, "to a client");
    assert_eq!(handled(&mut world), "to a client 10, a 110, b 210, c 310, d 410");

    send(&mut world, N2, N0, "e");
    assert_eq!(handled(&mut world), "e 60110");
}

#[test]
fn a_message_takes_its_place_when_it_arrives_and_is_charged_once() {
    let delay = FlightAction::Delay(Span::millis(150));
    for (at, fate, expected) in [
        (5, delay, "a 110, c 210, b 310"),
        (5, FlightAction::Hurry(Span::millis(2)), "b 108, a 208, c 308"),
        (5, FlightAction::Hold, "a 110, c 210"),
        (5, FlightAction::Corrupt, "a 110, c 210"),
        (5, FlightAction::Duplicate, "a 110, b 210, c 310, b 410"),
        (5, FlightAction::Deliver, "b 5, a 110, c 210"),
        (50, delay, "a 110, c 310, b 360"),
        (50, FlightAction::Drop, "a 110, c 310"),
        (50, FlightAction::Deliver, "b 50, a 110, c 310"),
    ] {
        let (mut world, [_, flight, _]) = three_sent();
        run(&mut world, ms(at));
        act(&mut world, Fault::Flight { flight, fate });
        assert_eq!(handled(&mut world), expected, "{fate:?} at {at} ms");
    }
}

#[test]
fn the_messages_of_a_held_link_queue_when_they_are_released() {
    let (mut world, _) = three_sent();
    link_state(&mut world, N2, N0, LinkState::Hold);
    send(&mut world, N2, N0, "d");
    send(&mut world, N2, N0, "e");
    run(&mut world, ms(1_000));
    link_state(&mut world, N2, N0, LinkState::Open);
    assert_eq!(handled(&mut world), "d 1110, e 1210");
}

#[test]
fn a_missed_message_takes_no_time() {
    for (fault, repair) in
        [(Fault::Isolate { node: N1 }, Fault::Heal), (Fault::Crash { node: N0 }, Fault::Restart { node: N0 })]
    {
        let (mut world, _) = three_sent();
        act(&mut world, fault);
        run(&mut world, ms(20));
        act(&mut world, repair);
        send(&mut world, N2, N0, "d");
        assert_eq!(handled(&mut world), "d 130");
    }
}

#[test]
fn a_crash_loses_the_queue_but_not_a_message_that_is_held_or_on_its_way() {
    for is_paused in [false, true] {
        let (mut world, [_, flight, _]) = three_sent();
        run(&mut world, ms(50));
        act(&mut world, Fault::Flight { flight, fate: FlightAction::Hold });
        if is_paused {
            act(&mut world, Fault::Pause { node: N0 });
        }
        run(&mut world, ms(150));
        send(&mut world, N2, N0, "d");
        act(&mut world, Fault::Crash { node: N0 });
        act(&mut world, Fault::Restart { node: N0 });

        let steps = run(&mut world, ms(150));
        let missed =
            steps.iter().filter(|step| matches!(step.cause, Cause::Missed { why: Missed::Down, .. }));
        assert_eq!(missed.count(), if is_paused { 2 } else { 1 });

        act(&mut world, Fault::Flight { flight, fate: FlightAction::Release });
        assert_eq!(handled(&mut world), "b 160, d 260");
    }
}

#[test]
fn a_paused_server_does_no_work_and_its_queue_keeps_its_order() {
    for (until, expected) in [(150, "b 250, c 350, a 450, d 550"), (500, "b 600, c 700, a 800, d 900")] {
        let (mut world, [flight, ..]) = three_sent();
        act(&mut world, Fault::Flight { flight, fate: FlightAction::Delay(Span::millis(1)) });
        run(&mut world, ms(50));
        act(&mut world, Fault::Pause { node: N0 });
        send(&mut world, N2, N0, "d");
        run(&mut world, ms(until));
        act(&mut world, Fault::Resume { node: N0 });
        assert_eq!(handled(&mut world), expected);
    }
}

#[test]
fn a_slow_server_delays_a_message_before_its_queue() {
    let (mut world, _) = three_sent();
    run(&mut world, ms(50));
    act(&mut world, Fault::Slow { node: N0, by: Span::secs(1) });
    send(&mut world, N2, N0, "d");
    assert_eq!(handled(&mut world), "a 110, b 210, c 310, d 1160");
}

/// The liveness checks wait until no message is late, which a busy server must not put off for ever.
#[test]
fn a_pause_makes_a_message_late_but_the_queue_does_not() {
    let longest = |world: &World<Puppet>| world.flights().filter_map(|flight| world.latency_of(flight)).max();
    let (mut world, _) = three_sent();
    run(&mut world, ms(50));
    assert_eq!(longest(&world), Some(Span::millis(10)));

    act(&mut world, Fault::Pause { node: N0 });
    run(&mut world, ms(500));
    act(&mut world, Fault::Resume { node: N0 });
    assert_eq!(longest(&world), Some(Span::millis(500)));
}
