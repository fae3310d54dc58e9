//! The tester of the labs with a key/value service. It controls the clients of a key/value service and the
//! servers behind it.
//!
//! A partition separates only servers: a client reaches every server on both sides, unless the test has
//! connected it to some servers only ([`ServiceTester::client_of`]).

use super::cause::{Cause, UnmetCondition};
use super::harness::{Harness, Lab, TestResult, id};
use super::history::{History, Operation, check_history, first_wrong_answer};
use super::user::{User, Work, WriteCounts};
use super::{ServiceLab, Setup, TEST_TIMEOUT, Test};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::nodes::{Output, View};
use splitbrain::cluster::{Act, AnyNode, Config};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{Op, Reply, Service, Text, clerk};
use splitbrain::sim::timeline::SavedPosition;
use splitbrain::sim::{Fault, LinkState, World, WorldEvent};

/// A running test of a key/value service.
pub(super) type ServiceTester = Harness<ServiceRecords>;

/// A test fails after this many tries of one put. No other client writes that key, so a correct service needs
/// only a few.
pub(super) const MAX_PUT_TRIES: u32 = 100;

/// What the tester records besides the simulated world.
#[derive(Default)]
pub(super) struct ServiceRecords {
    service: Service,
    history: History,
    /// For the index of each answered operation: the moment of its answer, and the fingerprint of the run up
    /// to it.
    answered: BTreeMap<usize, (SavedPosition, u64)>,
    users: Vec<User>,
    /// What each user has written; recorded when the user has finished.
    written: Vec<WriteCounts>,
    /// When the partitioner makes the next random partition. `None` if no partitioner is running.
    partitioner: Option<Time>,
    course_checks_history: bool,
    /// The version that each key has after the test's own puts, in a run as in MIT's tests.
    versions: BTreeMap<Text, u64>,
}

impl Lab for ServiceRecords {
    /// Adds the calls and replies of the last step to the history, and wakes the users that were answered.
    fn observe(&mut self, world: &World<AnyNode>) -> Result<(), UnmetCondition> {
        let step = world.last_step();
        // A node that has no state after the step has crashed.
        if let Some(change) = step.change.as_ref().filter(|change| change.after.is_none()) {
            self.history.crashed(change.node);
        }
        for event in &step.events {
            // A client node outputs each call that it begins and each reply that it gets.
            let WorldEvent::Handed { node, output: Output::Client(output) } = event else { continue };
            self.history.record_output(*node, output, step.at)?;
            if let (clerk::Output::Returned { .. }, Some(index)) = (output, self.history.last_index(*node)) {
                self.answered
                    .insert(index, (SavedPosition { at: step.at, step: step.number }, world.fingerprint()));
            }
            if self.history.last(*node).is_some_and(|last| last.returned.is_some())
                && let Some(user) = self.users.iter_mut().find(|user| user.clerk == *node)
            {
                user.due = Some(step.at);
            }
        }
        Ok(())
    }

    /// Returns the earliest time at which a user acts or the next random partition is made.
    fn next_client(&self) -> Option<Time> {
        self.users.iter().filter_map(|user| user.due).chain(self.partitioner).min()
    }

    /// Lets the partitioner or the user that is due first take its turn.
    fn ask_client(harness: &mut ServiceTester) -> TestResult<()> {
        let next = harness.lab.next_client();
        if harness.lab.partitioner == next {
            return harness.partition_at_random();
        }
        let Some(index) = harness.lab.users.iter().position(|user| user.due == next) else { return Ok(()) };
        let mut user = harness.lab.users.remove(index);
        // `poll` takes the user's next step, and needs the whole tester. So the user is out of the list
        // meanwhile.
        let goes_on = user.poll(harness)?;
        if goes_on {
            harness.lab.users.insert(index, user);
        } else {
            harness.lab.written[user.me as usize] = user.written();
        }
        Ok(())
    }

    /// Returns true if all users have finished and the random partitions have stopped.
    fn clients_have_ended(&self) -> bool {
        self.users.is_empty() && self.partitioner.is_none()
    }

    /// Returns the number of answered operations, which the report shows as commits.
    fn commits(&self) -> u64 {
        self.history.count()
    }

