//! Tests of reads that do not go through the log (ReadIndex and leases). The first read of a leader's term
//! still goes through the log.

use super::harness::*;
use crate::base::time::Span;
use crate::node::{Effect, Input, Node, NodeId};
use crate::protocols::kv::server::{Config, Reads};
use crate::protocols::kv::{Message, Note, Op, Reply, Rule, Rules, Server};
use crate::protocols::raft;
use alloc::vec::Vec;

pub(super) fn leader(reads: Reads) -> Harness<Server> {
    let mut server = Harness::server(Rules::ALL);
    let mut config = Config { reads, ..server.config.clone() };
    config.raft.lease_drift = (reads == Reads::Lease).then_some(0);
    server.happens(Input::Configure(config));
    server.now += Span::secs(1);
    server.is_elected();
    server.is_asked(C1, 1, put("x", "1"));
    server.replicates();
    assert_eq!(server.holds("x"), Some("1".into()));
    server
}

/// Lets S2 answer the last request that it was sent. This confirms that S1 was the leader at that time.
pub(super) fn confirms(server: &mut Harness<Server>) -> Vec<(NodeId, Message)> {
    confirms_round(server, last_round(server))
}

pub(super) fn last_round(server: &Harness<Server>) -> u64 {
    let round = server.done.iter().rev().find_map(|effect| match effect {
        Effect::Send { body: Message::Raft(raft::Message::AppendEntries { round, .. }), .. } => Some(*round),
        _ => None,
    });
    round.expect("something was sent")
}

pub(super) fn confirms_round(server: &mut Harness<Server>, round: u64) -> Vec<(NodeId, Message)> {
    let raft = server.node.view().raft;
    let outcome = raft::Appended::Match(raft.log.last_index());
    let reply = raft::Message::AppendReply { term: raft.current_term, prev_log_index: 0, outcome, round };
    said(&server.receives(S2, Message::Raft(reply)))
}

#[test]
fn with_read_index_a_read_waits_for_a_majority_and_leaves_the_log_alone() {
    let mut server = leader(Reads::ReadIndex);
    assert_eq!(server.is_asked(C2, 1, get("x")), []);
    assert_eq!(server.last_index(), 1);
    assert_eq!(confirms(&mut server), [done(C2, 1, value("1"))]);
}

#[test]
fn a_read_that_is_repeated_while_it_waits_is_answered_once() {
    let mut server = leader(Reads::ReadIndex);
    server.is_asked(C2, 1, get("x"));
    let request = Message::Request { session: session(C2), number: 1, op: get("x") };
    assert_eq!(notes(&server.receives(session(C2).client, request)), [Note::AlreadyWaiting]);
    assert_eq!(confirms(&mut server), [done(C2, 1, value("1"))]);
}

#[test]
fn the_first_read_of_a_term_goes_through_the_log_and_so_opens_the_door_for_the_others() {
    let mut server = leader(Reads::ReadIndex);
    server.follows(2, log(&[(1, command(C1, 1, put("x", "1")))]), 1);
    server.is_elected();
    assert_eq!(server.is_asked(C2, 1, get("x")), []);
    assert_eq!(server.last_index(), 2, "the log has it");
    assert_eq!(said(&server.replicates()), [done(C2, 1, value("1"))]);
    server.is_asked(C2, 2, get("x"));
    assert_eq!((server.last_index(), confirms(&mut server)), (2, [done(C2, 2, value("1"))].into()));
}

#[test]
fn a_leader_that_is_deposed_sends_its_readers_elsewhere() {
    let mut server = leader(Reads::ReadIndex);
    server.is_asked(C2, 1, get("x"));
    assert_eq!(said(&server.follows(9, raft::Log::new(), 0)), [not_leader(C2, 1, None)]);
    assert_eq!(server.is_asked(C2, 1, get("x")), [not_leader(C2, 1, Some(S2))]);
}

#[test]
fn under_a_lease_a_read_is_answered_at_once_and_after_it_as_with_read_index() {
    let mut server = leader(Reads::Lease);
    confirms(&mut server);
    assert_eq!(server.is_asked(C2, 1, get("x")), [done(C2, 1, value("1"))]);
    server.now += Span::secs(1);
    assert_eq!(server.is_asked(C2, 2, get("x")), []);
    assert_eq!(confirms(&mut server), [done(C2, 2, value("1"))]);
}

