//! Raft with the settings `batching` and `parallel_write` (dissertation §10.2), in a whole cluster.

use splitbrain::base::time::Span;
use splitbrain::cluster::quorum::Quorum;
use splitbrain::node::NodeId;
use splitbrain::scenario::{Scenario, Transcript};
use splitbrain::swarm::{Plan, Run, profile};

fn run(story: &str) -> Result<Transcript, String> {
    let story = format!("title A test\n{}", story.replace("; ", "\n"));
    Scenario::parse(&story).unwrap().run().map_err(|failure| failure.to_string())
}

/// Runs `lines` after S1's election, where a message takes 10 ms and a write 4 ms.
fn led(head: &str, lines: &str) -> Result<Transcript, String> {
    run(&format!(
        "{head}; clients 1; latency 10 ms; disk 4 ms; election-timeout 20 s to 40 s; tell replication; \
         fire S1 election; until S1 leads; wait 25 ms; {lines}"
    ))
}

#[test]
fn only_with_batching_does_a_slow_follower_keep_up() {
    let story = "servers 3; clients 3; fire S1 election; until S1 leads; disk S3 takes 100 ms to 100 ms; \
        load C1 every 60 ms over 5 keys; load C2 every 60 ms over 5 keys; wait 30 s; crash S2; put C3 x 1; \
        until C3 has the answer done within 1 s";
    run(&format!("batching on; {story}")).unwrap();
    run(&format!("batching on; parallel-write on; {story}")).unwrap();
    assert!(run(story).is_err());
}

#[test]
fn five_entries_take_as_many_writes_in_a_row_as_the_settings_leave() {
    for (head, millis) in [
        ("servers 3", 20 + 6 * 4),
        ("servers 3; parallel-write on", 20 + 5 * 4),
        ("servers 3; batching on", 20 + 3 * 4),
        ("servers 3; batching on; parallel-write on", 20 + 2 * 4),
        ("servers 1; parallel-write on", 5 * 4),
        ("servers 1; batching on", 2 * 4),
    ] {
        let end = |lines: &str| led(&format!("{head}; host tester"), lines).unwrap().timeline.now().at;
        let lines = "start S1 a; ".repeat(5) + "until commit of S1 is 5";
        assert_eq!(end(&lines).since(end("")), Span::millis(millis), "{head}");
    }
}

#[test]
fn a_majority_of_followers_commits_without_the_leaders_disk() {
    let lines = "stall S1; put C1 x 1; until C1 has the answer done within 80 ms; \
        put C1 x 2; until C1 has the answer done within 45 ms; expect saved log of S1 is 0";
    for head in ["servers 3", "servers 3; batching on"] {
        let Transcript { text, timeline, .. } = led(&format!("{head}; parallel-write on"), lines).unwrap();
        assert!(text.contains("with S3, 2 of 3 servers hold"), "{text}");
        assert!(Quorum::of(timeline.world(), timeline.system().roster()).reaches(NodeId(0)));
        assert!(led(head, lines).is_err());
    }
}

#[test]
fn a_leader_counts_each_own_write_when_it_is_done_even_if_it_was_paused() {
    let lines = "isolate S3; stall S1; start S1 a; start S1 b; wait 500 ms; expect commit of S1 is 0; \
        pause S1; unstall S1; wait 10 ms; resume S1; until commit of S1 is 2 within 1 ms";
    let text = led("servers 3; host tester; parallel-write on", lines).unwrap().text;
    assert!(text.contains("with S1's own write, 2 of 3 servers hold"), "{text}");
}

#[test]
fn a_follower_acknowledges_a_batch_once_it_is_durable() {
    let head = "servers 2; host tester; batching on";
    let lines = "disk S2 takes 50 ms to 50 ms; start S1 a; start S1 b; until commit of S1 is 2; expect saved log of S2 is";
    let text = led(head, &format!("{lines} 2")).unwrap().text;
    assert!(text.contains("saves and acknowledges the waiting entries up to 2 as one batch"), "{text}");
    let off = "without batch-answer-durable; breaks promises-durable true-progress durable-majority";
    led(&format!("{head}; {off}"), &format!("{lines} 1")).unwrap();
}

#[test]
fn all_properties_hold_under_random_faults() {
    let sharded = profile::Profile { fast_writes: 700, ..profile::SHARDS };
    let members = profile::Profile { fast_writes: 700, ..profile::MEMBERS };
    let leases = profile::Profile { fast_writes: 700, ..profile::LEASES };
    for profile in [profile::BATCHING, profile::REGIONS, profile::UNSAVED, sharded, members, leases] {
        for seed in 1..=if crate::is_proof() { 100 } else { 4 } {
            let outcome = Run::new(Plan::draw(seed, &profile, 3)).to_the_end();
            assert_eq!(outcome.violations, [], "{} with seed {seed}", profile.name);
        }
    }
}
