//! The history of all operations of a service's clients, and the check that it is linearizable.

use super::addons::diagnosis::Diagnosis;
use super::cause::{Cause, UnmetCondition};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;
use splitbrain::base::time::Time;
use splitbrain::check::linearizable::{self, Model};
use splitbrain::cluster::Config;
use splitbrain::cluster::operations::seen;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::clerk::Output;
use splitbrain::protocols::kv::{Op, Reply, Service};

/// An operation of a client, with times of the simulated world. It took effect at some moment between the two
/// times.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Operation {
    /// The client that called it. A client calls one operation at a time.
    pub client: NodeId,
    /// The operation, with its key and the value that it writes.
    pub op: Op,
    /// When it was called.
    pub called: Time,
    /// The reply, and when it arrived. `None` if the client got no reply: the operation may or may not have
    /// taken effect, or may still do so.
    pub returned: Option<(Reply, Time)>,
}

/// All operations so far, in the order in which they were called.
#[derive(Clone, Debug, Default)]
pub(super) struct History {
    operations: Vec<Operation>,
    /// The index of each client's last operation.
    last: BTreeMap<NodeId, usize>,
    returned: u64,
}

impl History {
    /// Records that a client calls an operation or receives its reply. The error says what is wrong with
    /// that.
    pub(super) fn record_output(&mut self, client: NodeId, output: &Output, at: Time) -> Result<(), String> {
        match output {
            Output::Called { op, .. } => self.called(client, op, at),
            Output::Returned { op, reply, .. } => self.returned(client, op, reply, at),
        }
    }

    /// Records a call. It is an error if the client's last operation has not returned.
    fn called(&mut self, client: NodeId, op: &Op, at: Time) -> Result<(), String> {
        if self.last(client).is_some_and(|last| last.returned.is_none()) {
            return Err(format!("{client} calls an operation before its last has returned"));
        }
        self.last.insert(client, self.operations.len());
        self.operations.push(Operation { client, op: op.clone(), called: at, returned: None });
        Ok(())
    }

    /// Records a reply. It is an error if the client does not wait for this operation.
    fn returned(&mut self, client: NodeId, op: &Op, reply: &Reply, at: Time) -> Result<(), String> {
        let last = self.last.get(&client).and_then(|&index| self.operations.get_mut(index));
        match last.filter(|last| last.returned.is_none() && last.op == *op) {
            Some(last) => last.returned = Some((reply.clone(), at)),
            None => return Err(format!("{client} got a reply without a request")),
        }
        self.returned += 1;
        Ok(())
    }

    /// Records that a client has crashed. Its pending operation never returns.
    pub(super) fn crashed(&mut self, client: NodeId) {
        self.last.remove(&client);
    }

    /// Returns the last operation of a client, if it was called since the client's last crash.
    pub(super) fn last(&self, client: NodeId) -> Option<&Operation> {
        self.last.get(&client).and_then(|&index| self.operations.get(index))
    }

    /// Returns the index of the operation that [`History::last`] returns.
    pub(super) fn last_index(&self, client: NodeId) -> Option<usize> {
        self.last.get(&client).copied()
    }

    /// Returns true if no client waits for an answer.
    pub(super) fn is_idle(&self) -> bool {
        self.longest_waiting().is_none()
    }

    pub(super) fn longest_waiting(&self) -> Option<&Operation> {
        let last = self.last.values().map(|&index| &self.operations[index]);
        last.filter(|last| last.returned.is_none()).min_by_key(|last| last.called)
    }

    /// Returns how many operations have returned.
    pub(super) fn count(&self) -> u64 {
        self.returned
    }

    pub(super) fn operations(&self) -> &[Operation] {
        &self.operations
    }

    pub(super) fn into_operations(self) -> Vec<Operation> {
        self.operations
    }
}

/// The largest number of steps for a linearizability check. This is more than a hundred times what any test
/// has needed.
const MAX_STEPS: u64 = 100_000_000;

