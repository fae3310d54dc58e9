//! Operations and replies as text for users.

use super::store::{Op, Reply};
use alloc::format;
use alloc::string::String;

impl Op {
    /// Formats the operation as users type it: `put x 1`. Keys and values go through `shorten`.
    pub fn describe(&self, shorten: fn(&str) -> String) -> String {
        let key = shorten(self.key().as_str());
        match self {
            Op::Get { .. } => format!("get {key}"),
            Op::Put { value, .. } => format!("put {key} {}", shorten(value.as_str())),
            Op::Append { value, .. } => format!("append {key} {}", shorten(value.as_str())),
            Op::Cas { expected, value, .. } => {
                let expected = expected.as_ref().map_or("nothing".into(), |text| shorten(text.as_str()));
                format!("cas {key} {expected} {}", shorten(value.as_str()))
            }
            Op::Delete { .. } => format!("delete {key}"),
            Op::PutAt { value, version, .. } => format!("put {key} {} at {version}", shorten(value.as_str())),
        }
    }
}

impl Reply {
    /// Formats the reply: the value that was read, which goes through `shorten`, or the result of a write.
    pub fn describe(&self, shorten: fn(&str) -> String) -> String {
        match self {
            Reply::Done => "done".into(),
            Reply::NotEqual => "not equal".into(),
            Reply::Versioned(text, version) if text.is_empty() => {
                format!("an empty string (version {version})")
            }
            Reply::Versioned(text, version) => format!("{} (version {version})", shorten(text.as_str())),
            Reply::Maybe => "maybe".into(),
            Reply::Value(None) => "nothing".into(),
            Reply::Value(Some(text)) => shorten(text.as_str()),
            Reply::TooLong => "refused: too long".into(),
        }
    }
}
