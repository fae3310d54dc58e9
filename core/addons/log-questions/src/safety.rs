//! Which entries can still be lost (§5.4.2). An entry is identified by the log that ends with it.

use crate::Drawing;
use crate::drawing::{Rank, rank};
use crate::story::{Campaign, Story};
use serde::Serialize;
use std::collections::BTreeSet;

/// Whether an entry survives every future.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub enum Safety {
    /// Every future leader has the entry.
    Safe,
    /// Some run removes the entry from all logs.
    CanBeLost,
    /// Neither an argument for its safety nor a run that loses it was found.
    Unknown,
}

/// The verdict on consecutive entries of one term.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct EntryVerdict {
    /// The term of the entries.
    pub term: u64,
    /// The first and the last column of the entries, from 0.
    pub columns: (usize, usize),
    /// The verdict.
    pub safety: Safety,
    /// The argument.
    pub why: String,
}

impl Drawing {
    /// Returns the verdicts on all entries, by term; none if the drawing has contradictions. Crashed servers
    /// may restart.
    pub fn entry_verdicts(&self) -> Vec<EntryVerdict> {
        if !self.contradictions().is_empty() {
            return Vec::new();
        }
        let proved = if self.undrawn() > 0 { self.last_safe_in_any_cluster() } else { None };

        let mut verdicts: Vec<EntryVerdict> = Vec::new();
        for entry in self.entries() {
            let (term, column) = term_and_column(entry);
            let (safety, why) = match proved {
                Some((last_safe, why)) if last_safe.starts_with(entry) => (Safety::Safe, why.into()),
                _ => self.verdict(entry),
            };
            match verdicts.last_mut() {
                Some(last) if last.term == term && last.why == why => last.columns.1 = column,
                _ => verdicts.push(EntryVerdict { term, columns: (column, column), safety, why }),
            }
        }
        verdicts
    }

    /// Returns a story that removes the entry of this term and column from all logs.
    pub fn loss_story(&self, term: u64, column: usize) -> Result<String, String> {
        let entry = self.entries().into_iter().find(|entry| term_and_column(entry) == (term, column));
        let Some(campaigns) = entry.and_then(|entry| self.plan_to_lose(entry)) else {
            return Err("No run is known that loses this entry.".into());
        };

        let what = format!("entry {} of term {term}", column + 1);
        let mut story = Story::from_drawing(self, &format!("How {what} can be lost"))?;
        story.restart_crashed();
        for campaign in &campaigns {
            story.play(campaign);
        }
        let log = if self.undrawn() == 0 { "log" } else { "drawn log" };
        story.conclude(&format!("No {log} has {what} now. It was never committed, so no rule was broken."));
        story.confirmed()
    }

    /// Returns the distinct entries, by term and index.
    pub(crate) fn entries(&self) -> Vec<&[u64]> {
        let mut ranked = BTreeSet::new();
        for server in &self.servers {
            for length in 1..=server.log.len() {
                let entry = &server.log[..length];
                ranked.insert((rank(entry), entry));
            }
        }
        ranked.into_iter().map(|(_, entry)| entry).collect()
    }

    /// Returns the servers whose logs have the entry.
    pub(crate) fn holders(&self, entry: &[u64]) -> Vec<usize> {
        self.servers_where(|server| self.servers[server].log.starts_with(entry))
    }

    /// Returns the servers whose logs do not have the entry.
    fn servers_without(&self, entry: &[u64]) -> Vec<usize> {
        self.servers_where(|server| !self.servers[server].log.starts_with(entry))
    }

    fn verdict(&self, entry: &[u64]) -> (Safety, String) {
        if let Some(servers) = self.blocking_set(entry) {
            if servers.len() == self.servers.len() {
                return (Safety::Safe, "Every server has it.".into());
            }
            let (one_of, votes) =
                if servers.len() == 1 { ("", "its vote") } else { ("one of ", "their votes") };
            let mut why = format!(
                "Every majority includes {one_of}{}, and no log without this entry is up to date enough for \
                 {votes}.",
                self.list(&servers)
            );
            if self.holders(entry).len() < self.majority() {
                why += " But it is not committed, because only half of the servers have it.";
            }
            return (Safety::Safe, why);
        }

        let campaigns = self.plan_to_lose(entry).unwrap_or_default();
        let Some((last, earlier)) = campaigns.split_last() else {
            let why = match self.undrawn() {
                0 => "Safe in the next election. No proof or counterexample was found for later ones.",
                _ => "It may depend on the logs that are not drawn.",
            };
            return (Safety::Unknown, why.into());
        };
        let name = &self.names[last.candidate];
        let why = match &last.voters {
            None => format!("The leader, {name}, can overwrite it."),
            Some(voters) => {
                let when = if earlier.is_empty() { "" } else { " later" };
                format!("{name} does not have it, and can{when} be elected by {}.", self.list(voters))
            }
        };
        (Safety::CanBeLost, why)
    }

