//! A story never means something else in silence: a line that is valid but probably wrong gets a warning.

mod stray_words;
mod subjects;

use splitbrain::scenario::{Linter, SecondRun, Transcript, Warning, language};
use splitbrain_tests::stories::parse;
use std::fs;
use std::path::Path;

/// After these six lines S1 leads, and every server has x = 1.
const SERVICE: &str =
    "servers 3\nfire S1 election\nuntil S1 leads\nput C1 x 1\nuntil not C1 waits\nwait 300 ms\n";
const JOB: &str =
    "servers 0\nclients 0\nworkers 2\ntext a: rain\nsubmit word-count into 1\nuntil the job is done\n";
const TRANSACTION: &str = "servers 0\nclients 0\nparticipants 2\nwait 1 ms\n";

/// Plays both runs of a story, and returns the first or the error, with the warnings.
fn lint(text: &str) -> (Result<Transcript, String>, Vec<Warning>) {
    let mut linter = Linter::new(text);
    let mut play = || -> Result<Transcript, Box<dyn std::error::Error>> {
        let first = parse(text)?;
        let transcript = linter.run(&first)?;
        if let Some(mut second) = SecondRun::parse(text)? {
            second.scenario.config.engine = first.config.engine;
            linter.run_second(&second)?;
        }
        Ok(transcript)
    };
    (play().map_err(|error| error.to_string()), linter.warnings())
}

/// Returns the warnings of a story that must hold.
fn warnings(text: &str) -> Vec<Warning> {
    let (result, warnings) = lint(text);
    assert_eq!(result.err(), None, "{text}");
    warnings
}

fn assert_one_warning(text: &str, line: usize, words: &str) {
    let found = warnings(text);
    let is_expected = matches!(&found[..], [one] if one.line as usize == line && one.text.contains(words));
    assert!(is_expected, "expected `{words}` at line {line}, and got {found:?} for\n{text}");
}

fn read(path: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap()
}

#[test]
fn a_name_that_narration_does_not_replace_gets_a_warning() {
    let story = |name: &str| format!("title T\n{SERVICE}name {name} the leader\n> A leader: {name}.\n");
    assert_one_warning(&story("L"), 9, "the reader sees `L`");
    assert_eq!((warnings(&story("OLD")), warnings(&story("A"))), (vec![], vec![]));
}

#[test]
fn a_story_that_means_something_else_runs_with_a_warning_at_the_line() {
    for (file, line, words) in [
        ("label", 11, "`S2 crashed`"),
        ("quoted-value", 10, "quotes"),
        ("trailing-words", 10, "`1 # must be gone`"),
        ("read-from", 10, "`x from S2`"),
        ("counter", 10, "`map-output-pairs`"),
        ("unjudged", 8, "`judge leader-in-time`"),
        ("other-protocol", 12, "`answer`"),
        ("crashed-server", 11, "S2 is down"),
        ("heal-later", 11, "`after 5 s` is ignored"),
        ("others", 10, "`others` is ignored"),
        ("two-allows", 11, "line 12"),
        ("two-followers", 11, "both mean S2"),
    ] {
        assert_one_warning(&read(&format!("engine/warnings/{file}.txt")), line, words);
    }
}

#[test]
fn the_reference_says_what_a_surprising_fact_means() {
    let entries: Vec<_> = language().into_iter().flat_map(|chapter| chapter.entries).collect();
    for (file, fact, words) in [
        ("other-leader", "a leader other than S1", "highest term"),
        ("backup", "a task was issued again", "for a backup, use `coordinator noted backed-up`"),
    ] {
        assert_eq!(warnings(&read(&format!("engine/warnings/{file}.txt"))), []);
        assert!(entries.iter().any(|entry| entry.example == fact && entry.means.contains(words)), "{fact}");
    }
}

