//! Guided search: looks for a counterexample by extending runs one action at a time.
//!
//! Random runs seldom reach a situation that takes many steps in a row, such as the one in Figure 8 of the
//! Raft paper. This search remembers how far it has come (Ecoffet et al., "First return, then explore",
//! 2021): for every `situation` that it has met, it keeps the run with the fewest actions, and it continues
//! those that it has tried the least.
//!
//! Some bugs hide in details that a situation leaves out. If the rule against one of them is off, the search
//! has a `focus` on those details. The situations of a user's protocol are not known, so there the search
//! tries one random run after another.

mod actions;
mod focus;
mod situation;

use super::protocol::{self, Totals};
use super::random::{FaultCategory, Options, StartState, matters, worst};
use crate::base::time::Span;
use crate::check::Violation;
use crate::cluster::progress::limits;
use crate::cluster::{AnyNode, Config, Monitor};
use crate::node::NodeId;
use crate::sim::World;
use crate::sim::timeline::SavedRun;
use crate::swarm::Profile;
use crate::swarm::play::{Observer, Play, Turn};
use crate::swarm::rng::Rng;
use crate::swarm::trigger;
use alloc::collections::BTreeMap;
use alloc::rc::Rc;
use alloc::vec::Vec;
use focus::Focus;

/// After so many runs of its own the search tries a random run, which takes about as long as all of them. A
/// few bugs need many operations and faults at once, and show there first.
const BETWEEN_RANDOM_RUNS: u32 = 300;

/// After so many runs of its own the search tries a random run that aims at a rule which is off.
const BETWEEN_AIMED_RUNS: u32 = 10;

/// No run gets more actions than this.
const MAX_ACTS: usize = 20;

/// With so many situations it starts over: another beginning finds more than another thousand situations, and
/// each takes memory.
const MAX_SITUATIONS: usize = 3_000;

/// The state of the search between two runs.
#[derive(Clone, Debug)]
pub struct GuidedSearch {
    start: StartState,
    /// What the rules that are off make the search look at; empty if all rules are on.
    focus: Vec<Focus>,
    /// The profiles of the random runs that aim at the rules that are off; empty if all rules are on.
    profiles: Vec<&'static Profile>,
    seed: u64,
    rng: Rng,
    /// The number of actions that were done before the search.
    acts_before: usize,
    /// How many properties were broken then.
    violations_before: usize,
    kept: Vec<Kept>,
    /// The indexes in `kept` of the runs that break a promise. A violation that matters outside the servers
    /// often follows from one.
    suspects: Vec<usize>,
    /// The index in `kept` of the run for each situation, by the situation's hash.
    run_of_situation: BTreeMap<u64, usize>,
    tried: u32,
    totals: Totals,
    found: Option<(Rc<Violation>, SavedRun<Monitor>)>,
    is_over: bool,
}

/// A run that led to a situation not met before.
#[derive(Clone, Debug)]
struct Kept {
    play: Play,
    /// The node of the last event, if the run ends right after it.
    actor: Option<NodeId>,
    /// How often the search has gone on from here.
    tried: u32,
}

impl GuidedSearch {
    /// Creates a search that starts from the moment `start`. `seed` determines which runs it tries.
    pub fn from(start: &StartState, seed: u64) -> GuidedSearch {
        // A user's own Raft has none of our rules.
        let is_ours = start.config().program.is_none() && start.config().servers > 0;
        let off = if is_ours { start.rules_off() } else { Vec::new() };
        let focus: Vec<Focus> = off.iter().copied().filter_map(Focus::of).collect();
        let start =
            if focus.contains(&Focus::Progress) { start.checking(&focus::PROGRESS) } else { start.clone() };
        let play = start.play();
        GuidedSearch {
            start,
            focus,
            profiles: off.into_iter().filter_map(focus::profile_for).collect(),
            seed,
            rng: Rng::new(seed, 0),
            acts_before: play.acts.len(),
            violations_before: play.monitor.verdicts().violations().len(),
            kept: [Kept { play, actor: None, tried: 0 }].into(),
            suspects: Vec::new(),
            run_of_situation: BTreeMap::new(),
            tried: 0,
            totals: Totals::default(),
            found: None,
            is_over: false,
        }
    }

    /// Returns the number of runs that the search has tried.
    pub fn tried(&self) -> u32 {
        self.tried
    }

