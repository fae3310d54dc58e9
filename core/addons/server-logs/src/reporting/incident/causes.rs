//! Finds in the lines around an outage why it began, and why it lasted.

use super::gaps::{Gap, MAX_DETECTION, Onset};
use super::leader_evidence::{leader_in, names_lost_leader};
use super::reasons::Reason;
use super::timeline::Timeline;
use super::{SECOND, places};
use crate::model::fact::{Detail, Fact, Kind, Message, Part};
use crate::model::prose::{duration, list, times};
use crate::model::report::Basis::{self, Inferred, Logged};
use crate::model::report::Cause;
use std::collections::{BTreeMap, BTreeSet};

/// The number of the old leader's next facts that are searched for its restart.
const MAX_LOOK_AHEAD: usize = 16;

pub(super) struct Explanation {
    pub(super) reason: Reason,
    basis: Basis,
    sentence: String,
    facts: Vec<u32>,
}

impl Explanation {
    pub(super) fn into_cause(self, part: &Part) -> Cause {
        let entry = self.reason.entry();
        Cause {
            id: entry.id.into(),
            title: entry.title.into(),
            sentence: self.sentence,
            basis: self.basis,
            places: places(part, &self.facts),
            lesson: entry.lesson.into(),
            advice: entry.advice.into(),
        }
    }
}

/// The lines around one outage.
pub(super) struct Evidence<'a> {
    timeline: &'a Timeline<'a>,
    part: &'a Part,
    gap: &'a Gap,
    pub(super) history: Vec<u32>,
}

