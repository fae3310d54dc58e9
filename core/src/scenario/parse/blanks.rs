//! Makes the blanks between the words of a line plain spaces, so that the parsers need to know no other
//! blank.
//!
//! Editors and web pages put tabs and no-break spaces between words. In an author's prose and values they are
//! kept.

use super::tokens::split;
use crate::scenario::quotes::Nesting;
use alloc::string::String;
use alloc::vec::Vec;

/// The first words of lines that end with prose or a value. Their parsers accept any blank before it.
const VERBATIM: [&str; 27] = [
    "title",
    "paper",
    "take",
    ">",
    "question",
    "answer",
    "because",
    "goal",
    "hint",
    "text",
    "act",
    "ask",
    "ask-once",
    "start",
    "get",
    "put",
    "put-at",
    "append",
    "cas",
    "delete",
    "lock",
    "unlock",
    "change",
    "select",
    "follow",
    "follow-quoted",
    "text-quoted",
];

/// Returns a line in which each blank that is syntax is one space. `has_protocol` is true if values are
/// JavaScript.
pub(super) fn plain_line(line: &str, has_protocol: bool) -> String {
    match split(line).0 {
        word if VERBATIM.contains(&word) => line.into(),
        // Quotes hold a pattern or a parameter.
        "submit" => plain(line, 1, &[], true),
        "until" => plain(line, 1, &["and", "within"], has_protocol),
        "reach" | "then" => plain(line, 1, &["and", "for"], has_protocol),
        _ => plain(line, 1, &["and"], has_protocol),
    }
}

/// Like [`plain_line`], for facts without a word before them.
pub(super) fn plain_facts(facts: &str, has_protocol: bool) -> String {
    plain(facts, 0, &["and"], has_protocol)
}

/// Replaces the blanks outside of values. The first fact begins after `skipped` words, and each of
/// `separators` ends a fact.
fn plain(line: &str, mut skipped: usize, separators: &[&str], has_protocol: bool) -> String {
    let (mut result, mut rest, mut blank) = (String::new(), line.trim(), "");
    let (mut fact, mut nesting) = (Vec::new(), Nesting::default());
    let mut is_in_value = false;
    while !rest.is_empty() {
        let (word, after) = split(rest);
        let is_quoted = has_protocol && !nesting.is_outside();
        let ends_fact = !is_quoted && separators.contains(&word);
        result += if blank.is_empty() || is_quoted || (is_in_value && !ends_fact) { blank } else { " " };
        result += word;
        // The blank before the first word of a value is still syntax.
        is_in_value = !ends_fact && (is_in_value || precedes_value(&fact, word, has_protocol));
        if ends_fact || skipped > 0 || (fact.is_empty() && word == "not") {
            fact.clear();
            skipped = skipped.saturating_sub(1);
        } else {
            fact.push(word);
        }
        word.chars().for_each(|letter| nesting.advance(letter));
        (blank, rest) = (&rest[word.len()..rest.len() - after.len()], after);
    }
    result
}

/// Returns true if `next` begins a value without quotes, after these words of a fact.
fn precedes_value(fact: &[&str], next: &str, has_protocol: bool) -> bool {
    match fact {
        // The label that a node shows.
        [_, "is"] => has_protocol && !["at", "on"].contains(&next),
        [.., "has", "the", "answer"] | [.., "holds", "the", "lock"] | [.., "on", _, "is"] => !has_protocol,
        [.., "snapshot", "of", _, "is"] if fact.contains(&"in") => !has_protocol,
        ["the", "output", "is"] => !has_protocol,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;
    use crate::scenario::parse::operation_examples;
    use alloc::format;

    #[test]
    fn a_story_is_the_same_with_any_blank_between_its_words() {
        let story = "title T\nservers 3\nlatency 8 ms to 16 ms\nwait 2 s\nuntil a leader within 5 s\nname OLD the leader\n\
            put C1 x 1\ndelay the vote from S3 to S1 by 1 s\nquestion Who?\nanswer One: not S1 leads\n\
            answer Two: x on S1 is 1 and C1 has the answer 1\nanswered\ngoal G\nreach no leader for 1 s\n\
            allow crash 1, heal\nsolution\ncrash OLD\n";
        let parsed = |text: &str| format!("{:?}", Scenario::parse(text).unwrap());
        for blank in ["\u{a0}", "\t", "\u{202f}", "  "] {
            assert_eq!(parsed(&format!("\u{feff}{}", story.replace(' ', blank))), parsed(story), "{blank:?}");
        }
    }

    #[test]
    fn the_line_of_every_operation_keeps_its_blanks() {
        for (verb, _) in operation_examples() {
            assert!(VERBATIM.contains(&verb), "add `{verb}` to `VERBATIM`");
        }
    }

    #[test]
    fn blanks_in_prose_and_values_are_kept() {
        for (line, has_protocol, plain) in [
            ("> Un\u{a0}mot  ici", false, "> Un\u{a0}mot  ici"),
            ("put C1 x a\tb", false, "put C1 x a\tb"),
            ("until\tx\ton\tS1\tis\ta\tb  c\twithin\t1\ts", false, "until x on S1 is a\tb  c within 1 s"),
            (
                "expect C1 has the answer\ta\tfor\tb\tand\tS1\tleads",
                false,
                "expect C1 has the answer a\tfor\tb and S1 leads",
            ),
            ("expect\tN1\tchosen\tis\t\"a\tand\u{a0}b\"", true, "expect N1 chosen is \"a\tand\u{a0}b\""),
            ("expect\tnot\tN1\tis\tpromised  0", true, "expect not N1 is promised  0"),
        ] {
            assert_eq!(plain_line(line, has_protocol), plain);
        }
    }
}
