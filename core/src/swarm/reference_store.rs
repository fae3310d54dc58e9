//! A reference key/value store, as plain as possible. The checker of the service executes commands with the
//! same code as the replicas, so it cannot see a bug in that code. This store shares nothing with it.

use crate::check::{Property, Verdicts};
use crate::cluster::nodes::View;
use crate::cluster::{AnyNode, Monitor};
use crate::protocols::kv::session::{Command, Session};
use crate::protocols::kv::store::{Op, Reply};
use crate::protocols::kv::view::ServerView;
use crate::protocols::raft::log::{Entry, Index};
use crate::sim::World;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The texts of the service after the commands that any server has applied.
#[derive(Clone, Debug, Default)]
pub(super) struct ReferenceStore {
    texts: BTreeMap<String, String>,
    /// How often each key was changed by a put that named its version.
    versions: BTreeMap<String, u64>,
    /// The number of each session's last command.
    last: BTreeMap<Session, u64>,
    applied: Index,
}

impl ReferenceStore {
    /// Reports a violation if the server that took the last step differs from this store, after executing the
    /// new commands here. `monitor` has the longest log that any server has applied.
    pub(super) fn see(&mut self, world: &World<AnyNode>, monitor: &Monitor, verdicts: &mut Verdicts) {
        let Some(change) = &world.last_step().change else { return };
        let Some(View::Server(server)) = change.after.as_deref() else { return };
        // Checkers that forget may have archived the new entries in this very step.
        let applied =
            (self.applied + 1..=monitor.applied_log().last_index()).map(|index| monitor.applied_entry(index));
        if let Some(why) = self.catch_up_and_compare(server, applied.map_while(|entry| entry)) {
            verdicts.broken(Property::ExactlyOnce, &[change.node], || why);
        }
    }

    /// Executes the commands of the newly `applied` entries, and compares `server` with the result.
    /// Returns a sentence about the first difference. Returns none if there is none, or if the server is not
    /// at the same index as this store.
    fn catch_up_and_compare<'a>(
        &mut self,
        server: &ServerView,
        applied: impl Iterator<Item = &'a Entry<Command>>,
    ) -> Option<String> {
        let mut executed = Vec::new();
        for entry in applied {
            self.applied += 1;
            let Some(command) = entry.command() else { continue };
            let Command { session, number, op } = command;
            let last = self.last.entry(*session).or_default();
            // A put that names a version is executed each time that it is in the log.
            if number > last || matches!(op, Op::PutAt { .. }) {
                *last = *number;
                executed.push((command, self.execute(op)));
            }
        }
        if server.last_applied != self.applied {
            return None;
        }
        executed.into_iter().find_map(|(command, reply)| self.find_difference(server, command, &reply))
    }

    /// Compares a replica with this store after `command`: the key's value and version, and the replica's
    /// stored answer with `reply`. Returns a sentence about the first difference; none if they agree.
    fn find_difference(&self, server: &ServerView, command: &Command, reply: &Reply) -> Option<String> {
        let key = command.op.key();
        let (own, plain) = (server.store.get(key).map(|text| text.as_str()), self.texts.get(key.as_str()));
        let versions =
            (server.store.version(key), self.versions.get(key.as_str()).copied().unwrap_or_default());
        if own != plain.map(String::as_str) || versions.0 != versions.1 {
            return Some(format!(
                "after {:?} a replica holds {own:?} at version {}, but the reference store {plain:?} at version {}.",
                command.op, versions.0, versions.1
            ));
        }
        // A replica keeps only the answer to each session's last command, so earlier answers cannot be
        // compared.
        let stored = server.sessions.get(&command.session).filter(|last| last.number == command.number)?;
        (stored.reply != *reply).then(|| {
            format!(
                "a replica answered {:?} with {:?}, but the reference store {reply:?}.",
                command.op, stored.reply
            )
        })
    }

    /// Executes one operation on this store and returns the reply. A `PutAt` succeeds only if it names the
    /// key's current version, and then raises that version.
    fn execute(&mut self, op: &Op) -> Reply {
        let Op::PutAt { key, value, version } = op else { return execute(&mut self.texts, op) };
        let current_version = self.versions.entry(key.as_str().into()).or_default();
        if current_version != version {
            // Version 0 means that the key does not exist, and the reply says so.
            return if *current_version == 0 { Reply::Value(None) } else { Reply::NotEqual };
        }
        let reply = execute(&mut self.texts, &Op::Put { key: key.clone(), value: value.clone() });
        *current_version += u64::from(reply == Reply::Done);
        reply
    }
}

