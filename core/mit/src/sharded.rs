//! The tester of lab 5: it changes the groups of a sharded service through its controllers, and checks what
//! its users read.
//!
//! All groups and controllers exist from the beginning. MIT's tester makes a new controller where this one
//! restarts one, and a new group where this one takes a group that has left. The first user writes and reads
//! the test's keys; the others work in parallel with the test.

use super::TEST_TIMEOUT;
use super::cause::UnmetCondition;
use super::harness::{Harness, Lab, TestResult};
use super::history::{History, Operation, check_history};
use alloc::format;
use alloc::vec::Vec;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::nodes::{Output, View};
use splitbrain::cluster::shards::Sharding;
use splitbrain::cluster::{Act, AnyNode, Config, Kind};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{Op, Reply, Service, Text};
use splitbrain::protocols::shards::configuration::{GROUP_SIZE, SHARDS, shard_of};
use splitbrain::protocols::shards::view::Task;
use splitbrain::protocols::shards::{Configuration, Controller, Group, Replica};
use splitbrain::sim::{Fault, Status, World, WorldEvent};

/// The number of keys that the tests write.
const KEYS: usize = 5 * SHARDS as usize;

#[derive(Clone, Copy)]
pub(super) struct Size {
    pub(super) groups: Group,
    pub(super) controllers: u16,
    /// The first user writes and reads the test's keys. The others work in parallel with the test.
    pub(super) users: u16,
    /// The size of a replica's Raft state, in bytes, near which it takes a snapshot; none if it never takes
    /// one.
    pub(super) max_raft_state: Option<u64>,
}

impl Size {
    pub(super) fn config(self) -> Config {
        let Size { groups, controllers, users, max_raft_state } = self;
        Config { max_raft_state, ..Config::sharded(groups, controllers, users) }
    }
}

/// A running test of lab 5.
pub(super) type ShardTester = Harness<Lab5>;

/// What the tester of lab 5 remembers.
#[derive(Default)]
pub(super) struct Lab5 {
    history: History,
    /// The keys that the test has written, each once, with their values.
    pub(super) written: Vec<(Text, Text)>,
}

impl Lab for Lab5 {
    const REPORTS_BYTES: bool = false;

    fn observe(&mut self, world: &World<AnyNode>) -> Result<(), UnmetCondition> {
        for event in &world.last_step().events {
            if let WorldEvent::Handed { node, output: Output::User(output) } = event {
                self.history.record_output(*node, output, world.now())?;
            }
        }
        Ok(())
    }

    /// Returns none: users that work in parallel generate their operations themselves.
    fn next_client(&self) -> Option<Time> {
        None
    }

    fn ask_client(_: &mut ShardTester) -> TestResult<()> {
        Ok(())
    }

    fn commits(&self) -> u64 {
        self.history.count()
    }

    fn check_at_end(&self) -> Result<(), UnmetCondition> {
        check_history(&self.history, Service::Versions)
    }

    fn history(self) -> Vec<Operation> {
        self.history.into_operations()
    }
}

/// The cluster and its configurations.
impl ShardTester {
    pub(super) fn nodes(&self, kind: Kind) -> Vec<NodeId> {
        self.monitor().roster().all(kind).collect()
    }

    fn replicas(&self, group: Group) -> Vec<NodeId> {
        let size = usize::from(GROUP_SIZE);
        self.nodes(Kind::Replica).into_iter().skip(size * usize::from(group - 1)).take(size).collect()
    }

    pub(super) fn current_configuration(&self) -> Configuration {
        self.monitor().sharding().map_or(Configuration::FIRST, Sharding::current)
    }

    /// Returns true if the current configuration gives a shard to this group.
    pub(super) fn is_member(&self, group: Group) -> bool {
        self.current_configuration().owners.contains(&group)
    }

    pub(super) fn shut_down(&mut self, group: Group) -> TestResult<()> {
        self.replicas(group).into_iter().try_for_each(|node| self.act(Fault::Crash { node }))
    }

    pub(super) fn start_group(&mut self, group: Group) -> TestResult<()> {
        self.replicas(group).into_iter().try_for_each(|node| self.act(Fault::Restart { node }))
    }

    /// Returns the size in bytes of the largest snapshot in a group.
    pub(super) fn snapshot_size(&self, group: Group) -> u64 {
        let size = |node| Some(self.world().view(node)?.of::<Replica>()?.raft.snapshot.as_ref()?.data.len());
        self.replicas(group).into_iter().filter_map(size).max().unwrap_or_default()
    }

    /// Lets time pass until a condition is true. Fails with `what` did not happen, if that takes longer than
    /// `timeout`.
    pub(super) fn within(
        &mut self,
        timeout: Span,
        what: &str,
        condition: impl Fn(&Self) -> bool,
    ) -> TestResult<()> {
        let happened = self.wait_until(self.now() + timeout, condition)?;
        self.expect(happened, || format!("{what} within {timeout}"))
    }
}

/// The controllers.
impl ShardTester {
    /// Returns a controller, counted from 0.
    pub(super) fn controller(&self, position: usize) -> NodeId {
        self.nodes(Kind::Controller)[position]
    }

    /// Returns true if a controller is running and has nothing left to do.
    pub(super) fn is_idle(&self, controller: NodeId) -> bool {
        self.world()
            .view(controller)
            .and_then(View::of::<Controller>)
            .is_some_and(|view| view.task == Task::Idle)
    }

    /// Waits until a controller has nothing left to do.
    pub(super) fn wait_until_finished(&mut self, controller: NodeId, timeout: Span) -> TestResult<()> {
        self.settle()?;
        self.within(timeout, "a controller did not finish", |t| t.is_idle(controller))
    }

