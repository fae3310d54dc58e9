//! What each file or container shows about the servers that write into it. It takes one pass over the facts.

use super::Sink;
use crate::model::fact::{Detail, Kind, Location, Role};
use crate::reading::file::File;
use crate::reading::meaning::Field;
use crate::reading::names::{Name, Names};
use crate::reading::patterns::FORMATS;
use crate::reading::raw_fact::{NameFact, RawFact};
use crate::reading::stamp::SECOND;
use crate::reading::startup::EARLIEST_DATE;
use std::collections::{BTreeMap, BTreeSet};

/// If the writer's name changes more often, the lines are those of several servers.
const MAX_NAME_SPANS: usize = 1000;

/// Time zones differ by multiples of this.
const ZONE_STEP: i64 = 900 * SECOND;

pub(super) type Summaries = BTreeMap<Sink, SinkSummary>;

#[derive(Default)]
pub(super) struct SinkSummary {
    /// The name of the container, or else of the file. Rotated files have the same.
    pub(super) label: Name,
    pub(super) has_host: bool,
    /// The names by which lines call their own writer.
    pub(super) own_names: BTreeSet<Name>,
    /// The servers that lines name besides their writer.
    pub(super) others: BTreeSet<Name>,
    /// The names of the leaders that were announced, and of those that were announced while the writer led.
    pub(super) announced: BTreeSet<Name>,
    pub(super) announced_as: BTreeSet<Name>,
    role: Option<Role>,
    /// The ids, and the names for people, that the writer states as its own.
    pub(super) ids: BTreeSet<Name>,
    pub(super) display_names: BTreeSet<Name>,
    /// Ids of another kind that it states together with its first, as NATS does with its name and a hash of
    /// it.
    pub(super) synonyms: BTreeSet<Name>,
    /// The pattern and the time of its first id.
    first_id: Option<(u32, i64)>,
    /// The pattern and the time of a line that names its cluster.
    pub(super) joined: Option<(u32, i64)>,
    /// The times of the first and the last fact, without warnings and shutdowns, which any program may write.
    pub(super) span: Option<(i64, i64)>,
    pub(super) first_place: Location,
    pub(super) name_spans: Vec<NameSpan>,
    /// The first win of each term, by run, group and term.
    pub(super) wins: BTreeMap<(u32, Option<Name>, u64), Win>,
    /// A term that is won twice under one name, or under none.
    pub(super) won_twice: Option<u64>,
    pub(super) is_verified_format: bool,
    /// The time of a start after which no line has named its writer yet.
    start: Option<i64>,
}

/// Consecutive lines that all call their writer by one name.
#[derive(Clone, Copy)]
pub(super) struct NameSpan {
    pub(super) who: Name,
    pub(super) from: i64,
    to: i64,
    has_start: bool,
}

pub(super) struct Win {
    pub(super) time: i64,
    who: Option<Name>,
    fingerprint: u32,
}

/// Summarises all sinks. `addresses` has the address of each id, since a server may call itself by either.
pub(super) fn summaries(files: &[File], addresses: &BTreeMap<Name, Name>, names: &mut Names) -> Summaries {
    let mut summaries = Summaries::new();
    for (index, (file, label)) in files.iter().zip(labels(files)).enumerate() {
        let (label, is_test) = (names.of(&label), file.is_test());
        let new = |host: Option<Name>| SinkSummary {
            label: host.unwrap_or(label),
            has_host: host.is_some(),
            is_verified_format: !is_test
                && file.format.is_some_and(|format| FORMATS[format].is_verified_format),
            ..SinkSummary::default()
        };
        for raw in file.raw_facts() {
            let who = raw.who.map(|who| addresses.get(&who).copied().unwrap_or(who));
            summaries.entry((index, raw.host)).or_insert_with(|| new(raw.host)).add(&raw, who);
        }
        for (name_fact, time) in file.name_facts() {
            summaries
                .entry((index, name_fact.host))
                .or_insert_with(|| new(name_fact.host))
                .add_name_fact(name_fact, time);
        }
    }
    join_successors(&mut summaries);
    summaries
}

