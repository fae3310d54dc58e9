//! The report on the damaged logs of a simulated run says only what is true of that run.
//!
//! The first paragraph quotes some of the report's leaders, outages and causes. All of them are checked.

mod run;

use crate::incidents::paragraph;
use crate::read_with;
use run::{MAX_TIMEOUT, Run, SECOND, State, name};
use splitbrain::base::rng::KeyedRng;
use splitbrain_logs::report::{Cause, Incident, Moment, Outage, Scope};
use std::collections::BTreeMap;
use std::ops::Range;

const EXCERPTS_PER_RUN: u64 = 4;

/// A message that was sent before a fault can arrive this much later.
const MAX_DELAY: u64 = SECOND / 10;

#[test]
fn every_leader_outage_and_cause_is_true_of_the_run_in_any_order_of_the_files() {
    let seeds = if std::env::var_os("PROOFS").is_some() { 1000 } else { 40 };
    let mut counts: BTreeMap<String, u64> = BTreeMap::new();
    let mut failures = Vec::new();
    for seed in 0..seeds {
        let run = Run::of(seed);
        for number in 0..EXCERPTS_PER_RUN {
            let excerpt = Excerpt::of(&run, KeyedRng::new(seed).key(100 + number));
            for Claim { kind, sentence, is_true } in excerpt.claims() {
                if !is_true {
                    failures.push(format!("{kind}, seed {seed}, excerpt {number}: {sentence}"));
                }
                *counts.entry(kind).or_default() += 1;
            }
        }
    }

    println!("claims checked: {counts:?}");
    assert!(failures.is_empty(), "{} claims are false:\n{}", failures.len(), failures.join("\n"));
    for kind in ["leader", "last leader", "Cluster", "Servers", "lost-quorum", "missed-heartbeats", "restart"]
    {
        assert!(counts[kind] >= seeds, "the reports have too few claims of the kind {kind}");
    }
}

struct Claim {
    kind: String,
    sentence: String,
    is_true: bool,
}

/// The logs that a person hands in: not of all servers, without their middle, and with coarse time stamps.
struct Excerpt<'a> {
    run: &'a Run,
    /// The names and texts, in a random order.
    files: Vec<(String, String)>,
    /// The true time of each line of each file.
    times: Vec<Vec<u64>>,
    cut: Range<u64>,
    resolution: u64,
}

