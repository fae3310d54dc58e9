//! Reads one file line by line, and collects what its lines say. Servers, groups and times are still as the
//! lines write them.

use super::context::Context;
use super::errors::Errors;
use super::example::Marks;
use super::fields::HostSource;
use super::line::Line;
use super::matched_line::MatchedLine;
use super::meaning::{Field, Meaning};
use super::names::Names;
use super::packed::PackedFacts;
use super::patterns::{Dialect, FORMATS, Pattern, Patterns};
use super::raw_fact::{NameFact, RawFact, Source};
use super::sections::{MIN_STEP_BACK, Section};
use super::stamp::{Calendar, DAY, SECOND, Stamp};
use super::startup::Startups;
use super::text::checksum;
use super::tokens::Tokens;
use super::voters::Configuration;
use crate::model::fact::{Fact, Kind, Location};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// A pattern that fits a message, with its marks.
type PatternMatch<'a> = (Source, &'a Pattern, Marks);

pub(crate) struct AllPatterns {
    pub(crate) user: Patterns,
    pub(crate) formats: &'static [Patterns; FORMATS.len()],
}

/// A range of lines in which servers keep their state: one test.
#[derive(Default)]
pub(crate) struct Run {
    pub(crate) name: String,
    pub(crate) follows_a_test: bool,
    /// True if `go test` has said that a test goes on beside others.
    pub(crate) is_parallel: bool,
    pub(crate) configurations: Vec<Configuration>,
    has_facts: bool,
}

/// How a line of the user's pattern file fits a file.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Match {
    /// An earlier pattern took every line that it fits.
    Shadowed,
    Used,
}

/// What has been read of one file.
#[derive(Default)]
pub(crate) struct Reading {
    pub(crate) lines: u32,
    pub(crate) raw_facts: PackedFacts,
    /// Each fact about a name, with the time of its first line.
    pub(crate) name_facts: BTreeMap<NameFact, i64>,
    /// Where the export has the lines' hosts.
    pub(crate) host_source: Option<HostSource>,
    /// The numbers of the lines that fit an example, and were left out for a negation.
    pub(crate) negated: Vec<(Source, u32)>,
    /// The lines of the user's pattern file that fit some line of the file, by their numbers.
    pub(crate) matches: BTreeMap<u32, Match>,
    pub(crate) errors: Errors,
    pub(crate) startups: Startups,
    /// The time of each host's latest line.
    pub(crate) ends: BTreeMap<String, i64>,
    /// The sections of the file before the last, each of which ends where the time steps back.
    pub(crate) sections: Vec<Section>,
    /// The runs before `run`.
    pub(crate) runs: Vec<Run>,
    pub(crate) run: Run,
    /// The calendar of the facts' times. `None` if they have none.
    pub(crate) calendar: Option<Calendar>,
    /// How far the time zone of the first fact is ahead of UTC, in microseconds.
    pub(crate) utc_offset: i64,
    /// True if a line begins or ends a test.
    pub(crate) has_tests: bool,
    /// The last stamp, with the days added that have passed at midnights.
    stamp: Option<Stamp>,
    passed: i64,
    /// True if the last fact is a shutdown without a stamp, as Vault prints it. The line before it can be
    /// hours old, so it takes the next stamp.
    awaits_stamp: bool,
    /// Whether lines about roles have fractions of a second. `None` without such lines.
    pub(crate) has_subsecond_roles: Option<bool>,
    context: Context,
}

impl Default for AllPatterns {
    fn default() -> AllPatterns {
        static BUILT_IN: LazyLock<[Patterns; FORMATS.len()]> =
            LazyLock::new(|| FORMATS.each_ref().map(Patterns::built_in));
        AllPatterns { user: Patterns::default(), formats: &BUILT_IN }
    }
}

impl AllPatterns {
    fn all(&self) -> impl Iterator<Item = (Source, &Patterns)> {
        [(None, &self.user)]
            .into_iter()
            .chain(self.formats.iter().enumerate().map(|(index, format)| (Some(index), format)))
    }

    /// Returns the first pattern that fits a message, with all marks. Sets `negated` to the first before it
    /// that would fit but for a negation.
    pub(crate) fn find<'a>(
        &'a self,
        text: &str,
        tokens: &Tokens,
        negated: &mut Option<PatternMatch<'a>>,
    ) -> Option<PatternMatch<'a>> {
        self.all().find_map(|(source, patterns)| {
            let complete = |pattern, mut marks| {
                self.user.complete(&mut marks, text, tokens);
                if source.is_some() {
                    patterns.complete(&mut marks, text, tokens);
                }
                (source, pattern, marks)
            };
            let (pattern, marks) = patterns.find(text, tokens, |pattern, marks| {
                negated.get_or_insert_with(|| complete(pattern, marks));
            })?;
            Some(complete(pattern, marks))
        })
    }
}

