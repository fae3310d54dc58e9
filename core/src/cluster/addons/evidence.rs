//! Evidence that helps to find the cause of a failure in a guest, a user's own Raft: what its servers
//! printed, which of them wait for a lock, and which request a leader repeats without success. Collecting it
//! does not change a run.

use crate::addons::go::goroutines;
use crate::base::sort;
use crate::check::StepTime;
use crate::cluster::nodes::{AnyNode, Message};
use crate::cluster::quorum::Quorum;
use crate::cluster::roster::{Roster, leader, server};
use crate::node::{Effect, NodeId};
use crate::protocols::kv::{self, guest::Guest};
use crate::protocols::raft;
use crate::protocols::raft::message::{Call, RpcKind};
use crate::sim::{World, WorldEvent};
use alloc::collections::{BTreeMap, VecDeque};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

/// The number of printed texts that are kept for each server. Going back in the run shows earlier ones.
const MAX_TEXTS: usize = 200;

/// The texts that are kept for one server have about this many bytes at most.
const MAX_BYTES: usize = 32 << 10;

/// An explanation mentions a request that was sent this often in a row.
const NOTABLE_REPEATS: u32 = 5;

/// A request that was refused this often in a row counts as a livelock.
const LIVELOCK: u32 = 1_000;

/// The evidence of one run. It is cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct Evidence {
    printed: BTreeMap<NodeId, Rc<VecDeque<Printed>>>,
    /// The last request for each pair of leader and follower.
    requests: BTreeMap<(NodeId, NodeId), Repeated>,
}

/// The text that a guest printed in one step.
#[derive(Clone, Debug)]
pub struct Printed {
    /// The step.
    pub moment: StepTime,
    /// The text.
    pub text: Rc<str>,
    /// The hash of the guest's process after it printed the text. It keeps a text from being recorded twice.
    chain: u64,
}

/// A leader's last request to a follower, and how often in a row it was sent and refused.
#[derive(Clone, Debug)]
struct Repeated {
    call: Rc<Call>,
    sent: u32,
    refused: u32,
}

/// Returns the guest that runs as this server or client; none if the node is down or runs our code.
pub fn guest(world: &World<AnyNode>, node: NodeId) -> Option<&dyn Guest> {
    match world.node(node)? {
        AnyNode::Server(server) => server.guest(),
        AnyNode::Client(client) => client.guest(),
        _ => None,
    }
}

/// Describes a server of a guest that has held a lock for long while others of its goroutines wait, if there
/// is one. Each goroutine has a line of its own.
pub fn deadlock(world: &World<AnyNode>, roster: Roster) -> Option<String> {
    roster.servers().find_map(|node| {
        let held = guest(world, node)?.held_locks(world.clock(node))?;
        blocked(world, node).map(|_| format!("{} {held}", roster.name(node)))
    })
}

fn blocked(world: &World<AnyNode>, node: NodeId) -> Option<String> {
    let [_, stacks] = guest(world, node)?.dump(world.now());
    goroutines::blocked(&stacks)
}

impl Evidence {
    /// Records what a guest printed and sent in the world's last step. If the guest halted, the reason is
    /// recorded as a printed text.
    pub(in crate::cluster) fn observe(&mut self, world: &World<AnyNode>) {
        let step = world.last_step();
        let Some(node) = step.node() else { return };
        let moment = StepTime { step: step.number, at: step.at };
        // A guest reports its last two texts in every step, so those that are recorded already are skipped.
        for (chain, text) in guest(world, node).map_or(&[][..], Guest::printed) {
            if !self.printed(node).rev().take(2).any(|known| known.chain == *chain) {
                self.keep_printed(node, Printed { moment, text: text.clone(), chain: *chain });
            }
        }
        for effect in &step.effects {
            if let Effect::Halt(why) = effect {
                // The guest did not print this text, so there is no hash for it.
                self.keep_printed(node, Printed { moment, text: (**why).into(), chain: 0 });
            }
        }
        for event in &step.events {
            if let WorldEvent::Departed {
                from,
                to,
                body: Message::Kv(kv::Message::Raft(raft::Message::Guest(call))),
                ..
            } = event
            {
                self.count_request(*from, *to, call);
            }
        }
    }

    /// Returns the last texts that a server printed, oldest first, also before a crash.
    pub fn printed(&self, node: NodeId) -> impl DoubleEndedIterator<Item = &Printed> {
        self.printed.get(&node).into_iter().flat_map(|all| all.iter())
    }

    /// Keeps a text that a server printed, and drops the oldest ones beyond [`MAX_TEXTS`] or [`MAX_BYTES`].
    fn keep_printed(&mut self, node: NodeId, printed: Printed) {
        let all = Rc::make_mut(self.printed.entry(node).or_default());
        all.push_back(printed);
        // The last two must stay: the guest still reports them, so they would be recorded again.
        while all.len() > MAX_TEXTS
            || all.len() > 2 && all.iter().map(|one| one.text.len()).sum::<usize>() > MAX_BYTES
        {
            all.pop_front();
        }
    }

