//! A file as text: decoded, without terminal colours, and with the places of its lines.

use splitbrain::base::text::{NotText, decode};

/// A file's text.
#[derive(PartialEq, Eq)]
pub(crate) struct Text {
    text: String,
    /// Where each line ends, after its line break.
    ends: Vec<u32>,
}

impl Text {
    /// Decodes a file. Returns its text, and the decoder's note if something was guessed.
    pub(crate) fn decode(bytes: &[u8]) -> Result<(Text, Option<String>), NotText> {
        let decoded = decode(bytes)?;
        let mut text = decoded.text.into_owned();
        if text.contains('\x1b') {
            text = without_colours(&text);
        }
        // Lines that were copied from a web page have spaces that do not break.
        if text.contains('\u{a0}') {
            text = text.replace('\u{a0}', " ");
        }
        let ends = text.split_inclusive('\n').scan(0, |end, line| {
            *end += line.len() as u32;
            Some(*end)
        });
        Ok((Text { ends: ends.collect(), text }, decoded.note))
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
