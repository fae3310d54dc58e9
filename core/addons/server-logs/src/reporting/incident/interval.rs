//! What each server logged in the interval from one leader's first line to the next leader's.

use super::SECOND;
use super::leader_evidence::{MAX_SILENCE, leader_in, names_lost_leader};
use super::timeline::{Leadership, Timeline};
use crate::model::fact::{Fact, Kind, MAX_SHUTDOWN_TIME, Message, Part, Role};
use std::collections::BTreeMap;
use std::ops::Range;

/// Replaces [`MAX_SILENCE`] for a server that logs no campaigns, as in NATS.
const MAX_SILENCE_WITHOUT_CAMPAIGNS: u64 = 600 * SECOND;

/// A period in which one server knew no leader.
#[derive(Clone, Copy)]
pub(super) struct LeaderSearch {
    pub(super) server: u32,
    /// The first and the last fact that show it.
    pub(super) first: u32,
    pub(super) last: u32,
    pub(super) end: SearchEnd,
    /// The server's start, if it has known no leader since.
    pub(super) start: Option<u32>,
    /// How often it asked for votes or pre-votes.
    pub(super) rounds: u32,
    /// Its line about becoming a follower since `last`, if it would not log that it found a leader.
    pub(super) became_follower: Option<u32>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SearchEnd {
    /// The search lasts to the end of the interval.
    Open,
    /// The server stops or restarts.
    Interrupted,
    /// The server may have found a leader without a line about it.
    Expired,
    /// This fact of the server names a leader.
    Found(u32),
}

pub(super) struct LeaderInterval<'a> {
    part: &'a Part,
    timeline: &'a Timeline<'a>,
    pub(super) facts: Range<u32>,
    pub(super) leader: Option<u32>,
    pub(super) term: Option<u64>,
    pub(super) next: Option<Leadership>,
    /// The last fact that shows the leader alive, before `leader_exit`.
    pub(super) last_seen_alive: Option<u32>,
    /// The leader's first fact after its leadership: it steps down, stops or starts again.
    pub(super) leader_exit: Option<u32>,
    /// In the order of their beginnings.
    pub(super) searches: Vec<LeaderSearch>,
    pub(super) views: BTreeMap<u32, ServerView>,
    /// True if a server loses a leader that no line has shown to win.
    pub(super) has_hidden_leader: bool,
    /// True if it begins with the leader's own line about its win.
    is_won: bool,
}

/// What one server has logged so far.
#[derive(Clone, Copy, Default)]
pub(super) struct ServerView {
    /// Its open search for a leader, as an index into [`LeaderInterval::searches`].
    search: Option<usize>,
    /// Its last line that named a leader.
    found: Option<u32>,
    /// Its last start, stop or vote since then.
    pub(super) absence: Option<u32>,
    pub(super) start: Option<u32>,
}

impl<'a> LeaderInterval<'a> {
    /// Divides the facts at each new leader and at each cut.
    pub(super) fn all(timeline: &'a Timeline) -> impl Iterator<Item = LeaderInterval<'a>> {
        let mut borders = vec![(0, None)];
        borders.extend(timeline.silences.cuts.iter().map(|&cut| (cut, None)));
        borders.extend(timeline.leaderships.iter().map(|&leadership| (leadership.first, Some(leadership))));
        borders.push((timeline.part.facts.len() as u32, None));
        borders.sort_by_key(|&(fact, _)| fact);
        (1..borders.len()).map(move |border| {
            let (start, old) = borders[border - 1];
            let (end, next) = borders[border];
            LeaderInterval::of(timeline, start..end, old, next)
        })
    }

    fn of(
        timeline: &'a Timeline,
        facts: Range<u32>,
        old: Option<Leadership>,
        next: Option<Leadership>,
    ) -> LeaderInterval<'a> {
        let part = timeline.part;
        let lost = || facts.clone().find_map(|index| lost_leader(part.fact(index)));
        let mut interval = LeaderInterval {
            part,
            facts: facts.clone(),
            leader: old.map(|old| old.leader).or_else(lost),
            term: old.and_then(|old| old.term),
            next,
            last_seen_alive: None,
            leader_exit: None,
            searches: Vec::new(),
            views: BTreeMap::new(),
            has_hidden_leader: false,
            timeline,
            is_won: old.is_some_and(|old| old.win.is_some()),
        };
        let won = old.and_then(|old| old.win).unwrap_or(0);
        for index in facts {
            if index >= won || Some(part.fact(index).server) != interval.leader {
                interval.watch_leader(index);
                interval.watch_writer(index);
            }
        }
        if let Some(next) = next {
            interval.searches.iter_mut().for_each(|search| search.expire_if_silent(timeline, next.first));
        }
        interval
    }

