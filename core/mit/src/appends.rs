//! The texts that clients append in the key-value tests, and MIT's check that no append is lost, repeated or
//! out of order.

use alloc::format;
use alloc::string::String;

/// Returns the `j`-th text that a client appends.
pub(super) fn text(client: u32, j: u32) -> String {
    format!("x {client} {j} y")
}

/// Checks that a value contains the first `count` texts of a client, each exactly once and in order. Texts of
/// other clients may be in between. The error says what is wrong.
pub(super) fn check(value: &str, client: u32, count: u32) -> Result<(), String> {
    let mut previous_position = None;
    for j in 0..count {
        let wanted = text(client, j);
        let Some(position) = value.find(&wanted) else {
            return Err(format!(
                "an append is lost: of {count} appends of client {client}, `{wanted}` is missing"
            ));
        };
        if value.rfind(&wanted) != Some(position) {
            return Err(format!("an append took effect twice: `{wanted}`"));
        }
        if Some(position) < previous_position {
            return Err(format!(
                "appends are out of order: `{wanted}` comes before the one that was called first"
            ));
        }
        previous_position = Some(position);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_append_is_there_once_and_in_order() {
        assert_eq!(check("x 0 0 yx 1 0 yx 0 1 yx 1 1 y", 0, 2), Ok(()));
        assert_eq!(check("", 0, 0), Ok(()));
        for (value, why) in [
            ("x 0 0 yx 1 1 y", "lost"),
            ("x 0 0 yx 0 1 yx 0 0 y", "twice"),
            ("x 0 1 yx 0 0 y", "out of order"),
        ] {
            let error = check(value, 0, 2).unwrap_err();
            assert!(error.contains(why), "{value}: {error}");
        }
    }
}
