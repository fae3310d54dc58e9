//! The switch `--cfg splitbrain_unstable`, under which released types grow. `docs/compatibility.md` has its rules.

use alloc::string::String;

/// The type of a hidden field that makes a struct non-exhaustive: no other crate can make its value, so none can list all fields.
/// Unlike `#[non_exhaustive]`, it still allows `Config { servers: 3, ..Config::default() }`.
#[cfg(splitbrain_unstable)]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NonExhaustive(());

#[cfg(splitbrain_unstable)]
pub(crate) const NON_EXHAUSTIVE: NonExhaustive = NonExhaustive(());

/// Returns the hidden field's value for `#[serde(default)]`. With `Default`, other crates could make one too.
#[cfg(splitbrain_unstable)]
pub(crate) fn non_exhaustive() -> NonExhaustive {
    NON_EXHAUSTIVE
}

/// Extends an error about a setting or a name that this build does not know. Without the switch, the name may just be a newer one.
pub(crate) fn with_remedy(why: String) -> String {
    if cfg!(splitbrain_unstable) {
        return why;
    }
    why + ". Newer settings, actions and lines need a build with RUSTFLAGS=\"--cfg splitbrain_unstable\""
}
