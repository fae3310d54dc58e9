//! What the service has beyond labs 3A and 3B. The parts that need the client's private state are in
//! `clerk/`.

pub mod lock;
pub mod load;
pub mod history;
pub mod guest;
