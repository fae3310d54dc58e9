//! Tests of batching and of the leader's parallel write (dissertation §10.2), and of the sizes of messages
//! and writes.

use super::*;
use crate::node::{Content as _, Message as _};

impl Server {
    pub(super) fn writing(mut self, batching: bool, parallel_write: bool) -> Server {
        self.raft.config = Config { batching, parallel_write, ..self.raft.config };
        self
    }

    fn write_is_done(&mut self) -> &mut Server {
        self.input(Input::Timer(Timer::Saved))
    }

    fn written(&self) -> Index {
        self.disk[&File::State].log.last_index()
    }
}

/// Returns a follower that writes entry 1, while the committed entries 2 and 3 wait.
fn busy_follower() -> Server {
    let mut s1 = follower(S1, 3, saved(3, &[])).writing(true, false);
    s1.hears(S2, append(3, &[3], 0, 0))
        .hears(S2, append(3, &[3, 3], 1, 0))
        .hears(S2, append(3, &[3, 3, 3], 2, 3));
    assert_eq!(s1.written(), 1);
    s1
}

#[test]
fn waiting_entries_and_an_own_snapshot_share_a_write_and_an_acknowledgement() {
    let mut s1 = busy_follower();
    assert_eq!(s1.takes_a_snapshot(2, "a state").written(), 1);
    assert_eq!(s1.write_is_done().sent(), [(S2, matched(3, 1, 3))]);
    assert_eq!(s1.crashes_and_restarts().base(), 2);
}

#[test]
fn a_vote_and_the_answer_to_a_snapshot_do_not_overtake_a_batch() {
    let mut s1 = busy_follower();
    assert_eq!(s1.hears(S3, request_vote(4, 3, 3)).sent(), [(S3, vote(4, true))]);
    assert_eq!(s1.written(), 3);
    assert_eq!(busy_follower().hears(S2, install(3, &[3, 3], 0, "a state", true)).written(), 3);
}

#[test]
fn a_heartbeat_carries_no_entry_before_its_write() {
    let mut s1 = leader(S1, 2, saved(3, &[])).writing(true, false);
    let bytes =
        |server: &Server| server.sent().iter().map(|(_, body)| body.payload_bytes()).collect::<Vec<_>>();
    assert_eq!(bytes(s1.is_given(7).is_given(8).is_given(9).heartbeat_is_due()), [0]);
    assert_eq!(bytes(s1.write_is_done()), [2 * 16]);
}

#[test]
fn a_heartbeat_to_a_new_server_shares_no_entry_before_its_write() {
    let mut s1 = leader(S1, 2, saved(3, &[])).writing(true, false);
    let heartbeat = s1.is_given(7).is_given(8).is_asked(change(&[S1, S2, S3])).sent_to(S3).remove(0);
    assert_eq!((span_of(&heartbeat), s1.written()), ((2, 1), 1));

    let round_for_reads =
        s1.hears(S2, matched(4, 0, 1)).is_asked(Request::Read { read: 1 }).sent_to(S3).remove(0);
    assert_eq!((span_of(&round_for_reads), s1.written()), ((2, 1), 1));
}

#[test]
fn the_write_of_a_removed_entry_does_not_count_for_a_new_one_at_its_index() {
    let mut s1 = follower(S1, 3, saved(3, &[])).writing(true, true);
    s1.hears(S2, append(3, &[3, 3], 0, 0)).hears(S3, append(4, &[4], 0, 0));
    s1.times_out().hears(S2, vote(5, true)).is_given(7).hears(S2, matched(5, 1, 2));
    assert_eq!(s1.write_is_done().write_is_done().write_is_done().committed(), 0);
    assert_eq!(s1.write_is_done().committed(), 2);
}

#[test]
fn a_write_has_the_size_of_what_is_new() {
    let mut s1 = busy_follower();
    let old = s1.raft.persistent.clone();
    let header = old.written_bytes(Some(&old));
    assert_eq!(old.written_bytes(None), header + 3 * 16);
    assert_eq!(saved(4, &[3, 4]).written_bytes(Some(&old)), header + 16);
    let compacted = &s1.takes_a_snapshot(2, "a state").raft.persistent;
    assert_eq!(compacted.written_bytes(Some(&old)), header + 7);
    assert_eq!(compacted.written_bytes(Some(compacted)), header);
}
