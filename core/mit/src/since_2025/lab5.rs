//! The tests of lab 5 since 2025: a sharded key/value service (5A), whose controller fails (5B) or competes
//! with others (5C).

use crate::harness::TestResult;
use crate::sharded::{ShardTester, Size};
use crate::{Program, TEST_TIMEOUT, Test};
use alloc::format;
use splitbrain::base::time::Span;
use splitbrain::cluster::{Act, Kind};
use splitbrain::protocols::shards::configuration::CURRENT;
use splitbrain::protocols::shards::{Configuration, Group};
use splitbrain::sim::Fault;

/// The length of a value in bytes, where it does not matter.
const SHORT_VALUE_BYTES: usize = 20;

/// Declares a test. `name` is its title, and `function` is the name of the test in MIT's code.
const fn test(
    name: &'static str,
    function: &'static str,
    size: Size,
    program: fn(&mut ShardTester) -> TestResult<()>,
) -> Test {
    Test::with_suite_of_function(name, function, Program::Shards { size, program })
}

/// MIT's tester prints the same title for some of these tests. They have a few more words here, because a
/// title must name one test.
pub(crate) const TESTS: &[Test] = &[
    test(
        "Test (5A): Init and Query (reliable network)",
        "TestInitQuery5A",
        Size { groups: 1, controllers: 1, users: 1, max_raft_state: None },
        first_configuration,
    ),
    test(
        "Test (5A): one shard group (reliable network)",
        "TestStaticOneShardGroup5A",
        Size { groups: 1, controllers: 1, users: 1, max_raft_state: None },
        one_group,
    ),
    test(
        "Test (5A): a group joins (reliable network)",
        "TestJoinBasic5A",
        Size { groups: 2, controllers: 1, users: 2, max_raft_state: None },
        join,
    ),
    test(
        "Test (5A): delete (reliable network)",
        "TestDeleteBasic5A",
        Size { groups: 2, controllers: 1, users: 1, max_raft_state: Some(10_000) },
        delete,
    ),
    test(
        "Test (5A): basic groups join/leave (reliable network)",
        "TestJoinLeaveBasic5A",
        Size { groups: 2, controllers: 1, users: 2, max_raft_state: None },
        join_and_leave,
    ),
    test(
        "Test (5A): many groups join/leave (reliable network)",
        "TestManyJoinLeaveReliable5A",
        Size { groups: 9, controllers: 1, users: 2, max_raft_state: None },
        many_groups,
    ),
    test(
        "Test (5A): many groups join/leave (unreliable network)",
        "TestManyJoinLeaveUnreliable5A",
        Size { groups: 9, controllers: 1, users: 2, max_raft_state: None },
        many_groups,
    )
    .unreliable(),
    test(
        "Test (5A): shutdown (reliable network)",
        "TestShutdown5A",
        Size { groups: 3, controllers: 1, users: 2, max_raft_state: None },
        restart_all,
    ),
    test(
        "Test (5A): progress while groups are down (reliable network)",
        "TestProgressShutdown5A",
        Size { groups: 5, controllers: 1, users: 1, max_raft_state: None },
        progress_beside_crashes,
    ),
    test(
        "Test (5A): progress while a group joins (reliable network)",
        "TestProgressJoin5A",
        Size { groups: 6, controllers: 1, users: 1, max_raft_state: None },
        progress_beside_moves,
    ),
    test(
        "Test (5A): one concurrent clerk (reliable network)",
        "TestOneConcurrentClerkReliable5A",
        Size { groups: 9, controllers: 1, users: 2, max_raft_state: None },
        concurrent_users,
    ),
    test(
        "Test (5A): many concurrent clerks (reliable network)",
        "TestManyConcurrentClerkReliable5A",
        Size { groups: 9, controllers: 1, users: 11, max_raft_state: None },
        concurrent_users,
    ),
    test(
        "Test (5A): one concurrent clerk (unreliable network)",
        "TestOneConcurrentClerkUnreliable5A",
        Size { groups: 9, controllers: 1, users: 2, max_raft_state: None },
        concurrent_users,
    )
    .unreliable(),
    test(
        "Test (5A): many concurrent clerks (unreliable network)",
        "TestManyConcurrentClerkUnreliable5A",
        Size { groups: 9, controllers: 1, users: 11, max_raft_state: None },
        concurrent_users,
    )
    .unreliable(),
    test(
        "Test (5B): Join/leave while a shardgrp is down (reliable network)",
        "TestJoinLeave5B",
        Size { groups: 2, controllers: 1, users: 1, max_raft_state: None },
        change_waits_for_group,
    ),
    test(
        "Test (5B): recover controller (reliable network)",
        "TestRecoverCtrler5B",
        Size { groups: 2, controllers: 2, users: 1, max_raft_state: None },
        |t| replace_controllers(t, 5, OldController::StaysAway),
    ),
    test(
        "Test (5C): Concurrent ctrlers (reliable network)",
        "TestConcurrentReliable5C",
        Size { groups: 5, controllers: 4, users: 1, max_raft_state: None },
        competing_controllers,
    ),
    test(
        "Test (5C): Concurrent ctrlers (unreliable network)",
        "TestAcquireLockConcurrentUnreliable5C",
        Size { groups: 5, controllers: 4, users: 1, max_raft_state: None },
        competing_controllers,
    )
    .unreliable(),
    test(
        "Test (5C): partition controller in join (reliable network)",
        "TestPartitionControllerJoin5C",
        Size { groups: 2, controllers: 2, users: 1, max_raft_state: None },
        cut_off_in_join,
    ),
    test(
        "Test (5C): controllers with leased leadership, no clerk (reliable network)",
        "TestPartitionRecoveryReliableNoClerk5C",
        Size { groups: 2, controllers: 2, users: 1, max_raft_state: None },
        |t| replace_controllers(t, 5, OldController::Returns),
    ),
    test(
        "Test (5C): controllers with leased leadership, no clerk (unreliable network)",
        "TestPartitionRecoveryUnreliableNoClerk5C",
        Size { groups: 2, controllers: 2, users: 1, max_raft_state: None },
        |t| replace_controllers(t, 3, OldController::Returns),
    )
    .unreliable(),
    test(
        "Test (5C): controllers with leased leadership, clerks (reliable network)",
        "TestPartitionRecoveryReliableClerks5C",
        Size { groups: 2, controllers: 2, users: 6, max_raft_state: None },
        |t| replace_controllers_under_load(t, 5),
    ),
    test(
        "Test (5C): controllers with leased leadership, clerks (unreliable network)",
        "TestPartitionRecoveryUnreliableClerks5C",
        Size { groups: 2, controllers: 2, users: 6, max_raft_state: None },
        |t| replace_controllers_under_load(t, 3),
    )
    .unreliable(),
];

