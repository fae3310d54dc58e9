//! Tests that MIT's labs do not have: rare situations, acted out step by step. Random faults need minutes to
//! come across them, if they ever do.

use super::harness::TestResult;
use super::primitives::RETRY;
use super::snapshot_faults::{delay_snapshots, overtake_the_service, repeat_a_snapshot};
use super::tester::Tester;
use super::{Program, Test};
use splitbrain::base::time::Span;

/// Figure 8 of the paper: an entry of an earlier term is on a majority of the servers, and is overwritten
/// nevertheless.
pub const FIGURE_8: Test =
    Test::new("2C", "Figure 8, as the paper draws it", "Figure8", Program::Raft(figure_8)).servers(5);

/// Long enough for a leader to reach all servers twice.
const REPLICATION_TIME: Span = Span::millis(400);

/// Acts out [`FIGURE_8`]. The letters are those of the figure. S1 and S5 are not numbers here: they are the
/// first leader and the second one.
fn figure_8(t: &mut Tester) -> TestResult<()> {
    t.agree_on_random(5, RETRY)?;
    // (a) S1 leads and gives an entry to S2 alone.
    let s1 = t.check_one_leader()?;
    let [s2, three, four, five] = [1, 2, 3, 4].map(|by| t.server_after(s1, by));
    t.disconnect_each(&[three, four, five])?;
    t.start_many(s1, 1)?;
    t.sleep(REPLICATION_TIME)?;
    // `crash` also disconnects a server, and it stays disconnected after `restart`.
    t.crash(s1)?;
    t.disconnect(s2)?;
    // (b) Another server becomes leader and appends a different entry at the same index. The entry is not
    // replicated, because the leader's followers are disconnected.
    t.connect_each(&[three, four, five])?;
    let s5 = t.check_one_leader()?;
    let (one, other) = match s5 {
        _ if s5 == three => (four, five),
        _ if s5 == four => (three, five),
        _ => (three, four),
    };
    t.disconnect_each(&[one, other])?;
    t.start_many(s5, 1)?;
    t.sleep(Span::millis(20))?;
    t.crash(s5)?;
    // (c) S1 returns. It or S2 leads, since only these hold the first entry, and copies it to the two others.
    // Now it is on a majority, but of an earlier term, so it is not committed.
    t.restart(s1)?;
    t.connect_each(&[s1, s2, one, other])?;
    t.check_one_leader()?;
    t.open_page_here();
    t.sleep(REPLICATION_TIME)?;
    // (d) S5 returns while S1 and S2 are away. Its last entry has the later term, so it leads and overwrites
    // the first entry.
    t.crash(s1)?;
    t.disconnect(s2)?;
    t.restart_and_connect(&[s5])?;
    t.agree_on_random(3, RETRY)?;
    t.restart_and_connect(&[s1])?;
    t.connect(s2)?;
    t.agree_on_random(5, RETRY).map(drop)
}

/// Two leaders write the same command at the same index. Only the terms tell the two entries apart (§5.3).
pub const SAME_COMMAND: Test =
    Test::new("2C", "The same command in two terms", "SameCommand", Program::Raft(same_command)).servers(5);

/// Acts out `SAME_COMMAND`: a follower must replace an entry that has the leader's command but an older term.
fn same_command(t: &mut Tester) -> TestResult<()> {
    t.agree_on_random(5, RETRY)?;
    let (same, other) = (t.random_command(), t.random_command());
    // Two leaders in turn take a command that reaches no follower.
    let mut isolate_leader_with = |command| {
        let leader = t.check_one_leader()?;
        t.disconnect(leader)?;
        t.start(leader, command)?;
        t.sleep(Span::millis(20))?;
        t.crash(leader).map(|()| leader)
    };
    let (first, second) = (isolate_leader_with(&same)?, isolate_leader_with(&other)?);
    // A third one commits the first command in its own term, with the first leader as a part of its majority.
    let third = t.check_one_leader()?;
    let mut rest = (0..5).filter(|server| ![first, second, third].contains(server));
    let (Some(helper), Some(unaware)) = (rest.next(), rest.next()) else { return Ok(()) };
    t.crash(unaware)?;
    t.start(third, &same)?;
    t.sleep(REPLICATION_TIME)?;
    t.restart_and_connect(&[first])?;
    t.sleep(REPLICATION_TIME + REPLICATION_TIME)?;
    t.open_page_here();
    // If the first leader has kept its entry of the old term, it now votes for the second, which overwrites
    // the committed one.
    t.crash(third)?;
    t.crash(helper)?;
    t.restart_and_connect(&[second, unaware])?;
    t.agree_on_random(3, RETRY)?;
    t.restart_and_connect(&[third, helper])?;
    t.agree_on_random(5, RETRY).map(drop)
}

