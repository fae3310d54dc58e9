//! Extensions of Raft from Ongaro's dissertation.

mod read;
mod prevote;
mod transfer;
mod writes;

pub(super) use read::Leadership;
pub(super) use writes::Writes;
