//! Whether each follower can occur beside the leader. A quiz draws such followers as alternatives, which need
//! not fit into one cluster.

use crate::reachability::MAX_SERVERS;
use crate::{Drawing, Reachability};
use serde::Serialize;
use splitbrain::node::NodeId;

/// Whether one row can occur beside the leader's, without regard to the other rows.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct FollowerVerdict {
    /// The follower's row, from 0.
    pub row: usize,
    /// The verdict. Its `servers` begin with the leader and the follower; its cells are those of the drawing.
    pub reachability: Reachability,
}

impl Drawing {
    /// Returns a verdict for each follower; none unless exactly one row is a leader.
    pub fn follower_verdicts(&self) -> Vec<FollowerVerdict> {
        let [leader] = self.servers_where(|row| self.servers[row].leader)[..] else { return Vec::new() };
        let verdict = |row| FollowerVerdict { row, reachability: self.reachability_beside(leader, row) };
        self.servers_where(|row| row != leader).into_iter().map(verdict).collect()
    }

    fn reachability_beside(&self, leader: usize, follower: usize) -> Reachability {
        let rows = [leader, follower];
        let pair = self.pair(rows);
        let size = self.size.or_else(|| pair.larger_cluster());

        // Among this many servers, two rows can break only the rules that hold in a cluster of any size.
        let pair = pair.with_size(size.unwrap_or(MAX_SERVERS));
        if size.is_none() && pair.contradictions().is_empty() {
            let why = "No invariant rules it out, but a limited search found no run.".into();
            return Reachability::NotFound { why };
        }

        let mut reachability = pair.reachability();
        let has_lost_vote = self.servers[follower].vote.is_some() && pair.servers[1].vote.is_none()
            || self.servers[leader].vote.is_some() && pair.servers[0].vote.is_none();
        match &mut reachability {
            Reachability::Impossible { reasons } => {
                for (row, _) in reasons.iter_mut().flat_map(|reason| &mut reason.cells) {
                    *row = rows[*row];
                }
            }
            Reachability::Reachable { .. } if has_lost_vote => {
                let why = "The two logs can occur, but the vote for a third server was not checked.".into();
                return Reachability::NotFound { why };
            }
            _ => {}
        }
        reachability
    }

    /// Returns a drawing of only these two rows, without their votes for other rows.
    pub(crate) fn pair(&self, rows: [usize; 2]) -> Drawing {
        let mut servers = rows.map(|row| self.servers[row].clone());
        for server in &mut servers {
            let voted_row = rows.iter().position(|&row| server.vote == Some(NodeId(row as u16)));
            server.vote = voted_row.map(|row| NodeId(row as u16));
        }
        let names = rows.map(|row| self.names[row].clone());
        Drawing {
            names: names.into(),
            servers: servers.into(),
            indexes: self.indexes.clone(),
            size: self.size,
        }
    }
}
