//! Gives one input to a node, and carries out the node's effects in order.

use super::slot::{Outgoing, RunningTimer, TimerSlot, Waiting};
use super::{World, purpose, step_mut};
use crate::base::fingerprint::fingerprint;
use crate::base::time::{Span, Time};
use crate::node::{Effect, Input, Message as _, Node, NodeId};
use crate::sim::event_queue::{Event, EventKind};
use crate::sim::network::{Envelope, FlightId, Leg, LinkState, Processing, duplicate_key};
use crate::sim::step::{Change, Fate, WorldEvent};
use alloc::rc::Rc;

impl<N: Node> World<N> {
    /// Gives `input` to a running node, carries out its effects, and records them and its new view in the
    /// current step. A node that has not started yet gets `Start` first. A node that asks to halt is crashed.
    pub(super) fn handle(&mut self, id: NodeId, input: Input<N>) {
        // Takes the step's empty list to reuse its memory. The list is put back below.
        let mut effects = core::mem::take(&mut step_mut(&mut self.step).effects);
        let slot = &mut self.nodes[id.index()];
        let Some(node) = &mut slot.node else { return };
        let clock = slot.clock.reading(self.now);
        // A message or a call may come before the start event of a node that has booted at this very moment.
        if !core::mem::replace(&mut slot.started, true) && input != Input::Start {
            node.handle(clock, Input::Start, &mut effects);
        }
        node.handle(clock, input, &mut effects);
        let after = node.view();
        let mut halts = false;
        for effect in &effects {
            match effect {
                Effect::Write(batch) => self.write(id, batch.clone()),
                Effect::Send { to, body } => self.emit_when_durable(id, Outgoing::Message(*to, body.clone())),
                Effect::Output(output) => self.emit_when_durable(id, Outgoing::Output(output.clone())),
                Effect::SetTimer { which, within } if N::waits_for_writes(*which) => {
                    let slot = &mut self.nodes[id.index()];
                    let what = Outgoing::Timer(*which, *within);
                    slot.waiting.push_back(Waiting { write: slot.disk.writes, what });
                    self.emit_waiting(id);
                }
                Effect::SetTimer { which, within } => self.set_timer(id, *which, *within),
                Effect::CancelTimer(which) => {
                    if let Some(timer) =
                        self.nodes[id.index()].timers.iter_mut().find(|timer| timer.which == *which)
                    {
                        timer.armed = None;
                    }
                }
                Effect::Halt(_) => halts = true,
                Effect::Note(_) => {}
            }
        }
        step_mut(&mut self.step).effects = effects;
        if halts {
            return self.crash(id);
        }
        let slot = &mut self.nodes[id.index()];
        if slot.view.as_deref() != Some(&after) {
            let after = Rc::new(after);
            let before = slot.view.replace(after.clone());
            step_mut(&mut self.step).change = Some(Change { node: id, before, after: Some(after) });
        }
    }

    /// Queues a write on the node's disk, and schedules its completion unless the disk is stalled.
    pub(super) fn write(&mut self, id: NodeId, batch: crate::node::Batch<N>) {
        let rng = self.rng.key(purpose::DISK).key(u64::from(id.0));
        let disk = &mut self.nodes[id.index()].disk;
        if let Some(done_at) = disk.queue(batch, self.now, self.steps, rng) {
            // `writes` counts the disk's writes, so it is the number of the write that was just queued.
            let write = disk.writes;
            self.queue.schedule(done_at, EventKind::Durable(id, write));
        }
    }

    /// Sends a message or an output at once if the node has no pending write. Otherwise queues it until those
    /// writes are durable.
    #[inline(always)] // A message is large, and each call would copy it.
    pub(super) fn emit_when_durable(&mut self, id: NodeId, what: Outgoing<N>) {
        let slot = &mut self.nodes[id.index()];
        if slot.disk.pending.is_empty()
            || matches!(&what, Outgoing::Message(_, body) if N::leaves_early(&slot.config, body))
        {
            self.emit(id, what);
        } else {
            // `disk.writes` is the number of the latest write, which is the last one to wait for.
            slot.waiting.push_back(Waiting { write: slot.disk.writes, what });
        }
    }

