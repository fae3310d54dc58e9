//! Finds the slots of a message: its numbers and ids, which differ between lines that say the same.

use std::ops::Range;

/// Words after which a server is named.
pub(crate) const SERVER_WORDS: [&str; 14] = [
    "server", "node", "peer", "replica", "member", "me", "id", "who", "self", "host", "name", "instance",
    "srv", "nid",
];

/// Other keys whose value is a name, even without a digit.
const NAME_KEYS: [&str; 12] =
    ["from", "to", "for", "candidate", "leader", "voter", "group", "shard", "cmd", "command", "value", "by"];

#[derive(Clone, Copy, PartialEq)]
enum Class {
    Separator,
    Letter,
    DigitOrSymbol,
}

static CLASSES: [Class; 256] = {
    let (mut classes, mut byte) = ([Class::Separator; 256], 0);
    while byte < 256 {
        classes[byte] = match byte as u8 {
            b'a'..=b'z' | b'A'..=b'Z' | b'_' | 0x80.. => Class::Letter,
            b'0'..=b'9' | b'<' | b'>' | b'!' => Class::DigitOrSymbol,
            _ => Class::Separator,
        };
        byte += 1;
    }
    classes
};

/// Returns true for a byte of a word. Every letter outside ASCII is one.
#[inline(always)]
pub(crate) fn is_letter(byte: u8) -> bool {
    CLASSES[usize::from(byte)] == Class::Letter
}

/// Returns true for a blank, or for punctuation that does not matter.
#[inline(always)]
pub(crate) fn is_separator(byte: u8) -> bool {
    CLASSES[usize::from(byte)] == Class::Separator
}

/// Returns where the run of bytes that begins at `at` ends.
#[inline(always)]
pub(crate) fn run_end(bytes: &[u8], mut at: usize, belongs: impl Fn(u8) -> bool) -> usize {
    while at < bytes.len() && belongs(bytes[at]) {
        at += 1;
    }
    at
}

/// Returns where the name that begins at `at` ends, such as `vault-1.internal:8201`.
pub(crate) fn name_end(bytes: &[u8], at: usize) -> usize {
    let joins = |byte: u8| matches!(byte, b'.' | b':' | b'-' | b'@');
    let end = run_end(bytes, at, |byte| byte.is_ascii_alphanumeric() || byte == b'_' || joins(byte));
    end - bytes[at..end].iter().rev().take_while(|&&byte| joins(byte)).count()
}

/// Returns the places of the slots in a message. `is_name` tells if the word at a place is one as well.
pub(crate) fn slots<'a>(
    text: &'a str,
    is_name: impl Fn(Range<usize>) -> bool + 'a,
) -> impl Iterator<Item = Range<usize>> + 'a {
    let (bytes, mut at) = (text.as_bytes(), 0);
    std::iter::from_fn(move || {
        while let Some(&byte) = bytes.get(at) {
            let start = at;
            if !byte.is_ascii_digit() && !is_letter(byte) {
                at += 1;
            } else if let Some(end) = id_end(text, start) {
                at = end;
                return Some(start..at);
            } else if byte.is_ascii_digit() {
                at = run_end(bytes, start, |byte| byte.is_ascii_digit());
                return Some(start - usize::from(has_minus(&bytes[..start]))..at);
            } else {
                at = run_end(bytes, start, is_letter);
                if byte.is_ascii() && text[start..at].is_ascii() && is_name(start..at) {
                    at = name_end(bytes, start);
                    return Some(start..at);
                }
            }
        }
        None
    })
}

/// Returns true if the word at `place` is a name by what stands around it: `node=a`, `Node A`, `node-a`, or
/// `[abc - group]` of NATS.
pub(crate) fn is_named(text: &str, place: Range<usize>) -> bool {
    let (before, word, after) = (&text[..place.start], &text[place.clone()], &text[place.end..]);
    let unquoted = before.strip_suffix('"').unwrap_or(before);
    let key = |before: &str, keys: &[&str]| {
        let last = before.rsplit(|c: char| !c.is_ascii_alphabetic()).next().unwrap_or_default();
        keys.iter().any(|key| key.eq_ignore_ascii_case(last))
    };
    if let Some(before) = unquoted.strip_suffix(['=', ':']) {
        // The number of `n2` is a slot by itself. That of `noC8kOtg` is not.
        let name = &text.as_bytes()[place.start..name_end(text.as_bytes(), place.start)];
        let has_number = name.iter().any(u8::is_ascii_digit)
            && !name.windows(2).any(|pair| pair[0].is_ascii_digit() && pair[1].is_ascii_alphabetic());
        // `to=Leader` must not be the same sentence as `to=Follower`.
        let is_keyword = || relevance(word) > 0 || ["true", "false"].contains(&word);
        return !has_number && (key(before, &SERVER_WORDS) || key(before, &NAME_KEYS)) && !is_keyword();
    }
    let is_initial =
        word.len() == 1 && !after.starts_with(|c: char| c.is_ascii_digit() || matches!(c, ':' | '=' | '-'));
    (is_initial && before.strip_suffix([' ', '-']).is_some_and(|before| key(before, &SERVER_WORDS[..5])))
        || before.ends_with("queue '")
        || (before.ends_with("RAFT [") && text[name_end(text.as_bytes(), place.start)..].starts_with(" - "))
        || (before.ends_with(" - ")
            && text[name_end(text.as_bytes(), place.start)..].starts_with(']')
            && before.contains("RAFT ["))
}

