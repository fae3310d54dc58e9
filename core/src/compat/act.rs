//! Earlier names in [`crate::cluster::act`].

pub use crate::cluster::act::MitNetwork as Course;
