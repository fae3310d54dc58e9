//! Tells apart the Raft programs of one host, such as Consul and Nomad in one journal.

use super::line::Line;
use super::names::{Name, Names};
use super::raw_fact::Source;
use crate::model::prose::list;
use std::collections::{BTreeMap, BTreeSet};

/// Two of these never form one cluster.
const PRODUCTS: [&str; 12] = [
    "consul",
    "nomad",
    "vault",
    "etcd",
    "k3s",
    "dockerd",
    "nats",
    "kafka",
    "tikv",
    "pd",
    "rqlite",
    "clickhouse",
];

/// The programs that wrote about elections.
#[derive(Default)]
pub(crate) struct Programs {
    /// For each host, its programs with the format of their first such line.
    hosts: BTreeMap<String, BTreeMap<String, Source>>,
    /// True once a host has two. A writer is then named by its host and its program.
    are_several: bool,
}

impl Programs {
    /// Notes the writer of a line about an election. Returns true if the lines so far must be read again,
    /// under their new names.
    pub(crate) fn add(&mut self, line: &Line, source: Source) -> bool {
        if line.program.is_empty() {
            return false;
        }
        let host = if self.are_several {
            &line.host[..line.host.len() - line.program.len() - 1]
        } else {
            &line.host
        };
        if self.hosts.get(host).is_some_and(|programs| programs.contains_key(&line.program)) {
            return false;
        }
        let programs = self.hosts.entry(host.into()).or_default();
        programs.insert(line.program.clone(), source);
        programs.len() > 1 && !std::mem::replace(&mut self.are_several, true)
    }

    pub(crate) fn name_writer(&self, line: &mut Line) {
        if self.are_several && !line.program.is_empty() {
            line.host.extend(["/", &line.program]);
        }
    }

    /// Returns each writer with the name of its cluster, if there are several. `etcd1` and `etcd2` on one
    /// host are one cluster.
    pub(crate) fn clusters(&self, names: &mut Names) -> BTreeMap<Name, Name> {
        let all = || {
            self.hosts
                .iter()
                .flat_map(|(host, programs)| programs.keys().map(move |program| (host, program.as_str())))
        };
        let shared = || self.hosts.values().filter(|programs| programs.len() > 1);
        let sets: BTreeSet<Vec<&String>> = shared().map(|programs| programs.keys().collect()).collect();
        let are_side_by_side = sets.len() < shared().count();
        let have_two_formats = shared().any(|programs| programs.values().min() != programs.values().max());
        let product = |program: &str| PRODUCTS.into_iter().find(|product| program.starts_with(product));
        let products: BTreeSet<_> = all().filter_map(|(_, program)| product(program)).collect();
        let clusters = all().map(|(host, program)| {
            (format!("{host}/{program}"), product(program).filter(|_| !are_side_by_side).unwrap_or(program))
        });
        clusters
            .filter(|_| self.are_several && (are_side_by_side || have_two_formats || products.len() > 1))
            .map(|(writer, cluster)| (names.of(&writer), names.of(cluster)))
            .collect()
    }

    pub(crate) fn remark(clusters: &BTreeMap<Name, Name>, names: &Names) -> Option<String> {
        let all: BTreeSet<&str> = clusters.values().map(|&cluster| names.text(cluster)).collect();
        (all.len() > 1)
            .then(|| format!("The lines are by {}, which are checked as separate clusters.", list(all)))
    }
}
