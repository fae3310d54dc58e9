//! Tests of the store with versions: stories with `ErrMaybe`, and a comparison with a checker that tries
//! every order and, for each put that may have been done, both outcomes.

use super::brute_force::agrees;
use super::*;
use crate::base::cases::scaled;
use crate::base::rng::KeyedRng;
use crate::check::linearizable::versions::Versions;

fn put(process: u64, text: &str, version: u64, when: (u64, u64), reply: Reply) -> Operation {
    operation(process, Call::Put(value(text), version), when, reply)
}

fn get(process: u64, text: &str, version: u64, when: (u64, u64)) -> Operation {
    operation(process, Call::Read, when, Reply::Versioned(text.into(), version))
}

fn get_nothing(process: u64, when: (u64, u64)) -> Operation {
    operation(process, Call::Read, when, Reply::Value(None))
}

fn verdict(history: &[Operation]) -> Option<bool> {
    check(history, Model::Versions, ENOUGH).is_linearizable()
}

#[test]
fn a_put_is_done_only_at_its_version() {
    let first = put(0, "a", 0, (0, 1), Reply::Done);
    assert_eq!(verdict(&[first.clone(), get(0, "a", 1, (2, 3))]), Some(true));
    assert_eq!(verdict(&[first.clone(), get(0, "a", 2, (2, 3))]), Some(false));
    assert_eq!(verdict(&[first.clone(), put(1, "b", 0, (2, 3), Reply::Refused)]), Some(true));
    assert_eq!(verdict(&[first.clone(), put(1, "b", 0, (2, 3), Reply::Done)]), Some(false));
    assert_eq!(verdict(&[first.clone(), put(1, "b", 1, (2, 3), Reply::Refused)]), Some(false));
    // `ErrNoKey` is an answer only while the key has no value.
    assert_eq!(verdict(&[put(1, "b", 3, (0, 1), Reply::Value(None))]), Some(true));
    assert_eq!(verdict(&[first, put(1, "b", 3, (2, 3), Reply::Value(None))]), Some(false));
}

#[test]
fn a_put_that_may_have_been_done_is_explained_either_way_but_not_both_ways() {
    let perhaps = put(0, "a", 0, (0, 9), Reply::Maybe);
    let other = put(1, "b", 0, (1, 2), Reply::Done);
    assert_eq!(verdict(&[perhaps.clone(), get(1, "a", 1, (10, 11))]), Some(true));
    assert_eq!(verdict(&[perhaps.clone(), other.clone(), get(1, "b", 1, (10, 11))]), Some(true));
    // Both puts name version 0, so only one of them can be done. Without the other put, this one is never
    // refused.
    assert_eq!(verdict(&[perhaps.clone(), other, get(1, "a", 1, (10, 11))]), Some(false));
    assert_eq!(verdict(&[perhaps.clone(), get_nothing(1, (10, 11))]), Some(false));
    // The value that was read is that of another put. So the read must not settle the question too early.
    let same = put(1, "a", 0, (2, 10), Reply::Done);
    assert_eq!(verdict(&[perhaps, same, get(2, "a", 1, (3, 4))]), Some(true));
}

#[test]
fn a_put_for_a_later_version_can_be_done_after_its_client_was_told_maybe() {
    let early = put(0, "late", 1, (0, 1), Reply::Maybe);
    let first = put(1, "a", 0, (2, 3), Reply::Done);
    assert_eq!(verdict(&[early.clone(), first.clone(), get(1, "a", 1, (4, 5))]), Some(true));
    assert_eq!(verdict(&[early.clone(), first.clone(), get(1, "late", 2, (4, 5))]), Some(true));
    let both = [get(1, "a", 1, (4, 5)), get(1, "late", 2, (6, 7))];
    assert_eq!(verdict(&[&[early.clone(), first.clone()], &both[..]].concat()), Some(true));
    // It is done once at most, and not after another put has replaced the version that it named.
    let other = put(1, "b", 1, (4, 5), Reply::Done);
    assert_eq!(verdict(&[early.clone(), first.clone(), other.clone(), get(1, "b", 2, (6, 7))]), Some(true));
    assert_eq!(verdict(&[early, first.clone(), other, get(1, "late", 3, (6, 7))]), Some(false));
    // A client that was told “refused” can rely on it.
    let refused = put(0, "late", 1, (0, 1), Reply::Refused);
    assert_eq!(verdict(&[refused, first, get(1, "late", 2, (4, 5))]), Some(false));
}

#[test]
fn many_puts_that_can_be_done_late_are_judged_at_once() {
    let early = (0..100).map(|n| put(n, &alloc::format!("{n}"), n % 10 + 1, (n, 200), Reply::Maybe));
    let first = put(100, "first", 0, (201, 202), Reply::Done);
    let history: Vec<Operation> = early.chain([first, get(100, "99", 11, (203, 204))]).collect();
    assert_eq!(verdict(&history), Some(true));
}

