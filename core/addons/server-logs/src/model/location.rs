//! The place of a line.

use serde::Serialize;

/// A line of a file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "LogPlace"))]
pub struct Location {
    /// The file's index, in the order in which the files were added.
    pub file: u32,
    /// The line's number, from 1.
    pub line: u32,
}
