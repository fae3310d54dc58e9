//! The nodes of a cluster: their numbers, kinds and names.

use super::config::Config;
use super::nodes::node_kind::{Naming, Setup};
use super::nodes::{AnyNode, AnyNodeConfig, Kind, View};
use super::rules::AllRules;
use crate::base::unknown_word;
use crate::node::NodeId;
use crate::protocols::kv::{Command, Guests, ServerView};
use crate::protocols::mapreduce::{CoordinatorRole, CoordinatorView};
use crate::protocols::raft::members::Members;
use crate::protocols::raft::{Log, Role, Term};
use crate::sim::World;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

/// The nodes of a cluster by kind. The nodes of one kind have consecutive ids, and the kinds are in the order
/// of [`Kind::ALL`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Roster {
    counts: [u16; Kind::ALL.len()],
    /// The number of servers that are members at the beginning. The others are spares.
    members: u16,
    /// The names that a protocol gives its nodes, with spaces between them. A roster is copied often, so this
    /// is one thin pointer.
    declared_names: Option<&'static &'static str>,
}

impl Roster {
    /// Returns the number of nodes.
    pub fn len(self) -> u16 {
        self.counts.iter().sum()
    }

    /// Returns true if there are no nodes.
    pub fn is_empty(self) -> bool {
        self.len() == 0
    }

    /// Returns the nodes of a kind.
    pub fn all(self, kind: Kind) -> impl Iterator<Item = NodeId> + Clone {
        let position = kind as usize;
        let first: u16 = self.counts[..position].iter().sum();
        (first..first + self.counts[position]).map(NodeId)
    }

    /// Returns the Raft servers, including the spares.
    pub fn servers(self) -> impl Iterator<Item = NodeId> + Clone {
        self.all(Kind::Server)
    }

    /// Returns the members at the beginning of the run: all servers but the spares.
    pub fn first_members(self) -> Members {
        Members::new(self.servers().take(self.members.into()))
    }

    /// Returns the members that a log names; the first members if it names none, or if there is no log.
    pub(crate) fn members_in(self, log: Option<&Log<Command>>) -> Members {
        log.and_then(Log::members).map_or_else(|| self.first_members(), |members| (**members).clone())
    }

    /// Returns the clients of the key/value service.
    pub fn clients(self) -> impl Iterator<Item = NodeId> + Clone {
        self.all(Kind::Client)
    }

    /// Returns the MapReduce workers.
    pub fn workers(self) -> impl Iterator<Item = NodeId> + Clone {
        self.all(Kind::Worker)
    }

    /// Returns the MapReduce coordinators: none without workers, otherwise one, or two that share their
    /// state.
    pub fn coordinators(self) -> impl Iterator<Item = NodeId> + Clone {
        self.all(Kind::Coordinator)
    }

    /// Returns the node with MapReduce's shared file system, if there are workers.
    pub fn store(self) -> Option<NodeId> {
        self.all(Kind::Store).next()
    }

    /// Returns a node's kind; none if there is no such node.
    pub fn kind(self, node: NodeId) -> Option<Kind> {
        let mut end = 0;
        let ends = Kind::ALL.iter().zip(self.counts).map(|(&kind, count)| {
            end += count;
            (kind, end)
        });
        ends.into_iter().find(|&(_, end)| node.0 < end).map(|(kind, _)| kind)
    }

    /// Returns a node's name: S1, C1, coordinator, store, W1, or what a protocol has declared with
    /// `cluster(…)`.
    pub fn name(self, node: NodeId) -> String {
        // The nodes of a protocol come first, and only its client follows.
        if let Some(name) = self.declared_names.and_then(|names| names.split(' ').nth(node.index())) {
            return name.into();
        }
        let Some(kind) = self.kind(node) else { return format!("node {}", node.0) };
        let position = self.all(kind).take_while(|&one| one != node).count();
        // The nodes of a kind have either a letter with a number (`S1`) or a name each (`coordinator`,
        // `standby`).
        match kind.naming() {
            Naming::Letter(letter) => format!("{letter}{}", position + 1),
            Naming::Names(names) => names.get(position).copied().unwrap_or_default().into(),
            Naming::Groups(letter, size) => {
                let (group, index) = (position / usize::from(size), position % usize::from(size));
                format!("{letter}{}{}", group + 1, char::from(b'a' + index as u8))
            }
        }
    }

    /// Returns a node's name for use in a sentence: S1, the coordinator, the storage.
    pub(crate) fn name_in_sentence(self, node: NodeId) -> String {
        let name = self.name(node);
        match self.kind(node).map(Kind::naming) {
            // In a sentence, “store” means the keys and values of a server.
            _ if self.store() == Some(node) => "the storage".into(),
            // A name that is a word needs an article; a letter with a number does not.
            Some(Naming::Names(_)) => format!("the {name}"),
            _ => name,
        }
    }

    /// Returns the node with this name, ignoring upper and lower case.
    pub fn named(self, name: &str) -> Option<NodeId> {
        (0..self.len()).map(NodeId).find(|&node| self.name(node).eq_ignore_ascii_case(name))
    }
}

impl Kind {
    /// Returns the kinds of node whose number is set in [`Config::others`] and not in a field of their own,
    /// such as `participant`.
    pub fn others() -> impl Iterator<Item = Kind> {
        Kind::ALL.iter().copied().filter(|kind| kind.count_line().is_some())
    }
}

