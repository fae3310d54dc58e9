//! A run that starts from given logs.

use super::{Config, is_default};
use crate::base::spelling::{nearest, offer};
use crate::cluster::nodes::{AnyNode, AnyNodeConfig, Content, File};
use crate::node::{Files, NodeId};
use crate::protocols::raft::{self, Entry, HardState, Log, Term};
use crate::sim::World;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

const MAX_ENTRIES: usize = 200;
const MAX_TERM: u64 = 9_999;

/// The state of one server at the start of a run. Its entries are no-ops.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ServerState {
    /// The term of each entry. A drawing can have a gap, which is 0; a run cannot.
    pub log: Vec<u64>,
    /// The server's `currentTerm`; see [`current_terms`] for the default.
    #[serde(skip_serializing_if = "is_default")]
    pub term: Option<u64>,
    /// The server's `votedFor`.
    #[serde(skip_serializing_if = "is_default")]
    pub vote: Option<NodeId>,
    /// The server's `commitIndex`.
    #[serde(skip_serializing_if = "is_default")]
    pub commit: u64,
    /// True if the server won the election of its term.
    #[serde(skip_serializing_if = "is_default")]
    pub leader: bool,
    /// True if the server is down.
    #[serde(skip_serializing_if = "is_default")]
    pub crashed: bool,
}

impl ServerState {
    /// Parses the words of a row such as `1 1 2 term 3 vote S2 commit 1 crashed`. `server` finds a server by
    /// its name.
    pub fn parse(text: &str, server: &dyn Fn(&str) -> Option<NodeId>) -> Result<ServerState, String> {
        let mut state = ServerState::default();
        let mut words =
            text.split_whitespace().filter(|&word| !["for", "old", "new", "stale"].contains(&word));
        while let Some(word) = words.next() {
            match word.to_ascii_lowercase().as_str() {
                "term" | "currentterm" if state.term.is_none() => {
                    state.term = Some(number_after(word, words.next())?)
                }
                "commit" | "commitindex" => state.commit = number_after(word, words.next())?,
                "vote" | "voted" | "votedfor" => {
                    let vote = words.next().and_then(server);
                    state.vote = Some(vote.ok_or_else(|| {
                        format!("“{word}” needs the name of a server; leave it out if there is no vote")
                    })?);
                }
                "leader" => state.leader = true,
                "crashed" | "down" | "dead" => state.crashed = true,
                "follower" | "empty" => {}
                "_" | "-" | "." => state.log.push(0),
                _ => state.log.push(entry_term(word)?),
            }
        }

        // Gaps at the end of a row are no entries.
        while state.log.pop_if(|term| *term == 0).is_some() {}
        state.check_size().map(|()| state)
    }

    /// Returns the text that [`ServerState::parse`] reads.
    pub fn format(&self, name: &dyn Fn(NodeId) -> String) -> String {
        let mut words: Vec<String> =
            self.log.iter().map(|&term| if term == 0 { "_".into() } else { format!("{term}") }).collect();
        words.extend(self.leader.then(|| "leader".into()));
        words.extend(self.term.map(|term| format!("term {term}")));
        words.extend(self.vote.map(|vote| format!("vote {}", name(vote))));
        words.extend((self.commit > 0).then(|| format!("commit {}", self.commit)));
        words.extend(self.crashed.then(|| "crashed".into()));
        words.join(" ")
    }

    fn check_size(&self) -> Result<(), String> {
        if self.log.len() > MAX_ENTRIES || self.log.iter().chain(&self.term).any(|&term| term > MAX_TERM) {
            return Err(format!("a log can have at most {MAX_ENTRIES} entries, with terms up to {MAX_TERM}"));
        }
        Ok(())
    }

    fn last_term(&self) -> u64 {
        last_entry(&self.log).0
    }
}

/// Parses the number that follows `word` in a row.
fn number_after(word: &str, number: Option<&str>) -> Result<u64, String> {
    let number = number.and_then(|text| text.parse().ok());
    number.ok_or_else(|| format!("“{word}” needs a number"))
}

/// Parses the term of an entry: `3` or `T3`.
fn entry_term(word: &str) -> Result<u64, String> {
    match word.strip_prefix(['t', 'T']).unwrap_or(word).parse() {
        Ok(0) => Err("terms start at 1. Leave out a dummy entry, and write _ for a gap".into()),
        Ok(term) => Ok(term),
        Err(_)
            if let near @ [_, ..] = &nearest(word, &["leader", "crashed", "term", "vote", "commit"])[..]
                && near != [word] =>
        {
            Err(offer(&format!("“{word}” is not a term"), near))
        }
        Err(_) => Err(format!(
            "“{word}” is not a term. Write one number for each entry, then any of: leader, crashed, term 3, vote S2, commit 2"
        )),
    }
}

/// Returns the term of each server, which is by default the highest of all. A leader without a term is in the
/// highest or the next if it can have won that. Otherwise it is a stale leader, in the term of its last
/// entry.
pub fn current_terms(servers: &[ServerState]) -> Vec<u64> {
    let all_terms = servers.iter().flat_map(|server| server.log.iter().chain(&server.term));
    let highest = all_terms.copied().max().unwrap_or(0);
    let newest = newest_leader(servers, highest);

    let assumed_term = |index: usize, server: &ServerState| match newest {
        Some((leader, term)) if leader == index || !server.leader => term,
        _ if server.leader => server.last_term().max(1),
        _ => highest,
    };
    let term = |(index, server): (usize, &ServerState)| server.term.unwrap_or(assumed_term(index, server));
    servers.iter().enumerate().map(term).collect()
}

