//! A headline that claims progress follows progress, and one about a wait follows a wait.
//!
//! The runs have loads, and faults that leave every link open: loss, slow servers and paused clients. The
//! answers and the commits are read from their steps.

use super::reading::{Committed, Reading};
use super::{known, states, steady_load};
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::nodes::{Output, View};
use splitbrain::cluster::roster::leader;
use splitbrain::cluster::{Act, AnyNode, Config, Monitor};
use splitbrain::describe::headline;
use splitbrain::node::{Effect, NodeId};
use splitbrain::protocols::kv::clerk;
use splitbrain::sim::timeline::Timeline;
use splitbrain::sim::{Fault, Step};
use splitbrain::swarm::rng::Rng;
use std::collections::BTreeMap;

const SERVING: &str = "{leader} leads term {term} and is serving steady traffic from {clients}.";
const ALL_IS_WELL: &str =
    "{leader} leads term {term}. Its heartbeats keep the others from starting an election.";
const OPERATION_WAITS: &str = "{client}'s “{op}” is waiting for {what}.";
const LOAD_WAITS: &str = "No answer for {seconds} s: {client}'s requests are waiting for {what}.";
const COMMITS: &str = "{leader} can reach a majority, so it commits without {others}.";
const PROGRESSES: &str =
    "A majority is enough to make progress. Restart a crashed server to see it catch up.";
const ENTRY_WAITS: &str =
    "{leader} has committed nothing for {seconds} s: entry {index} is still waiting for acknowledgements.";

const SERVERS: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];
const CLIENTS: [NodeId; 2] = [NodeId(3), NodeId(4)];
/// The pause between the operations of the first client.
const PAUSE: Span = Span::millis(100);
const SECOND: Span = Span::secs(1);

/// What the steps of a run have shown.
#[derive(Default)]
struct Seen {
    committed: Committed,
    last_answers: BTreeMap<NodeId, Time>,
    /// When a server first had an entry with each term and index.
    appended: BTreeMap<(u64, u64), Time>,
}

impl Seen {
    fn read(&mut self, step: &Step<AnyNode>) {
        self.committed.read(step);
        for effect in &step.effects {
            if let Effect::Output(Output::Client(clerk::Output::Returned { session, .. })) = effect {
                self.last_answers.insert(session.client, step.at);
            }
        }
        if let Some(Some(View::Server(after))) = step.change.as_ref().map(|change| change.views().1) {
            let log = &after.raft.log;
            self.appended.entry((log.last_term().0, log.last_index())).or_insert(step.at);
        }
    }

    fn time_without_answer(&self, now: &Reading<'_>, client: NodeId) -> Span {
        now.world.now().since(self.last_answers.get(&client).copied().unwrap_or(Time::ZERO))
    }

    /// Returns for how long nothing was committed while the leader had an uncommitted entry of its term.
    fn time_without_commit(&self, now: &Reading<'_>) -> Span {
        let raft = now.raft(now.leader.unwrap()).unwrap();
        let term = raft.current_term.0;
        let oldest = self.appended.range((term, raft.commit_index + 1)..(term + 1, 0)).next();
        oldest.map_or(Span::ZERO, |(_, &at)| now.world.now().since(at.max(self.committed.at)))
    }
}

/// Returns the sentences of this moment, or an error if one of them does not fit what was seen.
fn judge(run: &Timeline<Monitor>, seen: &Seen) -> Result<Vec<&'static str>, String> {
    let now = Reading::of(run, seen.committed);
    let narration = headline(now.world, now.monitor);
    let silence = |client| seen.time_without_answer(&now, client);
    let is_starved = |client: NodeId| {
        let Some(View::Client(view)) = now.world.view(client) else { return false };
        let waits_long = |since| now.world.now().since(since) >= SECOND;
        view.pending.as_ref().is_some_and(|pending| waits_long(pending.since))
            || view.open_requests() > 0 && silence(client) >= SECOND + SECOND
    };
    let mut judged = Vec::new();

    if let Some((words, is_true, gaps)) =
        known(&narration.text, states::HEADLINES).filter(|_| narration.step.is_none())
    {
        let is_observed = match words {
            SERVING => {
                gaps.nodes(&now, 2).into_iter().all(|client| silence(client) < SECOND + PAUSE)
                    && !CLIENTS.into_iter().any(is_starved)
            }
            ALL_IS_WELL => !now.commits() || !CLIENTS.into_iter().any(is_starved),
            OPERATION_WAITS => silence(gaps.node(&now, 0).unwrap()) >= SECOND,
            LOAD_WAITS => silence(gaps.node(&now, 1).unwrap()) >= Span::secs(gaps.number(0)),
            _ => true,
        };
        judged.push((words, is_observed && is_true(&now, &gaps)));
    }
    match known(&narration.hint, states::HINTS) {
        Some((words @ (COMMITS | PROGRESSES), ..)) => {
            judged.push((words, seen.time_without_commit(&now) < SECOND))
        }
        Some((ENTRY_WAITS, is_true, gaps)) => {
            let is_observed = seen.time_without_commit(&now) >= Span::secs(gaps.number(1));
            judged.push((ENTRY_WAITS, is_observed && is_true(&now, &gaps)));
        }
        _ => {}
    }

    if judged.iter().any(|&(_, is_true)| !is_true) {
        return Err(format!("at {}: {narration:?}", now.world.now()));
    }
    Ok(judged.into_iter().map(|(words, _)| words).collect())
}

