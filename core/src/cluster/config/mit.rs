//! The network of MIT's tests (labrpc).

use super::Config;
use crate::base::rng::Ratio;
use crate::base::time::Span;
use crate::sim::{Quality, Replies};
use serde::{Deserialize, Serialize};

/// A mode of the network of MIT's tests. That network treats requests and replies differently.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub enum MitNetwork {
    /// No message is lost. MIT's network has no latency; here a message takes up to 2 ms, so that the page
    /// can show it.
    Reliable,
    /// A request takes up to 26 ms more, and one message in ten is lost.
    Unreliable,
    /// Unreliable, and two replies in three are held back for 200 ms to 2.2 s.
    Reordering,
}

impl Config {
    /// Returns the qualities of a link without a fault: the configured one, and that of MIT's reliable
    /// network, which a lab test sets as its first action.
    #[doc(hidden)]
    pub fn sound_qualities(&self) -> [Quality; 2] {
        [self.quality(), MitNetwork::Reliable.quality(self.program.is_some())]
    }
}

impl MitNetwork {
    /// Returns the quality that every link has in this mode.
    ///
    /// Links are slower for a guest, a user's own Raft, which needs a millisecond for each message. With
    /// equally fast links, clients that wait for each other would agree on thousands of commands where MIT's
    /// tests see hundreds.
    pub(in crate::cluster) fn quality(self, has_guest: bool) -> Quality {
        let base_latency = (Span::ZERO, Span::millis(if has_guest { 12 } else { 2 }));
        let reliable = self == MitNetwork::Reliable;
        let delayed_replies =
            if self == MitNetwork::Reordering { Ratio { of: 2, out_of: 3 } } else { Ratio::NEVER };
        let long_delay = (Span::millis(200), Span::millis(2_199));
        Quality {
            latency: if reliable { base_latency } else { (Span::ZERO, Span::millis(26)) },
            loss: Ratio::per_mille(if reliable { 0 } else { 100 }),
            duplication: Ratio::NEVER,
            reordering: Ratio::NEVER,
            long_delay,
            replies: Some(Replies { latency: base_latency, reordering: delayed_replies, long_delay }),
        }
    }
}
