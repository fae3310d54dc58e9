//! Who wrote which facts, and who led when.

use super::SECOND;
use super::leader_evidence::{leader_in, names_lost_leader};
use super::silences::{Silences, term_before};
use super::voters::Voters;
use crate::model::fact::{Kind, Part, Role};
use std::collections::BTreeSet;
use std::ops::Range;

/// A follower's line about a new leader can precede the leader's own line by this much, since clocks differ.
const MAX_SKEW: u64 = 2 * SECOND;

/// The maximum distance in lines between a timeout of etcd and the line that names the lost leader.
const MAX_LINES_OF_ROUND: usize = 16;

/// One leader in one term.
#[derive(Clone, Copy)]
pub(super) struct Leadership {
    pub(super) leader: u32,
    pub(super) term: Option<u64>,
    /// The first fact that shows it.
    pub(super) first: u32,
    /// The leader's own line about its win. Without it, the leadership may have begun long before `first`.
    pub(super) win: Option<u32>,
}

pub(super) struct Timeline<'a> {
    pub(super) part: &'a Part,
    pub(super) leaderships: Vec<Leadership>,
    pub(super) voters: Voters,
    pub(super) silences: Silences,
    /// The servers that have lines of their own.
    pub(super) writers: Vec<u32>,
    /// For each server, the indexes of its facts.
    written: Vec<Vec<u32>>,
    /// The fact from which on every voter's log is there.
    pub(super) complete_from: Option<u32>,
    /// True if a follower logs each leader that it finds, as in etcd and NATS.
    pub(super) names_leaders: bool,
    /// True if the lines have the timeouts or pre-votes that come before an election.
    pub(super) shows_timers: bool,
    /// True if a line tells of a server's start.
    shows_starts: bool,
}

