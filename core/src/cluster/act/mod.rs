//! Acts: the things that a user can do to a cluster. Scripts store them, and the page sends them.
//!
//! An act names nodes by number and rules by name. It is first checked against the cluster, and then translated into actions of the simulated world.
//!
//! A `Member` is a node of any kind, and the *roster* gives each node's kind and name. A *tester* proposes commands to the servers in
//! place of clients, as MIT's tests do. `config.program` is set if the servers run a user's own Raft.

use super::config::{Config, is_default};
use super::member::{self, Kind, Member, MemberConfig, View};
pub use super::mit::MitNetwork;
use super::protocol;
use super::roster::{Roster, in_charge, server};
use super::rules::{AllRules, AnyRule};
use super::{shards, tester};
use crate::base::tagged::tagged;
use crate::base::time::Span;
use crate::node::NodeId;
use crate::protocols::kv::clerk::Request;
use crate::protocols::kv::server::Host;
use crate::protocols::kv::store::Service;
use crate::protocols::kv::{self, Mix, Op, Text};
use crate::protocols::mapreduce::{self, job::Job};
use crate::protocols::raft::{self, members::Members};
use crate::protocols::shards::controller;
use crate::sim::{Action, Fault, World};
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

/// The earlier name of [`MitNetwork`].
pub use MitNetwork as Course;

tagged! {
    /// One thing that a user does to a cluster.
    #[expect(missing_docs, reason = "each field is named in the sentence of its variant")]
    pub enum Act by "do" {
        /// A worker computes at this many per cent of the usual speed, from its next task on.
        Speed "speed" { node: NodeId, percent: u32 }
        /// A client reads a key.
        Get "get" { client: NodeId, key: Text }
        /// A client replaces a value.
        Put "put" { client: NodeId, key: Text, value: Text }
        /// A client appends to a value.
        Append "append" { client: NodeId, key: Text, value: Text }
        /// A client replaces a value if it is as expected; none expects that the key is not there.
        Cas "cas" {
            client: NodeId,
            key: Text,
            #[serde(skip_serializing_if = "Option::is_none")]
            expected: Option<Text>,
            value: Text,
        }
        /// A client removes a key.
        Delete "delete" { client: NodeId, key: Text }
        /// A client replaces a value if its key has this version; 0 if the key must not exist.
        PutAt "put-at" { client: NodeId, key: Text, value: Text, version: u64 }
        /// A client takes a lock as soon as it is free.
        Lock "lock" { client: NodeId, key: Text }
        /// A client gives a lock back.
        Unlock "unlock" { client: NodeId, key: Text }
        /// A client executes random operations over `keys` keys, with a pause of `every` between two. Of a thousand operations, `hot`
        /// use the first key, `writes` are writes, and `locks` take or release a lock instead. Of a thousand writes, `cas` are
        /// compare-and-sets and `deletes` are deletes.
        Load "load" {
            client: NodeId,
            every: Span,
            keys: u32,
            writes: u32,
            #[serde(default, skip_serializing_if = "is_default")]
            hot: u32,
            #[serde(default, skip_serializing_if = "is_default")]
            cas: u32,
            #[serde(default, skip_serializing_if = "is_default")]
            deletes: u32,
            #[serde(default, skip_serializing_if = "is_default")]
            locks: u32,
        }
        /// A client's load ends.
        Quiet "quiet" { client: NodeId }
        /// The tester hands a server a command to replicate, like `Start` in MIT's labs. Only for a cluster with a tester.
        Start "start" { node: NodeId, command: Text }
        /// The tester hands a server a snapshot of all commands up to an index, like `Snapshot` in MIT's labs.
        Snapshot "snapshot" { node: NodeId, index: u64 }
        /// A leader is asked to hand leadership to another server.
        Transfer "transfer" { node: NodeId, to: NodeId }
        /// A leader is asked to make these servers the members: by joint consensus, or one server at a time.
        Members "members" {
            node: NodeId,
            voters: Vec<NodeId>,
            #[serde(default, skip_serializing_if = "is_default")]
            single: bool,
        }
        /// A node gets a request that is specific to its kind. `what` is a name from [`Kind::asks`].
        Ask "ask" { node: NodeId, what: String }
        /// The client of a user's protocol asks a node for `what`. `value` is written as in JavaScript: `"red"`, `{key: 1}`.
        Request "request" { node: NodeId, what: String, value: String }
        /// All links take on a mode of the network of MIT's tests.
        Network "network" { mode: MitNetwork }
        /// A MapReduce job is submitted.
        Submit "submit" { job: Job }
        /// A rule is switched on or off, on every node.
        Rule "rule" { rule: String, on: bool }
        /// A controller of a sharded service is asked to give a group its share of the shards.
        Join "join" { node: NodeId, group: u8 }
        /// A controller of a sharded service is asked to give the shards of a group to the other groups.
        Leave "leave" { node: NodeId, group: u8 }
    }
    or
    /// A fault is injected or repaired.
    Fault(Fault)
}

