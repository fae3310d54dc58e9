//! Compares two runs of one cluster, and names the first thing that differs.
//!
//! The runs are replayed side by side. Steps are compared without the numbers of steps and messages, which
//! only count what happened before. The result names the first action that one run lacks, and then its first
//! consequence.
//!
//! `here` and `ours` are the first run; `there` and `theirs` are the second.

use crate::base::time::{Span, Time};
use crate::cluster::description::{Description, describe_step};
use crate::cluster::nodes::phrases::Topic;
use crate::cluster::{AnyNode, Monitor};
use crate::sim::timeline::{SavedRun, Target, Timeline};
use crate::sim::{Cause, FlightId, Step, WorldEvent};
use alloc::rc::Rc;
use alloc::string::String;
use serde::Serialize;

/// The runs are compared for this long after the later of their saved moments.
const EXTRA_TIME: Span = Span::secs(60);

/// The first difference between two runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Difference {
    /// The first run's side of the difference.
    #[cfg_attr(feature = "typescript", tsify(type = "DifferentSide"))]
    pub here: Side,
    /// The second run's side of the difference.
    #[cfg_attr(feature = "typescript", tsify(type = "DifferentSide"))]
    pub there: Side,
}

/// One run's part in a difference.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "DifferentSide"))]
pub struct Side {
    /// The first action that the other run does not have.
    #[cfg_attr(feature = "typescript", tsify(type = "DifferentStep | null"))]
    pub act: Option<Event>,
    /// The first step that differs and is not an action. If the actions made no difference, neither run has
    /// one.
    #[cfg_attr(feature = "typescript", tsify(type = "DifferentStep | null"))]
    pub step: Option<Event>,
}

/// A step of a run in words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "DifferentStep"))]
pub struct Event {
    /// The time of the step.
    pub at: Time,
    /// The number of the step.
    pub step: u64,
    /// The sentence that describes the step.
    pub text: String,
}

/// Returns the first difference between two runs that began with the same configuration; none if they are
/// equal. Fails if a saved run cannot be opened, or `theirs` cannot be opened as a branch of `ours`.
///
/// Routine steps are skipped: with another seed, heartbeats arrive at other times long before another server
/// wins an election.
pub fn difference(ours: SavedRun<Monitor>, theirs: SavedRun<Monitor>) -> Result<Option<Difference>, String> {
    let limit = ours.saved.at.max(theirs.saved.at) + EXTRA_TIME;
    let saved = Target { at: ours.saved.at, step: Some(ours.saved.step) };
    let mut here = Timeline::from_saved_run(ours)?;
    // The closure tells `seek` never to stop early.
    here.seek(saved, &mut || true);
    let mut there = here.clone();
    // `branch` goes back to the moment at which the saved runs begin to differ. The first run is then taken
    // to the same moment.
    there.branch(theirs)?;
    here.seek(Target { at: there.now().at, step: Some(there.now().step) }, &mut || true);

    let (mut here, mut there) = (Walk::new(here, limit), Walk::new(there, limit));
    // Advances both runs while their steps are equal. An action that only one run has is skipped, and
    // remembered in its `Walk`.
    let steps = loop {
        if here.next.as_deref().map(without_numbers) == there.next.as_deref().map(without_numbers) {
            if here.next.is_none() {
                break [None, None];
            }
            here.advance();
            there.advance();
            continue;
        }
        let now = here.at().min(there.at());
        if !here.skip_act(now) && !there.skip_act(now) {
            break first_notable_difference(&mut here, &mut there);
        }
    };
    let [our_step, their_step] = steps;
    let here = Side { act: here.act, step: our_step };
    let there = Side { act: there.act, step: their_step };
    if here == Side::default() && there == Side::default() {
        return Ok(None);
    }
    Ok(Some(Difference { here, there }))
}

/// Advances both runs to the first pair of steps that are not routine and have different sentences, and
/// returns that pair. If a run has no such step, its result is the step at which it stood when this function
/// was called.
fn first_notable_difference(here: &mut Walk, there: &mut Walk) -> [Option<Event>; 2] {
    let fallback = [here.event(), there.event()];
    loop {
        let notable = [here.next_notable(), there.next_notable()];
        match &notable {
            [Some(ours), Some(theirs)] if ours.text == theirs.text => {
                here.advance();
                there.advance();
            }
            _ => {
                let [ours, theirs] = notable;
                let [our_fallback, their_fallback] = fallback;
                return [ours.or(our_fallback), theirs.or(their_fallback)];
            }
        }
    }
}

/// A run that is followed step by step.
struct Walk {
    run: Timeline<Monitor>,
    limit: Time,
    /// The step to compare next; none if the limit is reached.
    next: Option<Rc<Step<AnyNode>>>,
    /// The first action that the other run does not have.
    act: Option<Event>,
}

impl Walk {
    /// Starts to follow a run until the time `limit`, and takes the first step.
    fn new(run: Timeline<Monitor>, limit: Time) -> Walk {
        let mut walk = Walk { run, limit, next: None, act: None };
        walk.advance();
        walk
    }

    /// Takes one step, and makes it `next`.
    fn advance(&mut self) {
        let before = self.run.now().step;
        // An action that is not possible is passed over without a step.
        while self.run.step(self.limit) && self.run.now().step == before {}
        self.next = (self.run.now().step > before).then(|| self.run.world().last_step().clone());
    }

    /// Returns the time of the step `next`, or the limit if there is none.
    fn at(&self) -> Time {
        self.next.as_ref().map_or(self.limit, |step| step.at)
    }

    /// If the step `next` is an action at or before `now`, skips it and returns true. The first action that
    /// is skipped is stored in `act`.
    fn skip_act(&mut self, now: Time) -> bool {
        let is_act = self.at() <= now && self.next.as_deref().is_some_and(is_act);
        if is_act {
            self.act = self.act.take().or_else(|| self.event());
            self.advance();
        }
        is_act
    }

    /// Advances past actions and routine steps, and returns the first other step; none if the limit is
    /// reached first.
    fn next_notable(&mut self) -> Option<Event> {
        while let Some(step) = &self.next {
            let Description { text, topic, .. } = describe_step(step, self.run.system().roster());
            if !is_act(step) && !matches!(topic, Topic::Quiet | Topic::Disk) {
                return Some(Event { at: step.at, step: step.number, text });
            }
            self.advance();
        }
        None
    }

    /// Describes the step `next`; none if the limit is reached.
    fn event(&self) -> Option<Event> {
        let step = self.next.as_ref()?;
        Some(Event {
            at: step.at,
            step: step.number,
            text: describe_step(step, self.run.system().roster()).text,
        })
    }
}

fn is_act(step: &Step<AnyNode>) -> bool {
    matches!(step.cause, Cause::Action(_))
}

/// Returns a copy of the step in which all numbers of steps and messages are 0, so that steps of two runs can
/// be compared.
fn without_numbers(step: &Step<AnyNode>) -> Step<AnyNode> {
    let mut step = step.clone();
    step.number = 0;
    match &mut step.cause {
        Cause::Start { asked_in: cause, .. }
        | Cause::Configured { asked_in: cause, .. }
        | Cause::Timeout { set_in: cause, .. }
        | Cause::Durable { issued_in: cause, .. } => *cause = 0,
        Cause::Arrival { flight, sent_in, .. } | Cause::Missed { flight, sent_in, .. } => {
            (*flight, *sent_in) = (FlightId(0), 0);
        }
        Cause::Action(_) => {}
    }
    for event in &mut step.events {
        if let WorldEvent::Departed { flight, .. } = event {
            *flight = FlightId(0);
        }
    }
    step
}
