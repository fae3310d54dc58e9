//! Follows the requests of a user's program, to find a handler that does not return and a clerk that asks the wrong server.

use super::labrpc::call_in;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use splitbrain::addons::go::goroutines;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::evidence::guest;
use splitbrain::cluster::{Member, Roster};
use splitbrain::node::NodeId;
use splitbrain::protocols::raft::message::Call;
use splitbrain::sim::{Action, Cause, Gate, Status, World, WorldEvent};

/// On our network a caller has given up by then.
const LONG_WAIT: Span = Span::secs(1);

/// A clerk that asks one server this often in a row for one operation does not try the others.
const MANY_REPEATS: u32 = 5;

#[derive(Default)]
pub(super) struct Requests {
    /// When each running handler began, by its server, and by the process and the number of the call.
    handlers: BTreeMap<(NodeId, u64, u64), Time>,
    /// The longest time that a handler has run until it returned or crashed.
    longest: Span,
    /// Each node's last request, with its receiver, and the number of requests in a row to that receiver.
    last: BTreeMap<NodeId, (Call, NodeId, u32)>,
}

impl Requests {
    pub(super) fn see(&mut self, world: &World<Member>) {
        let step = world.last_step();
        let mut end = |began: Time| self.longest = self.longest.max(step.at.since(began));
        if let Cause::Arrival { to, body, .. } = &step.cause
            && let Some(call) = call_in(body).filter(|call| !call.sort.is_reply())
        {
            self.handlers.insert((*to, call.caller, call.number), step.at);
        }
        // The tester's action begins a client's next operation.
        if let Cause::Action(Action::Call(node, _)) = &step.cause {
            self.last.remove(node);
        }
        for deed in &step.deeds {
            let WorldEvent::Departed { from, to, body, .. } = deed else { continue };
            let Some(call) = call_in(body) else { continue };
            if call.sort.is_reply() {
                self.handlers.remove(&(*from, call.caller, call.number)).map(&mut end);
            } else {
                let repeats = self.last.get(from).filter(|last| last.1 == *to).map_or(0, |last| last.2);
                self.last.insert(*from, (call.clone(), *to, repeats + 1));
            }
        }
        if let Some(crash) = step.change.as_ref().filter(|change| change.after.is_none()) {
            self.handlers.retain(|&(server, ..), began| {
                end(*began);
                server != crash.node
            });
        }
    }

    /// Returns true if a handler has run for longer than its caller waits here. In MIT's tests the caller would have waited too.
    pub(super) fn has_long_handler(&self, now: Time) -> bool {
        self.longest >= LONG_WAIT || self.handlers.values().any(|&began| now.since(began) >= LONG_WAIT)
    }

    /// Says why a client has no answer, if its own requests show that.
    pub(super) fn explain(&self, client: NodeId, world: &World<Member>, roster: Roster) -> Option<String> {
        let (call, server, repeats) = self.last.get(&client)?;
        let name = roster.name(*server);
        let began = self.handlers.get(&(*server, call.caller, call.number));
        if let Some(began) = began.filter(|&&began| world.now().since(began) >= LONG_WAIT) {
            let (method, [_, stacks]) =
                (call.method.rsplit('.').next()?, guest(world, *server)?.tell(world.now()));
            let all = goroutines::read(&stacks);
            let handler = all.iter().find(|one| one.frames.iter().any(|frame| frame.name == method))?;
            return Some(format!(
                "Its handler on {name} has waited since {began} in {}",
                handler.whereabouts()
            ));
        }
        let is_reachable = world.status(*server) == Status::Up && world.gate(client, *server) == Gate::Open;
        let which = if is_reachable { "" } else { ", which it cannot reach" };
        (*repeats >= MANY_REPEATS)
            .then(|| format!("Its clerk has sent its last {repeats} requests to {name}{which}"))
    }
}
