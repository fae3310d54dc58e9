//! The tests of lab 2A, leader election.

use super::cause::Cause;
use super::harness::TestResult;
use super::primitives::RAFT_ELECTION_TIMEOUT;
use super::report::Figures;
use super::tester::Tester;
use super::{Program, Test};
use alloc::format;
use splitbrain::base::time::Span;
use splitbrain::protocols::raft::log::Term;

/// Declares a test of labs 2A to 2D with three servers and the body `program`.
/// `name` is the title that MIT's tester prints, and `function` is the name of the test in MIT's code.
pub(super) const fn test(
    name: &'static str,
    function: &'static str,
    program: fn(&mut Tester) -> TestResult<()>,
) -> Test {
    Test::with_suite_of_function(name, function, Program::Raft(program))
}

pub(super) const TESTS: &[Test] = &[
    test("Test (2A): initial election", "TestInitialElection2A", initial_election).handout(Figures {
        took: Span::millis(3_500),
        rpcs: 58,
        bytes: Some(16_840),
        commits: 0,
    }),
    test("Test (2A): election after network failure", "TestReElection2A", election_after_network_failure)
        .handout(Figures { took: Span::millis(5_400), rpcs: 118, bytes: Some(25_269), commits: 0 }),
    test("Test (2A): multiple elections", "TestManyElections2A", multiple_elections)
        .handout(Figures { took: Span::millis(7_300), rpcs: 624, bytes: Some(138_014), commits: 0 })
        .servers(7),
];

/// Tests that a leader is elected, and that the term stays the same while nothing fails.
fn initial_election(t: &mut Tester) -> TestResult<()> {
    t.check_one_leader()?;
    t.open_page_here();
    // Give all servers time to learn the result of the election.
    t.sleep(Span::millis(50))?;
    let first = t.check_terms()?;
    t.require(Cause::WrongTerm, first >= Term(1), || {
        format!("the term is {first}; it should be at least 1")
    })?;
    // MIT's tester only prints a warning if the term changes without a failure.
    t.sleep(RAFT_ELECTION_TIMEOUT + RAFT_ELECTION_TIMEOUT)?;
    let second = t.check_terms()?;
    t.require_extra(Cause::NeedlessElection, first == second, || {
        format!("the term went from {first} to {second} without a failure")
    })?;
    t.check_one_leader().map(drop)
}

/// Tests that a disconnected leader is replaced, and that no leader is elected without a majority.
fn election_after_network_failure(t: &mut Tester) -> TestResult<()> {
    let first = t.check_one_leader()?;
    t.disconnect(first)?;
    t.check_one_leader()?;
    // The old leader reconnects and must follow the new leader.
    t.connect(first)?;
    let second = t.check_one_leader()?;
    // Without a majority no leader may be elected.
    t.disconnect(second)?;
    t.disconnect(t.server_after(second, 1))?;
    t.sleep(RAFT_ELECTION_TIMEOUT + RAFT_ELECTION_TIMEOUT)?;
    t.open_page_here();
    t.check_no_leader()?;
    // With a majority a leader must be elected.
    t.connect(t.server_after(second, 1))?;
    t.check_one_leader()?;
    // The last server reconnects. There must still be one leader.
    t.connect(second)?;
    t.check_one_leader().map(drop)
}

/// Tests in nine rounds that there is a leader while up to three of seven servers are disconnected.
fn multiple_elections(t: &mut Tester) -> TestResult<()> {
    t.check_one_leader()?;
    for round in 1..10 {
        let disconnected = [t.any_server(), t.any_server(), t.any_server()];
        t.disconnect_each(&disconnected)?;
        if round == 5 {
            t.open_page_here();
        }
        // At least four of the seven servers are connected, so the old leader remains or a new one is
        // elected.
        t.check_one_leader()?;
        t.connect_each(&disconnected)?;
    }
    t.check_one_leader().map(drop)
}
