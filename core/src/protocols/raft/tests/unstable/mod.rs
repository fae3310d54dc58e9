//! The tests that name a setting or a rule that exists only under the switch for newer settings.

mod rules;
mod writes;

use super::*;