    /// Sends all messages and outputs that no longer wait for a write.
    pub(super) fn emit_waiting(&mut self, id: NodeId) {
        loop {
            let slot = &mut self.nodes[id.index()];
            let next_write = slot.disk.pending.front().map_or(u64::MAX, |write| write.number);
            match slot.waiting.front() {
                // Two writes can end at once. The second timer starts when the first has run out.
                Some(Waiting { what: Outgoing::Timer(which, _), .. })
                    if slot.timers.iter().any(|timer| timer.which == *which && timer.armed.is_some()) =>
                {
                    return;
                }
                Some(waiting) if waiting.write < next_write => {}
                _ => return,
            }
            if let Some(waiting) = slot.waiting.pop_front() {
                self.emit(id, waiting.what);
            }
        }
    }

    /// Sends a node's message into the network, or records its output in the current step, without waiting
    /// for writes.
    #[inline(always)]
    pub(super) fn emit(&mut self, id: NodeId, what: Outgoing<N>) {
        match what {
            Outgoing::Output(output) => {
                step_mut(&mut self.step).events.push(WorldEvent::Handed { node: id, output })
            }
            Outgoing::Message(to, body) if to.index() < self.nodes.len() => self.send(id, to, body),
            // A message to a node that does not exist is dropped.
            Outgoing::Message(..) => {}
            Outgoing::Timer(which, within) => self.set_timer(id, which, within),
        }
    }

    /// Sends a message: draws its delay, loss and duplication, records its departure, and puts it in flight
    /// unless the link is cut.
    pub(super) fn send(&mut self, from: NodeId, to: NodeId, body: N::Message) {
        let draw = self.network.draw(self.rng.key(purpose::FATE), from, to, &body);
        let flight = self.network.new_id();
        let link_state = match self.network.link_state(from, to) {
            LinkState::Open if self.is_by_hand() => LinkState::Hold,
            link_state => link_state,
        };
        let is_queued = self.has_ordered_links() && draw.is_queued;
        let ahead = if is_queued { *self.network.last_in_queue((from, to)) } else { None };
        let (sent_by, drawn) = match self.has_network_costs() && link_state == LinkState::Open {
            true => self.transmit(from, to, &body, draw.latency),
            false => (self.now, self.now + draw.latency),
        };
        let arrives_at = if is_queued { self.arrival_behind(ahead, drawn) } else { drawn };
        // A node's message to itself is never lost or duplicated at random.
        let fate = match link_state {
            LinkState::Cut => Fate::Cut,
            LinkState::Hold => Fate::Held,
            LinkState::Open if draw.lost && from != to => Fate::Lost,
            LinkState::Open => Fate::Arrives(arrives_at),
        };
        step_mut(&mut self.step).events.push(WorldEvent::Departed {
            flight,
            from,
            to,
            body: body.clone(),
            fate,
        });
        if fate == Fate::Cut {
            return;
        }
        let copy = draw.copy.filter(|_| link_state == LinkState::Open && from != to && body.can_be_copied());
        // A lost message is put in flight too. It is dropped only when it is due.
        let arrives_at = Some(arrives_at).filter(|_| fate != Fate::Held);
        let slot = self.put_in_flight(
            flight,
            (from, to),
            body,
            (sent_by, arrives_at),
            fate == Fate::Lost,
            draw.rng_key,
        );
        if is_queued {
            self.enqueue(slot, (from, to), ahead);
        }
        if fate == Fate::Held {
            self.pass_if_asked(slot);
        }
        if let Some(latency) = copy {
            // `duplicate_key` derives a new key, so that the duplicate has its own random draws.
            self.duplicate(slot, latency, duplicate_key(draw.rng_key, 0));
        }
    }