/// Returns true if an order explains the history, in which the key holds this value at this version.
///
/// `late` are the puts with the answer “maybe” that named a version which the key did not have yet. They can
/// be done at any later time.
fn explained(history: &[Operation], done: &mut Vec<usize>, late: &[usize], held: &(Value, u64)) -> bool {
    let left: Vec<usize> = (0..history.len()).filter(|index| !done.contains(index)).collect();
    if left.iter().all(|&index| history[index].returned.is_none()) {
        return true;
    }
    let is_late_done = late.iter().any(|&index| match &history[index].call {
        Call::Put(value, version) if *version == held.1 => {
            explained(history, done, late, &(value.clone(), version + 1))
        }
        _ => false,
    });
    if is_late_done {
        return true;
    }
    let first_answer = left.iter().map(|&index| history[index].returned_at()).min().unwrap_or(u64::MAX);
    left.into_iter().filter(|&index| history[index].called <= first_answer).any(|index| {
        let (stays, changes) = match (&history[index].call, history[index].reply()) {
            (Call::Put(_, version), reply) => {
                let fits = *version == held.1;
                match reply {
                    Some(Reply::Done) => (false, fits),
                    Some(Reply::Refused) => (!fits, false),
                    Some(Reply::Value(None)) => (!fits && held.1 == 0, false),
                    Some(Reply::Maybe) => (!fits, fits),
                    _ => (true, fits),
                }
            }
            (_, Some(Reply::Versioned(value, version))) => (*held == (Some(value.clone()), *version), false),
            (_, reply) => (reply.is_none() || held.1 == 0, false),
        };
        done.push(index);
        let changed = match &history[index].call {
            Call::Put(value, version) if changes => Some((value.clone(), version + 1)),
            _ => None,
        };
        let is_late = matches!(&history[index].call, Call::Put(_, version) if *version > held.1)
            && history[index].reply() == Some(&Reply::Maybe);
        let still: Vec<usize> = late.iter().copied().chain(is_late.then_some(index)).collect();
        let found = stays && explained(history, done, &still, held)
            || changed.is_some_and(|changed| explained(history, done, late, &changed));
        done.pop();
        found
    })
}

/// Draws up to seven operations of three clients. Most answers are those of a single store; the others are
/// random.
fn drawn(seed: u64) -> Vec<Operation> {
    let rng = KeyedRng::new(seed);
    let mut draws = 0;
    let mut below = |n: u32| {
        draws += 1;
        u64::from(rng.key(draws).below(n))
    };
    let mut free = [0; 3];
    let mut history: Vec<(u64, Operation)> = Vec::new();
    for _ in 0..1 + below(7) {
        let process = below(3);
        let call = match below(5) {
            0 | 1 => Call::Read,
            _ => Call::Put(value(["1", "2"][below(2) as usize]), below(3)),
        };
        let called = free[process as usize] + below(4);
        let returned = called + 1 + below(12);
        let effect = called + below((returned - called) as u32);
        free[process as usize] = returned + 1;
        let returned = (below(10) > 0).then_some((returned, Reply::Done));
        history.push((effect, Operation { process, key: None, call, called, returned }));
    }
    history.sort_by_key(|(effect, _)| *effect);
    let mut held: (Value, u64) = (None, 0);
    for (_, operation) in &mut history {
        let right = match &operation.call {
            Call::Put(value, version) if *version == held.1 => {
                let is_lost = below(5) == 0;
                if !is_lost {
                    held = (value.clone(), version + 1);
                }
                if is_lost || below(3) == 0 { Reply::Maybe } else { Reply::Done }
            }
            Call::Put(..) if below(3) == 0 => Reply::Maybe,
            Call::Put(..) if held.1 == 0 && below(2) == 0 => Reply::Value(None),
            Call::Put(..) => Reply::Refused,
            _ => held.0.clone().map_or(Reply::Value(None), |value| Reply::Versioned(value, held.1)),
        };
        let wrong = match &operation.call {
            Call::Put(..) => [Reply::Done, Reply::Refused, Reply::Maybe][below(3) as usize].clone(),
            _ => Reply::Versioned(["1", "2"][below(2) as usize].into(), 1 + below(2)),
        };
        let said = if below(8) == 0 { wrong } else { right };
        operation.returned = operation.returned.take().map(|(at, _)| (at, said));
    }
    history.into_iter().map(|(_, operation)| operation).collect()
}

#[test]
fn random_histories_with_versions_are_judged_as_by_trying_every_order_and_both_outcomes() {
    for seed in scaled(0..40_000) {
        let history = drawn(seed);
        let expected = explained(&history, &mut Vec::new(), &[], &(None, 0));
        assert_eq!(verdict(&history), Some(expected), "seed {seed}: {history:#?}");
    }
}

#[test]
fn the_operation_to_blame_is_the_first_that_cannot_be_explained_with_versions_too() {
    agrees(&Versions::new(), Model::Versions, scaled(40_000..60_000), drawn);
}
