//! What each sentence about a state claims, judged by a reading of that state.

use super::reading::Reading;
use crate::violations::tells;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::nodes::View;
use splitbrain::cluster::operations::has_concurrent_requests;
use splitbrain::cluster::quorum::durable;
use splitbrain::cluster::roster::coordinator;
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::{JobView, Phase, Stage, Task};
use splitbrain::protocols::raft::Role;
use splitbrain::sim::{Fault, LinkState, Status};

/// What fills the gaps of a sentence.
pub(crate) struct Gaps<'a>(pub(crate) Vec<&'a str>);

impl Gaps<'_> {
    pub(crate) fn number(&self, place: usize) -> u64 {
        self.0[place].parse().unwrap_or(u64::MAX)
    }

    pub(crate) fn node(&self, now: &Reading<'_>, place: usize) -> Option<NodeId> {
        match self.0[place].trim_start_matches(['T', 't']).trim_start_matches("he ") {
            "storage" => now.roster.store(),
            name => now.roster.named(name),
        }
    }

    pub(crate) fn nodes(&self, now: &Reading<'_>, place: usize) -> Vec<NodeId> {
        self.0[place].split([',', ' ']).filter_map(|name| now.roster.named(name)).collect()
    }
}

/// A sentence, and whether it is true.
pub(crate) type Judgement = (&'static str, fn(&Reading<'_>, &Gaps<'_>) -> bool);

fn is_lonely(now: &Reading<'_>, node: Option<NodeId>) -> bool {
    node.is_some() && node == now.leader && !now.is_majority(&now.together(node.unwrap()))
}

fn is_still(now: &Reading<'_>, seconds: u64) -> bool {
    now.world.now().since(now.committed.at) >= Span::secs(seconds) && !now.commits()
}

fn job<'a>(now: &Reading<'a>) -> Option<&'a JobView> {
    let view = now.world.view(now.roster.coordinators().next()?)?;
    if let View::Coordinator(view) = view { view.job.as_ref() } else { None }
}

fn excluded(now: &Reading<'_>) -> Vec<NodeId> {
    let views = now.roster.coordinators().filter_map(|node| coordinator(now.world, node));
    views.flat_map(|view| &view.excluded).map(|one| one.worker).collect()
}

/// The task that a sentence names, such as `map 3`.
fn task(now: &Reading<'_>, name: &str) -> Option<Task> {
    let (phase, number) = name.split_once(' ')?;
    let phase = if phase == "map" { Phase::Map } else { Phase::Reduce };
    job(now)?.tasks(phase).get(&number.parse().ok()?).copied()
}

fn runs_job(now: &Reading<'_>) -> bool {
    job(now).is_some_and(JobView::is_running)
}

fn workers_up(now: &Reading<'_>) -> usize {
    now.roster.workers().filter(|&node| now.is_up(node)).count()
}

fn is_coordinator_down(now: &Reading<'_>) -> bool {
    !now.roster.coordinators().any(|node| now.is_up(node))
}

/// Returns true if a node works, and all its links are open.
fn is_unhindered(now: &Reading<'_>, node: NodeId) -> bool {
    now.works(node) && now.world.ids().all(|other| now.passes(node, other) && now.passes(other, node))
}

/// Returns true if what is waited for is hindered: a node that the words begin with, or else every worker.
fn is_missing(now: &Reading<'_>, what: &str) -> bool {
    match what.split_once(", which ") {
        Some((name, _)) => !is_unhindered(now, Gaps(vec![name]).node(now, 0).unwrap()),
        None => !now.roster.workers().any(|worker| is_unhindered(now, worker)),
    }
}

/// Returns true if the leader sends its log to a server that is no member and lacks committed entries.
fn is_catching_up(now: &Reading<'_>, node: NodeId) -> bool {
    let raft = now.raft(now.leader.unwrap()).unwrap();
    let Role::Leader { progress } = &raft.role else { return false };
    let is_behind =
        progress.iter().any(|&(peer, known)| peer == node && known.match_index < raft.commit_index);
    is_behind && !now.members.contains(node)
}

/// Returns true if there is a leader, and it prepares no new server for a change of the members.
fn has_no_change(now: &Reading<'_>) -> bool {
    now.leader.is_some() && !now.roster.servers().any(|node| is_catching_up(now, node))
}

