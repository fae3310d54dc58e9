//! Every sentence of the headline and of the hint below it is true: over random runs under faults each is
//! judged against the state, by a reading that shares nothing with the code that chose it.
//!
//! The judgements know every sentence. One that they do not know fails, and so does one about a state that
//! hardly occurs.

mod decisive;
mod progress;
mod reading;
mod runs;
mod states;
mod steps;
mod taught;

use reading::Reading;
use runs::Moment;
use splitbrain::base::time::Span;
use splitbrain::cluster::Act;
use splitbrain::describe::{HEADLINES, HINTS, headline};
use splitbrain::node::NodeId;
use states::Gaps;
use std::collections::BTreeMap;
use steps::{Event, STEPS};

/// States that random moments miss. [`taught`] brings about the first, the tests in `headline.rs` the second,
/// and those of protocols the others.
const SHORT: [&str; 4] = [
    "Membership is changing: {leader} needs both {old} and {new}.",
    "The storage is loading the job's input files: it has {loaded} of {all}.",
    "This property of the protocol was violated: {claim}.",
    "“{claim}” was violated outside the assumptions: {breach}.",
];

/// Sentences that need a load, a chosen system, a rule that they keep on, a wiped disk or a fault of MapReduce. The random
/// runs have none of these, so [`taught`], [`progress`] and the tests in `recovery` stage them.
const STAGED: [&str; 48] = [
    "The membership change was lost with its leader, {leader}.",
    "The change was lost: {new} had raised its term, and so deposed {leader}. Ask again right after an election, or use pre-votes.",
    "The change was lost: {leader}, the new leader, does not have it. Ask again.",
    "The job was lost with its coordinator, before it was stored.",
    "A job survives its coordinator only once the job and its input are stored. Run it again.",
    "The membership change is waiting for {what}.",
    "A new server gets a vote once it has all committed entries, or after ten rounds of catching up if the last took under {timeout}.",
    "The job is waiting for {what}.",
    "{client}'s “{op}” is waiting for {what}.",
    "No answer for {seconds} s: {client}'s requests are waiting for {what}.",
    "{leader} has committed nothing for {seconds} s: entry {index} is still waiting for acknowledgements.",
    "To end the wait, {repair}.",
    "{leader} does not refill {follower}: it never resends entries that were acknowledged.",
    "Remove {follower} and add a new server. A new leader would refill it, but Raft is safe only if no disk loses its data.",
    "{leader} waits for all servers, so nothing is committed while one is missing.",
    "Each request is a disk write of its own, and the disk cannot keep up. Switch on Batching.",
    "{leader} leads term {term}, but is overloaded: {writes} wait for its disk.",
    "The load causes elections: heartbeats queue behind one disk write per request. Switch on Batching.",
    "The coordinator pings its workers. If one stays silent, its tasks and its completed maps run again.",
    "Map output stays on its worker's disk, so all maps of a failed worker run again.",
    "Reduce tasks already fetch from the completed maps. Only the reduce function waits for the last one.",
    "A worker runs one map and one reduce task at a time.",
    "This step is done, and its output goes to the next one.",
    "The job is done.",
    "The job is waiting for {task}: its worker, {worker}, {obstacle}.",
    "The job failed: {task} failed too often.",
    "The coordinator is down, so no worker gets a task.",
    "The job was lost when its coordinator crashed.",
    "All workers are down.",
    "{leader} leads term {term} and is serving steady traffic from {clients}.",
    "Restart the coordinator: no job runs without it.",
    "Restart the storage: the tasks read and write their files there.",
    "Restart a worker: no task runs without one.",
    "The coordinator cannot see a crash, so it waits up to {timeout}. Only one attempt counts, so nothing is counted twice.",
    "The output of {task} on {worker} was lost, so the task runs again.",
    "The coordinator has excluded {workers}, which could not exchange map output with {peers}.",
    "An excluded worker gets no tasks, unless it restarts or no other worker takes them.",
    "A backup task on {backup} races {worker} for {task}.",
    "After a timeout, {worker} runs {task} again.",
    "Map output stays on its worker's disk. A reduce task that cannot fetch it tells the coordinator.",
    "The attempt that finishes first counts, so a straggler cannot hold up the job.",
    "Each attempt writes its own temporary files and renames them when it finishes, so nothing is counted twice.",
    "Try this: follow a key from its input lines to its output line.",
    "A worker runs one task at a time, and then asks the coordinator for the next.",
    "Try this: run a job.",
    "Try this: put a key, and follow it through the logs into the stores.",
    "Try this: drop the next reply, then append to a key. The retry takes effect once.",
    "Try this: drop the next reply, then put a key at its version. The client cannot tell if its put took effect.",
];

fn steady_load(client: NodeId, every: Span) -> Act {
    Act::Load { client, every, keys: 5, writes: 600, hot: 0, cas: 0, deletes: 0, locks: 0, readable: true }
}

/// The texts in the gaps of a sentence, if this is that sentence.
fn gaps<'a>(words: &str, narration: &'a str) -> Option<Gaps<'a>> {
    let mut parts = words.split(['{', '}']).step_by(2);
    let mut rest = narration.strip_prefix(parts.next()?)?;
    let mut gaps = Vec::new();
    let mut parts = parts.peekable();
    while let Some(part) = parts.next() {
        let end = if parts.peek().is_none() { rest.len().checked_sub(part.len())? } else { rest.find(part)? };
        gaps.push(rest.get(..end)?);
        rest = rest[end..].strip_prefix(part)?;
    }
    rest.is_empty().then_some(Gaps(gaps))
}

