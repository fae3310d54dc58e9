//! Tests of the list of waiting clients in a server's view. The list leaves streams out.

use super::harness::*;
use crate::node::Node;
use crate::protocols::kv::view::Waiter;
use crate::protocols::kv::{Reply, Rules};
use crate::protocols::raft::Term;

#[test]
fn kv4_a_client_that_asks_for_more_no_longer_waits_for_less() {
    let mut leader = Harness::leader(Rules::ALL);
    leader.is_asked(C1, 1, put("x", "1"));
    leader.is_asked(C1, 2, put("x", "2"));
    let waiter = Waiter { index: 2, term: Term(1), session: session(C1), number: 2 };
    assert_eq!(*leader.node.view().waiting, [waiter]);
    assert_eq!(said(&leader.replicates()), [done(C1, 2, Reply::Done)]);
}