    fn watch_leader(&mut self, index: u32) {
        let fact = self.part.fact(index);
        if self.leader_exit.is_some() {
            self.has_hidden_leader |= names_lost_leader(self.part, fact) && fact.other != self.leader;
        } else if Some(fact.server) == self.leader {
            let is_exit = match fact.kind {
                Kind::LosesQuorum | Kind::Stops | Kind::Recovers | Kind::TimesOut => true,
                // A program that logs terms logs its roles too, and this line may be about an old request.
                Kind::NoLeader => {
                    fact.other == self.leader || (self.term.is_none() && !self.is_stale_error(index))
                }
                _ => {
                    fact.role.is_some_and(|role| role != Role::Leader)
                        || (fact.is_current && self.term.is_some() && fact.term > self.term)
                }
            };
            *(if is_exit { &mut self.leader_exit } else { &mut self.last_seen_alive }) = Some(index);
        } else if self.leader.is_some() && heard_leader(fact) == self.leader {
            self.last_seen_alive = Some(index);
        }
    }

    fn watch_writer(&mut self, index: u32) {
        let (part, fact) = (self.part, self.part.fact(index));
        let is_leaderless = self.shows_no_leader(index);
        let view = self.views.entry(fact.server).or_default();
        let has_leader = heard_leader(fact).is_some();
        if let Some(search) = view.search.map(|search| &mut self.searches[search]) {
            search.expire_if_silent(self.timeline, index);
            search.end = match fact.kind {
                _ if search.end != SearchEnd::Open => search.end,
                _ if has_leader => SearchEnd::Found(index),
                Kind::Starts | Kind::Stops => SearchEnd::Interrupted,
                // To lose a leader again, the server must have had one.
                Kind::LosesQuorum | Kind::TimesOut | Kind::NoLeader
                    if (fact.kind == Kind::LosesQuorum || names_lost_leader(part, fact))
                        && part.between(search.first, index) > SECOND =>
                {
                    SearchEnd::Expired
                }
                Kind::Stands | Kind::Probes if search.may_have_followed(part, index) => SearchEnd::Expired,
                _ => SearchEnd::Open,
            };
            view.search.take_if(|_| search.end != SearchEnd::Open);
        }
        let was_down = || self.timeline.downtime_before(index) > Some(MAX_SHUTDOWN_TIME);
        let is_start = fact.kind == Kind::Starts || (fact.kind == Kind::Follows && was_down());
        match fact.kind {
            _ if has_leader => *view = ServerView { found: Some(index), ..ServerView::default() },
            _ if is_start => (view.start, view.absence) = (Some(index), Some(index)),
            Kind::Stops | Kind::Votes => view.absence = Some(index),
            _ if names_lost_leader(part, fact) => view.start = None,
            _ => {}
        }
        if is_leaderless {
            let start = view.start.filter(|&start| part.between(start, index) <= MAX_SILENCE);
            let open = *view.search.get_or_insert_with(|| {
                let server = fact.server;
                self.searches.push(LeaderSearch {
                    server,
                    first: index,
                    last: index,
                    end: SearchEnd::Open,
                    start,
                    rounds: 0,
                    became_follower: None,
                });
                self.searches.len() - 1
            });
            (self.searches[open].last, self.searches[open].became_follower) = (index, None);
            self.searches[open].rounds += u32::from(matches!(fact.kind, Kind::Stands | Kind::Probes));
        }
        if let Some(open) = view.search.filter(|_| fact.kind == Kind::Follows && !self.timeline.names_leaders)
        {
            self.searches[open].became_follower = Some(index);
        }
    }

