//! The decoder of the files that the engine takes as bytes: histories and server logs.
//!
//! It reads UTF-8, and UTF-16 with a byte order mark. Any other encoding could only be guessed, so the page
//! and the command ask the user for it, and pass UTF-8.
//!
//! Spaces, tabs and no-break spaces are left as they are, because only a file's own reader knows which of
//! them are part of a value.

use alloc::borrow::Cow;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::{self, Display};
use serde::Deserialize;

/// The size of the largest file that is decoded. A byte can become three, and places in a text are counted in
/// 32 bits.
pub const MAX_BYTES: usize = 1 << 30;

/// The signatures of archives and other files that are not text. The page and the command read the same list.
const SIGNATURES: &str = include_str!("not-text.json");

/// The text of a file that may be damaged.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Decoded<'a> {
    /// The text, without a byte order mark. Its lines end with `\n` or `\r\n`.
    pub text: Cow<'a, str>,
    /// The first line with bytes that are not valid in the encoding, counted from 1.
    pub invalid_line: Option<usize>,
    /// The first line with a zero byte, counted from 1.
    pub zero_line: Option<usize>,
}

/// The error for a file that is not read as text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct NotText {
    /// What the file is instead, such as "a picture, not a text".
    pub what: String,
}

impl Display for NotText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "this is {}", self.what)
    }
}

impl core::error::Error for NotText {}

/// Decodes UTF-8, or UTF-16 with a byte order mark. The lines of the text end with `\n` or `\r\n`.
///
/// # Errors
/// As [`decode_lossy`], and also if the file has invalid bytes or zero bytes.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, NotText> {
    let Decoded { text, invalid_line, zero_line } = decode_lossy(bytes)?;
    let what = match (zero_line, invalid_line) {
        (Some(line), _) => format!("not plain text, because line {line} has zero bytes: save it as UTF-8"),
        (_, Some(line)) => format!("damaged or in an unknown encoding at line {line}: save it as UTF-8"),
        (None, None) => return Ok(text),
    };
    Err(NotText { what })
}

/// Decodes like [`decode`], but replaces invalid bytes by U+FFFD, and keeps zero bytes.
///
/// # Errors
/// If the file is an archive or in another known binary format, or is larger than [`MAX_BYTES`].
pub fn decode_lossy(bytes: &[u8]) -> Result<Decoded<'_>, NotText> {
    if bytes.len() > MAX_BYTES {
        return Err(NotText { what: "larger than 1 GB: take the part that matters".into() });
    }
    let signatures: Vec<Signature> =
        serde_json::from_str(SIGNATURES).expect("the list of signatures is valid");
    if let Some(Signature { what, .. }) = signatures.into_iter().find(|signature| signature.is_in(bytes)) {
        return Err(NotText { what });
    }

    let (mut text, invalid_offset) = match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => utf8(rest),
    };
    // Both are one byte long, so the offset stays valid.
    if ends_lines_with_cr(&text) {
        text = replace_bare_cr(&text).into();
    }

    let line_at = |offset: usize| text[..offset].matches('\n').count() + 1;
    Ok(Decoded { invalid_line: invalid_offset.map(line_at), zero_line: text.find('\0').map(line_at), text })
}

/// The bytes by which a kind of file is known.
#[derive(Deserialize)]
struct Signature {
    /// The offset in the file.
    at: usize,
    /// Each character stands for the byte with its number.
    bytes: String,
    what: String,
}

impl Signature {
    fn is_in(&self, file: &[u8]) -> bool {
        let found = file.iter().skip(self.at).map(|&byte| char::from(byte));
        found.take(self.bytes.chars().count()).eq(self.bytes.chars())
    }
}

/// Returns the text, and the offset in it of the first replaced bytes.
fn utf8(bytes: &[u8]) -> (Cow<'_, str>, Option<usize>) {
    match str::from_utf8(bytes) {
        Ok(text) => (text.into(), None),
        Err(error) => (String::from_utf8_lossy(bytes), Some(error.valid_up_to())),
    }
}

