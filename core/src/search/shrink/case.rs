//! One candidate of the shrinker: a cluster with its actions, and the attempt to violate the property with
//! it.

use crate::base::time::Time;
use crate::node::{Message as _, NodeId};
use crate::search::searchable::Searchable;
use crate::sim::timeline::{Recorded, SavedRun, continue_move};
use crate::sim::{Envelope, Fault, FlightAction, FlightId, World};
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::mem::discriminant;

/// A cluster and the actions that are done to it. Unlike a saved run it uses no step numbers, so it stays
/// valid when actions are left out.
#[derive(Clone, Debug)]
pub(super) struct Case<S: Searchable> {
    pub(super) config: S::Config,
    pub(super) acts: Vec<Planned<S::Act>>,
    /// When the property is expected to break.
    pub(super) end: Time,
}

impl<S: Searchable> PartialEq for Case<S> {
    fn eq(&self, other: &Case<S>) -> bool {
        (&self.config, &self.acts, self.end) == (&other.config, &other.acts, other.end)
    }
}

/// An action and its moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Planned<A> {
    pub(super) at: Time,
    /// How many of the steps at the same time come before the action; `u32::MAX` for all of them.
    pub(super) steps_before: u32,
    pub(super) act: A,
    /// The message in flight that the action targets. The id alone is not enough, because ids change when
    /// earlier actions are left out.
    pub(super) flight: Option<FlightTarget>,
}

/// Describes a message in flight by its sender, its receiver and its kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct FlightTarget {
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    kind: &'static str,
}

/// A run that breaks the property.
#[derive(Clone, Debug)]
pub(super) struct Broken<S: Searchable> {
    /// Its cluster and its actions, without those that were not possible.
    pub(super) case: Case<S>,
    /// The same actions as they were recorded.
    recorded: Vec<Recorded<S::Act>>,
    /// The run before its first action, and after each.
    checkpoints: Vec<Rc<Live<S>>>,
    live: Rc<Live<S>>,
}

/// A run at one moment.
#[derive(Clone, Debug)]
struct Live<S: Searchable> {
    world: World<S::Node>,
    system: S,
    /// The time of the latest step that was not an action.
    latest_step_at: Time,
    /// The number of such steps at that time.
    steps_at_latest: u32,
    /// The last action, which goes on if it is a move by hand.
    last: Option<Recorded<S::Act>>,
}

impl<S: Searchable> Live<S> {
    /// Creates the cluster and its checkers at time zero. Fails if the configuration is not valid.
    fn open(config: &S::Config) -> Result<Live<S>, String> {
        let (system, world) = S::open(config)?;
        Ok(Live {
            world,
            system: system.for_search(),
            latest_step_at: Time::ZERO,
            steps_at_latest: 0,
            last: None,
        })
    }

    /// Takes the next step up to this time, and shows it to the checkers. Returns false if there is none.
    fn step(&mut self, until: Time) -> bool {
        if self.world.step_until(until).is_none() {
            return false;
        }
        let now = self.world.now();
        (self.latest_step_at, self.steps_at_latest) = (now, self.steps_taken_at(now) + 1);
        // The list would receive marks for the page's timeline, which a search does not need.
        self.system.observe(&self.world, &mut Vec::new());
        continue_move(&self.system, &mut self.world, self.last.as_ref());
        true
    }

    /// Takes one step that is due before the action `next` (none if no action is left) and not after the time
    /// `deadline`, and returns true. If there is no such step, moves time to the earlier of both and returns
    /// false.
    fn step_before(&mut self, next: Option<&Planned<S::Act>>, deadline: Time) -> bool {
        let until = next.map_or(deadline, |next| next.at.min(deadline));
        // Of the steps at the action's own time, only the first `steps_before` may be taken.
        let may_step = next.is_none_or(|next| self.steps_taken_at(next.at) < next.steps_before);
        // Once those are taken, only steps before `until` are allowed.
        let limit = if may_step { Some(until) } else { until.0.checked_sub(1).map(Time) };
        let stepped = limit.is_some_and(|limit| self.step(limit));
        if !stepped {
            self.world.wait_until(until);
        }
        stepped
    }

