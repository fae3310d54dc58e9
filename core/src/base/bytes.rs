//! Shared bytes with a stored hash, used for chunks of files, message bodies and snapshots.

use crate::base::fingerprint::Fingerprint;
use alloc::borrow::Cow;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::{self, Debug};
use serde::de::{Error, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// Immutable bytes that are cheap to clone and to compare: only their length and hash are compared.
///
/// They serialise as their length and hash for a fingerprint, and for a human-readable format as text, or as
/// a list of numbers if they are no valid text.
#[derive(Clone)]
pub struct Bytes {
    bytes: Rc<[u8]>,
    hash: Hash,
}

/// The hash of some contents. In text it is sixteen hexadecimal digits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Hash(pub u64);

impl Bytes {
    /// Copies these bytes into a shared buffer.
    pub fn new(bytes: &[u8]) -> Bytes {
        let mut hash = Fingerprint::default();
        hash.bytes(bytes);
        Bytes { bytes: Rc::from(bytes), hash: Hash(hash.value()) }
    }

    /// Returns the bytes as a slice.
    pub fn as_slice(&self) -> &[u8] {
        &self.bytes
    }

    /// Returns the number of bytes.
    pub fn len(&self) -> u64 {
        self.bytes.len() as u64
    }

    /// Returns true if there are no bytes.
    pub fn is_empty(&self) -> bool {
        self.bytes.is_empty()
    }

    /// Returns the hash of the bytes, which was computed when this value was created.
    pub fn hash(&self) -> Hash {
        self.hash
    }

    /// Returns the bytes as text, with replacement characters for what is not valid UTF-8.
    pub fn text(&self) -> Cow<'_, str> {
        text_of(&self.bytes)
    }

    /// Cuts the bytes into pieces of `size` bytes and returns piece number `index`, or none if there are
    /// fewer pieces.
    pub fn piece(&self, index: u32, size: u32) -> Option<Bytes> {
        // The only piece is the whole, which needs no copy and no new hash.
        if index == 0 && !self.is_empty() && self.len() <= u64::from(size) {
            return Some(self.clone());
        }
        let size = size.max(1) as usize;
        self.bytes.chunks(size).nth(index as usize).map(Bytes::new)
    }

    /// Returns the bytes from `from` up to, but not including, `upto`. A range beyond the end is cut off at
    /// the end.
    #[must_use]
    pub fn slice(&self, from: u64, upto: u64) -> Bytes {
        if from == 0 && upto >= self.len() {
            return self.clone();
        }
        // Converts a byte offset to an index that is not beyond the end.
        let position = |at: u64| usize::try_from(at.min(self.len())).unwrap_or(self.bytes.len());
        Bytes::new(self.bytes.get(position(from)..position(upto)).unwrap_or(&[]))
    }

    /// Returns the number of pieces of `size` bytes.
    pub fn pieces(&self, size: u32) -> u32 {
        u32::try_from(self.len().div_ceil(u64::from(size.max(1)))).unwrap_or(u32::MAX)
    }
}

/// Does what `String::from_utf8_lossy` does, but checks valid text several times quicker.
pub(crate) fn text_of(bytes: &[u8]) -> Cow<'_, str> {
    core::str::from_utf8(bytes).map_or_else(|_| String::from_utf8_lossy(bytes), Cow::Borrowed)
}

impl Default for Bytes {
    fn default() -> Bytes {
        Bytes::new(&[])
    }
}

impl From<&str> for Bytes {
    fn from(text: &str) -> Bytes {
        Bytes::new(text.as_bytes())
    }
}

impl PartialEq for Bytes {
    fn eq(&self, other: &Bytes) -> bool {
        self.hash == other.hash && self.len() == other.len()
    }
}

impl Eq for Bytes {}

impl Debug for Bytes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} bytes #{}", self.len(), self.hash)
    }
}

impl Serialize for Bytes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            match core::str::from_utf8(&self.bytes) {
                Ok(text) => serializer.serialize_str(text),
                Err(_) => serializer.collect_seq(&*self.bytes),
            }
        } else {
            (self.len(), self.hash).serialize(serializer)
        }
    }
}

impl<'de> Deserialize<'de> for Bytes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Bytes, D::Error> {
        deserializer.deserialize_any(TextOrNumbers)
    }
}

/// Reads `Bytes` from either form in which they are written: a text, or a list of byte values.
struct TextOrNumbers;

impl<'de> Visitor<'de> for TextOrNumbers {
    type Value = Bytes;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a text")
    }

    fn visit_str<E>(self, text: &str) -> Result<Bytes, E> {
        Ok(text.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut numbers: A) -> Result<Bytes, A::Error> {
        let mut bytes = Vec::new();
        while let Some(byte) = numbers.next_element()? {
            bytes.push(byte);
        }
        Ok(Bytes::new(&bytes))
    }
}

impl fmt::Display for Hash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

impl Serialize for Hash {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.collect_str(self)
        } else {
            serializer.serialize_u64(self.0)
        }
    }
}

impl<'de> Deserialize<'de> for Hash {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Hash, D::Error> {
        let text = String::deserialize(deserializer)?;
        let sixteen_digits = text.len() == 16 && text.bytes().all(|digit| digit.is_ascii_hexdigit());
        match u64::from_str_radix(&text, 16) {
            Ok(hash) if sixteen_digits => Ok(Hash(hash)),
            _ => Err(D::Error::custom(format!("`{text}` is not a hash: write its 16 hexadecimal digits"))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bytes_are_cut_into_pieces_that_make_them_up_again() {
        let bytes = Bytes::from("Call me Ishmael.");
        assert_eq!(bytes.pieces(5), 4);
        let pieces: Vec<u8> =
            (0..4).flat_map(|index| bytes.piece(index, 5).unwrap().as_slice().to_vec()).collect();
        assert_eq!(Bytes::new(&pieces), bytes);
        assert!(bytes.piece(4, 5).is_none());
        assert_eq!(Bytes::from("").pieces(5), 0);
    }

    #[test]
    fn a_slice_is_what_lies_between_two_places_and_nothing_beyond_the_end() {
        let bytes = Bytes::from("Call me Ishmael.");
        let slices =
            [(0, 4, "Call"), (5, 7, "me"), (8, 99, "Ishmael."), (0, 99, "Call me Ishmael."), (99, 5, "")];
        for (from, upto, slice) in slices {
            assert_eq!(bytes.slice(from, upto), Bytes::from(slice));
        }
        assert!(bytes.slice(u64::MAX, 0).is_empty());
    }

    #[test]
    fn people_read_a_text_and_nothing_is_lost_of_what_is_none() {
        for (bytes, written) in [("é".as_bytes(), r#""é""#), (&[0xc3], "[195]"), (&[], r#""""#)] {
            let bytes = Bytes::new(bytes);
            assert_eq!(serde_json::to_string(&bytes).unwrap(), written);
            assert_eq!(crate::base::json::read::<Bytes>(written).unwrap(), bytes);
        }
    }

    #[test]
    fn a_hash_travels_as_sixteen_digits_and_nothing_else_is_one() {
        let hash = Bytes::from("whale").hash();
        let text = serde_json::to_string(&hash).unwrap();
        assert_eq!((text.len(), crate::base::json::read::<Hash>(&text).unwrap()), (18, hash));
        for wrong in [r#""12""#, r#""+123456789abcdef""#, r#""zzzzzzzzzzzzzzzz""#, "7"] {
            assert!(crate::base::json::read::<Hash>(wrong).is_err(), "{wrong}");
        }
    }
}