    /// Asks a controller to let a group leave if it is a member, or else join. Does not wait.
    pub(super) fn toggle(&mut self, node: NodeId, group: Group) -> TestResult<()> {
        self.act(if self.is_member(group) { Act::Leave { node, group } } else { Act::Join { node, group } })
    }

    /// Lets each of these groups join, or leave if it is a member, one after the other. Checks the
    /// configuration after each change.
    pub(super) fn toggle_groups(
        &mut self,
        controller: NodeId,
        groups: impl IntoIterator<Item = Group>,
    ) -> TestResult<()> {
        groups.into_iter().try_for_each(|group| {
            let (number, was_member) = (self.current_configuration().number, self.is_member(group));
            self.toggle(controller, group)?;
            self.wait_until_finished(controller, TEST_TIMEOUT)?;
            let is_changed =
                self.current_configuration().number == number + 1 && self.is_member(group) != was_member;
            self.expect(is_changed, || {
                format!("group {group} has not joined or left in configuration {}", number + 1)
            })
        })
    }

    /// Replaces a controller by a new one, which begins by finishing a change that is open. Does not wait.
    pub(super) fn restart_controller(&mut self, node: NodeId) -> TestResult<()> {
        if self.world().status(node) == Status::Up {
            self.act(Fault::Crash { node })?;
        }
        self.act(Fault::Restart { node })
    }
}

/// The users.
impl ShardTester {
    /// Returns the reply to a user's last operation; none while it waits.
    fn reply(&self, user: NodeId) -> Option<&Reply> {
        self.lab.history.last(user)?.returned.as_ref().map(|(reply, _)| reply)
    }

    /// Lets the first user execute an operation, and returns the reply.
    fn execute(&mut self, op: Op) -> TestResult<Option<Reply>> {
        let user = self.nodes(Kind::User)[0];
        self.settle()?;
        self.act(Act::ask(user, op))?;
        self.within(TEST_TIMEOUT, "an operation did not return", |t| t.reply(user).is_some())?;
        Ok(self.reply(user).cloned())
    }

    /// Writes the test's keys, which lie in all shards, each with a value of `length` bytes.
    pub(super) fn put_keys_in_all_shards(&mut self, length: usize) -> TestResult<()> {
        (0..KEYS).try_for_each(|number| {
            let (key, value) =
                (Text::from(format!("key{number}")), Text::from(format!("{number:v<length$}")));
            let reply = self.execute(Op::PutAt { key: key.clone(), value: value.clone(), version: 0 })?;
            self.lab.written.push((key, value));
            self.expect(matches!(reply, Some(Reply::Done | Reply::Maybe)), || {
                "the first put of a key was refused".into()
            })
        })
    }

    /// Reads the written keys of the shards that `is_wanted` selects, and checks their values and versions.
    /// Returns their number.
    pub(super) fn check_shards(&mut self, is_wanted: impl Fn(u8) -> bool) -> TestResult<u32> {
        let mut count = 0;
        for (key, value) in self.lab.written.clone().into_iter().filter(|(key, _)| is_wanted(shard_of(key))) {
            let reply = self.execute(Op::Get { key: key.clone() })?;
            self.expect(reply == Some(Reply::Versioned(value, 1)), || {
                format!("a get of {key} did not find what was put")
            })?;
            count += 1;
        }
        Ok(count)
    }

    /// Reads all written keys, and checks their values and versions.
    pub(super) fn check_keys(&mut self) -> TestResult<()> {
        self.check_shards(|_| true).map(drop)
    }

    /// Checks that a key of this group cannot be read for two seconds while the group is down, and can be
    /// read after its restart.
    pub(super) fn check_only_served_by(&mut self, group: Group) -> TestResult<()> {
        let (client, current) = (self.nodes(Kind::User)[1], self.current_configuration());
        let found = self.lab.written.iter().find(|(key, _)| current.owner(shard_of(key)) == group);
        let Some((key, value)) = found.cloned() else {
            return self.fail(|| format!("group {group} has no keys"));
        };
        self.shut_down(group)?;
        self.act(Act::Get { client, key })?;
        self.sleep(Span::secs(2))?;
        self.expect(self.reply(client).is_none(), || {
            format!("a key of group {group} was read while that group was down")
        })?;
        self.start_group(group)?;
        let wanted = Reply::Versioned(value, 1);
        self.within(TEST_TIMEOUT, "a restarted group did not return its key", |t| {
            t.reply(client) == Some(&wanted)
        })
    }

    /// Lets all users but the first get and put `keys` other keys while `meanwhile` runs, and for at least
    /// `span`.
    pub(super) fn under_load(
        &mut self,
        keys: u32,
        span: Span,
        meanwhile: impl FnOnce(&mut Self) -> TestResult<()>,
    ) -> TestResult<()> {
        let (users, end) = (self.nodes(Kind::User).split_off(1), self.now() + span);
        let every = Span::millis(20 * users.len() as u64);
        for &client in &users {
            self.act(Act::Load {
                client,
                every,
                keys,
                writes: 1_000,
                hot: 0,
                cas: 0,
                deletes: 0,
                locks: 0,
                readable: false,
            })?;
        }
        meanwhile(self)?;
        self.wait_until(end, |_| false)?;
        users.iter().try_for_each(|&client| self.act(Act::Quiet { client }))?;
        self.within(Span::secs(20), "the users were not answered", |t| {
            users.iter().all(|&user| t.reply(user).is_some())
        })
    }
}
