//! Every step of random runs is explained, and each explanation is compared with its step.

use super::as_text;
use splitbrain::cluster::Monitor;
use splitbrain::cluster::nodes::{AnyNode, Message, Timer};
use splitbrain::cluster::rules::{AllRules, AnyRule};
use splitbrain::describe::explain::{
    Check, CheckCode, Explanation, Outcome, ReactionCode, Value, explain_steps,
};
use splitbrain::node::Effect;
use splitbrain::protocols::kv::{self, Server};
use splitbrain::protocols::mapreduce;
use splitbrain::protocols::mapreduce::message::{Answer, FileOutcome};
use splitbrain::protocols::raft::{self, Appended, Received, Role};
use splitbrain::sim::timeline::{SavedRun, Timeline};
use splitbrain::sim::{Cause, Step};
use splitbrain::swarm::mutation::MutationTest;
use splitbrain::swarm::{Plan, Run, profile};
use std::collections::BTreeSet;

/// The steps that are explained in one call. The timeline still has them all afterwards.
const BATCH: u64 = 256;

/// The checks that were made and the reactions that have occurred.
#[derive(Default)]
struct Seen {
    checks: BTreeSet<CheckCode>,
    reactions: BTreeSet<ReactionCode>,
    skipped: BTreeSet<&'static str>,
}

/// Returns true for a reply that accepts its request, false for one that refuses it, and none for other messages.
fn accepts(message: &Message) -> Option<bool> {
    use mapreduce::Message::{Answer as Task, FileReply};
    use raft::Message::{AppendReply, PreVoteReply, SnapshotReply, VoteReply};
    match message {
        Message::Kv(kv::Message::Raft(message)) => match message {
            VoteReply { granted, .. } | PreVoteReply { granted, .. } => Some(*granted),
            AppendReply { outcome, .. } => Some(matches!(outcome, Appended::Match(_))),
            SnapshotReply { outcome: Received::Upto(_), .. } => None,
            SnapshotReply { outcome, .. } => Some(*outcome == Received::Installed),
            _ => None,
        },
        Message::Kv(kv::Message::Reply { outcome, .. }) => {
            Some(matches!(outcome, kv::message::Outcome::Done(_)))
        }
        Message::MapReduce(Task { answer, .. }) => Some(matches!(answer, Answer::Run(_))),
        Message::MapReduce(FileReply { outcome: FileOutcome::Missing, .. }) => Some(false),
        _ => None,
    }
}

fn has(explanation: &Explanation, code: ReactionCode) -> bool {
    explanation.reactions.iter().any(|reaction| reaction.code == code)
}

fn compare_replies(step: &Step<AnyNode>, explanation: &Explanation) -> Result<(), &'static str> {
    let as_reply =
        |effect: &Effect<AnyNode>| if let Effect::Send { body, .. } = effect { accepts(body) } else { None };
    let replies: Vec<bool> = step.effects.iter().filter_map(as_reply).collect();
    require(has(explanation, ReactionCode::Accept) == replies.contains(&true), "an accepting reply is told")?;
    require(has(explanation, ReactionCode::Refuse) == replies.contains(&false), "a refusing reply is told")?;

    let has_failed = explanation.checks.iter().any(|check| check.outcome == Outcome::Failed);
    let has_reason = has_failed || !explanation.notes.is_empty();
    let ignores = has(explanation, ReactionCode::Ignore) && step.notes().next().is_some();
    require(has_reason || !(replies.contains(&false) || ignores), "a refusal has a reason")?;

    // These checks each refuse the request that has arrived.
    use CheckCode::{JobRunning, LogUpToDate, PreviousEntry, RequestTerm, TaskAvailable, VoteFree};
    let is_refusal = |check: &Check| {
        check.outcome == Outcome::Failed
            && matches!(
                check.code,
                RequestTerm | VoteFree | LogUpToDate | PreviousEntry | JobRunning | TaskAvailable
            )
    };
    require(replies.contains(&false) || !explanation.checks.iter().any(is_refusal), "a failed check refuses")
}

