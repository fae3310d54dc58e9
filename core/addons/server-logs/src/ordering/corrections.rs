//! Corrects the facts of one server where its program's words do not mean what they say.

use super::stream::Stream;
use super::timed::Timed;
use crate::model::fact::{Detail, Fact, Kind, Message, Role};
use crate::reading::patterns::Dialect;
use crate::reading::stamp::SECOND;

/// A follower of KRaft that times out again within this time has not heard from its leader. The default
/// timeout is 2 s.
const MAX_FETCH_TIMEOUT: i64 = 5 * SECOND;

pub(crate) fn correct(stream: &mut Stream, format: Option<usize>) {
    let dialect = Dialect::of(format);
    // The target of a transfer starts its election with the words of a timeout.
    stream.dedup_by(|next, last| {
        (last.fact.kind, next.fact.kind) == (Kind::Transfers, Kind::TimesOut)
            && next.time - last.time <= SECOND
    });
    drop_redundant_announcements(stream);
    match dialect {
        Dialect::Plain => {}
        Dialect::Etcd => find_rounds(stream),
        Dialect::Hashicorp => {
            filter_leader_hints(stream);
            find_pre_votes(stream);
        }
        Dialect::Zeebe => {
            give_wins_their_terms(stream);
            find_failures(stream);
        }
        Dialect::Nats => {
            mark_uncertain_vote_terms(stream);
            find_step_downs(stream);
        }
        Dialect::Kraft => find_failed_pre_votes(stream),
    }
    // The field `message` of a change of role only told its wordings apart.
    for Timed { fact, .. } in stream.iter_mut() {
        if matches!(fact.kind, Kind::Stands | Kind::Follows | Kind::State | Kind::Probes)
            && fact.message.is_some()
        {
            (fact.message, fact.message_term) = Default::default();
        }
    }
    // NuRaft and KRaft write several lines for one failed pre-vote.
    stream.dedup_by(|next, last| {
        [last.fact.kind, next.fact.kind] == [Kind::ProbeFails; 2] && next.time - last.time <= SECOND / 10
    });
}

/// An announcement changes no role, so it counts only at a follower that has not just named its leader in
/// Raft's own words.
fn drop_redundant_announcements(stream: &mut Stream) {
    let (mut role, mut named) = (Role::Follower, None::<i64>);
    stream.retain(|&Timed { fact, time, .. }| {
        if fact.detail == Some(Detail::Announced) {
            return fact.other.is_some()
                && role == Role::Follower
                && named.is_none_or(|then| time - then > 5 * SECOND);
        }
        if let (Some(new), None) = (fact.role, fact.message) {
            (role, named) = (new, fact.other.and(Some(time)));
        }
        true
    });
}

/// An excerpt can have etcd's requests for pre-votes without the line that begins their round. The first
/// request then stands for it.
fn find_rounds(stream: &mut [Timed]) {
    let mut round = None;
    for Timed { fact, time, .. } in stream {
        let is_request = fact.kind == Kind::Sends && fact.message == Some(Message::PreVote);
        if is_request && round.is_none_or(|start| *time - start > SECOND) {
            (fact.kind, fact.role) = (Kind::Probes, Some(Role::Follower));
        }
        if fact.kind == Kind::Probes {
            round = Some(*time);
        }
    }
}

/// Two lines of hashicorp/raft name a leader indirectly. "Peer has newer term" is by a leader, but can be
/// written after its step-down. "We have a leader" can name one that has just died, so a follower's counts
/// only shortly after it gave up its own claim.
fn filter_leader_hints(stream: &mut [Timed]) {
    if let Some(Timed { fact, .. }) = stream.iter_mut().find(|one| !one.fact.kind.is_diagnostic())
        && fact.kind == Kind::State
        && fact.term.is_none()
    {
        fact.role = fact.role.or(Some(Role::Leader));
    }
    let (mut last, mut gave_up) = (None, None::<i64>);
    for Timed { fact, time, .. } in stream {
        let Some(role) = fact.role else { continue };
        let is_hint = fact.kind == Kind::Follows && fact.message.is_some();
        let is_fresh = gave_up.is_some_and(|then| *time - then <= 5 * SECOND);
        let had_claim = matches!(last.replace(role), Some(Role::Leader | Role::Candidate));
        gave_up = (had_claim && fact.kind == Kind::Follows).then_some(*time);
        if is_hint && !is_fresh {
            (fact.kind, fact.role, fact.other) = (Kind::State, None, None);
        }
    }
}

