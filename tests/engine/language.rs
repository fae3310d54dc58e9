//! The reference of the scenario language: what it shows can be written, and `docs/reference/scenarios.md` is up to
//! date. To write its tables anew: `UPDATE_GOLDEN=1 cargo test --workspace --test engine language::`.

use splitbrain::base::time::Time;
use splitbrain::cluster::nodes::Kind;
use splitbrain::cluster::roster::leader;
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::scenario::{EntryKind, Quantity, Scenario, acts, language, write};
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain::sim::{Fault, LinkState};
use splitbrain::swarm::profile::SWARM;
use splitbrain::swarm::{Plan, Run};
use std::fmt::Write as _;
use std::fs;

const MANUALS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference");
const PAGE: &str = "scenarios.md";

/// The line of the page that separates the introduction from the generated chapters.
const MARKER: &str = "<!-- tests/engine/language.rs generates everything below this line. -->\n";

/// The systems that list their properties and rules in a manual of their own.
const SYSTEMS: [(&str, &str); 3] = [
    ("MapReduce", "mapreduce-reference.md"),
    ("Raft", "raft-reference.md"),
    ("the key/value service", "key-value-reference.md"),
];

fn manual(file: &str) -> String {
    fs::read_to_string(format!("{MANUALS}/{file}")).unwrap_or_else(|error| panic!("{file}: {error}"))
}

fn introduction() -> String {
    let page = manual(PAGE);
    let (introduction, _) = page.split_once(MARKER).expect("the page has the marker");
    introduction.to_owned()
}

/// Returns the section of each system's manual that lists entries of this chapter, if there is one.
fn section_in_systems(chapter_title: &str) -> Option<&'static str> {
    match chapter_title {
        "Properties" => Some("checks"),
        "Rules" => Some("rules"),
        _ => None,
    }
}

fn reference() -> String {
    let system_manuals = SYSTEMS.map(|(_, file)| manual(file)).concat();
    let mut page = introduction();
    page.push_str(MARKER);

    for mut chapter in language() {
        write!(page, "\n## {}\n\n{}\n\n", chapter.title, chapter.about).unwrap();
        if let Some(section) = section_in_systems(chapter.title) {
            let [mapreduce, raft, service] =
                SYSTEMS.map(|(name, file)| format!("[{name}]({file}#{section})"));
            writeln!(page, "Most are listed with {mapreduce}, {raft} and {service}. These are the others:\n")
                .unwrap();
            chapter.entries.retain(|entry| !system_manuals.contains(&format!("\n| `{}` |", entry.example)));
        }

        if chapter.entries.iter().all(|entry| entry.means.is_empty()) {
            let names: Vec<_> = chapter.entries.iter().map(|entry| format!("`{}`", entry.example)).collect();
            writeln!(page, "{}", names.join(", ")).unwrap();
            continue;
        }
        page.push_str("| Example | Meaning |\n| --- | --- |\n");
        for entry in chapter.entries {
            writeln!(page, "| `{}` | {} |", entry.example.replace('|', "\\|"), entry.means).unwrap();
        }
    }
    page
}

#[test]
fn the_page_of_reference_is_what_the_parser_knows() {
    let reference = reference();
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        fs::write(format!("{MANUALS}/{PAGE}"), &reference).expect("the file can be written");
    }
    assert!(manual(PAGE) == reference, "docs/reference/scenarios.md is out of date");
    for quantity in Quantity::ALL {
        assert!(reference.contains(quantity.name()), "{}", quantity.name());
    }
}

