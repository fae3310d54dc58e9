//! Describes a counterexample: what was done, who was elected, what was committed and lost, and which
//! property was violated. For a user's protocol it tells the causal chain instead.

use crate::cluster::nodes::phrases::upper;
use crate::cluster::{AnyNode, Monitor};
use crate::describe::causes::Trace;
use crate::describe::describe_step;
use crate::protocols::raft::Role;
use crate::scenario::Narration;
use crate::sim::timeline::{SavedRun, Timeline};
use crate::sim::{Cause, Step};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Replays a saved run, and describes its important steps in sentences. Of the last step's violations, only
/// the one called `name` is described. `end` has the checkers at the end of the saved run.
pub(super) fn story(
    saved_run: &SavedRun<Monitor>,
    name: &str,
    end: &Monitor,
) -> Result<Vec<Narration>, String> {
    let mut run = Timeline::<Monitor>::from_saved_run(saved_run.clone())?;
    if let Some((mut trace, violation)) = Trace::of(run.system()).zip(end.verdicts().named(name)) {
        while run.now().step < violation.moment.step
            && run.step_observed(saved_run.saved.at, &mut |world| trace.observe(world))
        {}
        let lines = trace.explain(end, violation).lines.into_iter();
        return Ok(lines.map(|line| Narration { step: line.step, text: line.text }).collect());
    }
    let mut sentences: Vec<Narration> = Vec::new();
    // Only the first commit of each term is described: it shows that the leader works, and busy clients cause
    // many more.
    let mut last_commit_term = 0;
    let mut previous_step = 0;
    while run.now().step < saved_run.saved.step && run.step(saved_run.saved.at) {
        let step = run.world().last_step();
        let verdicts = run.system().verdicts();
        if step.number == previous_step {
            continue; // An act that was not possible.
        }
        previous_step = step.number;
        // Adds a sentence for this step, with a capital first letter.
        let mut say = |text: &str| sentences.push(Narration { step: step.number, text: upper(text) });
        if matters_to_raft(step, &mut last_commit_term) {
            say(&describe_step(step, run.system().roster()).text);
        }
        let is_last = step.number == saved_run.saved.step;
        let broken = verdicts.violations().iter().filter(|broken| broken.moment.step == step.number);
        broken.filter(|broken| !is_last || broken.name() == name).for_each(|broken| match broken.claim {
            Some(claim) => say(&format!("That violates the property “{claim}”: {}.", broken.why)),
            None => say(&broken.why),
        });
    }
    Ok(sentences)
}

/// Returns true if a step belongs in the story: an action, an election, a term's first commit, or a removal
/// of log entries. `last_commit_term` is the last term whose first commit was seen; this function updates it.
fn matters_to_raft(step: &Step<AnyNode>, last_commit_term: &mut u64) -> bool {
    if let Cause::Action(_) = step.cause {
        return true;
    }
    let Some((_, before, after)) = step.raft_change() else { return false };
    let leads = matches!(after.role, Role::Leader { .. });
    let elected = leads && !matches!(before.role, Role::Leader { .. });
    let first_commit =
        leads && after.commit_index > before.commit_index && after.current_term.0 > *last_commit_term;
    if first_commit {
        *last_commit_term = after.current_term.0;
    }
    // Entries were removed if the new log does not begin with the old one. That cannot be told if a snapshot
    // has replaced all of the old log and more.
    let removed = after.log.base_index() <= before.log.last_index() && !after.log.extends(&before.log);
    elected || first_commit || removed
}
