//! Parses the head of a scenario: its title, what the page shows, and the configuration of its cluster.

use super::blanks::plain_line;
use super::fact;
use super::program::{self, PROGRAM};
use super::protocol::claims;
use super::syntax::{LineError, Syntax, parse_by_first_word};
use super::tokens::split;
use super::{Read, costs, default_config, setting};
use crate::base::unknown_word;
use crate::cluster::config::setting::Section;
use crate::cluster::nodes::Kind;
use crate::scenario::pictures::PICTURES;
use crate::scenario::{Head, Scenario, ScenarioError, Shown};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Parses what follows the first word of a line, and stores the result in the scenario.
pub(super) type LineReader = fn(&str, &mut Scenario) -> Result<(), LineError>;

/// The panels that can open beside a scenario.
pub const PANELS: [&str; 7] = ["logs", "kv", "history", "mapreduce", "checks", "steps", "rules"];

/// The lines that say what the story is about.
const TITLE: &[Syntax<LineReader>] = &[
    Syntax::new("title A crashed leader is replaced", "the title of the story", |rest, scenario| {
        scenario.title = rest.into();
        Ok(())
    }),
    Syntax::new("paper §5.2", "the section of the paper that the story illustrates", |rest, scenario| {
        scenario.paper = rest.into();
        Ok(())
    }),
    Syntax::new(
        "panel logs",
        "the panel that the page shows with the story; also `mapreduce`, `checks`, `steps` and \
         `rules`. With `kv` or `history`, the page shows the picture of the service",
        |rest, scenario| {
            let panel = PANELS.into_iter().find(|&panel| panel == rest);
            let why = || LineError::Why(unknown_word("a panel", rest, &PANELS));
            scenario.panel = Some(panel.ok_or_else(why)?);
            Ok(())
        },
    ),
    Syntax::new(
        "report https://github.com/etcd-io/etcd/issues/20418",
        "the address of the bug report that the story is about. The page shows it as a link, and does not fetch it",
        |rest, scenario| {
            scenario.report = Some(address(rest)?);
            Ok(())
        },
    ),
];

/// The lines that say what the page shows. They change nothing in the run, so `read_head` keeps their values.
const SHOWN: &[Syntax<LineReader>] = &[
    Syntax::new(
        "picture service",
        "the page shows this picture; also `ring`, `logs`, `flow` and `diagram`",
        |rest, _| Ok(check_picture(rest)?),
    ),
    Syntax::new("select S2", "the page selects this node; also `select message 17`", needs_value),
    Syntax::new(
        "follow whale",
        "the page highlights this key of the job on its way from input to output",
        needs_value,
    ),
    Syntax::new("follow C1 2", "the page highlights the second operation of this client", needs_value),
    Syntax::new(
        r#"follow-quoted " whale""#,
        "like `follow`, but the key is a JSON string, so it can contain any character",
        |rest, _| program::quoted_line(rest).map(drop).ok_or(LineError::Syntax),
    ),
];

/// The line that announces violations.
const BREAKS: &[Syntax<LineReader>] = &[Syntax::new(
    "breaks state-machine-safety",
    "the story must violate these properties. If all rules are on, it must violate no others",
    |rest, scenario| {
        // If the nodes run a user's protocol, the line lists that protocol's properties, in quotes, and no
        // built-in properties.
        match scenario.config.loaded() {
            Ok(Some(program)) => scenario.breaks_claims = claims(rest, &program)?,
            _ => scenario.breaks = rest.split_whitespace().map(fact::property).collect::<Read<_>>()?,
        }
        Ok(())
    },
)];

/// An example of a line, and its meaning.
type Example = (&'static str, &'static str);

/// Returns the lines of the head, apart from those of the cost model, in the order of the language reference.
pub(in crate::scenario) fn head_examples() -> Vec<Example> {
    [
        examples(TITLE),
        setting::examples(Section::Cluster),
        examples(SHOWN),
        setting::examples(Section::Checks),
        examples(BREAKS),
        Kind::others().filter_map(Kind::count_line).collect(),
    ]
    .concat()
}

/// Returns the lines of the cost model, in the order of the language reference.
pub(in crate::scenario) fn cost_examples() -> Vec<Example> {
    [examples(costs::PRESET), setting::examples(Section::Costs), examples(costs::SITES)].concat()
}

fn examples(table: &[Syntax<LineReader>]) -> Vec<Example> {
    table.iter().map(|syntax| (syntax.example, syntax.means)).collect()
}

/// Parses a line of the head, stores its setting in `scenario`, and returns true. Returns false if the line
/// does not belong to the head. `word` is the line's first word, `rest` the others.
pub(super) fn apply_setting(word: &str, rest: &str, scenario: &mut Scenario) -> Read<bool> {
    if is_statement(word, rest) {
        return Ok(false);
    }
    for table in [TITLE, SHOWN, BREAKS, costs::PRESET, costs::SITES] {
        if let Some(result) = parse_by_first_word(table, word, |read| read(rest, scenario)) {
            return result.map(|()| true);
        }
    }
    setting::apply(word, rest, &mut scenario.config)
}

/// Returns true for `disk S1 takes …`, which begins with the word of a setting.
pub(super) fn is_statement(word: &str, rest: &str) -> bool {
    word == "disk" && rest.contains(" takes ")
}

pub(in crate::scenario) fn read_head(text: &str) -> Result<Head, ScenarioError> {
    let mut scenario = Scenario { config: default_config(), ..Scenario::default() };
    let mut shown = Shown::default();
    for line in program::lines(text)? {
        match split(&plain_line(line.text, false)) {
            ("picture", name) => shown.picture = Some(name.into()),
            ("select", what) => shown.select = Some(what.into()),
            ("follow", what) => shown.follow = Some(what.into()),
            ("follow-quoted", key) => shown.follow = program::quoted_line(key),
            (word, rest) => drop(apply_setting(word, rest, &mut scenario)),
        }
    }
    if matches!(scenario.panel, Some("kv" | "history")) {
        shown.picture.get_or_insert_with(|| "service".into());
    }
    Ok(Head { config: scenario.config, shown })
}

pub(in crate::scenario) fn check_picture(name: &str) -> Read<()> {
    if PICTURES.contains(&name) {
        return Ok(());
    }
    Err(unknown_word("a picture", name, &PICTURES))
}

fn needs_value(rest: &str, _: &mut Scenario) -> Result<(), LineError> {
    if rest.is_empty() { Err(LineError::Syntax) } else { Ok(()) }
}

/// Returns the first words of all lines of the head.
pub(super) fn words() -> Vec<String> {
    let examples = head_examples().into_iter().chain(cost_examples());
    let mut words: Vec<String> = examples.map(|(example, _)| split(example).0.into()).collect();
    words.extend(PROGRAM.iter().map(|syntax| syntax.word().into()));
    words
}

/// Parses the address of a report. The page makes a link of it, so it must be a plain one: `https://`, the
/// name of a site, and a path.
fn address(text: &str) -> Read<String> {
    let site =
        text.strip_prefix("https://").and_then(|rest| rest.split(['/', '?', '#']).next()).unwrap_or_default();
    let is_name = !site.is_empty()
        && site.chars().all(|letter| letter.is_ascii_alphanumeric() || "-.:".contains(letter));
    if !is_name || text.contains(|letter: char| letter.is_whitespace() || letter.is_control()) {
        return Err(format!(
            "`{text}` is not the address of a report: write https://, the site and the path, without spaces"
        ));
    }
    Ok(text.into())
}
