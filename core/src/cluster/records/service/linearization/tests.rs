//! Histories that are too long or too odd for a random run.

use super::*;
use crate::node::NodeId;
use crate::protocols::kv::store::MAX_VALUE_BYTES;

/// A history that a test writes, one step for each event.
#[derive(Default)]
struct History {
    all: Linearization,
    step: u64,
}

impl History {
    fn tick(&mut self) -> StepTime {
        self.step += 1;
        StepTime { step: self.step, at: Time(self.step) }
    }

    fn call(&mut self, client: u16, op: Op) -> Command {
        let (now, session) = (self.tick(), Session::new(NodeId(client), 1));
        self.all.call((session, now.step), &op, true, now);
        Command { session, number: now.step, op }
    }

    fn commit(&mut self, command: &Command) {
        let now = self.tick();
        let is_versioned = matches!(command.op, Op::PutAt { .. });
        self.all.execute(command, if is_versioned { Service::Versions } else { Service::Sessions }, now);
    }

    fn finish(&mut self, client: u16, reply: Reply) {
        let now = self.tick();
        self.all.finish(&Config { workers: 0, ..Config::default() }, (NodeId(client), 0), &reply, now);
    }

    fn run(&mut self, client: u16, op: Op, reply: Reply) -> Command {
        let command = self.call(client, op);
        self.commit(&command);
        self.finish(client, reply);
        command
    }

    /// Lets a client read another key `count` times.
    fn keep_busy(&mut self, client: u16, count: usize) {
        for _ in 0..count {
            self.run(client, Op::Get { key: "other".into() }, Reply::Value(None));
        }
    }

    /// Commits two concurrent appends to the value `old`, and reads them in the other order. That is
    /// linearizable.
    fn read_appends_in_other_order(&mut self, old: &str) {
        let append = |value: &str| Op::Append { key: "x".into(), value: value.into() };
        for command in [self.call(0, append("a")), self.call(2, append("b"))] {
            self.commit(&command);
        }
        self.finish(0, Reply::Done);
        self.finish(2, Reply::Done);
        self.read(&alloc::format!("{old}ba"));
    }

    fn read(&mut self, value: &str) {
        self.run(0, get(), Reply::Value(Some(value.into())));
    }

    fn is_unknown(&self) -> bool {
        matches!(self.all.verdict, Linearizability::Unknown(_))
    }
}

fn get() -> Op {
    Op::Get { key: "x".into() }
}

fn put(value: &str) -> Op {
    Op::Put { key: "x".into(), value: value.into() }
}

#[test]
fn a_write_that_is_no_longer_kept_causes_no_violation() {
    let mut history = History::default();
    history.run(0, put("1"), Reply::Done);
    history.run(1, put("2"), Reply::Done);
    history.keep_busy(1, KEPT);
    history.read_appends_in_other_order("2");
    assert!(history.is_unknown());
    history.run(0, put("3"), Reply::Done);
    history.read("2");
    assert!(matches!(history.all.verdict, Linearizability::Violated(_)));
}

#[test]
fn a_write_without_an_answer_may_take_effect_after_it_is_no_longer_kept() {
    let mut history = History::default();
    history.call(1, put("late"));
    history.keep_busy(1, KEPT);
    history.run(0, put("1"), Reply::Done);
    history.read("late");
    assert!(history.is_unknown());
}

#[test]
fn a_put_that_is_too_long_says_nothing_about_the_value() {
    let mut history = History::default();
    history.run(1, put("1"), Reply::Done);
    history.keep_busy(1, KEPT);
    history.run(0, put(&"v".repeat(MAX_VALUE_BYTES as usize + 1)), Reply::TooLong);
    history.read_appends_in_other_order("1");
    assert!(history.is_unknown());
}

#[test]
fn a_late_copy_of_a_refused_put_explains_no_answer() {
    let put_at = |value: &str, version| Op::PutAt { key: "x".into(), value: value.into(), version };
    for later_operations in [0, 100, KEPT] {
        let mut history = History::default();
        let refused = history.run(1, put_at("refused", 1), Reply::Value(None));
        history.keep_busy(1, later_operations);
        history.run(0, put_at("first", 0), Reply::Done);
        assert_eq!(history.all.verdict, Linearizability::Holds);
        history.commit(&refused);
        history.run(0, get(), Reply::Versioned("refused".into(), 2));
        assert_ne!(history.all.verdict, Linearizability::Holds, "{later_operations}");
    }
}
