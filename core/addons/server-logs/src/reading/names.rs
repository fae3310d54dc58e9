//! The names that lines have for servers, hosts and groups, each kept once.

use std::collections::BTreeMap;

/// The index of a name.
pub(crate) type Name = u32;

#[derive(Default)]
pub(crate) struct Names {
    indexes: BTreeMap<String, Name>,
    texts: Vec<String>,
    /// How servers write their own names: `node1` for the name `1`.
    spellings: BTreeMap<Name, String>,
}

impl Names {
    /// Returns the index of a name. Zeros before a number do not make it another name.
    pub(crate) fn of(&mut self, text: &str) -> Name {
        let zeros = if is_number(text) {
            text[..text.len() - 1].bytes().take_while(|&byte| byte == b'0').count()
        } else {
            0
        };
        let text = &text[zeros..];
        self.indexes.get(text).copied().unwrap_or_else(|| {
            let name = self.texts.len() as Name;
            self.indexes.insert(text.into(), name);
            self.texts.push(text.into());
            name
        })
    }

    pub(crate) fn text(&self, name: Name) -> &str {
        &self.texts[name as usize]
    }

    pub(crate) fn is_address(&self, name: Name) -> bool {
        self.text(name).contains(':')
    }

    pub(crate) fn record_spelling(&mut self, name: Name, spelling: &str) {
        if !spelling.starts_with(|c: char| c.is_ascii_digit()) {
            self.spellings.entry(name).or_insert_with(|| spelling.into());
        }
    }

    /// Returns a server's name for a sentence. A short number gets the letters that the servers write before
    /// theirs, or an `S`.
    pub(crate) fn shown(&self, name: Name) -> String {
        let text = self.text(name);
        if !is_number(text) || text.len() > 6 {
            return text.into();
        }
        let spelling = self.spellings.get(&name).or_else(|| self.spellings.values().next());
        let letters = spelling.map(|spelling| spelling.trim_end_matches(|c: char| c.is_ascii_digit()));
        format!(
            "{}{text}",
            letters.filter(|letters| letters.bytes().all(|byte| byte.is_ascii_alphabetic())).unwrap_or("S")
        )
    }
}

pub(crate) fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}
