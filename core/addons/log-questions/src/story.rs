//! Turns campaigns into a story, and has the engine confirm it.

use crate::drawing::{list, spaced};
use crate::{Drawing, Reachability};
use splitbrain::scenario::Scenario;
use std::collections::BTreeSet;

/// No timer fires by itself. A message carries one entry, so that cutting a link stops a follower at any index.
const SETTINGS: &str = "panel logs\nclients 0\nhost tester\nlatency 10 ms\ndisk 1 ms\nelection-timeout 59 s to 60 s\nentries-per-message 1";
/// Longer than a request and its reply take.
const SETTLE: &str = "wait 25 ms";

/// What one candidate does in one term.
#[derive(Clone, Debug, Default)]
pub(crate) struct Campaign {
    pub(crate) term: u64,
    pub(crate) candidate: usize,
    /// Without the candidate itself; none if it is leader already.
    pub(crate) voters: Option<Vec<usize>>,
    pub(crate) appends: usize,
    /// Each follower whose log changes, with its new length.
    pub(crate) copies: Vec<(usize, usize)>,
}

pub(crate) struct Story<'a> {
    drawing: &'a Drawing,
    lines: Vec<String>,
    logs: Vec<Vec<u64>>,
    terms: Vec<u64>,
    /// The servers that are leader in their own view. Their outgoing links are cut, except while they replicate.
    leaders: BTreeSet<usize>,
    commands: u8,
}

fn id(server: usize) -> String {
    format!("S{}", server + 1)
}

fn ids(servers: &[usize]) -> String {
    servers.iter().map(|&server| id(server)).collect::<Vec<_>>().join(" ")
}

macro_rules! add {
    ($story:expr, $($format:tt)+) => {{
        let line = format!($($format)+);
        $story.lines.push(line)
    }};
}

