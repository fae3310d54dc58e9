//! The sharded key/value service in a cluster: its valid settings, its actions, its checker, and an overview
//! for the page.
//!
//! The cluster's servers store the configurations.

use super::config::Config;
use super::monitor::views;
use super::nodes::{self, AnyNode, Kind, View};
use super::roster::Roster;
use crate::check::Verdicts;
use crate::check::shards::Checker;
use crate::node::NodeId;
use crate::protocols::kv::server::Host;
use crate::protocols::kv::{self, Service, Store};
use crate::protocols::raft::{Index, Role};
use crate::protocols::shards::configuration::{CURRENT, GROUP_SIZE, NEXT};
use crate::protocols::shards::controller::Request;
use crate::protocols::shards::store::Shards;
use crate::protocols::shards::{Configuration, Controller, Group, Replica, User};
use crate::sim::{Action, Change, World};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

impl Config {
    /// Returns a sharded cluster with these numbers of groups, controllers and users. One server keeps its
    /// configurations.
    pub fn sharded(groups: Group, controllers: u16, users: u16) -> Config {
        let others =
            [("replica", u16::from(groups) * GROUP_SIZE), ("controller", controllers), ("user", users)];
        let others = others.into_iter().map(|(kind, count)| (kind.into(), count)).collect();
        Config { servers: 1, clients: 0, workers: 0, service: Service::Versions, others, ..Config::default() }
    }

    /// Returns the number of groups of replicas; 0 unless the cluster is sharded.
    pub fn groups(&self) -> Group {
        (self.other("replica") / GROUP_SIZE) as Group
    }

    /// Checks that the nodes of a sharded service, if there are any, fit together and with the other
    /// settings.
    pub(super) fn check_shards(&self) -> Result<(), String> {
        let [replicas, controllers, users] = ["replica", "controller", "user"].map(|kind| self.other(kind));
        let has_other_work = self.clients > 0 || self.workers > 0 || self.other("participant") > 0;
        Err(String::from(if [replicas, controllers, users] == [0; 3] {
            return Ok(());
        } else if replicas == 0 || replicas % GROUP_SIZE != 0 || controllers == 0 {
            "a sharded cluster needs a controller and groups of three replicas: use 3, 6 and so on up to 30 replicas"
        } else if self.servers == 0 || self.service != Service::Versions || self.host != Host::Service {
            "a sharded cluster keeps its configurations on its servers: use 1 or more, and the service with versions"
        } else if has_other_work {
            "a sharded cluster has users and no other work: use 0 clients, workers and participants"
        } else if self.program.is_some() {
            "a sharded cluster runs only our Raft, not a user's program"
        } else {
            return Ok(());
        }))
    }
}

/// Returns the action that asks the controller `node` to let `group` join or leave. `request` makes the
/// request from the group.
pub(super) fn change(
    config: &Config,
    node: NodeId,
    group: Group,
    request: fn(Group) -> Request,
) -> Result<Action<AnyNode>, String> {
    let (roster, groups) = (config.roster(), config.groups());
    if roster.kind(node) != Some(Kind::Controller) {
        return Err(format!(
            "{} is not a controller: only controllers let groups join and leave",
            roster.name(node)
        ));
    }
    if !(1..=groups).contains(&group) {
        return Err(format!("there is no group {group}: use 1 to {groups}"));
    }
    Ok(Action::Call(node, nodes::Request::Controller(request(group))))
}

/// The observer of a sharded cluster. It runs the checker, and remembers enough for an overview even while
/// nodes are down.
#[derive(Clone, Debug)]
pub struct Sharding {
    roster: Roster,
    checker: Checker,
    /// The store of configurations after the most commands that any server has applied, and the number of
    /// these commands.
    store: (Store, Index),
}

/// One group at one moment.
#[derive(Clone, Debug)]
pub struct Overview<'a> {
    /// Its number.
    pub group: Group,
    /// Its replicas.
    pub replicas: Vec<NodeId>,
    /// The replica that is not down and leads the highest term, if any.
    pub leader: Option<NodeId>,
    /// Its shards, after the most commands that any of its replicas has applied.
    pub shards: &'a Shards,
}

impl Sharding {
    /// Creates the observer of a cluster that has taken no step; none if the cluster is not sharded.
    pub(super) fn of(config: &Config) -> Option<Sharding> {
        (config.groups() > 0).then(|| Sharding {
            roster: config.roster(),
            checker: Checker::new(config.groups()),
            store: (Store::default(), 0),
        })
    }

    /// Passes the views of the node that a step has changed to the checker.
    pub(super) fn observe(&mut self, change: &Change<AnyNode>, verdicts: &mut Verdicts) {
        let (node, roster) = (change.node, self.roster);
        if let Some((before, Some(after))) = views::<Replica>(change) {
            self.checker.observe_replica(
                node,
                before.map(|view| &**view),
                after,
                &|node| roster.name(node),
                verdicts,
            );
        } else if let Some((before, Some(after))) = views::<User>(change) {
            self.checker.observe_user(node, before.map(|view| &**view), after, verdicts);
        } else if let Some((_, Some(after))) = views::<Controller>(change) {
            self.checker.observe_controller(node, after, verdicts);
        } else if let Some((_, Some(after))) = views::<kv::Server>(change)
            && after.last_applied > self.store.1
        {
            self.store = (after.store.clone(), after.last_applied);
        }
    }

    /// Returns the current configuration; the first one until a controller has saved one.
    pub fn current(&self) -> Configuration {
        self.stored(CURRENT).unwrap_or(Configuration::FIRST)
    }

    /// Returns the next configuration, if a change is open.
    pub fn next(&self) -> Option<Configuration> {
        self.stored(NEXT).filter(|next| next.number > self.current().number)
    }

    /// Returns the configuration that the store has under this key, if any.
    pub fn stored(&self, key: &str) -> Option<Configuration> {
        self.store.0.get(&key.into()).and_then(Configuration::of_text)
    }

    /// Returns all groups, in order.
    pub fn groups(&self, world: &World<AnyNode>) -> Vec<Overview<'_>> {
        let all: Vec<NodeId> = self.roster.all(Kind::Replica).collect();
        let leads = |&node: &NodeId| {
            let raft = &world.view(node).and_then(View::of::<Replica>)?.raft;
            matches!(raft.role, Role::Leader { .. }).then_some((raft.current_term, node))
        };
        let groups = self.checker.fronts().zip(all.chunks(GROUP_SIZE.into()));
        let overview = groups.map(|((group, shards), replicas)| {
            let leader = replicas.iter().filter_map(leads).max().map(|(_, node)| node);
            Overview { group, replicas: replicas.to_vec(), leader, shards }
        });
        overview.collect()
    }
}
