//! Two-phase commit: a manager and its participants end each transaction in the same way, all committed or all aborted.
//!
//! The protocol is that of Bernstein, Hadzilacos and Goodman, *Concurrency Control and Recovery in Database Systems*, chapter 7.
//! First the [`Manager`] asks every [`Participant`] for its vote. Then it tells them the decision: commit if all voted yes, abort
//! otherwise. A participant saves its vote before it sends it, and the manager does the same with its decision, so both survive a
//! crash. A participant that voted yes may not decide alone, so it waits while the manager is down: two-phase commit *blocks*.
//!
//! Left out: what the transactions do, and participants that ask each other for the decision (§7.4).

pub(crate) mod promises;

use super::part::{Ask, Called, Part, Setup, Shown};
use super::turn::Turn;
use super::words::{Names, Phrase, Sentence, Topic, one};
use crate::base::time::{Span, Time};
use crate::check::{Property, Verdicts};
use crate::cluster::config::Config as Cluster;
use crate::node::{self, FileOp, Files, Input, Node, NodeId, Outbox};
use crate::protocols::mapreduce::Nothing;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// A transaction's number, from 1.
pub type Transaction = u64;

/// Time-out after which a node asks again, and the manager gives up on missing votes.
const RETRY_TIMEOUT: (Span, Span) = (Span::millis(400), Span::millis(600));

/// A participant remembers this many ended transactions, so that a late copy of a message finds them ended.
const REMEMBERED: usize = 64;

crate::base::rules::rules! {
    VoteLogged "vote-logged" Safety "Bernstein et al. §7.4"
        "A participant saves its yes before it votes, so a crash cannot let it abort what the others commit.";
    DecisionLogged "decision-logged" Safety "Bernstein et al. §7.4"
        "The manager saves its decision before it tells the participants, so a crash cannot let it decide otherwise.";
}

/// The configuration of both kinds of node: their ids, and the rules that are on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Config {
    manager: NodeId,
    participants: Rc<[NodeId]>,
    rules: Rules,
}

impl Config {
    /// Builds the configuration from the cluster's manager, participants and rules.
    fn new(setup: &Setup<'_>) -> Config {
        // Node 0 is only a placeholder: a cluster with participants always has a manager.
        let manager = setup.all::<Manager>().first().copied().unwrap_or(NodeId(0));
        Config { manager, participants: setup.all::<Participant>(), rules: setup.rules() }
    }
}

/// A message between the manager and a participant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Message {
    /// The manager asks for a vote.
    Prepare(Transaction),
    /// A participant votes; true for yes.
    Vote(Transaction, bool),
    /// The manager tells its decision; true for commit.
    Decision(Transaction, bool),
    /// A participant has the decision on its disk.
    Done(Transaction),
    /// A participant that voted yes asks for the decision.
    Inquiry(Transaction),
}

crate::base::notes::notes! {
    Undecided "Not answered: the votes are not all there.";
    Late "Ignored: the transaction has gone on without this message.";
}

/// The timer of either node: an answer is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename = "retry")]
pub struct Retry;

/// The file of either node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct File;

/// A user's request. The manager begins a transaction; a participant will vote no on the next one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Please;

impl Message {
    fn transaction(self) -> Transaction {
        match self {
            Message::Prepare(number) | Message::Done(number) | Message::Inquiry(number) => number,
            Message::Vote(number, _) | Message::Decision(number, _) => number,
        }
    }
}

impl node::Message for Message {
    node::kinds! {
        // The arguments are the kind's class for random draws, its name, and the letter on its mark on the page.
        Message::Prepare(_) => request(0, "request for a vote", "P");
        Message::Vote(_, true) => reply(1, "yes vote", "+");
        Message::Vote(_, false) => reply(1, "no vote", "–");
        Message::Decision(_, true) => request(2, "commit", "C");
        Message::Decision(_, false) => request(2, "abort", "A");
        Message::Done(_) => reply(3, "receipt", "+");
        Message::Inquiry(_) => request(4, "inquiry", "I");
    }
}

impl Phrase for Message {
    fn phrase(&self) -> String {
        format!("{} on transaction {}", one(self), self.transaction())
    }
}