impl Config {
    /// Checks that [`Config::others`] has only known kinds, with at most 32 nodes of each, and that those of
    /// a sharded service fit together.
    pub(crate) fn check_others(&self) -> Result<(), String> {
        for (name, &count) in &self.others {
            if !Kind::others().any(|kind| kind.name() == name) {
                let known: Vec<&str> = Kind::others().map(Kind::name).collect();
                return Err(unknown_word("a kind of node", name, &known));
            }
            if count > 32 {
                return Err(format!("a cluster cannot have {count} nodes of the kind `{name}`: use 0 to 32"));
            }
        }
        self.check_shards()
    }

    /// Returns the nodes of this cluster.
    pub fn roster(&self) -> Roster {
        let mut counts = [0; Kind::ALL.len()];
        for (count, kind) in counts.iter_mut().zip(Kind::ALL) {
            *count = kind.count(self);
        }
        let program = self.loaded().ok().flatten();
        let declared_names = program.and_then(|program| program.interned_names());
        Roster { counts, members: self.servers, declared_names }
    }

    /// Returns the configuration of each node under these rules, in the order of the ids.
    pub fn members(&self, rules: &AllRules) -> Vec<AnyNodeConfig> {
        let roster = self.roster();
        let nodes = |naming| -> Rc<[NodeId]> {
            let kind = Kind::ALL.iter().find(|kind| kind.naming() == naming);
            kind.map_or_else(|| Rc::from([]), |&kind| roster.all(kind).collect())
        };
        let off: Vec<&str> = rules.off().map(|rule| rule.name()).collect();
        // Each kind builds the configuration of its nodes from this, and finds their peers with `nodes`.
        let setup = Setup { config: self, off: &off, nodes: &nodes };
        let all = Kind::ALL.iter().flat_map(|&kind| roster.all(kind).map(move |id| (kind, id)));
        let configs = all.map(|(kind, id)| match (kind.config(id, &setup), self.seated_guests()) {
            (AnyNodeConfig::Client(config), Some(guests)) if self.seating.service => {
                AnyNodeConfig::GuestClient(config, guests)
            }
            (config, _) => config,
        });
        configs.collect()
    }

    /// Returns the user's program with this run's seed and options; none if the nodes run our code.
    pub(crate) fn seated_guests(&self) -> Option<Guests> {
        let mut seating = self.seating;
        seating.max_raft_state = self.max_raft_state.filter(|_| seating.service);
        self.program
            .as_ref()
            .and(self.guests.as_ref())
            .map(|guests| guests.with_seed(self.seed).with_options(seating))
    }
}

/// Returns the view of a server; none if the node is down or is not a server.
pub fn server(world: &World<AnyNode>, node: NodeId) -> Option<&ServerView> {
    if let View::Server(view) = world.view(node)? { Some(view) } else { None }
}

/// Returns the servers' present maxraftstate in bytes, which an action may have changed; none if they take no
/// snapshots by themselves.
pub fn max_raft_state(world: &World<AnyNode>) -> Option<u64> {
    // The servers are the first nodes, and all have the same limit.
    if let AnyNodeConfig::Server(config) = world.config(NodeId(0))? { config.max_raft_state } else { None }
}

/// Returns the voting members according to this server's log; the first members if the log names none or the
/// server is down.
pub(crate) fn members_of(world: &World<AnyNode>, roster: Roster, node: NodeId) -> Vec<NodeId> {
    roster.members_in(server(world, node).map(|view| &view.raft.log)).voters.to_vec()
}

/// Returns the running leader with the highest term; none if no running server leads.
pub fn leader(world: &World<AnyNode>) -> Option<NodeId> {
    leaders(world).max().map(|(_, node)| node)
}

/// Returns the term and the number of each running server that takes itself to be the leader.
pub(crate) fn leaders(world: &World<AnyNode>) -> impl Iterator<Item = (Term, NodeId)> {
    world.ids().filter_map(|node| {
        let raft = &server(world, node)?.raft;
        matches!(raft.role, Role::Leader { .. }).then_some((raft.current_term, node))
    })
}

/// Returns the view of a MapReduce coordinator; none if the node is down or is not a coordinator.
pub fn coordinator(world: &World<AnyNode>, node: NodeId) -> Option<&CoordinatorView> {
    if let View::Coordinator(view) = world.view(node)? { Some(view) } else { None }
}

/// Returns the coordinator in charge, or else the first that is up, or else the first. None if the cluster
/// has no MapReduce.
pub fn in_charge(world: &World<AnyNode>, roster: Roster) -> Option<NodeId> {
    // The coordinator's epoch, which grows with each take-over; none unless it is up and takes itself to be
    // in charge.
    let epoch = |&node: &NodeId| {
        let view = coordinator(world, node)?;
        // `Alone` is a coordinator without replicas, which is always in charge.
        matches!(view.role, CoordinatorRole::Alone | CoordinatorRole::InCharge).then_some(view.epoch)
    };
    let leading = roster.coordinators().filter(|node| epoch(node).is_some());
    let up = || roster.coordinators().find(|&node| world.view(node).is_some());
    leading.max_by_key(epoch).or_else(up).or_else(|| roster.coordinators().next())
}
