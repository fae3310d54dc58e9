//! The twin of `backoff.rs` without the unstable flag, where a network has no limit on its bandwidth.

use super::Config;
use crate::base::time::Span;
use crate::protocols::kv::Op;

impl Config {
    pub(super) fn backoff(&self, _: &Op) -> Span {
        Span::ZERO
    }
}