/// hashicorp/raft writes "entering candidate state" with the next term, also when it only asks for pre-votes
/// and keeps its term. Old versions and the target of a transfer ask for none.
fn find_pre_votes(stream: &mut [Timed]) {
    let is_success = |fact: &Fact| fact.kind == Kind::Stands && fact.message == Some(Message::PreVote);
    let mut has_pre_votes =
        stream.iter().any(|one| is_success(&one.fact) || one.fact.kind == Kind::ProbeFails);
    let candidacies =
        || stream.iter().filter(|one| one.fact.kind == Kind::Stands).filter_map(|one| one.fact.term);
    has_pre_votes |= candidacies().zip(candidacies().skip(1)).any(|(term, next)| term == next);
    let mut next: Option<Fact> = None;
    for Timed { fact, .. } in
        stream.iter_mut().rev().filter(|one| !one.fact.kind.is_diagnostic() && one.fact.kind != Kind::State)
    {
        let later = next.replace(*fact);
        let has_raised_term = later.is_some_and(|later| match later.kind {
            Kind::Stands => later.term > fact.term,
            kind => matches!(kind, Kind::Sends | Kind::Counts | Kind::Leads),
        });
        if fact.kind == Kind::Stands && !is_success(fact) && has_pre_votes && !has_raised_term {
            (fact.kind, fact.role, fact.is_current) = (Kind::Probes, Some(Role::Follower), false);
        }
    }
}

/// Zeebe's Raft logs a win without its term. Another thread repeats it with the term, and may do so after the
/// leader has stepped down.
fn give_wins_their_terms(stream: &mut [Timed]) {
    let (mut win, mut leads) = (None::<usize>, false);
    for index in 0..stream.len() {
        let (fact, time) = (stream[index].fact, stream[index].time);
        match (fact.kind, fact.term) {
            (Kind::Leads, None) => (win, leads) = (Some(index), true),
            (Kind::Leads, Some(_)) => {
                let Some(win) = win.take().filter(|&win| time - stream[win].time <= 30 * SECOND) else {
                    continue;
                };
                (stream[win].fact.term, stream[win].fact.inferred) = (fact.term, true);
                stream[index].fact =
                    Fact { kind: Kind::State, role: fact.role.filter(|_| leads), is_current: leads, ..fact };
            }
            (Kind::Stands, _) => (win, leads) = (None, false),
            (Kind::Follows | Kind::Votes | Kind::Stops, _) => leads = false,
            _ => {}
        }
    }
}

/// Zeebe also becomes inactive after an uncaught exception, which is no orderly shutdown. Only that line is a
/// state without a term or a role.
fn find_failures(stream: &mut [Timed]) {
    let mut has_failed = false;
    for Timed { fact, .. } in stream {
        if has_failed && fact.kind == Kind::Stops {
            (fact.kind, fact.role) = (Kind::Follows, Some(Role::Follower));
        }
        has_failed = fact.kind == Kind::State && fact.term.is_none() && fact.role.is_none();
    }
}

/// In NATS 2.9 a vote carries the term that the voter had before the request.
/// So only a prompt vote with the candidate's term is sure to be for that term.
fn mark_uncertain_vote_terms(stream: &mut [Timed]) {
    let mut election = None;
    for Timed { fact, time, .. } in stream {
        if fact.kind == Kind::Stands {
            election = Some((fact.term, *time));
        }
        let is_sure = election.is_some_and(|(term, start)| term == fact.term && *time - start <= SECOND);
        if fact.kind == Kind::Counts && !is_sure {
            (fact.kind, fact.term, fact.message_term) = (Kind::Receives, None, None.into());
        }
    }
}

/// At the level INFO, a leader of NATS that steps down says only that there is no leader.
fn find_step_downs(stream: &mut [Timed]) {
    let mut role = None;
    for Timed { fact, .. } in stream {
        if fact.kind == Kind::NoLeader && role == Some(Role::Leader) {
            (fact.kind, fact.role) = (Kind::Follows, Some(Role::Follower));
        }
        role = fact.role.or(role);
    }
}

/// After a failed pre-vote KRaft says that it follows its last leader again, even if that leader is dead.
fn find_failed_pre_votes(stream: &mut [Timed]) {
    let mut last = [None::<usize>; 2];
    for index in 0..stream.len() {
        if stream[index].fact.role.is_none() {
            continue;
        }
        if let [Some(first), Some(second)] = last
            && [first, second, index].map(|one| stream[one].fact.kind)
                == [Kind::Probes, Kind::Follows, Kind::Probes]
            && stream[first].fact.term == stream[second].fact.term
            && stream[index].time - stream[second].time <= MAX_FETCH_TIMEOUT
        {
            let fact = &mut stream[second].fact;
            (fact.kind, fact.other, fact.is_current) = (Kind::ProbeFails, None, false);
        }
        last = [last[1], Some(index)];
    }
}
