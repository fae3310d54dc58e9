//! Writes the elections of a log as a story that our Raft plays. `docs/reference/scenarios.md` has the language.
//!
//! The story goes term by term, and not by the clock. A correct server's term never falls, so this order
//! keeps what each server did in its order, however wrong the clocks of the files are. Entries are not
//! played: real logs say too little about them.
//!
//! The story ends at the first line at which the servers did what our Raft would not, and shows what ours
//! does.

mod election;
mod outage;
mod divergence;
mod cluster;
mod story;

use crate::model::fact::{Fact, Kind, Location, Part};
use crate::model::report::{Finding, Outcome, Report};
use divergence::Divergence;
use election::{Election, Elections};
use serde::Serialize;
use story::Story;

/// A story has at most this many elections, so that it ends before the longest election timer runs out by
/// itself.
const MAX_ELECTIONS: usize = 60;
/// More remarks than these are only counted.
const MAX_REMARKS: usize = 8;
/// A story has at least this many servers. In a smaller cluster no candidate could lose.
const MIN_SERVERS: usize = 3;
/// The largest cluster that the simulator runs.
const MAX_SERVERS: usize = 101;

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
    pub place: Location,
    /// The index of the line's fact.
    pub fact: u32,
    /// What the servers did, and what our Raft does instead. The servers have their names in the logs.
    pub why: String,
    /// The same for a reader of the story, whose servers are S1, S2 and so on.
    pub why_in_story: String,
}

/// Writes the story of `part`, which is the chosen part of `report`.
///
/// # Errors
/// If the part has more servers than the simulator runs.
pub fn play(part: &Part, report: &Report) -> Result<Play, String> {
    let named = part.servers.len();
    if named > MAX_SERVERS {
        return Err(format!("These logs name {named} servers, and a story can have at most {MAX_SERVERS}."));
    }
    let size = named.max(MIN_SERVERS);
    let mut remarks = Vec::new();
    if named < size {
        remarks.push(format!(
            "The logs name fewer than {size} servers. The story adds servers, so that it has {size}."
        ));
    }
    if !report.alerts.is_empty() && report.parts.len() > 1 {
        remarks.push(format!("The story plays only the part “{}”, and so shows no split brain.", part.name));
    }
    remarks.extend(
        part.guessed.iter().map(|reason| format!("The story may play several servers as one: {reason}.")),
    );
    let divergence = first_divergence(part, report, size, &mut remarks);
    let end = match &divergence {
        Some(divergence) => divergence.fact,
        None => end_before_recovery(part, report, &mut remarks),
    };
    let elections = elections_to_play(&part.facts[..end], divergence.as_ref(), &mut remarks);
    let mut story = Story::begin(part, report, size, divergence.as_ref());
    let count = elections.len() as u32;
    for election in elections {
        story.play_election(election, &mut remarks);
    }
    if remarks.len() > MAX_REMARKS {
        let more = remarks.split_off(MAX_REMARKS).len();
        remarks.push(format!("Remarks of this kind about later terms: {more} more."));
    }
    let stop = divergence.as_ref().map(|divergence| Stop {
        place: part.facts[divergence.fact].place,
        fact: divergence.fact as u32,
        why: divergence.why(|server| part.servers[server].clone()),
        why_in_story: story.why(divergence),
    });
    Ok(Play { story: story.end(end), elections: count, stop, remarks })
}

/// Finds the line at which the story stops. The checker has already separated bugs from missing lines. So
/// only its certain violations count, and leaders that were elected by late votes. Findings that the story
/// does not show get a remark.
fn first_divergence(
    part: &Part,
    report: &Report,
    size: usize,
    remarks: &mut Vec<String>,
) -> Option<Divergence> {
    let findings = |outcome: Outcome| {
        let verdicts = report.verdicts.iter().filter(move |verdict| verdict.outcome == outcome);
        verdicts.flat_map(|verdict| &verdict.findings).filter(|finding| finding.part == report.part)
    };
    let mut broken: Vec<&Finding> = findings(Outcome::Broken).collect();
    broken.sort_by_key(|finding| finding.fact);
    let checked = broken.iter().find_map(|finding| Divergence::at(&part.facts, finding.fact as usize));
    let end = checked.as_ref().map_or(part.facts.len(), |divergence| divergence.fact);
    // Where the lines may be of several runs, a vote that looks late can be of another run.
    let is_one_run = !part.follows_a_test
        && part.guessed.is_none()
        && first_recovery(part).is_none()
        && !part.shares_terms
        && findings(Outcome::Unknown).next().is_none();
    let divergence =
        is_one_run.then(|| divergence::by_late_votes(part, end, size, remarks)).flatten().or(checked);

    let end = divergence.as_ref().map_or(end, |divergence| divergence.fact);
    let passed =
        broken.into_iter().chain(findings(Outcome::Unknown)).filter(|finding| (finding.fact as usize) < end);
    if let Some(finding) = passed.min_by_key(|finding| finding.fact) {
        let Location { file, line } = part.facts[finding.fact as usize].place;
        let file = &report.files[file as usize].name;
        remarks.push(format!(
            "The story stops only for a certain violation in an election, and so not at {file}:{line}. {}",
            finding.sentence
        ));
    }
    divergence
}

fn first_recovery(part: &Part) -> Option<usize> {
    part.facts.iter().position(|fact| fact.kind == Kind::Recovers)
}

/// Returns the number of facts to play. A recovered server wins without the old members, whose votes the
/// story would have to invent.
fn end_before_recovery(part: &Part, report: &Report, remarks: &mut Vec<String>) -> usize {
    let Some(index) = first_recovery(part) else { return part.facts.len() };
    let Fact { server, place, .. } = part.facts[index];
    let recovery = format!(
        "the forced recovery of {} at {}:{}",
        part.server(server),
        report.files[place.file as usize].name,
        place.line
    );
    if part.facts[..index].iter().any(|fact| election::leader_in(fact).is_some()) {
        remarks.push(format!("The story ends before {recovery}, because our Raft has no such operation."));
        return index;
    }
    remarks.push(format!(
        "The story does not play {recovery}. Its leaders may need votes that those in the logs did not need."
    ));
    part.facts.len()
}

/// Returns the elections of the story in the order of their terms: the last ones up to the divergence, or
/// else the first ones.
fn elections_to_play(
    facts: &[Fact],
    divergence: Option<&Divergence>,
    remarks: &mut Vec<String>,
) -> Vec<Election> {
    let last_term = divergence.map_or(u64::MAX, |divergence| divergence.term);
    let mut elections: Vec<Election> = Elections::of(facts).up_to(last_term).collect();
    let count = elections.len();
    if count == 0 {
        remarks.push("The logs show no election with its term, so there is none to play.".into());
    } else if count > MAX_ELECTIONS {
        let (which, skipped) =
            if divergence.is_some() { ("last", count - MAX_ELECTIONS) } else { ("first", 0) };
        elections = elections.into_iter().skip(skipped).take(MAX_ELECTIONS).collect();
        remarks.push(format!("The story has the {which} {MAX_ELECTIONS} of {count} elections. All of them were compared with our Raft."));
    }
    elections
}
