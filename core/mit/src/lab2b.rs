//! The tests of lab 2B, log replication.

use super::Test;
use super::cause::Cause;
use super::harness::TestResult;
use super::lab2a::test;
use super::primitives::{NO_RETRY, RAFT_ELECTION_TIMEOUT, RETRY, WaitResult};
use super::report::Figures;
use super::tester::Tester;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use splitbrain::base::time::Span;
use splitbrain::protocols::kv::Text;

pub(super) const TESTS: &[Test] = &[
    test("Test (2B): basic agreement", "TestBasicAgree2B", basic_agreement).handout(Figures {
        took: Span::millis(900),
        rpcs: 16,
        bytes: Some(4_572),
        commits: 3,
    }),
    test("Test (2B): RPC byte count", "TestRPCBytes2B", rpc_byte_count).handout(Figures {
        took: Span::millis(1_700),
        rpcs: 48,
        bytes: Some(114_536),
        commits: 11,
    }),
    test("Test (2B): test progressive failure of followers", "TestFollowerFailure2B", followers_fail),
    test("Test (2B): test failure of leaders", "TestLeaderFailure2B", leaders_fail),
    test("Test (2B): agreement after follower reconnects", "TestFailAgree2B", follower_reconnects)
        .handout(Figures { took: Span::millis(3_600), rpcs: 78, bytes: Some(22_131), commits: 7 }),
    test(
        "Test (2B): no agreement if too many followers disconnect",
        "TestFailNoAgree2B",
        too_many_followers_disconnect,
    )
    .handout(Figures { took: Span::millis(3_800), rpcs: 172, bytes: Some(40_935), commits: 3 })
    .servers(5),
    test("Test (2B): concurrent Start()s", "TestConcurrentStarts2B", concurrent_starts).handout(Figures {
        took: Span::millis(1_100),
        rpcs: 24,
        bytes: Some(7_379),
        commits: 6,
    }),
    test("Test (2B): rejoin of partitioned leader", "TestRejoin2B", leader_rejoins).handout(Figures {
        took: Span::millis(5_100),
        rpcs: 152,
        bytes: Some(37_021),
        commits: 4,
    }),
    test("Test (2B): leader backs up quickly over incorrect follower logs", "TestBackup2B", leader_backs_up)
        .handout(Figures { took: Span::millis(17_200), rpcs: 2_080, bytes: Some(1_587_388), commits: 102 })
        .servers(5),
    test("Test (2B): RPC counts aren't too high", "TestCount2B", rpc_counts).handout(Figures {
        took: Span::millis(2_200),
        rpcs: 60,
        bytes: Some(20_119),
        commits: 12,
    }),
];

/// Tests that all three servers deliver three commands at the indexes 1 to 3.
fn basic_agreement(t: &mut Tester) -> TestResult<()> {
    for index in 1..=3 {
        let early = t.n_committed(index);
        t.require(Cause::WrongCommand, early == 0, || {
            format!("{early} servers delivered index {index} before anything was proposed")
        })?;
        let at = t.one(format!("{}", index * 100), 3, NO_RETRY)?;
        t.require(Cause::WrongIndex, at == index, || {
            format!("the command has index {at}; it should have {index}")
        })?;
        if index == 1 {
            t.open_page_here();
        }
    }
    Ok(())
}

/// Agrees on ten long commands, and checks that they are not sent more often than needed.
fn rpc_byte_count(t: &mut Tester) -> TestResult<()> {
    const SIZE: u64 = 5_000;
    t.one("99", 3, NO_RETRY)?;
    t.counts.count_copies();
    let before = t.counts.bytes();
    for index in 2..12 {
        let command = random_text(t, SIZE);
        let at = t.one(command, 3, NO_RETRY)?;
        t.require(Cause::WrongIndex, at == index, || {
            format!("the command has index {at}; it should have {index}")
        })?;
        if index == 2 {
            t.open_page_here();
        }
    }
    // Ten commands for each of three servers, and 50,000 bytes for everything else.
    let (sent, limit) = (t.counts.bytes() - before, 3 * 10 * SIZE + 50_000);
    t.require(Cause::TooManyBytes, sent <= limit, || {
        format!("{sent} bytes were sent; the limit is {limit}")
    })?;
    // The same limit as MIT's, but independent of the encoding of messages: each entry is sent at most twice
    // to a follower.
    match t.counts.most_copies() {
        Some((times, to, index)) if times > 2 => {
            t.fail(|| format!("the entry at index {index} was sent {times} times to {to}; the limit is 2"))
        }
        _ => Ok(()),
    }
}

