//! [`Monitor`] observes every step of a cluster: it runs the checkers, and keeps the records that the page
//! shows.

mod checkers;
mod setup;
mod records;
mod marks;
mod highlight;
mod step;
mod memory;
mod forgetting;

pub use highlight::Highlight;
pub(crate) use highlight::Highlighted;
pub use marks::{Lane, Mark, MarkKind};
pub(crate) use step::{heard, is_fault};
pub use step::{touched, views};

use super::achievements::Achievements;
use super::act::Act;
use super::attempts::Attempts;
use super::backlogs::Backlogs;
use super::config::Config;
use super::evidence::Evidence;
use super::headline_events::News;
use super::losses::Losses;
use super::nodes::{AnyNode, KindCheckers};
use super::operations::Operations;
use super::progress::Progress;
use super::protocol;
use super::requests::Requests;
use super::roster::Roster;
use super::service::linearization::Linearization;
use super::service::replicas::Replicas;
use super::shards::Sharding;
use crate::addons::go;
use crate::addons::workshop::breaches::Breaches;
use crate::addons::workshop::checker::ProtocolChecker;
use crate::check::mapreduce::harmless::Harmless;
use crate::check::{Property, Verdicts, raft, service};
use crate::node::NodeId;
use crate::protocols::kv;
use crate::protocols::mapreduce::{self, JobId};
use crate::protocols::raft::log::{Entry, Index, Log};
use crate::sim::timeline::System;
use crate::sim::{Action, World};
use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use checkers::Checkers;
use forgetting::Forgetting;
use records::Records;

/// The checkers of one run, with the records that are kept for the page.
#[derive(Clone, Debug)]
pub struct Monitor {
    config: Config,
    checkers: Checkers,
    records: Records,
    evidence: Evidence,
    /// None if the checkers keep every entry.
    forgetting: Option<Forgetting>,
    /// False once a user's program has failed in a way that another machine may not repeat.
    portable: bool,
}

#[doc(hidden)]
impl Monitor {
    /// Returns the same checkers for a search, which shows no step. They give the same verdicts and evidence,
    /// but make no marks, and no longer follow operations, losses, attempts, news and achievements.
    #[must_use]
    pub fn only_checks(self) -> Monitor {
        Monitor { records: self.records.stopped(), ..self }
    }

    /// Returns the same checkers, which from now on check the properties of progress that `config` asks for.
    /// It must be this run's otherwise.
    pub(crate) fn with_liveness_checks(mut self, config: &Config) -> Monitor {
        self.checkers.progress = Progress::of(config).map(Box::new);
        Monitor { config: config.clone(), ..self }
    }

    /// Returns true if the run has asked for this property of progress.
    pub fn asks_for(&self, property: Property) -> bool {
        self.config.judged.iter().any(|name| name == property.name())
    }

    /// Returns the violations found so far.
    pub fn verdicts(&self) -> &Verdicts {
        &self.checkers.verdicts
    }

    /// Returns the three checkers that need only the views of the node that a step changed: those of Raft, of
    /// the key/value service, and of the other kinds of node.
    pub fn checkers(&self) -> (&raft::Checker<kv::Command>, &service::Checker, &KindCheckers) {
        (&self.checkers.raft, &self.checkers.service, &self.checkers.kinds)
    }

    /// Returns the checker of the properties of a user's protocol; none if the cluster runs no such protocol.
    pub fn claims(&self) -> Option<&ProtocolChecker> {
        self.checkers.claims.as_ref()
    }

    /// Returns the breaches of the assumptions that the cluster's protocol states. There are none in any
    /// other cluster.
    pub fn breaches(&self) -> &Breaches {
        static NONE: Breaches = Breaches::new();
        self.checkers.assumptions.as_ref().map_or(&NONE, |assumptions| &assumptions.breaches)
    }

    /// Returns the observer of the sharded service; none if the cluster has no such service.
    pub fn sharding(&self) -> Option<&Sharding> {
        self.checkers.sharding.as_deref()
    }

