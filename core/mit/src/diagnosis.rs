//! Says in a sentence what is wrong with a history of a key/value service that is not linearizable.
//!
//! The checker blames the first whose answer no order of the operations explains. Each function here looks for
//! one classic bug among the operations on its key, and states only facts of the history.

use super::history::Operation;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use splitbrain::base::time::Time;
use splitbrain::cluster::Roster;
use splitbrain::cluster::member::client::{op, reply, short};
use splitbrain::protocols::kv::{Op, Reply};

/// The operations on the blamed operation's key that were called before it returned.
struct Case<'a> {
    blamed: &'a Operation,
    /// The answer to the blamed operation, and its time.
    answer: &'a (Reply, Time),
    others: Vec<&'a Operation>,
    roster: Roster,
}

/// Describes why the answer to `blamed` is impossible. `all` are the operations in the order of their calls. Returns none if `blamed` has
/// no answer.
pub(super) fn explain(all: &[Operation], blamed: &Operation, roster: Roster) -> Option<String> {
    let answer = blamed.returned.as_ref()?;
    let is_related = |other: &&Operation| {
        other.op.key() == blamed.op.key() && other.called <= answer.1 && !core::ptr::eq(*other, blamed)
    };
    let case = Case { blamed, answer, others: all.iter().filter(is_related).collect(), roster };
    let bugs = [
        Case::done_twice,
        Case::has_other_version,
        Case::misses_write,
        Case::seen_elsewhere,
        Case::put_again,
        Case::refused_but_done,
        Case::version_used_twice,
    ];
    let description = format!("At {} {} returns {}", answer.1, case.name(blamed), result(blamed));
    Some(match bugs.iter().find_map(|bug| bug(&case)) {
        Some(cause) => format!("{description}. {cause}"),
        None => format!(
            "{description}, which no order of the operations on that key explains{}",
            case.last_read().unwrap_or_default()
        ),
    })
}

