//! The name by which each server is shown, and the report on where it comes from.

use super::survey::Surveys;
use super::{Servers, one_to_one};
use crate::model::prose::list;
use crate::model::report::Identity;
use crate::reading::fields::HostSource;
use crate::reading::file::File;
use crate::reading::meaning::Field;
use crate::reading::names::{Name, Names};
use std::collections::BTreeSet;

/// An id or an address of up to so many bytes is as easy to read as a label.
const MAX_SHORT_NAME: usize = 12;

/// A longer label does not fit into the diagram.
const MAX_LABEL: usize = 23;

impl Servers {
    pub(crate) fn shown(&self, name: Name, names: &Names) -> String {
        self.titles.get(&name).map_or_else(|| names.shown(name), |&title| names.text(title).into())
    }

    /// Returns a reason to doubt that each name stands for one server.
    pub(crate) fn doubt(&self, names: &Names) -> Option<String> {
        // Each of a server's clusters has its own terms.
        let has_one_cluster =
            |server| self.clusters.get(server).is_none_or(|all| all.iter().all(|one| one.1 == all[0].1));
        self.guessed.values().next().cloned().or_else(|| {
            let (&server, term) = self.second_wins.iter().find(|(server, _)| has_one_cluster(*server))?;
            Some(format!(
                "{} wins term {term} twice: it began again from an older state, or several servers have its id",
                self.shown(server, names)
            ))
        })
    }

    pub(crate) fn identity(&self, name: Name, names: &Names) -> Identity {
        let server = self.shown(name, names);
        let id = self.titles.contains_key(&name).then(|| names.text(name).into());
        let ids = self.aliases.iter().filter(|(_, server)| **server == name).map(|(alias, _)| alias);
        let held =
            self.holders.iter().filter(|(_, holders)| holders.iter().any(|holder| holder.server == name));
        let all =
            ids.chain(held.map(|(address, _)| address)).chain(self.twins.get(&name).map(|twin| &twin.id));
        let mut aliases: BTreeSet<String> = all.map(|&alias| names.text(alias).into()).chain(id).collect();
        aliases.remove(&server);
        let source = self.sources.get(&name).copied().unwrap_or("line");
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

    /// Shows a server by the last name that it states. One that has only an address or a long id is shown by
    /// its label, if others have their own.
    pub(super) fn find_titles(&mut self, files: &[File], surveys: &Surveys, names: &Names) {
        let mut told = self.told(files, Field::Name);
        told.retain(|(server, ..)| !self.guessed.contains_key(server));
        told.sort_by_key(|&(server, _, time)| (server, -time));
        told.dedup_by_key(|(server, ..)| *server);
        told.retain(|(_, title, _)| !self.unnamed.contains(title));
        self.titles = one_to_one(told.into_iter().map(|(server, title, _)| (server, title)));
        let outlets = self.own_outlets(surveys);
        let labels = one_to_one(outlets.iter().map(|(server, survey)| (*server, survey.label)));
        if labels.len() + self.unnamed.len() < 2 {
            return;
        }
        let taken: BTreeSet<Name> = self.titles.values().chain(&self.unnamed).copied().collect();
        for (server, survey) in outlets.into_iter().filter(|(server, _)| labels.contains_key(server)) {
            let (own, label) = (names.text(server).len(), names.text(survey.label).len());
            let is_better = own > MAX_SHORT_NAME && label <= MAX_LABEL && (label < own || survey.has_host);
            if is_better && !taken.contains(&survey.label) {
                self.titles.entry(server).or_insert(survey.label);
            }
        }
    }

    pub(super) fn find_sources(&mut self, files: &[File], surveys: &Surveys) {
        for (&(file, host), survey) in surveys {
            let has_label = |server: &Name| {
                self.unnamed.contains(server)
                    || (self.titles.get(server) == Some(&survey.label) && survey.titles.is_empty())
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
