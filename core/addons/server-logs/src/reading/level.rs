//! The log level of a line.

/// The level stands within so many bytes. Java's loggers write their thread first.
const REACH: usize = 120;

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
        let found = NAMES.iter().find(|(_, names)| names.iter().any(|name| name.eq_ignore_ascii_case(word)));
        found.map(|&(level, _)| level)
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
        let mut words = text[..text.floor_char_boundary(REACH)].split_ascii_whitespace().enumerate();
        words.find_map(|(index, word)| {
            let name = word.trim_start_matches("level=").trim_matches(['[', ']', '<', '>', ':']);
            let stands_out =
                index == 0 || !word.starts_with(name) || name.bytes().all(|byte| byte.is_ascii_uppercase());
            stands_out.then_some(name).and_then(Level::named)
        })
    }
}
