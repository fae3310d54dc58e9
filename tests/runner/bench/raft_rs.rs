//! Benchmark of the crate `raft` (TiKV's) in the same loop as `commits`: one command after the other, each
//! message delivered at once and in order. Its storage is its own `MemStorage`, and each `Ready` is handled
//! as in the crate's example.

use crate::commits::{COMMANDS, COMMANDS_PER_REPLACEMENT};
use crate::measure::cpu_seconds;
use raft::eraftpb::{
    ConfChangeSingle, ConfChangeTransition, ConfChangeType, ConfChangeV2, ConfState, Entry, EntryType,
    Message,
};
use raft::storage::MemStorage;
use raft::{Config, RawNode};
use slog::{Discard, Logger, o};
use std::collections::VecDeque;

struct Cluster {
    servers: Vec<RawNode<MemStorage>>,
    applied: Vec<u64>,
    flights: VecDeque<Message>,
    /// The changes of the members, each with the index of its entry.
    changes: Vec<(u64, ConfChangeV2)>,
}

fn boot(id: u64, members: ConfState) -> RawNode<MemStorage> {
    let storage = MemStorage::new_with_conf_state(members);
    let config = Config {
        id,
        election_tick: 10,
        heartbeat_tick: 3,
        max_size_per_msg: 1 << 30,
        max_inflight_msgs: 256,
        ..Config::default()
    };
    RawNode::new(&config, storage, &Logger::root(Discard, o!())).expect("this is a server")
}

impl Cluster {
    fn new(servers: u16) -> Cluster {
        let ids: Vec<u64> = (1..=u64::from(servers)).collect();
        let members = ConfState::from((ids.clone(), vec![]));
        let mut cluster = Cluster {
            servers: ids.iter().map(|&id| boot(id, members.clone())).collect(),
            applied: vec![0; ids.len()],
            flights: VecDeque::new(),
            changes: Vec::new(),
        };
        cluster.servers[0].campaign().expect("it may stand for election");
        cluster.settle(0);
        cluster
    }

    fn commit(&mut self, command: u64) {
        self.servers[0].propose(Vec::new(), command.to_le_bytes().to_vec()).expect("it leads");
        self.settle(0);
    }

    /// A server with an empty log takes the place of a member, by joint consensus.
    fn replace(&mut self, old: u64, new: u64) {
        let position = new as usize - 1;
        let server = boot(new, ConfState::from((vec![1, 2, 3], vec![])));
        match self.servers.get_mut(position) {
            Some(old) => *old = server,
            None => self.servers.push(server),
        }
        self.applied.resize(self.servers.len(), 0);
        self.applied[position] = 0;
        let one = |id, kind| {
            let mut change = ConfChangeSingle::default();
            change.set_change_type(kind);
            change.node_id = id;
            change
        };
        let mut change = ConfChangeV2::default();
        change.set_transition(ConfChangeTransition::Auto);
        change.changes = vec![one(new, ConfChangeType::AddNode), one(old, ConfChangeType::RemoveNode)].into();
        self.changes.push((self.servers[0].raft.raft_log.last_index() + 1, change.clone()));
        self.servers[0].propose_conf_change(Vec::new(), change).expect("no other change is under way");
        self.settle(0);
    }

    fn settle(&mut self, position: usize) {
        self.ready(position);
        while let Some(message) = self.flights.pop_front() {
            let to = message.to as usize - 1;
            // The crate returns an error for a message of a removed server. Such a message changes nothing.
            if to < self.servers.len() && self.servers[to].step(message).is_ok() {
                self.ready(to);
            }
        }
    }

    fn ready(&mut self, position: usize) {
        if !self.servers[position].has_ready() {
            return;
        }
        let mut ready = self.servers[position].ready();
        self.flights.extend(ready.take_messages());
        self.apply(position, &ready.take_committed_entries());
        let server = &mut self.servers[position];
        let mut store = server.store().wl();
        if !ready.entries().is_empty() {
            store.append(ready.entries()).expect("it goes on from what is there");
        }
        if let Some(state) = ready.hs() {
            store.set_hardstate(state.clone());
        }
        drop(store);
        self.flights.extend(ready.take_persisted_messages());
        let mut light = server.advance(ready);
        if let Some(commit) = light.commit_index() {
            server.store().wl().mut_hard_state().set_commit(commit);
        }
        self.flights.extend(light.take_messages());
        self.apply(position, &light.take_committed_entries());
        self.servers[position].advance_apply();
    }

    fn apply(&mut self, position: usize, entries: &[Entry]) {
        for entry in entries {
            if entry.get_entry_type() == EntryType::EntryNormal {
                // The empty entry at the beginning of a term is not a command.
                self.applied[position] += u64::from(!entry.data.is_empty());
                continue;
            }
            // The entry that ends a joint change is empty.
            let known = self.changes.iter().find(|(index, _)| *index == entry.index);
            let change = known.map(|(_, change)| change.clone()).unwrap_or_default();
            let members =
                self.servers[position].apply_conf_change(&change).expect("it follows from the last one");
            self.servers[position].store().wl().set_conf_state(members);
        }
    }
}

/// Returns the number of commands that all servers commit and apply in a CPU second.
pub(crate) fn commits(servers: u16) -> f64 {
    let mut cluster = Cluster::new(servers);
    let (seconds, ()) = cpu_seconds(|| (1..=COMMANDS).for_each(|command| cluster.commit(command)));
    assert!(cluster.applied.iter().all(|&applied| applied == COMMANDS), "a round leaves nothing behind");
    COMMANDS as f64 / seconds
}

/// Returns the number of commands that a cluster commits in a CPU second while servers are replaced.
pub(crate) fn commits_while_replacing() -> f64 {
    let mut cluster = Cluster::new(3);
    let (seconds, ()) = cpu_seconds(|| {
        for command in 1..=COMMANDS {
            if command % COMMANDS_PER_REPLACEMENT == 0 {
                let (old, new) = if command / COMMANDS_PER_REPLACEMENT % 2 == 1 { (3, 4) } else { (4, 3) };
                cluster.replace(old, new);
            }
            cluster.commit(command);
        }
    });
    assert_eq!(cluster.applied[..3], [COMMANDS; 3], "the new server has everything");
    COMMANDS as f64 / seconds
}
