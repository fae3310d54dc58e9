//! Says in a sentence what is wrong with a history of a key/value service that is not linearizable.
//!
//! The checker blames the first operation whose answer no order of the operations explains. Each function
//! here looks for one classic bug among the operations on its key, and states only facts of the history.

use crate::history::Operation;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;
use splitbrain::addons::histories::File;
use splitbrain::base::time::Time;
use splitbrain::check::linearizable::{self, Call, Model};
use splitbrain::cluster::nodes::client::{op, reply, short};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{Op, Reply, Service, Text};

/// Why an answer is impossible. “At `at` `operation` `finding`” is a sentence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "HistoryDiagnosis"))]
#[non_exhaustive]
pub struct Diagnosis {
    /// A short phrase that stays the same in later releases, such as `lost put`.
    pub cause: &'static str,
    /// The time of the answer.
    pub at: Time,
    /// The operation's key.
    pub key: Text,
    /// The operation with its client: `C1's “get x”`.
    pub operation: String,
    /// What it returns, and what contradicts that.
    pub finding: String,
}

/// The operations on the blamed operation's key.
struct KeyHistory<'a> {
    blamed: &'a Operation,
    /// The answer to the blamed operation, and its time.
    answer: &'a (Reply, Time),
    /// The operations that were called by that time, and those that were called later.
    others: Vec<&'a Operation>,
    later: Vec<&'a Operation>,
    service: Service,
    client: &'a dyn Fn(NodeId) -> String,
}

impl Diagnosis {
    /// Explains operation number `blamed` of a history that one of MIT's tests has written. Returns none for
    /// any other file.
    pub fn of_file(file: &File, blamed: u32) -> Option<Diagnosis> {
        let clients = &file.record.as_ref()?.clients;
        let service = if file.model == Model::Versions { Service::Versions } else { Service::Sessions };
        let all: Vec<Operation> =
            file.history.operations.iter().map(|one| of_record(one, service)).collect::<Option<_>>()?;
        Diagnosis::of(&all, all.get(blamed as usize)?, service, &|client| match clients[client.index()] {
            ..0 => "the test".into(),
            number => format!("client {number}"),
        })
    }

    /// `all` are the operations in the order of their calls. Returns none if `blamed` has no answer.
    pub(crate) fn of(
        all: &[Operation],
        blamed: &Operation,
        service: Service,
        client: &dyn Fn(NodeId) -> String,
    ) -> Option<Diagnosis> {
        let (answer, key) = (blamed.returned.as_ref()?, blamed.op.key());
        let related = all.iter().filter(|other| other.op.key() == key && !core::ptr::eq(*other, blamed));
        let (others, later) = related.partition(|other| other.called <= answer.1);
        let case = KeyHistory { blamed, answer, others, later, service, client };
        let named = |cause, why: Option<String>| Some((cause, why?));
        let bug = named("repeated append", case.done_twice())
            .or_else(|| named("wrong version", case.has_other_version()))
            .or_else(|| case.misses_write())
            .or_else(|| named("wrong error", case.has_no_version()))
            .or_else(|| named("not linearizable", case.seen_elsewhere()))
            .or_else(|| named("stale read", case.put_again()))
            .or_else(|| named("wrong ErrVersion", case.refused_but_done()))
            .or_else(|| named("version used twice", case.version_used_twice()))
            .or_else(|| named("stale read", case.goes_back()))
            .or_else(|| named("wrong ErrVersion", case.refused_alone()));
        let (cause, why) = bug.map(|(cause, why)| (cause, format!(". {why}"))).unwrap_or_else(|| {
            let read = case.earlier_read(|_| true).map(|read| format!(". {read}")).unwrap_or_default();
            ("not linearizable", format!(", which no order of the operations on that key explains{read}"))
        });
        let finding = format!("returns {}{why}", result(blamed));
        Some(Diagnosis { cause, at: answer.1, key: key.clone(), operation: case.name(blamed), finding })
    }
}

