//! What a tutorial reads from the plain module: the fields of RPCs, and the reply to an operation.

use crate::help::{act, js, led, look, refusal};
use serde_json::{Value, json};
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
fn a_put_is_followed_through_its_rpcs_to_its_reply() {
    let mut playground = led();
    let put = act(&mut playground, r#"{"do":"put","client":"C1","key":"x","value":"1"}"#);
    let handle = js(&put["operation"].to_string());
    assert_eq!(put["steps"][0]["sent"][0]["rpc"]["name"], "ClientRequest");
    assert_eq!(look(playground.operation(&handle))["state"], "pending");

    let mut in_flight: Vec<Value> = Vec::new();
    let mut last = put;
    while look(playground.operation(&handle))["state"] == "pending" {
        let frame = look(playground.frame());
        in_flight.extend(frame["flights"].as_array().unwrap().iter().map(|flight| flight["rpc"].clone()));
        last = look(playground.step());
    }

    let append = in_flight.iter().find(|rpc| rpc["entryCount"] == 1).unwrap();
    assert_eq!(append["name"], "AppendEntries");
    assert_eq!(append["leaderId"], look(playground.frame())["leader"]);
    assert_eq!([&append["prevLogIndex"], &append["leaderCommit"]], [0, 0]);
    assert_eq!(
        append["entries"][0]["command"],
        json!({ "kind": "put", "key": "x", "value": "1", "version": null })
    );

    let returned = look(playground.operation(&handle))["returned"].take();
    assert_eq!((&returned["kind"], &returned["step"]), (&json!("ok"), &last["step"]));
    assert_eq!(last["steps"][0]["received"]["rpc"]["response"], "ok");
    assert!(refusal(playground.operation(&js("null"))).contains("handle of an operation"));
}