/// Tests that a controller saves the first configuration.
fn first_configuration(t: &mut ShardTester) -> TestResult<()> {
    t.wait_until_finished(t.controller(0), TEST_TIMEOUT)?;
    let saved = t.monitor().sharding().and_then(|sharding| sharding.stored(CURRENT));
    t.expect(saved == Some(Configuration::FIRST), || "the first configuration is not in the store".into())
}

/// Tests that one group serves all keys, also after its leader is cut off.
fn one_group(t: &mut ShardTester) -> TestResult<()> {
    t.put_keys_in_all_shards(SHORT_VALUE_BYTES)?;
    t.check_keys()?;
    let leader = t.monitor().sharding().and_then(|sharding| sharding.groups(t.world())[0].leader);
    let Some(node) = leader else { return t.fail(|| "the group has no leader".into()) };
    t.open_page_here();
    t.act(Fault::Isolate { node })?;
    t.check_keys()
}

/// Writes the test's keys, and lets groups 2 to `last` join.
fn fill_and_join(t: &mut ShardTester, last: Group) -> TestResult<()> {
    t.put_keys_in_all_shards(SHORT_VALUE_BYTES)?;
    t.open_page_here();
    t.toggle_groups(t.controller(0), 2..=last)
}

/// Tests that each of two groups serves its own shards, and only it.
fn join(t: &mut ShardTester) -> TestResult<()> {
    fill_and_join(t, 2)?;
    [1, 2].into_iter().try_for_each(|group| t.check_only_served_by(group).and_then(|()| t.check_keys()))
}

/// Tests that the snapshots of two groups together are hardly larger than that of the one group before.
fn delete(t: &mut ShardTester) -> TestResult<()> {
    t.put_keys_in_all_shards(1_000)?;
    let before = t.snapshot_size(1);
    t.open_page_here();
    t.toggle_groups(t.controller(0), [2])?;
    // The gets fill the logs, so that both groups take a new snapshot.
    (0..8).try_for_each(|_| t.check_keys())?;
    let after = t.snapshot_size(1) + t.snapshot_size(2);
    t.expect(after <= before + 10_000, || {
        format!("the snapshots take {after} bytes, and took {before} before the shards moved")
    })
}

