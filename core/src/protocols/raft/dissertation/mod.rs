//! Extensions of Raft from Ongaro's dissertation ("Consensus: Bridging Theory and Practice", 2014). Each does
//! nothing until a setting or a request of the host asks for it, so a reader of the paper can skip them all.
//!
//! | Module | Section | What it adds |
//! | --- | --- | --- |
//! | `no_op` | §6.4 | A new leader appends an empty entry, to learn at once what is committed |
//! | `read` | §6.4 | A leader answers reads without adding them to the log (ReadIndex) |
//! | `lease` | §6.4.1 | A leader answers such reads without any message, for a limited time |
//! | `check_quorum` | §6.2 | A leader that no majority answers steps down |
//! | `prevote` | §9.6 | A server that was cut off does not depose a working leader when it returns |
//! | `transfer` | §3.10 | A leader hands leadership to a server of the host's choice |
//! | `catch_up` | §4.2.1 | A new server gets the log before it gets a vote |
//! | `writes` | §10.2 | Entries share a write, and a leader writes in parallel with its followers |
//!
//! `leader_state` has what several of them share: the heartbeat rounds, which show that a leader still leads.

mod leader_state;
mod no_op;
mod read;
mod lease;
mod check_quorum;
mod prevote;
mod transfer;
mod catch_up;
mod writes;

pub(crate) use catch_up::ChangeWait;
pub(super) use leader_state::LeaderState;
pub(super) use writes::Writes;
