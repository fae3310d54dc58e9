//! A client's record of its latest finished operations, for display.

use crate::base::fingerprint::Fingerprint;
use crate::base::time::Time;
use crate::protocols::kv::store::{Op, Reply};
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::iter::successors;
use serde::{Serialize, Serializer};

/// An operation that has returned.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Returned {
    /// The operation's number in the client's session.
    pub number: u64,
    /// The operation.
    pub op: Op,
    /// The answer.
    pub reply: Reply,
    /// The time of the first request, on the client's clock.
    pub called_at: Time,
    /// The time of the answer, on the client's clock.
    pub returned_at: Time,
    /// The number of requests sent for it.
    pub attempts: u32,
}

/// The operations of a client that have returned, oldest first. It counts and hashes all of them, and keeps
/// the last [`History::MAX_RECENT`].
#[derive(Clone, Debug, Default)]
pub struct History {
    /// The latest operations, newest first. Views share the list, and a new operation copies none of it.
    latest: Option<Rc<Link>>,
    /// The [`History::MAX_RECENT`] operations before those in `latest`.
    earlier: Option<Rc<Link>>,
    count: u64,
    /// The hash of all operations so far, also of those that are no longer kept.
    hash_of_all: u64,
}

/// An operation in a list, with those that returned before it.
#[derive(Debug)]
struct Link {
    returned: Returned,
    before: Option<Rc<Link>>,
}

impl History {
    /// The number of operations that are kept.
    pub const MAX_RECENT: usize = 50;

    /// Records an operation that has returned. Each time that `latest` is full, it replaces `earlier`, so
    /// that memory stays bounded.
    pub fn push(&mut self, returned: Returned) {
        let mut hash = Fingerprint::default();
        hash.word(self.hash_of_all);
        hash.absorb(&returned);
        self.hash_of_all = hash.value();
        if self.count.is_multiple_of(History::MAX_RECENT as u64) {
            self.earlier = self.latest.take();
        }
        self.count += 1;
        self.latest = Some(Rc::new(Link { returned, before: self.latest.take() }));
    }

    /// Returns the number of operations that have returned since the client started.
    pub fn count(&self) -> u64 {
        self.count
    }

    /// Returns the last operation that has returned.
    pub fn last(&self) -> Option<&Returned> {
        self.latest.as_ref().map(|link| &link.returned)
    }

    /// Returns the operations that are still kept, oldest first.
    pub(crate) fn recent(&self) -> impl Iterator<Item = &Returned> {
        let mut newest_first = Vec::new();
        for list in [&self.latest, &self.earlier] {
            let links = successors(list.as_deref(), |link| link.before.as_deref());
            let room = History::MAX_RECENT - newest_first.len();
            newest_first.extend(links.take(room).map(|link| &link.returned));
        }
        newest_first.into_iter().rev()
    }
}

/// Two histories are equal if they have counted equally many operations and the hashes of all of them are
/// equal.
impl PartialEq for History {
    fn eq(&self, other: &Self) -> bool {
        self.count == other.count && self.hash_of_all == other.hash_of_all
    }
}

impl Eq for History {}

impl Serialize for History {
    /// Writes the kept operations for a text format, and only the count and the hash for a binary one, which
    /// is used for fingerprints.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.collect_seq(self.recent())
        } else {
            (self.count, self.hash_of_all).serialize(serializer)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec::Vec;

    fn returned(number: u64) -> Returned {
        let (called_at, returned_at) = (Time(number * 10), Time(number * 10 + 5));
        Returned {
            number,
            op: Op::Get { key: "x".into() },
            reply: Reply::Done,
            called_at,
            returned_at,
            attempts: 1,
        }
    }

    #[test]
    fn the_last_fifty_are_kept_and_all_are_counted() {
        let mut history = History::default();
        (1..=120).for_each(|number| history.push(returned(number)));
        assert_eq!(history.count(), 120);
        assert_eq!(
            history.recent().map(|returned| returned.number).collect::<Vec<_>>(),
            (71..=120).collect::<Vec<_>>()
        );
    }

    #[test]
    fn histories_differ_for_ever_once_they_have_differed() {
        let (mut one, mut other) = (History::default(), History::default());
        one.push(returned(1));
        other.push(returned(2));
        for number in 3..100 {
            one.push(returned(number));
            other.push(returned(number));
        }
        assert_ne!(one, other);
    }
}
