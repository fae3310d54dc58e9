//! The world's record of one node: the node itself, its disk, its timers, its clock, and messages and inputs
//! that wait.

use super::processor::Processor;
use crate::base::time::{Span, Time};
use crate::node::{Node, NodeId};
use crate::sim::disk::Disk;
use crate::sim::event_queue::Event;
use alloc::collections::VecDeque;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// A timer that is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunningTimer {
    /// When it was set.
    pub set_at: Time,
    /// The step that set it.
    pub set_in: u64,
    /// When it runs out.
    pub due: Time,
    pub(super) ticket: u64,
}
/// The world's record of one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct NodeSlot<N: Node> {
    pub(super) config: N::Config,
    pub(super) node: Option<N>,
    pub(super) view: Option<Rc<N::View>>,
    pub(super) paused: bool,
    pub(super) incarnation: u64,
    /// True if the node has handled its first input since it booted.
    pub(super) started: bool,
    pub(super) started_in: u64,
    pub(super) configured_in: u64,
    pub(super) timers: Vec<TimerSlot<N::Timer>>,
    pub(super) disk: Disk<N>,
    /// Messages and outputs that wait for writes to become durable.
    pub(super) waiting: VecDeque<Waiting<N>>,
    /// Events that came while the node was paused, in order.
    pub(super) parked: Vec<Event>,
    pub(super) calls: u64,
    pub(super) slow: Span,
    pub(super) processor: Processor,
    pub(super) clock: Clock,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TimerSlot<T> {
    pub(super) which: T,
    /// The key for its random delays. It is derived from the timer itself, not from its place in this list.
    pub(super) key: u64,
    pub(super) armed: Option<RunningTimer>,
    /// The event for this timer in the event queue. It may be earlier than the timer: an election timer is
    /// set again and again, each time for later, so one event is kept and is moved only when it comes up.
    pub(super) event: Option<Event>,
    pub(super) sets: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Waiting<N: Node> {
    pub(super) write: u64,
    pub(super) what: Outgoing<N>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Outgoing<N: Node> {
    Message(NodeId, N::Message),
    Output(N::Output),
    Timer(N::Timer, (Span, Span)),
}

/// A clock that may run fast or slow.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Clock {
    /// How much too fast it runs, in parts per million; negative if it is too slow.
    pub(super) ppm: i32,
    /// What it showed at the virtual time `at`.
    pub(super) read: Time,
    pub(super) at: Time,
}

impl Clock {
    /// Returns the time that this drifting clock shows at the virtual time `now`.
    pub(super) fn reading(self, now: Time) -> Time {
        let elapsed = now.since(self.at).0;
        self.read + Span(scaled(elapsed, self.rate(), 1_000_000))
    }

    /// Converts a span measured on this clock to virtual time.
    pub(super) fn true_span(self, span: Span) -> Span {
        Span(scaled(span.0, 1_000_000, self.rate()))
    }

    /// Converts a span of virtual time to what this clock measures.
    pub(super) fn own_span(self, span: Span) -> Span {
        Span(scaled(span.0, self.rate(), 1_000_000))
    }

    /// Returns how many microseconds this clock advances in one second of virtual time.
    pub(super) fn rate(self) -> u64 {
        1_000_000u64.saturating_add_signed(i64::from(self.ppm))
    }
}

/// Returns `value * by / out_of`, rounded down and limited to `u64::MAX`.
fn scaled(value: u64, by: u64, out_of: u64) -> u64 {
    if by == out_of {
        return value;
    }
    u64::try_from(u128::from(value) * u128::from(by) / u128::from(out_of)).unwrap_or(u64::MAX)
}
impl<N: Node> NodeSlot<N> {
    /// Creates the record of a node that has not booted yet. `disk_latency` is the shortest and the longest
    /// time of a write.
    pub(super) fn new(config: N::Config, disk_latency: (Span, Span)) -> Self {
        NodeSlot {
            config,
            node: None,
            view: None,
            paused: false,
            incarnation: 0,
            started: false,
            started_in: 0,
            configured_in: 0,
            timers: Vec::new(),
            disk: Disk::new(disk_latency),
            waiting: VecDeque::new(),
            parked: Vec::new(),
            calls: 0,
            slow: Span::ZERO,
            processor: Processor::default(),
            clock: Clock::default(),
        }
    }
}
