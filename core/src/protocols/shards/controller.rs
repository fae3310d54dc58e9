//! A controller: it lets groups join and leave, by moving shards from one configuration to the next.
//!
//! It always begins by reading the current and the next configuration. If a change is open, it finishes that
//! change, even if another controller began it.
//! Only then does it turn to its own *wishes*, the joins and leaves that it was asked for. So it need not
//! know whether its own put of the next configuration was the one that won.

use super::configuration::{CURRENT, Configuration, Group, NEXT, Shard};
use super::message::{ClientMessage, Order, Outcome};
use super::requester::{Config, Owner, Requester, RequesterEvent, Timer, stored};
use super::store::Keys;
use super::view::{Change, ControllerView, Saving, Stage, Task};
use super::{Note, Rule};
use crate::base::time::Time;
use crate::node::{Files, Input, Node, Outbox};
use crate::protocols::kv::clerk::{File, Incarnation};
use crate::protocols::kv::{Op, Reply};
use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::rc::Rc;
use serde::{Deserialize, Serialize};

/// A controller. A crash loses its wishes, but not a change that it has saved as the next configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Controller {
    requester: Box<Requester>,
    task: Task,
    queued_requests: VecDeque<Request>,
    /// The keys of the shard that it moves.
    carried: Keys,
}

/// A request to a controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Request {
    /// Give this group its share of the shards.
    Join(Group),
    /// Give the shards of this group to the others.
    Leave(Group),
    /// Finish a change that is open, as at every start (`InitController`).
    Recover,
}

impl Owner for Controller {}

impl Node for Controller {
    type Config = Rc<Config>;
    type Message = ClientMessage;
    type Timer = Timer;
    type Request = Request;
    type Output = ();
    type File = File;
    type Content = Incarnation;
    type View = Rc<ControllerView>;
    type Note = Note;

    fn boot(config: &Rc<Config>, durable: &Files<Controller>) -> Controller {
        let requester = Box::new(Requester::boot(config, durable));
        Controller { requester, task: Task::Idle, queued_requests: VecDeque::new(), carried: Keys::default() }
    }

    fn handle(&mut self, at: Time, input: Input<Controller>, out: &mut impl Outbox<Controller>) {
        match input {
            Input::Start => {
                self.requester.handle(at, input, out);
                self.read_current(at, out);
            }
            Input::Call { request, .. } => {
                self.queued_requests.push_back(request);
                if self.task == Task::Idle {
                    self.read_current(at, out);
                }
            }
            Input::Timer(Timer::Pause) => self.read_current(at, out),
            input => match self.requester.handle(at, input, out) {
                Some(RequesterEvent::Store(reply)) => self.handle_store_reply(at, &reply, out),
                Some(RequesterEvent::Group { outcome, .. }) => self.handle_outcome(at, outcome, out),
                None => {}
            },
        }
    }

    fn view(&self) -> Rc<ControllerView> {
        Rc::new(ControllerView { task: self.task, queued_requests: self.queued_requests.len() as u32 })
    }
}

impl Controller {
    /// Begins anew, by reading the current configuration.
    fn read_current(&mut self, at: Time, out: &mut impl Outbox<Controller>) {
        self.ask_store(at, Task::ReadCurrent, Op::Get { key: CURRENT.into() }, out);
    }

    /// Goes on with the task that has waited for this reply of the store of configurations.
    fn handle_store_reply(&mut self, at: Time, reply: &Reply, out: &mut impl Outbox<Controller>) {
        let (found, version) = stored(reply);
        match (self.task, found) {
            (Task::ReadCurrent, Some(current)) => {
                self.ask_store(at, Task::ReadNext(current, version), Op::Get { key: NEXT.into() }, out);
            }
            (Task::ReadCurrent, None) => {
                let op = Op::PutAt { key: CURRENT.into(), value: Configuration::FIRST.text(), version };
                self.ask_store(at, Task::SaveFirst, op, out);
            }
            (Task::SaveFirst, _) => self.read_current(at, out),
            (Task::ReadNext(from, version), Some(to)) if to.number == from.number + 1 => {
                self.move_shards(at, Change { from, version, to }, 0, out);
            }
            // Other controllers have made a whole change between the two reads.
            (Task::ReadNext(from, _), Some(to)) if to.number > from.number => self.pause(out),
            (Task::ReadNext(from, current_version), _) => match self.next_configuration(&from, out) {
                Some(to) => {
                    self.begin_change(at, Change { from, version: current_version, to }, version, out)
                }
                None => self.task = Task::Idle,
            },
            (Task::Save(change, saving), _) => {
                self.handle_saved(at, change, saving, *reply == Reply::Done, out)
            }
            (Task::Reread(change, saving), _) => self.save(at, change, saving, version, out),
            (Task::Idle | Task::Pause | Task::Move(..), _) => out.note(Note::NotAwaited),
        }
    }