/// Executes an operation on the map `texts` without looking at versions, and returns the reply. Refuses a key
/// over 1 KiB and a value over 1 MiB.
fn execute(texts: &mut BTreeMap<String, String>, op: &Op) -> Reply {
    let key = op.key().as_str();
    if key.len() > 1 << 10 {
        return Reply::TooLong;
    }
    let old = texts.get(key).map(String::as_str);
    let new = match op {
        Op::Get { .. } => return Reply::Value(old.map(Into::into)),
        Op::Delete { .. } => {
            texts.remove(key);
            return Reply::Done;
        }
        Op::Cas { expected, .. } if old != expected.as_ref().map(|text| text.as_str()) => {
            return Reply::NotEqual;
        }
        Op::Put { value, .. } | Op::Cas { value, .. } | Op::PutAt { value, .. } => {
            String::from(value.as_str())
        }
        Op::Append { value, .. } => [old.unwrap_or(""), value.as_str()].concat(),
    };
    if new.len() > 1 << 20 {
        return Reply::TooLong;
    }
    texts.insert(key.into(), new);
    Reply::Done
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::node::NodeId;
    use crate::protocols::kv::Rules;
    use crate::protocols::kv::session::{LastCommand, Sessions};
    use crate::protocols::kv::store::Store;
    use crate::protocols::raft::log::{Log, Term};
    use crate::protocols::raft::view::View;
    use alloc::rc::Rc;

    /// Returns the difference, if any, that this store finds in a replica that answers the last of `ops` with
    /// `reply`, and then holds the value `x` under the key "x".
    fn difference(ops: &[Op], reply: Reply, x: &str) -> Option<String> {
        let (mut log, session) = (Log::new(), Session::new(NodeId(5), 1));
        for (number, op) in (1..).zip(ops) {
            log.push(Entry::of(Term(1), Command { session, number, op: op.clone() }));
        }
        let (mut store, mut sessions) = (Store::default(), Sessions::default());
        store.apply(&Op::Put { key: "x".into(), value: x.into() });
        sessions.insert(session, LastCommand { number: ops.len() as u64, reply });
        let (raft, last_applied) = (View::default(), log.last_index());
        let waiting = Rc::default();
        let server = ServerView { raft, store, sessions, last_applied, waiting, rules: Rules::default() };
        ReferenceStore::default()
            .catch_up_and_compare(&server, log.range(0, last_applied).iter().map(|link| &link.entry))
    }

    #[test]
    fn a_replica_whose_store_is_wrong_is_noticed() {
        let (key, value) = (|| "x".into(), |text: &str| text.into());
        let append = |text| Op::Append { key: key(), value: value(text) };
        let twice = [append("a"), append("b")];
        assert_eq!(difference(&twice, Reply::Done, "ab"), None);
        assert!(difference(&twice, Reply::Done, "b").is_some(), "the second append replaced the first");
        let cas = [append("a"), Op::Cas { key: key(), expected: None, value: value("b") }];
        assert_eq!(difference(&cas, Reply::NotEqual, "a"), None);
        assert!(difference(&cas, Reply::Done, "a").is_some(), "the answer says that it was replaced");
        assert!(difference(&cas, Reply::NotEqual, "b").is_some());
    }
}
