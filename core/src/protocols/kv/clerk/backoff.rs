//! The backoff of a client whose retries could fill the network.
//!
//! 1. Requests queue up in front of the leader's entries, and its heartbeats wait behind those.
//! 2. The followers depose the leader, so no request is answered.
//! 3. The client sends all its requests again, and the queue stays full.
//!
//! So the pause between two rounds of requests grows with their size. It is random, because requests that came
//! back together would depose the next leader too.

use super::Config;
use crate::base::time::Span;
use crate::protocols::kv::Op;

/// An estimate of the bytes that a request needs besides its key and its values.
const HEADER_BYTES: u64 = 100;

impl Config {
    /// Returns the most time that is added to the pause after all servers were asked for `op` in vain.
    pub(super) fn backoff(&self, op: &Op) -> Span {
        let Some(bandwidth) = self.retry_bandwidth else { return Span::ZERO };
        let bytes = (HEADER_BYTES + op.payload_bytes()) * self.servers.len() as u64;
        let round = bytes * Span::secs(1).0 / bandwidth.max(1);

        // The pause is half of its upper bound on average. A round that is over within a timeout needs none.
        let (_, timeout) = self.retry;
        Span((2 * round).saturating_sub(timeout.0))
    }

    /// Returns the configuration for each of this many streams, which share the client's bandwidth.
    pub(super) fn shared_by(&self, streams: u16) -> Config {
        let share = |bandwidth| bandwidth / u64::from(streams.max(1));
        Config { retry_bandwidth: self.retry_bandwidth.map(share), ..self.clone() }
    }
}
