//! Sorts what the files say into parts, one for each group and each test.

use super::order::Streams;
use super::timed::Timed;
use crate::identity::components::components;
use crate::identity::servers::{Cluster, Servers};
use crate::model::fact::{Fact, Kind, Part, Role};
use crate::model::prose::count;
use crate::model::report::Identity;
use crate::reading::file::File;
use crate::reading::names::{Name, Names, is_number};
use crate::reading::patterns::{Dialect, FORMATS};
use crate::reading::raw_fact::RawFact;
use crate::reading::reader::Run;
use crate::reading::voters::Configuration;
use std::collections::{BTreeMap, BTreeSet};

/// The key by which facts are grouped into parts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    /// The file, if it has all servers of its tests. Two such files are two runs.
    file: Option<usize>,
    run: u32,
    cluster: Option<Cluster>,
    group: Option<Name>,
}

/// The facts of one part, by their writers and their files, as indexes.
type FactsByWriter = BTreeMap<Name, BTreeMap<usize, Vec<u32>>>;

/// The facts without a writer, by their file, their run and their group, each as its time and its kind.
type Unattributed = BTreeMap<(usize, u32, Option<Name>), Vec<(i64, Kind)>>;

/// The parts, and what is said about the servers of all.
pub(crate) struct Sorted {
    pub(crate) parts: Vec<Part>,
    pub(crate) identities: Vec<Identity>,
    pub(crate) servers: Servers,
    /// The cluster of each part.
    pub(crate) clusters: Vec<Option<Cluster>>,
    /// The reason why it is not known who wrote some lines. No property holds then.
    pub(crate) guessed: Option<String>,
}

/// Returns the parts, and adds remarks on what was left out.
pub(crate) fn parts(files: &[File], names: &mut Names, remarks: &mut Vec<String>) -> Sorted {
    let servers = Servers::of(files, names);
    let mut guessed = servers.ambiguity(names);
    let mut sorted: BTreeMap<Key, FactsByWriter> = BTreeMap::new();
    let mut unattributed = Unattributed::new();
    for (index, file) in files.iter().enumerate() {
        let left_out = sort_file(index, file, &servers, &mut sorted, &mut unattributed);
        for (lines, what) in [(left_out.without_server, "server"), (left_out.without_group, "group")] {
            remarks.extend((lines > 0).then(|| {
                format!(
                    "Left out of {}: {} without a {what}, in a file whose other lines name theirs.",
                    file.name,
                    count(lines, "line")
                )
            }));
        }
        guessed = guessed.or(left_out.decisive.map(|line| {
            format!(
                "{} has the lines of several servers, and the win or vote in line {line} names no writer",
                file.name
            )
        }));
    }
    let writers: BTreeSet<Name> = sorted.values().flat_map(BTreeMap::keys).copied().collect();
    let mut identities: Vec<Identity> =
        writers.iter().map(|&server| servers.identity(server, names)).collect();
    identities.sort_by_cached_key(|identity| natural_sort_key(&identity.server));
    let clusters: Vec<Option<Cluster>> = sorted.keys().map(|key| key.cluster).collect();
    let shares_terms = files.iter().map(File::is_by_openraft).collect();
    let builder = PartBuilder {
        files,
        names,
        servers: &servers,
        writers,
        shares_terms,
        unattributed,
        components: components(files, &servers),
    };
    let parts: Vec<Part> = sorted.into_iter().map(|(key, written)| builder.part(key, written)).collect();
    Sorted { parts, identities, servers, clusters, guessed }
}

/// The lines of a file that belong to no part.
#[derive(Default)]
struct LeftOut {
    without_server: usize,
    without_group: usize,
    /// The first line without a server that could change a verdict.
    decisive: Option<u32>,
}

