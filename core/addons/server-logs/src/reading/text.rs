//! A file as text: decoded, without terminal colours, and with the places of its lines.

use splitbrain::base::text::decode_lossy;
use std::borrow::Cow;

/// The number of bytes by which a binary file is told from a damaged log.
const SAMPLE_BYTES: usize = 4096;

/// A file's text.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Text {
    text: String,
    /// Where each line ends, after its line break.
    ends: Vec<u32>,
}

impl Text {
    /// Decodes a file. Returns its text and a note on any damage, or else what the file is instead of a text.
    ///
    /// No fact depends on a byte that is not UTF-8, and a crash can leave runs of zero bytes in a log, so
    /// neither is a reason to refuse it.
    pub(crate) fn decode(mut bytes: Vec<u8>) -> Result<(Text, Option<String>), String> {
        let decoded = decode_lossy(&bytes).map_err(|why| why.what)?;
        if is_binary(&decoded.text) {
            return Err("a binary file, or UTF-16 without its mark: save such a text as UTF-8".into());
        }
        let invalid = decoded
            .invalid_line
            .map(|line| format!("Line {line} has bytes that are not text. They are shown as �."));
        let zeros = decoded.zero_line.map(|line| format!("Line {line} has zero bytes: the file is damaged, or parts in different encodings were joined."));
        let note = invalid.into_iter().chain(zeros).reduce(|first, second| format!("{first} {second}"));

        let mut text = match decoded.text {
            // Only a byte order mark was dropped, so the file needs no second copy in memory.
            Cow::Borrowed(text) if text.as_bytes().as_ptr_range().end == bytes.as_ptr_range().end => {
                bytes.drain(..bytes.len() - text.len());
                String::from_utf8(bytes).expect("the decoder borrows only valid UTF-8")
            }
            text => text.into_owned(),
        };
        if text.contains('\x1b') {
            text = without_colours(&text);
        }
        // Lines that were copied from a web page have spaces that do not break.
        if text.contains('\u{a0}') {
            text = text.replace('\u{a0}', " ");
        }
        Ok((Text::of(text), note))
    }

    pub(crate) fn of(text: String) -> Text {
        let ends = text.split_inclusive('\n').scan(0, |end, line| {
            *end += line.len() as u32;
            Some(*end)
        });
        Text { ends: ends.collect(), text }
    }

    /// Begins a new line at each of these rising offsets that shares its line with the one before. Returns
    /// true if there was one.
    pub(crate) fn separate(&mut self, starts: impl Iterator<Item = u32>) -> bool {
        let mut last = 0;
        let shares_line = |&start: &u32| std::mem::replace(&mut last, self.line_at(start)) == last;
        let breaks: Vec<u32> = starts.filter(shares_line).collect();
        self.ends.extend(&breaks);
        self.ends.sort_unstable();
        !breaks.is_empty()
    }

    /// Returns the number of the line that has the byte at this offset.
    pub(crate) fn line_at(&self, offset: u32) -> u32 {
        self.line_count().min(self.ends.partition_point(|&end| end <= offset) as u32 + 1)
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

/// Returns true if over a twentieth of the first characters are control characters that texts do not have. A
/// run of zeros counts once, and not at all at the beginning: a log that was truncated while it was open
/// begins with zeros.
fn is_binary(text: &str) -> bool {
    let rest = text.trim_start_matches('\0').as_bytes();
    let sample = &rest[..rest.len().min(SAMPLE_BYTES)];
    let is_control = |byte: u8| byte < b' ' && !b"\x01\t\n\r\x0c\x1a\x1b".contains(&byte);
    let controls = sample.chunk_by(|&a, &b| a == 0 && b == 0).filter(|run| is_control(run[0])).count();
    controls * 20 > sample.len() || (rest.is_empty() && !text.is_empty())
}

pub(crate) fn without_colours(text: &str) -> String {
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

/// Returns a short fingerprint, which is enough to compare two texts. It takes eight bytes at a time.
pub(crate) fn checksum(text: &str) -> u32 {
    let (words, rest) = text.as_bytes().as_chunks::<8>();
    let mix = |hash: u64, word: u64| (hash ^ hash >> 32 ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    let hash = words
        .iter()
        .fold(fingerprint(rest.iter().copied()), |hash, &word| mix(hash, u64::from_le_bytes(word)));
    (mix(hash, 0) >> 32) as u32
}

/// Returns a fingerprint of some bytes (FNV-1a).
pub(crate) fn fingerprint(bytes: impl IntoIterator<Item = u8>) -> u64 {
    bytes
        .into_iter()
        .fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3))
}

/// The sample consists of blocks of consecutive records.
const SAMPLE_BLOCKS: u32 = 32;
const RECORDS_PER_BLOCK: u32 = 24;

/// Returns indexes from all over a file with this number of records.
pub(super) fn sample(records: u32) -> impl Iterator<Item = u32> {
    let step = (records / SAMPLE_BLOCKS).max(RECORDS_PER_BLOCK);
    (0..records).step_by(step as usize).flat_map(move |start| start..records.min(start + RECORDS_PER_BLOCK))
}
