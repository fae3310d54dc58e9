//! One of the files, and its log format.

use super::damage::Damage;
use super::export::Layout;
use super::line::Line;
use super::meaning::Field;
use super::names::Name;
use super::patterns::{FORMATS, Patterns};
use super::raw_fact::{NameFact, RawFact, Source};
use super::reader::Reading;
use super::sections;
use super::text::Text;
use super::tokens::Tokens;
use crate::model::fact::Kind;
use std::collections::BTreeMap;

/// A lower bound for the average length of a line, which holds for nearly all logs.
const MIN_LINE_BYTES: usize = 32;

#[derive(Default)]
pub(crate) struct File {
    pub(crate) name: String,
    pub(crate) text: Text,
    pub(crate) layout: Layout,
    pub(crate) damage: Damage,
    /// What the decoder guessed or found damaged.
    pub(crate) decoder_note: Option<String>,
    /// The index of an earlier file with the same text. This one is then not read.
    pub(crate) copy_of: Option<usize>,
    pub(crate) reading: Reading,
    /// The built-in format that fits most lines. It is chosen when the file has been read.
    pub(crate) format: Option<usize>,
    /// The formats of the programs in a journal that has several.
    pub(crate) program_formats: Vec<usize>,
    /// The group of each program in such a journal, by the name of the writer.
    pub(crate) clusters: BTreeMap<Name, Name>,
    pub(crate) has_user_facts: bool,
    /// If the file is joined from the logs of several servers, the writer of each of its sections.
    pub(crate) section_writers: Vec<Option<Name>>,
    /// The number of lines that fit each built-in format. Any program may say that it stops or has trouble,
    /// so those are not counted.
    pub(crate) counts: [u32; FORMATS.len()],
}

impl File {
    pub(crate) fn is_read(&self) -> bool {
        self.copy_of.is_some() || self.reading.lines == self.layout.record_count
    }

    /// Returns `node.log` for `node.log.2`; none if the name does not end with a number.
    pub(crate) fn name_without_number(&self) -> Option<&str> {
        let (name, number) = self.name.rsplit_once('.')?;
        number.parse::<u16>().is_ok().then_some(name)
    }

    /// Estimates the bytes that are read, by the share of the records.
    pub(crate) fn bytes_read(&self) -> usize {
        let bytes = self.text.all().len() as u64;
        (bytes * u64::from(self.reading.lines)).checked_div(self.layout.record_count.into()).unwrap_or(bytes)
            as usize
    }

    /// Makes the file unread.
    pub(crate) fn rewind(&mut self) {
        (self.reading, self.damage, self.format, self.program_formats, self.has_user_facts) =
            Default::default();
        self.reading
            .raw_facts
            .reserve((self.layout.record_count as usize).min(self.text.all().len() / MIN_LINE_BYTES));
    }

    /// Reads a record, and returns the number of its line. The export's columns stay in the text if the
    /// user's patterns need them.
    pub(crate) fn read_record(
        &self,
        index: u32,
        line: &mut Line,
        tokens: &mut Tokens,
        user: &Patterns,
    ) -> u32 {
        let number = self.layout.read(&self.text, index, line);
        tokens.read(&line.text);
        if line.is_exported && line.intact.is_none() && user.lines().next().is_some() {
            let fits = |text, tokens| {
                user.lines().filter(|pattern| pattern.example.find(text, tokens, 0).is_some()).count()
            };
            let (text, mut words) = (Line::verbatim(self.layout.raw(&self.text, index)), Tokens::default());
            words.read(&text);
            if fits(&text, &words) > fits(&line.text, tokens) {
                (line.text, *tokens) = (text, words);
            }
            // The user's own mark of the writer outranks the export's label.
            if user.lines().any(|pattern| {
                pattern
                    .example
                    .find(&line.text, tokens, 0)
                    .is_some_and(|(marks, _)| marks.place(Field::Who).is_some())
            }) {
                line.host.clear();
                line.program.clear();
            }
        }
        number
    }

