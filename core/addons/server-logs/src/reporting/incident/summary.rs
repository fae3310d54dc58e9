//! The first paragraph of the report, and what the logs lack.

use super::gaps::{MAX_DETECTION, Onset};
use super::leader_evidence::wins_alone;
use super::reasons::Reason;
use super::{Analysis, places, warnings};
use crate::model::fact::{Kind, Part, Role};
use crate::model::prose::{count, list, times};
use crate::model::report::Basis::{self, Inferred, Logged};
use crate::model::report::{Cause, Incident, Statement};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The paragraph names this many leaders, causes or warnings.
const MAX_NAMED: usize = 3;

impl Analysis<'_> {
    pub(super) fn summary(
        &self,
        incident: &Incident,
        parts: &[Part],
        error: Option<Statement>,
    ) -> Vec<Statement> {
        let mut summary: Vec<Statement> = self.tally().into_iter().collect();
        match self.ranking.first() {
            Some(&open) if self.gaps[open].is_ongoing => {
                summary.splice(..0, self.ongoing_outage(open));
                let longest = self.ranking.iter().copied().find(|&gap| !self.gaps[gap].is_ongoing);
                let longer =
                    longest.filter(|&gap| !self.is_routine(gap) && self.weight(gap) > self.weight(open));
                if let Some(gap) = longer {
                    summary.extend(self.describe_further_outage(&summary, gap, "The longest: "));
                }
            }
            Some(&worst) => summary.extend(self.main_outages(worst)),
            None => summary.extend(self.without_outages(incident)),
        }
        self.shorten(&mut summary);
        summary.extend(self.timeouts_of_others());
        summary.extend(error);
        summary.extend(self.leaders());
        summary.extend(self.last_leaders_end());
        summary.extend(self.other_parts(&summary, parts));
        summary.push(self.coverage(incident, parts.len() > 1));
        summary.extend(self.doubt().or_else(|| self.cut()));
        summary.extend(self.main_missing_evidence().map(|sentence| self.statement(Inferred, &[], sentence)));
        summary
    }

    pub(super) fn missing(&self) -> Vec<String> {
        let mut missing: Vec<String> = self.main_missing_evidence().into_iter().collect();
        if !self.part.has_clock {
            missing.push("Lines with time stamps would give times and lengths.".into());
        }
        if let Some(gap) = self
            .gaps
            .first()
            .filter(|gap| gap.onset == Onset::Unknown && gap.start.is_none() && gap.leader.is_none())
        {
            missing.push(format!(
                "The lines before {} may show how the leader was lost.",
                self.clock.text(gap.from)
            ));
        }
        if let Some(gap) = self.gaps.last().filter(|gap| !gap.is_closed) {
            missing.push(format!(
                "The lines after {} may show when a leader was found.",
                self.clock.text(gap.until)
            ));
        }
        if self.gaps.iter().any(|gap| matches!(gap.onset, Onset::After(_))) {
            missing.push(
                "A killed or paused leader logs nothing. Its machine's system log may have the exact time."
                    .into(),
            );
        }
        if self.timeline.complete_from.is_none()
            && self.gaps.iter().any(|gap| gap.server.is_none() && gap.is_inferred)
        {
            missing.push(format!(
                "The cluster is taken to have {} servers. If it has more, one of those may have led.",
                self.timeline.size()
            ));
        }
        missing
    }

    /// Writes "It" for the only writer, where the sentence before has that subject too.
    fn shorten(&self, summary: &mut [Statement]) {
        let &[only] = &self.timeline.writers[..] else { return };
        let (name, mut is_subject) = (format!("{} ", self.part.server(only)), false);
        for Statement { sentence, .. } in summary {
            let begins = sentence.starts_with(&name);
            if begins && is_subject {
                sentence.replace_range(..name.len(), "It ");
            }
            is_subject = begins || sentence.contains(&format!(": {name}"));
        }
    }

    fn coverage(&self, incident: &Incident, is_one_of_several: bool) -> Statement {
        let writers = list(self.timeline.writers.iter().map(|&server| self.part.server(server)));
        let part = if is_one_of_several { format!(" in {}", self.part.name) } else { String::new() };
        let time = match &incident.period {
            Some(period) => format!("are from {}", period.text),
            None if self.timeline.writers.len() > 1 => "have no common clock".into(),
            None => "have no time stamps that could be read".into(),
        };
        let ends = [0, self.part.facts.len() as u32 - 1];
        self.statement(Logged, &ends, format!("The understood lines of {writers}{part} {time}."))
    }

    fn tally(&self) -> Option<Statement> {
        if self.gaps.len() < 2 {
            return None;
        }
        let whole = self.gaps.iter().filter(|gap| gap.server.is_none()).count();
        let periods = match (whole, self.gaps.len() - whole, &self.timeline.writers[..]) {
            (_, 0, _) => format!("The cluster had no leader {}", times(whole)),
            (_, _, &[only]) => {
                format!("{} knew no leader {}", self.part.server(only), times(self.gaps.len()))
            }
            (0, single, _) => format!("A server knew no leader {}", times(single)),
            (_, single, _) => format!(
                "The cluster had no leader {}, and a single server knew none {}",
                times(whole),
                times(single)
            ),
        };
        let mut counts = BTreeMap::new();
        self.reasons.iter().for_each(|&reason| *counts.entry(reason).or_insert(0) += 1);
        let mut counts: Vec<_> = counts.into_iter().collect();
        counts.sort_by_key(|&(_, count)| Reverse(count));
        let named = if counts.len() > MAX_NAMED + 1 { MAX_NAMED } else { counts.len() };
        let rest: usize = counts[named..].iter().map(|(_, count)| count).sum();
        let causes =
            counts[..named].iter().map(|(reason, count)| format!("{} ({count})", reason.entry().title));
        let causes = list(causes.chain((rest > 0).then(|| format!("other causes ({rest})"))));
        let facts: Vec<u32> = self.gaps.iter().map(|gap| gap.from).collect();
        let sentence = match counts[..] {
            [(Reason::Unknown, _)] => format!("{periods}."),
            [(reason, _)] => format!("{periods}, each time with the same cause: {}.", reason.entry().title),
            _ => format!("{periods}. The causes: {causes}."),
        };
        Some(self.statement(Inferred, &facts, sentence))
    }

    /// Says that the cluster has no leader when the logs end, without a full stop.
    pub(super) fn headline(&self) -> Option<String> {
        let gap =
            Some(&self.gaps[*self.ranking.first()?]).filter(|gap| gap.is_ongoing && gap.server.is_none())?;
        Some(format!(
            "The cluster probably has no leader, and has had none since {}",
            self.clock.text(gap.from)
        ))
    }

    fn ongoing_outage(&self, open: usize) -> Vec<Statement> {
        let (gap, mut statements) = (&self.gaps[open], self.describe_outage(open, "", 2));
        let Some(headline) = self.headline() else { return statements };
        statements[0] = match (&gap.down, self.reasons[open]) {
            (Some(down), _) => {
                let why = down.describe(&self.timeline) + ".";
                statements.retain(|statement| statement.sentence != why);
                self.statement(
                    Inferred,
                    &[&[gap.from], &down.facts[..]].concat(),
                    format!("{headline}: {why}"),
                )
            }
            (None, reason) => {
                let sentence = format!("{headline} (cause: {}).", reason.entry().title);
                self.statement(Inferred, &[gap.from, gap.until], sentence)
            }
        };
        statements
    }

    /// Describes the longest outage, and the last one if it has no end.
    fn main_outages(&self, worst: usize) -> Vec<Statement> {
        let last = self.gaps.len() - 1;
        let is_longest = (0..=last).all(|gap| self.weight(gap) <= self.weight(worst));
        let label = match last {
            0 => "",
            _ if !self.part.has_clock || self.weight(worst) == 0 => "One of them: ",
            _ if is_longest => "The longest: ",
            _ if self.is_final_shutdown(last) && self.weight(last) > self.weight(worst) => {
                "The longest before the shutdown: "
            }
            _ => "The longest after the first start: ",
        };
        let mut statements = self.describe_outage(worst, label, 2);
        let is_final =
            self.timeline.leaderships.last().is_none_or(|leadership| leadership.first < self.gaps[last].from);
        if last != worst && !self.gaps[last].is_closed && is_final {
            let sentences = if self.reasons[last] == Reason::Unknown { 1 } else { 2 };
            statements.extend(
                self.describe_further_outage(&statements, last, "The last: ").into_iter().take(sentences),
            );
        }
        statements
    }

    /// Describes a further outage. If `earlier_statements` have the sentence about its cause, the cause is
    /// only named.
    fn describe_further_outage(
        &self,
        earlier_statements: &[Statement],
        gap: usize,
        label: &str,
    ) -> Vec<Statement> {
        let mut statements = self.describe_outage(gap, label, 0);
        if let [_, cause] = &mut statements[..]
            && earlier_statements.iter().any(|earlier| earlier.sentence == cause.sentence)
        {
            cause.sentence = format!("Its cause: {}.", self.reasons[gap].entry().title);
        }
        statements
    }

    fn describe_outage(&self, gap: usize, label: &str, factors: usize) -> Vec<Statement> {
        let gap = &self.gaps[gap];
        let outage = self.outage(gap);
        let sentence = match outage.sentence.strip_prefix("The cluster") {
            Some(rest) if !label.is_empty() => format!("{label}the cluster{rest}"),
            _ => format!("{label}{}", outage.sentence),
        };
        let period =
            self.statement(if gap.is_inferred { Inferred } else { Logged }, &[gap.from, gap.until], sentence);
        let mut causes: Vec<Cause> = outage.factors.into_iter().take(factors).collect();
        let mut cause = outage.cause;
        if cause.id == Reason::Unknown.entry().id && gap.leader_exit != Some(gap.from) && !causes.is_empty() {
            cause.sentence =
                "That was at about the same time, but no understood line states the cause.".into();
            causes.push(cause);
        } else {
            causes.insert(0, cause);
        }
        let causes = causes.into_iter().map(|Cause { sentence, basis, places, .. }| Statement {
            sentence,
            basis,
            places,
        });
        [period].into_iter().chain(causes).collect()
    }

    /// Names the other servers that timed out during or soon after the worst outage, if that is of one server.
    fn timeouts_of_others(&self) -> Option<Statement> {
        let gap = &self.gaps[*self.ranking.first()?];
        let affected_server = gap.server.filter(|_| self.part.has_clock)?;
        let end = self.part.fact(gap.until).at + if gap.is_closed { 0 } else { MAX_DETECTION };
        let later =
            (gap.from..self.part.facts.len() as u32).take_while(|&index| self.part.fact(index).at <= end);

        let mut first_timeouts = BTreeMap::new();
        for index in later.filter(|&index| self.part.fact(index).kind == Kind::TimesOut) {
            first_timeouts.entry(self.part.fact(index).server).or_insert(index);
        }
        first_timeouts.remove(&affected_server);

        let time = self.clock.text(*first_timeouts.values().min()?);
        let servers = list(first_timeouts.keys().map(|&server| self.part.server(server)));
        let when = if first_timeouts.len() > 1 { "first at" } else { "at" };
        let facts: Vec<u32> = first_timeouts.into_values().collect();
        Some(self.statement(
            Logged,
            &facts,
            format!("{servers} got no heartbeats and timed out, {when} {time}."),
        ))
    }

    fn without_outages(&self, incident: &Incident) -> Vec<Statement> {
        let mut statements = Vec::new();
        if self.timeline.leaderships.len() > 1 {
            let sentence =
                "The understood lines show that the leader changed, but not why, or how long there was none.";
            statements.push(self.statement(Logged, &[], sentence.into()));
        }
        let actions =
            [Kind::Recovers, Kind::Restores, Kind::Leaves, Kind::Transfers, Kind::Refuses, Kind::Stops];
        let last = |kind| self.part.facts.iter().rposition(|fact| fact.kind == kind);
        if let Some(action) = actions.into_iter().find_map(last).filter(|_| self.last_leaders_end().is_none())
        {
            let sentence = format!("At {}, {}", self.clock.text(action as u32), self.part.describe(action));
            statements.push(self.statement(Logged, &[action as u32], sentence));
        }
        statements.extend(self.higher_term().filter(|_| self.timeline.leaderships.len() <= 1));
        statements.extend(incident.warnings.iter().take(MAX_NAMED).map(|warning| Statement {
            sentence: warning.sentence.clone(),
            basis: Logged,
            places: warning.places.clone(),
        }));
        let main_warning = warnings::KINDS.into_iter().find(|&(kind, _)| last(kind).is_some());
        statements.extend(
            main_warning.map(|(_, reason)| self.statement(Inferred, &[], reason.entry().advice.into())),
        );
        if self.timeline.leaderships.is_empty() {
            let sentence = "The understood lines do not show whether there was a leader.";
            statements.push(self.statement(Logged, &[], sentence.into()));
        }
        statements
    }

    /// Describes the last message that ended its receiver's term.
    fn higher_term(&self) -> Option<Statement> {
        (0..self.part.facts.len() as u32).rev().find_map(|index| {
            let fact = self.part.fact(index);
            let (old, new, peer) = (fact.term?, fact.message_term.get()?, self.part.peer(fact)?);
            let next = *self.timeline.facts_of(fact.server, index + 1..u32::MAX).first()?;
            (fact.kind == Kind::Receives
                && fact.is_current
                && old < new
                && self.part.fact(next).term == Some(new))
            .then(|| {
                let (time, server) = (self.clock.text(index), self.part.server(fact.server));
                let sentence =
                    format!("At {time}, {server} left term {old} when {peer} sent it the higher term {new}.");
                self.statement(Logged, &[index, next], sentence)
            })
        })
    }

    fn leaders(&self) -> Option<Statement> {
        let leaderships = &self.timeline.leaderships;
        let last = self.leader_change(leaderships.last()?);
        let sentence = match leaderships.len() {
            1 => format!("At {}, {}", last.time.text, last.sentence),
            all => format!(
                "The lines show {}. Last, at {}, {}",
                count(all - 1, "leader change"),
                last.time.text,
                last.sentence
            ),
        };
        let facts: Vec<u32> =
            leaderships.iter().map(|leadership| leadership.win.unwrap_or(leadership.first)).collect();
        Some(self.statement(Logged, &facts, sentence))
    }

    /// Says that the last leader is gone, if no outage does.
    fn last_leaders_end(&self) -> Option<Statement> {
        let leadership = self.timeline.leaderships.last()?;
        let mut own = self
            .timeline
            .facts_of(leadership.leader, leadership.win.unwrap_or(leadership.first)..u32::MAX)
            .iter();
        let end = *own.find(|&&index| {
            self.part.fact(index).kind == Kind::Stops || self.part.fact(index).role == Some(Role::Follower)
        })?;
        let sentence = format!(
            "At {}, {} No understood line shows a later leader.",
            self.clock.text(end),
            self.part.describe(end as usize)
        );
        self.gaps.iter().all(|gap| gap.until < end).then(|| self.statement(Logged, &[end], sentence))
    }

    fn other_parts(&self, earlier_statements: &[Statement], parts: &[Part]) -> Vec<Statement> {
        let others = parts.iter().filter(|part| !std::ptr::eq(*part, self.part) && !part.is_test);
        let worst_of = |part| {
            let other = Analysis::of(part);
            Some((other.worst_weight()?, part))
        };
        let affected: Vec<(u64, &Part)> = others.filter_map(worst_of).collect();
        let Some(&(weight, part)) = affected.iter().rev().max_by_key(|(weight, _)| *weight) else {
            return Vec::new();
        };
        let sentence = format!(
            "The logs have {} groups or clusters, and a server knew no leader in {} of them.",
            parts.len(),
            affected.len() + usize::from(self.worst_weight().is_some())
        );
        let other = Analysis::of(part);
        let worst = other.ranking[0];
        let mut statements = vec![other.statement(Inferred, &[other.gaps[worst].from], sentence)];
        if self.worst_weight() < Some(weight) {
            statements.extend(other.describe_further_outage(
                earlier_statements,
                worst,
                &format!("The worst is {}: ", part.name),
            ));
        }
        statements
    }

    fn worst_weight(&self) -> Option<u64> {
        self.ranking.first().filter(|&&gap| !self.is_routine(gap)).map(|&gap| self.weight(gap))
    }

    fn doubt(&self) -> Option<Statement> {
        let step = self
            .part
            .facts
            .iter()
            .position(|fact| fact.is_order_unknown && fact.is_out_of_order)
            .map(|step| step as u32);
        let sentence = match step {
            _ if self.part.has_cut_lines => {
                "Some lines were cut, so a leader or a cause may be missing here."
            }
            Some(_) if !self.gaps.is_empty() => "A clock went back, so times and lengths may be wrong.",
            _ => return None,
        };
        Some(self.statement(Inferred, step.as_slice(), sentence.into()))
    }

    fn cut(&self) -> Option<Statement> {
        let &cut = self.timeline.silences.cuts.first()?;
        let span = self.clock.span(cut - 1, cut);
        let sentence =
            format!("The terms rose with no understood line {span}, so leaders and outages may be missing.");
        Some(self.statement(Inferred, &[cut - 1, cut], sentence))
    }

    fn main_missing_evidence(&self) -> Option<String> {
        let absent = (0..self.part.servers.len() as u32).filter(|&server| !self.timeline.has_log(server));
        let absent = absent.filter(|server| !self.part.servers_in_other_parts.contains(server));
        let logs = match absent.map(|server| self.part.server(server)).collect::<Vec<_>>()[..] {
            _ if self.timeline.complete_from.is_some() => None,
            _ if self.timeline.voters.named.len() < self.timeline.size() => {
                Some("the logs of any other servers".into())
            }
            [] => None,
            [one] => Some(format!("the log of {one}")),
            ref several => Some(format!("the logs of {}", list(several.iter().copied()))),
        };
        let worst = self.ranking.first().map(|&worst| &self.gaps[worst]);
        let sentence = match (worst, logs) {
            (None, _) if self.timeline.leaderships.is_empty() => {
                "To see who led, add the lines of all servers that contain “leader”, “candidate” or “term”, at the level INFO.".into()
            }
            (Some(gap), Some(logs)) if wins_alone(self.part, self.part.fact(gap.until)) => format!(
                "{} won with one vote, as the only voter in its configuration. To see more, add {logs}.",
                self.part.server(self.part.fact(gap.until).server)
            ),
            (Some(gap), Some(logs)) if gap.server.is_some() => format!(
                "The rest of the cluster may have had a leader: to tell, add {logs}{}.",
                if self.part.has_clock { format!(" from a minute before {}", self.clock.text(gap.from)) } else { String::new() }
            ),
            (Some(_), None) if self.timeouts_of_others().is_some() => return None,
            (Some(gap), None) if gap.server.is_some() && self.timeline.writers.len() > 1 => {
                "The other servers' understood lines do not show that they lacked a leader for that time.".into()
            }
            (_, logs) => format!("To see more, add {}.", logs?), };
        let doubt = " Lines that name no writer are taken to be by one server.";
        Some(sentence + if self.part.guessed.is_some() { doubt } else { "" })
    }

    fn statement(&self, basis: Basis, facts: &[u32], sentence: String) -> Statement {
        Statement { sentence, basis, places: places(self.part, facts) }
    }
}
