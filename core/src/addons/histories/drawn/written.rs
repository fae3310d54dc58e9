//! What the labels of a drawing say together. One label alone does not show whether the `x` of `read(x)` is a
//! key or a result, or whether `Wxa` writes `a` to `x`.

use super::label::{Label, joined_letters, stored_by};
use super::words::Word;
use crate::check::linearizable::{Call, Value};
use crate::protocols::kv::text::Text;
use alloc::string::String;
use alloc::vec::Vec;

/// What the letters after the verb of `Wxa` or `Aab` are.
#[derive(Clone, Copy, Default)]
pub(super) enum Letters {
    #[default]
    Unclear,
    Value,
    KeyAndValue,
}

#[derive(Default)]
pub(super) struct WrittenValues {
    /// The keys that are written.
    pub(super) keys: Vec<Text>,
    /// The values that are stored whole.
    pub(super) values: Vec<Value>,
    pub(super) letters: Letters,
    appended: Vec<Text>,
    /// The keys of reads and writes that can be nothing but keys.
    certain_keys: Vec<Text>,
}

impl WrittenValues {
    pub(super) fn of(labels: &[&str]) -> WrittenValues {
        let mut written = WrittenValues::default();
        let mut has_label_without_key = false;
        for text in labels.iter().filter(|text| joined_letters(text).is_none()) {
            let Some(label) = Label::read(text, &WrittenValues::default()) else { continue };
            // Beside `W1`, a word such as `Wait` is no write.
            has_label_without_key |= label.key.is_none() && !text.contains(char::is_numeric);
            if label.reply.is_some() || text.contains('?') {
                written.certain_keys.extend(label.key);
            }
        }
        written.decide_letters(labels, has_label_without_key);

        let labels: Vec<Label> = labels.iter().filter_map(|text| Label::read(text, &written)).collect();
        for label in labels.into_iter().filter(|label| !label.call.is_read()) {
            written.keys.extend(label.key);
            written.values.extend(stored_by(&label.call).cloned());
            if let Call::Append(text) = label.call {
                written.appended.push(text);
            }
        }
        written.keys.sort_unstable();
        written.keys.dedup();
        written
    }

    /// Either all writes of a drawing name a key or none does, so the other labels show what the letters are.
    fn decide_letters(&mut self, labels: &[&str], has_label_without_key: bool) {
        let letters_after = |verb: char| {
            labels.iter().filter(move |text| text.starts_with(verb)).filter_map(|text| joined_letters(text))
        };
        // `Rabcd` repeats all letters of `Acd`, whereas `Rxab` does not repeat the key of `Axb`.
        let is_read_whole = |appended: &str| letters_after('R').any(|read| read.rfind(appended) > Some(0));
        let read_keys: Vec<&str> = letters_after('R').filter_map(|letters| letters.get(..1)).collect();
        let is_in_all = |key: &&str| labels.iter().all(|text| text.get(1..2) == Some(key));

        self.letters = if !self.certain_keys.is_empty() {
            Letters::KeyAndValue
        } else if has_label_without_key || letters_after('A').any(is_read_whole) {
            Letters::Value
        } else if read_keys.first().is_some_and(is_in_all) {
            Letters::KeyAndValue
        } else {
            Letters::Unclear
        };
        if matches!(self.letters, Letters::KeyAndValue) {
            self.certain_keys.extend(read_keys.into_iter().map(Text::from));
        }
    }

    pub(super) fn has_key(&self, word: &Word) -> bool {
        self.keys.iter().any(|key| key.as_str() == word.text)
    }

    pub(super) fn is_certain_key(&self, name: &str) -> bool {
        self.certain_keys.iter().any(|key| key.as_str() == name)
    }

    /// Returns true if a text is a written value, with or without appended ones.
    pub(super) fn has_value(&self, text: &str) -> bool {
        let without = |rest: String, piece: &Text| rest.replace(piece.as_str(), "");
        let rest = self.appended.iter().fold(text.into(), without);
        rest.is_empty() || self.values.iter().flatten().any(|value| [text, &rest].contains(&value.as_str()))
    }
}
