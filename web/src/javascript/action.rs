//! Reads an action, in which `others` means what it means in a story: the rest of a partition, or the other
//! ends of a node's links.

use crate::javascript::convert::{parse_plain_data, to_plain_data};
use crate::javascript::error::{CallError, Code};
use crate::javascript::names_and_times::Names;
use serde_json::Value;
use splitbrain::cluster::names::{OTHERS, WrittenGroup, partition_warning};
use splitbrain::cluster::{Act, Roster};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

const WHAT: &str = "an action";

#[wasm_bindgen]
extern "C" {
    /// Writes a line to the console as a warning. A caller's replacement for `console.warn` may throw, which
    /// must not leave the playground borrowed.
    #[wasm_bindgen(catch, js_namespace = console, js_name = warn)]
    fn console_warn(line: &str) -> Result<(), JsValue>;
}

/// Shows a warning about a call that has succeeded.
pub(crate) fn warn(text: &str) {
    drop(console_warn(&format!("Splitbrain: {text}")));
}

/// Returns the actions of the core that a caller's action stands for, and a warning about it.
pub(crate) fn from_js(
    action: &JsValue,
    names: Names<'_>,
) -> Result<(Vec<Act>, Option<&'static str>), CallError> {
    let mut action = to_plain_data(WHAT, action)?;
    let keeps_others = matches!(action["do"].as_str(), Some("partition" | "link" | "quality"));
    Names { keeps_others, ..names }.normalize("", &mut action)?;

    for (end, opposite) in [("from", "to"), ("to", "from")] {
        if action[end] == OTHERS {
            return Ok((for_each_other(&action, end, opposite, names.roster)?, None));
        }
    }

    let mut warning = None;
    if let Some(Value::Array(groups)) = action.get_mut("groups") {
        let written = fill_in_others(groups, names.roster);
        warning = partition_warning(&written, names.roster);
    }
    Ok((vec![parse_plain_data(WHAT, action)?], warning))
}

/// Repeats an action on a link with each node as its `end`, apart from the node at the `opposite` end.
fn for_each_other(action: &Value, end: &str, opposite: &str, roster: Roster) -> Result<Vec<Act>, CallError> {
    let Some(named) = action[opposite].as_u64() else {
        return Err(Code::InvalidArgument.because(format!("`others` needs a node in `{opposite}`")));
    };
    let mut acts = Vec::new();
    for node in (0..roster.len()).filter(|&node| u64::from(node) != named) {
        let mut link = action.clone();
        if let Some(value) = link.get_mut(end) {
            *value = node.into();
        }
        acts.push(parse_plain_data(WHAT, link)?);
    }
    Ok(acts)
}

/// Replaces the first group that is only `others` by the nodes that no group names. Returns the groups as
/// they were written.
fn fill_in_others(groups: &mut [Value], roster: Roster) -> Vec<WrittenGroup> {
    let mut rest: Vec<Value> = (0..roster.len()).map(Value::from).collect();
    for named in groups.iter().filter_map(Value::as_array).flatten() {
        rest.retain(|node| node.as_u64() != named.as_u64());
    }

    let mut written = Vec::new();
    for nodes in groups.iter_mut().filter_map(Value::as_array_mut) {
        let words = nodes.len();
        nodes.retain(|node| node != OTHERS);
        let group = WrittenGroup { named: nodes.len() as u64, has_others: nodes.len() < words };
        if group.is_the_rest() {
            *nodes = std::mem::take(&mut rest);
        }
        written.push(group);
    }
    written
}
