//! The tests of lab 4C since 2025: a key/value service with versions, whose servers take a snapshot at about
//! 1,000 bytes of log.

use super::lab4a::{increment_to, increments, restart_all, test};
use super::lab4b::fast_enough;
use crate::generic::with_users;
use crate::harness::TestResult;
use crate::lab3b::{install_snapshot, snapshots_stay_small};
use crate::report::Figures;
use crate::service::ServiceTester;
use crate::{ServiceLab, Test};
use alloc::format;
use splitbrain::base::time::Span;

const LAB: ServiceLab = ServiceLab::of("4C", Some(1_000)).versions();

pub(crate) const TESTS: &[Test] = &[
    test(
        ServiceLab::of("4C", Some(1_000)),
        "Test creating and restoring snapshot (reliable network)",
        "TestSnapshot4C",
        counter_in_snapshots,
    ),
    LAB.test("Test: InstallSnapshot RPC (4C) (reliable network)", "TestSnapshotRPC4C", 3, install_snapshot)
        .handout(Figures { took: Span::millis(4_800), rpcs: 248, bytes: None, commits: 72 })
        .servers(3),
    LAB.test(
        "Test: snapshots, one client (4C snapshot size is reasonable) (reliable network)",
        "TestSnapshotSize4C",
        1,
        // The exact size of the snapshot: a version and two counts (9 bytes), and the key with its value (10)
        // and its version (8).
        |t| snapshots_stay_small(t, 27),
    )
    .handout(Figures { took: Span::millis(21_000), rpcs: 2_569, bytes: None, commits: 1_200 })
    .servers(3),
    LAB.test("Test: snapshots, one client (4C speed) (reliable network)", "TestSpeed4C", 1, fast_enough).measures_speed()
        .handout(Figures { took: Span::millis(24_900), rpcs: 3_208, bytes: None, commits: 1_002 })
        .servers(3),
    LAB.users(
        "Test: restarts, snapshots, one client (4C restarts, snapshots, one client) (reliable network)",
        "TestSnapshotRecover4C",
        with_users(1).restarts(),
    )
    .handout(Figures { took: Span::millis(8_200), rpcs: 273, bytes: None, commits: 50 }),
    LAB.users(
        "Test: restarts, snapshots, many clients (4C restarts, snapshots, many clients ) (reliable network)",
        "TestSnapshotRecoverManyClients4C",
        with_users(20).restarts(),
    )
    .handout(Figures { took: Span::millis(12_500), rpcs: 3_525, bytes: None, commits: 1_670 }),
    LAB.users(
        "Test: snapshots, many clients (4C unreliable net, snapshots, many clients) (unreliable network)",
        "TestSnapshotUnreliable4C",
        with_users(5),
    )
    .handout(Figures { took: Span::millis(5_500), rpcs: 773, bytes: None, commits: 230 })
    .unreliable(),
    LAB.users(
        "Test: restarts, snapshots, many clients (4C unreliable net, restarts, snapshots, many clients) (unreliable network)",
        "TestSnapshotUnreliableRecover4C",
        with_users(5).restarts(),
    )
    .handout(Figures { took: Span::millis(10_700), rpcs: 804, bytes: None, commits: 78 })
    .unreliable(),
    LAB.users(
        "Test: restarts, partitions, snapshots, many clients (4C unreliable net, restarts, partitions, snapshots, many clients) (unreliable network)",
        "TestSnapshotUnreliableRecoverConcurrentPartition4C",
        with_users(5).restarts().partitions(),
    )
    .handout(Figures { took: Span::millis(17_400), rpcs: 894, bytes: None, commits: 94 })
    .unreliable(),
    LAB.users(
        "Test: restarts, partitions, snapshots, random keys, many clients \
         (4C unreliable net, restarts, partitions, snapshots, random keys, many clients) (unreliable network)",
        "TestSnapshotUnreliableRecoverConcurrentPartitionLinearizable4C",
        with_users(15).restarts().partitions().random_keys(),
    )
    .handout(Figures { took: Span::millis(19_600), rpcs: 2_957, bytes: None, commits: 368 })
    .servers(7)
    .unreliable(),
];

/// Tests that logs stay short during 100 increments of a counter, and that the count survives a restart from
/// snapshots.
fn counter_in_snapshots(t: &mut ServiceTester) -> TestResult<()> {
    increments(t, 100)?;
    // The longest log may have twice the size at which servers take a snapshot.
    let (size, limit) = (t.log_size(), 2 * 1_000);
    t.expect(size <= limit, || format!("a log takes {size} bytes; it should be at most {limit}"))?;
    t.expect(t.largest_snapshot() > 0, || "no server has taken a snapshot".into())?;
    restart_all(t)?;
    increment_to(t, 101)
}