/// Tests that a group that has left is not needed, and can join again.
fn join_and_leave(t: &mut ShardTester) -> TestResult<()> {
    fill_and_join(t, 2)?;
    t.check_only_served_by(1)?;
    t.check_keys()?;
    t.toggle_groups(t.controller(0), [1])?;
    t.shut_down(1)?;
    t.check_keys()?;
    t.start_group(1)?;
    t.toggle_groups(t.controller(0), [1])?;
    t.check_keys()?;
    t.check_only_served_by(2)
}

/// Tests that the keys survive while eight groups join and leave.
fn many_groups(t: &mut ShardTester) -> TestResult<()> {
    fill_and_join(t, 9)?;
    t.check_only_served_by(2)?;
    t.check_keys()?;
    t.toggle_groups(t.controller(0), 2..=9)?;
    t.check_keys()
}

/// Tests that the keys survive a crash of all groups.
fn restart_all(t: &mut ShardTester) -> TestResult<()> {
    fill_and_join(t, 3)?;
    t.check_only_served_by(2)?;
    t.check_keys()?;
    (1..=3).try_for_each(|group| t.shut_down(group))?;
    (1..=3).try_for_each(|group| t.start_group(group))?;
    t.check_keys()
}

/// Tests that the keys of two groups are read within two seconds while two other groups are down.
fn progress_beside_crashes(t: &mut ShardTester) -> TestResult<()> {
    fill_and_join(t, 5)?;
    [2, 3].into_iter().try_for_each(|group| t.shut_down(group))?;
    let (current, began) = (t.current_configuration(), t.now());
    t.check_shards(|shard| current.owner(shard) > 3)?;
    t.expect(t.now().since(began) <= Span::secs(2), || "the gets took longer than 2 s".into())
}

/// Tests that a hundred gets of shards that stay return in four seconds, while their groups give other shards
/// away and take them back.
fn progress_beside_moves(t: &mut ShardTester) -> TestResult<()> {
    fill_and_join(t, 5)?;
    let (controller, current, end) = (t.controller(0), t.current_configuration(), t.now() + Span::secs(4));
    let joined = current.with(6).unwrap_or(current);
    let gives = |group| current.moves_to(&joined).any(|shard| current.owner(shard) == group);
    let mut gets = 0;
    while t.now() < end {
        if t.is_idle(controller) {
            t.toggle(controller, 6)?;
        }
        let read = t.check_shards(|shard| {
            joined.owner(shard) == current.owner(shard) && gives(current.owner(shard))
        })?;
        t.expect(read > 0, || "no shard stays in a group that gives others away".into())?;
        gets += read;
    }
    t.expect(gets >= 100, || format!("only {gets} gets returned in 4 s"))
}

/// Tests that the history of users is linearizable while eight groups join and leave.
fn concurrent_users(t: &mut ShardTester) -> TestResult<()> {
    t.under_load(60, Span::secs(20), |t| {
        t.sleep(Span::secs(1))?;
        t.open_page_here();
        (2..=9).chain(2..=9).try_for_each(|group| {
            t.toggle_groups(t.controller(0), [group]).and_then(|()| t.sleep(Span::millis(200)))
        })
    })
}

/// Tests that a join and a leave wait for a group that is down, and end within two seconds after its restart.
fn change_waits_for_group(t: &mut ShardTester) -> TestResult<()> {
    t.put_keys_in_all_shards(SHORT_VALUE_BYTES)?;
    let controller = t.controller(0);
    for (down, changed) in [(1, 2), (2, 1)] {
        let number = t.current_configuration().number;
        t.shut_down(down)?;
        t.toggle(controller, changed)?;
        t.sleep(Span::secs(2))?;
        t.expect(t.current_configuration().number == number, || {
            format!("a change ended while group {down} was down")
        })?;
        t.open_page_here();
        t.start_group(down)?;
        t.wait_until_finished(controller, Span::secs(2))?;
        t.expect(t.current_configuration().number == number + 1, || {
            "the controller ended without the change".into()
        })?;
    }
    t.check_keys()
}

/// What becomes of a controller that was cut off, after another one has taken its place.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OldController {
    StaysAway,
    Returns,
}

