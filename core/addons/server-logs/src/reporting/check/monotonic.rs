//! Monotonicity: a server's term never falls, nor does its commit index while it is up.

use super::elections::counted_votes;
use super::harmless_cause::{HarmlessCause, is_too_soon};
use super::{Cause, Check};
use crate::model::fact::{Fact, Kind, Part, Role};

/// The shortest time that a restart takes, in microseconds.
pub(super) const MIN_RESTART_TIME: u64 = 1_000_000;

/// A line that is within this many microseconds of a term regression belongs to the same test.
const SAME_MOMENT: u64 = 100_000;

pub(super) const TERM_NOT_SAVED: Cause = Cause {
    rule: "term-persisted",
    story: "raft/lying-disk",
    advice: "Save the term at every change, before any message leaves. Check that the save reaches the disk, and that it is read at the start.",
};
const TERM_TAKEN_BACK: Cause = Cause {
    rule: "stale-requests-refused",
    story: "raft/stale-leader",
    advice: "Look at each place that sets the term: it may take the term of a request or a reply only if that is higher. \
             Check too that the line prints the current term, while it holds the lock.",
};
const COMMIT_TAKEN_BACK: Cause = Cause {
    rule: "commit-only-verified",
    story: "raft/commit-only-verified-rule-off",
    advice: "Look at each place that sets the commit index: a late request, a late reply or an old snapshot must never lower it.",
};

/// Two facts of one server, of which the later has the lower term.
pub(super) struct TermRegression {
    pub(super) from: usize,
    pub(super) to: usize,
    pub(super) has_restarted: bool,
    pub(super) harmless_cause: Option<HarmlessCause>,
}

/// What a server's lines have shown so far.
#[derive(Clone, Default)]
struct ServerHistory {
    /// The last fact with its current term.
    last: Option<usize>,
    /// Whether a start came after that fact, and whether a fact of unknown order did.
    has_restarted: bool,
    has_unknown_order: bool,
    has_ever_restarted: bool,
    /// The highest term in which it led, or got a vote, or gave one that was counted.
    highest_confirmed_term: Option<u64>,
}

pub(super) fn check(part: &Part, harmless_cause: Option<HarmlessCause>) -> Check {
    let mut check = Check::of(part);
    for regression in regressions(part) {
        let (from, to) = (&part.facts[regression.from], &part.facts[regression.to]);
        let harmless_cause = harmless_cause
            .filter(|_| part.follows_a_test || part.guessed.is_some())
            .or(regression.harmless_cause)
            .or(harmless_cause);
        check.add(part, (to.server, 0), harmless_cause, [regression.from, regression.to], || {
            let (when, cause) = if regression.has_restarted {
                (" at a restart", TERM_NOT_SAVED)
            } else {
                ("", TERM_TAKEN_BACK)
            };
            (
                format!(
                    "The term of {} fell from {} to {}{when}",
                    part.server(to.server),
                    from.term.unwrap_or(0),
                    to.term.unwrap_or(0)
                ),
                cause,
            )
        });
    }
    let mut has_logged = vec![false; part.servers.len()];
    check.seen += part
        .facts
        .iter()
        .filter(|fact| fact.is_current && std::mem::replace(&mut has_logged[fact.server as usize], true))
        .count();
    check_commits(part, harmless_cause, &mut check);
    check
}

pub(super) fn regressions(part: &Part) -> Vec<TermRegression> {
    let (mut histories, mut regressions) = (vec![ServerHistory::default(); part.servers.len()], Vec::new());
    let counted = counted_votes(part);
    for (index, fact) in part.facts.iter().enumerate() {
        let history = &mut histories[fact.server as usize];
        history.has_unknown_order |= fact.is_order_unknown;
        history.has_restarted |= fact.kind == Kind::Starts && history.last.is_some();
        let was_heard = match (fact.kind, fact.other.filter(|&other| other != fact.server), fact.term) {
            (Kind::Counts, Some(_), _) => true,
            (Kind::Votes, Some(candidate), Some(term)) => counted.contains(&(fact.server, term, candidate)),
            _ => fact.role == Some(Role::Leader),
        };
        history.highest_confirmed_term =
            history.highest_confirmed_term.max(fact.term.filter(|_| was_heard && !fact.inferred));
        if fact.is_current {
            if let Some(from) = history.last.filter(|&last| part.facts[last].term > fact.term) {
                regressions.push(TermRegression {
                    from,
                    to: index,
                    has_restarted: history.has_restarted,
                    harmless_cause: harmless_cause_of_regression(part, history, from, index),
                });
            }
            *history = ServerHistory {
                last: Some(index),
                highest_confirmed_term: history.highest_confirmed_term,
                has_ever_restarted: history.has_ever_restarted || history.has_restarted,
                ..ServerHistory::default()
            };
        }
    }
    regressions
}

