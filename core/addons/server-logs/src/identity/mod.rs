//! Who wrote each line, and which servers belong together.

pub(crate) mod servers;
pub(crate) mod components;
