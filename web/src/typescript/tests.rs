//! The core reads the values that the types describe.

use splitbrain::cluster::{Act, Config, Kind};

/// One example of each action, as the page writes it.
const ACTIONS: [&str; 62] = [
    r#"{"do":"crash","node":0}"#,
    r#"{"do":"restart","node":0}"#,
    r#"{"do":"pause","node":0}"#,
    r#"{"do":"resume","node":0}"#,
    r#"{"do":"isolate","node":0}"#,
    r#"{"do":"wipe","node":0}"#,
    r#"{"do":"slow","node":0,"by":1000}"#,
    r#"{"do":"drift","node":0,"ppm":-200}"#,
    r#"{"do":"fire","node":0,"timer":"election"}"#,
    r#"{"do":"postpone","node":0,"timer":"election","by":1000}"#,
    r#"{"do":"link","from":0,"to":1,"state":"open"}"#,
    r#"{"do":"link","from":0,"to":1,"state":"cut"}"#,
    r#"{"do":"link","from":0,"to":1,"state":"hold"}"#,
    r#"{"do":"quality","from":null,"to":null,"loss":100}"#,
    r#"{"do":"quality","from":0,"to":null,"latency":[1000,2000],"duplication":1,"reordering":2}"#,
    r#"{"do":"partition","groups":[[0,1],[2,3,4]]}"#,
    r#"{"do":"heal"}"#,
    r#"{"do":"by-hand","on":true}"#,
    r#"{"do":"deliver-all","between":[0,1]}"#,
    r#"{"do":"drop-all"}"#,
    r#"{"do":"send-to","client":5,"to":1}"#,
    r#"{"do":"ask-for-task","node":2,"reduce":true}"#,
    r#"{"do":"run-task","node":2,"task":{"phase":"map","number":0},"until":"written"}"#,
    r#"{"do":"time-out-task","task":{"phase":"reduce","number":1}}"#,
    r#"{"do":"time-out-worker","node":2}"#,
    r#"{"do":"flight","flight":1,"fate":"drop"}"#,
    r#"{"do":"flight","flight":1,"fate":"duplicate"}"#,
    r#"{"do":"flight","flight":1,"fate":"corrupt"}"#,
    r#"{"do":"flight","flight":1,"fate":"deliver"}"#,
    r#"{"do":"flight","flight":1,"fate":"hold"}"#,
    r#"{"do":"flight","flight":1,"fate":"release"}"#,
    r#"{"do":"flight","flight":1,"fate":{"delay":1000}}"#,
    r#"{"do":"flight","flight":1,"fate":{"hurry":1000}}"#,
    r#"{"do":"disk","node":0,"latency":[1000,2000]}"#,
    r#"{"do":"stall","node":0}"#,
    r#"{"do":"unstall","node":0}"#,
    r#"{"do":"get","client":5,"key":"__proto__"}"#,
    r#"{"do":"put","client":5,"key":"x","value":""}"#,
    r#"{"do":"append","client":5,"key":"x","value":"1"}"#,
    r#"{"do":"load","client":5,"every":1000,"keys":10,"writes":500}"#,
    r#"{"do":"load","client":5,"every":1000,"keys":10,"writes":500,"locks":100}"#,
    r#"{"do":"put-at","client":5,"key":"x","value":"1","version":0}"#,
    r#"{"do":"lock","client":5,"key":"l"}"#,
    r#"{"do":"unlock","client":5,"key":"l"}"#,
    r#"{"do":"concurrent","client":5,"requests":1000,"writes":500,"valueBytes":256}"#,
    r#"{"do":"quiet","client":5}"#,
    r#"{"do":"start","node":0,"command":"101"}"#,
    r#"{"do":"snapshot","node":0,"index":9}"#,
    r#"{"do":"max-raft-state","bytes":800}"#,
    r#"{"do":"max-raft-state","bytes":null}"#,
    r#"{"do":"transfer","node":0,"to":1}"#,
    r#"{"do":"members","node":0,"voters":[0,1,2]}"#,
    r#"{"do":"members","node":0,"voters":[0,1],"single":true}"#,
    r#"{"do":"ask","node":0,"what":"begin"}"#,
    r#"{"do":"request","node":0,"what":"propose","value":"[1, 2]"}"#,
    r#"{"do":"request","node":0,"what":"propose","value":"1","once":true}"#,
    r#"{"do":"clock","node":0,"offset":-200}"#,
    r#"{"do":"take-snapshot","node":0}"#,
    r#"{"do":"load","client":5,"every":1000,"keys":10,"writes":500,"readable":true}"#,
    r#"{"do":"network","mode":"reordering"}"#,
    r#"{"do":"reseed","seed":9007199254740991}"#,
    r#"{"do":"rule","rule":"current-term-commit","on":false}"#,
];

#[test]
fn core_reads_every_action_as_the_page_writes_it_and_writes_it_the_same_way() {
    for json in ACTIONS {
        let act: Act = splitbrain::base::json::read(json).unwrap_or_else(|error| panic!("{json}: {error}"));
        let again = serde_json::to_string(&act).unwrap();
        assert_eq!(again, json.replace(r#""from":null,"#, "").replace(r#""to":null,"#, ""));
    }
}

#[test]
fn an_action_is_read_to_the_letter() {
    for (json, complaint) in [
        (r#"{"do":"crash"}"#, "missing field `node`"),
        (r#"{"do":"crash","node":0,"nodes":1}"#, "`nodes` is not a known field"),
        (r#"{"do":"crash","node":0,"by":1}"#, "`by` is not a known field"),
        (r#"{"do":"crash","node":70000}"#, "70000"),
        (r#"{"do":"crash","node":-1}"#, "-1"),
        (r#"{"do":"crash","node":0.5}"#, "`node`: invalid type: a floating-point number"),
        (r#"{"do":"crash","node":"NaN"}"#, "NaN"),
        (r#"{"do":"crash","node":0,"node":1}"#, "duplicate field `node`"),
        (r#"{"do":"explode","node":0}"#, "`explode` is not a value of `do`"),
        (r#"{"node":0}"#, "missing field `do`"),
    ] {
        let error = splitbrain::base::json::read::<Act>(json).unwrap_err().to_string();
        assert!(error.contains(complaint), "{json}: {error}");
    }
}

#[test]
fn a_config_may_leave_out_what_is_as_usual_and_names_no_more_than_there_is() {
    let config: Config =
        splitbrain::base::json::read(r#"{"servers":3,"diskLatency":[0,0],"electionTimeout":[1000,2000]}"#)
            .unwrap();
    assert_eq!((config.servers, config.clients), (3, Config::default().clients));
    let error = splitbrain::base::json::read::<Config>(r#"{"server":3}"#).unwrap_err().to_string();
    assert!(error.contains("`server` is not a known field"), "{error}");
}

#[test]
fn the_types_list_every_kind() {
    let mut kinds: Vec<&str> = Kind::ALL.iter().map(|kind| kind.name()).collect();
    kinds.extend(splitbrain::scenario::kinds().into_iter().filter(|&name| name != "message"));
    let listed: Vec<&str> = include_str!("kinds.d.ts").split('"').skip(1).step_by(2).collect();
    assert_eq!(listed, kinds);
}
