//! The user's files, and the queries on them.

use crate::model::disorder::Disorders;
use crate::model::fact::{Kind, Location, Part};
use crate::model::prose::count;
use crate::model::report::{
    Alert, Basis, FileSummary, Identity, Incident, PartSummary, Report, Sentence, Statement, Verdict,
};
use crate::ordering::parts::{Sorted, parts};
use crate::reading::export::Layout;
use crate::reading::fields::Values;
use crate::reading::file::File;
use crate::reading::guess::guess;
use crate::reading::line::Line;
use crate::reading::meaning::{Field, Meaning};
use crate::reading::names::Names;
use crate::reading::patterns::{FORMATS, Pattern, Patterns};
use crate::reading::programs::Programs;
use crate::reading::reader::{AllPatterns, Match};
use crate::reading::sentences::{SentenceCounts, pattern_line};
use crate::reading::slots::relevance;
use crate::reading::text::Text;
use crate::reading::tokens::Tokens;
use crate::reporting::alerts::alerts;
use crate::reporting::check::check_parts;
use crate::reporting::errors::{ErrorList, failed_starts};
use crate::reporting::incident::incident;
use std::cell::OnceCell;
use std::cmp::Reverse;

const MAX_SENTENCES: usize = 300;

/// The logs of some servers. Add the files, call [`Logs::advance`] until all is read, and ask.
#[derive(Default)]
pub struct Logs {
    files: Vec<File>,
    patterns: AllPatterns,
    names: Names,
    sentence_counts: SentenceCounts,
    programs: Programs,
    labels: Values,
    /// What the files tell, once all are read.
    findings: Option<Findings>,
    sentences: OnceCell<Vec<Sentence>>,
    chosen: usize,
    /// The part that is shown while there is none.
    empty: Part,
}

