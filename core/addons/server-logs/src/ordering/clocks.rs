//! Corrects the clocks of files, so that no message arrives before it was sent.
//!
//! Each message that both ends logged limits how far two clocks can be apart. A clock that drifts within its
//! file is not corrected.

use super::messages::FactIndex;
use super::timed::Timed;
use crate::model::fact::Location;
use crate::model::prose::{count, duration, list};
use crate::reading::file::File;
use crate::reading::stamp::SECOND;
use std::collections::{BTreeMap, BTreeSet};

/// A clock is known by the place at which its first log begins.
type Clock = Location;

/// For a pair of clocks, how much the second must be moved forward against the first at least.
type Limits = BTreeMap<(Clock, Clock), i64>;

/// Returns each stream's clock. Servers in one log share a clock, and so do the logs of one server. A file is
/// one log, unless it is joined from several.
pub(crate) fn groups(streams: &[&mut [Timed]], files: &[File]) -> Vec<Clock> {
    let log_of = |timed: &Timed| {
        let Location { file, line } = timed.fact.place;
        Location { file, line: files[file as usize].start_of_log(line) }
    };
    let logs = |stream: &[Timed]| {
        stream.chunk_by(|a, b| log_of(a) == log_of(b)).map(|run| log_of(&run[0])).collect::<BTreeSet<_>>()
    };
    joined(&streams.iter().map(|stream| logs(stream)).collect::<Vec<_>>())
}

/// Returns for each set the least clock in the sets that overlap it, directly or through others.
fn joined(sets: &[BTreeSet<Clock>]) -> Vec<Clock> {
    let mut parents: BTreeMap<Clock, Clock> = BTreeMap::new();
    let root = |parents: &BTreeMap<Clock, Clock>, one: Clock| {
        std::iter::successors(Some(one), |one| parents.get(one).copied()).last().unwrap_or(one)
    };
    for set in sets {
        let mut roots: BTreeSet<Clock> = set.iter().map(|&one| root(&parents, one)).collect();
        let least = roots.pop_first().unwrap_or_default();
        parents.extend(roots.into_iter().map(|other| (other, least)));
    }
    sets.iter().map(|set| root(&parents, set.first().copied().unwrap_or_default())).collect()
}

/// Moves the streams' times by the smallest shifts that put each cause before its effect, and says what was
/// done.
pub(crate) fn correct(
    streams: &mut [&mut [Timed]],
    groups: &[Clock],
    causal_pairs: &[(FactIndex, FactIndex)],
    files: &[File],
) -> String {
    // etcd 3.4 gives only the lines of its Raft library whole seconds. Beside finer stamps, they would seem
    // up to a second early.
    for timed in streams.iter_mut().flat_map(|stream| stream.iter_mut()) {
        if files[timed.fact.place.file as usize].reading.has_subsecond_roles == Some(false) {
            timed.time -= timed.time.rem_euclid(SECOND);
        }
    }
    let clocks: BTreeSet<Clock> = groups.iter().copied().collect();
    if clocks.len() < 2 {
        return "All lines are assumed to share one clock.".into();
    }
    let mut limits = Limits::new();
    for (cause, effect) in causal_pairs {
        let late = cause.of(streams).time - effect.of(streams).time;
        limits
            .entry((groups[cause.stream], groups[effect.stream]))
            .and_modify(|most| *most = late.max(*most))
            .or_insert(late);
    }
    let votes = format!(
        "{} that both ends logged",
        count(causal_pairs.len(), "vote or other message")
            .replace("vote or other messages", "votes and other messages")
    );
    if causal_pairs.is_empty() {
        return "No vote or other message is logged at both ends, so the clocks cannot be compared. The order between files is that of their clocks, \
            which may differ. No verdict depends on it."
            .into();
    }
    let total =
        |shifts: &BTreeMap<Clock, i64>| shifts.values().map(|shift| i128::from(shift.abs())).sum::<i128>();
    let Some(shifts) = [1, -1]
        .into_iter()
        .filter_map(|direction| shifts(&limits, clocks.len(), direction))
        .min_by_key(total)
    else {
        return format!(
            "No shift of the clocks fits the {votes}: a clock drifts or was set. The order between files is that of their clocks, and may be wrong."
        );
    };
    for (stream, group) in streams.iter_mut().zip(groups) {
        let shift = shifts.get(group).copied().unwrap_or(0);
        stream.iter_mut().for_each(|timed| timed.time += shift);
    }
    let name = |clock: &Clock| {
        let file = &files[clock.file as usize];
        let is_joined = !file.section_writers.is_empty();
        if is_joined {
            format!("the log from line {} of {}", clock.line, file.name)
        } else {
            file.name.clone()
        }
    };
    let moves = shifts.iter().map(|(clock, &shift)| {
        format!(
            "{} was moved {} {}",
            name(clock),
            duration(shift.unsigned_abs()),
            if shift > 0 { "later" } else { "earlier" }
        )
    });
    let mut text = if shifts.is_empty() {
        format!("The clocks agree with the {votes}, and were left as they are.")
    } else {
        format!(
            "The clocks differ: {}, which is the least that the {votes} demand.",
            list(moves.collect::<BTreeSet<String>>())
        )
    };
    let unconstrained = unconstrained(&clocks, &limits, files);
    if !unconstrained.is_empty() {
        text += &format!(
            " Too few messages tie {} to the others in both directions, so its order against them may be wrong.",
            list(unconstrained.iter().map(name))
        );
    }
    text
}