/// Returns true if the slot is a 0 or a 1 that means no or yes, as in `granted=1`. Lines that differ in it do
/// not say the same.
pub(crate) fn is_flag(text: &str, slot: &Range<usize>) -> bool {
    if !matches!(&text[slot.clone()], "0" | "1") {
        return false;
    }
    let before = text[..slot.start].to_ascii_lowercase();
    let key = before.trim_end_matches([' ', '=', ':']);
    // In `S2 granted 1 its vote` the number is a server.
    let is_value = before[key.len()..].contains(['=', ':']) || key.contains("resp") || key.contains("reply");
    is_value
        && ["granted", "grant", "success", "accepted", "rejected", "reject"]
            .iter()
            .any(|flag| key.ends_with(flag))
}

/// Returns true if the slot is a flag that means no: `granted=0`, or `rejected=1`.
pub(crate) fn is_false_flag(text: &str, slot: &Range<usize>) -> bool {
    let is_refusal = || {
        let key = text[..slot.start].trim_end_matches([' ', '=', ':']).to_ascii_lowercase();
        key.ends_with("reject") || key.ends_with("rejected")
    };
    is_flag(text, slot) && (&text[slot.clone()] == "1") == is_refusal()
}

/// Returns true if a number after these bytes is negative, as in `votedFor=-1` and `S-1`, but not in
/// `node-1`.
fn has_minus(before: &[u8]) -> bool {
    matches!(before, [b'-'] | [.., b' ' | b'=' | b':' | b'(' | b'[' | b'{' | b',' | b'S', b'-'])
}

/// Returns where an address, a UUID or an id of letters and digits ends, if one begins at `at`.
fn id_end(text: &str, at: usize) -> Option<usize> {
    let bytes = text.as_bytes();
    if at > 0 && bytes[at - 1].is_ascii_alphanumeric() {
        return None;
    }
    let run = &bytes[at..run_end(bytes, at, |byte| byte.is_ascii_alphanumeric())];
    if matches!(bytes.get(at + run.len()), Some(b'.' | b':' | b'-')) && !run.is_empty() {
        // No address is longer, and a line of dots must not be read again from each of them.
        let name = &text[at..name_end(&bytes[..bytes.len().min(at + 120)], at)];
        if is_address(name)
            || (name.len() == 36 && name.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-'))
        {
            return Some(at + name.len());
        }
    }
    let changes = run.windows(2).filter(|pair| pair[0].is_ascii_digit() != pair[1].is_ascii_digit()).count();
    let is_hex = changes > 0
        && run.len() >= 4
        && run.strip_prefix(b"0x").unwrap_or(run).iter().all(u8::is_ascii_hexdigit);
    (is_hex || (changes >= 3 && run.len() >= 8)).then_some(at + run.len())
}

fn is_address(name: &str) -> bool {
    let (host, port) = name.split_once(':').unwrap_or((name, ""));
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    if host.starts_with(|c: char| c.is_ascii_digit()) {
        return host.split('.').count() == 4 && host.split('.').all(is_number);
    }
    let is_source = || {
        [".go", ".rs", ".cc", ".cpp", ".cxx", ".c", ".h", ".java", ".py"]
            .iter()
            .any(|end| host.ends_with(end))
    };
    let is_host = || host == "localhost" || host.contains(|c: char| c.is_ascii_digit() || c == '.');
    (4..=5).contains(&port.len()) && is_number(port) && is_host() && !is_source()
}

const RAFT_WORDS: [&str; 9] =
    ["vot", "lead", "elect", "candida", "follow", "term", "commit", "appl", "major"];

/// Returns how likely a message tells of Raft: the number of its words of Raft, up to 3.
pub(crate) fn relevance(text: &str) -> usize {
    let text = text.to_ascii_lowercase();
    RAFT_WORDS.iter().filter(|word| text.contains(*word)).count().min(3)
}
