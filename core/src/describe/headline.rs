//! The sentence on top of the page, and the hint below it: what just happened that matters, and what to try
//! next.
//!
//! [`HEADLINES`] and [`HINTS`] list all possible sentences, each with its condition. The first one whose
//! condition holds is shown. A test checks each sentence independently against the state, and fails for a
//! sentence that it does not know. The sentences of decisive moments, such as a skipped duplicate, are in
//! `decisive`.

use super::describe_violation;
use super::state::{ClusterState, Event, Remedy};
use super::waiting::{Obstacle, RequestWait, Wait};
use crate::base::counted;
use crate::base::time::Time;
use crate::cluster::monitor::Monitor;
use crate::cluster::nodes::AnyNode;
use crate::protocols::kv::Service;
use crate::protocols::mapreduce::{JobView, Rule, Stage};
use crate::sim::World;
use alloc::format;
use alloc::string::String;
use serde::{Deserialize, Serialize};

/// The headline of the page, with its hint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    /// The sentence about the latest event or the present state.
    pub text: String,
    /// An explanation, or a suggestion what to try next.
    pub hint: String,
    /// The section of the paper that has the relevant rule.
    pub section: Option<&'static str>,
    /// The step that the headline describes.
    pub step: Option<u64>,
}

/// The importance of a headline, highest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum HeadlineKind {
    /// A property was violated.
    Violation,
    /// The moment that a lesson would stop at, such as a new leader, a skipped duplicate, a snapshot or a
    /// timeout.
    Decisive,
    /// An action or its result, such as a crash, an election or an answer.
    Event,
    /// One step among many.
    Step,
    /// The state of the cluster, or the phase of a job.
    State,
}

/// The system that the user has chosen to look at.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Focus {
    /// Elections and logs.
    Raft,
    /// The key/value service.
    Kv,
    /// Jobs.
    MapReduce,
}

/// Returns the headline: the most important recent event or else the cluster's state, and a hint for that
/// state. `monitor` has the run's records, such as its latest events and violated properties.
pub fn headline(world: &World<AnyNode>, monitor: &Monitor) -> Headline {
    headline_for(world, monitor, None).0
}

/// Like [`headline`], with a hint that suits `focus`. Also returns the headline's importance.
pub fn headline_for(
    world: &World<AnyNode>,
    monitor: &Monitor,
    focus: Option<Focus>,
) -> (Headline, HeadlineKind) {
    let now = ClusterState::of(world, monitor, focus);
    // The text of the first sentence whose condition holds now; empty if there is none.
    let first = |sentences: &[Template]| sentences.iter().find_map(|one| (one.say)(&now)).unwrap_or_default();
    // The sentences of the tables would call such a cluster stuck, or promise what only a move brings about.
    if world.is_by_hand() {
        let text = "The cluster is driven by hand, and waits for a move.".into();
        let hint = match world.flights().count() as u64 {
            _ if now.last_violation().is_some() || now.lost_change().is_some() => first(HINTS),
            0 => "No message is waiting. Let a timer fire, or send a command.".into(),
            waiting => format!("{} can be delivered or dropped.", counted(waiting, "message")),
        };
        return (Headline { text, hint, section: None, step: None }, HeadlineKind::State);
    }
    if let Some(sharding) = monitor.sharding() {
        let (text, hint) = super::shards::state(world, now.roster, sharding);
        let hint = if now.last_violation().is_some() { first(HINTS) } else { hint.into() };
        // With several groups and users there is always some step to tell, so only an important one replaces
        // the state.
        return match now.event.filter(|event| event.kind != HeadlineKind::Step) {
            Some(Event { text, section, step, kind, .. }) => {
                (Headline { text, hint, section, step: Some(step) }, kind)
            }
            None => (Headline { text, hint, section: None, step: None }, HeadlineKind::State),
        };
    }
    let (text, hint) = (first(HEADLINES), first(HINTS));
    // The hint about a violation or an overload matters more than the explanation of one event.
    let is_sound = now.last_violation().is_none() && !now.is_overloaded();
    match now.event {
        Some(Event { section, step, kind, hint: explanation, .. }) => {
            let hint = explanation.filter(|_| is_sound).unwrap_or(hint);
            (Headline { text, hint, section, step: Some(step) }, kind)
        }
        None => (Headline { text, hint, section: None, step: None }, HeadlineKind::State),
    }
}

