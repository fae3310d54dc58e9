//! Decides who wrote each line, and which names are those of one server.
//!
//! No single clue is an identity. A server can change its address, two servers can have one id, and one file
//! can have the lines of many. So each outlet is surveyed first (`survey`). That gives its writer
//! (`writers`), then the names that others use for the writer (`aliases`), and its cluster (`clusters`).
//! `identity` reports the result.

mod survey;
mod writers;
mod aliases;
mod clusters;
mod identity;

use crate::model::fact::Location;
use crate::reading::file::File;
use crate::reading::meaning::Field;
use crate::reading::names::{Name, Names};
use std::collections::{BTreeMap, BTreeSet};
use survey::{Surveys, Turn};

pub(crate) use clusters::Cluster;
pub(crate) use survey::labels;

/// A file's index, and the container or machine that a line of it names.
pub(crate) type Outlet = (usize, Option<Name>);

/// A server is known by the name in its own lines. If those have none, or none that is its own for good, it
/// is known by its outlet's label.
#[derive(Default)]
pub(crate) struct Servers {
    /// An outlet into which several servers write at once has no entry.
    writers: BTreeMap<Outlet, Writer>,
    /// The server of each second name.
    aliases: BTreeMap<Name, Name>,
    /// For each address of a server that changed its address, the servers that had it, in order.
    holders: BTreeMap<Name, Vec<Holder>>,
    /// The ids and addresses that may belong to one of the writers, and no line says to which.
    pub(crate) loose: BTreeSet<Name>,
    /// The servers that are known by their outlet's label.
    pub(crate) unnamed: BTreeSet<Name>,
    /// The servers that may really be several, each with the reason.
    pub(crate) guessed: BTreeMap<Name, String>,
    /// Those of them whose lines show that they are several.
    pub(crate) merged: BTreeSet<Name>,
    /// The servers under whose name a term is won twice, with that term. They lost their state, or are
    /// several with one id.
    second_wins: BTreeMap<Name, u64>,
    /// The servers that call themselves by the same name as another.
    pub(crate) twins: BTreeMap<Name, Twin>,
    /// The names that people gave to servers.
    titles: BTreeMap<Name, Name>,
    /// Each server's clusters with the times at which it first named them, if the logs tell of more than one.
    clusters: BTreeMap<Name, Vec<(i64, Name)>>,
    /// For each writer, where its name comes from, as `Identity::source` has it.
    sources: BTreeMap<Name, &'static str>,
}

enum Writer {
    One(Name),
    /// Several servers of which each replaced the one before.
    InTurn(Vec<Turn>),
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Holder {
    from: i64,
    server: Name,
    /// True if the server had another address before.
    has_moved: bool,
}

pub(crate) struct Twin {
    pub(crate) id: Name,
    /// The server's first line.
    pub(crate) place: Location,
    /// True if it won a term that its twin won too. They are then not of one cluster.
    pub(crate) is_apart: bool,
}

/// An id and an address that a line gives to one member.
#[derive(Clone, Copy)]
struct Member {
    id: Name,
    address: Name,
    time: i64,
}

impl Servers {
    pub(crate) fn of(files: &[File], names: &mut Names) -> Servers {
        let listed = files.iter().flat_map(File::namings).filter(|(naming, _)| naming.field == Field::Alias);
        let members: Vec<Member> = listed
            .filter_map(|(naming, time)| Some(Member { id: naming.value, address: naming.who?, time }))
            .collect();
        let addresses = one_to_one(members.iter().map(|member| (member.id, member.address)));
        let surveys = survey::surveys(files, &addresses, names);
        let mut servers = Servers::default();
        servers.find_writers(&surveys, &members, names);
        servers.find_aliases(&surveys, &members, names);
        servers.find_titles(files, &surveys, names);
        servers.find_announced(&surveys);
        servers.find_clusters(files);
        servers.find_sources(files, &surveys);
        servers
    }

    /// Returns the server that wrote a line at this time. `who` is what the line itself calls its writer.
    pub(crate) fn writer(&self, outlet: Outlet, who: Option<Name>, time: i64) -> Option<Name> {
        match (self.writers.get(&outlet), who) {
            (Some(&Writer::One(server)), _) => Some(server),
            (_, Some(who)) => Some(self.named(who, time)),
            (Some(Writer::InTurn(turns)), None) => {
                Some(turns[turns.partition_point(|turn| turn.from <= time).saturating_sub(1)].who)
            }
            (None, None) => None,
        }
    }

    /// Returns the server that `writer` means by a name at this time.
    pub(crate) fn meant(&self, writer: Name, name: Name, time: i64) -> Name {
        if self.twins.get(&writer).is_some_and(|twin| twin.id == name) {
            writer
        } else {
            self.named(name, time)
        }
    }

    pub(crate) fn named(&self, name: Name, time: i64) -> Name {
        let holder = self.holders.get(&name).and_then(|holders| {
            let first = holders.first().filter(|holder| !holder.has_moved);
            holders.iter().rfind(|holder| holder.from <= time).or(first)
        });
        holder.map(|holder| holder.server).or(self.aliases.get(&name).copied()).unwrap_or(name)
    }

    /// Returns each server whose file or container was taken over by another, with the time.
    pub(crate) fn replacements(&self) -> impl Iterator<Item = (Name, i64)> {
        let turns = self.writers.values().filter_map(|writer| match writer {
            Writer::InTurn(turns) => Some(turns),
            Writer::One(_) => None,
        });
        turns.flat_map(|turns| turns.windows(2)).map(|pair| (pair[0].who, pair[1].from))
    }

    pub(crate) fn only_writer(&self, outlet: Outlet) -> Option<Name> {
        match self.writers.get(&outlet)? {
            Writer::One(server) => Some(*server),
            Writer::InTurn(_) => None,
        }
    }

    /// Returns the outlets that have one writer, as that server and the outlet's survey.
    fn own_outlets<'a>(&self, surveys: &'a Surveys) -> Vec<(Name, &'a survey::Survey)> {
        surveys.iter().filter_map(|(&outlet, survey)| Some((self.only_writer(outlet)?, survey))).collect()
    }

    /// Returns the servers with what lines tell as this field of theirs, and when they first do.
    fn told(&self, files: &[File], field: Field) -> Vec<(Name, Name, i64)> {
        let mut told = Vec::new();
        for (index, file) in files.iter().enumerate() {
            for (naming, time) in file.namings().filter(|(naming, _)| naming.field == field) {
                let writer = self.only_writer((index, naming.host));
                let server = naming.who.map(|who| self.meant(writer.unwrap_or(who), who, time)).or(writer);
                told.extend(server.map(|server| (server, naming.value, time)));
            }
        }
        told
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