    /// Chooses the format with most lines about elections, or else with most warnings. `clusters` has the
    /// group of each host's program.
    pub(crate) fn choose_format(&mut self, clusters: &BTreeMap<Name, Name>) {
        type Scores = [(u32, u32); FORMATS.len()];
        let is_described = self
            .reading
            .raw_facts
            .outline()
            .any(|(_, source, kind)| source.is_none() && !kind.is_diagnostic());
        let (mut all, mut programs) = (Scores::default(), BTreeMap::<Name, Scores>::new());
        self.clusters.clone_from(clusters);
        for (index, source, kind) in self.reading.raw_facts.outline() {
            let host = if clusters.is_empty() { None } else { self.reading.raw_facts.get(index).host };
            let cluster = host.and_then(|host| clusters.get(&host).copied());
            let Some(format) = source.filter(|_| kind != Kind::Stops) else { continue };
            if is_described && FORMATS[format].is_fallback {
                continue;
            }
            for scores in
                cluster.map(|cluster| programs.entry(cluster).or_default()).into_iter().chain([&mut all])
            {
                let (elections, warnings) = &mut scores[format];
                *(if kind.is_diagnostic() { warnings } else { elections }) += 1;
            }
        }
        let best = |scores: &Scores| {
            (0..FORMATS.len())
                .rev()
                .filter(|&format| scores[format] > (0, 0))
                .max_by_key(|&format| scores[format])
        };
        (self.format, self.counts) = (best(&all), all.map(|(elections, _)| elections));
        self.has_user_facts = self.reading.raw_facts.outline().any(|(_, source, _)| source.is_none());
        self.program_formats = programs.values().filter_map(best).collect();

        self.section_writers.clear();
        if !self.is_test() {
            self.section_writers = sections::writers(&self.reading.sections, self.raw_facts());
        }
    }

    pub(crate) fn accepts(&self, source: Source) -> bool {
        source == self.format || source.is_none_or(|format| self.program_formats.contains(&format))
    }

    /// Returns what the lines say in the file's format and in the user's patterns.
    pub(crate) fn raw_facts(&self) -> impl Iterator<Item = RawFact> {
        self.fact_indexes().map(|index| self.raw_fact(index))
    }

    pub(crate) fn fact_indexes(&self) -> impl Iterator<Item = u32> {
        self.reading
            .raw_facts
            .outline()
            .filter(|&(_, source, _)| self.accepts(source))
            .map(|(index, ..)| index)
    }

    pub(crate) fn raw_fact(&self, index: u32) -> RawFact {
        let mut raw = self.reading.raw_facts.get(index);
        raw.group = raw.group.or_else(|| self.clusters.get(&raw.host?).copied());
        raw.who = raw.who.or_else(|| *self.section_writers.get(self.section_of(&raw))?);
        raw
    }

    /// Returns the time at which the log with this fact ends, if the file is joined from several.
    pub(crate) fn end_of_section(&self, raw: &RawFact) -> Option<i64> {
        let section = self.reading.sections.get(self.section_of(raw));
        let end = section.map_or(self.reading.time(), |section| section.end);
        (!self.section_writers.is_empty()).then_some(end)
    }

    /// Returns the first line of the log that has this line. That is 1 unless the file is joined from several.
    pub(crate) fn start_of_log(&self, line: u32) -> u32 {
        let sections = if self.section_writers.is_empty() { &[][..] } else { &self.reading.sections };
        sections[..sections::index_of(sections, line)].last().map_or(1, |before| before.next_line)
    }

    fn section_of(&self, raw: &RawFact) -> usize {
        sections::index_of(&self.reading.sections, raw.fact.place.line)
    }

    /// Returns each fact about a name with the time of its first line.
    pub(crate) fn name_facts(&self) -> impl Iterator<Item = (&NameFact, i64)> {
        let all = self.reading.name_facts.iter().map(|(name_fact, &time)| (name_fact, time));
        all.filter(|(name_fact, _)| self.accepts(name_fact.source))
    }

    /// Returns true if the file is the output of tests.
    pub(crate) fn is_test(&self) -> bool {
        self.reading.has_tests || self.format.is_some_and(|format| !FORMATS[format].is_verified_format)
    }

    /// Returns true if the lines name a module of openraft, and are not in the format of another program.
    pub(crate) fn is_by_openraft(&self) -> bool {
        self.format.is_none() && self.raw_facts().next().is_some() && self.text.all().contains("openraft::")
    }

    /// Returns the numbers of the lines that fit an example, and were left out for a negation.
    pub(crate) fn negated(&self) -> impl Iterator<Item = u32> {
        let own =
            self.reading.negated.iter().filter(|(source, _)| self.format.is_none() || self.accepts(*source));
        own.map(|(_, line)| *line)
    }

    /// Returns the name of a program that failed to start in this file.
    pub(crate) fn failed_program(&self) -> Option<&'static str> {
        self.reading.startups.failures().next().map(|(_, failure)| failure.program)
    }

    pub(crate) fn format_name(&self) -> Option<String> {
        // This text is a value in the output of `--json`, so programs may rely on its wording.
        let has_user_patterns = self.has_user_facts;
        match self.format {
            Some(format) => Some(format!(
                "{}{}",
                FORMATS[format].name,
                if has_user_patterns { " and your patterns" } else { "" }
            )),
            None if has_user_patterns => Some("your patterns".into()),
            None => self.failed_program().map(String::from),
        }
    }
}
