//! The cluster to which each server belongs at each time.

use super::Servers;
use crate::model::fact::Kind;
use crate::reading::file::File;
use crate::reading::meaning::Field;
use crate::reading::names::Name;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cluster {
    Id(Name),
    /// The cluster of a server that elects itself under the same member id as another.
    OfDuplicate(Name),
}

impl Servers {
    /// Returns a server's cluster, if the logs tell of more than one.
    pub(crate) fn cluster(&self, server: Name, time: i64) -> Option<Cluster> {
        if self.duplicates.get(&server).is_some_and(|duplicate| duplicate.is_in_other_cluster) {
            return Some(Cluster::OfDuplicate(server));
        }
        let clusters = self.clusters.get(&server)?;
        let (_, id) = clusters.iter().rfind(|(from, _)| *from <= time).or(clusters.first())?;
        Some(Cluster::Id(*id))
    }

    pub(super) fn find_clusters(&mut self, files: &[File]) {
        let mut stated = self.stated_values(files, Field::Cluster);
        if stated.iter().all(|(_, id, _)| *id == stated[0].1) {
            return;
        }
        stated.sort_by_key(|(.., time)| *time);
        stated
            .into_iter()
            .for_each(|(server, id, time)| self.clusters.entry(server).or_default().push((time, id)));
        while self.spread_clusters(files) {}
    }

    /// Puts each server that names no cluster into that of a server with which it holds elections. Returns
    /// true if there was one. In a part of its own, its wins would not be compared with theirs.
    fn spread_clusters(&mut self, files: &[File]) -> bool {
        let known = self.clusters.len();
        for (index, file) in files.iter().enumerate() {
            for raw in file
                .raw_facts()
                .filter(|raw| matches!(raw.fact.kind, Kind::Votes | Kind::Counts | Kind::Follows))
            {
                let writer = self.writer((index, raw.host), raw.who, raw.time);
                let Some((writer, other)) = writer.zip(raw.fact.other) else { continue };
                let other = self.resolve(writer, other, raw.time);
                for (from, to) in [(writer, other), (other, writer)] {
                    if let Some(Cluster::Id(id)) = self.cluster(from, raw.time) {
                        self.clusters.entry(to).or_insert_with(|| vec![(raw.time, id)]);
                    }
                }
            }
        }
        self.clusters.len() > known
    }
}
