//! The tests of lab 3B, a key/value service whose servers take a snapshot when their log reaches about a
//! thousand bytes.

use super::cause::Cause;
use super::generic::{check_sizes, with_users};
use super::harness::TestResult;
use super::lab3a::fast_enough;
use super::report::Figures;
use super::service::ServiceTester;
use super::{ServiceLab, TEST_TIMEOUT, Test};
use alloc::format;
use splitbrain::base::time::{Span, Time};

const LAB: ServiceLab = ServiceLab::of("3B", Some(1_000));

pub(super) const TESTS: &[Test] = &[
    LAB.test("Test: InstallSnapshot RPC (3B)", "TestSnapshotRPC3B", 3, install_snapshot)
        .handout(Figures { took: Span::millis(4_000), rpcs: 289, bytes: None, commits: 63 })
        .servers(3),
    LAB.test("Test: snapshot size is reasonable (3B)", "TestSnapshotSize3B", 1, snapshot_size)
        .handout(Figures { took: Span::millis(2_600), rpcs: 2_418, bytes: None, commits: 800 })
        .servers(3),
    LAB.test("Test: ops complete fast enough (3B)", "TestSpeed3B", 1, fast_enough)
        .measures_speed()
        .handout(Figures { took: Span::millis(3_200), rpcs: 3_025, bytes: None, commits: 0 })
        .servers(3),
    LAB.users(
        "Test: restarts, snapshots, one client (3B)",
        "TestSnapshotRecover3B",
        with_users(1).restarts(),
    )
    .handout(Figures { took: Span::millis(21_900), rpcs: 29_266, bytes: None, commits: 5_820 }),
    LAB.users(
        "Test: restarts, snapshots, many clients (3B)",
        "TestSnapshotRecoverManyClients3B",
        with_users(20).restarts(),
    )
    .handout(Figures { took: Span::millis(21_500), rpcs: 33_115, bytes: None, commits: 6_420 }),
    LAB.users(
        "Test: unreliable net, snapshots, many clients (3B)",
        "TestSnapshotUnreliable3B",
        with_users(5),
    )
    .handout(Figures { took: Span::millis(17_400), rpcs: 3_233, bytes: None, commits: 482 })
    .unreliable(),
    LAB.users(
        "Test: unreliable net, restarts, snapshots, many clients (3B)",
        "TestSnapshotUnreliableRecover3B",
        with_users(5).restarts(),
    )
    .handout(Figures { took: Span::millis(22_700), rpcs: 3_337, bytes: None, commits: 471 })
    .unreliable(),
    LAB.users(
        "Test: unreliable net, restarts, partitions, snapshots, many clients (3B)",
        "TestSnapshotUnreliableRecoverConcurrentPartition3B",
        with_users(5).restarts().partitions(),
    )
    .handout(Figures { took: Span::millis(30_400), rpcs: 2_725, bytes: None, commits: 274 })
    .unreliable(),
    LAB.users(
        "Test: unreliable net, restarts, partitions, snapshots, random keys, many clients (3B)",
        "TestSnapshotUnreliableRecoverConcurrentPartitionLinearizable3B",
        with_users(15).restarts().partitions().random_keys(),
    )
    .handout(Figures { took: Span::millis(37_700), rpcs: 8_378, bytes: None, commits: 681 })
    .servers(7)
    .unreliable(),
];

/// A majority discards log entries that the third server never had. That server must get a snapshot, and then
/// serve clients as part of a majority.
pub(super) fn install_snapshot(t: &mut ServiceTester) -> TestResult<()> {
    let client = t.client(0);
    t.put(client, "a", "A")?;
    t.check(client, "a", "A")?;
    t.partition(&[0, 1], &[2])?;
    let first_client = t.client_of(1, &[0, 1])?;
    for i in 0..50 {
        let number = format!("{i}");
        t.put(first_client, &number, &number)?;
    }
    t.sleep(Span::secs(1))?;
    t.put(first_client, "b", "B")?;
    check_sizes(t)?;
    // All fifty entries together would be within the size limit. So the test also checks directly that the
    // entries were discarded.
    let last = t.view(2).map_or(0, |lagging| lagging.raft.log.last_index());
    for server in [0, 1] {
        // The base is the last index that the server has discarded from its log.
        let base = t.view(server).map_or(0, |view| view.raft.log.base_index());
        // A user's log cannot always be read, so only MIT's own limit holds for it.
        t.expect(base > last || t.has_own_service(), || {
            format!("the log of S{} goes back to index {base}, and S3 has all up to {last}", server + 1)
        })?;
    }
    t.partition(&[0, 2], &[1])?;
    t.open_page_here();
    let second_client = t.client_of(2, &[0, 2])?;
    t.put(second_client, "c", "C")?;
    t.put(second_client, "d", "D")?;
    for (key, value) in [("a", "A"), ("b", "B"), ("1", "1"), ("49", "49")] {
        t.check(second_client, key, value)?;
    }
    t.connect_all()?;
    t.put(client, "e", "E")?;
    for (key, value) in [("c", "C"), ("e", "E"), ("1", "1")] {
        t.check(client, key, value)?;
    }
    Ok(())
}

/// Makes many operations with one key and one client. The snapshot must stay small.
fn snapshot_size(t: &mut ServiceTester) -> TestResult<()> {
    // The size in this project's encoding: a version and two counts (9 bytes), the key with its value (10),
    // and the client's last command with its reply (24).
    snapshots_stay_small(t, 43)
}

/// Makes many operations with one key and one client. No snapshot may then be larger than `state_bytes`, the
/// exact size of the service's state in bytes.
pub(super) fn snapshots_stay_small(t: &mut ServiceTester, state_bytes: u64) -> TestResult<()> {
    // MIT's limit, which is made for MIT's encoding.
    const LIMIT: u64 = 500;
    let client = t.client(0);
    // A user's own service takes far more real time. A quarter of the operations still shows a snapshot that
    // grows with each.
    let rounds = if t.has_own_service() { 50 } else { 200 };
    let mut before = t.figures();
    for round in 0..rounds {
        if round == 1 {
            // The first round has waited for the election.
            before = t.figures();
        }
        if round == rounds / 2 {
            t.open_page_here();
        }
        for value in ["0", "1"] {
            t.put(client, "x", value)?;
            t.check(client, "x", value)?;
        }
    }
    check_sizes(t)?;
    let largest = t.largest_snapshot();
    let fits = |limit| {
        t.require(Cause::SnapshotTooLarge, largest <= limit, || {
            format!("a snapshot takes {largest} bytes; the limit is {limit}")
        })
    };
    fits(LIMIT)?;
    if t.has_own_service() {
        let measured = t.figures().since(&before);
        let (each, operations) = (Span(measured.took.0 / measured.commits), 800);
        // The other two limits are made for our service.
        return t.require(Cause::TestTooLong, Span(each.0 * operations) <= TEST_TIMEOUT, || {
            format!("an operation takes {each}, so the course's {operations} would take longer than 120 s")
        });
    }
    fits(state_bytes)?;
    t.expect(t.now().since(Time::ZERO) < Span::secs(20), || "800 operations took twenty seconds".into())
}
