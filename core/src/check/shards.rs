//! The checker of the sharded key/value service.
//!
//! Each group has its own checker of Raft. A group's *front* is the state of its shards after the most
//! commands that any of its replicas has applied. No two fronts may serve the same shard.
//!
//! Gets and puts are checked only by what users were told, so it does not matter which group answered.
//! Versions put the writes of a key in order, so no search is needed: each version has one value, it comes
//! from a put that was not refused, and no operation finds an older version than one that some user knew when
//! the operation began.

use super::{Property, Server, Verdicts, raft};
use crate::base::fingerprint::fingerprint;
use crate::base::tree::Tree;
use crate::node::NodeId;
use crate::protocols::kv::store::{Op, Reply};
use crate::protocols::kv::text::Text;
use crate::protocols::raft::log::Index;
use crate::protocols::shards::configuration::{Configuration, Group};
use crate::protocols::shards::message::Command;
use crate::protocols::shards::store::{Shards, State};
use crate::protocols::shards::view::{ControllerView, ReplicaView, Task, UserView};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::{String, ToString as _};
use alloc::vec::Vec;

/// The checker for all nodes of one sharded service. Start it at the beginning of a run. It is cheap to clone
/// at any time.
#[derive(Clone, Debug)]
pub struct Checker {
    groups: Vec<Followed>,
    /// The configurations to which controllers have moved shards, by number, each with the first such
    /// controller.
    changes: Tree<u64, (Configuration, NodeId)>,
    /// The highest version of each key that some user knows.
    highest: Tree<Text, u64>,
    /// For each user with a pending operation, the highest known version of its key when the operation began.
    floors: Tree<NodeId, u64>,
    /// What users know of each version of each key: its value, and true if a put was confirmed as its writer.
    known: Tree<(Text, u64), (Text, bool)>,
    /// For a key, a version and a value: the number of puts that would write this, and have not been refused
    /// for certain.
    writers: Tree<(Text, u64, Text), u32>,
}

/// What the checker remembers of one group.
#[derive(Clone, Debug)]
struct Followed {
    raft: raft::Checker<Command>,
    front: Rc<Shards>,
    front_index: Index,
    /// The fingerprint of the shards at each index at which a replica was seen.
    states: Tree<Index, u64>,
}

impl Checker {
    /// Creates a checker for this number of groups, which has seen no step.
    pub fn new(groups: Group) -> Checker {
        let followed = |group| Followed {
            raft: raft::Checker::new(),
            front: Rc::new(Shards::first(group)),
            front_index: 0,
            states: Tree::new(),
        };
        Checker {
            groups: (1..=groups).map(followed).collect(),
            changes: Tree::new(),
            highest: Tree::new(),
            floors: Tree::new(),
            known: Tree::new(),
            writers: Tree::new(),
        }
    }

    /// Returns each group with its front, in order.
    pub(crate) fn fronts(&self) -> impl Iterator<Item = (Group, &Shards)> {
        (1..).zip(self.groups.iter().map(|group| &*group.front))
    }

    /// Checks a step of a replica: Raft's safety in its group, that it has the same shards as the others had
    /// at its index, and that no other group serves one of them. `name` gives the names of nodes.
    pub(crate) fn observe_replica(
        &mut self,
        node: NodeId,
        before: Option<&ReplicaView>,
        after: &ReplicaView,
        name: &dyn Fn(NodeId) -> String,
        verdicts: &mut Verdicts,
    ) {
        let Some(group) = self.groups.get_mut(usize::from(after.group) - 1) else { return };
        let mut of_raft = Verdicts::new();
        group.raft.observe(node, before.map(|view| &view.raft), Some(&after.raft), &mut of_raft);
        for violation in of_raft.violations() {
            // Raft's checker calls every node a server, such as `S7`.
            let rename = |why: String, &node: &NodeId| {
                why.replace(&(Server(node).to_string() + " "), &(name(node) + " "))
            };
            verdicts.broken(violation.property, &violation.nodes, || {
                violation.nodes.iter().fold(violation.why.clone(), rename)
            });
        }
        let index = after.raft.last_applied;
        if before.is_some_and(|before| before.raft.last_applied == index) {
            return;
        }
        let state = fingerprint(&after.shards);
        if group.states.get(&index).is_some_and(|&first| first != state) {
            verdicts.broken(Property::SameState, &[node], || {
                format!(
                    "{} holds other shards at index {index} than a replica of its group held there before.",
                    name(node)
                )
            });
        }
        group.states.insert(index, state);
        if index > group.front_index {
            (group.front, group.front_index) = (after.shards.clone(), index);
            self.check_served_once(node, after, verdicts);
        }
    }

    /// Checks that no other group serves a shard that this replica serves. The replica is at its group's
    /// front.
    fn check_served_once(&self, node: NodeId, replica: &ReplicaView, verdicts: &mut Verdicts) {
        for (other, front) in self.fronts().filter(|&(group, _)| group != replica.group) {
            if let Some(shard) = front
                .all(State::Served)
                .find(|&shard| replica.shards.0[usize::from(shard)].state == State::Served)
            {
                verdicts.broken(Property::OneGroupServes, &[node], || {
                    format!("groups {} and {other} both serve shard {shard}.", replica.group)
                });
            }
        }
    }