    /// Returns how many of the tried runs were abandoned because they had too many steps. This happens only
    /// with a user's protocol.
    pub fn given_up(&self) -> u32 {
        self.totals.given_up
    }

    /// Returns what was tried in the runs of a user's protocol; none for another cluster.
    pub fn totals(&self) -> Option<&Totals> {
        self.start.config().protocol.is_some().then_some(&self.totals)
    }

    /// Returns the number of different situations for which the search keeps a run.
    pub fn situations(&self) -> usize {
        self.run_of_situation.len()
    }

    /// Returns the best violation so far; none if no run has broken a property. A violation that matters
    /// outside the servers is better than one of an internal promise. Otherwise the one with fewer actions is
    /// better.
    pub fn found(&self) -> Option<&Violation> {
        self.found.as_ref().map(|(violation, _)| &**violation)
    }

    /// Returns the run of the best violation, as a saved run that ends with the step that breaks the
    /// property; none if nothing was found.
    pub fn saved_run(&self) -> Option<SavedRun<Monitor>> {
        self.found.as_ref().map(|(_, saved)| saved.clone())
    }

    /// Tries one more run: a kept run with one more action or, now and then, a random run. Returns false when
    /// the search is over, because a property that matters outside the servers is broken.
    pub fn advance(&mut self) -> bool {
        if self.is_over {
            return false;
        }
        self.tried += 1;
        if self.start.config().protocol.is_some() {
            self.try_protocol();
        } else if self.tried.is_multiple_of(BETWEEN_RANDOM_RUNS) {
            self.try_random_run();
        } else if !self.profiles.is_empty() && self.tried.is_multiple_of(BETWEEN_AIMED_RUNS) {
            self.try_aimed_run();
        } else {
            self.try_act();
        }
        !self.is_over
    }

    /// Extends a copy of a kept run by one random action. Then lets it run for a random time, and records any
    /// violation.
    fn try_act(&mut self) {
        if self.kept.len() >= MAX_SITUATIONS {
            // The search starts over with only the first run, which is the starting moment.
            self.kept.truncate(1);
            self.suspects.clear();
            self.run_of_situation.clear();
        }
        let index = self.choose_run();
        let Kept { play, actor, tried } = &mut self.kept[index];
        *tried += 1;
        let (mut play, actor) = (play.clone(), *actor);
        if play.acts.len() - self.acts_before >= MAX_ACTS {
            return;
        }
        // If `draw` gives no action, `inject` lets the fault injector choose a fault, preferably at the node
        // of the last event.
        let aimed = focus::draw(&self.focus, &play, &mut self.rng);
        match aimed.or_else(|| actions::draw(&play, &mut self.rng, actor, self.tried)) {
            Some(act) => play.act(act, None, &mut NoObserver),
            None => play.inject(u64::from(self.tried), actor),
        }
        let (span, until_event) = self.draw_run_time(&play.plan.config);
        // Each `turn` below takes one step or does one planned fault, and returns `Over` at `plan.end`.
        play.plan.end = play.world.now() + span;
        let violations_so_far = play.monitor.verdicts().violations().len();
        let mut actor = None;
        while play.turn(&mut NoObserver) != Turn::Over {
            // `worst` picks among the new violations the first that matters outside the servers, or else the
            // earliest.
            if let Some(broken) = worst(&play, violations_so_far).cloned() {
                self.record_violation(broken, play.saved_run());
                if self.is_over {
                    return;
                }
            }
            actor = trigger::after(play.world.last_step()).map(|(_, node)| node);
            if until_event && actor.is_some() {
                break;
            }
        }
        self.keep_if_better(Kept { play, actor, tried: 0 });
    }

    /// Keeps a run if its situation is new, or if it reaches a known situation with fewer actions. The number
    /// of violations counts as a part of the situation.
    fn keep_if_better(&mut self, kept: Kept) {
        let violations = kept.play.monitor.verdicts().violations().len();
        let situation =
            situation::situation(&kept.play.world, &kept.play.plan.config, &self.focus) ^ violations as u64;
        match self.run_of_situation.get(&situation) {
            Some(&old) if self.kept[old].play.acts.len() <= kept.play.acts.len() => {}
            Some(&old) => self.kept[old] = kept,
            None => {
                self.run_of_situation.insert(situation, self.kept.len());
                if violations > self.violations_before {
                    self.suspects.push(self.kept.len());
                }
                self.kept.push(kept);
            }
        }
    }

