//! A file as text: decoded, without terminal colours, and with the places of its lines.

/// The largest file, in bytes. Places in a text are counted in 32 bits.
const LARGEST: usize = 1 << 30;

/// A file's text.
#[derive(PartialEq, Eq)]
pub(crate) struct Text {
    text: String,
    /// Where each line ends, after its line break.
    ends: Vec<u32>,
}

impl Text {
    /// Decodes UTF-8 or UTF-16. Invalid bytes become `�`. The error completes a sentence that begins with the file's name.
    pub(crate) fn decode(bytes: &[u8]) -> Result<Text, &'static str> {
        if bytes.len() > LARGEST {
            return Err("is larger than 1 GB: take the part around the failure");
        }
        let packed: [&[u8]; 4] = [b"\x1f\x8b", b"PK\x03\x04", b"\x28\xb5\x2f\xfd", b"\xfd7zXZ"];
        if packed.iter().any(|magic| bytes.starts_with(magic)) {
            return Err("is compressed: unpack it first");
        }
        let mut text = characters(bytes);
        if is_binary(&text) {
            return Err("is not a text file");
        }
        if text.contains('\x1b') {
            text = without_colours(&text);
        }
        // Lines that were copied from a web page have spaces that do not break.
        if text.contains('\u{a0}') {
            text = text.replace('\u{a0}', " ");
        }
        let line_break = if text.contains('\n') { '\n' } else { '\r' };
        let ends = text.split_inclusive(line_break).scan(0, |end, line| {
            *end += line.len() as u32;
            Some(*end)
        });
        Ok(Text { ends: ends.collect(), text })
    }

    pub(crate) fn all(&self) -> &str {
        &self.text
    }

    pub(crate) fn line_count(&self) -> u32 {
        self.ends.len() as u32
    }

    /// Returns the number of bytes in the first `lines` lines.
    pub(crate) fn bytes_in(&self, lines: u32) -> usize {
        lines.checked_sub(1).map_or(0, |last| self.ends[last as usize] as usize)
    }

    /// Returns a line without its line break. Lines count from 1.
    pub(crate) fn line(&self, number: u32) -> &str {
        self.text[self.bytes_in(number - 1)..self.bytes_in(number)].trim_end_matches(['\n', '\r'])
    }
}

fn characters(bytes: &[u8]) -> String {
    let wide = |bytes: &[u8], unit: fn([u8; 2]) -> u16| {
        let units = bytes.as_chunks().0.iter().map(|&pair| unit(pair));
        char::decode_utf16(units).map(|letter| letter.unwrap_or(char::REPLACEMENT_CHARACTER)).collect()
    };
    match bytes {
        [0xff, 0xfe, rest @ ..] => wide(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => wide(rest, u16::from_be_bytes),
        [1..=255, 0, 1..=255, 0, ..] => wide(bytes, u16::from_le_bytes),
        [0, 1..=255, 0, 1..=255, ..] => wide(bytes, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => String::from_utf8_lossy(rest).into_owned(),
    }
}

/// Returns true if over a twentieth of the first characters are control characters. Zeros do not count: a log that was
/// truncated while it was open begins with them.
fn is_binary(text: &str) -> bool {
    let first = || text.bytes().filter(|&byte| byte != 0).take(4096);
    let odd = first().filter(|byte| *byte < b' ' && !b"\t\n\r\x0c\x1b".contains(byte)).count();
    odd * 20 > first().count() || (first().next().is_none() && !text.is_empty())
}

fn without_colours(text: &str) -> String {
    let mut pieces = text.split('\x1b');
    let mut plain = String::with_capacity(text.len());
    plain.extend(pieces.next());
    for piece in pieces {
        let code = piece.strip_prefix('[').map(|code| code.trim_start_matches(|c| matches!(c, '0'..='?')));
        plain.push_str(
            code.and_then(|code| code.strip_prefix(|c: char| c.is_ascii_alphabetic())).unwrap_or(piece),
        );
    }
    plain
}

/// Returns a fingerprint of some bytes (FNV-1a).
pub(crate) fn fingerprint(bytes: impl IntoIterator<Item = u8>) -> u64 {
    bytes
        .into_iter()
        .fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3))
}
