//! A line of JSON as a flat list of paths and values, such as `event.state.term` and `2`.

const MAX_DEPTH: usize = 16;

/// Calls `found` with the path and the text of each value in an object. An array is one value. Returns `None` if `text` is not one object.
pub(crate) fn flatten(text: &str, found: &mut dyn FnMut(&str, &str)) -> Option<()> {
    let mut parser = Parser { rest: text, path: String::with_capacity(64), found };
    parser.object(0)?;
    matches!(parser.rest.trim(), "" | ",").then_some(())
}

struct Parser<'a> {
    rest: &'a str,
    path: String,
    found: &'a mut dyn FnMut(&str, &str),
}

impl<'a> Parser<'a> {
    fn object(&mut self, depth: usize) -> Option<()> {
        self.take(b'{').filter(|()| depth < MAX_DEPTH)?;
        let outer = self.path.len();
        while self.take(b'}').is_none() {
            let key = self.string()?;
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
        let text = match self.rest.as_bytes().first()? {
            b'{' => {
                self.path.push('.');
                return self.object(depth + 1);
            }
            b'"' => self.string()?,
            b'[' => self.array()?,
            _ => self.cut(self.rest.bytes().position(|byte| matches!(byte, b',' | b'}'))?).trim_ascii_end(),
        };
        if text.as_bytes().contains(&b'\\') {
            (self.found)(&self.path, &unescaped(text));
        } else {
            (self.found)(&self.path, text);
        }
        Some(())
    }

    fn string(&mut self) -> Option<&'a str> {
        self.take(b'"')?;
        let mut end = 0;
        loop {
            match self.rest.as_bytes().get(end)? {
                b'"' => return Some(&self.cut(end + 1)[..end]),
                b'\\' => end += 2,
                _ => end += 1,
            }
        }
    }

    fn array(&mut self) -> Option<&'a str> {
        let (whole, mut open) = (self.rest, 0);
        loop {
            self.cut(self.rest.bytes().position(|byte| matches!(byte, b'[' | b']' | b'"'))?);
            if self.take(b'[').is_some() {
                open += 1;
            } else if self.take(b']').is_some() {
                open -= 1;
            } else {
                self.string()?;
            }
            if open == 0 {
                return Some(&whole[..whole.len() - self.rest.len()]);
            }
        }
    }

    fn take(&mut self, sign: u8) -> Option<()> {
        let rest = self.rest.trim_ascii_start();
        (rest.as_bytes().first() == Some(&sign)).then(|| self.rest = &rest[1..])
    }

    fn cut(&mut self, length: usize) -> &'a str {
        let front;
        (front, self.rest) = self.rest.split_at(length);
        front
    }
}

/// Resolves escapes. Line breaks and tabs become blanks.
fn unescaped(text: &str) -> String {
    let (mut plain, mut letters) = (String::with_capacity(text.len()), text.chars());
    while let Some(letter) = letters.next() {
        plain.push(match (letter == '\\').then(|| letters.next()).flatten() {
            None => letter,
            Some('n' | 'r' | 't') => ' ',
            Some('u') => {
                let code = u32::from_str_radix(&letters.by_ref().take(4).collect::<String>(), 16);
                code.ok().and_then(char::from_u32).unwrap_or(char::REPLACEMENT_CHARACTER)
            }
            Some(other) => other,
        });
    }
    plain
}
