//! The tests of lab 2C, persistence.

use super::cause::Cause;
use super::harness::TestResult;
use super::primitives::{RAFT_ELECTION_TIMEOUT, RETRY, WaitResult};
use super::report::Figures;
use super::tester::Tester;
use super::{Program, Test};
use alloc::collections::BTreeSet;
use alloc::format;
use splitbrain::base::time::Span;
use splitbrain::cluster::act::MitNetwork;

/// Declares a test of lab 2C with five servers and the body `program`.
/// `name` is the title that MIT's tester prints, and `function` is the name of the test in MIT's code.
const fn test(
    name: &'static str,
    function: &'static str,
    program: fn(&mut Tester) -> TestResult<()>,
) -> Test {
    Test::with_suite_of_function(name, function, Program::Raft(program)).servers(5)
}

pub(super) const TESTS: &[Test] = &[
    test("Test (2C): basic persistence", "TestPersist12C", basic_persistence)
        .handout(Figures { took: Span::millis(5_000), rpcs: 86, bytes: Some(22_849), commits: 6 })
        .servers(3),
    test("Test (2C): more persistence", "TestPersist22C", more_persistence).handout(Figures {
        took: Span::millis(17_600),
        rpcs: 952,
        bytes: Some(218_854),
        commits: 16,
    }),
    test(
        "Test (2C): partitioned leader and one follower crash, leader restarts",
        "TestPersist32C",
        leader_restarts,
    )
    .handout(Figures { took: Span::millis(2_000), rpcs: 34, bytes: Some(8_937), commits: 4 })
    .servers(3),
    test("Test (2C): Figure 8", "TestFigure82C", figure_8).handout(Figures {
        took: Span::millis(31_200),
        rpcs: 580,
        bytes: Some(130_675),
        commits: 32,
    }),
    test("Test (2C): unreliable agreement", "TestUnreliableAgree2C", unreliable_agreement)
        .handout(Figures { took: Span::millis(1_700), rpcs: 1_044, bytes: Some(366_392), commits: 246 })
        .unreliable(),
    test("Test (2C): Figure 8 (unreliable)", "TestFigure8Unreliable2C", figure_8_unreliable)
        .handout(Figures { took: Span::millis(33_600), rpcs: 10_700, bytes: Some(33_695_245), commits: 308 })
        .unreliable(),
    test("Test (2C): churn", "TestReliableChurn2C", churn).handout(Figures {
        took: Span::millis(16_100),
        rpcs: 8_864,
        bytes: Some(44_771_259),
        commits: 1_544,
    }),
    test("Test (2C): unreliable churn", "TestUnreliableChurn2C", churn)
        .handout(Figures { took: Span::millis(16_500), rpcs: 4_220, bytes: Some(6_414_632), commits: 906 })
        .unreliable(),
];

/// From this year on, the first two tests crash the servers that they disconnected before.
const CRASHES_SINCE: u16 = 2025;

fn disconnect_or_crash(t: &mut Tester, servers: &[usize]) -> TestResult<()> {
    let crashes = t.year >= CRASHES_SINCE;
    servers.iter().try_for_each(|&server| if crashes { t.crash(server) } else { t.disconnect(server) })
}

/// Tests that agreement continues after restarts of all servers, of the leader, and of a follower.
fn basic_persistence(t: &mut Tester) -> TestResult<()> {
    t.one("11", 3, RETRY)?;
    // Crash and restart all servers.
    for server in 0..3 {
        t.restart(server)?;
    }
    for server in 0..3 {
        t.disconnect(server)?;
        t.connect(server)?;
    }
    t.open_page_here();
    t.one("12", 3, RETRY)?;
    let first = t.check_one_leader()?;
    disconnect_or_crash(t, &[first])?;
    t.restart_and_connect(&[first])?;
    t.one("13", 3, RETRY)?;
    let second = t.check_one_leader()?;
    disconnect_or_crash(t, &[second])?;
    t.one("14", 2, RETRY)?;
    t.restart_and_connect(&[second])?;
    // The server that missed the command must have it before the next server crashes: wait until 3 servers
    // deliver index 4.
    t.wait(4, 3, None)?;
    let leader = t.check_one_leader()?;
    let third = t.server_after(leader, 1);
    disconnect_or_crash(t, &[third])?;
    t.one("15", 2, RETRY)?;
    t.restart_and_connect(&[third])?;
    t.one("16", 3, RETRY).map(drop)
}

/// Tests in five rounds that a committed entry survives if only one server of a restarted majority has it.
fn more_persistence(t: &mut Tester) -> TestResult<()> {
    let mut command = 11;
    let mut next = || {
        command += 1;
        format!("{}", command - 1)
    };
    for round in 0..5 {
        t.one(next(), 5, RETRY)?;
        let leader = t.check_one_leader()?;
        let others = [1, 2, 3, 4].map(|by| t.server_after(leader, by));
        disconnect_or_crash(t, &others[..2])?;
        t.one(next(), 3, RETRY)?;
        disconnect_or_crash(t, &[leader, others[2], others[3]])?;
        // Two servers without the last entry reconnect, and then one that has it. Only that one may become
        // leader.
        t.restart_and_connect(&others[..2])?;
        t.sleep(RAFT_ELECTION_TIMEOUT)?;
        t.restart_and_connect(&[others[2]])?;
        if round == 0 {
            t.open_page_here();
        }
        t.one(next(), 3, RETRY)?;
        if t.year >= CRASHES_SINCE {
            t.restart_and_connect(&[others[3], leader])?;
        } else {
            t.connect_each(&[others[3], leader])?;
        }
    }
    t.one("1000", 5, RETRY).map(drop)
}

