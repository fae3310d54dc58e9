//! A line of JSON as a flat list of paths and values, such as `event.state.term` and `2`.

use super::text::without_colours;

const MAX_DEPTH: usize = 16;

pub(crate) enum Ending {
    Whole,
    /// The text stops within the object. `beginning` is what is left of the string at `path`, if it stops
    /// within one.
    Cut {
        path: String,
        beginning: String,
    },
    Invalid,
}

/// Calls `found` with the path, the text and the offset of the last byte of each whole value in an object. An
/// array is one value.
pub(crate) fn flatten(text: &str, found: &mut dyn FnMut(&str, &str, usize)) -> Ending {
    let mut parser =
        Parser { rest: text, length: text.len(), path: String::with_capacity(64), open: "", found };
    match parser.object(0) {
        Some(()) if matches!(parser.rest.trim(), "" | ",") => Ending::Whole,
        None if text.strip_prefix('{').is_some_and(|rest| rest.trim_ascii_start().starts_with('"'))
            && value_end(text, 0).is_none() =>
        {
            Ending::Cut { path: parser.path, beginning: unescaped(parser.open) }
        }
        _ => Ending::Invalid,
    }
}

/// Returns where the value that begins at `start` ends, if it is whole.
pub(crate) fn value_end(text: &str, start: usize) -> Option<usize> {
    scan(text.as_bytes(), start).ok()
}

/// Returns where a value that is not whole breaks off.
pub(crate) fn damage_end(text: &str, start: usize) -> usize {
    let (Ok(end) | Err(end)) = scan(text.as_bytes(), start);
    text.ceil_char_boundary(end.max(start + 1))
}

fn scan(bytes: &[u8], start: usize) -> Result<usize, usize> {
    if !matches!(bytes.get(start), Some(b'"' | b'[' | b'{')) {
        let length = bytes[start..]
            .iter()
            .position(|byte| matches!(byte, b',' | b'}' | b']' | b'\n'))
            .ok_or(bytes.len())?;
        return if length > 0 { Ok(start + length) } else { Err(start) };
    }
    let (mut at, mut open) = (start, 0_usize);
    loop {
        match bytes.get(at).ok_or(bytes.len())? {
            b'"' => at = closing_quote(bytes, at + 1)?.0,
            b'[' | b'{' => open += 1,
            b']' | b'}' => open -= 1,
            _ => {}
        }
        at += 1;
        if open == 0 {
            return Ok(at);
        }
    }
}

/// Returns the offset of the quote that closes a string, and whether the string has escapes. Fails with the
/// end of its line.
fn closing_quote(bytes: &[u8], mut at: usize) -> Result<(usize, bool), usize> {
    let mut has_escapes = false;
    loop {
        let rest = bytes.get(at..).unwrap_or_default();
        at += position_of(rest, *b"\"\\\n").ok_or(bytes.len())?;
        match bytes[at] {
            b'"' => return Ok((at, has_escapes)),
            b'\\' => (at, has_escapes) = (at + 2, true),
            _ => return Err(at),
        }
    }
}

/// Returns the offset of the first byte that is one of three. It tests eight bytes at a time.
#[inline]
pub(crate) fn position_of(bytes: &[u8], [a, b, c]: [u8; 3]) -> Option<usize> {
    const ONES: u64 = u64::MAX / 255;
    let (words, rest) = bytes.as_chunks::<8>();
    for (index, &word) in words.iter().enumerate() {
        // The lowest byte that is zero is the first to borrow, which sets its high bit.
        let hits = |wanted: u8| {
            let difference = u64::from_le_bytes(word) ^ (ONES * u64::from(wanted));
            difference.wrapping_sub(ONES) & !difference & (ONES << 7)
        };
        let all = hits(a) | hits(b) | hits(c);
        if all != 0 {
            return Some(index * 8 + all.trailing_zeros() as usize / 8);
        }
    }
    Some(words.len() * 8 + rest.iter().position(|&byte| byte == a || byte == b || byte == c)?)
}

/// Decodes the array of bytes that journald writes for a message with colours.
pub(crate) fn bytes_as_text(value: &str) -> Option<String> {
    let numbers = value.strip_prefix('[')?.strip_suffix(']')?.split(',');
    let bytes: Vec<u8> = numbers.map(|number| number.trim().parse().ok()).collect::<Option<_>>()?;
    Some(without_colours(&String::from_utf8_lossy(&bytes)))
}

struct Parser<'a> {
    rest: &'a str,
    length: usize,
    path: String,
    /// The value at `path`, if it is a string without an end.
    open: &'a str,
    found: &'a mut dyn FnMut(&str, &str, usize),
}

impl<'a> Parser<'a> {
    fn object(&mut self, depth: usize) -> Option<()> {
        self.take(b'{').filter(|()| depth < MAX_DEPTH)?;
        let outer = self.path.len();
        while self.take(b'}').is_none() {
            let (key, _) = self.string()?;
            self.take(b':')?;
            self.path.push_str(key);
            self.value(depth)?;
            self.path.truncate(outer);
            self.take(b',');
        }
        Some(())
    }

    fn value(&mut self, depth: usize) -> Option<()> {
        self.rest = self.rest.trim_ascii_start();
        let (text, has_escapes) = match self.rest.as_bytes().first()? {
            b'{' => {
                self.path.push('.');
                return self.object(depth + 1);
            }
            b'"' => {
                let string = self.string();
                if string.is_none() {
                    self.open = self.rest;
                }
                string?
            }
            first => {
                let text = self.cut(value_end(self.rest, 0)?).trim_ascii_end();
                (text, *first == b'[' && text.contains('\\'))
            }
        };
        let last = self.length - self.rest.len() - 1;
        if has_escapes {
            (self.found)(&self.path, &unescaped(text), last);
        } else {
            (self.found)(&self.path, text, last);
        }
        Some(())
    }

    /// Returns a string as it is written, and whether it has escapes.
    fn string(&mut self) -> Option<(&'a str, bool)> {
        self.take(b'"')?;
        let (end, has_escapes) = closing_quote(self.rest.as_bytes(), 0).ok()?;
        Some((&self.cut(end + 1)[..end], has_escapes))
    }

    fn take(&mut self, symbol: u8) -> Option<()> {
        let rest = self.rest.trim_ascii_start();
        (rest.as_bytes().first() == Some(&symbol)).then(|| self.rest = &rest[1..])
    }

    fn cut(&mut self, length: usize) -> &'a str {
        let front;
        (front, self.rest) = self.rest.split_at(length);
        front
    }
}

/// Resolves escapes. Line breaks and tabs become blanks, and terminal colours are removed.
pub(crate) fn unescaped(mut text: &str) -> String {
    let (mut plain, mut has_colours) = (String::with_capacity(text.len()), false);
    while let Some(at) = position_of(text.as_bytes(), [b'\\'; 3]) {
        plain.push_str(&text[..at]);
        let mut letters = text[at + 1..].chars();
        let letter = match letters.next() {
            None | Some('n' | 'r' | 't') => ' ',
            Some('u') => {
                let code =
                    letters.by_ref().take(4).try_fold(0, |code, digit| Some(code * 16 + digit.to_digit(16)?));
                code.and_then(char::from_u32).unwrap_or(char::REPLACEMENT_CHARACTER)
            }
            Some(other) => other,
        };
        has_colours |= letter == '\x1b';
        plain.push(letter);
        text = letters.as_str();
    }
    plain.push_str(text);
    if has_colours { without_colours(&plain) } else { plain }
}
