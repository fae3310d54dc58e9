//! The state machine that is replicated: the store, and the session table that prevents a retry from being
//! executed twice. Every replica applies equal commands to it in equal order. Apart from the decoding of a
//! snapshot, no other code changes the store or the table.

use super::rules::{Rule, Rules};
use super::session::{Command, LastCommand, Sessions};
use super::store::{Op, Reply, Service, Store};

/// The store and its session table after one index of the log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StateMachine {
    /// The keys and values.
    pub store: Store,
    /// The last executed command of each session.
    pub sessions: Sessions,
}

/// The result of applying a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Executed {
    /// The command took effect now, with this reply.
    Now(Reply),
    /// The command had taken effect before, with this reply.
    Before(Reply),
    /// A later command of this session has taken effect. So the client has received the reply to this one,
    /// and the reply is no longer stored.
    LongBefore,
}

impl StateMachine {
    /// Executes a committed command; with sessions, a retry is skipped and gets the earlier result. `awaited`
    /// is true if a client waits for this replica's answer, which matters only while the rule
    /// `sessions-on-every-replica` is off.
    pub fn apply(&mut self, command: &Command, awaited: bool, service: Service, rules: Rules) -> Executed {
        // Versions are an extension, which needs no sessions.
        if service == Service::Versions {
            return Executed::Now(self.apply_versioned(&command.op, rules));
        }

        if rules.obeys(Rule::DuplicateDetection)
            && let Some(executed) = self.find_duplicate(command, rules)
        {
            return executed;
        }

        let reply = self.store.apply(&command.op);
        if awaited || rules.obeys(Rule::SessionsOnEveryReplica) {
            self.sessions
                .insert(command.session, LastCommand { number: command.number, reply: reply.clone() });
        }
        Executed::Now(reply)
    }

    /// Executes an operation of the service with versions, which has no duplicate detection. A put that took
    /// effect once is refused after that, because its key then has another version. If the rule
    /// `versions-checked` is off, every put is given the present version, so it is never refused for its
    /// version.
    fn apply_versioned(&mut self, op: &Op, rules: Rules) -> Reply {
        match op {
            Op::PutAt { key, value, .. } if !rules.obeys(Rule::VersionsChecked) => {
                let version = self.store.version(key);
                self.store.apply(&Op::PutAt { key: key.clone(), value: value.clone(), version })
            }
            op => self.store.apply(op),
        }
    }

    /// Detects a duplicate request (§8): compares the command's number with the last one of its session.
    /// Returns the earlier result of a command that has been executed already; none if it is new.
    pub fn find_duplicate(&self, command: &Command, rules: Rules) -> Option<Executed> {
        let last = self.sessions.get(&command.session)?;
        match command.number {
            number if number > last.number => None,
            number if number < last.number => Some(Executed::LongBefore),
            _ if rules.obeys(Rule::AnswerInSession) => Some(Executed::Before(last.reply.clone())),
            // Without the stored reply, the command is executed again on a copy of the store. The reply can
            // then differ from the first one.
            _ => Some(Executed::Before(self.store.clone().apply(&command.op))),
        }
    }
}
