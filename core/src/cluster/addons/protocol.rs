//! A cluster whose nodes run a user's protocol: its configuration, its requests, and what its properties see
//! of each step.

use crate::addons::workshop::checker::ProtocolChecker;
use crate::addons::workshop::scripted::client::{self, MAX_REQUESTS};
use crate::addons::workshop::scripted::interpreter::Event;
use crate::addons::workshop::scripted::node::{self, Output};
use crate::addons::workshop::scripted::{
    Assumptions, Message, Program, Protocol, ProtocolError, Runtime, message,
};
use crate::base::rng::Ratio;
use crate::base::time::{Span, Time};
use crate::base::unknown_word;
use crate::check::Verdicts;
use crate::cluster::config::Config;
use crate::cluster::nodes::{self, AnyNode, Content, File, View};
use crate::node::{Effect, Kind, Message as _, Node as _, NodeId};
use crate::sim::{Action, Cause, Fate, Fault, LinkState, Quality, Status, Step, World, WorldEvent};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

impl Config {
    /// Returns the settings of a cluster that has only the nodes of a protocol and their client.
    pub fn of_protocol(protocol: Protocol, runtime: &Runtime) -> Config {
        let (protocol, runtime) = (Some(protocol), runtime.clone());
        Config { servers: 0, clients: 0, workers: 0, protocol, runtime, ..Config::default() }
    }

    /// Loads the protocol of this cluster; none if it has no protocol. Fails if the code has an error.
    pub fn loaded(&self) -> Result<Option<Program>, ProtocolError> {
        self.protocol.as_ref().map(|protocol| self.runtime.load(protocol)).transpose()
    }

    /// Returns the protocol of this cluster if it loads and states assumptions.
    #[inline]
    pub(in crate::cluster) fn assuming(&self) -> Option<Program> {
        let program = self.loaded().ok()??;
        (!program.assumptions().is_empty()).then_some(program)
    }

    /// Gives a new world the links that the protocol assumes.
    pub(in crate::cluster) fn with_assumed_links(&self, mut world: World<AnyNode>) -> World<AnyNode> {
        if let Some(program) = self.assuming() {
            if !program.assumptions().allows_reordering() {
                world = world.with_ordered_links();
            }
            if !program.assumptions().allows_loss() {
                world = world.with_holding_partitions();
            }
        }
        world
    }
}

/// Returns the quality of links without what the assumptions exclude.
pub(in crate::cluster) fn within(mut quality: Quality, assumed: &Assumptions) -> Quality {
    if !assumed.allows_loss() {
        quality.loss = Ratio::per_mille(0);
    }
    if !assumed.allows_duplicates() {
        quality.duplication = Ratio::per_mille(0);
    }
    if !assumed.allows_reordering() {
        quality.reordering = Ratio::per_mille(0);
    }
    if let Some(bound) = assumed.max_delay() {
        let at_most = |(shortest, longest): (Span, Span), most| (shortest.min(most), longest.min(most));
        quality.latency = at_most(quality.latency, bound);
        quality.long_delay = at_most(quality.long_delay, bound - quality.latency.1);
    }
    quality
}

