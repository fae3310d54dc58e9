//! A replica of a group as a part of a cluster. A `Turn` is one step of it; its views `before` and `after`
//! are none if nothing changed.

use super::{SECTION, order};
use crate::base::counted;
use crate::cluster::config::Config as Cluster;
use crate::cluster::nodes::node_kind::{GenericView, Naming, NodeKind, Setup, describe_routine};
use crate::cluster::nodes::phrases::{Names, Sentence, Topic};
use crate::cluster::nodes::server::raft::role;
use crate::cluster::nodes::turn::Turn;
use crate::node::{Input, NodeId};
use crate::protocols::raft::Role;
use crate::protocols::shards::configuration::GROUP_SIZE;
use crate::protocols::shards::replica::Config;
use crate::protocols::shards::store::State;
use crate::protocols::shards::view::ReplicaView;
use crate::protocols::shards::{Group, Message, Outcome, Replica};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

impl NodeKind for Replica {
    const NAMING: Naming = Naming::Groups('G', GROUP_SIZE);
    const COUNT_LINE: Option<(&'static str, &'static str)> = Some((
        "replicas 6",
        "how many servers hold shards, three for each group. A sharded service also needs a controller, `service versions` and `clients 0`",
    ));
    type Checker = ();

    fn count(cluster: &Cluster) -> u16 {
        cluster.other("replica")
    }

    /// Builds the configuration of a replica. Its Raft has the settings of the cluster's servers, but no
    /// leases: all reads use the log.
    fn config(id: NodeId, setup: &Setup<'_>) -> Rc<Config> {
        let (cluster, all) = (setup.config, setup.all::<Replica>());
        let mut groups = (1..).zip(all.chunks(GROUP_SIZE.into()));
        let (group, peers): (Group, &[NodeId]) =
            groups.find(|(_, peers)| peers.contains(&id)).unwrap_or((1, &[]));
        let raft = setup.raft(id, peers.into());
        Rc::new(Config { group, raft, max_raft_state: cluster.max_raft_state, rules: setup.rules() })
    }

    fn rules_off(config: &Rc<Config>) -> Vec<&'static str> {
        config.raft.rules.names_off().chain(config.rules.names_off()).collect()
    }

    /// Returns the replica's state for the page: its role, its term as the colour, its log and its shards.
    fn show(view: &Rc<ReplicaView>, _: Names<'_>) -> Option<GenericView> {
        let listed = |state| {
            let shards: Vec<String> = view.shards.all(state).map(|shard| format!("{shard}")).collect();
            if shards.is_empty() { "none".into() } else { shards.join(" ") }
        };
        let raft = &view.raft;
        let fields = [
            ("group", format!("{}", view.group)),
            ("term", format!("{}", raft.current_term)),
            ("last entry", format!("{}", raft.log.last_index())),
            ("last applied", format!("{}", raft.last_applied)),
            ("served shards", listed(State::Served)),
            ("frozen shards", listed(State::Frozen)),
        ];
        let fields = fields.into_iter().map(|(name, value)| (name.into(), value)).collect();
        Some(GenericView { role: role(&raft.role).into(), number: raft.current_term.0, fields })
    }

    /// Describes the replica's step: a new role, what its group did with a shard or an order, or else the
    /// routine of Raft.
    fn describe_turn(turn: &Turn<'_, Replica>, names: Names<'_>) -> Sentence {
        let name = names.of(turn.node);
        let description = describe_role(turn, &name)
            .or_else(|| describe_shard(turn))
            .or_else(|| describe_answer(turn, names));
        description.unwrap_or_else(|| match &turn.input {
            Input::Message { from, body: Message::Request(command) } => {
                let text =
                    format!("{name} put {}'s “{}” into its log.", names.of(*from), order(&command.order));
                Sentence::new(Topic::Replication, "§5.3", text)
            }
            Input::Message { from, .. } => describe_routine(turn, names, *from),
            Input::Timer(timer) => {
                Sentence::quiet(format!("{name}'s {} timer ran out.", Replica::timer(*timer)))
            }
            _ => Sentence::quiet(format!("{name} has nothing to do.")),
        })
    }
}

/// Describes that the replica called `name` has stood for election, won it, or stepped down; none for other
/// steps.
fn describe_role(turn: &Turn<'_, Replica>, name: &str) -> Option<Sentence> {
    let (before, after) = turn.both()?;
    let (group, term) = (after.group, after.raft.current_term);
    let text = match (&before.raft.role, &after.raft.role) {
        (Role::Leader { .. }, Role::Leader { .. }) => return None,
        (_, Role::Leader { .. }) => format!("{name} leads group {group} in term {term}."),
        (Role::Leader { .. }, _) => format!("{name} no longer leads group {group}."),
        (_, Role::Candidate { .. }) if before.raft.current_term < term => {
            format!("{name} asks group {group} for votes in term {term}.")
        }
        _ => return None,
    };
    Some(Sentence::new(Topic::Election, "§5.2", text))
}

/// Describes that a leader has frozen, installed or deleted a shard; none for other steps, and for followers,
/// which only repeat that.
fn describe_shard(turn: &Turn<'_, Replica>) -> Option<Sentence> {
    let (before, after) = turn.both().filter(|(_, after)| matches!(after.raft.role, Role::Leader { .. }))?;
    let slots = before.shards.0.iter().zip(&after.shards.0);
    let (shard, (_, slot)) = slots.enumerate().find(|(_, (old, new))| old.state != new.state)?;
    let (group, keys) = (after.group, counted(slot.keys.count(), "key"));
    let text = match slot.state {
        State::Frozen => format!("Group {group} froze shard {shard}, which has {keys}."),
        State::Served => {
            format!("Group {group} installed shard {shard} with {keys}, and serves it from now on.")
        }
        State::Absent => format!("Group {group} deleted shard {shard}."),
    };
    Some(Sentence::new(Topic::Client, SECTION, text))
}

/// Describes the first answer that the replica sent in this step; none if it sent none.
fn describe_answer(turn: &Turn<'_, Replica>, names: Names<'_>) -> Option<Sentence> {
    let (to, answer) = turn.sent.iter().find_map(|(to, message)| match message {
        Message::Answer(answer) => Some((names.of(*to), answer)),
        _ => None,
    })?;
    let name = names.of(turn.node);
    let (topic, text) = match answer.outcome {
        Outcome::WrongGroup => {
            (Topic::Client, format!("{name} told {to} that its group does not serve that shard now."))
        }
        Outcome::DoneBefore => (
            Topic::Client,
            format!("{name} did nothing for {to}: its group has executed that request before."),
        ),
        Outcome::Outdated => (
            Topic::Client,
            format!("{name} refused {to}'s request: its group has seen a later configuration."),
        ),
        Outcome::NotLeader(_) | Outcome::Unknown => {
            (Topic::Replication, format!("{name} is not the leader, so {to} must ask another replica."))
        }
        Outcome::Reply(_) | Outcome::Frozen(_) | Outcome::Done => {
            (Topic::Replication, format!("{name} executed {to}'s request, and answers."))
        }
    };
    Some(Sentence::new(topic, SECTION, text))
}
