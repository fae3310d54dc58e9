//! A controller as a part of a cluster. A `Turn` is one step of it; its views `before` and `after` are none
//! if nothing changed.

use super::{SECTION, requester_config, requester_rules_off};
use crate::base::counted;
use crate::cluster::config::Config as Cluster;
use crate::cluster::nodes::node_kind::{
    GenericView, NamedRequest, Naming, NodeKind, Setup, describe_routine,
};
use crate::cluster::nodes::phrases::{Names, Sentence, Topic};
use crate::cluster::nodes::turn::Turn;
use crate::node::{Input, NodeId};
use crate::protocols::shards::controller::Request;
use crate::protocols::shards::view::{Change, ControllerView, Saving, Stage, Task};
use crate::protocols::shards::{Config, Controller, Note};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

impl NodeKind for Controller {
    const NAMING: Naming = Naming::Letter('K');
    const COUNT_LINE: Option<(&'static str, &'static str)> =
        Some(("controllers 1", "how many controllers move shards between the groups"));
    type Checker = ();

    fn count(cluster: &Cluster) -> u16 {
        cluster.other("controller")
    }

    fn config(id: NodeId, setup: &Setup<'_>) -> Rc<Config> {
        requester_config(id, setup)
    }

    fn rules_off(config: &Rc<Config>) -> Vec<&'static str> {
        requester_rules_off(config)
    }

    fn asks() -> Vec<NamedRequest<Request>> {
        [NamedRequest { name: "recover", title: "Finish a reconfiguration", request: Request::Recover }]
            .into()
    }

    /// Returns the controller's state for the page. Its role is its task in a few words, such as
    /// `installing shard 3`.
    fn show(view: &Rc<ControllerView>, _: Names<'_>) -> Option<GenericView> {
        let (role, change) = match view.task {
            Task::Idle => ("idle".into(), None),
            Task::Pause => ("pausing".into(), None),
            Task::ReadCurrent | Task::ReadNext(..) => ("reading".into(), None),
            Task::SaveFirst => ("saving current".into(), None),
            Task::Reread(change, _) => ("reading".into(), Some(change)),
            Task::Save(change, Saving::Next) => ("saving next".into(), Some(change)),
            Task::Save(change, Saving::Current) => ("saving current".into(), Some(change)),
            Task::Move(change, shard, Stage::Freeze) => (format!("freezing shard {shard}"), Some(change)),
            Task::Move(change, shard, Stage::Install) => (format!("installing shard {shard}"), Some(change)),
            Task::Move(change, shard, Stage::Delete) => (format!("deleting shard {shard}"), Some(change)),
        };
        let mut fields = Vec::from([("requests that wait".into(), format!("{}", view.queued_requests))]);
        fields.extend(change.map(|change| ("new configuration".into(), format!("{}", change.to.text()))));
        Some(GenericView { role, number: change.map_or(0, |change| change.to.number), fields })
    }

    /// Describes the controller's step: a request to it, or the task that it has turned to.
    fn describe_turn(turn: &Turn<'_, Controller>, names: Names<'_>) -> Sentence {
        let name = names.of(turn.node);
        let tasks = turn
            .both()
            .map(|(before, after)| (before.task, after.task))
            .filter(|(before, after)| before != after);
        let text = match (&turn.input, tasks) {
            (Input::Call { request: Request::Join(group), .. }, _) => {
                format!("{name} was asked to let group {group} join.")
            }
            (Input::Call { request: Request::Leave(group), .. }, _) => {
                format!("{name} was asked to let group {group} leave.")
            }
            (Input::Call { .. }, _) => format!("{name} was asked to finish any reconfiguration in progress."),
            (_, Some((before, after))) => match describe_task(turn, &name, before, after) {
                Some(text) => text,
                None => {
                    return Sentence::quiet(format!("{name} is looking for a reconfiguration in progress."));
                }
            },
            (Input::Message { from, .. }, None) => return describe_routine(turn, names, *from),
            (_, None) => {
                return Sentence::quiet(format!("{name} has no answer yet, and keeps asking."));
            }
        };
        Sentence::new(Topic::Client, SECTION, text)
    }
}

/// Describes that the controller called `name` went from the task `before` to the task `after`; none if it
/// only reads, or has nothing to do.
fn describe_task(turn: &Turn<'_, Controller>, name: &str, before: Task, after: Task) -> Option<String> {
    let moves = |change: Change| counted(change.from.moves_to(&change.to).count() as u64, "shard");
    Some(match (before, after) {
        (Task::Save(change, _), _) if turn.noted(Note::ChangeLost) => {
            format!(
                "{name}'s put of configuration {} found a newer version, so it reads the configurations again.",
                change.to.number
            )
        }
        (Task::Save(change, _), Task::Reread(..)) => {
            format!(
                "{name}'s put of configuration {} found a newer version, which it will overwrite.",
                change.to.number
            )
        }
        (Task::Save(change, Saving::Current), _) => {
            format!("{name} has made configuration {} the current one.", change.to.number)
        }
        (_, Task::Save(change, Saving::Next)) => {
            format!(
                "{name} saves configuration {} as the next one: {} must move.",
                change.to.number,
                moves(change)
            )
        }
        (_, Task::Save(change, Saving::Current)) => {
            format!(
                "{name} has moved {}, and saves configuration {} as the current one.",
                moves(change),
                change.to.number
            )
        }
        (Task::ReadNext(..), Task::Move(change, shard, _)) => {
            format!(
                "{name} resumes the change to configuration {}, beginning with shard {shard}.",
                change.to.number
            )
        }
        (_, Task::Move(change, shard, stage)) => {
            let (old, new) = (change.from.owner(shard), change.to.owner(shard));
            match stage {
                Stage::Freeze => format!("{name} asks group {old} to freeze shard {shard}."),
                Stage::Install => format!("{name} asks group {new} to install shard {shard}."),
                Stage::Delete => format!("{name} asks group {old} to delete shard {shard}."),
            }
        }
        (_, Task::Pause) => format!("{name} has learned of a later configuration, and will read again."),
        (_, Task::Idle) if turn.noted(Note::WishChangesNothing) => {
            format!(
                "{name} has nothing to change: the group has joined or left already, or it is the last one."
            )
        }
        _ => return None,
    })
}
