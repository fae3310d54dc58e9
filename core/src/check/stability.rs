//! Checks that a stable leader is not replaced once faults have stopped: `LeaderStability` for any Raft,
//! and `PreVoteStability` for one with pre-votes.
//!
//! If all servers that can be reached follow the same leader, nothing is left that could end its term: its
//! heartbeats come in time, and no message speaks of a later term.
//!
//! With pre-votes less is enough: no server stands for election while a majority hears from the leader.
//! A server that was cut off and returns may depose a leader that has served all other servers in the
//! meantime. With pre-votes that must not happen (dissertation §9.6): every majority that could elect a new
//! leader contains a server that hears from the current one. The checker follows all the time which servers
//! hear from the leader, but checks a candidate only after faults have stopped.
//!
//! A vote that a server gave before it heard from the leader may arrive late. So the check applies only if a
//! majority has heard from the leader without a gap for longer than any message can be in flight.

use super::{Property, Verdicts};
use crate::base::time::{Span, Time};
use crate::node::NodeId;
use crate::protocols::raft::log::Term;
use alloc::collections::BTreeMap;
use alloc::format;

/// Follows which servers hear from the leader of the highest term that has one.
#[derive(Clone, Debug)]
pub(crate) struct PreVoteStability {
    /// A server that heard from the leader longer ago than this no longer counts as hearing from it. This is
    /// the shortest election timeout, less the amount by which a clock may run fast.
    silence: Span,
    /// How long a majority must have heard from the leader: longer than any message can be in flight.
    margin: Span,
    majority: usize,
    leads: Option<(NodeId, Term)>,
    /// When each running server last heard from the leader.
    heard: BTreeMap<NodeId, Time>,
    /// For each server: since when a majority without this server has heard from the leader without a gap;
    /// none if there is no such majority.
    since: BTreeMap<NodeId, Option<Time>>,
}

impl PreVoteStability {
    /// Creates the checker for these servers, before the first election.
    /// A server counts as hearing the leader for `silence` after each message. A majority must have heard it
    /// for `margin`.
    pub(crate) fn new(
        servers: impl Iterator<Item = NodeId>,
        silence: Span,
        margin: Span,
    ) -> PreVoteStability {
        let since: BTreeMap<NodeId, Option<Time>> = servers.map(|server| (server, None)).collect();
        PreVoteStability {
            silence,
            margin,
            majority: since.len() / 2 + 1,
            leads: None,
            heard: BTreeMap::new(),
            since,
        }
    }

    /// Records a new leader, from which no server has heard yet. Does nothing if a leader of this term or a
    /// later one is recorded.
    pub(crate) fn elected(&mut self, leader: NodeId, term: Term) {
        if self.leads.is_none_or(|(_, led)| led < term) {
            self.leads = Some((leader, term));
            self.heard.clear();
            self.since.values_mut().for_each(|since| *since = None);
        }
    }

    /// Records that a server heard from the leader of `term`. Does nothing unless that is the term of the
    /// recorded leader.
    pub(crate) fn heard(&mut self, now: Time, server: NodeId, term: Term) {
        if self.leads.is_some_and(|(_, led)| led == term) {
            // The first `look` notices a gap that this message ends. The second notices a majority that this
            // message completes.
            self.look(now);
            self.heard.insert(server, now);
            self.look(now);
        }
    }

    /// Records that a server crashed or no longer follows the leader. If it is the leader itself, the checker
    /// then has no leader.
    pub(crate) fn left(&mut self, now: Time, server: NodeId) {
        if self.leads.is_some_and(|(leader, _)| leader == server) {
            self.leads = None;
            self.heard.clear();
        } else {
            self.heard.remove(&server);
        }
        self.look(now);
    }

    /// Forgets for how long a majority has heard the leader, because a message may be in flight for longer
    /// than `margin`.
    pub(crate) fn doubt(&mut self) {
        self.since.values_mut().for_each(|since| *since = None);
    }

    /// Reports a violation if `candidate` stands for election in a later `term` although a majority without
    /// it has heard the leader for longer than `margin`. Call this only after faults have stopped, and not
    /// for a server that was told to take over.
    pub(crate) fn stands(&mut self, candidate: NodeId, term: Term, verdicts: &mut Verdicts) {
        let now = verdicts.now().at;
        self.look(now);
        let Some((leader, led)) = self.leads.filter(|&(leader, led)| led < term && leader != candidate)
        else {
            return;
        };
        let since = self.since.get(&candidate).copied().flatten();
        if let Some(since) = since.filter(|&since| now.since(since) > self.margin) {
            verdicts.broken(Property::LeaderStays, &[candidate, leader], || {
                format!(
                    "faults have stopped and a majority has heard the leader of term {led} since {since}, but this server \
                     stands against it in term {term}."
                )
            });
        }
    }

    /// Updates `since` for each server: clears it if no majority without that server hears the leader now, or
    /// else sets it if it is unset.
    fn look(&mut self, now: Time) {
        let (heard, silence, leads) = (&self.heard, self.silence, self.leads);
        // True if this server heard from the leader less than `silence` ago.
        let hears = |server: NodeId| heard.get(&server).is_some_and(|&at| now.since(at) < silence);
        let servers = self.since.keys().copied();
        let hearing = servers
            .filter(|&server| leads.is_some_and(|(leader, _)| leader == server) || hears(server))
            .count();
        let majority = self.majority;
        for (&server, since) in &mut self.since {
            // `hearing` includes the leader. The server itself is not counted, because it is the possible
            // candidate.
            if hearing - usize::from(hears(server)) < majority {
                *since = None;
            } else if since.is_none() {
                *since = Some(now);
            }
        }
    }
}

