//! Election safety and the single vote: a term has one leader, and a server has one vote in it.

use super::harmless_cause::{HarmlessCause, of_two_clusters, of_two_tests};
use super::monotonic::{MIN_RESTART_TIME, TERM_NOT_SAVED, regressions};
use super::{Cause, Check};
use crate::model::fact::{Fact, Kind, Part, Role};
use std::collections::{BTreeMap, BTreeSet};

const TWO_VOTES: Cause = Cause {
    rule: "one-vote-a-term",
    story: "raft/one-vote-rule-off",
    advice: "Look at each place that clears the vote: it may be cleared only when the term rises, not on stepping down or on hearing a leader. \
             A candidate has voted for itself.",
};
const VOTE_NOT_SAVED: Cause = Cause {
    rule: "vote-persisted",
    story: "raft/persistence-rule-off",
    advice: "Save the vote before the reply leaves, and read it at the start.",
};
const LATE_VOTES: Cause = Cause {
    rule: "stale-replies-ignored",
    story: "raft/late-votes",
    advice: "Before you count a vote, check that the server is still a candidate, and still in the term in which it asked.",
};
const NO_MAJORITY: Cause = Cause {
    rule: "one-vote-a-term",
    story: "raft/one-vote-rule-off",
    advice: "Two majorities share a server. Check that no server votes twice in a term, that each voter is counted once and only in the term \
             of its vote, and that a majority is more than half of all servers.",
};

/// A fact, as far as it says that `server` leads a term or has a vote in it.
#[derive(Clone, Copy)]
struct Evidence {
    fact: usize,
    server: u32,
}

/// The first evidence for each subject, and the first that is beyond doubt by itself.
#[derive(Default)]
struct EvidenceBySubject(BTreeMap<(u32, u64), [Option<Evidence>; 2]>);

impl EvidenceBySubject {
    /// Adds evidence, and returns earlier evidence that contradicts it.
    fn add(&mut self, subject: (u32, u64), evidence: Evidence, is_certain: bool) -> Option<Evidence> {
        let [certain, any] = self.0.entry(subject).or_default();
        let earlier =
            [*certain, *any].into_iter().flatten().find(|earlier| earlier.server != evidence.server);
        *any = any.or(Some(evidence));
        *certain = certain.or(is_certain.then_some(evidence));
        earlier
    }
}

/// What the servers of a part did, by term, to tell the causes of a violation apart.
struct Record<'a> {
    part: &'a Part,
    harmless_cause: Option<HarmlessCause>,
    /// For a server and a term that it won, the earlier term in which it last stood or whose vote it last
    /// counted.
    late_wins: BTreeMap<(u32, u64), u64>,
    /// Each start, as the server and the fact's index.
    starts: BTreeSet<(u32, usize)>,
    /// Each fact in which a server is in term 0, as the server and the fact's index.
    in_term_zero: BTreeSet<(u32, usize)>,
    counted: BTreeSet<(u32, u64, u32)>,
    /// The terms that a server forgot at a restart.
    forgotten: BTreeMap<u64, u32>,
}

pub(super) fn leaders(part: &Part, harmless_cause: Option<HarmlessCause>) -> Check {
    let (record, mut check, mut known) =
        (Record::of(part, harmless_cause), Check::of(part), EvidenceBySubject::default());
    let mut led = BTreeSet::new();
    for (index, fact) in part.facts.iter().enumerate() {
        let Some((server, term)) = leader_in(fact) else { continue };
        led.extend((!fact.is_negated).then_some(term));
        let evidence = Evidence { fact: index, server };
        let is_certain = !fact.inferred && !fact.is_negated && fact.server == server;
        let Some(earlier) = known.add((0, term), evidence, is_certain) else {
            continue;
        };
        let is_second_hand = [earlier, evidence].iter().any(|one| part.facts[one.fact].server != one.server);
        let harmless_cause = record
            .harmless_cause_of(earlier, evidence)
            .or(is_second_hand.then_some(HarmlessCause::SecondHand));
        check.add(part, (0, term), harmless_cause, [earlier.fact, index], || {
            let sentence = format!(
                "Term {term} has two leaders, {} and {}",
                part.server(earlier.server),
                part.server(server)
            );
            let late_win =
                [server, earlier.server].into_iter().find_map(|server| record.late_win(server, term));
            match (record.forgotten.get(&term), late_win) {
                (Some(&server), _) => (
                    format!("{sentence}. {} had forgotten that term at a restart", part.server(server)),
                    TERM_NOT_SAVED,
                ),
                (None, Some(why)) => (sentence + &why, LATE_VOTES),
                (None, None) => (sentence, NO_MAJORITY),
            }
        });
    }
    Check { seen: led.len(), ..check }
}