    /// Checks that a controller moves shards only to the one configuration that has this number.
    pub(crate) fn observe_controller(
        &mut self,
        node: NodeId,
        after: &ControllerView,
        verdicts: &mut Verdicts,
    ) {
        let Task::Move(change, ..) = after.task else { return };
        match self.changes.get(&change.to.number) {
            None => self.changes.insert(change.to.number, (change.to, node)),
            Some(&(first, other)) if first != change.to => {
                let nodes = if other == node { &[node][..] } else { &[node, other] };
                verdicts.broken(Property::OneChangeWins, nodes, || {
                    format!(
                        "shards are moved to two different configurations with the number {}.",
                        first.number
                    )
                });
            }
            Some(_) => {}
        }
    }

    /// Checks the answer that a user got in this step, if any, and records the operation that it began.
    pub(crate) fn observe_user(
        &mut self,
        node: NodeId,
        before: Option<&UserView>,
        after: &UserView,
        verdicts: &mut Verdicts,
    ) {
        let has_returned = before.is_some_and(|before| before.history.count() < after.history.count());
        if let Some(last) = after.history.last().filter(|_| has_returned) {
            let floor = self.floors.get(&node).copied().unwrap_or_default();
            if let Err((property, why)) = self.check_answer(&last.op, &last.reply, floor) {
                verdicts.broken(property, &[node], || why);
            }
        }
        let was_idle = has_returned || before.is_none_or(|before| before.pending.is_none());
        if let Some(pending) = after.pending.as_ref().filter(|_| was_idle) {
            self.floors.insert(node, self.highest.get(pending.op.key()).copied().unwrap_or_default());
            if let Op::PutAt { key, value, version } = &pending.op {
                let write = (key.clone(), version.saturating_add(1), value.clone());
                self.writers.insert(write.clone(), self.writers.get(&write).map_or(1, |count| count + 1));
            }
        }
    }

    /// Records an answer, and fails with the property that it breaks. `floor` is the key's highest known
    /// version when `op` began.
    fn check_answer(&mut self, op: &Op, reply: &Reply, floor: u64) -> Result<(), (Property, String)> {
        let key = op.key();
        let stale = |version| {
            let found = if version == 0 { "no value".into() } else { format!("version {version}") };
            (
                Property::FreshReads,
                format!(
                    "a get of “{key}” found {found}, but the key had version {floor} before that get began."
                ),
            )
        };
        match (op, reply) {
            (Op::Get { .. }, Reply::Versioned(_, version)) if *version < floor => Err(stale(*version)),
            (Op::Get { .. }, Reply::Versioned(value, version)) => self.learn(key, *version, value, false),
            (Op::Get { .. }, _) if floor > 0 => Err(stale(0)),
            (Op::PutAt { version, .. }, Reply::Done) if *version < floor => Err((
                Property::ExactlyOnce,
                format!(
                    "a put replaced version {version} of “{key}”, but the key had version {floor} before: a put was lost."
                ),
            )),
            (Op::PutAt { value, version, .. }, Reply::Done) => {
                self.learn(key, version.saturating_add(1), value, true)
            }
            (Op::PutAt { value, version, .. }, Reply::NotEqual | Reply::Value(None)) => {
                let write = (key.clone(), version.saturating_add(1), value.clone());
                self.writers.insert(
                    write.clone(),
                    self.writers.get(&write).map_or(0, |count| count.saturating_sub(1)),
                );
                let is_seen =
                    self.known.get(&(key.clone(), write.1)).is_some_and(|(known, _)| known == value);
                if is_seen { self.check_has_writer(&write) } else { Ok(()) }
            }
            _ => Ok(()),
        }
    }

    /// Records that a user has seen this value as this version of a key; `is_writer` if by its own put. Fails
    /// if users know otherwise.
    fn learn(
        &mut self,
        key: &Text,
        version: u64,
        value: &Text,
        is_writer: bool,
    ) -> Result<(), (Property, String)> {
        let (known, had_writer) =
            self.known.get(&(key.clone(), version)).cloned().unwrap_or((value.clone(), false));
        if known != *value || is_writer && had_writer {
            return Err((
                Property::ExactlyOnce,
                format!("two puts have written version {version} of “{key}”, so one of them was lost."),
            ));
        }
        self.known.insert((key.clone(), version), (known, is_writer || had_writer));
        self.highest.insert(key.clone(), version.max(self.highest.get(key).copied().unwrap_or_default()));
        self.check_has_writer(&(key.clone(), version, value.clone()))
    }

    /// Fails unless some put may have written this key, version and value, which a user has seen.
    fn check_has_writer(&self, write: &(Text, u64, Text)) -> Result<(), (Property, String)> {
        let (key, version, _) = write;
        match self.writers.get(write) {
            Some(1..) => Ok(()),
            Some(0) => Err((
                Property::ExactlyOnce,
                format!(
                    "a client was told that its put did nothing, but that put wrote version {version} of “{key}”."
                ),
            )),
            None => Err((
                Property::ExactlyOnce,
                format!("version {version} of “{key}” has a value that no put gave to that version."),
            )),
        }
    }
}