/// Converts an operation of a test's page, whose times are nanoseconds.
fn of_record(one: &linearizable::Operation, service: Service) -> Option<Operation> {
    let (key, (at, answer)) = (one.key.clone().unwrap_or_default(), one.returned.clone()?);
    let op = match one.call.clone() {
        Call::Read => Op::Get { key },
        Call::Write(value) => Op::Put { key, value: value.unwrap_or_default() },
        Call::Append(value) => Op::Append { key, value },
        Call::Put(value, version) => Op::PutAt { key, value: value.unwrap_or_default(), version },
        _ => return None,
    };
    let answer = match answer {
        linearizable::Reply::Refused => Reply::NotEqual,
        linearizable::Reply::Maybe => Reply::Maybe,
        linearizable::Reply::Versioned(value, version) => Reply::Versioned(value, version),
        linearizable::Reply::Value(value) => {
            Reply::Value(value.or((service == Service::Sessions).then(Text::default)))
        }
        _ => Reply::Done,
    };
    let client = NodeId(one.process.try_into().ok()?);
    Some(Operation {
        client,
        op,
        called: Time(one.called / 1_000),
        returned: Some((answer, Time(at / 1_000))),
    })
}

impl KeyHistory<'_> {
    fn name(&self, operation: &Operation) -> String {
        format!("{}'s “{}”", (self.client)(operation.client), op(&operation.op))
    }

    /// Returns true if a put may have replaced what `write` wrote, because the put was not over when `write`
    /// was called.
    fn may_be_replaced(&self, write: &Operation) -> bool {
        let puts = self.others.iter().filter(|other| matches!(other.op, Op::Put { .. }));
        puts.filter(|put| !core::ptr::eq(**put, write)).any(|put| !is_confirmed_by(put, write.called))
    }

    /// Finds an append whose text the read has more often than clients have written it since the value was
    /// last replaced.
    fn done_twice(&self) -> Option<String> {
        let (read, _) = seen_by(self.blamed)?;
        let puts = self.others.iter().filter(|other| matches!(other.op, Op::Put { .. }));
        let replaced_at =
            puts.filter(|put| is_confirmed_by(put, self.blamed.called)).map(|put| put.called).max();
        let recent =
            self.others.iter().filter(|other| replaced_at.is_none_or(|at| !is_confirmed_by(other, at)));
        let twice = recent.clone().find(|write| match &write.op {
            Op::Append { value, .. } if !value.is_empty() => {
                let count = |text: &str| text.matches(value.as_str()).count();
                let written =
                    recent.clone().filter_map(|any| any.op.value()).map(|text| count(text.as_str()));
                count(read) > 1 && count(read) > written.sum()
            }
            _ => false,
        })?;
        // If an earlier append had the same text, the put in between may have been lost instead.
        let is_ambiguous = self.others.iter().filter(|other| other.op == twice.op).count()
            > recent.filter(|other| other.op == twice.op).count();
        let otherwise = if is_ambiguous { ", or the put before it is lost" } else { "" };
        Some(format!("In it {}, called at {}, took effect twice{otherwise}", self.name(twice), twice.called))
    }

    /// Finds an append that was called once, and that follows another text in the read than in an earlier
    /// read.
    fn seen_elsewhere(&self) -> Option<String> {
        let (read, _) = seen_by(self.blamed)?;
        self.others.iter().find_map(|write| {
            let Op::Append { value, .. } = &write.op else { return None };
            let (ahead, _) =
                read.split_once(value.as_str()).filter(|_| self.is_written_once(value.as_str()))?;
            let earlier = self.others.iter().find(|other| match &other.returned {
                Some((Reply::Value(Some(seen)), at)) if *at < self.answer.1 => seen
                    .as_str()
                    .split_once(value.as_str())
                    .is_some_and(|(ahead_then, _)| ahead_then != ahead),
                _ => false,
            })?;
            let (name, reader, (_, at)) = (self.name(write), self.name(earlier), earlier.returned.as_ref()?);
            Some(format!(
                "The text of {name}, called at {}, was at another position when {reader} returned at {at}: \
                 it took effect twice, or a write before it is lost, or the servers differ",
                write.called
            ))
        })
    }

    /// Finds a put that was called once, whose text begins both this read and an earlier one, which had more
    /// behind it than this one keeps.
    fn put_again(&self) -> Option<String> {
        let (read, _) = seen_by(self.blamed)?;
        let put = self.others.iter().find(|put| match &put.op {
            Op::Put { value, .. } => read.starts_with(value.as_str()) && self.is_written_once(value.as_str()),
            _ => false,
        })?;
        let text = put.op.value()?.as_str();
        let earlier = self.others.iter().find(|other| match &other.returned {
            Some((Reply::Value(Some(seen)), at)) if *at < self.blamed.called => {
                seen.as_str().starts_with(text) && !read.starts_with(seen.as_str())
            }
            _ => false,
        })?;
        let (name, reader, (_, at)) = (self.name(put), self.name(earlier), earlier.returned.as_ref()?);
        Some(format!(
            "That lacks appends which followed {name}, called at {}, when {reader} returned at {at}: the put took effect twice, or the answer is stale",
            put.called
        ))
    }

    /// Returns true if exactly one operation writes this text.
    fn is_written_once(&self, text: &str) -> bool {
        let values = self.others.iter().filter_map(|any| any.op.value());
        !text.is_empty() && values.filter(|value| value.as_str().contains(text)).count() == 1
    }

    /// Describes the last read of a kind that returned before the blamed operation was called.
    fn earlier_read(&self, is_wanted: impl Fn(&Operation) -> bool) -> Option<String> {
        let reads = self.others.iter().filter(|other| other.op.is_read() && is_wanted(other));
        let timed = reads.filter_map(|read| Some((read.returned.as_ref()?.1, read)));
        let (at, read) = timed.filter(|(at, _)| *at < self.blamed.called).max_by_key(|(at, _)| *at)?;
        Some(format!("Before it began, {} returned {} at {at}", self.name(read), result(read)))
    }

    /// Finds an earlier read that showed a later state of the key.
    fn goes_back(&self) -> Option<String> {
        let (text, version) = seen_by(self.blamed)?;
        let earlier = self.earlier_read(|read| {
            seen_by(read).is_some_and(|(seen, seen_version)| match self.service {
                Service::Versions => seen_version > version,
                _ => seen.len() > text.len() && seen.starts_with(text) && !self.may_be_replaced(read),
            })
        })?;
        Some(format!("{earlier}: the answer is stale, or the write is lost"))
    }

    /// Finds that a get has returned OK with version 0, which no key has.
    fn has_no_version(&self) -> Option<String> {
        let is_ok = self.service == Service::Versions && self.answer.0 != Reply::Value(None);
        (is_ok && seen_by(self.blamed)? == ("", 0))
            .then(|| "The key does not exist, but the get returns OK instead of ErrNoKey".into())
    }

    /// Finds that a put was refused although a read had shown its version, and no other put can have replaced
    /// that version.
    fn refused_alone(&self) -> Option<String> {
        let version = version_of(self.blamed).filter(|_| is_refused(self.blamed))?;
        let earlier = self.earlier_read(|read| seen_by(read).is_some_and(|(_, seen)| seen == version))?;
        let is_alone = self.others.iter().all(|put| version_of(put) != Some(version) || is_refused(put));
        is_alone.then(|| format!("{earlier}, and no other put has replaced it"))
    }

    /// Finds the only put whose value the read has, if the read does not have the version after that put's.
    fn has_other_version(&self) -> Option<String> {
        let (read, version) = seen_by(self.blamed)?;
        let mut puts = self.others.iter().filter_map(|put| match &put.op {
            Op::PutAt { value, version, .. } if !read.is_empty() && value.as_str() == read => {
                Some((put, version.saturating_add(1)))
            }
            _ => None,
        });
        let (put, expected) =
            puts.next().filter(|&(_, expected)| expected != version && puts.next().is_none())?;
        Some(format!(
            "That is the value of {}, but with version {version} in place of {expected}",
            self.name(put)
        ))
    }

    /// Finds a write that was confirmed before the read began, and that the read does not show.
    fn misses_write(&self) -> Option<(&'static str, String)> {
        // A refused put does not tell the key's version, so the next read stands for it.
        let next = self.later.iter().find(|next| next.op.is_read()).filter(|_| is_refused(self.blamed));
        let (read, read_version) = seen_by(next.unwrap_or(&self.blamed))?;
        let is_missing = |write: &&&Operation| match &write.op {
            Op::PutAt { version, .. } => *version >= read_version,
            Op::Put { value, .. } | Op::Append { value, .. } => {
                !read.contains(value.as_str()) && !self.may_be_replaced(write)
            }
            _ => false,
        };
        let missing =
            self.others.iter().filter(|write| is_confirmed_by(write, self.blamed.called)).find(is_missing)?;
        let (name, (_, at)) = (self.name(missing), missing.returned.as_ref()?);
        let subject =
            next.map_or("That".into(), |_| format!("The next get returns version {read_version}, which"));
        let why = format!(
            "{subject} lacks {name}, which was confirmed at {at}, before this began: the answer is stale, or the write is lost"
        );
        Some((if matches!(missing.op, Op::Append { .. }) { "lost append" } else { "lost put" }, why))
    }

    /// Finds a put that was refused with `ErrVersion`, although a read shows its value at the next version,
    /// which no other put has written.
    fn refused_but_done(&self) -> Option<String> {
        let all = || self.others.iter().chain(&self.later).copied().chain([self.blamed]);
        let refused = all().filter(|put| is_refused(put) && put.called <= self.answer.1).find(|put| {
            let Op::PutAt { value, version, .. } = &put.op else { return false };
            let its_effect = Reply::Versioned(value.clone(), version.saturating_add(1));
            all().any(|read| read.returned.as_ref().is_some_and(|(answer, _)| *answer == its_effect))
                && all().all(|other| other.op != put.op || is_refused(other))
        })?;
        let (name, at) = (self.name(refused), refused.called);
        Some(format!(
            "A get shows that {name}, called at {at}, took effect but returned ErrVersion. A put that was sent again must return ErrMaybe"
        ))
    }

    /// Finds another put that was confirmed at the same version as the blamed one.
    fn version_used_twice(&self) -> Option<String> {
        let version_of =
            |put: &Operation| version_of(put).filter(|_| matches!(put.returned, Some((Reply::Done, _))));
        let version = version_of(self.blamed)?;
        let other = self.others.iter().find(|other| version_of(other) == Some(version))?;
        Some(format!(
            "So did {}, called at {}, but only one put can replace a version",
            self.name(other),
            other.called
        ))
    }
}

