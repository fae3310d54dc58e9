//! The log level of a line.

/// How far into a message a level is looked for, in bytes. Java's loggers write their thread first.
const MAX_SEARCHED_BYTES: usize = 120;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Level {
    BelowError,
    Error,
    Fatal,
}

const NAMES: [(Level, &[&str]); 3] = [
    (
        Level::BelowError,
        &["info", "inf", "information", "warn", "wrn", "warning", "debug", "dbg", "trace", "trc"],
    ),
    (Level::Error, &["error", "err", "severe"]),
    (Level::Fatal, &["fatal", "ftl", "panic", "crit", "critical"]),
];

impl Level {
    pub(crate) fn named(word: &str) -> Option<Level> {
        let is_word = |name: &&str| name.eq_ignore_ascii_case(word);
        let (level, _) = NAMES.iter().find(|(_, names)| names.iter().any(is_word))?;
        Some(*level)
    }

    /// Reads the letter of glog and capnslog.
    pub(crate) fn of_letter(letter: u8) -> Level {
        match letter {
            b'E' => Level::Error,
            b'F' | b'C' => Level::Fatal,
            _ => Level::BelowError,
        }
    }

    /// Finds the first level in a message that is not a word of its sentence.
    pub(crate) fn in_text(text: &str) -> Option<Level> {
        if let [letter, b' ', b'|', ..] = text.as_bytes() {
            return Some(Level::of_letter(*letter));
        }

        let beginning = &text[..text.floor_char_boundary(MAX_SEARCHED_BYTES)];
        for (index, word) in beginning.split_ascii_whitespace().enumerate() {
            let name = word.trim_start_matches("level=").trim_matches(['[', ']', '<', '>', ':']);
            let has_prefix = !word.starts_with(name);
            let stands_out = index == 0 || has_prefix || name.bytes().all(|byte| byte.is_ascii_uppercase());
            if stands_out && let Some(level) = Level::named(name) {
                return Some(level);
            }
        }
        None
    }
}
