//! Reports when a part had no leader, and why.
//!
//! The changes of leader (`timeline`) divide the facts into intervals. In each, some servers search for a
//! leader (`interval`). That is an outage of the cluster only if the lines leave no room for a leader
//! elsewhere (`gaps`). The lines around it give its cause (`causes`). Each fact is visited a fixed number of
//! times, and the size of the report is bounded.

mod leader_evidence;
mod voters;
mod silences;
mod timeline;
mod interval;
mod down;
mod gaps;
mod reasons;
mod causes;
mod length;
mod warnings;
mod summary;

use super::errors::ErrorList;
use super::moments::Clock;
use crate::model::fact::{Kind, Location, Part};
use crate::model::report::{Basis, Incident, LeaderChange, Outage, Scope, Statement};
use causes::Evidence;
use gaps::{Gap, MAX_DETECTION, Onset};
use reasons::Reason;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use timeline::{Leadership, Timeline};

const SECOND: u64 = crate::reading::stamp::SECOND as u64;
const MAX_OUTAGES: usize = 50;
const MAX_LEADERS: usize = 100;
const MAX_PLACES: usize = 4;

/// Returns the report on `part`, which is one of `parts`.
pub(crate) fn incident(part: &Part, parts: &[Part], errors: &ErrorList) -> Incident {
    if part.facts.is_empty() {
        return Incident::default();
    }
    if part.merges_servers {
        return without_outages(errors);
    }
    let analysis = Analysis::of(part);
    let Analysis { timeline, clock, gaps, ranking, .. } = &analysis;
    let last = gaps.len().checked_sub(1);
    let longest = ranking.iter().copied().filter(|&gap| Some(gap) != last);
    let shown: BTreeSet<usize> = last.into_iter().chain(longest).take(MAX_OUTAGES).collect();
    let mut is_in_outage = vec![false; part.facts.len()];
    shown
        .iter()
        .flat_map(|&gap| gaps[gap].history(timeline))
        .for_each(|fact| is_in_outage[fact as usize] = true);
    let omitted = timeline.leaderships.len().saturating_sub(MAX_LEADERS);
    let (early, late) = timeline.leaderships.split_at(timeline.leaderships.len().min(MAX_LEADERS / 2));
    let incident = Incident {
        headline: analysis.headline().map(|headline| headline + "."),
        summary: Vec::new(),
        period: clock.period(),
        leaders: early
            .iter()
            .chain(&late[omitted..])
            .map(|leadership| analysis.leader_change(leadership))
            .collect(),
        leaders_omitted: omitted as u32,
        outages: shown.iter().map(|&gap| analysis.outage(&gaps[gap])).collect(),
        outages_omitted: (gaps.len() - shown.len()) as u32,
        warnings: warnings::grouped(
            part,
            clock,
            (0..part.facts.len() as u32).filter(|&fact| !is_in_outage[fact as usize]),
        ),
        missing: analysis.missing(),
        errors: errors.listed.clone(),
        errors_omitted: errors.omitted_lines,
    };
    Incident { summary: analysis.summary(&incident, parts, errors.main_error.clone()), ..incident }
}

/// Returns the report on lines whose writers cannot be told apart. Their outages and leaders would be wrong.
fn without_outages(errors: &ErrorList) -> Incident {
    let sentence = "Cannot tell when the cluster had no leader, or why: the lines seem to be by several servers, \
        and do not say who wrote them. Give each server's log as a file of its own.";
    Incident {
        summary: vec![Statement { sentence: sentence.into(), basis: Basis::Inferred, places: Vec::new() }],
        errors: errors.listed.clone(),
        errors_omitted: errors.omitted_lines,
        ..Incident::default()
    }
}

struct Analysis<'a> {
    part: &'a Part,
    timeline: Timeline<'a>,
    clock: Clock<'a>,
    election_timeout: Option<u64>,
    gaps: Vec<Gap>,
    /// The cause of each gap.
    reasons: Vec<Reason>,
    /// The indexes of the gaps: the ongoing ones, and then the longest. A final stop and the first start come last.
    ranking: Vec<usize>,
}