    /// Checks that the clients' history is linearizable. The error says why it is not.
    fn check_at_end(&self) -> Result<(), UnmetCondition> {
        check_history(&self.history, self.service).map_err(|unmet| UnmetCondition {
            is_extra: unmet.is_extra || !self.course_checks_history,
            ..unmet
        })
    }

    fn last_answer(&self) -> Time {
        self.answered.values().map(|(moment, _)| moment.at).max().unwrap_or_default()
    }

    fn longest_waiting(&self) -> Option<&Operation> {
        self.history.longest_waiting()
    }

    /// Checks the history of a user's own service, and explains its first wrong answer.
    fn first_wrong_answer(&self, config: &Config) -> Option<(String, (SavedPosition, u64))> {
        let (index, why) = first_wrong_answer(self.history.operations(), config)?;
        Some((why, *self.answered.get(&index)?))
    }

    /// Returns all operations that the clients have called.
    fn history(self) -> Vec<Operation> {
        self.history.into_operations()
    }
}

impl ServiceTester {
    /// Creates a world for this test of a lab, with this number of clients.
    /// Random numbers depend on `seed` and on `position`, the test's position among all tests.
    pub(super) fn new<'a>(
        test: &Test,
        (clients, lab): (u16, ServiceLab),
        position: u64,
        seed: u64,
        setup: impl Into<Setup<'a>>,
    ) -> Result<ServiceTester, String> {
        let ServiceLab { max_raft_state, service, .. } = lab;
        let config = Config {
            servers: test.servers,
            clients,
            workers: 0,
            max_raft_state,
            service,
            ..Config::default()
        };
        Harness::open(
            config,
            position,
            seed,
            setup.into(),
            ServiceRecords { service, ..ServiceRecords::default() },
        )
    }
}

/// Operations of clients.
impl ServiceTester {
    /// Returns the node of a client, by its number from 0.
    pub(super) fn client(&self, number: u32) -> NodeId {
        // The ids of the clients follow those of the servers.
        NodeId((self.servers() as u32 + number) as u16)
    }

    /// Returns the name of a client as users see it, for example C1.
    pub(super) fn name(&self, client: NodeId) -> String {
        self.config().roster().name(client)
    }

    /// Returns the node of a client, and connects the client to these servers only.
    pub(super) fn client_of(&mut self, number: u32, servers: &[usize]) -> TestResult<NodeId> {
        let client = self.client(number);
        self.connect_client(client, servers)?;
        Ok(client)
    }

    /// Connects a client to these servers and disconnects it from all others.
    pub(super) fn connect_client(&mut self, client: NodeId, servers: &[usize]) -> TestResult<()> {
        for server in 0..self.servers() {
            let state = if servers.contains(&server) { LinkState::Open } else { LinkState::Cut };
            for (from, to) in [(client, id(server)), (id(server), client)] {
                if self.world().link_state(from, to) != state {
                    self.act(Fault::Link { from, to, state })?;
                }
            }
        }
        Ok(())
    }

    /// Restarts a client, so that it is a new client to the service.
    pub(super) fn renew_client(&mut self, node: NodeId) -> TestResult<()> {
        self.act(Fault::Crash { node })?;
        self.act(Fault::Restart { node })?;
        self.settle()
    }

    /// Records that MIT's version of this test checks that the history is linearizable.
    pub(super) fn course_checks_history(&mut self) {
        self.lab.course_checks_history = true;
    }

    /// Returns true if all users have finished, and no client waits for an answer.
    pub(super) fn is_idle(&self) -> bool {
        self.lab.clients_have_ended() && self.lab.history.is_idle()
    }

    pub(super) fn begin(&mut self, client: NodeId, op: Op) -> TestResult<()> {
        self.act(Act::ask(client, op))
    }

    pub(super) fn last(&self, client: NodeId) -> Option<&Operation> {
        self.lab.history.last(client)
    }

    /// Returns the reply to a client's last operation, or `None` if it has not returned.
    pub(super) fn answer(&self, client: NodeId) -> Option<&Reply> {
        self.lab.history.last(client)?.returned.as_ref().map(|(reply, _)| reply)
    }

    /// Waits until a client's last operation has returned, but not longer than until `latest`. Returns true
    /// if it has returned.
    pub(super) fn returns_by(&mut self, client: NodeId, latest: Time) -> TestResult<bool> {
        self.wait_until(latest, |harness| harness.answer(client).is_some())
    }