fn random_text(t: &mut Tester, size: u64) -> String {
    (0..size).map(|_| char::from(b'a' + t.random_below(26) as u8)).collect()
}

/// Tests that a leader commits with one of its two followers, and commits nothing with neither.
fn followers_fail(t: &mut Tester) -> TestResult<()> {
    t.one("101", 3, NO_RETRY)?;
    let first = t.check_one_leader()?;
    t.disconnect(t.server_after(first, 1))?;
    // The leader and the other follower must agree without the disconnected one.
    t.one("102", 2, NO_RETRY)?;
    t.sleep(RAFT_ELECTION_TIMEOUT)?;
    t.one("103", 2, NO_RETRY)?;
    let second = t.check_one_leader()?;
    t.disconnect(t.server_after(second, 1))?;
    t.disconnect(t.server_after(second, 2))?;
    // `must_start` proposes a command, and fails the test unless the server accepts it.
    let (index, _) = t.must_start(second, "104")?;
    t.require(Cause::WrongIndex, index == 4, || format!("the command has index {index}; it should have 4"))?;
    t.sleep(RAFT_ELECTION_TIMEOUT + RAFT_ELECTION_TIMEOUT)?;
    t.open_page_here();
    check_not_delivered(t, index)
}

/// Tests that a new leader commits after the first is disconnected, and that nothing is committed after the
/// second is too.
fn leaders_fail(t: &mut Tester) -> TestResult<()> {
    t.one("101", 3, NO_RETRY)?;
    let first = t.check_one_leader()?;
    t.disconnect(first)?;
    // The other two servers must elect a new leader and agree.
    t.one("102", 2, NO_RETRY)?;
    t.open_page_here();
    t.sleep(RAFT_ELECTION_TIMEOUT)?;
    t.one("103", 2, NO_RETRY)?;
    let second = t.check_one_leader()?;
    t.disconnect(second)?;
    // Propose the command to every server. Only disconnected leaders can accept it, and none of them has a
    // majority.
    t.start_everywhere(&"104".into(), |_, _| true)?;
    t.sleep(RAFT_ELECTION_TIMEOUT + RAFT_ELECTION_TIMEOUT)?;
    check_not_delivered(t, 4)
}

fn check_not_delivered(t: &Tester, index: u64) -> TestResult<()> {
    let servers = t.n_committed(index);
    t.require(Cause::CommitWithoutMajority, servers == 0, || {
        format!("{servers} servers delivered index {index} without a majority")
    })
}

/// Tests that a follower that has missed commands catches up after it reconnects.
fn follower_reconnects(t: &mut Tester) -> TestResult<()> {
    t.one("101", 3, NO_RETRY)?;
    let leader = t.check_one_leader()?;
    let follower = t.server_after(leader, 1);
    t.disconnect(follower)?;
    t.one("102", 2, NO_RETRY)?;
    t.one("103", 2, NO_RETRY)?;
    t.sleep(RAFT_ELECTION_TIMEOUT)?;
    t.one("104", 2, NO_RETRY)?;
    t.one("105", 2, NO_RETRY)?;
    // The follower reconnects with a later term than the others have. All servers must agree again.
    t.connect(follower)?;
    t.open_page_here();
    t.one("106", 3, RETRY)?;
    t.sleep(RAFT_ELECTION_TIMEOUT)?;
    t.one("107", 3, RETRY).map(drop)
}

