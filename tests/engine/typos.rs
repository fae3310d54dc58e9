//! Tests of the errors for mistyped words and wrong numbers, and of the warnings about partitions.

use serde_json::{Value, json};
use splitbrain::base::rng::KeyedRng;
use splitbrain::base::tagged::Tagged;
use splitbrain::base::{json, unknown_word};
use splitbrain::cluster::config::setting::{SETTINGS, ValueKind};
use splitbrain::cluster::nodes::Note;
use splitbrain::cluster::{Act, Config};
use splitbrain::protocols::mapreduce::Program;
use splitbrain::scenario::{PANELS, Scenario, language, note_name};
use splitbrain::sim::Fault;
use splitbrain_tests::stories::runtime;

/// Returns the error of a story with these lines; an empty text if it holds.
fn story_error(lines: &str) -> String {
    match Scenario::parse_with(&format!("title A\n{lines}"), &runtime(), None) {
        Ok(story) => story.run().err().map(|failure| failure.why).unwrap_or_default(),
        Err(error) => error.why,
    }
}

fn action_error(action: Value) -> String {
    json::understand::<Act>(action).unwrap_err().to_string()
}

fn config_error(config: Value) -> String {
    json::understand::<Config>(config).unwrap_err().to_string()
}

/// Returns the word with a letter inserted, replaced, deleted and swapped, each at a seeded position.
fn typos(word: &str) -> Vec<String> {
    let rng = word.bytes().fold(KeyedRng::new(1), |rng, byte| rng.key(byte.into()));
    let mistype = |edit: u64| {
        let mut letters: Vec<char> = word.chars().collect();
        let at = rng.key(edit).below(letters.len() as u32) as usize;
        let letter = char::from(b'a' + rng.key(edit).key(0).below(26) as u8);
        match edit {
            0 => letters.insert(at, letter),
            1 => letters[at] = letter,
            2 => drop(letters.remove(at)),
            _ => letters.swap(at, at.saturating_sub(1)),
        }
        String::from_iter(letters)
    };
    // With a word less, `answer to a ping` is an `answer` to a node.
    let count_words = |text: &str| text.split_whitespace().count();
    (0..4)
        .map(mistype)
        .filter(|typo| typo.len() > 1 && typo != word && count_words(typo) == count_words(word))
        .collect()
}

fn offers(error: &str, word: &str) -> bool {
    let offer = error.split_once("did you mean ");
    error.len() < 250 && offer.is_some_and(|(_, words)| words.contains(&format!("`{word}`")))
}

/// Mistypes each word of a table, and expects the error to offer that word.
fn assert_offered(table: &[impl AsRef<str>], error_for: impl Fn(&str) -> String) {
    let table: Vec<&str> = table.iter().map(AsRef::as_ref).collect();
    assert!(!table.is_empty());
    for word in &table {
        for typo in
            typos(word).iter().filter(|typo| !table.iter().any(|valid| valid.eq_ignore_ascii_case(typo)))
        {
            let error = error_for(typo);
            assert!(offers(&error, word), "{typo} for {word}: {error}");
        }
    }
}

/// Returns the examples of a chapter of the language reference.
fn chapter(title: &str) -> Vec<String> {
    let chapter = language().into_iter().find(|chapter| chapter.title == title).expect(title);
    chapter.entries.into_iter().map(|entry| entry.example).collect()
}

fn words(text: &str) -> Vec<String> {
    text.split(' ').map(String::from).collect()
}

#[test]
fn each_first_word_of_a_line_is_offered() {
    let titles = [
        "The head",
        "Bandwidth and sites",
        "Narration and waiting",
        "Actions",
        "Questions",
        "Without a rule, and with it",
        "A protocol",
    ];
    let mut table = words("goal");
    table.extend(titles.into_iter().flat_map(chapter).map(|line| words(&line).remove(0)));
    assert_offered(&table, story_error);
}

