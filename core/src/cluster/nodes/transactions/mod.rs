//! Two-phase commit in a cluster: the configuration of its nodes, the descriptions of their steps, and the
//! check that all agree.

pub(crate) mod promises;

use super::node_kind::{GenericView, NamedRequest, Naming, NodeKind, Setup};
use super::phrases::{Names, Phrase, Sentence, Topic, one};
use super::turn::Turn;
use crate::check::{Property, Verdicts};
use crate::cluster::config::Config as Cluster;
use crate::node::{Input, NodeId};
use crate::protocols::two_phase_commit::{
    Config, Manager, Message, Participant, REMEMBERED, State, Transaction, UserRequest,
};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

fn node_config(setup: &Setup<'_>) -> Config {
    // Node 0 is only a placeholder: a cluster with participants always has a manager.
    let manager = setup.all::<Manager>().first().copied().unwrap_or(NodeId(0));
    Config { manager, participants: setup.all::<Participant>(), rules: setup.rules() }
}

impl Phrase for Message {
    fn phrase(&self) -> String {
        format!("{} on transaction {}", one(self), self.transaction())
    }
}

fn decision_verb(commit: bool) -> &'static str {
    if commit { "commits" } else { "aborts" }
}

impl NodeKind for Manager {
    const NAMING: Naming = Naming::Names(&["manager"]);
    type Checker = ();

    /// Returns 1 if the cluster has participants, because they need one manager; otherwise 0.
    fn count(cluster: &Cluster) -> u16 {
        u16::from(cluster.other("participant") > 0)
    }

    /// Returns the one request that a user can make to the manager: to begin a transaction.
    fn asks() -> Vec<NamedRequest<UserRequest>> {
        [NamedRequest { name: "begin", title: "Begin a transaction", request: UserRequest }].into()
    }

    fn config(_: NodeId, setup: &Setup<'_>) -> Config {
        node_config(setup)
    }

    fn rules_off(config: &Config) -> Vec<&'static str> {
        config.rules.names_off().collect()
    }

    /// Returns the manager's state for the page: each open transaction with its phase and the participants
    /// that have answered.
    fn show(view: &Manager, names: Names<'_>) -> Option<GenericView> {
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
        Some(GenericView { role: role.into(), number: view.ledger.begun, fields: open.collect() })
    }

    /// Describes the manager's step in one sentence: a new transaction, a vote that it got, or a decision
    /// that it sent.
    fn describe_turn(turn: &Turn<'_, Manager>, names: Names<'_>) -> Sentence {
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

impl NodeKind for Participant {
    const NAMING: Naming = Naming::Letter('P');
    const COUNT_LINE: Option<(&'static str, &'static str)> = Some((
        "participants 3",
        "how many participants of two-phase commit there are. The cluster then has a manager too",
    ));
    type Checker = BTreeMap<Transaction, BTreeMap<NodeId, State>>;

    fn count(cluster: &Cluster) -> u16 {
        cluster.other("participant")
    }

    /// Returns the one request that a user can make to a participant: to vote no on the next transaction.
    fn asks() -> Vec<NamedRequest<UserRequest>> {
        [NamedRequest { name: "refuse", title: "Vote no next time", request: UserRequest }].into()
    }

    fn config(_: NodeId, setup: &Setup<'_>) -> Config {
        node_config(setup)
    }

    fn rules_off(config: &Config) -> Vec<&'static str> {
        config.rules.names_off().collect()
    }

    /// Returns the participant's state for the page: its last eight transactions. The state of the latest is
    /// its label.
    fn show(view: &Participant, _: Names<'_>) -> Option<GenericView> {
        let name = |state| match state {
            State::Prepared => "prepared",
            State::Aborted => "aborted",
            State::Committed => "committed",
        };
        let mut fields =
            view.records.iter().rev().map(|(&number, &state)| (number, name(state))).take(8).peekable();
        let (number, role) = fields.peek().copied().unwrap_or((0, "idle"));
        let fields = fields.map(|(number, state)| (format!("transaction {number}"), state.into()));
        Some(GenericView { role: role.into(), number, fields: fields.collect() })
    }

    /// Describes the participant's step in one sentence: its vote, the decision that it followed, or that it
    /// is blocked.
    fn describe_turn(turn: &Turn<'_, Participant>, names: Names<'_>) -> Sentence {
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

    /// Reports a violation if a transaction committed at one participant and aborted at another, or committed
    /// before all had voted. `checker` has each participant's state for the latest transactions, and is updated
    /// here.
    fn check(checker: &mut Self::Checker, node: NodeId, after: &Participant, verdicts: &mut Verdicts) {
        // When `checker` is full, transactions before its first one were dropped from it, and are not checked
        // again.
        let oldest = checker
            .first_key_value()
            .filter(|_| checker.len() >= REMEMBERED)
            .map_or(0, |(&oldest, _)| oldest);
        for (&number, &state) in after.records.range(oldest..) {
            let states = checker.entry(number).or_default();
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
        while checker.len() > REMEMBERED {
            checker.pop_first();
        }
    }
}

#[cfg(test)]
mod tests;
