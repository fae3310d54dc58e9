//! What a line says, before its servers are identified.

use super::meaning::Field;
use super::names::Name;
use crate::model::fact::Fact;

/// The index of a built-in format, or `None` for the user's patterns.
pub(crate) type Source = Option<usize>;

/// What one line says. The servers in `fact` are still [`Name`]s, and its `server` and `at` are not set.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct RawFact {
    pub(crate) fact: Fact,
    pub(crate) who: Option<Name>,
    pub(crate) host: Option<Name>,
    pub(crate) group: Option<Name>,
    /// The time of the line in microseconds, by the file's clock.
    pub(crate) time: i64,
    /// The index of the file's run.
    pub(crate) run: u32,
    pub(crate) source: Source,
    /// A fingerprint of the message.
    pub(crate) fingerprint: u32,
}

/// What a line says about a server's names. `field` is a name, an alias or a cluster.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct NameFact {
    pub(crate) source: Source,
    /// The pattern's line in its file.
    pub(crate) pattern: u32,
    pub(crate) who: Option<Name>,
    pub(crate) host: Option<Name>,
    pub(crate) field: Field,
    pub(crate) value: Name,
}