/// A template for a sentence, with the condition under which it is shown.
pub struct Template {
    /// The template, with a name in braces for each gap.
    pub words: &'static str,
    /// Returns the sentence with its gaps filled, if its condition holds at this moment.
    say: fn(&ClusterState<'_>) -> Option<String>,
}

/// Declares sentences: the words, `when (its condition)`, and the gaps that the condition does not fill.
macro_rules! sentences {
    ($(#[$doc:meta])* $list:ident($now:ident) {
        $($words:literal when ($($condition:tt)+) $(with ($($gap:ident = $value:expr),+))?;)+
    }) => {
        $(#[$doc])*
        pub const $list: &[Template] = &[$(
            Template {
                words: $words,
                say: |$now| if $($condition)+ { Some(format!($words $($(, $gap = $value)+)?)) } else { None },
            },
        )+];
    };
}

sentences! {
    /// The headlines by priority: a recent event, then the reason for a standstill, then the normal state.
    HEADLINES(now) {
        "{event}"
            when (let Some(Event { text: event, .. }) = &now.event);
        "Nothing committed for {seconds} s: {up} of {all} servers are up."
            when (let Some(seconds) = now.seconds_without_commit() && now.remedy() == Some(Remedy::Restart))
            with (up = now.members_up(), all = now.members.len());
        "Split vote in term {term}: {votes}. No candidate has a majority."
            when (let Some((term, votes)) = now.split_vote());
        "Nothing committed for {seconds} s: {leader} is leader, but can reach only {reached} of {all} servers."
            when (let Some(seconds) = now.seconds_without_commit() && let Some(leader) = now.leader_without_majority())
            with (leader = now.name(leader), reached = now.reached_count(leader), all = now.members.len());
        "Nothing committed for {seconds} s: no server can reach a majority."
            when (let Some(seconds) = now.seconds_without_commit() && now.none_reaches_majority());
        "Nothing committed for {seconds} s: no candidate has won a majority."
            when (let Some(seconds) = now.seconds_without_commit() && now.leader.is_none());
        "The job is waiting for {what}."
            when (let Some(Wait { what, .. }) = now.job_wait());
        "The storage is loading the job's input files: it has {loaded} of {all}."
            when (let Some(JobView { stage: Stage::Loading, loaded, job, .. }) = now.job())
            with (all = job.map_tasks());
        "The job is waiting for {task}: its worker, {worker}, {obstacle}."
            when (let Some((task, worker, obstacle)) = now.stuck_task())
            with (worker = now.name(worker), obstacle = obstacle.in_words());
        "The coordinator has excluded {workers}, which could not exchange map output with {peers}."
            when (let Some((workers, peers)) = now.excluded_workers())
            with (workers = now.names(&workers), peers = now.names(&peers));
        "The output of {task} on {worker} was lost, so the task runs again."
            when (let Some((task, worker)) = now.lost_output())
            with (worker = now.name(worker));
        "A backup task on {backup} races {worker} for {task}."
            when (let Some((task, worker, backup)) = now.backup_race())
            with (worker = now.name(worker), backup = now.name(backup));
        "After a timeout, {worker} runs {task} again."
            when (let Some((task, worker)) = now.repeated_task())
            with (worker = now.name(worker));
        "Map phase: {done} of {all} map tasks are done."
            when (let Some(JobView { stage: Stage::Map, maps_completed: done, job, .. }) = now.job())
            with (all = job.map_tasks());
        "Shuffle and reduce phase: {done} of {all} reduce tasks are done."
            when (let Some(JobView { stage: Stage::Reduce, reduces_completed: done, job, .. }) = now.job())
            with (all = job.reduce_tasks());
        "The job was lost with its coordinator, before it was stored."
            when (now.tells_unstored_job());
        "This step is done, and its output goes to the next one."
            when (now.job().is_some_and(|job| job.stage.is_between_steps()));
        "The job is done."
            when (now.is_for_jobs() && let Some(JobView { stage: Stage::Done, .. }) = now.job());
        "The job failed: {task} failed too often."
            when (now.is_for_jobs() && let Some(JobView { failure: Some(failure), .. }) = now.job())
            with (task = failure.task);
        "The coordinator is down, so no worker gets a task."
            when (now.is_for_jobs() && now.is_coordinator_down());
        "The job was lost when its coordinator crashed."
            when (now.is_for_jobs() && now.has_job_died());
        "The workers are waiting for a job."
            when (now.is_for_jobs() && now.workers_up() > 0);
        "All workers are down."
            when (now.is_for_jobs());
        "Membership is changing: {leader} needs both {old} and {new}."
            when (let Some((old, new)) = now.joint_majorities() && let Some(leader) = now.leader)
            with (leader = now.name(leader));
        "{leader} still thinks it is leader, but cannot reach a majority."
            when (let Some(leader) = now.leader_without_majority())
            with (leader = now.name(leader));
        "{leader} does not refill {follower}: it never resends entries that were acknowledged."
            when (let Some(leader) = now.leader && let Some(follower) = now.wiped_follower())
            with (leader = now.name(leader), follower = now.name(follower));
        "{what} committed, but {leader}, the new leader, cannot know it yet."
            when (let Some(what) = now.commits_unknown_to_leader() && let Some(leader) = now.leader)
            with (leader = now.name(leader));
        "{leader} leads term {term}, but {other} is already in term {later}."
            when (let Some(leader) = now.leader && let Some(other) = now.member_in_later_term())
            with (leader = now.name(leader), term = now.term(leader), other = now.name(other), later = now.term(other));
        "{leader} leads term {term}, but is overloaded: {writes} wait for its disk."
            when (let Some(leader) = now.leader && let Some(writes) = now.leader_backlog())
            with (leader = now.name(leader), term = now.term(leader), writes = counted(writes, "write"));
        "{client}'s “{op}” is waiting for {what}."
            when (let Some(RequestWait { client, op: Some(op), wait, .. }) = now.request_wait())
            with (client = now.name(client), what = wait.what);
        "No answer for {seconds} s: {client}'s requests are waiting for {what}."
            when (let Some(RequestWait { client, seconds, wait, .. }) = now.request_wait())
            with (client = now.name(client), what = wait.what);
        "The membership change is waiting for {what}."
            when (let Some(Wait { what, .. }) = now.change_wait());
        "The membership change was lost with its leader, {leader}."
            when (let Some(change) = now.lost_change())
            with (leader = now.name(change.leader));
        "{leader} leads term {term} and is serving steady traffic from {clients}."
            when (let Some(leader) = now.leader && !now.served_clients().is_empty() && now.missing_heartbeats().is_empty())
            with (leader = now.name(leader), term = now.term(leader), clients = now.names(&now.served_clients()));
        "{leader} leads term {term}. It is the only server."
            when (let Some(leader) = now.leader && now.members.len() == 1)
            with (leader = now.name(leader), term = now.term(leader));
        "{leader} leads term {term}. Its heartbeats keep the others from starting an election."
            when (let Some(leader) = now.leader && now.missing_heartbeats().is_empty())
            with (leader = now.name(leader), term = now.term(leader));
        "{leader} leads term {term}. Its heartbeats do not reach {others}."
            when (let Some(leader) = now.leader)
            with (leader = now.name(leader), term = now.term(leader), others = now.names(&now.missing_heartbeats()));
        "Nothing is happening right now."
            when (now.members.is_empty() && now.world.flights().next().is_none());
        "Messages are in flight."
            when (now.members.is_empty());
        "The servers are starting. There is no leader yet."
            when (now.world.now() == Time::ZERO);
        "{candidate} asks for votes in term {term}."
            when (let Some(candidate) = now.candidate())
            with (candidate = now.name(candidate), term = now.term(candidate));
        "There is no leader at the moment."
            when (now.leader.is_none());
    }
}

sentences! {
    /// The hints by priority: necessary repairs, then what will happen by itself, then suggestions.
    HINTS(now) {
        "“{claim}” was violated outside the assumptions: {breach}."
            when (let Some(violation) = now.last_violation() && let Some(breach) = now.breach_before(violation))
            with (claim = violation.name(), breach = breach.why);
        "This property of the protocol was violated: {claim}."
            when (let Some(claim) = now.last_violation().and_then(|violation| violation.claim));
        "This property was violated: {property}"
            when (let Some(violation) = now.headline_violation())
            with (property = violation.property.sentence());
        "Remove {follower} and add a new server. A new leader would refill it, but Raft is safe only if no disk loses its data."
            when (let Some(follower) = now.wiped_follower() && !now.has_serious_violation())
            with (follower = now.name(follower));
        "Violation at {at}. {what}"
            when (let Some(violation) = now.monitor.verdicts().worst())
            with (at = violation.moment.at, what = describe_violation(now.monitor, violation).0);
        "Restart the coordinator: no job runs without it."
            when (now.hints_at_jobs() && now.is_coordinator_down());
        "Restart the storage: the tasks read and write their files there."
            when (now.hints_at_jobs() && now.is_storage_down());
        "Restart a worker: no task runs without one."
            when (now.hints_at_jobs() && now.workers_up() == 0);
        "To end the wait, {repair}."
            when (let Some(repair) = now.repair_of_wait());
        "The change was lost: {new} had raised its term, and so deposed {leader}. Ask again right after an election, or use pre-votes."
            when (let Some(change) = now.lost_change() && let Some(new) = change.deposed_by)
            with (new = now.name(new), leader = now.name(change.leader));
        "The change was lost: {leader}, the new leader, does not have it. Ask again."
            when (now.lost_change().is_some() && let Some(leader) = now.leader)
            with (leader = now.name(leader));
        "A job survives its coordinator only once the job and its input are stored. Run it again."
            when (now.tells_unstored_job());
        "The coordinator cannot see a crash, so it waits up to {timeout}. Only one attempt counts, so nothing is counted twice."
            when (now.hints_at_jobs() && let Some((_, _, Obstacle::Down)) = now.stuck_task() && let Some(timeout) = now.task_timeout());
        "An excluded worker gets no tasks, unless it restarts or no other worker takes them."
            when (now.hints_at_jobs() && now.excluded_workers().is_some());
        "The coordinator pings its workers. If one stays silent, its tasks and its completed maps run again."
            when (now.hints_at_jobs() && now.awaits_ping_timeout());
        "Map output stays on its worker's disk, so all maps of a failed worker run again."
            when (now.hints_at_jobs() && now.is_paper() && now.lost_output().is_some());
        "Map output stays on its worker's disk. A reduce task that cannot fetch it tells the coordinator."
            when (now.hints_at_jobs() && now.lost_output().is_some());
        "The attempt that finishes first counts, so a straggler cannot hold up the job."
            when (now.hints_at_jobs() && now.backup_race().is_some());
        "Each attempt writes its own temporary files and renames them when it finishes, so nothing is counted twice."
            when (now.hints_at_jobs() && now.repeated_task().is_some() && now.keeps_rule(Rule::AtomicRename));
        "Reduce tasks already fetch from the completed maps. Only the reduce function waits for the last one."
            when (now.hints_at_jobs() && now.shuffles_early());
        "In the shuffle, each reduce task fetches its partition from every map. Then it groups the pairs by key."
            when (now.hints_at_jobs() && let Some(JobView { stage: Stage::Reduce, .. }) = now.job());
        "Try this: follow a key from its input lines to its output line."
            when (now.focus == Some(Focus::MapReduce) && now.job().is_some_and(|job| job.stage.has_output()));
        "Try this: crash a busy worker, and watch its task get reassigned."
            when (now.hints_at_jobs() && now.runs_job() && now.workers_up() > 1 && now.task_timeout().is_some() && now.suggests_crash());
        "A worker runs one map and one reduce task at a time."
            when (now.hints_at_jobs() && now.runs_job() && now.is_paper());
        "A worker runs one task at a time, and then asks the coordinator for the next."
            when (now.hints_at_jobs() && now.runs_job());
        "Try this: run a job, and crash a worker while it has a task."
            when (now.hints_at_jobs() && now.workers_up() > 1);
        "Try this: run a job."
            when (now.hints_at_jobs());
        "Without a majority nothing is committed. Restart a server."
            when (now.remedy() == Some(Remedy::Restart));
        "Without a majority nothing is committed. Heal the network."
            when (now.remedy() == Some(Remedy::Heal));
        "Without a majority nothing is committed. Resume the servers and their disks."
            when (now.remedy() == Some(Remedy::Resume));
        "The load causes elections: heartbeats queue behind one disk write per request. Switch on Batching."
            when (now.is_overloaded());
        "Each request is a disk write of its own, and the disk cannot keep up. Switch on Batching."
            when (now.leader_backlog().is_some());
        "A new server gets a vote once it has all committed entries, or after ten rounds of catching up if the last took under {timeout}."
            when (let Some(timeout) = now.catch_up_limit());
        "Wait: the others will elect a leader."
            when (now.leader_without_majority().is_some());
        "{leader} will step down when it sees the higher term."
            when (let Some(leader) = now.leader && !now.leader_can_commit)
            with (leader = now.name(leader));
        "The first server to time out will start an election."
            when (now.leader.is_none() && !now.members.is_empty());
        "{leader} waits for all servers, so nothing is committed while one is missing."
            when (let Some(leader) = now.leader && now.waits_for_missing_server(leader))
            with (leader = now.name(leader));
        "{leader} has committed nothing for {seconds} s: entry {index} is still waiting for acknowledgements."
            when (let Some(leader) = now.leader && let Some((seconds, index)) = now.commit_wait())
            with (leader = now.name(leader));
        "A new leader learns what is committed once it commits an entry of its own term. To see that, {write}."
            when (now.commits_unknown_to_leader().is_some() && now.has_clients())
            with (write = now.write_in_words());
        "{leader} can reach a majority, so it commits without {others}."
            when (let Some(leader) = now.leader && !now.unreachable_members().is_empty())
            with (leader = now.name(leader), others = now.names(&now.unreachable_members()));
        "A majority is enough to make progress. Restart a crashed server to see it catch up."
            when (now.members_up() < now.members.len());
        "An entry is committed once the leader has replicated it to a majority."
            when (now.awaits_reply());
        "Try this: put a key, and follow it through the logs into the stores."
            when (now.focus == Some(Focus::Kv) && now.suggests_put());
        "Try this: drop the next reply, then append to a key. The retry takes effect once."
            when (now.suggests_drop() && now.monitor.service() == Service::Sessions);
        "Try this: drop the next reply, then put a key at its version. The client cannot tell if its put took effect."
            when (now.suggests_drop());
        "A single server is its own majority. Try this: {write}, and watch it commit."
            when (now.members.len() == 1 && now.suggests_put())
            with (write = now.write_in_words());
        "Try this: {write}. A crash of either server would stop the cluster."
            when (!now.survives_leader_crash() && now.suggests_put())
            with (write = now.write_in_words());
        "Try this: crash {leader}, the leader, and watch an election. Or {write}."
            when (let Some(leader) = now.leader && now.suggests_put() && now.suggests_crash())
            with (leader = now.name(leader), write = now.write_in_words());
        "Try this: crash {leader}, the leader, and watch an election."
            when (let Some(leader) = now.leader && now.survives_leader_crash() && now.suggests_crash())
            with (leader = now.name(leader));
        "Select a node to see its state and actions."
            when (!now.world.is_empty());
    }
}
