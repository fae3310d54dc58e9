//! The decoder of text files: histories, logs, stories and everything else that users save with their own
//! tools.
//!
//! Spaces, tabs and no-break spaces are left as they are, because only a file's own reader knows which of
//! them are part of a value.

use alloc::borrow::Cow;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::{self, Display};

/// The size of the largest file that is decoded. A byte can become three, and places in a text are counted in
/// 32 bits.
pub const MAX_BYTES: usize = 1 << 30;

/// The number of bytes from which the kind of a file is guessed.
const SAMPLE_BYTES: usize = 4096;

/// The first bytes of files that are not read, and what these files are.
const SIGNATURES: [(&[u8], &str); 13] = [
    (b"\x1f\x8b", "a file compressed with gzip: unpack it first"),
    (b"\x28\xb5\x2f\xfd", "a file compressed with zstd: unpack it first"),
    (b"\xfd7zXZ", "a file compressed with xz: unpack it first"),
    (b"BZh91AY&SY", "a file compressed with bzip2: unpack it first"),
    (b"PK\x03\x04", "a zip archive or an office document: unpack it, or save it as plain text or CSV"),
    (b"\xd0\xcf\x11\xe0", "an office document: save it as plain text or CSV"),
    (b"%PDF-", "a PDF document, not a text"),
    (b"\x89PNG", "a picture, not a text"),
    (b"\xff\xd8\xff", "a picture, not a text"),
    (b"\0asm", "a WebAssembly program, not a text"),
    (b"JEPSEN\0", "Jepsen's test.jepsen: take the history.edn or history.txt beside it"),
    (b"\xff\xfe\0\0", "a text in UTF-32: save it as UTF-8"),
    (b"\0\0\xfe\xff", "a text in UTF-32: save it as UTF-8"),
];

/// The characters of the bytes 0x80 to 0x9F in Windows-1252. Every other byte is the code point with its
/// number.
const WINDOWS_1252: [char; 32] = [
    '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž', '\u{8f}', //
    '\u{90}', '‘', '’', '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}', 'ž', 'Ÿ',
];

/// The text of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Decoded<'a> {
    /// The text, without a byte order mark. Its lines end with `\n` or `\r\n`.
    pub text: Cow<'a, str>,
    /// What was guessed or is damaged, as sentences to show to the user.
    pub note: Option<String>,
}

/// The error for a file that is not read as text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct NotText {
    /// What the file is instead, such as "a picture, not a text".
    pub what: &'static str,
}

impl Display for NotText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "this is {}", self.what)
    }
}

impl core::error::Error for NotText {}

/// Decodes UTF-8, UTF-16 with or without a byte order mark, or else Windows-1252.
///
/// # Errors
/// If the file is binary, or larger than [`MAX_BYTES`].
pub fn decode(bytes: &[u8]) -> Result<Decoded<'_>, NotText> {
    if bytes.len() > MAX_BYTES {
        return Err(NotText { what: "larger than 1 GB: take the part that matters" });
    }
    if let Some(&(_, what)) = SIGNATURES.iter().find(|(signature, _)| bytes.starts_with(signature)) {
        return Err(NotText { what });
    }
    let (mut text, flaw) = match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes),
        _ if is_utf16(bytes, u16::from_le_bytes) => utf16(bytes, u16::from_le_bytes),
        _ if is_utf16(bytes, u16::from_be_bytes) => utf16(bytes, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => utf8_or_windows_1252(rest),
    };
    if is_binary(&text) {
        return Err(NotText { what: "a binary file, not a text" });
    }
    // Both are one byte long, so the offset of the flaw stays valid.
    if ends_lines_with_cr(&text) {
        text = replace_bare_cr(&text).into();
    }
    let zeros = text.find('\0').map(|offset| {
        (offset, "has zero bytes: the file is damaged, or parts in different encodings were joined.")
    });
    let sentence = |(offset, what): Flaw| format!("Line {} {what}", text[..offset].matches('\n').count() + 1);
    let sentences: Vec<String> = flaw.into_iter().chain(zeros).map(sentence).collect();
    Ok(Decoded { note: (!sentences.is_empty()).then(|| sentences.join(" ")), text })
}

