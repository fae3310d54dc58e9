//! The add-ons, which test or read what users bring: Go programs, histories and logs.

pub mod go;
pub mod histories;
pub mod server_logs;
pub mod log_questions;
pub mod log_readings;
