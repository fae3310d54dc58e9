//! Tests that a leader repeats data only when that can help.

use super::snapshots::{chunk_to, leads_after_a_snapshot};
use super::*;
use crate::node::Message as _;

/// S1 as a leader that has sent S3 a snapshot up to entry 4, or its first chunk.
fn sends_a_snapshot(chunk: Option<u32>) -> Server {
    let mut s1 = leads_after_a_snapshot(chunk);
    s1.hears(S3, too_short(4, 5, 1));
    assert!(sent_data(&s1));
    s1
}

/// S1 as a leader that has sent S3 the entries 2 and 3, and waits for the reply before it sends more.
fn sends_entries(pipelining: bool) -> Server {
    let mut s1 = leader(S1, 3, saved(3, &[1, 1, 2, 3, 3]));
    s1.told(|config| config.pipelining = pipelining).told(|config| config.entries_per_message = Some(2));
    s1.is_given(6).hears(S2, answers(4, 6, 1)).hears(S3, refuses(4, 5, 1));
    if pipelining {
        s1.hears(S3, answers(4, 1, 1));
    }
    assert_eq!((span_of(&s1.sent_to(S3)[0]), s1.progress_of(S3).sending), ((1, 3), Sending::Probing));
    s1
}

/// Returns true if the one message that S1 has just sent to S3 has entries or bytes of a snapshot.
fn sent_data(s1: &Server) -> bool {
    let [message] = &s1.sent_to(S3)[..] else { panic!("not one message: {:?}", s1.sent()) };
    message.payload_bytes() > 0
}

/// Returns for each of the next heartbeats whether it has data for S3. S3 answers each with `reply`, which gets
/// the round.
fn heartbeats<const N: usize>(s1: &mut Server, reply: impl Fn(u64) -> Option<Message<u64>>) -> [bool; N] {
    core::array::from_fn(|_| {
        let has_data = sent_data(s1.waits(100).heartbeat_is_due());
        if let Some(reply) = reply(s1.raft.round) {
            s1.hears(S3, reply);
        }
        has_data
    })
}

#[test]
fn a_round_for_reads_carries_no_data() {
    for mut s1 in
        [sends_a_snapshot(None), sends_a_snapshot(Some(5)), sends_entries(true), sends_entries(false)]
    {
        assert!(!sent_data(s1.is_asked(Request::Read { read: 1 })));
        // The second read waits for the next round, which begins when the first one is confirmed.
        let round = s1.is_asked(Request::Read { read: 2 }).raft.round;
        assert_eq!(s1.hears(S2, answers(4, 6, round)).let_pass(), [1]);
        assert!(!sent_data(&s1));
    }
}

#[test]
fn a_follower_that_needs_a_snapshot_still_confirms_reads() {
    let mut s1 = sends_a_snapshot(None);
    let heartbeat = s1.is_asked(Request::Read { read: 1 }).sent_to(S3).remove(0);
    let refusal = follower(S3, 3, saved(4, &[1])).hears(S1, heartbeat).sent_to(S1).remove(0);
    assert_eq!(s1.hears(S3, refusal).let_pass(), [1]);
}

#[test]
fn a_lost_chunk_is_sent_again_at_every_third_heartbeat() {
    for chunk in [None, Some(5)] {
        let sent = heartbeats(&mut sends_a_snapshot(chunk), |round| Some(refuses(4, 4, round)));
        assert_eq!(sent, [false, false, true, false, false, true]);
    }
}

#[test]
fn reads_do_not_shorten_the_timeout_of_a_chunk() {
    let mut s1 = sends_a_snapshot(None);
    for read in 0..5 {
        let round = s1.is_asked(Request::Read { read }).raft.round;
        s1.hears(S3, refuses(4, 4, round));
    }
    assert_eq!(heartbeats(&mut s1, |_| None), [false, false, true]);
}

#[test]
fn a_chunk_is_not_sent_again_before_the_follower_has_answered_a_later_round() {
    let mut s1 = sends_a_snapshot(None);
    let round = s1.raft.round;
    assert_eq!(heartbeats(&mut s1, |_| None), [false; 10], "S3 is silent");
    assert_eq!(heartbeats(&mut s1, |_| Some(refuses(4, 5, round))), [false; 2], "S3 is far away");
    s1.hears(S3, refuses(4, 4, round + 1)).heartbeat_is_due();
    assert_eq!(chunk_to(&s1, S3), (4, 0, "four entries".into(), true));
}

#[test]
fn the_answer_to_a_heartbeat_makes_up_for_the_lost_answer_to_a_snapshot() {
    let mut s1 = sends_a_snapshot(None);
    let mut s3 = follower(S3, 3, saved(4, &[1]));
    s3.hears(S1, s1.sent_to(S3).remove(0));
    s3.hears(S1, s1.heartbeat_is_due().sent_to(S3).remove(0));
    s1.hears(S3, s3.sent_to(S1).remove(0));
    assert_eq!(span_of(&s1.sent_to(S3)[0]), (4, 6));
}

#[test]
fn a_probe_of_a_silent_follower_has_no_entries_until_it_answers() {
    let mut s1 = sends_entries(true);
    assert_eq!(heartbeats(&mut s1, |_| None), [true, true, true, false, false]);
    assert_eq!(heartbeats(&mut s1, |round| Some(answers(4, 1, round))), [false, true]);
}

#[test]
fn without_pipelining_every_heartbeat_repeats_the_entries_as_in_figure_2() {
    assert_eq!(heartbeats(&mut sends_entries(false), |_| None), [true; 10]);
}

#[test]
fn without_the_limit_every_round_repeats_the_data() {
    for mut s1 in [sends_a_snapshot(None), sends_entries(true)] {
        s1.raft.config.limits_resends = false;
        assert!(sent_data(s1.is_asked(Request::Read { read: 1 })));
        assert_eq!(heartbeats(&mut s1, |_| None), [true; 10]);
    }
}