/// Checks that the history is linearizable: a single store that handles one operation after the other could
/// have given all these replies. MIT's tests also pass if their checker finds no answer within a second; here
/// an unfinished check is an error.
pub(super) fn check_history(history: &History, service: Service) -> Result<(), UnmetCondition> {
    let operations: Vec<linearizable::Operation> =
        history.operations.iter().filter_map(for_checker).collect();
    let checker = linearizable::check(&operations, model_of(service), MAX_STEPS);
    match (checker.is_linearizable(), checker.failed()) {
        (_, Some((_, failure))) => {
            let blamed = &operations[failure.blamed as usize];
            Err(Cause::NotLinearizable.because(format!(
                "{} got the answer \"{blamed}\", which no order of operations explains",
                NodeId(blamed.process as u16)
            )))
        }
        (Some(_), None) => Ok(()),
        (None, None) => Err(Cause::HistoryTooHard
            .extra_because(format!("the linearizability check did not finish in {} steps", checker.steps()))),
    }
}

/// Finds the first answer of a user's own service that is not linearizable. Returns its index in `all`, and a
/// diagnosis.
pub(super) fn first_wrong_answer(all: &[Operation], config: &Config) -> Option<(usize, String)> {
    if !config.seating.service {
        return None;
    }
    let (indexes, operations): (Vec<usize>, Vec<_>) =
        all.iter().enumerate().filter_map(|(index, one)| Some((index, for_checker(one)?))).unzip();
    let checker = linearizable::check(&operations, model_of(config.service), MAX_STEPS);
    let index = indexes[checker.failed()?.1.blamed as usize];
    let Diagnosis { at, operation, finding, .. } =
        Diagnosis::of(all, &all[index], config.service, &|client| config.roster().name(client))?;
    Some((index, format!("At {at} {operation} {finding}")))
}

/// Converts an operation to the form that the linearizability checker reads; none if the store refused it as
/// too long.
fn for_checker(operation: &Operation) -> Option<linearizable::Operation> {
    let returned = operation.returned.as_ref().map(|(reply, at)| (reply, at.0));
    seen(operation.client.0.into(), &operation.op, operation.called.0, returned)
}

fn model_of(service: Service) -> Model {
    if service == Service::Versions { Model::Versions } else { Model::KeyValue }
}

#[cfg(test)]
mod tests {
    use super::*;
    use splitbrain::protocols::kv::Session;

    const CLIENT: NodeId = NodeId(3);

    fn get() -> Op {
        Op::Get { key: "x".into() }
    }

    fn called() -> Output {
        Output::Called { session: Session::new(CLIENT, 1), number: 1, op: get() }
    }

    fn returned() -> Output {
        let (session, reply) = (Session::new(CLIENT, 1), Reply::Value(Some("1".into())));
        Output::Returned { session, number: 1, op: get(), reply }
    }

    #[test]
    fn the_error_for_an_impossible_read_names_the_read_and_its_client() {
        let mut history = History::default();
        let put = || Op::Put { key: "x".into(), value: "2".into() };
        let session = Session::new(NodeId(4), 1);
        history.record_output(NodeId(4), &Output::Called { session, number: 1, op: put() }, Time(1)).unwrap();
        let done = Output::Returned { session, number: 1, op: put(), reply: Reply::Done };
        history.record_output(NodeId(4), &done, Time(2)).unwrap();
        assert_eq!(check_history(&history, Service::Sessions), Ok(()));
        history.record_output(CLIENT, &called(), Time(3)).unwrap();
        assert_eq!(check_history(&history, Service::Sessions), Ok(()));
        history.record_output(CLIENT, &returned(), Time(5)).unwrap();
        let why = check_history(&history, Service::Sessions).unwrap_err().why;
        assert!(why.contains("x: read → 1") && why.contains(&format!("{CLIENT}")), "{why}");
    }

    #[test]
    fn a_client_has_at_most_one_open_operation() {
        let mut history = History::default();
        history.record_output(CLIENT, &called(), Time(1)).unwrap();
        assert!(history.clone().record_output(CLIENT, &called(), Time(2)).is_err());
        assert_eq!(history.count(), 0);
        history.record_output(CLIENT, &returned(), Time(2)).unwrap();
        assert!(history.clone().record_output(CLIENT, &returned(), Time(3)).is_err());
        history.record_output(CLIENT, &called(), Time(3)).unwrap();
        let operation = Operation {
            client: CLIENT,
            op: get(),
            called: Time(1),
            returned: Some((Reply::Value(Some("1".into())), Time(2))),
        };
        let open = Operation { called: Time(3), returned: None, ..operation.clone() };
        assert_eq!(history.count(), 1);
        assert_eq!(history.into_operations(), [operation, open]);
    }

    #[test]
    fn a_reply_without_a_call_is_an_error() {
        assert!(History::default().record_output(CLIENT, &returned(), Time(1)).is_err());
    }
}
