//! Which entries can still be lost (§5.4.2). An entry is identified by the log that ends with it.

use crate::Drawing;
use crate::drawing::rank;
use crate::story::{Campaign, Story};
use serde::Serialize;
use std::collections::BTreeSet;

/// Whether an entry survives every future.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub enum Safety {
    /// Every future leader has it.
    Safe,
    /// Some run removes it from all logs.
    CanBeLost,
    /// Neither an argument nor such a run was found.
    Unknown,
}

/// The verdict on consecutive entries of one term.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct EntryVerdict {
    /// Their term.
    pub term: u64,
    /// The first and the last of their columns, from 0.
    pub columns: (usize, usize),
    /// The verdict.
    pub safety: Safety,
    /// The argument.
    pub why: String,
}

impl Drawing {
    /// Returns the verdicts on all entries, by term; none if the drawing has contradictions. Crashed servers may restart.
    pub fn entry_verdicts(&self) -> Vec<EntryVerdict> {
        let mut verdicts: Vec<EntryVerdict> = Vec::new();
        if !self.contradictions().is_empty() {
            return verdicts;
        }
        for entry in self.entries() {
            let ((term, length), (safety, why)) = (rank(entry), self.verdict(entry));
            match verdicts.last_mut() {
                Some(last) if last.term == term && last.why == why => last.columns.1 = length - 1,
                _ => verdicts.push(EntryVerdict { term, columns: (length - 1, length - 1), safety, why }),
            }
        }
        verdicts
    }

    /// Returns a story that removes the entry of this term and column from all logs.
    pub fn loss_story(&self, term: u64, column: usize) -> Result<String, String> {
        let entry = self
            .entries()
            .into_iter()
            .find(|entry| (entry[entry.len() - 1], entry.len() - 1) == (term, column));
        let campaigns = entry
            .and_then(|entry| self.way_to_lose(entry))
            .ok_or("No run is known that loses this entry.")?;
        let what = format!("entry {} of term {term}", column + 1);
        let mut story = Story::from_drawing(self, &format!("How {what} can be lost"))?;
        story.restart_crashed();
        campaigns.iter().for_each(|campaign| story.play(campaign));
        story.conclude(&format!("No log has {what} now. It was never committed, so no rule was broken."));
        story.confirmed()
    }

    /// Returns the distinct entries, by term and index.
    pub(crate) fn entries(&self) -> Vec<&[u64]> {
        let prefixes =
            self.servers.iter().flat_map(|server| (1..=server.log.len()).map(|n| &server.log[..n]));
        prefixes
            .map(|entry| (rank(entry), entry))
            .collect::<BTreeSet<_>>()
            .into_iter()
            .map(|(_, entry)| entry)
            .collect()
    }

    fn verdict(&self, entry: &[u64]) -> (Safety, String) {
        if let Some(servers) = self.blocking_set(entry) {
            let why = match servers.len() == self.servers.len() {
                true => "Every server has it.".into(),
                false => format!(
                    "Every majority includes one of {}, and no log without this entry is up to date enough for their votes.",
                    self.list(&servers)
                ),
            };
            return (Safety::Safe, why);
        }
        let campaigns = self.way_to_lose(entry).unwrap_or_default();
        let Some((Campaign { candidate, voters, .. }, before)) = campaigns.split_last() else {
            return (
                Safety::Unknown,
                "Safe in the next election. No proof or counterexample was found for later ones.".into(),
            );
        };
        let (name, when) = (&self.names[*candidate], if before.is_empty() { "" } else { " later" });
        let why = match voters {
            None => format!("The leader, {name}, can overwrite it."),
            Some(voters) => {
                format!("{name} does not have it, and can{when} be elected by {}.", self.list(voters))
            }
        };
        (Safety::CanBeLost, why)
    }

    /// Returns servers that keep every log without the entry from winning, for ever.
    ///
    /// Take a rank that no log without the entry exceeds. If every majority has a log above that rank, the next leader is above it. A leader can
    /// make a follower less up to date, by overwriting its tail with older entries. But if all logs above the rank agree up to it, they stay above.
    fn blocking_set(&self, entry: &[u64]) -> Option<Vec<usize>> {
        let (terms, log) = (self.terms(), |s: usize| &self.servers[s].log);
        let highest = |s: usize| if self.leads(s) { (terms[s], usize::MAX) } else { rank(log(s)) };
        let lacking = self.those(|s| !log(s).starts_with(entry));
        let least = lacking.into_iter().map(highest).fold((rank(entry).0, entry.len() - 1), Ord::max);
        let bounds: BTreeSet<_> = (0..terms.len()).map(|s| highest(s).max(least)).chain([least]).collect();
        bounds.into_iter().find_map(|bound| {
            let above = self.those(|s| rank(log(s)) > bound);
            let parts: BTreeSet<_> =
                self.those(|s| highest(s) > bound).into_iter().map(|s| up_to(log(s), bound)).collect();
            (terms.len() - above.len() < self.majority() && parts.len() == 1).then_some(above)
        })
    }

