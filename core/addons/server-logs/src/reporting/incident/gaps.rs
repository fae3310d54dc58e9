//! Finds the periods without a leader, and decides for each whether the whole cluster had no leader, or only
//! one server knew none.

use super::SECOND;
use super::down::Down;
use super::interval::{LeaderInterval, LeaderSearch, SearchEnd};
use super::leader_evidence::MAX_SILENCE;
use super::timeline::Timeline;
use crate::model::fact::{Kind, Message, Part};
use std::collections::{BTreeMap, BTreeSet};

/// The longest time that followers take to notice a failed leader. So an older warning cannot explain an
/// election.
pub(super) const MAX_DETECTION: u64 = 15 * SECOND;

/// How long before an outage its warnings are collected.
const WARNING_TIME: u64 = 60 * SECOND;

/// The shortest outage that is reported as still going on. Logs that end sooner may have been cut off in an
/// ordinary election.
const MIN_ONGOING: u64 = 2 * SECOND;

/// A period without a leader. Its times are indexes of facts.
pub(super) struct Gap {
    /// The server that knew no leader, or `None` for the whole cluster.
    pub(super) server: Option<u32>,
    pub(super) confirming_servers: Vec<u32>,
    /// The first fact that may explain the period: see [`Gap::history`].
    pub(super) since: u32,
    pub(super) from: u32,
    pub(super) onset: Onset,
    /// The fact that ends the period, or else the last one that shows it.
    pub(super) until: u32,
    pub(super) is_closed: bool,
    /// True if a server still searches for a leader when its log ends.
    pub(super) is_ongoing: bool,
    /// The servers that are down at the end of the logs, if no quorum is left.
    pub(super) down: Option<Down>,
    /// The leader before the period, and the fact in which that leader steps down, stops or restarts.
    pub(super) leader: Option<u32>,
    pub(super) leader_exit: Option<u32>,
    /// The fact of a server's start, if the period begins with it.
    pub(super) start: Option<u32>,
    /// True if the period is inferred from the number of servers or from missing lines, and not stated by the
    /// logs.
    pub(super) is_inferred: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Onset {
    Logged,
    /// The leader failed without logging it, at some time after this fact.
    After(u32),
    Unknown,
}

impl Onset {
    fn at_leader_exit(timeline: &Timeline, leader_exit: u32) -> Onset {
        timeline.before_unlogged_exit(leader_exit).map_or(Onset::Logged, Onset::After)
    }
}

impl Gap {
    pub(super) fn length(&self, part: &Part) -> u64 {
        part.between(self.from, self.until)
    }

