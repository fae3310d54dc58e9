//! Declares the type `Config` in TypeScript, with one property for each row of the table of settings.

use super::Source;
use splitbrain::cluster::config::setting::{SETTINGS, Setting, ValueKind};
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(typescript_custom_section)]
const CONFIG: &str = CONFIG_TYPE;

#[allow(dead_code, reason = "the lint does not see the use in the custom section")]
const CONFIG_TYPE: &str = config_type().as_str();

/// Returns the declaration of `Config` in TypeScript.
const fn config_type() -> Source {
    let mut text = Source::EMPTY;
    text.push(
        "/** The settings with which a run begins. Missing ones are as in `Playground.defaultConfig()`. */\n",
    );
    text.push("export interface Config {\n");
    let mut rest = SETTINGS;
    while let [setting, later @ ..] = rest {
        declare(setting, &mut text);
        rest = later;
    }
    text.push("}\n");
    text
}

/// Appends a setting's property, with its doc comment.
const fn declare(Setting { name, doc, about, .. }: &Setting, text: &mut Source) {
    text.push("    /**\n     *");
    text.push_joined(doc, "\n     *");
    text.push("\n     */\n    ");

    text.push(name);
    text.push(if about.is_required { ": " } else { "?: " });
    match about.kind {
        ValueKind::Switch => text.push("boolean"),
        ValueKind::Number | ValueKind::Amount(_) | ValueKind::Bandwidth => text.push("number"),
        ValueKind::Time => text.push("Micros"),
        ValueKind::TimeRange => text.push("[Micros, Micros]"),
        ValueKind::Choice(words) => text.push_union(words),
        ValueKind::Names(_) => text.push("string[]"),
        ValueKind::NodeCounts => text.push("Record<string, number>"),
        ValueKind::Sites => text.push("Topology"),
        ValueKind::Custom { typescript, .. } | ValueKind::Object(typescript) => text.push(typescript),
    }
    text.push(if about.is_nullable { " | null;\n" } else { ";\n" });
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the properties of the first interface `Config` in a text, without comments and indentation.
    fn properties(types: &str) -> Vec<&str> {
        let lines = types.lines().skip_while(|line| *line != "export interface Config {").skip(1);
        let body = lines.take_while(|line| *line != "}").map(str::trim);
        body.filter(|line| !line.starts_with(['/', '*'])).collect()
    }

    #[test]
    fn the_type_has_a_property_for_each_setting() {
        let declared = properties(CONFIG_TYPE);
        let names: Vec<_> = declared.iter().filter_map(|line| line.split(['?', ':']).next()).collect();
        assert_eq!(names, SETTINGS.iter().map(|setting| setting.name).collect::<Vec<_>>());
    }
}
