//! Random tests with three servers and three clients. The network loses, repeats and reorders messages.
//! Servers are cut off from the other servers while clients still reach them. Servers and clients crash. In
//! all runs, the clients must see a single store.
//!
//! All clients append to one key and read it. Every appended text is different. So the final value shows
//! which appends took effect, how often and in which order, and which appends each read has seen. This is
//! enough to check linearizability.

use super::harness::*;
use crate::base::rng::{KeyedRng, Ratio};
use crate::base::time::Time;
use crate::node::{Effect, FileOp, Files, Input, Node, NodeId};
use crate::protocols::kv::clerk::{self, Clerk, Output, Request};
use crate::protocols::kv::server::{self, Server};
use crate::protocols::kv::{Message, Op, Reply, Rule, Rules, Session, Text};
use crate::protocols::raft;
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

const OPERATIONS: u64 = 20;
const ROUGH: u64 = 4_000;
const RECOVERY: u64 = 40_000;

/// A node with its disk and its timers. Its writes are durable at once.
struct Host<N: Node> {
    id: NodeId,
    config: N::Config,
    node: N,
    disk: Files<N>,
    armed: BTreeSet<N::Timer>,
}

struct Cluster {
    servers: Vec<Host<Server>>,
    clerks: Vec<Host<Clerk>>,
    flights: Vec<(NodeId, NodeId, Message)>,
    /// The server that is cut off from the other servers, if any.
    cut: Option<NodeId>,
    rng: KeyedRng,
    now: u64,
    history: Vec<(u64, Output)>,
    asked_for: [u64; 3],
}

impl<N: Node> Host<N> {
    fn new(id: NodeId, config: N::Config) -> Host<N> {
        let disk = Files::<N>::new();
        Host { id, node: N::boot(&config, &disk), config, disk, armed: BTreeSet::new() }
    }

    /// Gives the node one input, carries out its writes and timers, and returns all effects. The cluster
    /// handles messages and outputs.
    fn handle(&mut self, now: u64, input: Input<N>) -> Vec<Effect<N>> {
        let mut effects = Vec::new();
        self.node.handle(Time(now), input, &mut effects);
        for effect in &effects {
            match effect {
                Effect::Write(batch) => {
                    for operation in batch {
                        if let FileOp::Put(file, content) = operation {
                            self.disk.insert(file.clone(), content.clone());
                        }
                    }
                }
                Effect::SetTimer { which, .. } => drop(self.armed.insert(*which)),
                Effect::CancelTimer(which) => drop(self.armed.remove(which)),
                _ => {}
            }
        }
        effects
    }

    fn crash_and_restart(&mut self, now: u64) -> Vec<Effect<N>> {
        self.node = N::boot(&self.config, &self.disk);
        self.armed.clear();
        self.handle(now, Input::Start)
    }
}

impl Cluster {
    fn new(seed: u64, rules: Rules) -> Cluster {
        let server = |id| {
            Host::new(
                id,
                server::Config {
                    raft: raft_config(id),
                    max_raft_state: None,
                    service: crate::protocols::kv::Service::Sessions,
                    reads: server::Reads::Log,
                    rules,
                    host: server::Host::Service,
                    guests: None,
                },
            )
        };
        let clerk = |id| Host::new(id, clerk::Config { rules, ..clerk_config(id) });
        let mut cluster = Cluster {
            servers: [S1, S2, S3].map(server).into(),
            clerks: [C1, C2, NodeId(5)].map(clerk).into(),
            flights: Vec::new(),
            cut: None,
            rng: KeyedRng::new(seed),
            now: 0,
            history: Vec::new(),
            asked_for: [0; 3],
        };
        for index in 0..3 {
            cluster.server(index, Input::Start);
            cluster.clerk(index, Input::Start);
        }
        cluster
    }

    fn server(&mut self, index: usize, input: Input<Server>) {
        let host = &mut self.servers[index];
        let effects = host.handle(self.now, input);
        self.enact_server(index, effects);
    }

    fn enact_server(&mut self, index: usize, effects: Vec<Effect<Server>>) {
        let from = self.servers[index].id;
        for effect in effects {
            if let Effect::Send { to, body } = effect {
                self.flights.push((from, to, body));
            }
        }
    }

    fn clerk(&mut self, index: usize, input: Input<Clerk>) {
        let effects = self.clerks[index].handle(self.now, input);
        self.enact_clerk(index, effects);
    }

    fn enact_clerk(&mut self, index: usize, effects: Vec<Effect<Clerk>>) {
        let from = self.clerks[index].id;
        for effect in effects {
            match effect {
                Effect::Send { to, body } => self.flights.push((from, to, body)),
                Effect::Output(output) => self.history.push((self.now, output)),
                _ => {}
            }
        }
    }