/// The sentence that this is, with its gaps: the one with the most words, if several fit.
fn known<'a, J>(
    narration: &'a str,
    all: &'static [(&'static str, J)],
) -> Option<(&'static str, &'static J, Gaps<'a>)> {
    let fits = all.iter().filter_map(|(words, judge)| Some((*words, judge, gaps(words, narration)?)));
    fits.min_by_key(|(.., gaps)| gaps.0.iter().map(|gap| gap.len()).sum::<usize>())
}

/// Words that only the code has: `entries-persisted`, `commitIndex`.
fn is_plain(narration: &str) -> bool {
    let own = ["two-phase", "re-issued", "key-value", "word-count", "pre-vote", "no-op"];
    let is_name = |word: &str| {
        let word = word.trim_matches(|letter: char| !letter.is_alphanumeric());
        let letters = |part: &str| part.chars().all(|letter| letter.is_ascii_lowercase());
        word.contains('-') && word.split('-').all(letters) && !own.contains(&word)
            || word.contains('_')
            || word.chars().skip(1).any(char::is_uppercase)
                && word.starts_with(|letter: char| letter.is_lowercase())
    };
    !narration.split('“').enumerate().any(|(place, part)| {
        let part = if place == 0 { part } else { part.split_once('”').map_or("", |(_, after)| after) };
        part.split_whitespace().any(is_name)
    })
}

/// Why a headline is wrong at this moment, or which sentences it is made of.
fn judge(moment: &Moment<'_>) -> Result<[&'static str; 2], String> {
    let now = Reading::of(moment.run, moment.committed);
    let narration = headline(now.world, now.monitor);
    let wrong = |what: &str| format!("{what}: {narration:?}");
    let event = |number| Event {
        now: &now,
        step: moment.step(number),
        trace: &moment.steps[..number as usize],
        is_idle: moment.idle.contains(&number),
    };
    let decisive = narration.step.zip(known(&narration.text, decisive::HEADLINES));
    if let Some((number, (text, (explanation, is_true), gaps))) = &decisive {
        if !is_true(&event(*number), gaps) || !is_plain(&narration.text) {
            return Err(wrong("false sentence about a decisive moment"));
        }
        // After a violation the hint names the property instead.
        if now.monitor.verdicts().violations().is_empty() {
            let is_explained = match decisive::lost_to_snapshot(&event(*number)) {
                Some(lost) => narration.hint.starts_with(&format!("It loses {lost}")),
                None => self::gaps(explanation, &narration.hint).is_some(),
            };
            return if is_explained { Ok([text, explanation]) } else { Err(wrong("wrong explanation")) };
        }
    }
    let Some((hint, is_true, gaps)) = known(&narration.hint, states::HINTS) else {
        return Err(wrong("unknown hint"));
    };
    if !is_true(&now, &gaps) {
        return Err(wrong("false hint"));
    }
    if !is_plain(&narration.text) || !is_plain(&narration.hint) {
        return Err(wrong("a name of the code"));
    }
    let Some(number) = narration.step else {
        let Some((text, is_true, gaps)) = known(&narration.text, states::HEADLINES) else {
            return Err(wrong("unknown headline"));
        };
        return if is_true(&now, &gaps) { Ok([text, hint]) } else { Err(wrong("false headline")) };
    };
    let mut violations =
        now.monitor.verdicts().violations().iter().filter(|violation| violation.moment.step == number);
    if decisive.is_some() || violations.any(|violation| crate::violations::tells(&narration.text, violation))
    {
        return Ok(["{event}", hint]);
    }
    let Some((text, is_true, gaps)) = known(&narration.text, STEPS) else {
        return Err(wrong("unknown sentence about a step"));
    };
    if is_true(&event(number), &gaps) { Ok([text, hint]) } else { Err(wrong("false sentence about a step")) }
}

#[test]
fn every_headline_and_every_hint_is_true() {
    let mut narration: BTreeMap<&str, u32> = BTreeMap::new();
    let mut wrong: BTreeMap<String, (u32, String)> = BTreeMap::new();
    runs::play(1..=500, &mut |seed, moment| match judge(moment) {
        Ok(sentences) => sentences.into_iter().for_each(|one| *narration.entry(one).or_default() += 1),
        Err(why) => {
            let kind = why.chars().filter(|letter| !letter.is_ascii_digit()).take(90).collect();
            let first = || (0, format!("run {seed} at {}: {why}", moment.run.world().now()));
            wrong.entry(kind).or_insert_with(first).0 += 1;
        }
    });
    let wrong: Vec<String> =
        wrong.into_values().map(|(times, first)| format!("{times} times, first in {first}")).collect();
    let states = states::HEADLINES.iter().chain(states::HINTS).map(|(words, _)| *words);
    let rare: Vec<&str> = states
        .filter(|words| {
            !SHORT.contains(words)
                && !STAGED.contains(words)
                && narration.get(words).is_none_or(|&times| times < 5)
        })
        .collect();
    assert!(
        wrong.is_empty() && rare.is_empty(),
        "\n{}\ntoo rare to prove anything: {rare:#?}",
        wrong.join("\n")
    );
}

#[test]
fn every_sentence_about_a_state_has_a_judgement() {
    for (narration, judged) in [(HEADLINES, states::HEADLINES), (HINTS, states::HINTS)] {
        let narration: Vec<&str> =
            narration.iter().map(|sentence| sentence.words).filter(|&words| words != "{event}").collect();
        let judged: Vec<&str> = judged.iter().map(|(words, _)| *words).collect();
        assert_eq!(narration, judged);
    }
}