/// The state of a transaction at one participant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum State {
    /// The participant voted yes and does not know the decision.
    Prepared,
    /// It aborted, by the decision or by its own no.
    Aborted,
    /// It committed.
    Committed,
}

/// A participant's durable state: the state of each transaction.
pub type Records = BTreeMap<Transaction, State>;

/// The manager's durable state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Ledger {
    /// The last transaction that began.
    begun: Transaction,
    /// The transactions that have not ended everywhere, each with the decision if there is one.
    open: BTreeMap<Transaction, Option<bool>>,
}

impl node::Content for Ledger {}
impl node::Content for Records {}

/// The manager asks for votes and decides. Its view is its whole state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Manager {
    config: Config,
    ledger: Ledger,
    /// The participants that have answered, for each open transaction: with a yes before the decision, with a receipt after it.
    answered: BTreeMap<Transaction, BTreeSet<NodeId>>,
    /// The last transaction whose missing votes count as no at the next time-out.
    overdue: Transaction,
}

/// A participant votes, and follows the manager's decision. Its view is its whole state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Participant {
    config: Config,
    records: Records,
    /// True if it will vote no on the next transaction.
    refuses: bool,
}

impl Manager {
    /// Sends a message to each participant that has not answered yet, after the ledger is on the disk.
    fn send_to_unanswered(&self, message: Message, out: &mut impl Outbox<Manager>) {
        let answered = self.answered.get(&message.transaction());
        // True if this participant has not answered in the transaction's current phase.
        let silent = |participant: &&NodeId| answered.is_none_or(|answered| !answered.contains(participant));
        for &participant in self.config.participants.iter().filter(silent) {
            out.send(participant, message);
        }
    }

    /// Saves the decision on a transaction, and sends it to all participants.
    fn decide(&mut self, transaction: Transaction, commit: bool, out: &mut impl Outbox<Manager>) {
        self.answered.remove(&transaction);
        self.ledger.open.insert(transaction, Some(commit));
        // A user can switch this rule off, to see what a crash then breaks.
        if self.config.rules.has(Rule::DecisionLogged) {
            out.write([FileOp::Put(File, self.ledger.clone())].into());
        }
        self.send_to_unanswered(Message::Decision(transaction, commit), out);
    }

    /// Handles a participant's message. A no vote aborts the transaction, the last yes vote commits it, and the last receipt removes it
    /// from the ledger. An inquiry is answered if there is a decision.
    fn receive(&mut self, from: NodeId, message: Message, out: &mut impl Outbox<Manager>) {
        let transaction = message.transaction();
        // `None`: the transaction is not open. `Some(None)`: votes are being collected. `Some(Some(commit))`: it is decided.
        let decision = self.ledger.open.get(&transaction).copied();
        match (message, decision) {
            (Message::Vote(_, false), Some(None)) => self.decide(transaction, false, out),
            (Message::Vote(_, true), Some(None)) | (Message::Done(_), Some(Some(_))) => {
                let answered = self.answered.entry(transaction).or_default();
                answered.insert(from);
                if answered.len() < self.config.participants.len() {
                    return;
                }
                if decision == Some(None) {
                    return self.decide(transaction, true, out);
                }
                self.answered.remove(&transaction);
                self.ledger.open.remove(&transaction);
                out.write([FileOp::Put(File, self.ledger.clone())].into());
            }
            (Message::Inquiry(_), Some(Some(yes))) => out.send(from, Message::Decision(transaction, yes)),
            (Message::Inquiry(_), Some(None)) => out.note(Note::Undecided),
            _ => out.note(Note::Late),
        }
    }

    /// Aborts transactions with overdue votes, and sends decisions again to participants that have not acknowledged them. Sets the timer
    /// again while a transaction is open.
    fn retry(&mut self, out: &mut impl Outbox<Manager>) {
        for (transaction, decision) in self.ledger.open.clone() {
            match decision {
                None if transaction <= self.overdue => self.decide(transaction, false, out),
                None => {}
                Some(commit) => self.send_to_unanswered(Message::Decision(transaction, commit), out),
            }
        }
        // Every transaction that has begun by now aborts at the next time-out if it still lacks votes.
        self.overdue = self.ledger.begun;
        if !self.ledger.open.is_empty() {
            out.set_timer(Retry, RETRY_TIMEOUT);
        }
    }
}