impl Analysis<'_> {
    fn of(part: &Part) -> Analysis<'_> {
        let timeline = Timeline::of(part);
        let gaps = gaps::find(&timeline);
        let reasons: Vec<Reason> =
            gaps.iter().map(|gap| Evidence::of(&timeline, gap).cause().reason).collect();
        let mut ranking: Vec<usize> = (0..gaps.len()).collect();
        let (clock, election_timeout) = (Clock::of(part), length::election_timeout(part));
        let analysis =
            Analysis { part, timeline, clock, election_timeout, gaps, reasons, ranking: Vec::new() };
        ranking.sort_by_cached_key(|&gap| {
            let Gap { is_ongoing, server, .. } = analysis.gaps[gap];
            (
                Reverse(is_ongoing.then_some(server.is_none())),
                analysis.is_routine(gap),
                analysis.is_final_shutdown(gap),
                Reverse(analysis.weight(gap)),
            )
        });
        Analysis { ranking, ..analysis }
    }

    /// Returns true for the first election of a new cluster.
    fn is_routine(&self, gap: usize) -> bool {
        self.reasons[gap] == Reason::FirstStart && self.gaps[gap].is_closed
    }

    /// Returns true if this gap is a graceful shutdown of all servers that ends their logs. It is no incident,
    /// because its length is only the time that the processes took to exit.
    fn is_final_shutdown(&self, gap: usize) -> bool {
        let gap = &self.gaps[gap];
        let began = self.part.fact(gap.from).at;
        let stops_then = |&server: &u32| {
            let mut facts =
                self.timeline.facts_of(server, 0..u32::MAX).iter().map(|&fact| self.part.fact(fact));
            let last = facts.rfind(|fact| matches!(fact.kind, Kind::Starts | Kind::Stops));
            last.is_some_and(|fact| fact.kind == Kind::Stops && fact.at.abs_diff(began) <= MAX_DETECTION)
        };
        !gap.is_closed
            && gap.server.is_none()
            && self.part.has_clock
            && self.timeline.writers.iter().all(stops_then)
    }

    fn leader_change(&self, leadership: &Leadership) -> LeaderChange {
        let line = leadership.win.unwrap_or(leadership.first);
        let (server, fact) = (self.part.server(leadership.leader), self.part.fact(line));
        let probably = if fact.inferred { ", probably" } else { "" };
        let term = leadership.term.map(|term| format!("{probably} in term {term}")).unwrap_or_default();
        let sentence = match leadership.win {
            Some(_) => format!("{server} became leader{term}."),
            None if fact.server == leadership.leader => format!("{server} was the leader{term}."),
            None => format!("{server} was the leader{term}, according to {}.", self.part.server(fact.server)),
        };
        LeaderChange { server: server.into(), term: leadership.term, time: self.clock.moment(line), sentence }
    }

    fn outage(&self, gap: &Gap) -> Outage {
        let evidence = Evidence::of(&self.timeline, gap);
        let cause = evidence.cause();
        let length = self.length(gap, cause.reason);
        Outage {
            sentence: self.sentence(gap, length.as_ref()),
            scope: if gap.server.is_some() { Scope::Servers } else { Scope::Cluster },
            servers: gap.confirming_servers.iter().map(|&server| self.part.server(server).into()).collect(),
            from: self.clock.moment(gap.from),
            earliest: if let Onset::After(seen_alive) = gap.onset {
                Some(self.clock.moment(seen_alive))
            } else {
                None
            },
            to: gap.is_closed.then(|| self.clock.moment(gap.until)),
            until: self.clock.moment(gap.until),
            rank: self.ranking.iter().take_while(|&&other| !std::ptr::eq(&self.gaps[other], gap)).count()
                as u32,
            length,
            factors: evidence
                .factors(cause.reason)
                .into_iter()
                .map(|factor| factor.into_cause(self.part))
                .collect(),
            cause: cause.into_cause(self.part),
            warnings: warnings::grouped(self.part, &self.clock, evidence.history.into_iter()),
        }
    }
}

/// Returns the lines of the first few facts, and that of the last.
fn places(part: &Part, facts: &[u32]) -> Vec<Location> {
    let shown: BTreeSet<&u32> = facts.iter().take(MAX_PLACES - 1).chain(facts.last()).collect();
    shown.into_iter().map(|&fact| part.fact(fact).place).collect()
}
