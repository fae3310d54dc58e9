//! A fact while the facts of a part are put in order.

use crate::model::fact::Fact;

/// A fact with its time by its file's clock, and a fingerprint of its message.
#[derive(Clone, Copy)]
pub(crate) struct Timed {
    pub(crate) fact: Fact,
    pub(crate) time: i64,
    pub(crate) fingerprint: u32,
}
