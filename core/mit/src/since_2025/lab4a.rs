//! The tests of lab 4A since 2025, the replicated state machine between service and Raft. Its state is a
//! counter: the length of a text. A client that works alone counts from one number to the next, so the answer
//! tells whether its command found the number before. Clients that work at once append.

use crate::harness::TestResult;
use crate::primitives::RAFT_ELECTION_TIMEOUT;
use crate::report::Figures;
use crate::service::ServiceTester;
use crate::{ServiceLab, Test};
use alloc::format;
use alloc::vec::Vec;
use splitbrain::base::time::Span;
use splitbrain::cluster::nodes::Note;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{self, Op, Text};

const LAB: ServiceLab = ServiceLab::of("4A", None);

/// The clients that work at once. Each does an equal share of what MIT's tester does in parallel.
const CLIENTS: u32 = 25;

/// Declares a test of the counter with three servers and the body `program`.
/// `name` is the title that MIT's tester prints, and `function` is the name of the test in MIT's code.
pub(crate) const fn test(
    lab: ServiceLab,
    name: &'static str,
    function: &'static str,
    program: fn(&mut ServiceTester) -> TestResult<()>,
) -> Test {
    lab.test(name, function, CLIENTS as u16 + 1, program).servers(3)
}

pub(crate) const TESTS: &[Test] =
    &[
        test(LAB, "Test RSM basic (reliable network)", "TestBasic4A", |t| increments(t, 10))
            .handout(Figures { took: Span::millis(4_200), rpcs: 50, bytes: None, commits: 10 }),
        test(LAB, "Test concurrent submit (reliable network)", "TestConcurrent4A", |t| {
            begin_concurrently(t, 50, &increment())?;
            t.wait_for_all_answers()?;
            // The count must be 50 on all 3 servers.
            t.check_counter(50, 3)
        })
        .handout(Figures { took: Span::millis(1_000), rpcs: 28, bytes: None, commits: 50 }),
        test(LAB, "Test Leader Failure (reliable network)", "TestLeaderFailure4A", leader_fails)
            .handout(Figures { took: Span::millis(2_900), rpcs: 32, bytes: None, commits: 2 }),
        test(LAB, "Test Leader Partition (reliable network)", "TestLeaderPartition4A", leader_is_cut_off)
            .handout(Figures { took: Span::millis(3_600), rpcs: 61, bytes: None, commits: 2 }),
        test(LAB, "Test Restart (reliable network)", "TestRestartReplay4A", |t| {
            increments(t, 100)?;
            restart_all(t)?;
            t.open_page_here();
            increment_to(t, 101)
        })
        .handout(Figures { took: Span::millis(28_400), rpcs: 467, bytes: None, commits: 101 }),
        test(LAB, "Test Shutdown (reliable network)", "TestShutdown4A", |t| {
            increments(t, 1)?;
            stop_while_clients_wait(t)?;
            increment_to(t, 2)
        })
        .handout(Figures { took: Span::millis(10_000), rpcs: 0, bytes: None, commits: 0 }),
        test(LAB, "Test Restart and submit (reliable network)", "TestRestartSubmit4A", |t| {
            increments(t, 100)?;
            restart_all(t)?;
            increment_to(t, 101)?;
            stop_while_clients_wait(t)?;
            increment_to(t, 102)
        })
        .handout(Figures { took: Span::millis(39_800), rpcs: 463, bytes: None, commits: 102 }),
    ];

/// Returns an operation that adds one to the counter, by appending one character.
fn increment() -> Op {
    Op::Append { key: "counter".into(), value: counter(1) }
}

/// Returns the text that stands for this count.
fn counter(count: usize) -> Text {
    "+".repeat(count).into()
}

/// Returns the node of the client that takes no part in the parallel operations.
fn solo_client(t: &ServiceTester) -> NodeId {
    t.client(CLIENTS)
}

impl ServiceTester {
    fn wait_for_all_answers(&mut self) -> TestResult<()> {
        let latest = self.now() + Span::secs(10);
        let answered = self.wait_until(latest, |t| {
            (0..=CLIENTS).all(|client| t.last(t.client(client)).is_none_or(|last| last.returned.is_some()))
        })?;
        self.expect(answered, || "a client is not answered after ten seconds".into())
    }

    /// Waits up to ten seconds until the counter equals `count` on at least `servers` servers. Otherwise the
    /// test fails.
    fn check_counter(&mut self, count: usize, servers: usize) -> TestResult<()> {
        let text = counter(count);
        let counts = |t: &ServiceTester| {
            let holds = |&server: &usize| {
                t.view(server).is_some_and(|view| view.store.get(&"counter".into()) == Some(&text))
            };
            (0..t.servers()).filter(holds).count()
        };
        let agree = self.wait_until(self.now() + Span::secs(10), |t| counts(t) >= servers)?;
        self.expect(agree, || {
            format!("{} servers have counted to {count}; it should be {servers}", counts(self))
        })
    }
}