impl Node for Manager {
    type Config = Config;
    type Message = Message;
    type Timer = Retry;
    type Request = Please;
    type Output = Nothing;
    type File = File;
    type Content = Ledger;
    type View = Manager;
    type Note = Note;

    /// Boots from the saved ledger. A crash loses the votes, so every transaction without a decision is overdue.
    fn boot(config: &Config, durable: &Files<Manager>) -> Manager {
        let ledger = durable.get(&File).cloned().unwrap_or_default();
        Manager { config: config.clone(), overdue: ledger.begun, ledger, answered: BTreeMap::new() }
    }

    /// Handles one input. A user's request (`Call`) begins a transaction: the manager saves it and asks all participants for their votes.
    fn handle(&mut self, _: Time, input: Input<Manager>, out: &mut impl Outbox<Manager>) {
        match input {
            Input::Start | Input::Timer(Retry) => self.retry(out),
            Input::Message { from, body } => self.receive(from, body, out),
            Input::Call { .. } => {
                // While another transaction is open, the timer is already running.
                if self.ledger.open.is_empty() {
                    out.set_timer(Retry, RETRY_TIMEOUT);
                }
                self.ledger.begun += 1;
                self.ledger.open.insert(self.ledger.begun, None);
                out.write([FileOp::Put(File, self.ledger.clone())].into());
                self.send_to_unanswered(Message::Prepare(self.ledger.begun), out);
            }
            Input::Configure(config) => self.config = config,
        }
    }

    fn view(&self) -> Manager {
        self.clone()
    }
}

impl Participant {
    /// Saves a transaction's new state, and forgets the oldest ended one beyond [`REMEMBERED`].
    fn record(&mut self, transaction: Transaction, state: State, out: &mut impl Outbox<Participant>) {
        self.records.insert(transaction, state);
        let ended = self.records.iter().filter(|(_, state)| **state != State::Prepared);
        if let Some((&oldest, _)) = ended.clone().next()
            && ended.count() > REMEMBERED
        {
            self.records.remove(&oldest);
        }
        // A user can switch the rule off. Then a yes vote is not saved, and a crash loses it.
        if state != State::Prepared || self.config.rules.has(Rule::VoteLogged) {
            out.write([FileOp::Put(File, self.records.clone())].into());
        }
    }

    /// Handles a message of the manager: votes on a new transaction, or saves a decision and acknowledges it. Ignores other messages.
    fn receive(&mut self, message: Message, out: &mut impl Outbox<Participant>) {
        let (manager, transaction) = (self.config.manager, message.transaction());
        // True if the transaction is older than all that are remembered, so it has ended and its record was dropped.
        let forgotten =
            self.records.len() >= REMEMBERED && self.records.keys().all(|&known| known > transaction);
        match (message, self.records.get(&transaction)) {
            (Message::Prepare(_), None) if !forgotten => {
                let yes = !core::mem::take(&mut self.refuses);
                self.record(transaction, if yes { State::Prepared } else { State::Aborted }, out);
                out.send(manager, Message::Vote(transaction, yes));
                out.set_timer(Retry, RETRY_TIMEOUT);
            }
            (Message::Decision(_, commit), state) => {
                if !forgotten && state.is_none_or(|&state| state == State::Prepared) {
                    self.record(transaction, if commit { State::Committed } else { State::Aborted }, out);
                }
                out.send(manager, Message::Done(transaction));
            }
            _ => out.note(Note::Late),
        }
    }
}

impl Node for Participant {
    type Config = Config;
    type Message = Message;
    type Timer = Retry;
    type Request = Please;
    type Output = Nothing;
    type File = File;
    type Content = Records;
    type View = Participant;
    type Note = Note;

    /// Boots from the saved records. A crash loses a user's request to vote no.
    fn boot(config: &Config, durable: &Files<Participant>) -> Participant {
        let records = durable.get(&File).cloned().unwrap_or_default();
        Participant { config: config.clone(), records, refuses: false }
    }