pub(super) fn votes(part: &Part, harmless_cause: Option<HarmlessCause>) -> Check {
    let (record, mut check, mut known) =
        (Record::of(part, harmless_cause), Check::of(part), EvidenceBySubject::default());
    let mut given = BTreeSet::new();
    for (index, fact) in part.facts.iter().enumerate() {
        let Some(term) = fact.term else { continue };
        for (voter, server) in votes_in(fact) {
            given.extend((voter != server).then_some((voter, term)));
            let evidence = Evidence { fact: index, server };
            let is_certain = !fact.inferred
                && fact.server == voter
                && (part.is_verified_format || fact.kind != Kind::Counts);
            let Some(earlier) = known.add((voter, term), evidence, is_certain) else { continue };
            let harmless_cause = record
                .harmless_cause_of(earlier, evidence)
                .or_else(|| record.harmless_cause_of_vote(voter, term, earlier, evidence));
            check.add(part, (voter, term), harmless_cause, [earlier.fact, index], || {
                record.describe_votes(voter, term, earlier, evidence)
            });
        }
    }
    Check { seen: given.len(), ..check }
}

/// Returns each vote that a candidate counted, as the voter, the term and the candidate.
pub(super) fn counted_votes(part: &Part) -> BTreeSet<(u32, u64, u32)> {
    let counts = part.facts.iter().filter(|fact| fact.kind == Kind::Counts && !fact.inferred);
    counts.filter_map(|fact| Some((fact.other?, fact.term?, fact.server))).collect()
}

/// Returns the leader and the term that a fact tells, or would tell but for a negation.
fn leader_in(fact: &Fact) -> Option<(u32, u64)> {
    if fact.is_negated {
        return Some((fact.server, fact.message_term.get()?));
    }
    let leader =
        if leads(fact) { Some(fact.server) } else { fact.other.filter(|_| fact.kind == Kind::Follows) };
    leader.zip(fact.term)
}

fn leads(fact: &Fact) -> bool {
    fact.role == Some(Role::Leader) && (fact.is_current || fact.kind == Kind::Leads)
}

/// Returns the votes that a fact tells, each as the voter and the candidate. A server that leads has voted
/// for itself. One that stands may not have: it may only ask for pre-votes, or write the line before it
/// raises its term.
fn votes_in(fact: &Fact) -> impl Iterator<Item = (u32, u32)> {
    let stated = fact.other.and_then(|other| match fact.kind {
        Kind::Votes => Some((fact.server, other)),
        Kind::Counts => Some((other, fact.server)),
        _ => None,
    });
    let own =
        fact.voted.get().or(leads(fact).then_some(fact.server)).map(|candidate| (fact.server, candidate));
    let led = (leads(fact) && own != Some((fact.server, fact.server))).then_some((fact.server, fact.server));
    [stated, own.filter(|_| own != stated), led].into_iter().flatten()
}

