//! What each file or container shows about the servers that write into it. The facts are passed over once.

use super::Outlet;
use crate::model::fact::{Detail, Kind, Location, Role};
use crate::reading::file::File;
use crate::reading::meaning::Field;
use crate::reading::names::{Name, Names};
use crate::reading::patterns::FORMATS;
use crate::reading::raw_fact::{Naming, RawFact};
use crate::reading::stamp::SECOND;
use crate::reading::startup::EARLIEST_DATE;
use std::collections::{BTreeMap, BTreeSet};

/// If the writer's name changes more often, the lines are those of several servers.
const MAX_TURNS: usize = 1000;

/// Time zones differ by multiples of this.
const ZONE_STEP: i64 = 900 * SECOND;

pub(super) type Surveys = BTreeMap<Outlet, Survey>;

#[derive(Default)]
pub(super) struct Survey {
    /// The name of the container, or else of the file. Rotated files have the same.
    pub(super) label: Name,
    pub(super) has_host: bool,
    /// The names by which lines call their own writer.
    pub(super) whos: BTreeSet<Name>,
    /// The servers that lines name besides their writer.
    pub(super) others: BTreeSet<Name>,
    /// The names of the leaders that were announced, and of those that were announced while the writer led.
    pub(super) announced: BTreeSet<Name>,
    pub(super) announced_as: BTreeSet<Name>,
    role: Option<Role>,
    /// The ids, and the names for people, that the writer states as its own.
    pub(super) ids: BTreeSet<Name>,
    pub(super) titles: BTreeSet<Name>,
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
    pub(super) turns: Vec<Turn>,
    /// The first win of each term, by run, group and term.
    pub(super) wins: BTreeMap<(u32, Option<Name>, u64), Win>,
    /// A term that is won twice under one name, or under none.
    pub(super) won_twice: Option<u64>,
    pub(super) is_exact: bool,
    /// The time of a start after which no line has named its writer yet.
    start: Option<i64>,
}