/// Returns the action that makes the client ask `node` for `what`. `value` is JavaScript, as a person has
/// typed it. Fails if the node runs no protocol, the request is unknown, the value cannot be read, or the
/// client has made too many requests.
pub(in crate::cluster) fn request(
    world: &World<AnyNode>,
    node: NodeId,
    what: &str,
    value: &str,
    once: bool,
) -> Result<Action<AnyNode>, String> {
    let Some(nodes::AnyNodeConfig::Scripted(config)) = world.config(node) else {
        return Err("only a node that runs a protocol can be asked with a value".into());
    };
    let program = &config.program;
    let requests = || program.handlers(Event::Request).map(|(_, name)| name);
    let name = requests().find(|name| name.0 == what);
    let name = name.ok_or_else(|| match &requests().map(|name| name.0).collect::<Vec<_>>()[..] {
        [] => "this protocol has no ask(…), so its nodes cannot be asked for anything".into(),
        known => unknown_word("a request of this protocol", what, known),
    })?;
    if program.handler_at(node, Event::Request, what).is_none() {
        return Err(format!("{} has no ask(\"{what}\", …): ask another node", program.node_name(node)));
    }
    if matches!(world.view(program.client()), Some(View::Caller(view)) if view.requests >= MAX_REQUESTS) {
        return Err(format!("the client has made {MAX_REQUESTS} requests, which is the limit of a run"));
    }
    // Parses the typed value; the empty path selects the whole value. The request carries it as text.
    let value = program.read(value, &[]).map_err(|error| error.message)?.text().clone();
    Ok(Action::Call(program.client(), nodes::Request::Caller(client::Request { node, name, value, once })))
}

/// Returns every kind of message that the nodes of a world can send: ours, and then those of its protocol.
pub fn kinds(world: &World<AnyNode>) -> Vec<&'static Kind> {
    let mut kinds = nodes::Message::kinds();
    // All nodes of a protocol run the same program, and node 0 is one of them. Each message handler defines
    // one kind.
    if let Some(nodes::AnyNodeConfig::Scripted(node::Config { program, .. })) = world.config(NodeId(0)) {
        kinds.extend(program.handlers(Event::Message).map(|(handler, _)| program.kind(handler)));
        // The client's requests and the answers to them have two fixed kinds, whatever the program calls a
        // request.
        kinds.extend([&message::REQUEST, &message::ANSWER]);
    }
    kinds
}

/// Returns the notes and the failure that a node of a protocol has put out in a step.
fn outputs(step: &Step<AnyNode>) -> impl Iterator<Item = &Output> {
    step.effects.iter().filter_map(|effect| match effect {
        Effect::Output(nodes::Output::Scripted(output)) => Some(output),
        _ => None,
    })
}

/// Returns the error in the program with which a node crashed in this step; none if there was no such crash.
pub fn failure(step: &Step<AnyNode>) -> Option<&ProtocolError> {
    outputs(step).find_map(|output| if let Output::Failed(error) = output { Some(&**error) } else { None })
}

/// Returns the line, in the program's code, of the handler that a step has called; none if it has called
/// none.
pub fn handler_line(program: &Program, step: &Step<AnyNode>) -> Option<u32> {
    let (event, name) = match &step.cause {
        // The handler for a start has no name. The client runs none of the program's handlers.
        Cause::Start { node, .. } if *node != program.client() => (Event::Start, ""),
        Cause::Timeout { timer: nodes::Timer::Scripted(timer), .. } => (Event::Timer, timer.0),
        Cause::Arrival { body: nodes::Message::Scripted(Message::Own { kind, .. }), .. } => {
            (Event::Message, kind.name)
        }
        Cause::Arrival { body: nodes::Message::Scripted(Message::Request { name, .. }), .. } => {
            (Event::Request, name.0)
        }
        _ => return None,
    };
    // `handler` is an index into the list of handlers that the program declares.
    let handler = program.handler_at(step.node()?, event, name)?;
    Some(program.outline().handlers[usize::from(handler)].line)
}

/// Returns the texts that the user's program passed to its function `note(…)` in this step.
pub(crate) fn notes(step: &Step<AnyNode>) -> impl Iterator<Item = &str> {
    outputs(step).filter_map(|output| if let Output::Note(text) = output { Some(&**text) } else { None })
}