    /// Returns the clients' latest operations, and how far each has come.
    pub fn operations(&self) -> &Operations {
        &self.records.operations
    }

    /// Returns the operations that actions have given to clients, with their replies.
    pub fn requests(&self) -> &Requests {
        &self.records.requests
    }

    /// Returns what each server did with its entries, and where its snapshot came from.
    pub fn replicas(&self) -> &Replicas {
        &self.records.replicas
    }

    /// Returns the clients' operations with their linearization points; none if the cluster's history is not
    /// checked.
    pub fn linearization(&self) -> Option<&Linearization> {
        self.records.linearization.as_ref()
    }

    /// The entries that the logs of servers have lost.
    pub fn losses(&self) -> &Losses {
        &self.records.losses
    }

    /// The records that help to explain a failure of a guest (a user's own Raft).
    pub fn evidence(&self) -> &Evidence {
        &self.evidence
    }

    /// Returns the workers' attempts at the tasks of the last MapReduce job.
    pub fn attempts(&self) -> &Attempts {
        &self.records.attempts
    }

    /// The latest events, by importance.
    pub(crate) fn news(&self) -> &News {
        &self.records.news
    }

    /// The instructive events that the visitor has caused so far.
    pub fn achievements(&self) -> &Achievements {
        &self.records.achievements
    }

    pub(crate) fn backlogs(&self) -> &Backlogs {
        &self.records.backlogs
    }

    pub(crate) fn lost_requests(&self) -> &super::lost_requests::LostRequests {
        &self.records.lost_requests
    }

    pub(crate) fn service(&self) -> kv::Service {
        self.config.service
    }

    /// The kinds and names of the nodes.
    pub fn roster(&self) -> Roster {
        self.checkers.roster
    }

    /// Returns true if this property is checked in this run. A guest (a user's own Raft) is checked for other
    /// properties than our Raft.
    pub fn checks(&self, property: Property) -> bool {
        // A user's protocol is checked only for its properties, and a guest only for the properties in
        // `CHECKED`. `KeepsRunning` says that a guest does not end by itself, so our Raft is checked for all
        // but that one.
        match self.config.program {
            _ if self.checkers.claims.is_some() || property == Property::Claim => {
                self.checkers.claims.is_some() && property == Property::Claim
            }
            _ if matches!(property, Property::OneGroupServes | Property::OneChangeWins) => {
                self.checkers.sharding.is_some()
            }
            Some(_) if self.config.seating.service => go::check::CHECKED_IN_A_SERVICE.contains(&property),
            Some(_) => go::check::CHECKED.contains(&property),
            None => property != Property::KeepsRunning,
        }
    }

    /// Returns a job as its coordinator last knew it, also after that has crashed; with `None`, the job with
    /// the highest number. Unlike a coordinator that has taken over, it has the texts of the inputs.
    pub fn known_job(&self, job: Option<JobId>) -> Option<&mapreduce::JobView> {
        let jobs = self.checkers.jobs.jobs();
        job.map_or_else(|| jobs.last().map(|(_, job)| job), |job| jobs.get(&job))
    }

    /// Returns whether the output of this job equals that of a sequential run; none until the job is done and
    /// its output was compared.
    pub fn output_is_equal(&self, job: JobId) -> Option<bool> {
        self.checkers.jobs.output_is_equal(job)
    }

    /// Returns a harmless difference that the combiner has made in this job or a later one, with an example.
    pub fn harmless_difference(&self, since: JobId) -> Option<(Harmless, &str)> {
        let (job, cause, example) = self.checkers.jobs.harmless.as_ref()?;
        (*job >= since).then_some((*cause, example))
    }

    /// Returns the longest log that any server has applied.
    pub fn applied_log(&self) -> &Log<kv::Command> {
        self.checkers.applied_log(&self.config)
    }

    /// Returns an entry of the longest log that any server has applied. [Forgetting](Monitor::forgetting)
    /// checkers have it if the index is within some server's log, or within the margin before it.
    pub fn applied_entry(&self, index: Index) -> Option<&Entry<kv::Command>> {
        self.checkers.applied_log_at(&self.config, index).entry(index)
    }
}

