//! The body of most tests of a replicated service. Users write while servers are partitioned and crashed, and
//! this is repeated three times. After each round, everything that the users wrote must be there.

use super::cause::Cause;
use super::harness::TestResult;
use super::primitives::RAFT_ELECTION_TIMEOUT;
use super::service::ServiceTester;
use super::user::{Work, WriteCounts, key};
use super::versioned_writer;
use super::{TEST_TIMEOUT, appends};
use alloc::format;
use splitbrain::base::time::{Span, Time};
use splitbrain::protocols::kv::{Op, Service};

/// The conditions of one such test.
#[derive(Clone, Copy, Debug)]
pub(super) struct GenericTest {
    /// The number of users.
    pub(super) users: u16,
    restarts: bool,
    partitions: bool,
    random_keys: bool,
}

/// Returns the conditions of a test with `users` users, each with its own key, and without crashes or
/// partitions.
pub(super) const fn with_users(users: u16) -> GenericTest {
    GenericTest { users, restarts: false, partitions: false, random_keys: false }
}

/// The largest allowed size of a server's log, as a multiple of the size at which the server takes a
/// snapshot.
const LOG_LIMIT: u64 = 8;

impl GenericTest {
    pub(super) const fn restarts(self) -> GenericTest {
        GenericTest { restarts: true, ..self }
    }

    /// Makes the test partition the servers at random while the users write.
    pub(super) const fn partitions(self) -> GenericTest {
        GenericTest { partitions: true, ..self }
    }

    /// Makes the users write to random keys, which they share.
    pub(super) const fn random_keys(self) -> GenericTest {
        GenericTest { random_keys: true, ..self }
    }

    /// Runs the three rounds, and checks after each what was written and how large the logs are.
    pub(super) fn run(self, t: &mut ServiceTester) -> TestResult<()> {
        let users = u32::from(self.users);
        // With versions all users put one key, or with `random_keys` a hundred keys.
        let has_versions = t.config().service == Service::Versions;
        // `Put(n)` puts with versions to `n` shared keys. `AnyKey(n)` appends, puts and reads on `n` shared
        // keys. With `OwnKey` each user appends to and reads a key of its own.
        let work = match (has_versions, self.random_keys) {
            (true, random_keys) => Work::Put(if random_keys { 100 } else { 1 }),
            (false, true) => Work::AnyKey(users),
            (false, false) => Work::OwnKey,
        };
        // In 2020 only the tests with random keys checked the history.
        if has_versions || self.random_keys || t.year > 2020 {
            t.course_checks_history();
        }
        if has_versions && t.is_mit_run() {
            return self.run_as_since_2025(t, work);
        }
        // MIT's users work for a second where keys have versions, and for five seconds in the older labs.
        let half_round = Span::millis(if has_versions { 500 } else { 2_500 });
        let mut written = WriteCounts::default();
        for round in 0..3 {
            t.begin_users(users, work)?;
            if self.partitions {
                t.sleep(Span::secs(1))?;
                t.begin_partitioner();
            }
            t.sleep(half_round)?;
            if round == 1 {
                t.open_page_here();
            }
            t.sleep(half_round)?;
            t.clients_stop = true;
            if self.partitions {
                // The partitioner makes a random partition about once a second, and ends at its next turn
                // after `clients_stop` is set.
                t.join_partitioner()?;
                t.connect_all()?;
                t.sleep(RAFT_ELECTION_TIMEOUT)?;
            }
            if self.restarts {
                t.shut_down_all()?;
                t.sleep(RAFT_ELECTION_TIMEOUT)?;
                t.start_all()?;
                t.connect_all()?;
                if round == 1 {
                    t.open_page_here();
                }
            }
            t.join_clients()?;
            if has_versions {
                t.written().iter().for_each(|user| written.add(user));
                self.check_version(t, written)?;
            } else {
                self.check_values(t)?;
            }
            check_limits(t)?;
        }
        check_sizes(t)
    }

