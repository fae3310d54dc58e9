//! Reads configs, actions and queries as a caller writes them: with names for nodes, and with fractions in
//! times. The core gets whole numbers, so a saved run is the same either way.

use crate::javascript::convert::{parse_plain_data, rounded, to_plain_data};
use crate::javascript::error::{CallError, Code};
use serde::de::DeserializeOwned;
use serde_json::Value;
use splitbrain::cluster::names::{self, LEADER, OTHERS};
use splitbrain::cluster::{AnyNode, Roster};
use splitbrain::node::NodeId;
use splitbrain::sim::World;
use wasm_bindgen::JsValue;

/// The fields that hold nodes, alone or in lists: those of `WithNames` in `typescript/written.d.ts`.
const NODE_FIELDS: &[&str] = &["node", "client", "from", "to", "vote", "voters", "between", "groups"];

/// The fields that hold times, apart from the settings that their table declares as times.
const TIME_FIELDS: &[&str] = &["by", "every", "delay", "hurry", "offset", "roundTrips"];

/// What the names of nodes mean in one call.
#[derive(Clone, Copy)]
pub(crate) struct Names<'a> {
    pub(crate) roster: Roster,
    /// The world in which `leader` is looked up; none before a run exists.
    pub(crate) world: Option<&'a World<AnyNode>>,
    /// True if `others` is valid, and is left for the caller to replace.
    pub(crate) keeps_others: bool,
}

impl Names<'_> {
    /// Like [`crate::javascript::convert::from_js`], but accepts the names of nodes, and rounds times.
    pub(crate) fn read<T: DeserializeOwned>(self, what: &str, value: &JsValue) -> Result<T, CallError> {
        let mut value = to_plain_data(what, value)?;
        self.normalize("", &mut value)?;
        parse_plain_data(what, value)
    }

    /// Returns the node with this name. The error offers the nearest names.
    pub(crate) fn node(self, name: &str) -> Result<NodeId, CallError> {
        let further_words: &[&str] = if self.keeps_others { &[OTHERS] } else { &[] };
        // As with any action that is not possible at this moment, a later attempt may find a leader.
        let can_have_leader = self.world.is_some() && self.roster.servers().next().is_some();
        let code = if name == LEADER && can_have_leader { Code::Refused } else { Code::InvalidArgument };
        names::node(name, self.roster, self.world, further_words).map_err(|why| code.because(why))
    }

    /// Replaces the names of nodes by their numbers, and rounds times, in the value of `field` and its parts.
    pub(crate) fn normalize(self, field: &str, value: &mut Value) -> Result<(), CallError> {
        match value {
            // In a job, the user chooses the names of files and parameters.
            Value::Object(fields) if field != "job" => {
                for (inner_field, inner_value) in fields {
                    self.normalize(inner_field, inner_value)?;
                }
            }
            Value::Array(items) => {
                for item in items {
                    self.normalize(field, item)?;
                }
            }
            // A protocol may have given this name to one of its nodes.
            Value::String(name)
                if self.keeps_others && name == OTHERS && self.roster.named(name).is_none() => {}
            Value::String(name) if NODE_FIELDS.contains(&field) => {
                let NodeId(number) = self.node(name)?;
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
}