/// Gives one label to sinks that state the same id one after the other. A restarted container often gets a
/// new name.
fn join_successors(summaries: &mut Summaries) {
    let mut by_time: Vec<&mut SinkSummary> = summaries.values_mut().collect();
    by_time.sort_by_key(|summary| summary.span);
    let (mut lasts, mut renamed) = (BTreeMap::new(), BTreeMap::new());
    for summary in &by_time {
        let (Some(id), Some((from, to))) = (only(&summary.ids), summary.span) else { continue };
        let (label, end) = lasts.entry(id).or_insert((summary.label, to));
        if *end < from {
            renamed.insert(summary.label, *label);
        }
        *end = to.max(*end);
    }
    for summary in by_time {
        summary.label = renamed.get(&summary.label).copied().unwrap_or(summary.label);
    }
}

impl SinkSummary {
    fn add(&mut self, raw: &RawFact, who: Option<Name>) {
        let (kind, time) = (raw.fact.kind, raw.time);
        self.own_names.extend(who);
        if raw.fact.detail == Some(Detail::Announced) {
            self.announced.extend(raw.fact.other);
            // Only the first is its own: a deposed leader can hear of its successor before it steps down.
            return self
                .announced_as
                .extend(raw.fact.other.filter(|_| self.role.take() == Some(Role::Leader)));
        }
        self.role = raw.fact.role.or(self.role);
        self.others.extend(raw.fact.other.filter(|_| !kind.is_diagnostic()));
        if kind.is_warning() || kind == Kind::Stops {
            return;
        }
        if self.span.is_none() {
            self.first_place = raw.fact.place;
        }
        self.span = Some(self.span.map_or((time, time), |(from, to)| (from.min(time), to.max(time))));
        if kind == Kind::Starts {
            self.start = Some(time);
        }
        if let Some(who) = who {
            self.add_name_span(who, time);
        }
        if let (Kind::Leads, Some(term), true) =
            (kind, raw.fact.term, self.is_verified_format || who.is_none())
        {
            let first = self.wins.entry((raw.run, raw.group, term)).or_insert(Win {
                time,
                who,
                fingerprint: raw.fingerprint,
            });
            // Some programs write two different lines for one win.
            let is_again = if first.fingerprint == raw.fingerprint {
                !is_same_instant(first.time, time)
            } else {
                (time - first.time).abs() > SECOND
            };
            self.won_twice = self.won_twice.or((first.who == who && is_again).then_some(term));
        }
    }

    fn add_name_fact(&mut self, name_fact: &NameFact, time: i64) {
        match (name_fact.field, name_fact.who) {
            (Field::Name, who) if who.is_none() || who == only(&self.own_names) => {
                self.display_names.extend([name_fact.value])
            }
            (Field::Cluster, _) => self.joined = Some((name_fact.pattern, time)),
            (Field::Alias, None) => {
                let (pattern, first) = *self.first_id.get_or_insert((name_fact.pattern, time));
                let is_synonym = self.synonyms.contains(&name_fact.value)
                    || (pattern != name_fact.pattern && (time - first).abs() <= SECOND);
                if is_synonym { &mut self.synonyms } else { &mut self.ids }.insert(name_fact.value);
            }
            _ => {}
        }
    }

    fn add_name_span(&mut self, who: Name, time: i64) {
        let (start, has_room) = (self.start.take(), self.name_spans.len() < MAX_NAME_SPANS);
        match self.name_spans.last_mut() {
            Some(name_span) if name_span.who == who => {
                // etcd says that it follows, and only then that it starts.
                name_span.has_start |= start.is_some() && time - name_span.from <= SECOND;
                name_span.to = time;
            }
            _ if has_room => {
                self.name_spans.push(NameSpan {
                    who,
                    from: start.unwrap_or(time),
                    to: time,
                    has_start: start.is_some(),
                });
            }
            _ => {}
        }
    }

    pub(super) fn overlaps(&self, other: &SinkSummary) -> bool {
        self.span.zip(other.span).is_some_and(|(mine, theirs)| mine.0 < theirs.1 && theirs.0 < mine.1)
    }
}