fn leads(now: &Reading<'_>, gaps: &Gaps<'_>) -> bool {
    gaps.node(now, 0) == now.leader && now.leader.is_some_and(|leader| now.term(leader) == gaps.number(1))
}

/// Whether a heartbeat that the leader sends now would be heard.
fn hears(now: &Reading<'_>, node: NodeId) -> bool {
    let leader = now.leader.unwrap();
    let disk = now.world.disk(leader).unwrap();
    let speaks = now.world.status(leader) == Status::Up && (!disk.stalled || disk.pending.is_empty());
    node == leader
        || speaks
            && now.world.status(node) == Status::Up
            && now.passes(leader, node)
            && now.term(node) <= now.term(leader)
            && now.raft(node).is_some_and(|raft| raft.pre_votes.is_none())
}

/// Returns true if the leader has this entry, and has committed exactly those before it.
fn is_next_to_commit(now: &Reading<'_>, leader: Option<NodeId>, index: u64) -> bool {
    let raft = now.raft(now.leader.unwrap()).unwrap();
    leader == now.leader && raft.commit_index + 1 == index && index <= raft.log.last_index()
}

/// Returns true if the words name a hindered node, or the entry that the leader has to commit next.
fn holds_up_requests(now: &Reading<'_>, what: &str) -> bool {
    match what.split_once(" to commit entry ") {
        Some((leader, index)) => is_next_to_commit(now, now.roster.named(leader), index.parse().unwrap()),
        None => what.contains(", which ") && is_missing(now, what),
    }
}

/// How many members have voted for this one in a term, by their disks.
fn votes(now: &Reading<'_>, term: u64, candidate: NodeId) -> Vec<NodeId> {
    let voted = |&node: &NodeId| {
        let saved = durable(now.world, node);
        saved.current_term.0 == term && saved.voted_for == Some(candidate)
    };
    now.all().into_iter().filter(voted).collect()
}

/// Returns true if the leader counts more entries on this follower than its disk has.
fn lacks_acknowledged(now: &Reading<'_>, follower: NodeId) -> bool {
    let Role::Leader { progress } = &now.raft(now.leader.unwrap()).unwrap().role else { return false };
    let saved = durable(now.world, follower).log.last_index();
    progress.iter().any(|(peer, known)| *peer == follower && known.match_index > saved)
}

