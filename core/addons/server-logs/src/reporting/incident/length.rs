//! The length of an outage: what the lines prove, and an estimate for the time in which nobody had noticed
//! it.

use super::gaps::{Gap, MAX_DETECTION, Onset};
use super::leader_evidence::{MAX_SILENCE, leader_in, names_lost_leader};
use super::reasons::Reason;
use super::{Analysis, SECOND};
use crate::model::fact::{Kind, Part};
use crate::model::report::Length;

/// Returns the median time between two campaigns of a server in one outage, or else the program's fixed
/// timeout.
pub(super) fn election_timeout(part: &Part) -> Option<u64> {
    let (mut last, mut waits) = (vec![None; part.servers.len()], Vec::new());
    for fact in part.facts.iter().filter(|fact| fact.role.is_some() && fact.kind != Kind::State) {
        if fact.kind == Kind::Leads {
            last.fill(None);
        }
        let before = last[fact.server as usize].replace((fact.kind, fact.at));
        let before =
            before.filter(|&(kind, _)| kind == fact.kind && matches!(kind, Kind::Stands | Kind::Probes));
        waits.extend(
            before.map(|(_, at)| fact.at - at).filter(|wait| (SECOND / 10..=MAX_SILENCE).contains(wait)),
        );
    }
    waits.sort_unstable();
    waits.get(waits.len().saturating_sub(1) / 2).copied().or(part.election_timeout)
}

impl Analysis<'_> {
    pub(super) fn length(&self, gap: &Gap, reason: Reason) -> Option<Length> {
        let (least, most, likely) = (gap.length(self.part), self.most(gap), self.likely(gap, reason));
        let shortest = self.clock.length(least);
        let text = match (likely, most) {
            (Some(likely @ 1000..), _) => format!("about {}", self.clock.length(likely)),
            (_, Some(most)) if most - least < SECOND / 10 => shortest,
            _ if self.is_noticed_late(gap, reason) && least < 1000 => "about one election timeout".into(),
            _ if self.is_noticed_late(gap, reason) => format!("{shortest} plus about one election timeout"),
            (_, Some(most)) if least < 1000 => format!("at most {}", self.clock.length(most)),
            _ if least < 1000 => "an unknown time".into(),
            _ => format!("at least {shortest}"),
        };
        self.part.has_clock.then_some(Length { text, least, most, likely })
    }

    /// Returns the length by which outages are compared.
    pub(super) fn weight(&self, gap: usize) -> u64 {
        self.likely(&self.gaps[gap], self.reasons[gap]).unwrap_or(self.gaps[gap].length(self.part))
    }

    pub(super) fn sentence(&self, gap: &Gap, length: Option<&Length>) -> String {
        let who = gap
            .server
            .map_or("The cluster had".into(), |server| format!("{} knew", self.part.server(server)));
        let end = if gap.is_closed { "" } else { "; no understood line shows the end" };
        let is_cut = gap
            .confirming_servers
            .iter()
            .any(|&server| self.timeline.silences.has_campaign(self.part, server, gap.from, gap.until));
        let end =
            if is_cut { format!("; missing lines may hide a brief leadership{end}") } else { end.into() };
        let span = self.clock.span(gap.from, gap.until);
        let Some(length) =
            length.filter(|length| length.least >= 1000 || length.most.or(length.likely).is_some())
        else {
            return format!("{who} no leader {span}{end}.");
        };
        match gap.onset {
            Onset::After(seen_alive) if self.part.between(seen_alive, gap.from) >= SECOND / 10 => format!(
                "{who} no leader for {}. The lines show it {span}, but not its beginning, which was after a sign of life of the old leader at {}{end}.",
                length.text,
                self.clock.text(seen_alive)
            ),
            _ if length.likely.is_some() => format!(
                "{who} no leader for {}. The lines show it {span}, but not its beginning{end}.",
                length.text
            ),
            _ => format!("{who} no leader for {}, {span}{end}.", length.text),
        }
    }

    fn most(&self, gap: &Gap) -> Option<u64> {
        match gap.onset {
            Onset::Logged if gap.is_closed => Some(gap.length(self.part)),
            Onset::After(seen_alive) if gap.is_closed => Some(self.part.between(seen_alive, gap.until)),
            _ => None,
        }
    }

    fn likely(&self, gap: &Gap, reason: Reason) -> Option<u64> {
        let unnoticed = self.election_timeout.filter(|_| self.is_noticed_late(gap, reason))?;
        Some((gap.length(self.part) + unnoticed).min(self.most(gap).unwrap_or(u64::MAX)))
    }

    /// Returns true if the outage's first line is by a follower whose election timer has run out.
    fn is_noticed_late(&self, gap: &Gap, reason: Reason) -> bool {
        let is_handed_over = matches!(reason, Reason::Transfer | Reason::Shutdown | Reason::LeaderLeft);
        // A leader that steps down as its successor wins was alive, so the election may have been asked for.
        // If it never logs a step-down, as for a stream of NATS, a lone win can be a transfer too.
        let later = gap.leader.map_or(&[][..], |leader| self.timeline.facts_of(leader, gap.from..u32::MAX));
        let was_alive = reason == Reason::Unknown
            && match later.first() {
                Some(&next) if self.part.fact(next).kind != Kind::Leads => {
                    self.part.between(gap.from, next) < SECOND / 20
                }
                _ => gap.from == gap.until,
            };
        // A server that has found no leader since its start cannot know how long the leader has been gone.
        let first = self.part.fact(gap.from);
        let recent = self
            .timeline
            .facts_of(first.server, self.timeline.first_fact_within(gap.from, MAX_DETECTION)..gap.from);
        let has_just_started = self.timeline.names_leaders
            && !names_lost_leader(self.part, first)
            && recent
                .iter()
                .rev()
                .map(|&index| self.part.fact(index))
                .take_while(|fact| leader_in(fact).is_none())
                .any(|fact| fact.kind == Kind::Starts);
        gap.server.is_none()
            && gap.is_closed
            && gap.leader.is_some()
            && gap.onset != Onset::Logged
            && gap.leader_exit != Some(gap.from)
            && !is_handed_over
            && !was_alive
            && !has_just_started
            && !self.timeline.is_without_timeout(gap.from)
            && !matches!(self.part.fact(gap.from).kind, Kind::Unreachable | Kind::Starts | Kind::Recovers)
    }
}
