//! Finds the server that writes into each sink, and says where that is only a guess.

use super::summary::{NameSpan, SinkSummary, Summaries, is_same_instant, only, successive_writers};
use super::{AddressOwner, Duplicate, ListedMember, Servers, Sink, Writer};
use crate::model::prose::list;
use crate::reading::names::{Name, Names};
use crate::reading::stamp::SECOND;
use std::collections::{BTreeMap, BTreeSet};

/// Starts that are further apart can be two starts of one server, of which one export has only the second.
const MAX_START_GAP: i64 = 2 * SECOND;

/// The sinks with one label, such as the rotated files of a server.
type SinkGroup<'a> = Vec<(Sink, &'a SinkSummary)>;

impl Servers {
    pub(super) fn find_writers(&mut self, summaries: &Summaries, members: &[ListedMember], names: &Names) {
        let mut sink_groups: BTreeMap<Name, SinkGroup> = BTreeMap::new();
        summaries
            .iter()
            .for_each(|(&sink, summary)| sink_groups.entry(summary.label).or_default().push((sink, summary)));
        // Clients warn too. Warnings alone make a server only if there are no other lines.
        let is_server = |summary: &SinkSummary| summary.span.is_some() || !summary.own_names.is_empty();
        if summaries.values().any(is_server) {
            sink_groups.retain(|_, sink_group| sink_group.iter().any(|(_, summary)| is_server(summary)));
        }
        let is_alone = sink_groups.len() == 1;
        for (&label, sink_group) in &sink_groups {
            let ids = union(sink_group, |summary| &summary.ids);
            let is_listed =
                |name_span: &NameSpan| members.iter().any(|member| member.address == name_span.who);
            // Members that start one after the other in a merged file look like one server that moves.
            let moves =
                successive_writers(sink_group.iter().map(|(_, summary)| *summary)).filter(|name_spans| {
                    name_spans.iter().any(|name_span| names.is_address(name_span.who))
                        && ids.len() <= 1
                        && !(is_alone && ids.is_empty() && name_spans.iter().all(is_listed))
                });
            match moves {
                Some(name_spans) => self.add_moved_server(label, sink_group, &name_spans),
                None => self.add_sink_group(label, sink_group),
            }
            if self.unnamed.contains(&label) {
                let evidence = evidence_of_several(sink_group, names);
                self.merged.extend(evidence.is_some().then_some(label));
                let reason = evidence.or_else(|| ambiguity(sink_group, is_alone, names));
                self.guessed.extend(reason.map(|reason| (label, reason)));
            }
        }
        self.split_duplicates(sink_groups.into_values().flatten(), names);
        for (server, summary) in self.single_writer_sinks(summaries) {
            if let (Some(owners), Some((from, _))) = (self.owners.get_mut(&server), summary.span) {
                owners.push(AddressOwner { from, server, has_moved: false });
            }
        }
        self.owners.values_mut().for_each(|owners| owners.sort());
        for (&sink, summary) in summaries {
            if let Some((server, term)) = self.only_writer(sink).zip(summary.won_twice) {
                self.second_wins.entry(server).or_insert(term);
            }
        }
    }

    fn add_moved_server(&mut self, server: Name, sink_group: &SinkGroup, name_spans: &[NameSpan]) {
        self.unnamed.insert(server);
        self.writers.extend(sink_group.iter().map(|&(sink, _)| (sink, Writer::One(server))));
        for (index, name_span) in name_spans.iter().enumerate() {
            self.owners.entry(name_span.who).or_default().push(AddressOwner {
                from: name_span.from,
                server,
                has_moved: index > 0,
            });
        }
    }

    fn add_sink_group(&mut self, label: Name, sink_group: &SinkGroup) {
        let all = union(sink_group, |summary| &summary.own_names);
        self.unnamed.extend(all.is_empty().then_some(label));
        for &(sink, summary) in sink_group {
            // A rotated file may lack the server's name. It then takes the name from the other files of that
            // server.
            let own_names = if summary.own_names.is_empty() { &all } else { &summary.own_names };
            let writer = if own_names.len() <= 1 {
                Some(Writer::One(only(own_names).unwrap_or(label)))
            } else {
                successive_writers([summary].into_iter()).map(Writer::Successive)
            };
            self.writers.extend(writer.map(|writer| (sink, writer)));
        }
    }