/// Tests that a committed entry survives if both servers that have it crash, and at first only the leader
/// restarts.
fn leader_restarts(t: &mut Tester) -> TestResult<()> {
    t.one("101", 3, RETRY)?;
    let leader = t.check_one_leader()?;
    let (next, last) = (t.server_after(leader, 1), t.server_after(leader, 2));
    t.disconnect(last)?;
    t.one("102", 2, RETRY)?;
    t.crash(leader)?;
    t.crash(next)?;
    // One of the two servers does not have the second command; the other one has it on disk.
    t.connect(last)?;
    t.restart_and_connect(&[leader])?;
    t.open_page_here();
    t.one("103", 2, RETRY)?;
    t.restart_and_connect(&[next])?;
    t.one("104", 3, RETRY).map(drop)
}

/// Sleeps between two faults in the tests of Figure 8 (Raft paper, §5.4.2): under 13 ms, or in one case of
/// ten under 500 ms.
fn pause(t: &mut Tester) -> TestResult<()> {
    let limit = if t.with_probability(100) { 500 } else { 13 };
    let pause = t.random_below(limit);
    t.sleep(Span::millis(u64::from(pause)))
}

/// Crashes leaders soon after they took a command, in a thousand rounds (Raft paper, §5.4.2). Then all
/// servers must agree.
fn figure_8(t: &mut Tester) -> TestResult<()> {
    t.agree_on_random(1, RETRY)?;
    for round in 0..1_000 {
        let command = t.random_command();
        let leader = t.start_everywhere(&command, |_, _| true)?;
        pause(t)?;
        if let Some((leader, _)) = leader {
            t.crash(leader)?;
        }
        if t.running_count() < 3 {
            let server = t.any_server();
            if !t.is_up(server) {
                t.restart_and_connect(&[server])?;
            }
        }
        if round == 500 {
            t.open_page_here();
        }
    }
    for server in 0..5 {
        if !t.is_up(server) {
            t.restart_and_connect(&[server])?;
        }
    }
    t.agree_on_random(5, RETRY).map(drop)
}

/// Tests agreement on five concurrent commands in each of 49 rounds, on a network that loses messages.
fn unreliable_agreement(t: &mut Tester) -> TestResult<()> {
    for round in 1..50 {
        for client in 0..4 {
            // Like `t.one`, but in a parallel client. `join_clients` below waits for all of these.
            t.begin_agreement(format!("{}", 100 * round + client).into(), 1, RETRY);
        }
        t.one(format!("{round}"), 1, RETRY)?;
    }
    t.open_page_here();
    t.network(MitNetwork::Reliable)?;
    t.join_clients()?;
    t.one("100", 5, RETRY).map(drop)
}

/// Like [`figure_8`], but leaders are disconnected instead of crashed, and messages are lost and reordered.
fn figure_8_unreliable(t: &mut Tester) -> TestResult<()> {
    agree_on_small_number(t, 1)?;
    for round in 0..1_000 {
        if round == 200 {
            // From now on, two replies in three are also held back for 200 ms to 2.2 s.
            t.network(MitNetwork::Reordering)?;
        }
        let command = format!("{}", t.random_below(10_000));
        let leader = t.start_everywhere(&command.into(), Tester::is_connected)?;
        pause(t)?;
        if let Some((leader, _)) = leader
            && t.with_probability(500)
        {
            t.disconnect(leader)?;
        }
        if t.connected().count() < 3 {
            let server = t.any_server();
            if !t.is_connected(server) {
                t.connect(server)?;
            }
        }
    }
    for server in 0..5 {
        if !t.is_connected(server) {
            t.connect(server)?;
        }
    }
    // In the remaining ten seconds the leader has to find out where the logs agree, although late replies
    // from earlier attempts still arrive.
    t.open_page_here();
    agree_on_small_number(t, 5)
}

/// Reaches agreement on a random number below 10,000, which at least `servers` servers must deliver.
fn agree_on_small_number(t: &mut Tester, servers: usize) -> TestResult<()> {
    let command = format!("{}", t.random_below(10_000));
    t.one(command, servers, RETRY).map(drop)
}

/// Crashes and disconnects random servers while three clients give commands. No command that was delivered
/// may be lost.
fn churn(t: &mut Tester) -> TestResult<()> {
    for client in 0..3 {
        // A parallel client that proposes random commands until `clients_stop`, and remembers those that it
        // saw delivered.
        t.begin_churn(client);
    }
    for round in 0..20 {
        if t.with_probability(200) {
            let server = t.any_server();
            t.disconnect(server)?;
        }
        if t.with_probability(500) {
            let server = t.any_server();
            if !t.is_up(server) {
                t.restart(server)?;
            }
            t.connect(server)?;
        }
        if t.with_probability(200) {
            let server = t.any_server();
            if t.is_up(server) {
                t.crash(server)?;
            }
        }
        if round == 10 {
            t.open_page_here();
        }
        t.sleep(Span::millis(700))?;
    }
    t.sleep(RAFT_ELECTION_TIMEOUT)?;
    t.network(MitNetwork::Reliable)?;
    for server in 0..5 {
        if !t.is_up(server) {
            t.restart(server)?;
        }
        t.connect(server)?;
    }
    t.clients_stop = true;
    t.join_clients()?;
    t.sleep(RAFT_ELECTION_TIMEOUT)?;
    let last = t.agree_on_random(5, RETRY)?;
    let mut log = BTreeSet::new();
    for index in 1..=last {
        if let WaitResult::Delivered(command) = t.wait(index, 5, None)? {
            log.insert(command);
        }
    }
    let lost = t.seen_by_clients().into_iter().find(|command| !log.contains(command));
    t.require(Cause::LostCommand, lost.is_none(), || {
        format!("{} was delivered once and is gone", lost.unwrap_or_default())
    })
}
