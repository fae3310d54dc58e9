//! Who can win an election in a new term (§5.4.1).

use crate::Drawing;
use crate::drawing::rank;
use crate::story::Story;
use serde::Serialize;

/// The result if one server is the only candidate of a new term.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Candidacy {
    /// True if the drawn servers that vote for the candidate are a majority of the whole cluster.
    pub wins: bool,
    /// True if the servers that are not drawn decide the election. `wins` is then false.
    pub depends: bool,
    /// The answer of each drawn server, in order; empty if the candidate has crashed.
    pub votes: Vec<PredictedVote>,
}

/// One server's answer to a candidate.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct PredictedVote {
    /// True if the server grants its vote. A crashed server does not.
    pub granted: bool,
    /// A sentence with the reason.
    pub why: String,
}

impl Drawing {
    /// Returns the candidacy of each server.
    pub fn candidacies(&self) -> Vec<Candidacy> {
        (0..self.servers.len()).map(|candidate| self.candidacy(candidate)).collect()
    }

    fn candidacy(&self, candidate: usize) -> Candidacy {
        if self.servers[candidate].crashed {
            return Candidacy { wins: false, depends: false, votes: Vec::new() };
        }
        let votes: Vec<_> = (0..self.servers.len()).map(|voter| self.vote(candidate, voter)).collect();
        let granted = votes.iter().filter(|vote| vote.granted).count();
        let wins = granted >= self.majority();
        let depends = !wins && granted + self.undrawn() >= self.majority();
        Candidacy { wins, depends, votes }
    }

    fn vote(&self, candidate: usize, voter: usize) -> PredictedVote {
        let candidate_rank = rank(&self.servers[candidate].log);
        let voter_rank = rank(&self.servers[voter].log);
        let has_crashed = self.servers[voter].crashed;
        let granted = voter_rank <= candidate_rank && !has_crashed;

        let why = match voter_rank {
            _ if has_crashed => "has crashed".into(),
            _ if voter == candidate => "votes for itself".into(),
            _ if voter_rank == candidate_rank => "votes yes: its log is equally up to date".into(),
            (0, _) => "votes yes: its log is empty".into(),
            (last_term, _) if last_term == candidate_rank.0 => match granted {
                true => "votes yes: its log ends in the same term and is shorter".into(),
                false => "votes no: its log ends in the same term and is longer".into(),
            },
            (last_term, _) => match granted {
                true => format!("votes yes: its last entry has a lower term, {last_term}"),
                false => format!("votes no: its last entry has a higher term, {last_term}"),
            },
        };
        PredictedVote { granted, why: format!("{} {why}.", self.names[voter]) }
    }

    /// Returns a story in which this server asks for votes, whether it wins or not.
    pub fn election_story(&self, candidate: usize) -> Result<String, String> {
        if self.servers.get(candidate).is_none_or(|server| server.crashed) {
            return Err("Only a running server can be a candidate.".into());
        }
        let Candidacy { wins, depends, votes } = self.candidacy(candidate);
        if depends {
            return Err("This election depends on servers that are not drawn. Add their rows.".into());
        }
        let voters = self.servers_where(|voter| votes[voter].granted);

        let mut story = Story::from_drawing(self, &format!("Can {} win?", self.names[candidate]))?;
        story.open_election(candidate, &voters, wins);
        story.confirmed()
    }
}
