//! Tests of the model of etcd.

use super::*;
use crate::base::json::understand;
use crate::check::linearizable::etcd::Store;
use alloc::collections::BTreeMap;
use alloc::format;
use serde_json::{Value as Json, json};

fn asked((input, output): (Json, Json), when: (u64, u64)) -> Operation {
    operation(0, Call::Etcd(understand(input).unwrap()), when, Reply::Etcd(understand(output).unwrap()))
}

fn pair(key: &str, value: &str, revision: u64) -> Json {
    json!({"Key": key, "Value": {"Value": value}, "ModRevision": revision})
}

fn put(key: &str, value: &str, lease: u64, revision: u64) -> (Json, Json) {
    let put =
        json!({"Type": "put-operation", "Put": {"Key": key, "Value": {"Value": value}, "LeaseID": lease}});
    (json!({"Txn": {"OperationsOnSuccess": [put]}}), json!({"Txn": {"Results": [{}]}, "Revision": revision}))
}

fn list(at: u64, pairs: &[Json], revision: u64) -> (Json, Json) {
    (
        json!({"Range": {"Start": "a", "End": "z", "Revision": at}}),
        json!({"Range": {"KVs": pairs, "Count": pairs.len()}, "Revision": revision}),
    )
}

/// Returns the place of the operation to blame, if these follow one another.
fn blamed(all: &[(Json, Json)]) -> Option<u32> {
    let history: Vec<Operation> =
        (0..).zip(all).map(|(n, one)| asked(one.clone(), (2 * n, 2 * n + 1))).collect();
    check(&history, Model::Etcd, ENOUGH).failed().map(|(_, failure)| failure.blamed)
}

#[test]
fn revisions_leases_and_compaction_are_judged() {
    let after = |more: &[(Json, Json)]| {
        let grant = (json!({"LeaseGrant": {"LeaseID": 7}}), json!({"Revision": 1}));
        blamed(&[&[grant, put("a", "1", 0, 2), put("b", "2", 7, 3)], more].concat())
    };
    let only_a = [pair("a", "1", 2)];
    assert_eq!(after(&[put("c", "3", 0, 3)]), Some(3), "all keys share one revision");
    assert_eq!(after(&[list(0, &only_a, 2)]), Some(3), "a stale read");
    assert_eq!(after(&[list(2, &only_a, 3), list(1, &[], 3)]), None);
    assert_eq!(after(&[list(2, &[pair("a", "9", 2)], 3)]), Some(3), "the read is blamed, not the put");
    let revoke = (json!({"LeaseRevoke": {"LeaseID": 7}}), json!({"Revision": 4}));
    assert_eq!(after(&[revoke, list(0, &only_a, 4)]), None);
    let compact = (json!({"Compact": {"Revision": 3}}), json!({"Revision": -1}));
    let gone = (list(2, &[], 3).0, json!({"ClientError": "mvcc: required revision has been compacted"}));
    assert_eq!(after(&[compact.clone(), gone.clone()]), None);
    assert_eq!((after(&[gone]), after(&[compact, list(2, &only_a, 3)])), (Some(3), Some(4)));
}

/// Draws puts, deletes and reads of a store that sometimes loses a write or is late.
fn drawn(seed: u64) -> Vec<Operation> {
    let mut below = rng_below(seed);
    let (mut held, mut revision) = (BTreeMap::<&str, Json>::new(), 1);
    let one = |n: u64| {
        let (key, text, before) = (["a", "b"][below(2) as usize], format!("{}", below(4)), held.clone());
        let (kind, expected) = (below(6), below(4));
        let (mut input, mut output) = put(key, &text, 0, 0);
        if kind == 0 {
            input["Txn"]["Conditions"] = json!([{"Key": key, "ExpectedRevision": expected}]);
            input["Txn"]["OperationsOnFailure"] = json!([{"Range": {"Start": key}}]);
        }
        match kind {
            0 if held.get(key).map_or(expected != 0, |pair| pair["ModRevision"] != expected) => {
                let pairs = Vec::from_iter(held.get(key));
                output["Txn"] = json!({"Failure": true, "Results": [{"KVs": pairs, "Count": pairs.len()}]});
            }
            0..=2 => _ = held.insert(key, pair(key, &text, revision + 1)),
            3 => {
                input["Txn"]["OperationsOnSuccess"] =
                    json!([{"Type": "delete-operation", "Delete": {"Key": key}}]);
                output["Txn"]["Results"][0]["Deleted"] = u8::from(held.remove(key).is_some()).into();
            }
            _ => (input, output) = list(0, &Vec::from_iter(held.values().cloned()), 0),
        }
        revision += u64::from(held != before);
        output["Revision"] = revision.into();
        if below(5) == 0 {
            held = before;
        }
        let at = 5 + 2 * n + if below(9) == 0 { 8 } else { 0 };
        let operation = asked((input, output), (at - below(5), at + below(5)));
        if below(4) == 0 { unknown(operation) } else { operation }
    };
    (0..7).map(one).collect()
}

#[test]
fn what_answers_tell_about_revisions_changes_no_verdict() {
    brute_force::agrees(&Store::default(), Model::Etcd, 0..2_000, |seed| {
        drawn(seed)
            .into_iter()
            .zip(0..)
            .map(|(operation, process)| Operation { process, ..operation })
            .collect()
    });
}