    /// Causes one random event. If `rough` is false, no message is lost, and no timer runs out while a
    /// message is on its way.
    fn step(&mut self, rough: bool) {
        self.now += 1;
        let rng = self.rng.key(self.now);
        if rough {
            self.trouble(rng);
        }
        self.ask_for_more(rng);
        if !rough && rng.key(21).happens(Ratio::per_mille(10)) {
            self.look_again();
        }
        let deliver = !rough || rng.key(1).happens(Ratio::per_mille(850));
        if deliver && !self.flights.is_empty() {
            let count = u32::try_from(self.flights.len()).unwrap_or(u32::MAX);
            let flight = self.flights.swap_remove(rng.key(2).below(count) as usize);
            let lost = rough && rng.key(3).happens(Ratio::per_mille(50));
            if rough && rng.key(4).happens(Ratio::per_mille(50)) {
                self.flights.push(flight.clone());
            }
            if !lost {
                self.deliver(flight);
            }
        } else {
            self.fire(rng.key(5), rough);
        }
    }

    fn trouble(&mut self, rng: KeyedRng) {
        if rng.key(10).happens(Ratio::per_mille(8)) {
            self.cut = match self.cut {
                Some(_) => None,
                None => Some(NodeId(rng.key(11).below(3) as u16)),
            };
        }
        if rng.key(12).happens(Ratio::per_mille(3)) {
            let index = rng.key(13).below(3) as usize;
            let effects = self.servers[index].crash_and_restart(self.now);
            self.enact_server(index, effects);
        }
        if rng.key(14).happens(Ratio::per_mille(1)) {
            let index = rng.key(15).below(3) as usize;
            let effects = self.clerks[index].crash_and_restart(self.now);
            self.enact_clerk(index, effects);
        }
    }

    fn ask_for_more(&mut self, rng: KeyedRng) {
        for index in 0..self.clerks.len() {
            if self.asked_for[index] < OPERATIONS && self.clerks[index].node.view().pending.is_none() {
                self.asked_for[index] += 1;
                let key = "x".into();
                let request = if rng.key(20).happens(Ratio::per_mille(500)) {
                    Request::Do(Op::Get { key })
                } else {
                    Request::Do(Op::Append {
                        key,
                        value: format!("<{index}.{}>", self.asked_for[index]).into(),
                    })
                };
                self.clerk(index, Input::Call { request, key: 0 });
            }
        }
    }

    /// Lets a client read once more. A new leader can commit entries of earlier terms only together with an
    /// entry of its own term (§5.4.2), and this read provides one.
    fn look_again(&mut self) {
        if self.clerks[0].node.view().pending.is_none() {
            self.clerk(0, Input::Call { request: Request::Do(get("x")), key: 0 });
        }
    }

    fn deliver(&mut self, (from, to, body): (NodeId, NodeId, Message)) {
        let between_servers = matches!(body, Message::Raft(_));
        if between_servers && (self.cut == Some(from) || self.cut == Some(to)) {
            return;
        }
        let input_place = to.index();
        match input_place.checked_sub(self.servers.len()) {
            None => self.server(input_place, Input::Message { from, body }),
            Some(index) => self.clerk(index, Input::Message { from, body }),
        }
    }

    fn fire(&mut self, rng: KeyedRng, rough: bool) {
        let index = rng.key(1).below(6) as usize;
        match index.checked_sub(3) {
            None => {
                let armed = self.servers[index].armed.first().copied();
                // The election timer rarely runs out here, because its timeout is longer than those of the
                // other timers.
                let patient = armed == Some(raft::Timer::Election)
                    && rng.key(2).happens(Ratio::per_mille(if rough { 900 } else { 980 }));
                if let Some(which) = armed.filter(|_| !patient) {
                    self.servers[index].armed.remove(&which);
                    self.server(index, Input::Timer(which));
                }
            }
            Some(index) => {
                if let Some(which) = self.clerks[index].armed.pop_first() {
                    self.clerk(index, Input::Timer(which));
                }
            }
        }
    }

    fn is_settled(&self) -> bool {
        let applied =
            |host: &Host<Server>| (host.node.view().last_applied, host.node.view().raft.log.last_index());
        let (last_applied, last_index) = applied(&self.servers[0]);
        let looked = self.history.last().is_some_and(|(at, _)| *at > ROUGH);
        looked
            && last_applied == last_index
            && self.servers.iter().all(|host| applied(host) == (last_applied, last_index))
            && self.clerks.iter().all(|host| host.node.view().pending.is_none())
            && self.asked_for.iter().all(|&count| count == OPERATIONS)
    }
}

/// Runs one cluster. Returns an error with a description if a client saw a wrong result or an operation never
/// returned.
fn run(seed: u64, rules: Rules) -> Result<Cluster, String> {
    let mut cluster = Cluster::new(seed, rules);
    for _ in 0..ROUGH {
        cluster.step(true);
    }
    cluster.cut = None;
    for _ in 0..RECOVERY {
        if cluster.is_settled() {
            check(&cluster)?;
            return Ok(cluster);
        }
        cluster.step(false);
    }
    Err("an operation never returned".to_string())
}