#[test]
fn each_name_in_a_story_is_offered() {
    for (lines, table) in [
        ("without ?", chapter("Rules")),
        ("rule ? off", words("current-term-commit one-vote-a-term")),
        ("breaks ?", chapter("Properties")),
        ("expect ? is broken", chapter("Properties")),
        ("protocol ?", chapter("Example protocols")),
        ("expect S1 noted ?", Note::all().map(note_name).collect()),
        ("panel ?", PANELS.map(String::from).to_vec()),
        ("submit ? into 1", Program::PLAIN.iter().map(|program| program.name().into()).collect()),
        ("submit ? into 1", words("pagerank mean")),
        ("tell ?", chapter("Topics")),
        ("drop the ?", chapter("Messages")),
        ("picture ?", words("ring logs service flow diagram")),
        ("preset ?", words("one-data-centre three-regions five-regions racks")),
        ("judge ?", words("leader-in-time leader-stays")),
        ("network ?", words("reliable unreliable reordering")),
        ("sites North, South\nisolate-site ?", words("North South")),
        ("log S1: 1 ?", words("leader crashed commit")),
        ("fire S1 ?", words("election")),
        ("ask S1 ?", words("snapshot")),
        ("goal Win.\n?", words("reach allow within hint solution")),
        ("goal Win.\nallow ?", words("anything crash put")),
        (
            "workers 1\nuntil a leader\nname OLD the leader\npartition S2 | ?",
            words("S1 coordinator leader others OLD"),
        ),
        ("protocol paxos\n?", words("check try settle")),
        ("protocol paxos\nask N1 ?", words("propose")),
        ("protocol paxos\nexpect N1 ? is 1", words("acceptor.promised promised")),
    ] {
        // The error offers either the word, or the whole line with it.
        let (before, after) = lines.lines().last().and_then(|line| line.split_once('?')).unwrap();
        assert_offered(&table, |typo| {
            let error = story_error(&lines.replace('?', typo));
            error.replace(&format!("`{before}"), "`").replace(&format!("{after}`"), "`")
        });
    }
}

#[test]
fn each_word_of_a_fact_is_offered() {
    let mut missed = Vec::new();
    let mut refused = 0;
    for fact in chapter("Facts") {
        let line = format!("expect {fact}");
        for (position, word) in words(&line).iter().enumerate().skip(1) {
            // A mistyped short word is often another valid one, which is not corrected.
            let is_keyword = word.len() > 3 && word.bytes().all(|letter| letter.is_ascii_lowercase());
            for typo in typos(word).into_iter().filter(|_| is_keyword) {
                let mut mistyped = words(&line);
                mistyped[position] = typo;
                // A value or a label can be any word.
                let Err(error) = Scenario::parse(&format!("title A\n{}", mistyped.join(" "))) else {
                    continue;
                };
                refused += 1;
                if !offers(&error.why, &line) {
                    missed.push(error.why);
                }
            }
        }
    }
    assert!(refused > 200 && missed.is_empty(), "{refused} refused: {missed:#?}");
}

#[test]
fn each_action_setting_and_value_is_offered() {
    assert_offered(&[Act::NAMES, Fault::NAMES].concat(), |typo| action_error(json!({ "do": typo })));
    assert_offered(&["client", "key", "value"], |typo| action_error(json!({ "do": "put", typo: 0 })));
    assert_offered(&["open", "cut", "hold"], |typo| action_error(json!({ "do": "link", "state": typo })));

    let names: Vec<&str> = SETTINGS.iter().map(|setting| setting.name).collect();
    assert_offered(&names, |typo| config_error(json!({ typo: 0 })));
    for setting in SETTINGS {
        if let ValueKind::Choice(values) = setting.about.kind {
            assert_offered(values, |typo| config_error(json!({ setting.name: typo })));
            assert_offered(values, |typo| story_error(&format!("{} {typo}", setting.name.to_lowercase())));
        }
    }
}

#[test]
fn only_the_nearest_word_is_offered() {
    for (lines, meant) in [
        ("servers 3\nuntill a leader", "until"),
        ("servers 3\nexpcet a leader", "expect"),
        ("Crash S1", "crash"),
        ("set C1 x 1", "put"),
        ("Recover S1", "restart"),
        ("unpause S1", "resume"),
        ("without current-term", "current-term-commit"),
        ("until a leader withn 5 s", "until a leader within 5 s"),
        ("expect a leader adn S2 follows", "expect a leader and S2 follows"),
        ("links loose 100", "links lose 100"),
        ("question Who?\nanswer It: S3 leeds", "S3 leads"),
        ("goal Win.\nreach no laeder for 1 s", "no leader"),
    ] {
        let error = story_error(lines);
        assert!(error.ends_with(&format!(": did you mean `{meant}`?")), "{lines}: {error}");
    }
    assert!(offers(&unknown_word("a story", "electon", &["raft/election"]), "raft/election"));
    assert!(offers(&unknown_word("a story", "figure-7", &["x/figure-8", "raft/figure-7"]), "raft/figure-7"));
}

