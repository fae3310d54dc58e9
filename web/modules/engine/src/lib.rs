//! The engine: the binding and nothing else. It is a crate of its own because rustc optimises across crates
//! only in a library that no other crate links, and the extras link the binding.

pub use splitbrain_web::*;
