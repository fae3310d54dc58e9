//! A user of the sharded service as a part of a cluster. A `Turn` is one step of it; its views `before` and
//! `after` are none if nothing changed.

use super::{SECTION, requester_config, requester_rules_off};
use crate::base::time::Span;
use crate::cluster::config::Config as Cluster;
use crate::cluster::nodes::client::{op, reply, short};
use crate::cluster::nodes::node_kind::{
    GenericView, NamedRequest, Naming, NodeKind, Setup, describe_routine,
};
use crate::cluster::nodes::phrases::{Names, Sentence, Topic};
use crate::cluster::nodes::turn::Turn;
use crate::node::{Input, NodeId};
use crate::protocols::kv::clerk::Request;
use crate::protocols::kv::history::Returned;
use crate::protocols::kv::{Op, Reply, Workload};
use crate::protocols::shards::configuration::shard_of;
use crate::protocols::shards::view::UserView;
use crate::protocols::shards::{Config, User};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

impl NodeKind for User {
    const NAMING: Naming = Naming::Letter('U');
    const COUNT_LINE: Option<(&'static str, &'static str)> =
        Some(("users 1", "how many clients a sharded service has"));
    type Checker = ();

    fn count(cluster: &Cluster) -> u16 {
        cluster.other("user")
    }

    fn config(id: NodeId, setup: &Setup<'_>) -> Rc<Config> {
        requester_config(id, setup)
    }

    fn rules_off(config: &Rc<Config>) -> Vec<&'static str> {
        requester_rules_off(config)
    }

    /// Returns the requests that begin and end a steady load. Gets and puts are actions of their own.
    fn asks() -> Vec<NamedRequest<Request>> {
        let workload = Workload { keys: 48, writes: 900, versions: true, ..Workload::default() };
        let load = Request::Load { every: Span::millis(20), workload };
        [
            NamedRequest { name: "load", title: "Begin a steady load", request: load },
            NamedRequest { name: "quiet", title: "End the load", request: Request::Quiet },
        ]
        .into()
    }

    /// Returns the user's state for the page. Its role is its pending operation.
    fn show(view: &Rc<UserView>, _: Names<'_>) -> Option<GenericView> {
        let idle = if view.has_load { "steady load" } else { "idle" };
        let role = view.pending.as_ref().map_or_else(|| idle.into(), |pending| op(&pending.op));
        let mut fields =
            Vec::from([("follows configuration".into(), format!("{}", view.configuration.number))]);
        fields.extend(view.history.last().map(|last| (op(&last.op), reply(&last.reply))));
        Some(GenericView { role, number: view.configuration.number, fields })
    }

    /// Describes the user's step: a request to it, an answer, or the group that it turns to.
    fn describe_turn(turn: &Turn<'_, User>, names: Names<'_>) -> Sentence {
        let name = names.of(turn.node);
        let text = match &turn.input {
            Input::Call { request: Request::Do(asked), .. } => {
                format!("{name} sends “{}”.", op(asked))
            }
            Input::Call { request: Request::Load { workload, .. }, .. } => {
                format!("{name} starts a steady load over {} keys.", workload.keys)
            }
            Input::Call { .. } => format!("{name}'s steady load ended."),
            _ if let Some(text) =
                turn.both().and_then(|(before, after)| describe_progress(&name, before, after)) =>
            {
                text
            }
            Input::Message { from, .. } => return describe_routine(turn, names, *from),
            _ => return Sentence::quiet(format!("{name}'s timer ran out.")),
        };
        Sentence::new(Topic::Client, SECTION, text)
    }
}

/// Describes that an operation of the user called `name` has returned, or was sent to a group; none for other
/// steps.
fn describe_progress(name: &str, before: &UserView, after: &UserView) -> Option<String> {
    if before.history.count() < after.history.count() {
        return after.history.last().map(|last| describe_returned(name, last));
    }
    let pending = after.pending.as_ref()?;
    let (shard, number) = (shard_of(pending.op.key()), after.configuration.number);
    let (group, asked) = (after.configuration.owner(shard), op(&pending.op));
    match &before.pending {
        _ if before.configuration != after.configuration => Some(format!(
            "{name} has read configuration {number}, in which group {group} has shard {shard}, and asks it to “{asked}”."
        )),
        None => Some(format!("{name} asks group {group} to “{asked}”, which is in shard {shard}.")),
        Some(earlier) => (earlier.attempts < pending.attempts)
            .then(|| format!("{name} still finds configuration {number}, so it asks group {group} again.")),
    }
}

/// Describes how an operation of the user called `name` has ended.
fn describe_returned(name: &str, last: &Returned) -> String {
    match (&last.op, &last.reply) {
        (Op::Get { key }, answer) => format!("{name} read {}: {}.", short(key.as_str()), reply(answer)),
        (put, Reply::Done) => format!("{name}'s “{}” is done.", op(put)),
        (put, Reply::Maybe) => format!(
            "{name}'s “{}” was rejected on retry, so it may or may not have taken effect (ErrMaybe).",
            op(put)
        ),
        (put, _) => format!("{name}'s “{}” did nothing: the key does not have that version.", op(put)),
    }
}
