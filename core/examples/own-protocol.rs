//! A node of one's own with a planted bug, and the search that finds it: `cargo run --example own-protocol`.
//!
//! The nodes keep a counter that only grows. Each counts its own increments, and tells the others. The bug: a
//! node says "done" before it writes, so a crash can take back an increment that a client was promised.

use serde::{Deserialize, Serialize};
use splitbrain::base::time::{Span, Time};
use splitbrain::check::Verdicts;
use splitbrain::node::{Content, FileOp, Files, Input, Kind, Message, Node, NodeId, Outbox};
use splitbrain::search::own::{Finding, System, find};
use splitbrain::sim::{World, WorldEvent};
use splitbrain::swarm::rng::Rng;

// ---- The node ----

const NODES: usize = 3;

/// The increments of each node, as far as one node knows them. It is the node's state, its file and its
/// message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
struct Counts([u32; NODES]);

impl Content for Counts {}

impl Message for Counts {
    /// Describes the only kind of message to the simulator: a request named "counts".
    fn kind(&self) -> &'static Kind {
        // The simulator draws delays and losses separately for each class of messages, here class 0. "C"
        // labels the message in drawings.
        const { &Kind::request(0, "counts", "C") }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Increment;

/// With `SAVES_FIRST` the bug is fixed.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Counter<const SAVES_FIRST: bool> {
    me: usize,
    counts: Counts,
}

impl<const SAVES_FIRST: bool> Node for Counter<SAVES_FIRST> {
    type Config = u16;
    type Message = Counts;
    type Timer = ();
    type Request = Increment;
    type Output = &'static str;
    type File = ();
    type Content = Counts;
    type View = Counts;
    type Note = ();

    /// Starts the node with the number `me` from the counts in its only file, whose name is `()`.
    fn boot(&me: &u16, disk: &Files<Self>) -> Self {
        Counter { me: me.into(), counts: disk.get(&()).copied().unwrap_or_default() }
    }

    fn handle(&mut self, _: Time, input: Input<Self>, out: &mut impl Outbox<Self>) {
        match input {
            Input::Call { .. } => {
                self.counts.0[self.me] += 1;
                // An output waits for the writes before it, and not for those after it.
                if SAVES_FIRST {
                    out.write(vec![FileOp::Put((), self.counts)]);
                }
                out.output("done");
                out.write(vec![FileOp::Put((), self.counts)]);
                (0..NODES as u16).for_each(|node| out.send(NodeId(node), self.counts));
            }
            Input::Message { body, .. } => {
                self.counts.0.iter_mut().zip(body.0).for_each(|(ours, theirs)| *ours = theirs.max(*ours));
            }
            _ => {}
        }
    }

    fn view(&self) -> Counts {
        self.counts
    }
}

// ---- The search ----

/// What the checker remembers: how many increments each node has confirmed.
#[derive(Clone, Debug, Default)]
struct Counters<const SAVES_FIRST: bool>([u32; NODES]);

impl<const SAVES_FIRST: bool> System for Counters<SAVES_FIRST> {
    type Node = Counter<SAVES_FIRST>;

    fn nodes() -> Vec<u16> {
        (0..NODES as u16).collect()
    }

    /// Chooses the next client request of a random run: an increment at a random node.
    fn request(_: &World<Self::Node>, rng: &mut Rng) -> Option<(NodeId, Increment)> {
        Some((NodeId(rng.below(NODES as u32) as u16), Increment))
    }

    /// Runs after each step. Counts the "done" outputs that nodes handed to clients, and reports a violation
    /// if a running node counts fewer of its own increments than it has confirmed.
    fn check(&mut self, world: &World<Self::Node>, verdicts: &mut Verdicts) {
        for event in &world.last_step().events {
            if let WorldEvent::Handed { node, .. } = event {
                self.0[node.index()] += 1;
            }
        }
        for (node, confirmed) in world.ids().zip(self.0) {
            // A node that is down has no view.
            let Some(has) = world.view(node).map(|counts| counts.0[node.index()]) else { continue };
            if has < confirmed {
                let why = || format!("{node} has confirmed {confirmed}, and counts {has}");
                verdicts.claim_broken("no confirmed increment is lost", &[node], why);
            }
        }
    }
}

/// Simulates five seconds of random faults for each of 1,000 seeds. Returns a run that breaks the property,
/// if there is one.
fn search<const SAVES_FIRST: bool>() -> Option<Finding<Counters<SAVES_FIRST>>> {
    find(0..1_000, Span::secs(5))
}

fn main() {
    match search::<false>() {
        Some(finding) => println!("{finding}"),
        None => println!("no run violates the property"),
    }
}

#[test]
fn the_bug_is_found_and_its_run_is_shrunk() {
    let finding = search::<false>().unwrap();
    let acts = finding.acts.join("\n");
    // A fourth act may hold the write back, so that the crash comes before it.
    assert!(finding.acts.len() <= 4, "{acts}");
    assert!(
        acts.contains("was asked: Increment") && acts.contains("crashed") && acts.contains("restarted"),
        "{acts}"
    );
    assert!(finding.violation.why.ends_with("has confirmed 1, and counts 0"), "{finding}");
}

#[test]
fn without_the_bug_nothing_is_found() {
    assert!(search::<true>().is_none());
}
