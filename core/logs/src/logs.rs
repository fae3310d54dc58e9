//! The files that a person has given, and all that is asked about them.

use crate::check::judge;
use crate::example::Words;
use crate::fact::{Part, Place};
use crate::file::File;
use crate::guess::{guess, promise};
use crate::line::Line;
use crate::meaning::{Field, Meaning};
use crate::names::Names;
use crate::parts::parts;
use crate::patterns::{FORMS, Lesson, Rule};
use crate::prose::count;
use crate::reading::{Lessons, Match, Reading};
use crate::report::{FileSummary, PartSummary, Report, Sentence, Verdict};
use crate::sentences::{Tally, lesson_line};
use crate::text::Text;
use std::cell::OnceCell;
use std::cmp::Reverse;

/// The most sentences that are offered for teaching.
const MOST_SENTENCES: usize = 300;

/// The logs of some servers. Add the files, call [`Logs::advance`] until all is read, and ask.
#[derive(Default)]
pub struct Logs {
    files: Vec<File>,
    lessons: Lessons,
    names: Names,
    tally: Tally,
    /// What the files tell, once all are read.
    findings: Option<Findings>,
    sentences: OnceCell<Vec<Sentence>>,
    chosen: usize,
    /// The part that is shown while there is none.
    empty: Part,
}

struct Findings {
    parts: Vec<Part>,
    broken: Vec<bool>,
    verdicts: Vec<Verdict>,
    remarks: Vec<String>,
}

impl Logs {
    /// Adds a file.
    ///
    /// # Errors
    /// If it is no text. Nothing changes then.
    pub fn add(&mut self, name: &str, bytes: &[u8]) -> Result<(), String> {
        let (text, decoder_note) = Text::decode(bytes).map_err(|why| format!("{name} is {}.", why.what))?;
        let copy_of = self.files.iter().position(|file| file.text == text && text.line_count() > 0);
        self.files.push(File {
            name: name.into(),
            text,
            decoder_note,
            copy_of,
            reading: Reading::default(),
            form: None,
        });
        (self.findings, self.sentences) = (None, OnceCell::new());
        Ok(())
    }

    /// Sets the whole lesson, which [`crate::patterns`] describes. Reading begins anew.
    ///
    /// # Errors
    /// If a line of the lesson is wrong. Nothing changes then.
    pub fn teach(&mut self, lesson: &str) -> Result<(), String> {
        self.lessons.taught = Lesson::taught(lesson)?;
        self.files.iter_mut().for_each(|file| (file.reading, file.form) = (Reading::default(), None));
        (self.names, self.tally, self.findings, self.sentences) = Default::default();
        Ok(())
    }

    /// Reads about so many bytes more, and at least one line. After the last line it judges. Returns true if there is more to do.
    pub fn advance(&mut self, bytes: usize) -> bool {
        let (mut line, mut words, mut left) = (Line::default(), Words::default(), bytes.max(1));
        for (file, index) in self.files.iter_mut().zip(0..) {
            while !file.is_read() {
                if left == 0 {
                    return true;
                }
                file.reading.lines += 1;
                let place = Place { file: index, line: file.reading.lines };
                let raw = file.text.line(place.line);
                left = left.saturating_sub(raw.len() + 1);
                line.read(raw);
                words.read(&line.text);
                file.reading.read(place, &line, &words, &self.lessons, &mut self.names);
                self.tally.add(place, &line.text);
            }
        }
        if self.findings.is_none() {
            self.conclude();
        }
        false
    }

    /// Reads all that is left.
    pub fn finish(&mut self) {
        self.advance(usize::MAX);
    }

    /// Returns the number of bytes that are read, and the number of all.
    pub fn progress(&self) -> (usize, usize) {
        let files = || self.files.iter().filter(|file| file.copy_of.is_none());
        (
            files().map(|file| file.text.bytes_in(file.reading.lines)).sum(),
            files().map(|file| file.text.all().len()).sum(),
        )
    }

    /// Returns the groups or tests. There are none until all is read.
    pub fn parts(&self) -> &[Part] {
        self.findings.as_ref().map_or(&[], |findings| &findings.parts)
    }

    /// Returns the chosen part, or an empty one. At first it is the first part in which a property is broken, or else the first part.
    pub fn part(&self) -> &Part {
        self.parts().get(self.chosen).unwrap_or(&self.empty)
    }