#[test]
fn every_example_can_be_written() {
    for chapter in language() {
        let prefix = match chapter.written {
            EntryKind::Lines => "",
            EntryKind::Facts => "expect ",
            EntryKind::Names => continue,
        };
        if chapter.title.to_lowercase().ends_with("a protocol") {
            continue; // protocol_stories.rs tries these.
        }
        let lines: Vec<_> = chapter
            .entries
            .iter()
            .map(|entry| format!("{prefix}{}\n", entry.example.replace("---", "---\n---")))
            .collect();
        // The lines of a question or a goal belong together.
        let together = Scenario::parse(&format!("title A\n{}", lines.concat()));
        if together.is_ok() {
            continue;
        }
        for line in lines {
            if let Err(error) = Scenario::parse(&format!("title A\n{line}> A paragraph may follow.")) {
                panic!("{}: {line}{error}", chapter.title);
            }
        }
    }
}

#[test]
fn the_head_lists_the_line_that_sets_the_number_of_each_other_kind() {
    let head = language().remove(0).entries;
    for kind in Kind::others() {
        let plural = format!("{}s ", kind.name());
        assert!(head.iter().any(|entry| entry.example.starts_with(&plural)), "{plural}");
    }
}

/// A run becomes a story, with a crash, a cut and a put, and the story leads to the same state.
#[test]
fn a_run_is_written_as_a_story_that_waits_for_facts() {
    let mut run: Timeline<Monitor> = Timeline::open(Config { workers: 0, ..Config::default() }).unwrap();
    let until = |run: &mut Timeline<Monitor>, ms: u64| {
        run.seek(Target { at: Time(ms * 1_000), step: None }, &mut || true)
    };
    until(&mut run, 1_000);
    let client = NodeId(5);
    run.act(Act::Put { client, key: "x".into(), value: "1 and 2".into() }).unwrap();
    until(&mut run, 1_200);
    run.act(Fault::Crash { node: NodeId(1) }).unwrap();
    until(&mut run, 2_500);
    run.act(Fault::Link { from: NodeId(0), to: NodeId(2), state: LinkState::Cut }).unwrap();
    until(&mut run, 3_000);
    let script = run.saved_run();
    let story = write(&script, "My run").unwrap();
    // What was done later does not belong to an earlier moment.
    until(&mut run, 1_100);
    let earlier = write(&run.saved_run(), "Its beginning").unwrap();
    assert!(earlier.contains("put C1") && !earlier.contains("crash"), "{earlier}");
    assert_eq!(replayed(&story), script.fingerprint.unwrap());
    assert!(story.contains("until S2 leads\n"), "{story}");
    assert!(story.contains("put C1 x 1 and 2\nuntil not C1 waits\n"), "{story}");
    assert!(story.contains("crash S2\n") && story.contains("cut S1 -> S3\n"), "{story}");
}

#[test]
fn an_action_means_what_it_says_at_the_moment_of_a_run() {
    let mut run: Timeline<Monitor> = Timeline::open(Config { workers: 0, ..Config::default() }).unwrap();
    let no_leader = acts(run.saved_run(), "crash leader").unwrap_err();
    assert_eq!(no_leader, "no server leads at this moment");
    run.seek(Target { at: Time(1_000_000), step: None }, &mut || true);
    let leader = leader(run.world()).unwrap();
    assert_eq!(acts(run.saved_run(), "crash leader").unwrap(), [Fault::Crash { node: leader }.into()]);
    // What was done before does not belong to it.
    run.act(Fault::Crash { node: leader }).unwrap();
    let restarted = acts(run.saved_run(), &format!("restart S{}", leader.0 + 1)).unwrap();
    assert_eq!(restarted, [Fault::Restart { node: leader }.into()]);
    let waits = acts(run.saved_run(), "until a leader").unwrap_err();
    assert!(waits.contains("write an action"), "{waits}");
}

#[test]
fn random_runs_are_written_as_stories_that_lead_to_the_same_state() {
    let check = |seed| {
        let script = Run::new(Plan::draw(seed, &SWARM, 2)).saved_run();
        let story = write(&script, "A random run").unwrap_or_else(|why| panic!("seed {seed}: {why}"));
        assert_eq!(replayed(&story), script.fingerprint.unwrap(), "seed {seed}:\n{story}");
    };
    let last = if crate::is_proof() { 200 } else { 30 };
    std::thread::scope(|scope| {
        for first in [1, 2] {
            scope.spawn(move || (first..=last).step_by(2).for_each(check));
        }
    });
}

