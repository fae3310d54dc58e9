//! Add-ons: tools that build on the engine. MapReduce, Raft and the key/value service do not depend on them.

pub mod go;
