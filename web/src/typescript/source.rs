//! Writes declarations from the core's tables. wasm-bindgen takes only constants.

/// TypeScript that is built at compile time. A text that outgrows its capacity is a compile error.
pub struct Source {
    bytes: [u8; Source::CAPACITY],
    length: usize,
}

impl Source {
    const CAPACITY: usize = 32 * 1024;
    pub(super) const EMPTY: Source = Source { bytes: [0; Source::CAPACITY], length: 0 };

    /// Declares the type `name` as one of these strings.
    #[must_use]
    pub const fn one_of(name: &str, words: &[&str]) -> Source {
        let mut source = Source::EMPTY;
        source.push_joined(&["export type ", name, " = "], "");
        source.push_union(words);
        source.push(";");
        source
    }

    pub(super) const fn push(&mut self, text: &str) {
        let (_, free) = self.bytes.split_at_mut(self.length);
        let (target, _) = free.split_at_mut(text.len());
        target.copy_from_slice(text.as_bytes());
        self.length += text.len();
    }

    pub(super) const fn push_joined(&mut self, mut parts: &[&str], separator: &str) {
        while let [part, later @ ..] = parts {
            self.push(part);
            if !later.is_empty() {
                self.push(separator);
            }
            parts = later;
        }
    }

    /// Appends the type that is one of these strings.
    pub(super) const fn push_union(&mut self, words: &[&str]) {
        self.push("\"");
        self.push_joined(words, "\" | \"");
        self.push("\"");
    }

    /// Returns the text so far.
    #[must_use]
    pub const fn as_str(&self) -> &str {
        let (used, _) = self.bytes.split_at(self.length);
        match str::from_utf8(used) {
            Ok(text) => text,
            Err(_) => panic!("only whole strings are pushed"),
        }
    }
}
