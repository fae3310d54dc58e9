//! Finds the connected components of servers. Servers of two components may be of two clusters.
//!
//! Two servers are connected if they write into one file or container, if a line of one names the other, or
//! if they tell one cluster's id.

use super::servers::{Outlet, Servers};
use crate::model::fact::Kind;
use crate::reading::file::File;
use crate::reading::meaning::Field;
use crate::reading::names::Name;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Vertex {
    Server(Name),
    Outlet(Outlet),
    Cluster(Name),
}

/// Returns the number of each server's component.
pub(crate) fn components(files: &[File], servers: &Servers) -> BTreeMap<Name, u32> {
    let mut ties = ties(files, servers);
    let mut components = BTreeMap::new();
    for component in 0.. {
        let Some(&first) = ties.keys().next() else { break };
        let mut reached = vec![first];
        while let Some(vertex) = reached.pop() {
            reached.extend(ties.remove(&vertex).unwrap_or_default());
            if let Vertex::Server(name) = vertex {
                components.insert(name, component);
            }
        }
    }
    components
}

/// Ties each file or container to the servers and clusters that its lines name, in both directions.
fn ties(files: &[File], servers: &Servers) -> BTreeMap<Vertex, BTreeSet<Vertex>> {
    let mut ties: BTreeMap<Vertex, BTreeSet<Vertex>> = BTreeMap::new();
    let mut tie = |outlet: Outlet, vertex: Vertex| {
        if ties.entry(Vertex::Outlet(outlet)).or_default().insert(vertex) {
            ties.entry(vertex).or_default().insert(Vertex::Outlet(outlet));
        }
    };
    for (index, file) in files.iter().enumerate() {
        for raw in file.raw_facts() {
            let outlet = (index, raw.host);
            let writer = servers.writer(outlet, raw.who, raw.time);
            let other = raw.fact.other.filter(|_| raw.fact.kind != Kind::WrongCluster);
            let named = [other, raw.fact.voted.get()].into_iter().flatten();
            let meant = named.map(|name| servers.meant(writer.unwrap_or(name), name, raw.time));
            meant.chain(writer).for_each(|server| tie(outlet, Vertex::Server(server)));
        }
        for (naming, time) in file.namings() {
            let cluster = (naming.field == Field::Cluster).then_some(Vertex::Cluster(naming.value));
            naming
                .who
                .map(|who| Vertex::Server(servers.named(who, time)))
                .into_iter()
                .chain(cluster)
                .for_each(|vertex| tie((index, naming.host), vertex));
        }
    }
    ties
}
