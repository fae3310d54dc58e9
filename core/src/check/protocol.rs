//! Checks the properties of a user's protocol: invariants (`always`) after every step, and liveness (`eventually`) after the faults.
//!
//! A property is a function of the fields that it reads, so it is checked again only when one of them has changed. In a set of fields, bit
//! `n` stands for field `n` of the nodes' state, and the bit `ASKED` for the client's list of requests and answers.

use super::Verdicts;
use crate::base::time::{Span, Time};
use crate::node::NodeId;
use crate::protocols::scripted::interpreter::{ASKED, Verdict};
use crate::protocols::scripted::{Data, Program, ProtocolError, State};
use crate::protocols::scripted::{client, node};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::{String, ToString as _};
use alloc::vec::Vec;

/// An `eventually` property is checked when there has been no fault and no new request for this long.
pub const RECOVERY_TIME: Span = Span::secs(10);

/// The property that every protocol makes without saying so.
pub const NO_NODE_FAILS: &str = "no node fails";

/// The most fields, and the most requests, that the sentence about a broken property lists.
const LISTED: usize = 4;

/// The length at which that sentence cuts a value off, in bytes.
const VALUE: usize = 60;

/// The checker of a protocol's properties.
#[derive(Clone, Debug)]
pub struct ProtocolChecker {
    program: Program,
    /// The state of each node. A node that is down has the state with which it would start again.
    states: Vec<State>,
    client: client::View,
    /// The list `asked`, written from `client`.
    asked: Rc<str>,
    /// For each property, the set of fields that it read when it was last checked.
    reads: Vec<u64>,
    /// The set of fields that have changed since then.
    changed: u64,
    /// The time of the last fault or request; none if the `eventually` properties have been checked since.
    disturbed: Option<Time>,
    /// The first error with which a node has crashed.
    failure: Option<Rc<ProtocolError>>,
    /// The number of messages that nodes have sent to other nodes.
    messages: u64,
}

impl ProtocolChecker {
    /// Creates the checker for nodes that have not started yet.
    pub fn new(program: &Program) -> ProtocolChecker {
        ProtocolChecker {
            program: program.clone(),
            states: (0..program.nodes()).map(|_| program.initial().clone()).collect(),
            client: client::View::default(),
            asked: "[]".into(),
            // All bits are set, so that every `always` property is checked the first time.
            reads: program.properties().iter().map(|_| u64::MAX).collect(),
            changed: u64::MAX,
            disturbed: Some(Time::ZERO),
            failure: None,
            messages: 0,
        }
    }

    /// Returns the user's protocol, whose properties are checked.
    pub fn program(&self) -> &Program {
        &self.program
    }

    /// Returns the state of each node. A node that is down has the state with which it would start again.
    pub fn states(&self) -> &[State] {
        &self.states
    }

    /// Returns the view of one node. A node that is down has the state with which it would start again.
    pub fn view(&self, id: NodeId) -> node::View {
        node::View { program: self.program.clone(), id, state: self.states[id.index()].clone() }
    }

    /// Returns the first error with which a node has crashed.
    pub fn failure(&self) -> Option<&ProtocolError> {
        self.failure.as_deref()
    }

    /// Returns the number of messages that nodes have sent to other nodes.
    pub fn messages(&self) -> u64 {
        self.messages
    }

    /// Returns all requests with their answers.
    pub fn client(&self) -> &client::View {
        &self.client
    }

    /// Returns the fields that the property with this name read when it was last checked: bit `n` stands for field `n`.
    /// All bits are set before its first check, and none for an unknown name.
    pub fn read_by(&self, property: &str) -> u64 {
        self.program
            .properties()
            .iter()
            .zip(&self.reads)
            .find(|(name, _)| **name == property)
            .map_or(0, |(_, &read)| read)
    }

    /// Returns true if the `eventually` properties have been checked, and no fault or request has come since.
    pub fn is_settled(&self) -> bool {
        self.disturbed.is_none()
    }

    /// Returns true if it is time to check the `eventually` properties: the client plans no more requests, and `RECOVERY_TIME` has passed
    /// since the last fault or request. The caller must also check that no fault lasts.
    pub fn is_due(&self, now: Time) -> bool {
        self.client.planned == 0 && self.disturbed.is_some_and(|since| now.since(since) >= RECOVERY_TIME)
    }

    /// Records a node's new state and which fields have changed, so that the properties that read them are checked again.
    pub fn saw_node(&mut self, node: NodeId, state: &State) {
        self.changed |= self.states[node.index()].difference(state);
        self.states[node.index()] = state.clone();
    }

    /// Records the client's new state. A new request restarts the wait for the `eventually` properties.
    pub fn saw_client(&mut self, view: &client::View, now: Time) {
        if view.requests > self.client.requests {
            self.saw_fault(now);
        }
        (self.client, self.asked) = (view.clone(), view.list());
        self.changed |= ASKED;
    }

    /// Records that a node has sent so many messages to other nodes.
    pub fn saw_messages(&mut self, count: u64) {
        self.messages += count;
    }

    /// Records a fault or another act on the cluster, which restarts the wait for the `eventually` properties.
    pub fn saw_fault(&mut self, now: Time) {
        self.disturbed = Some(now);
    }

    /// Records and reports that a node has crashed by an error of its own.
    pub fn saw_failure(&mut self, node: NodeId, error: &ProtocolError, verdicts: &mut Verdicts) {
        self.failure.get_or_insert_with(|| Rc::new(error.clone()));
        ProtocolChecker::report_failure(node, &error.to_string(), verdicts);
    }

    /// Reports that a node has crashed by an error of its own. `why` is the error as a text.
    pub fn report_failure(node: NodeId, why: &str, verdicts: &mut Verdicts) {
        verdicts.claim_broken(NO_NODE_FAILS, &[node], || format!("{} crashed: {why}", name(node.index())));
    }