    /// Chooses the part that is shown.
    ///
    /// # Errors
    /// If there is no such part.
    pub fn choose(&mut self, part: usize) -> Result<(), String> {
        if part >= self.parts().len().max(1) {
            return Err(format!(
                "There is no part {part}: the logs have {}, counted from 0.",
                count(self.parts().len(), "part")
            ));
        }
        self.chosen = part;
        Ok(())
    }

    /// Returns the report. Until all is read it has no parts and no verdicts.
    pub fn report(&self) -> Report {
        let mut facts = vec![0; self.files.len()];
        self.parts()
            .iter()
            .flat_map(|part| &part.facts)
            .for_each(|fact| facts[fact.place.file as usize] += 1);
        let file = |(file, facts): (&File, u32)| {
            let form = file.copy_of.map_or(file, |first| &self.files[first]).form_name();
            FileSummary { name: file.name.clone(), lines: file.text.line_count(), facts, form }
        };
        let summary = |(part, &broken): (&Part, &bool)| PartSummary {
            name: part.name.clone(),
            facts: part.facts.len() as u32,
            broken,
        };
        let findings = self.findings.as_ref();
        Report {
            files: self.files.iter().zip(facts).map(file).collect(),
            servers: self.part().servers.clone(),
            parts: findings
                .iter()
                .flat_map(|findings| findings.parts.iter().zip(&findings.broken))
                .map(summary)
                .collect(),
            part: self.chosen as u32,
            clocks: self.part().clocks.clone(),
            remarks: findings.map(|findings| findings.remarks.clone()).unwrap_or_default(),
            verdicts: findings.map(|findings| findings.verdicts.clone()).unwrap_or_default(),
            story: self.part().story(),
        }
    }

    /// Returns up to `count` lines of a file, beginning with the line `from`. Lines count from 1.
    pub fn lines(&self, file: usize, from: u32, count: u32) -> Vec<&str> {
        let Some(File { text, .. }) = self.files.get(file) else { return Vec::new() };
        (from.max(1)..=text.line_count()).take(count as usize).map(|number| text.line(number)).collect()
    }

    /// Returns the different sentences of the logs: first those with a guess or a word of Raft, and of these the rare ones.
    /// Their order does not depend on the lesson.
    pub fn sentences(&self) -> &[Sentence] {
        if self.findings.is_none() {
            return &[];
        }
        self.sentences.get_or_init(|| {
            let sentences = self.tally.sentences().into_iter().map(|(found, pieces)| {
                let sentence = Sentence {
                    count: found.count,
                    place: found.place,
                    meaning: None,
                    guess: guess(&pieces),
                    pieces,
                };
                let guessed = sentence.guess.meaning.as_deref().and_then(Meaning::named);
                let promise = promise(&found.text);
                let rank = guessed
                    .filter(|meaning| promise > 0 || *meaning <= Meaning::Probes)
                    .map_or(usize::MAX, |meaning| meaning as usize);
                ((rank, Reverse(promise), guessed.is_none(), found.count, found.place), sentence)
            });
            let mut sentences: Vec<_> = sentences.collect();
            sentences.sort_by_key(|(key, _)| *key);
            sentences
                .into_iter()
                .take(MOST_SENTENCES)
                .map(|(_, sentence)| Sentence { meaning: self.meaning_at(sentence.place), ..sentence })
                .collect()
        })
    }

    /// Returns the line of a lesson that gives a sentence a meaning. `fields` names what each of its slots is.
    ///
    /// # Errors
    /// If there is no such sentence, meaning or field, or if the fields do not fit the meaning.
    pub fn lesson_line(
        &self,
        sentence: usize,
        meaning: &str,
        fields: &[Option<String>],
    ) -> Result<String, String> {
        let pieces = &self
            .sentences()
            .get(sentence)
            .ok_or_else(|| format!("There is no sentence {sentence}."))?
            .pieces;
        let meaning = Meaning::named(meaning)
            .ok_or_else(|| format!("`{meaning}` is no meaning: there are {}.", Meaning::names()))?;
        let field = |name: &String| {
            Field::named(name).ok_or_else(|| {
                format!("`{name}` is nothing that can be marked: there are {}.", Field::names())
            })
        };
        let fields =
            fields.iter().map(|name| name.as_ref().map(field).transpose()).collect::<Result<Vec<_>, _>>()?;
        let line = lesson_line(pieces, meaning, &fields);
        Rule::parse(&line, &[])
            .and_then(|rule| rule.check(&[]))
            .map_err(|why| format!("This cannot be taught: {why}."))?;
        Ok(line)
    }

