//! Tests of the stories that are saved as regression tests, and of the lines that they use.

use super::protocol_stories::{examples_json, verdict_with};
use splitbrain::addons::workshop::scripted::Protocol;
use splitbrain::cluster::{Config, examples};
use splitbrain::scenario::{Scenario, write_regression_test};
use splitbrain::search::protocol::run as attack;
use splitbrain::search::shrink::Shrink;
use splitbrain_tests::stories::runtime;

/// N1 tells N2 once, so a copy of the message breaks the first property, and its loss breaks the second.
const TELL: &str = r#"const got = memory({ count: 0 });
ask("tell", () => after(500, "later"));
timer("later", () => send("N2", "news"));
on("news", () => got.count++);
always("at most once", () => everywhere(() => got.count <= 1).every(Boolean));
eventually("at least once", () => everywhere(() => got.count)[1] > 0);"#;

fn verdict(test: &str, code: &str) -> String {
    verdict_with(test, Some(&Protocol::new(code, 3)))
}

fn parse(text: &str, code: &str) -> Scenario {
    Scenario::parse_with(text, &runtime(), Some(&Protocol::new(code, 3))).unwrap()
}

/// Returns the regression test of a run in which `verb` is done to the message of [`TELL`].
fn test_of(verb: &str, property: &str) -> String {
    let story = format!(
        "title A\nbreaks \"{property}\"\nask-once N1 tell\nwait 100 ms\nfire N1 later\nwait 1 ms\n{verb} the news\n\
         until \"{property}\" is broken within 20 s"
    );
    write_regression_test(&parse(&story, TELL).run().unwrap().timeline.saved_run(), &[], property).unwrap()
}

#[track_caller]
fn assert_fails(test: &str, code: &str, why: &str) {
    let verdict = verdict(test, code);
    assert!(verdict.contains(why), "`{verdict}` lacks `{why}`:\n{test}");
}

#[test]
fn the_test_of_a_change_to_an_example_fails_with_the_change_and_passes_without() {
    let is_quick =
        |name| ["gossip", "token-ring", "chandy-lamport", "leases", "three-phase-commit"].contains(&name);
    for listed in examples_json() {
        let example = examples::named(listed["name"].as_str().unwrap()).unwrap();
        let count = if crate::is_proof() { usize::MAX } else { is_quick(example.name).into() };
        for change in listed["changes"].as_array().unwrap().iter().take(count) {
            let [from, to, claim] = ["from", "to", "claim"].map(|field| change[field].as_str().unwrap());
            let changed = example.code.replace(from, to);
            let config = Config::of_protocol(Protocol::new(&changed, example.nodes), &runtime());
            let mut runs = (1..=5_000).map(|seed| attack(&config, seed).unwrap());
            let broken = runs.find(|run| run.system.verdicts().named(claim).is_some()).expect(claim);
            let mut shrink = Shrink::named(&broken.saved_run(), claim).unwrap();
            while shrink.tried() < 50 && shrink.advance() {}
            let test = shrink.regression_test().unwrap();
            assert_fails(&test, &changed, &format!("“{claim}” was violated"));
            assert_eq!(verdict(&test, example.code), "", "{test}");
        }
    }
}

#[test]
fn an_action_on_a_message_or_timer_that_the_fix_has_removed_is_skipped_and_reported() {
    let test = test_of("duplicate", "at most once");
    assert_fails(&test, TELL, "“at most once” was violated");
    let fixed = TELL.replace("count++", "count = 1");
    assert!(!parse(&test, &fixed).run().unwrap().text.contains("Skipped"));
    let narration =
        parse(&test, &fixed.replace("news", "set").replace("later", "soon")).run().unwrap().narration;
    assert!(narration[0].1.starts_with("Skipped `fire N1 later`: N1 has no timer `later`"), "{narration:?}");
    assert_eq!(
        narration[1].1,
        "Skipped `duplicate the news from N1 to N2`: this protocol has no message `news`."
    );
}

#[test]
fn a_change_that_only_hides_the_bug_does_not_pass() {
    let test = test_of("duplicate", "at most once");
    let put_off = r#"got.count ? after(3000, "add") : got.count++); timer("add", () => got.count++"#;
    for (from, to, why) in [
        ("at most once", "once", "`\"at most once\"` is not a property of this protocol"),
        ("always(", "// always(", "`\"at most once\"` is not a property of this protocol"),
        ("\"tell\"", "\"say\"", "`tell` is not a request of this protocol"),
        ("got.count++", "got.count.a.b", "“no node fails” was violated"),
        ("got.count++", put_off, "“at most once” was violated"),
    ] {
        assert_fails(&test, &TELL.replace(from, to), why);
    }
}

#[test]
fn a_test_of_liveness_runs_until_that_is_checked_and_ignores_other_bugs() {
    let test = test_of("drop", "at least once");
    assert_fails(&test, TELL, "“at least once” was violated");
    // This fix violates “at most once”.
    let repeats = TELL.replace(r#"send("N2", "news")"#, r#"{ send("N2", "news"); after(500, "later"); }"#);
    assert_eq!(verdict(&test, &repeats), "");
    assert_fails(&test.replace("settle", "isolate N3\nsettle"), &repeats, "liveness was not checked");
    let plans_late =
        format!("{TELL} ask('idle', (_, request) => answer(request)); client(55000, 'N1', 'idle');");
    assert_fails("title A\nplanned-requests on\nsettle", &plans_late, "“at least once” was violated");
}

#[test]
fn counted_steps_let_no_time_pass() {
    let end =
        |steps| parse(&format!("title A\nwait up to {steps} steps"), TELL).run().unwrap().timeline.now();
    assert_eq!((end(2).step, end(99).step, end(99).at.0), (2, 4, 0));
}

#[test]
fn a_misspelt_line_is_an_error_also_after_try() {
    for (line, why) in [
        ("try dorp the news", "did you mean `try drop the news`?"),
        ("try expect N1 count is 7", "`expect` is not an action"),
        ("try delay the gossip by ages", "`ages` is not a length of time"),
        ("check \"at most once\"", "`check` is written like this"),
        ("settle down", "`settle` stands alone"),
    ] {
        assert_fails(&format!("title A\n{line}"), TELL, why);
    }
}

#[test]
fn our_raft_does_not_have_the_bugs_that_were_reported_of_others() {
    for story in [
        include_str!("reported/bridge.txt"),
        include_str!("reported/conflicting-snapshot.txt"),
        include_str!("reported/heartbeat-race.txt"),
        include_str!("reported/interrupted-hand-over.txt"),
        include_str!("reported/members-truncated.txt"),
        include_str!("reported/pre-vote-deadlock.txt"),
        include_str!("reported/removed-leader.txt"),
        include_str!("reported/two-cut-changes.txt"),
    ] {
        assert_eq!(Scenario::parse(story).unwrap().run().err(), None, "{story}");
    }
}
