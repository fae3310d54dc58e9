//! Matches the ids and addresses that servers use for each other with the servers that write.

use super::survey::{Surveys, only};
use super::{Member, Servers, one_to_one};
use crate::reading::names::{Name, Names, is_number};
use std::collections::{BTreeMap, BTreeSet};

impl Servers {
    pub(super) fn find_aliases(&mut self, surveys: &Surveys, members: &[Member], names: &Names) {
        let outlets = self.own_outlets(surveys);
        let mut writers = self.unnamed.clone();
        writers.extend(surveys.values().flat_map(|survey| &survey.whos));
        // The strongest evidence comes first: what a server says of itself, its address in a list of members,
        // a label that is an id.
        self.add_ids(
            outlets.iter().filter_map(|(server, survey)| Some((only(&survey.ids)?, *server))).collect(),
        );
        for (server, survey) in &outlets {
            if only(&survey.ids).is_some_and(|id| self.aliases.get(&id) == Some(server)) {
                self.aliases.extend(survey.synonyms.iter().map(|&synonym| (synonym, *server)));
            }
        }
        let by_address = members.iter().filter(|member| writers.contains(&member.address));
        self.add_ids(by_address.filter_map(|member| Some((member.id, self.first_holder(member)?))).collect());
        let labels = members.iter().map(|member| member.id).filter(|id| self.unnamed.contains(id));
        self.add_ids(labels.map(|id| (id, id)).collect());
        self.add_remaining_ids(members, names);
        self.add_addresses(members, &writers);
        let others = || surveys.values().flat_map(|survey| &survey.others);
        let strangers = |servers: &Servers| -> BTreeSet<Name> {
            others()
                .map(|&other| servers.named(other, i64::MAX))
                .filter(|other| !writers.contains(other))
                .collect()
        };
        self.join_unnamed(&strangers(self), names);

        let lacking: Vec<_> = outlets.iter().filter(|(server, _)| !self.has_id(*server)).collect();
        let lacks_id = lacking.iter().any(|(_, survey)| survey.whos.iter().any(|&who| names.is_address(who)));
        let lacks_both = writers.len() > 1 && lacking.iter().any(|(_, survey)| survey.whos.is_empty());
        let lacks_both = lacks_both && self.unnamed.iter().any(|&label| !self.has_id(label));
        let is_listed = |name: Name| members.iter().any(|member| member.id == name);
        self.loose = strangers(self);
        self.loose.retain(|&name| {
            if names.is_address(name) { lacks_both } else { lacks_id || (lacks_both && is_listed(name)) }
        });
        self.loose.extend(self.twins.values().map(|twin| twin.id).filter(|id| !self.unnamed.contains(id)));
    }

    /// Matches the names by which leaders are announced with the servers. A new leader logs its own
    /// announcement.
    pub(super) fn find_announced(&mut self, surveys: &Surveys) {
        let outlets = self.own_outlets(surveys).into_iter();
        let own =
            one_to_one(outlets.filter_map(|(server, survey)| Some((server, only(&survey.announced_as)?))));
        for (&server, &name) in own.iter().chain(&self.titles) {
            if surveys.values().any(|survey| survey.announced.contains(&name)) {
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
    fn first_holder(&self, member: &Member) -> Option<Name> {
        let Some(holders) = self.holders.get(&member.address) else { return Some(member.address) };
        let first = holders.first().filter(|first| !first.has_moved)?.server;
        holders.iter().all(|holder| holder.server == first || member.time < holder.from).then_some(first)
    }

    /// Gives the last id to the last server. If `s1` is known to be `vault-1`, `s2` is taken for `vault-2`.
    fn add_remaining_ids(&mut self, members: &[Member], names: &Names) {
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
        let count_alike = self.aliases.iter().all(|(&id, &server)| agree(id, server));
        let pairs = ids.iter().flat_map(|&id| labels.iter().map(move |&label| (id, label)));
        self.add_ids(
            pairs.filter(|&(id, label)| ids.len() == 1 || (count_alike && agree(id, label))).collect(),
        );
    }

    /// Handles the members at whose address no server writes. The address goes to the id's server, or else
    /// stands for the member.
    fn add_addresses(&mut self, members: &[Member], writers: &BTreeSet<Name>) {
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
    fn join_unnamed(&mut self, strangers: &BTreeSet<Name>, names: &Names) {
        let mut keys: BTreeMap<&str, Vec<Name>> = BTreeMap::new();
        for &label in &self.unnamed {
            let text = names.text(label);
            BTreeSet::from([text, end_number(text)])
                .into_iter()
                .for_each(|key| keys.entry(key).or_default().push(label));
        }
        let label_of = |stranger: Name| {
            let text = names.text(stranger);
            let found = keys
                .get(text)
                .or_else(|| keys.get(text.split([':', '.']).next().filter(|host| !is_number(host))?));
            found
                .or_else(|| keys.get(text.rsplit_once(':')?.1))
                .filter(|labels| labels.len() == 1)
                .map(|labels| (stranger, labels[0]))
        };
        let joined = one_to_one(strangers.iter().filter_map(|&stranger| label_of(stranger)));
        // If the files count from 1 and the servers from 0, some server is left over.
        if joined.len() == strangers.len() {
            self.aliases.values_mut().for_each(|name| *name = joined.get(name).copied().unwrap_or(*name));
            self.aliases.extend(joined);
        }
    }
}

fn end_number(text: &str) -> &str {
    &text[text.trim_end_matches(|c: char| c.is_ascii_digit()).len()..]
}
