//! Tests of the service with versions, and of the lock that clients build on it.

use super::harness::*;
use crate::base::time::Span;
use crate::node::{Effect, Input, Node, NodeId};
use crate::protocols::kv::clerk::{Clerk, Output, Request, Timer};
use crate::protocols::kv::message::Outcome;
use crate::protocols::kv::server::Server;
use crate::protocols::kv::{Message, Op, Reply, Rule, Rules, Service, Workload};
use alloc::vec::Vec;

const DONE: Reply = Reply::Done;

fn put_at(key: &str, value: &str, version: u64) -> Op {
    Op::PutAt { key: key.into(), value: value.into(), version }
}

fn versioned(text: &str, version: u64) -> Reply {
    Reply::Versioned(text.into(), version)
}

/// Returns S1 as the leader of a service with versions.
fn leader(rules: Rules) -> Harness<Server> {
    let mut leader = Harness::server(rules);
    leader.config.service = Service::Versions;
    leader.crashes_and_restarts();
    leader.is_elected();
    leader
}

/// Returns the answers that a server gives when these requests are committed one after the other.
fn answers(leader: &mut Harness<Server>, requests: &[(NodeId, u64, Op)]) -> Vec<Reply> {
    let mut replies = Vec::new();
    for (client, number, op) in requests {
        leader.is_asked(*client, *number, op.clone());
        for (_, message) in said(&leader.replicates()) {
            if let Message::Reply { outcome: Outcome::Done(reply), .. } = message {
                replies.push(reply);
            }
        }
    }
    replies
}

#[test]
fn a_put_that_is_repeated_is_refused_and_the_server_keeps_no_sessions() {
    let mut server = leader(Rules::ALL);
    let twice = [(C1, 1, put_at("x", "1", 0)), (C1, 1, put_at("x", "1", 0)), (C2, 1, get("x"))];
    assert_eq!(answers(&mut server, &twice), [DONE, Reply::NotEqual, versioned("1", 1)]);
    assert!(server.node.view().sessions.is_empty());
}

#[test]
fn without_the_check_of_versions_the_second_of_two_clients_wins() {
    let race = [(C1, 1, put_at("x", "1", 0)), (C2, 1, put_at("x", "2", 0)), (C1, 2, get("x"))];
    assert_eq!(answers(&mut leader(Rules::ALL), &race), [DONE, Reply::NotEqual, versioned("1", 1)]);
    let unchecked = without(Rule::VersionsChecked);
    assert_eq!(answers(&mut leader(unchecked), &race), [DONE, DONE, versioned("2", 2)]);
}

/// Returns the answer that a client gives to its host, if these effects have one.
fn told(effects: &[Effect<Clerk>]) -> Option<Reply> {
    effects.iter().find_map(|effect| match effect {
        Effect::Output(Output::Returned { reply, .. }) => Some(reply.clone()),
        _ => None,
    })
}

#[test]
fn a_refusal_means_maybe_only_if_the_put_was_sent_before() {
    let refused = Outcome::Done(Reply::NotEqual);
    for (rules, after_retry) in
        [(Rules::ALL, Reply::Maybe), (without(Rule::MaybeAfterRetry), Reply::NotEqual)]
    {
        let mut clerk = Harness::clerk(rules);
        clerk.is_told(Request::Do(put_at("x", "1", 0)));
        assert_eq!(told(&clerk.is_answered(S1, 1, refused.clone())), Some(Reply::NotEqual));
        clerk.is_told(Request::Do(put_at("x", "1", 0)));
        clerk.hears_nothing();
        assert_eq!(told(&clerk.is_answered(S2, 2, refused.clone())), Some(after_retry.clone()));
        // There was no key when one copy was refused, but there may have been one when the other was
        // executed.
        clerk.is_told(Request::Do(put_at("y", "1", 1)));
        clerk.hears_nothing();
        let no_key = Reply::Value(None);
        let after_retry = if after_retry == Reply::Maybe { Reply::Maybe } else { no_key.clone() };
        assert_eq!(told(&clerk.is_answered(S3, 3, Outcome::Done(no_key))), Some(after_retry));
    }
}

