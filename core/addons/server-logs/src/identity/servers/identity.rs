//! The name by which each server is shown, and the report on where it comes from.

use super::summary::Summaries;
use super::{Servers, one_to_one};
use crate::model::prose::list;
use crate::model::report::Identity;
use crate::reading::fields::HostSource;
use crate::reading::file::File;
use crate::reading::meaning::Field;
use crate::reading::names::{Name, Names};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// An id or an address of up to this many bytes is as easy to read as a label.
const MAX_SHORT_NAME: usize = 12;

/// A longer label does not fit into the diagram.
const MAX_LABEL: usize = 23;

impl Servers {
    pub(crate) fn shown(&self, name: Name, names: &Names) -> String {
        self.display_names.get(&name).map_or_else(|| names.shown(name), |&title| names.text(title).into())
    }

    /// Returns the reason why a name may stand for several servers, if there is one.
    pub(crate) fn ambiguity(&self, names: &Names) -> Option<String> {
        if let Some(reason) = self.guessed.values().next() {
            return Some(reason.clone());
        }

        // Each cluster has its own terms, so a server that is in several may win a term twice.
        let (&server, term) = self.second_wins.iter().find(|(server, _)| self.has_one_cluster(**server))?;
        Some(format!(
            "{} wins term {term} twice: it began again from an older state, or several servers have its id",
            self.shown(server, names)
        ))
    }

    fn has_one_cluster(&self, server: Name) -> bool {
        let Some(clusters) = self.clusters.get(&server) else { return true };
        clusters.array_windows().all(|[(_, one), (_, next)]| one == next)
    }

    pub(crate) fn identity(&self, name: Name, names: &Names) -> Identity {
        let server = self.shown(name, names);
        let source = self.sources.get(&name).copied().unwrap_or("line");
        let mut aliases = self.all_names(name, names);
        aliases.remove(&server);

        let mut sentence = match source {
            "line" => format!("{server} names itself in its lines."),
            "file" => format!("{server} is identified by its file."),
            _ => format!("{server} is identified by a {source} of the export."),
        };
        if !aliases.is_empty() {
            sentence += &format!(" It is also called {}.", list(&aliases));
        }
        if let Some(reason) = self.guessed.get(&name) {
            sentence += &format!(" That it is one server is a guess: {reason}.");
        }

        Identity {
            server,
            source: source.into(),
            guessed: self.guessed.contains_key(&name),
            aliases: aliases.into_iter().collect(),
            sentence,
        }
    }

    /// Returns the ids and addresses that the logs use for a server.
    fn all_names(&self, server: Name, names: &Names) -> BTreeSet<String> {
        let ids = self.aliases.iter().filter(|(_, owner)| **owner == server).map(|(&id, _)| id);
        let held = self.owners.iter().filter(|(_, owners)| owners.iter().any(|one| one.server == server));
        let addresses = held.map(|(&address, _)| address);
        let shared_id = self.duplicates.get(&server).map(|duplicate| duplicate.id);
        let id_behind_title = self.display_names.contains_key(&server).then_some(server);

        let all = ids.chain(addresses).chain(shared_id).chain(id_behind_title);
        all.map(|name| names.text(name).into()).collect()
    }

    /// Chooses the names by which servers are shown in place of their ids.
    pub(super) fn find_display_names(&mut self, files: &[File], summaries: &Summaries, names: &Names) {
        self.use_stated_names(files);
        self.use_labels(summaries, names);
    }

    /// Shows a server by the last name that it states.
    fn use_stated_names(&mut self, files: &[File]) {
        let mut stated = self.stated_values(files, Field::Name);
        stated.retain(|(server, ..)| !self.guessed.contains_key(server));

        stated.sort_by_key(|&(server, _, time)| (server, Reverse(time)));
        stated.dedup_by_key(|(server, ..)| *server);

        stated.retain(|(_, title, _)| !self.unnamed.contains(title));
        self.display_names = one_to_one(stated.into_iter().map(|(server, title, _)| (server, title)));
    }

    /// Shows a server that has only an address or a long id by its label, if others have labels of their own.
    fn use_labels(&mut self, summaries: &Summaries, names: &Names) {
        let sinks = self.single_writer_sinks(summaries);
        let labels = one_to_one(sinks.iter().map(|(server, summary)| (*server, summary.label)));
        if labels.len() + self.unnamed.len() < 2 {
            return;
        }

        let taken: BTreeSet<Name> = self.display_names.values().chain(&self.unnamed).copied().collect();
        for (server, summary) in sinks.into_iter().filter(|(server, _)| labels.contains_key(server)) {
            let id_length = names.text(server).len();
            let label_length = names.text(summary.label).len();
            let is_readable = label_length <= MAX_LABEL && (label_length < id_length || summary.has_host);
            if id_length > MAX_SHORT_NAME && is_readable && !taken.contains(&summary.label) {
                self.display_names.entry(server).or_insert(summary.label);
            }
        }
    }

    /// Records where the name comes from, for each server that is shown by a label.
    pub(super) fn find_sources(&mut self, files: &[File], summaries: &Summaries) {
        for (&(file, host), summary) in summaries {
            let has_label = |server: &Name| {
                self.unnamed.contains(server)
                    || (self.display_names.get(server) == Some(&summary.label)
                        && summary.display_names.is_empty())
            };
            let Some(server) = self.only_writer((file, host)).filter(has_label) else { continue };
            let source = match host.and(files[file].reading.host_source) {
                Some(HostSource::Column) => "column",
                Some(HostSource::Label) => "label",
                Some(HostSource::Prefix) => "prefix",
                None => "file",
            };
            self.sources.entry(server).or_insert(source);
        }
    }
}