struct Findings {
    parts: Vec<Part>,
    identities: Vec<Identity>,
    alerts: Vec<Alert>,
    errors: ErrorList,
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
        self.add_owned(name, bytes.to_vec())
    }

    /// Adds a file without copying it.
    ///
    /// # Errors
    /// As [`Logs::add`].
    pub fn add_owned(&mut self, name: &str, bytes: Vec<u8>) -> Result<(), String> {
        let (mut text, decoder_note) = Text::decode(bytes).map_err(|why| format!("{name} is {why}."))?;
        let layout = Layout::of(&mut text, &mut self.labels);
        let copy_of = self.files.iter().position(|file| file.text == text && text.line_count() > 0);
        if self.findings.is_some() || self.files.iter().any(|file| file.reading.lines > 0) {
            self.programs = Programs::default();
            self.rewind();
        }
        let mut file = File { name: name.into(), text, decoder_note, copy_of, layout, ..File::default() };
        file.rewind();
        self.files.push(file);
        self.files.iter_mut().for_each(|file| file.layout.varying = self.labels.varying);
        Ok(())
    }

    /// Replaces the user's patterns, whose language `docs/addons/logs.md` describes. Reading begins anew.
    ///
    /// # Errors
    /// If a pattern is invalid. Nothing changes then.
    pub fn set_patterns(&mut self, patterns: &str) -> Result<(), String> {
        self.patterns.user = Patterns::of_user(patterns)?;
        self.programs = Programs::default();
        self.rewind();
        Ok(())
    }

    fn rewind(&mut self) {
        self.files.iter_mut().for_each(File::rewind);
        (self.names, self.sentence_counts, self.findings, self.sentences) = Default::default();
    }

    /// Reads about this many more bytes, and at least one line. After the last line it checks the properties.
    /// Returns true if there is more to do.
    pub fn advance(&mut self, bytes: usize) -> bool {
        let (mut line, mut tokens, mut left) = (Line::default(), Tokens::default(), bytes.max(1));
        // Servers and groups are numbered as they are met, which must not depend on the order of the files.
        let mut by_name: Vec<(&mut File, u32)> = self.files.iter_mut().zip(0..).collect();
        by_name.sort_by(|(one, _), (other, _)| one.name.cmp(&other.name));
        for (file, index) in by_name {
            while !file.is_read() {
                if left == 0 {
                    return true;
                }
                let record = file.layout.next(file.reading.lines);
                file.reading.lines += 1;
                let place = Location {
                    file: index,
                    line: file.read_record(record, &mut line, &mut tokens, &self.patterns.user),
                };
                let raw = file.layout.raw(&file.text, record);
                left = left.saturating_sub(raw.len() + 1);
                self.programs.name_writer(&mut line);
                file.reading.read(place, raw, &line, &tokens, &self.patterns, &mut self.names);
                self.sentence_counts.add(place, &line.text[..line.intact.unwrap_or(line.text.len())]);
                let found = file.reading.raw_facts.last.as_ref().filter(|found| found.fact.place == place);
                if line.intact.is_some() {
                    let is_last = record + 1 == file.layout.record_count;
                    file.damage.add(place.line, raw, &line, found.map(|found| found.fact), is_last);
                }
                let election = found.filter(|found| found.fact.role.is_some());
                if election.is_some_and(|found| self.programs.add(&line, found.source)) {
                    self.rewind();
                    return self.advance(left);
                }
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
        (files().map(|file| file.bytes_read()).sum(), files().map(|file| file.text.all().len()).sum())
    }

    /// Returns the groups or tests. There are none until all is read.
    pub fn parts(&self) -> &[Part] {
        self.findings.as_ref().map_or(&[], |findings| &findings.parts)
    }

    /// Returns the chosen part, or an empty one. At first it is the first part in which a property is
    /// violated, or else the first part.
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
            let format = file.copy_of.map_or(file, |first| &self.files[first]).format_name();
            FileSummary { name: file.name.clone(), lines: file.text.line_count(), facts, format }
        };
        let summary = |(part, &broken): (&Part, &bool)| PartSummary {
            name: part.name.clone(),
            facts: part.facts.len() as u32,
            broken,
            servers: part.writer_names(),
        };
        let findings = self.findings.as_ref();
        Report {
            alerts: findings.map(|findings| findings.alerts.clone()).unwrap_or_default(),
            incident: findings.map(|findings| self.incident(findings)).unwrap_or_default(),
            identities: findings.map(|findings| findings.identities.clone()).unwrap_or_default(),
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

    /// A pattern for `leads` with a typo makes a healthy cluster look leaderless, so that is said first.
    fn incident(&self, findings: &Findings) -> Incident {
        let mut incident = incident(self.part(), &findings.parts, &findings.errors);
        if self.part().facts.is_empty() && !findings.alerts.is_empty() {
            let sentence = "No Raft activity was found in these logs.".into();
            incident.summary.push(Statement { sentence, basis: Basis::Inferred, places: Vec::new() });
            return incident;
        }
        if let Some((pattern, problem)) =
            self.unused_patterns().find(|(pattern, _)| pattern.meaning == Meaning::Leads)
        {
            let has_wins =
                findings.parts.iter().flat_map(|part| &part.facts).any(|fact| fact.kind == Kind::Leads);
            // The page keeps the user's patterns, also for the logs of another program.
            if self.files.iter().any(|file| file.has_user_facts)
                || (!has_wins && !self.part().is_verified_format)
            {
                let sentence = format!(
                    "Your pattern for `leads` in line {} {problem}. Leaders may be missing below, and outages may not be real.",
                    pattern.line
                );
                incident.summary.insert(0, Statement { sentence, basis: Basis::Logged, places: Vec::new() });
                incident.headline = Some("A pattern for “leads” is never used.".into());
            }
        }
        incident
    }

    /// Returns up to `count` lines of a file, beginning with the line `from`. Lines count from 1.
    pub fn lines(&self, file: usize, from: u32, count: u32) -> Vec<&str> {
        let Some(File { text, .. }) = self.files.get(file) else { return Vec::new() };
        (from.max(1)..=text.line_count()).take(count as usize).map(|number| text.line(number)).collect()
    }

    /// Returns the different sentences of the logs: first those with a guess or a word of Raft, and of these
    /// the rare ones. Their order does not depend on the patterns.
    pub fn sentences(&self) -> &[Sentence] {
        if self.findings.is_none() {
            return &[];
        }
        self.sentences.get_or_init(|| {
            let sentences = self.sentence_counts.sentences().into_iter().map(|(found, pieces)| {
                let sentence = Sentence {
                    count: found.count,
                    place: found.place,
                    meaning: None,
                    guess: guess(&pieces),
                    pieces,
                };
                let guessed = sentence.guess.meaning.as_deref().and_then(Meaning::named);
                let relevance = relevance(&found.text);
                let rank = guessed
                    .filter(|meaning| relevance > 0 || *meaning <= Meaning::Probes)
                    .map_or(usize::MAX, |meaning| meaning as usize);
                let is_weak = rank == usize::MAX || sentence.guess.doubt.is_some();
                ((is_weak, rank, Reverse(relevance), guessed.is_none(), found.count, found.place), sentence)
            });
            let mut sentences: Vec<_> = sentences.collect();
            sentences.sort_by_key(|(key, _)| *key);
            sentences
                .into_iter()
                .take(MAX_SENTENCES)
                .map(|(_, sentence)| Sentence { meaning: self.meaning_at(sentence.place), ..sentence })
                .collect()
        })
    }

    /// Returns the pattern that gives a sentence a meaning. `fields` names what each of its slots is.
    ///
    /// # Errors
    /// If there is no such sentence, meaning or field, or if the fields do not fit the meaning.
    pub fn pattern_line(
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
            .ok_or_else(|| format!("`{meaning}` is not a meaning: use one of {}.", Meaning::names()))?;
        let field = |name: &String| {
            Field::named(name)
                .ok_or_else(|| format!("`{name}` is not a field: use one of {}.", Field::names()))
        };
        let fields =
            fields.iter().map(|name| name.as_ref().map(field).transpose()).collect::<Result<Vec<_>, _>>()?;
        let line = pattern_line(pieces, meaning, &fields);
        Pattern::parse(&line, &[])
            .and_then(|pattern| pattern.check(&[]))
            .map_err(|why| format!("This is not a valid pattern: {why}."))?;
        Ok(line)
    }

    fn meaning_at(&self, place: Location) -> Option<String> {
        let file = &self.files[place.file as usize];
        let (mut line, mut tokens) = (Line::default(), Tokens::default());
        file.read_record(
            file.layout.record_at(&file.text, place.line),
            &mut line,
            &mut tokens,
            &self.patterns.user,
        );
        let (source, pattern, _) = self.patterns.find(&line.text, &tokens, &mut None)?;
        let is_known = source.is_none() || (file.accepts(source) && pattern.meaning != Meaning::Ignore);
        is_known.then(|| pattern.meaning.name().into())
    }

    fn conclude(&mut self) {
        let clusters = self.programs.clusters(&mut self.names);
        self.files.iter_mut().for_each(|file| file.choose_format(&clusters));
        let mut remarks: Vec<String> = self.files.iter().flat_map(|file| self.remarks_on(file)).collect();
        remarks.extend(self.unused_patterns().map(|(Pattern { line, meaning, .. }, problem)| {
            format!("Line {line} of the log patterns {problem}, so its `{}` is never used.", meaning.name())
        }));
        let sorted = parts(&self.files, &mut self.names, &mut remarks);
        let mut alerts = alerts(&sorted, &self.files, &self.names);
        let errors = ErrorList::of(&self.files, &sorted.servers, &mut self.names);
        let Sorted { parts, identities, guessed, .. } = sorted;
        // The checks reuse this memory. If a file is added later, all are read again.
        self.files.iter_mut().for_each(|file| file.reading.raw_facts = Default::default());
        remarks.extend(Disorders::remarks(parts.iter().rev().map(|part| &part.disorders), |file| {
            &self.files[file as usize].name
        }));
        remarks.extend(Programs::remark(&clusters, &self.names));
        let inferred = parts.iter().flat_map(|part| &part.facts).filter(|fact| fact.inferred).count();
        if inferred > 0 {
            remarks.push(format!(
                "The term of {} is taken from an earlier line of the same server. \
                Such a term is never evidence of a violation.",
                count(inferred, "line")
            ));
        }
        let false_leaders = parts.iter().map(|part| part.false_leaders).sum();
        if false_leaders > 0 {
            remarks.push(format!(
                "The leader that is named in {} is ignored: its own log shows that it did not lead that term, or it had only sent a reply.",
                count(false_leaders, "line")
            ));
        }
        if parts.iter().any(|part| part.follows_a_test) {
            remarks.push(
                "A file has several tests. Servers of one may still write during the next, \
                so a violation is certain only in the first."
                    .into(),
            );
        }
        if self.sentence_counts.dropped > 0 && parts.is_empty() {
            remarks.push(format!(
                "The logs have very many different sentences. Those of {} are not offered as patterns.",
                count(self.sentence_counts.dropped, "line")
            ));
        }
        let (verdicts, broken) = check_parts(&parts, guessed.as_deref(), &alerts);
        // Of separate clusters, the largest is most likely the one that was meant.
        let largest = (0..parts.len())
            .filter(|_| !alerts.is_empty())
            .min_by_key(|&part| Reverse(parts[part].servers.len()));
        self.chosen = broken.iter().position(|&broken| broken).or(largest).unwrap_or(0);
        // A failed start casts no doubt on the verdicts, so it is added after the checks.
        alerts.extend(failed_starts(&self.files));
        self.findings = Some(Findings { parts, identities, alerts, errors, broken, verdicts, remarks });
    }

    /// Returns each line of the user's pattern file that had no effect, with the reason. A typo in it could
    /// hide a violation.
    fn unused_patterns(&self) -> impl Iterator<Item = (&Pattern, &'static str)> {
        let unused = self.patterns.user.lines().filter_map(|pattern| {
            let best = self.files.iter().filter_map(|file| file.reading.matches.get(&pattern.line)).max();
            let problem = match best {
                Some(Match::Used) => return None,
                Some(Match::Shadowed) => "matches only lines of the logs that an earlier pattern matches too",
                None => "matches no line of the logs",
            };
            Some((pattern, problem))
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
            .counts
            .into_iter()
            .enumerate()
            .filter(|&(format, lines)| lines > 0 && !file.accepts(Some(format)));
        let left_out = others.map(|(format, lines)| {
            format!(
                "Left out of {}: {} in another log format, {}.",
                file.name,
                count(lines as usize, "line"),
                FORMATS[format].name
            )
        });
        let is_silent = file.raw_facts().next().is_none()
            && file.failed_program().is_none()
            && self
                .files
                .iter()
                .any(|file| file.format_name().is_some() || file.raw_facts().next().is_some());
        let negated = file.negated().next().map(|first| {
            format!(
                "Left out of {}: {} of a vote, a candidacy or a win with a denial such as `not`, `false` or `pre`, first line {first}. \
                If the word denies nothing, add a pattern that contains it.",
                file.name,
                count(file.negated().count(), "line")
            )
        });
        let decoded = file.decoder_note.as_ref().map(|note| format!("{}: {note}", file.name));
        decoded
            .into_iter()
            .chain(file.layout.notes.iter().map(|note| format!("{} {note}", file.name)))
            .chain(file.damage.remark(&file.name))
            .chain(left_out)
            .chain(negated)
            .chain(is_silent.then(|| format!("No line of {} was understood.", file.name)))
            .collect()
    }
}
