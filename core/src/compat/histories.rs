//! Earlier names in [`crate::addons::histories`].

use crate::check::linearizable::Checker;

pub use crate::addons::histories::{MAX_FILE_BYTES as LONGEST, MAX_OPERATIONS as MOST};

impl crate::addons::histories::File {
    renamed_methods! { fn judge(self: &Self) -> Checker<'_> = checker; }
}
