//! Sorts what the files say into parts, one for each group and each test.

use crate::components::components;
use crate::fact::{Fact, Kind, Part, Role};
use crate::file::File;
use crate::names::{Name, Names, is_number};
use crate::order::{Timed, arrange};
use crate::patterns::FORMATS;
use crate::prose::{count, list};
use crate::reading::{RawFact, Run};
use crate::servers::Servers;
use std::collections::{BTreeMap, BTreeSet};

/// What sets a part apart.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    /// The file, if it has all servers of its tests. Two such files are two runs.
    file: Option<usize>,
    run: u32,
    cluster: Option<Name>,
    group: Option<Name>,
}

/// The facts of one part, by their writers.
type Written<'a> = BTreeMap<Name, Vec<&'a RawFact>>;

/// Returns the parts, and adds remarks on what was left out.
pub(crate) fn parts(files: &[File], names: &mut Names, remarks: &mut Vec<String>) -> Vec<Part> {
    let servers = Servers::of(files, names);
    let mut sorted: BTreeMap<Key, Written> = BTreeMap::new();
    for (index, file) in files.iter().enumerate() {
        let writer = |raw: &RawFact| servers.writer((index, raw.host), raw.who);
        let is_whole =
            file.is_test() && file.raw_facts().filter_map(writer).collect::<BTreeSet<_>>().len() > 1;
        let has_groups = file.raw_facts().any(|raw| raw.group.is_some());
        let (mut nameless, mut groupless) = (0, 0);
        for raw in file.raw_facts() {
            match writer(raw) {
                None => nameless += usize::from(raw.fact.kind != Kind::Stops),
                Some(_) if has_groups && raw.group.is_none() => groupless += 1,
                Some(who) => {
                    let cluster = servers.clusters.get(&who).copied();
                    let key =
                        Key { file: is_whole.then_some(index), run: raw.run, cluster, group: raw.group };
                    sorted.entry(key).or_default().entry(who).or_default().push(raw);
                }
            }
        }
        for (lines, what) in
            [(nameless, "server"), (groupless, "group")].into_iter().filter(|(lines, _)| *lines > 0)
        {
            remarks.push(format!(
                "Left out of {}: {} without a {what}, in a file whose other lines name theirs.",
                file.name,
                count(lines, "line")
            ));
        }
    }
    let shares_terms = files.iter().map(File::is_by_openraft).collect();
    let builder = PartBuilder {
        files,
        names,
        servers: &servers,
        shares_terms,
        components: components(files, &servers),
    };
    let mut ids = BTreeSet::new();
    let parts = sorted.into_iter().map(|(key, written)| builder.part(key, written, &mut ids)).collect();
    if !ids.is_empty() {
        remarks.push(format!("In the lines, {}.", list(ids)));
    }
    parts
}

struct PartBuilder<'a> {
    files: &'a [File],
    names: &'a Names,
    servers: &'a Servers,
    /// For each file, true if it is by a program that may elect several leaders in a term.
    shares_terms: Vec<bool>,
    components: BTreeMap<Name, u32>,
}

impl PartBuilder<'_> {
    /// Builds one part. Adds to `ids` the ids of the servers that are shown by another name.
    fn part(&self, key: Key, written: Written, ids: &mut BTreeSet<String>) -> Part {
        let raw_facts = || written.values().flatten();
        let is_exact = raw_facts().all(|raw| raw.source.is_some_and(|format| FORMATS[format].is_exact));
        let others = raw_facts().flat_map(|raw| [raw.fact.other, raw.fact.voted]).flatten();
        let others = others
            .collect::<BTreeSet<Name>>()
            .into_iter()
            .filter(|&name| !(is_exact && self.servers.is_loose(name, self.names)));
        let all: BTreeSet<Name> =
            others.map(|name| self.servers.first_name(name)).chain(written.keys().copied()).collect();
        let mut shown: Vec<_> =
            all.into_iter().map(|name| (self.servers.shown(name, self.names), name)).collect();
        shown.sort_by_cached_key(|((text, _), _)| natural(text));
        ids.extend(shown.iter().filter_map(|((text, id), _)| Some(format!("{text} is {}", id.as_ref()?))));
        let indexes: BTreeMap<Name, u32> = shown.iter().map(|(_, name)| *name).zip(0..).collect();
        let used: BTreeSet<usize> = raw_facts().map(|raw| raw.fact.place.file as usize).collect();
        let runs = || used.iter().map(|&file| self.run(file, key.run));
        let mut part = Part {
            name: self.name(key, runs().map(|run| run.name.as_str()).next().unwrap_or_default()),
            follows_a_test: runs().any(|run| run.follows_a_test),
            is_parallel: runs().any(|run| run.is_parallel),
            is_test: used.iter().any(|&file| self.files[file].is_test()),
            is_exact,
            shares_terms: used.iter().any(|&file| self.shares_terms[file]),
            unnamed: shown.iter().map(|(_, name)| self.servers.unnamed.contains(name)).collect(),
            components: shown.iter().map(|(_, name)| self.components[name]).collect(),
            servers: shown.into_iter().map(|((text, _), _)| text).collect(),
            ..Part::default()
        };
        let streams = written
            .iter()
            .map(|(who, raw_facts)| raw_facts.iter().map(|raw| self.timed(raw, *who, &indexes)).collect());
        arrange(&mut part, streams.collect(), self.files);
        part
    }

    fn timed(&self, raw: &RawFact, who: Name, indexes: &BTreeMap<Name, u32>) -> Timed {
        let index = |name: Name| indexes.get(&self.servers.first_name(name)).copied();
        let mut fact = Fact {
            server: indexes[&who],
            other: raw.fact.other.and_then(index),
            voted: raw.fact.voted.and_then(index),
            ..raw.fact
        };
        if fact.kind == Kind::Follows && fact.other == Some(fact.server) {
            // The leader reports itself as its leader.
            (fact.kind, fact.role, fact.other) = (Kind::State, Some(Role::Leader), None);
        }
        Timed { fact, time: raw.time, print: raw.print }
    }

    fn run(&self, file: usize, run: u32) -> &Run {
        let reading = &self.files[file].reading;
        reading.runs.get(run as usize).unwrap_or(&reading.run)
    }

    fn name(&self, key: Key, run: &str) -> String {
        let group = key.group.map(|group| self.names.text(group));
        let pieces = [
            key.file.filter(|_| self.files.len() > 1).map(|file| self.files[file].name.clone()),
            if run.is_empty() {
                (key.run > 0).then(|| format!("run {}", key.run + 1))
            } else {
                Some(run.into())
            },
            key.cluster.map(|cluster| format!("cluster {}", self.names.text(cluster))),
            group.map(|group| if is_number(group) { format!("group {group}") } else { group.into() }),
        ];
        let name = pieces.into_iter().flatten().collect::<Vec<_>>().join(", ");
        if name.is_empty() { "the log".into() } else { name }
    }
}

/// Returns a key by which `S2` comes before `S10`.
fn natural(name: &str) -> (String, usize, String) {
    let letters = name.trim_end_matches(|c: char| c.is_ascii_digit());
    (letters.into(), name.len(), name.into())
}