fn sort_file(
    index: usize,
    file: &File,
    servers: &Servers,
    sorted: &mut BTreeMap<Key, FactsByWriter>,
    unattributed: &mut Unattributed,
) -> LeftOut {
    let writer = |raw: &RawFact| servers.writer((index, raw.host), raw.who, raw.time);
    let mut writers = file.raw_facts().filter_map(|raw| writer(&raw));
    let is_whole = file.is_test() && writers.next().is_some_and(|first| writers.any(|other| other != first));
    let has_groups = file.raw_facts().any(|raw| raw.group.is_some());
    let mut left_out = LeftOut::default();
    for number in file.fact_indexes() {
        let raw = &file.raw_fact(number);
        match writer(raw) {
            None => {
                unattributed.entry((index, raw.run, raw.group)).or_default().push((raw.time, raw.fact.kind));
                left_out.without_server += usize::from(raw.fact.kind != Kind::Stops);
                if matches!(raw.fact.kind, Kind::Leads | Kind::Votes | Kind::Counts) {
                    left_out.decisive.get_or_insert(raw.fact.place.line);
                }
            }
            Some(_) if has_groups && raw.group.is_none() => left_out.without_group += 1,
            Some(who) => {
                let cluster = servers.cluster(who, raw.time);
                let key = Key { file: is_whole.then_some(index), run: raw.run, cluster, group: raw.group };
                sorted.entry(key).or_default().entry(who).or_default().entry(index).or_default().push(number);
            }
        }
    }
    left_out
}

struct PartBuilder<'a> {
    files: &'a [File],
    names: &'a Names,
    servers: &'a Servers,
    /// The servers that write in any part.
    writers: BTreeSet<Name>,
    /// For each file, true if it is by a program that may elect several leaders in a term.
    shares_terms: Vec<bool>,
    unattributed: Unattributed,
    components: BTreeMap<Name, u32>,
}