    /// Checks the `always` properties that hold so far and have read a field that has changed.
    pub fn check_invariants(&mut self, verdicts: &mut Verdicts) {
        let changed = core::mem::take(&mut self.changed);
        if changed != 0 {
            let due: Vec<u8> = self
                .properties(true)
                .filter(|&property| self.reads[usize::from(property)] & changed != 0)
                .collect();
            self.check(due, verdicts);
        }
    }

    /// Checks the `eventually` properties. They are not due again until after the next fault or request.
    pub fn check_liveness(&mut self, verdicts: &mut Verdicts) {
        self.disturbed = None;
        self.check(self.properties(false).collect(), verdicts);
    }

    /// Returns true if the property with this index is true now, even if it is not due. False if it throws.
    pub fn is_true(&self, property: u8) -> bool {
        self.program
            .check(&[property], &self.states, &self.asked)
            .is_ok_and(|results| results.iter().all(|one| one.holds))
    }

    /// Runs the properties on the current state, and returns the first error in their code; none if there is none, even if a property is
    /// false. `eventually` properties are run only if `is_settled`.
    pub fn error(&self) -> Option<ProtocolError> {
        let claims: Vec<u8> =
            self.properties(true).chain(self.properties(false).filter(|_| self.is_settled())).collect();
        match self.program.check(&claims, &self.states, &self.asked) {
            Ok(results) => results.into_iter().find_map(|verdict| verdict.said?.err()),
            Err(error) => Some(error),
        }
    }

    /// Returns the indexes of the `always` properties, or those of the `eventually` properties if `always` is false.
    fn properties(&self, always: bool) -> impl Iterator<Item = u8> {
        let all = (0..=u8::MAX).zip(&self.program.outline().claims);
        all.filter(move |(_, property)| property.is_always == always).map(|(index, _)| index)
    }

    /// Checks the properties with these indexes that are not broken yet. Reports those that fail, and records which fields each has read.
    fn check(&mut self, mut due: Vec<u8>, verdicts: &mut Verdicts) {
        let names = self.program.properties();
        due.retain(|&property| verdicts.named(names[usize::from(property)]).is_none());
        if due.is_empty() {
            return;
        }
        let check = |claims: &[u8]| self.program.check(claims, &self.states, &self.asked);
        // The verdict for a property that could not be run to its end: it counts as broken.
        let failed =
            |error: ProtocolError| [Verdict { holds: false, read: 0, said: Some(Err(error)) }].into();
        // If one property exceeds a limit of the interpreter, the call fails for all properties. Then each is checked alone, so that the
        // others are not blamed.
        let one_by_one =
            |_| due.iter().flat_map(|&property| check(&[property]).unwrap_or_else(failed)).collect();
        let results: Vec<Verdict> = check(&due).unwrap_or_else(one_by_one);
        for (property, Verdict { holds, read, said }) in due.into_iter().map(usize::from).zip(results) {
            self.reads[property] = read;
            if !holds {
                // `said` is the property's own explanation, or the error in its code. Without either, describe the fields that it read.
                verdicts.claim_broken(names[property], &[], || match said {
                    Some(said) => said.unwrap_or_else(|error| error.to_string()),
                    None => self.describe(read),
                });
            }
        }
    }

    /// Describes the values of the fields whose bits are set in `read`: `learner.chosen is "red" at N1 and N2, "blue" at N3`.
    fn describe(&self, read: u64) -> String {
        let fields =
            self.program.outline().fields.iter().enumerate().filter(|(field, _)| read >> field & 1 == 1);
        let fields =
            fields.take(LISTED).map(|(field, about)| format!("{} is {}", about.name, self.values(field)));
        let parts: Vec<String> = fields.chain(self.requests().filter(|_| read & ASKED != 0)).collect();
        if parts.is_empty() { "the property returned false".into() } else { parts.join("; ") }
    }

    /// Describes the values of the field with this index, each with the nodes that have it: `"red" at N1 and N2, "blue" at N3`.
    fn values(&self, field: usize) -> String {
        let mut values: Vec<(&Data, Vec<String>)> = Vec::new();
        for (node, state) in self.states.iter().enumerate() {
            match values.iter_mut().find(|(value, _)| **value == state.0[field]) {
                Some((_, nodes)) => nodes.push(name(node)),
                None => values.push((&state.0[field], [name(node)].into())),
            }
        }
        let is_same = values.len() == 1;
        let parts = values.iter().take(LISTED + 1).map(|(value, nodes)| match is_same {
            true => format!("{} everywhere", value.short(VALUE)),
            false => format!("{} at {}", value.short(VALUE), listed(nodes)),
        });
        parts.collect::<Vec<_>>().join(", ")
    }

    /// Lists the last requests with their answers; none if there are no requests.
    fn requests(&self) -> Option<String> {
        let last = self.client.asked.iter().rev().take(LISTED).map(|(_, asked)| {
            let request = asked.request.short(VALUE);
            match &asked.answer {
                // The program answered without a value: `null` or `{}`.
                Some(answer) if answer.value.is_nothing() => format!("{request} was answered"),
                Some(answer) => format!("{request} was answered with {}", answer.value.short(VALUE)),
                None => format!("{request} has no answer"),
            }
        });
        let mut last: Vec<String> = last.collect();
        last.reverse();
        Some(last.join(", ")).filter(|list| !list.is_empty())
    }
}

/// Joins names as in a sentence: `N1, N2 and N3`.
fn listed(names: &[String]) -> String {
    match names {
        [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        names => names.concat(),
    }
}

fn name(node: usize) -> String {
    format!("N{}", node + 1)
}