#[test]
fn a_confirmation_counts_only_for_the_reads_that_came_before_its_round() {
    let mut server = leader(Reads::ReadIndex);
    server.is_asked(C2, 1, get("x"));
    let early = last_round(&server);
    server.is_asked(C1, 2, get("y"));
    assert_eq!(confirms_round(&mut server, early), [done(C2, 1, value("1"))]);
    assert_eq!(confirms_round(&mut server, early), [], "a copy of the confirmation");
    assert_eq!(confirms(&mut server), [done(C1, 2, Reply::Value(None))]);
}

#[test]
fn a_new_read_does_not_get_the_confirmation_of_its_clients_previous_one() {
    // Another server has answered the first read, so the client has sent the second.
    let mut server = leader(Reads::ReadIndex);
    server.is_asked(C2, 1, get("x"));
    let early = last_round(&server);
    server.is_asked(C2, 2, get("x"));
    assert!(!confirms_round(&mut server, early).contains(&done(C2, 2, value("1"))));
    assert_eq!(confirms(&mut server), [done(C2, 2, value("1"))]);
}

#[test]
fn a_read_whose_answer_was_lost_is_confirmed_and_read_again() {
    let mut server = leader(Reads::ReadIndex);
    server.is_asked(C2, 1, get("x"));
    confirms(&mut server);
    server.is_asked(C1, 2, put("x", "2"));
    server.replicates();
    assert_eq!(server.is_asked(C2, 1, get("x")), []);
    assert_eq!(confirms(&mut server), [done(C2, 1, value("2"))]);
}

#[test]
fn a_read_and_a_write_that_wait_together_are_told_apart() {
    let mut server = leader(Reads::ReadIndex);
    // The third read and the second write both have the number 2 in their queues.
    for number in 1..=2 {
        server.is_asked(C2, number, get("x"));
        confirms(&mut server);
    }
    server.is_asked(C1, 2, put("y", "2"));
    server.is_asked(C2, 3, get("x"));
    assert_eq!(said(&server.replicates()), [done(C1, 2, Reply::Done)]);
    assert_eq!(confirms(&mut server), [done(C2, 3, value("1"))]);
}

#[test]
fn a_deposed_leader_answers_no_read_from_its_store_even_if_it_releases_no_waiters() {
    let mut server = leader(Reads::ReadIndex);
    let rules = without(Rule::ReleaseWaiters);
    server.happens(Input::Configure(Config { reads: Reads::ReadIndex, rules, ..server.config.clone() }));
    server.is_asked(C2, 1, get("x"));
    assert_eq!(said(&server.follows(9, raft::Log::new(), 0)), []);
}

#[test]
fn a_follower_answers_no_read_from_its_store() {
    for reads in [Reads::Log, Reads::ReadIndex, Reads::Lease, Reads::Local] {
        let mut server = leader(reads);
        confirms(&mut server);
        server.follows(9, raft::Log::new(), 0);
        assert_eq!(server.is_asked(C2, 1, get("x")), [not_leader(C2, 1, Some(S2))], "{reads:?}");
    }
}

#[test]
fn a_server_reads_as_it_is_configured_after_a_restart_too() {
    let mut server = leader(Reads::ReadIndex);
    server.config.reads = Reads::ReadIndex;
    server.crashes_and_restarts();
    server.is_elected();
    server.is_asked(C1, 2, put("x", "2"));
    server.replicates();
    server.is_asked(C2, 1, get("x"));
    assert_eq!((server.last_index(), confirms(&mut server)), (2, [done(C2, 1, value("2"))].into()));
}

#[test]
fn the_reads_of_two_clients_are_both_answered_although_they_have_the_same_number() {
    let mut server = leader(Reads::ReadIndex);
    server.is_asked(C1, 2, get("x"));
    server.is_asked(C2, 2, get("x"));
    let answers = [confirms(&mut server), confirms(&mut server)].concat();
    assert_eq!(answers, [done(C1, 2, value("1")), done(C2, 2, value("1"))]);
}

#[test]
fn under_a_lease_every_kind_of_write_still_waits_for_its_entry() {
    let cas = Op::Cas { key: "x".into(), expected: Some("1".into()), value: "2".into() };
    let put_at = Op::PutAt { key: "y".into(), value: "2".into(), version: 0 };
    for write in [put("x", "2"), append("x", "2"), cas, Op::Delete { key: "x".into() }, put_at] {
        let mut server = leader(Reads::Lease);
        confirms(&mut server);
        assert_eq!(server.is_asked(C2, 1, write), []);
        assert_eq!(said(&server.replicates()), [done(C2, 1, Reply::Done)]);
    }
}