impl Reading {
    pub(crate) fn read(
        &mut self,
        place: Location,
        raw: &str,
        line: &Line,
        tokens: &Tokens,
        patterns: &AllPatterns,
        names: &mut Names,
    ) {
        line.stamp.into_iter().for_each(|stamp| self.tick(stamp, place.line));
        self.extend_log_of(&line.host);
        let joined = self.context.joined(line, &patterns.user);
        let (line, tokens) = joined.as_ref().map_or((line, tokens), |(line, tokens)| (line, tokens));
        self.read_names(line, tokens, patterns, names);
        self.run.configurations.extend(Configuration::of(line, self.time(), names));
        let mut negated = None;
        let mut found = patterns.find(&line.text, tokens, &mut negated);
        if let Some(intact) = line.intact {
            found.take_if(|(.., marks)| !marks.keep_intact(intact));
            negated.take_if(|(.., marks)| !marks.keep_intact(intact));
        }
        let chosen =
            found.as_ref().filter(|(source, ..)| source.is_none()).map(|(_, pattern, _)| pattern.line);
        self.record_matches(&line.text, tokens, &patterns.user, chosen);
        if chosen.is_none() {
            self.startups.read(place, raw, line, tokens, self.time());
        }
        if let Some(pattern_match) = negated.filter(|_| !found.as_ref().is_some_and(explains_a_negation)) {
            self.read_negated(place, line, pattern_match, names);
        }
        let Some((source, pattern, marks)) = found else {
            self.errors.add(place, line, self.stamp);
            return self.read_tester(&line.text);
        };
        if pattern.meaning == Meaning::Test {
            self.has_tests = true;
            return self.begin(&line.text);
        }
        if self.context.is_repetition(Dialect::of(source), line) {
            return;
        }
        let matched = MatchedLine { text: &line.text, marks };
        let Some(fact) = matched.fact(pattern, names) else { return };
        self.keep(Fact { place, is_cut: line.intact.is_some(), ..fact }, source, line, &matched, names);
    }

    /// Records which lines of the user's pattern file fit a message. `chosen` is the number of the line that
    /// gives the message its meaning.
    fn record_matches(&mut self, text: &str, tokens: &Tokens, patterns: &Patterns, chosen: Option<u32>) {
        for pattern in patterns.lines() {
            if self.matches.get(&pattern.line) != Some(&Match::Used)
                && pattern.example.find(text, tokens, 0).is_some()
            {
                let competes = !matches!(pattern.meaning, Meaning::Names | Meaning::Also);
                let is_shadowed = competes && chosen.is_some_and(|chosen| chosen < pattern.line);
                self.matches.insert(pattern.line, if is_shadowed { Match::Shadowed } else { Match::Used });
            }
        }
    }

    /// Counts a line that is left out for a negation. A win is kept as a fact that tells nothing, since the
    /// negation may be about something else.
    fn read_negated(
        &mut self,
        place: Location,
        line: &Line,
        (source, pattern, marks): PatternMatch,
        names: &mut Names,
    ) {
        self.negated.push((source, place.line));
        let matched = MatchedLine { text: &line.text, marks };
        if let (Meaning::Leads, message_term @ Some(_)) = (pattern.meaning, matched.number(Field::Term)) {
            self.keep(
                Fact { place, is_negated: true, message_term: message_term.into(), ..Fact::default() },
                source,
                line,
                &matched,
                names,
            );
        }
    }

    fn keep(&mut self, fact: Fact, source: Source, line: &Line, matched: &MatchedLine, names: &mut Names) {
        if self.calendar.is_none() {
            self.calendar = self.stamp.map(|stamp| stamp.calendar);
            self.utc_offset = self.stamp.map_or(0, |stamp| stamp.utc_offset);
            if let Some(first) = self.stamp {
                self.raw_facts.set_times(first.time);
            }
        }
        self.run.has_facts = true;
        self.errors.follow(&line.host, fact.kind);
        self.startups.follow(line, &fact, self.time());
        self.awaits_stamp = fact.kind == Kind::Stops && line.stamp.is_none();
        self.has_subsecond_roles =
            self.has_subsecond_roles.max(fact.role.and(line.stamp).map(|stamp| stamp.has_fraction));
        self.host_source = self.host_source.or((!line.host.is_empty()).then_some(line.host_source));
        self.raw_facts.push(RawFact {
            fact,
            who: matched.who(names),
            host: (!line.host.is_empty()).then(|| names.of(&line.host)),
            group: Dialect::of(source)
                .group(&line.text, matched.marks.place(Field::Group))
                .map(|group| names.of(&group)),
            time: self.time(),
            run: self.runs.len() as u32,
            source,
            fingerprint: checksum(&line.text),
        });
    }

