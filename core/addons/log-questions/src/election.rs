//! Who can win an election in a new term (§5.4.1).

use crate::Drawing;
use crate::drawing::rank;
use crate::story::Story;
use serde::Serialize;

/// The result if one server is the only candidate of a new term.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Candidacy {
    /// True if a majority of the whole cluster votes for it.
    pub wins: bool,
    /// The answer of each server, in order; empty if the candidate has crashed.
    pub votes: Vec<PredictedVote>,
}

/// One server's answer to a candidate.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct PredictedVote {
    /// False also if the server has crashed.
    pub granted: bool,
    /// A sentence with the reason.
    pub why: String,
}

impl Drawing {
    /// Returns the candidacy of each server.
    pub fn candidacies(&self) -> Vec<Candidacy> {
        let candidacy = |candidate: usize| {
            let asked = self.those(|_| !self.servers[candidate].crashed);
            let votes: Vec<_> = asked.into_iter().map(|voter| self.vote(candidate, voter)).collect();
            Candidacy { wins: votes.iter().filter(|vote| vote.granted).count() >= self.majority(), votes }
        };
        (0..self.servers.len()).map(candidacy).collect()
    }

    fn vote(&self, candidate: usize, voter: usize) -> PredictedVote {
        let (asked, own) = (rank(&self.servers[candidate].log), rank(&self.servers[voter].log));
        let granted = own <= asked && !self.servers[voter].crashed;
        let (vote, term, length) =
            if granted { ("yes", "lower", "shorter") } else { ("no", "higher", "longer") };
        let why = match own {
            _ if self.servers[voter].crashed => "has crashed".into(),
            _ if voter == candidate => "votes for itself".into(),
            _ if own == asked => "votes yes: its log is equally up to date".into(),
            (0, _) => "votes yes: its log is empty".into(),
            (last, _) if last == asked.0 => {
                format!("votes {vote}: its log ends in the same term and is {length}")
            }
            (last, _) => format!("votes {vote}: its last entry has a {term} term, {last}"),
        };
        PredictedVote { granted, why: format!("{} {why}.", self.names[voter]) }
    }

    /// Returns a story in which this server asks for votes, whether it wins or not.
    pub fn election_story(&self, candidate: usize) -> Result<String, String> {
        let found = self.candidacies().into_iter().nth(candidate).filter(|found| !found.votes.is_empty());
        let Candidacy { wins, votes } = found.ok_or("Only a running server can be a candidate.")?;
        let mut story = Story::from_drawing(self, &format!("Can {} win?", self.names[candidate]))?;
        story.open_election(candidate, &self.those(|voter| votes[voter].granted), wins);
        story.confirmed()
    }
}
