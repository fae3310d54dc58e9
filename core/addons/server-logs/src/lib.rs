//! Reads the logs of Raft servers as facts, puts them in order and checks them.
//!
//! There are four stages, and each uses only those before it. `reading` turns lines into facts by
//! [`patterns`]. `identity` gives each line its server. `ordering` sorts the facts into groups and tests, and
//! corrects the clocks. `reporting` checks them and finds the outages.
//!
//! ```
//! let mut logs = splitbrain_logs::Logs::default();
//! logs.add("run.log", b"node 1 wins round 4\nnode 2 wins round 4\n")?;
//! logs.set_patterns("leads: node {who=1} wins round {term=4}")?;
//! logs.finish();
//! assert_eq!(logs.report().verdicts[0].sentence, "Term 4 has two leaders, S1 and S2.");
//! # Ok::<(), String>(())
//! ```

mod model;
mod reading;
mod identity;
mod ordering;
mod reporting;
mod logs;

pub use logs::Logs;
pub use model::fact::{Fact, Kind, Location, Message, Part, Role};
pub use model::{compact, fact, report};
pub use reading::meaning::meanings;
pub use reading::patterns;
pub use reporting::play;