impl Act {
    /// Returns the act that asks a client to execute this operation.
    pub fn ask(client: NodeId, op: Op) -> Act {
        match op {
            Op::Get { key } => Act::Get { client, key },
            Op::Put { key, value } => Act::Put { client, key, value },
            Op::Append { key, value } => Act::Append { client, key, value },
            Op::Cas { key, expected, value } => Act::Cas { client, key, expected, value },
            Op::Delete { key } => Act::Delete { client, key },
            Op::PutAt { key, value, version } => Act::PutAt { client, key, value, version },
        }
    }

    /// Translates this act into actions of the world. The error says why the act is not possible now.
    pub fn translate(&self, config: &Config, world: &World<Member>) -> Result<Vec<Action<Member>>, String> {
        let roster = config.roster();
        // Returns the action that gives `request` to the client `node`. Fails if that node is not a client.
        let call_client = |node: NodeId, request: Request| match roster.kind(node) {
            Some(Kind::Client) => Ok(vec![Action::Call(node, member::Request::Client(request))]),
            Some(Kind::User) => match request {
                Request::Lock { .. }
                | Request::Unlock { .. }
                | Request::Load { mix: Mix { locks: 1.., .. }, .. } => {
                    Err("the users of a sharded service have no locks: they can get, and put at a version"
                        .into())
                }
                request => Ok(vec![Action::Call(node, member::Request::User(request))]),
            },
            _ => Err(format!(
                "{} is not a client: this cluster has {} of them",
                roster.name(node),
                config.clients
            )),
        };
        // The result for an act that becomes a single action.
        let single_action = |action: Action<Member>| Ok(vec![action]);
        // Hands a request to the Raft of a server.
        let call_server = |node, request| single_action(Action::Call(node, member::Request::Server(request)));
        let checked = |op: Op| checked_request(op, config.service);
        // False only if the client surely neither holds nor wants the lock, so that it cannot give the lock back.
        let may_have_lock = |node, key: &Text| match world.view(node) {
            // The client may have a request for the lock in its queue.
            Some(View::Client(view)) => view.queued > 0 || view.locks.iter().any(|lock| lock.key == *key),
            // The request is refused later, with a better reason: the node is down or is not a client.
            _ => true,
        };
        match self.clone() {
            Act::Fault(Fault::Fire { node, timer } | Fault::Postpone { node, timer, .. })
                if timer == "election"
                    && matches!(world.view(node), Some(View::Server(view)) if matches!(view.raft.role, raft::Role::Leader { .. })) =>
            {
                Err(format!("{} has no timer `election` running, because it leads", roster.name(node)))
            }
            // The `Caller` is the client of a user's protocol. The claims are the properties that the protocol states about itself.
            Act::Fault(Fault::Crash { node } | Fault::Wipe { node }) if roster.kind(node) == Some(Kind::Caller) => {
                Err("the client cannot crash, because the claims need all that it has asked: cut it off instead".into())
            }
            Act::Fault(fault) => single_action(fault.into()),
            Act::Cas { .. } | Act::Delete { .. } | Act::Load { cas: 1.., .. } | Act::Load { deletes: 1.., .. } if config.seating.service => {
                Err("your Clerk has no method for a compare-and-set or a delete: use its other operations".into())
            }
            Act::Get { client: node, key } => call_client(node, checked(Op::Get { key })?),
            Act::Put { client: node, key, value } => call_client(node, checked(Op::Put { key, value })?),
            Act::Append { client: node, key, value } => call_client(node, checked(Op::Append { key, value })?),
            Act::Cas { client: node, key, expected, value } => {
                call_client(node, checked(Op::Cas { key, expected, value })?)
            }
            Act::Delete { client: node, key } => call_client(node, checked(Op::Delete { key })?),
            Act::PutAt { client: node, key, value, version } => {
                call_client(node, checked(Op::PutAt { key, value, version })?)
            }
            Act::Lock { client: node, key } => {
                // A lock is a key, and is taken with a put that names a version.
                checked(Op::PutAt { key: key.clone(), value: Text::default(), version: 0 })?;
                call_client(node, Request::Lock { key })
            }
            Act::Unlock { client: node, key } if !may_have_lock(node, &key) => {
                Err(format!("{} has no lock “{key}”", roster.name(node)))
            }
            Act::Unlock { client: node, key } => call_client(node, Request::Unlock { key }),
            Act::Load { client: node, every, keys, writes, hot, cas, deletes, locks } => {
                let highest_per_mille = [writes, hot, locks, cas.saturating_add(deletes)].into_iter().max();
                let versions = config.service == Service::Versions;
                if versions && cas.max(deletes) > 0 || !versions && locks > 0 {
                    return Err(match versions {
                        true => "a service with versions has no compare-and-sets and no deletes: leave out `cas` and `deletes`".into(),
                        false => "locks need a service with versions: leave out `locks`".into(),
                    });
                }
                if keys == 0 || keys > 10_000 || highest_per_mille > Some(1_000) || every > Span::secs(3_600) {
                    return Err(format!(
                        "a load over {keys} keys with {writes} writes per mille, {hot} on the first key, {cas} of the writes compare-and-sets and {deletes} deletes, every {every}, cannot be: use 1 to 10000 keys, 0 to 1000 per mille and at most an hour"
                    ));
                }
                call_client(
                    node,
                    Request::Load { every, mix: Mix { keys, hot, writes, cas, deletes, locks, versions } },
                )
            }
            Act::Quiet { client: node } => call_client(node, Request::Quiet),
            // With `Host::Service` the key/value service executes the commands, not a tester.
            Act::Start { .. } | Act::Snapshot { .. } if config.host == Host::Service => {
                Err("this cluster has no tester: its clients ask the servers".into())
            }
            Act::Start { node, command } => {
                check_value(&command)?;
                call_server(node, raft::Request::Propose(kv::Command::of_tester(command)))
            }
            // `tester::written` encodes the server's commands up to `index` as the snapshot's data.
            Act::Snapshot { node, index } => {
                let view = server(world, node).ok_or_else(|| format!("{} is no running server", roster.name(node)))?;
                let data = tester::written(&view.raft, index);
                let data = data.ok_or_else(|| format!("{} has no entry {index} to write down", roster.name(node)))?;
                call_server(node, raft::Request::Snapshot { index, data })
            }
            Act::Transfer { node, to } => match (roster.kind(node), roster.kind(to)) {
                (Some(Kind::Server), Some(Kind::Server)) => call_server(node, raft::Request::Transfer { to }),
                _ => Err("leadership is handed from a server to a server".into()),
            },
            Act::Members { node, voters, single } => {
                let is_server = |node: &NodeId| roster.kind(*node) == Some(Kind::Server);
                if config.program.is_some() {
                    return Err("a user's program has the members that it began with".into());
                }
                if voters.is_empty() || !voters.iter().chain([&node]).all(is_server) {
                    return Err("the members of a cluster are one or more of its servers, and a server is asked to change them".into());
                }
                call_server(node, raft::Request::Change { voters: Members::new(voters).voters, joint: !single })
            }
            Act::Request { node, what, value } => single_action(protocol::request(world, node, &what, &value)?),
            // In a user's protocol, a request by name is a request with the value `null`.
            Act::Ask { node, what } if config.protocol.is_some() => single_action(protocol::request(world, node, &what, "null")?),
            Act::Ask { node, what } => {
single_action(named_request(roster, node, &what)?)
            }
            Act::Speed { node, percent } => match world.config(node) {
                Some(worker @ MemberConfig::Worker(_)) if (1..=1_000).contains(&percent) => {
                    single_action(Action::Configure(node, worker.clone().at_speed(percent)))
                }
                Some(MemberConfig::Worker(_)) => Err(format!("a speed of {percent} %: use 1 to 1000")),
                _ => Err(format!("{} is no worker: only these compute", roster.name(node))),
            },
            // `None` selects all links. They are slower if the servers run a user's own Raft.
            Act::Network { mode } => single_action(Action::Quality(None, mode.quality(config.program.is_some()))),
            Act::Submit { job } => {
                let coordinator = in_charge(world, roster)
                    .ok_or("this cluster has no workers, so no job can run: open one with workers")?;
                job.check(&config.engine).map_err(|error| format!("{error}"))?;
                single_action(Action::Call(coordinator, member::Request::Coordinator(mapreduce::Request::Submit(job))))
            }
            Act::Join { node, group } => single_action(shards::change(config, node, group, controller::Request::Join)?),
            Act::Leave { node, group } => single_action(shards::change(config, node, group, controller::Request::Leave)?),
            Act::Rule { rule, on } => {
Ok(switch_rule(config, world, AnyRule::named(&rule)?, on))
            }
        }
    }
}