/// Tests `rounds` times that a new controller finishes the change of one that is cut off.
fn replace_controllers(t: &mut ShardTester, rounds: u32, old: OldController) -> TestResult<()> {
    t.put_keys_in_all_shards(SHORT_VALUE_BYTES)?;
    (0..rounds).try_for_each(|_| replace_controller(t, old))
}

/// Like [`replace_controllers`], while five users get and put one key for a minute.
fn replace_controllers_under_load(t: &mut ShardTester, rounds: u32) -> TestResult<()> {
    t.under_load(1, Span::secs(60), |t| {
        (0..rounds).try_for_each(|_| replace_controller(t, OldController::Returns))
    })
}

/// Lets a controller make changes until it is stuck at a group that is down, cuts it off, and checks that a
/// new one finishes the change.
fn replace_controller(t: &mut ShardTester, old: OldController) -> TestResult<()> {
    let (first, second) = (t.controller(0), t.controller(1));
    let busy = Span::millis(1_000 + u64::from(t.random_below(400)));
    keep_changing(t, busy)?;
    t.shut_down(1)?;
    keep_changing(t, Span::secs(1))?;
    let open = |t: &ShardTester| t.monitor().sharding().and_then(|sharding| sharding.next());
    // On an unreliable network the controller may not have begun its next change yet.
    while open(t).is_none() || t.is_idle(first) {
        t.expect(t.now().0 <= TEST_TIMEOUT.0, || "the controller has not saved a next configuration".into())?;
        keep_changing(t, Span::millis(100))?;
    }
    let wanted = open(t);
    t.act(Fault::Isolate { node: first })?;
    t.sleep(if old == OldController::Returns { Span::secs(1) } else { Span::ZERO })?;
    t.open_page_here();
    t.start_group(1)?;
    t.restart_controller(second)?;
    t.wait_until_finished(second, TEST_TIMEOUT)?;
    t.expect(Some(t.current_configuration()) == wanted, || {
        "the new controller has not finished the open change".into()
    })?;
    t.toggle_groups(second, t.is_member(2).then_some(2))?;
    if old == OldController::StaysAway {
        t.restart_controller(first)?;
    }
    t.act(Fault::Heal)?;
    t.wait_until_finished(first, TEST_TIMEOUT)?;
    t.check_keys()
}

/// Lets the first controller make group 2 join and leave in turn, for this long.
fn keep_changing(t: &mut ShardTester, span: Span) -> TestResult<()> {
    let (controller, end) = (t.controller(0), t.now() + span);
    while t.wait_until(end, |t| t.is_idle(controller))? {
        t.toggle(controller, 2)?;
    }
    Ok(())
}

/// Tests that the keys survive two seconds in which four controllers each make a group join and leave.
fn competing_controllers(t: &mut ShardTester) -> TestResult<()> {
    t.put_keys_in_all_shards(SHORT_VALUE_BYTES)?;
    t.open_page_here();
    let (controllers, end) = (t.nodes(Kind::Controller), t.now() + Span::secs(2));
    while t.wait_until(end, |t| controllers.iter().any(|&one| t.is_idle(one)))? {
        for (group, &controller) in (2..).zip(&controllers) {
            if t.is_idle(controller) {
                t.toggle(controller, group)?;
            }
        }
    }
    controllers.iter().try_for_each(|&controller| t.wait_until_finished(controller, TEST_TIMEOUT))?;
    t.check_keys()
}

/// Tests that a controller that was cut off in the middle of a join does no harm when it returns.
fn cut_off_in_join(t: &mut ShardTester) -> TestResult<()> {
    t.put_keys_in_all_shards(SHORT_VALUE_BYTES)?;
    let (first, second) = (t.controller(0), t.controller(1));
    t.shut_down(2)?;
    t.act(Act::Join { node: first, group: 2 })?;
    t.sleep(Span::secs(1))?;
    t.act(Fault::Isolate { node: first })?;
    t.sleep(Span::secs(1))?;
    t.start_group(2)?;
    t.restart_controller(second)?;
    t.wait_until_finished(second, TEST_TIMEOUT)?;
    t.expect(t.is_member(2), || "the new controller has not finished the join".into())?;
    t.open_page_here();
    t.act(Fault::Heal)?;
    t.wait_until_finished(first, TEST_TIMEOUT)?;
    t.sleep(Span::secs(1))?;
    t.check_keys()
}
