//! Faults around `InstallSnapshot`, for a user's Raft or service with three servers (§7).
//!
//! MIT's network can cause each of them. It never copies a request, so a request is repeated only if the
//! leader sends it again. And a request is overtaken only while its caller still waits, so a leader that makes
//! one call at a time keeps its order. A fault is left out if the program sends no request that fits.

use super::addons::labrpc::call_in;
use super::harness::{Harness, Lab, TestResult, id};
use super::primitives::RETRY;
use super::tester::Tester;
use alloc::format;
use alloc::vec;
use alloc::vec::Vec;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::AnyNode;
use splitbrain::protocols::raft::message::{Call, RpcKind};
use splitbrain::sim::{Envelope, Fault, FlightAction, FlightId, LinkState};

/// How long a follower is down, so that it needs a snapshot.
const ABSENCE: Span = Span::millis(1_200);

/// Long enough for a leader to send its next request, also after a call that has failed.
const NEXT_REQUEST: Span = Span::millis(400);

/// Long enough for a leader that backs off after failed calls. It must be below the two seconds of
/// [`Roles::lengthen_timeouts`].
const BACKOFF: Span = Span::millis(1_900);

/// Long enough for an applier that polls.
const APPLY_TIME: Span = Span::millis(100);

/// Gives a leader this number of commands. It does nothing in a service, whose clients work all the time.
pub(super) type Propose<L> = fn(&mut Harness<L>, usize, u32) -> TestResult<()>;

/// A request on its way.
struct Request {
    flight: FlightId,
    call: Call,
}

/// The parts that the servers play in a fault.
#[derive(Clone, Copy)]
struct Roles {
    leader: usize,
    /// The follower that gets the snapshots.
    follower: usize,
    other: usize,
}

/// Loses a follower's replies to `InstallSnapshot`, so that the leader repeats the request.
pub(super) fn repeat_a_snapshot<L: Lab>(t: &mut Harness<L>, propose: Propose<L>) -> TestResult<()> {
    let Some(roles @ Roles { leader, follower, .. }) = Roles::of(t) else { return Ok(()) };
    let Some(request) = roles.fall_behind(t, propose)? else { return Ok(()) };

    t.describe_fault(&format!(
        "the test lost S{}'s replies to “{}”, so that the leader would repeat it",
        follower + 1,
        request.call.outline()
    ));
    set_link(t, follower, leader, LinkState::Cut)?;
    t.sleep(NEXT_REQUEST)?;
    set_link(t, follower, leader, LinkState::Open)?;
    roles.next_request(t, t.now() + BACKOFF, is_snapshot)?;
    t.sleep(APPLY_TIME)
}

/// Delivers one `InstallSnapshot` right after a newer one, and another after the entries that follow it. The
/// leader then crashes and stays down, so only the follower has those entries.
pub(super) fn delay_snapshots<L: Lab>(t: &mut Harness<L>, propose: Propose<L>) -> TestResult<()> {
    let Some(roles @ Roles { leader, follower, other }) = Roles::of(t) else { return Ok(()) };
    if !roles.lengthen_timeouts(t)? {
        return Ok(());
    }
    let deadline = t.now() + ABSENCE + BACKOFF;
    let Some(older) = roles.fall_behind(t, propose)? else { return Ok(()) };
    older.apply(t, FlightAction::Hold)?;

    // The leader keeps sending snapshots while it gets no reply.
    set_link(t, follower, leader, LinkState::Cut)?;
    propose(t, leader, 10)?;
    let is_newer = |call: &Call| is_snapshot(call) && !call.repeats(&older.call);
    let newer = roles.next_request(t, deadline, is_newer)?;
    set_link(t, follower, leader, LinkState::Open)?;
    let Some(newer) = newer else { return older.deliver_late(t, follower, "late") };
    newer.apply(t, FlightAction::Hold)?;

    let Some(repeated) = roles.next_request(t, deadline, is_newer)? else {
        newer.apply(t, FlightAction::Deliver)?;
        return older.deliver_late(t, follower, "right after a newer snapshot");
    };
    repeated.apply(t, FlightAction::Deliver)?;
    older.deliver_late(t, follower, "right after a newer snapshot")?;

    t.act(Fault::Partition { groups: vec![vec![id(leader), id(follower)], vec![id(other)]] })?;
    propose(t, leader, 2)?;
    t.sleep(NEXT_REQUEST)?;
    newer.deliver_late(t, follower, "after later requests, and then crashed the leader")?;
    t.stop_server(leader)?;
    t.act(Fault::Heal)
}

