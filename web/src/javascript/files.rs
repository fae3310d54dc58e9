//! The files that users bring: their line ends, their size limits and their kinds.

use crate::javascript::convert::to_js;
use crate::javascript::error::{CallError, Code};
use crate::playground::JsResult;
use serde::Serialize;
use splitbrain::addons::histories;
use splitbrain::base::text;
use splitbrain::cluster::Monitor;
use splitbrain::sim::timeline::SavedRun;
use std::borrow::Cow;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;

/// The sizes of the largest files that are read, in bytes.
#[derive(Serialize, Tsify)]
struct SizeLimits {
    history: u32,
    log: u32,
}

/// Replaces the line ends CRLF and CR by LF.
pub(crate) fn with_line_feeds(text: &str) -> Cow<'_, str> {
    if text.contains('\r') { text.replace("\r\n", "\n").replace('\r', "\n").into() } else { text.into() }
}

/// Returns the size limits of files, so that a larger file can be refused before it is read.
#[cfg(feature = "page")]
#[wasm_bindgen(js_name = sizeLimits, unchecked_return_type = "SizeLimits")]
pub fn size_limits() -> JsResult {
    to_js(&SizeLimits { history: histories::MAX_FILE_BYTES as u32, log: text::MAX_BYTES as u32 })
}

/// Parses a saved run. If the text is another kind of file that Splitbrain reads, the error names that kind.
pub fn read_saved_run(text: &str) -> Result<SavedRun<Monitor>, CallError> {
    SavedRun::from_json(text).map_err(|error| match guess_file_kind(text) {
        Some(kind) => {
            Code::InvalidSavedRun.because(format!("this is not a Splitbrain run, but looks like {kind}"))
        }
        None => error.into(),
    })
}

fn guess_file_kind(text: &str) -> Option<&'static str> {
    let beginning = text[..text.floor_char_boundary(1000)].trim_start_matches('\u{feff}');
    let has = |words: &[&str]| words.iter().any(|word| beginning.contains(word));
    if has(&["\"splitbrain\"", "\"acts\""]) {
        None
    } else if beginning.lines().any(|line| line.starts_with("title ")) {
        Some("a story: open it as your own story, or with `splitbrain story`")
    } else if has(&["\"process\"", "\"ClientId\"", "invoke"]) {
        Some("a history: open it under History, or with `splitbrain check`")
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::read_saved_run;

    #[test]
    fn a_file_of_another_kind_is_named() {
        for (text, why) in [
            (r#"[{"process":0,"type":"invoke","f":"read"}]"#, "looks like a history"),
            ("{:process 0 :type :invoke :f :read}", "looks like a history"),
            ("\u{feff}title A crash\ncrash S1", "looks like a story"),
            ("[1, 2]", "it is a JSON list, not an object"),
            (r#"{"splitbrain":2,"process":"invoke"}"#, "`process` is not a known field"),
        ] {
            let error = read_saved_run(text).err().map(|error| error.message).unwrap_or_default();
            assert!(error.contains(why), "{text}: {error}");
        }
    }

    #[test]
    fn a_saved_run_may_begin_with_a_byte_order_mark() {
        assert!(read_saved_run("\u{feff}{\"splitbrain\":2,\"config\":{},\"acts\":[]}").is_ok());
    }
}
