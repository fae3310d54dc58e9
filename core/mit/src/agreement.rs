//! Agreement on one command, like the function `one` of MIT's tester: the command is offered to the servers
//! until a leader accepts it, and then the tester waits until enough servers deliver it.

use super::cause::Cause;
use super::harness::TestResult;
use super::tester::Tester;
use alloc::format;
use splitbrain::base::time::{Span, Time};
use splitbrain::protocols::kv::Text;
use splitbrain::protocols::raft::log::{Index, Term};

/// How long a command is offered to the servers.
const OFFER_TIMEOUT: Span = Span::secs(10);

/// How long the tester waits for the delivery of a command that a leader accepted.
const DELIVERY_TIMEOUT: Span = Span::secs(2);

/// An agreement that is not finished yet.
#[derive(Clone, Debug)]
pub(super) struct Agreement {
    command: Text,
    /// The number of servers that must deliver the command.
    servers: usize,
    /// True if the command is offered again when it was accepted but not delivered in time.
    retry: bool,
    /// When the tester stops offering the command.
    deadline: Time,
    /// The server that was asked last.
    last_asked: usize,
    accepted: Option<Accepted>,
}

/// Where a leader has put the command, and until when the tester waits for its delivery.
#[derive(Clone, Copy, Debug)]
struct Accepted {
    index: Index,
    term: Term,
    deadline: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Poll {
    /// Not finished: call [`Agreement::poll`] again at this time.
    Again(Time),
    /// Finished: the command was delivered at this index.
    Done(Index),
}

impl Agreement {
    /// Begins an agreement on `command`, which at least `servers` servers must deliver. With `retry`, a
    /// failed attempt is repeated.
    pub(super) fn new(tester: &Tester, command: Text, servers: usize, retry: bool) -> Agreement {
        Agreement {
            command,
            servers,
            retry,
            deadline: tester.now() + OFFER_TIMEOUT,
            last_asked: 0,
            accepted: None,
        }
    }

    /// Takes the next step of the agreement: checks whether the accepted command was delivered, or offers it
    /// to the servers. Fails the test when the time is up.
    pub(super) fn poll(&mut self, tester: &mut Tester) -> TestResult<Poll> {
        let now = tester.now();
        let command = || shortened(&self.command);
        if let Some(accepted) = self.accepted {
            if tester.n_committed(accepted.index) >= self.servers
                && tester.delivered(accepted.index) == Some(&self.command)
            {
                return Ok(Poll::Done(accepted.index));
            }
            if now < accepted.deadline {
                return Ok(Poll::Again(now + Span::millis(20)));
            }
            if !self.retry {
                return self.fail_undelivered(tester, accepted);
            }
            // Fail early in a livelock, in which the leader keeps repeating a request that was refused. A
            // leader that resends at once sends more with each heartbeat, so simulating the remaining seconds
            // would take a minute.
            if tester.monitor().evidence().is_livelocked(tester.world()) {
                return tester
                    .fail_stalled(Cause::NoAgreement, &format!("there was no agreement on {}", command()));
            }
            self.accepted = None;
        }
        if now >= self.deadline {
            return tester.fail_stalled(
                Cause::NoAgreement,
                &format!("there was no agreement on {} within 10 s", command()),
            );
        }
        self.offer(tester)
    }

    /// Fails the test because an accepted command was not delivered in time. If a later term has begun, a
    /// correct Raft may fail so too, and the failure is marked as unlucky.
    fn fail_undelivered(&self, tester: &Tester, accepted: Accepted) -> TestResult<Poll> {
        let Accepted { index, term, .. } = accepted;
        let has_later_term =
            tester.connected().filter_map(|server| tester.term(server)).any(|other| other > term);
        let (command, servers) = (shortened(&self.command), self.servers);
        let mut failure = tester.failure(Cause::NoAgreement.because(tester.stalled(&format!(
            "{command} was accepted at index {index} in term {term} but was not delivered by {servers} servers after 2 s"
        ))));
        failure.unlucky = has_later_term;
        Err(failure)
    }

    /// Offers the command to each connected server in turn, until one accepts it. Returns when to check
    /// again.
    fn offer(&mut self, tester: &mut Tester) -> TestResult<Poll> {
        let servers = tester.servers();
        for _ in 0..servers {
            self.last_asked = (self.last_asked + 1) % servers;
            if !tester.is_connected(self.last_asked) {
                continue;
            }
            // `start` proposes the command, and returns none unless the server is a leader and accepts it.
            if let Some((index, term)) = tester.start(self.last_asked, &self.command)? {
                let now = tester.now();
                self.accepted = Some(Accepted { index, term, deadline: now + DELIVERY_TIMEOUT });
                return Ok(Poll::Again(now + Span::millis(20)));
            }
        }
        Ok(Poll::Again(tester.now() + Span::millis(50)))
    }
}

/// Shortens a command for an error message.
fn shortened(command: &Text) -> &str {
    let text = command.as_str();
    text.char_indices().nth(20).map_or(text, |(end, _)| &text[..end])
}