/// A byte offset in the decoded text, and the end of a sentence about its line.
type Flaw = (usize, &'static str);

/// Decodes UTF-16. `unit` joins two bytes in the file's byte order.
fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> (Cow<'_, str>, Option<Flaw>) {
    const DAMAGED: &str = "is damaged or cut off UTF-16. What cannot be read is replaced by �.";
    let (pairs, rest) = bytes.as_chunks();
    let characters = char::decode_utf16(pairs.iter().copied().map(unit)).map(Result::ok);
    let (mut text, mut flaw) = (String::with_capacity(pairs.len()), None);
    for character in characters.chain(rest.iter().map(|_| None)) {
        if character.is_none() {
            flaw.get_or_insert((text.len(), DAMAGED));
        }
        text.push(character.unwrap_or(char::REPLACEMENT_CHARACTER));
    }
    (text.into(), flaw)
}

/// Returns true if the bytes look like UTF-16 in this byte order. Texts in most scripts have ASCII spaces,
/// digits and line ends, whose zero bytes are all on the same side.
fn is_utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> bool {
    let (pairs, _) = bytes[..bytes.len().min(SAMPLE_BYTES)].as_chunks();
    let is_ascii = |unit: u16| matches!(unit, 0x09 | 0x0a | 0x0d | 0x20..=0x7e);
    let ascii = pairs.iter().filter(|&&pair| is_ascii(unit(pair))).count();
    let swapped = pairs.iter().filter(|&&pair| is_ascii(unit(pair).swap_bytes())).count();
    ascii >= 2 && ascii > 4 * swapped && ascii * 20 >= pairs.len()
}

/// Decodes UTF-8, and reads invalid bytes as Windows-1252.
fn utf8_or_windows_1252(bytes: &[u8]) -> (Cow<'_, str>, Option<Flaw>) {
    const GUESSED: &str =
        "is not UTF-8, so it is read as Windows-1252. If letters look wrong, save the file as UTF-8.";
    let valid_bytes = match str::from_utf8(bytes) {
        Ok(text) => return (text.into(), None),
        Err(error) => error.valid_up_to(),
    };
    // One stray byte must not garble a file in UTF-8. But a file in Windows-1252 can have valid UTF-8 by
    // accident, as in `Fuß“`.
    let (valid, invalid) = bytes.utf8_chunks().fold((0, 0), |(valid, invalid), chunk| {
        (
            valid + chunk.valid().chars().filter(|c| !c.is_ascii()).count(),
            invalid + chunk.invalid().len().min(1),
        )
    });
    let character = |&byte: &u8| match byte {
        0x80..=0x9f => WINDOWS_1252[usize::from(byte - 0x80)],
        _ => char::from(byte),
    };
    if invalid > valid {
        let ascii_bytes = bytes.iter().take_while(|byte| byte.is_ascii()).count();
        return (bytes.iter().map(character).collect(), Some((ascii_bytes, GUESSED)));
    }
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().iter().map(character));
    }
    (text.into(), Some((valid_bytes, GUESSED)))
}

/// Returns true if over a twentieth of the first characters are control characters that texts do not have. A
/// run of zeros counts once, and not at all at the beginning: a log that was truncated while it was open
/// begins with zeros.
fn is_binary(text: &str) -> bool {
    let rest = text.trim_start_matches('\0').as_bytes();
    let sample = &rest[..rest.len().min(SAMPLE_BYTES)];
    // Hive separates fields with \x01.
    let is_control = |byte: u8| byte < b' ' && !b"\x01\t\n\r\x0c\x1a\x1b".contains(&byte);
    let controls = sample.chunk_by(|&a, &b| a == 0 && b == 0).filter(|run| is_control(run[0])).count();
    controls * 20 > sample.len() || (rest.is_empty() && !text.is_empty())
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
    use alloc::string::ToString;

    fn decoded(bytes: &[u8]) -> (String, String) {
        let Decoded { text, note } = decode(bytes).unwrap();
        (text.into(), note.unwrap_or_default())
    }

    #[test]
    fn every_unicode_encoding_gives_the_same_text_without_a_note() {
        for text in ["a\u{a0}é\t😀\r\nb\n", "Привет, мир\n", "日本語の 文章です\n", "ab"]
        {
            for marked in [text.into(), format!("\u{feff}{text}")] {
                let wide = |unit: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(unit).collect();
                for bytes in [marked.as_bytes().to_vec(), wide(u16::to_le_bytes), wide(u16::to_be_bytes)] {
                    assert_eq!(decoded(&bytes), (text.into(), String::new()), "{bytes:?}");
                }
            }
        }
        assert_eq!(decoded(b""), Default::default());
    }

    #[test]
    fn what_is_guessed_or_damaged_is_noted_with_its_line() {
        let cases: [(&[u8], &str, &str); 6] = [
            (b"a\nPr\xfcfung \x80", "a\nPrüfung €", "Line 2 is not UTF-8, so it is read as Windows-1252."),
            (b"\x84Fu\xdf\x93 f\xfcr", "„Fuß“ für", "Line 1 is not UTF-8"),
            (b"caf\xc3\xa9\rb\rcaf\xe9", "café\nb\ncafé", "Line 3 is not UTF-8"),
            (b"\xff\xfea\0\n\0b", "a\n�", "Line 2 is damaged or cut off UTF-16."),
            (b"\xfe\xff\xd8\x3d\0a", "�a", "Line 1 is damaged or cut off UTF-16."),
            (b"\0\0\0\0a log", "\0\0\0\0a log", "Line 1 has zero bytes"),
        ];
        for (bytes, text, note) in cases {
            let found = decoded(bytes);
            assert!(found.0 == text && found.1.starts_with(note), "{found:?}");
        }
    }

    #[test]
    fn a_bare_carriage_return_ends_a_line_only_where_most_lines_end_so() {
        assert_eq!(decoded(b"a\rb\r").0, "a\nb\n");
        assert_eq!(decoded(b"a\rb\rc\r\n").0, "a\nb\nc\r\n");
        for kept in ["1%\r2%\nb\nc\n", "a\r\r\nb\r\r\n"] {
            assert_eq!(decoded(kept.as_bytes()).0, kept);
        }
    }

    #[test]
    fn a_table_from_hive_is_text() {
        assert_eq!(decoded(b"a\x01b\x017\n").0, "a\x01b\x017\n");
    }

    #[test]
    fn a_binary_file_is_named() {
        let cases: [(&[u8], &str); 5] = [
            (b"\x1f\x8b\x08", "gzip"),
            (b"\xff\xfe\0\0a\0\0\0", "UTF-32"),
            (b"\x7fELF\x02\x01\x01\0\0\0\0", "a binary file"),
            (b"a\0\0\0b\0\0\0c\0\0\0", "a binary file"),
            (&[0; 100], "a binary file"),
        ];
        for (bytes, what) in cases {
            assert!(decode(bytes).unwrap_err().to_string().contains(what), "{bytes:?}");
        }
    }
}