/// Like [`utf8`], for UTF-16. `unit` joins two bytes in the file's byte order.
fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> (Cow<'_, str>, Option<usize>) {
    let (pairs, rest) = bytes.as_chunks();
    let characters = char::decode_utf16(pairs.iter().copied().map(unit)).map(Result::ok);
    let mut text = String::with_capacity(pairs.len());
    let mut invalid_offset = None;
    for character in characters.chain(rest.iter().map(|_| None)) {
        if character.is_none() {
            invalid_offset.get_or_insert(text.len());
        }
        text.push(character.unwrap_or(char::REPLACEMENT_CHARACTER));
    }
    (text.into(), invalid_offset)
}

/// Returns true if most lines end with a bare `\r`. In other files it is no line end: a progress bar in a
/// log, or a part of a value.
fn ends_lines_with_cr(text: &str) -> bool {
    text.contains('\r') && {
        let bare = text.split('\n').map(|line| line.trim_end_matches('\r').matches('\r').count());
        let feeds = text.matches('\n').count();
        feeds == 0 || bare.sum::<usize>() >= feeds
    }
}

fn replace_bare_cr(text: &str) -> String {
    text.split("\r\n").map(|part| part.replace('\r', "\n")).collect::<Vec<_>>().join("\r\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utf8_and_marked_utf16_give_the_same_text() {
        for text in ["a\u{a0}é\t😀\r\nb\n", "Привет, мир\n", "日本語の 文章です\n", "a\x01b\x017\n", ""]
        {
            let marked = format!("\u{feff}{text}");
            let wide = |unit: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(unit).collect();
            let files: [Vec<u8>; 4] =
                [text.into(), marked.clone().into(), wide(u16::to_le_bytes), wide(u16::to_be_bytes)];
            for bytes in files {
                assert_eq!(decode(&bytes).unwrap(), text, "{bytes:?}");
            }
        }
    }

    #[test]
    fn other_bytes_are_refused_with_their_line_or_replaced() {
        let cases: [(&[u8], &str, &str); 6] = [
            (b"a\nPr\xfcfung \x80", "unknown encoding at line 2", "a\nPr�fung �"),
            (b"caf\xc3\xa9\rb\rcaf\xe9", "unknown encoding at line 3", "café\nb\ncaf�"),
            (b"\xff\xfea\0\n\0b", "damaged or in an unknown encoding at line 2", "a\n�"),
            (b"\xfe\xff\xd8\x3d\0a", "damaged or in an unknown encoding at line 1", "�a"),
            (b"a\0b\0", "line 1 has zero bytes", "a\0b\0"),
            (b"a\n\0\0\0\0b", "line 2 has zero bytes", "a\n\0\0\0\0b"),
        ];
        for (bytes, refusal, replaced) in cases {
            assert!(decode(bytes).unwrap_err().what.contains(refusal), "{bytes:?}");
            assert_eq!(decode_lossy(bytes).unwrap().text, replaced);
        }
    }

    #[test]
    fn a_bare_carriage_return_ends_a_line_only_where_most_lines_end_so() {
        assert_eq!(decode(b"a\rb\r").unwrap(), "a\nb\n");
        assert_eq!(decode(b"a\rb\rc\r\n").unwrap(), "a\nb\nc\r\n");
        for kept in ["1%\r2%\nb\nc\n", "a\r\r\nb\r\r\n"] {
            assert_eq!(decode(kept.as_bytes()).unwrap(), kept);
        }
    }

    #[test]
    fn a_file_in_a_known_binary_format_is_named() {
        let tar = |signature: &[u8]| [b"s1.log", &[0; 251][..], signature].concat();
        let cases: [(&[u8], &str); 5] = [
            (b"\x1f\x8b\x08", "gzip"),
            (b"BZh11AY&SY", "bzip2"),
            (b"\xff\xfe\0\0a\0\0\0", "UTF-32"),
            (&tar(b"ustar\x0000"), "a tar archive"),
            (&tar(b"ustar  \0"), "a tar archive"),
        ];
        for (bytes, what) in cases {
            assert!(decode_lossy(bytes).unwrap_err().what.contains(what), "{bytes:?}");
        }
    }
}