    /// Counts how often in a row a leader has sent the same request to a follower, and how often the follower
    /// has refused it. `call` is a message between guests; other sorts of message are ignored.
    fn count_request(&mut self, from: NodeId, to: NodeId, call: &Rc<Call>) {
        match call.kind {
            RpcKind::Heartbeat | RpcKind::Entries | RpcKind::Snapshot => {
                // A request `repeats` another if it has the same method, terms and log indexes, even with
                // more entries.
                let same = self.requests.get(&(from, to)).filter(|last| call.repeats(&last.call));
                let (sent, refused) = same.map_or((1, 0), |last| (last.sent + 1, last.refused));
                self.requests.insert((from, to), Repeated { call: call.clone(), sent, refused });
            }
            // A refusal goes from the follower to the leader, so the pair is reversed.
            RpcKind::Refusal => {
                self.requests
                    .entry((to, from))
                    .and_modify(|last| last.refused = last.sent.min(last.refused + 1));
            }
            _ => {}
        }
    }

    /// Returns true if the leader repeats a request that was refused far more often than a slow network could
    /// explain.
    pub fn is_livelocked(&self, world: &World<AnyNode>) -> bool {
        self.requests.iter().any(|(&(from, _), last)| last.refused >= LIVELOCK && leader(world) == Some(from))
    }

    /// Returns `why`, a sentence about a lack of progress. If a server's goroutines wait for a lock, or a
    /// follower is behind, a sentence about that server is appended.
    pub fn explain(&self, why: &str, world: &World<AnyNode>, roster: Roster) -> String {
        let stuck = deadlock(world, roster).or_else(|| {
            roster.servers().find_map(|node| Some(format!("{} {}", roster.name(node), blocked(world, node)?)))
        });
        match stuck.or_else(|| self.describe_lagging_follower(world, roster)) {
            Some(cause) => format!("{}. {cause}.", why.trim_end_matches('.')),
            None => why.into(),
        }
    }

    /// Describes the reachable follower that is furthest behind, with the leader's last request to it. A
    /// follower that keeps refusing a request is preferred. Returns none if there is no leader or no such
    /// follower.
    fn describe_lagging_follower(&self, world: &World<AnyNode>, roster: Roster) -> Option<String> {
        let leader = leader(world)?;
        let leader_last_index = server(world, leader)?.raft.log.last_index();
        let followers = Quorum::of(world, roster).reached(leader).into_iter().filter_map(|node| {
            Some((node, server(world, node)?.raft.last_applied, self.requests.get(&(leader, node))?))
        });
        let (node, applied, Repeated { call, sent, refused }) = followers
            .filter(|(_, applied, last)| *applied < leader_last_index || last.refused >= NOTABLE_REPEATS)
            .min_by_key(|(_, applied, last)| (last.refused < NOTABLE_REPEATS, *applied))?;
        // `outline` formats the request's method and the fields that say where in the log it begins.
        let (name, leader, call) = (roster.name(node), roster.name(leader), call.outline());
        let what = match (*sent >= NOTABLE_REPEATS, *refused) {
            (false, _) => format!("last sent it {call}"),
            (true, 0) => format!("has sent it the same request {sent} times: {call}"),
            (true, _) => format!(
                "has sent it the same request {sent} times, and it has refused {refused} of them: {call}"
            ),
        };
        Some(format!("{name} is behind: it has delivered up to index {applied}. Its leader {leader} {what}"))
    }

    /// Returns the lines of a debugging report: what the servers printed last, ordered by step, and then the
    /// stacks of the goroutines of each server that waits for a lock.
    pub fn trace(&self, world: &World<AnyNode>, roster: Roster) -> Vec<String> {
        let printed_by = |node| self.printed(node).map(move |one| (node, one));
        let mut all: Vec<(NodeId, &Printed)> = world.ids().flat_map(printed_by).collect();
        sort::by_key(&mut all, |(_, one)| one.moment);

        let mut lines = Vec::new();
        for (node, Printed { moment: StepTime { step, at }, text, .. }) in all {
            lines
                .extend(text.lines().map(|line| format!("{}, step {step}, {at}: {line}", roster.name(node))));
        }
        for (node, guest) in roster.servers().filter_map(|node| Some((node, guest(world, node)?))) {
            // `tell` returns the guest's state and the stacks of its goroutines.
            let [_, stacks] = guest.dump(world.now());
            if goroutines::blocked(&stacks).is_some() {
                let stacks = goroutines::grouped(&stacks);
                lines.extend(stacks.iter().map(|line| format!("{}, at the end: {line}", roster.name(node))));
            }
        }
        lines
    }
}
