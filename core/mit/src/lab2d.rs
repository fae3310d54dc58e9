//! The tests of lab 2D, log compaction. The tester takes a snapshot every ten entries.

use super::Test;
use super::cause::Cause;
use super::harness::TestResult;
use super::lab2a::test;
use super::primitives::RETRY;
use super::report::Figures;
use super::tester::Tester;
use alloc::format;
use splitbrain::base::time::Span;

pub(super) const TESTS: &[Test] = &[
    test("Test (2D): snapshots basic", "TestSnapshotBasic2D", |t| snapshots(t, RoundFault::None))
        .handout(Figures { took: Span::millis(11_600), rpcs: 176, bytes: Some(61_716), commits: 192 }),
    test("Test (2D): install snapshots (disconnect)", "TestSnapshotInstall2D", |t| {
        snapshots(t, RoundFault::Disconnected)
    })
    .handout(Figures { took: Span::millis(64_200), rpcs: 878, bytes: Some(320_610), commits: 336 }),
    test("Test (2D): install snapshots (disconnect+unreliable)", "TestSnapshotInstallUnreliable2D", |t| {
        snapshots(t, RoundFault::Disconnected)
    })
    .handout(Figures { took: Span::millis(81_100), rpcs: 1_059, bytes: Some(375_850), commits: 341 })
    .unreliable(),
    test("Test (2D): install snapshots (crash)", "TestSnapshotInstallCrash2D", |t| {
        snapshots(t, RoundFault::Crashed)
    })
    .handout(Figures { took: Span::millis(53_500), rpcs: 601, bytes: Some(256_638), commits: 339 }),
    test("Test (2D): install snapshots (unreliable+crash)", "TestSnapshotInstallUnCrash2D", |t| {
        snapshots(t, RoundFault::Crashed)
    })
    .handout(Figures { took: Span::millis(63_500), rpcs: 687, bytes: Some(288_294), commits: 336 })
    .unreliable(),
    test("Test (2D): crash and restart all servers", "TestSnapshotAllCrash2D", crash_all).handout(Figures {
        took: Span::millis(19_500),
        rpcs: 268,
        bytes: Some(81_352),
        commits: 58,
    }),
    test("Test (2D): snapshot initialization after crash", "TestSnapshotInit2D", initialization_after_crash),
];

/// The largest allowed size of a server's log, in bytes.
const MAX_LOG_SIZE: u64 = 2_000;

/// What happens to one server in each round.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RoundFault {
    None,
    Disconnected,
    Crashed,
}

/// The body of five tests. Each round has so many entries that a server that misses the round needs a
/// snapshot from the leader.
/// `fault` says what happens to one server during each round.
fn snapshots(t: &mut Tester, fault: RoundFault) -> TestResult<()> {
    t.agree_on_random(3, RETRY)?;
    let mut leader = t.check_one_leader()?;
    for round in 0..30 {
        let next = t.server_after(leader, 1);
        // In every third round the leader is the victim. `sender` is the server to which the round's commands
        // are proposed.
        let (victim, sender) = if round % 3 == 1 { (leader, next) } else { (next, leader) };
        match fault {
            RoundFault::None => {}
            RoundFault::Disconnected => t.disconnect(victim)?,
            RoundFault::Crashed => t.crash(victim)?,
        }
        if fault != RoundFault::None {
            t.agree_on_random(2, RETRY)?;
        }
        // This may be enough entries for a snapshot.
        let is_first_version = t.year <= 2021;
        let commands = if is_first_version { 11 } else { 5 + t.random_below(10) };
        t.start_many(sender, commands)?;
        // Let all connected servers catch up, so that the size of the log is not measured before it was
        // compacted.
        t.agree_on_random(if fault == RoundFault::None && !is_first_version { 3 } else { 2 }, RETRY)?;
        // The size of the longest log on any server's disk.
        let size = t.log_size();
        t.require(Cause::LogTooLarge, size < MAX_LOG_SIZE, || {
            format!("a log takes {size} bytes; it should be below {MAX_LOG_SIZE}")
        })?;
        match fault {
            RoundFault::None => {}
            RoundFault::Disconnected => t.connect(victim)?,
            RoundFault::Crashed => t.restart_and_connect(&[victim])?,
        }
        if round == 15 {
            t.open_page_here();
        }
        if fault != RoundFault::None {
            // The server may need a snapshot from the leader now.
            t.agree_on_random(3, RETRY)?;
            leader = t.check_one_leader()?;
        }
    }
    Ok(())
}

/// Tests in five rounds that log indexes keep growing after all servers crash and restart from their
/// snapshots.
fn crash_all(t: &mut Tester) -> TestResult<()> {
    t.agree_on_random(3, RETRY)?;
    for round in 0..5 {
        let commands = 5 + t.random_below(10);
        t.agree_on_many(commands, 3)?;
        let before = t.agree_on_random(3, RETRY)?;
        restart_all(t)?;
        if round == 2 {
            t.open_page_here();
        }
        let after = t.agree_on_random(3, RETRY)?;
        t.require(Cause::WrongIndex, after > before, || {
            format!("the index went from {before} to {after} over a crash")
        })?;
    }
    Ok(())
}

/// Crashes all three servers, then restarts and reconnects them.
fn restart_all(t: &mut Tester) -> TestResult<()> {
    for server in 0..3 {
        t.crash(server)?;
    }
    t.restart_and_connect(&[0, 1, 2])
}

/// Tests that a restarted server keeps its snapshot when it next saves its state.
fn initialization_after_crash(t: &mut Tester) -> TestResult<()> {
    t.agree_on_many(12, 3)?;
    restart_all(t)?;
    // One more command makes the servers persist their state. They must not lose the snapshot when they do
    // so.
    t.agree_on_random(3, RETRY)?;
    restart_all(t)?;
    t.open_page_here();
    t.agree_on_random(3, RETRY).map(drop)
}
