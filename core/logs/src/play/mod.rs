//! Writes the elections of a log as a story that our Raft plays. `docs/scenarios.md` has the language.
//!
//! The story goes term by term, and not by the clock. A correct server's term never falls, so this order keeps what each server did in
//! its order, however wrong the clocks of the files are. Entries are not played: logs in use tell too little of them.
//!
//! A *departure* is the first line at which the servers did what our Raft would not. The story ends there, and shows what ours does.

mod election;
mod outage;
mod divergence;
mod cluster;
mod story;

use crate::fact::{Part, Place};
use crate::report::{Finding, Outcome, Report};
use divergence::Departure;
use election::{Election, Elections};
use serde::Serialize;
use story::Story;

/// A story has at most this many elections, so that it ends before the longest election timer runs out by itself.
const MOST_ELECTIONS: usize = 60;
/// More remarks than these are only counted.
const MOST_REMARKS: usize = 8;
/// A story has at least this many servers. In a smaller cluster no candidate could lose.
const FEWEST_SERVERS: usize = 3;
/// The largest cluster that the simulator runs.
const MOST_SERVERS: usize = 101;

/// The elections of a log as a story.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "LogPlay"))]
pub struct Play {
    /// The story's text.
    pub story: String,
    /// The number of terms whose election it plays.
    pub elections: u32,
    /// The first line at which the servers did what our Raft would not.
    #[cfg_attr(feature = "typescript", tsify(type = "LogStop | null"))]
    pub stop: Option<Stop>,
    /// What the story leaves out or has to assume.
    pub remarks: Vec<String>,
}

/// A line at which the servers did what our Raft would not.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "LogStop"))]
pub struct Stop {
    /// The line.
    #[cfg_attr(feature = "typescript", tsify(type = "LogPlace"))]
    pub place: Place,
    /// The index of the line's fact.
    pub fact: u32,
    /// What the servers did, and what our Raft does instead.
    pub why: String,
}

/// Writes the story of `part`, which is the chosen part of `report`.
///
/// # Errors
/// If the part has more servers than the simulator runs.
pub fn play(part: &Part, report: &Report) -> Result<Play, String> {
    let named = part.servers.len();
    if named > MOST_SERVERS {
        return Err(format!("These logs name {named} servers, and a story can have at most {MOST_SERVERS}."));
    }
    let size = named.max(FEWEST_SERVERS);
    let mut remarks = Vec::new();
    if named < size {
        remarks.push(format!(
            "The logs name fewer than {size} servers. The story adds servers, so that it has {size}."
        ));
    }
    let departure = first_departure(part, report, size, &mut remarks);
    let elections = elections_to_play(part, departure.as_ref(), &mut remarks);
    let mut story = Story::begin(part, report, size, departure.as_ref());
    let count = elections.len() as u32;
    for election in elections {
        story.tell(election, &mut remarks);
    }
    if remarks.len() > MOST_REMARKS {
        let more = remarks.split_off(MOST_REMARKS).len();
        remarks.push(format!("Remarks of this kind about later terms: {more} more."));
    }
    let stop = departure.as_ref().map(|departure| Stop {
        place: part.facts[departure.fact].place,
        fact: departure.fact as u32,
        why: departure.why(|server| part.servers[server].clone()),
    });
    Ok(Play { story: story.end(), elections: count, stop, remarks })
}

/// Finds the line at which the story stops. The judge has already told mistakes from gaps, so only what it calls broken is considered, and
/// leaders by late votes. Findings that the story does not show get a remark.
fn first_departure(
    part: &Part,
    report: &Report,
    size: usize,
    remarks: &mut Vec<String>,
) -> Option<Departure> {
    let findings = |outcome: Outcome| {
        let verdicts = report.verdicts.iter().filter(move |verdict| verdict.outcome == outcome);
        verdicts.flat_map(|verdict| &verdict.findings).filter(|finding| finding.part == report.part)
    };
    let mut broken: Vec<&Finding> = findings(Outcome::Broken).collect();
    broken.sort_by_key(|finding| finding.fact);
    let judged = broken.iter().find_map(|finding| Departure::at(&part.facts, finding.fact as usize));
    let end = judged.as_ref().map_or(part.facts.len(), |departure| departure.fact);
    // Where the lines may be of several runs, a vote that looks late can be of another run.
    let is_one_run =
        !part.follows_a_test && !part.shares_terms && findings(Outcome::Unknown).next().is_none();
    let departure =
        is_one_run.then(|| divergence::by_late_votes(part, end, size, remarks)).flatten().or(judged);

    let end = departure.as_ref().map_or(end, |departure| departure.fact);
    let passed =
        broken.into_iter().chain(findings(Outcome::Unknown)).filter(|finding| (finding.fact as usize) < end);
    if let Some(finding) = passed.min_by_key(|finding| finding.fact) {
        let Place { file, line } = part.facts[finding.fact as usize].place;
        let file = &report.files[file as usize].name;
        remarks.push(format!(
            "The story stops only for a certain mistake in an election, and so not at {file}:{line}. {}",
            finding.sentence
        ));
    }
    departure
}

/// Returns the elections of the story in the order of their terms: the last ones up to the departure, or else the first ones.
fn elections_to_play(part: &Part, departure: Option<&Departure>, remarks: &mut Vec<String>) -> Vec<Election> {
    let facts = &part.facts[..departure.map_or(part.facts.len(), |departure| departure.fact)];
    let last_term = departure.map_or(u64::MAX, |departure| departure.term);
    let mut elections: Vec<Election> = Elections::of(facts).up_to(last_term).collect();
    let count = elections.len();
    if count == 0 {
        remarks.push("The logs tell of no election with its term, so there is none to play.".into());
    } else if count > MOST_ELECTIONS {
        let (which, skipped) =
            if departure.is_some() { ("last", count - MOST_ELECTIONS) } else { ("first", 0) };
        elections = elections.into_iter().skip(skipped).take(MOST_ELECTIONS).collect();
        remarks.push(format!("The story has the {which} {MOST_ELECTIONS} of {count} elections. All of them were compared with our Raft."));
    }
    elections
}