impl Case<'_> {
    /// Names an operation with its client: `C1's “get x”`.
    fn name(&self, operation: &Operation) -> String {
        format!("{}'s “{}”", self.roster.name(operation.client), op(&operation.op))
    }

    /// Returns the text and the version that the blamed operation has read; none if it is no read, nor a put that found no key. A missing key is empty at version 0.
    fn read(&self) -> Option<(&str, u64)> {
        match (&self.blamed.op, &self.answer.0) {
            (Op::Get { .. }, Reply::Value(value)) => {
                Some((value.as_ref().map_or("", |text| text.as_str()), 0))
            }
            (Op::PutAt { .. }, Reply::Value(None)) => Some(("", 0)),
            (Op::Get { .. }, Reply::Versioned(value, version)) => Some((value.as_str(), *version)),
            _ => None,
        }
    }

    /// Returns true if a put may have replaced what `write` wrote, because the put was not over when `write` was called.
    fn may_be_replaced(&self, write: &Operation) -> bool {
        let puts = self.others.iter().filter(|other| matches!(other.op, Op::Put { .. }));
        puts.filter(|put| !core::ptr::eq(**put, write)).any(|put| !is_confirmed_by(put, write.called))
    }

    /// Finds an append whose text the read has more often than clients have written it since the value was last replaced.
    fn done_twice(&self) -> Option<String> {
        let (read, _) = self.read()?;
        let puts = self.others.iter().filter(|other| matches!(other.op, Op::Put { .. }));
        let replaced_at =
            puts.filter(|put| is_confirmed_by(put, self.blamed.called)).map(|put| put.called).max();
        let recent =
            self.others.iter().filter(|other| replaced_at.is_none_or(|at| !is_confirmed_by(other, at)));
        let twice = recent.clone().find(|write| match &write.op {
            Op::Append { value, .. } if !value.is_empty() => {
                let count = |text: &str| text.matches(value.as_str()).count();
                let written: usize =
                    recent.clone().filter_map(|any| any.op.value()).map(|text| count(text.as_str())).sum();
                count(read) > written
            }
            _ => false,
        })?;
        // If an earlier append had the same text, the put in between may have been lost instead.
        let is_ambiguous = self.others.iter().filter(|other| other.op == twice.op).count()
            > recent.filter(|other| other.op == twice.op).count();
        let otherwise = if is_ambiguous { ", or the put before it is lost" } else { "" };
        Some(format!("{}, called at {}, took effect twice{otherwise}", self.name(twice), twice.called))
    }

    /// Finds an append that was called once, and that follows another text in the read than in an earlier read.
    fn seen_elsewhere(&self) -> Option<String> {
        let (read, _) = self.read()?;
        self.others.iter().find_map(|write| {
            let Op::Append { value, .. } = &write.op else { return None };
            let (ahead, _) = read.split_once(value.as_str()).filter(|_| self.is_written_once(value.as_str()))?;
            let earlier = self.others.iter().find(|other| match &other.returned {
                Some((Reply::Value(Some(seen)), at)) if *at < self.answer.1 => {
                    seen.as_str().split_once(value.as_str()).is_some_and(|(ahead_then, _)| ahead_then != ahead)
                }
                _ => false,
            })?;
            let (name, reader, (_, at)) = (self.name(write), self.name(earlier), earlier.returned.as_ref()?);
            Some(format!("The text of {name}, called at {}, was at another position when {reader} returned at {at}: it took effect twice, or a write before it is lost, or the servers differ", write.called))
        })
    }

    /// Finds a put that was called once, whose text begins both this read and an earlier one, which had more behind it than this one keeps.
    fn put_again(&self) -> Option<String> {
        let (read, _) = self.read()?;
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

    /// Describes the last read that returned before the blamed operation was called, as a further sentence.
    fn last_read(&self) -> Option<String> {
        let reads = self.others.iter().filter(|other| other.op.is_read());
        let timed = reads.filter_map(|read| Some((read.returned.as_ref()?.1, read)));
        let (at, read) = timed.filter(|(at, _)| *at < self.blamed.called).max_by_key(|(at, _)| *at)?;
        Some(format!(". Before it began, {} returned {} at {at}", self.name(read), result(read)))
    }

    /// Finds the only put whose value the read has, if the read does not have the version after that put's.
    fn has_other_version(&self) -> Option<String> {
        let (read, version) = self.read()?;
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
    fn misses_write(&self) -> Option<String> {
        let (read, read_version) = self.read()?;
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
        Some(format!(
            "That lacks {name}, which was confirmed at {at}, before this began: the answer is stale, or the write is lost"
        ))
    }

    /// Finds a put that was refused with `ErrVersion`, although a read shows its value at the next version, which no other put has written.
    fn refused_but_done(&self) -> Option<String> {
        let all = || self.others.iter().copied().chain([self.blamed]);
        let is_refused = |put: &Operation| matches!(put.returned, Some((Reply::NotEqual, _)));
        let refused = all().filter(|put| is_refused(put)).find(|put| {
            let Op::PutAt { value, version, .. } = &put.op else { return false };
            let its_effect = Reply::Versioned(value.clone(), version.saturating_add(1));
            all().any(|read| read.returned.as_ref().is_some_and(|(answer, _)| *answer == its_effect))
                && all().all(|other| other.op != put.op || is_refused(other))
        })?;
        let (name, at) = (self.name(refused), refused.called);
        Some(format!(
            "{name}, called at {at}, took effect but returned ErrVersion. A put that was sent again must return ErrMaybe"
        ))
    }

    /// Finds another put that was confirmed at the same version as the blamed one.
    fn version_used_twice(&self) -> Option<String> {
        let version_of = |put: &Operation| match (&put.op, &put.returned) {
            (Op::PutAt { version, .. }, Some((Reply::Done, _))) => Some(*version),
            _ => None,
        };
        let version = version_of(self.blamed)?;
        let other = self.others.iter().find(|other| version_of(other) == Some(version))?;
        Some(format!(
            "{}, called at {}, returns OK too, but only one put can replace a version",
            self.name(other),
            other.called
        ))
    }
}

/// Formats an operation's answer, with the names that MIT's labs have for errors. Of a long value it shows the end, where appends go.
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
    use splitbrain::node::NodeId;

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
        explain(&all, all.last().unwrap(), roster).unwrap()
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
                "C2's “get x” returns “aa”. C1's “append x a”, called at 0.000 s, took effect twice",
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
                "C1's “put x a at 0”, called at 0.000 s, returns OK too",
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
            (&[put_at("a", 0, Reply::Done), get("a")], "but with version 0 in place of 1"),
            (&[append("a"), put(""), append("a"), get("aa")], "twice, or the put before it is lost"),
        ] {
            let why = explained(history);
            assert!(why.contains(description), "{why}");
        }
    }
}
