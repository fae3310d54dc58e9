//! Benchmark of the linearizability tester in the crate `stateright`, on the same histories, one key after
//! the other.

use cpu_time::ThreadTime;
use splitbrain::check::linearizable::{Call, Operation, Reply};
use splitbrain::protocols::kv::Text;
use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};
use std::collections::BTreeMap;
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

/// The time limit for an answer.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(10);

/// The stack size of its thread: it recurses once for each operation.
const STACK: usize = 256 << 20;

/// The value of a key in a store.
#[derive(Clone, Debug, Default, PartialEq)]
struct Cell(Option<Text>);

impl SequentialSpec for Cell {
    type Op = Call;
    type Ret = Reply;

    fn invoke(&mut self, call: &Call) -> Reply {
        match call {
            Call::Write(value) => self.0.clone_from(value),
            Call::Append(more) => {
                self.0 = Some(self.0.as_ref().map_or(more.clone(), |held| format!("{held}{more}").into()));
            }
            _ => return Reply::Value(self.0.clone()),
        }
        Reply::Done
    }
}

/// Returns the CPU seconds that it takes; none if it gives no answer in time. Its thread then continues in
/// the background.
pub(crate) fn check(history: &[Operation]) -> Option<f64> {
    let mut keys: BTreeMap<Option<Text>, Vec<Operation>> = BTreeMap::new();
    for operation in history {
        keys.entry(operation.key.clone()).or_default().push(operation.clone());
    }
    // Texts cannot be sent to another thread, so they are written as JSON and read again there.
    let as_json: Vec<String> =
        keys.values().map(|of_key| splitbrain::addons::histories::lines::write(of_key)).collect();
    let (send, receive) = mpsc::channel();
    let check_keys = move || {
        let read = |text: &String| {
            let model = splitbrain::check::linearizable::Model::KeyValue;
            splitbrain::addons::histories::lines::read(text, model).expect("it was just written").operations
        };
        let keys: Vec<Vec<Operation>> = as_json.iter().map(read).collect();
        let start = ThreadTime::now();
        for of_key in &keys {
            std::hint::black_box(tester(of_key).is_consistent());
        }
        // The other thread may no longer wait for the answer.
        let _ = send.send(start.elapsed().as_secs_f64());
    };
    thread::Builder::new().stack_size(STACK).spawn(check_keys).expect("a thread starts");
    receive.recv_timeout(TIMEOUT).ok()
}

fn tester(history: &[Operation]) -> LinearizabilityTester<u64, Cell> {
    let mut events: Vec<(u64, bool, usize)> = Vec::new();
    for (position, operation) in history.iter().enumerate() {
        events.push((operation.called, false, position));
        events.push((operation.returned_at(), true, position));
    }
    events.sort_unstable();
    let mut tester = LinearizabilityTester::new(Cell::default());
    for (_, is_end, position) in events {
        let operation = &history[position];
        let result = match (is_end, operation.reply()) {
            (true, Some(reply)) => tester.on_return(operation.process, reply.clone()).map(drop),
            _ => tester.on_invoke(operation.process, operation.call.clone()).map(drop),
        };
        result.expect("a process does one thing at a time");
    }
    tester
}
