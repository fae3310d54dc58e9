//! Tests with histories that are written by hand or drawn at random, and a simple checker to compare with.

mod brute_force;
mod direct;
mod etcd;
mod search;
mod traceable;
mod versions;
mod violations;

use super::*;
use alloc::vec;
use alloc::vec::Vec;

pub(super) const ENOUGH: u64 = 1_000_000;

/// Executes a call that belongs to no history.
trait After: model::Object {
    fn after(&self, call: &Call, reply: Option<&Reply>) -> Option<Self> {
        self.step(&Operation {
            process: 0,
            key: None,
            call: call.clone(),
            called: 0,
            returned: reply.map(|reply| (0, reply.clone())),
        })
    }
}

impl<S: model::Object> After for S {}

/// Returns a function that draws numbers below its argument.
fn rng_below(seed: u64) -> impl FnMut(u32) -> u64 {
    let (rng, mut draws) = (crate::base::rng::KeyedRng::new(seed), 0);
    move |n| {
        draws += 1;
        rng.key(draws).below(n).into()
    }
}

fn value(text: &str) -> Value {
    (!text.is_empty()).then(|| text.into())
}

fn operation(process: u64, call: Call, (called, returned): (u64, u64), reply: Reply) -> Operation {
    Operation { process, key: None, call, called, returned: Some((returned, reply)) }
}

/// Creates a read that returned this text, or nothing if the text is empty.
fn read(process: u64, text: &str, when: (u64, u64)) -> Operation {
    operation(process, Call::Read, when, Reply::Value(value(text)))
}

fn write(process: u64, text: &str, when: (u64, u64)) -> Operation {
    operation(process, Call::Write(value(text)), when, Reply::Done)
}

fn append(process: u64, text: &str, when: (u64, u64)) -> Operation {
    operation(process, Call::Append(text.into()), when, Reply::Done)
}

fn delete(process: u64, when: (u64, u64)) -> Operation {
    operation(process, Call::Delete, when, Reply::Done)
}

fn cas(process: u64, old: &str, new: &str, when: (u64, u64)) -> Operation {
    operation(process, Call::CompareAndSet(value(old), value(new)), when, Reply::Done)
}

fn refused(process: u64, old: &str, new: &str, when: (u64, u64)) -> Operation {
    operation(process, Call::CompareAndSet(value(old), value(new)), when, Reply::Refused)
}

fn enqueue(process: u64, text: &str, when: (u64, u64)) -> Operation {
    operation(process, Call::Enqueue(value(text)), when, Reply::Done)
}

fn dequeue(process: u64, text: &str, when: (u64, u64)) -> Operation {
    operation(process, Call::Dequeue, when, Reply::Value(value(text)))
}

/// Returns the operation without its answer.
fn unknown(operation: Operation) -> Operation {
    Operation { returned: None, ..operation }
}

fn at(key: &str, operation: Operation) -> Operation {
    Operation { key: value(key), ..operation }
}

#[test]
fn an_order_is_given_and_explains_the_history() {
    let history = vec![
        write(0, "1", (0, 10)),
        read(1, "", (1, 3)),
        write(2, "2", (2, 9)),
        read(1, "2", (4, 6)),
        read(1, "1", (7, 8)),
        unknown(write(3, "3", (5, 0))),
        cas(1, "3", "4", (11, 14)),
        refused(2, "3", "5", (12, 13)),
    ];
    let checker = check(&history, Model::Register, ENOUGH);
    assert_eq!(checker.is_linearizable(), Some(true));
    let [Part { verdict: Verdict::Yes(order), .. }] = checker.parts() else {
        panic!("{:?}", checker.parts())
    };
    assert_eq!(witness::explains(&history, Model::Register, order), Ok(()));
}

