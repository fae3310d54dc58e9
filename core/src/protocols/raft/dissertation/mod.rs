//! Extensions of Raft from Ongaro's dissertation.

mod read;
mod prevote;
mod transfer;
mod writes;

pub(super) use read::LeaderState;
pub(super) use writes::Writes;
