//! Checks the properties of a user's protocol: invariants (`always`) after every step, and liveness
//! (`eventually`) after the faults.
//!
//! A property is a function of the fields that it reads, so it is checked again only when one of them has
//! changed. In a set of fields, bit `n` stands for field `n` of the nodes' state, and the bit `ASKED` for the
//! client's list of requests and answers.

mod predicates;
mod values;

use crate::addons::workshop::scripted::declarations::{Condition, Environment, Evaluation};
use crate::addons::workshop::scripted::interpreter::{ASKED, Verdict};
use crate::addons::workshop::scripted::{Program, ProtocolError, State, client, node};
use crate::base::time::{Span, Time};
use crate::check::Verdicts;
use crate::node::NodeId;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::ToString as _;
use alloc::vec::Vec;
use predicates::Predicate;

/// An `eventually` property is checked when there has been no fault and no new request for this long.
pub(crate) const RECOVERY_TIME: Span = Span::secs(10);

/// The property that every protocol has without declaring it.
pub const NO_NODE_FAILS: &str = "no node fails";

/// What a property or a predicate has read, or what has changed.
#[derive(Clone, Copy, Debug, Default)]
struct Reads {
    fields: u64,
    clock: bool,
    is_up: bool,
}

impl Reads {
    const ALL: Reads = Reads { fields: u64::MAX, clock: true, is_up: true };

    fn of(evaluation: &Evaluation) -> Reads {
        Reads { fields: evaluation.verdict.read, clock: evaluation.read_clock, is_up: evaluation.read_is_up }
    }

    fn overlaps(self, other: Reads) -> bool {
        self.fields & other.fields != 0 || self.clock && other.clock || self.is_up && other.is_up
    }
}

/// The checker of a protocol's properties.
#[derive(Clone, Debug)]
pub struct ProtocolChecker {
    program: Program,
    /// The state of each node. A node that is down has the state with which it would start again.
    states: Vec<State>,
    client: client::View,
    /// The list `asked`, written from `client`.
    asked: Rc<str>,
    environment: Environment,
    /// The set of the nodes that have not taken their first step.
    not_started: u32,
    /// What each property read when it was last checked.
    reads: Vec<Reads>,
    /// What has changed since then.
    changed: Reads,
    predicates: Vec<Predicate>,
    /// The first predicate that threw, or was false at the start.
    predicate_error: Option<Rc<ProtocolError>>,
    /// The properties that could not be decided, each with the reason.
    undecided: Vec<(u8, Rc<ProtocolError>)>,
    /// The end of the last fault or request; none if the `eventually` properties have been checked since.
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
            reads: program.properties().iter().map(|_| Reads::ALL).collect(),
            changed: Reads::ALL,
            environment: Environment::default(),
            not_started: (1 << program.nodes()) - 1,
            predicates: program.assumptions().predicates().map(|_| Predicate::default()).collect(),
            predicate_error: None,
            undecided: Vec::new(),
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

    /// Returns false for a node that has crashed and not restarted.
    pub(crate) fn is_up(&self, node: NodeId) -> bool {
        self.environment.down >> node.0 & 1 == 0
    }

    /// Returns the first error with which a node has crashed.
    pub fn failure(&self) -> Option<&ProtocolError> {
        self.failure.as_deref()
    }

    /// Returns the properties for which `linearizable` ran out of steps, each with a sentence that says so.
    /// They are neither violated nor known to hold, and are not checked again in this run.
    pub fn undecided(&self) -> impl Iterator<Item = (&'static str, &ProtocolError)> {
        self.undecided
            .iter()
            .map(|(property, why)| (self.program.properties()[usize::from(*property)], &**why))
    }

    /// Returns the number of messages that nodes have sent to other nodes.
    pub fn messages(&self) -> u64 {
        self.messages
    }

    /// Returns all requests with their answers.
    pub fn client(&self) -> &client::View {
        &self.client
    }

