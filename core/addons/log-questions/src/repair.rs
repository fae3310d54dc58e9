//! How a leader repairs the log of each follower (§5.3). The engine runs the two servers, and this module
//! records their messages.

use crate::Drawing;
use crate::drawing::rank;
use crate::story::Story;
use serde::Serialize;
use splitbrain::base::time::Time;
use splitbrain::cluster::{Monitor, nodes};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv;
use splitbrain::protocols::raft::{Appended, Message};
use splitbrain::sim::Cause;
use splitbrain::sim::timeline::Timeline;
use std::cmp::Reverse;
use std::ops::Range;

/// The longest repair has ended by this time, and the second heartbeat has not been sent.
const END: Time = Time(9_000_000);

/// The follower in the run of a pair.
const FOLLOWER: NodeId = NodeId(1);

/// How a leader repairs one follower. Its `nextIndex` starts just after its last entry, as after an election.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Repair {
    /// The follower's row, from 0.
    pub row: usize,
    /// What happens to the log, or why there is no repair. The sentence goes on from the follower's name.
    pub summary: String,
    /// The requests with the fast back-up; empty if there is no repair.
    pub fast: Vec<RepairRound>,
    /// The requests if each refusal lowers `nextIndex` by one; empty if there is no repair.
    pub slow: Vec<RepairRound>,
}

/// One AppendEntries request with its reply. The indexes are those of the drawing.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct RepairRound {
    /// The index of the entry before the new ones.
    pub prev_log_index: u64,
    /// The term of that entry; 0 if it is before the first column.
    pub prev_log_term: u64,
    /// True if the request passes the consistency check.
    pub accepted: bool,
    /// What the follower does. The sentence goes on from its name.
    pub reply: String,
    /// The leader's `nextIndex` after the reply.
    pub next_index: u64,
    /// The follower's log after the request.
    pub log: Vec<u64>,
    /// When the request arrives.
    #[serde(skip)]
    pub(crate) at: Time,
}

impl Drawing {
    /// Returns the running leaders, latest first. Without one, returns the servers that may win an election,
    /// most up to date first.
    pub fn possible_leaders(&self) -> Vec<usize> {
        let terms = self.terms();
        let mut leaders = self.servers_where(|row| self.leads(row));
        leaders.sort_by_key(|&row| Reverse(terms[row]));
        if leaders.is_empty() {
            let candidacies = self.candidacies();
            leaders = self.servers_where(|row| candidacies[row].wins || candidacies[row].depends);
            leaders.sort_by_key(|&row| Reverse(rank(&self.servers[row].log)));
        }
        leaders
    }

    /// Returns the repair of each other row by one of the [`Drawing::possible_leaders`].
    pub fn repairs(&self, leader: usize) -> Result<Vec<Repair>, String> {
        let led = self.led_by(leader)?;
        let repair = |row| {
            let none = |summary| Repair { row, summary, fast: Vec::new(), slow: Vec::new() };
            led.repair(leader, row).unwrap_or_else(none)
        };
        Ok(self.servers_where(|row| row != leader).into_iter().map(repair).collect())
    }

    /// Returns a story with a stop for each request of one repair.
    pub fn repair_story(&self, leader: usize, follower: usize, fast_backup: bool) -> Result<String, String> {
        let mut led = self.led_by(leader)?;
        if follower == leader || follower >= self.servers.len() {
            return Err("The follower must be one of the other rows.".into());
        }
        let pair = led.pair_to_repair(leader, follower);
        if let Some(why) = pair.why_no_repair() {
            return Err(format!("{} {why}", self.names[follower]));
        }

        // A run numbers the columns from 1.
        let rounds = Drawing { indexes: Vec::new(), ..pair.clone() }.record(fast_backup)?;
        led.servers[follower].crashed = false;
        if led.contradictions().is_empty() {
            Story::of_repair(&led, [leader, follower], &rounds, fast_backup)
        } else {
            Story::of_repair(&pair, [0, 1], &rounds, fast_backup)
        }
    }

    /// Returns the drawing with all terms given. If the server is no leader, it has just won a new term.
    fn led_by(&self, leader: usize) -> Result<Drawing, String> {
        if !self.possible_leaders().contains(&leader) {
            return Err("Choose a running leader, or, if there is none, a server that can win.".into());
        }
        let new_term = self.latest_term() + 1;
        let mut led = self.clone();
        for (row, term) in self.terms().into_iter().enumerate() {
            let server = &mut led.servers[row];
            if self.leads(leader) {
                server.term = Some(term);
            } else {
                server.term = Some(new_term);
                server.vote = None;
                server.leader = row == leader;
            }
        }
        Ok(led)
    }

    /// Records the repair of one row. An error is the summary of why there is none.
    fn repair(&self, leader: usize, row: usize) -> Result<Repair, String> {
        let pair = self.pair_to_repair(leader, row);
        if let Some(summary) = pair.why_no_repair() {
            return Err(summary);
        }
        let record = |fast_backup| pair.record(fast_backup).map_err(|why| format!("has no repair. {why}"));
        let fast = record(true)?;
        let slow = record(false)?;

        let before = &self.servers[row].log;
        let after = fast.last().map_or(before, |round| &round.log);
        let surplus = self.servers[leader].log.len()..after.len();
        let result = match self.change(before, after) {
            Some(change) => change,
            None if surplus.is_empty() => "has the leader's log already".into(),
            None => format!("keeps {} until the leader sends a new entry", self.name_entries(surplus)),
        };
        let when = if self.servers[row].crashed { "restarts, and then " } else { "" };
        Ok(Repair { row, summary: format!("{when}{result}."), fast, slow })
    }

