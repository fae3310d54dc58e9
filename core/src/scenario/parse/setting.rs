//! Parses the lines that the table of settings declares. The kind of a setting's value decides the syntax.

use super::Read;
use super::tokens::{amount, bandwidth, not_a_number, number, range, span, switch};
use crate::base::{units, unknown_word};
use crate::cluster::config::Config;
use crate::cluster::config::setting::{SETTINGS, Section, Setting, ValueKind, sorted_by};
use crate::cluster::nodes::Kind;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde_json::Value;

/// Returns an example of each line in a section of the language reference, with its meaning.
pub(super) fn examples(section: Section) -> Vec<(&'static str, &'static str)> {
    let in_section = sorted_by(|about| about.listed_at).filter(|setting| setting.about.section == section);
    in_section.filter_map(|setting| setting.about.line).collect()
}

/// Parses a line into `config`, and returns true. Returns false if no setting has a line that begins with
/// `word`.
pub(super) fn apply(word: &str, rest: &str, config: &mut Config) -> Read<bool> {
    if let Some(setting) = SETTINGS.iter().find(|setting| setting.word() == Some(word)) {
        return read(setting, rest, config).map(|()| true);
    }

    // A line can also give the number of nodes of another kind, by the plural of that kind's name.
    let kind = Kind::others().find(|kind| word.strip_suffix('s') == Some(kind.name()));
    if let Some(kind) = kind {
        config.others.insert(kind.name().into(), number(rest)?);
    }
    Ok(kind.is_some())
}

/// Parses what follows the first word of a setting's line.
fn read(setting: &Setting, text: &str, config: &mut Config) -> Read<()> {
    match setting.about.kind {
        ValueKind::Switch => store(setting, switch(text)?.into(), config),
        ValueKind::Number => read_number(setting, text, config),
        ValueKind::Amount(unit) => read_number(setting, text.trim_end_matches(unit), config),
        ValueKind::Bandwidth => store(setting, bandwidth(text)?.into(), config),
        ValueKind::Time => store(setting, span(text)?.0.into(), config),
        ValueKind::TimeRange => {
            let (from, to) = range(text)?;
            store(setting, [from.0, to.0].into(), config)
        }
        ValueKind::Choice(words) => store(setting, text.into(), config)
            .map_err(|_| unknown_word("a value of this setting", text, words)),
        ValueKind::Names(check) => {
            text.split_whitespace().try_for_each(|name| append(setting, check(name)?, config))
        }
        ValueKind::Custom { read, .. } => read(text, config),
        ValueKind::NodeCounts | ValueKind::Sites | ValueKind::Object(_) => {
            unreachable!("a row of this kind declares no line")
        }
    }
}

/// Parses a number. Fails also if it is too large for the setting's type.
fn read_number(setting: &Setting, text: &str, config: &mut Config) -> Read<()> {
    let unit = units::of_field(setting.name).unwrap_or(units::NONE);
    store(setting, amount::<u64>(text, unit)?.into(), config).map_err(|_| not_a_number(text, unit))
}

/// Adds a name to a list. A story may have several lines for one list.
fn append(setting: &Setting, name: String, config: &mut Config) -> Read<()> {
    let mut names = (setting.value)(config);
    if let Value::Array(names) = &mut names {
        names.push(name.into());
    }
    store(setting, names, config)
}

fn store(setting: &Setting, value: Value, config: &mut Config) -> Read<()> {
    (setting.set)(config, value).map_err(|error| format!("{error}"))
}
