//! The protocols in `core/example-protocols` that a story can name, such as `protocol paxos`.

/// An example protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    /// Its name, which is that of its file without `.js`.
    pub name: &'static str,
    /// Its text.
    pub code: &'static str,
    /// Its usual number of nodes.
    pub nodes: u16,
}

/// Declares the examples: `"name" nodes;` for each protocol.
macro_rules! examples {
    ($($name:literal $nodes:literal;)+) => {
        /// All example protocols, in the order of `core/example-protocols/index.json`.
        pub const EXAMPLES: &[Example] =
            &[$(Example { name: $name, code: include_str!(concat!("../../../example-protocols/", $name, ".js")), nodes: $nodes }),+];
    };
}

examples! {
    "paxos" 3;
    "multi-paxos" 3;
    "viewstamped" 3;
    "primary-backup" 3;
    "chain" 4;
    "abd" 3;
    "gossip" 5;
    "counter" 3;
    "set" 3;
    "token-ring" 3;
    "two-phase-commit" 3;
    "raft" 3;
    "chandy-lamport" 3;
    "leases" 4;
    "sloppy-quorums" 5;
    "three-phase-commit" 4;
    "causal-broadcast" 3;
}

/// Returns the protocol with this name.
pub fn named(name: &str) -> Option<&'static Example> {
    EXAMPLES.iter().find(|example| example.name == name)
}

/// Returns the protocol that has exactly this text.
pub(crate) fn with_code(code: &str) -> Option<&'static Example> {
    EXAMPLES.iter().find(|example| example.code == code)
}