    /// Returns the last entry that is safe whatever the servers that are not drawn hold, with the argument.
    fn last_safe_in_any_cluster(&self) -> Option<(&[u64], &'static str)> {
        for entry in self.entries().into_iter().rev() {
            let holders = self.holders(entry);
            if holders.iter().any(|&holder| self.servers[holder].commit >= entry.len() as u64) {
                return Some((entry, "A drawn commit index includes it."));
            }
            if holders.len() >= self.majority() && self.all_later_leaders_had(entry) {
                let why = "A majority has it. With the present terms, no later leader can have been elected \
                           without it.";
                return Some((entry, why));
            }
        }
        None
    }

    /// Returns true if the drawing shows, for each later term that can have had a leader, that this leader had
    /// the entry. Then no log without the entry is as up to date as one with it.
    fn all_later_leaders_had(&self, entry: &[u64]) -> bool {
        let terms = self.terms();
        let holders = self.holders(entry);
        let can_have_had_leader = |&term: &u64| {
            self.servers_where(|voter| terms[voter] >= term).len() + self.undrawn() >= self.majority()
        };
        let shows_leader = |holder: usize, term: u64| {
            let server = &self.servers[holder];
            server.log.contains(&term) || (server.leader && terms[holder] == term)
        };

        let mut later_terms = (rank(entry).0 + 1..=self.latest_term()).take_while(can_have_had_leader);
        later_terms.all(|term| holders.iter().any(|&holder| shows_leader(holder, term)))
    }

    /// Returns servers that keep every log without the entry from winning, for ever.
    ///
    /// Take a rank that no log without the entry exceeds. If every majority has a log above that rank, the
    /// next leader is above it. A leader can make a follower less up to date, by overwriting its tail with
    /// older entries. But if all logs above the rank agree up to it, they stay above.
    fn blocking_set(&self, entry: &[u64]) -> Option<Vec<usize>> {
        if self.undrawn() > 0 {
            // The argument needs the rank of every log.
            return None;
        }
        let terms = self.terms();
        let log = |server: usize| &self.servers[server].log;
        // A leader can append any number of entries without an election.
        let highest_rank =
            |server: usize| if self.leads(server) { (terms[server], usize::MAX) } else { rank(log(server)) };

        let (term, length) = rank(entry);
        let just_below_entry = (term, length - 1);
        let lowest_bound =
            self.servers_without(entry).into_iter().map(highest_rank).fold(just_below_entry, Ord::max);
        let mut bounds = BTreeSet::from([lowest_bound]);
        bounds.extend((0..self.servers.len()).map(highest_rank).filter(|&bound| bound > lowest_bound));

        for bound in bounds {
            let above = self.servers_where(|server| rank(log(server)) > bound);
            let is_in_every_majority = self.servers.len() - above.len() < self.majority();

            let may_get_above = self.servers_where(|server| highest_rank(server) > bound);
            let prefixes: BTreeSet<_> =
                may_get_above.iter().map(|&server| up_to(log(server), bound)).collect();
            if is_in_every_majority && prefixes.len() == 1 {
                return Some(above);
            }
        }
        None
    }

    /// Returns campaigns after which no log has the entry; none if it is safe, or if no plan here works.
    ///
    /// Only drawn servers take part. If they are a majority and none has the entry any more, one of them can
    /// be elected and overwrite the other logs, whatever those hold.
    pub(crate) fn plan_to_lose(&self, entry: &[u64]) -> Option<Vec<Campaign>> {
        if self.servers.len() < self.majority() || self.blocking_set(entry).is_some() {
            return None;
        }
        let mut start = PlannedState {
            logs: self.servers.iter().map(|server| server.log.clone()).collect(),
            terms: self.terms(),
            majority: self.majority(),
            leaders: self.servers_where(|server| self.leads(server)),
            campaigns: Vec::new(),
        };
        let servers_without = self.servers_without(entry);

        // A present leader overwrites the entry. If it cannot, it at least makes its own log more up to date.
        for &leader in servers_without.iter().filter(|&&server| self.leads(server)) {
            if let Some(campaigns) = start.clone().overwrite(entry, leader) {
                return Some(campaigns);
            }
            start = start.append_alone(leader)?;
        }

        // The most up-to-date server without the entry is elected.
        let winner = servers_without.into_iter().max_by_key(|&server| rank(&start.logs[server]))?;
        if let Some(campaigns) = start.clone().overwrite(entry, winner) {
            return Some(campaigns);
        }

        // Another leader first makes the logs that would refuse the winner less up to date.
        let bound = rank(&start.logs[winner]);
        let after_set_back =
            |leader: usize| start.clone().send_older_entries(leader, bound)?.overwrite(entry, winner);
        if let Some(campaigns) = (0..self.servers.len()).find_map(after_set_back) {
            return Some(campaigns);
        }

        // A log that extends that leader's older entries is cut back to them only after a competitor has
        // overwritten it.
        let after_competitor = |leader: usize, competitor: usize| {
            let planned = start.clone().append_alone(leader)?;
            let planned =
                planned.lead(competitor, 1, None, |server, log| server != leader && rank(log) > bound)?;
            planned.send_older_entries(leader, bound)?.overwrite(entry, winner)
        };
        for leader in 0..self.servers.len() {
            if let Some(campaigns) =
                (0..self.servers.len()).find_map(|competitor| after_competitor(leader, competitor))
            {
                return Some(campaigns);
            }
        }
        None
    }
}