    /// Runs the three rounds in the order of MIT's tests since 2025, in which servers crash only after all
    /// users have finished.
    fn run_as_since_2025(self, t: &mut ServiceTester, work: Work) -> TestResult<()> {
        let mut written = WriteCounts::default();
        for _ in 0..3 {
            t.begin_users(self.users.into(), work)?;
            t.sleep(Span::secs(1))?;
            t.clients_stop = true;
            if self.partitions {
                let mut next_split = t.now();
                split_until_idle(t, &mut next_split)?;
                if !self.random_keys {
                    t.begin(t.client(self.users.into()), Op::Get { key: versioned_writer::key(0) })?;
                    split_until_idle(t, &mut next_split)?;
                }
                t.sleep(next_split.since(t.now()))?;
                t.connect_all()?;
                t.sleep(RAFT_ELECTION_TIMEOUT)?;
            }
            t.join_clients()?;
            t.written().iter().for_each(|user| written.add(user));
            self.check_version(t, written)?;
            if self.restarts {
                t.shut_down_all()?;
                t.sleep(RAFT_ELECTION_TIMEOUT)?;
                t.start_all()?;
            }
            check_limits(t)?;
        }
        Ok(())
    }

    /// Checks that a new client reads everything that a user wrote to its own key.
    fn check_values(self, t: &mut ServiceTester) -> TestResult<()> {
        // The clients below this number belong to the users.
        let reader = t.client(u32::from(self.users));
        for (user, count) in (0..).zip(t.written()) {
            let value = t.get(reader, key(user))?;
            // Shared keys are also overwritten, so there the read only adds to the history that is checked
            // for linearizability.
            if !self.random_keys {
                appends::check(value.as_str(), user, count.done)
                    .or_else(|why| t.fail_at(Cause::WrongAnswer, || why))?;
            }
        }
        Ok(())
    }

    /// Checks that the version of the key that all users put equals the number of puts that were done. Puts
    /// that were answered with “maybe” may add to it, but only in a test with faults.
    fn check_version(
        self,
        t: &mut ServiceTester,
        WriteCounts { done, maybe }: WriteCounts,
    ) -> TestResult<()> {
        if self.random_keys {
            return Ok(());
        }
        let reader = t.client(u32::from(self.users));
        let version = t.version(reader, versioned_writer::key(0))?;
        // A call of a user's clerk also fails if its answer takes long, but not in MIT's tests.
        let times_out = t.has_own_service() && !t.is_mit_run();
        let may_repeat = self.restarts || self.partitions || !t.is_reliable() || times_out;
        let allowed_extra = if may_repeat { maybe } else { 0 };
        t.require(
            Cause::WrongAnswer,
            (u64::from(done)..=u64::from(done + allowed_extra)).contains(&version),
            || {
                format!(
                    "the key has version {version}, but {done} puts were done, and {maybe} more may have been"
                )
            },
        )
    }
}

/// Makes random partitions, the next at `next_split`, until no client waits.
fn split_until_idle(t: &mut ServiceTester, next_split: &mut Time) -> TestResult<()> {
    while t.now() < Time::ZERO + TEST_TIMEOUT {
        if t.now() >= *next_split {
            *next_split = t.now() + t.split_at_random()?;
        }
        if t.wait_until(*next_split, |t| t.is_idle())? {
            return Ok(());
        }
    }
    t.fail_stalled(t.cause_of_timeout(), "a client was not done after 120 s")
}

/// Checks that no server's log is longer than allowed. If snapshots are switched off, also checks that no
/// server has taken one.
fn check_limits(t: &ServiceTester) -> TestResult<()> {
    let Some(max_raft_state) = t.config().max_raft_state else {
        let largest = t.largest_snapshot();
        return t.require(Cause::NeedlessSnapshot, largest == 0, || {
            format!("a server took a snapshot of {largest} bytes; it should take none")
        });
    };
    let (size, limit) = (t.log_size(), LOG_LIMIT * max_raft_state);
    t.require(Cause::LogTooLarge, size <= limit, || {
        format!("a log takes {size} bytes; it should be at most {limit}")
    })
}

/// Checks the limit on logs, and that a test with such a limit has caused a snapshot. Otherwise it has tested
/// nothing about snapshots.
pub(super) fn check_sizes(t: &ServiceTester) -> TestResult<()> {
    check_limits(t)?;
    // MIT lets a service choose when to take a snapshot, as long as its log stays within the limit.
    t.expect(t.config().max_raft_state.is_none() || t.has_own_service() || t.largest_snapshot() > 0, || {
        "no server has taken a snapshot".into()
    })
}