#[test]
fn a_wrong_line_gets_a_warning_and_its_correction_gets_none() {
    let counting_job = JOB.replace(
        "word-count into 1",
        "program into 1 ---\nfunction map(key, line) { if (!line) count('empty-lines'); }\nfunction reduce() {}\n---",
    );
    let isolated = format!("{SERVICE}isolate leader\n");
    let in_minority = format!("{SERVICE}partition S1 | S2 S3\n");
    let appended = format!("{SERVICE}append C1 x b c\n");
    let long = format!("{SERVICE}put C1 y abcdefghijklmnopqrstuvwxyz\n");
    for (beginning, wrong, right, words) in [
        (SERVICE, "put C1 x = 2", "put C1 x 2", "without `=`"),
        (SERVICE, "cas C1 x '1' 2", "cas C1 x 1 2", "with its quotes"),
        (SERVICE, "name leader a follower", "name A the leader\nname B the leader", "means S2"),
        (SERVICE, "expect not x on S1 is 2", "expect not x on S1 is 2\nput C1 x 2", "the fact after `not`"),
        (
            "service versions\nput-at C1 k 0 v\n",
            "expect not C1 has the answer v",
            "expect not C1 has the answer v (version 1)",
            "its version",
        ),
        (
            "goal G\nallow anything\n",
            "reach no leader\nsolution\nwait 2 s",
            "reach a leader\nsolution\nwait 2 s",
            "true already",
        ),
        (SERVICE, "flush S1", "flush", "`S1` is ignored"),
        (SERVICE, "put C1 x \"2\"", "put C1 x two words", "with its quotes"),
        (SERVICE, "put C1 \"my key\" 2", "put C1 key it's", "with its quote"),
        (SERVICE, "append C1 x 2 # again", "append C1 x #2", "comment"),
        (SERVICE, "put C1 colour=red", "put C1 colour red=blue", "write `colour red`"),
        (SERVICE, "append C1 n=1", "append C1 n=1 2", "write `n 1`"),
        (SERVICE, "partition S1 | S2", "partition S1 | S2 S3", "no group has S3"),
        ("servers 5\ncrash S5\n", "partition S1 | S2", "partition S1 S2 | S3 S4", "no group has S3 and S4"),
        (SERVICE, "partition S1 C1 | S3", "partition S1 | C1", "no group has S2"),
        (&isolated, "until a leader", "until a leader other than S1", "S1 still leads"),
        (&in_minority, "until a leader", "expect a leader", "S1 still leads"),
        (SERVICE, "cut S1 -> S2 others", "cut S1 -> others", "`others` is ignored"),
        (SERVICE, "cut S1 <-> S1", "cut S1 S2 <-> S1 S2", "no link"),
        (SERVICE, "name S2 the leader", "name L the leader", "means S1"),
        (SERVICE, "expect not X on S1 is 1", "expect x on S1 is 1", "the key `X`"),
        (&appended, "expect not x on S1 is 1c", "expect not x on S1 is 1b cb c", "`1c`"),
        (SERVICE, "expect not C1 has the answer ok", "expect not C1 has the answer nothing", "`ok`"),
        (
            &long,
            "expect not C1 has the answer abcdefghijklmnopqrstuvwxyy",
            "expect not C1 has the answer abcdefghijklmnopqrstuvwxyz",
            "no operation writes",
        ),
        (SERVICE, "expect not C1 holds the lock l", "expect not C1 waits", "the lock `l`"),
        (SERVICE, "expect not saved term of C1 is 1", "expect not saved term of S1 is 2", "not a server"),
        (SERVICE, "expect not an answer from C1 is held", "expect not an answer to C1 is held", "`request`"),
        (SERVICE, "expect not a report is held", "expect not a snapshot is held", "`report`"),
        (SERVICE, "expect not S1 noted backed-up", "expect not S1 noted answered-before", "never notes"),
        (SERVICE, "expect not the job is done", "expect not two leaders", "no worker"),
        (
            JOB,
            "expect not election-safety is broken",
            "expect not task-committed-once is broken",
            "no server",
        ),
        (
            JOB,
            "expect the job counted 0 capitalised",
            "expect the job counted 0 capitalized",
            "`capitalized`",
        ),
        (
            &counting_job,
            "expect the job counted 0 empty-line",
            "expect the job counted 0 empty-lines",
            "counter",
        ),
        (JOB, "text b: sun", "text b: sun\nsubmit sort into 1", "no job reads"),
        (TRANSACTION, "expect not P1 is prepard", "expect not P1 is prepared", "`prepared`"),
        (
            "protocol paxos\nask N1 propose 1\n",
            "expect not r2 is answered",
            "expect not r1 is answered",
            "r2",
        ),
        ("", "select S9", "select S2", "`S9`"),
        ("", "follow x", "follow C1 1", "`x`"),
        ("", "servers 3\nservers 4", "without one-vote-a-term\nwithout duplicate-detection", "line 3"),
        ("", "latency 7 ms\npreset racks", "seed 2\npreset racks\nlatency 7 ms", "`preset`"),
    ] {
        assert_one_warning(&format!("title A\n{beginning}{wrong}"), beginning.lines().count() + 2, words);
        assert_eq!(warnings(&format!("title A\n{beginning}{right}")), [], "{right}");
    }
}

#[test]
fn a_wrong_answer_may_name_any_value_and_a_warning_has_the_line_of_its_answer() {
    let question =
        "question Q\nanswer A: x on S1 is 1\n\nanswer B: x on S1 is 7\nanswer C: X on S1 is 1\nanswered";
    assert_one_warning(&format!("title A\n{SERVICE}{question}"), 12, "the key `X`");
}

#[test]
fn a_failed_line_has_the_warning_that_explains_it() {
    let (result, warnings) = lint(&format!("title A\n{SERVICE}expect x on S1 is \"1\""));
    assert!(result.is_err_and(|error| error.starts_with("line 8")));
    assert!(warnings[0].line == 8 && warnings[0].text.contains("quotes"), "{warnings:?}");
}

#[test]
fn the_manuals_lines_for_a_lost_reply_cause_a_duplicate_with_any_seed() {
    let manual = read("../docs/reference/library.md");
    let recipe = manual.lines().find(|line| line.contains("`until an answer from")).unwrap();
    let lines: Vec<&str> = recipe.split('`').skip(1).step_by(2).take(2).collect();
    for seed in 1..=40 {
        let story = format!(
            "title A\nservers 3\nseed {seed}\nwithout duplicate-detection\nuntil a leader\nappend C1 cart egg\n{}\n\
            until C1 has the answer done\nwait 200 ms\nexpect cart on S1 is eggegg",
            lines.join("\n")
        );
        assert_eq!(warnings(&story), []);
    }
}

#[test]
fn our_own_stories_have_no_warning() {
    let tutorials = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../www/learn/stories")).unwrap();
    let mut paths = crate::stories::scenarios();
    paths.extend(tutorials.map(|file| file.unwrap().path()));

    let mut found = String::new();
    for path in paths {
        for Warning { line, text, .. } in warnings(&fs::read_to_string(&path).unwrap()) {
            found += &format!("{}:{line}: {text}\n", path.display());
        }
    }
    assert!(found.is_empty(), "\n{found}");
}
