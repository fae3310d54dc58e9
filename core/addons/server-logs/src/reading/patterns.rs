//! Log patterns: the language that describes a log format. The built-in formats in the folder `formats` use
//! it too.
//!
//! `docs/addons/logs.md` describes the language.

use super::example::{Example, Marks};
use super::meaning::{Field, Meaning};
use super::slots::{is_false_flag, slots};
use super::tokens::{Tokens, WordIndex};
use crate::model::fact::Message;

/// The programs that need more than their patterns, because a line's meaning depends on other lines.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Dialect {
    Plain,
    Etcd,
    Hashicorp,
    Zeebe,
    Nats,
    Kraft,
}

impl Dialect {
    /// Returns the microseconds after which the first follower campaigns. NATS draws them from 4 to 9 s;
    /// other programs have a setting.
    pub(crate) fn election_timeout(self) -> Option<u64> {
        matches!(self, Dialect::Nats).then_some(5_500_000)
    }

    pub(crate) fn of(format: Option<usize>) -> Dialect {
        format.map_or(Dialect::Plain, |format| FORMATS[format].dialect)
    }
}

/// A log format that is recognised without the user's patterns.
pub(crate) struct Format {
    pub(crate) name: &'static str,
    pub(crate) text: &'static str,
    /// True if the examples were compared with the source of the one program that writes them.
    pub(crate) is_verified_format: bool,
    /// True if the format is not used for a file whose elections the user's patterns describe. Such patterns
    /// can be older than the format, and name servers and groups in another way.
    pub(crate) is_fallback: bool,
    pub(crate) dialect: Dialect,
}

impl Format {
    const fn new(name: &'static str, text: &'static str, dialect: Dialect) -> Format {
        Format { name, text, is_verified_format: true, is_fallback: false, dialect }
    }

    const fn into_fallback(self) -> Format {
        Format { is_fallback: true, ..self }
    }
}

/// The built-in formats. A line belongs to the first that fits it.
pub(crate) const FORMATS: [Format; 10] = [
    Format::new("trace of etcd/raft", include_str!("../../formats/etcd-trace.txt"), Dialect::Plain),
    Format::new("trace of CCF", include_str!("../../formats/ccf-trace.txt"), Dialect::Plain),
    Format::new("raft-rs", include_str!("../../formats/raft-rs.txt"), Dialect::Plain),
    Format::new("etcd", include_str!("../../formats/etcd.txt"), Dialect::Etcd),
    Format::new("hashicorp/raft", include_str!("../../formats/hashicorp.txt"), Dialect::Hashicorp),
    Format::new("Zeebe", include_str!("../../formats/zeebe.txt"), Dialect::Zeebe),
    Format::new("NATS JetStream", include_str!("../../formats/nats.txt"), Dialect::Nats).into_fallback(),
    Format::new("KRaft", include_str!("../../formats/kraft.txt"), Dialect::Kraft).into_fallback(),
    Format::new("ClickHouse Keeper", include_str!("../../formats/keeper.txt"), Dialect::Plain)
        .into_fallback(),
    Format {
        is_verified_format: false,
        ..Format::new("dslogs", include_str!("../../formats/dslogs.txt"), Dialect::Plain)
    },
];

/// Words that turn a vote or a win into something else.
const NEGATIONS: [&str; 15] = [
    "not", "no", "false", "reject", "rejects", "rejected", "denied", "denies", "refused", "refuses",
    "ignored", "stale", "failed", "pre", "prevote",
];

#[derive(Default)]
pub(crate) struct Patterns {
    pub(crate) patterns: Vec<Pattern>,
    /// The lines with `also`.
    additions: Vec<Pattern>,
    /// The patterns with `names`, which do not compete with the others.
    pub(crate) name_patterns: Vec<usize>,
    index: WordIndex,
}

/// One line of a pattern file.
pub(crate) struct Pattern {
    /// Its line in the pattern file, from 1.
    pub(crate) line: u32,
    pub(crate) meaning: Meaning,
    pub(crate) example: Example,
    /// The kind of message that the example's own words name.
    pub(crate) message: Message,
    /// Words that a line must not have.
    negations: Vec<&'static str>,
}

impl Patterns {
    pub(crate) fn of_user(text: &str) -> Result<Patterns, String> {
        Patterns::parse(&text.replace('\u{a0}', " "), &NEGATIONS)
    }

    pub(crate) fn built_in(format: &Format) -> Patterns {
        Patterns::parse(format.text, if format.is_verified_format { &[] } else { &NEGATIONS })
            .expect("a built-in format has valid patterns")
    }

    fn parse(text: &str, negations: &[&'static str]) -> Result<Patterns, String> {
        let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim).zip(1..);
        let lines = lines.filter(|(line, _)| !line.is_empty() && !line.starts_with('#'));
        let fault = |number: u32, why: String| format!("Line {number} of the log patterns: {why}.");
        let patterns = lines.map(|(line, number)| {
            Ok(Pattern { line: number, ..Pattern::parse(line, negations).map_err(|why| fault(number, why))? })
        });
        let (additions, patterns): (Vec<_>, Vec<_>) = patterns
            .collect::<Result<Vec<_>, String>>()?
            .into_iter()
            .partition(|pattern| pattern.meaning == Meaning::Also);
        for pattern in &patterns {
            pattern.check(&additions).map_err(|why| fault(pattern.line, why))?;
        }
        let (name_patterns, others): (Vec<_>, Vec<_>) =
            (0..patterns.len()).partition(|&index| patterns[index].meaning == Meaning::Names);
        let filters: Vec<_> =
            others.into_iter().map(|index| (index, &patterns[index].example.filter)).collect();
        Ok(Patterns { index: WordIndex::of(&filters), patterns, additions, name_patterns })
    }