/// A client with the answers that it gets, one after the other.
struct Locking {
    clerk: Harness<Clerk>,
    number: u64,
}

impl Locking {
    fn begin(rules: Rules) -> Locking {
        let mut locking = Locking { clerk: Harness::clerk(rules), number: 0 };
        locking.clerk.is_told(Request::Lock { key: "l".into() });
        locking
    }

    fn asks(&self) -> Option<Op> {
        self.clerk.node.view().pending.map(|pending| pending.op)
    }

    /// A client that has taken the lock, in its first two operations.
    fn holder() -> Locking {
        let mut client = Locking::begin(Rules::ALL);
        client.step(get("l"), Reply::Value(None));
        client.step(put_at("l", "n3", 0), DONE);
        client
    }

    /// The client asks this, and is answered.
    fn step(&mut self, op: Op, reply: Reply) {
        assert_eq!(self.asks(), Some(op));
        self.number += 1;
        self.clerk.is_answered(S1, self.number, Outcome::Done(reply));
    }

    /// The client asks this, asks again because it hears nothing, and is refused.
    fn maybe(&mut self, op: Op) {
        self.clerk.hears_nothing();
        self.step(op, Reply::NotEqual);
    }

    fn holds(&self) -> bool {
        self.clerk.node.view().locks.iter().any(|lock| lock.is_held())
    }
}

#[test]
fn a_lock_is_taken_where_it_was_seen_free_and_given_back() {
    let mut client = Locking::begin(Rules::ALL);
    client.step(get("l"), Reply::Value(None));
    assert!(!client.holds());
    client.step(put_at("l", "n3", 0), DONE);
    assert!(client.holds() && client.asks().is_none());
    client.clerk.is_told(Request::Unlock { key: "l".into() });
    assert!(!client.holds(), "from now on another client may have it");
    client.step(put_at("l", "", 1), DONE);
    assert!(client.asks().is_none() && client.clerk.node.view().locks.is_empty());
    // Once it was there, a free lock is an empty text.
    client.clerk.is_told(Request::Lock { key: "l".into() });
    client.step(get("l"), versioned("", 2));
    client.step(put_at("l", "n3", 2), DONE);
    assert!(client.holds());
}

#[test]
fn a_client_waits_for_a_lock_that_another_has_and_does_other_work_meanwhile() {
    let mut client = Locking::begin(Rules::ALL);
    client.step(get("l"), versioned("n4", 3));
    assert!(client.asks().is_none() && !client.holds());
    client.clerk.is_told(Request::Do(get("x")));
    client.step(get("x"), Reply::Value(None));
    client.clerk.happens(Input::Timer(Timer::Lock));
    client.step(get("l"), versioned("", 4));
    // Another client was quicker.
    client.step(put_at("l", "n3", 4), Reply::NotEqual);
    client.step(get("l"), versioned("n4", 5));
    // A client that gives up waiting has nothing to give back.
    client.clerk.is_told(Request::Unlock { key: "l".into() });
    assert!(client.asks().is_none() && client.clerk.node.view().locks.is_empty());
}

#[test]
fn a_client_that_asks_again_while_it_gives_a_lock_back_does_not_hold_it_yet() {
    let mut client = Locking::holder();
    client.clerk.is_told(Request::Unlock { key: "l".into() });
    client.clerk.is_told(Request::Lock { key: "l".into() });
    assert!(!client.holds(), "another client may have it already");
    client.step(put_at("l", "", 1), DONE);
    client.step(get("l"), versioned("", 2));
    client.step(put_at("l", "n3", 2), DONE);
    assert!(client.holds());
}

#[test]
fn a_client_that_gives_up_while_it_takes_a_lock_gives_it_back() {
    let mut client = Locking::begin(Rules::ALL);
    client.step(get("l"), Reply::Value(None));
    client.clerk.is_told(Request::Unlock { key: "l".into() });
    client.step(put_at("l", "n3", 0), DONE);
    client.step(put_at("l", "", 1), DONE);
    assert!(client.asks().is_none() && client.clerk.node.view().locks.is_empty());
}

