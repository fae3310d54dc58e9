//! A change of maxraftstate in a running cluster, and the record of a stale snapshot.

use crate::latency::play;
use splitbrain::base::time::Span;
use splitbrain::cluster::roster::{max_raft_state, server};
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::describe::{HeadlineKind, headline, headline_for};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::server::Host;
use splitbrain::scenario::write;
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::{SavedRun, Timeline};

const S3: NodeId = NodeId(2);
const FILL_LOGS: &str = "concurrent C1 1 puts; wait 1 s; quiet C1; wait 1 s";

#[test]
fn a_lower_maxraftstate_causes_a_snapshot_at_once_and_the_headline_has_both_sizes() {
    let mut run = play("", FILL_LOGS);
    let raft = server(run.world(), S3).unwrap().raft.clone();
    run.act(Act::MaxRaftState { bytes: Some(300) }).unwrap();
    assert_eq!(headline(run.world(), run.system()).text, "Every server's maxraftstate is now 300 bytes.");

    let until = run.world().now() + Span::millis(120);
    while run.step(until) {}
    let (index, size) = (raft.last_applied, raft.state_size());
    assert_eq!(
        headline(run.world(), run.system()).text.replace(',', ""),
        format!("S3 took a snapshot up to entry {index}: its log had {size} bytes and maxraftstate is 300.")
    );
}

#[test]
fn a_new_maxraftstate_reaches_a_crashed_server_and_outlasts_the_switch_of_a_rule() {
    let run =
        play("", &format!("crash S3; maxraftstate 300 bytes; rule fast-backup off; restart S3; {FILL_LOGS}"));
    assert_eq!(max_raft_state(run.world()), Some(300));
    assert!(server(run.world(), S3).unwrap().raft.state_size() < 300);
}

#[test]
fn the_change_is_saved_and_written_as_it_was_read() {
    for line in ["maxraftstate 300 bytes", "maxraftstate off"] {
        let run = play("snapshot-near 800 bytes", &format!("{line}; {FILL_LOGS}"));
        let json = run.saved_run().to_json().unwrap();
        let story = write(&SavedRun::from_json(&json).unwrap(), "T").unwrap();
        assert!(story.lines().any(|written| written == line), "{story}");

        let mut loaded = Timeline::<Monitor>::from_saved_run(SavedRun::from_json(&json).unwrap()).unwrap();
        while loaded.step(run.world().now()) {}
        assert_eq!(server(loaded.world(), S3), server(run.world(), S3));
    }
}

#[test]
fn an_impossible_change_is_refused() {
    for (host, bytes, reason) in
        [(Host::Service, 255, "out of range"), (Host::Tester, 300, "only the built-in")]
    {
        let mut run = Timeline::<Monitor>::open(Config { host, clients: 0, ..Config::default() }).unwrap();
        let error = run.act(Act::MaxRaftState { bytes: Some(bytes) }).unwrap_err();
        assert!(error.to_string().contains(reason), "{error}");
    }
}

#[test]
fn a_stale_snapshot_is_a_decisive_headline_and_is_recorded_until_a_crash() {
    let mut run = play(
        "",
        "isolate S3; put C1 x 1; wait 100 ms; ask S1 snapshot; heal; \
         until a snapshot from S1 to S3 is on its way; duplicate the snapshot from S1 to S3; \
         hold the last snapshot from S1 to S3; put C1 x 2; wait 2 s; deliver the snapshot from S1 to S3; wait 1 ms",
    );
    let raft = &server(run.world(), S3).unwrap().raft;
    let (applied, index) = (raft.last_applied, raft.log.base_index());
    let stale = run.system().replicas().stale_snapshot(S3).unwrap();
    assert_eq!((stale.from, stale.index, stale.applied), (NodeId(0), index, index + 1));

    let (narration, kind) = headline_for(run.world(), run.system(), None);
    let text =
        format!("S3 ignores the snapshot: it has applied entry {applied}, and the snapshot ends at {index}.");
    assert_eq!((narration.text, kind), (text, HeadlineKind::Decisive));

    run.act(Fault::Crash { node: S3 }).unwrap();
    assert_eq!(run.system().replicas().stale_snapshot(S3), None);
}
