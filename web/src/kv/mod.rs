//! The key/value service as the page shows it: the clients, their operations and the servers' stores.

pub mod client;
pub mod command;
pub mod operations;
pub mod replies;
pub mod state_machines;
pub mod history;
pub mod latency;
pub mod reply_drop;
pub mod shards;
