//! Every earlier name and path of a public item. Programs that were written against a release use them; this repository does not.
//!
//! Each module here has the earlier names of the module that it is named after, which re-exports them with one line.

pub(crate) mod base;
pub(crate) mod protocols;
pub(crate) mod sim;
pub(crate) mod check;
pub(crate) mod swarm;
pub(crate) mod search;
