//! Decides who wrote each line, and which names are those of one server.
//!
//! No single clue is an identity. A server can change its address, two servers can have one id, and one file
//! can have the lines of many. So each *sink* (a file, or one container's lines in it) is summarised first
//! (`summary`). That gives its writer (`writers`), then the names that others use for the writer (`aliases`),
//! and its cluster (`clusters`). `identity` reports the result.

mod summary;
mod writers;
mod aliases;
mod clusters;
mod identity;

use crate::model::fact::Location;
use crate::reading::file::File;
use crate::reading::meaning::Field;
use crate::reading::names::{Name, Names};
use std::collections::{BTreeMap, BTreeSet};
use summary::{NameSpan, Summaries};

pub(crate) use clusters::Cluster;
pub(crate) use summary::labels;

/// A place into which servers write: a file's index, and the container or machine that a line of it names.
pub(crate) type Sink = (usize, Option<Name>);

/// A server is known by the name in its own lines. If those have none, or none that only it uses, it is known
/// by its sink's label.
#[derive(Default)]
pub(crate) struct Servers {
    /// A sink into which several servers write at once has no entry.
    writers: BTreeMap<Sink, Writer>,
    /// The server of each second name.
    aliases: BTreeMap<Name, Name>,
    /// For each address of a server that changed its address, the servers that had it, in order.
    owners: BTreeMap<Name, Vec<AddressOwner>>,
    /// The ids and addresses that may belong to one of the writers, and no line says to which.
    pub(crate) unmatched_names: BTreeSet<Name>,
    /// The servers that are known by their sink's label.
    pub(crate) unnamed: BTreeSet<Name>,
    /// The servers that may really be several, each with the reason.
    pub(crate) guessed: BTreeMap<Name, String>,
    /// Those of them whose lines show that they are several.
    pub(crate) merged: BTreeSet<Name>,
    /// The servers under whose name a term is won twice, with that term. They lost their state, or are
    /// several with one id.
    second_wins: BTreeMap<Name, u64>,
    /// The servers that call themselves by the same name as another.
    pub(crate) duplicates: BTreeMap<Name, Duplicate>,
    /// The names that operators gave to servers, which are shown in place of their ids.
    display_names: BTreeMap<Name, Name>,
    /// Each server's clusters with the times at which it first named them, if the logs tell of more than one.
    clusters: BTreeMap<Name, Vec<(i64, Name)>>,
    /// For each writer, where its name comes from, as `Identity::source` has it.
    sources: BTreeMap<Name, &'static str>,
}

enum Writer {
    One(Name),
    /// Several servers of which each replaced the one before.
    Successive(Vec<NameSpan>),
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct AddressOwner {
    from: i64,
    server: Name,
    /// True if the server had another address before.
    has_moved: bool,
}

pub(crate) struct Duplicate {
    pub(crate) id: Name,
    /// The server's first line.
    pub(crate) place: Location,
    /// True if it won a term that another server with this id won too. They are then not of one cluster.
    pub(crate) is_in_other_cluster: bool,
}

/// An id and an address that a line gives to one member.
#[derive(Clone, Copy)]
struct ListedMember {
    id: Name,
    address: Name,
    time: i64,
}

impl Servers {
    pub(crate) fn of(files: &[File], names: &mut Names) -> Servers {
        let listed =
            files.iter().flat_map(File::name_facts).filter(|(name_fact, _)| name_fact.field == Field::Alias);
        let members: Vec<ListedMember> = listed
            .filter_map(|(name_fact, time)| {
                Some(ListedMember { id: name_fact.value, address: name_fact.who?, time })
            })
            .collect();
        let addresses = one_to_one(members.iter().map(|member| (member.id, member.address)));
        let summaries = summary::summaries(files, &addresses, names);
        let mut servers = Servers::default();
        servers.find_writers(&summaries, &members, names);
        servers.find_aliases(&summaries, &members, names);
        servers.find_display_names(files, &summaries, names);
        servers.find_announced(&summaries);
        servers.find_clusters(files);
        servers.find_sources(files, &summaries);
        servers
    }

    /// Returns the server that wrote a line at this time. `who` is what the line itself calls its writer.
    pub(crate) fn writer(&self, sink: Sink, who: Option<Name>, time: i64) -> Option<Name> {
        match (self.writers.get(&sink), who) {
            (Some(&Writer::One(server)), _) => Some(server),
            (_, Some(who)) => Some(self.named(who, time)),
            (Some(Writer::Successive(name_spans)), None) => Some(
                name_spans[name_spans.partition_point(|name_span| name_span.from <= time).saturating_sub(1)]
                    .who,
            ),
            (None, None) => None,
        }
    }

    /// Returns the server that `writer` means by a name at this time.
    pub(crate) fn resolve(&self, writer: Name, name: Name, time: i64) -> Name {
        if self.duplicates.get(&writer).is_some_and(|duplicate| duplicate.id == name) {
            writer
        } else {
            self.named(name, time)
        }
    }

    pub(crate) fn named(&self, name: Name, time: i64) -> Name {
        let owner = self.owners.get(&name).and_then(|owners| {
            let first = owners.first().filter(|owner| !owner.has_moved);
            owners.iter().rfind(|owner| owner.from <= time).or(first)
        });
        owner.map(|owner| owner.server).or(self.aliases.get(&name).copied()).unwrap_or(name)
    }

    /// Returns each server whose file or container was taken over by another, with the time.
    pub(crate) fn replacements(&self) -> impl Iterator<Item = (Name, i64)> {
        let name_spans = self.writers.values().filter_map(|writer| match writer {
            Writer::Successive(name_spans) => Some(name_spans),
            Writer::One(_) => None,
        });
        name_spans.flat_map(|name_spans| name_spans.windows(2)).map(|pair| (pair[0].who, pair[1].from))
    }

    pub(crate) fn only_writer(&self, sink: Sink) -> Option<Name> {
        match self.writers.get(&sink)? {
            Writer::One(server) => Some(*server),
            Writer::Successive(_) => None,
        }
    }

    /// Returns the sinks that have one writer, as that server and the sink's summary.
    fn single_writer_sinks<'a>(&self, summaries: &'a Summaries) -> Vec<(Name, &'a summary::SinkSummary)> {
        summaries.iter().filter_map(|(&sink, summary)| Some((self.only_writer(sink)?, summary))).collect()
    }

    /// Returns each value that lines state for this field, with its server and the time of its first line.
    fn stated_values(&self, files: &[File], field: Field) -> Vec<(Name, Name, i64)> {
        let mut stated = Vec::new();
        for (index, file) in files.iter().enumerate() {
            for (name_fact, time) in file.name_facts().filter(|(name_fact, _)| name_fact.field == field) {
                let writer = self.only_writer((index, name_fact.host));
                let server =
                    name_fact.who.map(|who| self.resolve(writer.unwrap_or(who), who, time)).or(writer);
                stated.extend(server.map(|server| (server, name_fact.value, time)));
            }
        }
        stated
    }
}

/// Keeps the pairs whose two names are in no other pair. An address that two servers had in turn must not
/// make them one.
fn one_to_one(pairs: impl Iterator<Item = (Name, Name)>) -> BTreeMap<Name, Name> {
    let pairs: BTreeSet<(Name, Name)> = pairs.filter(|(left, right)| left != right).collect();
    let mut uses: BTreeMap<Name, u32> = BTreeMap::new();
    pairs
        .iter()
        .flat_map(|&(left, right)| [left, right])
        .for_each(|name| *uses.entry(name).or_default() += 1);
    pairs.into_iter().filter(|(left, right)| uses[left] == 1 && uses[right] == 1).collect()
}