    /// Returns all patterns, and then the lines with `also`.
    pub(crate) fn lines(&self) -> impl Iterator<Item = &Pattern> {
        self.patterns.iter().chain(&self.additions)
    }

    /// Returns the first pattern that fits a message, with its marks. Patterns that only give names are left
    /// out. A pattern before it that would fit but for a negation is given to `on_negation`.
    pub(crate) fn find<'a>(
        &'a self,
        text: &str,
        tokens: &Tokens,
        mut on_negation: impl FnMut(&'a Pattern, Marks),
    ) -> Option<(&'a Pattern, Marks)> {
        self.index.find(tokens, |index| {
            let pattern = &self.patterns[index];
            let (marks, _) = pattern.example.find(text, tokens, 0)?;
            if pattern.is_negated(text, &marks) {
                on_negation(pattern, marks);
                return None;
            }
            Some((pattern, marks))
        })
    }

    /// Adds the marks of the lines with `also`.
    pub(crate) fn complete(&self, marks: &mut Marks, text: &str, tokens: &Tokens) {
        for (more, _) in self.additions.iter().filter_map(|pattern| pattern.example.find(text, tokens, 0)) {
            marks.add(more);
        }
    }
}

impl Pattern {
    pub(crate) fn parse(line: &str, negations: &[&'static str]) -> Result<Pattern, String> {
        let (name, text) = line
            .split_once(':')
            .ok_or("write a meaning, a colon and an example, such as `leads: S{who=1} leads T{term=2}`")?;
        let meaning = Meaning::named(name.trim())
            .ok_or_else(|| format!("`{}` is not a meaning: use one of {}", name.trim(), Meaning::names()))?;
        let can_be_denied =
            matches!(meaning, Meaning::Leads | Meaning::Stands | Meaning::Votes | Meaning::Counts);
        let negations = negations
            .iter()
            .copied()
            .filter(|negation| can_be_denied && !has_any_word(text, &[negation]))
            .collect();
        let message = if meaning == Meaning::Asks { Message::Vote } else { message_named(text) };
        Ok(Pattern { line: 1, meaning, example: Example::parse(text)?, message, negations })
    }

    fn is_negated(&self, text: &str, marks: &Marks) -> bool {
        let can_have_flag =
            !self.negations.is_empty() && matches!(self.meaning, Meaning::Votes | Meaning::Counts);
        // In `vote granted: 0` the number can be a server.
        let is_server = |slot: &_| {
            [Field::Who, Field::For, Field::From]
                .iter()
                .any(|&field| marks.place(field).as_ref() == Some(slot))
        };
        has_any_word(text, &self.negations)
            || (can_have_flag
                && slots(text, |_| false).any(|slot| is_false_flag(text, &slot) && !is_server(&slot)))
    }

    /// Fails if the field that the meaning requires is marked neither here nor in `additions`.
    pub(crate) fn check(&self, additions: &[Pattern]) -> Result<(), String> {
        let is_marked = |field: &Field| {
            additions.iter().chain([self]).any(|pattern| pattern.example.fields().any(|one| one == *field))
        };
        match self.meaning.required().filter(|field| !is_marked(field)) {
            Some(field) => Err(format!(
                "`{}` needs the mark `{}` ({})",
                self.meaning.name(),
                field.name(),
                field.title()
            )),
            None => Ok(()),
        }
    }
}

/// Returns true if the text has one of the words. `prevote` may be part of a longer one, such as
/// `MsgPreVote`.
fn has_any_word(text: &str, words: &[&str]) -> bool {
    const PART: &str = "prevote";
    let is_wanted = |one: &[u8]| {
        words.iter().any(|word| one.eq_ignore_ascii_case(word.as_bytes()))
            || (one.windows(PART.len()).any(|some| some.eq_ignore_ascii_case(PART.as_bytes()))
                && words.contains(&PART))
    };
    !words.is_empty()
        && text
            .as_bytes()
            .split(|byte| !byte.is_ascii_alphabetic())
            .any(|one| !one.is_empty() && is_wanted(one))
}

/// Returns the kind of message that a name such as `MsgVoteResp`, or a sentence, tells of.
pub(crate) fn message_named(text: &str) -> Message {
    let text = text.to_ascii_lowercase();
    let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
    let (request, reply) = if has(&["prevote", "pre-vote", "pre_vote", "pollre"]) {
        (Message::PreVote, Message::PreVoteReply)
    } else if has(&["vote"]) {
        (Message::Vote, Message::VoteReply)
    } else if has(&["snap"]) {
        (Message::Snapshot, Message::Other)
    } else if has(&["app", "heartbeat", "entries", "prev_idx", "pli"]) {
        (Message::Append, Message::AppendReply)
    } else {
        (Message::Other, Message::Other)
    };
    if has(&["resp", "reply", "reject"]) { reply } else { request }
}
