//! One candidate: a cluster with the acts that are done to it, and the attempt to break the property with it.

use super::nodes::renumber;
use crate::base::time::Time;
use crate::check::Property;
use crate::cluster::{Act, Config, Kind, Member, Watch};
use crate::node::{Message as _, NodeId};
use crate::sim::timeline::{Recorded, Script, Subject};
use crate::sim::{Cause, Fault, Flight, FlightAction, FlightId, Step, World};
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::mem::Discriminant;

/// A cluster and what is done to it. Unlike a script it keeps its meaning when something is left out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Case {
    pub(super) config: Config,
    pub(super) acts: Vec<Planned>,
    /// When the property is expected to break.
    pub(super) end: Time,
}

/// An act and its moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Planned {
    pub(super) at: Time,
    /// How many steps that happen at the same time go first.
    pub(super) turn: u32,
    pub(super) act: Act,
    /// The message in flight to which it is done. Its number is another one when something was left out before.
    pub(super) flight: Option<Aim>,
}

/// A message in flight, as a person would point at it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Aim {
    from: NodeId,
    to: NodeId,
    kind: &'static str,
}

/// What broke the property.
///
/// Two runs break a property at the same cause if the steps that did it are alike: at the same kind of node, and set off by the same
/// kind of event, which is a message, a timer, a completed write, a start or an act. The rules that are off are the same in any case.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Culprit {
    node: Option<Kind>,
    event: Discriminant<Cause<Member>>,
}

/// A run that breaks the property.
#[derive(Clone, Debug)]
pub(super) struct Broken {
    /// Its cluster and its acts, without those that were not possible.
    pub(super) case: Case,
    /// The same acts as they were recorded.
    recorded: Vec<Recorded<Act>>,
    /// The run before its first act, and after each.
    stages: Vec<Rc<Live>>,
    live: Rc<Live>,
    pub(super) culprit: Culprit,
}

/// A run at one moment.
#[derive(Clone, Debug)]
struct Live {
    world: World<Member>,
    watch: Watch,
    /// The time of the last step that no act was, and how many such steps have happened at that time.
    turn: (Time, u32),
}

impl Live {
    /// Creates the cluster and its checkers at time zero. Fails if the configuration is not valid.
    fn open(config: &Config) -> Result<Live, String> {
        let (watch, world) = Watch::open(config)?;
        Ok(Live { world, watch: watch.only_checks(), turn: (Time::ZERO, 0) })
    }

    /// Takes the next step up to this time, if there is one.
    fn step(&mut self, until: Time) -> bool {
        if self.world.step_until(until).is_none() {
            return false;
        }
        let now = self.world.now();
        self.turn = (now, self.turn_at(now) + 1);
        self.watch.observe(&self.world, &mut Vec::new());
        true
    }

    /// Does an act. Returns false if that is not possible.
    fn act(&mut self, act: &Act) -> bool {
        let Ok(actions) = self.watch.translate(act, &self.world) else { return false };
        if actions.iter().any(|action| self.world.allows(action).is_err()) {
            return false;
        }
        for action in actions {
            if self.world.act(action).is_ok() {
                self.watch.observe(&self.world, &mut Vec::new());
            }
        }
        true
    }

    /// Returns true if this run has violated `property` so far.
    fn breaks(&self, property: Property) -> bool {
        let verdicts = self.watch.verdicts();
        !verdicts.all_hold() && verdicts.of(property).is_some()
    }

    /// How many steps have happened at this time.
    fn turn_at(&self, time: Time) -> u32 {
        if self.turn.0 == time { self.turn.1 } else { 0 }
    }

    /// Returns the sender, receiver and kind of the message in flight that `act` targets; none if it targets no such message.
    fn aim(&self, act: &Act) -> Option<Aim> {
        let Act::Fault(Fault::Flight { flight, .. }) = act else { return None };
        let found = self.world.flights().find(|one| one.id == *flight)?;
        Some(Aim { from: found.from, to: found.to, kind: found.body.kind().name })
    }

    /// Finds a message in flight that matches `aim`: the one with the id `number`, or else the oldest.
    /// If `fate` is a release, it must be held.
    fn find(&self, aim: Aim, number: FlightId, fate: FlightAction) -> Option<FlightId> {
        let fits = |one: &&Flight<Member>| {
            (one.from, one.to, one.body.kind().name) == (aim.from, aim.to, aim.kind)
                && (fate != FlightAction::Release || one.arrives_at.is_none())
        };
        self.world.flights().filter(fits).map(|one| one.id).min_by_key(|id| (*id != number, *id))
    }
}

