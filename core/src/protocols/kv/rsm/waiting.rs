//! The table of waiting requests: those that a server has accepted and not answered yet.
//!
//! A request waits for a *position*: the index of its log entry, or the number of its read. A solution of the
//! lab has a map from log indexes to channels in this place.

use crate::base::tree::Tree;
use crate::protocols::kv::session::{Command, Session};
use crate::protocols::kv::view::Waiter;
use crate::protocols::raft::log::Term;
use alloc::collections::VecDeque;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// The waiting requests of a server. There can be thousands of streams, so no method searches all rows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct WaitingTable {
    /// The requests, sorted by their kind of sender and then by position.
    rows: VecDeque<WaitingRequest>,
    /// The number of the request that each stream has added last, while that request waits. The few clients
    /// are found sooner in `waiters`.
    latest_numbers: Tree<Session, u64>,
    /// The rows of clients, which are the last ones, in the form in which views share them.
    waiters: Rc<Vec<Waiter>>,
}

/// A row of the table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct WaitingRequest {
    /// The index of the request's log entry, or the number of its read.
    pub(super) position: u64,
    /// The term of the log entry; 0 for a read.
    pub(super) term: Term,
    pub(super) command: Command,
}

/// The kind of session that has sent a request. A server's answers depend on it only in this table.
///
/// A cluster has a few clients, but a concurrent load has up to thousands of streams. So the table treats
/// the two kinds differently, and saved runs depend on each difference:
///
/// 1. Views list only the requests of clients, because every step compares and hashes a view.
/// 2. A client's new request replaces its earlier one. That of a stream stays, and is answered in vain.
/// 3. When several requests are redirected in one step, those of streams go first.
/// 4. While a rule is off, a request can outlive its log entry. A client's request is then dropped when
///    another client gets its index. That of a stream is dropped when a stream gets its index or a lower one.
///    If a client and a stream wait for one index, only the client is answered.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Sender {
    Stream,
    Client,
}

impl Sender {
    fn of(session: Session) -> Sender {
        if session.stream > 0 { Sender::Stream } else { Sender::Client }
    }
}

impl WaitingRequest {
    fn sender(&self) -> Sender {
        Sender::of(self.command.session)
    }

    fn sort_key(&self) -> (Sender, u64) {
        (self.sender(), self.position)
    }
}

impl WaitingTable {
    pub(super) fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    /// Returns true if this command is the latest of its session in the table.
    pub(super) fn contains(&self, command: &Command) -> bool {
        let &Command { session, number, .. } = command;
        match Sender::of(session) {
            Sender::Stream => self.latest_numbers.get(&session) == Some(&number),
            Sender::Client => self.waiters.iter().any(|one| one.session == session && one.number == number),
        }
    }

    /// Returns the waiting clients for a view, sorted by position.
    pub(super) fn waiters(&self) -> Rc<Vec<Waiter>> {
        self.waiters.clone()
    }

    /// Adds a request. The requests that it replaces are dropped without an answer.
    pub(super) fn insert(&mut self, request: WaitingRequest) {
        while let Some(row) = self.row_replaced_by(&request) {
            self.remove(row);
        }

        let Command { session, number, .. } = request.command;
        let row = self.rows.partition_point(|other| other.sort_key() < request.sort_key());
        if request.sender() == Sender::Client {
            let place = row - self.first_client_row();
            let waiter = Waiter { index: request.position, term: request.term, session, number };
            Rc::make_mut(&mut self.waiters).insert(place, waiter);
        } else {
            self.latest_numbers.insert(session, number);
        }
        self.rows.insert(row, request);
    }

    /// Removes and returns the request that waits for this position.
    pub(super) fn take(&mut self, position: u64) -> Option<WaitingRequest> {
        let mut taken = None;
        for sender in [Sender::Stream, Sender::Client] {
            if let Ok(row) = self.rows.binary_search_by_key(&(sender, position), WaitingRequest::sort_key) {
                taken = self.remove(row);
            }
        }
        taken
    }

    /// Removes and returns the first request that is stale. The streams' rows are in their order of arrival,
    /// in which they also become stale, so only the first of them is tested.
    pub(super) fn take_stale(
        &mut self,
        is_stale: impl Fn(&WaitingRequest) -> bool,
    ) -> Option<WaitingRequest> {
        let streams = 0..self.first_client_row();
        let clients = streams.end..self.rows.len();
        let row = streams.take(1).chain(clients).find(|&row| is_stale(&self.rows[row]))?;
        self.remove(row)
    }

    /// Returns a row that must make way for a new request: see 2 and 4 at [`Sender`].
    fn row_replaced_by(&self, new: &WaitingRequest) -> Option<usize> {
        let first_client_row = self.first_client_row();
        match new.sender() {
            Sender::Client => (first_client_row..self.rows.len()).find(|&row| {
                let old = &self.rows[row];
                old.command.session == new.command.session || old.position == new.position
            }),
            Sender::Stream => {
                let last_stream_row = first_client_row.checked_sub(1)?;
                (self.rows[last_stream_row].position >= new.position).then_some(last_stream_row)
            }
        }
    }

    fn first_client_row(&self) -> usize {
        self.rows.len() - self.waiters.len()
    }

    fn remove(&mut self, row: usize) -> Option<WaitingRequest> {
        let place_in_waiters = row.checked_sub(self.first_client_row());
        let request = self.rows.remove(row)?;

        if let Some(place) = place_in_waiters {
            Rc::make_mut(&mut self.waiters).remove(place);
        } else if self.contains(&request.command) {
            self.latest_numbers.remove(&request.command.session);
        }
        Some(request)
    }
}
