//! The different sentences of the logs, from which users make patterns: lines that differ only in their
//! numbers and ids are one sentence.

use super::guess::is_common_word;
use super::meaning::{Field, Meaning};
use super::slots::{is_flag, is_letter, is_named, is_separator, relevance, slots};
use super::text::fingerprint;
use crate::model::fact::Location;
use crate::model::report::Piece;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The number of sentences that are kept. As many more are kept if they contain a word of Raft.
const MAX_SENTENCES: usize = 1500;

const RECENT_CACHE_SIZE: usize = 4096;

/// Only this many bytes of a message belong to its sentence.
const MAX_SENTENCE_BYTES: usize = 600;

/// The sentences seen so far, by their fingerprints.
#[derive(Default)]
pub(crate) struct SentenceCounts {
    pub(crate) found: BTreeMap<u64, Found>,
    /// The number of lines whose sentences were not kept.
    pub(crate) dropped: usize,
    /// The fingerprints of recent sentences, by their outlines. Finding the slots of each line would take
    /// longer than matching it.
    recent: Vec<(u64, u64)>,
}

#[derive(Clone)]
pub(crate) struct Found {
    pub(crate) count: u32,
    pub(crate) place: Location,
    pub(crate) text: String,
}

impl SentenceCounts {
    pub(crate) fn add(&mut self, place: Location, text: &str) {
        let text = &text[..if text.len() > MAX_SENTENCE_BYTES {
            text[..text.floor_char_boundary(MAX_SENTENCE_BYTES)].rfind(' ').unwrap_or(0)
        } else {
            text.len()
        }];
        self.recent.resize(RECENT_CACHE_SIZE, (0, 0));
        let quick_hash = quick_hash(text);
        let recent = &mut self.recent[(quick_hash >> 20) as usize % RECENT_CACHE_SIZE];
        if recent.0 != quick_hash {
            *recent = (quick_hash, template_hash(text, &BTreeSet::new()));
        }
        let (print, kept) = (recent.1, self.found.len());
        if let Some(found) = self.found.get_mut(&print) {
            found.count += 1;
        } else if kept < MAX_SENTENCES || (kept < 2 * MAX_SENTENCES && relevance(text) > 0) {
            self.found.extend(
                text.bytes().any(is_letter).then(|| (print, Found { count: 1, place, text: text.into() })),
            );
        } else {
            self.dropped += 1;
        }
    }

    /// Returns the sentences in pieces. Sentences that differ only in names without digits, such as `alpha`,
    /// become one.
    pub(crate) fn sentences(&self) -> Vec<(Found, Vec<Piece>)> {
        let names = self.names();
        let mut merged: BTreeMap<u64, Found> = BTreeMap::new();
        for found in self.found.values() {
            let known = merged
                .entry(template_hash(&found.text, &names))
                .or_insert_with(|| Found { count: 0, ..found.clone() });
            let first = if found.place < known.place { found } else { &*known };
            *known = Found { count: known.count + found.count, ..first.clone() };
        }
        let pieces = |found: Found| {
            let pieces = pieces(&found.text, &names);
            (found, pieces)
        };
        merged.into_values().map(pieces).collect()
    }

    /// Finds the words that are names of servers: they take each other's place in several sentences, and
    /// three of them do so in one.
    fn names(&self) -> BTreeSet<String> {
        let mut choices: BTreeMap<u64, BTreeSet<&str>> = BTreeMap::new();
        for Found { text, .. } in self.found.values() {
            let mut words = text
                .split(|c: char| !c.is_ascii_alphanumeric() && c != '_')
                .filter(|word| word.bytes().all(is_letter) && !word.is_empty());
            let words: Vec<&str> = words.by_ref().take(24).collect();
            for (index, word) in
                words.iter().enumerate().filter(|(_, word)| words.len() > 2 && !is_common_word(word))
            {
                let others = words
                    .iter()
                    .enumerate()
                    .flat_map(|(other, word)| if other == index { "*" } else { word }.bytes().chain([b' ']));
                choices.entry(fingerprint(others)).or_default().insert(word);
            }
        }
        let mut uses: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
        for words in choices.values().filter(|words| words.len() > 1) {
            for word in words {
                let (sentences, alternatives) = uses.entry(word).or_default();
                (*sentences, *alternatives) = (*sentences + 1, words.len().max(*alternatives));
            }
        }
        uses.into_iter()
            .filter(|(_, (sentences, alternatives))| *sentences >= 2 && *alternatives >= 3)
            .map(|(word, _)| word.into())
            .collect()
    }
}