impl Case {
    /// Reads a script: runs it once, to know at which moments its acts are done.
    pub(super) fn read(script: &Script<Watch>) -> Result<Case, String> {
        let mut live = Live::open(&script.config)?;
        let mut acts = Vec::new();
        for Recorded { at, after, act } in &script.acts {
            while live.world.steps() < *after && live.step(*at) {}
            let crowded = live.world.clone().step_until(*at).is_some();
            live.world.wait_until(*at);
            let turn = if crowded { live.turn_at(*at) } else { u32::MAX };
            acts.push(Planned { at: *at, turn, act: act.clone(), flight: live.aim(act) });
            live.act(act);
        }
        Ok(Case { config: script.config.clone(), acts, end: script.saved.at })
    }

    /// Runs until the property is broken. Returns none if it holds until somewhat later than expected, or if something else breaks it.
    ///
    /// `known` is an earlier run. The cause must be the same, and the part that both runs have in common is taken from there.
    pub(super) fn attempt(&self, property: Property, known: Option<&Broken>) -> Option<Broken> {
        let slack = self.config.election_timeout.1;
        let last = self.end + slack + slack;
        let most_steps = known.map_or(u64::MAX, |known| 2 * known.live.world.steps() + 1_000);
        let culprit = known.map(|known| known.culprit);
        let known = known.filter(|known| known.case.config == self.config);
        let same = |known: &Broken| {
            known.case.acts.iter().zip(&self.acts).take_while(|(ours, theirs)| ours == theirs).count()
        };
        let shared = known.map_or(0, same);
        let mut acts: Vec<Planned> = self.acts[..shared].to_vec();
        let mut recorded: Vec<_> = known.map_or_else(Vec::new, |known| known.recorded[..shared].to_vec());
        let mut stages: Vec<Rc<Live>> = match known {
            Some(known) => known.stages[..=shared].to_vec(),
            None => alloc::vec![Rc::new(Live::open(&self.config).ok()?)],
        };
        let mut live = Live::clone(stages.last()?);
        let mut planned = self.acts[shared..].iter();
        let mut next = planned.next();
        while !live.breaks(property) {
            if live.world.steps() > most_steps {
                return None;
            }
            let until = next.map_or(last, |next| next.at.min(last));
            // Steps at the time of the act itself go first only if it is not their turn yet.
            let may_step = next.is_none_or(|next| live.turn_at(next.at) < next.turn);
            let before = if may_step { until } else { Time(until.0.saturating_sub(1)) };
            if live.step(before) {
                continue;
            }
            live.world.wait_until(until);
            let due = next.filter(|next| next.at <= last)?;
            next = planned.next();
            let mut act = due.act.clone();
            if let (Some(aim), Act::Fault(Fault::Flight { flight, fate })) = (due.flight, &mut act) {
                let Some(found) = live.find(aim, *flight, *fate) else { continue };
                *flight = found;
            }
            let (at, after) = (live.world.now(), live.world.steps());
            if live.act(&act) {
                acts.push(Planned { act: act.clone(), ..due.clone() });
                recorded.push(Recorded { at, after, act });
                stages.push(Rc::new(live.clone()));
            }
        }
        let step = live.world.last_step();
        let found = Culprit::of(step, &self.config);
        culprit.is_none_or(|culprit| culprit == found).then(|| Broken {
            case: Case { config: self.config.clone(), acts, end: live.world.now() },
            recorded,
            stages,
            live: live.into(),
            culprit: found,
        })
    }

    /// Returns this case for the smaller cluster `config`, without the node `gone` and the acts on it. Higher node ids go down by one.
    pub(super) fn without(&self, gone: NodeId, config: Config) -> Case {
        let moved = |node: NodeId| match node {
            _ if node == gone => None,
            _ if node > gone => Some(NodeId(node.0 - 1)),
            _ => Some(node),
        };
        let acts = self.acts.iter().filter_map(|planned| {
            let mut planned = planned.clone();
            if let Some(aim) = &mut planned.flight {
                (aim.from, aim.to) = (moved(aim.from)?, moved(aim.to)?);
            }
            renumber(&mut planned.act, &moved).then_some(planned)
        });
        Case { acts: acts.collect(), config, end: self.end }
    }
}

impl Culprit {
    /// Returns the kind of node at which `step` happened, and the kind of event that caused it.
    fn of(step: &Step<Member>, config: &Config) -> Culprit {
        let node = step.node().and_then(|node| config.roster().kind(node));
        Culprit { node, event: core::mem::discriminant(&step.cause) }
    }
}

impl Broken {
    /// The run as a script, which ends with the step that breaks the property.
    pub(super) fn script(&self) -> Script<Watch> {
        Script::of(self.case.config.clone(), self.recorded.clone(), &self.live.watch, &self.live.world)
    }
}