#[test]
fn a_lock_is_given_back_after_the_operations_that_were_asked_for_before() {
    let mut client = Locking::holder();
    client.clerk.is_told(Request::Do(put_at("x", "1", 0)));
    client.clerk.is_told(Request::Do(put_at("y", "1", 0)));
    client.clerk.is_told(Request::Unlock { key: "l".into() });
    // Who asks for the lock once more wants it in the end.
    client.clerk.is_told(Request::Lock { key: "l".into() });
    client.step(put_at("x", "1", 0), DONE);
    assert!(client.holds());
    client.step(put_at("y", "1", 0), DONE);
    client.step(put_at("l", "", 1), DONE);
    client.step(get("l"), versioned("", 2));
    client.step(put_at("l", "n3", 2), DONE);
    assert!(client.holds());
}

#[test]
fn a_client_that_waits_for_a_lock_goes_on_with_its_load() {
    let mut client = Locking::begin(Rules::ALL);
    client.step(get("l"), versioned("n4", 3));
    let workload = Workload { keys: 1, versions: true, ..Workload::default() };
    client.clerk.is_told(Request::Load { every: Span::millis(500), workload });
    client.step(get("k0"), Reply::Value(None));
    for _ in 0..4 {
        client.clerk.happens(Input::Timer(Timer::Lock));
        client.step(get("l"), versioned("n4", 3));
    }
    let pauses = client.clerk.done.iter().filter_map(|effect| match effect {
        Effect::SetTimer { which: Timer::Load, within: (rest, _) } => Some(rest.0 / 1_000),
        _ => None,
    });
    // Each look at the lock takes two milliseconds here, and the pause does not begin anew.
    assert_eq!(pauses.collect::<Vec<_>>(), [500, 498, 496, 494, 492]);
}

#[test]
fn a_client_can_have_two_locks() {
    let mut client = Locking::begin(Rules::ALL);
    client.clerk.is_told(Request::Lock { key: "m".into() });
    client.step(get("l"), Reply::Value(None));
    client.step(put_at("l", "n3", 0), DONE);
    client.step(get("m"), Reply::Value(None));
    client.step(put_at("m", "n3", 0), DONE);
    client.clerk.is_told(Request::Unlock { key: "l".into() });
    client.step(put_at("l", "", 1), DONE);
    let locks = client.clerk.node.view().locks;
    assert!(locks.len() == 1 && locks[0].key.as_str() == "m" && locks[0].is_held());
}

#[test]
fn who_may_have_a_lock_reads_who_has_it() {
    for (holder, holds) in [("n3", true), ("n4", false)] {
        let mut client = Locking::begin(Rules::ALL);
        client.step(get("l"), versioned("", 2));
        client.maybe(put_at("l", "n3", 2));
        assert!(!client.holds());
        client.step(get("l"), versioned(holder, 3));
        assert_eq!(client.holds(), holds);
    }
    let mut hasty = Locking::begin(without(Rule::LockReadAfterMaybe));
    hasty.step(get("l"), versioned("", 2));
    hasty.maybe(put_at("l", "n3", 2));
    assert!(hasty.holds(), "whoever has it");
}

#[test]
fn who_may_have_given_a_lock_back_does_so_until_it_is_free() {
    let mut client = Locking::begin(Rules::ALL);
    client.step(get("l"), versioned("", 2));
    client.step(put_at("l", "n3", 2), DONE);
    client.clerk.is_told(Request::Unlock { key: "l".into() });
    client.maybe(put_at("l", "", 3));
    client.step(get("l"), versioned("n3", 3));
    client.maybe(put_at("l", "", 3));
    client.step(get("l"), versioned("n4", 5));
    assert!(client.asks().is_none() && client.clerk.node.view().locks.is_empty());
}

#[test]
fn a_client_that_comes_back_does_not_hold_what_it_held() {
    let mut client = Locking::holder();
    client.clerk.crashes_and_restarts();
    client.number = 0;
    client.clerk.is_told(Request::Lock { key: "l".into() });
    client.step(get("l"), versioned("n3", 1));
    assert!(!client.holds() && client.asks().is_none(), "the lock belongs to the client's earlier life");
}
