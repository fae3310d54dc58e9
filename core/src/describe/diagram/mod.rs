//! The space-time diagram of a run: what happened at each node over time, and the messages between the nodes.
//!
//! A diagram goes through the same steps as the run that it shows, and keeps an [`Event`] for each of the
//! latest ones. Older events are found again by a replay from a checkpoint. A stretch with too many events
//! has only their number at each node over time. So the memory has a limit, however long the run is.

mod event;
mod counts;
#[cfg(test)]
mod tests;

pub use counts::Counts;
pub use event::{Event, EventKind, MessagePath};

use crate::base::time::{Span, Time};
use crate::cluster::monitor::Monitor;
use crate::cluster::nodes::phrases::upper;
use crate::cluster::nodes::{AnyNode, Message};
use crate::describe::causes::{CausalChain, Trace};
use crate::describe::{Description, Topic, describe_step};
use crate::node::{Message as _, NodeId};
use crate::sim::timeline::{RunPosition, SavedPosition, Target, Timeline};
use crate::sim::{Fate, World, WorldEvent};
use alloc::format;
use alloc::vec::Vec;
use event::Observer;

/// The largest number of events that are returned one by one.
pub(crate) const MAX_EVENTS: usize = 200_000;

/// A message is on its way for at most about this long, unless it is held.
const MAX_FLIGHT_TIME: Span = Span::secs(3);

/// The diagram of a run up to some moment.
pub struct Diagram {
    run: Timeline<Monitor>,
    observer: Observer,
    /// The latest events, without a gap.
    latest: Vec<Event>,
    /// The time from which `latest` has all events.
    since: Time,
    counts: Counts,
    outages: Vec<Outage>,
    /// None unless the nodes run a user's protocol.
    trace: Option<Trace>,
    /// The chain of each violation so far, with the name of its property.
    chains: Vec<(&'static str, CausalChain)>,
}

/// A time in which a node was down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    /// The node.
    pub node: NodeId,
    /// The time of the crash.
    pub from: Time,
    /// The time of the restart; none while the node is down.
    pub to: Option<Time>,
}

/// The contents of a diagram for a stretch of time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Window {
    /// The events in the order of time.
    Events(Vec<Event>),
    /// The number of events over the whole run, because there are too many.
    Counts(Counts),
}

impl Diagram {
    /// Creates the diagram of a run that stands at its beginning. It has no events yet.
    pub fn new(run: Timeline<Monitor>) -> Diagram {
        Diagram {
            observer: Observer::new(run.world()),
            latest: Vec::new(),
            since: Time::ZERO,
            counts: Counts::new(run.world().len()),
            outages: Vec::new(),
            trace: Trace::of(run.system()),
            chains: Vec::new(),
            run,
        }
    }

    /// Returns the run, at the last moment that the diagram covers.
    pub fn run(&self) -> &Timeline<Monitor> {
        &self.run
    }

    /// Switches the diagram to a changed version of its run. `changed` is the new run at its beginning, made
    /// from a saved run. The events stay if the runs differ only after the last moment that the diagram
    /// covers. Otherwise the diagram begins again.
    pub fn follow(&mut self, changed: Timeline<Monitor>) {
        let mut script = changed.saved_run();
        // `changed` stands at its beginning, so its saved position is put back. `continue_as` refuses a saved
        // run that ends before the diagram's last moment; if it accepts, the diagram's run takes over the
        // saved run's future actions.
        if let Some(saved) = changed.saved() {
            script.saved = SavedPosition { at: saved.at, step: saved.step };
        }
        if !self.run.continue_as(&script) {
            *self = Diagram::new(changed);
        }
    }

    /// Extends the diagram towards a moment, by at most about `max_steps` steps. Returns true if it has
    /// reached that moment.
    pub fn advance(&mut self, to: Target, max_steps: u64) -> bool {
        let Diagram { run, observer, latest, since, counts, outages, trace, chains } = self;
        // Records one step: adds its events, counts and outages, and drops the oldest events if there are too
        // many.
        let mut record_step = |world: &World<AnyNode>| {
            let first = latest.len();
            observer.observe(world, latest);
            for event in &latest[first..] {
                let Some(node) = event.node else { continue };
                counts.add(event.at, node);
                match event.what {
                    EventKind::Crash => outages.push(Outage { node, from: event.at, to: None }),
                    EventKind::Start => {
                        let last = outages.iter_mut().rev().find(|outage| outage.node == node);
                        if let Some(outage) = last {
                            outage.to.get_or_insert(event.at);
                        }
                    }
                    _ => {}
                }
            }
            if latest.len() > 2 * MAX_EVENTS {
                latest.drain(..MAX_EVENTS);
                // Some events of that moment may be gone.
                *since = latest[0].at + Span(1);
            }
        };
        let end = run.now().step.saturating_add(max_steps);
        while run.now().step < end {
            let has_arrived = to.step.is_some_and(|last| run.now().step >= last);
            let mut seen = |world: &World<AnyNode>| {
                record_step(world);
                if let Some(trace) = trace.as_mut() {
                    trace.observe(world);
                }
            };
            // `step_observed` calls `seen` after each step, and returns false if no step is left up to the
            // time `to.at`.
            if has_arrived || !run.step_observed(to.at, &mut seen) {
                return true;
            }
            if let Some(trace) = trace.as_mut() {
                let new = run.system().verdicts().violations().iter().skip(chains.len());
                chains
                    .extend(new.map(|violation| (violation.name(), trace.explain(run.system(), violation))));
            }
        }
        false
    }