    /// Returns the fields that the property with this name read when it was last checked: bit `n` stands for
    /// field `n`. All bits are set before its first check, and none for an unknown name.
    pub(crate) fn read_by(&self, property: &str) -> u64 {
        self.program
            .properties()
            .iter()
            .zip(&self.reads)
            .find(|(name, _)| **name == property)
            .map_or(0, |(_, reads)| reads.fields)
    }

    /// Returns true if the `eventually` properties have been checked, and no fault or request has come since.
    pub fn is_settled(&self) -> bool {
        self.disturbed.is_none()
    }

    /// Returns true if it is time to check the `eventually` properties: the client plans no more requests,
    /// and `RECOVERY_TIME` has passed since the last fault or request. The caller must also check that no
    /// fault lasts.
    pub(crate) fn is_due(&self, now: Time) -> bool {
        self.client.planned == 0 && self.disturbed.is_some_and(|since| now >= since + RECOVERY_TIME)
    }

    /// Records a node's new state and which fields have changed, so that the properties that read them are
    /// checked again.
    pub(crate) fn observe_node(&mut self, node: NodeId, state: &State) {
        self.not_started &= !(1 << node.0);
        self.changed.fields |= self.states[node.index()].difference(state);
        self.states[node.index()] = state.clone();
    }

    /// Records whether a node is up, for `isUp`. A paused node is up.
    pub(crate) fn observe_status(&mut self, node: NodeId, is_up: bool) {
        let down = self.environment.down & !(1 << node.0) | u32::from(!is_up) << node.0;
        self.changed.is_up |= down != core::mem::replace(&mut self.environment.down, down);
    }

    /// Records true time and the clock of each node, for `now`.
    pub(crate) fn observe_clocks(&mut self, now: Time, clock: impl Fn(NodeId) -> Time) {
        let mut set = |millis: &mut u64, time: Time| {
            self.changed.clock |= core::mem::replace(millis, time.0 / 1_000) != *millis;
        };
        set(&mut self.environment.now, now);
        self.environment.clocks.resize(self.states.len(), 0);
        for (node, millis) in (0..).zip(&mut self.environment.clocks) {
            set(millis, clock(NodeId(node)));
        }
    }

    /// Records the client's new state. A new request restarts the wait for the `eventually` properties.
    pub(crate) fn observe_client(&mut self, view: &client::View, now: Time) {
        if view.requests > self.client.requests {
            self.observe_fault(now);
        }
        (self.client, self.asked) = (view.clone(), view.list());
        self.changed.fields |= ASKED;
    }

    /// Records that a node has sent this many messages to other nodes.
    pub(crate) fn observe_messages(&mut self, count: u64) {
        self.messages += count;
    }

    /// Records a fault or another act on the cluster, which ends at `end`. The wait for the `eventually`
    /// properties begins then.
    pub(crate) fn observe_fault(&mut self, end: Time) {
        self.disturbed = self.disturbed.max(Some(end));
    }

    /// Records and reports that a node has crashed by an error of its own.
    pub(crate) fn observe_failure(&mut self, node: NodeId, error: &ProtocolError, verdicts: &mut Verdicts) {
        self.failure.get_or_insert_with(|| Rc::new(error.clone()));
        self.report_crash(node, &error.to_string(), verdicts);
    }

    /// Reports that a node has crashed by an error of its own. `why` is the error as a text.
    pub(crate) fn report_crash(&self, node: NodeId, why: &str, verdicts: &mut Verdicts) {
        verdicts.claim_broken(NO_NODE_FAILS, &[node], || {
            format!("{} crashed: {why}", self.program.node_name(node))
        });
    }

