//! The sequential specification of the service: one store that executes each command once. Where keys have
//! versions, it executes each command as often as it is in the log, because the version makes sure that only
//! one of these has an effect.

use crate::base::tree::Tree;
use crate::protocols::kv::session::{Command, Session};
use crate::protocols::kv::store::{Op, Reply, Service, Store};
use crate::protocols::raft::log::Index;

/// A command that was executed, with its answer.
#[derive(Clone, Debug)]
pub(super) struct Executed {
    number: u64,
    pub(super) op: Op,
    pub(super) reply: Reply,
}

/// The service as it would be on a single machine that never fails, with clients that never repeat a command.
#[derive(Clone, Debug)]
pub(super) struct Model {
    service: Service,
    store: Store,
    /// The last command of each session. A client starts a new number only when it has the answer to the one
    /// before (§8), so every number up to this one was executed.
    executed: Tree<Session, Executed>,
    /// For each session, the last operation that its client sent again under other numbers, which it must not
    /// do, and the highest of these numbers.
    renamed: Tree<Session, (u64, u64)>,
    applied: Index,
    last_repeat: Option<Index>,
}

impl Model {
    /// Creates an empty store that has applied no entry. `service` says whether it uses sessions or versions.
    pub(super) fn new(service: Service) -> Model {
        Model {
            service,
            store: Store::default(),
            executed: Tree::new(),
            renamed: Tree::new(),
            applied: 0,
            last_repeat: None,
        }
    }

    /// Applies the command of the next log entry, and records its answer. A repeated command is skipped,
    /// except where keys have versions.
    pub(super) fn apply(&mut self, command: &Command) {
        self.applied += 1;
        // A retry under a new number counts as the command with the first number.
        let number = match self.renamed.get(&command.session) {
            Some(&(first, last)) if (first..=last).contains(&command.number) => first,
            _ => command.number,
        };
        let is_repeat = self.has_executed(command.session, number);
        if is_repeat {
            self.last_repeat = Some(self.applied);
        }
        if self.service == Service::Versions {
            let reply = self.store.apply(&command.op);
            // A repeat replaces the recorded reply only if it repeats the session's last command, and that
            // was not `Done` yet.
            let replaces_record = !is_repeat
                || self.last(command.session, number).is_some_and(|last| last.reply != Reply::Done);
            if replaces_record {
                self.executed.insert(command.session, Executed { number, op: command.op.clone(), reply });
            }
        } else if !is_repeat {
            let reply = self.store.apply(&command.op);
            let op = command.op.clone();
            self.executed.insert(command.session, Executed { number, op, reply });
        }
    }

    /// Counts a log entry without a command as applied. The store does not change.
    pub(super) fn pass(&mut self) {
        self.applied += 1;
    }

    /// Records that a client retries its command `number` under the new number `sent_as`.
    pub(super) fn renames(&mut self, session: Session, number: u64, sent_as: u64) {
        self.renamed.insert(session, (number, sent_as));
    }

    /// Returns each session that retried a command under a new number, with the first and the latest number
    /// of that command.
    pub(super) fn renamed(&self) -> impl Iterator<Item = (&Session, &(u64, u64))> {
        self.renamed.iter()
    }

    pub(super) fn has_executed(&self, session: Session, number: u64) -> bool {
        self.executed.get(&session).is_some_and(|executed| number <= executed.number)
    }

    /// Returns the last executed command of a session, with its answer; none if there is none or its number
    /// is not `number`.
    pub(super) fn last(&self, session: Session, number: u64) -> Option<&Executed> {
        self.executed.get(&session).filter(|executed| executed.number == number)
    }

    /// Returns the keys and values after all applied entries.
    pub(super) fn store(&self) -> &Store {
        &self.store
    }

    /// Returns the number of entries that were applied.
    pub(super) fn applied(&self) -> Index {
        self.applied
    }

    /// Returns the index of the last entry that repeated an earlier command; none if no entry did.
    pub(super) fn last_repeat(&self) -> Option<Index> {
        self.last_repeat
    }
}
