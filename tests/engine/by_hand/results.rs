//! The results that the headline of a move must tell, read from the steps of the move: who has won an election, who
//! has lost one, and which entries are gone.

use splitbrain::cluster::nodes::Message;
use splitbrain::cluster::quorum::durable;
use splitbrain::cluster::roster::server;
use splitbrain::cluster::{AnyNode, Monitor};
use splitbrain::describe::explain::{ReactionCode, explain_step};
use splitbrain::describe::last_move;
use splitbrain::node::{Effect, NodeId};
use splitbrain::protocols::kv::{self, Command, Server};
use splitbrain::protocols::raft::Message::{RequestVote, VoteReply};
use splitbrain::protocols::raft::{self, Log, Role, Term};
use splitbrain::scenario;
use splitbrain::sim::timeline::Timeline;
use splitbrain::sim::{Cause, Step};
use std::collections::BTreeSet;

/// What the moves of some runs have told.
#[derive(Debug, Default)]
pub(super) struct Told {
    pub(super) wins: u32,
    pub(super) defeats: u32,
    pub(super) overwritten_entries: u32,
    pub(super) entries_lost_to_snapshots: u32,
    /// The candidates of the present run that were said to have lost, with their terms.
    losers: BTreeSet<(NodeId, Term)>,
}

impl Told {
    pub(super) fn begin_run(&mut self) {
        self.losers.clear();
    }

    /// Checks the move that began after the step `after` and has just ended.
    pub(super) fn check(&mut self, run: &Timeline<Monitor>, after: u64) {
        let steps: Vec<&Step<AnyNode>> = run.trace().filter(|step| step.number > after).collect();
        let headline = last_move(run).unwrap().headline;
        let narration = format!("{} {}", headline.text, headline.hint);

        let checked = self
            .check_wins(run, &steps, &narration)
            .and_then(|()| self.check_defeats(run, &steps, &narration))
            .and_then(|()| self.check_deletions(run, &steps, &narration));
        if let Err(mistake) = checked {
            panic!("{mistake}: {narration}\n{}", scenario::write(&run.saved_run(), "A").unwrap());
        }
    }

    fn check_wins(
        &mut self,
        run: &Timeline<Monitor>,
        steps: &[&Step<AnyNode>],
        narration: &str,
    ) -> Result<(), String> {
        for (node, term) in steps.iter().filter_map(|step| win(step)) {
            let name = run.system().roster().name(node);
            if self.losers.contains(&(node, term)) {
                return Err(format!("{name} has won term {term}, although it could not"));
            }
            if !narration.contains(&format!("{name} leads term {term}."))
                && !narration.contains(&format!("{name} won term {term},"))
            {
                return Err(format!("the election of {name} in term {term} is not told"));
            }
            self.wins += 1;
        }
        Ok(())
    }

    /// An election is certainly lost if the move has refused a vote, and no request or vote of it is left.
    fn check_defeats(
        &mut self,
        run: &Timeline<Monitor>,
        steps: &[&Step<AnyNode>],
        narration: &str,
    ) -> Result<(), String> {
        let last_term_won = steps.iter().filter_map(|step| win(step)).map(|(_, term)| term).max();
        let refused: BTreeSet<(NodeId, Term)> = steps.iter().filter_map(|step| refusal(step)).collect();
        for (candidate, term) in refused {
            let name = run.system().roster().name(candidate);
            let tells_defeat = |sentence: &str| {
                let tells_count = sentence.starts_with(&format!("{name} has "))
                    && sentence.contains(&format!(" and cannot win term {term}: "));
                tells_count || sentence.starts_with(&format!("{name} has lost term {term} to "))
            };
            if narration.split(". ").any(tells_defeat) {
                self.losers.insert((candidate, term));
                self.defeats += 1;
                let first_step = last_move(run).unwrap().headline.step;
                let explained = steps.iter().find(|step| Some(step.number) == first_step);
                let comes_first = narration.split(". ").next().is_some_and(tells_defeat);
                if comes_first && explained.is_none_or(|step| refusal(step).is_none()) {
                    return Err(format!("no refusal explains the defeat of {name}"));
                }
                continue;
            }

            let stands = |view: &raft::View<Command>| {
                view.current_term == term && matches!(view.role, Role::Candidate { .. })
            };
            let stands_now = server(run.world(), candidate).is_some_and(|view| stands(&view.raft));
            let mut changes = steps.iter().filter_map(|step| raft_change(step));
            let has_stood = changes.any(|(node, before, _)| node == candidate && stands(before));
            let is_open = run.world().flights().any(|flight| match raft_message(&flight.body) {
                Some(RequestVote { term: asked, .. }) => flight.from == candidate && *asked == term,
                Some(VoteReply { term: given, granted: true }) => flight.to == candidate && *given == term,
                _ => false,
            });
            let is_lost = if stands_now { !is_open } else { has_stood };
            let has_other_result =
                last_term_won >= Some(term) || narration.contains(&format!("Split vote in term {term}:"));
            if is_lost && !has_other_result {
                return Err(format!("the defeat of {name} in term {term} is not told"));
            }
        }
        Ok(())
    }