    fn shows_no_leader(&self, index: u32) -> bool {
        let fact = self.part.fact(index);
        match fact.kind {
            Kind::Starts | Kind::Stops | Kind::Recovers => false,
            _ if self.leader_exit == Some(index) => heard_leader(fact).is_none(),
            _ if self.leader_exit.is_none() && Some(fact.server) == self.leader => false,
            // A paused leader wakes up after it was replaced.
            Kind::LosesQuorum if self.is_won && Some(fact.server) != self.leader => false,
            Kind::NoLeader => !self.is_stale_error(index),
            Kind::Stands | Kind::Probes | Kind::ProbeFails | Kind::TimesOut | Kind::LosesQuorum => true,
            Kind::Sends => matches!(fact.message, Some(Message::Vote | Message::PreVote)),
            _ => false,
        }
    }

    /// Returns true for an error about a missing leader just after the server found one: a request that had
    /// waited for one has failed.
    fn is_stale_error(&self, index: u32) -> bool {
        let fact = self.part.fact(index);
        let found = self.views.get(&fact.server).and_then(|view| view.found);
        self.part.has_clock
            && !names_lost_leader(self.part, fact)
            && found.is_some_and(|found| self.part.between(found, index) < SECOND / 4)
    }
}

impl LeaderSearch {
    /// Returns true if the server was a follower for a while before this campaign, and the term may have had
    /// a leader.
    fn may_have_followed(&self, part: &Part, campaign: u32) -> bool {
        let (last, term) = (part.fact(self.last), part.fact(campaign).term);
        let is_retry = matches!(last.kind, Kind::ProbeFails | Kind::LosesQuorum)
            || (last.kind == Kind::Probes && last.term == term);
        !is_retry
            && self
                .became_follower
                .is_some_and(|became_follower| part.between(became_follower, campaign) > SECOND)
    }

    fn expire_if_silent(&mut self, timeline: &Timeline, now: u32) {
        if timeline.silences.is_in_campaign(self.server, now) {
            return;
        }
        let part = timeline.part;
        let is_quiet = self.rounds == 0
            && !timeline.shows_timers
            && self.became_follower.is_none()
            && matches!(part.fact(self.last).kind, Kind::NoLeader | Kind::Follows)
            && !matches!(part.fact(now).kind, Kind::Stands | Kind::Probes | Kind::TimesOut | Kind::NoLeader);
        let is_reminder = [self.last, now].iter().all(|&index| part.fact(index).kind == Kind::NoLeader);
        let limit = match part.reminder_interval {
            _ if is_quiet => MAX_SILENCE_WITHOUT_CAMPAIGNS,
            Some(interval) if is_reminder => interval + MAX_SILENCE,
            _ => MAX_SILENCE,
        };
        if self.end == SearchEnd::Open && part.between(self.last, now) > limit {
            self.end = SearchEnd::Expired;
        }
    }
}

fn lost_leader(fact: &Fact) -> Option<u32> {
    match fact.kind {
        Kind::LosesQuorum => Some(fact.server),
        Kind::NoLeader | Kind::TimesOut => fact.other,
        _ => None,
    }
}

/// Returns the leader that the writer names, or whose entries it gets.
fn heard_leader(fact: &Fact) -> Option<u32> {
    let is_heartbeat = fact.kind == Kind::Receives
        && fact.message == Some(Message::Append)
        && fact.message_term.get() >= fact.term;
    leader_in(fact).or(fact.other.filter(|_| is_heartbeat))
}
