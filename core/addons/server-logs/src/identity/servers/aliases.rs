//! Matches the ids and addresses that servers use for each other with the servers that write.

use super::summary::{Summaries, only};
use super::{ListedMember, Servers, one_to_one};
use crate::reading::names::{Name, Names, is_number};
use std::collections::{BTreeMap, BTreeSet};

impl Servers {
    pub(super) fn find_aliases(&mut self, summaries: &Summaries, members: &[ListedMember], names: &Names) {
        let sinks = self.single_writer_sinks(summaries);
        let mut writers = self.unnamed.clone();
        writers.extend(summaries.values().flat_map(|summary| &summary.own_names));
        // The strongest evidence comes first: what a server says of itself, its address in a list of members,
        // a label that is an id.
        self.add_ids(
            sinks.iter().filter_map(|(server, summary)| Some((only(&summary.ids)?, *server))).collect(),
        );
        for (server, summary) in &sinks {
            if only(&summary.ids).is_some_and(|id| self.aliases.get(&id) == Some(server)) {
                self.aliases.extend(summary.synonyms.iter().map(|&synonym| (synonym, *server)));
            }
        }
        let by_address = members.iter().filter(|member| writers.contains(&member.address));
        self.add_ids(by_address.filter_map(|member| Some((member.id, self.first_owner(member)?))).collect());
        let labels = members.iter().map(|member| member.id).filter(|id| self.unnamed.contains(id));
        self.add_ids(labels.map(|id| (id, id)).collect());
        self.add_remaining_ids(members, names);
        self.add_addresses(members, &writers);
        let others = || summaries.values().flat_map(|summary| &summary.others);
        let unknown_names = |servers: &Servers| -> BTreeSet<Name> {
            others()
                .map(|&other| servers.named(other, i64::MAX))
                .filter(|other| !writers.contains(other))
                .collect()
        };
        self.join_unnamed(&unknown_names(self), names);

        let without_id: Vec<_> = sinks.iter().filter(|(server, _)| !self.has_id(*server)).collect();
        let lacks_id =
            without_id.iter().any(|(_, summary)| summary.own_names.iter().any(|&who| names.is_address(who)));
        let lacks_both =
            writers.len() > 1 && without_id.iter().any(|(_, summary)| summary.own_names.is_empty());
        let lacks_both = lacks_both && self.unnamed.iter().any(|&label| !self.has_id(label));
        let is_listed = |name: Name| members.iter().any(|member| member.id == name);
        self.unmatched_names = unknown_names(self);
        self.unmatched_names.retain(|&name| {
            if names.is_address(name) { lacks_both } else { lacks_id || (lacks_both && is_listed(name)) }
        });
        self.unmatched_names.extend(
            self.duplicates.values().map(|duplicate| duplicate.id).filter(|id| !self.unnamed.contains(id)),
        );
    }

    /// Matches the names by which leaders are announced with the servers. A new leader logs its own
    /// announcement.
    pub(super) fn find_announced(&mut self, summaries: &Summaries) {
        let sinks = self.single_writer_sinks(summaries).into_iter();
        let own =
            one_to_one(sinks.filter_map(|(server, summary)| Some((server, only(&summary.announced_as)?))));
        for (&server, &name) in own.iter().chain(&self.display_names) {
            if summaries.values().any(|summary| summary.announced.contains(&name)) {
                self.aliases.entry(name).or_insert(server);
            }
        }
    }

    /// Adds pairs of an id and its server, except those that contradict each other or earlier ones.
    fn add_ids(&mut self, mut pairs: BTreeSet<(Name, Name)>) {
        pairs.retain(|&(id, server)| !self.aliases.contains_key(&id) && !self.has_id(server));
        let is_unique = |(id, server): &(Name, Name)| {
            pairs.iter().filter(|pair| pair.0 == *id || pair.1 == *server).count() == 1
        };
        self.aliases.extend(pairs.iter().copied().filter(is_unique));
    }

    fn has_id(&self, server: Name) -> bool {
        self.aliases.values().any(|&known| known == server)
    }

    /// Returns the server at a member's address. Returns none once the address has changed hands, since the
    /// list may be older than that.
    fn first_owner(&self, member: &ListedMember) -> Option<Name> {
        let Some(owners) = self.owners.get(&member.address) else { return Some(member.address) };
        let first = owners.first().filter(|first| !first.has_moved)?.server;
        owners.iter().all(|owner| owner.server == first || member.time < owner.from).then_some(first)
    }

    /// Gives the last id to the last server. If `s1` is known to be `vault-1`, `s2` is taken for `vault-2`.
    fn add_remaining_ids(&mut self, members: &[ListedMember], names: &Names) {
        let mut ids: BTreeSet<Name> = members.iter().map(|member| member.id).collect();
        ids.retain(|id| !self.aliases.contains_key(id));
        let labels: Vec<Name> = self.unnamed.iter().copied().filter(|&label| !self.has_id(label)).collect();
        if self.aliases.is_empty() || ids.len() != labels.len() {
            return;
        }
        let agree = |id: Name, label: Name| {
            !end_number(names.text(id)).is_empty()
                && end_number(names.text(id)) == end_number(names.text(label))
        };
        let are_numbered_alike = self.aliases.iter().all(|(&id, &server)| agree(id, server));
        let pairs = ids.iter().flat_map(|&id| labels.iter().map(move |&label| (id, label)));
        self.add_ids(
            pairs.filter(|&(id, label)| ids.len() == 1 || (are_numbered_alike && agree(id, label))).collect(),
        );
    }

    /// Handles the members at whose address no server writes. The address goes to the id's server, or else
    /// stands for the member.
    fn add_addresses(&mut self, members: &[ListedMember], writers: &BTreeSet<Name>) {
        let mut ids: BTreeMap<Name, BTreeSet<Name>> = BTreeMap::new();
        for member in members.iter().filter(|member| !writers.contains(&member.address)) {
            ids.entry(member.address).or_default().insert(member.id);
        }
        for (address, id) in ids.iter().filter_map(|(&address, ids)| Some((address, only(ids)?))) {
            let server = *self.aliases.entry(id).or_insert(if writers.contains(&id) { id } else { address });
            self.aliases.insert(address, server);
        }
    }

    /// Takes `node2.log` for the server that others call `2` or `node2:8300`, if all servers that they name
    /// are found in this way.
    fn join_unnamed(&mut self, unknown_names: &BTreeSet<Name>, names: &Names) {
        let mut keys: BTreeMap<&str, Vec<Name>> = BTreeMap::new();
        for &label in &self.unnamed {
            let text = names.text(label);
            BTreeSet::from([text, end_number(text)])
                .into_iter()
                .for_each(|key| keys.entry(key).or_default().push(label));
        }
        let label_of = |unknown_name: Name| {
            let text = names.text(unknown_name);
            let found = keys
                .get(text)
                .or_else(|| keys.get(text.split([':', '.']).next().filter(|host| !is_number(host))?));
            found
                .or_else(|| keys.get(text.rsplit_once(':')?.1))
                .filter(|labels| labels.len() == 1)
                .map(|labels| (unknown_name, labels[0]))
        };
        let joined = one_to_one(unknown_names.iter().filter_map(|&unknown_name| label_of(unknown_name)));
        // If the files count from 1 and the servers from 0, some server is left over.
        if joined.len() == unknown_names.len() {
            self.aliases.values_mut().for_each(|name| *name = joined.get(name).copied().unwrap_or(*name));
            self.aliases.extend(joined);
        }
    }
}

fn end_number(text: &str) -> &str {
    &text[text.trim_end_matches(|c: char| c.is_ascii_digit()).len()..]
}
