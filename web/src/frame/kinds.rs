//! The TypeScript types of the kinds of nodes and messages.
//!
//! `string & {}` accepts any string, as users' protocols need. Unlike a plain `string`,
//! it does not absorb the other members, so editors still complete them.

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(typescript_custom_section)]
const DECLARATIONS: &str = TYPES;

#[allow(dead_code, reason = "a native build has no declarations")]
const TYPES: &str = r#"
/** A kind of node. `node` runs a user's protocol, and `caller` is its client. */
export type NodeKind = "server" | "client" | "coordinator" | "store" | "worker" | "manager" | "participant"
    | "node" | "caller" | "replica" | "controller" | "user" | (string & {});

/** A kind of message. An AppendEntries is `entries` or a `heartbeat`. A user's protocol has names of its own. */
export type MessageKind = "vote request" | "vote" | "refused vote" | "heartbeat" | "entries"
    | "acknowledgement" | "refusal" | "snapshot" | "snapshot reply" | "pre-vote request" | "pre-vote"
    | "refused pre-vote" | "take-over" | "call" | "reply" | "request" | "answer" | "request for a task"
    | "assignment" | "answer without a task" | "report" | "receipt of a report" | "file creation"
    | "piece of output" | "read request" | "file renaming" | "clean-up request"
    | "receipt of a file request" | "piece of a file" | "report of a missing file" | "sign of life"
    | "wake-up call" | "request for a reduce task" | "ping" | "answer to a ping" | "list of map outputs"
    | "set of replicas" | "request for a vote" | "yes vote" | "no vote" | "commit" | "abort" | "receipt"
    | "inquiry" | "freeze order" | "install order" | "delete order" | (string & {});
"#;

#[cfg(test)]
mod tests {
    use super::TYPES;
    use splitbrain::cluster::Kind;

    #[test]
    fn the_types_list_every_kind() {
        let mut kinds: Vec<&str> = Kind::ALL.iter().map(|kind| kind.name()).collect();
        kinds.extend(splitbrain::scenario::kinds().into_iter().filter(|&name| name != "message"));
        let listed: Vec<&str> = TYPES.split('"').skip(1).step_by(2).collect();
        assert_eq!(listed, kinds);
    }
}
