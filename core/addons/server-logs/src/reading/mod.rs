//! From the bytes of a file to what each of its lines says. A module uses only those above it.

pub(crate) mod text;
mod json;
pub(crate) mod stamp;
mod level;
pub(crate) mod names;
pub(crate) mod slots;
pub(crate) mod tokens;
pub(crate) mod meaning;
mod example;
pub mod patterns;
pub(crate) mod fields;
mod prefix;
mod terminal;
pub(crate) mod line;
pub(crate) mod export;
mod context;
pub(crate) mod guess;
pub(crate) mod sentences;
pub(crate) mod errors;
pub(crate) mod startup;
pub(crate) mod raw_fact;
mod packed;
mod matched_line;
pub(crate) mod reader;
mod damage;
pub(crate) mod programs;
pub(crate) mod file;
