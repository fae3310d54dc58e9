//! Tests of the checks without a search: against trying every order, against the search, and on long
//! histories.

use super::*;
use crate::base::cases::scaled;
use crate::check::linearizable::addons::collection::Collection;
use crate::check::linearizable::model::{Lock, Object};
use crate::check::linearizable::search::{Advance, Found, Search};
use alloc::format;

const ORDERED: [Model; 4] = [Model::Queue, Model::Stack, Model::PriorityQueue, Model::MaxPriorityQueue];

/// What is drawn. One in `unanswered` operations has no answer, and one in `wrong` takes effect at a wrong
/// time or lies.
#[derive(Clone, Copy)]
struct Shape {
    operations: u32,
    clients: u32,
    unanswered: u32,
    wrong: u32,
}

const SMALL: Shape = Shape { operations: 8, clients: 3, unanswered: 6, wrong: 3 };

/// Draws a history with many equal times. Each operation has a process of its own, so only the times order
/// them.
fn drawn<S: Object>(mut object: S, model: Model, shape: Shape, seed: u64) -> Vec<Operation> {
    let mut below = rng_below(seed);
    let named = |n: u64| value(&format!("{}", (n * 7_919 + seed) % 10_007));
    let mut free = vec![0; shape.clients as usize];
    let mut history = Vec::new();
    for n in 0..shape.operations {
        let (new, old) = (named(n.into()), named(below(n / 3 + 1)));
        let call = match (model, below(9) < 5) {
            (Model::Queue, true) => Call::Enqueue(new),
            (Model::Queue, false) => Call::Dequeue,
            (Model::Stack, true) => Call::Push(new),
            (Model::Stack, false) => Call::Pop,
            (Model::Lock, true) => Call::Acquire,
            (Model::Lock, false) => Call::Release,
            (Model::Set, true) => Call::Add(if seed.is_multiple_of(2) { new } else { old }),
            (Model::Set, false) if seed.is_multiple_of(2) || seed % 8 == 1 && below(2) == 0 => Call::Read,
            (Model::Set, false) => [Call::Remove, Call::Contains][below(2) as usize](old),
            (_, true) => Call::Insert(new),
            (_, false) => Call::Poll,
        };
        let process = below(shape.clients);
        let (called, length) = (free[process as usize] + below(3), below(7));
        free[process as usize] = called + length;
        let within = if below(shape.wrong) == 0 { 20 } else { length as u32 + 1 };
        let effect = called + below(within);
        history.push((effect, operation(n.into(), call, (called, called + length), Reply::Done)));
    }
    history.sort_by_key(|(effect, _)| *effect);
    for (_, operation) in &mut history {
        let replies = match operation.call {
            Call::Dequeue | Call::Pop | Call::Poll => {
                [object.preview().first().cloned().flatten(), named(below(8))].map(Reply::Value)
            }
            Call::Read => [object.held(), vec![named(below(4)), named(below(4))]].map(Reply::Values),
            Call::Acquire | Call::Release => [Reply::Done, Reply::Refused],
            Call::Add(_) | Call::Remove(_) if below(2) == 0 => [Reply::Done, Reply::Done],
            _ if model == Model::Set => [true, false].map(Reply::Whether),
            _ => [Reply::Done, Reply::Done],
        };
        let is_second =
            object.after(&operation.call, Some(&replies[0])).is_none() || below(shape.wrong) + below(4) == 0;
        operation.returned = (below(shape.unanswered) > 0)
            .then(|| (operation.returned_at(), replies[usize::from(is_second)].clone()));
        if operation.returned.is_some() || below(3) > 0 {
            object = object.after(&operation.call, None).expect("it has no answer");
        }
    }
    history.into_iter().map(|(_, operation)| operation).collect()
}

#[test]
fn collections_and_locks_are_judged_as_by_trying_every_order() {
    for model in ORDERED.into_iter().chain([Model::Set]) {
        let empty = Collection::new(model);
        brute_force::agrees(&empty, model, scaled(0..3_000), |seed| drawn(empty.clone(), model, SMALL, seed));
    }
    brute_force::agrees(&Lock(false), Model::Lock, scaled(0..3_000), |seed| {
        drawn(Lock(false), Model::Lock, SMALL, seed)
    });
}

#[test]
fn histories_of_twenty_operations_get_the_verdict_and_the_blame_of_the_search() {
    for (model, seed) in ORDERED.into_iter().flat_map(|model| (0..300).map(move |seed| (model, seed))) {
        let mut history = drawn(
            Collection::new(model),
            model,
            Shape { operations: 20, unanswered: 9, wrong: 9, ..SMALL },
            seed,
        );
        history.sort_by_key(|operation| operation.called);
        let time = |failure: &Failure| history[failure.blamed as usize].returned_at();
        let searched =
            Search::new(&history, (0..20).collect(), Collection::new(model)).advance(&mut 20_000, usize::MAX);
        match (&check(&history, model, ENOUGH).parts()[0].verdict, searched) {
            (Verdict::Yes(order), _) => {
                assert_eq!(witness::explains(&history, model, order), Ok(()), "{model:?} {seed}")
            }
            (Verdict::No(failure), Found::None(other)) => {
                let (ours, theirs) = (time(failure), time(&other));
                assert!(
                    ours == theirs || ours < theirs && brute_force::is_reserved(&history, ours),
                    "{model:?} {seed}"
                );
            }
            (_, searched) => assert!(matches!(searched, Found::NotYet), "{model:?} {seed}"),
        }
    }
}

#[test]
fn long_histories_with_timeouts_need_no_search() {
    let shape = Shape { operations: 3_000, clients: 10, unanswered: 100, wrong: u32::MAX };
    for model in ORDERED {
        let mut history = drawn(Collection::new(model), model, shape, 1);
        let Verdict::Yes(order) = check(&history, model, 1).parts()[0].verdict.clone() else {
            panic!("{model:?}")
        };
        assert_eq!(witness::explains(&history, model, &order), Ok(()));
        let last = history
            .iter()
            .rposition(|one| matches!(one.reply(), Some(Reply::Value(Some(_)))))
            .expect("values are taken");
        history[last].returned = Some((history[last].returned_at(), Reply::Value(None)));
        assert_eq!(
            check(&history, model, 1).failed().map(|(_, failure)| failure.blamed),
            Some(last as u32),
            "{model:?}"
        );
    }
}

#[test]
fn priorities_are_numbers_before_they_are_texts() {
    let rising = ["-10", "-9.5", "-9", "0", "0.25", "0.3", "9", "10", "a", "b"].map(value);
    let insert = |queue: Collection, value: &Value| {
        queue.after(&Call::Insert(value.clone()), None).expect("it has room")
    };
    assert_eq!(rising.iter().rev().fold(Collection::new(Model::PriorityQueue), insert).held(), rising);
}
