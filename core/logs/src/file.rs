//! One of the files, and the form as which it is read.

use crate::fact::Kind;
use crate::patterns::FORMS;
use crate::reading::{Naming, Reading, Saying, Source};
use crate::text::Text;

pub(crate) struct File {
    pub(crate) name: String,
    pub(crate) text: Text,
    /// What the decoder guessed or found damaged.
    pub(crate) decoder_note: Option<String>,
    /// The index of an earlier file with the same text. This one is then not read.
    pub(crate) copy_of: Option<usize>,
    pub(crate) reading: Reading,
    /// The built-in form that fits most lines. It is chosen when the file has been read.
    pub(crate) form: Option<usize>,
}

impl File {
    pub(crate) fn is_read(&self) -> bool {
        self.copy_of.is_some() || self.reading.lines == self.text.line_count()
    }

    pub(crate) fn choose_form(&mut self) {
        let counts = self.counts();
        self.form = (0..FORMS.len()).rev().filter(|&form| counts[form] > 0).max_by_key(|&form| counts[form]);
    }

    /// Counts the lines that fit each built-in form. Any program may say that it stops, so such lines are not counted.
    pub(crate) fn counts(&self) -> [u32; FORMS.len()] {
        let mut counts = [0; FORMS.len()];
        let telling = self.reading.sayings.iter().filter(|saying| saying.fact.kind != Kind::Stops);
        telling.filter_map(|saying| saying.source).for_each(|form| counts[form] += 1);
        counts
    }

    pub(crate) fn accepts(&self, source: Source) -> bool {
        source.is_none() || source == self.form
    }

    /// Returns what the lines say in the file's form and in the person's lesson.
    pub(crate) fn sayings(&self) -> impl Iterator<Item = &Saying> {
        self.reading.sayings.iter().filter(|saying| self.accepts(saying.source))
    }

    pub(crate) fn namings(&self) -> impl Iterator<Item = &Naming> {
        self.reading.namings.iter().filter(|naming| self.accepts(naming.source))
    }

    /// Returns true if the file is the output of tests.
    pub(crate) fn is_test(&self) -> bool {
        self.reading.has_tests || self.form.is_some_and(|form| !FORMS[form].is_exact)
    }

    /// Returns true if the lines name a module of openraft, and are not in the form of another program.
    pub(crate) fn is_by_openraft(&self) -> bool {
        self.form.is_none() && self.sayings().next().is_some() && self.text.all().contains("openraft::")
    }

    /// Returns the numbers of the lines that fit an example, and were left out for a denial.
    pub(crate) fn denied(&self) -> impl Iterator<Item = u32> {
        let own =
            self.reading.denied.iter().filter(|(source, _)| self.form.is_none() || self.accepts(*source));
        own.map(|(_, line)| *line)
    }

    pub(crate) fn form_name(&self) -> Option<String> {
        let is_taught = self.sayings().any(|saying| saying.source.is_none());
        match self.form {
            Some(form) => {
                Some(format!("{}{}", FORMS[form].name, if is_taught { " and your lesson" } else { "" }))
            }
            None => is_taught.then(|| "your lesson".into()),
        }
    }
}
