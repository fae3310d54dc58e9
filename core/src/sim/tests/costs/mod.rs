//! The cost model. Here a node sends 1,000 bytes in a millisecond, and a link takes 10 ms.

mod processor;

use super::puppet::{REPLY, Word};
use super::*;
use crate::sim::{Costs, FlightAction, Missed};
use alloc::string::ToString as _;

const N3: NodeId = NodeId(3);

fn limited() -> Costs {
    Costs { bandwidth: Some(1_000_000), ..Costs::default() }
}

/// Puts N0 and N1 into one site, and N2 and N3 into another, 40 ms away.
fn two_sites() -> Costs {
    let (near, far) = (Span::ZERO, Span::millis(80));
    Costs { sites: vec![0, 0, 1, 1], round_trips: vec![vec![near, far], vec![far, near]], ..limited() }
}

fn with(costs: Costs) -> World<Puppet> {
    world(4, steady()).with_costs(costs)
}

/// Sends a message that has so many kilobytes with its headers.
fn send(world: &mut World<Puppet>, from: NodeId, to: NodeId, kilobytes: u64) -> FlightId {
    departures(&order(world, from, [Order::Say(to, (kilobytes * 1_000 - 100).to_string())]))[0].0
}

/// Returns the times of all further arrivals, in milliseconds.
fn times(world: &mut World<Puppet>) -> Vec<u64> {
    arrivals(&run(world, ms(60_000))).iter().map(|(at, ..)| at.0 / 1_000).collect()
}

#[test]
fn messages_wait_for_each_other_only_at_the_ports_that_they_share() {
    let uplink = || Costs { uplink: Some(500_000), ..two_sites() };
    for (name, costs, links, expected) in [
        ("nothing shared", limited(), [(N0, N1), (N2, N3)], [110, 110]),
        ("opposite directions", limited(), [(N0, N1), (N1, N0)], [110, 110]),
        ("one sender", limited(), [(N0, N1), (N0, N2)], [110, 210]),
        ("one receiver", limited(), [(N0, N2), (N1, N2)], [110, 210]),
        ("to itself", limited(), [(N0, N0), (N0, N1)], [10, 110]),
        ("a file system", Costs { unlimited: Some(N0), ..limited() }, [(N0, N1), (N0, N2)], [110, 110]),
        ("distance", two_sites(), [(N0, N1), (N1, N2)], [110, 150]),
        ("within sites", uplink(), [(N0, N1), (N2, N3)], [110, 110]),
        ("one uplink", uplink(), [(N0, N2), (N1, N3)], [250, 450]),
    ] {
        let mut world = with(costs);
        for (from, to) in links {
            send(&mut world, from, to, 100);
        }
        assert_eq!(times(&mut world), expected, "{name}");
    }
}

#[test]
fn a_small_message_passes_the_bulk_data_of_other_connections_only() {
    let mut world = with(limited());
    send(&mut world, N0, N1, 5_000);
    order(&mut world, N0, [Order::Tell(N1, Word { kind: REPLY, ..Word::plain("reply") })]);
    send(&mut world, N0, N2, 3);
    send(&mut world, N0, N1, 1);
    // This one also pays for those that went first.
    send(&mut world, N0, N3, 5_000);
    assert_eq!(times(&mut world), [10, 13, 5_010, 5_010, 10_014]);
}

#[test]
fn messages_of_less_than_a_microsecond_add_up_but_those_without_data_are_free() {
    let mut world = with(Costs { bandwidth: Some(125_000_000), ..Costs::default() });
    for payload in ["1", "0"] {
        act(&mut world, Action::Call(N0, vec![Order::say(N1, payload); 100]));
    }
    assert_eq!(run(&mut world, ms(20)).last().map(|step| step.at), Some(Time(10_080)));
}

#[test]
fn a_connection_keeps_its_order_unless_the_link_reorders() {
    for reordering in [0, 300] {
        let long_delay = (Span::secs(1), Span::secs(2));
        let quality = Quality { reordering: Ratio::per_mille(reordering), long_delay, ..quality(1, 50) };
        let mut world = world(4, Settings { quality, ..steady() }).with_costs(two_sites());
        act(&mut world, Action::Call(N0, (10..60).map(|n| Order::Say(N2, n.to_string())).collect()));
        let on_time = arrivals(&run(&mut world, ms(100)));
        assert!(on_time.len() > 20 && on_time.is_sorted_by_key(|(.., text)| text));
        assert_eq!(on_time.len() == 50, reordering == 0);
    }
}

#[test]
fn a_repaired_link_is_fast_at_once_and_keeps_its_distance() {
    let mut world = with(two_sites());
    for latency in [5_000, 10] {
        act(&mut world, Action::Quality(None, quality(latency, latency)));
        send(&mut world, N0, N2, 1);
    }
    assert_eq!(times(&mut world), [52, 5_041]);
}

#[test]
fn a_crash_loses_what_was_not_sent_completely_and_frees_the_port() {
    let mut world = with(limited());
    send(&mut world, N0, N1, 100);
    send(&mut world, N0, N1, 900);
    run(&mut world, ms(105));
    act(&mut world, Fault::Crash { node: N0 });
    act(&mut world, Fault::Restart { node: N0 });
    send(&mut world, N0, N1, 1);
    send(&mut world, N0, N2, 100);
    assert_eq!(times(&mut world), [110, 116, 216]);
    assert!(matches!(world.last_step().cause, Cause::Missed { why: Missed::Incomplete, .. }));
}

#[test]
fn data_that_cannot_leave_uses_no_bandwidth() {
    let link = |state| Fault::Link { from: N0, to: N1, state };
    for fault in [link(LinkState::Cut), link(LinkState::Hold), Fault::Crash { node: N1 }] {
        let mut world = with(limited());
        act(&mut world, fault);
        send(&mut world, N0, N1, 100);
        send(&mut world, N0, N2, 100);
        assert_eq!(times(&mut world), [110]);
    }
}

#[test]
fn held_messages_are_transmitted_when_they_are_released() {
    let mut world = with(two_sites());
    link_state(&mut world, N0, N2, LinkState::Hold);
    send(&mut world, N0, N2, 100);
    // An equal message would be taken for a retry, which uses no bandwidth.
    send(&mut world, N0, N2, 200);
    run(&mut world, ms(1_000));
    link_state(&mut world, N0, N2, LinkState::Open);
    assert_eq!(times(&mut world), [1_150, 1_350]);
}

#[test]
fn a_duplicate_takes_as_long_as_its_original() {
    let mut world = with(two_sites());
    let flight = send(&mut world, N0, N2, 100);
    act(&mut world, Fault::Flight { flight, fate: FlightAction::Duplicate });
    assert_eq!(times(&mut world), [150, 150]);
}

#[test]
fn a_write_takes_time_for_what_its_file_gains_also_after_a_stall() {
    let mut world = with(Costs { disk_bandwidth: Some(1_000_000), ..Costs::default() });
    let write = |file, length| [Order::put(file, length), Order::say(N1, "written")];
    for (file, length) in [(0, 100_000), (1, 20_000), (0, 101_000)] {
        order(&mut world, N0, write(file, length));
    }
    act(&mut world, Fault::Stall { node: N0 });
    act(&mut world, Fault::Unstall { node: N0 });
    assert_eq!(times(&mut world.clone()), [115, 140, 146]);
    run(&mut world, ms(1_000));
    order(&mut world, N0, write(0, 103_000));
    assert_eq!(times(&mut world), [1_017]);
}
