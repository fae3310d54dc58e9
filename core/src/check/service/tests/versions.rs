//! Tests of the same checker where keys have versions, and clients build locks on them.

use super::*;
use crate::protocols::kv::lock::{Lock, LockState};

fn put_at(key: &str, value: &str, version: u64) -> Op {
    Op::PutAt { key: key.into(), value: value.into(), version }
}

#[test]
fn a_put_that_names_a_version_is_executed_as_often_as_it_is_in_the_log() {
    let told = |reply| {
        let mut run = Run::of(Service::Versions, Rules::default());
        run.calls(C1, 1, put_at("x", "1", 0)).commits(C1, 1, put_at("x", "1", 0));
        let mut again = run.clerks[&C1].clone();
        again.pending.as_mut().unwrap().attempt = 2;
        run.clerk(C1, again)
            .commits(C1, 1, put_at("x", "1", 0))
            .applies(S1, 0)
            .applies(S1, 2)
            .returns(C1, reply);
        run
    };
    told(Reply::Done).all_is_well();
    told(Reply::Maybe).all_is_well();
    // It was done the first time, whatever came of the second.
    told(Reply::NotEqual).breaks(Property::ExactlyOnce, &[C1]);
    // A late copy of an earlier put says nothing about the last one.
    let mut run = Run::of(Service::Versions, Rules::default());
    run.calls(C1, 2, put_at("x", "2", 1)).commits(C1, 1, put_at("x", "1", 0)).commits(
        C1,
        2,
        put_at("x", "2", 1),
    );
    run.commits(C1, 1, put_at("x", "1", 0))
        .applies(S1, 0)
        .applies(S1, 3)
        .returns(C1, Reply::Done)
        .all_is_well();
}

#[test]
fn a_put_that_was_sent_once_is_never_in_doubt() {
    let mut run = Run::of(Service::Versions, Rules::default());
    run.calls(C1, 1, put_at("x", "1", 7)).commits(C1, 1, put_at("x", "1", 7)).applies(S1, 0).applies(S1, 1);
    run.returns(C1, Reply::Maybe).breaks(Property::ExactlyOnce, &[C1]);
}

#[test]
fn a_read_of_an_old_version_is_stale_although_the_value_is_the_same() {
    let read = |version| {
        let mut run = Run::of(Service::Versions, Rules::default());
        run.commits(C1, 1, put_at("x", "1", 0))
            .commits(C1, 2, put_at("x", "1", 1))
            .applies(S1, 0)
            .applies(S1, 2);
        run.calls(C2, 1, get("x")).returns(C2, Reply::Versioned("1".into(), version));
        run
    };
    read(2).all_is_well();
    read(1).breaks(Property::FreshReads, &[C2]);
}

#[test]
fn a_lock_has_one_holder_at_a_time() {
    let lock = |key: &str, wanted, known| [Lock { key: key.into(), wanted, known, asked: false }];
    let holds = |clerk, locks: [Lock; 1]| ClerkView {
        locks: locks.into(),
        ..clerk_view(clerk, 1, None, History::default())
    };
    let mut run = Run::of(Service::Versions, Rules::default());
    run.clerk(C1, holds(C1, lock("a", true, LockState::Own(1))))
        .clerk(C2, holds(C2, lock("b", true, LockState::Own(1))));
    // One waits until the other gives the lock back.
    run.clerk(C2, holds(C2, lock("a", true, LockState::Taken)))
        .clerk(C1, holds(C1, lock("a", false, LockState::Own(1))));
    run.clerk(C2, holds(C2, lock("a", true, LockState::Own(3)))).all_is_well();
    run.clerk(C1, holds(C1, lock("a", true, LockState::Own(5)))).breaks(Property::OneLockHolder, &[C1, C2]);
}

#[test]
fn a_client_that_crashed_holds_nothing() {
    let lock = Lock { key: "a".into(), wanted: true, known: LockState::Own(1), asked: false };
    let holds =
        |clerk| ClerkView { locks: [lock.clone()].into(), ..clerk_view(clerk, 1, None, History::default()) };
    let mut run = Run::of(Service::Versions, Rules::default());
    run.clerk(C1, holds(C1));
    run.checker.observe_clerk(C1, run.clerks.get(&C1), None, &mut run.verdicts);
    run.clerk(C2, holds(C2)).all_is_well();
}
