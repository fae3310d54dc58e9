//! Turns campaigns into a story, and has the engine confirm it.

use crate::drawing::{list, spaced};
use crate::{Drawing, Reachability};
use splitbrain::cluster::initial::ServerState;
use splitbrain::scenario::Scenario;
use std::collections::BTreeSet;

/// The head of every story. No election timer fires by itself.
const SETTINGS: &str = "\
panel logs
clients 0
host tester
latency 10 ms
disk 1 ms
election-timeout 59 s to 60 s";

/// With this setting, cutting a link stops a follower at any index.
const ONE_ENTRY_PER_MESSAGE: &str = "entries-per-message 1";

/// A line that waits longer than a request and its reply take.
const SETTLE: &str = "wait 25 ms";

/// What one candidate does in one term.
#[derive(Clone, Debug, Default)]
pub(crate) struct Campaign {
    pub(crate) term: u64,
    pub(crate) candidate: usize,
    /// The other servers that vote for the candidate; none if it is leader already.
    pub(crate) voters: Option<Vec<usize>>,
    /// The number of entries that it appends as leader.
    pub(crate) appends: usize,
    /// Each follower whose log changes, with its new length.
    pub(crate) copies: Vec<(usize, usize)>,
}

/// A story that is being written, with the state of the servers after its last line.
pub(crate) struct Story<'a> {
    drawing: &'a Drawing,
    lines: Vec<String>,
    logs: Vec<Vec<u64>>,
    terms: Vec<u64>,
    /// The servers that are leader in their own view. Their outgoing links are cut, except while they
    /// replicate.
    leaders: BTreeSet<usize>,
    /// The place in the alphabet of the next command, which is one letter.
    next_command: u8,
}

/// Adds a formatted line to a story.
macro_rules! add {
    ($story:expr, $($format:tt)+) => {{
        let line = format!($($format)+);
        $story.lines.push(line)
    }};
}

// This module uses the macro, so it is declared after it.
mod repair;

