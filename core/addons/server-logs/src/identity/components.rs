//! Finds the connected components of servers. Servers of two components may be of two clusters.
//!
//! Two servers are connected if they write into one file or container, if a line of one names the other, or
//! if they tell one cluster's id.

use super::servers::{Servers, Sink};
use crate::model::fact::Kind;
use crate::reading::file::File;
use crate::reading::meaning::Field;
use crate::reading::names::Name;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Vertex {
    Server(Name),
    Sink(Sink),
    Cluster(Name),
}

/// Returns the number of each server's component.
pub(crate) fn components(files: &[File], servers: &Servers) -> BTreeMap<Name, u32> {
    let mut edges = edges(files, servers);
    let mut components = BTreeMap::new();
    for component in 0.. {
        let Some(&first) = edges.keys().next() else { break };
        let mut reached = vec![first];
        while let Some(vertex) = reached.pop() {
            reached.extend(edges.remove(&vertex).unwrap_or_default());
            if let Vertex::Server(name) = vertex {
                components.insert(name, component);
            }
        }
    }
    components
}

/// Connects each file or container with the servers and clusters that its lines name, in both directions.
fn edges(files: &[File], servers: &Servers) -> BTreeMap<Vertex, BTreeSet<Vertex>> {
    let mut edges: BTreeMap<Vertex, BTreeSet<Vertex>> = BTreeMap::new();
    let mut connect = |sink: Sink, vertex: Vertex| {
        if edges.entry(Vertex::Sink(sink)).or_default().insert(vertex) {
            edges.entry(vertex).or_default().insert(Vertex::Sink(sink));
        }
    };
    for (index, file) in files.iter().enumerate() {
        for raw in file.raw_facts() {
            let sink = (index, raw.host);
            let writer = servers.writer(sink, raw.who, raw.time);
            let other = raw.fact.other.filter(|_| raw.fact.kind != Kind::WrongCluster);
            let named = [other, raw.fact.voted.get()].into_iter().flatten();
            let resolved = named.map(|name| servers.resolve(writer.unwrap_or(name), name, raw.time));
            resolved.chain(writer).for_each(|server| connect(sink, Vertex::Server(server)));
        }
        for (name_fact, time) in file.name_facts() {
            let cluster = (name_fact.field == Field::Cluster).then_some(Vertex::Cluster(name_fact.value));
            name_fact
                .who
                .map(|who| Vertex::Server(servers.named(who, time)))
                .into_iter()
                .chain(cluster)
                .for_each(|vertex| connect((index, name_fact.host), vertex));
        }
    }
    edges
}
