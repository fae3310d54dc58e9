//! The quoting of CSV (RFC 4180), for the tables of histories and for exports of server logs.
//!
//! The two readers treat everything outside of the quotation marks differently. A history is refused if a row
//! is malformed, but a damaged row of a log is still read as far as it goes.

use alloc::borrow::Cow;
use alloc::string::String;

/// Reads a quoted cell from the text after its opening quotation mark. Two quotation marks stand for one.
///
/// Returns the cell, and the text after its closing mark. If that mark is missing, the cell has all of the
/// text, and the second result is none.
#[must_use]
pub fn unquote(text: &str) -> (Cow<'_, str>, Option<&str>) {
    let mut cell = String::new();
    let mut rest = text;
    while let Some((part, after_mark)) = rest.split_once('"') {
        let Some(after_pair) = after_mark.strip_prefix('"') else {
            return (joined(cell, part), Some(after_mark));
        };
        cell.push_str(part);
        cell.push('"');
        rest = after_pair;
    }
    (joined(cell, rest), None)
}

/// Joins two parts of a cell. Most cells have no quotation mark in them, and those are not copied.
fn joined(beginning: String, end: &str) -> Cow<'_, str> {
    if beginning.is_empty() { Cow::Borrowed(end) } else { Cow::Owned(beginning + end) }
}

#[cfg(test)]
mod tests {
    use super::unquote;

    #[test]
    fn a_cell_ends_at_the_first_quotation_mark_that_is_not_doubled() {
        for (text, cell, rest) in [
            ("a,\nb\",c", "a,\nb", Some(",c")),
            ("\"", "", Some("")),
            ("\"\"a\"\"\" b\"", "\"a\"", Some(" b\"")),
            ("a\"\"b", "a\"b", None),
            ("\"\"", "\"", None),
        ] {
            assert_eq!(unquote(text), (cell.into(), rest), "{text}");
        }
    }
}