/// Returns a fingerprint in which only the first digit of a number counts, and only if it can be a flag.
fn quick_hash(text: &str) -> u64 {
    let mut is_in_number = false;
    fingerprint(text.bytes().map(|byte| {
        let was_in_number = std::mem::replace(&mut is_in_number, byte.is_ascii_digit());
        if is_in_number && (was_in_number || byte > b'1') { b'9' } else { byte }
    }))
}

fn places<'a>(text: &'a str, names: &'a BTreeSet<String>) -> impl Iterator<Item = Range<usize>> + 'a {
    slots(text, |word| names.contains(&text[word.clone()]) || is_named(text, word))
        .filter(|slot| !is_flag(text, slot))
}

/// Returns a fingerprint of a message's words. Punctuation does not count, nor does the length of a list of
/// numbers.
pub(crate) fn template_hash(text: &str, names: &BTreeSet<String>) -> u64 {
    let (mut print, mut done, mut in_a_row) = (0_u64, 0, 0);
    for slot in places(text, names).chain(std::iter::once(text.len()..text.len())) {
        let mut letters = text[done..slot.start].bytes().filter(|&byte| !is_separator(byte)).peekable();
        in_a_row = if letters.peek().is_some() { 1 } else { in_a_row + 1 };
        if in_a_row == 1 || (in_a_row <= 3 && !slot.is_empty()) {
            print = print.rotate_left(7).wrapping_mul(31)
                ^ fingerprint(letters.chain([u8::from(slot.is_empty())]));
        }
        done = slot.end;
    }
    print
}

fn pieces(text: &str, names: &BTreeSet<String>) -> Vec<Piece> {
    let (mut pieces, mut done) = (Vec::new(), 0);
    for slot in places(text, names) {
        pieces.extend([
            Piece { text: text[done..slot.start].into(), slot: false },
            Piece { text: text[slot.clone()].into(), slot: true },
        ]);
        done = slot.end;
    }
    pieces.push(Piece { text: text[done..].into(), slot: false });
    pieces.retain(|piece| !piece.text.is_empty());
    pieces
}

/// Writes a sentence as a pattern. `fields` has one item for each slot.
pub(crate) fn pattern_line(pieces: &[Piece], meaning: Meaning, fields: &[Option<Field>]) -> String {
    let (mut line, mut slot, mut in_a_row) = (format!("{}: ", meaning.name()), 0, 0);
    let last_mark = fields.iter().rposition(Option::is_some);
    for piece in pieces {
        if !piece.slot {
            in_a_row = if piece.text.bytes().any(is_letter) { 0 } else { in_a_row };
            // Braces and `&&` mean something in a pattern, and any other punctuation fits in their place. A
            // digit here is a flag.
            line += &piece
                .text
                .replace('{', "(")
                .replace('}', ")")
                .replace("&&", "&")
                .replace('0', "{only=0}")
                .replace('1', "{only=1}");
            continue;
        }
        in_a_row += 1;
        // A name that is not marked must fit other names too.
        let is_plain = slots(&piece.text, |_| false).next() == Some(0..piece.text.len());
        match fields.get(slot).copied().flatten() {
            Some(field) => line += &format!("{{{}={}}}", field.name(), piece.text),
            None if in_a_row >= 3 && Some(slot) > last_mark => line.push('…'),
            None if is_plain => line += &piece.text,
            None => line += &format!("{{any={}}}", piece.text),
        }
        slot += 1;
    }
    line.trim_end().into()
}