/// An operation as its client saw it: when it was called, and when and with which reply it returned.
struct Operation<'a> {
    id: (Session, u64),
    op: &'a Op,
    called: u64,
    returned: Option<(u64, &'a Reply)>,
}

fn operations(history: &[(u64, Output)]) -> Vec<Operation<'_>> {
    let mut operations = Vec::<Operation<'_>>::new();
    for (at, output) in history {
        match output {
            Output::Called { session, number, op } => {
                operations.push(Operation { id: (*session, *number), op, called: *at, returned: None });
            }
            Output::Returned { session, number, reply, .. } => {
                let begun = operations.iter_mut().find(|operation| operation.id == (*session, *number));
                begun.expect("an operation is called before it returns").returned = Some((*at, reply));
            }
        }
    }
    operations
}

fn check(cluster: &Cluster) -> Result<(), String> {
    let stores: Vec<_> = cluster.servers.iter().map(|host| host.node.view()).collect();
    if stores.iter().any(|view| (&view.store, &view.sessions) != (&stores[0].store, &stores[0].sessions)) {
        return Err("replicas differ".to_string());
    }
    let end = stores[0].store.get(&"x".into()).cloned().unwrap_or_default();
    let end = end.as_str();
    // For each operation, the length of the value just after the operation took effect.
    let mut placed = Vec::new();
    for operation in operations(&cluster.history) {
        let length = match (operation.op, operation.returned) {
            (Op::Append { value, .. }, _) if end.matches(value.as_str()).count() > 1 => {
                return Err(format!("{value} took effect twice"));
            }
            (Op::Append { value, .. }, Some(_)) => {
                end.find(value.as_str()).ok_or(format!("{value} returned but is lost"))?
                    + value.as_str().len()
            }
            (Op::Get { .. }, Some((_, Reply::Value(seen))))
                if end.starts_with(seen.as_ref().map_or("", Text::as_str)) =>
            {
                seen.as_ref().map_or(0, |seen| seen.as_str().len())
            }
            (Op::Get { .. }, Some((_, seen))) => {
                return Err(format!("{seen:?} was never the value: it became {end}"));
            }
            _ => continue,
        };
        placed.push((operation, length));
    }
    for (first, length) in &placed {
        for (second, later_length) in &placed {
            let before = first.returned.is_some_and(|(returned, _)| returned < second.called);
            let grows = !second.op.is_read();
            if before && (later_length < length || grows && later_length == length) {
                return Err(format!("{:?} took effect before {:?}, which had returned", second.id, first.id));
            }
        }
    }
    Ok(())
}

fn complaints(rules: Rules, seeds: u64) -> impl Iterator<Item = String> {
    (0..seeds).filter_map(move |seed| run(seed, rules).err().map(|why| format!("seed {seed}: {why}")))
}

#[test]
fn clients_see_one_store_whatever_the_network_does() {
    assert_eq!(complaints(Rules::ALL, 150).collect::<Vec<_>>(), Vec::<String>::new());
}

#[test]
fn that_the_store_is_one_is_seen_because_each_rule_is_kept() {
    let expected = [
        (Rule::DuplicateDetection, "twice"),
        (Rule::ReadsThroughTheLog, "took effect before"),
        (Rule::AnswerAfterApply, "is lost"),
        (Rule::AnswerOnlyOwnOperation, "is lost"),
        (Rule::RetryUntilAnswered, "never returned"),
    ];
    for (rule, why) in expected {
        let is_seen = complaints(without(rule), 150).any(|complaint| complaint.contains(why));
        assert!(is_seen, "without {rule:?}, no complaint says `{why}`");
    }
}

#[test]
fn the_trouble_that_these_stories_are_about_does_happen() {
    let (mut elections, mut retries, mut skipped) = (0, 0, 0);
    for seed in 0..20 {
        let cluster = run(seed, Rules::ALL).unwrap_or_else(|why| panic!("seed {seed}: {why}"));
        let view = cluster.servers[0].node.view();
        elections += view.raft.current_term.0;
        retries +=
            cluster.clerks.iter().map(|host| host.node.view().history.clone()).fold(0, |sum, history| {
                sum + history.recent().filter(|returned| returned.attempts > 1).count()
            });
        let log = view.raft.log.range(0, view.raft.log.last_index());
        let distinct: BTreeSet<_> = log
            .iter()
            .filter_map(|link| link.entry.command())
            .map(|command| (command.session, command.number))
            .collect();
        skipped += log.len() - distinct.len();
    }
    assert!(elections > 100 && retries > 100 && skipped > 10, "{elections} {retries} {skipped}");
}