    /// Returns the leader and the running follower, with a third server that can have elected the leader.
    fn pair_to_repair(&self, leader: usize, follower: usize) -> Drawing {
        let mut pair = self.pair([leader, follower]).with_size(3);
        for server in &mut pair.servers {
            server.crashed = false;
            // These two change no request or reply, and may need a larger cluster to be consistent.
            server.commit = 0;
            server.vote = None;
        }
        pair
    }

    /// Returns why the leader of a pair does not repair its follower.
    fn why_no_repair(&self) -> Option<String> {
        if let Some(found) = self.contradictions().first() {
            return Some(format!("has no repair, because the two rows break a rule: {}.", found.rule));
        }
        let terms = self.terms();
        let is_stale = terms[0] < terms[1];
        is_stale.then(|| {
            format!("is in term {}, so it refuses, and the leader of term {} steps down.", terms[1], terms[0])
        })
    }

    /// Runs a pair, and returns the leader's requests to the follower.
    fn record(&self, fast_backup: bool) -> Result<Vec<RepairRound>, String> {
        let mut run = Timeline::<Monitor>::open(Story::config_of_repair(self, fast_backup)?)?;
        let mut rounds: Vec<RepairRound> = Vec::new();
        let mut request = None;
        while run.step(END) {
            let step = run.world().last_step();
            let Cause::Arrival { from, to, body: nodes::Message::Kv(kv::Message::Raft(message)), .. } =
                &step.cause
            else {
                continue;
            };
            match *message {
                Message::AppendEntries { prev_log_index, prev_log_term, .. } if *to == FOLLOWER => {
                    request = Some((step.at, prev_log_term.0));
                    // Each request shows the `nextIndex` that the previous reply has led to.
                    if let Some(previous) = rounds.last_mut() {
                        previous.next_index = self.index(prev_log_index as usize + 1);
                    }
                }
                Message::AppendReply { prev_log_index, ref outcome, .. } if *from == FOLLOWER => {
                    let (at, prev_log_term) = request.take().expect("a reply follows its request");
                    let before = rounds.last().map_or(&self.servers[1].log, |round| &round.log);
                    let log = log_of_follower(&run);
                    let reply = match self.change(before, &log) {
                        Some(change) => format!("accepts: it {change}."),
                        None => self.describe_reply(outcome, fast_backup),
                    };
                    rounds.push(RepairRound {
                        prev_log_index: self.index(prev_log_index as usize).max(self.index(1) - 1),
                        prev_log_term,
                        accepted: matches!(outcome, Appended::Match(_)),
                        reply,
                        next_index: self.index(self.servers[0].log.len() + 1),
                        log,
                        at,
                    });
                }
                _ => {}
            }
        }
        Ok(rounds)
    }

    /// Describes a reply that leaves the log as it is. Only the fast back-up uses the details of a refusal.
    fn describe_reply(&self, outcome: &Appended, fast_backup: bool) -> String {
        match *outcome {
            Appended::Match(_) => "accepts: the logs match up to there.".into(),
            Appended::TooShort { last_index } if fast_backup && last_index > 0 => {
                format!("refuses: its log ends at index {}.", self.index(last_index as usize))
            }
            Appended::TooShort { .. } if fast_backup => "refuses: its log is empty.".into(),
            Appended::TooShort { .. } => "refuses: it has no entry there.".into(),
            Appended::Conflict { term, first_index } if fast_backup => {
                let first_index = self.index(first_index as usize);
                format!("refuses: it has term {} there, which begins at index {first_index}.", term.0)
            }
            Appended::Conflict { term, .. } => format!("refuses: it has term {} there.", term.0),
            Appended::Stale => "refuses: it is in a later term.".into(),
        }
    }

    /// Describes how a log has changed; none if it has not.
    fn change(&self, before: &[u64], after: &[u64]) -> Option<String> {
        if before == after {
            return None;
        }
        let kept = before.iter().zip(after).take_while(|(old, new)| old == new).count();
        let appended = self.name_entries(kept..after.len());
        if kept == before.len() {
            return Some(format!("appends {appended}"));
        }
        Some(format!("deletes {} and appends {appended}", self.name_entries(kept..before.len())))
    }

    /// Names the entries of these columns: `entry 4` or `entries 4–6`.
    fn name_entries(&self, columns: Range<usize>) -> String {
        match columns.len() {
            1 => format!("entry {}", self.index(columns.end)),
            _ => format!("entries {}–{}", self.index(columns.start + 1), self.index(columns.end)),
        }
    }
}

fn log_of_follower(run: &Timeline<Monitor>) -> Vec<u64> {
    let server = run.world().view(FOLLOWER).and_then(|view| view.of::<kv::Server>());
    let log = &server.expect("the follower of a repair is running").raft.log;
    (1..=log.last_index()).filter_map(|index| log.term_at(index)).map(|term| term.0).collect()
}
