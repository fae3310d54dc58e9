use super::*;

/// An entry has a term and a command of eight bytes each.
const ENTRY_BYTES: u64 = 16;

/// Returns the leader of term 2 among three servers. It has ten entries, and a budget for `entries` of them.
fn leader_with_budget(entries: u64) -> Server {
    let mut server = leader(S1, 3, saved(1, &[1; 10]));
    server.raft.config.replication_budget = Some(entries * ENTRY_BYTES);
    server
}

fn spans_sent_to(server: &Server, follower: NodeId) -> Vec<(Index, Index)> {
    server.sent_to(follower).iter().map(span_of).collect()
}

#[test]
fn a_follower_that_is_far_behind_gets_the_next_part_after_each_new_reply() {
    let mut server = leader_with_budget(4);
    server.hears(S2, matched(2, 10, 10));
    assert_eq!(spans_sent_to(server.hears(S3, too_short(2, 10, 0)), S3), [(0, 2)]);
    assert_eq!(spans_sent_to(server.hears(S3, matched(2, 0, 2)), S3), [(2, 4)]);
    assert_eq!(spans_sent_to(server.hears(S3, matched(2, 0, 2)), S3), [], "the reply to a copy");
    assert_eq!(spans_sent_to(server.hears(S3, matched(2, 2, 4)), S3), [(4, 6)]);
    assert_eq!(spans_sent_to(server.hears(S3, matched(2, 4, 6)), S3), [(6, 10)]);
    assert_eq!(server.progress_of(S3).sending, Sending::Replicating);
}

#[test]
fn followers_share_the_budget_and_each_gets_at_least_one_entry() {
    for (budget, last_sent) in [(20, 10), (19, 4), (8, 2), (0, 1)] {
        let mut server = leader_with_budget(budget);
        assert_eq!(spans_sent_to(server.hears(S3, too_short(2, 10, 0)), S3), [(0, last_sent)], "{budget}");
    }
}
