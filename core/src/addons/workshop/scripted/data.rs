//! The values of a protocol: plain data as text, the state of a node, and the names that a protocol gives to
//! things.

use crate::base::fingerprint::fingerprint;
use crate::node::Content;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A JavaScript value, written as a program would write it: `{ballot: 4, value: "red"}`.
/// Equal values have equal texts if their objects have their keys in the same order.
#[derive(Clone, Debug, Eq)]
pub struct Data {
    text: Rc<str>,
    hash: u64,
}

impl Data {
    /// Wraps a text that an interpreter has written.
    pub fn new(text: Rc<str>) -> Data {
        Data { hash: fingerprint(&*text), text }
    }

    /// Returns the value as text.
    pub fn text(&self) -> &Rc<str> {
        &self.text
    }

    /// Returns true for `null` and `{}`, which stand where a program gave no value.
    pub(crate) fn is_nothing(&self) -> bool {
        matches!(&*self.text, "null" | "{}")
    }

    /// Returns the value's text for use in a sentence, cut off with `…` after about `bytes` bytes.
    pub fn short(&self, bytes: usize) -> String {
        let end = self.text.floor_char_boundary(bytes);
        format!("{}{}", &self.text[..end], if end < self.text.len() { "…" } else { "" })
    }

    /// Like [`Data::short`], but also keeps the places where this value begins to differ from each of the
    /// `others`.
    pub fn short_among(&self, others: &[Data], bytes: usize) -> String {
        let text = &*self.text;
        let common = |other: &Data| text.bytes().zip(other.text.bytes()).take_while(|(a, b)| a == b).count();
        let differences: Vec<usize> = others.iter().filter(|other| *other != self).map(common).collect();
        let (mut short, mut was_kept) = (String::new(), true);
        for (at, letter) in text.char_indices() {
            let is_kept = at < bytes || differences.iter().any(|place| place.abs_diff(at) <= bytes / 2);
            short.extend(if is_kept { Some(letter) } else { was_kept.then_some('…') });
            was_kept = is_kept;
        }
        short
    }
}

impl PartialEq for Data {
    /// Compares hashes and lengths instead of the texts, which can be long.
    fn eq(&self, other: &Data) -> bool {
        self.hash == other.hash && self.text.len() == other.text.len()
    }
}

/// Writes the text to a readable format such as JSON, and only the hash to a binary one such as the hash of a
/// state.
impl Serialize for Data {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match serializer.is_human_readable() {
            true => serializer.serialize_str(&self.text),
            false => serializer.serialize_u64(self.hash),
        }
    }
}

/// The state of a node: a value for each field, in the order in which the protocol declares the fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct State(pub Rc<[Data]>);

impl State {
    /// Returns the fields in which two states differ, as a set: bit `n` stands for field `n`.
    pub fn difference(&self, other: &State) -> u64 {
        let fields = self.0.iter().zip(&*other.0).enumerate();
        fields.fold(0, |set, (field, (ours, theirs))| set | u64::from(ours != theirs) << field)
    }
}

/// A node's disk has one file, which is written whole or not at all.
impl Content for State {}

/// The name of a timer or a request. It is static because timers and kinds of message are copied everywhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Name(pub &'static str);

/// A name cannot be deserialized, because only a loaded protocol can create one. Saved runs name timers and
/// requests by ordinary strings.
impl<'de> Deserialize<'de> for Name {
    /// Always fails. It exists only because timers and requests must implement `Deserialize`.
    fn deserialize<D: Deserializer<'de>>(_: D) -> Result<Name, D::Error> {
        Err(serde::de::Error::custom("a name of a protocol cannot be read without the protocol"))
    }
}
