//! The tester of lab 2. It controls and observes a Raft cluster, and acts as the host of its servers.

use super::agreement::{Agreement, Poll};
use super::cause::{self, UnmetCondition};
use super::churn::Churn;
use super::delivery::{Deliveries, Order};
use super::harness::{Harness, Lab, TestResult, id};
use super::{Setup, Test};
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::evidence::guest;
use splitbrain::cluster::nodes::{Output, View};
use splitbrain::cluster::{Act, AnyNode, Config};
use splitbrain::node::{Effect, NodeId};
use splitbrain::protocols::kv::Text;
use splitbrain::protocols::kv::guest::{Guest, GuestOptions};
use splitbrain::protocols::kv::server::Host;
use splitbrain::protocols::raft;
use splitbrain::protocols::raft::log::{Index, Term};
use splitbrain::sim::{Cause, Fault, World, WorldEvent};

/// A running test of lab 2.
pub(super) type Tester = Harness<Lab2>;

/// How long the tester waits for `Start`. A server may hold its lock during a call, which takes up to seven
/// seconds in MIT's tests.
const START_TIMEOUT: Span = Span::secs(30);

/// What the tester records besides the simulated world.
pub(super) struct Lab2 {
    connected: Vec<bool>,
    deliveries: Deliveries,
    clients: Vec<(Time, Client)>,
    seen_by_clients: Vec<Text>,
    /// True if the tester takes a snapshot every ten entries.
    snapshots: bool,
    /// The snapshots to take after this step: of which server, and up to which index.
    due: Vec<(NodeId, Index)>,
    /// The server whose snapshots stay due, because its service is slow.
    held_service: Option<NodeId>,
    /// What `Start` has returned since the tester called it: the index and the term, or none from a server
    /// that does not lead.
    #[allow(clippy::option_option, reason = "the outer option is empty while `Start` has not returned")]
    started: Option<Option<(Index, Term)>>,
}

/// A client that runs in parallel with the test.
enum Client {
    Agreement(Agreement),
    Churn(Churn),
}

impl Lab for Lab2 {
    /// Checks what servers delivered in the last step, and notes which snapshots are due.
    fn observe(&mut self, world: &World<AnyNode>) -> Result<(), UnmetCondition> {
        let step = world.last_step();
        // A server has booted in this step.
        if let Cause::Start { node, .. } = &step.cause
            && let Some(View::Server(view)) = world.view(*node)
        {
            self.deliveries.booted(node.index(), view.raft.snapshot.as_deref())?;
        }
        // The answer of `Start` leaves the server only when its write is durable, but is among the effects at
        // once.
        for effect in &step.effects {
            match effect {
                Effect::Output(Output::Server(raft::Output::Accepted { index, term })) => {
                    self.started = Some(Some((*index, *term)))
                }
                Effect::Output(Output::Server(raft::Output::NotLeader { .. })) => self.started = Some(None),
                _ => {}
            }
        }
        for event in &step.events {
            let WorldEvent::Handed { node, output: Output::Server(output) } = event else { continue };
            // A user's own Raft (a guest) may deliver a snapshot that ends at the last delivered index. Many
            // do so after a restart, and MIT's tester allows it.
            let may_repeat = guest(world, *node).is_some();
            if !self.deliveries.record_output(node.index(), output, may_repeat)? {
                continue;
            }
            // A program that was built with an earlier Go file of ours reads on while its snapshot is due.
            if self.held_service == Some(*node) && matches!(output, raft::Output::Snapshot { .. }) {
                self.due.clear();
            }
            // The tester takes its snapshots at the indexes 9, 19, 29 and so on.
            if let raft::Output::Apply { index, .. } = output
                && self.snapshots
                && (index + 1) % 10 == 0
            {
                self.due.push((*node, *index));
            }
        }
        Ok(())
    }

    /// Returns the snapshots to take as actions.
    fn due(&mut self) -> Vec<Act> {
        let ready = self.due.extract_if(.., |(node, _)| Some(*node) != self.held_service);
        ready.map(|(node, index)| Act::Snapshot { node, index }).collect()
    }

    /// Returns the earliest time at which one of the test's parallel clients acts.
    fn next_client(&self) -> Option<Time> {
        self.clients.iter().map(|&(due, _)| due).min()
    }

