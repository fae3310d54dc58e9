//! The models by the names that users type, and the names of their calls.

use super::datum::{Datum, ParseError};
use crate::check::linearizable::{Call, Model};
use alloc::borrow::Cow;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Each model with its name, what it is, and its calls. A file's model is the first one here that has all its
/// calls.
pub(super) const MODELS: &[(Model, &str, &str, &str)] = &[
    (Model::Register, "register", "a register", ":read, :write or :cas"),
    (Model::KeyValue, "kv", "a store", ":read or :get, :write or :put, :cas, :append or :delete"),
    (Model::Queue, "queue", "a queue", ":enqueue, :dequeue, :peek or :drain"),
    (Model::Stack, "stack", "a stack", ":push, :pop or :peek"),
    (Model::Set, "set", "a set", ":add, :remove, :contains or :read"),
    (Model::PriorityQueue, "priority-queue", "a priority queue, smallest first", ":insert, :poll or :peek"),
    (
        Model::MaxPriorityQueue,
        "max-priority-queue",
        "a priority queue, largest first",
        ":insert, :poll or :peek",
    ),
    (Model::Lock, "lock", "a lock", ":acquire or :release"),
    (Model::Versions, "versions", "a store with versions", "read or put, as lines of JSON"),
    (Model::Etcd, "etcd", "etcd", "a request in its operations.json"),
];

/// The names of the built-in models.
pub const MODEL_NAMES: [&str; MODELS.len()] = {
    let mut names = [""; MODELS.len()];
    let mut row = 0;
    while row < MODELS.len() {
        names[row] = MODELS[row].1;
        row += 1;
    }
    names
};

/// Returns the model with this name, as users type it.
pub fn model_named(name: &str) -> Option<Model> {
    MODELS.iter().find(|&&(_, known, ..)| known == name).map(|&(model, ..)| model)
}

/// Returns the name of a model; `own` for a user's own.
pub fn name_of(model: Model) -> &'static str {
    MODELS.iter().find(|&&(known, ..)| known == model).map_or("own", |&(_, name, ..)| name)
}

/// Returns the names of the built-in models, as a list for people.
pub fn model_names() -> String {
    MODELS.iter().map(|&(_, name, ..)| name).collect::<Vec<_>>().join(", ")
}

/// Returns the error for the call `name`, which `model` does not have. The error lists the calls that the
/// model has.
pub(super) fn unknown_call_error(model: Model, name: &str) -> ParseError {
    let (what, calls) = MODELS
        .iter()
        .find(|&&(known, ..)| known == model)
        .map_or(("your model", "a name"), |&(_, _, what, calls)| (what, calls));
    if name == "txn" {
        return transaction_error();
    }
    (format!("a call of {what}: {calls}"), format!(":{name} (choose another model, or write your own)"))
}

/// Returns the error for a transaction, which no model of a single object can check.
pub(super) fn transaction_error() -> ParseError {
    let found = "a transaction, as in Elle's list-append and rw-register or Maelstrom's txn. \
        Check transactions with Elle, or with a model of your own";
    ("an operation on one object".into(), found.into())
}

/// Builds the call with this name, in upper or lower case, and this argument. A priority queue also accepts
/// the names that queues and stacks use. Fails if `model` has no such call, or if the argument has the wrong
/// shape.
pub(super) fn call(model: Model, name: &str, argument: &Datum<'_>) -> Result<Call, ParseError> {
    // The two items of the argument, or an error that names `expected` if the argument is not a pair.
    let pair = |expected: &str| argument.pair().ok_or_else(|| argument.type_error(expected));
    let call = match (&*lower(name), model) {
        // A user's own model accepts any name, and gets the argument as JSON.
        (_, Model::Own) => Call::Own(name.into(), argument.json().into()),
        ("read" | "get", _) => Call::Read,
        ("put", Model::Versions) => {
            let [value, version] = pair("[value version] as the value of a put")?;
            Call::Put(
                value.scalar()?,
                version.as_u64().ok_or_else(|| version.type_error("a whole number as the version"))?,
            )
        }
        ("write" | "put", _) => Call::Write(argument.scalar()?),
        ("cas" | "compare-and-set", _) => {
            let [old, new] = pair("[old new] as the :value of a :cas")?;
            Call::CompareAndSet(old.scalar()?, new.scalar()?)
        }
        ("append", _) => {
            Call::Append(argument.scalar()?.ok_or_else(|| argument.type_error("something to append"))?)
        }
        ("add", _) => Call::Add(argument.scalar()?),
        ("remove", _) => Call::Remove(argument.scalar()?),
        ("contains" | "contains?", _) => Call::Contains(argument.scalar()?),
        ("delete", _) => Call::Delete,
        ("enqueue" | "enq", Model::Queue) => Call::Enqueue(argument.scalar()?),
        ("dequeue" | "deq", Model::Queue) => Call::Dequeue,
        ("push", Model::Stack) => Call::Push(argument.scalar()?),
        ("pop", Model::Stack) => Call::Pop,
        // The arms above took the calls of queues and stacks, so these two are for priority queues.
        ("insert" | "enqueue" | "push", _) => Call::Insert(argument.scalar()?),
        ("poll" | "dequeue" | "pop", _) => Call::Poll,
        ("peek", _) => Call::Peek,
        ("acquire" | "lock", _) => Call::Acquire,
        ("release" | "unlock", _) => Call::Release,
        _ => return Err(unknown_call_error(model, name)),
    };
    if model.has(&call) { Ok(call) } else { Err(unknown_call_error(model, name)) }
}

/// Returns a name in lower case, since other languages write `Read` or `READ`.
pub(super) fn lower(name: &str) -> Cow<'_, str> {
    if name.bytes().any(|byte| byte.is_ascii_uppercase()) {
        name.to_ascii_lowercase().into()
    } else {
        name.into()
    }
}