    /// Checks the predicates of `assume(…)`, and the `always` properties that hold so far, if something that
    /// they read has changed.
    pub(crate) fn check_invariants(&mut self, verdicts: &mut Verdicts) {
        let changed = core::mem::take(&mut self.changed);
        if !self.predicates.is_empty() {
            self.check_predicates(changed, verdicts);
        }
        if changed.overlaps(Reads::ALL) {
            let is_due = |&property: &u8| self.reads[usize::from(property)].overlaps(changed);
            self.check(self.properties(true).filter(is_due).collect(), verdicts);
        }
    }

    /// Checks the `eventually` properties. They are not due again until after the next fault or request.
    pub(crate) fn check_liveness(&mut self, verdicts: &mut Verdicts) {
        self.disturbed = None;
        self.check(self.properties(false).collect(), verdicts);
    }

    /// Returns true if the property with this index is true now, even if it is not due. False if it throws.
    pub fn is_true(&self, property: u8) -> bool {
        self.evaluate_each(&[property], Condition::Property).iter().all(|one| one.verdict.holds)
    }

    /// Runs the properties on the current state, and returns the first error in their code; none if there is
    /// none, even if a property is false. `eventually` properties are run only if `is_settled`. A predicate
    /// that has thrown or was false at the start is an error too.
    pub fn error(&self) -> Option<ProtocolError> {
        if let Some(error) = &self.predicate_error {
            return Some((**error).clone());
        }
        let claims: Vec<u8> =
            self.properties(true).chain(self.properties(false).filter(|_| self.is_settled())).collect();
        self.evaluate_each(&claims, Condition::Property)
            .into_iter()
            .find_map(|one| one.verdict.explanation?.err())
    }

    /// Returns the indexes of the `always` properties, or those of the `eventually` properties if `always` is
    /// false.
    fn properties(&self, always: bool) -> impl Iterator<Item = u8> {
        let all = (0..=u8::MAX).zip(&self.program.outline().claims);
        all.filter(move |(_, property)| property.is_always == always).map(|(index, _)| index)
    }

    /// Checks the properties with these indexes that are not broken yet. Reports those that fail, and records
    /// which fields each has read.
    fn check(&mut self, mut due: Vec<u8>, verdicts: &mut Verdicts) {
        let names = self.program.properties();
        due.retain(|&property| verdicts.named(names[usize::from(property)]).is_none());
        due.retain(|property| self.undecided.iter().all(|(undecided, _)| undecided != property));
        for (&property, evaluation) in due.iter().zip(self.evaluate_each(&due, Condition::Property)) {
            let reads = Reads::of(&evaluation);
            self.reads[usize::from(property)] = reads;
            match evaluation.verdict.explanation {
                Some(Err(why)) if evaluation.is_undecided => self.undecided.push((property, Rc::new(why))),
                _ if evaluation.verdict.holds => {}
                // `explanation` is the property's own explanation, or the error in its code.
                explanation => {
                    verdicts.claim_broken(names[usize::from(property)], &[], || match explanation {
                        Some(explanation) => explanation.unwrap_or_else(|error| error.to_string()),
                        None => self.describe(reads).unwrap_or_else(|| "the property returned false".into()),
                    })
                }
            }
        }
    }

    /// Evaluates the properties or the predicates with these indexes. One that exceeds a limit of the
    /// interpreter does not hold.
    fn evaluate_each(&self, indexes: &[u8], condition: fn(u8) -> Condition) -> Vec<Evaluation> {
        if indexes.is_empty() {
            return Vec::new();
        }
        let conditions = indexes.iter().copied().map(condition).collect();
        match self.program.evaluate(conditions, &self.states, &self.asked, &self.environment) {
            Ok(evaluations) => evaluations,
            Err(error) if indexes.len() == 1 => {
                [Verdict { holds: false, read: 0, explanation: Some(Err(error)) }.into()].into()
            }
            // A limit fails the whole call. Each is evaluated alone, so that the others are not blamed.
            Err(_) => indexes.iter().flat_map(|&index| self.evaluate_each(&[index], condition)).collect(),
        }
    }
}