    fn extend_log_of(&mut self, host: &str) {
        let time = self.time();
        match self.ends.get_mut(host) {
            // Before the first fact, stamps can be of another calendar.
            Some(end) if self.calendar.is_some() => *end = time.max(*end),
            _ => drop(self.ends.insert(host.into(), time)),
        }
    }

    pub(crate) fn time(&self) -> i64 {
        self.stamp.map_or(0, |stamp| stamp.time)
    }

    /// Moves the file's clock to a line's stamp. Stamps of another calendar than the facts' are by another
    /// part of the program.
    fn tick(&mut self, mut stamp: Stamp, line: u32) {
        if self.calendar.is_some_and(|calendar| calendar != stamp.calendar) {
            return;
        }
        let period = match stamp.calendar {
            Calendar::Day => DAY,
            Calendar::Year => 366 * DAY,
            _ => 0,
        };
        let back = self
            .stamp
            .filter(|last| last.calendar == stamp.calendar)
            .map_or(0, |last| last.time - stamp.time - self.passed);
        if back > period / 2 {
            self.passed += period;
        } else if -back > period - period / 24 && self.passed > 0 {
            // A line from just before midnight was written just after it.
            self.passed -= period;
        }
        if stamp.calendar == Calendar::Elapsed && back > SECOND / 2 && self.run.has_facts {
            // The program was started again, so no server of its earlier run is left.
            self.runs.push(std::mem::take(&mut self.run));
        }
        stamp.time += if period > 0 { self.passed } else { 0 };
        // etcd 3.4 writes whole seconds for Raft, between other lines that have microseconds.
        if !stamp.has_fraction && (0..SECOND).contains(&back) {
            stamp.time += back;
        }
        let steps_back = self.calendar.is_some() && self.time() - stamp.time > MIN_STEP_BACK;
        if steps_back {
            self.sections.push(Section { next_line: line, end: self.time() });
        }
        self.stamp = Some(stamp);
        // After a step back, the stamp may be from the log of another server.
        if std::mem::take(&mut self.awaits_stamp) && !steps_back {
            self.raw_facts.set_last_time(stamp.time);
        }
    }

    /// Notices the lines with which `go test` and the course's tester begin and end a test.
    fn read_tester(&mut self, text: &str) {
        let begins = ["Test (", "Test: ", "=== RUN"].iter().any(|start| text.starts_with(start));
        let ends = ["... Passed", "--- PASS", "--- FAIL"].iter().any(|start| text.starts_with(start));
        self.has_tests |= begins || ends;
        self.run.is_parallel |= text.starts_with("=== CONT");
        if begins {
            self.begin(text.trim_start_matches("=== RUN"));
        } else if ends {
            let name =
                if self.run.name.is_empty() { "a test" } else { self.run.name.trim_start_matches("after ") };
            self.begin(&format!("after {name}"));
            self.run.follows_a_test = true;
        } else if matches!(text, "PASS" | "FAIL") && self.has_tests {
            self.begin("");
            self.run.follows_a_test = false;
        }
    }

    fn begin(&mut self, name: &str) {
        if self.run.has_facts {
            self.runs.push(std::mem::take(&mut self.run));
            self.run.follows_a_test = true;
        }
        self.run.name = name.trim_matches([' ', '.']).chars().take(80).collect();
    }

    fn read_names(&mut self, line: &Line, tokens: &Tokens, patterns: &AllPatterns, names: &mut Names) {
        for (source, set) in patterns.all() {
            for pattern in set.name_patterns.iter().map(|&index| &set.patterns[index]) {
                // One line can list all members.
                let mut from = 0;
                while let Some((mut marks, end)) = pattern.example.find(&line.text, tokens, from)
                    && line.intact.is_none_or(|intact| marks.keep_intact(intact))
                    && Dialect::of(source).can_name(&line.text)
                {
                    let matched = MatchedLine { text: &line.text, marks };
                    let (who, host) =
                        (matched.who(names), (!line.host.is_empty()).then(|| names.of(&line.host)));
                    // If the marked `who` is no server, such as `-1`, the names are ignored: they would be
                    // given to the writer.
                    let fields = [Field::Name, Field::Alias, Field::Cluster]
                        .into_iter()
                        .filter(|_| who.is_some() || matched.value(Field::Who).is_none());
                    let values = fields.filter_map(|field| Some((field, names.of(matched.value(field)?))));
                    let time = self.time();
                    for (field, value) in values {
                        self.name_facts
                            .entry(NameFact { source, pattern: pattern.line, who, host, field, value })
                            .or_insert(time);
                    }
                    from = end;
                }
            }
        }
    }
}

/// Returns true if the pattern says what a line with a negation means. One that only tells a state does not,
/// nor does a format that passes over it.
fn explains_a_negation((source, pattern, _): &PatternMatch) -> bool {
    pattern.meaning != Meaning::Is && (pattern.meaning != Meaning::Ignore || source.is_none())
}