impl<'a> Record<'a> {
    fn of(part: &'a Part, harmless_cause: Option<HarmlessCause>) -> Record<'a> {
        let forgotten = regressions(part)
            .into_iter()
            .filter(|regression| regression.has_restarted)
            .map(|regression| &part.facts[regression.from]);
        let forgotten = forgotten.filter_map(|fact| Some((fact.term?, fact.server))).collect();
        let mut record = Record {
            part,
            harmless_cause,
            late_wins: BTreeMap::new(),
            starts: BTreeSet::new(),
            in_term_zero: BTreeSet::new(),
            counted: counted_votes(part),
            forgotten,
        };
        let mut campaigns: Vec<Option<u64>> = vec![None; part.servers.len()];
        for (index, fact) in part.facts.iter().enumerate() {
            record
                .in_term_zero
                .extend((fact.is_current && fact.term == Some(0)).then_some((fact.server, index)));
            let campaign = &mut campaigns[fact.server as usize];
            match (fact.kind, fact.term.filter(|_| !fact.inferred)) {
                (Kind::Starts, _) => drop(record.starts.insert((fact.server, index))),
                (Kind::Stands, term) | (Kind::Counts, term @ Some(_)) => *campaign = term,
                (Kind::Leads, Some(term)) => record.late_wins.extend(
                    campaign.take().filter(|&last| last < term).map(|last| ((fact.server, term), last)),
                ),
                _ => {}
            }
        }
        record
    }

    fn late_win(&self, server: u32, term: u64) -> Option<String> {
        let last = self.late_wins.get(&(server, term))?;
        Some(format!(
            ". The last election that {} logged before its win is that of term {last}",
            self.part.server(server)
        ))
    }

    fn harmless_cause_of(&self, earlier: Evidence, later: Evidence) -> Option<HarmlessCause> {
        let (first, second) = (&self.part.facts[earlier.fact], &self.part.facts[later.fact]);
        // One line knows a server by its file and the other by its id, or one by its address and the other by
        // its id.
        let is_unnamed = [first, second].iter().any(|fact| self.part.unnamed[fact.server as usize]);
        let is_mixed = is_unnamed && first.kind != second.kind && first.other.or(second.other).is_some();
        let is_address = |evidence: Evidence| self.part.server(evidence.server).contains(':');
        let number = |evidence: Evidence| {
            self.part.server(evidence.server).trim_start_matches(|c: char| !c.is_ascii_digit())
        };
        let is_alike = is_address(earlier) != is_address(later)
            || (number(earlier) == number(later) && !number(later).is_empty());
        let has_two_names = is_mixed || (is_alike && !self.part.is_verified_format);
        self.harmless_cause
            .or((first.is_negated || second.is_negated).then_some(HarmlessCause::Negated))
            .or((first.inferred || second.inferred).then_some(HarmlessCause::Inferred))
            .or(has_two_names.then_some(HarmlessCause::TwoNames))
            .or_else(|| of_two_clusters(self.part, earlier.server, later.server))
            .or_else(|| self.was_wiped(earlier, later).then_some(HarmlessCause::Wiped))
            .or_else(|| of_two_tests(self.part, [earlier.fact, later.fact]))
    }

    /// Returns true if a server of the later evidence had an empty disk between the two lines. In a test that
    /// is a bug itself.
    fn was_wiped(&self, earlier: Evidence, later: Evidence) -> bool {
        let was_blank = |server: u32| {
            self.in_term_zero.range((server, earlier.fact)..(server, later.fact)).next().is_some()
        };
        !self.part.is_test && (was_blank(later.server) || was_blank(self.part.facts[later.fact].server))
    }

    fn harmless_cause_of_vote(
        &self,
        voter: u32,
        term: u64,
        earlier: Evidence,
        later: Evidence,
    ) -> Option<HarmlessCause> {
        let (first, second) = (&self.part.facts[earlier.fact], &self.part.facts[later.fact]);
        if !self.part.is_verified_format {
            return [first, second]
                .iter()
                .any(|fact| fact.kind == Kind::Counts)
                .then_some(HarmlessCause::LateVote);
        }
        if first.server != voter || second.server != voter {
            return Some(HarmlessCause::SecondHand);
        }
        // These programs write that they vote before they save the vote. The line of a restart may be lost.
        let was_heard = earlier.server != voter && self.counted.contains(&(voter, term, earlier.server));
        let may_have_restarted = self.has_restarted(voter, earlier, later)
            || (self.part.has_clock && second.at - first.at >= MIN_RESTART_TIME);
        (may_have_restarted && !was_heard && !leads(first)).then_some(HarmlessCause::Unsaved)
    }

    fn has_restarted(&self, server: u32, earlier: Evidence, later: Evidence) -> bool {
        self.starts.range((server, earlier.fact)..=(server, later.fact)).next().is_some()
    }

    fn describe_votes(&self, voter: u32, term: u64, earlier: Evidence, later: Evidence) -> (String, Cause) {
        let candidate_name = |evidence: Evidence| {
            if evidence.server == voter { "itself" } else { self.part.server(evidence.server) }
        };
        let name = self.part.server(voter);
        let win = [earlier, later]
            .into_iter()
            .find(|evidence| evidence.server == voter && leads(&self.part.facts[evidence.fact]));
        let sentence = match win {
            Some(_) => format!(
                "{name} voted for {} and leads in term {term}",
                candidate_name(if earlier.server == voter { later } else { earlier })
            ),
            None => format!(
                "{name} voted for {} and for {} in term {term}",
                candidate_name(earlier),
                candidate_name(later)
            ),
        };
        match win.and_then(|_| self.late_win(voter, term)) {
            Some(why) => (sentence + &why, LATE_VOTES),
            None if self.has_restarted(voter, earlier, later) => {
                (sentence + ", before and after a restart", VOTE_NOT_SAVED)
            }
            // A server that has voted for another is no candidate in that term, so the votes by which it
            // leads are older.
            None if win.is_some() && later.server == voter => (sentence, LATE_VOTES),
            None => (sentence, TWO_VOTES),
        }
    }
}