impl<'a> Timeline<'a> {
    pub(super) fn of(part: &'a Part) -> Timeline<'a> {
        let mut written = vec![Vec::new(); part.servers.len()];
        part.facts.iter().zip(0..).for_each(|(fact, index)| written[fact.server as usize].push(index));
        let writers =
            (0..).zip(&written).filter(|(_, own)| !own.is_empty()).map(|(server, _)| server).collect();
        // hashicorp/raft names a leader only when a server changes its role.
        let names_leaders = written.iter().any(|own| {
            let roles = || own.iter().map(|&index| part.fact(index)).filter(|fact| fact.role.is_some());
            roles().zip(roles().skip(1)).any(|(last, fact)| {
                last.kind == Kind::Follows
                    && fact.kind == Kind::Follows
                    && fact.other.is_some()
                    && fact.detail.is_none()
            })
        });
        let shows_timers = part.facts.iter().any(|fact| matches!(fact.kind, Kind::TimesOut | Kind::Probes));
        let mut timeline = Timeline {
            part,
            leaderships: Vec::new(),
            voters: Voters::of(part),
            silences: Silences::of(part, &written),
            writers,
            written,
            complete_from: None,
            names_leaders,
            shows_timers,
            shows_starts: part.facts.iter().any(|fact| fact.kind == Kind::Starts),
        };
        let first_facts =
            timeline.voters.named.iter().filter_map(|&voter| timeline.written[voter as usize].first());
        if first_facts.clone().count() == timeline.size() {
            timeline.complete_from = first_facts.max().copied();
        }
        timeline.leaderships = timeline.find_leaderships();
        timeline
    }

    /// Returns the number of voters that the cluster is taken to have.
    pub(super) fn size(&self) -> usize {
        self.voters.count
    }

    pub(super) fn majority(&self) -> usize {
        self.size() / 2 + 1
    }

    pub(super) fn has_log(&self, server: u32) -> bool {
        !self.written[server as usize].is_empty()
    }

    /// Returns the time of a server's last line, understood or not.
    pub(super) fn end_of_log(&self, server: u32) -> Option<u64> {
        Some(
            self.part.fact(*self.written[server as usize].last()?).at
                + self.part.trailing_times[server as usize],
        )
    }

    /// Returns the facts in a range that one server wrote.
    pub(super) fn facts_of(&self, server: u32, range: Range<u32>) -> &[u32] {
        let own = &self.written[server as usize];
        let own = &own[own.partition_point(|&index| index < range.start)..];
        &own[..own.partition_point(|&index| index < range.end)]
    }

    /// Returns the first fact that is at most `time` older than the given one.
    pub(super) fn first_fact_within(&self, fact: u32, time: u64) -> u32 {
        let at = self.part.fact(fact).at.saturating_sub(time);
        self.part.facts.partition_point(|fact| fact.at < at) as u32
    }

    /// Returns the same writer's fact before this one, without warnings.
    fn previous(&self, fact: u32) -> Option<u32> {
        let own = self.facts_of(self.part.fact(fact).server, 0..fact);
        own.iter().copied().rfind(|&index| !self.part.fact(index).kind.is_warning())
    }

    /// Returns the time since the writer stopped, if this is its first fact since.
    pub(super) fn downtime_before(&self, fact: u32) -> Option<u64> {
        let stop = self.previous(fact).filter(|&before| self.part.fact(before).kind == Kind::Stops)?;
        Some(self.part.between(stop, fact))
    }

    /// `leader_exit` is a leader's first fact after its leadership. If it may have stopped leading well
    /// before, as by a restart without a line, returns its last fact as leader.
    pub(super) fn before_unlogged_exit(&self, leader_exit: u32) -> Option<u32> {
        let before =
            self.previous(leader_exit).filter(|&before| self.part.between(before, leader_exit) > SECOND)?;
        let fact = self.part.fact(leader_exit);
        let is_unlogged = match fact.kind {
            // A leader does not campaign, so a line is missing.
            Kind::TimesOut | Kind::Probes | Kind::Stands => true,
            Kind::Follows if self.part.fact(before).kind == Kind::Stopping => true,
            // hashicorp/raft has the same line for a start and a step-down. A peer's log tells them apart.
            Kind::Follows => {
                let is_bare = fact.term.is_none() && fact.other.is_none();
                is_bare && self.shows_timers && !self.shows_starts && self.writers.len() == 1
            }
            _ => false,
        };
        is_unlogged.then_some(before)
    }

    /// Returns true for an election without the usual timeout or pre-vote, as after a transfer that only the
    /// old leader logs.
    pub(super) fn is_without_timeout(&self, fact: u32) -> bool {
        let is_timer = |index| matches!(self.part.fact(index).kind, Kind::TimesOut | Kind::Probes);
        self.shows_timers
            && self.part.fact(fact).kind == Kind::Stands
            && self.previous(fact).is_some_and(|before| !is_timer(before))
    }

    /// Returns false if the writer of a timeout or a campaign was not following `leader` just before, or any
    /// leader if that is `None`. A server that was already cut off tells nothing about the present leader.
    pub(super) fn may_have_lost(&self, index: u32, leader: Option<u32>) -> bool {
        let fact = self.part.fact(index);
        let may_be_leader = |server: u32| leader.is_none_or(|leader| leader == server);
        if fact.kind == Kind::LosesQuorum {
            return may_be_leader(fact.server);
        }
        let later = self
            .facts_of(fact.server, index..u32::MAX)
            .iter()
            .take(MAX_LINES_OF_ROUND)
            .map(|&next| self.part.fact(next));
        let mut round = later.take_while(|next| next.at <= fact.at + SECOND && leader_in(next).is_none());
        if let Some(loss) = round.find(|next| names_lost_leader(self.part, next)) {
            return loss.other.is_none_or(may_be_leader);
        }
        // etcd logs a timeout with its term, and always names the leader if it had one.
        if self.part.is_verified_format
            && self.names_leaders
            && fact.kind == Kind::TimesOut
            && fact.term.is_some()
        {
            return false;
        }

        let earlier = self.facts_of(fact.server, 0..index).iter().map(|&before| self.part.fact(before));
        let Some(last) = earlier.rev().find(|before| before.role.is_some() && before.kind != Kind::State)
        else {
            return true;
        };
        let has_left_term = last.term.zip(fact.term).is_some_and(|(old, new)| old < term_before(fact, new));
        match last.kind {
            Kind::Stands | Kind::Probes if self.shows_timers => false,
            _ if self.names_leaders => !has_left_term && leader_in(last).is_some_and(may_be_leader),
            _ => true,
        }
    }

    fn find_leaderships(&self) -> Vec<Leadership> {
        let (mut leaderships, mut seen) = (Vec::<Leadership>::new(), BTreeSet::new());
        let mut roles = vec![None; self.written.len()];
        let mut step_downs = vec![None; self.written.len()];
        for (fact, index) in self.part.facts.iter().zip(0..) {
            let role_before = roles[fact.server as usize];
            roles[fact.server as usize] = fact.role.or(role_before);
            if role_before == Some(Role::Leader) && fact.role == Some(Role::Follower) {
                step_downs[fact.server as usize] = Some(index);
            }
            let Some(leader) = leader_in(fact) else { continue };
            let (term, win) = (fact.term, (fact.kind == Kind::Leads).then_some(index));
            let is_repeated = term.is_some_and(|term| !seen.insert((leader, term)));
            let Some(last) = leaderships.last_mut() else {
                leaderships.push(Leadership { leader, term, first: index, win });
                continue;
            };
            let is_back = leader != fact.server
                && step_downs[leader as usize]
                    .is_some_and(|down| last.first < down && self.part.between(down, index) > MAX_SKEW);
            let is_same = last.leader == leader
                && match (last.term, term) {
                    _ if win.and(last.win).is_some() && role_before != Some(Role::Leader) => false,
                    (Some(old), Some(new)) => old == new,
                    _ if is_back => false,
                    _ => win.is_none() || self.part.between(last.first, index) <= MAX_SKEW,
                };
            let is_stale = match term {
                Some(_) => is_repeated || term < last.term,
                None if leader == fact.server => role_before == Some(Role::Leader),
                // A follower may name a former leader. If the leader's own log covers this time, that log has
                // the win.
                None => {
                    roles[leader as usize].is_some() && !self.facts_of(leader, index..u32::MAX).is_empty()
                }
            };
            if is_same {
                (last.term, last.win) = (last.term.or(term), last.win.or(win));
            } else if win.is_some() || !is_stale {
                leaderships.push(Leadership { leader, term, first: index, win });
            }
        }
        leaderships
    }
}