impl<'a> Evidence<'a> {
    pub(super) fn of(timeline: &'a Timeline, gap: &'a Gap) -> Evidence<'a> {
        Evidence { timeline, part: timeline.part, gap, history: gap.history(timeline) }
    }

    /// Returns why the outage began. The cause is unknown if it depends on who wrote some lines, and that is
    /// not known.
    pub(super) fn cause(&self) -> Explanation {
        let cause = self.best_explanation();
        if !self.has_unattributed_lines(cause.reason) {
            return cause;
        }
        let sentence = "The cause depends on who wrote some lines that do not name their server. \
            Give each server's log as a file of its own.";
        Explanation {
            reason: Reason::Unknown,
            basis: Inferred,
            sentence: sentence.into(),
            facts: vec![self.gap.from],
        }
    }

    /// Returns true if a line without a writer, from before the outage or its start, could outrank `reason`.
    fn has_unattributed_lines(&self, reason: Reason) -> bool {
        let onset = self.part.fact(self.gap.from).at;
        let recently = onset.saturating_sub(MAX_DETECTION);
        // A leader that was shut down may be missed much later, if the others were down too.
        let last_of_leader =
            self.gap.leader.and_then(|leader| self.timeline.facts_of(leader, 0..self.gap.from).last());
        let earliest = last_of_leader.map_or(recently, |&last| recently.min(self.part.fact(last).at));

        let is_indirect = matches!(
            reason,
            Reason::UnreachablePeer
                | Reason::HigherTerm
                | Reason::MissedHeartbeats
                | Reason::FailedPreVotes
                | Reason::FailedElections
                | Reason::Unknown
        );
        let lines = &self.part.unattributed;
        let near = lines[lines.partition_point(|&(at, _)| at < earliest)..].iter();
        near.take_while(|&&(at, _)| !self.part.has_clock || at <= onset + SECOND).any(
            |&(at, kind)| match kind {
                Kind::NoLeader | Kind::Overloaded | Kind::WrongCluster => false,
                Kind::SlowDisk | Kind::Unreachable => is_indirect && at >= recently,
                Kind::Stops => reason != Reason::LostQuorum,
                _ => at >= recently,
            },
        )
    }

    /// Returns the cause by the attributed lines. What the old leader says of itself outranks what its
    /// followers noticed.
    fn best_explanation(&self) -> Explanation {
        self.lost_quorum()
            .or_else(|| self.departure(Reason::LeaderLeft, &[Kind::Leaves], "left the cluster"))
            .or_else(|| self.departure(Reason::Shutdown, &[Kind::Stopping, Kind::Stops], "was shut down"))
            .or_else(|| self.transfer())
            .or_else(|| self.recovery().filter(|recovery| recovery.facts[0] <= self.gap.from))
            .or_else(|| self.no_majority())
            .or_else(|| self.not_voter().filter(|_| self.gap.server.is_some()))
            .or_else(|| self.crash())
            .or_else(|| self.start())
            .or_else(|| self.slow_leader())
            .or_else(|| self.unreachable_leader())
            .or_else(|| self.higher_term())
            // An excerpt can begin in the middle of a loop, where a timeout only starts the next round.
            .or_else(|| {
                self.failed_rounds().filter(|_| self.lost_leader().is_none() && self.gap.leader_exit.is_none())
            })
            .or_else(|| self.missed_heartbeats())
            .unwrap_or_else(|| Explanation {
                reason: Reason::Unknown,
                basis: Inferred,
                sentence: match self.gap.leader_exit.filter(|&leader_exit| leader_exit == self.gap.from) {
                    Some(leader_exit) if self.gap.onset != Onset::Logged => format!(
                        "{} no longer led, and no understood line says whether it had stepped down or restarted.",
                        self.writer(leader_exit)
                    ),
                    Some(leader_exit) => format!(
                        "{} stepped down as leader, and no understood line says why.",
                        self.writer(leader_exit)
                    ),
                    None => "No understood line gives the cause.".into(),
                },
                facts: vec![self.gap.from],
            })
    }

    /// Returns what else was logged that can start or prolong an outage, the most informative first.
    pub(super) fn factors(&self, cause: Reason) -> Vec<Explanation> {
        let all = [
            self.no_majority(),
            self.recovery(),
            self.not_voter(),
            self.logged(Reason::WrongCluster, &[Kind::WrongCluster], "logged a cluster id mismatch"),
            self.transfer(),
            self.failed_rounds(),
            self.logged(Reason::Shutdown, &[Kind::Stopping, Kind::Stops], "logged a shutdown"),
            self.logged(Reason::SlowDisk, &[Kind::SlowDisk], "warned of a slow disk"),
            self.unreachable_peers(),
            self.logged(
                Reason::Overload,
                &[Kind::Overloaded],
                "warned of late heartbeats or slow processing",
            ),
        ];
        all.into_iter().flatten().filter(|factor| factor.reason != cause).collect()
    }

    fn lost_quorum(&self) -> Option<Explanation> {
        let line = self.at_onset(SECOND).find(|&index| {
            let fact = self.part.fact(index);
            fact.kind == Kind::LosesQuorum && (self.is_by_leader(fact) || self.gap.server.is_some())
        })?;
        let sentence = format!("{} stepped down as leader for lack of a quorum.", self.writer(line));
        Some(Explanation { reason: Reason::LostQuorum, basis: Logged, sentence, facts: vec![line] })
    }

    fn departure(&self, reason: Reason, kinds: &[Kind], what: &str) -> Option<Explanation> {
        let last_as_leader =
            self.gap.leader_exit.and_then(|leader_exit| self.timeline.before_unlogged_exit(leader_exit));
        let line = self.at_onset(MAX_DETECTION).chain(self.gap.leader_exit).chain(last_as_leader).find(
            |&index| {
                let fact = self.part.fact(index);
                kinds.contains(&fact.kind)
                    && self.is_by_leader(fact)
                    && self.part.between(self.gap.from, index) <= SECOND / 10
            },
        )?;
        let sentence = format!("The leader {} {what}.", self.writer(line));
        Some(Explanation { reason, basis: Logged, sentence, facts: vec![line] })
    }

    fn no_majority(&self) -> Option<Explanation> {
        let down = self.gap.down.as_ref()?;
        let sentence = format!("{}.", down.describe(self.timeline));
        Some(Explanation { reason: Reason::NoMajority, basis: Inferred, sentence, facts: down.facts.clone() })
    }

    fn not_voter(&self) -> Option<Explanation> {
        let line = self.during().find(|&index| self.part.fact(index).detail == Some(Detail::NotVoter))?;
        let sentence =
            format!("{} is not a voter in its configuration, so it started no election.", self.writer(line));
        Some(Explanation { reason: Reason::NotVoter, basis: Logged, sentence, facts: vec![line] })
    }

    fn transfer(&self) -> Option<Explanation> {
        // A leader waits for its target to catch up, but the target campaigns at once.
        let by_leader =
            self.at_onset(MAX_DETECTION).filter(|&index| self.is_by_leader(self.part.fact(index)));
        let lines = by_leader.filter(|_| self.gap.leader_exit.is_some()).chain(self.at_onset(SECOND));
        let facts: Vec<u32> = lines.filter(|&index| self.part.fact(index).kind == Kind::Transfers).collect();
        let sentence = self.part.describe(*facts.first()? as usize);
        Some(Explanation { reason: Reason::Transfer, basis: Logged, sentence, facts })
    }

    fn recovery(&self) -> Option<Explanation> {
        let facts = self.recent(&[Kind::Recovers, Kind::Restores]);
        let sentence = self.part.describe(*facts.first()? as usize);
        Some(Explanation { reason: Reason::Recovery, basis: Logged, sentence, facts })
    }

    fn crash(&self) -> Option<Explanation> {
        let later = self.leaders_next_facts();
        let start = *later.iter().find(|&&index| !self.part.fact(index).kind.is_warning())?;
        if !matches!(self.part.fact(start).kind, Kind::Starts | Kind::Recovers)
            || self.part.between(later[0], start) > SECOND
            || self.gap.leader_exit.is_some_and(|leader_exit| leader_exit < start)
            || self.leader_returns()
            || (self.gap.until < start && leader_in(self.part.fact(self.gap.until)) == self.gap.leader)
        {
            return None;
        }
        let sentence = format!(
            "The leader {} later started again, and no understood line says whether it had crashed or been stopped.",
            self.writer(start)
        );
        Some(Explanation {
            reason: Reason::Restart,
            basis: Inferred,
            sentence,
            facts: vec![self.gap.from, start],
        })
    }

    fn start(&self) -> Option<Explanation> {
        let start = self.gap.start?;
        let facts = if self.gap.server.is_some() { vec![start] } else { self.recent(&[Kind::Starts]) };
        // Bootstrapping writes term 1, so the first election is for term 2 at most.
        let is_new = match self.part.fact(start).term {
            Some(term) => term <= 1,
            None => self.during().find_map(|index| self.part.fact(index).term).is_some_and(|term| term <= 2),
        };
        let (reason, how) = if is_new && self.gap.leader.is_none() {
            (Reason::FirstStart, ", with the term of a new cluster")
        } else {
            (Reason::Start, "")
        };
        let downtime =
            self.timeline.downtime_before(start).filter(|_| self.part.has_clock && facts.len() == 1);
        let when =
            downtime.map(|time| format!(", {} after its shutdown", duration(time))).unwrap_or_default();
        let sentence = format!("{} had just started{when}{how}.", self.writers(&facts));
        Some(Explanation { reason, basis: Inferred, sentence, facts })
    }

    fn slow_leader(&self) -> Option<Explanation> {
        // A slow write is logged when it ends, which can be after the election.
        let next = self.leaders_next_facts().first().copied();
        let next = next.filter(|&next| self.part.between(self.gap.from, next) <= MAX_DETECTION);
        let lines = self.at_onset(MAX_DETECTION / 3).chain(next).filter(|&index| {
            self.part.fact(index).kind == Kind::SlowDisk && self.is_by_leader(self.part.fact(index))
        });
        let facts: Vec<u32> = lines.collect();
        let sentence = format!(
            "The leader {} warned of a slow disk at that time, which may have delayed its heartbeats.",
            self.writer(*facts.first()?)
        );
        Some(Explanation { reason: Reason::SlowDisk, basis: Inferred, sentence, facts })
    }

    fn unreachable_leader(&self) -> Option<Explanation> {
        let leader = self.lost_leader()?;
        let mut facts = self.recent(&[Kind::Unreachable]);
        facts
            .retain(|&index| index <= self.gap.from && self.part.peer(self.part.fact(index)) == Some(leader));
        let sentence = format!(
            "{} could not reach the leader {leader}, which may have been down or cut off.",
            self.writers(&facts)
        );
        (!facts.is_empty()).then_some(Explanation {
            reason: Reason::UnreachablePeer,
            basis: Inferred,
            sentence,
            facts,
        })
    }

    fn higher_term(&self) -> Option<Explanation> {
        let first = self.part.fact(self.gap.from);
        let line = self.at_onset(SECOND / 10).find(|&index| {
            let fact = self.part.fact(index);
            let is_received =
                index <= self.gap.from && fact.kind == Kind::Receives && fact.message_term.get() > fact.term;
            fact.server == first.server && (is_received || fact.detail == Some(Detail::HigherTerm))
        })?;
        let fact = self.part.fact(line);
        // A peer's first campaign comes from missed heartbeats. With stamps in whole seconds, a paused leader
        // seems to hear of it at once, from the candidate or from a voter.
        let has_timed_out = |earlier: &Fact| earlier.kind == Kind::TimesOut && earlier.server != fact.server;
        if fact.message_term.get() == fact.term.map(|term| term + 1)
            && self.at_onset(2 * SECOND).any(|index| index < line && has_timed_out(self.part.fact(index)))
        {
            return None;
        }
        let what = match first.kind {
            _ if self.gap.leader_exit == Some(self.gap.from) => "stepped down as leader",
            Kind::NoLeader => "left its leader",
            _ => return None,
        };
        let peer = self.part.peer(fact).unwrap_or("a peer");
        let term =
            fact.message_term.get().map_or("a higher term".into(), |term| format!("the higher term {term}"));
        let sentence = format!("{} {what} when {peer} sent it {term}.", self.writer(line));
        Some(Explanation {
            reason: Reason::HigherTerm,
            basis: Logged,
            sentence,
            facts: vec![line, self.gap.from],
        })
    }

    fn missed_heartbeats(&self) -> Option<Explanation> {
        let reason = Reason::MissedHeartbeats;
        let has_stepped_down = self.gap.leader_exit.is_some_and(|leader_exit| leader_exit <= self.gap.from);
        let leader = self.lost_leader().map(|leader| format!("the leader {leader}"));
        let mut facts: Vec<u32> = self.at_onset(2 * SECOND).collect();
        facts.retain(|&index| {
            self.part.fact(index).kind == Kind::TimesOut && (!has_stepped_down || index < self.gap.from)
        });
        let lost = self.part.servers.iter().position(|name| Some(name.as_str()) == self.lost_leader());
        let may_have_lost = |&index: &u32| self.timeline.may_have_lost(index, lost.map(|lost| lost as u32));
        if !facts.is_empty() {
            facts.retain(may_have_lost);
            let leader = leader.as_deref().unwrap_or("a leader");
            let sentence = format!("{} heard no heartbeat from {leader} in time.", self.writers(&facts));
            return (!facts.is_empty()).then_some(Explanation { reason, basis: Logged, sentence, facts });
        }
        let campaign =
            self.at_onset(0).find(|&index| matches!(self.part.fact(index).kind, Kind::Stands | Kind::Probes));
        // A leader that steps down at once was alive and in reach, as in a transfer that is not logged.
        let is_prompt = self.leaders_next_facts().first().is_some_and(|&next| {
            self.part.fact(next).kind == Kind::Follows && self.part.between(self.gap.from, next) < SECOND / 20
        });
        let campaign = campaign
            .filter(may_have_lost)
            .filter(|&line| !has_stepped_down && !is_prompt && !self.timeline.is_without_timeout(line))?;
        let sentence = format!(
            "{} began to campaign, so it probably heard no heartbeat from {}.",
            self.writer(campaign),
            leader?
        );
        Some(Explanation { reason, basis: Inferred, sentence, facts: vec![campaign] })
    }

    /// Finds the server that campaigned in vain most often. A round has failed if a line says so, or if the
    /// next one follows.
    fn failed_rounds(&self) -> Option<Explanation> {
        let (mut running, mut failed) = (BTreeMap::new(), BTreeMap::<_, Vec<u32>>::new());
        for index in self.during() {
            let fact = self.part.fact(index);
            if !matches!(fact.kind, Kind::Stands | Kind::Probes | Kind::ProbeFails) {
                continue;
            }
            let before = running.insert(fact.server, index).map(|before| (before, self.part.fact(before)));
            let (reason, line) =
                match (before.map(|(line, before)| (line, before.kind, before.term)), fact.kind) {
                    (_, Kind::ProbeFails) => (Reason::FailedPreVotes, index),
                    (Some((line, Kind::Probes, _)), Kind::Probes) => (Reason::FailedPreVotes, line),
                    (Some((_, Kind::Stands, term @ Some(_))), Kind::Stands) if term == fact.term => continue,
                    (Some((line, Kind::Stands, _)), _) => (Reason::FailedElections, line),
                    _ => continue,
                };
            failed.entry((fact.server, reason)).or_default().push(line);
        }
        let ((server, reason), mut facts) = failed.into_iter().rev().max_by_key(|(_, facts)| facts.len())?;

        if let Some(explanation) = self.rising_terms(server) {
            return Some(explanation);
        }

        // The last round counts too, unless the server wins, but its result may come after the last line.
        let kind = if reason == Reason::FailedPreVotes { Kind::Probes } else { Kind::Stands };
        let has_won = self.gap.is_closed && leader_in(self.part.fact(self.gap.until)) == Some(server);
        let last = Some(running[&server]).filter(|&last| self.part.fact(last).kind == kind && !has_won);
        facts.extend(last);
        let result = if last.is_some() && !self.gap.is_closed {
            " with no sign of success"
        } else {
            " without success"
        };
        let mut peers = BTreeSet::new();
        let requests = self.during().map(|index| self.part.fact(index)).filter(|fact| {
            fact.server == server && fact.kind == Kind::Sends && fact.message == Some(Message::PreVote)
        });
        peers.extend(requests.filter_map(|fact| self.part.peer(fact)));
        let what = if kind == Kind::Probes { "asked for pre-votes" } else { "stood for election" };
        let asked = if kind == Kind::Probes && !peers.is_empty() {
            format!("; the lines show requests to {}", list(peers))
        } else {
            String::new()
        };
        let terms: BTreeSet<Option<u64>> = facts.iter().map(|&index| self.part.fact(index).term).collect();
        let term = match terms.first() {
            Some(Some(term)) if kind == Kind::Probes && terms.len() == 1 => format!(" in term {term}"),
            _ => String::new(),
        };
        let sentence =
            format!("{} {what} {}{term}{result}{asked}.", self.part.server(server), times(facts.len()));
        let is_logged = facts.iter().all(|&index| self.part.fact(index).kind == Kind::ProbeFails);
        Some(Explanation { reason, basis: if is_logged { Logged } else { Inferred }, sentence, facts })
    }

    /// Describes elections that cannot be counted, because their lines are missing.
    fn rising_terms(&self, server: u32) -> Option<Explanation> {
        let own = self.timeline.facts_of(server, self.gap.from..self.gap.until + 1).iter().copied();
        let mut candidacies = own.filter(|&index| self.part.fact(index).kind == Kind::Stands);
        let first = candidacies.next()?;
        let last = candidacies
            .next_back()
            .filter(|&last| self.timeline.silences.has_campaign(self.part, server, first, last))?;
        let sentence = format!(
            "{} went from term {} to term {}, so it probably kept standing for election where lines are missing.",
            self.part.server(server),
            self.part.fact(first).term?,
            self.part.fact(last).term?
        );
        Some(Explanation {
            reason: Reason::FailedElections,
            basis: Inferred,
            sentence,
            facts: vec![first, last],
        })
    }

    fn unreachable_peers(&self) -> Option<Explanation> {
        let mut facts = self.recent(&[Kind::Unreachable]);
        let server =
            self.part.fact(*facts.iter().find(|&&index| index >= self.gap.from).or(facts.last())?).server;
        facts.retain(|&index| self.part.fact(index).server == server);
        let mut peers = BTreeSet::new();
        peers.extend(facts.iter().filter_map(|&index| self.part.peer(self.part.fact(index))));
        let peers = if peers.is_empty() { "a peer".into() } else { list(peers) };
        let error = self.part.connection_error(&facts).map(|error| format!(" ({error})")).unwrap_or_default();
        let sentence = format!("{} could not reach {peers}{error}.", self.part.server(server));
        Some(Explanation { reason: Reason::UnreachablePeer, basis: Logged, sentence, facts })
    }

    fn logged(&self, reason: Reason, kinds: &[Kind], what: &str) -> Option<Explanation> {
        let facts = Some(self.recent(kinds)).filter(|facts| !facts.is_empty())?;
        Some(Explanation {
            reason,
            basis: Logged,
            sentence: format!("{} {what}.", self.writers(&facts)),
            facts,
        })
    }

    /// Returns the name of the leader that was lost. A single server may have had another than the last known
    /// one, unless it names it.
    fn lost_leader(&self) -> Option<&str> {
        let named = self
            .at_onset(0)
            .map(|index| self.part.fact(index))
            .find(|fact| names_lost_leader(self.part, fact));
        let followed = |leader: &u32| {
            self.gap.server.is_none_or(|server| {
                let before =
                    self.timeline.facts_of(server, 0..self.gap.from).iter().rev().take(MAX_LOOK_AHEAD);
                let mut roles = before.map(|&index| self.part.fact(index)).filter(|fact| fact.role.is_some());
                server != *leader && roles.next().and_then(leader_in) == Some(*leader)
            })
        };
        named.and_then(|fact| self.part.peer(fact)).or(self
            .gap
            .leader
            .filter(followed)
            .map(|leader| self.part.server(leader)))
    }

    /// Returns true if only one server missed the leader, and may have heard from it again.
    fn leader_returns(&self) -> bool {
        self.gap.server.is_some_and(|server| Some(server) != self.gap.leader)
    }

    fn leaders_next_facts(&self) -> &[u32] {
        let later =
            self.gap.leader.map_or(&[][..], |leader| self.timeline.facts_of(leader, self.gap.from..u32::MAX));
        &later[..later.len().min(MAX_LOOK_AHEAD)]
    }

    /// Returns the facts from `before` microseconds before the outage's first line until just after that
    /// line.
    fn at_onset(&self, before: u64) -> impl Iterator<Item = u32> {
        let early = self
            .history
            .iter()
            .copied()
            .skip_while(move |&index| self.part.between(index, self.gap.from) > before);
        early.take_while(|&index| self.part.between(self.gap.from, index) <= SECOND / 10)
    }

    fn during(&self) -> impl Iterator<Item = u32> {
        self.history.iter().copied().filter(|index| (self.gap.from..=self.gap.until).contains(index))
    }

    /// Returns the facts of some kinds in the outage and shortly before it.
    fn recent(&self, kinds: &[Kind]) -> Vec<u32> {
        let of_kind =
            self.history.iter().copied().filter(|&index| kinds.contains(&self.part.fact(index).kind));
        of_kind.filter(|&index| self.part.between(index, self.gap.from) <= MAX_DETECTION).collect()
    }

    fn is_by_leader(&self, fact: &Fact) -> bool {
        Some(fact.server) == self.gap.leader
    }

    fn writer(&self, fact: u32) -> &str {
        self.part.server(self.part.fact(fact).server)
    }

    fn writers(&self, facts: &[u32]) -> String {
        let mut servers = BTreeSet::new();
        servers.extend(facts.iter().map(|&index| self.part.fact(index).server));
        list(servers.into_iter().map(|server| self.part.server(server)))
    }
}