/// Returns the least shifts that keep all limits and only move clocks forward (`direction` 1) or only back (-1).
/// `None` if there are none.
fn shifts(limits: &Limits, clocks: usize, direction: i64) -> Option<BTreeMap<Clock, i64>> {
    let mut shifts = BTreeMap::new();
    for _ in 0..=clocks {
        let mut is_settled = true;
        for (&(sender, receiver), &least) in limits {
            let shift = |clock| shifts.get(&clock).copied().unwrap_or(0_i64);
            let shortfall = least.checked_add(shift(sender))?.checked_sub(shift(receiver))?;
            if shortfall > 0 {
                let moved = if direction > 0 { receiver } else { sender };
                shifts.insert(moved, shift(moved).checked_add(direction * shortfall)?);
                is_settled = false;
            }
        }
        if is_settled {
            return Some(shifts);
        }
    }
    None
}

/// Returns the clocks outside the largest set in which messages go both ways between neighbours.
fn unconstrained(clocks: &BTreeSet<Clock>, limits: &Limits, files: &[File]) -> Vec<Clock> {
    let pairs =
        limits.keys().filter(|(a, b)| limits.contains_key(&(*b, *a))).map(|&(a, b)| BTreeSet::from([a, b]));
    let roots = joined(&clocks.iter().map(|&clock| BTreeSet::from([clock])).chain(pairs).collect::<Vec<_>>());
    let roots = &roots[..clocks.len()];
    let mut by_name: Vec<(&Clock, &Clock)> = clocks.iter().zip(roots).collect();
    by_name.sort_by_key(|(clock, _)| &files[clock.file as usize].name);
    let size = |root: &&Clock| roots.iter().filter(|other| other == root).count();
    let largest = by_name.iter().rev().map(|(_, root)| *root).max_by_key(size);
    by_name.into_iter().filter(|(_, root)| Some(*root) != largest).map(|(clock, _)| *clock).collect()
}

/// Says how lines without a common clock were put in order.
pub(crate) fn describe_order_without_clock(files: usize, causal_pairs: usize) -> String {
    if files < 2 {
        return "The lines have no timestamps. They are shown in their order, at equal distances.".into();
    }
    format!(
        "The files have no common clock. Their lines are merged by their terms and by {} that both ends logged. \
         Any other order between files is a guess, and no verdict depends on it.",
        count(causal_pairs, "message")
    )
}
