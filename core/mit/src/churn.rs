//! A client of the churn tests. It gives commands to the leader, and remembers the commands that it saw
//! delivered.

use super::harness::TestResult;
use super::tester::Tester;
use alloc::vec::Vec;
use splitbrain::base::time::{Span, Time};
use splitbrain::protocols::kv::Text;
use splitbrain::protocols::raft::log::Index;

/// How long the client waits after each check whether its command was delivered, in milliseconds.
const POLL_DELAYS_MS: [u64; 5] = [10, 20, 50, 100, 200];

#[derive(Clone, Debug)]
pub(super) struct Churn {
    me: u64,
    waiting: Option<Waiting>,
    /// The commands that it saw delivered.
    seen: Vec<Text>,
}

/// A command that a leader accepted at `index`, and how often the client has checked for its delivery.
#[derive(Clone, Debug)]
struct Waiting {
    command: Text,
    index: Index,
    polls: usize,
}

impl Churn {
    pub(super) fn new(me: u64) -> Churn {
        Churn { me, waiting: None, seen: Vec::new() }
    }

    /// Checks whether the last command was delivered, or gives a new one. Returns when to call this again;
    /// none if the client has stopped.
    pub(super) fn poll(&mut self, tester: &mut Tester) -> TestResult<Option<Time>> {
        loop {
            if let Some(waiting) = &mut self.waiting {
                // The command that was delivered at the index; it may be another client's. After the last
                // delay the client gives up.
                let delivered =
                    tester.delivered(waiting.index).filter(|_| waiting.polls < POLL_DELAYS_MS.len());
                if delivered == Some(&waiting.command) {
                    self.seen.push(waiting.command.clone());
                }
                if delivered.is_none() && waiting.polls < POLL_DELAYS_MS.len() {
                    waiting.polls += 1;
                    return Ok(Some(tester.now() + Span::millis(POLL_DELAYS_MS[waiting.polls - 1])));
                }
                self.waiting = None;
            }
            if tester.clients_stop {
                return Ok(None);
            }
            let command = tester.random_command();
            // Propose to every server. The filter `|_, _| true` accepts the answer of any leader, even a
            // disconnected one.
            match tester.start_everywhere(&command, |_, _| true)? {
                Some((_, index)) => self.waiting = Some(Waiting { command, index, polls: 0 }),
                // No server leads. Each client waits for a different time before it tries again.
                None => return Ok(Some(tester.now() + Span::millis(79 + 17 * self.me))),
            }
        }
    }

    /// Returns the commands of this client that it saw delivered.
    pub(super) fn seen(self) -> Vec<Text> {
        self.seen
    }
}