    fn meaning_at(&self, place: Place) -> Option<String> {
        let file = &self.files[place.file as usize];
        let (line, mut words) = (Line::of(file.text.line(place.line)), Words::default());
        words.read(&line.text);
        let (source, rule, _) = self.lessons.find(&line.text, &words, &mut None)?;
        let is_known = source.is_none() || (file.accepts(source) && rule.meaning != Meaning::Ignore);
        is_known.then(|| rule.meaning.name().into())
    }

    fn conclude(&mut self) {
        self.files.iter_mut().for_each(File::choose_form);
        let mut remarks: Vec<String> = self.files.iter().flat_map(|file| self.remarks_on(file)).collect();
        remarks.extend(self.remarks_on_lesson());
        let parts = parts(&self.files, &mut self.names, &mut remarks);
        let inferred = parts.iter().flat_map(|part| &part.facts).filter(|fact| fact.inferred).count();
        if inferred > 0 {
            remarks.push(format!(
                "The term of {} is taken from an earlier line of the same server. \
                Nothing is called broken by such a term.",
                count(inferred, "line")
            ));
        }
        if parts.iter().any(|part| part.follows_a_test) {
            remarks.push(
                "A file has several tests. Servers of one may still write during the next, \
                so only the first can be called broken."
                    .into(),
            );
        }
        if self.tally.dropped > 0 && parts.is_empty() {
            remarks.push(format!(
                "The logs have very many different sentences. Those of {} are not offered for teaching.",
                count(self.tally.dropped, "line")
            ));
        }
        let (verdicts, broken) = judge(&parts);
        self.chosen = broken.iter().position(|&broken| broken).unwrap_or(0);
        self.findings = Some(Findings { parts, broken, verdicts, remarks });
    }

    /// Returns a remark for each line of the user's lesson that had no effect. A typo in it could hide a broken property.
    fn remarks_on_lesson(&self) -> impl Iterator<Item = String> {
        let unused = self.lessons.taught.lines().filter_map(|rule| {
            let best = self.files.iter().filter_map(|file| file.reading.matches.get(&rule.line)).max();
            let problem = match best {
                Some(Match::Used) => return None,
                Some(Match::Shadowed) => {
                    "fits only lines of the logs that an earlier line of the pattern takes"
                }
                None => "fits no line of the logs",
            };
            Some(format!(
                "Line {} of the log pattern {problem}, so its `{}` is never used.",
                rule.line,
                rule.meaning.name()
            ))
        });
        unused.filter(|_| !self.files.is_empty())
    }

    fn remarks_on(&self, file: &File) -> Vec<String> {
        if let Some(first) = file.copy_of {
            return vec![format!(
                "{} has the same text as {}, and is read once.",
                file.name, self.files[first].name
            )];
        }
        let others = file
            .counts()
            .into_iter()
            .enumerate()
            .filter(|&(form, lines)| lines > 0 && Some(form) != file.form);
        let left_out = others.map(|(form, lines)| {
            format!(
                "Left out of {}: {} in another form, {}.",
                file.name,
                count(lines as usize, "line"),
                FORMS[form].name
            )
        });
        let is_silent = file.sayings().next().is_none()
            && self.files.iter().any(|file| file.form.is_some() || file.sayings().next().is_some());
        let denied = file.denied().next().map(|first| {
            format!(
                "Left out of {}: {} of a vote, a candidacy or a win with a denial such as `not`, `false` or `pre`, first line {first}. \
                If it denies nothing, teach the line with that word.",
                file.name,
                count(file.denied().count(), "line")
            )
        });
        let decoded = file.decoder_note.as_ref().map(|note| format!("{}: {note}", file.name));
        decoded
            .into_iter()
            .chain(left_out)
            .chain(denied)
            .chain(is_silent.then(|| format!("No line of {} was understood.", file.name)))
            .collect()
    }
}
