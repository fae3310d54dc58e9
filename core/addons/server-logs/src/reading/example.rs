//! An example line with marked parts, and how a message is matched against it.
//!
//! Matching never goes back: each phrase is tried once at each word of the message.

use super::meaning::Field;
use super::slots::{is_separator, name_end, run_end, slots};
use super::tokens::{Tokens, WordFilter, tokens};
use std::ops::Range;

/// The places in a message of the parts that an example marks.
#[derive(Clone, Default)]
pub(crate) struct Marks([Option<Range<usize>>; Field::ALL.len()]);

pub(crate) struct Example {
    phrases: Vec<Phrase>,
    pub(crate) filter: WordFilter,
}

/// Parts that follow each other with only blanks and punctuation between them.
struct Phrase {
    parts: Vec<Part>,
    /// True after `…`: the phrase comes after the one before it.
    is_later: bool,
    /// The byte after a slot that begins the phrase. Without it, `raft.rs:12] became leader` would be said by
    /// a server 12.
    after_first: Option<u8>,
}

enum Part {
    /// A word or one of the symbols `<`, `>` and `!`.
    Word(String),
    /// A number or an id. `dashed` is true if the example has a dash before it, which is then no minus.
    Slot { field: Field, shape: Shape, dashed: bool },
}

#[derive(Clone, Copy, PartialEq)]
enum Shape {
    Number,
    Hex,
    Name,
    /// A name that the example joins to more text, as in `{who=n1}@group`. It ends at this symbol. The number
    /// says how often the name itself contains the symbol.
    NameUpTo(u8, usize),
}

impl Marks {
    pub(crate) fn place(&self, field: Field) -> Option<Range<usize>> {
        self.0[field as usize].clone()
    }

    /// Drops the marks that reach beyond the intact bytes of a cut line. Returns false if one of them says
    /// whose line it is.
    pub(crate) fn keep_intact(&mut self, intact: usize) -> bool {
        let is_lost = |place: &Range<usize>| place.end > intact;
        let owners = [Field::Who, Field::Group].map(|field| self.place(field));
        self.0.iter_mut().for_each(|mark| *mark = mark.take().filter(|place| !is_lost(place)));
        !owners.iter().flatten().any(is_lost)
    }

    /// Takes the marks of `more` for the fields that have none yet.
    pub(crate) fn add(&mut self, more: Marks) {
        for (mine, theirs) in self.0.iter_mut().zip(more.0) {
            *mine = mine.take().or(theirs);
        }
    }
}

impl Example {
    pub(crate) fn parse(text: &str) -> Result<Example, String> {
        let mut example = Example { phrases: Vec::new(), filter: WordFilter::default() };
        for anywhere in text.split("&&") {
            for (index, phrase) in anywhere.split('…').enumerate() {
                example.phrases.push(Phrase::parse(phrase, index > 0)?);
            }
        }
        example.phrases.retain(|phrase| !phrase.parts.is_empty());
        for part in example.phrases.iter().flat_map(|phrase| &phrase.parts) {
            if let Part::Word(word) = part {
                example.filter.add(word.as_bytes());
            }
        }
        if example.filter == WordFilter::default() {
            return Err("the example has no word, so it would match nearly every line".into());
        }
        let twice = Field::ALL
            .iter()
            .find(|&&field| field != Field::Any && example.fields().filter(|&one| one == field).count() > 1);
        twice.map_or(Ok(example), |field| Err(format!("`{}` is marked twice", field.name())))
    }

    pub(crate) fn fields(&self) -> impl Iterator<Item = Field> {
        self.phrases.iter().flat_map(|phrase| &phrase.parts).filter_map(|part| match part {
            Part::Slot { field, .. } => Some(*field),
            Part::Word(_) => None,
        })
    }

    /// Matches the message from the byte `from` on. Returns the marks, and where the last phrase ends.
    #[inline]
    pub(crate) fn find(&self, text: &str, tokens: &Tokens, from: usize) -> Option<(Marks, usize)> {
        if tokens.filter.has_all_of(&self.filter) { self.search(text.as_bytes(), tokens, from) } else { None }
    }

    fn search(&self, bytes: &[u8], tokens: &Tokens, from: usize) -> Option<(Marks, usize)> {
        let (mut marks, mut end) = (Marks::default(), from);
        for phrase in &self.phrases {
            let earliest = if phrase.is_later { end } else { from };
            let starts = &tokens.starts[tokens.starts.partition_point(|&start| start < earliest)..];
            let first =
                if let Part::Word(word) = &phrase.parts[0] { Some(word.as_bytes()[0] | 0x20) } else { None };
            let mut likely =
                starts.iter().filter(|&&start| first.is_none_or(|first| bytes[start] | 0x20 == first));
            end = likely.find_map(|&start| phrase.match_at(bytes, start, &mut marks))?;
        }
        Some((marks, end))
    }
}