/// The fingerprint of a story's run.
fn replayed(story: &str) -> u64 {
    let scenario = Scenario::parse(story).unwrap_or_else(|error| panic!("{error}\n{story}"));
    let telling = scenario.run().unwrap_or_else(|failure| panic!("{failure}\n{story}"));
    telling.timeline.world().fingerprint()
}

/// Runs a story in which S1 of three servers leads.
fn led(more: &str) -> Result<(), String> {
    let text =
        format!("title T\nservers 3\nelection-timeout 5 s to 6 s\nfire S1 election\nuntil S1 leads\n{more}");
    Scenario::parse(&text).unwrap().run().map(drop).map_err(|failure| failure.why)
}

#[test]
fn a_story_that_fails_is_told_the_reason_in_its_own_words() {
    for (lines, reason) in [
        ("fire S1 election", "S1 has no timer `election` running, because it leads"),
        ("expect members of S2 are S1 S2", "the members that S2 knows are S1, S2 and S3."),
        ("put C1 x 1\nuntil not C1 waits\nput C1 x 2\nexpect C1 has the answer done", "C1 waits."),
        ("expect term of S1 is 2", "the term of S1 is 1."),
        ("expect S1 leads and S2 stands", " s, S2 is a follower in term 1."),
        ("put C1 x 1\nuntil not C1 waits\nexpect x on S1 is 2", "x on S1 is 1."),
        ("put C1 x 1\nuntil not C1 waits\nexpect terms of S1 are 2", "S1 has an entry of term 1."),
        ("get C1 x\nuntil not C1 waits\nexpect C1 has the answer 1", "C1 has the answer nothing."),
        ("crash S2\nexpect log of S2 is 0", "S2 is down."),
        ("expect a leader was elected twice", "a leader was elected once since the last narration."),
    ] {
        let why = led(lines).unwrap_err();
        assert!(why.contains(reason), "{why}");
    }
}

#[test]
fn the_timers_of_several_servers_are_postponed_in_one_line() {
    assert_eq!(
        led("crash S1\nwait 100 ms\npostpone S2 S3 election by 9 s\nwait 9 s\nexpect no leader"),
        Ok(())
    );
}

#[test]
fn members_that_a_snapshot_has_lost_do_not_come_back_with_the_next_command() {
    let text = "title T\nservers 3\nspares 1\nelection-timeout 20 s to 30 s\nsnapshot-near 600 bytes\nwithout members-in-snapshot\n\
        fire S1 election\nuntil S1 leads\nisolate S2\nadd S4 by S1\nuntil members of S3 are S1 S2 S3 S4\n\
        load C1 every 20 ms over 5 keys\nuntil snapshot of S1 is at least 10\nquiet C1\nuntil not C1 waits\n\
        heal\nuntil all logs are equal\nput C1 x 1\nuntil x on S2 is 1\nexpect members of S2 are S1 S2 S3";
    assert_eq!(Scenario::parse(text).unwrap().run().err(), None);
}

#[test]
fn a_leader_without_a_majority_is_told_with_the_vote_that_did_not_count() {
    let text = "title T\nservers 3\nelection-timeout 5 s to 6 s\nwithout one-vote-a-term\ncut S1 <-> S3\n\
        fire S1 election\nuntil S1 leads\nfire S3 election\nuntil S3 leads";
    let telling = Scenario::parse(text).unwrap().run().unwrap();
    let why = &telling.timeline.system().verdicts().of(splitbrain::check::Property::RoleChanges).unwrap().why;
    assert!(
        why.starts_with("S3 leads term 1 without a majority") && why.contains("S2 had already voted for S1"),
        "{why}"
    );
}