fn loss(from: Option<NodeId>, to: Option<NodeId>, per_mille: u32) -> Fault {
    Fault::Quality { from, to, latency: None, loss: Some(per_mille), duplication: None, reordering: None }
}

/// Returns a fault, and its repair.
fn random_fault(rng: &mut Rng, leader: NodeId) -> (Fault, Fault) {
    let client = rng.pick(&CLIENTS).unwrap();
    let node = rng.pick(&SERVERS).unwrap();
    let no_loss = loss(None, None, 0);
    match rng.below(8) {
        0 => (Fault::Isolate { node: client }, Fault::Heal),
        1 => (Fault::Pause { node: client }, Fault::Resume { node: client }),
        2 => (loss(Some(client), None, 1_000), no_loss),
        3 => (loss(None, Some(leader), 1_000), no_loss),
        4 => (loss(None, Some(node), 1_000), no_loss),
        5 => (Fault::Slow { node: leader, by: Span::secs(2) }, Fault::Slow { node: leader, by: Span::ZERO }),
        6 => (Fault::Isolate { node }, Fault::Heal),
        _ => (Fault::Crash { node }, Fault::Restart { node }),
    }
}

/// Plays rounds of faults and their repairs, and counts the sentences.
fn play(seed: u64, counts: &mut BTreeMap<&str, u32>) -> Result<(), String> {
    let pre_vote = seed.is_multiple_of(2);
    let config = Config { servers: 3, clients: 2, workers: 0, pre_vote, seed, ..Config::default() };
    let mut run = Timeline::<Monitor>::open(config)?;
    let mut rng = Rng::new(seed, 3);
    let mut seen = Seen::default();
    let mut acts: Vec<Act> = vec![
        steady_load(CLIENTS[0], PAUSE),
        Act::Concurrent { client: CLIENTS[1], requests: 2, writes: 500, value_bytes: 0 },
    ];
    let mut repairs = Vec::new();

    for _ in 0..6 {
        for act in acts.drain(..) {
            // Some acts are not possible at this moment, such as the crash of a server that is down.
            if run.act(act).is_ok() {
                seen.read(run.world().last_step());
            }
        }
        for _ in 0..30 {
            let until = run.world().now() + Span::millis(100);
            while run.step(until) {
                seen.read(run.world().last_step());
            }
            judge(&run, &seen)?.into_iter().for_each(|words| *counts.entry(words).or_default() += 1);
        }

        acts.append(&mut repairs);
        for _ in 0..rng.below(3) {
            let (fault, repair) = random_fault(&mut rng, leader(run.world()).unwrap_or(SERVERS[0]));
            acts.push(fault.into());
            repairs.push(repair.into());
        }
    }
    Ok(())
}

#[test]
fn a_headline_that_claims_progress_follows_progress() {
    let mut counts = BTreeMap::new();
    let failures: Vec<String> =
        (1..=60).filter_map(|seed| Some(format!("seed {seed} {}", play(seed, &mut counts).err()?))).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));

    for words in [SERVING, OPERATION_WAITS, LOAD_WAITS, COMMITS, PROGRESSES, ENTRY_WAITS] {
        assert!(counts.get(words).is_some_and(|&count| count >= 20), "{words} is too rare: {counts:#?}");
    }
}