    /// Returns what led to the violation of a protocol's property; none if the property has held as far as
    /// the diagram goes.
    pub fn causal_chain(&self, property: &str) -> Option<&CausalChain> {
        self.chains.iter().find(|(name, _)| *name == property).map(|(_, chain)| chain)
    }

    /// Returns the events between two times, with all messages that were on their way then. If there are more
    /// than `MAX_EVENTS` events, returns the counts of the whole run instead.
    pub fn between(&self, from: Time, to: Time) -> Window {
        if self.counts.between(from, to) > MAX_EVENTS as u64 {
            return Window::Counts(self.counts.clone());
        }
        // True if the event is in the stretch, or is later but about a message that was sent before the
        // stretch ended.
        let is_wanted = |event: &Event| {
            event.at >= from && (event.at <= to || event.message.is_some_and(|path| path.sent <= to))
        };
        let mut events: Vec<Event> = if from >= self.since {
            let first = self.latest.partition_point(|event| event.at < from);
            self.latest[first..].iter().filter(|event| is_wanted(event)).copied().collect()
        } else {
            self.replay(from, to + MAX_FLIGHT_TIME, is_wanted)
        };
        events.extend(self.observer.in_flight(self.run.world()).filter(is_wanted));
        Window::Events(events)
    }

    /// Replays the run between two times to find events that `latest` no longer has. Returns those for which
    /// `is_wanted` is true.
    fn replay(&self, from: Time, to: Time, is_wanted: impl Fn(&Event) -> bool) -> Vec<Event> {
        let mut observer: Option<Observer> = None;
        let (mut new, mut events) = (Vec::new(), Vec::new());
        // The first call shows the world at which the replay begins. Each later call follows one step.
        self.run.replay_between(from, to, &mut |world| match &mut observer {
            None => observer = Some(Observer::new(world)),
            Some(observer) => {
                observer.observe(world, &mut new);
                events.extend(new.drain(..).filter(|event| is_wanted(event)));
            }
        });
        events
    }

    /// Returns the times in which nodes were down, in the order of the crashes.
    pub fn outages(&self) -> &[Outage] {
        &self.outages
    }

    /// Describes a step. With `to`, describes instead the message that the step sent to that node and that
    /// did not arrive. Returns none if the run has no such step, or the step sent nothing to `to`.
    pub fn describe(&self, step: u64, to: Option<NodeId>) -> Option<Description> {
        let step = self.run.step_at(step)?;
        let roster = self.run.system().roster();
        let Some(to) = to else { return Some(describe_step(&step, roster)) };
        let (from, body, fate) = step.events.iter().find_map(|event| match event {
            WorldEvent::Departed { from, to: other, body, fate, .. } if *other == to => {
                Some((*from, body, *fate))
            }
            _ => None,
        })?;
        let (from, to) = (roster.name_in_sentence(from), roster.name_in_sentence(to));
        let outcome = match fate {
            Fate::Arrives(_) | Fate::Copy(_) => "has not arrived",
            Fate::Held => "is held in the network",
            Fate::Lost => "was lost in the network",
            Fate::Cut => "was lost: the link is cut",
        };
        Some(Description {
            text: upper(&format!("{} from {from} to {to} {outcome}.", body.name())),
            topic: Topic::Quiet,
            section: None,
            changes: Vec::new(),
            notes: Vec::new(),
        })
    }

    /// Returns all kinds of message of the built-in protocols, without those of a protocol that a user has
    /// written.
    pub fn kinds() -> Vec<&'static crate::node::Kind> {
        Message::kinds()
    }

    /// Returns the kinds of message of the built-in protocols, and then those of the user's protocol if the
    /// run has one. [`MessagePath::kind`] is an index into this list.
    pub fn own_kinds(&self) -> Vec<&'static crate::node::Kind> {
        crate::cluster::protocol::kinds(self.run.world())
    }

    /// Returns the last moment that the diagram covers.
    pub fn now(&self) -> RunPosition {
        self.run.now()
    }
}