    pub(crate) fn way_to_lose(&self, entry: &[u64]) -> Option<Vec<Campaign>> {
        if self.blocking_set(entry).is_some() {
            return None;
        }
        let mut start = Future {
            logs: self.servers.iter().map(|server| server.log.clone()).collect(),
            terms: self.terms(),
            leaders: self.those(|s| self.leads(s)),
            campaigns: Vec::new(),
        };
        let lacking = self.those(|s| !self.servers[s].log.starts_with(entry));
        let finish = |future: Future, winner: usize| {
            let future = future.lead(winner, 1, None, |_, log| log.starts_with(entry))?;
            (!future.logs.iter().any(|log| log.starts_with(entry))).then_some(future.campaigns)
        };
        for &leader in lacking.iter().filter(|&&s| self.leads(s)) {
            if let Some(campaigns) = finish(start.clone(), leader) {
                return Some(campaigns);
            }
            start = start.lead(leader, 1, None, |_, _| false)?;
        }
        let winner = lacking.into_iter().max_by_key(|&s| rank(&start.logs[s]))?;
        let bound = rank(&start.logs[winner]);
        let set_back = |future: Future, leader: usize| {
            let length = up_to(&future.logs[leader], bound).len();
            finish(future.lead(leader, 0, Some(length), |_, log| rank(log) > bound)?, winner)
        };
        // A log that extends the leader's older entries is cut back to them only after a rival has overwritten it.
        let with_rival = |leader: usize, rival: usize| {
            let future = start.clone().lead(leader, 1, None, |_, _| false)?;
            set_back(future.lead(rival, 1, None, |s, log| s != leader && rank(log) > bound)?, leader)
        };
        let all = || 0..self.servers.len();
        finish(start.clone(), winner)
            .or_else(|| all().find_map(|leader| set_back(start.clone(), leader)))
            .or_else(|| all().find_map(|leader| all().find_map(|rival| with_rival(leader, rival))))
    }
}

/// Returns the longest prefix whose rank is at most this.
fn up_to(log: &[u64], bound: (u64, usize)) -> &[u64] {
    &log[..(1..=log.len()).take_while(|&n| rank(&log[..n]) <= bound).count()]
}

#[derive(Clone)]
pub(crate) struct Future {
    pub(crate) logs: Vec<Vec<u64>>,
    pub(crate) terms: Vec<u64>,
    /// The servers that can still lead without an election.
    pub(crate) leaders: Vec<usize>,
    pub(crate) campaigns: Vec<Campaign>,
}

impl Future {
    /// Lets a server lead, append entries, and send its log up to a length; none if it cannot be elected.
    pub(crate) fn lead(
        mut self,
        leader: usize,
        appends: usize,
        length: Option<usize>,
        reaches: impl Fn(usize, &[u64]) -> bool,
    ) -> Option<Future> {
        let others: Vec<_> = (0..self.logs.len()).filter(|&s| s != leader).collect();
        let mut voters = None;
        if !self.leaders.contains(&leader) {
            let willing: Vec<_> =
                others.iter().copied().filter(|&s| rank(&self.logs[s]) <= rank(&self.logs[leader])).collect();
            if willing.len() < self.logs.len() / 2 {
                return None;
            }
            let term = self.terms.iter().max()? + 1;
            willing.iter().chain([&leader]).for_each(|&s| self.terms[s] = term);
            voters = Some(willing);
        }
        let term = self.terms[leader];
        self.logs[leader].extend(vec![term; appends]);
        let sent = self.logs[leader][..length.unwrap_or(self.logs[leader].len())].to_vec();
        let mut copies = Vec::new();
        for s in others {
            if self.terms[s] <= term && reaches(s, &self.logs[s]) && !self.logs[s].starts_with(&sent) {
                (self.terms[s], self.logs[s]) = (term, sent.clone());
                copies.push((s, sent.len()));
            }
        }
        self.leaders.retain(|&s| self.terms[s] != term);
        self.campaigns.push(Campaign { term, candidate: leader, voters, appends, copies });
        Some(self)
    }
}
