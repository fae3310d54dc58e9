//! A follower that is silent or far away must not make its leader send the same data over and over.

use super::{play, with};
use splitbrain::base::time::Span;
use splitbrain::cluster::nodes;
use splitbrain::node::{Effect, Message as _, NodeId};
use splitbrain::protocols::{kv, raft};
use splitbrain::scenario::Scenario;

const S3: NodeId = NodeId(2);
const READ_FLOOD: &str = include_str!("read-flood.txt");

/// Plays a story until S3 restarts, and then `lines`. Returns the messages with data for S3 in the next second.
fn data_for_s3(story: &str, lines: &str) -> Vec<raft::Message<kv::Command>> {
    let (start, _) = story.split_once("until a snapshot to S3").unwrap();
    let mut run = play(&format!("{start}{lines}"));
    let end = run.world().now() + Span::secs(1);

    let mut sent = Vec::new();
    while run.step(end) {
        for effect in &run.world().last_step().effects {
            if let Effect::Send { to: S3, body: nodes::Message::Kv(kv::Message::Raft(message)) } = effect
                && message.payload_bytes() > 0
            {
                sent.push(message.clone());
            }
        }
    }
    sent
}

#[test]
fn reads_do_not_repeat_a_snapshot_whose_replies_are_lost() {
    play(READ_FLOOD);
    let earlier = with("revision 3", &READ_FLOOD.replace("wait 10 s", "wait 2 s"));
    let failure = Scenario::parse(&earlier).unwrap().run().err().unwrap().to_string();
    assert!(failure.contains("throughput"), "{failure}");
}

#[test]
fn entries_are_not_repeated_for_a_follower_whose_replies_are_lost() {
    let without_snapshots = READ_FLOOD.replace("snapshot-near 200000 bytes\n", "");
    let cut =
        "until a refusal from S3 is on its way\nuntil not a refusal from S3 is on its way\ncut S3 -> S1";
    let sent =
        |revision: u32| data_for_s3(&with(&format!("revision {revision}"), &without_snapshots), cut).len();
    assert_eq!(sent(4), 3, "one for each heartbeat, until S3 counts as silent");
    assert!(sent(3) > 500);
}

#[test]
fn a_distant_follower_is_sent_each_snapshot_once() {
    for settings in ["", "heartbeat 10 ms"] {
        let copies = |revision: u32| {
            let story = with(&format!("revision {revision}\n{settings}"), READ_FLOOD);
            let snapshot_index = |message| match message {
                raft::Message::InstallSnapshot { last_included_index, .. } => Some(last_included_index),
                _ => None,
            };
            let sent = data_for_s3(&story, "slow S3 by 100 ms");
            let indexes: Vec<_> = sent.into_iter().filter_map(snapshot_index).collect();
            assert!(!indexes.is_empty());
            indexes.windows(2).filter(|pair| pair[0] == pair[1]).count()
        };
        assert_eq!(copies(4), 0, "{settings}");
        assert!(copies(3) > 20, "{settings}");
    }
}

#[test]
fn a_leader_whose_lease_has_ended_repeats_no_snapshot() {
    // A lease of 150 ms ends before the next heartbeat, so reads need rounds of their own.
    let leases = READ_FLOOD
        .replace("reads read-index", "reads lease\nlease-drift 1000000 ppm\nheartbeat 250 ms")
        .replace("fire S1 election", "wait 300 ms\nfire S1 election");
    let sent = |revision: u32| {
        let story = with(&format!("revision {revision}"), &leases);
        data_for_s3(&story, "until a snapshot to S3 is on its way\ncut S3 -> S1").len()
    };
    assert_eq!(sent(4), 0);
    assert!(sent(3) > 4, "more than the heartbeats");
}