    /// Lets the client that is due first take its next step.
    fn ask_client(harness: &mut Tester) -> TestResult<()> {
        let clients = &mut harness.lab.clients;
        let next = clients.iter().enumerate().map(|(position, &(due, _))| (due, position)).min();
        let Some((_, position)) = next else { return Ok(()) };
        let (_, mut client) = clients.remove(position);
        let next_turn = match &mut client {
            Client::Agreement(agreement) => match agreement.poll(harness)? {
                Poll::Again(at) => Some(at),
                Poll::Done(_) => None,
            },
            Client::Churn(churn) => churn.poll(harness)?,
        };
        match (next_turn, client) {
            (Some(at), client) => harness.lab.clients.insert(position, (at, client)),
            (None, Client::Churn(churn)) => harness.lab.seen_by_clients.extend(churn.seen()),
            (None, Client::Agreement(_)) => {}
        }
        Ok(())
    }

    fn clients_have_ended(&self) -> bool {
        self.clients.is_empty()
    }

    /// Returns the number of log indexes at which a command was delivered.
    fn commits(&self) -> u64 {
        self.deliveries.all().len() as u64
    }
}

impl Tester {
    /// Creates a world for this test. `snapshots` is true if the tester takes snapshots.
    /// Random numbers depend on `seed` and on `position`, the test's position among all tests.
    pub(super) fn new<'a>(
        test: &Test,
        snapshots: bool,
        position: u64,
        seed: u64,
        setup: impl Into<Setup<'a>>,
    ) -> Result<Tester, String> {
        let config = Config {
            servers: test.servers,
            clients: 0,
            workers: 0,
            max_raft_state: None,
            // The servers hand their committed commands to the tester, and not to a key/value service.
            host: Host::Tester,
            // Options that apply only if the servers run a user's own Raft.
            seating: GuestOptions::new(snapshots),
            ..Config::default()
        };
        let setup = setup.into();
        let order = match (snapshots, setup.year) {
            (false, _) => Order::NoGaps,
            (true, ..=2021) => Order::IgnoresRepeats,
            (true, _) => Order::Consecutive,
        };
        let lab = Lab2 {
            connected: vec![true; usize::from(test.servers)],
            deliveries: Deliveries::new(test.servers, order, setup.options.course_only),
            clients: Vec::new(),
            seen_by_clients: Vec::new(),
            snapshots,
            due: Vec::new(),
            held_service: None,
            started: None,
        };
        Harness::open(config, position, seed, setup, lab)
    }

    pub(super) fn any_server(&mut self) -> usize {
        self.random_below(self.servers() as u32) as usize
    }

    /// Returns a random number as a command. It is different each time.
    pub(super) fn random_command(&mut self) -> Text {
        // 63 bits, as in MIT's tests.
        let number = self.next_rng().draw() >> 1;
        if !self.is_mit_run() {
            return format!("{number}").into();
        }
        // A guest gets its commands as texts. In gob's encoding five characters take as many bytes as MIT's
        // number.
        (0..5)
            .map(|position| char::from(b'0' + (number >> (6 * position) & 63) as u8))
            .collect::<String>()
            .into()
    }
}

/// Control of the network and the servers.
impl Tester {
    pub(super) fn is_connected(&self, server: usize) -> bool {
        self.lab.connected[server]
    }

    pub(super) fn connected(&self) -> impl Iterator<Item = usize> {
        (0..self.servers()).filter(|&server| self.is_connected(server))
    }

    /// Disconnects a server from all others, in both directions.
    pub(super) fn disconnect(&mut self, server: usize) -> TestResult<()> {
        self.lab.connected[server] = false;
        self.act(Fault::Isolate { node: id(server) })
    }

    /// Connects a server to all connected servers.
    pub(super) fn connect(&mut self, server: usize) -> TestResult<()> {
        self.lab.connected[server] = true;
        let group: Vec<NodeId> = self.connected().map(id).collect();
        self.act(if group.len() == self.servers() {
            Fault::Heal
        } else {
            // This opens the links within the group. The links of all other servers stay cut.
            Fault::Partition { groups: vec![group] }
        })
    }

    pub(super) fn disconnect_each(&mut self, servers: &[usize]) -> TestResult<()> {
        servers.iter().try_for_each(|&server| self.disconnect(server))
    }

    pub(super) fn connect_each(&mut self, servers: &[usize]) -> TestResult<()> {
        servers.iter().try_for_each(|&server| self.connect(server))
    }

    pub(super) fn restart_and_connect(&mut self, servers: &[usize]) -> TestResult<()> {
        servers.iter().try_for_each(|&server| self.restart(server).and_then(|()| self.connect(server)))
    }