    /// Does a planned action now, and returns it as a saved run records it; none if it is not possible.
    fn perform(&mut self, planned: &Planned<S::Act>) -> Option<Recorded<S::Act>> {
        let mut act = planned.act.clone();
        if let (Some(target), Some(Fault::Flight { flight, fate })) = (planned.flight, S::fault(&mut act)) {
            *flight = self.find_flight(target, *flight, *fate)?;
        }
        let (at, after) = (self.world.now(), self.world.steps());
        self.act(&act).then_some(Recorded { at, after, act })
    }

    /// Does an action. Returns false if that is not possible.
    fn act(&mut self, act: &S::Act) -> bool {
        // `translate` turns the `Act` into the world's actions. It is done only if all of them are allowed.
        let Ok(actions) = self.system.translate(act, &self.world) else { return false };
        if actions.iter().any(|action| self.world.validate(action).is_err()) {
            return false;
        }
        self.last = Some(Recorded { at: self.world.now(), after: self.world.steps(), act: act.clone() });
        for action in actions {
            if self.world.act(action).is_ok() {
                self.system.observe(&self.world, &mut Vec::new());
            }
        }
        true
    }

    /// Returns true if this run has violated the property with this name so far.
    fn breaks(&self, name: &str) -> bool {
        let verdicts = self.system.verdicts();
        !verdicts.all_hold() && verdicts.named(name).is_some()
    }

    /// Returns true if this run has kept every assumption that the other one has kept.
    fn keeps_assumptions_of(&self, other: &Live<S>) -> bool {
        let both = self.system.assumption_breaches().zip(other.system.assumption_breaches());
        both.is_none_or(|(ours, theirs)| ours.first().all(|breach| theirs.of(breach.id).is_some()))
    }

    /// Returns true if the last steps of two runs are alike: at the same kind of node, and set off by the
    /// same kind of event, which is a message, a timer, a completed write, a start or an action. Two runs
    /// that end so break a property at the same cause.
    fn ends_like(&self, other: &Live<S>) -> bool {
        let (ours, theirs) = (self.world.last_step(), other.world.last_step());
        discriminant(&ours.cause) == discriminant(&theirs.cause)
            && match (ours.node(), theirs.node()) {
                (Some(node), Some(other_node)) => self.system.are_alike(node, &other.system, other_node),
                (node, other_node) => node == other_node,
            }
    }

    /// Returns how many steps, not counting actions, the run has taken at exactly `time`; 0 unless that is
    /// the time of the latest one.
    fn steps_taken_at(&self, time: Time) -> u32 {
        if self.latest_step_at == time { self.steps_at_latest } else { 0 }
    }

    /// Returns the sender, receiver and kind of the message in flight that `act` targets; none if it targets
    /// no such message.
    fn target_of(&self, act: &S::Act) -> Option<FlightTarget> {
        let &mut Fault::Flight { flight, .. } = S::fault(&mut act.clone())? else { return None };
        let found = self.world.flights().find(|one| one.id == flight)?;
        Some(FlightTarget { from: found.from, to: found.to, kind: found.body.kind().name })
    }

    /// Finds a message in flight that matches `target`: the one with the id `number`, or else the oldest;
    /// none if no message matches. `fate` is what will be done to it: for a release, only held messages
    /// match.
    fn find_flight(&self, target: FlightTarget, number: FlightId, fate: FlightAction) -> Option<FlightId> {
        let fits = |one: &&Envelope<S::Node>| {
            (one.from, one.to, one.body.kind().name) == (target.from, target.to, target.kind)
                && (fate != FlightAction::Release || one.arrives_at.is_none())
        };
        self.world.flights().filter(fits).map(|one| one.id).min_by_key(|id| (*id != number, *id))
    }
}

impl<S: Searchable> Case<S> {
    /// Converts a saved run into a case. Replays it once, to learn where each action falls among the steps
    /// and which message it targets. Fails if the configuration is not valid.
    pub(super) fn read(saved: &SavedRun<S>) -> Result<Case<S>, String> {
        let mut live = Live::<S>::open(&saved.config)?;
        let mut acts = Vec::new();
        for Recorded { at, after, act } in &saved.acts {
            while live.world.steps() < *after && live.step(*at) {}
            let has_more_steps_now = live.world.clone().step_until(*at).is_some();
            live.world.wait_until(*at);
            let steps_before = if has_more_steps_now { live.steps_taken_at(*at) } else { u32::MAX };
            acts.push(Planned { at: *at, steps_before, act: act.clone(), flight: live.target_of(act) });
            live.act(act);
        }
        Ok(Case { config: saved.config.clone(), acts, end: saved.saved.at })
    }