/// A stretch of lines that all call their writer by one name.
#[derive(Clone, Copy)]
pub(super) struct Turn {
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

/// Surveys all outlets. `addresses` has the address of each id, since a server may call itself by either.
pub(super) fn surveys(files: &[File], addresses: &BTreeMap<Name, Name>, names: &mut Names) -> Surveys {
    let mut surveys = Surveys::new();
    for (index, (file, label)) in files.iter().zip(labels(files)).enumerate() {
        let (label, is_test) = (names.of(&label), file.is_test());
        let new = |host: Option<Name>| Survey {
            label: host.unwrap_or(label),
            has_host: host.is_some(),
            is_exact: !is_test && file.format.is_some_and(|format| FORMATS[format].is_exact),
            ..Survey::default()
        };
        for raw in file.raw_facts() {
            let who = raw.who.map(|who| addresses.get(&who).copied().unwrap_or(who));
            surveys.entry((index, raw.host)).or_insert_with(|| new(raw.host)).add(&raw, who);
        }
        for (naming, time) in file.namings() {
            surveys.entry((index, naming.host)).or_insert_with(|| new(naming.host)).add_naming(naming, time);
        }
    }
    join_successors(&mut surveys);
    surveys
}

/// Gives one label to outlets that state the same id one after the other. A restarted container often gets a
/// new name.
fn join_successors(surveys: &mut Surveys) {
    let mut by_time: Vec<&mut Survey> = surveys.values_mut().collect();
    by_time.sort_by_key(|survey| survey.span);
    let (mut lasts, mut renamed) = (BTreeMap::new(), BTreeMap::new());
    for survey in &by_time {
        let (Some(id), Some((from, to))) = (only(&survey.ids), survey.span) else { continue };
        let (label, end) = lasts.entry(id).or_insert((survey.label, to));
        if *end < from {
            renamed.insert(survey.label, *label);
        }
        *end = to.max(*end);
    }
    for survey in by_time {
        survey.label = renamed.get(&survey.label).copied().unwrap_or(survey.label);
    }
}

impl Survey {
    fn add(&mut self, raw: &RawFact, who: Option<Name>) {
        let (kind, time) = (raw.fact.kind, raw.time);
        self.whos.extend(who);
        if raw.fact.detail == Some(Detail::Announced) {
            self.announced.extend(raw.fact.other);
            // Only the first is its own: a deposed leader can hear of its successor before it steps down.
            return self
                .announced_as
                .extend(raw.fact.other.filter(|_| self.role.take() == Some(Role::Leader)));
        }
        self.role = raw.fact.role.or(self.role);
        self.others.extend(raw.fact.other.filter(|_| !kind.is_circumstance()));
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
            self.add_turn(who, time);
        }
        if let (Kind::Leads, Some(term), true) = (kind, raw.fact.term, self.is_exact || who.is_none()) {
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

    fn add_naming(&mut self, naming: &Naming, time: i64) {
        match (naming.field, naming.who) {
            (Field::Name, who) if who.is_none() || who == only(&self.whos) => {
                self.titles.extend([naming.value])
            }
            (Field::Cluster, _) => self.joined = Some((naming.pattern, time)),
            (Field::Alias, None) => {
                let (pattern, first) = *self.first_id.get_or_insert((naming.pattern, time));
                let is_synonym = self.synonyms.contains(&naming.value)
                    || (pattern != naming.pattern && (time - first).abs() <= SECOND);
                if is_synonym { &mut self.synonyms } else { &mut self.ids }.insert(naming.value);
            }
            _ => {}
        }
    }

    fn add_turn(&mut self, who: Name, time: i64) {
        let (start, has_room) = (self.start.take(), self.turns.len() < MAX_TURNS);
        match self.turns.last_mut() {
            Some(turn) if turn.who == who => {
                // etcd says that it follows, and only then that it starts.
                turn.has_start |= start.is_some() && time - turn.from <= SECOND;
                turn.to = time;
            }
            _ if has_room => {
                self.turns.push(Turn {
                    who,
                    from: start.unwrap_or(time),
                    to: time,
                    has_start: start.is_some(),
                });
            }
            _ => {}
        }
    }

    pub(super) fn overlaps(&self, other: &Survey) -> bool {
        self.span.zip(other.span).is_some_and(|(mine, theirs)| mine.0 < theirs.1 && theirs.0 < mine.1)
    }
}

/// Returns the turns of some outlets in order, if the writer's name changes, and only at starts. One process
/// wrote at a time then.
pub(super) fn succession<'a>(surveys: impl Iterator<Item = &'a Survey>) -> Option<Vec<Turn>> {
    let mut turns: Vec<Turn> = surveys.flat_map(|survey| &survey.turns).copied().collect();
    if turns.len() >= MAX_TURNS {
        return None;
    }
    turns.sort_by_key(|turn| turn.from);
    turns.dedup_by(|later, earlier| {
        if later.who == earlier.who {
            earlier.to = earlier.to.max(later.to);
        }
        later.who == earlier.who
    });
    let follows = |pair: &[Turn]| pair[1].has_start && pair[0].to < pair[1].from;
    (turns.len() > 1 && turns.windows(2).all(follows)).then_some(turns)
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
        let namesakes = files[..index].iter().filter(|file| file.name == files[index].name).count();
        let needs_folder = paths.iter().any(|other| other != path && base(other) == base(path));
        let label = if needs_folder { path.to_string() } else { base(path) };
        if namesakes > 0 { format!("{label} ({})", namesakes + 1) } else { label }
    };
    paths.iter().enumerate().map(label).collect()
}

/// Returns the stems of files such as `node.log.1` and `node.log.2` whose numbers cannot come from rotation,
/// because they have different facts for the same period.
fn stems_of_several_servers(files: &[File]) -> BTreeSet<&str> {
    let mut families: BTreeMap<&str, Vec<Vec<(i64, u32)>>> = BTreeMap::new();
    for file in files {
        let Some(name) = file.name_without_number() else { continue };
        let dated = file.raw_facts().filter(|raw| raw.time >= EARLIEST_DATE);
        let mut facts: Vec<_> = dated.map(|raw| (raw.time, raw.fingerprint)).collect();
        facts.sort_unstable();
        families.entry(name).or_default().push(facts);
    }
    families.retain(|_, family| {
        (0..family.len())
            .any(|index| family[..index].iter().any(|other| are_concurrent(&family[index], other)))
    });
    families.into_keys().map(stem).collect()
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
