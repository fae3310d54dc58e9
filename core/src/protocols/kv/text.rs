//! Shared text with a stored hash, used for keys and values.

use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::string::String;
use core::cmp::Ordering;
use core::fmt;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// An immutable text that is cheap to clone. A fingerprint uses only its length and its stored hash, so a
/// long value is not read again at each step.
///
/// The hash is a polynomial in the bytes, modulo 2^64, with an odd base. It depends only on the contents, and
/// not on how the text was built. A change of any single byte changes it. The hash of two joined texts can be
/// computed from their hashes and lengths.
#[derive(Clone)]
pub struct Text(Rc<Contents>);

struct Contents {
    /// The first eight bytes, filled up with zeros, as a big-endian number. Most keys are short, so a store
    /// orders them by this alone.
    head: u64,
    hash: u64,
    text: Box<str>,
}

const BASE: u64 = 0x9e37_79b9_7f4a_7c15;

impl Text {
    fn new(text: Box<str>, hash: u64) -> Text {
        let mut head = 0;
        for (byte, place) in text.bytes().zip((0..8).rev()) {
            head |= u64::from(byte) << (8 * place);
        }
        Text(Rc::new(Contents { head, hash, text }))
    }

    /// Returns the text as a string slice.
    pub fn as_str(&self) -> &str {
        &self.0.text
    }

    /// Returns the length in bytes.
    pub fn len(&self) -> u64 {
        self.0.text.len() as u64
    }

    /// Returns true if the text is empty.
    pub fn is_empty(&self) -> bool {
        self.0.text.is_empty()
    }

    /// Returns the stored hash of the contents.
    pub fn hash(&self) -> u64 {
        self.0.hash
    }

    /// Returns this text followed by another one. Both are copied, so this takes time in proportion to the
    /// length of the result. The hash is not computed from the bytes again.
    #[must_use]
    pub(crate) fn followed_by(&self, tail: &Text) -> Text {
        let mut text = String::with_capacity(self.0.text.len() + tail.0.text.len());
        text.push_str(self.as_str());
        text.push_str(tail.as_str());
        let hash = self.hash().wrapping_mul(power_of_base(tail.len())).wrapping_add(tail.hash());
        Text::new(text.into(), hash)
    }
}

/// Returns `BASE` to the power of `n`, modulo 2^64.
const fn power_of_base(mut n: u64) -> u64 {
    let mut power = 1u64;
    let mut square = BASE;
    while n > 0 {
        if n & 1 == 1 {
            power = power.wrapping_mul(square);
        }
        square = square.wrapping_mul(square);
        n >>= 1;
    }
    power
}

/// Returns the hash of these bytes. Each byte counts as its value plus one, so that NUL bytes change the hash
/// too. The loop takes eight bytes at a time, because the processor can then compute their products in
/// parallel.
fn hash_bytes(bytes: &[u8]) -> u64 {
    const POWERS: [u64; 9] = {
        let mut powers = [1; 9];
        let mut n = 1;
        while n < 9 {
            powers[n] = power_of_base(n as u64);
            n += 1;
        }
        powers
    };
    let mut hash = 0u64;
    let (chunks, rest) = bytes.as_chunks::<8>();
    for chunk in chunks {
        hash = hash.wrapping_mul(POWERS[8]);
        for (index, byte) in chunk.iter().enumerate() {
            hash = hash.wrapping_add((u64::from(*byte) + 1).wrapping_mul(POWERS[7 - index]));
        }
    }
    for byte in rest {
        hash = hash.wrapping_mul(BASE).wrapping_add(u64::from(*byte) + 1);
    }
    hash
}

impl From<&str> for Text {
    fn from(text: &str) -> Text {
        Text::new(text.into(), hash_bytes(text.as_bytes()))
    }
}

impl From<String> for Text {
    fn from(text: String) -> Text {
        Text::from(text.as_str())
    }
}

impl Default for Text {
    fn default() -> Self {
        Text::from("")
    }
}

impl PartialEq for Text {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || self.hash() == other.hash() && self.as_str() == other.as_str()
    }
}

impl Eq for Text {}

impl PartialOrd for Text {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Text {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        self.0.head.cmp(&other.0.head).then_with(|| {
            let (one, other) = (self.as_str(), other.as_str());
            // A text that fits into the common head is a prefix of the other one.
            if one.len().min(other.len()) <= size_of::<u64>() {
                one.len().cmp(&other.len())
            } else {
                one.cmp(other)
            }
        })
    }
}

impl fmt::Debug for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self.as_str(), f)
    }
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self.as_str(), f)
    }
}

impl Serialize for Text {
    /// Writes the text for a text format, and only its length and hash for a binary one, which is used for
    /// fingerprints.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.serialize_str(self.as_str())
        } else {
            (self.len(), self.hash()).serialize(serializer)
        }
    }
}

impl<'de> Deserialize<'de> for Text {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer).map(Text::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::fingerprint::fingerprint;

    #[test]
    fn the_hash_depends_on_the_contents_however_they_came_together() {
        let whole = "a text that is longer than two times eight bytes, é";
        for (at, _) in whole.char_indices() {
            let (head, tail) = (Text::from(&whole[..at]), Text::from(&whole[at..]));
            let joined = head.followed_by(&tail);
            assert_eq!((joined.as_str(), joined.hash()), (whole, Text::from(whole).hash()), "cut at {at}");
        }
    }

    #[test]
    fn texts_are_ordered_as_strings_are() {
        let texts = [
            "",
            "\0",
            "a",
            "a\0",
            "b",
            "é",
            "k10",
            "k9",
            "1234567",
            "1234567\0",
            "1234567\0a",
            "12345678",
            "12345678ab",
            "12345678b",
        ];
        for one in texts {
            for other in texts {
                assert_eq!(Text::from(one).cmp(&other.into()), one.cmp(other), "{one:?} {other:?}");
            }
        }
    }

    #[test]
    fn any_one_changed_byte_changes_the_hash() {
        let text = "0123456789abcdef0123";
        for index in 0..text.len() {
            for byte in 0..128u8 {
                let mut other = text.as_bytes().to_vec();
                other[index] = byte;
                let other = Text::from(core::str::from_utf8(&other).unwrap());
                assert_eq!(other.hash() == Text::from(text).hash(), other.as_str() == text);
            }
        }
    }

    #[test]
    fn nothing_and_nuls_of_any_number_differ() {
        let texts = ["", "\0", "\0\0", "\0\0\0\0\0\0\0\0"].map(Text::from);
        for (a, one) in texts.iter().enumerate() {
            for (b, other) in texts.iter().enumerate() {
                assert_eq!(one == other, a == b);
                assert_eq!(fingerprint(one) == fingerprint(other), a == b);
            }
        }
    }

    #[test]
    fn people_read_the_text_and_a_fingerprint_its_hash() {
        let text = Text::from("say \"x\"");
        let json = serde_json::to_string(&text).unwrap();
        assert_eq!(json, r#""say \"x\"""#);
        assert_eq!(crate::base::json::read::<Text>(&json).unwrap(), text);
        assert_eq!(fingerprint(&text), fingerprint(&(7u64, text.hash())));
        assert_eq!(alloc::format!("{text} {text:?}"), "say \"x\" \"say \\\"x\\\"\"");
    }
}
