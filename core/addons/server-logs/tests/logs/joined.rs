//! The logs of several servers in one file give the causes that they give one by one, or none.

use super::{etcd, read, read_servers};
use splitbrain_logs::Logs;

const SAMPLES: [&str; 6] = ["etcd-zap", "etcd-plain", "etcd-pre-vote", "consul", "nomad", "tikv"];

pub(crate) fn sample(name: &str) -> Vec<String> {
    let folder = format!("{}/../../../tests/logs/samples/{name}", env!("CARGO_MANIFEST_DIR"));
    let mut paths: Vec<_> = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    paths.iter().map(|path| std::fs::read_to_string(path).unwrap()).collect()
}

fn causes(logs: &Logs) -> Vec<String> {
    logs.report().incident.outages.into_iter().map(|outage| outage.cause.id).collect()
}

/// Merges logs of JSON by their time stamps, as a collector does that keeps no labels.
fn interleaved(texts: &[String]) -> String {
    let mut lines: Vec<&str> = texts.iter().flat_map(|text| text.split_inclusive('\n')).collect();
    lines.sort_by_key(|line| line.split_once("\"ts\":").and_then(|(_, rest)| rest.split(',').next()));
    lines.concat()
}

#[test]
fn logs_that_are_joined_in_any_order_keep_their_causes() {
    assert!(causes(&read_servers(&sample("etcd-zap"))).contains(&"shutdown".into()));
    for name in SAMPLES {
        let mut texts = sample(name);
        let expected = causes(&read_servers(&texts));
        for _ in 0..texts.len() {
            assert_eq!(causes(&read(&texts.concat())), expected, "{name}");
            texts.rotate_left(1);
        }
    }
}

#[test]
fn a_shutdown_without_a_writer_does_not_become_a_transfer() {
    let texts = sample("etcd-zap");
    let apart = causes(&read_servers(&texts));
    let merged = causes(&read(&interleaved(&texts)));

    assert_eq!(merged.len(), apart.len());
    assert!(
        apart.iter().zip(&merged).all(|(right, actual)| actual == right || actual == "unknown"),
        "{merged:?}"
    );
    assert!(merged.contains(&"first-start".into()), "{merged:?}");
}

#[test]
fn a_slow_disk_is_the_cause_only_if_its_server_is_known() {
    let leader =
        etcd(&["10 aaa1 became leader at term 2", "40 slow fdatasync", "43 aaa1 became follower at term 3"]);
    let follower = etcd(&[
        "11 raft.node: bbb2 elected leader aaa1 at term 2",
        "41 bbb2 is starting a new election at term 2",
        "41 bbb2 became candidate at term 3",
        "42 bbb2 became leader at term 3",
    ]);
    let texts = [leader, follower];
    assert_eq!(causes(&read_servers(&texts)), ["slow-disk"]);
    assert_eq!(causes(&read(&texts.concat())), ["slow-disk"]);

    let outages = read(&interleaved(&texts)).report().incident.outages;
    assert_eq!(outages[0].cause.id, "unknown");
    assert!(outages[0].cause.sentence.contains("a file of its own"));
}