impl From<Fault> for Act {
    fn from(fault: Fault) -> Act {
        Act::Fault(fault)
    }
}

/// Returns the client's request for an operation. Fails if the service does not support the operation, or a text is too long.
fn checked_request(op: Op, service: Service) -> Result<Request, String> {
    match (service, &op) {
        (_, Op::Get { .. }) | (Service::Versions, Op::PutAt { .. }) => {}
        (Service::Versions, _) => {
            return Err("this service has versions: a client can only get, and put at a version".into());
        }
        (Service::Sessions, Op::PutAt { .. }) => {
            return Err("this service has no versions: choose the one with versions for a new run".into());
        }
        (Service::Sessions, _) => {}
    }
    check_key(op.key())?;
    let expected = if let Op::Cas { expected, .. } = &op { expected.as_ref() } else { None };
    for text in op.value().into_iter().chain(expected) {
        check_value(text)?;
    }
    Ok(Request::Do(op))
}

/// Returns the action that makes the request named `what` to a node. Fails if the node's kind has no request of that name.
fn named_request(roster: Roster, node: NodeId, what: &str) -> Result<Action<Member>, String> {
    let asks = roster.kind(node).map_or_else(Vec::new, Kind::asks);
    let known = asks.iter().map(|ask| ask.name).collect::<Vec<_>>().join(", ");
    let found = asks.into_iter().find(|ask| ask.name == what).map(|ask| Action::Call(node, ask.request));
    found.ok_or_else(|| match known.as_str() {
        "" => format!("{} cannot be asked for anything by name", roster.name(node)),
        known => format!("{} cannot be asked for this: it knows {known}", roster.name(node)),
    })
}

