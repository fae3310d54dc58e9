//! The stops of a story, as the page draws them.

use crate::javascript::error::Code;
use serde::Serialize;
use splitbrain::cluster::Config;
use splitbrain::node::NodeId;
use splitbrain::scenario::{Stop, Subject};
use tsify::Tsify;
use wasm_bindgen::{JsError, JsValue};

/// A moment at which a story waits, with what it says and highlights there.
#[derive(Serialize, Tsify)]
pub(super) struct StoryStop {
    at: u64,
    step: u64,
    paragraphs: Vec<String>,
    /// What its `show` lines name.
    #[serde(with = "serde_wasm_bindgen::preserve")]
    #[tsify(type = "StopSubject[]")]
    subjects: JsValue,
    /// Without such lines: the nodes with a numbered name, such as S1, that its paragraphs mention.
    mentioned: Vec<NodeId>,
}

/// A subject, with the pictures that draw it and the words of its `show` line.
#[derive(Serialize, Tsify)]
struct StopSubject<'a> {
    #[serde(flatten)]
    #[tsify(type = "StorySubject")]
    subject: &'a Subject,
    #[tsify(type = "StoryPicture[]")]
    pictures: &'static [&'static str],
    words: String,
}

impl StoryStop {
    pub(super) fn new(stop: Stop, config: &Config) -> Result<StoryStop, JsError> {
        let Stop { position, paragraphs, subjects, mentioned, .. } = stop;
        let subjects: Vec<StopSubject<'_>> = subjects
            .iter()
            .map(|subject| StopSubject {
                subject,
                pictures: subject.pictures(config),
                words: subject.words(),
            })
            .collect();
        // `to_js` would make a `Map` of a flattened struct.
        let subjects = js_sys::JSON::parse(&serde_json::to_string(&subjects)?)
            .map_err(|_| Code::InvalidArgument.error("the subjects of a stop cannot be shown"))?;
        Ok(StoryStop { at: position.at.0, step: position.step, paragraphs, subjects, mentioned })
    }
}