/// Tests that nothing is committed while three of five servers are disconnected, and that all agree after
/// they return.
fn too_many_followers_disconnect(t: &mut Tester) -> TestResult<()> {
    t.one("10", 5, NO_RETRY)?;
    let leader = t.check_one_leader()?;
    let followers = [1, 2, 3].map(|by| t.server_after(leader, by));
    t.disconnect_each(&followers)?;
    let (index, _) = t.must_start(leader, "20")?;
    t.require(Cause::WrongIndex, index == 2, || format!("the command has index {index}; it should have 2"))?;
    t.sleep(RAFT_ELECTION_TIMEOUT + RAFT_ELECTION_TIMEOUT)?;
    check_not_delivered(t, index)?;
    t.connect_each(&followers)?;
    t.open_page_here();
    // The majority may have elected a new leader, which does not have the entry at index 2.
    let second = t.check_one_leader()?;
    let (index, _) = t.must_start(second, "30")?;
    t.require(Cause::WrongIndex, (2..=3).contains(&index), || {
        format!("the command has index {index}; it should have 2 or 3")
    })?;
    t.one("1000", 5, RETRY).map(drop)
}

/// Runs `attempt` up to five times, until it returns true, which means that the term has stayed the same.
fn repeat_until_term_stays(t: &mut Tester, attempt: fn(&mut Tester) -> TestResult<bool>) -> TestResult<()> {
    for earlier_attempts in 0..5 {
        if earlier_attempts > 0 {
            t.sleep(Span::secs(3))?;
        }
        if attempt(t)? {
            return Ok(());
        }
    }
    t.fail_at(Cause::TooManyElections, || "the term changed too often".into())
}

/// Gives a leader five commands at once. Tries up to five times, until the term stays the same.
fn concurrent_starts(t: &mut Tester) -> TestResult<()> {
    repeat_until_term_stays(t, try_concurrent_starts)
}

/// Gives a leader five commands at once, and checks that all are delivered. Returns false if the term changed
/// during the test, so that the test must be repeated.
fn try_concurrent_starts(t: &mut Tester) -> TestResult<bool> {
    let leader = t.check_one_leader()?;
    let Some((_, term)) = t.start(leader, &"1".into())? else { return Ok(false) };
    // MIT's tester calls `Start()` in five threads at once, so here the order of the commands is random.
    let mut commands: Vec<u32> = (100..105).collect();
    let mut indexes = Vec::new();
    while !commands.is_empty() {
        let position = t.random_below(commands.len() as u32) as usize;
        let command: Text = format!("{}", commands.remove(position)).into();
        if let Some((index, accepted_term)) = t.start(leader, &command)?
            && accepted_term == term
        {
            indexes.push(index);
        }
    }
    t.open_page_here();
    if t.terms().any(|server_term| server_term != term) {
        return Ok(false);
    }
    let mut delivered = Vec::new();
    for index in indexes {
        // Wait until all three servers have delivered the index, or until one is in a later term.
        match t.wait(index, 3, Some(term))? {
            WaitResult::Delivered(command) => delivered.push(command),
            WaitResult::TermChanged => return Ok(false),
        }
    }
    for command in 100..105 {
        let command = format!("{command}");
        let found = delivered.iter().any(|delivered| delivered.as_str() == command);
        t.require(Cause::LostCommand, found, || format!("{command} was accepted but is missing"))?;
    }
    Ok(true)
}

/// Tests that all servers agree after an old leader returns with entries that it could not commit.
fn leader_rejoins(t: &mut Tester) -> TestResult<()> {
    t.one("101", 3, RETRY)?;
    let first = t.check_one_leader()?;
    t.disconnect(first)?;
    // The old leader accepts commands that it cannot commit.
    for command in ["102", "103", "104"] {
        t.start(first, &command.into())?;
    }
    // The other two servers commit another command at index 2.
    t.one("103", 2, RETRY)?;
    let second = t.check_one_leader()?;
    t.disconnect(second)?;
    t.connect(first)?;
    t.open_page_here();
    t.one("104", 2, RETRY)?;
    t.connect(second)?;
    t.one("105", 3, RETRY).map(drop)
}

