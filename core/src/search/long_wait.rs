//! Looks for the shortest run in which a client waits longer than a limit for an answer.
//!
//! In each run a client reads a key while single servers crash, pause or are cut off. The client itself is
//! left alone, since one fault would then always be enough. Of two runs the one with fewer faults is shorter,
//! and then the one with fewer steps. The runs are drawn at random, so a shorter one may exist.

use super::random::StartState;
use crate::base::time::{Span, Time};
use crate::cluster::nodes::View;
use crate::cluster::{Act, AnyNode, Monitor};
use crate::node::NodeId;
use crate::sim::timeline::SavedRun;
use crate::sim::{Fault, Status, World};
use crate::swarm::play::{Observer, Play, Turn};
use crate::swarm::rng::Rng;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The state of the search between two runs.
#[derive(Clone, Debug)]
pub struct LongWait {
    /// The moment from which all runs go on, with the client's operation under way.
    start: Play,
    wait: Wait,
    /// The first time at which the client has waited too long.
    deadline: Time,
    rng: Rng,
    shortest: Option<(Vec<Fault>, Play)>,
}

/// Follows one operation of a client.
#[derive(Clone, Copy, Debug)]
struct Wait {
    client: NodeId,
    /// The number of the operation, once the client has begun it.
    number: Option<u64>,
    is_over: bool,
}

impl Observer for Wait {
    /// Marks the wait as over once the client's operation is no longer pending.
    fn see(&mut self, world: &World<AnyNode>, _: &Monitor) {
        let Some(View::Client(view)) = world.view(self.client) else { return };
        let pending = view.pending.as_ref().map(|pending| pending.number);
        // The first pending operation that is seen is the one that is followed.
        self.number = self.number.or(pending);
        self.is_over |= pending.is_none() || pending != self.number;
    }
}

impl LongWait {
    /// Creates a search from the moment `start` for a wait longer than `limit`.
    /// A pending wait of the first running client counts from `start`.
    ///
    /// # Errors
    /// If the limit is not between 1 ms and a minute, or no client is running.
    pub fn new(start: &StartState, limit: Span) -> Result<LongWait, String> {
        if !(Span::millis(1)..=Span::secs(60)).contains(&limit) {
            return Err(format!("a wait of {limit} cannot be searched for: use 1 ms to 60 s"));
        }
        if start.config().protocol.is_some() {
            return Err("this searches the key/value service: for a protocol, declare a property that limits `waited` in `asked`".into());
        }
        let mut start = start.play();
        let client =
            start.monitor.roster().clients().find(|&client| start.world.status(client) == Status::Up);
        let client = client.ok_or("no client is running: restart one, or begin a new run with a client")?;
        let mut wait = Wait { client, number: None, is_over: false };
        // `wait` sees the steps of this action, and takes the number of the client's pending operation from
        // them.
        start.act(Act::Get { client, key: "x".into() }, None, &mut wait);
        if wait.number.is_none() {
            return Err("the clients of this run take no operations".into());
        }
        let deadline = start.world.now() + limit + Span::micros(1);
        Ok(LongWait { start, wait, deadline, rng: Rng::new(0, 0), shortest: None })
    }

    /// Tries one more run, and keeps it if it is the shortest with a long wait. Returns false if no run can
    /// be shorter, because the client waits that long without any fault.
    pub fn advance(&mut self) -> bool {
        let (mut play, mut wait) = (self.start.clone(), self.wait);
        let mut servers: Vec<NodeId> = play.monitor.roster().servers().collect();
        servers.retain(|&server| play.world.status(server) == Status::Up);
        // A run with more faults than the shortest one so far cannot be shorter.
        let max_faults = self.faults().map_or(servers.len(), <[Fault]>::len);
        let mut faults = Vec::new();
        for _ in 0..self.rng.between(0, max_faults as u32) {
            let pause = self.draw_pause();
            if !still_waits((play.world.now() + pause).min(self.deadline), &mut play, &mut wait) {
                return true;
            }
            let node = servers.swap_remove(self.rng.below(servers.len() as u32) as usize);
            let kinds = [Fault::Crash { node }, Fault::Pause { node }, Fault::Isolate { node }];
            let fault = &kinds[self.rng.below(3) as usize];
            play.act(fault.clone().into(), None, &mut wait);
            faults.push(fault.clone());
        }
        if still_waits(self.deadline, &mut play, &mut wait) {
            let runs = self.shortest.take().into_iter().chain([(faults, play)]);
            self.shortest = runs.min_by_key(|(faults, play)| (faults.len(), play.world.steps()));
        }
        self.faults() != Some(&[])
    }

    /// Returns the client that waits.
    pub fn client(&self) -> NodeId {
        self.wait.client
    }

    /// Returns the faults of the shortest run so far; none if the client was always answered in time.
    pub fn faults(&self) -> Option<&[Fault]> {
        self.shortest.as_ref().map(|(faults, _)| &faults[..])
    }

    /// Returns the shortest run so far, which ends as soon as the client has waited too long; none if no such
    /// run was found.
    pub fn saved_run(&self) -> Option<SavedRun<Monitor>> {
        self.shortest.as_ref().map(|(_, play)| play.saved_run())
    }

    /// Draws the time before the next fault: zero, up to a few message latencies, or up to two election
    /// timeouts.
    fn draw_pause(&mut self) -> Span {
        let config = &self.start.plan.config;
        let longest =
            [0, config.longest_latency().0 * 4, config.election_timeout.1.0 * 2][self.rng.below(3) as usize];
        self.rng.within(Span::ZERO, Span(longest))
    }
}

/// Advances `play` to the time `until`, and returns true if the client still waits then. Stops and returns
/// false when it has its answer.
fn still_waits(until: Time, play: &mut Play, wait: &mut Wait) -> bool {
    // Each `turn` takes one step and shows it to `wait`. It returns `Over` at `plan.end`.
    play.plan.end = until;
    while !wait.is_over && play.turn(wait) != Turn::Over {}
    !wait.is_over
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::Config;
    use crate::sim::timeline::Timeline;

    /// Searches from the second second of a cluster of five servers.
    fn search(clients: u16, limit: Span) -> Result<LongWait, String> {
        let mut run = Timeline::open(Config { clients, workers: 0, ..Config::default() })?;
        while run.step(Time(2_000_000)) {}
        let mut search = LongWait::new(&StartState::at(&run), limit)?;
        let _ = (0..300).all(|_| search.advance());
        Ok(search)
    }

    #[test]
    fn a_short_wait_needs_no_fault_an_election_one_and_a_long_wait_a_majority() {
        for (limit, faults) in [(Span::millis(5), 0), (Span::millis(300), 1), (Span::secs(20), 3)] {
            let search = search(1, limit).unwrap();
            assert_eq!(search.faults().unwrap().len(), faults, "{limit}");
            let mut run = Timeline::from_saved_run(search.saved_run().unwrap()).unwrap();
            while run.step(search.deadline) {}
            let operation = run.system().operations().latest().next().unwrap();
            assert!(operation.returned.is_none() && run.now().at.since(operation.called.at) > limit);
            assert_eq!(run.mismatch(), None);
        }
    }

    #[test]
    fn it_needs_a_client_and_a_limit_in_range() {
        assert!(search(0, Span::secs(1)).unwrap_err().contains("no client"));
        assert!(search(1, Span::secs(61)).unwrap_err().contains("1 ms to 60 s"));
    }
}
