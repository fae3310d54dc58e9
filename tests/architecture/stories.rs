//! Only the engine reads the text of a story. TypeScript asks it for the outline or the stops.

use crate::{files, text};

/// The first words of the lines that tell a story's parts apart, and the words of narration that have a meaning.
const WORDS: [&str; 22] = [
    ">",
    "title",
    "paper",
    "picture",
    "show",
    "question",
    "answer",
    "because",
    "answered",
    "take",
    "goal",
    "reach",
    "allow",
    "hint",
    "solution",
    "checkpoint",
    "again",
    "submit",
    "until",
    "expect",
    "nextIndex",
    "disks?",
];

/// The calls that look for a string or a pattern in a text.
const SEARCHES: [&str; 8] =
    ["RegExp(", ".startsWith(", ".includes(", ".indexOf(", ".split(", ".replace(", ".replaceAll(", ".match("];

/// The files that look for one of these words for another reason.
const EXCEPTIONS: [(&str, &str); 2] = [
    ("www/src/app/embed/scroll-commands.ts", "reads the element's commands, one of which is `show`"),
    ("www/src/model/story-start.ts", "tells a story from other files before an engine is downloaded"),
];

/// Returns true if a line of code looks for a line of a story, or for a word in its narration.
fn reads_story(code: &str) -> bool {
    // A pattern for a line is anchored. The word may be one of several, or be filled in.
    let anchored =
        ["/^", "`^", "\"^", "<=^", "/\\n"].into_iter().flat_map(|anchor| code.split(anchor).skip(1));
    let mut first_words = anchored.map(without_blanks).flat_map(|pattern| {
        let group = pattern.strip_prefix("(?:").or(pattern.strip_prefix('('));
        let choices = group.and_then(|group| group.split_once(')')).map(|(choices, _)| choices);
        choices.map_or(vec![pattern], |choices| choices.split('|').collect())
    });
    let has_pattern = first_words.any(|start| begins_with_word(start) || start.starts_with("${word}"));

    let mut arguments = SEARCHES.into_iter().flat_map(|call| code.split(call).skip(1));
    let has_search = arguments.any(|argument| {
        let Some(string) = argument.strip_prefix(['"', '`']) else { return false };
        let start = string.trim_start_matches("\\n");
        // A word alone is more often the name of a button or an action.
        let is_line =
            |word: &&str| start.strip_prefix(word).is_some_and(|rest| rest.starts_with([' ', '\\']));
        WORDS.iter().any(is_line) || start.starts_with("nextIndex")
    });

    has_pattern || has_search || code.split("/\\b").skip(1).any(begins_with_word)
}

fn without_blanks(pattern: &str) -> &str {
    ["\\s*", "\\\\s*", "[ \\t]*", " *"]
        .iter()
        .find_map(|blanks| pattern.strip_prefix(blanks))
        .unwrap_or(pattern)
}

fn begins_with_word(pattern: &str) -> bool {
    let is_whole = |rest: &str| !rest.starts_with(|letter: char| letter.is_alphanumeric() || letter == '-');
    WORDS.iter().any(|word| pattern.strip_prefix(word).is_some_and(is_whole))
}

#[test]
fn no_typescript_parses_a_story() {
    let is_product =
        |name: &str| name.ends_with(".ts") && !name.ends_with(".test.ts") && !name.contains("/test/");
    let mut found = Vec::new();
    for (name, path) in [files("www"), files("web")].concat() {
        if is_product(&name) && text(&path).is_some_and(|source| source.lines().any(reads_story)) {
            found.push(name);
        }
    }

    let mut expected = EXCEPTIONS.map(|(name, _)| name);
    found.sort();
    expected.sort_unstable();
    assert_eq!(found, expected, "ask the engine: `storyOutline`, or the `stops` of `story`");
}

#[test]
fn each_way_to_parse_a_story_is_found() {
    for code in [
        r"const SHOW_LINE = /^[ \t]*show /m;",
        r"task: /^\s*goal\s/m,",
        r"text.match(/^(?:>|question|answer|goal) .*$/gm)",
        r#"new RegExp(`^\\s*${word} (.+)$`, "m")"#,
        r#"text.match(new RegExp(`(?<=^${word} ).+`, "gm"))"#,
        r#"line.startsWith("> ")"#,
        r#"text.split("\nsolution\n")"#,
        r#"text.includes("nextIndex")"#,
        r"/\bdisks?\b/.test(text)",
    ] {
        assert!(reads_story(code), "{code}");
    }
    for code in [r#"buttons.includes("show")"#, r"/^titles/.test(text)", "const text = `title ${title}`;"] {
        assert!(!reads_story(code), "{code}");
    }
}
