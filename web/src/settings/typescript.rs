//! Declares the type `Config` in TypeScript, with one property for each row of the table of settings.

use splitbrain::cluster::config::setting::{SETTINGS, Setting, ValueKind};
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(typescript_custom_section)]
const CONFIG: &str = CONFIG_TYPE;

#[allow(dead_code, reason = "the lint does not see the use in the custom section")]
const CONFIG_TYPE: &str = config_type().as_str();

/// Returns the declaration of `Config` in TypeScript.
const fn config_type() -> Text {
    let mut text = Text::EMPTY;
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
const fn declare(Setting { name, doc, about, .. }: &Setting, text: &mut Text) {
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
        ValueKind::Choice(words) => {
            text.push("\"");
            text.push_joined(words, "\" | \"");
            text.push("\"");
        }
        ValueKind::Names(_) => text.push("string[]"),
        ValueKind::NodeCounts => text.push("Record<string, number>"),
        ValueKind::Sites => text.push("Topology"),
        ValueKind::Custom { typescript, .. } | ValueKind::Object(typescript) => text.push(typescript),
    }
    text.push(if about.is_nullable { " | null;\n" } else { ";\n" });
}

/// A string that can be built at compile time. One that outgrows its capacity is a compile error.
struct Text {
    bytes: [u8; Text::CAPACITY],
    length: usize,
}

impl Text {
    const CAPACITY: usize = 32 * 1024;
    const EMPTY: Text = Text { bytes: [0; Text::CAPACITY], length: 0 };

    const fn push(&mut self, text: &str) {
        let (_, free) = self.bytes.split_at_mut(self.length);
        let (target, _) = free.split_at_mut(text.len());
        target.copy_from_slice(text.as_bytes());
        self.length += text.len();
    }

    const fn push_joined(&mut self, mut parts: &[&str], separator: &str) {
        while let [part, later @ ..] = parts {
            self.push(part);
            if !later.is_empty() {
                self.push(separator);
            }
            parts = later;
        }
    }

    const fn as_str(&self) -> &str {
        let (used, _) = self.bytes.split_at(self.length);
        match str::from_utf8(used) {
            Ok(text) => text,
            Err(_) => panic!("only whole strings are pushed"),
        }
    }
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