#[test]
fn keys_are_judged_one_by_one_and_the_one_that_fails_is_named() {
    let history = vec![
        at("x", write(0, "1", (0, 1))),
        at("y", write(0, "2", (2, 3))),
        at("x", read(1, "1", (4, 5))),
        at("y", read(1, "1", (6, 7))),
    ];
    let checker = check(&history, Model::KeyValue, ENOUGH);
    let (part, failure) = checker.failed().expect("y never held 1");
    assert_eq!((part.key.clone(), failure.blamed, &failure.unplaced[..]), (value("y"), 3, &[3][..]));
    assert_eq!(failure.partial, [[1]]);
}

/// Creates a hard history: things are added to a queue at the same time, and one that was never added is
/// seen, so every order has to be tried.
fn hard(key: &str, things: u64) -> Vec<Operation> {
    let mut history: Vec<Operation> =
        (0..things).map(|n| at(key, enqueue(n, &alloc::format!("{n}"), (n, 1_000)))).collect();
    history.push(at(key, operation(things, Call::Peek, (500, 600), Reply::Value(value("never")))));
    history
}

#[test]
fn a_search_stops_when_its_budget_is_spent_and_can_go_on() {
    let history = hard("x", 6);
    let mut checker = Checker::new(&history, Model::Queue);
    assert!(!checker.advance(500));
    assert_eq!((checker.is_linearizable(), checker.steps()), (None, 500));
    assert!(matches!(checker.parts()[0].verdict, Verdict::Undecided));
    assert!(checker.advance(ENOUGH));
    assert_eq!(checker.is_linearizable(), Some(false));
    // There are 1,957 ways to arrange up to six things in a row.
    assert!((1_957..60_000).contains(&checker.steps()), "{}", checker.steps());
}

#[test]
fn a_hard_key_does_not_hide_an_easy_violation_on_another() {
    let mut history = hard("a", 12);
    history.extend([at("b", enqueue(50, "1", (0, 1))), at("b", dequeue(50, "2", (2, 3)))]);
    let checker = check(&history, Model::Queue, 10_000);
    assert_eq!(checker.failed().map(|(part, _)| part.key.clone()), Some(value("b")));
}

#[test]
fn what_a_witness_leaves_out_repeats_or_turns_round_is_found() {
    let history = vec![
        write(0, "1", (0, 1)),
        write(0, "2", (2, 3)),
        read(1, "2", (4, 5)),
        unknown(write(2, "3", (0, 0))),
    ];
    let explains = |order: &[u32]| witness::explains(&history, Model::Register, order);
    assert_eq!(explains(&[0, 1, 2]), Ok(()));
    assert_eq!(explains(&[0, 1, 2, 3]), Ok(()));
    assert_eq!(explains(&[1, 0, 2]), Err(witness::OrderError::TooLate(0)));
    assert_eq!(explains(&[0, 1, 3, 2]), Err(witness::OrderError::Answer(2)));
    assert_eq!(explains(&[0, 1]), Err(witness::OrderError::Missing(2)));
    assert_eq!(explains(&[0, 1, 1, 2]), Err(witness::OrderError::Twice(1)));
    assert_eq!(explains(&[0, 1, 2, 9]), Err(witness::OrderError::Twice(9)));
}

#[test]
fn a_history_without_operations_is_linearizable() {
    assert_eq!(check(&[], Model::Queue, 0).is_linearizable(), Some(true));
    let nobody_knows = [unknown(read(0, "", (0, 0))), unknown(write(1, "1", (0, 0)))];
    assert_eq!(check(&nobody_knows, Model::Register, 10).is_linearizable(), Some(true));
}

#[test]
fn a_search_that_lacks_memory_forgets_and_comes_to_the_same_verdict_or_says_that_it_is_stuck() {
    let history = hard("x", 6);
    for (bytes, verdict, is_stuck) in
        [(1 << 30, Some(false), None), (20_000, Some(false), Some(false)), (500, None, Some(true))]
    {
        let mut checker = Checker::new(&history, Model::Queue).within(bytes);
        assert!(checker.advance(ENOUGH));
        assert_eq!(
            (checker.is_linearizable(), checker.shortage().map(|shortage| shortage.is_stuck)),
            (verdict, is_stuck)
        );
        assert!(checker.shortage().is_none_or(|shortage| shortage.needed > bytes));
    }
}