impl PartBuilder<'_> {
    fn part(&self, key: Key, written: FactsByWriter) -> Part {
        let (mut all, mut is_verified_format, mut firsts) = (BTreeSet::new(), true, BTreeMap::new());
        // The line and the time of one fact of each file.
        let mut anchors = BTreeMap::new();
        for (&who, indexes) in &written {
            for raw in self.raw_facts(indexes) {
                is_verified_format &= raw.source.is_some_and(|format| FORMATS[format].is_verified_format);
                firsts.entry(raw.fact.place.file).or_insert(raw.time);
                anchors.entry(raw.fact.place.file).or_insert((raw.fact.place.line, raw.time));
                if raw.fact.kind.is_diagnostic() {
                    continue;
                }
                let others = [raw.fact.other, raw.fact.voted.get()].into_iter().flatten();
                all.extend(others.map(|name| self.servers.resolve(who, name, raw.time)));
            }
        }
        all.retain(|name| !(is_verified_format && self.servers.unmatched_names.contains(name)));
        all.extend(written.keys());
        let mut shown: Vec<_> =
            all.into_iter().map(|name| (self.servers.shown(name, self.names), name)).collect();
        shown.sort_by_cached_key(|(text, _)| natural_sort_key(text));
        let indexes: BTreeMap<Name, u32> = shown.iter().map(|(_, name)| *name).zip(0..).collect();
        let used: BTreeSet<usize> = firsts.keys().map(|&file| file as usize).collect();
        let runs = || used.iter().map(|&file| self.run(file, key.run));
        let dialects = || used.iter().map(|&file| Dialect::of(self.files[file].format));
        let group = key.group.map(|group| self.names.text(group));
        let mut part = Part {
            name: self.name(key, runs().map(|run| run.name.as_str()).next().unwrap_or_default()),
            follows_a_test: runs().any(|run| run.follows_a_test),
            election_timeout: dialects().find_map(Dialect::election_timeout),
            reminder_interval: dialects().find_map(|dialect| dialect.reminder_interval(group?)),
            is_parallel: runs().any(|run| run.is_parallel),
            is_test: used.iter().any(|&file| self.files[file].is_test()),
            is_verified_format,
            trailing_times: shown
                .iter()
                .map(|(_, name)| written.get(name).map_or(0, |own| self.trailing_time(own)))
                .collect(),
            servers_in_other_parts: self.writers_elsewhere(&indexes, &written),
            guessed: written.keys().find_map(|who| self.servers.guessed.get(who)).cloned(),
            shares_terms: used.iter().any(|&file| self.shares_terms[file]),
            unnamed: shown.iter().map(|(_, name)| self.servers.unnamed.contains(name)).collect(),
            components: shown.iter().map(|(_, name)| self.components[name]).collect(),
            servers: shown.into_iter().map(|(text, _)| text).collect(),
            ..Part::default()
        };
        let configurations = self.configurations(key, &used, &written);
        let is_merged = written.keys().any(|who| self.servers.merged.contains(who));
        let mut unknown_peers = Vec::new();
        let total = written.values().flat_map(BTreeMap::values).map(Vec::len).sum();
        let mut streams = Streams::new(&mut part, self.files, &firsts, total);
        for (who, own) in written {
            let format = self.raw_facts(&own).find_map(|raw| raw.source);
            streams.add(
                self.raw_facts(&own).map(|raw| self.timed(&raw, who, &indexes, &mut unknown_peers)),
                format,
            );
        }
        let start = streams.arrange();
        part.unattributed = self.unattributed(key, &part, &anchors);
        // Where the time of a server without a name steps back, the log of another may begin.
        let steps_back =
            |fact: &Fact| fact.is_order_unknown && fact.is_out_of_order && part.unnamed[fact.server as usize];
        part.merges_servers = is_merged || part.facts.iter().any(steps_back);
        part.listed_voters = configurations.iter().map(|configuration| configuration.voters).max();
        part.non_voters = self.non_voters(&configurations, &indexes, start);
        part.unknown_peers =
            unknown_peers.into_iter().map(|name| self.servers.shown(name, self.names)).collect();
        part
    }

    /// Returns the value of [`Part::unattributed`].
    fn unattributed(&self, key: Key, part: &Part, anchors: &BTreeMap<u32, (u32, i64)>) -> Vec<(u64, Kind)> {
        let mut all = Vec::new();
        for (&file, &(line, time)) in anchors {
            let groups = BTreeSet::from([None, key.group]);
            let lines = groups
                .into_iter()
                .filter_map(|group| self.unattributed.get(&(file as usize, key.run, group)));
            let lines: Vec<&(i64, Kind)> = lines.flatten().collect();
            if lines.is_empty() {
                continue;
            }
            // The part's times are those of the file, shifted by a constant.
            let of_file = part.facts.iter().filter(|fact| fact.place.file == file);
            let Some(anchor) = of_file.min_by_key(|fact| fact.place.line.abs_diff(line)) else { continue };
            all.extend(
                lines.into_iter().map(|&(other, kind)| (anchor.at.saturating_add_signed(other - time), kind)),
            );
        }
        all.sort_unstable();
        all
    }

    /// Returns the lists of members that the part's servers logged, oldest first. Lists are read without
    /// their group, so a group has none.
    fn configurations(
        &self,
        key: Key,
        files: &BTreeSet<usize>,
        written: &FactsByWriter,
    ) -> Vec<&Configuration> {
        let mut all = Vec::new();
        for &file in files.iter().filter(|_| key.group.is_none()) {
            let is_own = |list: &&Configuration| match self.servers.writer((file, list.host), None, list.time)
            {
                Some(who) => {
                    written.contains_key(&who) && self.servers.cluster(who, list.time) == key.cluster
                }
                None => key.cluster.is_none(),
            };
            all.extend(self.run(file, key.run).configurations.iter().filter(is_own));
        }
        all.sort_by_key(|list| (list.time, list.voters, list.non_voters.len()));
        all
    }

    /// Returns the value of [`Part::non_voters`]. `start` is the time of the part's first fact.
    fn non_voters(
        &self,
        configurations: &[&Configuration],
        indexes: &BTreeMap<Name, u32>,
        start: i64,
    ) -> BTreeMap<u32, Option<u64>> {
        let mut promotions: BTreeMap<u32, Option<u64>> = BTreeMap::new();
        for list in configurations {
            // Each is promoted now, unless this list has it as a non-voter again.
            for promotion in promotions.values_mut() {
                promotion.get_or_insert((list.time - start).max(0) as u64);
            }
            let servers =
                list.non_voters.iter().filter_map(|&name| indexes.get(&self.servers.named(name, list.time)));
            promotions.extend(servers.map(|&server| (server, None)));
        }
        promotions
    }

    fn raw_facts(&self, indexes: &BTreeMap<usize, Vec<u32>>) -> impl Iterator<Item = RawFact> {
        indexes.iter().flat_map(move |(&file, indexes)| {
            indexes.iter().map(move |&index| self.files[file].raw_fact(index))
        })
    }

    /// Returns for how long a server's file or container goes on after its last fact.
    fn trailing_time(&self, own: &BTreeMap<usize, Vec<u32>>) -> u64 {
        let Some(last) = self.raw_facts(own).max_by_key(|raw| raw.time) else { return 0 };
        let host = last.host.map_or("", |host| self.names.text(host));
        let file = &self.files[last.fact.place.file as usize];
        let end = file.end_of_section(&last).or(file.reading.ends.get(host).copied());
        end.map_or(0, |end| (end - last.time).max(0) as u64)
    }

    fn timed(
        &self,
        raw: &RawFact,
        who: Name,
        indexes: &BTreeMap<Name, u32>,
        unknown_peers: &mut Vec<Name>,
    ) -> Timed {
        let index = |name: Name| indexes.get(&self.servers.resolve(who, name, raw.time)).copied();
        let mut fact = Fact {
            server: indexes[&who],
            other: raw.fact.other.and_then(index),
            voted: raw.fact.voted.get().and_then(index).into(),
            ..raw.fact
        };
        if let Some(name) = raw.fact.other.filter(|_| fact.other.is_none() && fact.kind.is_diagnostic()) {
            let name = self.servers.resolve(who, name, raw.time);
            if unknown_peers.len() <= u8::MAX.into() && !unknown_peers.contains(&name) {
                unknown_peers.push(name);
            }
            fact.unknown_peer =
                unknown_peers.iter().position(|&known| known == name).map(|index| index as u8);
        }
        if fact.kind == Kind::Follows && fact.other == Some(fact.server) {
            // The leader reports itself as its leader.
            (fact.kind, fact.role, fact.other) = (Kind::State, Some(Role::Leader), None);
        }
        Timed { fact, time: raw.time, fingerprint: raw.fingerprint }
    }

    fn writers_elsewhere(&self, indexes: &BTreeMap<Name, u32>, written: &FactsByWriter) -> Vec<u32> {
        let silent = indexes.iter().filter(|(name, _)| !written.contains_key(name));
        silent.filter(|(name, _)| self.writers.contains(name)).map(|(_, &index)| index).collect()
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
            key.cluster.map(|cluster| match cluster {
                Cluster::Id(id) => format!("cluster {}", self.names.text(id)),
                Cluster::OfDuplicate(server) => {
                    format!("cluster of {}", self.servers.shown(server, self.names))
                }
            }),
            group.map(|group| if is_number(group) { format!("group {group}") } else { group.into() }),
        ];
        let name = pieces.into_iter().flatten().collect::<Vec<_>>().join(", ");
        if name.is_empty() { "the log".into() } else { name }
    }
}

impl Part {
    /// Returns the servers that have lines of their own.
    pub(crate) fn writer_names(&self) -> Vec<String> {
        let mut writes = vec![false; self.servers.len()];
        self.facts.iter().for_each(|fact| writes[fact.server as usize] = true);
        self.servers.iter().zip(writes).filter(|(_, writes)| *writes).map(|(name, _)| name.clone()).collect()
    }
}

/// Returns a key by which `S2` comes before `S10`.
fn natural_sort_key(name: &str) -> (String, usize, String) {
    let letters = name.trim_end_matches(|c: char| c.is_ascii_digit());
    (letters.into(), name.len(), name.into())
}
