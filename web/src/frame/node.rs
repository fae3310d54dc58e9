//! The state that all kinds of nodes have: status, timers and disk. The state of a particular kind is in a
//! field of its own.

use crate::kv::client::{self, Client};
use crate::mapreduce::job::{self, Worker};
use crate::raft::server::{self, PersistentState, Server};
use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::addons::workshop::scripted::interpreter::Event;
use splitbrain::cluster::nodes::phrases::Names;
use splitbrain::cluster::nodes::{self, AnyNode, View, written};
use splitbrain::cluster::operations::has_concurrent_requests;
use splitbrain::cluster::{Config, Kind, Monitor};
use splitbrain::node::{Batch, NodeId};
use splitbrain::protocols::mapreduce::CoordinatorRole;
use splitbrain::protocols::{kv, mapreduce};
use splitbrain::sim::{Status, World};
use tsify::Tsify;

/// The number of unfinished writes that are shown of each node under a concurrent load.
const MAX_WRITES: usize = 32;

/// A node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Node {
    /// Its number.
    pub id: NodeId,
    /// The name: S1, C1, coordinator, store, W1.
    pub name: String,
    /// The kind of node.
    #[tsify(type = "NodeKind")]
    pub kind: Kind,
    /// The name of its rack or region, if the cluster has a topology.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub site: Option<String>,
    /// The other nodes with which it can exchange messages, in order.
    pub peers: Vec<NodeId>,
    /// Its status: up, down or paused.
    pub status: NodeStatus,
    /// The number of times that it has booted.
    pub incarnation: u64,
    /// The timers that are running.
    pub timers: Vec<Timer>,
    /// The disk writes that are not finished, oldest first. Under a concurrent load, at most 32.
    pub writes: Vec<DiskWrite>,
    /// Additional time that the node needs to handle a message.
    pub slow: Micros,
    /// The drift of its clock, in parts per million: positive if it is too fast.
    pub drift: i32,
    /// The shortest and the longest time that a disk write takes.
    #[tsify(type = "[Micros, Micros]")]
    pub disk: (Micros, Micros),
    /// True if its disk has stopped completing writes.
    pub stalled: bool,
    /// The state on a server's disk. It is also shown while the server is down.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub durable: Option<PersistentState>,
    /// The state of a server that is not down.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub server: Option<Server>,
    /// The state of a client that is not down.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub client: Option<Client>,
    /// True for a client, or a user of a sharded service, that is under a steady load.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    #[tsify(optional)]
    pub loaded: bool,
    /// The state of a node whose kind has no special drawing on the page.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub shown: Option<NodeSummary>,
    /// The requests that a user can make to the node with the action `ask`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[tsify(optional)]
    pub asks: Vec<OfferedRequest>,
    /// True if the action `start` is for this node.
    #[serde(rename = "takesCommands", skip_serializing_if = "core::ops::Not::not")]
    #[tsify(optional)]
    pub takes_commands: bool,
    /// True if the action `take-snapshot` is for this node.
    #[serde(rename = "takesSnapshots", skip_serializing_if = "core::ops::Not::not")]
    #[tsify(optional)]
    pub takes_snapshots: bool,
    /// The state of a coordinator that is not down.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub coordinator: Option<Coordinator>,
    /// The state of a worker that is not down.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub worker: Option<Worker>,
}

/// A node's state in a generic form, which the page can draw without knowing the kind of node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct NodeSummary {
    /// The node's role or activity, in a word or two.
    pub role: String,
    /// The number that colours the node.
    pub number: u64,
    /// The fields of its state, with their values.
    pub fields: Vec<(String, String)>,
}

/// A request that a user can make to a node by name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct OfferedRequest {
    /// Its name, as the action `ask` takes it.
    pub name: &'static str,
    /// The label of its button.
    pub title: &'static str,
}

/// A coordinator's role among its replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Coordinator {
    /// Its role: alone, in charge, taking over, or standing by.
    #[tsify(type = "\"alone\" | \"standby\" | \"taking-over\" | \"in-charge\"")]
    pub role: CoordinatorRole,
    /// The latest epoch that it knows. The epoch grows by one each time a coordinator takes charge.
    pub epoch: u32,
    /// The number of the job that was lost with its coordinator, until another job is accepted.
    pub lost_job: Option<u32>,
    /// True if a job was submitted that has no number yet.
    pub submitting: bool,
}

/// The status of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "kebab-case")]
pub enum NodeStatus {
    /// It is running.
    Up,
    /// It has crashed and was not restarted.
    Down,
    /// It keeps its state, but handles no messages or timers.
    Paused,
}

/// A running timer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Timer {
    /// The name, as the actions `fire` and `postpone` use it.
    pub name: String,
    /// The time at which it was set.
    pub armed_at: Micros,
    /// The time at which it fires.
    pub fires_at: Micros,
}

/// A disk write that is not finished.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct DiskWrite {
    /// The time at which the node began the write.
    pub started_at: Micros,
    /// The time at which the write will be durable; null while the disk is stalled.
    pub done_at: Option<Micros>,
    /// A few words that say what is written.
    pub what: String,
}