    /// Runs an operation and returns its reply.
    pub(super) fn call(&mut self, client: NodeId, op: Op) -> TestResult<Reply> {
        let description = format!("{op:?}");
        self.begin(client, op)?;
        self.returns_by(client, Time::ZERO + TEST_TIMEOUT)?;
        match self.answer(client).cloned() {
            Some(reply) => Ok(reply),
            None if self.has_own_service() => self.fail_stalled(
                self.cause_of_timeout(),
                &format!("{} has no answer after 120 s", self.name(client)),
            ),
            None => self.fail(|| format!("{description} has not returned after 120 s")),
        }
    }

    /// Reads a key. Returns an empty text if the key does not exist, as in MIT's tests.
    pub(super) fn get(&mut self, client: NodeId, key: impl Into<Text>) -> TestResult<Text> {
        match self.call(client, Op::Get { key: key.into() })? {
            Reply::Value(value) => Ok(value.unwrap_or_default()),
            Reply::Versioned(value, _) => Ok(value),
            reply => self.fail_at(Cause::WrongAnswer, || format!("a read returned {reply:?}")),
        }
    }

    /// Reads a key and returns its version. A key that was never put is read without a version, and counts as
    /// version 0.
    pub(super) fn version(&mut self, client: NodeId, key: Text) -> TestResult<u64> {
        Ok(if let Reply::Versioned(_, version) = self.call(client, Op::Get { key })? { version } else { 0 })
    }

    /// Reads `key` through this client, and fails the test unless the value equals `expected`.
    pub(super) fn check(&mut self, client: NodeId, key: &str, expected: &str) -> TestResult<()> {
        let value = self.get(client, key)?;
        self.require(Cause::WrongAnswer, value.as_str() == expected, || {
            format!("key {key} reads {value:?}; it should be {expected:?}")
        })
    }

    /// Sets the value of a key. With versions the client tries again until it reads its value there.
    pub(super) fn put(&mut self, client: NodeId, key: &str, value: &str) -> TestResult<()> {
        // The service with sessions has no versions, so one plain put is enough.
        if self.lab.service == Service::Sessions {
            return self.write(client, Op::Put { key: key.into(), value: value.into() });
        }
        // A user's clerk may return at once without doing anything, and then no time passes.
        for _ in 0..MAX_PUT_TRIES {
            if self.is_mit_run() {
                if self.put_without_reading(client, key.into(), value.into())? {
                    return Ok(());
                }
                continue;
            }
            let version = self.version(client, key.into())?;
            let put = Op::PutAt { key: key.into(), value: value.into(), version };
            // A put that was not confirmed may have been done nevertheless, so read the key before trying
            // again.
            if self.call(client, put)? == Reply::Done || self.get(client, key)?.as_str() == value {
                return Ok(());
            }
        }
        self.fail_at(Cause::WrongAnswer, || {
            format!(
                "{} has put the key {key} {MAX_PUT_TRIES} times, and no put took effect",
                self.name(client)
            )
        })
    }

    /// Puts as MIT's tester does, which counts the versions itself. Returns true if the put is confirmed.
    fn put_without_reading(&mut self, client: NodeId, key: Text, value: Text) -> TestResult<bool> {
        let version = self.lab.versions.get(&key).copied().unwrap_or_default();
        let reply = self.call(client, Op::PutAt { key: key.clone(), value, version })?;
        self.lab.versions.insert(key, version + u64::from(reply != Reply::Value(None)));
        Ok(reply == Reply::Done)
    }

    /// Returns `Some(true)` if the client holds the lock, `Some(false)` if it is still taking or releasing
    /// it, and `None` if it neither has the lock nor wants it.
    pub(super) fn has_lock(&self, client: NodeId, key: &str) -> Option<bool> {
        let Some(View::Client(view)) = self.world().view(client) else { return None };
        view.locks.iter().find(|lock| lock.key.as_str() == key).map(|lock| lock.is_held())
    }

    pub(super) fn write(&mut self, client: NodeId, op: Op) -> TestResult<()> {
        match self.call(client, op)? {
            Reply::Done => Ok(()),
            reply => self.fail_at(Cause::WrongAnswer, || format!("a write returned {reply:?}")),
        }
    }