impl<'a> Story<'a> {
    fn new(drawing: &'a Drawing, title: &str, settings: &str) -> Story<'a> {
        let count = drawing.cluster_size();
        Story {
            drawing,
            lines: vec![format!("title {title}\nservers {count}\n{SETTINGS}\n{settings}")],
            logs: vec![Vec::new(); count],
            terms: vec![0; count],
            leaders: BTreeSet::new(),
            next_command: 0,
        }
    }

    /// Begins a story in which the servers start in the drawn state.
    pub(crate) fn from_drawing(drawing: &'a Drawing, title: &str) -> Result<Story<'a>, String> {
        if let Some(found) = drawing.contradictions().pop() {
            return Err(format!("No run can start from this state. {}", found.why));
        }

        let mut story = Story::new(drawing, title, ONE_ENTRY_PER_MESSAGE);
        story.start_in_drawn_state();
        story.introduce_drawn_state("The servers start with your logs.");

        for leader in drawing.servers_where(|server| drawing.leads(server)) {
            story.leaders.insert(leader);
            story.reach_only(leader, &[]);
        }
        add!(story, "wait 1 ms");
        Ok(story)
    }

    /// Writes and confirms the story in which the campaigns lead from empty logs to the drawn state.
    pub(crate) fn of_history(drawing: &Drawing, campaigns: &[Campaign]) -> Result<Reachability, String> {
        let mut story = Story::new(drawing, "How this state can arise", ONE_ENTRY_PER_MESSAGE);
        story.introduce("All logs start empty.");

        let mut steps = Vec::new();
        let mut committed = 0;
        for (position, campaign) in campaigns.iter().enumerate() {
            let leader = campaign.candidate;
            story.play(campaign);
            steps.push(story.summary(campaign, &|server| drawing.name(server)));

            if let Some(index) = story.commit_index(leader, campaign.term) {
                add!(story, "expect commit of {} is {index}", name_of(leader));
                committed = committed.max(index as u64);
            }

            let campaigns_again = campaigns[position + 1..].iter().any(|later| later.candidate == leader);
            if campaigns_again || !drawing.servers.get(leader).is_some_and(|drawn| drawn.leader) {
                story.depose(leader);
            }
        }
        story.end_in_drawn_state();

        let latest = drawing.latest_term();
        if story.terms.iter().any(|&term| term > latest) {
            steps.push(format!(
                "This run goes past term {latest}. To rule that out, give each server its term."
            ));
        }
        if drawing.servers.iter().any(|server| server.commit > committed) {
            return Err(unconfirmed("too few entries are committed"));
        }
        for server in story.undrawn() {
            let log = &story.logs[server];
            let log = if log.is_empty() { "an empty log".into() } else { format!("the log {}", spaced(log)) };
            steps.push(format!("{} is not drawn. In this run it ends with {log}.", drawing.name(server)));
        }
        Ok(Reachability::Reachable { steps, servers: story.servers(), story: story.confirmed()? })
    }

    /// Adds the head's line for each server. The servers that are not drawn are down, so that nothing in the
    /// story depends on their logs. They get only the committed entries, which a majority must have.
    fn start_in_drawn_state(&mut self) {
        let mut servers = self.drawing.servers.clone();
        let committed = servers.iter().map(|server| &server.log[..server.commit as usize]).max();
        let mut stand_in = ServerState::default();
        stand_in.log = committed.unwrap_or_default().to_vec();
        stand_in.crashed = true;
        servers.resize(self.logs.len(), stand_in);

        self.terms = self.drawing.terms();
        self.terms.resize(servers.len(), self.drawing.latest_term());
        for (server, mut state) in servers.into_iter().enumerate() {
            if self.drawing.undrawn() > 0 {
                // The logs of the stand-ins must not change the assumed terms.
                state.term = Some(self.terms[server]);
            }
            add!(self, "log {}: {}", name_of(server), state.format(&|vote| name_of(vote.index())));
            self.logs[server] = state.log;
        }
    }

    /// Returns all servers with their present logs and terms, and otherwise as they are drawn.
    fn servers(&self) -> Vec<ServerState> {
        let mut servers = self.drawing.servers.clone();
        servers.resize(self.logs.len(), ServerState::default());
        for (server, state) in servers.iter_mut().enumerate() {
            state.log.clone_from(&self.logs[server]);
            state.term = Some(self.terms[server]);
        }
        servers
    }

    fn undrawn(&self) -> std::ops::Range<usize> {
        self.drawing.servers.len()..self.logs.len()
    }

    /// Returns the servers, drawn or not, that pass the test.
    fn servers_where(&self, test: impl Fn(usize) -> bool) -> Vec<usize> {
        (0..self.logs.len()).filter(|&server| test(server)).collect()
    }

    /// Returns the index of the leader's last entry of this term that is on a majority.
    fn commit_index(&self, leader: usize, term: u64) -> Option<usize> {
        let is_committed = |&index: &usize| {
            let entry = &self.logs[leader][..index];
            let copies = self.logs.iter().filter(|log| log.starts_with(entry)).count();
            entry[index - 1] == term && copies >= self.drawing.majority()
        };
        (1..=self.logs[leader].len()).rfind(is_committed)
    }

    /// Brings each server to its drawn term, expects the drawn state, and crashes the crashed servers.
    fn end_in_drawn_state(&mut self) {
        for (server, drawn) in self.drawing.servers.iter().enumerate() {
            let name = name_of(server);
            if let Some(term) = drawn.term {
                self.time_out_alone(server, term);
                add!(self, "expect term of {name} is {term}");
            }
            if let Some(vote) = drawn.vote {
                add!(self, "expect {name} voted for {}", name_of(vote.index()));
            }
            if drawn.leader {
                add!(self, "expect {name} leads");
            }
            self.logs[server].clone_from(&drawn.log);
        }
        for server in 0..self.logs.len() {
            self.expect_log(server);
        }

        for server in self.crashed() {
            add!(self, "crash {}", name_of(server));
        }
        match self.drawing.undrawn() {
            0 => add!(self, "> These are your logs."),
            _ => add!(self, "> These are your logs, apart from {}.", list(self.undrawn().map(name_of))),
        }
    }

    /// Adds the first narration of a story that starts in the drawn state.
    fn introduce_drawn_state(&mut self, sentence: &str) {
        self.introduce(sentence);
        let names = list(self.undrawn().map(name_of));
        match self.drawing.undrawn() {
            0 => {}
            1 => add!(self, "> The log of {names} is not known, so it stays down."),
            _ => add!(self, "> The logs of {names} are not known, so they stay down."),
        }
    }

    /// Adds the first narration, which also says how the story's indexes and names differ from the drawing's.
    fn introduce(&mut self, sentence: &str) {
        let Drawing { names, indexes, .. } = self.drawing;
        let mut narration = sentence.to_owned();
        if !indexes.is_empty() {
            narration += &format!(" Your indexes {} are numbered from 1.", spaced(indexes));
        }

        let renamed = self.drawing.servers_where(|server| names[server] != name_of(server));
        if !renamed.is_empty() {
            let pairs = renamed.into_iter().map(|server| format!("{} is {}", names[server], name_of(server)));
            narration += &format!(" Here {}.", list(pairs));
        }
        add!(self, "\n> {narration}");
    }

    pub(crate) fn restart_crashed(&mut self) {
        for server in self.crashed() {
            add!(self, "restart {}", name_of(server));
        }
    }

    fn crashed(&self) -> Vec<usize> {
        self.drawing.servers_where(|server| self.drawing.servers[server].crashed)
    }

    /// Lets a candidate ask all servers. `voters` includes the candidate.
    pub(crate) fn open_election(&mut self, candidate: usize, voters: &[usize], wins: bool) {
        for leader in self.leaders.clone() {
            self.depose(leader);
            add!(self, "> {} restarts, so it is no longer leader.", name_of(leader));
        }

        let name = name_of(candidate);
        let latest = self.terms.iter().copied().max().unwrap_or(0);
        self.time_out_alone(candidate, latest);
        add!(self, "fire {name} election");
        add!(self, "wait 5 ms");
        add!(self, "> {name} times out and asks for votes in term {}.", latest + 1);
        add!(self, "wait 20 ms");

        for server in self.drawing.servers_where(|server| !self.drawing.servers[server].crashed) {
            let vote = if voters.contains(&server) { &name } else { "nobody" };
            add!(self, "expect {} voted for {vote}", name_of(server));
        }

        let (fact, result) = if wins { ("leads", "wins") } else { ("stands", "loses") };
        let names = list(voters.iter().map(|&voter| name_of(voter)));
        add!(self, "expect {name} {fact}");
        add!(self, "> {name} {result} with {} of {} votes: {names}.", voters.len(), self.logs.len());
    }

    /// Adds the lines of a campaign: the election, the new entries and their replication.
    pub(crate) fn play(&mut self, campaign: &Campaign) {
        let Campaign { term, candidate, .. } = *campaign;
        for &(follower, _) in &campaign.copies {
            self.depose(follower);
        }
        if let Some(voters) = &campaign.voters {
            self.elect(candidate, voters, term);
        }

        for _ in 0..campaign.appends {
            self.append(candidate, term);
        }
        add!(self, "{SETTLE}");

        for (length, followers) in self.followers_by_length(campaign) {
            // Followers that stop short of the leader's last entry go one at a time, or the quicker one would
            // get too much.
            let group_size = if length == self.logs[candidate].len() { followers.len() } else { 1 };
            for group in followers.chunks(group_size) {
                self.replicate(candidate, term, group, length);
            }
        }
        add!(self, "> {}", self.summary(campaign, &name_of));
    }

    /// Lets a candidate ask only these other servers for their votes.
    fn elect(&mut self, candidate: usize, voters: &[usize], term: u64) {
        let name = name_of(candidate);
        for &voter in voters {
            self.depose(voter);
        }
        self.depose(candidate);

        self.time_out_alone(candidate, term - 1);
        self.reach_only(candidate, voters);
        add!(self, "fire {name} election");
        add!(self, "{SETTLE}");
        self.terms[candidate] = term;
        for &voter in voters {
            self.terms[voter] = term;
        }

        if self.wins(voters) {
            add!(self, "expect {name} leads");
            self.leaders.insert(candidate);
            self.links("cut", candidate, voters);
        } else {
            self.reach_all(candidate);
        }
    }

    fn append(&mut self, leader: usize, term: u64) {
        add!(self, "start {} {}", name_of(leader), char::from(b'a' + self.next_command));
        add!(self, "wait 2 ms");
        self.next_command = (self.next_command + 1) % 26;
        self.logs[leader].push(term);
    }

    /// Opens the links from the leader to the followers until these have its first `length` entries.
    fn replicate(&mut self, leader: usize, term: u64, followers: &[usize], length: usize) {
        self.links("open", leader, followers);
        add!(self, "fire {} heartbeat", name_of(leader));
        for &follower in followers {
            self.terms[follower] = term;
            self.logs[follower] = self.logs[leader][..length].to_vec();
            add!(self, "until terms of {} are {}", name_of(follower), spaced(&self.logs[follower]));
        }
        self.links("cut", leader, followers);
        add!(self, "{SETTLE}");
    }

    /// Groups the followers whose logs change by their new length, longest first.
    fn followers_by_length(&self, campaign: &Campaign) -> Vec<(usize, Vec<usize>)> {
        let lengths: BTreeSet<_> = campaign.copies.iter().map(|&(_, length)| length).collect();
        let mut groups = Vec::new();
        for length in lengths.into_iter().rev() {
            let followers = self.servers_where(|server| campaign.copies.contains(&(server, length)));
            groups.push((length, followers));
        }
        groups
    }

    /// Returns true if these other servers and the candidate are a majority.
    fn wins(&self, voters: &[usize]) -> bool {
        voters.len() + 1 >= self.drawing.majority()
    }

    /// Describes a campaign that has just been played, in one or two sentences.
    fn summary(&self, campaign: &Campaign, name: &dyn Fn(usize) -> String) -> String {
        let Campaign { term, candidate, appends, .. } = *campaign;
        let names = |servers: &[usize]| list(servers.iter().copied().map(name));

        let election = match campaign.voters.as_deref() {
            None => "is still leader".into(),
            Some([]) => "votes for itself".into(),
            Some(voters) if self.wins(voters) => format!("is elected by {}", names(voters)),
            Some(voters) => format!("gets votes only from itself and {}", names(voters)),
        };
        let last_index = self.logs[candidate].len();
        let appended = match appends {
            0 => String::new(),
            1 => format!(", and appends entry {last_index}"),
            _ => format!(", and appends entries {}–{last_index}", last_index + 1 - appends),
        };
        let mut summary = format!("Term {term}: {} {election}{appended}.", name(candidate));

        let mut reached = Vec::new();
        for (length, followers) in self.followers_by_length(campaign) {
            reached.push(format!("{} up to index {length}", names(&followers)));
        }
        if !reached.is_empty() {
            summary += &format!(" Its log reaches {}.", reached.join("; "));
        }
        summary
    }

    /// Raises a server's term to `term`, by elections of which no other server hears.
    fn time_out_alone(&mut self, server: usize, term: u64) {
        if self.terms[server] >= term {
            return;
        }
        self.reach_only(server, &[]);
        for _ in self.terms[server]..term {
            add!(self, "fire {} election", name_of(server));
        }
        add!(self, "until saved term of {} is {term}", name_of(server));
        // The only server of a cluster wins these elections.
        if self.logs.len() == 1 {
            add!(self, "crash S1");
            add!(self, "restart S1");
        }
        add!(self, "{SETTLE}");
        self.reach_all(server);
        self.terms[server] = term;
    }

    /// Restarts the server if it is a leader, which makes it a follower.
    fn depose(&mut self, server: usize) {
        if self.leaders.remove(&server) {
            let name = name_of(server);
            add!(self, "crash {name}");
            add!(self, "{SETTLE}");
            add!(self, "restart {name}");
            add!(self, "wait 1 ms");
            self.reach_all(server);
        }
    }

    fn reach_only(&mut self, from: usize, to: &[usize]) {
        let others = self.servers_where(|server| server != from && !to.contains(&server));
        self.links("cut", from, &others);
    }

    fn reach_all(&mut self, from: usize) {
        let others = self.servers_where(|server| server != from);
        self.links("open", from, &others);
    }

    /// Adds a line that cuts or opens the links from one server to others.
    fn links(&mut self, verb: &str, from: usize, to: &[usize]) {
        if !to.is_empty() {
            let receivers: Vec<_> = to.iter().map(|&server| name_of(server)).collect();
            add!(self, "{verb} {} -> {}", name_of(from), receivers.join(" "));
        }
    }

    fn expect_log(&mut self, server: usize) {
        match &self.logs[server][..] {
            [] => add!(self, "expect log of {} is 0", name_of(server)),
            log => add!(self, "expect terms of {} are {}", name_of(server), spaced(log)),
        }
    }

    /// Expects the planned logs, heals the network, and ends with this narration.
    pub(crate) fn conclude(&mut self, sentence: &str) {
        for server in 0..self.drawing.servers.len() {
            self.expect_log(server);
        }
        add!(self, "heal");
        add!(self, "> {sentence}");
    }

    /// Runs the story, and returns its text if all its expectations are met.
    pub(crate) fn confirmed(self) -> Result<String, String> {
        let text = self.lines.join("\n") + "\nexpect all properties hold\n";
        let scenario = Scenario::parse(&text).map_err(unconfirmed)?;
        scenario.run().map_err(unconfirmed)?;
        Ok(text)
    }
}

/// Returns the name that a story has for the server of this row.
fn name_of(server: usize) -> String {
    format!("S{}", server + 1)
}

fn unconfirmed(why: impl std::fmt::Display) -> String {
    format!("A run was planned, but the engine did not confirm it ({why}).")
}