    /// Tells servers apart that call themselves by the same name, as all etcd members do that start with the
    /// default settings.
    fn split_duplicates<'a>(&mut self, sinks: impl Iterator<Item = (Sink, &'a SinkSummary)>, names: &Names) {
        let mut claims: BTreeMap<Name, SinkGroup> = BTreeMap::new();
        for (sink, summary) in
            sinks.filter(|(_, summary)| summary.is_verified_format && summary.own_names.len() <= 1)
        {
            if let Some(id) = only(&summary.own_names).or(only(&summary.ids)) {
                claims.entry(id).or_default().push((sink, summary));
            }
        }
        for (id, claimants) in claims {
            for &(_, one) in &claimants {
                let others =
                    || claimants.iter().map(|(_, other)| *other).filter(|other| other.label != one.label);
                let share_a_win = others().any(|other| win_one_term(one, other));
                if share_a_win || others().any(|other| one.overlaps(other) && are_named_apart(one, other)) {
                    let new = Duplicate { id, place: one.first_place, is_in_other_cluster: false };
                    // Members of one cluster can all have an address such as 127.0.0.1. Their wins must still
                    // be compared.
                    self.duplicates.entry(one.label).or_insert(new).is_in_other_cluster |=
                        share_a_win && !names.is_address(id);
                }
            }
            for (sink, summary) in claimants {
                if self.duplicates.get(&summary.label).is_some_and(|duplicate| duplicate.id == id) {
                    self.writers.insert(sink, Writer::One(summary.label));
                    self.unnamed.insert(summary.label);
                }
            }
        }
    }
}

/// Returns what shows that the lines of a server that is known by its label are those of several.
fn evidence_of_several(sink_group: &SinkGroup, names: &Names) -> Option<String> {
    let (first, ids) = (sink_group[0].1, union(sink_group, |summary| &summary.ids));
    let label = names.text(first.label);
    let in_two_files = || {
        let mut pairs = sink_group
            .iter()
            .enumerate()
            .flat_map(|(index, (_, one))| sink_group[..index].iter().map(move |(_, other)| (one, other)));
        pairs.find_map(|(one, other)| term_won_by_both(one, other))
    };
    if ids.len() > 1 {
        let ids = list(ids.iter().map(|&id| names.text(id)));
        Some(format!("{label} has lines of {ids}, and most do not say whose they are"))
    } else {
        let term = sink_group.iter().find_map(|(_, summary)| summary.won_twice).or_else(in_two_files)?;
        Some(format!("{label} has two wins of term {term}, in lines that do not name their server"))
    }
}

/// Returns the reason why such lines may be those of several, although nothing shows it.
fn ambiguity(sink_group: &SinkGroup, is_alone: bool, names: &Names) -> Option<String> {
    let first = sink_group[0].1;
    let label = names.text(first.label);
    if !is_alone || first.has_host || !union(sink_group, |summary| &summary.ids).is_empty() {
        None
    } else if union(sink_group, |summary| &summary.own_names).is_empty() {
        Some(format!("the lines of {label} name no server, and may be those of several"))
    } else {
        Some(format!(
            "the address in {label} changes at a start, so its lines may be those of several servers"
        ))
    }
}

/// Returns true if both sinks win one term, and are not two exports of one log.
fn win_one_term(one: &SinkSummary, other: &SinkSummary) -> bool {
    // Raft's own lines may have only whole seconds, so two wins can have the same time. The lines of the
    // start are more exact.
    let start_apart = one.joined.zip(other.joined).is_some_and(|((mine, at), (theirs, other_at))| {
        mine == theirs && !is_same_instant(at, other_at) && (at - other_at).abs() < MAX_START_GAP
    });
    term_won_by_both(one, other).is_some()
        || ((start_apart || are_named_apart(one, other))
            && one.wins.keys().any(|term| other.wins.contains_key(term)))
}

/// Returns a term that the two sinks win at different times.
fn term_won_by_both(one: &SinkSummary, other: &SinkSummary) -> Option<u64> {
    one.wins
        .iter()
        .find_map(|(key, win)| (!is_same_instant(win.time, other.wins.get(key)?.time)).then_some(key.2))
}

fn are_named_apart(one: &SinkSummary, other: &SinkSummary) -> bool {
    let differ = |mine: &BTreeSet<Name>, theirs: &BTreeSet<Name>| {
        !mine.is_empty() && !theirs.is_empty() && mine.is_disjoint(theirs)
    };
    // Two exports may label one server differently, by its pod and by its machine. One export does not.
    let have_two_hosts = one.has_host && other.has_host && one.first_place.file == other.first_place.file;
    have_two_hosts || differ(&one.display_names, &other.display_names) || differ(&one.ids, &other.ids)
}

fn union(sink_group: &SinkGroup, names: fn(&SinkSummary) -> &BTreeSet<Name>) -> BTreeSet<Name> {
    sink_group.iter().flat_map(|(_, summary)| names(summary)).copied().collect()
}