fn compare_server(step: &Step<AnyNode>, explanation: &Explanation) -> Result<(), &'static str> {
    const ELECTION: Timer = Timer::Server(raft::Timer::Election);
    let timer_is_set = step.effects.iter().rev().find_map(|effect| match effect {
        Effect::SetTimer { which: ELECTION, .. } => Some(true),
        Effect::CancelTimer(ELECTION) => Some(false),
        _ => None,
    });
    require(has(explanation, ReactionCode::SetTimer) == (timer_is_set == Some(true)), "a reset is told")?;
    require(has(explanation, ReactionCode::StopTimer) == (timer_is_set == Some(false)), "a stop is told")?;
    let writes = step.effects.iter().any(|effect| matches!(effect, Effect::Write(_)));
    require(has(explanation, ReactionCode::Save) == writes, "a write is told")?;

    use ReactionCode::{
        Append, Apply, Commit, CountVote, Delete, NewRole, NewTerm, Progress, Restore, Snapshot, Vote,
    };
    let Some(change) = &step.change else {
        let changes = [Append, Apply, Commit, CountVote, Delete, NewRole, NewTerm, Progress, Snapshot, Vote];
        return require(!changes.iter().any(|&code| has(explanation, code)), "no change is told");
    };
    let (before, after) = match change.views() {
        (Some(before), Some(after)) => {
            (&before.of::<Server>().unwrap().raft, &after.of::<Server>().unwrap().raft)
        }
        (None, Some(_)) => return require(has(explanation, Restore), "a restart is told"),
        (_, None) => return Ok(()),
    };

    let has_new_term = after.current_term != before.current_term;
    let has_new_role = std::mem::discriminant(&before.role) != std::mem::discriminant(&after.role);
    let stands_again = has_new_term && after.role != Role::Follower && after.voted_for == step.node();
    let has_new_vote = after.voted_for != before.voted_for && after.voted_for.is_some();
    require(has(explanation, Vote) || !has_new_vote, "a vote is told")?;
    require(
        !has(explanation, ReactionCode::Ignore) || step.notes().next().is_some(),
        "a change is not denied",
    )?;
    require(has(explanation, NewRole) == (has_new_role || stands_again), "a new role is told")?;
    require(has(explanation, NewTerm) == (has_new_term && !stands_again), "a new term is told")?;
    if after.commit_index < before.commit_index {
        require(has(explanation, Commit), "a lost commit is told")?;
    }
    if after.snapshot != before.snapshot || after.last_applied < before.last_applied {
        return require(has(explanation, Snapshot), "a snapshot is told");
    }
    require(has(explanation, Commit) == (after.commit_index > before.commit_index), "a commit is told")?;
    require(has(explanation, Apply) == (after.last_applied > before.last_applied), "applying is told")?;
    require(has(explanation, Delete) != after.log.extends(&before.log), "a deletion is told")?;
    require(has(explanation, Append) != before.log.extends(&after.log), "new entries are told")
}

/// Returns what the paper says of a check's values; none if they alone do not decide it.
fn by_the_paper(check: &Check) -> Option<bool> {
    let get = |name: &str| match check.values.iter().find(|field| field.name == name)?.value {
        Value::Number(number) => Some(number),
        _ => None,
    };
    Some(match check.code {
        CheckCode::RequestTerm => get("term")? >= get("currentTerm")?,
        CheckCode::LogUpToDate => {
            (get("lastLogTerm")?, get("lastLogIndex")?) >= (get("ownLastTerm")?, get("ownLastIndex")?)
        }
        CheckCode::PreviousEntry if get("prevLogIndex")? > get("ownLastIndex")? => false,
        CheckCode::PreviousEntry => get("ownTerm")? == get("prevLogTerm")?,
        CheckCode::NoConflict => get("ownTerm") == get("newTerm"),
        CheckCode::LeaderCommit if get("leaderCommit")? <= get("commitIndex")? => false,
        CheckCode::NewMatch => get("index")? > get("matchIndex")?,
        CheckCode::OwnTerm => get("term")? == get("currentTerm")?,
        CheckCode::NewSnapshot => get("lastIncludedIndex")? > get("commitIndex")?,
        CheckCode::SnapshotInLog => get("lastIncludedTerm")? == get("ownTerm")?,
        CheckCode::NewRequest => get("number")? > get("lastNumber")?,
        CheckCode::PendingRequest => get("number")? == get("openNumber")?,
        _ => return None,
    })
}

fn compare_checks(explanation: &Explanation, is_sound: bool, seen: &mut Seen) -> Result<(), &'static str> {
    for check in &explanation.checks {
        match check.outcome {
            Outcome::Skipped => seen.skipped.extend(check.rule),
            Outcome::NotReached => {
                require(
                    explanation.decisive_check().is_some() || !explanation.notes.is_empty() || !is_sound,
                    "a stop has a reason",
                )?;
            }
            outcome => {
                let has_passed = outcome == Outcome::Passed;
                seen.checks.insert(check.code);
                require(
                    !is_sound || by_the_paper(check).is_none_or(|passes| passes == has_passed),
                    "the values fit",
                )?;
            }
        }
    }
    Ok(())
}

