//! The visible state of replicas, controllers and users, for the page and the checkers.

use super::configuration::{Configuration, Group, Shard};
use super::message::Command;
use super::store::Shards;
use crate::base::time::Time;
use crate::protocols::kv::Op;
use crate::protocols::kv::history::History;
use crate::protocols::raft;
use alloc::rc::Rc;
use serde::Serialize;

/// The state of a replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ReplicaView {
    /// Its group.
    pub group: Group,
    /// The state of its Raft.
    pub raft: raft::View<Command>,
    /// Its shards, after the commands that its Raft has applied.
    pub shards: Rc<Shards>,
}

/// The state of a controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct ControllerView {
    /// What it waits for.
    pub task: Task,
    /// The number of joins and leaves that it was asked for and has not begun.
    pub queued_requests: u32,
}

/// What a controller waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Task {
    /// It has nothing to do.
    Idle,
    /// It has learned that its configuration is out of date, and waits a little before it reads again.
    Pause,
    /// It reads the current configuration.
    ReadCurrent,
    /// It saves the first configuration, because the store has none.
    SaveFirst,
    /// It reads the next configuration. It has read the current one, and the version of its key.
    ReadNext(Configuration, u64),
    /// It saves the new configuration of a change.
    Save(Change, Saving),
    /// It reads the version of a key again, to overwrite it. It does so only without the rule
    /// `configuration-put-at-version`.
    Reread(Change, Saving),
    /// It moves a shard.
    Move(Change, Shard, Stage),
}

/// A change from one configuration to the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Change {
    /// The current configuration.
    pub from: Configuration,
    /// The version of the current configuration's key.
    pub version: u64,
    /// The new configuration.
    pub to: Configuration,
}

/// The key under which a controller saves a new configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Saving {
    /// As the next one, before any shard moves.
    Next,
    /// As the current one, after all shards have moved.
    Current,
}

/// The three stages in which a shard moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Stage {
    /// The old group stops serving it.
    Freeze,
    /// The new group takes it.
    Install,
    /// The old group drops it.
    Delete,
}

/// The state of a user.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct UserView {
    /// The configuration that it follows.
    pub configuration: Configuration,
    /// The operation that has not returned yet, if any.
    pub pending: Option<Pending>,
    /// The operations that have returned since its last start.
    pub history: History,
    /// True if it generates random operations.
    pub has_load: bool,
}

/// An operation that has not returned yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Pending {
    /// The operation.
    pub op: Op,
    /// When it began, on the user's clock.
    pub since: Time,
    /// How often the user has turned to a group with it.
    pub attempts: u32,
    /// True if a request for it may have been executed without an answer.
    pub is_unsure: bool,
}
