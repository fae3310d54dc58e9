//! Links of workers that stay cut or slow, although every worker can reach the coordinator and the storage.

use splitbrain::base::time::Span;
use splitbrain::cluster::Act;
use splitbrain::node::NodeId;
use splitbrain::sim::{Fault, LinkState};
use splitbrain::swarm::Plan;
use splitbrain::swarm::rng::Rng;

/// The purpose of this module's random draws. It differs from all purposes of a plan.
const RNG_KEY: u64 = 107;

/// The number of the job that runs on these links, after those of the faults.
const JOB: u32 = 1_000;

/// Returns the faults of the links, and a job. That is refused if an earlier job still runs.
pub(super) fn acts(plan: &Plan) -> Vec<Act> {
    let rng = &mut Rng::new(plan.seed, RNG_KEY);
    let roster = plan.config.roster();
    let workers: Vec<NodeId> = roster.workers().collect();
    let (one_side, other_side): (Vec<NodeId>, Vec<NodeId>) = workers.iter().partition(|_| rng.happens(400));

    let faults: Vec<Fault> = match rng.below(4) {
        0 => links(&one_side, &other_side).map(cut).collect(),
        1 => links(&workers, &workers).filter(|_| rng.happens(200)).map(cut).collect(),
        2 => links(&one_side, &other_side).map(|link| slow(link, rng)).collect(),
        _ => {
            let all: Vec<NodeId> = (0..roster.len()).map(NodeId).collect();
            links(&workers, &all).map(|link| slow(link, rng)).collect()
        }
    };
    faults.into_iter().map(Act::from).chain([Act::Submit { job: plan.job(JOB) }]).collect()
}

/// Returns the links from each of `senders` to each other of `receivers`.
fn links(senders: &[NodeId], receivers: &[NodeId]) -> impl Iterator<Item = (NodeId, NodeId)> {
    let all = senders.iter().flat_map(|&from| receivers.iter().map(move |&to| (from, to)));
    all.filter(|(from, to)| from != to)
}

fn cut((from, to): (NodeId, NodeId)) -> Fault {
    Fault::Link { from, to, state: LinkState::Cut }
}

/// The delay is about as long as a reader's first retry limit.
fn slow((from, to): (NodeId, NodeId), rng: &mut Rng) -> Fault {
    let delay = rng.within(Span::millis(1_500), Span::millis(2_500));
    let latency = Some((delay, delay));
    Fault::Quality {
        from: Some(from),
        to: Some(to),
        latency,
        loss: None,
        duplication: None,
        reordering: None,
    }
}
