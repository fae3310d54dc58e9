//! A moment of a run as a drawing.

use crate::Drawing;
use splitbrain::cluster::Watch;
use splitbrain::cluster::initial::ServerState;
use splitbrain::cluster::member::{Content, File};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{Command, Server};
use splitbrain::protocols::raft::{self, HardState, Log, Role};
use splitbrain::sim::timeline::Timeline;
use std::collections::BTreeSet;

/// Of longer logs, only the columns that decide the answers are drawn.
const MAX_WHOLE: u64 = 20;

impl Drawing {
    /// Draws the voting members at the present moment of a run. A crashed server has the state on its disk.
    pub fn of_run(run: &Timeline<Watch>) -> Result<Drawing, String> {
        let roster = run.config().roster();
        if run.config().servers == 0 || run.config().program.is_some() {
            return Err("This run has no servers with the built-in Raft.".into());
        }
        let applied = run.subject().checkers().0.applied_log();
        let first = roster.first_members();
        let members = applied.members().map_or(&first, |members| members);
        let states: Vec<_> = members.voters.iter().map(|&id| state_of(run, id)).collect();
        let is_changing = |log: &Log<Command>| {
            log.last_term() >= applied.last_term()
                && log.members() != log.members_at(applied.last_index().min(log.last_index()))
        };
        if members.next.is_some() || states.iter().any(|(_, log)| is_changing(log)) {
            return Err("A membership change is in progress. Ask again when it is committed.".into());
        }
        let longest = states.iter().map(|(_, log)| log.last_index()).max().unwrap_or(0);
        let mut columns: BTreeSet<u64> = (1..=longest).take_while(|_| longest <= MAX_WHOLE).collect();
        for (state, log) in &states {
            let mut index = log.last_index();
            columns.extend([state.commit, index]);
            while let Some(term) = log
                .term_at(index)
                .filter(|&term| index > log.base_index() && applied.term_at(index) != Some(term))
            {
                index = log.last_before_term(term, index);
                columns.extend([index, index + 1]);
            }
        }
        columns.remove(&0);
        let servers = states.into_iter().map(|(mut state, log)| {
            let term =
                |&index: &u64| log.term_at(index).or(applied.term_at(index)).unwrap_or(log.base_term()).0;
            state.log = columns.range(..=log.last_index()).map(term).collect();
            state.commit = columns.range(..=state.commit).count() as u64;
            state.vote = members
                .voters
                .iter()
                .position(|&id| Some(id) == state.vote && !state.leader)
                .map(|at| NodeId(at as u16));
            state
        });
        Ok(Drawing {
            names: members.voters.iter().map(|&id| roster.name(id)).collect(),
            servers: servers.collect(),
            indexes: columns.into_iter().filter(|_| longest > MAX_WHOLE).collect(),
        })
    }
}

fn state_of(run: &Timeline<Watch>, id: NodeId) -> (ServerState, Log<Command>) {
    let mut state = ServerState::default();
    if let Some(view) = run.world().view(id).and_then(|view| view.of::<Server>()).map(|view| &view.raft) {
        (state.term, state.vote, state.commit) =
            (Some(view.current_term.0), view.voted_for, view.commit_index);
        state.leader = matches!(view.role, Role::Leader { .. });
        return (state, view.log.clone());
    }
    let saved = match run.world().disk(id).and_then(|disk| disk.files.get(&File::Server(raft::File::State))) {
        Some(Content::Server(saved)) => saved.clone(),
        _ => HardState::default(),
    };
    (state.term, state.vote, state.crashed) = (Some(saved.current_term.0), saved.voted_for, true);
    (state, saved.log)
}
