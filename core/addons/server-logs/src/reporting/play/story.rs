//! Describes elections, crashes and a divergence to the reader, and has the cluster play them.

use super::cluster::{Cluster, Held, name};
use super::divergence::{Divergence, DivergenceKind};
use super::election::{Election, Server};
use super::outage::{self, Change};
use crate::model::fact::{Location, Part};
use crate::model::report::Report;
use splitbrain::base::join_with_and;
use std::collections::{BTreeSet, VecDeque};

/// If the next election of the log is at most this many terms later, our servers skip as many. Otherwise ours
/// is the next term.
const MAX_TERM_GAP: u64 = 3;
/// A name from the logs is cut after this many characters.
const MAX_NAME_CHARS: usize = 80;

pub(super) struct Story<'a> {
    part: &'a Part,
    report: &'a Report,
    divergence: Option<&'a Divergence>,
    cluster: Cluster,
    /// The crashes and restarts that are still to be played.
    changes: VecDeque<Change>,
    /// The term of the latest election, in the log and here.
    terms: (u64, u64),
    /// The messages that arrive at the divergence.
    held: Held,
    /// The server that has stood alone and without votes in the latest elections, and their number.
    lone_candidate: Option<(Server, u32)>,
}

impl<'a> Story<'a> {
    pub(super) fn begin(
        part: &'a Part,
        report: &'a Report,
        size: usize,
        divergence: Option<&'a Divergence>,
    ) -> Story<'a> {
        let source = match &report.files[..] {
            [only] => plain(&only.name),
            files => format!("{} logs", files.len()),
        };
        let cluster = Cluster::new(&format!("The elections in {source}"), size);
        let changes = outage::changes(&part.facts, size).into();
        let mut story = Story {
            part,
            report,
            divergence,
            cluster,
            changes,
            terms: (0, 0),
            held: Held::default(),
            lone_candidate: None,
        };
        let cast = join_with_and(&(0..size).map(|server| story.both_names(server)).collect::<Vec<_>>());
        story.say(&format!(
            "Our Raft plays the elections of the log, term by term, with {cast}. A timer runs out only where the log has a candidate, and a request \
             for a vote arrives only where it is granted."
        ));
        story.cluster.write("wait 10 ms");
        story
    }

    /// Plays the next election, after the crashes and restarts before it.
    pub(super) fn play_election(&mut self, mut election: Election, remarks: &mut Vec<String>) {
        self.play_changes_before(election.first);
        let refused_candidate = self
            .divergence
            .filter(|divergence| divergence.term == election.term)
            .and_then(Divergence::refused_candidate);
        let refused_candidate = refused_candidate
            .filter(|&refused_candidate| election.add_vote(refused_candidate, refused_candidate));
        let assumed = self.complete_majority(&mut election, refused_candidate, remarks);
        self.restart_if_down(election.votes.keys().copied());

        let term_gap = election.term - self.terms.0;
        self.terms =
            (election.term, self.terms.1 + if (1..=MAX_TERM_GAP).contains(&term_gap) { term_gap } else { 1 });
        self.narrate(&election, &assumed);
        let held = self.messages_to_hold(&election, refused_candidate);
        self.cluster.elect(&election, self.terms.1, &held);
        self.held.requests.extend(held.requests);
        self.held.votes.extend(held.votes);
    }

    /// Plays the divergence or the rest of the log before the fact `end`, and returns the story's text.
    pub(super) fn end(mut self, end: usize) -> String {
        match self.divergence {
            Some(divergence) => self.play_divergence(divergence),
            None => {
                self.play_changes_before(end);
                self.say("The story ends here. No line proves that the servers elected otherwise than our Raft would.");
            }
        }
        self.cluster.write("expect all properties hold");
        self.cluster.text
    }

    /// Explains a divergence with the names that the story's picture shows.
    pub(super) fn why(&self, divergence: &Divergence) -> String {
        divergence.why(|server| self.both_names(server))
    }

    /// Adds the votes that the leader needs and the log does not tell, and returns their voters. If too few
    /// servers are left for that, the election is played without its leader.
    fn complete_majority(
        &self,
        election: &mut Election,
        refused_candidate: Option<Server>,
        remarks: &mut Vec<String>,
    ) -> Vec<Server> {
        let (size, Some(leader)) = (self.cluster.size(), election.leader) else { return Vec::new() };
        for competitor in election.withdraw_unconfirmed(leader, size, refused_candidate) {
            let (competitor, leader, term) =
                (&self.part.servers[competitor], &self.part.servers[leader], election.term);
            remarks.push(format!(
                "{competitor} stands for term {term}, but {leader} cannot win that term without its vote. The story takes this for a pre-vote. \
                 If your servers have no pre-votes, check how {leader} got its majority."
            ));
        }
        if !election.can_win(leader, size) {
            election.leader = None;
            remarks.push(format!(
                "{} leads term {} in the log, but not in the story: too many of its {size} servers stood or voted for another. \
                 The cluster may have had other members then.",
                self.part.servers[leader], election.term
            ));
            return Vec::new();
        }
        let mut free: Vec<Server> = (0..size).filter(|server| !election.votes.contains_key(server)).collect();
        free.sort_by_key(|&server| self.cluster.is_down(server));
        free.truncate((size / 2).saturating_sub(election.voters(leader).len()));
        election.votes.extend(free.iter().map(|&voter| (voter, leader)));
        free
    }

    /// Returns the messages of an election that the divergence needs: the challenger's requests that will be
    /// refused, and the late votes.
    fn messages_to_hold(&self, election: &Election, refused_candidate: Option<Server>) -> Held {
        let Some(divergence) = self.divergence else { return Held::default() };
        let is_asked = |voter: Server| match divergence.what {
            DivergenceKind::SecondVote { second, .. } if second != divergence.server => {
                voter == divergence.server
            }
            _ => true,
        };
        let refused = |(&voter, &given): (&Server, &Server)| {
            Some((refused_candidate.filter(|&asking| asking != given && is_asked(voter))?, voter))
        };
        let is_late = |&voter: &Server| {
            election.leader != Some(divergence.server)
                && divergence.late_votes.contains(&(election.term, voter))
        };
        Held {
            requests: election.votes.iter().filter_map(refused).collect(),
            votes: election
                .voters(divergence.server)
                .into_iter()
                .filter(is_late)
                .map(|voter| (voter, divergence.server))
                .collect(),
        }
    }

    /// Lets the held messages arrive, and asserts what our servers do with them.
    fn play_divergence(&mut self, divergence: &Divergence) {
        self.play_changes_before(divergence.fact);
        let Held { requests, votes } = std::mem::take(&mut self.held);
        self.restart_if_down(requests.iter().flat_map(|&(from, to)| [from, to]).chain([divergence.server]));
        let Location { file, line } = self.part.facts[divergence.fact].place;
        let file = plain(&self.report.files[file as usize].name);
        self.say(&format!("At {file}:{line} the log does what our Raft would not. {}", self.why(divergence)));

        let (server, term) = (name(divergence.server), self.cluster.term(divergence.server));
        // A late vote is of another term only if our server has come to the divergence's term too.
        let late = votes.iter().filter(|_| self.terms == (divergence.term, term));
        let arrivals = late.map(|&ends| ("vote", ends, "vote-reply-of-other-term"));
        let arrivals: Vec<_> = arrivals
            .chain(requests.iter().map(|&ends| ("vote request", ends, "vote-refused-already-voted")))
            .collect();
        for &(message, (from, to), note) in &arrivals {
            self.cluster.write(&format!(
                "deliver the {message} from {} to {1}\nuntil {1} noted {note} within 5 ms",
                name(from),
                name(to)
            ));
        }
        self.cluster.write("wait 20 ms");
        let ending = match (divergence.refused_candidate(), arrivals.first()) {
            (None, _) => format!("Our {server} is still in term {term}."),
            (Some(_), None) => {
                "No message can make our servers take this step, so the story ends before it.".into()
            }
            (Some(_), Some(("vote", ..))) => {
                format!("The late votes have arrived, and our {server} has ignored them.")
            }
            (Some(asking), Some(_)) => format!(
                "{} has asked, and was refused: the vote of this term was given already.",
                name(asking)
            ),
        };
        self.cluster.write(&format!("expect term of {server} is {term}"));
        self.say(&ending);
    }

    /// Plays the crashes and restarts that come before the fact at `index`. Several of one server are played
    /// as one.
    fn play_changes_before(&mut self, index: usize) {
        let (mut crashed, mut started) = (BTreeSet::new(), BTreeSet::new());
        let due = self.changes.partition_point(|change| change.after < index);
        for Change { server, is_up, .. } in self.changes.drain(..due) {
            if is_up {
                started.insert(server);
            } else {
                crashed.insert(server);
                started.remove(&server);
            }
        }
        let crashed: Vec<Server> =
            crashed.into_iter().filter(|&server| !self.cluster.is_down(server)).collect();
        if !crashed.is_empty() {
            let verb = if crashed.len() == 1 { "goes" } else { "go" };
            self.say(&format!(
                "{} {verb} down, at the earliest moment that the log allows.",
                self.cast(&crashed)
            ));
            self.cluster.crash(&crashed);
        }
        self.restart_if_down(started.into_iter());
    }

    fn restart_if_down(&mut self, servers: impl Iterator<Item = Server>) {
        let down =
            Vec::from_iter(servers.filter(|&server| self.cluster.is_down(server)).collect::<BTreeSet<_>>());
        if !down.is_empty() {
            let verb = if down.len() == 1 { "starts" } else { "start" };
            self.say(&format!("{} {verb} again, with the saved term and vote.", self.cast(&down)));
            self.cluster.restart(&down);
        }
    }

    /// Describes an election. Of a server that stands alone again and again, only the first two tries are
    /// told.
    fn narrate(&mut self, election: &Election, assumed: &[Server]) {
        let alone = election.candidates().pop().filter(|_| election.votes.len() == 1);
        let tries = self
            .lone_candidate
            .filter(|&(server, _)| Some(server) == alone)
            .map_or(1, |(_, tries)| tries + 1);
        self.lone_candidate = alone.map(|server| (server, tries));
        match self.lone_candidate {
            Some((server, 2)) => self.say(&format!(
                "{} stands again, and gets no vote. Further tries like this are played without words.",
                name(server)
            )),
            Some((_, 3..)) => {}
            _ => self.say(&self.describe(election, assumed)),
        }
    }

    /// Says who stands, who votes and who wins. `assumed` are the voters whose votes the log does not tell.
    fn describe(&self, election: &Election, assumed: &[Server]) -> String {
        let (candidates, (term, ours)) = (election.candidates(), self.terms);
        let here = if term == ours { String::new() } else { format!(", which is term {ours} here") };
        let verb = if candidates.len() == 1 { "stands" } else { "stand" };
        let mut words = format!("{} {verb} for term {term}{here}.", self.cast(&candidates));
        for &candidate in &candidates {
            let voter_names: Vec<String> = election
                .voters(candidate)
                .into_iter()
                .filter(|voter| !assumed.contains(voter))
                .map(name)
                .collect();
            if !voter_names.is_empty() {
                words += &format!(" {} gets the vote of {}.", name(candidate), join_with_and(&voter_names));
            }
        }
        if !assumed.is_empty() {
            let voters = join_with_and(&assumed.iter().copied().map(name).collect::<Vec<_>>());
            words += &format!(
                " A majority here needs more votes than the log tells, so the story adds that of {voters}."
            );
        }
        words
            + &election
                .leader
                .map_or(" Nobody wins here.".into(), |leader| format!(" {} wins.", name(leader)))
    }

    fn say(&mut self, words: &str) {
        self.cluster.write(&format!("\n> {words}"));
    }

    fn cast(&self, servers: &[Server]) -> String {
        join_with_and(&servers.iter().map(|&server| self.both_names(server)).collect::<Vec<_>>())
    }

    /// Returns a server's name in the story, with its name in the log if that is another.
    fn both_names(&self, server: Server) -> String {
        let ours = name(server);
        match self.part.servers.get(server) {
            Some(theirs) if theirs.eq_ignore_ascii_case(&ours) || *theirs == ours[1..] => ours,
            Some(theirs) => format!("{ours} (the log's {})", plain(theirs)),
            None => format!("{ours} (not in the log)"),
        }
    }
}

/// Makes a text from the logs fit into one line of a story, so that it cannot become an action.
fn plain(text: &str) -> String {
    let blank = |letter: char| if letter.is_control() || letter.is_whitespace() { ' ' } else { letter };
    let cut = if text.chars().count() > MAX_NAME_CHARS { "…" } else { "" };
    text.chars().take(MAX_NAME_CHARS).map(blank).chain(cut.chars()).collect()
}