/// Records the last step in `claims`, and checks the properties that are due. `latency` is the longest time
/// that a message usually takes.
pub(in crate::cluster) fn check(
    claims: &mut ProtocolChecker,
    world: &World<AnyNode>,
    latency: Span,
    verdicts: &mut Verdicts,
) {
    let step = world.last_step();
    // True if the program sent a message to another node. The client's traffic and the network's copies do
    // not count.
    let is_between_nodes = |event: &&WorldEvent<AnyNode>| {
        matches!(event, WorldEvent::Departed { from, to, body: nodes::Message::Scripted(Message::Own { .. }), fate, .. }
            if from != to && !matches!(fate, Fate::Copy(_)))
    };
    claims.observe_messages(step.events.iter().filter(is_between_nodes).count() as u64);
    // Every action counts as a fault.
    let is_act = matches!(step.cause, Cause::Action(_));
    if is_act {
        claims.observe_fault(end_of_delays(world, latency));
    }
    // An action can change a node that is down, by emptying its disk.
    let is_start = matches!(step.cause, Cause::Start { .. });
    if let Some(node) = step.node().filter(|_| is_act || is_start || step.change.is_some()) {
        // The properties see a running node's state. For a node that is down they see its disk, or the
        // initial state if the disk is empty.
        match (world.view(node), world.durable(node).and_then(|files| files.get(&File::Scripted(())))) {
            (Some(View::Scripted(view)), _) => claims.observe_node(node, &view.state),
            (Some(View::Caller(view)), _) => claims.observe_client(view, step.at),
            (_, Some(Content::Scripted(state))) => claims.observe_node(node, state),
            _ => claims.observe_node(node, &claims.program().initial().clone()),
        }
        claims.observe_status(node, world.status(node) != Status::Down);
        if let Some(error) = failure(step) {
            claims.observe_failure(node, error, verdicts);
        }
    }
    if claims.program().reads_clock() {
        claims.observe_clocks(world.now(), |node| world.clock(node));
    }
    claims.check_invariants(verdicts);
    // The properties that must hold eventually are checked only without faults. A lasting fault restarts the
    // wait for them. They are due when the client plans no more requests, and a fixed time has passed since
    // the last fault or request.
    if claims.is_due(step.at) {
        match is_fault_free(world, latency, claims.program().assumptions()) {
            true => claims.check_liveness(verdicts),
            false => claims.observe_fault(step.at),
        }
    }
}

/// Returns when the last delayed message arrives, or the timer that the last step has postponed runs out; the
/// present if there is neither.
fn end_of_delays(world: &World<AnyNode>, latency: Span) -> Time {
    let is_late = |at: &Time| *at > world.now() + latency;
    let end =
        world.flights().filter_map(|flight| flight.arrives_at).filter(is_late).fold(world.now(), Time::max);
    let Cause::Action(Action::Fault(Fault::Postpone { node, timer, .. })) = &world.last_step().cause else {
        return end;
    };
    let postponed = world.timers(*node).find(|(which, _)| AnyNode::timer_name(*which) == *timer);
    postponed.map_or(end, |(_, armed)| end.max(armed.due))
}

/// Returns true if no fault lasts: every node and disk works, and every link delivers its messages within
/// `latency`. Where nodes do not restart, a crash is over as soon as it has happened, so nodes that are down
/// do not count.
fn is_fault_free(world: &World<AnyNode>, latency: Span, assumed: &Assumptions) -> bool {
    let counts = |node: &NodeId| assumed.allows_restarts() || world.status(*node) != Status::Down;
    let nodes = || world.ids().filter(counts);
    // True if the node is up and not slowed down, and its disk is not stalled.
    let works = |node| {
        world.status(node) == Status::Up
            && world.slowness(node) == Span::ZERO
            && world.disk(node).is_some_and(|disk| !disk.stalled)
    };
    // True if this link is open, loses nothing, and takes at most `latency`.
    let delivers = |from, to| {
        let quality = world.quality(from, to);
        world.link_state(from, to) == LinkState::Open && quality.loss.of == 0 && quality.latency.1 <= latency
    };
    nodes().all(|from| works(from) && nodes().all(|to| delivers(from, to)))
        // A message in flight has no time of arrival while it is held back.
        && world.flights().all(|flight| flight.arrives_at.is_some() || !counts(&flight.to))
}
