//! The museum of real bugs: each story violates its property, the same actions violate nothing once the bug
//! is fixed, and the search finds the bug from a healthy cluster. `stories.rs` compares the transcripts.

use cpu_time::ThreadTime;
use splitbrain::check::Property;
use splitbrain::cluster::{Config, Monitor};
use splitbrain::scenario::{Scenario, Transcript};
use splitbrain::search::guided::GuidedSearch;
use splitbrain::search::random::StartState;
use splitbrain::search::shrink::{Shrink, rerun};
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};
use std::fs;
use std::path::Path;

/// The stories of a mistake, each with the property that it breaks.
const MISTAKES: [(&str, Property); 11] = [
    ("forgotten-vote", Property::ElectionSafety),
    ("endless-hand-over", Property::HandOverInTime),
    ("old-members", Property::LeaderCompleteness),
    ("hasty-heartbeat", Property::LeaderCompleteness),
    ("stuck-follower", Property::FollowersInTime),
    ("old-replies", Property::FreshReads),
    ("late-look", Property::FreshReads),
    ("deaf-pre-vote", Property::LeaderInTime),
    ("one-power-failure", Property::StateMachineSafety),
    ("restarted-follower", Property::LeaderStays),
    ("late-snapshot", Property::LeaderCompleteness),
];

/// The searches: the story whose rule is off, the settings of a cluster that uses what the mistake needs, and
/// a seed that finds it early.
const SEARCHES: [(&str, &str, u64); 9] = [
    ("forgotten-vote", "servers 3\nclients 2\npre-vote on", 3),
    ("endless-hand-over", "servers 3\nclients 2", 3),
    ("old-members", "servers 3\nspares 2\nclients 2\nsnapshot-near 300 bytes", 1),
    ("hasty-heartbeat", "servers 3\nclients 2", 5),
    ("stuck-follower", "servers 3\nclients 2\nentries-per-message 1", 2),
    ("old-replies", "servers 3\nclients 2\nreads read-index", 1),
    ("late-look", "servers 3\nclients 2\nreads lease\nelection-timeout 1 s to 1050 ms\nlease-look 500 ms", 1),
    ("deaf-pre-vote", "servers 4\nclients 2\npre-vote on", 1),
    ("one-power-failure", "servers 5\nclients 2", 1),
];

/// The same for a search that takes most of a minute.
const SLOW_SEARCH: (&str, &str, u64) = ("late-snapshot", "servers 3\nclients 6\nsnapshot-near 400 bytes", 1);

fn text(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../core/scenarios/{name}.txt"));
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{name}: {error}"))
}

fn story(name: &str) -> Scenario {
    Scenario::parse(&text(&format!("museum/{name}"))).unwrap_or_else(|error| panic!("{name}, {error}"))
}

fn run(scenario: &Scenario) -> Transcript {
    scenario.run().unwrap_or_else(|failure| panic!("{}, {failure}", scenario.title))
}

/// Replays a script to its end, and returns the properties that are broken there.
fn broken(script: SavedRun<Monitor>) -> Vec<Property> {
    let end = Target { at: script.saved.at, step: Some(script.saved.step) };
    let mut timeline = Timeline::from_saved_run(script).expect("it opens");
    assert!(timeline.seek(end, &mut || true));
    timeline.system().verdicts().violations().iter().map(|violation| violation.property).collect()
}

/// Returns the properties that the acts of a story break in the cluster `config`.
fn broken_in(config: Config, story: &Scenario) -> Vec<Property> {
    let (script, left_out) = rerun(&run(story).timeline.saved_run(), config).expect("the cluster is valid");
    assert_eq!(left_out, 0, "{}: some acts were not possible", story.title);
    broken(script)
}

#[test]
fn each_bug_breaks_its_property_and_the_same_actions_break_nothing_once_it_is_fixed() {
    for (name, property) in MISTAKES {
        let story = story(name);
        assert!(story.breaks.contains(&property) && story.report.is_some(), "{name}");
        assert!(broken_in(story.config.clone(), &story).contains(&property), "{name}");
        let mended = match name {
            "restarted-follower" => Config { pre_vote: true, ..story.config.clone() },
            _ => Config { without: Vec::new(), ..story.config.clone() },
        };
        assert_eq!(broken_in(mended, &story), [], "{name}");
    }
}

