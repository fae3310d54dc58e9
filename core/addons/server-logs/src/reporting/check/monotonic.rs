//! Monotonicity: a server's term never falls, nor does its commit index while it is up.

use super::doubt::{Doubt, is_too_soon};
use super::elections::counted_votes;
use super::{Cause, Check};
use crate::model::fact::{Fact, Kind, Part, Role};

/// No server restarts in fewer microseconds.
pub(super) const MIN_RESTART_TIME: u64 = 1_000_000;

/// The servers of one test that tell their terms within so many microseconds of a fall do so in the same
/// test.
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
pub(super) struct Fall {
    pub(super) from: usize,
    pub(super) to: usize,
    pub(super) has_restarted: bool,
    pub(super) doubt: Option<Doubt>,
}

/// What a server has told so far.
#[derive(Clone, Default)]
struct Past {
    /// The last fact with its current term.
    last: Option<usize>,
    /// True if a start, or a seam, came after that fact.
    has_restarted: bool,
    has_seam: bool,
    has_ever_restarted: bool,
    /// The highest term in which it led, or got a vote, or gave one that was counted.
    spoken: Option<u64>,
}

pub(super) fn check(part: &Part, doubt: Option<Doubt>) -> Check {
    let mut check = Check::of(part);
    for fall in falls(part) {
        let (from, to) = (&part.facts[fall.from], &part.facts[fall.to]);
        let doubt = doubt.filter(|_| part.follows_a_test || part.guessed.is_some()).or(fall.doubt).or(doubt);
        check.add(part, (to.server, 0), doubt, [fall.from, fall.to], || {
            let (when, cause) =
                if fall.has_restarted { (" at a restart", TERM_NOT_SAVED) } else { ("", TERM_TAKEN_BACK) };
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
    check_commits(part, doubt, &mut check);
    check
}

pub(super) fn falls(part: &Part) -> Vec<Fall> {
    let (mut pasts, mut falls) = (vec![Past::default(); part.servers.len()], Vec::new());
    let counted = counted_votes(part);
    for (index, fact) in part.facts.iter().enumerate() {
        let past = &mut pasts[fact.server as usize];
        past.has_seam |= fact.seam;
        past.has_restarted |= fact.kind == Kind::Starts && past.last.is_some();
        let was_heard = match (fact.kind, fact.other.filter(|&other| other != fact.server), fact.term) {
            (Kind::Counts, Some(_), _) => true,
            (Kind::Votes, Some(candidate), Some(term)) => counted.contains(&(fact.server, term, candidate)),
            _ => fact.role == Some(Role::Leader),
        };
        past.spoken = past.spoken.max(fact.term.filter(|_| was_heard && !fact.inferred));
        if fact.is_current {
            if let Some(from) = past.last.filter(|&last| part.facts[last].term > fact.term) {
                falls.push(Fall {
                    from,
                    to: index,
                    has_restarted: past.has_restarted,
                    doubt: doubt_of_fall(part, past, from, index),
                });
            }
            *past = Past {
                last: Some(index),
                spoken: past.spoken,
                has_ever_restarted: past.has_ever_restarted || past.has_restarted,
                ..Past::default()
            };
        }
    }
    falls
}

fn doubt_of_fall(part: &Part, past: &Past, from: usize, to: usize) -> Option<Doubt> {
    let (high, low) = (&part.facts[from], &part.facts[to]);
    // A server writes that it has a new term before it has saved the term.
    let may_be_unsaved =
        past.has_restarted && past.spoken <= low.term && high.term.map(|term| term - 1) == low.term;
    if past.has_seam {
        return Some(Doubt::Order);
    }
    if low.is_overtaken {
        return Some(Doubt::Overtaken);
    }
    if part.is_test {
        if !is_too_soon(part, high, low, low.term) && !others_go_on(part, high, to) {
            return Some(Doubt::NewTest);
        }
        if past.has_ever_restarted && !past.has_restarted {
            return Some(Doubt::OldInstance);
        }
    } else {
        let had_time =
            if part.has_clock { low.at - high.at >= MIN_RESTART_TIME } else { low.term <= Some(1) };
        // etcd begins in term 1 when it is restored from a backup.
        let logs_saved_term = low.kind == Kind::Starts && low.term > Some(u64::from(had_time));
        if !logs_saved_term && (had_time || past.has_restarted || low.term == Some(0)) {
            return Some(Doubt::Wiped);
        }
    }
    let may_be_late = !part.is_exact && low.kind == Kind::Leads && !past.has_restarted;
    may_be_unsaved.then_some(Doubt::Unsaved).or(may_be_late.then_some(Doubt::LateWin))
}

/// Returns true if, right after the fall, another server is in a term that no new test can have reached.
fn others_go_on(part: &Part, high: &Fact, to: usize) -> bool {
    let low = &part.facts[to];
    let least = high.term.max(low.term.map(|term| term.saturating_add(2)));
    let soon = part.facts[to..].iter().take(200).take_while(|fact| fact.at - low.at <= SAME_MOMENT);
    soon.filter(|fact| fact.server != low.server && fact.is_current).take(1).any(|fact| fact.term >= least)
}

fn check_commits(part: &Part, doubt: Option<Doubt>, check: &mut Check) {
    let mut lasts: Vec<Option<usize>> = vec![None; part.servers.len()];
    for (index, fact) in part.facts.iter().enumerate() {
        let last = &mut lasts[fact.server as usize];
        if fact.seam || matches!(fact.kind, Kind::Starts | Kind::Stops) {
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
                doubt
                    .or(fact.is_overtaken.then_some(Doubt::Overtaken))
                    .or((!stayed_up).then_some(Doubt::Restart)),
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
