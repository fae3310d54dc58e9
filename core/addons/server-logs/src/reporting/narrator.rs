//! Tells what happened in a part, one sentence for each event that matters.

use super::moments::Clock;
use crate::model::describe::in_term;
use crate::model::fact::{Fact, Kind, MAX_SHUTDOWN_TIME, Part, Role};
use crate::model::prose::{count, duration, list, times};
use crate::model::report::NarratedEvent;
use std::collections::{BTreeMap, BTreeSet};

/// A long story is cut to this many events from its beginning, and as many from its end.
const EVENTS_AT_EACH_END: usize = 150;

/// Only a few servers can be real. The limit keeps a wrong pattern, which finds thousands, from taking long.
const MAX_SERVERS: usize = 64;

/// A leader that takes more than this many microseconds to learn of its successor was paused or cut off.
const LATE_STEP_DOWN: u64 = 250_000;

/// The lines about one transfer or recovery lie within this many microseconds.
const MAX_OPERATION_TIME: u64 = 1_000_000;

impl Part {
    /// Describes who led which term, who stopped or restarted, and who was deposed without knowing.
    pub fn story(&self) -> Vec<NarratedEvent> {
        let mut narrator = Narrator {
            part: self,
            states: vec![ServerState::default(); self.servers.len()],
            last_facts: vec![None; self.servers.len()],
            operation: None,
            voters: BTreeMap::new(),
            won: BTreeSet::new(),
            winners: BTreeSet::new(),
            events: Vec::new(),
        };
        for (fact, index) in self.facts.iter().zip(0..) {
            narrator.last_facts[fact.server as usize] = Some(index);
            match (fact.kind, fact.other, fact.term) {
                (Kind::Votes, Some(candidate), Some(term)) => {
                    narrator.voters.entry((candidate, term)).or_default().insert(fact.server)
                }
                (Kind::Counts, Some(voter), Some(term)) => {
                    narrator.voters.entry((fact.server, term)).or_default().insert(voter)
                }
                (Kind::Follows, Some(leader), Some(term)) => narrator.winners.insert((leader, term)),
                (_, _, Some(term)) if fact.role == Some(Role::Leader) => {
                    narrator.winners.insert((fact.server, term))
                }
                _ => false,
            };
        }
        self.facts.iter().zip(0..).for_each(|(fact, index)| narrator.take(fact, index));
        (0..self.servers.len() as u32).for_each(|server| narrator.end_candidacy(server));
        let mut events = narrator.events;
        events.sort_by_key(|event| event.fact);
        if events.len() > 2 * EVENTS_AT_EACH_END + 1 {
            let middle = EVENTS_AT_EACH_END..events.len() - EVENTS_AT_EACH_END;
            let gap = NarratedEvent {
                sentence: format!("{} are left out here.", count(middle.len(), "more event")),
                fact: events[middle.start].fact,
                time: None,
            };
            events.splice(middle, [gap]);
        }
        let clock = Clock::of(self);
        events.iter_mut().for_each(|event| event.time = self.has_clock.then(|| clock.text(event.fact)));
        events
    }
}

/// What is known of a server at some point of the story.
#[derive(Clone, Default)]
struct ServerState<'a> {
    last: Option<&'a Fact>,
    /// The fact with which it began to lead; none once it has logged a step-down.
    leadership: Option<&'a Fact>,
    /// The first win of a later term during that leadership.
    successor: Option<&'a Fact>,
    /// The indexes of the facts in which it stood since it last led or followed.
    candidacies: Vec<u32>,
    /// The first of its requests for pre-votes that have led to no election, and their number.
    probes: Option<(u32, usize)>,
    /// Its last line about a shutdown, since it started.
    stop: Option<&'a Fact>,
}

struct Narrator<'a> {
    part: &'a Part,
    states: Vec<ServerState<'a>>,
    /// Where each server's log ends. After that, only its followers can tell that it leads.
    last_facts: Vec<Option<u32>>,
    /// The last transfer, recovery or restore that was told. Several lines tell of each.
    operation: Option<&'a Fact>,
    /// The voters for each candidate and term.
    voters: BTreeMap<(u32, u64), BTreeSet<u32>>,
    /// The leaders and terms that have been told.
    won: BTreeSet<(u32, u64)>,
    /// The leaders and terms that any line shows, also a later one.
    winners: BTreeSet<(u32, u64)>,
    events: Vec<NarratedEvent>,
}