/// Returns the index and the term of the leader that has won the latest election, if its term is not given
/// and it can have won the term `highest` or the next.
fn newest_leader(servers: &[ServerState], highest: u64) -> Option<(usize, u64)> {
    if servers.iter().any(|server| server.leader && !server.crashed && server.term == Some(highest)) {
        return None;
    }

    // A running leader is preferred to a crashed one, and then the leader with the later entries.
    let without_term =
        servers.iter().enumerate().filter(|(_, server)| server.leader && server.term.is_none());
    let (index, leader) = without_term.max_by_key(|(_, server)| (!server.crashed, server.last_term()))?;

    let term = (highest..highest + 2)
        .find(|&term| !has_other_leader(servers, index, term) && can_have_won(servers, leader, term))?;
    Some((index, term))
}

/// Returns true if a server other than the one with the index `except` is the leader of `term`.
fn has_other_leader(servers: &[ServerState], except: usize, term: u64) -> bool {
    let mut other_leaders =
        servers.iter().enumerate().filter(|&(index, server)| index != except && server.leader);
    other_leaders.any(|(_, leader)| leader.term.unwrap_or(leader.last_term()) == term)
}

/// Returns true if the logs allow that `leader` has won the election of `term` (§5.4.1).
fn can_have_won(servers: &[ServerState], leader: &ServerState, term: u64) -> bool {
    let older_entries = leader.log.partition_point(|&entry| entry < term);
    let elected_with = last_entry(&leader.log[..older_entries]);

    // A server whose log is a prefix of the leader's may have received its entries after the election.
    let diverging = servers.iter().filter(|other| !leader.log.starts_with(&other.log));
    let are_all_older = diverging.clone().all(|other| other.last_term() < term);
    let refusals = diverging.filter(|other| last_entry(&other.log) > elected_with).count();

    term > 0 && are_all_older && 2 * refusals < servers.len()
}

/// Returns the term and the index of a log's last entry. The greater pair belongs to the more up-to-date log.
fn last_entry(log: &[u64]) -> (u64, usize) {
    (log.last().copied().unwrap_or(0), log.len())
}

/// Parses what follows `log` in a story, such as `S1: 1 1 2 leader`, and adds that server to the cluster.
pub(super) fn read_line(text: &str, config: &mut Config) -> Result<(), String> {
    let label = format!("S{}:", config.logs.len() + 1);
    let Some(row) = text.strip_prefix(&label) else {
        return Err(format!("the next line of the logs must begin with `log {label}`"));
    };
    let server = |name: &str| {
        let number: u16 = name.strip_prefix('S')?.parse().ok()?;
        number.checked_sub(1).map(NodeId)
    };

    config.logs.push(ServerState::parse(&row.replace(',', " "), &server)?);
    config.servers = config.logs.len() as u16;
    Ok(())
}

/// Returns the line of each server in a story.
pub(super) fn write_lines(config: &Config) -> Vec<String> {
    let name = |server| config.roster().name(server);
    (1..).zip(&config.logs).map(|(number, state)| format!("log S{number}: {}", state.format(&name))).collect()
}

/// Puts the servers of a new world into the states of `config.logs`.
pub(in crate::cluster) fn restore(config: &Config, world: &mut World<AnyNode>) -> Result<(), String> {
    let servers = &config.logs;
    if !servers.is_empty() && (servers.len() != usize::from(config.servers) || config.program.is_some()) {
        return Err("`logs` needs one row for each server, and the built-in Raft".into());
    }
    servers.iter().try_for_each(ServerState::check_size)?;

    for ((id, state), term) in (0..).map(NodeId).zip(servers).zip(current_terms(servers)) {
        let is_in_order = state.log.is_sorted() && state.log.iter().all(|entry| (1..=term).contains(entry));
        let commits_beyond_log = state.commit > state.log.len() as u64;
        let votes_for_no_server = state.vote >= Some(NodeId(config.servers));
        if !is_in_order || commits_beyond_log || votes_for_no_server {
            return Err(format!(
                "S{} cannot start: its terms must be in order, its commit index within its log, and its vote for a server",
                id.0 + 1
            ));
        }

        world.restore(id, files(id, state, Term(term)), |mut config| {
            if let AnyNodeConfig::Server(server) = &mut config {
                server.raft.boots_as_leader = state.leader;
                server.raft.boots_with_commit = state.commit;
            }
            (!state.crashed).then_some(config)
        });
    }
    Ok(())
}

/// Returns the files on the disk of the server `id`.
fn files(id: NodeId, state: &ServerState, current_term: Term) -> Files<AnyNode> {
    let mut log = Log::new();
    for &term in &state.log {
        log.push(Entry { term: Term(term), content: raft::Content::NoOp });
    }
    let voted_for = if state.leader { Some(id) } else { state.vote };
    let saved = HardState { current_term, voted_for, log, snapshot: None };

    let mut files = Files::<AnyNode>::new();
    files.insert(File::Server(raft::File::State), Content::Server(saved));
    files
}