    /// Handles one input. At a start or a time-out, the participant asks for the decision on each prepared transaction. A user's request
    /// (`Call`) makes it vote no next time.
    fn handle(&mut self, _: Time, input: Input<Participant>, out: &mut impl Outbox<Participant>) {
        match input {
            Input::Start | Input::Timer(Retry) => {
                for (&transaction, _) in self.records.iter().filter(|(_, state)| **state == State::Prepared) {
                    out.send(self.config.manager, Message::Inquiry(transaction));
                    out.set_timer(Retry, RETRY_TIMEOUT);
                }
            }
            Input::Message { body, .. } => self.receive(body, out),
            Input::Call { .. } => self.refuses = true,
            Input::Configure(config) => self.config = config,
        }
    }

    fn view(&self) -> Participant {
        self.clone()
    }
}

fn decision_verb(commit: bool) -> &'static str {
    if commit { "commits" } else { "aborts" }
}

impl Part for Manager {
    const CALLED: Called = Called::Names(&["manager"]);
    type Judge = ();

    /// Returns 1 if the cluster has participants, because they need one manager; otherwise 0.
    fn count(cluster: &Cluster) -> u16 {
        u16::from(cluster.other("participant") > 0)
    }

    /// Returns the one request that a user can make to the manager: to begin a transaction.
    fn asks() -> Vec<Ask<Please>> {
        [Ask { name: "begin", title: "Begin a transaction", request: Please }].into()
    }

    fn config(_: NodeId, setup: &Setup<'_>) -> Config {
        Config::new(setup)
    }

    fn rules_off(config: &Config) -> Vec<&'static str> {
        config.rules.names_off().collect()
    }

    /// Returns the manager's state for the page: each open transaction with its phase and the participants that have answered.
    fn show(view: &Manager, names: Names<'_>) -> Option<Shown> {
        let open = view.ledger.open.iter().map(|(number, decision)| {
            let answered = view.answered.get(number).into_iter().flatten().map(|&node| names.of(node));
            let answered = answered.collect::<Vec<_>>().join(", ");
            let (state, what) = match decision {
                None => ("voting", "yes from"),
                Some(commit) => (decision_verb(*commit), "acknowledged by"),
            };
            let answered = if answered.is_empty() { "none" } else { &answered };
            (format!("transaction {number}"), format!("{state}; {what} {answered}"))
        });
        // The label on the page is the phase of the latest open transaction.
        let role = view.ledger.open.values().next_back();
        let role = role.map_or("idle", |decision| decision.map_or("voting", decision_verb));
        Some(Shown { role: role.into(), number: view.ledger.begun, fields: open.collect() })
    }

    /// Describes the manager's step in one sentence: a new transaction, a vote that it got, or a decision that it sent.
    fn tell(turn: &Turn<'_, Manager>, names: Names<'_>) -> Sentence {
        let name = names.of(turn.node);
        let decision = turn.sent.iter().find_map(|(_, message)| match message {
            Message::Decision(number, commit) => Some((number, decision_verb(*commit))),
            _ => None,
        });
        let text = match (&turn.input, decision) {
            (Input::Call { .. }, _) => format!("{name} began a transaction: it asks for votes."),
            (Input::Message { from, body: Message::Inquiry(_) }, Some((number, decided))) => {
                format!("{name} told {} that transaction {number} {decided}.", names.of(*from))
            }
            (Input::Message { body: Message::Vote(_, true), .. }, Some((number, _))) => {
                format!("{name} has the last yes: transaction {number} commits.")
            }
            (Input::Message { from, body: Message::Vote(_, false) }, Some((number, _))) => {
                format!("{} voted no, so {name} decided that transaction {number} aborts.", names.of(*from))
            }
            (Input::Timer(_) | Input::Start, Some((number, decided))) => {
                format!("{name} has waited long enough: transaction {number} {decided}.")
            }
            (Input::Message { from, body: Message::Vote(number, true) }, None) => {
                format!("{name} has {}'s yes to transaction {number}.", names.of(*from))
            }
            _ => return Sentence::quiet(format!("{name} has nothing to decide.")),
        };
        Sentence::new(Topic::Client, "two-phase commit §7.4", text)
    }
}