impl Phrase {
    fn parse(mut text: &str, is_later: bool) -> Result<Phrase, String> {
        let mut phrase = Phrase { parts: Vec::new(), is_later, after_first: None };
        while let Some((before, name, value, after)) = next_mark(text) {
            let field = Field::named(name)
                .ok_or_else(|| format!("`{name}` is not a field: use one of {}", Field::names()))?;
            if field.is_number() && value.parse::<i128>().is_err() {
                return Err(format!("`{name}` must be a whole number, and `{value}` is not"));
            }
            phrase.add_plain(before);
            text = after;
            if field == Field::Only {
                phrase.parts.extend(tokens(value.as_bytes()).map(|place| Part::Word(value[place].into())));
                continue;
            }
            if phrase.parts.is_empty() {
                phrase.after_first = after.bytes().next().filter(|_| !after.trim().is_empty());
            }
            let shape = if matches!(field, Field::Entry | Field::Role | Field::Message) {
                Shape::Name
            } else {
                Shape::of(value).before(value, after)
            };
            phrase.parts.push(Part::Slot { field, shape, dashed: before.ends_with('-') });
        }
        phrase.add_plain(text);
        Ok(phrase)
    }

    /// Adds text without marks. Its numbers and ids stand for any others.
    fn add_plain(&mut self, text: &str) {
        let mut done = 0;
        for slot in slots(text, |_| false).map(Some).chain([None]) {
            let words = &text[done..slot.as_ref().map_or(text.len(), |slot| slot.start)];
            self.parts.extend(tokens(words.as_bytes()).map(|place| Part::Word(words[place].into())));
            if let Some(slot) = slot {
                done = slot.end;
                self.parts.push(Part::Slot {
                    field: Field::Any,
                    shape: Shape::of(&text[slot]),
                    dashed: false,
                });
            }
        }
    }

    /// Returns where the phrase ends, if it begins at `start`.
    fn match_at(&self, bytes: &[u8], start: usize, marks: &mut Marks) -> Option<usize> {
        let mut at = start;
        for (index, part) in self.parts.iter().enumerate() {
            let from = run_end(bytes, at, is_separator);
            at = match part {
                Part::Word(word) => {
                    let end = from + word.len();
                    let is_whole = || tokens(&bytes[from..]).next() == Some(0..word.len());
                    (bytes.get(from..end)?.eq_ignore_ascii_case(word.as_bytes()) && is_whole())
                        .then_some(end)?
                }
                &Part::Slot { field, shape, dashed } => {
                    let end = shape.end(bytes, from, field)?;
                    let is_cut = || from > 0 && bytes[from - 1].is_ascii_alphanumeric();
                    let is_empty = bytes[at..from].ends_with(b"\"\" ");
                    if is_empty
                        || (index == 0
                            && (is_cut()
                                || self.after_first.is_some_and(|byte| bytes.get(end) != Some(&byte))))
                    {
                        return None;
                    }
                    let has_minus =
                        !dashed && bytes[at..from].ends_with(b"-") && bytes[from].is_ascii_digit();
                    marks.0[field as usize] = Some(from - usize::from(has_minus)..end);
                    end
                }
            };
        }
        Some(at)
    }
}

/// Finds the first `{name=value}`. Returns the text before it, the name, the value and the text after it.
fn next_mark(text: &str) -> Option<(&str, &str, &str, &str)> {
    text.match_indices('{').find_map(|(open, _)| {
        let (inside, after) = text[open + 1..].split_once('}')?;
        let (name, value) = inside.split_once('=')?;
        let is_mark = !name.is_empty()
            && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-')
            && !value.contains(['{', ' ', '=']);
        is_mark.then_some((&text[..open], name, value, after))
    })
}

impl Shape {
    fn of(value: &str) -> Shape {
        let has_digit = value.bytes().any(|byte| byte.is_ascii_digit());
        if has_digit && value.trim_start_matches('-').bytes().all(|byte| byte.is_ascii_digit()) {
            Shape::Number
        } else if has_digit && value.len() >= 4 && value.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            Shape::Hex
        } else {
            Shape::Name
        }
    }

    fn before(self, value: &str, after: &str) -> Shape {
        match (self, after.as_bytes()) {
            (Shape::Name, &[symbol @ (b'@' | b'.' | b':' | b'-'), next, ..])
                if next.is_ascii_alphanumeric() || next == b'{' =>
            {
                Shape::NameUpTo(symbol, value.bytes().filter(|&byte| byte == symbol).count())
            }
            _ => self,
        }
    }

    /// Returns where a value of this shape ends, if one begins at `at`.
    fn end(self, bytes: &[u8], at: usize, field: Field) -> Option<usize> {
        let hex = run_end(bytes, at, |byte| byte.is_ascii_hexdigit());
        let is_hex = !bytes.get(hex).is_some_and(u8::is_ascii_alphanumeric);
        let end = match self {
            // An id in hexadecimal can have only digits in the example, by coincidence.
            Shape::Number if is_hex && hex - at >= 8 && !field.is_number() => hex,
            Shape::Number => run_end(bytes, at, |byte| byte.is_ascii_digit()),
            Shape::Hex => is_hex.then_some(hex)?,
            Shape::Name => name_end(bytes, at),
            Shape::NameUpTo(symbol, own) => {
                let end = name_end(bytes, at);
                let mut symbols = (at..end).filter(|&index| bytes[index] == symbol);
                symbols.nth(own).unwrap_or(end)
            }
        };
        (end > at).then_some(end)
    }
}
