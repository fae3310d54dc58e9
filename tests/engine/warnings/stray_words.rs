//! A random word is added at every position of every line of the language reference.

use super::{JOB, SERVICE, TRANSACTION, lint};
use splitbrain::base::rng::KeyedRng;
use splitbrain::scenario::{Chapter, EntryKind, language};

/// The beginnings of the lines that end with prose, a value or a name of the author's choice.
const FREE_TEXT: [&str; 19] = [
    "title ",
    "paper ",
    "> ",
    "question ",
    "because ",
    "take ",
    "goal ",
    "hint ",
    "text ",
    "put ",
    "put-at ",
    "append ",
    "cas ",
    "start ",
    "sites ",
    "follow whale",
    "show key ",
    "N1 is promised",
    "program ",
];

const REGISTER: &str =
    "program ---\nask('put', (value, request) => answer(request, value));\n---\nwait 1 ms\n";

const WORDS: [&str; 8] = ["now", "please", "again", "slowly", "twice", "#", "first", "here"];

/// Returns stories with `@` in place of one line. In at least one of them, the line has its usual meaning.
fn surroundings(chapter: &Chapter, index: usize) -> Vec<String> {
    let sites = "sites East US, West US\n";
    let beginnings: &[&str] = match chapter.title {
        "The head" => &[""],
        "Bandwidth and sites" => &[sites],
        "Questions" | "A goal" | "Without a rule, and with it" => {
            let mut lines: Vec<&str> = chapter.entries.iter().map(|entry| entry.example.as_str()).collect();
            lines[index] = "@";
            return vec![lines.join("\n")];
        }
        title if title.ends_with(" protocol") => {
            &["", "protocol paxos\n", "protocol paxos\nask N1 propose 1\nwait 1 ms\n"]
        }
        _ => &[SERVICE, JOB, TRANSACTION, REGISTER, sites, "service versions\nwait 1 ms\n"],
    };
    // A fact is true or false, so one of the two lines holds unless the word is noticed.
    let lines: &[&str] = match chapter.title {
        _ if chapter.written == EntryKind::Facts => &["expect @", "expect not @"],
        "The subject of a paragraph" => &["@\n> A"],
        _ => &["@"],
    };
    beginnings
        .iter()
        .flat_map(|beginning| lines.iter().map(move |line| format!("{beginning}{line}")))
        .collect()
}

/// Returns the error and the warnings of a story, and what `try` has skipped.
fn complaints(surrounding: &str, line: &str) -> Vec<String> {
    let end_of_block = if line.contains("---") { "\n---" } else { "" };
    let (result, warnings) = lint(&format!("title A\n{}{end_of_block}", surrounding.replace('@', line)));
    let mut complaints: Vec<String> = warnings.into_iter().map(|warning| warning.text).collect();
    match result {
        Ok(transcript) => complaints.extend(transcript.narration.into_iter().map(|(_, text)| text)),
        Err(error) => complaints.push(error),
    }
    complaints
}

/// Returns the offsets at which a word of the line ends, apart from those in quotes or in an answer's text.
fn positions(line: &str) -> impl Iterator<Item = usize> {
    let first = if line.starts_with("answer ") { line.rfind(':').unwrap() } else { 0 };
    let ends = line.match_indices(' ').map(|(at, _)| at).chain([line.len()]);
    ends.filter(move |&at| at > first && line[..at].matches('"').count().is_multiple_of(2))
}

#[test]
fn a_stray_word_in_a_line_of_any_kind_gives_a_warning_or_an_error() {
    let mut tried = 0;
    let mut unnoticed = Vec::new();
    for chapter in language().iter().filter(|chapter| chapter.written != EntryKind::Names) {
        for (index, line) in chapter.entries.iter().map(|entry| &entry.example).enumerate() {
            if FREE_TEXT.iter().any(|beginning| line.starts_with(beginning)) {
                continue;
            }
            let stories = surroundings(chapter, index);
            let before: Vec<_> = stories.iter().map(|story| complaints(story, line)).collect();
            for at in positions(line).flat_map(|at| std::iter::repeat_n(at, crate::scaled(8))) {
                tried += 1;
                let word = WORDS[KeyedRng::new(tried).below(WORDS.len() as u32) as usize];
                let changed = format!("{} {word}{}", &line[..at], &line[at..]);
                let after: Vec<_> = stories.iter().map(|story| complaints(story, &changed)).collect();
                let is_count = chapter.title == "Events" && changed.ends_with(" twice");
                // A complaint that the valid line has too is not about the word.
                if !is_count && (after.iter().any(Vec::is_empty) || after == before) {
                    unnoticed.push(changed);
                }
            }
        }
    }
    assert!(tried > 1000, "{tried} lines");
    assert!(unnoticed.is_empty(), "{unnoticed:#?}");
}