/// Returns the text and the version that an operation has read; none if it is no read, nor a put that found
/// no key. A missing key is empty at version 0.
fn seen_by(operation: &Operation) -> Option<(&str, u64)> {
    match &operation.returned.as_ref()?.0 {
        Reply::Value(value) => Some((value.as_ref().map_or("", Text::as_str), 0)),
        Reply::Versioned(value, version) => Some((value.as_str(), *version)),
        _ => None,
    }
}

fn version_of(put: &Operation) -> Option<u64> {
    if let Op::PutAt { version, .. } = put.op { Some(version) } else { None }
}

fn is_refused(put: &Operation) -> bool {
    matches!(put.returned, Some((Reply::NotEqual, _)))
}

/// Formats an operation's answer, with the names that MIT's labs have for errors. Of a long value it shows
/// the end, where appends go.
fn result(operation: &Operation) -> String {
    const MAX_SHOWN_CHARS: usize = 32;
    let Some((answer, _)) = &operation.returned else { return String::new() };
    match (&operation.op, answer) {
        (Op::PutAt { .. }, Reply::Done) => "OK".into(),
        (_, Reply::NotEqual) => "ErrVersion".into(),
        (_, Reply::Value(None)) => "ErrNoKey".into(),
        (_, Reply::Value(Some(value))) => {
            let cut = value.as_str().char_indices().rev().nth(MAX_SHOWN_CHARS - 1).map_or(0, |(at, _)| at);
            format!("“{}{}”", if cut > 0 { "…" } else { "" }, &value.as_str()[cut..])
        }
        (_, Reply::Versioned(value, version)) => format!("“{}” at version {version}", short(value.as_str())),
        _ => reply(answer),
    }
}