    /// Returns the number of running servers.
    pub(super) fn running_count(&self) -> usize {
        (0..self.servers()).filter(|&server| self.is_up(server)).count()
    }

    /// Disconnects and stops a server.
    pub(super) fn crash(&mut self, server: usize) -> TestResult<()> {
        self.settle()?;
        self.disconnect(server)?;
        self.stop_server(server)
    }

    /// Starts a server with the state that it has persisted, after stopping it if it is running. The server
    /// stays disconnected.
    pub(super) fn restart(&mut self, server: usize) -> TestResult<()> {
        self.crash(server)?;
        self.act(Fault::Restart { node: id(server) })?;
        // `Start` must not reach the server before it has booted.
        if self.is_mit_run() { self.settle() } else { Ok(()) }
    }

    /// Keeps a server's service from calling `Snapshot`. No time may pass while such a call is due, because
    /// the service in a user's program waits for it for only a millisecond.
    pub(super) fn hold_service(&mut self, server: usize) {
        self.lab.held_service = Some(id(server));
    }

    /// Returns true if the held service is about to call `Snapshot`.
    pub(super) fn is_snapshot_due(&self) -> bool {
        !self.lab.due.is_empty()
    }

    /// Lets the held service call `Snapshot`.
    pub(super) fn release_service(&mut self) -> TestResult<()> {
        self.lab.held_service = None;
        self.run_follow_up_actions()
    }

    /// Gives a command to a server. Returns the command's index and the term if the server is a leader. A
    /// server that is not a leader would refuse the command, so it is asked only in a run as in MIT's tests.
    pub(super) fn start(&mut self, server: usize, command: &Text) -> TestResult<Option<(Index, Term)>> {
        if !(self.leads(server) || self.is_mit_run() && self.is_up(server)) {
            return Ok(None);
        }
        self.lab.started = None;
        self.act(Act::Start { node: id(server), command: command.clone() })?;
        // A guest's `Start` may have to wait for a lock.
        let latest = self.now() + START_TIMEOUT;
        while self.lab.started.is_none() && self.step_until(latest)? {}
        match self.lab.started {
            // MIT's tester takes the index -1 for a refusal.
            Some(_)
                if guest(self.world(), id(server))
                    .and_then(Guest::started_at)
                    .is_some_and(i64::is_negative) =>
            {
                Ok(None)
            }
            Some(answer) => Ok(answer),
            None => self.fail_stalled(
                cause::Cause::StartHangs,
                &format!("S{} does not return from Start", server + 1),
            ),
        }
    }

    /// Gives a command to every running server. Returns the last server that accepted it and for which
    /// `is_eligible` is true, with the command's index.
    pub(super) fn start_everywhere(
        &mut self,
        command: &Text,
        is_eligible: impl Fn(&Tester, usize) -> bool,
    ) -> TestResult<Option<(usize, Index)>> {
        let mut last_accepted = None;
        for server in 0..self.servers() {
            if let Some((index, _)) = self.start(server, command)?
                && is_eligible(self, server)
            {
                last_accepted = Some((server, index));
            }
        }
        Ok(last_accepted)
    }

    /// Starts a parallel client that offers `command` and waits for `servers` servers to deliver it. With
    /// `retry` it tries repeatedly.
    pub(super) fn begin_agreement(&mut self, command: Text, servers: usize, retry: bool) {
        let agreement = Agreement::new(self, command, servers, retry);
        self.lab.clients.push((self.now(), Client::Agreement(agreement)));
    }

    /// Starts a parallel client with the number `me`, which gives commands to the leader until it is told to
    /// stop.
    pub(super) fn begin_churn(&mut self, me: u64) {
        self.lab.clients.push((self.now(), Client::Churn(Churn::new(me))));
    }

    /// Returns the commands that finished clients saw delivered.
    pub(super) fn seen_by_clients(&mut self) -> Vec<Text> {
        core::mem::take(&mut self.lab.seen_by_clients)
    }
}

/// Observation of the servers.
impl Tester {
    pub(super) fn term(&self, server: usize) -> Option<Term> {
        self.view(server).map(|view| view.raft.current_term)
    }

    /// Returns the terms of all running servers.
    pub(super) fn terms(&self) -> impl Iterator<Item = Term> {
        (0..self.servers()).filter_map(|server| self.term(server))
    }

    pub(super) fn n_committed(&self, index: Index) -> usize {
        self.lab.deliveries.committed(index)
    }

    pub(super) fn delivered(&self, index: Index) -> Option<&Text> {
        self.lab.deliveries.at(index)
    }
}