/// Returns the actions that switch a rule on or off: a new configuration for each node whose rules change. Workers keep their speed.
fn switch_rule(config: &Config, world: &World<Member>, rule: AnyRule, on: bool) -> Vec<Action<Member>> {
    let rules = AllRules::of(world).switched(rule, on);
    let configs = world.ids().zip(config.members(&rules)).map(|(node, member)| {
        // The speed is in per cent. `config.members` builds each node's configuration anew, without a changed speed.
        let speed = world.config(node).map_or(100, MemberConfig::speed);
        (node, member.at_speed(speed))
    });
    let changed = configs.filter(|(node, member)| world.config(*node) != Some(member));
    changed.map(|(node, member)| Action::Configure(node, member)).collect()
}

/// Fails if the key is empty or longer than the store allows.
fn check_key(key: &Text) -> Result<(), String> {
    match key.len() {
        0 => Err("a key must not be empty: give it at least one character".into()),
        len if len > kv::store::KEY_LIMIT => {
            Err(format!("the key is {len} bytes long: at most {} are kept", kv::store::KEY_LIMIT))
        }
        _ => Ok(()),
    }
}

/// Fails if the value is longer than the store allows.
fn check_value(value: &Text) -> Result<(), String> {
    if value.len() > kv::store::VALUE_LIMIT {
        return Err(format!(
            "the value is {} bytes long: at most {} are kept",
            value.len(),
            kv::store::VALUE_LIMIT
        ));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::Watch;
    use crate::sim::timeline::Timeline;
    use alloc::string::ToString;

    #[test]
    fn a_lock_that_a_busy_client_was_asked_for_can_be_given_back_and_no_other() {
        let config = Config { service: Service::Versions, ..Config::default() };
        let client = config.roster().clients().next().unwrap();
        let mut run = Timeline::<Watch>::open(config).unwrap();
        let unlock = || Act::Unlock { client, key: "l".into() };
        let refused = run.act(unlock()).unwrap_err();
        assert!(refused.to_string().contains("C1 has no lock “l”"), "{refused}");
        run.act(Act::Get { client, key: "x".into() }).unwrap();
        run.act(Act::Lock { client, key: "l".into() }).unwrap();
        run.act(unlock()).unwrap();
    }
}