    /// Starts this number of users, which work in parallel with the test. A client that was used before
    /// restarts first, so that each user is a new client to the service.
    pub(super) fn begin_users(&mut self, users: u32, work: Work) -> TestResult<()> {
        self.clients_stop = false;
        self.lab.written = vec![WriteCounts::default(); users as usize];
        for me in 0..users {
            let node = self.client(me);
            if self.lab.history.last(node).is_some() {
                self.renew_client(node)?;
            }
            self.lab.users.push(User::new(me, node, work, self.now()));
        }
        Ok(())
    }

    /// Returns how many operations a test of speed makes, and how long they may take in all. MIT allows a
    /// third of a heartbeat interval for each of a thousand. A user's own service takes far more real time,
    /// so it makes fewer.
    pub(super) fn speed_limit(&self) -> (u32, Span) {
        let operations = if self.has_own_service() { 200 } else { 1_000 };
        (operations, Span(super::HEARTBEAT.0 * u64::from(operations) / 3))
    }

    /// Returns the number of users, including those that have finished.
    pub(super) fn users(&self) -> u64 {
        self.lab.written.len() as u64
    }

    /// Returns what each user has written, once all users have finished.
    pub(super) fn written(&self) -> Vec<WriteCounts> {
        self.lab.written.clone()
    }
}

/// Control and observation of the servers.
impl ServiceTester {
    pub(super) fn partition(&mut self, one: &[usize], other: &[usize]) -> TestResult<()> {
        let group = |servers: &[usize]| servers.iter().copied().map(id).collect();
        self.act(Fault::Partition { groups: vec![group(one), group(other)] })
    }

    /// Cuts one server off from all other servers, and returns those.
    pub(super) fn cut_off(&mut self, server: usize) -> TestResult<Vec<usize>> {
        let others: Vec<usize> = (0..self.servers()).filter(|&other| other != server).collect();
        self.partition(&[server], &others).map(|()| others)
    }

    /// Removes all partitions between the servers.
    pub(super) fn connect_all(&mut self) -> TestResult<()> {
        let all: Vec<usize> = (0..self.servers()).collect();
        self.partition(&all, &[])
    }

    /// Starts the partitioner. It partitions the servers at random about once a second, until the clients are
    /// told to stop.
    pub(super) fn begin_partitioner(&mut self) {
        self.lab.partitioner = Some(self.now());
    }

    /// Waits until the partitioner has stopped.
    pub(super) fn join_partitioner(&mut self) -> TestResult<()> {
        self.wait_until(Time::ZERO + TEST_TIMEOUT, |harness| harness.lab.partitioner.is_none()).map(drop)
    }

    /// Takes the turn of the partitioner.
    fn partition_at_random(&mut self) -> TestResult<()> {
        if self.clients_stop {
            self.lab.partitioner = None;
            return Ok(());
        }
        self.lab.partitioner = Some(self.now() + self.split_at_random()?);
        Ok(())
    }

    /// Makes a random partition, and returns how long it is to last. Each server goes to one of two groups,
    /// and all may go to the same.
    pub(super) fn split_at_random(&mut self) -> TestResult<Span> {
        let (mut one, mut other) = (Vec::new(), Vec::new());
        for server in 0..self.servers() {
            if self.with_probability(500) { one.push(server) } else { other.push(server) }
        }
        self.partition(&one, &other)?;
        Ok(Span::millis(1_000 + u64::from(self.random_below(200))))
    }

    pub(super) fn shut_down_all(&mut self) -> TestResult<()> {
        self.settle()?;
        // `end` crashes a server, and drops the messages on their way to it and its replies on their way to
        // others.
        (0..self.servers()).try_for_each(|server| self.stop_server(server))
    }

    /// Starts every server with the state that it has persisted.
    pub(super) fn start_all(&mut self) -> TestResult<()> {
        (0..self.servers()).try_for_each(|server| self.act(Fault::Restart { node: id(server) }))
    }

    /// Returns the size of the largest snapshot of a running server in bytes; zero if there is none.
    pub(super) fn largest_snapshot(&self) -> u64 {
        let views = (0..self.servers()).filter_map(|server| self.view(server));
        let snapshots = views.filter_map(|view| view.raft.snapshot.as_ref());
        snapshots.map(|snapshot| snapshot.data.len()).max().unwrap_or_default()
    }
}
