//! Mistakes of a caller. JavaScript gets an `Error` with a sentence that says what to do instead.

use wasm_bindgen::JsError;

/// A mistake of a caller. The playground is not changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake(pub String);

impl From<String> for Mistake {
    fn from(sentence: String) -> Mistake {
        Mistake(sentence)
    }
}

impl From<&str> for Mistake {
    fn from(sentence: &str) -> Mistake {
        Mistake(sentence.to_owned())
    }
}

impl From<Mistake> for JsError {
    /// Converts a mistake to the `Error` that JavaScript gets, with its sentence shortened.
    fn from(mistake: Mistake) -> JsError {
        JsError::new(&shorten(&mistake.0))
    }
}

/// Cuts the middle out of a sentence of more than 400 characters. The page shows the sentence, and it may quote an input of several
/// megabytes.
fn shorten(sentence: &str) -> String {
    const FIRST: usize = 300;
    const LAST: usize = 100;
    // Returns the byte offset of each character.
    let char_offsets = || sentence.char_indices().map(|(place, _)| place);
    match (char_offsets().nth(FIRST), char_offsets().rev().nth(LAST - 1)) {
        (Some(end), Some(start)) if end < start => format!("{}…{}", &sentence[..end], &sentence[start..]),
        _ => sentence.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::shorten;

    #[test]
    fn a_sentence_does_not_repeat_a_long_input() {
        let told = shorten(&format!(
            "there is no rule `{}`: the rules are listed under Rules",
            "é".repeat(4_000_000)
        ));
        assert_eq!(told.chars().count(), 401);
        assert!(
            told.starts_with("there is no rule `é") && told.ends_with("`: the rules are listed under Rules")
        );
        assert_eq!(shorten("there is no rule `x`"), "there is no rule `x`");
    }
}