impl Excerpt<'_> {
    fn of(run: &Run, random: KeyedRng) -> Excerpt<'_> {
        let resolution = if random.key(0).below(4) == 0 { 1000 } else { SECOND };
        let start = u64::from(3 + random.key(1).below(50)) * SECOND;
        let length = if random.key(2).below(4) == 0 { 0 } else { 31 + random.key(3).below(30) };
        let cut = start..start + u64::from(length) * SECOND;
        let mut servers: Vec<usize> = (0..run.servers).collect();
        servers.sort_by_key(|&server| random.key(4).key(server as u64).draw());
        servers.truncate(1 + random.key(5).below(run.servers as u32 + 1) as usize);

        let mut excerpt = Excerpt { run, files: Vec::new(), times: Vec::new(), cut, resolution };
        servers.into_iter().for_each(|server| excerpt.add_file(server));
        excerpt
    }

    fn add_file(&mut self, server: usize) {
        let mut text = String::new();
        let mut times = Vec::new();
        for line in self.run.lines.iter().filter(|line| line.server == server && !self.cut.contains(&line.at))
        {
            let seconds = line.at / SECOND;
            text += &format!("2024/03/05 10:{:02}:{:02}", seconds / 60, seconds % 60);
            if self.resolution < SECOND {
                text += &format!(".{:03}", line.at % SECOND / 1000);
            }
            text += &format!(" INFO: {}\n", line.text);
            times.push(line.at);
        }
        self.files.push((format!("{server}.log"), text));
        self.times.push(times);
    }

    fn claims(&self) -> Vec<Claim> {
        let mut files: Vec<(&str, &str)> = self.files.iter().map(|(name, text)| (&**name, &**text)).collect();
        let incident = read_with("", &files).report().incident;
        files.reverse();
        let reversed = read_with("", &files).report().incident;

        let mut claims = Vec::new();
        let mut claim = |kind: &str, sentence: &str, is_true| {
            claims.push(Claim { kind: kind.into(), sentence: sentence.into(), is_true });
        };
        claim("order of files", &paragraph(&reversed), sentences(&incident) == sentences(&reversed));
        for leader in &incident.leaders {
            let server = self.named_in(&leader.server)[0];
            let leads = |state: State| state.leader == Some(server) && Some(state.term) == leader.term;
            let is_true = self.held_near(&leader.time, |states| leads(states[server]));
            claim("leader", &leader.sentence, is_true);
        }
        if let Some(last) = incident.leaders.iter().max_by_key(|leader| leader.term) {
            let is_in_order = incident.leaders.is_sorted_by_key(|leader| leader.term);
            claim(
                "last leader",
                &last.sentence,
                is_in_order && paragraph(&incident).contains(&last.sentence),
            );
        }
        for outage in &incident.outages {
            claim(&format!("{:?}", outage.scope), &outage.sentence, self.is_true_outage(outage));
            for cause in outage.factors.iter().chain([&outage.cause]).filter(|cause| cause.id != "unknown") {
                let sentence = format!("At {}: {}", outage.from.text, cause.sentence);
                claim(&cause.id, &sentence, self.is_true_cause(cause, outage));
            }
        }
        claims
    }

    fn is_true_outage(&self, outage: &Outage) -> bool {
        let server = self.named_in(&outage.servers[0])[0];
        let has_leader = |states: &[State]| match outage.scope {
            Scope::Cluster => has_working_leader(states),
            Scope::Servers => states[server].leader.is_some(),
        };
        let slack = self.resolution + MAX_DELAY;
        // Within one timeout, a follower that is cut off looks like the first to miss a failed leader.
        let is_noticed = outage.scope == Scope::Cluster && outage.cause.id != "lost-quorum";
        let from = self.time(&outage.from) + slack + if is_noticed { MAX_TIMEOUT } else { 0 };
        let until = self.time(&outage.until).saturating_sub(slack);
        let led = self.run.time_with(from, until, has_leader);
        if outage.sentence.contains("may hide a brief leadership") {
            let hidden = self.run.time_with(self.cut.start, self.cut.end, has_leader);
            return led <= hidden && led < (until - from) / 2;
        }
        led == 0
    }

    fn is_true_cause(&self, cause: &Cause, outage: &Outage) -> bool {
        let named = self.named_in(&cause.sentence);
        let first = named[0];
        let began = &outage.from;
        let ever = |holds: &dyn Fn(&[State]) -> bool| {
            let from = self.time(began).saturating_sub(self.resolution);
            self.run.time_with(from, self.time(&outage.until) + self.resolution, holds) > 0
        };
        match cause.id.as_str() {
            "lost-quorum" => {
                self.held_near(began, |states| states[first].leader == Some(first))
                    && ever(&|states| states[first].leader.is_none())
            }
            "missed-heartbeats" => {
                let leader = self.named_in(cause.sentence.split_once("heartbeat").unwrap().1).pop();
                let follows =
                    |state: State| state.leader.is_some() && leader.is_none_or(|_| state.leader == leader);
                self.held_near(began, |states| {
                    named.iter().any(|&server| Some(server) != leader && follows(states[server]))
                })
            }
            "restart" if cause.sentence.starts_with("The leader") => {
                let earlier = self.run.history.iter().rev().filter(|(at, _)| *at < self.time(began));
                let last_state =
                    earlier.map(|(_, states)| states[first]).find(|state| state.leader.is_some());
                last_state.is_some_and(|state| state.leader == Some(first))
                    && self.held_near(began, |states| !states[first].is_up || states[first].is_isolated)
            }
            "restart" | "first-start" => {
                let recently = self.time(began).saturating_sub(16 * SECOND);
                recently == 0
                    || self.run.time_with(recently, self.time(&outage.until), |states| !states[first].is_up)
                        > 0
            }
            "failed-elections" => ever(&|states| states[first].is_candidate),
            "failed-pre-votes" => ever(&|states| states[first].is_pre_candidate),
            // The runs have no other causes.
            _ => false,
        }
    }

    /// Returns true if a condition held within the precision of a stamp, or an election timeout before.
    fn held_near(&self, moment: &Moment, holds: impl Fn(&[State]) -> bool) -> bool {
        let at = self.time(moment);
        self.run.time_with(at.saturating_sub(MAX_TIMEOUT + self.resolution), at + self.resolution, holds) > 0
    }

    fn time(&self, moment: &Moment) -> u64 {
        self.times[moment.place.file as usize][moment.place.line as usize - 1]
    }

    fn named_in(&self, text: &str) -> Vec<usize> {
        let server_named = |word: &str| (0..self.run.servers).find(|&server| word.starts_with(&name(server)));
        text.split(' ').filter_map(server_named).collect()
    }
}

/// Returns true if a majority follows a leader and can reach it.
fn has_working_leader(states: &[State]) -> bool {
    states.iter().enumerate().any(|(server, leader)| {
        let follows =
            |state: &&State| state.leader == Some(server) && state.term == leader.term && !state.is_isolated;
        follows(&leader) && states.iter().filter(follows).count() > states.len() / 2
    })
}

fn sentences(incident: &Incident) -> Vec<&String> {
    let summary = incident.summary.iter().map(|statement| &statement.sentence);
    let leaders = incident.leaders.iter().map(|leader| &leader.sentence);
    let outages = incident.outages.iter().flat_map(|outage| [&outage.sentence, &outage.cause.sentence]);
    summary.chain(leaders).chain(outages).collect()
}