    fn check_deletions(
        &mut self,
        run: &Timeline<Monitor>,
        steps: &[&Step<AnyNode>],
        narration: &str,
    ) -> Result<(), String> {
        for step in steps {
            let Some(change) = &step.change else { continue };
            let (before, after) = change.views();
            let Some(before) = before.and_then(|view| view.of::<Server>()) else { continue };
            let remaining = match after.and_then(|view| view.of::<Server>()) {
                Some(after) => &after.raft.log,
                None => durable(run.world(), change.node).log,
            };

            let name = run.system().roster().name(change.node);
            for index in deleted(run, &before.raft.log, remaining) {
                if !tells_deletion(narration, &name, index) {
                    return Err(format!("the loss of entry {index} on {name} is not told"));
                }
                let reactions = explain_step(run, step.number).unwrap().reactions;
                if !reactions.iter().any(|reaction| reaction.code == ReactionCode::Delete) {
                    return Err(format!("the loss of entry {index} on {name} is not explained"));
                }
                if index <= remaining.base_index() {
                    self.entries_lost_to_snapshots += 1;
                } else {
                    self.overwritten_entries += 1;
                }
            }
        }
        Ok(())
    }
}

fn raft_message(message: &Message) -> Option<&raft::Message<Command>> {
    if let Message::Kv(kv::Message::Raft(message)) = message { Some(message) } else { None }
}

fn raft_change(step: &Step<AnyNode>) -> Option<(NodeId, &raft::View<Command>, &raft::View<Command>)> {
    let change = step.change.as_ref()?;
    let (before, after) = change.views();
    Some((change.node, &before?.of::<Server>()?.raft, &after?.of::<Server>()?.raft))
}

fn win(step: &Step<AnyNode>) -> Option<(NodeId, Term)> {
    let (node, before, after) = raft_change(step)?;
    let leads = |view: &raft::View<Command>| matches!(view.role, Role::Leader { .. });
    (!leads(before) && leads(after)).then_some((node, after.current_term))
}

/// Returns the candidate and the term of a RequestVote that has arrived in this step, and has got no vote.
fn refusal(step: &Step<AnyNode>) -> Option<(NodeId, Term)> {
    let Cause::Arrival { from, body, .. } = &step.cause else { return None };
    let RequestVote { term, .. } = raft_message(body)? else { return None };
    let grants = step.effects.iter().any(|effect| match effect {
        Effect::Send { body, .. } => matches!(raft_message(body), Some(VoteReply { granted: true, .. })),
        _ => false,
    });
    (!grants).then_some((*from, *term))
}

/// Returns the indexes of the entries of `old` that are neither in `new` nor in its snapshot.
fn deleted(run: &Timeline<Monitor>, old: &Log<Command>, new: &Log<Command>) -> Vec<u64> {
    let is_deleted = |&index: &u64| {
        let kept =
            if index <= new.base_index() { run.system().applied_entry(index) } else { new.entry(index) };
        kept != old.entry(index)
    };
    (old.base_index() + 1..=old.last_index()).filter(is_deleted).collect()
}

/// Returns true if a sentence like `Entries 2 to 4 of term 1 are overwritten on S1 and S2` has this entry.
fn tells_deletion(narration: &str, server: &str, index: u64) -> bool {
    let tells = |sentence: &str| {
        let (entries, servers) = [" overwritten on ", " deleted on ", " lost on "]
            .iter()
            .find_map(|verb| sentence.split_once(verb))?;
        let range = entries.split(" of term ").next()?;
        let indexes: Vec<u64> = range.split(' ').filter_map(|word| word.parse().ok()).collect();
        Some(servers.contains(server) && (*indexes.first()?..=*indexes.last()?).contains(&index))
    };
    narration.split(". ").any(|sentence| tells(sentence) == Some(true))
}
