//! The edits that only the playground's cluster has: fewer nodes, plainer settings, fewer planned requests.
//!
//! The shrinker calls an edit with 0, 1, 2 and so on until it returns none, so an edit with a single
//! candidate answers only to 0.

use super::case::{Broken, Case, Planned};
use super::edits::{Edit, halve_pause};
use super::nodes::renumber;
use crate::addons::workshop::scripted::Protocol;
use crate::base::time::{Span, Time};
use crate::cluster::config::setting::{SETTINGS, Setting, Shrinking};
use crate::cluster::{Act, Config, Kind, Monitor};
use crate::node::NodeId;
use crate::search::attack::Attack;
use crate::sim::Fault;
use alloc::vec;
use alloc::vec::Vec;

/// Returns the edits for a cluster in which the property `name` breaks, in the order in which they are tried.
pub(super) fn edits(config: &Config, name: &str) -> Vec<Edit<Monitor>> {
    // The edits to try before and after those that leave out actions. `config.protocol` is none for a cluster
    // of Raft or MapReduce.
    let (first, last): (&[Edit<Monitor>], &[Edit<Monitor>]) = match config.protocol {
        Some(_) if needs_requests(config, name) => (&[Edit::new(seed_as_setting)], &[Edit::new(halve_pause)]),
        Some(_) => (&[Edit::new(requests_as_acts), Edit::new(seed_as_setting)], &[Edit::new(halve_pause)]),
        // The runs of `keep_last_acts` are short and cheap, so it is tried with more seeds.
        None => (
            &[Edit::new(reset_setting), Edit { apply: keep_last_acts, more_seeds: 12 }],
            &[fewer_clients, fewer_servers, halve_pause, reset_timing].map(Edit::new),
        ),
    };
    [first, &Edit::fewer_acts(), last].concat()
}

/// Returns true if a property breaks in a run without faults and without requests. Such a property counts on
/// the planned requests, and a run without them would break it for a reason that says nothing about the
/// protocol.
fn needs_requests(config: &Config, claim: &str) -> bool {
    let protocol = config.protocol.clone().map(|protocol| Protocol { quiet: true, ..protocol });
    Attack::<Monitor>::open(&Config { protocol, ..config.clone() }).is_ok_and(|mut run| {
        // Runs for a second with no kind of fault allowed. `recover` then runs on until all properties are
        // checked.
        run.inject(0, Span::secs(1), &[]);
        run.recover(config.latency);
        run.system.verdicts().named(claim).is_some()
    })
}

/// Resets the settings of the attempt with the index `position`; none after the last attempt.
fn reset_setting(best: &Broken<Monitor>, position: usize) -> Option<Case<Monitor>> {
    let settings = reset_attempts().nth(position)?;
    let config = with_reset(&best.case.config, &settings);
    Some(Case { config, acts: best.case.acts.clone(), end: best.case.end })
}

/// Returns the settings that each attempt resets, in the order of the attempts.
fn reset_attempts() -> impl Iterator<Item = Vec<&'static Setting>> {
    let numbered = (1..).map(|number| settings_with(Shrinking::Attempt(number)));
    let last = settings_with(Shrinking::Last).into_iter().map(|setting| vec![setting]);
    numbered.take_while(|settings| !settings.is_empty()).chain(last)
}

fn settings_with(shrinking: Shrinking) -> Vec<&'static Setting> {
    SETTINGS.iter().filter(|setting| setting.about.shrinking == shrinking).collect()
}

/// Returns a copy of `config` in which these settings have their plainest values.
fn with_reset(config: &Config, settings: &[&Setting]) -> Config {
    let mut config = config.clone();
    for setting in settings {
        setting.reset(&mut config);
    }
    config
}

/// Keeps only the last `2 << position` actions, which then begin soon after the first election; none if there
/// are no more than that.
fn keep_last_acts(best: &Broken<Monitor>, position: usize) -> Option<Case<Monitor>> {
    let kept = 2_usize << position;
    (kept < best.case.acts.len()).then(|| best.case.with_last_acts(kept))
}

/// Leaves out the client with the index `position`; none if there is no such client.
fn fewer_clients(Broken { case, .. }: &Broken<Monitor>, position: usize) -> Option<Case<Monitor>> {
    let node = case.config.roster().all(Kind::Client).nth(position)?;
    Some(case.without(node, Config { clients: case.config.clients - 1, ..case.config.clone() }))
}

/// Leaves out the server with the index `position`; none if there is no such server, or if fewer than three
/// would remain. A majority of two servers is both, and few people run such a cluster.
fn fewer_servers(Broken { case, .. }: &Broken<Monitor>, position: usize) -> Option<Case<Monitor>> {
    let node = case.config.roster().servers().nth(position).filter(|_| case.config.servers > 3)?;
    Some(case.without(node, Config { servers: case.config.servers - 1, ..case.config.clone() }))
}

/// Lets messages, writes and timeouts take the usual time, and scales the times of the actions as the
/// election timeout changes. None if the times are the usual ones already, or `position` is not 0.
fn reset_timing(Broken { case, .. }: &Broken<Monitor>, position: usize) -> Option<Case<Monitor>> {
    let config = with_reset(&case.config, &settings_with(Shrinking::WithTimes));
    if position > 0 || config == case.config {
        return None;
    }

    let new_timeout = config.election_timeout.0.0;
    let old_timeout = case.config.election_timeout.0.0;
    let rescale = |at: Time| Time(at.0 * new_timeout / old_timeout.max(1));
    let acts = case.acts.iter().map(|planned| Planned { at: rescale(planned.at), ..planned.clone() });
    Some(Case { acts: acts.collect(), config, end: rescale(case.end) })
}

