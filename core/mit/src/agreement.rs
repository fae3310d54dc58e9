//! Agreement on one command, like the function `one` of MIT's tester: the command is offered to the servers until a
//! leader accepts it, and then the tester waits until enough servers deliver it.

use super::stage::Try;
use super::tester::Tester;
use splitbrain::base::time::{Span, Time};
use splitbrain::protocols::kv::Text;
use splitbrain::protocols::raft::log::{Index, Term};

/// How long a command is offered to the servers.
const PATIENCE: Span = Span::secs(10);

/// How long the tester waits for the delivery of a command that a leader accepted.
const TAKEN: Span = Span::secs(2);

/// An agreement that is not finished yet.
#[derive(Clone, Debug)]
pub(super) struct One {
    command: Text,
    /// The number of servers that must deliver the command.
    servers: usize,
    /// True if the command is offered again when it was accepted but not delivered in time.
    retry: bool,
    /// When the tester stops offering the command.
    until: Time,
    /// The server that was asked last.
    asked: usize,
    taken: Option<Taken>,
}

#[derive(Clone, Copy, Debug)]
struct Taken {
    index: Index,
    term: Term,
    until: Time,
}

/// The progress of an agreement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Look {
    /// Not finished: call [`One::look`] again at this time.
    Again(Time),
    /// Finished: the command was delivered at this index.
    Done(Index),
}

impl One {
    /// Begins an agreement on `command`, which at least `servers` servers must deliver. With `retry`, a failed attempt is repeated.
    pub(super) fn new(tester: &Tester, command: Text, servers: usize, retry: bool) -> One {
        One { command, servers, retry, until: tester.now() + PATIENCE, asked: 0, taken: None }
    }

    /// Takes the next step of the agreement: checks whether the accepted command was delivered, or offers it to the
    /// servers. Fails the test when the time is up.
    pub(super) fn look(&mut self, tester: &mut Tester) -> Try<Look> {
        let now = tester.now();
        if let Some(taken) = self.taken {
            if tester.n_committed(taken.index) >= self.servers
                && tester.delivered(taken.index) == Some(&self.command)
            {
                return Ok(Look::Done(taken.index));
            }
            if now < taken.until {
                return Ok(Look::Again(now + Span::millis(20)));
            }
            if !self.retry {
                let connected = (0..tester.servers()).filter(|&server| tester.is_connected(server));
                let overtaken =
                    connected.filter_map(|server| tester.term(server)).any(|term| term > taken.term);
                return tester.fail_perhaps_unlucky(overtaken, || {
                    let (index, term) = (taken.index, taken.term);
tester.stalled(&alloc::format!(
                        "{} was taken at index {index} in term {term} and is not delivered by {} servers after 2 s",
                        cut(&self.command),
                        self.servers
))
                });
            }
            // A leader that asks again at once sends more with each heartbeat. The remaining seconds would take a minute.
            if tester.watch().evidence().is_livelocked(tester.world()) {
                return tester.fail(|| {
                    tester.stalled(&alloc::format!("there was no agreement on {}", cut(&self.command)))
                });
            }
            self.taken = None;
        }
        if now >= self.until {
            return tester.fail(|| {
                tester
                    .stalled(&alloc::format!("there was no agreement on {} within 10 s", cut(&self.command)))
            });
        }
        let servers = tester.servers();
        for _ in 0..servers {
            self.asked = (self.asked + 1) % servers;
            if !tester.is_connected(self.asked) {
                continue;
            }
            if let Some((index, term)) = tester.start(self.asked, &self.command)? {
                self.taken = Some(Taken { index, term, until: now + TAKEN });
                return Ok(Look::Again(now + Span::millis(20)));
            }
        }
        Ok(Look::Again(now + Span::millis(50)))
    }
}

/// Shortens a command for an error message.
fn cut(command: &Text) -> &str {
    let text = command.as_str();
    text.char_indices().nth(20).map_or(text, |(end, _)| &text[..end])
}
