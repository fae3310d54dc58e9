//! One of the files, and its log format.

use crate::fact::Kind;
use crate::patterns::FORMATS;
use crate::reading::{Naming, RawFact, Reading, Source};
use crate::text::Text;

pub(crate) struct File {
    pub(crate) name: String,
    pub(crate) text: Text,
    /// What the decoder guessed or found damaged.
    pub(crate) decoder_note: Option<String>,
    /// The index of an earlier file with the same text. This one is then not read.
    pub(crate) copy_of: Option<usize>,
    pub(crate) reading: Reading,
    /// The built-in format that fits most lines. It is chosen when the file has been read.
    pub(crate) format: Option<usize>,
}

impl File {
    pub(crate) fn is_read(&self) -> bool {
        self.copy_of.is_some() || self.reading.lines == self.text.line_count()
    }

    pub(crate) fn choose_format(&mut self) {
        let counts = self.counts();
        self.format = (0..FORMATS.len())
            .rev()
            .filter(|&format| counts[format] > 0)
            .max_by_key(|&format| counts[format]);
    }

    /// Counts the lines that fit each built-in format. Any program may say that it stops, so such lines are not counted.
    pub(crate) fn counts(&self) -> [u32; FORMATS.len()] {
        let mut counts = [0; FORMATS.len()];
        let telling = self.reading.raw_facts.iter().filter(|raw| raw.fact.kind != Kind::Stops);
        telling.filter_map(|raw| raw.source).for_each(|format| counts[format] += 1);
        counts
    }

    pub(crate) fn accepts(&self, source: Source) -> bool {
        source.is_none() || source == self.format
    }

    /// Returns what the lines say in the file's format and in the user's patterns.
    pub(crate) fn raw_facts(&self) -> impl Iterator<Item = &RawFact> {
        self.reading.raw_facts.iter().filter(|raw| self.accepts(raw.source))
    }

    pub(crate) fn namings(&self) -> impl Iterator<Item = &Naming> {
        self.reading.namings.iter().filter(|naming| self.accepts(naming.source))
    }

    /// Returns true if the file is the output of tests.
    pub(crate) fn is_test(&self) -> bool {
        self.reading.has_tests || self.format.is_some_and(|format| !FORMATS[format].is_exact)
    }

    /// Returns true if the lines name a module of openraft, and are not in the format of another program.
    pub(crate) fn is_by_openraft(&self) -> bool {
        self.format.is_none() && self.raw_facts().next().is_some() && self.text.all().contains("openraft::")
    }

    /// Returns the numbers of the lines that fit an example, and were left out for a denial.
    pub(crate) fn denied(&self) -> impl Iterator<Item = u32> {
        let own =
            self.reading.denied.iter().filter(|(source, _)| self.format.is_none() || self.accepts(*source));
        own.map(|(_, line)| *line)
    }

    pub(crate) fn format_name(&self) -> Option<String> {
        // This text is a value in the output of `--json`, so it keeps the earlier name of log patterns.
        let has_user_patterns = self.raw_facts().any(|raw| raw.source.is_none());
        match self.format {
            Some(format) => Some(format!(
                "{}{}",
                FORMATS[format].name,
                if has_user_patterns { " and your patterns" } else { "" }
            )),
            None => has_user_patterns.then(|| "your patterns".into()),
        }
    }
}