/// Replaces the requests that a user's protocol plans by actions, so that they can be left out one by one;
/// none if that was done already.
fn requests_as_acts(best: &Broken<Monitor>, position: usize) -> Option<Case<Monitor>> {
    let mut case = best.case.clone();
    case.config.protocol.as_mut().filter(|protocol| position == 0 && !protocol.quiet)?.quiet = true;
    // The client's list `asked` has every request, planned or made by an action, so the old actions would be
    // duplicates.
    case.acts.retain(|Planned { act, .. }| !matches!(act, Act::Request { .. }));
    let client = best.system().claims()?.client();
    for (_, asked) in client.asked.iter() {
        let request = &asked.request;
        let act = Act::Request {
            node: request.node,
            what: request.name.0.into(),
            value: (*request.value).into(),
            once: request.once,
        };
        // The request goes before the other actions of its time, but after the requests that were already
        // inserted for that time.
        let earlier = case.acts.partition_point(|planned| planned.at < asked.at);
        let is_simultaneous_request =
            |one: &&Planned<Act>| one.at == asked.at && matches!(one.act, Act::Request { .. });
        let index = earlier + case.acts[earlier..].iter().take_while(is_simultaneous_request).count();
        case.acts.insert(index, Planned { at: asked.at, steps_before: 0, act, flight: None });
    }
    Some(case)
}

/// Saves one action: moves the seed of a `Reseed` action at time zero into the configuration; none if the run
/// does not begin with one.
fn seed_as_setting(best: &Broken<Monitor>, position: usize) -> Option<Case<Monitor>> {
    let mut case = best.case.clone();
    let first = case.acts.first().filter(|first| position == 0 && first.at == Time::ZERO)?;
    let Act::Fault(Fault::Reseed { seed }) = first.act else { return None };
    case.config.seed = seed;
    case.acts.remove(0);
    Some(case)
}

impl Case<Monitor> {
    /// Returns this case for the smaller cluster `config`, without the node `gone` and the acts on it. Higher
    /// node ids go down by one.
    fn without(&self, gone: NodeId, config: Config) -> Self {
        // Returns a node's id in the smaller cluster; none for the node that is removed.
        let new_id = |node: NodeId| match node {
            _ if node == gone => None,
            _ if node > gone => Some(NodeId(node.0 - 1)),
            _ => Some(node),
        };
        let acts = self.acts.iter().filter_map(|planned| {
            let mut planned = planned.clone();
            if let Some(target) = &mut planned.flight {
                target.from = new_id(target.from)?;
                target.to = new_id(target.to)?;
            }
            // `renumber` is false for an action that makes no sense without the removed node.
            renumber(&mut planned.act, &new_id).then_some(planned)
        });
        let config = config.with_sites_of(&self.config, &|node| node != gone);
        Case { acts: acts.collect(), config, end: self.end }
    }

    /// Returns a copy with only the last `kept` actions, and those earlier ones that start a client's load.
    /// The kept actions move back in time, so that they begin right after the first election.
    fn with_last_acts(&self, kept: usize) -> Self {
        let (before, last_acts) = self.acts.split_at(self.acts.len() - kept);
        // The longest plus the shortest election timeout: by then the first leader is usually elected.
        let election = Time::ZERO + self.config.election_timeout.1 + self.config.election_timeout.0;
        let shift = last_acts[0].at.since(election).0;
        let mut acts: Vec<Planned<Act>> =
            before.iter().filter(|planned| planned.act.is_load()).cloned().collect();
        acts.iter_mut().for_each(|planned| planned.at = planned.at.min(election));
        acts.extend(
            last_acts.iter().map(|planned| Planned { at: Time(planned.at.0 - shift), ..planned.clone() }),
        );
        Case { config: self.config.clone(), acts, end: Time(self.end.0 - shift) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::config::tests::other_values;

    #[test]
    fn each_setting_is_tried_with_its_plain_value_unless_its_row_says_never() {
        let plain = Config { workers: 0, ..Config::default() };
        for (setting, config) in other_values(&plain) {
            let mut attempts = reset_attempts().chain([settings_with(Shrinking::WithTimes)]);
            let is_tried = attempts.any(|settings| with_reset(&config, &settings) == plain);
            assert_eq!(is_tried, setting.about.shrinking != Shrinking::Never, "{}", setting.name);
        }
    }

    #[test]
    fn the_released_attempts_keep_their_order() {
        let released = "loss, duplication, reordering, maxRaftState, snapshotChunk, entriesPerMessage, leaseLook, \
            preVote, checkQuorum, workers, taskTimeout backupAfter intermediate coordinator, reads leaseDrift, noOp, \
            topology, bandwidth, diskBandwidth, batching, parallelWrite, mapReduce, longPoll";
        for (settings, expected) in reset_attempts().zip(released.split(", ")) {
            let names: Vec<_> = settings.iter().map(|setting| setting.name).collect();
            assert_eq!(names.join(" "), expected);
        }
    }
}
