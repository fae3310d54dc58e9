//! The fields of the page's form, from the core's table of settings.

use crate::javascript::convert::to_js;
use crate::playground::{JsResult, Playground};
use serde::Serialize;
use serde_json::Value;
use splitbrain::cluster::Config;
use splitbrain::cluster::config::setting::{Field, Group, SETTINGS, Setting, ValueKind};
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;

/// Returns true if the setting with this name in JSON is a time or a range of times.
pub(crate) fn is_time(name: &str) -> bool {
    let setting = SETTINGS.iter().find(|setting| setting.name == name);
    setting.is_some_and(|setting| matches!(setting.about.kind, ValueKind::Time | ValueKind::TimeRange))
}

/// A setting's field in a form for a new run. Its limits may be narrower than those of the engine.
#[derive(Serialize, Tsify)]
struct FormField {
    /// The setting.
    #[tsify(type = "keyof Config")]
    name: &'static str,
    /// The setting's default value.
    #[tsify(type = "unknown")]
    default: Value,
    /// The group that the field is in.
    #[tsify(type = r#""nodes" | "raft" | "service" | "mapreduce" | "network""#)]
    group: Group,
    /// The field's position in that group.
    position: u8,
    /// The label, which names the unit of a number.
    label: &'static str,
    /// The tooltip.
    #[tsify(type = "string | null")]
    title: Option<&'static str>,
    /// The words to choose from, each with its label. Empty for a switch, a number or a range.
    choices: Vec<(&'static str, &'static str)>,
    /// The smallest number, in the engine's units.
    #[tsify(type = "number | null")]
    min: Option<u64>,
    /// The largest number, in the engine's units.
    #[tsify(type = "number | null")]
    max: Option<u64>,
    /// How many of the engine's units the unit in the label has.
    #[tsify(type = "number | null")]
    unit: Option<u64>,
    /// What an empty field means; null if the field must not be empty.
    #[tsify(type = "string | null")]
    empty: Option<&'static str>,
}

#[wasm_bindgen]
impl Playground {
    /// Returns the settings that the page's form for a new run offers, with their labels and limits.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = formFields, unchecked_return_type = "FormField[]")]
    pub fn form_fields() -> JsResult {
        to_js(&form_fields())
    }
}

fn form_fields() -> Vec<FormField> {
    let defaults = Config::default();
    let form_field = |Setting { name, about, value, .. }: &Setting| {
        let Field { group, position, label, title, choices: labels, min, max, unit, empty } = about.field?;
        let words = if let ValueKind::Choice(words) = about.kind { words } else { &[] };
        let choices = words.iter().copied().zip(labels.iter().copied()).collect();
        let default = value(&defaults);
        Some(FormField { name, default, group, position, label, title, choices, min, max, unit, empty })
    };
    SETTINGS.iter().filter_map(form_field).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn the_form_has_each_setting_whose_row_has_a_field() {
        let fields = form_fields();
        let with_field = SETTINGS.iter().filter(|setting| setting.about.field.is_some());
        assert!(fields.iter().map(|field| field.name).eq(with_field.map(|setting| setting.name)));

        let design = fields.iter().find(|field| field.name == "mapReduce").unwrap();
        assert_eq!(design.default, json!("lab"));
        assert_eq!(design.choices, [("lab", "as in the lab"), ("paper", "as in the paper")]);
    }

    #[test]
    fn times_and_ranges_of_times_are_told_from_other_numbers() {
        assert!(is_time("leaseLook") && is_time("diskLatency"));
        assert!(!is_time("seed") && !is_time("node"));
    }
}
