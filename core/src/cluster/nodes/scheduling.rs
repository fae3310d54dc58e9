//! The configuration and the sentences of MapReduce's scheduling: long polling, pings, locality and the
//! early shuffle.

use super::coordinator::{self, Coordinator};
use super::phrases::{Names, Sentence, Topic};
use super::turn::Turn;
use super::worker::describe_work;
use crate::cluster::config::{Config as Cluster, MapReduce};
use crate::node::Input;
use crate::protocols::mapreduce::locality::Racks;
use crate::protocols::mapreduce::{Config, Message, Note, Phase, Timer, Worker};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Returns true if the cluster schedules tasks as in the paper.
pub(super) fn is_paper(cluster: &Cluster) -> bool {
    cluster.map_reduce == MapReduce::Paper
}

/// Returns a node's configuration with its cluster's settings for scheduling, costs and fixes.
pub(super) fn configure(mut config: Config, cluster: &Cluster) -> Config {
    config.queue_periods = cluster.queue_periods(&config);
    config.long_poll = cluster.long_poll;
    config.stable_fingerprint = cluster.stable_fingerprint;

    let fixes = cluster.fixes();
    config.check_interval = config.check_interval.filter(|_| fixes.checks_when_idle);
    config.awaits_losses = fixes.awaits_losses;
    config.finds_deaf_workers = fixes.finds_deaf_workers;
    config.ignores_lost_attempts = fixes.ignores_lost_attempts;
    config.learns_from_fetches = fixes.learns_from_fetches;
    if !fixes.abridges_long_sources {
        config.max_hashed_sources = u32::MAX;
    }

    if is_paper(cluster) {
        let sites = cluster.sites();
        let racks = cluster.roster().workers().map(|worker| (worker, sites[worker.index()]));
        config.paper = Some(Racks::new(racks.collect()));
        config.long_poll = true;
        // The pings must find a dead worker before a reduce task gives up reading from it.
        config.max_retries *= 2;
    }
    config
}

/// Describes a step of the worker `name` that belongs to one of these mechanisms; none for any other step.
pub(super) fn describe_worker(turn: &Turn<'_, Worker>, name: &str) -> Option<Sentence> {
    match &turn.input {
        Input::Timer(Timer::ReduceWork) => {
            let reduce = turn.before.and_then(|view| view.attempt_in(Phase::Reduce));
            Some(describe_work(name, reduce.map(|(attempt, _)| attempt)))
        }
        Input::Message { body: Message::FileReply { .. }, .. } if turn.noted(Note::AwaitsMaps) => {
            let text = format!(
                "{name}'s reduce task has fetched from the completed maps, and waits for the others."
            );
            Some(Sentence::new(Topic::Mapreduce, "MapReduce §5.3", text))
        }
        Input::Message { body, .. } => {
            let what = match body {
                Message::Wake { .. } => "learns that a task is ready",
                Message::Ping(_) => "answers a ping",
                Message::MapOutputs(_) => "learns where the maps' output is",
                Message::Replicas(_) => "stores its replicas of the splits",
                _ => return None,
            };
            Some(Sentence::quiet(format!("{name} {what}.")))
        }
        _ => None,
    }
}

/// Describes a step in which the coordinator `name` pings its workers, or finds that some have failed; none
/// for any other step.
pub(super) fn describe_coordinator(
    turn: &Turn<'_, Coordinator>,
    names: Names<'_>,
    name: &str,
) -> Option<Sentence> {
    if let Some(failure) = describe_failure(turn, names, name) {
        return Some(failure);
    }
    let Input::Timer(coordinator::Timer::Job(Timer::Ping)) = turn.input else { return None };
    let what = if turn.sent.is_empty() { "stops its pings" } else { "pings its workers" };
    Some(Sentence::quiet(format!("{name} {what}.")))
}

fn describe_failure(turn: &Turn<'_, Coordinator>, names: Names<'_>, name: &str) -> Option<Sentence> {
    let what = match turn.input {
        Input::Message { from, .. } if turn.noted(Note::WorkerRestarted.into()) => {
            format!("sees that {} has restarted", names.of(from))
        }
        _ if turn.noted(Note::WorkerDead.into()) => {
            let (before, after) = turn.both()?;
            let newly_dead = after.dead.iter().skip(before.dead.len());
            let dead: Vec<String> = newly_dead.map(|&worker| names.of(worker)).collect();
            format!("marks {} as failed after unanswered pings", dead.join(" and "))
        }
        _ => return None,
    };

    let text = match turn.notes.iter().filter(|&&note| note == Note::OutputLost.into()).count() {
        0 => format!("{name} {what}."),
        1 => format!("{name} {what}: 1 completed map runs again."),
        lost => format!("{name} {what}: {lost} completed maps run again."),
    };
    Some(Sentence::new(Topic::Mapreduce, "MapReduce §3.3", text))
}

/// Says where the input is of the map that the coordinator has assigned in this step (§3.4); none if splits
/// have no replicas.
pub(super) fn place_of_input(turn: &Turn<'_, Coordinator>) -> Option<&'static str> {
    let places = [
        (Note::MapLocal, "on that worker"),
        (Note::MapInRack, "in the same rack"),
        (Note::MapRemote, "outside that worker's rack"),
    ];
    places.into_iter().find(|&(note, _)| turn.noted(note.into())).map(|(_, place)| place)
}