/// Returns an entry's term, and its column from 0.
fn term_and_column(entry: &[u64]) -> (u64, usize) {
    let (term, length) = rank(entry);
    (term, length - 1)
}

/// Returns the longest prefix whose rank is at most `bound`.
fn up_to(log: &[u64], bound: Rank) -> &[u64] {
    let length = (1..=log.len()).take_while(|&length| rank(&log[..length]) <= bound).count();
    &log[..length]
}

/// The state of the servers after some planned campaigns.
#[derive(Clone)]
pub(crate) struct PlannedState {
    pub(crate) logs: Vec<Vec<u64>>,
    pub(crate) terms: Vec<u64>,
    /// A majority of the whole cluster, which can have more servers than `logs`.
    pub(crate) majority: usize,
    /// The servers that can still lead without an election.
    pub(crate) leaders: Vec<usize>,
    pub(crate) campaigns: Vec<Campaign>,
}

impl PlannedState {
    /// Lets a server lead and append entries; none if it cannot be elected. It sends its log, or the first
    /// `sent_length` entries, to each follower for whose number and log `reaches` is true.
    pub(crate) fn lead(
        mut self,
        leader: usize,
        appends: usize,
        sent_length: Option<usize>,
        reaches: impl Fn(usize, &[u64]) -> bool,
    ) -> Option<PlannedState> {
        let voters = if self.leaders.contains(&leader) { None } else { Some(self.elect(leader)?) };
        let term = self.terms[leader];
        self.logs[leader].extend(vec![term; appends]);

        let sent_length = sent_length.unwrap_or(self.logs[leader].len());
        let sent = self.logs[leader][..sent_length].to_vec();
        let mut copies = Vec::new();
        for follower in (0..self.logs.len()).filter(|&server| server != leader) {
            let log = &self.logs[follower];
            if self.terms[follower] <= term && reaches(follower, log) && !log.starts_with(&sent) {
                self.terms[follower] = term;
                self.logs[follower] = sent.clone();
                copies.push((follower, sent_length));
            }
        }

        self.leaders.retain(|&server| self.terms[server] != term);
        self.campaigns.push(Campaign { term, candidate: leader, voters, appends, copies });
        Some(self)
    }

    /// Elects the candidate in a new term, and returns its other voters; none if they are too few.
    fn elect(&mut self, candidate: usize) -> Option<Vec<usize>> {
        let candidate_rank = rank(&self.logs[candidate]);
        let grants_vote = |&server: &usize| server != candidate && rank(&self.logs[server]) <= candidate_rank;
        let voters: Vec<_> = (0..self.logs.len()).filter(grants_vote).collect();
        if voters.len() + 1 < self.majority {
            return None;
        }

        let term = self.terms.iter().max()? + 1;
        self.terms[candidate] = term;
        for &voter in &voters {
            self.terms[voter] = term;
        }
        Some(voters)
    }

    /// Lets a server lead and append one entry, which reaches no follower.
    fn append_alone(self, leader: usize) -> Option<PlannedState> {
        self.lead(leader, 1, None, |_, _| false)
    }

    /// Lets a server lead and send its entries up to the rank `bound` to the logs above that rank.
    fn send_older_entries(self, leader: usize, bound: Rank) -> Option<PlannedState> {
        let sent_length = up_to(&self.logs[leader], bound).len();
        self.lead(leader, 0, Some(sent_length), |_, log| rank(log) > bound)
    }

    /// Lets a server lead and send a new entry to the logs that have `entry`. Returns all campaigns if no
    /// log has `entry` then.
    fn overwrite(self, entry: &[u64], leader: usize) -> Option<Vec<Campaign>> {
        let planned = self.lead(leader, 1, None, |_, log| log.starts_with(entry))?;
        let is_lost = !planned.logs.iter().any(|log| log.starts_with(entry));
        is_lost.then_some(planned.campaigns)
    }
}