    /// Puts a duplicate of the message in the slot `original` in flight, which arrives after `latency`. On an
    /// ordered link it follows its original at once: behind later messages, it would look like a message that
    /// they have overtaken.
    pub(super) fn duplicate(&mut self, original: u32, latency: Span, rng_key: u64) {
        let Some(&Envelope { from, to, ref body, sent_by, arrives_at, neighbours, .. }) =
            self.network.flight(original)
        else {
            return;
        };
        let (body, is_queued) = (body.clone(), self.has_ordered_links() && neighbours.is_some());
        // The network makes the duplicate, so it uses no bandwidth.
        let sent_by = sent_by.max(self.now);
        let drawn = sent_by + self.distance(from, to) + latency;
        let at = arrives_at.filter(|_| is_queued).map_or(drawn, |at| at.max(self.now));
        let flight = self.network.new_id();
        step_mut(&mut self.step).events.push(WorldEvent::Departed {
            flight,
            from,
            to,
            body: body.clone(),
            fate: Fate::Copy(at),
        });
        let arrives_at = (!self.is_by_hand()).then_some(at);
        let slot = self.put_in_flight(flight, (from, to), body, (sent_by, arrives_at), false, rng_key);
        if is_queued {
            self.enqueue(slot, (from, to), Some(original));
        }
    }

    /// Puts a message in flight and schedules its arrival. Without `arrives_at` it is held. With `lost` it is
    /// dropped when it is due. Returns its slot.
    pub(super) fn put_in_flight(
        &mut self,
        id: FlightId,
        (from, to): (NodeId, NodeId),
        body: N::Message,
        (sent_by, arrives_at): (Time, Option<Time>),
        lost: bool,
        rng_key: u64,
    ) -> u32 {
        let ticket = self.queue.ticket();
        let slot = self.network.insert(Envelope {
            id,
            from,
            to,
            body,
            sent_at: self.now,
            sent_in: self.steps,
            arrives_at,
            // The message's position for drawing: it starts now, at 0 thousandths of its way.
            leg: Leg { since: self.now, from: 0 },
            lost,
            corrupt: false,
            sent_by,
            incomplete: false,
            slowed: false,
            processing: Processing::Needed,
            held_alone: false,
            rng_key,
            draws: 0,
            ticket,
            neighbours: None,
        });
        if let Some(at) = arrives_at {
            self.queue.push(Event { at, ticket, kind: EventKind::Arrival(slot) });
        }
        slot
    }

    /// Starts or restarts a node's timer, with a random duration from the range `within`, measured on the
    /// node's own clock.
    pub(super) fn set_timer(&mut self, id: NodeId, which: N::Timer, within: (Span, Span)) {
        let slot = &mut self.nodes[id.index()];
        let index = slot.timers.iter().position(|timer| timer.which == which).unwrap_or_else(|| {
            let key = fingerprint(&which);
            slot.timers.push(TimerSlot { which, key, armed: None, event: None, sets: 0 });
            slot.timers.len() - 1
        });
        let timer = &mut slot.timers[index];
        // The draw depends on the node, the timer and how often it was set, so other timers do not affect it.
        timer.sets += 1;
        let key = self.rng.key(purpose::TIMER).key(u64::from(id.0)).key(timer.key).key(timer.sets);
        let due = self.now + slot.clock.true_span(key.within(within));
        self.arm(id, index, due);
    }

    /// Makes the node's timer with the index `index` run out at `due`. If the event queue already has an
    /// event for this timer by then, no new one is added, so timers that are often restarted do not fill the
    /// event queue.
    pub(super) fn arm(&mut self, id: NodeId, index: usize, due: Time) {
        let ticket = self.queue.ticket();
        let timer = &mut self.nodes[id.index()].timers[index];
        timer.armed = Some(RunningTimer { set_at: self.now, set_in: self.steps, due, ticket });
        if self.by_hand.is_some() && !N::waits_for_writes(timer.which) {
            timer.event = None;
        } else if timer.event.is_none_or(|event| event.at > due) {
            let event = Event { at: due, ticket, kind: EventKind::Timeout(id, index as u16) };
            timer.event = Some(event);
            self.queue.push(event);
        }
    }

    /// Boots a node from its disk, and schedules its start event for now. `asked_in` is the number of the
    /// step that caused the boot.
    pub(super) fn schedule_boot(&mut self, id: NodeId, asked_in: u64) {
        let slot = &mut self.nodes[id.index()];
        let node = N::boot(&slot.config, &slot.disk.files);
        slot.incarnation += 1;
        slot.started = false;
        slot.started_in = asked_in;
        slot.view = Some(Rc::new(node.view()));
        slot.node = Some(node);
        let incarnation = slot.incarnation;
        self.queue.schedule(self.now, EventKind::Start(id, incarnation));
    }
}
