//! Says what is true instead of a fact that does not hold, for the author of the line.

use super::event::how_often;
use super::fact::{ClusterMoment, Fact, Quantity, shortened, terms_of, written_answer};
use super::flights::in_flight;
use super::{NodeName, notes};
use crate::base::counted;
use crate::base::join_with_and;
use crate::cluster::nodes::View;
use crate::cluster::roster::server;
use crate::node::NodeId;
use crate::protocols::kv::ServerView;
use crate::protocols::raft::Role;
use crate::protocols::raft::members::Members;
use alloc::format;
use alloc::string::{String, ToString as _};
use alloc::vec;
use alloc::vec::Vec;

/// An error quotes the output of a job up to this many bytes.
const MAX_QUOTED_OUTPUT: usize = 200;

/// An error lists the terms of at most this many entries.
const MAX_LISTED_TERMS: usize = 16;

impl ClusterMoment<'_> {
    /// Describes the part of the cluster that the fact `instead_of` is about, and all violations.
    pub(super) fn describe_state(&self, instead_of: &Fact) -> String {
        // A cluster has this checker only if it runs a user's own protocol.
        if let Some(claims) = self.monitor.claims() {
            return self.describe_protocol(claims, instead_of);
        }
        // `S1 is leader` parses like `P1 is prepared`, and is false even while S1 leads.
        if let Fact::Shows(node, label) = instead_of
            && (self.resolve)(node).is_ok_and(|id| self.servers().any(|server| server == id))
        {
            return format!(
                "`is {label}` is not a fact about a server: use one such as `S1 leads`, `S1 follows` or `S1 crashed`"
            );
        }

        let violations = self.monitor.verdicts().violations().iter().map(|violation| violation.to_string());
        let mut clauses: Vec<String> = Vec::new();
        for clause in self.clauses(instead_of).into_iter().chain(violations) {
            let clause = clause.trim_end_matches('.');
            if !clauses.iter().any(|known| known == clause) {
                clauses.push(clause.into());
            }
        }
        if clauses.is_empty() {
            clauses.push("no property is violated".into());
        }
        format!("At {}, {}.", self.world.now(), clauses.join("; "))
    }

    fn clauses(&self, fact: &Fact) -> Vec<String> {
        match fact {
            Fact::Not(fact) => self.clauses(fact),
            Fact::All(facts) => {
                let false_ones = facts.iter().filter(|fact| self.is(fact) != Ok(true));
                false_ones.flat_map(|fact| self.clauses(fact)).collect()
            }
            Fact::Leader { .. }
            | Fact::NoLeader
            | Fact::TwoLeaders
            | Fact::SameLeader
            | Fact::OneLeaderATerm
            | Fact::ServersDown(_) => self.of_all_servers(role),
            Fact::SplitVote => self.of_all_servers(|name, view| self.vote(name, view)),
            Fact::EqualLogs | Fact::LacksEntry(_) | Fact::Uncommitted => self.of_all_servers(log),
            Fact::Broken(_) | Fact::AllHold | Fact::Protocol(_) => Vec::new(),
            Fact::InFlight { .. } => {
                vec![format!("in flight are: {}", in_flight(self.world, self.monitor.roster()))]
            }
            Fact::Happened(happened) => {
                let count = self.count(happened).unwrap_or(0);
                let event = happened.describe(count, &|name| self.name_of(name));
                vec![format!("{event} since the last narration")]
            }
            Fact::Throughput(..) => vec![format!("the throughput is {}", self.throughput())],
            Fact::Configuration(_) | Fact::Shard { .. } => {
                let current = self.monitor.sharding().map(|sharding| sharding.current().number);
                Vec::from_iter(current.map(|number| format!("configuration {number} is current")))
            }
            Fact::BusyWorker
            | Fact::Reissued
            | Fact::MapsDone(_)
            | Fact::ReduceBegun
            | Fact::ReduceFetched
            | Fact::ReduceComputing
            | Fact::Counted { .. }
            | Fact::JobDone
            | Fact::OutputEquals
            | Fact::Output(_) => self.of_job(fact),
            Fact::Leads(node)
            | Fact::Follows(node)
            | Fact::Stands(node)
            | Fact::Crashed(node)
            | Fact::Down(node)
            | Fact::VotedFor { node, .. }
            | Fact::Terms { node, .. }
            | Fact::EntryTerm { node, .. }
            | Fact::Members { node, .. }
            | Fact::Noted { node, .. }
            | Fact::Number { node, .. }
            | Fact::Value { node, .. }
            | Fact::SnapshotValue { node, .. }
            | Fact::Shows(node, _)
            | Fact::Waits(node)
            | Fact::Holds { client: node, .. }
            | Fact::Answer { client: node, .. }
            | Fact::Latency(node, ..) => vec![self.of_node(node, fact).unwrap_or_else(|why| why)],
        }
    }

    fn of_node(&self, word: &NodeName, fact: &Fact) -> Result<String, String> {
        let node = (self.resolve)(word)?;
        let name = self.name_of(word);
        Ok(match (fact, self.world.view(node)) {
            (Fact::Noted { .. }, _) => self.notes_of(node, &name),
            (Fact::Number { what, .. }, _) if let Some(number) = self.number(*what, word)? => {
                let entry = if matches!(what, Quantity::Term | Quantity::SavedTerm) { "" } else { "entry " };
                format!("{} of {name} is {entry}{number}", what.noun())
            }
            (_, None) => format!("{name} is down"),
            (Fact::Crashed(_) | Fact::Down(_), _) => format!("{name} is running"),
            (_, Some(View::Server(view))) => self.of_server(&name, view, fact),
            (_, Some(View::Client(view))) => match (fact, view.history.last()) {
                (Fact::Holds { lock, .. }, _) => {
                    let holds = if self.is(fact)? { "holds" } else { "does not hold" };
                    format!("{name} {holds} the lock {lock}")
                }
                (Fact::Latency(..), Some(last)) => {
                    format!("the last operation of {name} took {}", last.returned_at.since(last.called_at))
                }
                _ if view.pending.is_some() => format!("{name} waits"),
                (_, Some(last)) => format!("{name} has the answer {}", written_answer(&last.reply)),
                (_, None) => format!("{name} has had no answer"),
            },
            _ => format!("{name} is {}", self.shown(word)?.as_deref().unwrap_or("running")),
        })
    }

    fn of_server(&self, name: &str, view: &ServerView, fact: &Fact) -> String {
        let stored = |key: &str, place: &str, value: Option<String>| match value {
            Some(value) => format!("{key} {place} {name} is {}", shortened(&value)),
            None => format!("{key} {place} {name} has no value"),
        };
        match fact {
            Fact::VotedFor { .. } => self.vote(name, view),
            Fact::Terms { .. } | Fact::EntryTerm { .. } => log(name, view),
            Fact::Value { key, .. } => {
                stored(key, "on", view.store.get(&key.as_str().into()).map(|value| value.as_str().into()))
            }
            Fact::SnapshotValue { key, node, .. } => {
                stored(key, "in the snapshot of", self.snapshot_value(node, key).ok().flatten())
            }
            Fact::Members { .. } => {
                let Members { voters, next } = self.monitor.roster().members_in(Some(&view.raft.log));
                let next = next.map(|next| format!(", changing to {}", self.names(&next)));
                format!(
                    "the members that {name} knows are {}{}",
                    self.names(&voters),
                    next.unwrap_or_default()
                )
            }
            _ => role(name, view),
        }
    }

    fn of_all_servers(&self, describe: impl Fn(&str, &ServerView) -> String) -> Vec<String> {
        let clause = |node| {
            let name = self.monitor.roster().name(node);
            server(self.world, node).map_or_else(|| format!("{name} is down"), |view| describe(&name, view))
        };
        let clauses: Vec<String> = self.servers().map(clause).collect();
        if clauses.is_empty() { vec!["the cluster has no server".into()] } else { clauses }
    }

    fn of_job(&self, fact: &Fact) -> Vec<String> {
        let Some(job) = self.job() else { return vec!["no running coordinator has a job".into()] };
        if let Fact::Counted { name, .. } = fact {
            return vec![format!("the job has counted {} {name}", job.counters.get(name))];
        }

        let maps = format!("{} of {}", job.maps_completed, counted(job.maps.len(), "map"));
        let reduces = format!("{} of {}", job.reduces_completed, counted(job.reduces.len(), "reduce"));
        let mut clauses = vec![format!("the job has completed {maps} and {reduces}")];
        let output = self.output().filter(|output| (1..=MAX_QUOTED_OUTPUT).contains(&output.len()));
        clauses.extend(output.map(|output| format!("the output is {}", serde_json::Value::from(output))));
        clauses
    }

    fn notes_of(&self, node: NodeId, name: &str) -> String {
        let own = self.tally.notes.iter().filter(|((noting, _), _)| *noting == node);
        let own: Vec<String> =
            own.map(|((_, note), &count)| format!("{} {}", notes::name(*note), how_often(count))).collect();
        let listed = if own.is_empty() { "nothing".into() } else { join_with_and(&own) };
        format!("{name} has noted {listed} since the last narration")
    }

    fn vote(&self, name: &str, view: &ServerView) -> String {
        let term = view.raft.current_term;
        match view.raft.voted_for {
            Some(candidate) => format!("{name} has voted for {} in term {term}", self.names(&[candidate])),
            None => format!("{name} has not voted in term {term}"),
        }
    }

    fn servers(&self) -> impl Iterator<Item = NodeId> {
        self.monitor.roster().servers()
    }

    fn name_of(&self, word: &NodeName) -> String {
        (self.resolve)(word)
            .map_or_else(|_| word.0.clone(), |node| self.monitor.roster().name_in_sentence(node))
    }

    fn names(&self, nodes: &[NodeId]) -> String {
        join_with_and(&nodes.iter().map(|&node| self.monitor.roster().name(node)).collect::<Vec<_>>())
    }
}

fn role(name: &str, view: &ServerView) -> String {
    let term = view.raft.current_term;
    match view.raft.role {
        Role::Follower => format!("{name} is a follower in term {term}"),
        Role::Candidate { .. } => format!("{name} is a candidate in term {term}"),
        Role::Leader { .. } => format!("{name} leads term {term}"),
    }
}

fn log(name: &str, view: &ServerView) -> String {
    let (base, last) = (view.raft.log.base_index(), view.raft.log.last_index());
    let terms: Vec<String> = terms_of(view).take(MAX_LISTED_TERMS + 1).map(|term| term.to_string()).collect();
    let snapshot = if base == 0 { String::new() } else { format!("a snapshot up to entry {base} and ") };
    let entries = match terms.len() {
        0 => "no entries".into(),
        1 => format!("an entry of term {}", terms[0]),
        2..=MAX_LISTED_TERMS => format!("entries of terms {}", terms.join(" ")),
        _ => format!("entries up to index {last}"),
    };
    format!("{name} has {snapshot}{entries}")
}