pub(crate) const HEADLINES: &[Judgement] = &[
    ("Nothing committed for {seconds} s: {up} of {all} servers are up.", |now, gaps| {
        let (up, all) = (now.up(), now.all().len() as u64);
        is_still(now, gaps.number(0))
            && !now.is_majority(&up)
            && (up.len() as u64, all) == (gaps.number(1), gaps.number(2))
    }),
    ("Split vote in term {term}: {votes}. No candidate has a majority.", |now, gaps| {
        let has = |told: &str| {
            let (name, count) = told.split_once(" has ").expect("a name and its votes");
            let votes = votes(now, gaps.number(0), now.roster.named(name).unwrap());
            votes.len().to_string() == count && !now.is_majority(&votes)
        };
        let latest = now.all().into_iter().map(|node| durable(now.world, node).current_term.0).max();
        latest == Some(gaps.number(0)) && now.leader.is_none() && gaps.0[1].split(", ").all(has)
    }),
    (
        "Nothing committed for {seconds} s: {leader} is leader, but can reach only {reached} of {all} servers.",
        |now, gaps| {
            let leader = gaps.node(now, 1);
            is_still(now, gaps.number(0))
                && is_lonely(now, leader)
                && now.together(leader.unwrap()).len() as u64 == gaps.number(2)
                && now.all().len() as u64 == gaps.number(3)
        },
    ),
    ("Nothing committed for {seconds} s: no server can reach a majority.", |now, gaps| {
        is_still(now, gaps.number(0))
            && !now.all().into_iter().any(|node| now.is_majority(&now.together(node)))
    }),
    ("Nothing committed for {seconds} s: no candidate has won a majority.", |now, gaps| {
        is_still(now, gaps.number(0)) && now.leader.is_none()
    }),
    ("The job is waiting for {what}.", |now, gaps| {
        if gaps.0[0].starts_with("its input") {
            return job(now).is_some_and(|job| job.stage == Stage::Loading);
        }
        now.monitor.known_job(None).is_some_and(JobView::is_running) && is_missing(now, gaps.0[0])
    }),
    ("The storage is loading the job's input files: it has {loaded} of {all}.", |now, gaps| {
        job(now).is_some_and(|job| {
            u64::from(job.loaded) == gaps.number(0) && u64::from(job.job.map_tasks()) == gaps.number(1)
        })
    }),
    ("The job is waiting for {task}: its worker, {worker}, {obstacle}.", |now, gaps| {
        let job = job(now).expect("there is a job");
        let phase = if job.stage == Stage::Map { Phase::Map } else { Phase::Reduce };
        let tasks = job.tasks(phase).iter();
        let busy: Vec<NodeId> = tasks.flat_map(|(_, task)| task.runs()).map(|run| run.worker).collect();
        busy.contains(&gaps.node(now, 1).unwrap())
            && !busy.into_iter().any(|worker| is_unhindered(now, worker))
    }),
    (
        "The coordinator has excluded {workers}, which could not exchange map output with {peers}.",
        |now, gaps| gaps.nodes(now, 0).into_iter().all(|worker| excluded(now).contains(&worker)),
    ),
    ("The output of {task} on {worker} was lost, so the task runs again.", |now, gaps| {
        job(now).is_some_and(|job| job.lost > 0)
            && task(now, gaps.0[0]).is_some_and(|task| !task.is_completed())
    }),
    ("A backup task on {backup} races {worker} for {task}.", |now, gaps| {
        let workers = task(now, gaps.0[2]).into_iter().flat_map(Task::runs).map(|run| Some(run.worker));
        workers.eq([gaps.node(now, 1), gaps.node(now, 0)])
    }),
    ("After a timeout, {worker} runs {task} again.", |now, gaps| {
        let mut runs = task(now, gaps.0[1]).into_iter().flat_map(Task::runs);
        runs.any(|run| run.attempt > 1 && Some(run.worker) == gaps.node(now, 0))
    }),
    ("Map phase: {done} of {all} map tasks are done.", |now, gaps| {
        let job = job(now).expect("there is a job");
        job.stage == Stage::Map
            && [job.maps_completed, job.job.map_tasks()].map(u64::from) == [gaps.number(0), gaps.number(1)]
    }),
    ("Shuffle and reduce phase: {done} of {all} reduce tasks are done.", |now, gaps| {
        let job = job(now).expect("there is a job");
        job.stage == Stage::Reduce
            && [job.reduces_completed, job.job.reduce_tasks()].map(u64::from)
                == [gaps.number(0), gaps.number(1)]
    }),
    ("The job was lost with its coordinator, before it was stored.", |now, _| !runs_job(now)),
    ("This step is done, and its output goes to the next one.", |now, _| {
        job(now).is_some_and(|job| job.stage == Stage::StepDone)
    }),
    ("The job is done.", |now, _| job(now).is_some_and(|job| job.stage == Stage::Done)),
    ("The job failed: {task} failed too often.", |now, _| {
        job(now).is_some_and(|job| job.stage == Stage::Failed)
    }),
    ("The coordinator is down, so no worker gets a task.", |now, _| is_coordinator_down(now)),
    ("The job was lost when its coordinator crashed.", |now, _| {
        job(now).is_none() && !is_coordinator_down(now)
    }),
    ("The workers are waiting for a job.", |now, _| !runs_job(now) && workers_up(now) > 0),
    ("All workers are down.", |now, _| workers_up(now) == 0),
    ("Membership is changing: {leader} needs both {old} and {new}.", |now, gaps| {
        now.members.next.is_some() && gaps.node(now, 0) == now.leader
    }),
    ("{leader} still thinks it is leader, but cannot reach a majority.", |now, gaps| {
        is_lonely(now, gaps.node(now, 0))
    }),
    ("{leader} does not refill {follower}: it never resends entries that were acknowledged.", |now, gaps| {
        gaps.node(now, 0) == now.leader && lacks_acknowledged(now, gaps.node(now, 1).unwrap())
    }),
    ("{what} committed, but {leader}, the new leader, cannot know it yet.", |now, gaps| {
        let raft = now.raft(now.leader.unwrap()).unwrap();
        gaps.node(now, 1) == now.leader
            && raft.commit_index < now.committed.index
            && raft.log.last_index() >= now.committed.index
            && raft.log.last_term() < raft.current_term
    }),
    ("{leader} leads term {term}, but {other} is already in term {later}.", |now, gaps| {
        let later = now.term(gaps.node(now, 2).unwrap());
        leads(now, gaps) && later == gaps.number(3) && later > gaps.number(1)
    }),
    ("{leader} leads term {term}, but is overloaded: {writes} wait for its disk.", |now, gaps| {
        let writes = now.world.disk(now.leader.unwrap()).unwrap().pending.len();
        leads(now, gaps) && gaps.0[2].replace(',', "") == format!("{writes} writes")
    }),
    ("{client}'s “{op}” is waiting for {what}.", |now, gaps| {
        let Some(View::Client(view)) = now.world.view(gaps.node(now, 0).unwrap()) else { return false };
        let asked =
            view.pending.as_ref().map(|pending| format!("an answer from {}", now.roster.name(pending.to)));
        now.commits() && asked.is_some_and(|asked| gaps.0[2] == asked || holds_up_requests(now, gaps.0[2]))
    }),
    ("No answer for {seconds} s: {client}'s requests are waiting for {what}.", |now, gaps| {
        let Some(View::Client(view)) = now.world.view(gaps.node(now, 1).unwrap()) else { return false };
        view.open_requests() > 0 && (gaps.0[2] == "the servers" || holds_up_requests(now, gaps.0[2]))
    }),
    ("The membership change is waiting for {what}.", |now, gaps| match gaps.0[0].split_once(", which ") {
        Some((name, _)) => is_catching_up(now, now.roster.named(name).unwrap()),
        None => {
            let raft = now.raft(now.leader.unwrap()).unwrap();
            raft.log.term_at(raft.commit_index) != Some(raft.current_term)
        }
    }),
    ("The membership change was lost with its leader, {leader}.", |now, _| has_no_change(now)),
    ("{leader} leads term {term} and is serving steady traffic from {clients}.", |now, gaps| {
        let has_load = |node| matches!(now.world.view(node), Some(View::Client(view)) if view.is_loaded());
        leads(now, gaps) && now.commits() && gaps.nodes(now, 2).into_iter().all(has_load)
    }),
    ("{leader} leads term {term}. It is the only server.", |now, gaps| {
        leads(now, gaps) && now.all().len() == 1
    }),
    ("{leader} leads term {term}. Its heartbeats keep the others from starting an election.", |now, gaps| {
        leads(now, gaps) && now.all().len() > 1 && now.up().into_iter().all(|node| hears(now, node))
    }),
    ("{leader} leads term {term}. Its heartbeats do not reach {others}.", |now, gaps| {
        let others = gaps.nodes(now, 2);
        leads(now, gaps)
            && !others.is_empty()
            && now.up().into_iter().all(|node| hears(now, node) != others.contains(&node))
    }),
    ("Nothing is happening right now.", |now, _| {
        now.all().is_empty() && now.world.flights().next().is_none()
    }),
    ("Messages are in flight.", |now, _| now.world.flights().next().is_some()),
    ("The servers are starting. There is no leader yet.", |now, _| {
        now.world.now() == Time::ZERO && now.leader.is_none()
    }),
    ("{candidate} asks for votes in term {term}.", |now, gaps| {
        let raft = now.raft(gaps.node(now, 0).unwrap()).unwrap();
        matches!(raft.role, Role::Candidate { .. })
            && raft.current_term.0 == gaps.number(1)
            && now.leader.is_none()
    }),
    ("There is no leader at the moment.", |now, _| now.leader.is_none()),
];

