//! The searches.

pub mod random;
pub mod guided;
pub mod long_wait;
pub mod model_checking;
pub mod shrink;