    /// Returns the configuration that the first request makes of `current`, after dropping the requests that
    /// change nothing.
    fn next_configuration(
        &mut self,
        current: &Configuration,
        out: &mut impl Outbox<Controller>,
    ) -> Option<Configuration> {
        loop {
            let request_change = *self.queued_requests.front()?;
            let next = match request_change {
                Request::Join(group) => current.with(group),
                Request::Leave(group) => current.without(group),
                Request::Recover => None,
            };
            if next.is_some() {
                return next;
            }
            if request_change != Request::Recover {
                out.note(Note::WishChangesNothing);
            }
            self.queued_requests.pop_front();
        }
    }

    /// Begins the change for the first wish. `next_version` is the version of the next configuration's key.
    fn begin_change(
        &mut self,
        at: Time,
        change: Change,
        next_version: u64,
        out: &mut impl Outbox<Controller>,
    ) {
        if self.obeys(Rule::NextSavedFirst) {
            self.save(at, change, Saving::Next, next_version, out);
        } else {
            self.handle_saved(at, change, Saving::Next, true, out);
        }
    }

    /// Puts the new configuration of a change in place of this version of a key.
    fn save(
        &mut self,
        at: Time,
        change: Change,
        saving: Saving,
        version: u64,
        out: &mut impl Outbox<Controller>,
    ) {
        let op = Op::PutAt { key: key_of(saving).into(), value: change.to.text(), version };
        self.ask_store(at, Task::Save(change, saving), op, out);
    }

    /// Goes on after the put of a new configuration. `is_saved` is false if the put was refused, or may have
    /// been.
    fn handle_saved(
        &mut self,
        at: Time,
        change: Change,
        saving: Saving,
        is_saved: bool,
        out: &mut impl Outbox<Controller>,
    ) {
        match (saving, is_saved) {
            (Saving::Next, true) => {
                self.queued_requests.pop_front();
                self.move_shards(at, change, 0, out);
            }
            (Saving::Current, true) if self.queued_requests.is_empty() => self.task = Task::Idle,
            (Saving::Current, true) => self.read_current(at, out),
            (_, false) if self.obeys(Rule::ConfigurationPutAtVersion) => {
                out.note(Note::ChangeLost);
                self.read_current(at, out);
            }
            (_, false) => {
                self.ask_store(at, Task::Reread(change, saving), Op::Get { key: key_of(saving).into() }, out)
            }
        }
    }

    /// Begins to move the change's first shard from `first` on. If none is left, makes the new configuration
    /// the current one.
    fn move_shards(&mut self, at: Time, change: Change, first: Shard, out: &mut impl Outbox<Controller>) {
        let shard = change.from.moves_to(&change.to).find(|&shard| shard >= first);
        match shard {
            Some(shard) => self.order(change, shard, Stage::Freeze, out),
            None => self.save(at, change, Saving::Current, change.version, out),
        }
    }

    /// Sends the order for one stage of a shard's move to the old or the new group.
    fn order(&mut self, change: Change, shard: Shard, stage: Stage, out: &mut impl Outbox<Controller>) {
        let (old, new, number) = (change.from.owner(shard), change.to.owner(shard), change.to.number);
        let (group, order) = match stage {
            Stage::Freeze => (old, Order::Freeze { shard, number }),
            Stage::Install => (new, Order::Install { shard, number, keys: self.carried.clone() }),
            Stage::Delete => (old, Order::Delete { shard, number }),
        };
        self.task = Task::Move(change, shard, stage);
        self.requester.ask_group(group, order, out);
    }

    /// Goes on with a move after a group's answer. Without an answer it repeats the order, for as long as it
    /// takes.
    fn handle_outcome(&mut self, at: Time, outcome: Option<Outcome>, out: &mut impl Outbox<Controller>) {
        let Task::Move(change, shard, stage) = self.task else { return };
        let (second, third) = match self.obeys(Rule::InstallBeforeDelete) {
            true => (Stage::Install, Stage::Delete),
            false => (Stage::Delete, Stage::Install),
        };
        match outcome {
            None => self.order(change, shard, stage, out),
            Some(Outcome::Outdated) => self.pause(out),
            Some(Outcome::Frozen(keys)) => {
                self.carried = keys;
                self.order(change, shard, second, out);
            }
            Some(_) if stage == second => self.order(change, shard, third, out),
            Some(_) => self.move_shards(at, change, shard + 1, out),
        }
    }

    /// Gives up what it was doing, and reads the configurations again after a pause.
    fn pause(&mut self, out: &mut impl Outbox<Controller>) {
        let pause = self.requester.config.clerk.pause;
        self.task = Task::Pause;
        out.set_timer(Timer::Pause, (pause, pause));
    }

    /// Begins a task that waits for this operation on the store of configurations.
    fn ask_store(&mut self, at: Time, task: Task, op: Op, out: &mut impl Outbox<Controller>) {
        self.task = task;
        self.requester.ask_store(at, op, out);
    }

    fn obeys(&self, rule: Rule) -> bool {
        self.requester.config.rules.obeys(rule)
    }
}

fn key_of(saving: Saving) -> &'static str {
    match saving {
        Saving::Next => NEXT,
        Saving::Current => CURRENT,
    }
}
