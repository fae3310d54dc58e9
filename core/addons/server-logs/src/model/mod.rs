//! What all stages share: facts, the types of the report, and wording.

mod location;
pub mod compact;
pub(crate) mod disorder;
pub mod fact;
pub(crate) mod describe;
pub mod report;
pub(crate) mod prose;