impl Part for Participant {
    const CALLED: Called = Called::Letter('P');
    type Judge = BTreeMap<Transaction, BTreeMap<NodeId, State>>;

    fn count(cluster: &Cluster) -> u16 {
        cluster.other("participant")
    }

    /// Returns the one request that a user can make to a participant: to vote no on the next transaction.
    fn asks() -> Vec<Ask<Please>> {
        [Ask { name: "refuse", title: "Vote no next time", request: Please }].into()
    }

    fn config(_: NodeId, setup: &Setup<'_>) -> Config {
        Config::new(setup)
    }

    fn rules_off(config: &Config) -> Vec<&'static str> {
        config.rules.names_off().collect()
    }

    /// Returns the participant's state for the page: its last eight transactions. The state of the latest is its label.
    fn show(view: &Participant, _: Names<'_>) -> Option<Shown> {
        let name = |state| match state {
            State::Prepared => "prepared",
            State::Aborted => "aborted",
            State::Committed => "committed",
        };
        let mut fields =
            view.records.iter().rev().map(|(&number, &state)| (number, name(state))).take(8).peekable();
        let (number, role) = fields.peek().copied().unwrap_or((0, "idle"));
        let fields = fields.map(|(number, state)| (format!("transaction {number}"), state.into()));
        Some(Shown { role: role.into(), number, fields: fields.collect() })
    }

    /// Describes the participant's step in one sentence: its vote, the decision that it followed, or that it is blocked.
    fn tell(turn: &Turn<'_, Participant>, names: Names<'_>) -> Sentence {
        let name = names.of(turn.node);
        let text = match (&turn.input, turn.after) {
            (Input::Call { .. }, _) => format!("{name} will vote no on the next transaction."),
            (Input::Message { body: Message::Prepare(number), .. }, Some(after)) => {
                match after.records.get(number) {
                    Some(State::Prepared) => {
                        format!("{name} votes yes on transaction {number}: it can no longer abort alone.")
                    }
                    _ => format!("{name} votes no on transaction {number}, and aborts it."),
                }
            }
            (Input::Message { body: Message::Decision(number, commit), .. }, Some(_)) => {
                format!("{name} {} transaction {number}, as the manager decided.", decision_verb(*commit))
            }
            (Input::Timer(_), _) if !turn.sent.is_empty() => {
                format!("{name} voted yes and knows no decision: it is blocked, and asks the manager.")
            }
            _ => return Sentence::quiet(format!("{name} has nothing to do.")),
        };
        Sentence::new(Topic::Client, "two-phase commit §7.4", text)
    }

    /// Reports a violation if a transaction committed at one participant and aborted at another, or committed before all had voted. `seen`
    /// has each participant's state for the latest transactions, and is updated here.
    fn judge(seen: &mut Self::Judge, node: NodeId, after: &Participant, verdicts: &mut Verdicts) {
        // When `seen` is full, transactions before its first one were dropped from it, and are not checked again.
        let oldest =
            seen.first_key_value().filter(|_| seen.len() >= REMEMBERED).map_or(0, |(&oldest, _)| oldest);
        for (&number, &state) in after.records.range(oldest..) {
            let states = seen.entry(number).or_default();
            let is_unchanged = states.insert(node, state) == Some(state);
            if is_unchanged || state == State::Prepared {
                continue;
            }
            if let Some((&other, _)) =
                states.iter().find(|(_, other)| **other != state && **other != State::Prepared)
            {
                verdicts.broken(Property::SameDecision, &[node, other], || {
                    format!(
                        "transaction {number} committed at one of these participants and aborted at the other"
                    )
                });
            }
            if let Some(&silent) = after.config.participants.iter().find(|one| !states.contains_key(one))
                && state == State::Committed
            {
                verdicts.broken(Property::EveryVoteCounts, &[node, silent], || {
                    format!("transaction {number} committed, and one participant has not voted")
                });
            }
        }
        while seen.len() > REMEMBERED {
            seen.pop_first();
        }
    }
}

#[cfg(test)]
mod tests;