/// Returns the name spans of some sinks in order, if the writer's name changes, and only at starts. One
/// process wrote at a time then.
pub(super) fn successive_writers<'a>(
    summaries: impl Iterator<Item = &'a SinkSummary>,
) -> Option<Vec<NameSpan>> {
    let mut name_spans: Vec<NameSpan> = summaries.flat_map(|summary| &summary.name_spans).copied().collect();
    if name_spans.len() >= MAX_NAME_SPANS {
        return None;
    }
    name_spans.sort_by_key(|name_span| name_span.from);
    name_spans.dedup_by(|later, earlier| {
        if later.who == earlier.who {
            earlier.to = earlier.to.max(later.to);
        }
        later.who == earlier.who
    });
    let follows = |pair: &[NameSpan]| pair[1].has_start && pair[0].to < pair[1].from;
    (name_spans.len() > 1 && name_spans.windows(2).all(follows)).then_some(name_spans)
}

/// Returns true if two exports can give one line these two times: they may round it, and write it in
/// different time zones.
pub(super) fn is_same_instant(one: i64, other: i64) -> bool {
    let unit = [SECOND, 1000].into_iter().find(|unit| one % unit == 0 || other % unit == 0).unwrap_or(1);
    let distance = (one - other).rem_euclid(ZONE_STEP);
    distance.min(ZONE_STEP - distance) < unit
}

pub(super) fn only(names: &BTreeSet<Name>) -> Option<Name> {
    names.first().copied().filter(|_| names.len() == 1)
}

/// Returns for each file the name of a server that only the file names. Rotated files get the same, and files
/// of the same name do not.
pub(crate) fn labels(files: &[File]) -> Vec<String> {
    let shared = stems_of_several_servers(files);
    let names = files.iter().map(|file| file.name.as_str());
    let paths: Vec<&str> =
        names.map(|name| if shared.contains(stem(name)) { name } else { stem(name) }).collect();
    let base = |path: &'_ str| path.rsplit(['/', '\\']).next().unwrap_or_default().to_owned();
    let label = |(index, path): (usize, &&str)| {
        let same_names = files[..index].iter().filter(|file| file.name == files[index].name).count();
        let needs_folder = paths.iter().any(|other| other != path && base(other) == base(path));
        let label = if needs_folder { path.to_string() } else { base(path) };
        if same_names > 0 { format!("{label} ({})", same_names + 1) } else { label }
    };
    paths.iter().enumerate().map(label).collect()
}

/// Returns the stems of files such as `node.log.1` and `node.log.2` whose numbers cannot come from rotation,
/// because they have different facts for the same period.
fn stems_of_several_servers(files: &[File]) -> BTreeSet<&str> {
    let mut sink_groups: BTreeMap<&str, Vec<Vec<(i64, u32)>>> = BTreeMap::new();
    for file in files {
        let Some(name) = file.name_without_number() else { continue };
        let dated = file.raw_facts().filter(|raw| raw.time >= EARLIEST_DATE);
        let mut facts: Vec<_> = dated.map(|raw| (raw.time, raw.fingerprint)).collect();
        facts.sort_unstable();
        sink_groups.entry(name).or_default().push(facts);
    }
    sink_groups.retain(|_, sink_group| {
        (0..sink_group.len())
            .any(|index| sink_group[..index].iter().any(|other| are_concurrent(&sink_group[index], other)))
    });
    sink_groups.into_keys().map(stem).collect()
}

/// Returns true if two sorted lists of times and fingerprints differ in the period that both cover.
fn are_concurrent(one: &[(i64, u32)], other: &[(i64, u32)]) -> bool {
    let (Some(&(from, _)), Some(&(to, _))) = (one.first().max(other.first()), one.last().min(other.last()))
    else {
        return false;
    };
    let is_inside = |(time, _): &&(i64, u32)| from < *time && *time < to;
    // Threads can write their lines slightly out of order while a file is rotated.
    to - from > SECOND && one.iter().filter(is_inside).ne(other.iter().filter(is_inside))
}

/// Returns a path without `.log` and what rotation puts after it.
fn stem(path: &str) -> &str {
    let start = path.rfind(['/', '\\']).map_or(0, |slash| slash + 1);
    let end = [".log", ".txt", ".out", ".err", ".json", ".ndjson"]
        .iter()
        .filter_map(|end| path[start..].rfind(end))
        .min();
    end.filter(|&end| end > 0).map_or(path, |end| &path[..start + end])
}