impl<'a> Narrator<'a> {
    fn take(&mut self, fact: &'a Fact, index: u32) {
        let server = fact.server as usize;
        if fact.kind.is_diagnostic() {
            return self.take_diagnostic(fact, index);
        } else if fact.kind == Kind::Starts {
            self.start(fact, index);
        } else if fact.kind == Kind::Stops {
            self.stop(fact, index);
            self.states[server].leadership = None;
        } else if fact.role == Some(Role::Leader) {
            self.win(fact, index);
        } else if let Some(leadership) = self.states[server].leadership.take_if(|leadership| {
            fact.role.is_some()
                || (fact.is_current && fact.term > leadership.term && leadership.term.is_some())
        }) {
            self.step_down(leadership, fact, index);
        }
        if let (Kind::Follows, Some(leader), Some(term)) = (fact.kind, fact.other, fact.term)
            && self.last_facts[leader as usize].is_none_or(|last| last < index)
            && self.states[leader as usize].leadership.is_none()
            && self.won.insert((leader, term))
        {
            self.say(
                index,
                format!(
                    "{} led term {term}, according to {}.",
                    self.part.server(leader),
                    self.part.server(fact.server)
                ),
            );
        }
        let state = &mut self.states[server];
        match fact.kind {
            Kind::Probes => state.probes.get_or_insert((index, 0)).1 += 1,
            Kind::Stands => {
                state
                    .candidacies
                    .pop_if(|last| fact.term.is_some() && self.part.fact(*last).term == fact.term);
                state.candidacies.push(index);
                // The last round has succeeded.
                state.probes.iter_mut().for_each(|(_, rounds)| *rounds -= 1);
                self.end_probes(fact.server);
            }
            // A server whose pre-votes are refused becomes a follower, and tries again.
            Kind::Follows if fact.other.is_none() && state.candidacies.is_empty() => {}
            Kind::Follows | Kind::Starts | Kind::Stops => self.end_candidacy(fact.server),
            _ => {}
        }
        self.states[server].last = Some(fact);
    }

    fn take_diagnostic(&mut self, fact: &'a Fact, index: u32) {
        match fact.kind {
            Kind::Stopping => self.stop(fact, index),
            Kind::LosesQuorum => {
                let leadership = self.states[fact.server as usize].leadership.take();
                self.step_down(leadership.unwrap_or(fact), fact, index);
            }
            Kind::Transfers | Kind::Recovers | Kind::Restores => {
                let is_repeated = self.operation.replace(fact).is_some_and(|last| {
                    let is_same = if fact.kind == Kind::Transfers {
                        fact.other.is_none()
                    } else {
                        last.server == fact.server
                    };
                    last.kind == fact.kind && is_same && fact.at - last.at < MAX_OPERATION_TIME
                });
                if !is_repeated {
                    self.say(index, self.part.describe(index as usize));
                }
            }
            _ => {}
        }
    }

    fn stop(&mut self, fact: &'a Fact, index: u32) {
        let state = &mut self.states[fact.server as usize];
        let led = if state.leadership.is_some() && state.successor.is_none() { " while it led" } else { "" };
        if state.stop.replace(fact).is_none_or(|last| fact.at - last.at > MAX_SHUTDOWN_TIME) {
            let later = self.part.facts[index as usize..]
                .iter()
                .take_while(|next| next.at - fact.at <= MAX_SHUTDOWN_TIME);
            let wins_yet = later
                .filter(|next| next.server == fact.server)
                .take_while(|next| !matches!(next.kind, Kind::Stops | Kind::Starts))
                .any(|next| next.kind == Kind::Leads);
            let what = if wins_yet { "began to shut down" } else { "was shut down" };
            self.say(index, format!("{} {what}{led}.", self.part.server(fact.server)));
        }
    }

    fn start(&mut self, fact: &Fact, index: u32) {
        let (name, state) = (self.part.server(fact.server), &mut self.states[fact.server as usize]);
        let sentence = match (state.last, state.stop.take(), state.leadership.take()) {
            (None, None, _) => format!("{name} started{}.", in_term(fact)),
            (_, Some(_), _) => format!("{name} restarted{}.", in_term(fact)),
            (_, None, leadership) => {
                let led = leadership
                    .map(|leadership| format!(" It had been the leader{}.", of_term(leadership)))
                    .unwrap_or_default();
                format!(
                    "{name} restarted{}.{led} No understood line says whether it had crashed or been stopped.",
                    in_term(fact)
                )
            }
        };
        self.say(index, sentence);
    }

    /// Keeps the rounds of two outages apart, for a server that follows a new leader without naming it.
    fn end_stale_probes(&mut self, server: u32) {
        if self.states[server as usize].last.is_some_and(|last| last.kind != Kind::Probes) {
            self.end_probes(server);
        }
    }

