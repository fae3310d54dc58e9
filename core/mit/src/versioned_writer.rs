//! A user of the service with versions: it puts keys that others put too, and reads them.

use super::cause::Cause;
use super::harness::TestResult;
use super::service::ServiceTester;
use super::user::{NextStep, WriteCounts, think_time};
use alloc::format;
use alloc::vec;
use alloc::vec::Vec;
use splitbrain::cluster::Act;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{Op, Reply, Text};

#[derive(Clone, Debug)]
pub(super) struct VersionedWriter {
    me: u32,
    /// The versions of the keys, as far as the user knows.
    versions: Vec<u64>,
    /// The number of the key that it puts.
    key: usize,
    /// The reply to its last put; `None` before the first one.
    put_reply: Option<Reply>,
    phase: Phase,
    pub(super) written: WriteCounts,
}

#[derive(Clone, Copy, Debug)]
enum Phase {
    Paused,
    Putting,
    Reading,
}

impl VersionedWriter {
    /// Creates the user with the number `me`, which chooses among `keys` keys and assumes version 0 for each.
    pub(super) fn new(me: u32, keys: u32) -> VersionedWriter {
        let versions = vec![0; keys as usize];
        VersionedWriter {
            me,
            versions,
            key: 0,
            put_reply: None,
            phase: Phase::Paused,
            written: WriteCounts::default(),
        }
    }

    /// Returns what the user does next in its cycle: put a random key, read it back, pause.
    pub(super) fn next(&mut self, tester: &mut ServiceTester, clerk: NodeId) -> TestResult<NextStep> {
        match self.phase {
            Phase::Paused if tester.clients_stop => Ok(NextStep::End),
            Phase::Paused => {
                self.key = tester.random_below(self.versions.len() as u32) as usize;
                Ok(self.begin_put(clerk))
            }
            Phase::Putting => {
                self.put_reply = tester.answer(clerk).cloned();
                self.phase = Phase::Reading;
                Ok(NextStep::Ask(Act::Get { client: clerk, key: key(self.key) }))
            }
            Phase::Reading => {
                self.check(tester, clerk)?;
                match self.put_reply {
                    Some(Reply::Done) => self.written.done += 1,
                    Some(Reply::Maybe) => self.written.maybe += 1,
                    // Like MIT's users it tries again until the put takes effect, or may have.
                    _ => return Ok(self.begin_put(clerk)),
                }
                self.phase = Phase::Paused;
                Ok(NextStep::Pause(think_time(tester)))
            }
        }
    }

    /// Asks the client to put the chosen key at the version that the user knows.
    fn begin_put(&mut self, client: NodeId) -> NextStep {
        self.phase = Phase::Putting;
        let version = self.versions[self.key];
        NextStep::Ask(Act::ask(client, Op::PutAt { key: key(self.key), value: self.text(), version }))
    }

    /// The text that the user puts at the version that it knows.
    fn text(&self) -> Text {
        format!("{} {}", self.me, self.versions[self.key]).into()
    }

    /// Checks the value that was read after a put, and learns the key's version.
    fn check(&mut self, tester: &ServiceTester, clerk: NodeId) -> TestResult<()> {
        let (me, before) = (self.me, self.versions[self.key]);
        let Some(Reply::Versioned(value, version)) = tester.answer(clerk) else {
            return tester.fail_at(Cause::WrongAnswer, || {
                format!("client {me} has put a key, and reads nothing there")
            });
        };
        // The first put at a version is the only one that takes effect.
        let is_own = self.put_reply == Some(Reply::Done) && *version == before + 1;
        tester.require(
            Cause::WrongAnswer,
            *version >= before && (!is_own || *value == self.text()),
            || {
                format!(
                    "client {me} has put a key at version {before}, and reads {value:?} at version {version}"
                )
            },
        )?;
        self.versions[self.key] = *version;
        Ok(())
    }
}

/// Returns the key with this number, named as in MIT's tests.
pub(super) fn key(number: usize) -> Text {
    if number == 0 { "k".into() } else { format!("k{number}").into() }
}
