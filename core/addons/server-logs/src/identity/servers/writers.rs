//! Finds the server that writes into each outlet, and says where that is only a guess.

use super::survey::{Survey, Surveys, Turn, is_same_instant, only, succession};
use super::{Holder, Member, Outlet, Servers, Twin, Writer};
use crate::model::prose::list;
use crate::reading::names::{Name, Names};
use crate::reading::stamp::SECOND;
use std::collections::{BTreeMap, BTreeSet};

/// Starts that are further apart can be two starts of one server, of which one export has only the second.
const MAX_START_GAP: i64 = 2 * SECOND;

/// The outlets with one label, such as the rotated files of a server.
type Family<'a> = Vec<(Outlet, &'a Survey)>;

impl Servers {
    pub(super) fn find_writers(&mut self, surveys: &Surveys, members: &[Member], names: &Names) {
        let mut families: BTreeMap<Name, Family> = BTreeMap::new();
        surveys
            .iter()
            .for_each(|(&outlet, survey)| families.entry(survey.label).or_default().push((outlet, survey)));
        // Clients warn too. Warnings alone make a server only if there are no other lines.
        let is_server = |survey: &Survey| survey.span.is_some() || !survey.whos.is_empty();
        if surveys.values().any(is_server) {
            families.retain(|_, family| family.iter().any(|(_, survey)| is_server(survey)));
        }
        let is_alone = families.len() == 1;
        for (&label, family) in &families {
            let ids = union(family, |survey| &survey.ids);
            let is_listed = |turn: &Turn| members.iter().any(|member| member.address == turn.who);
            // Members that start one after the other in a merged file look like one server that moves.
            let moves = succession(family.iter().map(|(_, survey)| *survey)).filter(|turns| {
                turns.iter().any(|turn| names.is_address(turn.who))
                    && ids.len() <= 1
                    && !(is_alone && ids.is_empty() && turns.iter().all(is_listed))
            });
            match moves {
                Some(turns) => self.add_mover(label, family, &turns),
                None => self.add_family(label, family),
            }
            if self.unnamed.contains(&label) {
                let sign = sign_of_several(family, names);
                self.merged.extend(sign.is_some().then_some(label));
                let reason = sign.or_else(|| doubt(family, is_alone, names));
                self.guessed.extend(reason.map(|reason| (label, reason)));
            }
        }
        self.split_twins(families.into_values().flatten(), names);
        for (server, survey) in self.own_outlets(surveys) {
            if let (Some(holders), Some((from, _))) = (self.holders.get_mut(&server), survey.span) {
                holders.push(Holder { from, server, has_moved: false });
            }
        }
        self.holders.values_mut().for_each(|holders| holders.sort());
        for (&outlet, survey) in surveys {
            if let Some((server, term)) = self.only_writer(outlet).zip(survey.won_twice) {
                self.second_wins.entry(server).or_insert(term);
            }
        }
    }

    fn add_mover(&mut self, server: Name, family: &Family, turns: &[Turn]) {
        self.unnamed.insert(server);
        self.writers.extend(family.iter().map(|&(outlet, _)| (outlet, Writer::One(server))));
        for (index, turn) in turns.iter().enumerate() {
            self.holders.entry(turn.who).or_default().push(Holder {
                from: turn.from,
                server,
                has_moved: index > 0,
            });
        }
    }

    fn add_family(&mut self, label: Name, family: &Family) {
        let all = union(family, |survey| &survey.whos);
        self.unnamed.extend(all.is_empty().then_some(label));
        for &(outlet, survey) in family {
            // A rotated file may lack the server's name. It then takes the name from the other files of that
            // server.
            let whos = if survey.whos.is_empty() { &all } else { &survey.whos };
            let writer = if whos.len() <= 1 {
                Some(Writer::One(only(whos).unwrap_or(label)))
            } else {
                succession([survey].into_iter()).map(Writer::InTurn)
            };
            self.writers.extend(writer.map(|writer| (outlet, writer)));
        }
    }