fn require(holds: bool, claim: &'static str) -> Result<(), &'static str> {
    if holds { Ok(()) } else { Err(claim) }
}

fn compare(
    step: &Step<AnyNode>,
    explanation: &Explanation,
    run: &Timeline<Monitor>,
    seen: &mut Seen,
) -> Result<(), &'static str> {
    let is_server =
        step.node().is_some_and(|node| run.system().roster().servers().any(|server| server == node));
    if is_server {
        compare_server(step, explanation)?;
    }
    let has_title = explanation.title != explanation.summary;
    if is_server || has_title {
        compare_replies(step, explanation)?;
    }

    // These inputs must have checks.
    if let Cause::Arrival { body, .. } = &step.cause {
        use raft::Message::{AppendEntries, AppendReply, InstallSnapshot, RequestVote, VoteReply};
        let is_core = matches!(
            body,
            Message::Kv(kv::Message::Request { .. })
                | Message::Kv(kv::Message::Raft(
                    RequestVote { .. }
                        | VoteReply { .. }
                        | AppendEntries { .. }
                        | AppendReply { .. }
                        | InstallSnapshot { .. }
                ))
                | Message::MapReduce(mapreduce::Message::Ask { .. } | mapreduce::Message::Report { .. })
        );
        require(
            !is_core || (has_title && !explanation.checks.is_empty()),
            "a message of the papers has checks",
        )?;
    }
    seen.reactions.extend(explanation.reactions.iter().map(|reaction| reaction.code));
    compare_checks(explanation, AllRules::of(run.world()).off().next().is_none(), seen)
}

fn explain_every_step(name: &str, saved: SavedRun<Monitor>, seen: &mut Seen) {
    let end = saved.saved;
    let mut run = Timeline::from_saved_run_with(saved, Monitor::only_checks).unwrap();
    let max_steps = if crate::is_proof() { 10_000 } else { 4_000 };
    while run.now().step < end.step.min(max_steps) {
        let first = run.now().step + 1;
        // This makes the timeline keep its latest steps.
        assert!(run.trace().len() <= first as usize);
        while run.now().step < first + BATCH && run.step(end.at) {}

        let explanations = explain_steps(&run, first..=run.now().step);
        assert_eq!(explanations.len() as u64, run.now().step + 1 - first, "{name}");
        for explanation in explanations {
            let step = run.step_at(explanation.step).unwrap();
            if let Err(claim) = compare(&step, &explanation, &run, seen) {
                panic!(
                    "{name}, step {}: not true that {claim}\n{}\n{:?}",
                    step.number,
                    as_text(&explanation),
                    step.effects
                );
            }
        }
    }
}

#[test]
fn no_explanation_contradicts_its_step_under_random_settings_and_faults() {
    let mut seen = Seen::default();
    for profile in profile::ALL {
        // Snapshots in chunks are rare.
        let seeds = if profile.name.contains("snapshots") { 6 } else { 1 };
        for seed in 1..=if crate::is_proof() { 10 * seeds } else { seeds } {
            let (_, saved) = Run::new(Plan::draw(seed, profile, 15)).trial();
            explain_every_step(&format!("{}, seed {seed}", profile.name), saved, &mut seen);
        }
    }
    // So few seeds do not bring this about.
    explain_every_step("a repeated report", super::play(super::repeated_report()).saved_run(), &mut seen);

    assert_eq!(seen.skipped, BTreeSet::new());
    let missing: Vec<_> = CheckCode::ALL.iter().filter(|code| !seen.checks.contains(code)).collect();
    assert_eq!(missing, [&CheckCode::Rule]);
    assert_eq!(seen.reactions, ReactionCode::ALL.iter().copied().collect());
}

#[test]
fn no_explanation_contradicts_its_step_with_each_rule_off() {
    let is_of_labs =
        |rule: &AnyRule| matches!(rule, AnyRule::Raft(_) | AnyRule::Kv(_) | AnyRule::MapReduce(_));
    let mut skipped = 0;
    for rule in AnyRule::all().filter(is_of_labs) {
        let mut seen = Seen::default();
        for seed in 1..=if crate::is_proof() { 10 } else { 1 } {
            let (_, saved) = MutationTest::of(rule).run(seed).trial();
            explain_every_step(&format!("without {}, seed {seed}", rule.name()), saved, &mut seen);
        }
        assert!(seen.skipped.iter().all(|&name| name == rule.name()), "{}: {:?}", rule.name(), seen.skipped);
        skipped += seen.skipped.len();
    }
    assert!(skipped >= 40, "only {skipped} rules were shown as skipped");
}
