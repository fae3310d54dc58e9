//! The network of the course's labs (labrpc).

use crate::base::chance::Ratio;
use crate::base::time::Span;
use crate::sim::{Quality, Replies};
use serde::{Deserialize, Serialize};

/// How the course's network works, of which requests and replies have a different experience.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Course {
    /// Nothing is lost. The course's has no latency at all; this one takes up to 2 ms, or nothing could be seen.
    Reliable,
    /// A request takes up to 26 ms more, and one message in ten is lost.
    Unreliable,
    /// Unreliable, and two replies in three are held back for 200 ms to 2.2 s.
    Reordering,
}

impl Course {
    /// The quality of every link.
    ///
    /// The program of a user works for a millisecond on a message. If messages took no longer than that, clients that wait for each
    /// other would agree on thousands of commands where the course's tests see hundreds.
    pub(super) fn quality(self, is_program: bool) -> Quality {
        let hop = (Span::ZERO, Span::millis(if is_program { 12 } else { 2 }));
        let reliable = self == Course::Reliable;
        let held = if self == Course::Reordering { Ratio { of: 2, out_of: 3 } } else { Ratio::NEVER };
        let long_delay = (Span::millis(200), Span::millis(2_199));
        Quality {
            latency: if reliable { hop } else { (Span::ZERO, Span::millis(26)) },
            loss: Ratio::per_mille(if reliable { 0 } else { 100 }),
            duplication: Ratio::NEVER,
            reordering: Ratio::NEVER,
            long_delay,
            replies: Some(Replies { latency: hop, reordering: held, long_delay }),
        }
    }
}
