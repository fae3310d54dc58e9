//! The state that a user asks about.

use serde::{Deserialize, Serialize};
use splitbrain::cluster::initial::{ServerState, current_terms};
use std::fmt;

/// The logs of a cluster, with whatever else is known of its servers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Drawing {
    /// The label of each row.
    pub names: Vec<String>,
    /// The rows. Their commit indexes count columns.
    #[cfg_attr(
        feature = "typescript",
        tsify(type = "(NonNullable<Config['logs']>[number] & { log: number[] })[]")
    )]
    pub servers: Vec<ServerState>,
    /// The index of each column; empty if they count from 1.
    pub indexes: Vec<u64>,
    /// The number of servers in the cluster, drawn or not, if the line `servers: 5` states it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", tsify(optional))]
    pub size: Option<usize>,
}

/// A log's last term and its length, by which §5.4.1 decides which log is more up to date.
pub(crate) type Rank = (u64, usize);

pub(crate) fn rank(log: &[u64]) -> Rank {
    (log.last().copied().unwrap_or(0), log.len())
}

pub(crate) fn list(names: impl IntoIterator<Item = String>) -> String {
    splitbrain::base::join_with_and(&names.into_iter().collect::<Vec<_>>())
}

impl Drawing {
    /// Returns a sentence for each thing that the answers assume.
    pub fn assumptions(&self) -> Vec<String> {
        let cluster = match self.undrawn() {
            0 => "This is the whole cluster".into(),
            _ => format!("The rows are {} of {} servers", self.servers.len(), self.cluster_size()),
        };
        let mut sentences = vec![format!("{cluster}, so a majority is {}.", self.majority())];
        let unknown = self.servers_where(|s| self.servers[s].term.is_none());
        if !unknown.is_empty() {
            let who = if unknown.len() == self.servers.len() {
                "All drawn servers"
            } else {
                "Servers without a term"
            };
            let (terms, latest) = (self.terms(), self.latest_term());
            let stale = unknown.iter().filter(|&&s| terms[s] < latest);
            let stale = list(stale.map(|&s| format!("{} was leader of term {}", self.names[s], terms[s])));
            sentences.push(format!(
                "{who} are in term {latest}{}{stale}.",
                if stale.is_empty() { "" } else { ", except that " }
            ));
        }
        if !self.servers.iter().any(|server| server.leader) {
            sentences.push("No drawn server is leader.".into());
        }
        if !self.indexes.is_empty() {
            sentences
                .push("Entries that are not drawn are left out, so a run numbers the columns from 1.".into());
        }
        sentences.push("No election is in progress, no message is in flight, and all rules are on.".into());
        sentences
    }

    /// Returns the number of servers. Those that are not drawn are numbered after the rows.
    pub(crate) fn cluster_size(&self) -> usize {
        self.servers.len().max(self.size.unwrap_or(0))
    }

    /// Returns the number of servers that are not drawn.
    pub(crate) fn undrawn(&self) -> usize {
        self.cluster_size() - self.servers.len()
    }

    /// Returns the same rows in a cluster of this size.
    pub fn with_size(&self, size: usize) -> Drawing {
        Drawing { size: Some(size), ..self.clone() }
    }

    /// Returns a row's label. A server that is not drawn gets a name that no row has.
    pub(crate) fn name(&self, server: usize) -> String {
        let is_free = |name: &String| !self.names.iter().any(|label| label.eq_ignore_ascii_case(name));
        let further = (self.names.len() + 1..).map(|number| format!("S{number}")).filter(is_free);
        self.names.iter().cloned().chain(further).nth(server).unwrap_or_default()
    }

    pub(crate) fn majority(&self) -> usize {
        self.cluster_size() / 2 + 1
    }

    pub(crate) fn servers_where(&self, test: impl Fn(usize) -> bool) -> Vec<usize> {
        (0..self.servers.len()).filter(|&server| test(server)).collect()
    }

    pub(crate) fn leads(&self, server: usize) -> bool {
        self.servers[server].leader && !self.servers[server].crashed
    }

    /// Returns the given or assumed term of each row.
    pub(crate) fn terms(&self) -> Vec<u64> {
        // A server that is not drawn can have voted for any leader, like one with an empty log.
        let mut cluster = self.servers.clone();
        cluster.resize(self.cluster_size(), ServerState::default());
        current_terms(&cluster)[..self.servers.len()].to_vec()
    }

    pub(crate) fn latest_term(&self) -> u64 {
        self.terms().into_iter().max().unwrap_or(0)
    }

    /// Returns the index of the last entry of a log with this length.
    pub(crate) fn index(&self, length: usize) -> u64 {
        let known = &self.indexes[..length.min(self.indexes.len())];
        known.last().unwrap_or(&0).saturating_add((length - known.len()) as u64)
    }

    pub(crate) fn list(&self, servers: &[usize]) -> String {
        list(servers.iter().map(|&server| self.names[server].clone()))
    }
}

impl fmt::Display for Drawing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.indexes.is_empty() {
            writeln!(f, "index: {}", spaced(&self.indexes))?;
        }
        for (name, server) in self.names.iter().zip(&self.servers) {
            let mut server = server.clone();
            server.commit = self.index(server.commit as usize);
            let row = server.format(&|vote| {
                self.names.get(vote.index()).map_or("?".into(), |name| name.replace(' ', ""))
            });
            let role = if crate::parse::needs_role(name) && !server.leader { " follower" } else { "" };
            writeln!(f, "{name}: {}{role}", if row.is_empty() { "empty" } else { &row })?;
        }
        if let Some(size) = self.size {
            writeln!(f, "servers: {size}")?;
        }
        Ok(())
    }
}

pub(crate) fn spaced(numbers: &[u64]) -> String {
    numbers.iter().map(u64::to_string).collect::<Vec<_>>().join(" ")
}
