//! Reads configs, actions and queries as a caller writes them: with names for nodes, and with fractions in
//! times. The core gets whole numbers, so a saved run is the same either way.

use crate::javascript::convert::{parse_plain_data, rounded, to_plain_data};
use crate::javascript::error::{CallError, Code};
use serde::de::DeserializeOwned;
use serde_json::Value;
use splitbrain::cluster::Roster;
use splitbrain::node::NodeId;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** A node's number, or its name: `S1`, `C1`, `coordinator`, `store`, `W1`. */
export type NodeRef = NodeId | string;

/** An argument in which each node may be given by its name. */
export type WithNames<T> = {
    [K in keyof T]: K extends "node" | "client" | "from" | "to" | "vote" ? T[K] | string
        : K extends "voters" ? NodeRef[]
        : K extends "groups" ? NodeRef[][]
        : WithNames<T[K]>;
};
"#;

/// The fields that hold nodes, alone or in lists. `WithNames` above has the same fields.
const NODE_FIELDS: &[&str] = &["node", "client", "from", "to", "vote", "voters", "groups"];

/// The fields that hold times, apart from the settings that their table declares as times.
const TIME_FIELDS: &[&str] = &["by", "every", "delay", "hurry", "roundTrips"];

/// Like [`crate::javascript::convert::from_js`], but accepts the names of the nodes of `roster`, and rounds
/// times.
pub(crate) fn from_js<T: DeserializeOwned>(
    what: &str,
    value: &JsValue,
    roster: Roster,
) -> Result<T, CallError> {
    let mut value = to_plain_data(what, value)?;
    normalize("", &mut value, roster)?;
    parse_plain_data(what, value)
}

/// Returns the node with this name. The error lists the names.
pub(crate) fn node(name: &str, roster: Roster) -> Result<NodeId, CallError> {
    if let Some(node) = roster.named(name) {
        return Ok(node);
    }
    let mut message = format!("no node is called `{name}`: use");
    for node in 0..roster.len() {
        message += if node == 0 { " " } else { ", " };
        message += &roster.name(NodeId(node));
    }
    Err(Code::InvalidArgument.because(message))
}

/// Replaces the names of nodes by their numbers, and rounds times, in the value of `field` and all its parts.
fn normalize(field: &str, value: &mut Value, roster: Roster) -> Result<(), CallError> {
    match value {
        // In a job, the user chooses the names of files and parameters.
        Value::Object(fields) if field != "job" => {
            for (inner_field, inner_value) in fields {
                normalize(inner_field, inner_value, roster)?;
            }
        }
        Value::Array(items) => {
            for item in items {
                normalize(field, item, roster)?;
            }
        }
        Value::String(name) if NODE_FIELDS.contains(&field) => {
            let NodeId(number) = node(name, roster)?;
            *value = number.into();
        }
        Value::Number(time) if TIME_FIELDS.contains(&field) || crate::settings::is_time(field) => {
            if let Some(time) = time.as_f64().and_then(rounded) {
                *value = time.into();
            }
        }
        _ => {}
    }
    Ok(())
}