/// Returns false if a message reports a failure that another machine may not repeat: a program reached a
/// limit that depends on the machine, or there was no interpreter.
fn is_reproducible(message: &mapreduce::Message) -> bool {
    match message {
        mapreduce::Message::Report { ending: mapreduce::AttemptOutcome::Failed(failure), .. } => {
            failure.kind.is_portable()
        }
        _ => true,
    }
}

impl System for Monitor {
    type Node = AnyNode;
    type Config = Config;
    type Act = Act;
    type Mark = Mark;

    /// In a chain, a checkpoint would keep its round's intermediate files in memory, unless the first map has
    /// only just begun.
    fn is_cheap_to_keep(&self) -> bool {
        let chained =
            self.known_job(None).filter(|job| mapreduce::chain::first_job(&job.job.spec().app).is_some());
        let unfinished = chained.filter(|job| job.is_running() || job.stage.is_between_steps());
        unfinished.is_none_or(|job| {
            job.maps_completed == 0 && job.maps.get(&0).is_some_and(|map| map.runs().next().is_some())
        })
    }

    fn unshared_bytes(world: &World<AnyNode>, later: &World<AnyNode>) -> u64 {
        memory::unshared_bytes(world, later)
    }

    /// Creates the cluster at time zero, with checkers that have seen no step yet. Fails if the configuration
    /// is invalid.
    fn open(config: &Config) -> Result<(Monitor, World<AnyNode>), String> {
        config.check()?;
        config.check_others()?;
        let world =
            config.with_assumed_links(World::new(config.members(&config.rules()?), config.settings()));
        let (world, checkers) = setup::apply(config, world, Checkers::new(config))?;
        let monitor = Monitor {
            config: config.clone(),
            checkers,
            records: Records::new(config),
            evidence: Evidence::default(),
            forgetting: None,
            portable: true,
        };
        Ok((monitor, world))
    }

    fn name(&self, node: NodeId) -> String {
        self.checkers.roster.name(node)
    }

    /// Checks the step that the world has just taken. Unless only verdicts are wanted, also records it for
    /// the page and appends its marks.
    fn observe(&mut self, world: &World<AnyNode>, marks: &mut Vec<Mark>) {
        let earlier = self.verdicts().violations().len();
        self.checkers.observe(&self.config, world);
        let step = world.last_step();
        if step.number == 1 {
            setup::append_given_roles(&self.config, world, marks);
        }
        if self.claims().is_some() {
            self.portable &= protocol::failure(step).is_none_or(|error| error.is_portable);
        }
        self.portable &= heard(step).is_none_or(is_reproducible);
        if self.config.program.is_some() {
            self.evidence.observe(world);
        }
        let violations = &self.checkers.verdicts.violations()[earlier..];
        self.records.observe(&self.config, &self.checkers, world, violations, marks);
        if let Some(forgetting) = &mut self.forgetting {
            forgetting.observe(world, &mut self.checkers, &mut self.records);
        }
    }

    fn migrate(run: &mut serde_json::Value) -> Result<(), crate::base::json::Error> {
        super::migration::migrate_run(run)
    }

    fn needs_replay(&self) -> bool {
        self.checkers.missed().is_some()
    }

    fn prepare_replay(&self, first: &mut Monitor) {
        if let (Some(forgetting), Some(missed)) = (&mut first.forgetting, self.checkers.missed()) {
            forgetting.keep(missed);
        }
    }

    /// Returns true if the steps so far would be the same on every machine, so that a replay can be compared
    /// with them.
    fn is_portable(&self) -> bool {
        self.portable
    }

    /// Converts an action of a user or a saved run into the world's actions; the error says why the action is
    /// not possible.
    fn translate(&self, act: &Act, world: &World<AnyNode>) -> Result<Vec<Action<AnyNode>>, String> {
        act.translate(&self.config, world)
    }

    fn next_in_move(&self, act: &Act, after: u64, world: &World<AnyNode>) -> Option<crate::sim::Fault> {
        act.next_in_move(&self.config, world, after)
    }
}