/// Lets `InstallSnapshot` reach a follower after its service has got a command, and before the service calls
/// `Snapshot` for that command. As in MIT's tests, the service does not read the `applyCh` in between.
pub(super) fn overtake_the_service(t: &mut Tester) -> TestResult<()> {
    // The tester takes a snapshot at the indexes 9, 19, 29 and so on.
    let mut index = 0;
    while index % 10 != 9 {
        index = t.agree_on_random(3, RETRY)? + 1;
    }
    let Some(roles @ Roles { leader, follower, other }) = Roles::of(t) else { return Ok(()) };

    // The follower's reply commits that index, but the follower does not hear of it yet.
    set_link(t, other, leader, LinkState::Hold)?;
    t.start_many(leader, 1)?;
    roles.next_request(t, t.now() + NEXT_REQUEST, |call| call.kind == RpcKind::Entries)?;
    set_link(t, leader, follower, LinkState::Hold)?;
    t.wait_until(t.now() + NEXT_REQUEST, |t| t.n_committed(index) > 0)?;
    set_link(t, other, leader, LinkState::Open)?;

    t.start_many(leader, 10)?;
    t.wait_until(t.now() + NEXT_REQUEST, |t| roles.held(t).iter().any(|held| is_snapshot(&held.call)))?;

    // The requests keep their order.
    let held = roles.held(t);
    if let Some(position) = held.iter().position(|held| is_snapshot(&held.call)) {
        t.hold_service(follower);
        for request in &held[..position] {
            if !t.is_snapshot_due() {
                request.apply(t, FlightAction::Deliver)?;
            }
        }
        if t.wait_until(t.now() + APPLY_TIME, Tester::is_snapshot_due)? {
            t.describe_fault(&format!(
                "the test made S{}'s service slow: it called Snapshot({index}) only after “{}” had arrived",
                follower + 1,
                held[position].call.outline()
            ));
            held[position].apply(t, FlightAction::Deliver)?;
        }
        t.release_service()?;
    }

    for request in roles.held(t) {
        request.apply(t, FlightAction::Drop)?;
    }
    set_link(t, leader, follower, LinkState::Open)
}

impl Roles {
    /// Returns none if no server leads.
    fn of<L: Lab>(t: &Harness<L>) -> Option<Roles> {
        let leader = t.leader()?;
        Some(Roles { leader, follower: (leader + 1) % 3, other: (leader + 2) % 3 })
    }

    /// Delays a reply to the leader by [`ABSENCE`]. The calls that the leader makes in the two seconds after
    /// that reply wait twice as long (`call` in splitbrain_test.go). Returns false if there was no reply.
    fn lengthen_timeouts<L: Lab>(self, t: &mut Harness<L>) -> TestResult<bool> {
        let find = |t: &Harness<L>| {
            let mut calls = calls_on_link(t, self.other, self.leader);
            calls.find(|(_, call)| call.kind.is_reply()).map(|(flight, _)| flight.id)
        };
        t.wait_until(t.now() + NEXT_REQUEST, |t| find(t).is_some())?;
        let Some(flight) = find(t) else { return Ok(false) };
        // The delay counts from now, so that the reply is there when the follower returns.
        t.act(Fault::Flight { flight, fate: FlightAction::Hurry(ABSENCE) })?;
        t.act(Fault::Flight { flight, fate: FlightAction::Delay(ABSENCE) })?;
        Ok(true)
    }

    /// Keeps the follower down for [`ABSENCE`]. Returns the first `InstallSnapshot` that is sent to it
    /// afterwards.
    fn fall_behind<L: Lab>(self, t: &mut Harness<L>, propose: Propose<L>) -> TestResult<Option<Request>> {
        t.stop_server(self.follower)?;
        propose(t, self.leader, 12)?;
        t.sleep(ABSENCE)?;
        // This drops the requests that are already on their way.
        t.stop_server(self.follower)?;
        t.act(Fault::Restart { node: id(self.follower) })?;
        self.next_request(t, t.now() + BACKOFF, is_snapshot)
    }

    /// Waits until a wanted request that is not held is on its way from the leader to the follower.
    fn next_request<L: Lab>(
        self,
        t: &mut Harness<L>,
        deadline: Time,
        is_wanted: impl Fn(&Call) -> bool,
    ) -> TestResult<Option<Request>> {
        let find = |t: &Harness<L>| {
            let mut calls = calls_on_link(t, self.leader, self.follower);
            calls.find(|(flight, call)| flight.arrives_at.is_some() && is_wanted(call)).map(Request::of)
        };
        t.wait_until(deadline, |t| find(t).is_some())?;
        Ok(find(t))
    }

    /// Returns the held requests from the leader to the follower, oldest first.
    fn held(self, t: &Tester) -> Vec<Request> {
        let calls = calls_on_link(t, self.leader, self.follower);
        calls.filter(|(flight, _)| flight.arrives_at.is_none()).map(Request::of).collect()
    }
}

impl Request {
    fn of((flight, call): (&Envelope<AnyNode>, &Call)) -> Request {
        Request { flight: flight.id, call: call.clone() }
    }

    /// Holds, drops or delivers the request, and takes the steps that follow at once.
    fn apply<L: Lab>(&self, t: &mut Harness<L>, fate: FlightAction) -> TestResult<()> {
        t.act(Fault::Flight { flight: self.flight, fate })?;
        t.settle()
    }

    /// Delivers a held request. `when` ends the sentence that describes this fault.
    fn deliver_late<L: Lab>(&self, t: &mut Harness<L>, follower: usize, when: &str) -> TestResult<()> {
        t.describe_fault(&format!("the test let “{}” reach S{} {when}", self.call.outline(), follower + 1));
        self.apply(t, FlightAction::Deliver)
    }
}

fn is_snapshot(call: &Call) -> bool {
    call.kind == RpcKind::Snapshot
}

/// Returns the requests and replies on their way from one server to another, oldest first.
fn calls_on_link<L: Lab>(
    t: &Harness<L>,
    from: usize,
    to: usize,
) -> impl Iterator<Item = (&Envelope<AnyNode>, &Call)> {
    t.world()
        .flights_in_order()
        .filter(move |flight| !flight.lost && flight.from == id(from) && flight.to == id(to))
        .filter_map(|flight| Some((flight, call_in(&flight.body)?)))
}

fn set_link<L: Lab>(t: &mut Harness<L>, from: usize, to: usize, state: LinkState) -> TestResult<()> {
    t.act(Fault::Link { from: id(from), to: id(to), state })
}
