//! Reads the pairs of a map's answer straight from its JSON. The general reader would first build a tree with
//! three nodes for each pair.

use splitbrain::base::json;

/// How the interpreter begins the answer of a map.
const HEAD: &str = r#"{"ok":{"combine":false,"partition":false,"pairs":["#;

/// Returns the pairs of a response, and the response without them. None if it is written in any other way
/// than the interpreter's own.
pub(crate) fn take_pairs(response: &str) -> Option<(Vec<(String, String)>, String)> {
    let mut pairs = Vec::new();
    let mut rest = response.strip_prefix(HEAD)?;
    loop {
        let (key, after_key) = string(after(b'[', rest)?)?;
        let (value, after_value) = string(after(b',', after_key)?)?;
        pairs.push((key, value));
        rest = after(b']', after_value)?;
        match after(b',', rest) {
            Some(next) => rest = next,
            None => return after(b']', rest).map(|_| (pairs, [HEAD, rest].concat())),
        }
    }
}

/// Returns what follows the first byte of `text`, if that is `mark`.
#[inline]
fn after(mark: u8, text: &str) -> Option<&str> {
    text.get(1..).filter(|_| text.as_bytes().first() == Some(&mark))
}

/// Returns the JSON string at the beginning of `text`, and what follows it.
fn string(text: &str) -> Option<(String, &str)> {
    let inside = after(b'"', text)?;
    let (mut end, mut has_escape) = (0, false);
    loop {
        match inside.as_bytes().get(end)? {
            b'"' => break,
            b'\\' => (end, has_escape) = (end + 2, true),
            b' '.. => end += 1,
            _ => return None,
        }
    }
    let (quoted, rest) = text.split_at_checked(end + 2)?;
    Some((if has_escape { json::read(quoted).ok()? } else { inside.get(..end)?.into() }, rest))
}

#[cfg(test)]
mod tests {
    use super::*;
    use splitbrain::protocols::mapreduce::script::Answer;

    fn response(answer: &Answer) -> String {
        format!(r#"{{"ok":{}}}"#, serde_json::to_string(answer).unwrap())
    }

    #[test]
    fn it_reads_what_serde_writes_and_nothing_that_is_cut_off() {
        let texts = ["", "sea", "\"", "\\", "\\\"", "a\n\0\u{1f}\u{7f}", "é🐋", "\"],[\"", "\u{feff}\t"];
        let pairs: Vec<_> =
            texts.iter().flat_map(|&key| texts.map(|value| (key.into(), value.into()))).collect();
        let rest = Answer { counters: vec![("words".into(), 3)], ..Answer::default() };
        let whole = response(&Answer { pairs: pairs.clone(), ..rest.clone() });
        assert_eq!(take_pairs(&whole), Some((pairs, response(&rest))));
        for (end, _) in whole[..whole.find(r#","texts""#).unwrap()].char_indices() {
            assert_eq!(take_pairs(&whole[..end]), None);
        }
    }
}
