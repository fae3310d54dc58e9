//! Tests of what a server holds back until its writes are durable.

use super::harness::*;
use crate::node::Node;
use crate::protocols::kv::{Message, Reply, Rules, Server};
use crate::protocols::raft::{self, Term};

#[test]
fn a_reply_passes_the_disk_only_with_parallel_writes_and_a_vote_never_does() {
    let (_, reply) = done(C1, 1, Reply::Done);
    let vote = Message::Raft(raft::Message::VoteReply { term: Term(1), granted: true });
    let mut config = Harness::server(Rules::ALL).config;
    for parallel_write in [false, true] {
        config.raft.parallel_write = parallel_write;
        assert_eq!(Server::leaves_early(&config, &reply), parallel_write);
        assert!(!Server::leaves_early(&config, &vote));
    }
}

#[test]
fn raft_is_told_of_a_finished_write_only_when_that_is_durable() {
    assert!(Server::waits_for_writes(raft::Timer::Saved));
    assert!(!Server::waits_for_writes(raft::Timer::Election));
}