/// Returns true if this write has returned without an error by the time `at`.
fn is_confirmed_by(write: &Operation, at: Time) -> bool {
    matches!(write.returned, Some((Reply::Done, returned)) if returned < at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use splitbrain::cluster::Config;

    /// Explains the last of these operations, which the clients C1, C2 and so on call one after the other.
    fn explained(history: &[(Op, Reply)]) -> String {
        let operation = |(n, (op, reply)): (u16, &(Op, Reply))| {
            let called = Time(u64::from(n) * 1_000_000);
            Operation {
                client: NodeId(3 + n),
                op: op.clone(),
                called,
                returned: Some((reply.clone(), Time(called.0 + 1_000))),
            }
        };
        let all: Vec<Operation> = (0..).zip(history).map(operation).collect();
        let roster = Config { servers: 3, clients: 5, workers: 0, ..Config::default() }.roster();
        let has_versions = all.iter().any(|one| version_of(one).is_some());
        let service = if has_versions { Service::Versions } else { Service::Sessions };
        let found = Diagnosis::of(&all, all.last().unwrap(), service, &|client| roster.name(client)).unwrap();
        format!("{} {}", found.operation, found.finding)
    }

    fn append(value: &str) -> (Op, Reply) {
        (Op::Append { key: "x".into(), value: value.into() }, Reply::Done)
    }

    fn put(value: &str) -> (Op, Reply) {
        (Op::Put { key: "x".into(), value: value.into() }, Reply::Done)
    }

    fn put_at(value: &str, version: u64, reply: Reply) -> (Op, Reply) {
        (Op::PutAt { key: "x".into(), value: value.into(), version }, reply)
    }

    fn get(value: &str) -> (Op, Reply) {
        (Op::Get { key: "x".into() }, Reply::Value(Some(value.into())))
    }

    fn get_at(value: &str, version: u64) -> (Op, Reply) {
        (Op::Get { key: "x".into() }, Reply::Versioned(value.into(), version))
    }

    #[test]
    fn each_classic_bug_is_named_with_its_operation() {
        for (history, description) in [
            (
                &[append("a"), get("aa")][..],
                "C2's “get x” returns “aa”. In it C1's “append x a”, called at 0.000 s, took effect twice",
            ),
            (
                &[append("a"), put(""), append("a"), get("aa")],
                "C3's “append x a”, called at 2.000 s, took effect twice",
            ),
            (
                &[append("a"), append("b"), get("a")],
                "That lacks C2's “append x b”, which was confirmed at 1.001 s",
            ),
            (&[append("a"), put("b"), append("c"), get("b")], "That lacks C3's “append x c”"),
            (
                &[put_at("a", 0, Reply::Done), put_at("b", 1, Reply::Done), get_at("a", 1)],
                "That lacks C2's “put x b at 1”",
            ),
            (&[put_at("a", 0, Reply::NotEqual), get_at("a", 1)], "took effect but returned ErrVersion"),
            (
                &[put_at("a", 0, Reply::Done), put_at("b", 0, Reply::Done)],
                "returns OK. So did C1's “put x a at 0”, called at 0.000 s",
            ),
            (
                &[append("a"), append("a"), get("aab")],
                "which no order of the operations on that key explains",
            ),
            (
                &[put_at("a", 0, Reply::Done), put_at("b", 1, Reply::Value(None))],
                "returns ErrNoKey. That lacks C1's “put x a at 0”",
            ),
            (
                &[append("a"), append("b"), get("ab"), get("ba")],
                "was at another position when C3's “get x” returned at 2.001 s",
            ),
            (
                &[append("a"), get("a"), get("az")],
                "explains. Before it began, C2's “get x” returned “a” at 1.001 s",
            ),
            (
                &[put("p"), (append("a").0, Reply::Maybe), get("pa"), get("p")],
                "followed C1's “put x p”, called at 0.000 s, when C3's",
            ),
            (&[put_at("a", 1, Reply::Value(None)), get("")], "returns OK instead of ErrNoKey"),
            (&[put_at("a", 0, Reply::Done), get("a")], "but with version 0 in place of 1"),
            (&[append("a"), put(""), append("a"), get("aa")], "twice, or the put before it is lost"),
        ] {
            let why = explained(history);
            assert!(why.contains(description), "{why}");
        }
    }
}