/// Tests that a leader repairs, in time, the logs of followers that have 50 conflicting entries.
fn leader_backs_up(t: &mut Tester) -> TestResult<()> {
    t.agree_on_random(5, RETRY)?;
    // The leader is left with one follower, and accepts many commands that it cannot commit.
    let first = t.check_one_leader()?;
    let minority = [first, t.server_after(first, 1)];
    let majority = [t.server_after(first, 2), t.server_after(first, 3), t.server_after(first, 4)];
    t.disconnect_each(&majority)?;
    t.start_many(first, 50)?;
    t.sleep(Span::millis(500))?;
    t.disconnect_each(&minority)?;
    t.connect_each(&majority)?;
    t.agree_on_many(50, 3)?;
    // Do the same again with the three remaining servers: disconnect one of them, so that the leader cannot
    // commit.
    let second = t.check_one_leader()?;
    let other = if majority[0] == second { t.server_after(second, 1) } else { majority[0] };
    t.disconnect(other)?;
    t.start_many(second, 50)?;
    t.sleep(Span::millis(500))?;
    // Reconnect the two servers of the first minority together with the one that missed the last commands.
    t.disconnect_each(&[0, 1, 2, 3, 4])?;
    t.connect_each(&[minority[0], minority[1], other])?;
    t.open_page_here();
    t.agree_on_many(50, 3)?;
    t.connect_each(&[0, 1, 2, 3, 4])?;
    t.agree_on_random(5, RETRY).map(drop)
}

/// Checks the numbers of RPCs for the first election, for ten commands, and for an idle second.
fn rpc_counts(t: &mut Tester) -> TestResult<()> {
    t.check_one_leader()?;
    let election_rpcs = t.counts.incoming();
    t.require(Cause::TooManyRpcs, (1..=30).contains(&election_rpcs), || {
        format!("{election_rpcs} RPCs were needed to elect the first leader; there should be 1 to 30")
    })?;
    repeat_until_term_stays(t, try_rpc_counts)
}

/// Checks the number of RPCs that ten commands need, and then that of an idle second. Returns false if the
/// term changed during the test.
fn try_rpc_counts(t: &mut Tester) -> TestResult<bool> {
    const COMMANDS: u64 = 10;
    let leader = t.check_one_leader()?;
    let before = t.counts.incoming();
    let Some((first, term)) = t.start(leader, &"1".into())? else { return Ok(false) };
    let mut commands = Vec::new();
    for position in 1..COMMANDS + 2 {
        let command = t.random_command();
        match t.start(leader, &command)? {
            Some((index, accepted_term)) if accepted_term == term => {
                t.require(Cause::WrongIndex, index == first + position, || {
                    format!("a command has index {index}; it should have {}", first + position)
                })?;
            }
            _ => return Ok(false),
        }
        commands.push(command);
    }
    t.open_page_here();
    for (index, command) in (first + 1..=first + COMMANDS).zip(&commands) {
        match t.wait(index, 3, Some(term))? {
            WaitResult::TermChanged => return Ok(false),
            WaitResult::Delivered(delivered) => {
                t.require(Cause::WrongCommand, delivered == *command, || {
                    format!("{delivered} was delivered at index {index}, where {command} was accepted")
                })?
            }
        }
    }
    if t.terms().any(|server_term| server_term != term) {
        return Ok(false);
    }
    // The limit is that of MIT's test.
    let (used, limit) = (t.counts.incoming() - before, (COMMANDS + 1 + 3) * 3);
    t.require(Cause::TooManyRpcs, used <= limit, || {
        format!("{used} RPCs for {COMMANDS} commands; the limit is {limit}")
    })?;

    let before_idle = t.counts.incoming();
    t.sleep(RAFT_ELECTION_TIMEOUT)?;
    let idle = t.counts.incoming() - before_idle;
    t.require(Cause::TooManyRpcs, idle <= 60, || {
        format!("{idle} RPCs in a second without commands; the limit is 60")
    })?;
    Ok(true)
}
