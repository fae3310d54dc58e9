//! What the page shows of a run, beyond the present state of its nodes. No record changes a run.

pub mod attempts;
pub mod operations;
pub mod requests;
pub mod service;
pub mod losses;
pub mod periods;
mod histogram;
pub mod headline_events;
pub mod achievements;
pub mod difference;
pub(crate) mod backlogs;
pub(crate) mod overload;
pub(crate) mod lost_requests;