impl<'a> Story<'a> {
    fn new(drawing: &'a Drawing, title: &str) -> Story<'a> {
        let count = drawing.servers.len();
        let lines = vec![format!("title {title}\nservers {count}\n{SETTINGS}")];
        Story {
            drawing,
            lines,
            logs: vec![Vec::new(); count],
            terms: vec![0; count],
            leaders: BTreeSet::new(),
            commands: 0,
        }
    }

    pub(crate) fn from_drawing(drawing: &'a Drawing, title: &str) -> Result<Story<'a>, String> {
        if let Some(found) = drawing.contradictions().pop() {
            return Err(format!("No run can start from this state. {}", found.why));
        }
        let mut story = Story { terms: drawing.terms(), ..Story::new(drawing, title) };
        for (s, server) in drawing.servers.iter().enumerate() {
            add!(story, "log {}: {}", id(s), server.format(&|vote| id(vote.index())));
            story.logs[s].clone_from(&server.log);
        }
        story.introduce("The servers start with your logs.");
        for leader in drawing.those(|s| drawing.leads(s)) {
            story.leaders.insert(leader);
            story.reach_only(leader, &[]);
        }
        add!(story, "wait 1 ms");
        Ok(story)
    }

    pub(crate) fn of_history(drawing: &Drawing, campaigns: &[Campaign]) -> Result<Reachability, String> {
        let mut story = Story::new(drawing, "How this state can arise");
        let mut steps = Vec::new();
        story.introduce("All logs start empty.");
        let servers = || drawing.servers.iter().enumerate();
        let (wanted, mut committed) = (servers().map(|(_, server)| server.commit).max().unwrap_or(0), 0);
        for (at, campaign) in campaigns.iter().enumerate() {
            let leader = campaign.candidate;
            story.play(campaign);
            steps.push(story.summary(campaign, &|s| drawing.names[s].clone()));
            let is_held = |&n: &usize| {
                let entry = &story.logs[leader][..n];
                entry[n - 1] == campaign.term
                    && story.logs.iter().filter(|log| log.starts_with(entry)).count() >= drawing.majority()
            };
            if let Some(index) = (1..=story.logs[leader].len()).rfind(is_held) {
                add!(story, "expect commit of {} is {index}", id(leader));
                committed = committed.max(index as u64);
            }
            if !drawing.servers[leader].leader
                || campaigns[at + 1..].iter().any(|later| later.candidate == leader)
            {
                story.depose(leader);
            }
        }
        for (s, server) in servers() {
            if let Some(term) = server.term {
                story.time_out_alone(s, term);
                add!(story, "expect term of {} is {term}", id(s));
            }
            story
                .lines
                .extend(server.vote.map(|vote| format!("expect {} voted for {}", id(s), id(vote.index()))));
            story.lines.extend(server.leader.then(|| format!("expect {} leads", id(s))));
            story.logs[s].clone_from(&server.log);
        }
        story.expect_logs();
        story.lines.extend(
            drawing.those(|s| drawing.servers[s].crashed).into_iter().map(|s| format!("crash {}", id(s))),
        );
        add!(story, "> These are your logs.");
        let latest = drawing.latest_term();
        if story.terms.iter().any(|&term| term > latest) {
            steps.push(format!(
                "This run goes past term {latest}. To rule that out, give each server its term."
            ));
        }
        if committed < wanted {
            return Err(unconfirmed("too few entries are committed"));
        }
        Ok(Reachability::Reachable { steps, story: story.confirmed()? })
    }

    fn introduce(&mut self, sentence: &str) {
        let sentence = match &self.drawing.indexes[..] {
            [] => sentence.into(),
            indexes => format!("{sentence} Your indexes {} are numbered from 1.", spaced(indexes)),
        };
        let renamed = self.drawing.those(|s| self.drawing.names[s] != id(s));
        let names = list(renamed.into_iter().map(|s| format!("{} is {}", self.drawing.names[s], id(s))));
        add!(self, "\n> {sentence}{}", if names.is_empty() { names } else { format!(" Here {names}.") });
    }

    pub(crate) fn restart_crashed(&mut self) {
        let crashed = self.drawing.those(|s| self.drawing.servers[s].crashed);
        self.lines.extend(crashed.into_iter().map(|s| format!("restart {}", id(s))));
    }

    /// Lets a candidate ask all servers. `voters` includes itself.
    pub(crate) fn open_election(&mut self, candidate: usize, voters: &[usize], wins: bool) {
        for leader in self.leaders.clone() {
            self.depose(leader);
            add!(self, "> {} restarts, so it is no longer leader.", id(leader));
        }
        let (latest, name) = (self.terms.iter().copied().max().unwrap_or(0), id(candidate));
        self.time_out_alone(candidate, latest);
        add!(
            self,
            "fire {name} election\nwait 5 ms\n> {name} times out and asks for votes in term {}.\nwait 20 ms",
            latest + 1
        );
        for s in self.drawing.those(|s| !self.drawing.servers[s].crashed) {
            add!(self, "expect {} voted for {}", id(s), if voters.contains(&s) { &name } else { "nobody" });
        }
        let (fact, result) = if wins { ("leads", "wins") } else { ("stands", "loses") };
        let names = list(voters.iter().map(|&s| id(s)));
        add!(
            self,
            "expect {name} {fact}\n> {name} {result} with {} of {} votes: {names}.",
            voters.len(),
            self.logs.len()
        );
    }

    pub(crate) fn play(&mut self, campaign: &Campaign) {
        let Campaign { term, candidate, ref voters, appends, ref copies } = *campaign;
        let name = id(candidate);
        copies.iter().for_each(|&(s, _)| self.depose(s));
        if let Some(voters) = voters {
            voters.iter().chain([&candidate]).for_each(|&s| self.depose(s));
            self.time_out_alone(candidate, term - 1);
            self.reach_only(candidate, voters);
            add!(self, "fire {name} election\n{SETTLE}");
            voters.iter().chain([&candidate]).for_each(|&s| self.terms[s] = term);
            if self.wins(voters) {
                add!(self, "expect {name} leads");
                self.leaders.insert(candidate);
                self.links("cut", candidate, voters);
            } else {
                self.reach_all(candidate);
            }
        }
        for _ in 0..appends {
            add!(self, "start {name} {}\nwait 2 ms", char::from(b'a' + self.commands));
            self.commands = (self.commands + 1) % 26;
            self.logs[candidate].push(term);
        }
        add!(self, "{SETTLE}");
        for length in copies.iter().map(|&(_, length)| length).collect::<BTreeSet<_>>().into_iter().rev() {
            let followers = self.drawing.those(|s| copies.contains(&(s, length)));
            // Followers that stop short of the leader's last entry go one at a time, or the quicker one would get too much.
            for group in
                followers.chunks(if length == self.logs[candidate].len() { followers.len() } else { 1 })
            {
                self.links("open", candidate, group);
                add!(self, "fire {name} heartbeat");
                for &s in group {
                    (self.terms[s], self.logs[s]) = (term, self.logs[candidate][..length].into());
                    add!(self, "until terms of {} are {}", id(s), spaced(&self.logs[s]));
                }
                self.links("cut", candidate, group);
                add!(self, "{SETTLE}");
            }
        }
        add!(self, "> {}", self.summary(campaign, &id));
    }

    fn wins(&self, voters: &[usize]) -> bool {
        voters.len() + 1 >= self.drawing.majority()
    }

    fn summary(
        &self,
        Campaign { term, candidate, voters, appends, copies }: &Campaign,
        name: &dyn Fn(usize) -> String,
    ) -> String {
        let names = |servers: &[usize]| list(servers.iter().map(|&s| name(s)));
        let election = match voters.as_deref() {
            None => "is still leader".into(),
            Some([]) => "votes for itself".into(),
            Some(voters) if self.wins(voters) => format!("is elected by {}", names(voters)),
            Some(voters) => format!("gets votes only from itself and {}", names(voters)),
        };
        let length = self.logs[*candidate].len();
        let appended = match appends {
            0 => String::new(),
            1 => format!(", and appends entry {length}"),
            _ => format!(", and appends entries {}–{length}", length + 1 - appends),
        };
        let lengths: BTreeSet<_> = copies.iter().map(|&(_, length)| length).collect();
        let sent = lengths
            .into_iter()
            .rev()
            .map(|n| format!("{} up to index {n}", names(&self.drawing.those(|s| copies.contains(&(s, n))))));
        let sent = if copies.is_empty() {
            String::new()
        } else {
            format!(" Its log reaches {}.", sent.collect::<Vec<_>>().join("; "))
        };
        format!("Term {term}: {} {election}{appended}.{sent}", name(*candidate))
    }

    fn time_out_alone(&mut self, server: usize, term: u64) {
        if self.terms[server] < term {
            self.reach_only(server, &[]);
            (self.terms[server]..term).for_each(|_| add!(self, "fire {} election", id(server)));
            add!(self, "until saved term of {} is {term}", id(server));
            // Without other servers it would win.
            self.lines.extend((self.logs.len() == 1).then(|| "crash S1\nrestart S1".into()));
            add!(self, "{SETTLE}");
            self.reach_all(server);
            self.terms[server] = term;
        }
    }

    fn depose(&mut self, server: usize) {
        if self.leaders.remove(&server) {
            add!(self, "crash {0}\n{SETTLE}\nrestart {0}\nwait 1 ms", id(server));
            self.reach_all(server);
        }
    }

    fn reach_only(&mut self, from: usize, to: &[usize]) {
        self.links("cut", from, &self.drawing.those(|s| s != from && !to.contains(&s)));
    }

    fn reach_all(&mut self, from: usize) {
        self.links("open", from, &self.drawing.those(|s| s != from));
    }

    fn links(&mut self, verb: &str, from: usize, to: &[usize]) {
        if !to.is_empty() {
            add!(self, "{verb} {} -> {}", id(from), ids(to));
        }
    }

    fn expect_logs(&mut self) {
        for (s, log) in self.logs.iter().enumerate() {
            match log.is_empty() {
                true => add!(self, "expect log of {} is 0", id(s)),
                false => add!(self, "expect terms of {} are {}", id(s), spaced(log)),
            }
        }
    }

    pub(crate) fn conclude(&mut self, sentence: &str) {
        self.expect_logs();
        add!(self, "heal\n> {sentence}");
    }

    pub(crate) fn confirmed(self) -> Result<String, String> {
        let text = self.lines.join("\n") + "\nexpect all properties hold\n";
        Scenario::parse(&text).map_err(unconfirmed)?.run().map_err(unconfirmed)?;
        Ok(text)
    }
}

fn unconfirmed(why: impl std::fmt::Display) -> String {
    format!("A run was planned, but the engine did not confirm it ({why}).")
}