#[test]
fn the_settings_are_a_part_of_the_cause() {
    let (stuck, late) = (story("stuck-follower"), story("late-look"));
    assert_eq!(broken_in(Config { entries_per_message: None, ..stuck.config.clone() }, &stuck), []);
    assert_eq!(broken_in(Config { lease_look: None, ..late.config.clone() }, &late), []);
}

#[test]
fn the_false_alarm_raises_none() {
    let story = story("false-alarm");
    assert!(story.config.without.is_empty() && story.report.is_some());
    assert_eq!(broken(run(&story).timeline.saved_run()), []);
}

#[test]
fn the_template_passes_as_it_is_and_fails_once_its_rule_is_on() {
    let template = text("report-template");
    run(&Scenario::parse(&template).expect("it can be read"));
    let mended = template.replace("without vote-persisted\n", "");
    assert!(Scenario::parse(&mended).expect("it can be read").run().is_err());
}

#[test]
fn a_report_has_a_plain_https_address() {
    let report = |address| Scenario::parse(&format!("title A\nreport {address}\n")).map(|story| story.report);
    assert_eq!(report("https://example.com/a?b=c#d"), Ok(Some("https://example.com/a?b=c#d".into())));
    for address in [
        "http://example.com",
        "javascript:alert(1)",
        "https://",
        "https:///a",
        "https://a@example.com",
        "https://example.com/a b",
        "issue 7",
    ] {
        assert!(
            report(address).is_err_and(|error| error.line == 2 && error.why.contains("write https://")),
            "{address}"
        );
    }
}

#[test]
fn the_new_settings_are_saved_only_if_they_are_used() {
    let saved = |name| run(&story(name)).timeline.saved_run().to_json().expect("it can be saved");
    for (name, field) in
        [("stuck-follower", "entriesPerMessage"), ("stuck-follower", "judged"), ("late-look", "leaseLook")]
    {
        assert!(saved(name).contains(field) && !saved("false-alarm").contains(field), "{field}");
    }
}

/// Returns a cluster with these settings and without the rule of this story, when it has run undisturbed for
/// two seconds.
fn healthy(name: &str, settings: &str) -> StartState {
    let without = story(name).config.without.join(" ");
    let text = format!("title A\n{settings}\nwithout {without}\nwait 2 s\nexpect a leader\n");
    StartState::at(&run(&Scenario::parse(&text).expect("it can be read")).timeline)
}

/// Searches for at most so many tries. Returns the search, and true if it has found what matters outside the
/// servers.
fn search(here: &StartState, seed: u64, most: u32) -> (GuidedSearch, bool) {
    let mut hunt = GuidedSearch::from(here, seed);
    let is_over = (0..most).any(|_| !hunt.advance());
    (hunt, is_over)
}

/// Makes the run of a search a little smaller, and asserts that it breaks its property again as a story, but
/// not with all rules on.
fn assert_is_a_true_find(name: &str, hunt: &GuidedSearch) {
    let (property, script) =
        (hunt.found().expect("it was found").property, hunt.saved_run().expect("it was found"));
    let mut shrink = Shrink::new(&script, property).expect("the run breaks it");
    while shrink.tried() < 20 && shrink.advance() {}
    let small = Scenario::parse(&shrink.test().expect("it has words")).expect("it can be read");
    assert!(broken(run(&small).timeline.saved_run()).contains(&property), "{name}");
    let (mended, _) = rerun(&script, Config { without: Vec::new(), ..script.config.clone() })
        .expect("the cluster is valid");
    assert_eq!(broken(mended), [], "{name}");
}

/// With `PROOFS=1` this searches as the page does with one worker: with seed 1, for up to a million tries.
#[test]
fn the_search_finds_the_bugs_from_a_healthy_cluster() {
    let is_proof = crate::is_proof();
    for (name, settings, quick_seed) in SEARCHES.into_iter().chain(is_proof.then_some(SLOW_SEARCH)) {
        let (seed, most) = if is_proof { (1, 1_000_000) } else { (quick_seed, 20_000) };
        let (here, started) = (healthy(name, settings), ThreadTime::now());
        let (hunt, is_over) = search(&here, seed, most);
        let property = hunt.found().map_or("nothing", |found| found.property.name());
        println!(
            "| {name} | {property} | {} tries | {} CPU ms |",
            hunt.tried(),
            started.elapsed().as_millis()
        );
        assert!(is_over, "{name}: seed {seed} finds only {property}");
        assert_is_a_true_find(name, &hunt);
    }
}
