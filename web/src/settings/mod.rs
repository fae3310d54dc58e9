//! What JavaScript gets from the core's table of settings: the type `Config`, and the fields of the page's
//! form.
//!
//! The table is read only at compile time, so that the first module does not contain its lines for stories.

// Only a WebAssembly module has a section for types.
#[cfg(any(target_arch = "wasm32", test))]
mod typescript;

use crate::javascript::convert::to_js;
use crate::playground::{JsResult, Playground};
use serde::Serialize;
use serde_json::Value;
use splitbrain::cluster::Config;
use splitbrain::cluster::config::setting::{Field, Group, SETTINGS, Setting, ValueKind};
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;

/// The parts of a row that the binding needs at run time.
#[derive(Clone, Copy)]
struct Row {
    name: &'static str,
    is_time: bool,
    form: Option<FormRow>,
}

/// The parts of a row that its field in the form needs.
#[derive(Clone, Copy)]
struct FormRow {
    field: Field,
    /// The words of a choice; empty for other kinds.
    words: &'static [&'static str],
    value: fn(&Config) -> Value,
}

static ROWS: [Row; SETTINGS.len()] = {
    let mut rows = [Row { name: "", is_time: false, form: None }; SETTINGS.len()];
    let mut index = 0;
    while index < rows.len() {
        rows[index] = Row::of(&SETTINGS[index]);
        index += 1;
    }
    rows
};

impl Row {
    const fn of(Setting { name, about, value, .. }: &Setting) -> Row {
        let words = if let ValueKind::Choice(words) = about.kind { words } else { &[] };
        let form = match about.field {
            Some(field) => Some(FormRow { field, words, value: *value }),
            None => None,
        };
        Row { name, is_time: matches!(about.kind, ValueKind::Time | ValueKind::TimeRange), form }
    }
}

/// Returns true if the setting with this name in JSON is a time or a range of times.
pub(crate) fn is_time(name: &str) -> bool {
    ROWS.iter().any(|row| row.is_time && row.name == name)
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
    #[wasm_bindgen(js_name = formFields, unchecked_return_type = "FormField[]")]
    pub fn form_fields() -> JsResult {
        Ok(to_js(&form_fields())?)
    }
}

fn form_fields() -> Vec<FormField> {
    let defaults = Config::default();
    let form_field = |row: &Row| {
        let FormRow { field, words, value } = row.form?;
        let Field { group, position, label, title, choices: labels, min, max, unit, empty } = field;
        let choices = words.iter().copied().zip(labels.iter().copied()).collect();
        let default = value(&defaults);
        Some(FormField {
            name: row.name,
            default,
            group,
            position,
            label,
            title,
            choices,
            min,
            max,
            unit,
            empty,
        })
    };
    ROWS.iter().filter_map(form_field).collect()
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
