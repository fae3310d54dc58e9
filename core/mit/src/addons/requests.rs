//! Follows the requests of a user's program, to find a handler that does not return and a clerk that asks the
//! wrong server.

use super::labrpc::call_in;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use splitbrain::addons::go::goroutines::{self, Goroutine};
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::evidence::guest;
use splitbrain::cluster::{AnyNode, Roster};
use splitbrain::node::NodeId;
use splitbrain::protocols::raft::message::Call;
use splitbrain::sim::{Action, Cause, LinkState, Status, World, WorldEvent};

/// The time after which a caller has given up on our network.
const LONG_WAIT: Span = Span::secs(1);

/// A clerk that asks one server this often in a row for one operation does not try the others.
const MANY_REPEATS: u32 = 5;

/// A call that a server handles: the server, the calling process, and the number of the call.
type Handler = (NodeId, u64, u64);

#[derive(Default)]
pub(crate) struct Requests {
    /// The time at which each running handler began.
    handlers: BTreeMap<Handler, Time>,
    /// The longest time that a handler has run until it returned or crashed.
    longest: Span,
    last_requests: BTreeMap<NodeId, LastRequest>,
}

/// The last request that a node has sent.
struct LastRequest {
    call: Call,
    server: NodeId,
    /// The number of requests in a row to this server.
    repeats: u32,
}

impl Requests {
    /// Takes note of the world's last step.
    pub(crate) fn observe(&mut self, world: &World<AnyNode>) {
        let step = world.last_step();
        if let Cause::Arrival { to, body, .. } = &step.cause
            && let Some(call) = call_in(body).filter(|call| !call.kind.is_reply())
        {
            self.handlers.insert((*to, call.caller, call.number), step.at);
        }
        // The tester's action begins a client's next operation.
        if let Cause::Action(Action::Call(node, _)) = &step.cause {
            self.last_requests.remove(node);
        }

        for event in &step.events {
            let WorldEvent::Departed { from, to, body, .. } = event else { continue };
            let Some(call) = call_in(body) else { continue };
            if !call.kind.is_reply() {
                self.observe_request(*from, *to, call);
            } else if let Some(began) = self.handlers.remove(&(*from, call.caller, call.number)) {
                self.longest = self.longest.max(step.at.since(began));
            }
        }

        if let Some(crash) = step.change.as_ref().filter(|change| change.after.is_none()) {
            for &began in self.handlers.values() {
                self.longest = self.longest.max(step.at.since(began));
            }
            self.handlers.retain(|&(server, ..), _| server != crash.node);
        }
    }

    fn observe_request(&mut self, sender: NodeId, server: NodeId, call: &Call) {
        let repeats = match self.last_requests.get(&sender) {
            Some(last) if last.server == server => last.repeats + 1,
            _ => 1,
        };
        self.last_requests.insert(sender, LastRequest { call: call.clone(), server, repeats });
    }

    /// Returns true if a handler has run for longer than its caller waits here. In MIT's tests the caller
    /// would have waited too.
    pub(crate) fn has_long_handler(&self, now: Time) -> bool {
        self.longest >= LONG_WAIT || self.handlers.values().any(|&began| now.since(began) >= LONG_WAIT)
    }

    /// Says why a client has no answer, if its own requests show that.
    pub(crate) fn explain(&self, client: NodeId, world: &World<AnyNode>, roster: Roster) -> Option<String> {
        let LastRequest { ref call, server, repeats } = *self.last_requests.get(&client)?;
        let name = roster.name(server);

        if let Some(&began) = self.handlers.get(&(server, call.caller, call.number))
            && world.now().since(began) >= LONG_WAIT
        {
            let location = location_of_handler(world, server, call)?;
            return Some(format!("Its handler on {name} has waited since {began} in {location}"));
        }

        if repeats < MANY_REPEATS {
            return None;
        }
        let is_reachable =
            world.status(server) == Status::Up && world.link_state(client, server) == LinkState::Open;
        let which = if is_reachable { "" } else { ", which it cannot reach" };
        Some(format!("Its clerk has sent its last {repeats} requests to {name}{which}"))
    }
}

/// Returns the place in the user's code at which a goroutine that handles the call's method waits.
fn location_of_handler(world: &World<AnyNode>, server: NodeId, call: &Call) -> Option<String> {
    let method = call.method.rsplit('.').next()?;
    let [_, stacks] = guest(world, server)?.dump(world.now());
    let is_in_method = |goroutine: &Goroutine<'_>| goroutine.frames.iter().any(|frame| frame.name == method);
    let handler = goroutines::read(&stacks).into_iter().find(is_in_method)?;
    Some(handler.location())
}