#[test]
fn a_far_word_gets_a_short_message_without_a_guess() {
    let long = "é".repeat(100_000);
    for lines in [
        "banana",
        "x",
        "heal\nservres 3",
        "without gravity",
        "expect log of S1 is many",
        "expect x on S1 is a and b",
        "pre-vote no",
        "members S1 other by S1",
        &long,
    ] {
        let error = story_error(lines);
        assert!((1..200).contains(&error.chars().count()) && !error.contains("did you mean"), "{error}");
    }
    assert_eq!(
        unknown_word("a command", "serve", &["merge", "job"]),
        "`serve` is not a command: use `merge` or `job`"
    );
}

#[test]
fn a_description_in_place_of_a_node_leads_to_the_valid_words() {
    for line in ["crash the leader", "isolate a follower"] {
        let error = story_error(line);
        assert!(error.contains("`leader`") && error.contains("`name F a follower`"), "{error}");
    }
}

#[test]
fn a_label_that_no_server_shows_leads_to_the_facts_about_servers() {
    for lines in ["expect S1 is up", "until S1 is leader within 1 s"] {
        let error = story_error(lines);
        assert!(error.contains("is not a fact about a server"), "{error}");
    }
}

#[test]
fn a_wrong_number_names_its_unit() {
    for (error, unit) in [
        (config_error(json!({ "loss": 0.1 })), "a whole number per thousand"),
        (config_error(json!({ "heartbeat": "1 s" })), "microseconds"),
        (config_error(json!({ "latency": [-1, 2] })), "microseconds"),
        (config_error(json!({ "latency": [1] })), "microseconds"),
        (config_error(json!({ "servers": 70_000 })), "is out of range, expected a whole number"),
        (action_error(json!({ "do": "quality", "loss": 0.1 })), "per thousand"),
        (action_error(json!({ "do": "slow", "by": "1 s" })), "microseconds"),
        (action_error(json!({ "do": "max-raft-state", "bytes": 0.5 })), "of bytes"),
        (action_error(json!({ "do": "speed", "percent": 0.5 })), "per cent"),
        (action_error(json!({ "do": "drift", "ppm": 0.5 })), "(ppm)"),
        (story_error("loss 0.1"), "a whole number per thousand"),
        (story_error("links lose 10%"), "per thousand"),
        (story_error("snapshot-near 1 kB"), "of bytes"),
        (story_error("speed W1 0.5"), "per cent"),
        (story_error("drift S1 by 0.5 ppm"), "(ppm)"),
    ] {
        assert!(error.ends_with(unit), "{error}");
    }

    for setting in SETTINGS {
        let unit = match setting.about.kind {
            ValueKind::Amount(unit) => unit,
            ValueKind::Bandwidth => "bytes per second",
            ValueKind::Time | ValueKind::TimeRange => "microseconds",
            ValueKind::Number => "a whole number",
            _ => continue,
        };
        let error = config_error(json!({ setting.name: 0.5 }));
        assert!(error.contains(unit), "{error}");
    }
}

#[test]
fn the_text_of_an_error_for_a_fingerprint_stays_as_released() {
    let error = json::read::<Vec<u32>>("[-1]").unwrap_err();
    assert_eq!(format!("{error:#}"), "`[0]`: invalid value: integer `-1`, expected u32");
}

#[test]
fn a_partition_that_cuts_nothing_runs_with_a_warning() {
    for (line, warns) in [
        ("partition S1", true),
        ("partition others | others", true),
        ("partition S1 S2 C1 | others", true),
        ("partition S1 | S2 others", true),
        ("partition S1 | S2", false),
        ("partition others | S1", false),
        (r#"act {"do":"partition","groups":[[0],[]]}"#, false),
    ] {
        let story = Scenario::parse(&format!("title A\nservers 2\n{line}")).unwrap();
        let warnings = story.warnings();
        assert!(story.run().is_ok(), "{line}");
        assert_eq!(warnings.len(), usize::from(warns), "{line}");
        assert!(warnings.iter().all(|warning| warning.line == 3 && warning.text.contains("`others`")));
    }
}