fn harmless_cause_of_regression(
    part: &Part,
    history: &ServerHistory,
    from: usize,
    to: usize,
) -> Option<HarmlessCause> {
    let (high, low) = (&part.facts[from], &part.facts[to]);
    // A server writes that it has a new term before it has saved the term.
    let may_be_unsaved = history.has_restarted
        && history.highest_confirmed_term <= low.term
        && high.term.map(|term| term - 1) == low.term;
    if history.has_unknown_order {
        return Some(HarmlessCause::Order);
    }
    if low.is_out_of_order {
        return Some(HarmlessCause::OutOfOrder);
    }
    if part.is_test {
        if !is_too_soon(part, high, low, low.term) && !others_go_on(part, high, to) {
            return Some(HarmlessCause::NewTest);
        }
        if history.has_ever_restarted && !history.has_restarted {
            return Some(HarmlessCause::OldInstance);
        }
    } else {
        let had_time =
            if part.has_clock { low.at - high.at >= MIN_RESTART_TIME } else { low.term <= Some(1) };
        // etcd begins in term 1 when it is restored from a backup.
        let logs_saved_term = low.kind == Kind::Starts && low.term > Some(u64::from(had_time));
        if !logs_saved_term && (had_time || history.has_restarted || low.term == Some(0)) {
            return Some(HarmlessCause::Wiped);
        }
    }
    let may_be_late = !part.is_verified_format && low.kind == Kind::Leads && !history.has_restarted;
    may_be_unsaved.then_some(HarmlessCause::Unsaved).or(may_be_late.then_some(HarmlessCause::LateWin))
}

/// Returns true if, right after the fall, another server is in a term that no new test can have reached.
fn others_go_on(part: &Part, high: &Fact, to: usize) -> bool {
    let low = &part.facts[to];
    let least = high.term.max(low.term.map(|term| term.saturating_add(2)));
    let soon = part.facts[to..].iter().take(200).take_while(|fact| fact.at - low.at <= SAME_MOMENT);
    soon.filter(|fact| fact.server != low.server && fact.is_current).take(1).any(|fact| fact.term >= least)
}

fn check_commits(part: &Part, harmless_cause: Option<HarmlessCause>, check: &mut Check) {
    let mut lasts: Vec<Option<usize>> = vec![None; part.servers.len()];
    for (index, fact) in part.facts.iter().enumerate() {
        let last = &mut lasts[fact.server as usize];
        if fact.is_order_unknown || matches!(fact.kind, Kind::Starts | Kind::Stops) {
            *last = None;
        }
        let Some(commit) = fact.commit.get() else { continue };
        let Some(earlier) = last.replace(index) else { continue };
        let before = &part.facts[earlier];
        check.seen += 1;
        if let Some(high) = before.commit.get().filter(|&high| high > commit) {
            // The line of a restart may be lost. But a server that restarts does not lead the same term
            // again.
            let leads =
                |fact: &Fact| fact.term.filter(|_| fact.role == Some(Role::Leader) && fact.is_current);
            let stayed_up = leads(fact).is_some() && leads(fact) == leads(before);
            check.add(
                part,
                (fact.server, 1),
                harmless_cause
                    .or(fact.is_out_of_order.then_some(HarmlessCause::OutOfOrder))
                    .or((!stayed_up).then_some(HarmlessCause::Restart)),
                [earlier, index],
                || {
                    (
                        format!(
                            "The commit index of {} fell from {high} to {commit}",
                            part.server(fact.server)
                        ),
                        COMMIT_TAKEN_BACK,
                    )
                },
            );
        }
    }
}
