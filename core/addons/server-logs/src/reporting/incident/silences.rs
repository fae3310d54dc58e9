//! What the terms tell about a long time without lines. People often cut the middle out of their logs.

use super::leader_evidence::{MAX_SILENCE, leader_in, names_lost_leader};
use crate::model::fact::{Fact, Kind, Part};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(super) struct Silences {
    /// The silences in which a server's term rose as fast as in its failed elections, or in which it kept asking
    /// for pre-votes. The key is the server and its last attempt before the silence, and the value is its first
    /// attempt afterwards.
    campaigns: BTreeMap<(u32, u32), u32>,
    /// The first fact after each silence in which the terms rose otherwise. Any server may have led in it.
    pub(super) cuts: BTreeSet<u32>,
}

impl Silences {
    /// `written` has the indexes of each server's facts.
    pub(super) fn of(part: &Part, written: &[Vec<u32>]) -> Silences {
        let mut silences = Silences::default();
        let ends_search = |&index: &u32| {
            let fact = part.fact(index);
            leader_in(fact).is_some()
                || names_lost_leader(part, fact)
                || matches!(fact.kind, Kind::Starts | Kind::Stops | Kind::LosesQuorum)
        };
        for search in written.iter().flat_map(|own| own.split(ends_search)) {
            silences.find_campaigns(part, search);
            silences.find_repeated_pre_votes(part, search);
        }
        silences.find_cuts(part);
        silences
    }

    /// Returns true if the fact is in or right after a silence through which a server kept campaigning.
    pub(super) fn is_in_campaign(&self, server: u32, fact: u32) -> bool {
        let latest = self.campaigns.range((server, 0)..(server, fact)).next_back();
        latest.is_some_and(|(_, &after)| fact <= after)
    }

    /// Returns true if a server kept campaigning through a silence between two facts.
    pub(super) fn has_campaign(&self, part: &Part, server: u32, from: u32, until: u32) -> bool {
        let first = self.campaigns.range((server, from)..(server, until)).next();
        first.is_some_and(|(&(_, before), _)| part.between(before, until) > MAX_SILENCE)
    }

    fn find_campaigns(&mut self, part: &Part, search: &[u32]) {
        let candidacies = search.iter().filter(|&&index| part.fact(index).kind == Kind::Stands);
        let candidacies: Vec<(u32, u64)> =
            candidacies.filter_map(|&index| Some((index, part.fact(index).term?))).collect();
        let time = |pair: &[(u32, u64)]| u128::from(part.between(pair[0].0, pair[1].0));
        let rise = |pair: &[(u32, u64)]| u128::from(pair[1].1.saturating_sub(pair[0].1));
        let (silent, logged): (Vec<_>, Vec<_>) =
            candidacies.windows(2).partition(|pair| time(pair) > MAX_SILENCE.into());

        let logged_time: u128 = logged.iter().copied().map(time).sum();
        let Some(time_per_term) = logged_time.checked_div(logged.into_iter().map(rise).sum()) else { return };
        for pair in silent {
            // Election timeouts are random, so the few that are logged can be shorter than the average.
            let explained = rise(pair).saturating_mul(time_per_term * 3 / 2);
            let (before, after) = (pair[0].0, pair[1].0);
            if rise(pair) > 1 && time(pair) <= explained {
                self.campaigns.insert((part.fact(before).server, before), after);
            }
        }
    }

    /// A server that finds a leader logs that it follows. So two pre-votes of one term, with no change of role
    /// between them, belong to one search.
    fn find_repeated_pre_votes(&mut self, part: &Part, search: &[u32]) {
        let changes_role =
            |&index: &u32| part.fact(index).role.is_some() || part.fact(index).kind == Kind::Probes;
        let changes: Vec<u32> = search.iter().copied().filter(changes_role).collect();
        for &[before, after] in changes.array_windows() {
            let [one, other] = [before, after].map(|index| part.fact(index));
            let are_pre_votes = one.kind == Kind::Probes && other.kind == Kind::Probes;
            let is_one_term = one.term.is_some() && one.term == other.term && !other.inferred;
            if are_pre_votes && is_one_term && part.between(before, after) > MAX_SILENCE {
                self.campaigns.insert((one.server, before), after);
            }
        }
    }

    /// Looks after each silence for a server that is in a term to which no line has brought it.
    fn find_cuts(&mut self, part: &Part) {
        let mut last_terms: Vec<Option<(u32, u64)>> = vec![None; part.servers.len()];
        let mut leaders_term = None;
        let mut resumed = 0;
        let mut begun_since = BTreeSet::new();
        for (fact, index) in part.facts.iter().zip(0_u32..) {
            if part.between(index.saturating_sub(1), index) > MAX_SILENCE {
                resumed = index;
                begun_since.clear();
            }
            let Some(term) = fact.term.filter(|_| !fact.inferred) else { continue };
            if let Some((last, last_term)) = last_terms[fact.server as usize].replace((index, term))
                && last < resumed
            {
                let before = term_before(fact, term);
                let is_explained = Some(before) <= leaders_term.max(Some(last_term))
                    || begun_since.contains(&before)
                    || self.is_in_campaign(fact.server, index);
                if !is_explained {
                    self.cuts.insert(resumed);
                }
            }
            if fact.kind == Kind::Stands {
                begun_since.insert(term);
            }
            if leader_in(fact).is_some() {
                leaders_term = Some(term);
            }
        }
    }
}

/// Returns a term that must have begun before a fact.
pub(super) fn term_before(fact: &Fact, term: u64) -> u64 {
    match fact.kind {
        Kind::TimesOut | Kind::LosesQuorum | Kind::Starts => term,
        Kind::Receives if fact.is_current => term,
        _ => term.saturating_sub(1),
    }
}