    /// Runs the cluster from the search's starting moment under random faults, for 40 election timeouts, and
    /// records a violation if any.
    fn try_random_run(&mut self) {
        let options = self.options();
        // The seed's low 24 bits number the random run.
        let (summary, saved) =
            self.start.run(&options, self.seed << 24 | u64::from(self.tried / BETWEEN_RANDOM_RUNS));
        if let Some(broken) = summary.broken {
            self.record_violation(Rc::new(broken), saved);
        }
    }

    /// Like `try_random_run`, under the faults of a profile that aims at a rule which is off.
    fn try_aimed_run(&mut self) {
        let Some(profile) = self.rng.pick(&self.profiles) else { return };
        let (summary, saved) =
            self.start.run_aimed(&self.options(), self.seed << 24 | u64::from(self.tried), profile);
        if let Some(broken) = summary.broken {
            self.record_violation(Rc::new(broken), saved);
        }
    }

    /// Returns the options of a random run: every category of fault is allowed, and all clients send
    /// operations.
    fn options(&self) -> Options {
        // Slow clusters need more time for the same events.
        Options {
            lasts: Span(self.start.config().election_timeout.1.0 * 40),
            fault_categories: FaultCategory::ALL.into(),
            busy: true,
        }
    }

    /// Runs a user's protocol under random faults, and records a violation if any. Only every third run then
    /// goes on without faults to check the `eventually` properties, because that phase takes most of a run's
    /// steps.
    fn try_protocol(&mut self) {
        // 29 bits of the search's seed and 24 bits for the number of the run fit into the 53 bits of a
        // JavaScript number.
        let seed = (self.seed % (1 << 29)) << 24 | u64::from(self.tried);
        let options = Options {
            // A random length that depends on when the protocol's last planned request is due.
            lasts: protocol::lasts(&self.start.attack(), seed),
            fault_categories: FaultCategory::ALL.into(),
            busy: true,
        };
        let ends_with_recovery = self.tried % 3 == 1;
        let (summary, saved) = self.start.run_protocol(&options, seed, ends_with_recovery, &mut self.totals);
        if let Some(broken) = summary.broken {
            self.record_violation(Rc::new(broken), saved);
        }
    }

    /// Stores a run that breaks a property in `found`, if it has fewer actions than the best so far. A
    /// violation that matters outside the servers is always stored, and ends the search.
    fn record_violation(&mut self, broken: Rc<Violation>, saved: SavedRun<Monitor>) {
        self.is_over = matters(broken.property);
        let best = self.found.as_ref().map_or(usize::MAX, |(_, best)| best.acts.len());
        if self.is_over || saved.acts.len() < best {
            self.found = Some((broken, saved));
        }
    }

    /// Picks the index of a kept run to extend, preferring runs that were tried less. Half of the picks are
    /// among runs with a violation.
    fn choose_run(&mut self) -> usize {
        // `happens(500)` is true half of the time. Of four random candidates, the least tried one wins.
        let is_suspect = !self.suspects.is_empty() && self.rng.happens(500);
        let candidates = (0..4).map(|_| match self.rng.pick(&self.suspects).filter(|_| is_suspect) {
            Some(suspect) => suspect,
            None => self.rng.below(self.kept.len() as u32) as usize,
        });
        candidates.min_by_key(|&index| self.kept[index].tried).unwrap_or(0)
    }

    /// Draws the longest time to run after an action, and whether to stop earlier at an interesting event,
    /// such as an election.
    fn draw_run_time(&mut self, config: &Config) -> (Span, bool) {
        // The longest time of a message plus a write, and the longest election timeout.
        let (message, election) =
            (config.longest_latency() + config.disk_latency.1, config.election_timeout.1);
        let longest = Span(election.0 * 4);
        if self.focus.contains(&Focus::Progress) && self.rng.happens(100) {
            // The faults that the last action began must end, and then the longest time limit must pass.
            return (longest + longest + limits(config).1, false);
        }
        match self.rng.below(4) {
            0 => (longest, true),
            1 => (self.rng.within(Span::ZERO, Span(message.0 * 6)), false),
            2 => (self.rng.within(Span(message.0 * 6), election), false),
            _ => (self.rng.within(election, longest), false),
        }
    }
}

/// The search reads the checkers of each run itself, so it needs no observer.
struct NoObserver;

impl Observer for NoObserver {
    fn see(&mut self, _: &World<AnyNode>, _: &Monitor) {}
}