/// Returns true if nothing can be committed until a fault is repaired. A message in flight may still change
/// that: a vote, or a client's request, at which a leader whose disk is stopped falls silent.
fn is_stuck(now: &Reading<'_>) -> bool {
    let same_term = now.up().windows(2).all(|pair| now.term(pair[0]) == now.term(pair[1]));
    let is_settled = same_term && now.up().into_iter().all(|node| now.works(node));
    !now.commits() && (!is_settled || !is_sampled(now) || !now.commits_after(&[]))
}

/// To play the future of a moment takes milliseconds, so only some are played.
fn is_sampled(now: &Reading<'_>) -> bool {
    now.world.steps().is_multiple_of(37)
}

fn will_commit(now: &Reading<'_>, acts: &[Fault]) -> bool {
    !is_sampled(now) || now.commits_after(acts)
}

pub(crate) const HINTS: &[Judgement] = &[
    ("“{claim}” was violated outside the assumptions: {breach}.", |now, gaps| {
        let violation = now.monitor.verdicts().named(gaps.0[0]);
        violation.and_then(|violation| now.monitor.breaches().before(violation)).is_some()
    }),
    ("This property of the protocol was violated: {claim}.", |now, gaps| {
        now.monitor.verdicts().named(gaps.0[0]).is_some()
    }),
    ("This property was violated: {property}", |now, gaps| {
        now.monitor.verdicts().violations().iter().any(|violation| violation.property.sentence() == gaps.0[0])
    }),
    (
        "Remove {follower} and add a new server. A new leader would refill it, but Raft is safe only if no disk loses its data.",
        |now, gaps| lacks_acknowledged(now, gaps.node(now, 0).unwrap()),
    ),
    ("Violation at {at}. {what}", |now, gaps| {
        let mut violations = now.monitor.verdicts().violations().iter();
        violations.any(|one| one.moment.at.to_string() == gaps.0[0] && tells(gaps.0[1], one))
    }),
    ("Restart the coordinator: no job runs without it.", |now, _| is_coordinator_down(now)),
    ("Restart the storage: the tasks read and write their files there.", |now, _| {
        !now.is_up(now.roster.store().unwrap())
    }),
    ("Restart a worker: no task runs without one.", |now, _| workers_up(now) == 0),
    ("To end the wait, {repair}.", |now, _| !now.world.ids().all(|node| is_unhindered(now, node))),
    (
        "The change was lost: {new} had raised its term, and so deposed {leader}. Ask again right after an election, or use pre-votes.",
        |now, gaps| has_no_change(now) && !now.members.contains(gaps.node(now, 0).unwrap()),
    ),
    ("The change was lost: {leader}, the new leader, does not have it. Ask again.", |now, gaps| {
        has_no_change(now) && gaps.node(now, 0) == now.leader
    }),
    ("A job survives its coordinator only once the job and its input are stored. Run it again.", |now, _| {
        !runs_job(now)
    }),
    (
        "The coordinator cannot see a crash, so it waits up to {timeout}. Only one attempt counts, so nothing is counted twice.",
        |now, _| runs_job(now) && workers_up(now) < now.roster.workers().count(),
    ),
    ("An excluded worker gets no tasks, unless it restarts or no other worker takes them.", |now, _| {
        !excluded(now).is_empty()
    }),
    (
        "The coordinator pings its workers. If one stays silent, its tasks and its completed maps run again.",
        |now, _| runs_job(now) && workers_up(now) < now.roster.workers().count(),
    ),
    ("Map output stays on its worker's disk, so all maps of a failed worker run again.", |now, _| {
        job(now).is_some_and(|job| job.lost > 0)
    }),
    (
        "Map output stays on its worker's disk. A reduce task that cannot fetch it tells the coordinator.",
        |now, _| job(now).is_some_and(|job| job.lost > 0),
    ),
    ("The attempt that finishes first counts, so a straggler cannot hold up the job.", |now, _| {
        job(now).is_some_and(|job| job.backups > 0)
    }),
    (
        "Each attempt writes its own temporary files and renames them when it finishes, so nothing is counted twice.",
        |now, _| job(now).is_some_and(|job| job.reissued > 0),
    ),
    (
        "Reduce tasks already fetch from the completed maps. Only the reduce function waits for the last one.",
        |now, _| {
            job(now).is_some_and(|job| {
                job.stage == Stage::Map && job.reduces.iter().any(|(_, task)| task.attempts > 0)
            })
        },
    ),
    (
        "In the shuffle, each reduce task fetches its partition from every map. Then it groups the pairs by key.",
        |now, _| job(now).is_some_and(|job| job.stage == Stage::Reduce),
    ),
    ("Try this: follow a key from its input lines to its output line.", |now, _| {
        job(now).is_some_and(|job| job.stage == Stage::Done)
    }),
    ("Try this: crash a busy worker, and watch its task get reassigned.", |now, _| {
        runs_job(now) && workers_up(now) > 1
    }),
    ("A worker runs one map and one reduce task at a time.", |now, _| runs_job(now)),
    ("A worker runs one task at a time, and then asks the coordinator for the next.", |now, _| {
        runs_job(now) && workers_up(now) > 0
    }),
    ("Try this: run a job, and crash a worker while it has a task.", |now, _| {
        !runs_job(now) && workers_up(now) > 1
    }),
    ("Try this: run a job.", |now, _| !runs_job(now) && workers_up(now) == 1),
    ("Without a majority nothing is committed. Restart a server.", |now, _| {
        is_stuck(now) && !now.is_majority(&now.up())
    }),
    ("Without a majority nothing is committed. Heal the network.", |now, _| {
        let ids = || now.world.ids();
        let is_cut = ids().any(|from| ids().any(|to| now.world.link_state(from, to) != LinkState::Open));
        is_cut && is_stuck(now) && will_commit(now, &[Fault::Heal])
    }),
    ("Without a majority nothing is committed. Resume the servers and their disks.", |now, _| {
        is_stuck(now) && now.is_majority(&now.up()) && now.up().into_iter().any(|node| !now.works(node))
    }),
    (
        "The load causes elections: heartbeats queue behind one disk write per request. Switch on Batching.",
        |now, _| has_concurrent_requests(now.world),
    ),
    (
        "Each request is a disk write of its own, and the disk cannot keep up. Switch on Batching.",
        |now, _| now.world.disk(now.leader.unwrap()).unwrap().pending.len() > 1,
    ),
    (
        "A new server gets a vote once it has all committed entries, or after ten rounds of catching up if the last took under {timeout}.",
        |now, _| now.roster.servers().any(|node| is_catching_up(now, node)),
    ),
    ("Wait: the others will elect a leader.", |now, _| is_lonely(now, now.leader) && will_commit(now, &[])),
    ("{leader} will step down when it sees the higher term.", |now, gaps| {
        let leader = gaps.node(now, 0);
        leader == now.leader && now.all().into_iter().any(|node| now.term(node) > now.term(leader.unwrap()))
    }),
    ("The first server to time out will start an election.", |now, _| {
        now.leader.is_none() && will_commit(now, &[])
    }),
    ("{leader} waits for all servers, so nothing is committed while one is missing.", |now, gaps| {
        gaps.node(now, 0) == now.leader && !now.commits_after(&[])
    }),
    (
        "{leader} has committed nothing for {seconds} s: entry {index} is still waiting for acknowledgements.",
        |now, gaps| is_next_to_commit(now, gaps.node(now, 0), gaps.number(2)),
    ),
    (
        "A new leader learns what is committed once it commits an entry of its own term. To see that, {write}.",
        |now, _| now.raft(now.leader.unwrap()).unwrap().commit_index < now.committed.index && now.commits(),
    ),
    ("{leader} can reach a majority, so it commits without {others}.", |now, gaps| {
        let (reached, others) = (now.together(now.leader.unwrap()), gaps.nodes(now, 1));
        now.commits() && now.up().into_iter().all(|node| reached.contains(&node) != others.contains(&node))
    }),
    ("A majority is enough to make progress. Restart a crashed server to see it catch up.", |now, _| {
        now.commits() && now.up().len() < now.all().len()
    }),
    ("An entry is committed once the leader has replicated it to a majority.", |now, _| now.commits()),
    ("Try this: put a key, and follow it through the logs into the stores.", |now, _| now.commits()),
    ("Try this: drop the next reply, then append to a key. The retry takes effect once.", |now, _| {
        now.commits()
    }),
    (
        "Try this: drop the next reply, then put a key at its version. The client cannot tell if its put took effect.",
        |now, _| now.commits(),
    ),
    ("A single server is its own majority. Try this: {write}, and watch it commit.", |now, _| {
        now.commits() && now.all().len() == 1
    }),
    ("Try this: {write}. A crash of either server would stop the cluster.", |now, _| {
        now.commits() && now.all().len() == 2
    }),
    ("Try this: crash {leader}, the leader, and watch an election. Or {write}.", |now, gaps| {
        let node = gaps.node(now, 0).unwrap();
        now.commits()
            && !runs_job(now)
            && now.roster.clients().next().is_some()
            && will_commit(now, &[Fault::Crash { node }])
    }),
    ("Try this: crash {leader}, the leader, and watch an election.", |now, gaps| {
        !runs_job(now) && will_commit(now, &[Fault::Crash { node: gaps.node(now, 0).unwrap() }])
    }),
    ("Select a node to see its state and actions.", |now, _| now.all().is_empty() || now.commits()),
];
