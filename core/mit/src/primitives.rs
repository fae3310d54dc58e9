//! The basic functions with which MIT's tests are written, such as [`Tester::one`] and
//! [`Tester::check_one_leader`]. Their time limits are MIT's, in virtual time.

use super::agreement::{Agreement, Poll};
use super::cause::Cause;
use super::harness::TestResult;
use super::tester::Tester;
use alloc::format;
use alloc::vec::Vec;
use splitbrain::base::time::Span;
use splitbrain::check::Property;
use splitbrain::protocols::kv::Text;
use splitbrain::protocols::raft::log::{Index, Term};

/// The election timeout that the tests assume. It is not a setting of the servers.
pub(super) const RAFT_ELECTION_TIMEOUT: Span = Span::millis(1_000);

/// The values of the argument `retry` of [`Tester::one`]: whether a command that a leader accepted but did
/// not commit is offered again.
pub(super) const RETRY: bool = true;
pub(super) const NO_RETRY: bool = false;

/// The result of [`Tester::wait`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum WaitResult {
    /// Enough servers delivered this command.
    Delivered(Text),
    /// A server is in a later term, so the test must begin again.
    TermChanged,
}

impl Tester {
    /// Waits for a leader, for at most ten rounds of half a second, and returns it. Fails if a term has two
    /// leaders. If leaders of different terms are connected, returns the one with the highest term, because
    /// an older leader may not know yet that it was replaced.
    pub(super) fn check_one_leader(&mut self) -> TestResult<usize> {
        for _ in 0..10 {
            let round = Span::millis(450 + u64::from(self.random_below(100)));
            self.sleep(round)?;
            let leaders = self.connected().filter(|&server| self.leads(server));
            let mut leaders: Vec<_> =
                leaders.map(|server| (self.term(server).unwrap_or_default(), server)).collect();
            leaders.sort_unstable();
            if let Some(two) = leaders.windows(2).find(|two| two[0].0 == two[1].0) {
                let (term, one, other) = (two[0].0, two[0].1 + 1, two[1].1 + 1);
                return self.fail_at(Cause::Property(Property::ElectionSafety), || {
                    format!("term {term} has two leaders: S{one} and S{other}")
                });
            }
            if let Some(&(_, leader)) = leaders.last() {
                return Ok(leader);
            }
        }
        self.fail_stalled(Cause::NoLeader, "there was no leader for five seconds")
    }

    /// Checks that all connected servers are in the same term, and returns that term.
    pub(super) fn check_terms(&self) -> TestResult<Term> {
        let mut terms = self.connected().filter_map(|server| self.term(server));
        let first = terms.next().unwrap_or_default();
        match terms.find(|&term| term != first) {
            None => Ok(first),
            Some(other) => self.fail_at(Cause::TermsDiffer, || {
                format!("servers disagree on the term: one is in {first}, one in {other}")
            }),
        }
    }

    pub(super) fn check_no_leader(&self) -> TestResult<()> {
        let leader = self.connected().find(|&server| self.leads(server));
        self.require(Cause::LeaderWithoutMajority, leader.is_none(), || {
            format!("S{} leads without a majority", leader.unwrap_or_default() + 1)
        })
    }

    /// Reaches agreement on a command: offers it to the connected servers, one after the other, until a
    /// leader accepts it, and waits two seconds for `servers` servers to deliver it. If `retry` is true,
    /// tries again for up to ten seconds. Returns the index of the command.
    pub(super) fn one(&mut self, command: impl Into<Text>, servers: usize, retry: bool) -> TestResult<Index> {
        let mut agreement = Agreement::new(self, command.into(), servers, retry);
        loop {
            match agreement.poll(self)? {
                Poll::Done(index) => return Ok(index),
                Poll::Again(at) => self.sleep(at.since(self.now()))?,
            }
        }
    }

    /// Reaches agreement on a random command: see [`Tester::one`].
    pub(super) fn agree_on_random(&mut self, servers: usize, retry: bool) -> TestResult<Index> {
        let command = self.random_command();
        self.one(command, servers, retry)
    }

    /// Reaches agreement on this number of random commands, one after the other and with retries.
    pub(super) fn agree_on_many(&mut self, commands: u32, servers: usize) -> TestResult<()> {
        (0..commands).try_for_each(|_| self.agree_on_random(servers, RETRY).map(drop))
    }

    /// Waits until this number of servers has delivered an index, for up to about half a minute. If a term is
    /// given, stops as soon as a server is in a later term.
    pub(super) fn wait(
        &mut self,
        index: Index,
        servers: usize,
        term: Option<Term>,
    ) -> TestResult<WaitResult> {
        let mut pause = Span::millis(10);
        for _ in 0..30 {
            if self.n_committed(index) >= servers {
                break;
            }
            self.sleep(pause)?;
            if pause < Span::secs(1) {
                pause = pause + pause;
            }
            if let Some(term) = term
                && self.terms().any(|later| later > term)
            {
                return Ok(WaitResult::TermChanged);
            }
        }
        let reached = self.n_committed(index);
        match self.delivered(index) {
            Some(command) if reached >= servers => Ok(WaitResult::Delivered(command.clone())),
            _ => self.fail_stalled(
                Cause::NoAgreement,
                &format!("only {reached} servers delivered index {index}; there should be {servers}"),
            ),
        }
    }

    /// Gives a command to a leader, which must accept it. Returns the command's index and term.
    pub(super) fn must_start(&mut self, server: usize, command: &str) -> TestResult<(Index, Term)> {
        match self.start(server, &command.into())? {
            Some(accepted) => Ok(accepted),
            None => self.fail_stalled(
                Cause::StartRefused,
                &format!("S{} leads but did not accept a command", server + 1),
            ),
        }
    }

    /// Gives random commands to a server. The server may refuse them.
    pub(super) fn start_many(&mut self, server: usize, commands: u32) -> TestResult<()> {
        for _ in 0..commands {
            let command = self.random_command();
            self.start(server, &command)?;
        }
        Ok(())
    }

    /// Returns the server that is `by` places after this one, counting in a circle.
    pub(super) fn server_after(&self, server: usize, by: usize) -> usize {
        (server + by) % self.servers()
    }
}