/// Counts from zero up to `times`, and checks after each increment that all servers have the new count.
pub(crate) fn increments(t: &mut ServiceTester, times: usize) -> TestResult<()> {
    for count in 1..=times {
        increment_to(t, count)?;
        if count == times.div_ceil(2) {
            t.open_page_here();
        }
    }
    Ok(())
}

/// Increments the counter to `count`, and checks that all servers get there.
pub(crate) fn increment_to(t: &mut ServiceTester, count: usize) -> TestResult<()> {
    count_to(t, count)?;
    t.check_counter(count, t.servers())
}

/// Raises the counter from `count - 1` to `count` by a compare-and-set. The test fails if the counter had
/// another value.
fn count_to(t: &mut ServiceTester, count: usize) -> TestResult<()> {
    // Before the first increment the key does not exist.
    let expected = (count > 1).then(|| counter(count - 1));
    t.write(solo_client(t), Op::Cas { key: "counter".into(), expected, value: counter(count) })
}

/// Starts `op` `operations` times, spread evenly over the clients, and does not wait for the answers.
fn begin_concurrently(t: &mut ServiceTester, operations: u32, op: &Op) -> TestResult<()> {
    for _ in 0..operations / CLIENTS {
        for client in 0..CLIENTS {
            let client = t.client(client);
            t.begin(client, op.clone())?;
        }
    }
    Ok(())
}

/// Tests that two servers go on counting while the leader is cut off, and that the old leader catches up
/// afterwards.
fn leader_fails(t: &mut ServiceTester) -> TestResult<()> {
    increments(t, 1)?;
    let leader = t.leader().unwrap_or_default();
    let others = t.cut_off(leader)?;
    let client = solo_client(t);
    t.connect_client(client, &others)?;
    t.open_page_here();
    count_to(t, 2)?;
    t.check_counter(2, 2)?;
    t.connect_all()?;
    t.check_counter(2, 3)
}

/// A leader that is cut off gets a hundred commands, which must never be executed.
fn leader_is_cut_off(t: &mut ServiceTester) -> TestResult<()> {
    increments(t, 1)?;
    let leader = t.leader().unwrap_or_default();
    let others = t.cut_off(leader)?;
    let decrement = Op::Append { key: "counter".into(), value: "-".into() };
    let clients: Vec<NodeId> = (0..CLIENTS).map(|client| t.client(client)).collect();
    for &client in &clients {
        t.connect_client(client, &[leader])?;
    }
    // A restarted client is a new client and can send another command. So the leader gets four from each.
    for round in 0..4 {
        for &client in &clients {
            if round > 0 {
                t.renew_client(client)?;
            }
            t.begin(client, decrement.clone())?;
        }
        let waiting_commands = |t: &ServiceTester| t.view(leader).map_or(0, |view| view.waiting.len());
        let all = clients.len() * (round + 1);
        let all_arrived = t.wait_until(t.now() + Span::secs(10), |t| waiting_commands(t) == all)?;
        t.expect(all_arrived, || {
            format!(
                "the leader that was cut off has accepted {} commands; it should be {all}",
                waiting_commands(t)
            )
        })?;
    }
    let client = solo_client(t);
    t.connect_client(client, &others)?;
    count_to(t, 2)?;
    t.sleep(Span::secs(1))?;
    t.open_page_here();
    let answered = clients.iter().filter(|client| t.answer(**client).is_some()).count();
    t.expect(answered == 0, || format!("a minority has answered {answered} clients"))?;
    t.connect_all()?;
    // The old leader learns of the new term, and refuses all waiting commands in that same step.
    let released = |t: &ServiceTester| {
        // The message with the new term may also commit another entry at the index of a waiting command.
        let is_refusal = |note: &&Note| {
            matches!(note, Note::Kv(kv::Note::TurnedAwayFromTerm | kv::Note::TurnedAwayAtIndex))
        };
        t.world().last_step().notes().filter(is_refusal).count() == 4 * clients.len()
    };
    let soon = t.wait_until(t.now() + Span::secs(1), released)?;
    t.expect(soon, || "the old leader lets clients wait for a second after the partition was healed".into())?;
    t.check_counter(2, 3)
}

/// Stops all servers for a second.
pub(crate) fn restart_all(t: &mut ServiceTester) -> TestResult<()> {
    t.shut_down_all()?;
    t.sleep(RAFT_ELECTION_TIMEOUT)?;
    t.start_all()
}

/// Stops all servers while a hundred reads are on their way. Once the servers are back, every client must be
/// answered.
fn stop_while_clients_wait(t: &mut ServiceTester) -> TestResult<()> {
    begin_concurrently(t, 100, &Op::Get { key: "nothing".into() })?;
    let most_clients_wait = |t: &ServiceTester| {
        t.leader()
            .and_then(|leader| t.view(leader))
            .is_some_and(|view| view.waiting.len() > CLIENTS as usize / 2)
    };
    let wait = t.wait_until(t.now() + Span::secs(1), most_clients_wait)?;
    t.expect(wait, || "the clients do not wait for the leader".into())?;
    t.open_page_here();
    restart_all(t)?;
    t.wait_for_all_answers()
}
