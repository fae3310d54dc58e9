//! A moment of a run as a drawing.

use crate::Drawing;
use splitbrain::cluster::Monitor;
use splitbrain::cluster::initial::ServerState;
use splitbrain::cluster::nodes::{Content, File};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{Command, Server};
use splitbrain::protocols::raft::{self, HardState, Log, Role};
use splitbrain::sim::timeline::Timeline;
use std::collections::BTreeSet;

/// The length up to which logs are drawn whole. Of longer logs, only the columns that decide the answers
/// are drawn.
const MAX_WHOLE: u64 = 20;

impl Drawing {
    /// Draws the voting members at the present moment of a run. A crashed server has the state on its disk.
    pub fn of_run(run: &Timeline<Monitor>) -> Result<Drawing, String> {
        let roster = run.config().roster();
        if run.config().servers == 0 || run.config().program.is_some() {
            return Err("This run has no servers with the built-in Raft.".into());
        }

        let monitor = run.system();
        let applied = monitor.applied_log();
        let first_members = roster.first_members();
        let members = applied.members().map_or(&first_members, |members| members);
        let states: Vec<_> = members.voters.iter().map(|&id| state_of(run, id)).collect();
        if members.next.is_some() || states.iter().any(|(_, log)| has_pending_change(log, applied)) {
            return Err("A membership change is in progress. Ask again when it is committed.".into());
        }

        let longest = states.iter().map(|(_, log)| log.last_index()).max().unwrap_or(0);
        let is_whole = longest <= MAX_WHOLE;
        let mut columns = deciding_indexes(&states, monitor);
        if is_whole {
            columns.extend(1..=longest);
        }

        let mut servers = Vec::new();
        for (mut state, log) in states {
            let drawn = columns.range(..=log.last_index());
            state.log = drawn.map(|&index| term_at(&log, monitor, index)).collect();
            state.commit = columns.range(..=state.commit).count() as u64;
            // A drawing names a vote by its row. A leader's vote for itself is implied.
            let voted_row = members.voters.iter().position(|&id| Some(id) == state.vote);
            state.vote = voted_row.filter(|_| !state.leader).map(|row| NodeId(row as u16));
            servers.push(state);
        }

        let names = members.voters.iter().map(|&id| roster.name(id)).collect();
        let indexes = if is_whole { Vec::new() } else { columns.into_iter().collect() };
        Ok(Drawing { names, servers, indexes, size: None })
    }
}

/// Returns a server's log, and its other state with the run's own indexes and node numbers.
fn state_of(run: &Timeline<Monitor>, id: NodeId) -> (ServerState, Log<Command>) {
    let mut state = ServerState::default();
    if let Some(server) = run.world().view(id).and_then(|view| view.of::<Server>()) {
        state.term = Some(server.raft.current_term.0);
        state.vote = server.raft.voted_for;
        state.commit = server.raft.commit_index;
        state.leader = matches!(server.raft.role, Role::Leader { .. });
        return (state, server.raft.log.clone());
    }

    let file = run.world().disk(id).and_then(|disk| disk.files.get(&File::Server(raft::File::State)));
    let saved = match file {
        Some(Content::Server(saved)) => saved.clone(),
        _ => HardState::default(),
    };
    state.term = Some(saved.current_term.0);
    state.vote = saved.voted_for;
    state.crashed = true;
    (state, saved.log)
}

/// Returns true if the log has a membership change that is not applied yet, but still can be.
fn has_pending_change(log: &Log<Command>, applied: &Log<Command>) -> bool {
    let last_applied = applied.last_index().min(log.last_index());
    log.last_term() >= applied.last_term() && log.members() != log.members_at(last_applied)
}

/// Returns the indexes that decide the answers: the end and the commit index of each log, and both sides of
/// each change of term among its entries that are not applied.
fn deciding_indexes(states: &[(ServerState, Log<Command>)], monitor: &Monitor) -> BTreeSet<u64> {
    let mut indexes = BTreeSet::new();
    for (state, log) in states {
        let mut index = log.last_index();
        indexes.extend([state.commit, index]);
        while index > log.base_index()
            && let Some(term) = log.term_at(index)
            && monitor.applied_entry(index).is_none_or(|applied| applied.term != term)
        {
            index = log.last_before_term(term, index);
            indexes.extend([index, index + 1]);
        }
    }
    indexes.remove(&0);
    indexes
}

/// Returns the term of a log's entry, also if a snapshot has replaced that entry.
fn term_at(log: &Log<Command>, monitor: &Monitor, index: u64) -> u64 {
    log.term_at(index).or_else(|| Some(monitor.applied_entry(index)?.term)).unwrap_or(log.base_term()).0
}