/// A server with a long log of its own gets a snapshot that ends within that log, and then takes part in an
/// election (§7).
pub const LONG_LOG: Test = Test::new("2D", "A snapshot for a long log", "LongLog", Program::Raft(long_log));

/// Acts out `LONG_LOG`: an old leader with 40 uncommitted entries gets a snapshot and stands for election.
/// All must still agree.
fn long_log(t: &mut Tester) -> TestResult<()> {
    t.agree_on_random(3, RETRY)?;
    let first = t.check_one_leader()?;
    t.disconnect(first)?;
    t.start_many(first, 40)?;
    // The others commit several commands at once, and end with a snapshot. So no entry follows it that would
    // repair the long log.
    let second = t.check_one_leader()?;
    t.start_many(second, 14)?;
    // The tester takes a snapshot at the indexes 9, 19, 29 and so on.
    while (t.agree_on_random(2, RETRY)? + 1) % 10 != 0 {}
    t.connect(first)?;
    t.sleep(REPLICATION_TIME + REPLICATION_TIME)?;
    t.open_page_here();
    // The third server restarts late, so that the one with the long log stands for election first.
    let others = [1, 2].map(|by| t.server_after(first, by));
    others.into_iter().try_for_each(|server| t.crash(server))?;
    t.sleep(REPLICATION_TIME + REPLICATION_TIME)?;
    t.restart_and_connect(&others[..1])?;
    t.agree_on_random(2, RETRY)?;
    t.restart_and_connect(&others[1..])?;
    t.agree_on_random(3, RETRY).map(drop)
}

/// A new leader finds a follower whose log conflicts with its own in the leader's only entry of a term (end
/// of §5.3).
pub const CONFLICT: Test = Test::new("2B", "A conflict in one entry", "Conflict", Program::Raft(conflict));

/// Acts out `CONFLICT`: an old leader returns with three uncommitted entries, which the new leader must
/// replace.
fn conflict(t: &mut Tester) -> TestResult<()> {
    t.agree_on_random(3, RETRY)?;
    let first = t.check_one_leader()?;
    t.disconnect(first)?;
    t.start_many(first, 3)?;
    t.agree_on_random(2, RETRY)?;
    // The third leader begins at the end of its own log, which is the entry in conflict.
    let second = t.check_one_leader()?;
    t.disconnect(second)?;
    t.connect(first)?;
    t.open_page_here();
    t.agree_on_random(2, RETRY)?;
    t.connect(second)?;
    t.agree_on_random(3, RETRY).map(drop)
}

/// `InstallSnapshot` comes late, comes again, and overtakes the service's call of `Snapshot` (§7). Only a
/// user's program gets these faults.
pub const LATE_SNAPSHOTS: Test =
    Test::new("2D", "Late and repeated snapshots", "UntimelySnapshots", Program::Raft(late_snapshots));

/// Acts out `LATE_SNAPSHOTS`. All servers must agree after each fault.
fn late_snapshots(t: &mut Tester) -> TestResult<()> {
    overtake_the_service(t)?;
    t.agree_on_random(3, RETRY)?;

    repeat_a_snapshot(t, Tester::start_many)?;
    t.agree_on_random(3, RETRY)?;

    delay_snapshots(t, Tester::start_many)?;
    t.agree_on_random(2, RETRY)?;
    // A server that has saved the wrong snapshot shows that only after a restart.
    t.restart_and_connect(&[0, 1, 2])?;
    t.agree_on_random(3, RETRY).map(drop)
}

#[cfg(test)]
#[test]
fn our_raft_passes_every_drill() {
    for (drill, seed) in [FIGURE_8, SAME_COMMAND, LONG_LOG, CONFLICT, LATE_SNAPSHOTS]
        .iter()
        .flat_map(|drill| (1..=100).map(move |seed| (drill, seed)))
    {
        let report = drill.run(seed, &super::Options::default()).unwrap().report;
        assert!(report.passed(), "{report:?}");
    }
}
