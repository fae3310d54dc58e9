//! The backoff of a client whose retries could fill the network.
//!
//! 1. Requests queue up in front of the leader's entries, and its heartbeats wait behind those.
//! 2. The followers depose the leader, so no request is answered.
//! 3. The client sends all its requests again, and the queue stays full.
//!
//! So the pause between two rounds of requests grows with their size. It is random, because requests that came
//! back together would depose the next leader too.
//!
//! A round that finds the leader has no pause, but its earlier requests may still queue on a slow link. So the
//! timeout of a retry grows with its size too.

use super::Config;
use crate::base::time::Span;
use crate::protocols::kv::Op;
use crate::protocols::kv::view::Pending;

/// An estimate of the bytes that a request needs besides its key and its values.
const HEADER_BYTES: u64 = 100;

impl Config {
    /// Returns the most time that is added to the pause after all servers were asked for `op` in vain.
    pub(super) fn backoff(&self, op: &Op) -> Span {
        let Span(round) = self.transmission_time(op, self.servers.len() as u64);

        // The pause is half of its upper bound on average. A round that is over within a timeout needs none.
        let (_, timeout) = self.retry;
        Span((2 * round).saturating_sub(timeout.0))
    }

    /// Returns the shortest and the longest timeout of the request that was sent last.
    pub(super) fn timeout(&self, pending: &Pending) -> (Span, Span) {
        if pending.attempt <= 1 || !self.paces_retries {
            return self.retry;
        }
        // On average, the timeout is more than half of its upper bound.
        let (shortest, longest) = self.retry;
        let Span(request) = self.transmission_time(&pending.op, 1);
        (shortest, longest.max(Span(2 * request)))
    }

    /// Returns how long this many requests for `op` take at the bandwidth for retries; zero if it has no limit.
    fn transmission_time(&self, op: &Op, requests: u64) -> Span {
        let Some(bandwidth) = self.retry_bandwidth else { return Span::ZERO };
        let bytes = (HEADER_BYTES + op.payload_bytes()) * requests;
        Span(bytes * Span::secs(1).0 / bandwidth.max(1))
    }

    /// Returns the configuration for each of this many streams, which share the client's bandwidth.
    pub(super) fn shared_by(&self, streams: u16) -> Config {
        let share = |bandwidth| bandwidth / u64::from(streams.max(1));
        Config { retry_bandwidth: self.retry_bandwidth.map(share), ..self.clone() }
    }
}