    /// Returns the facts before and in the period that can explain it.
    pub(super) fn history(&self, timeline: &Timeline) -> Vec<u32> {
        let facts = &timeline.part.facts;
        let mut end = self.until + 1;
        if !self.is_closed {
            // The errors of the last campaign follow its first line.
            let limit = facts[self.until as usize].at + MAX_DETECTION;
            let later = facts[end as usize..].iter().take(64);
            end += later
                .take_while(|fact| fact.at <= limit && fact.role.is_none() && fact.kind != Kind::TimesOut)
                .count() as u32;
        }
        match self.server {
            Some(server) => timeline.facts_of(server, self.since..end).to_vec(),
            None => (self.since..end).collect(),
        }
    }
}

/// Returns the periods in the order of their beginnings.
pub(super) fn find(timeline: &Timeline) -> Vec<Gap> {
    let mut gaps = Vec::new();
    for interval in LeaderInterval::all(timeline) {
        let whole = of_cluster(timeline, &interval);
        let mut ends = BTreeMap::new();
        for search in &interval.searches {
            let is_covered = whole.as_ref().is_some_and(|whole| {
                search.first >= whole.from || (timeline.part.between(search.first, whole.from) <= 2 * SECOND)
            });
            let mut gap = of_server(timeline, &interval, search);
            gap.since = gap.since.max(ends.insert(search.server, gap.until + 1).unwrap_or(0)).min(gap.from);
            if !is_covered && !is_catching_up(timeline, &interval, search, &gap) {
                gaps.push(gap);
            }
        }
        gaps.extend(whole);
    }
    gaps.sort_by_key(|gap| gap.from);
    gaps
}

/// Returns true if a server only needs a moment to learn of a leader that another log shows.
fn is_catching_up(timeline: &Timeline, interval: &LeaderInterval, search: &LeaderSearch, gap: &Gap) -> bool {
    let part = timeline.part;
    let has_known_no_leader = || {
        let before = timeline.facts_of(search.server, interval.facts.start..search.first);
        search.rounds == 0
            || search.start.is_some()
            || (before.len() < 3 && part.between(interval.facts.start, search.first) < SECOND)
    };
    let has_other_leader =
        interval.leader.is_some_and(|leader| leader != search.server && timeline.has_log(leader));
    has_other_leader
        && search.rounds < 2
        && gap.length(part) < SECOND
        && gap.until < interval.facts.end
        && has_known_no_leader()
}

fn of_server(timeline: &Timeline, interval: &LeaderInterval, search: &LeaderSearch) -> Gap {
    let part = timeline.part;
    let end = match search.end {
        SearchEnd::Found(found) => Some(found),
        // A server that became a follower well before the next win may have followed the old leader again.
        SearchEnd::Open => interval.next.map(|next| next.first).filter(|&next| {
            search.became_follower.is_none_or(|became_follower| part.between(became_follower, next) <= SECOND)
        }),
        SearchEnd::Interrupted | SearchEnd::Expired => None,
    };
    let from = search.first;
    // The old leader's exit counts as the cause only if the search begins soon after it.
    let reach = if interval.leader == Some(search.server) { 0 } else { MAX_DETECTION };
    let is_recent = |leader_exit: u32| part.between(leader_exit, from) <= reach;
    // A follower of hashicorp/raft does not log that it found a leader after its start. Its timeout would
    // name that leader.
    let is_fresh = |&start: &u32| {
        let is_sure = part.fact(start).term.is_some()
            || part.fact(from).kind == Kind::TimesOut
            || part.fact(from).term.is_some_and(|term| term <= 2);
        part.between(start, from) <= if is_sure { MAX_DETECTION } else { SECOND }
    };
    Gap {
        server: Some(search.server),
        confirming_servers: vec![search.server],
        since: timeline.first_fact_within(from, WARNING_TIME).max(interval.facts.start),
        from,
        onset: if interval.leader_exit == Some(from) || part.fact(from).kind == Kind::LosesQuorum {
            Onset::at_leader_exit(timeline, from)
        } else {
            Onset::Unknown
        },
        until: end.unwrap_or(search.last),
        is_closed: end.is_some(),
        is_ongoing: is_still_searching(timeline, interval, search)
            && part.between(from, search.last) >= MIN_ONGOING,
        down: None,
        leader: interval.leader.filter(|_| interval.leader_exit.is_none_or(is_recent)),
        leader_exit: interval
            .leader_exit
            .filter(|&leader_exit| leader_exit <= from && is_recent(leader_exit)),
        start: search.start.filter(is_fresh),
        is_inferred: part.guessed.is_some()
            || part.has_cut_lines
            || timeline.silences.has_campaign(part, search.server, from, search.last),
    }
}

fn is_still_searching(timeline: &Timeline, interval: &LeaderInterval, search: &LeaderSearch) -> bool {
    let part = timeline.part;
    interval.next.is_none()
        && search.end == SearchEnd::Open
        && part.has_clock
        && !part.is_test
        && timeline.end_of_log(search.server) <= Some(part.fact(search.last).at + MAX_SILENCE)
        && part.between(search.last, part.facts.len() as u32 - 1) <= MAX_SILENCE
}

/// Returns the period at the end of an interval in which the whole cluster had no leader. The lines must show
/// that the old leader was gone, and rule out any other leader.
fn of_cluster(timeline: &Timeline, interval: &LeaderInterval) -> Option<Gap> {
    let part = timeline.part;
    let latest = interval.searches.iter().map(|search| search.last).max();
    let until = interval.next.map(|next| next.first).or(latest)?;
    let is_lasting = |search: &&LeaderSearch| match search.end {
        SearchEnd::Open => interval.next.is_some() || part.between(search.last, until) <= MAX_SILENCE,
        SearchEnd::Interrupted => interval.last_seen_alive < Some(search.last),
        SearchEnd::Expired | SearchEnd::Found(_) => false,
    };
    let is_voter = |server: u32| timeline.voters.includes(server, part.fact(until).at);
    let searches: Vec<&LeaderSearch> =
        interval.searches.iter().filter(is_lasting).filter(|search| is_voter(search.server)).collect();
    let (from, onset) = beginning(timeline, interval, &searches).filter(|(from, _)| *from <= until)?;
    let absent = interval.views.iter().filter(|(_, view)| {
        view.absence.is_some_and(|absence| match part.fact(absence).kind {
            Kind::Stops => absence <= until,
            _ => absence >= from && interval.next.is_some(),
        })
    });
    let mut confirming_servers: BTreeSet<u32> =
        absent.map(|(&server, _)| server).filter(|&server| is_voter(server)).collect();
    confirming_servers.extend(searches.iter().map(|search| search.server));
    let ongoing = || searches.iter().filter(|search| is_still_searching(timeline, interval, search));
    let running: Vec<u32> = ongoing().map(|search| search.server).collect();
    let down = ongoing().next().map(|search| Down::of(timeline, search.first, &running));
    confirming_servers.extend(down.iter().flat_map(|down| &down.servers));
    let down = down.filter(|down| down.prevents_quorum(timeline));
    let win = interval.next.filter(|next| next.win.is_some());
    confirming_servers.extend(win.map(|win| win.leader));

    let terms = interval.term.zip(win.and_then(|win| win.term));
    let is_next_term = terms.is_some_and(|(old, new)| old.checked_add(1) == Some(new));
    let has_all_logs = win.is_some()
        && !timeline.silences.cuts.contains(&interval.facts.start)
        && timeline.complete_from.is_some_and(|complete| complete <= from)
        && !may_have_unlogged_leader(timeline, interval, from, until);
    let is_noticed_soon =
        searches.first().is_some_and(|first| part.between(from, first.first) <= MAX_DETECTION);
    let has_majority = confirming_servers.len() >= timeline.majority() && (is_noticed_soon || down.is_some());
    let has_leaders_log = interval.leader.is_some_and(|leader| timeline.has_log(leader));
    let is_shown = (is_next_term && has_leaders_log)
        || ((has_all_logs || has_majority) && !interval.has_hidden_leader && !part.has_cut_lines);
    // A second leader of a term does not end the leadership of the first.
    let is_second_leader = terms.is_some_and(|(old, new)| old == new) && interval.leader_exit.is_none();
    if !is_shown || is_second_leader || part.guessed.is_some() {
        return None;
    }
    confirming_servers.extend(interval.leader.filter(|_| interval.leader_exit.is_some()));
    Some(Gap {
        server: None,
        confirming_servers: confirming_servers.into_iter().collect(),
        since: timeline.first_fact_within(from, WARNING_TIME).max(interval.facts.start),
        from,
        onset,
        until,
        is_closed: interval.next.is_some(),
        is_ongoing: down.is_some() || (!running.is_empty() && part.between(from, until) >= MIN_ONGOING),
        down,
        leader: interval.leader,
        leader_exit: interval.leader_exit,
        start: Some(from).filter(|&from| part.fact(from).kind == Kind::Starts),
        is_inferred: !(is_next_term && onset == Onset::Logged),
    })
}

/// Returns true if a log ends before the next win, and its server may have led after its last line.
fn may_have_unlogged_leader(timeline: &Timeline, interval: &LeaderInterval, from: u32, until: u32) -> bool {
    let part = timeline.part;
    let has_room = match interval.term.zip(interval.next.and_then(|next| next.term)) {
        // Each term has a candidate. If none is logged, lines are missing.
        Some((old, new)) => {
            let facts = interval.facts.clone().map(|index| part.fact(index));
            let terms = facts.filter(|fact| fact.kind == Kind::Stands).filter_map(|fact| fact.term);
            let terms_with_candidate: BTreeSet<u64> =
                terms.filter(|&term| old < term && term < new).collect();
            terms_with_candidate.len() as u64 + 1 < new.saturating_sub(old)
        }
        None => {
            interval.leader.is_some() && !timeline.names_leaders && part.between(from, until) > MAX_DETECTION
        }
    };
    has_room && timeline.writers.iter().any(|&server| timeline.facts_of(server, until..u32::MAX).is_empty())
}

/// Returns true if other servers lose the leader before the writer of `first` times out again. When a leader
/// fails, all its followers notice that soon. If they do not, that writer was cut off.
fn is_confirmed_soon(timeline: &Timeline, first: u32, confirmed: u32) -> bool {
    let part = timeline.part;
    let own = timeline.facts_of(part.fact(first).server, first..confirmed);
    let rounds = |kind| own.iter().filter(|&&index| part.fact(index).kind == kind).count();
    part.between(first, confirmed) <= MAX_DETECTION && rounds(Kind::Stands) < 2 && rounds(Kind::Probes) < 2
}

/// Returns the first fact that shows the cluster without a working leader.
fn beginning(
    timeline: &Timeline,
    interval: &LeaderInterval,
    searches: &[&LeaderSearch],
) -> Option<(u32, Onset)> {
    let part = timeline.part;
    let mut servers = BTreeSet::new();
    let majority_lost =
        searches.iter().filter(|search| servers.insert(search.server)).nth(timeline.majority() - 1);
    let majority_lost = majority_lost.map(|search| search.first);
    let Some(leader) = interval.leader else {
        let first = searches.first().map(|search| search.first).or(interval.next.map(|next| next.first))?;
        let starts = interval.views.values().filter_map(|view| view.start);
        let starts = starts.filter(|&start| timeline.voters.named.contains(&part.fact(start).server));
        let starts: Vec<u32> = starts.filter(|&start| part.between(start, first) <= MAX_SILENCE).collect();
        if starts.len() >= timeline.majority() {
            return Some((starts.into_iter().fold(first, u32::min), Onset::Unknown));
        }
        // One server may have been cut off for long, while the others had a leader.
        let confirmed = majority_lost.or(interval.next.map(|next| next.first))?;
        let near = searches.iter().find(|search| is_confirmed_soon(timeline, search.first, confirmed));
        return near.map(|search| (search.first, Onset::Unknown));
    };
    let step_down = interval
        .leader_exit
        .filter(|&leader_exit| !matches!(part.fact(leader_exit).kind, Kind::Starts | Kind::Recovers));
    // If the leader learns of the election only from its successor's heartbeat, the outage began before its
    // step-down.
    let is_late = |leader_exit: u32| {
        let before = timeline
            .facts_of(leader, interval.facts.start..leader_exit)
            .last()
            .map(|&index| part.fact(index));
        before.is_some_and(|fact| fact.kind == Kind::Receives && fact.message == Some(Message::Append))
    };
    let step_down = step_down.filter(|&leader_exit| {
        !is_late(leader_exit) || searches.iter().all(|search| search.first >= leader_exit)
    });
    if let Some(leader_exit) = step_down.filter(|&leader_exit| {
        majority_lost.is_none_or(|majority_lost| part.between(majority_lost, leader_exit) < SECOND)
    }) {
        return Some((leader_exit, Onset::at_leader_exit(timeline, leader_exit)));
    }
    // A follower that loses the leader long before the others do was cut off.
    let running = searches.iter().filter(|search| search.start.is_none() && search.server != leader);
    let confirmed = running.take(timeline.majority()).last().map_or(0, |search| search.first);
    // A server that has started and needs more than one pre-vote and one election may be cut off.
    let is_fresh = |search: &LeaderSearch| search.start.is_some() && search.rounds <= 2;
    let missing = searches
        .iter()
        .filter(|search| is_fresh(search) || timeline.may_have_lost(search.first, Some(leader)));
    let noticed = missing.map(|search| search.first).find(|&first| {
        is_confirmed_soon(timeline, first, confirmed)
            && interval.last_seen_alive.is_none_or(|seen_alive| part.between(first, seen_alive) < SECOND)
    });
    let noticed = [noticed, majority_lost, interval.leader_exit, interval.next.map(|next| next.first)]
        .into_iter()
        .flatten()
        .min()?;
    let own = timeline.facts_of(leader, interval.facts.start..noticed).last().copied();
    let seen_alive = interval.last_seen_alive.filter(|&seen_alive| seen_alive < noticed).or(own);
    // The connections of a killed process break at once, an election timeout before the first campaign.
    let silence = timeline
        .first_fact_within(noticed, MAX_DETECTION)
        .max(seen_alive.unwrap_or(interval.facts.start))..noticed;
    let mut broken = silence.filter(|&index| part.fact(index).kind == Kind::Unreachable);
    let from = broken.find(|&index| part.fact(index).other == Some(leader)).unwrap_or(noticed);
    Some((from, seen_alive.map_or(Onset::Unknown, Onset::After)))
}
