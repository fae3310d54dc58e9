//! Benchmark of model checking: with our Raft, and with a tiny protocol that the crate
//! `stateright` also searches. Both must then count the same number of states.

use crate::measure::{Row, cpu_seconds};
use serde::Serialize;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::{Config, Monitor};
use splitbrain::node::{Content, Files, Input, Kind, Message, Node, NodeId, Outbox};
use splitbrain::search::model_checking::{Limits, ModelChecker, NodeBehavior, Search};
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain::sim::{Quality, Settings, World};

/// How many servers the tiny protocol has, and the last term for which one stands.
pub(crate) const VOTERS: u8 = 3;
pub(crate) const LAST_TERM: u8 = 1;

/// The whole state of a server. In each term it votes for the first candidate that asks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub(crate) struct Voter {
    term: u8,
    votes: u8,
    /// Each message changes the state, because `stateright` leaves out messages that change nothing.
    received: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub(crate) enum VoteMessage {
    Ask(u8),
    Yes(u8),
}

impl Voter {
    /// Stands for the next term. Returns true if it may stand again.
    pub(crate) fn campaign(&mut self) -> (VoteMessage, bool) {
        self.term += 1;
        self.votes = 1;
        (VoteMessage::Ask(self.term), self.term < LAST_TERM)
    }

    /// Returns the answer to a message, if there is one.
    pub(crate) fn handle_message(&mut self, message: VoteMessage) -> Option<VoteMessage> {
        self.received += 1;
        match message {
            VoteMessage::Ask(term) if term > self.term => {
                (self.term, self.votes) = (term, 0);
                Some(VoteMessage::Yes(term))
            }
            VoteMessage::Yes(term) if term == self.term => {
                self.votes += 1;
                None
            }
            _ => None,
        }
    }
}

impl Message for VoteMessage {
    fn kind(&self) -> &'static Kind {
        const { &Kind::request(0, "told", "T") }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Nothing;

impl Content for Nothing {}

impl Node for Voter {
    type Config = NodeId;
    type Message = VoteMessage;
    type Timer = ();
    type Request = ();
    type Output = ();
    type File = ();
    type Content = Nothing;
    type View = Voter;
    type Note = ();

    fn boot(_: &NodeId, _: &Files<Self>) -> Self {
        Voter::default()
    }

    fn handle(&mut self, _: Time, input: Input<Self>, out: &mut impl Outbox<Self>) {
        match input {
            Input::Message { from, body } => {
                if let Some(answer) = self.handle_message(body) {
                    out.send(from, answer);
                }
            }
            Input::Timer(()) => {
                let (message, again) = self.campaign();
                // It does not know its own id, so it also sends to itself.
                (0..u16::from(VOTERS)).for_each(|to| out.send(NodeId(to), message));
                if again {
                    out.set_timer((), (Span(1), Span(1)));
                }
            }
            _ => out.set_timer((), (Span(1), Span(1))),
        }
    }

    fn view(&self) -> Voter {
        *self
    }
}

pub(crate) fn rows() -> Vec<Row> {
    vec![raft(), voters()]
}

/// Three servers of our Raft from their first start, with every checker: only the order of messages and
/// timeouts.
fn raft() -> Row {
    let config = Config { servers: 3, clients: 0, workers: 0, ..Config::default() };
    let mut run: Timeline<Monitor> = Timeline::open(config).expect("it is a cluster");
    run.seek(Target { at: Time(0), step: None }, &mut || true);
    let limits = Limits { depth: 10, ..Limits::default() };
    let mut search = Search::open(run, limits).expect("it can be searched");
    let (seconds, ()) = cpu_seconds(|| while !search.advance(10_000) {});
    let (states, bytes) = (search.progress().states, search.bytes());
    let row =
        Row::new("model checking: Raft, 3 servers, 10 events", f64::from(states) / seconds, "states/CPU s");
    row.aim("500000").peers(format!(
        "{states} states, {} bytes each; stateright's own Raft: 487000",
        bytes / u64::from(states)
    ))
}

fn voters() -> Row {
    let latency = (Span::secs(3_600), Span::secs(3_600));
    let settings = Settings { seed: 1, quality: Quality::perfect(latency), disk_latency: (Span(0), Span(0)) };
    let mut world: World<Voter> = World::new((0..u16::from(VOTERS)).map(NodeId).collect(), settings);
    while world.step_until(Time(0)).is_some() {}
    let (seconds, states) = cpu_seconds(|| {
        let limits = Limits { depth: u32::MAX, states: u32::MAX, ..Limits::default() };
        let mut orders = ModelChecker::new(&world, limits, (), |_| NodeBehavior::Runs);
        while !orders.advance(10_000) {}
        assert!(orders.progress().complete);
        orders.progress().states
    });
    let row = Row::new("model checking: a tiny protocol", f64::from(states) / seconds, "states/CPU s");
    row.peers(comparison(states))
}

#[cfg(not(feature = "comparisons"))]
fn comparison(states: u32) -> String {
    format!("{states} states")
}

#[cfg(feature = "comparisons")]
fn comparison(states: u32) -> String {
    let (theirs, speed) = crate::stateright_model_checking::states();
    assert_eq!(theirs, states as usize, "both search the same protocol");
    format!("{states} states; stateright, as many: {speed:.0}")
}