    fn end_probes(&mut self, server: u32) {
        if let Some((first, rounds @ 1..)) = self.states[server as usize].probes.take() {
            let name = self.part.server(server);
            self.say(
                first,
                format!(
                    "{name} asked for pre-votes {}. No understood line shows that it got enough then.",
                    times(rounds)
                ),
            );
        }
    }

    fn win(&mut self, fact: &'a Fact, index: u32) {
        let leads_already = self.states[fact.server as usize].leadership.is_some();
        let is_new = fact
            .term
            .map_or(fact.kind == Kind::Leads || !leads_already, |term| self.won.insert((fact.server, term)));
        if !is_new && leads_already {
            return;
        }
        let state = &mut self.states[fact.server as usize];
        let is_won = |last: &mut u32| {
            self.part.fact(*last).term.zip(fact.term).is_none_or(|(stood, won)| stood == won)
        };
        state.candidacies.pop_if(is_won);
        state.probes.iter_mut().for_each(|(_, rounds)| *rounds -= 1);
        (state.leadership, state.successor) = (Some(fact), None);
        self.end_candidacy(fact.server);
        let voters = fact.term.and_then(|term| self.voters.get(&(fact.server, term))).into_iter().flatten();
        let voters: Vec<&str> =
            voters.filter(|&&voter| voter != fact.server).map(|&voter| self.part.server(voter)).collect();
        let mut sentence = self.part.describe(index as usize);
        if fact.kind != Kind::Leads {
            sentence = format!("{} was the leader{}.", self.part.server(fact.server), in_term(fact));
        } else if !voters.is_empty() {
            sentence += &format!(" {} voted for it.", list(voters));
        }
        for state in self.states.iter_mut().take(MAX_SERVERS).filter(|state| state.successor.is_none()) {
            if let Some(leadership) = state.leadership.filter(|leadership| {
                leadership.server != fact.server && (leadership.term < fact.term || fact.term.is_none())
            }) {
                state.successor = Some(fact);
                sentence += &format!(" It replaced {}.", self.part.server(leadership.server));
            }
        }
        self.say(index, sentence);
        (0..self.states.len().min(MAX_SERVERS) as u32).for_each(|server| self.end_stale_probes(server));
    }

    fn step_down(&mut self, leadership: &Fact, fact: &Fact, index: u32) {
        let name = self.part.server(fact.server);
        let term = of_term(leadership);
        let sentence = match self.states[fact.server as usize].successor {
            _ if !matches!(fact.kind, Kind::Follows | Kind::LosesQuorum) => return,
            _ if self.states[fact.server as usize].stop.is_some() => {
                format!("{name} stepped down as leader{term}.")
            }
            // With time stamps in whole seconds, a difference of one second can be much less in reality.
            Some(win)
                if self.part.has_clock
                    && fact.at - win.at > LATE_STEP_DOWN
                    && fact.at - win.at != 1_000_000 =>
            {
                format!(
                    "{name} was deposed without knowing: it stepped down as leader{term} only {} after {} had won. It may have been paused, cut off or down.",
                    duration(fact.at - win.at),
                    self.part.server(win.server)
                )
            }
            _ if fact.kind == Kind::LosesQuorum => {
                format!("{name} stepped down as leader{term} for lack of a quorum.")
            }
            _ if fact.term > leadership.term && leadership.term.is_some() => {
                format!("{name} stepped down as leader{term}, and went on{}.", in_term(fact))
            }
            _ => format!("{name} stepped down as leader{term}."),
        };
        self.say(index, sentence);
    }

    fn end_candidacy(&mut self, server: u32) {
        self.end_probes(server);
        let mut candidacies = std::mem::take(&mut self.states[server as usize].candidacies);
        candidacies.retain(|&index| {
            self.part.fact(index).term.is_none_or(|term| !self.winners.contains(&(server, term)))
        });
        let (Some(&first), Some(&last)) = (candidacies.first(), candidacies.last()) else { return };
        let terms = match [first, last].map(|index| self.part.facts[index as usize].term) {
            [Some(low), Some(high)] if low != high => format!(" in terms {low} to {high}"),
            [Some(term), _] => format!(" in term {term}"),
            _ => String::new(),
        };
        let times =
            if candidacies.len() > 1 { format!(" {}", times(candidacies.len())) } else { String::new() };
        self.say(
            first,
            format!(
                "{} stood for election{times}{terms}. No understood line shows that it won.",
                self.part.server(server)
            ),
        );
    }

    fn say(&mut self, fact: u32, sentence: String) {
        self.events.push(NarratedEvent { sentence, fact, time: None });
    }
}

fn of_term(leadership: &Fact) -> String {
    leadership.term.map(|term| format!(" of term {term}")).unwrap_or_default()
}
