//! Tests of the requests of streams in a server's table of waiting requests, alone and beside those of
//! clients.

use super::harness::*;
use crate::node::Node;
use crate::protocols::kv::tests::reads::{self, confirms, confirms_round, last_round};
use crate::protocols::kv::view::Waiter;
use crate::protocols::kv::{Reads, Reply, Rule, Rules, Server, Session};
use crate::protocols::raft::{Log, Term};
use alloc::vec::Vec;

#[test]
fn each_stream_is_a_session_of_its_own_and_is_executed_once() {
    let sessions = [STREAM_1, session(C1), STREAM_2];
    let mut leader = Harness::leader(Rules::ALL);
    for _ in 0..2 {
        for sender in sessions {
            assert_eq!(leader.is_asked(sender, 1, append("x", ".")), []);
        }
    }
    assert_eq!(leader.last_index(), 3, "a retry of a waiting request adds no entry");
    assert_eq!(said(&leader.replicates()), sessions.map(|sender| done(sender, 1, Reply::Done)));

    assert_eq!(leader.is_asked(STREAM_2, 1, append("x", ".")), [done(STREAM_2, 1, Reply::Done)]);
    assert_eq!(leader.holds("x"), Some("...".into()));
}

#[test]
fn a_view_lists_the_waiting_clients_and_no_stream() {
    let mut leader = Harness::leader(Rules::ALL);
    for sender in [session(C1), STREAM_1, session(C2), STREAM_2] {
        leader.is_asked(sender, 1, put("x", "1"));
    }
    let waiter = |index, client| Waiter { index, term: Term(1), session: session(client), number: 1 };
    assert_eq!(*leader.node.view().waiting, [waiter(1, C1), waiter(3, C2)]);
    leader.replicates_up_to(2);
    assert_eq!(*leader.node.view().waiting, [waiter(3, C2)]);
}

#[test]
fn the_earlier_request_of_a_stream_is_answered_and_the_later_one_still_waits() {
    let mut leader = Harness::leader(Rules::ALL);
    leader.is_asked(STREAM_1, 1, append("x", "1"));
    leader.is_asked(STREAM_1, 2, append("x", "2"));
    assert_eq!(said(&leader.replicates_up_to(1)), [done(STREAM_1, 1, Reply::Done)]);

    leader.is_asked(STREAM_1, 2, append("x", "2"));
    assert_eq!(leader.last_index(), 2);
    assert_eq!(said(&leader.replicates()), [done(STREAM_1, 2, Reply::Done)]);
}

#[test]
fn a_deposed_leader_redirects_streams_before_clients_and_then_forgets_them() {
    let mut leader = Harness::leader(Rules::ALL);
    for sender in [session(C2), STREAM_1, STREAM_2] {
        leader.is_asked(sender, 1, put("x", "1"));
    }
    let redirects = [STREAM_1, STREAM_2, session(C2)].map(|sender| not_leader(sender, 1, Some(S2)));
    assert_eq!(said(&leader.follows(2, Log::new(), 0)), redirects);
    assert_eq!(leader.is_asked(STREAM_1, 1, put("x", "1")), [not_leader(STREAM_1, 1, Some(S2))]);
}

#[test]
fn a_snapshot_redirects_the_streams_up_to_its_index_and_the_new_term_those_after_it() {
    let snapshot = Harness::leader_with_snapshot().node.view().raft.snapshot.unwrap();
    let stream = |index: u64| Session { incarnation: index, ..STREAM_1 };
    let mut deposed = Harness::leader(Rules::ALL);
    for index in 1..=snapshot.index + 1 {
        deposed.is_asked(stream(index), 1, put("y", "never"));
    }

    let mut redirects: Vec<_> =
        (1..=snapshot.index).map(|index| not_leader(stream(index), 1, None)).collect();
    redirects.push(not_leader(stream(snapshot.index + 1), 1, Some(S2)));
    assert_eq!(said(&deposed.installs(2, &snapshot)), redirects);
}

#[test]
fn the_read_of_a_stream_gets_only_its_own_confirmation_and_its_retry_is_confirmed_again() {
    let mut server = reads::leader(Reads::ReadIndex);
    server.is_asked(STREAM_1, 1, get("x"));
    let early = last_round(&server);
    server.is_asked(STREAM_1, 2, get("x"));
    server.is_asked(STREAM_2, 2, get("y"));
    server.is_asked(STREAM_2, 2, get("y"));
    assert_eq!(confirms_round(&mut server, early), [done(STREAM_1, 1, value("1"))]);
    assert_eq!(confirms(&mut server), [done(STREAM_1, 2, value("1")), done(STREAM_2, 2, Reply::Value(None))]);

    assert_eq!(server.is_asked(STREAM_1, 2, get("x")), []);
    assert_eq!(said(&server.follows(9, Log::new(), 0)), [not_leader(STREAM_1, 2, None)]);
}

/// Returns the leader of term 3 with one entry in its log. `senders` still wait for the indexes from 1 on,
/// which they were given in term 1; the first index holds another command by now.
fn leader_with_stale_requests(senders: [Session; 3]) -> Harness<Server> {
    let mut leader = Harness::leader(without(Rule::AnswerOnlyOwnOperation));
    for sender in senders {
        leader.is_asked(sender, 1, put("x", "lost"));
    }
    leader.follows(2, log(&[(2, command(C1, 1, put("x", "1")))]), 0);
    leader.is_elected();
    leader
}

#[test]
fn a_stream_replaces_the_stale_streams_from_its_index_on_and_a_client_only_the_client_at_its_index() {
    let streams = [1, 2, 3, 4].map(|stream| Session { stream, ..STREAM_1 });
    let clients = [1, 2, 3, 4].map(|incarnation| Session::new(C2, incarnation));
    for ([first, second, third, new], is_third_kept) in [(streams, false), (clients, true)] {
        let mut leader = leader_with_stale_requests([first, second, third]);
        leader.is_asked(new, 1, put("x", "2"));
        assert_eq!(said(&leader.replicates()), [done(first, 1, Reply::Done), done(new, 1, Reply::Done)]);

        leader.is_asked(third, 1, put("x", "lost"));
        assert_eq!(leader.last_index(), if is_third_kept { 2 } else { 3 });
    }
}

#[test]
fn only_the_client_is_answered_if_a_stream_waits_for_its_index_too() {
    let mut leader = leader_with_stale_requests([STREAM_1, session(C2), session(C1)]);
    leader.is_asked(STREAM_2, 1, put("x", "2"));
    assert_eq!(said(&leader.replicates()), [done(STREAM_1, 1, Reply::Done), done(C2, 1, Reply::Done)]);
}