    /// Tells servers apart that call themselves by the same name, as all etcd members do that start with the
    /// default settings.
    fn split_twins<'a>(&mut self, outlets: impl Iterator<Item = (Outlet, &'a Survey)>, names: &Names) {
        let mut claims: BTreeMap<Name, Family> = BTreeMap::new();
        for (outlet, survey) in outlets.filter(|(_, survey)| survey.is_exact && survey.whos.len() <= 1) {
            if let Some(id) = only(&survey.whos).or(only(&survey.ids)) {
                claims.entry(id).or_default().push((outlet, survey));
            }
        }
        for (id, claimants) in claims {
            for &(_, one) in &claimants {
                let others =
                    || claimants.iter().map(|(_, other)| *other).filter(|other| other.label != one.label);
                let share_a_win = others().any(|other| win_one_term(one, other));
                if share_a_win || others().any(|other| one.overlaps(other) && are_named_apart(one, other)) {
                    let new = Twin { id, place: one.first_place, is_apart: false };
                    // Members of one cluster can all have an address such as 127.0.0.1. Their wins must still
                    // be compared.
                    self.twins.entry(one.label).or_insert(new).is_apart |=
                        share_a_win && !names.is_address(id);
                }
            }
            for (outlet, survey) in claimants {
                if self.twins.get(&survey.label).is_some_and(|twin| twin.id == id) {
                    self.writers.insert(outlet, Writer::One(survey.label));
                    self.unnamed.insert(survey.label);
                }
            }
        }
    }
}

/// Returns what shows that the lines of a server that is known by its label are those of several.
fn sign_of_several(family: &Family, names: &Names) -> Option<String> {
    let (first, ids) = (family[0].1, union(family, |survey| &survey.ids));
    let label = names.text(first.label);
    let in_two_files = || {
        let mut pairs = family
            .iter()
            .enumerate()
            .flat_map(|(index, (_, one))| family[..index].iter().map(move |(_, other)| (one, other)));
        pairs.find_map(|(one, other)| term_won_by_both(one, other))
    };
    if ids.len() > 1 {
        let ids = list(ids.iter().map(|&id| names.text(id)));
        Some(format!("{label} has lines of {ids}, and most do not say whose they are"))
    } else {
        let term = family.iter().find_map(|(_, survey)| survey.won_twice).or_else(in_two_files)?;
        Some(format!("{label} has two wins of term {term}, in lines that do not name their server"))
    }
}

/// Returns the reason why such lines may be those of several, although nothing shows it.
fn doubt(family: &Family, is_alone: bool, names: &Names) -> Option<String> {
    let first = family[0].1;
    let label = names.text(first.label);
    if !is_alone || first.has_host || !union(family, |survey| &survey.ids).is_empty() {
        None
    } else if union(family, |survey| &survey.whos).is_empty() {
        Some(format!("the lines of {label} name no server, and may be those of several"))
    } else {
        Some(format!(
            "the address in {label} changes at a start, so its lines may be those of several servers"
        ))
    }
}

/// Returns true if both outlets win one term, and are not two exports of one log.
fn win_one_term(one: &Survey, other: &Survey) -> bool {
    // Raft's own lines may have only whole seconds, so two wins can have the same time. The lines of the
    // start are more exact.
    let start_apart = one.joined.zip(other.joined).is_some_and(|((mine, at), (theirs, other_at))| {
        mine == theirs && !is_same_instant(at, other_at) && (at - other_at).abs() < MAX_START_GAP
    });
    term_won_by_both(one, other).is_some()
        || ((start_apart || are_named_apart(one, other))
            && one.wins.keys().any(|term| other.wins.contains_key(term)))
}

/// Returns a term that the two outlets win at different times.
fn term_won_by_both(one: &Survey, other: &Survey) -> Option<u64> {
    one.wins
        .iter()
        .find_map(|(key, win)| (!is_same_instant(win.time, other.wins.get(key)?.time)).then_some(key.2))
}

fn are_named_apart(one: &Survey, other: &Survey) -> bool {
    let differ = |mine: &BTreeSet<Name>, theirs: &BTreeSet<Name>| {
        !mine.is_empty() && !theirs.is_empty() && mine.is_disjoint(theirs)
    };
    // Two exports may label one server differently, by its pod and by its machine. One export does not.
    let have_two_hosts = one.has_host && other.has_host && one.first_place.file == other.first_place.file;
    have_two_hosts || differ(&one.titles, &other.titles) || differ(&one.ids, &other.ids)
}

fn union(family: &Family, names: fn(&Survey) -> &BTreeSet<Name>) -> BTreeSet<Name> {
    family.iter().flat_map(|(_, survey)| names(survey)).copied().collect()
}
