//! A run that starts from given logs.

use super::{Config, is_default};
use crate::cluster::member::{Content, File, Member, MemberConfig};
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
    /// `currentTerm`; see [`current_terms`] for the default.
    #[serde(skip_serializing_if = "is_default")]
    pub term: Option<u64>,
    /// `votedFor`.
    #[serde(skip_serializing_if = "is_default")]
    pub vote: Option<NodeId>,
    /// `commitIndex`.
    #[serde(skip_serializing_if = "is_default")]
    pub commit: u64,
    /// True if it won the election of its term.
    #[serde(skip_serializing_if = "is_default")]
    pub leader: bool,
    /// True if it is down.
    #[serde(skip_serializing_if = "is_default")]
    pub crashed: bool,
}

impl ServerState {
    /// Parses the words of a row such as `1 1 2 term 3 vote S2 commit 1 crashed`. `server` finds a server by its name.
    pub fn parse(text: &str, server: &dyn Fn(&str) -> Option<NodeId>) -> Result<ServerState, String> {
        let mut state = ServerState::default();
        let mut words =
            text.split_whitespace().filter(|&word| !["for", "old", "new", "stale"].contains(&word));
        while let Some(word) = words.next() {
            let mut number = || {
                words
                    .next()
                    .and_then(|next| next.parse().ok())
                    .ok_or_else(|| format!("“{word}” needs a number"))
            };
            match word.to_ascii_lowercase().as_str() {
                "term" | "currentterm" if state.term.is_none() => state.term = Some(number()?),
                "commit" | "commitindex" => state.commit = number()?,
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
                term => match term.strip_prefix('t').unwrap_or(term).parse() {
                    Ok(0) => {
                        return Err("terms start at 1. Leave out a dummy entry, and write _ for a gap".into());
                    }
                    Ok(term) => state.log.push(term),
                    Err(_) => {
                        return Err(format!(
                            "“{word}” is not a term. Write one number for each entry, then any of: leader, crashed, term 3, vote S2, commit 2"
                        ));
                    }
                },
            }
        }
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
}

/// Returns the term of each server, which is by default the highest of all. A leader without a term is in the highest or the next if it can
/// have won that. Otherwise it is a stale leader, in the term of its last entry.
pub fn current_terms(servers: &[ServerState]) -> Vec<u64> {
    let rank = |log: &[u64]| (log.last().copied().unwrap_or(0), log.len());
    let highest = servers.iter().flat_map(|one| one.log.iter().chain(&one.term)).copied().max().unwrap_or(0);
    let can_have_won = |leader: &ServerState, term: u64| {
        let elected_with = rank(&leader.log[..leader.log.partition_point(|&entry| entry < term)]);
        let others = || {
            servers.iter().filter(|other| !leader.log.starts_with(&other.log)).map(|other| rank(&other.log))
        };
        term > 0
            && others().all(|(last, _)| last < term)
            && 2 * others().filter(|&other| other > elected_with).count() < servers.len()
    };
    let is_led = servers.iter().any(|one| one.leader && !one.crashed && one.term == Some(highest));
    let newest = (servers.iter().enumerate().filter(|(_, one)| one.leader && one.term.is_none() && !is_led))
        .max_by_key(|(_, one)| (!one.crashed, rank(&one.log).0))
        .and_then(|(at, one)| {
            let is_taken = |term| {
                servers.iter().any(|other| {
                    other.leader
                        && !core::ptr::eq(other, one)
                        && other.term.unwrap_or(rank(&other.log).0) == term
                })
            };
            Some((at, (highest..highest + 2).find(|&term| !is_taken(term) && can_have_won(one, term))?))
        });
    let assumed = |at: usize, one: &ServerState| match newest {
        Some((leader, term)) if leader == at || !one.leader => term,
        _ if one.leader => rank(&one.log).0.max(1),
        _ => highest,
    };
    servers.iter().enumerate().map(|(at, one)| one.term.unwrap_or_else(|| assumed(at, one))).collect()
}

/// Puts the servers of a new world into the states of `config.logs`.
pub(in crate::cluster) fn restore(config: &Config, world: &mut World<Member>) -> Result<(), String> {
    let servers = &config.logs;
    if !servers.is_empty() && (servers.len() != usize::from(config.servers) || config.program.is_some()) {
        return Err("`logs` needs one row for each server, and the built-in Raft".into());
    }
    servers.iter().try_for_each(ServerState::check_size)?;
    for ((id, state), term) in (0..).map(NodeId).zip(servers).zip(current_terms(servers)) {
        let is_in_order = state.log.is_sorted() && state.log.iter().all(|entry| (1..=term).contains(entry));
        if !is_in_order || state.commit > state.log.len() as u64 || state.vote >= Some(NodeId(config.servers))
        {
            return Err(format!(
                "S{} cannot start: its terms must be in order, its commit index within its log, and its vote for a server",
                id.0 + 1
            ));
        }
        let mut log = Log::new();
        for &term in &state.log {
            log.push(Entry { term: Term(term), content: raft::Content::NoOp });
        }
        let voted_for = if state.leader { Some(id) } else { state.vote };
        let saved = HardState { current_term: Term(term), voted_for, log, snapshot: None };
        let mut files = Files::<Member>::new();
        files.insert(File::Server(raft::File::State), Content::Server(saved));
        world.restore(id, files, |mut config| {
            if let MemberConfig::Server(server) = &mut config {
                (server.raft.boots_as_leader, server.raft.boots_with_commit) = (state.leader, state.commit);
            }
            (!state.crashed).then_some(config)
        });
    }
    Ok(())
}
