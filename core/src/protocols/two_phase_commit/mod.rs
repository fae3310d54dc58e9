//! Two-phase commit: a manager and its participants end each transaction in the same way, all committed or
//! all aborted.
//!
//! The protocol is that of Bernstein, Hadzilacos and Goodman, *Concurrency Control and Recovery in Database
//! Systems*, chapter 7. First the [`Manager`] asks every [`Participant`] for its vote. Then it tells them the
//! decision: commit if all voted yes, abort otherwise. A participant saves its vote before it sends it, and
//! the manager does the same with its decision, so both survive a crash. A participant that voted yes may not
//! decide alone, so it waits while the manager is down: two-phase commit *blocks*.
//!
//! Left out: what the transactions do, and participants that ask each other for the decision (§7.4).

use crate::base::time::{Span, Time};
use crate::node::{self, FileOp, Files, Input, Node, NodeId, Nothing, Outbox};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::rc::Rc;
use serde::{Deserialize, Serialize};

/// A transaction's number, from 1.
pub(crate) type Transaction = u64;

/// Timeout after which a node asks again, and the manager gives up on missing votes.
const RETRY_TIMEOUT: (Span, Span) = (Span::millis(400), Span::millis(600));

/// A participant remembers this many ended transactions, so that a late copy of a message finds them ended.
pub(crate) const REMEMBERED: usize = 64;

crate::base::rules::rules! {
    VoteLogged "vote-logged" Safety "Bernstein et al. §7.4"
        "A participant saves its yes vote to disk before it sends it, so it cannot abort after a crash while the others commit.";
    DecisionLogged "decision-logged" Safety "Bernstein et al. §7.4"
        "The manager saves its decision to disk before it tells the participants, so it cannot decide differently after a crash.";
}

/// The configuration of both kinds of node: their ids, and the rules that are on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Config {
    pub(crate) manager: NodeId,
    pub(crate) participants: Rc<[NodeId]>,
    pub(crate) rules: Rules,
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
pub struct UserRequest;

impl Message {
    pub(crate) fn transaction(self) -> Transaction {
        match self {
            Message::Prepare(number) | Message::Done(number) | Message::Inquiry(number) => number,
            Message::Vote(number, _) | Message::Decision(number, _) => number,
        }
    }
}

impl node::Message for Message {
    node::kinds! {
        // The arguments are the kind's class for random draws, its name, and the letter on its mark on the
        // page.
        Message::Prepare(_) => request(0, "request for a vote", "P");
        Message::Vote(_, true) => reply(1, "yes vote", "+");
        Message::Vote(_, false) => reply(1, "no vote", "–");
        Message::Decision(_, true) => request(2, "commit", "C");
        Message::Decision(_, false) => request(2, "abort", "A");
        Message::Done(_) => reply(3, "receipt", "+");
        Message::Inquiry(_) => request(4, "inquiry", "I");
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
    pub(crate) begun: Transaction,
    /// The transactions that have not ended everywhere, each with the decision if there is one.
    pub(crate) open: BTreeMap<Transaction, Option<bool>>,
}

impl node::Content for Ledger {}
impl node::Content for Records {}

/// The manager asks for votes and decides. Its view is its whole state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Manager {
    config: Config,
    pub(crate) ledger: Ledger,
    /// The participants that have answered, for each open transaction: with a yes before the decision, with a
    /// receipt after it.
    pub(crate) answered: BTreeMap<Transaction, BTreeSet<NodeId>>,
    /// The last transaction whose missing votes count as no at the next timeout.
    overdue: Transaction,
}

/// A participant votes, and follows the manager's decision. Its view is its whole state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Participant {
    pub(crate) config: Config,
    pub(crate) records: Records,
    /// True if it will vote no on the next transaction.
    pub(crate) refuses: bool,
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
        if self.config.rules.obeys(Rule::DecisionLogged) {
            out.write([FileOp::Put(File, self.ledger.clone())].into());
        }
        self.send_to_unanswered(Message::Decision(transaction, commit), out);
    }

    /// Handles a participant's message. A no vote aborts the transaction, the last yes vote commits it, and
    /// the last receipt removes it from the ledger. An inquiry is answered if there is a decision.
    fn receive(&mut self, from: NodeId, message: Message, out: &mut impl Outbox<Manager>) {
        let transaction = message.transaction();
        // `None`: the transaction is not open. `Some(None)`: votes are being collected. `Some(Some(commit))`:
        // it is decided.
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

    /// Aborts transactions with overdue votes, and sends decisions again to participants that have not
    /// acknowledged them. Sets the timer again while a transaction is open.
    fn retry(&mut self, out: &mut impl Outbox<Manager>) {
        for (transaction, decision) in self.ledger.open.clone() {
            match decision {
                None if transaction <= self.overdue => self.decide(transaction, false, out),
                None => {}
                Some(commit) => self.send_to_unanswered(Message::Decision(transaction, commit), out),
            }
        }
        // Every transaction that has begun by now aborts at the next timeout if it still lacks votes.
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
    type Request = UserRequest;
    type Output = Nothing;
    type File = File;
    type Content = Ledger;
    type View = Manager;
    type Note = Note;

    /// Boots from the saved ledger. A crash loses the votes, so every transaction without a decision is
    /// overdue.
    fn boot(config: &Config, durable: &Files<Manager>) -> Manager {
        let ledger = durable.get(&File).cloned().unwrap_or_default();
        Manager { config: config.clone(), overdue: ledger.begun, ledger, answered: BTreeMap::new() }
    }

    /// Handles one input. A user's request (`Call`) begins a transaction: the manager saves it and asks all
    /// participants for their votes.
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
        if state != State::Prepared || self.config.rules.obeys(Rule::VoteLogged) {
            out.write([FileOp::Put(File, self.records.clone())].into());
        }
    }

    /// Handles a message of the manager: votes on a new transaction, or saves a decision and acknowledges it.
    /// Ignores other messages.
    fn receive(&mut self, message: Message, out: &mut impl Outbox<Participant>) {
        let (manager, transaction) = (self.config.manager, message.transaction());
        // True if the transaction is older than all that are remembered, so it has ended and its record was
        // dropped.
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
    type Request = UserRequest;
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

    /// Handles one input. At a start or a timeout, the participant asks for the decision on each prepared
    /// transaction. A user's request (`Call`) makes it vote no next time.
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
