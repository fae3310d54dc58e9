//! Finds the circles of servers that the lines connect. Servers of two circles may be of two clusters.
//!
//! Two servers are connected if they write into one file or container, if a line of one names the other, or if they tell one cluster's id.

use crate::file::File;
use crate::meaning::Field;
use crate::names::Name;
use crate::servers::{Outlet, Servers};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Knot {
    Server(Name),
    Outlet(Outlet),
    Cluster(Name),
}

/// Returns the number of each server's circle.
pub(crate) fn circles(files: &[File], servers: &Servers) -> BTreeMap<Name, u32> {
    let mut ties = ties(files, servers);
    let mut circles = BTreeMap::new();
    for circle in 0.. {
        let Some(&first) = ties.keys().next() else { break };
        let mut reached = vec![first];
        while let Some(knot) = reached.pop() {
            reached.extend(ties.remove(&knot).unwrap_or_default());
            if let Knot::Server(name) = knot {
                circles.insert(name, circle);
            }
        }
    }
    circles
}

/// Ties each file or container to the servers and clusters that its lines name, in both directions.
fn ties(files: &[File], servers: &Servers) -> BTreeMap<Knot, BTreeSet<Knot>> {
    let mut ties: BTreeMap<Knot, BTreeSet<Knot>> = BTreeMap::new();
    let mut tie = |outlet: Outlet, knot: Knot| {
        if ties.entry(Knot::Outlet(outlet)).or_default().insert(knot) {
            ties.entry(knot).or_default().insert(Knot::Outlet(outlet));
        }
    };
    let server = |name: Name| Knot::Server(servers.first_name(name));
    for (index, file) in files.iter().enumerate() {
        for saying in file.sayings() {
            let outlet = (index, saying.host);
            let named = [servers.writer(outlet, saying.who), saying.fact.other, saying.fact.voted];
            named.into_iter().flatten().for_each(|name| tie(outlet, server(name)));
        }
        for naming in file.namings() {
            let cluster = (naming.field == Field::Cluster).then_some(Knot::Cluster(naming.value));
            naming
                .who
                .map(server)
                .into_iter()
                .chain(cluster)
                .for_each(|knot| tie((index, naming.host), knot));
        }
    }
    ties
}