/// Converts the state of every node for the page, in the order of their numbers. `monitor` has the nodes' names
/// and kinds and, in `claims`, what is known of a user's protocol.
pub(crate) fn nodes(world: &World<AnyNode>, monitor: &Monitor, config: &Config) -> Vec<Node> {
    let roster = monitor.roster();
    let sites = config.sites();
    // Converts one node; none if the cluster has no node with this number.
    let node = |id: NodeId| {
        let (view, kind) = (world.view(id), roster.kind(id)?);
        let claims = monitor.claims().filter(|_| kind == Kind::Scripted);
        // A node of a user's protocol that is down is shown as it would start again.
        let view_after_restart = claims.map(|claims| View::Scripted(claims.view(id)));
        // The user can ask a node for what its kind offers, and for what a user's protocol has a request
        // handler for.
        let requests = claims.into_iter().flat_map(|claims| claims.program().handlers(Event::Request));
        let asks = kind.asks().into_iter().map(|ask| OfferedRequest { name: ask.name, title: ask.title });
        Some(Node {
            id,
            name: roster.name(id),
            kind,
            site: config
                .topology
                .as_ref()
                .map(|topology| topology.sites[usize::from(sites[id.index()])].clone()),
            peers: config.peers_of(id),
            status: match world.status(id) {
                Status::Up => NodeStatus::Up,
                Status::Down => NodeStatus::Down,
                Status::Paused => NodeStatus::Paused,
            },
            incarnation: world.incarnation(id),
            timers: timers(world, id),
            writes: writes(world, id, Names(&|node| roster.name(node))),
            slow: world.slowness(id).0,
            drift: world.drift(id),
            disk: world.disk(id).map_or((0, 0), |disk| (disk.latency.0.0, disk.latency.1.0)),
            stalled: world.disk(id).is_some_and(|disk| disk.stalled),
            durable: matches!(roster.kind(id), Some(Kind::Server))
                .then(|| PersistentState::of(server::durable_state(world, id))),
            server: view
                .and_then(View::of::<kv::Server>)
                .map(|view| server::server(world, monitor, id, view)),
            client: match (world.node(id), view) {
                (Some(AnyNode::Client(clerk)), Some(View::Client(view))) => {
                    Some(client::client(clerk, view, roster))
                }
                _ => None,
            },
            loaded: match view {
                Some(View::Client(view)) => view.is_loaded(),
                Some(View::User(view)) => view.has_load,
                _ => false,
            },
            shown: view
                .or(view_after_restart.as_ref())
                .and_then(|view| view.show(Names(&|node| roster.name(node))))
                .map(|nodes::node_kind::GenericView { role, number, fields }| NodeSummary {
                    role,
                    number,
                    fields,
                }),
            asks: asks
                .chain(requests.map(|(_, name)| OfferedRequest { name: name.0, title: name.0 }))
                .collect(),
            takes_commands: config.takes_commands(id),
            takes_snapshots: config.takes_snapshots(id),
            coordinator: view.and_then(coordinator),
            worker: view.and_then(View::of::<mapreduce::Worker>).map(job::worker),
        })
    };
    world.ids().filter_map(node).collect()
}

/// Converts a coordinator's role for the page; none for other kinds of node.
fn coordinator(view: &View) -> Option<Coordinator> {
    let View::Coordinator(view) = view else { return None };
    Some(Coordinator {
        role: view.role,
        epoch: view.epoch,
        lost_job: view.died.map(|job| job.0),
        submitting: view.is_claiming,
    })
}

/// Returns a node's running timers.
fn timers(world: &World<AnyNode>, id: NodeId) -> Vec<Timer> {
    let timer = |(timer, armed): (splitbrain::cluster::nodes::Timer, splitbrain::sim::RunningTimer)| Timer {
        name: timer.name(),
        armed_at: armed.set_at.0,
        fires_at: armed.due.0,
    };
    world.timers(id).map(timer).collect()
}

/// Returns a node's unfinished disk writes, oldest first.
fn writes(world: &World<AnyNode>, id: NodeId, names: Names<'_>) -> Vec<DiskWrite> {
    let pending = world.disk(id).into_iter().flat_map(|disk| &disk.pending);
    let is_cut =
        world.disk(id).is_some_and(|disk| disk.pending.len() > MAX_WRITES) && has_concurrent_requests(world);
    pending
        .take(if is_cut { MAX_WRITES } else { usize::MAX })
        .map(|write| DiskWrite {
            started_at: write.issued_at.0,
            done_at: write.done_at.map(|at| at.0),
            what: describe_batch(&write.batch, names),
        })
        .collect()
}

/// Describes a batch of disk writes in a few words: the first one, and the number of the others. `names`
/// gives the names of nodes.
fn describe_batch(batch: &Batch<AnyNode>, names: Names<'_>) -> String {
    let first = batch.first().map_or_else(|| "nothing".to_owned(), |first| written(first, names));
    match batch.len().saturating_sub(1) {
        0 => first,
        more => format!("{first}, and {more} more"),
    }
}