    /// Does all actions, and returns the run saved at `end`, with the number of actions that were not
    /// possible.
    pub(super) fn play(&self) -> Result<(SavedRun<S>, u32), String> {
        let mut live = Live::<S>::open(&self.config)?;
        // A run that was rewound has actions after the moment at which it was saved. They stay in the saved
        // run.
        let (before, after) = self.acts.split_at(self.acts.partition_point(|planned| planned.at <= self.end));
        // Runs through these actions, and returns the records of those that were possible.
        let perform_all = |live: &mut Live<S>, acts: &[Planned<S::Act>]| -> Vec<_> {
            // Runs up to the moment of one action, and does it.
            let perform = |planned| {
                while live.step_before(Some(planned), planned.at) {}
                live.perform(planned)
            };
            acts.iter().filter_map(perform).collect()
        };
        let done = perform_all(&mut live, before);
        while live.step_before(None, self.end) {}
        let mut saved = SavedRun::of(self.config.clone(), done, &live.system, &live.world);
        saved.acts.extend(perform_all(&mut live, after));
        let left_out = (self.acts.len() - saved.acts.len()) as u32;
        Ok((saved, left_out))
    }

    /// Runs this case until `property` breaks, and returns that run; none if it still holds somewhat after
    /// `end`.
    ///
    /// `best` is the best run so far, if there is one. The result is then also none if this run takes far
    /// more steps, breaks a further assumption, or ends with another kind of step. The beginning that both
    /// runs share is copied from `best` instead of being run again.
    pub(super) fn attempt(&self, property: &str, best: Option<&Broken<S>>) -> Option<Broken<S>> {
        let slack = S::time_scale(&self.config);
        let deadline = self.end + slack + slack;
        let max_steps = best.map_or(u64::MAX, |best| 2 * best.live.world.steps() + 1_000);
        let best_ending = best.map(|best| &best.live);
        // Checkpoints can be reused only if both runs have the same configuration, which includes the seed.
        let best = best.filter(|best| best.case.config == self.config);
        // Counts the actions at the beginning that this case shares with an earlier run.
        let count_shared_acts = |best: &Broken<S>| {
            best.case.acts.iter().zip(&self.acts).take_while(|(ours, theirs)| ours == theirs).count()
        };
        let shared = best.map_or(0, count_shared_acts);
        let mut acts: Vec<_> = self.acts[..shared].to_vec();
        let mut recorded: Vec<_> = best.map_or_else(Vec::new, |best| best.recorded[..shared].to_vec());
        let mut checkpoints: Vec<Rc<Live<S>>> = match best {
            Some(best) => best.checkpoints[..=shared].to_vec(),
            None => alloc::vec![Rc::new(Live::open(&self.config).ok()?)],
        };
        let mut live = Live::clone(checkpoints.last()?);
        let mut planned = self.acts[shared..].iter();
        let mut next = planned.next();
        let keeps_assumptions =
            |live: &Live<S>| best_ending.is_none_or(|best| live.keeps_assumptions_of(best));
        while !live.breaks(property) {
            if live.world.steps() > max_steps || !keeps_assumptions(&live) {
                return None;
            }
            if live.step_before(next, deadline) {
                continue;
            }
            let due = next.filter(|next| next.at <= deadline)?;
            next = planned.next();
            if let Some(done) = live.perform(due) {
                acts.push(Planned { act: done.act.clone(), ..due.clone() });
                recorded.push(done);
                checkpoints.push(Rc::new(live.clone()));
            }
        }
        let ends_alike = best_ending.is_none_or(|best| best.ends_like(&live));
        (ends_alike && keeps_assumptions(&live)).then(|| Broken {
            case: Case { config: self.config.clone(), acts, end: live.world.now() },
            recorded,
            checkpoints,
            live: live.into(),
        })
    }
}

impl<S: Searchable> Broken<S> {
    /// The checkers at the end of the run.
    pub(super) fn system(&self) -> &S {
        &self.live.system
    }

    /// The run as a saved run, which ends with the step that breaks the property.
    pub(super) fn saved_run(&self) -> SavedRun<S> {
        SavedRun::of(self.case.config.clone(), self.recorded.clone(), &self.live.system, &self.live.world)
    }
}