/// Follows whether all servers have the same leader, and checks any later term after that.
#[derive(Clone, Debug)]
pub(crate) struct LeaderStability {
    /// Each server that can be reached, with its term and the leader that it follows.
    servers: BTreeMap<NodeId, (Term, Option<NodeId>)>,
    /// Since when all of them have followed the leader of this term; none if they do not.
    since: Option<(Time, Term)>,
}

impl LeaderStability {
    /// Creates the checker for the servers that are up and can be reached.
    pub(crate) fn new(servers: impl Iterator<Item = NodeId>) -> LeaderStability {
        LeaderStability { servers: servers.map(|server| (server, (Term(0), None))).collect(), since: None }
    }

    /// Stops checking the servers for which the predicate `servers` returns false, because they are down or
    /// out of reach. If the leader is one of them, it must step down (§6), so a later term is no violation.
    pub(crate) fn keep(&mut self, servers: impl Fn(NodeId) -> bool) {
        if self.servers.values().any(|&(_, leader)| leader.is_some_and(|leader| !servers(leader))) {
            self.since = None;
        }
        self.servers.retain(|&server, _| servers(server));
    }

    /// Returns true if this server is one of those that are up and can be reached.
    pub(crate) fn has(&self, server: NodeId) -> bool {
        self.servers.contains_key(&server)
    }

    /// Records a server's term and the leader that it follows, which is the server itself if it leads.
    /// Reports a violation if the server enters a later term after all have followed one leader, unless
    /// `was_ordered` says that a leader has just ordered it to take over.
    ///
    /// `is_quiet` says whether nothing is left from before the end of faults: a message of a later term, a
    /// postponed timer or a transfer of leadership. It is called only if all servers have just come to follow
    /// the same leader.
    pub(crate) fn see(
        &mut self,
        server: NodeId,
        (term, leader): (Term, Option<NodeId>),
        was_ordered: bool,
        is_quiet: impl FnOnce() -> bool,
        verdicts: &mut Verdicts,
    ) {
        let Some(known) = self.servers.get_mut(&server) else { return };
        if *known == (term, leader) {
            return;
        }
        *known = (term, leader);
        if let Some((since, led)) = self.since.filter(|&(_, led)| led < term) {
            self.since = None;
            if !was_ordered {
                verdicts.broken(Property::LeaderStays, &[server], || {
                    format!(
                        "faults have stopped and every server has followed the leader of {led} since {since}, but \
                         this server is now in {term}."
                    )
                });
            }
        }
        let agree = leader.is_some() && self.servers.values().all(|other| *other == (term, leader));
        if self.since.is_none() && agree && is_quiet() {
            self.since = Some((verdicts.now().at, term));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::StepTime;
    use alloc::vec::Vec;

    const S: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];

    /// S1 leads term 4, and S2 hears from it every 5 ms until `until`, but S3 does not.
    fn led(until: u64) -> PreVoteStability {
        let mut stays = PreVoteStability::new(S.into_iter(), Span::millis(10), Span::millis(100));
        stays.elected(S[0], Term(4));
        for at in (0..=until).step_by(5) {
            stays.heard(Time(at * 1_000), S[1], Term(4));
        }
        stays
    }

    fn broken(stays: &mut PreVoteStability, millis: u64, candidate: NodeId, term: u64) -> Vec<Property> {
        let mut verdicts = Verdicts::new();
        verdicts.begin_step(StepTime { step: 1, at: Time(millis * 1_000) });
        stays.stands(candidate, Term(term), &mut verdicts);
        verdicts.violations().iter().map(|violation| violation.property).collect()
    }

    #[test]
    fn nobody_stands_against_a_leader_that_a_majority_has_heard_for_long() {
        assert_eq!(broken(&mut led(150), 151, S[2], 5), [Property::LeaderStays]);
        assert_eq!(broken(&mut led(80), 81, S[2], 5), [], "a late word of before may have elected it");
        assert_eq!(broken(&mut led(150), 151, S[2], 4), [], "an earlier candidate is of no account");
    }

    #[test]
    fn a_leader_that_is_not_heard_may_be_deposed() {
        assert_eq!(broken(&mut led(150), 161, S[2], 5), [], "the leader has fallen silent");
        assert_eq!(broken(&mut led(150), 151, S[1], 5), [], "without the candidate it has no majority");
        let mut stays = led(150);
        stays.heard(Time(165_000), S[1], Term(4));
        assert_eq!(broken(&mut stays, 166, S[2], 5), [], "there was a gap a moment ago");
    }

    #[test]
    fn a_leader_that_all_follow_keeps_its_term() {
        let broken = |followers: &[NodeId], was_ordered, is_quiet| {
            let (mut together, mut verdicts) = (LeaderStability::new(S.into_iter()), Verdicts::new());
            for &server in followers {
                together.see(server, (Term(4), Some(S[0])), false, || is_quiet, &mut verdicts);
            }
            assert!(verdicts.all_hold());
            together.see(S[2], (Term(5), None), was_ordered, || is_quiet, &mut verdicts);
            !verdicts.all_hold()
        };
        assert!(broken(&S, false, true));
        assert!(!broken(&S[..2], false, true), "one server had no leader yet");
        assert!(!broken(&S, true, true), "its leader told it to take over");
        assert!(!broken(&S, false, false), "a message of before could tell it of the later term");
    }

    #[test]
    fn who_crashes_hears_nobody_and_who_leads_no_more_is_not_heard() {
        for left in [S[0], S[1]] {
            let mut stays = led(150);
            stays.left(Time(151_000), left);
            assert_eq!(broken(&mut stays, 152, S[2], 5), []);
        }
        let mut stays = led(150);
        stays.elected(S[1], Term(5));
        assert_eq!(broken(&mut stays, 152, S[2], 6), []);
    }
}
