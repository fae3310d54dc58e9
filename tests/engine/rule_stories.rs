//! Tests of the stories with a second run: every rule has one in which it makes the difference, and the two
//! lines of the language mean what the reference says.

use crate::stories::{is_only_for_a_rule, name, scenarios};
use splitbrain::cluster::rules::AnyRule;
use splitbrain::scenario::{Scenario, SecondRun};
use splitbrain_tests::stories::parse;
use std::fs;

/// One of our stories that has a second run.
struct RuleStory {
    file: String,
    first: Scenario,
    second: SecondRun,
}

fn rule_stories() -> Vec<RuleStory> {
    let mut stories = Vec::new();
    for path in scenarios() {
        let file = name(&path);
        let text = fs::read_to_string(&path).unwrap();
        let second = SecondRun::parse(&text).unwrap_or_else(|error| panic!("{file}, {error}"));
        if is_only_for_a_rule(&path) {
            let named_after_rule = second.as_ref().map(|second| format!("{}.txt", second.rule.name()));
            assert_eq!(named_after_rule.as_ref(), Some(&file), "its line `again with` must name its rule");
        }
        if let Some(second) = second {
            stories.push(RuleStory { file, first: parse(&text).unwrap(), second });
        }
    }
    stories
}

#[test]
fn every_rule_has_exactly_one_story() {
    let stories = rule_stories();
    let has_one = |rule: &AnyRule| stories.iter().filter(|story| story.second.rule == *rule).count() == 1;
    let wrong: Vec<&str> = AnyRule::all().filter(|rule| !has_one(rule)).map(AnyRule::name).collect();
    assert!(
        wrong.is_empty() || std::env::var_os("STORY").is_some(),
        "these rules need exactly one story with the line `again with RULE`: {wrong:?}"
    );
}

/// Checks that both runs hold and are narrated, and that each fails with the rules of the other.
fn check(mut first: Scenario, second: SecondRun) -> Result<(), String> {
    // "Show me" leaves out the goal, so the lines before it must show the difference.
    first.goal = None;
    first.breaks.clear();

    for (run, take) in [(first.run(), &first.take), (second.run(), &second.scenario.take)] {
        let transcript = run.map_err(|failure| failure.to_string())?;
        if transcript.narration.is_empty() || take.is_none() {
            return Err("each run needs narration and a `take`".into());
        }
        let mut texts = transcript.narration.iter().map(|(_, text)| text).chain(take);
        if let Some(text) = texts.find(|text| text.contains(['*', '_', '`'])) {
            return Err(format!("the page would show the markup in: {text}"));
        }
    }

    let mut second = second.scenario;
    std::mem::swap(&mut first.config, &mut second.config);
    if first.run().is_ok() {
        return Err("the first run also holds with the rule".into());
    }
    if second.run().is_ok() {
        return Err("the second run also holds without the rule".into());
    }
    Ok(())
}

#[test]
fn both_runs_hold_and_the_rule_makes_the_difference() {
    let mut failures = String::new();
    for RuleStory { file, first, second } in rule_stories() {
        if let Err(why) = check(first, second) {
            failures.push_str(&format!("{file}, {why}\n"));
        }
    }
    assert!(failures.is_empty(), "\n{failures}");
}

const TWO_VOTES: &str = "\
title Two votes
servers 3
election-timeout 20 s to 40 s
without one-vote-a-term fast-backup
breaks election-safety
cut S1 <-> S3
fire S1 election
until S1 leads
name OLD the leader
question Can S3 win?
answer Yes: S3 leads
answer No: not S3 leads
> OLD leads.
checkpoint
fire S3 election
wait 100 ms
answered
expect S3 leads
take S2 voted twice.
again with one-vote-a-term
> OLD leads again.
fire S3 election
wait 100 ms
expect not S3 leads
take S2 voted once.
";

fn second_run(text: &str) -> SecondRun {
    SecondRun::parse(text).unwrap().expect("it has a second run")
}

#[test]
fn a_story_in_which_the_rule_makes_no_difference_is_noticed() {
    let check_without = |line| {
        let text = TWO_VOTES.replace(line, "");
        check(parse(&text).unwrap(), second_run(&text))
    };
    assert_eq!(check_without(""), Ok(()));
    assert!(check_without("expect S3 leads").unwrap_err().contains("first run also holds"));
    assert!(check_without("expect not S3 leads").unwrap_err().contains("second run also holds"));
}

#[test]
fn the_two_lines_leave_the_first_run_as_it_is() {
    let (first, _) = TWO_VOTES.split_once("again with").unwrap();
    let plain = first.replace("checkpoint", "");
    assert_eq!(Scenario::parse(TWO_VOTES).unwrap(), Scenario::parse(&plain).unwrap());
    assert_eq!(SecondRun::parse(&plain), Ok(None));
}

#[test]
fn the_second_run_is_narrated_from_the_checkpoint_and_switches_on_only_its_rule() {
    let (checkpoint, _) = parse(TWO_VOTES).unwrap().run().unwrap().narration[0];
    let second = second_run(TWO_VOTES);
    let transcript = second.run().unwrap();
    assert_eq!(transcript.narration, [(checkpoint, "S1 leads again.".into())]);
    assert!(transcript.questions.is_empty());
    assert_eq!(second.scenario.config.without, ["fast-backup"]);
    assert_eq!(second.scenario.take.as_deref(), Some("S2 voted once."));
}

#[test]
fn narration_before_the_checkpoint_restarts_the_counts_of_notes_in_both_runs() {
    let text = "title T\nservers 3\nwithout fast-backup\nfire S1 S2 election\nuntil S1 noted NOTE\n\
        > Refused.\nexpect not S1 noted NOTE\ncheckpoint\nagain with fast-backup\n> Again.";
    assert_eq!(second_run(&text.replace("NOTE", "vote-refused-already-voted")).run().err(), None);
}

#[test]
fn the_two_lines_are_only_text_inside_the_input_of_a_job() {
    let text = "title T\ntext words ---\ncheckpoint\nagain with feeling\n---\n";
    assert!(Scenario::parse(text).is_ok());
    assert_eq!(SecondRun::parse(text), Ok(None));
}

#[test]
fn a_failure_of_the_second_run_says_which_run_it_is() {
    for (lines, number, reason) in [
        ("expect S3 leads", 26, "this is not true"),
        ("rule one-vote-a-term off", 20, "the rule must stay on"),
        ("wipe S2\nrestart S2\nwait 1 s", 20, "S2"),
    ] {
        let failure = second_run(&format!("{TWO_VOTES}{lines}")).run().err().expect(lines);
        assert_eq!(failure.line, number, "{failure}");
        assert!(failure.why.starts_with("in the second run, with `one-vote-a-term`"), "{failure}");
        assert!(failure.why.contains(reason), "{failure}");
    }
}

#[test]
fn a_mistake_in_the_two_lines_is_named_with_what_would_be_right() {
    for (lines, why) in [
        ("checkpoint", "line 3: no run returns to this checkpoint"),
        ("checkpoint here", "line 3: `checkpoint` stands alone"),
        ("checkpoint\ncheckpoint", "line 4: a story has only one `checkpoint`, and line 3"),
        ("checkpoint\nservers 3", "line 4: `servers 3` belongs to the beginning"),
        ("goal Win.\nsolution\ncheckpoint", "line 5: `checkpoint` comes before the goal"),
        ("AGAIN\nheal", "line 3: write `checkpoint` on an earlier line"),
        ("checkpoint\nagain", "line 4: `again` is written with one rule"),
        ("checkpoint\nAGAIN one-vote-a-term", "line 4: `again` is written with one rule"),
        ("checkpoint\nagain with manners", "line 4: `manners` is not a rule"),
        ("checkpoint\nagain with one-vote-a-term", "add `without one-vote-a-term` to the head"),
        ("checkpoint\nAGAIN", "line 4: the second run is empty"),
        ("checkpoint\nAGAIN\nAGAIN", "line 5: a story has only one `again with`"),
        ("checkpoint\nAGAIN\ngoal Win.", "line 5: `goal` belongs to the first run"),
        ("checkpoint\nAGAIN\nquestion Who?", "line 5: `question` belongs to the first run"),
        ("checkpoint\nAGAIN\nservers 3", "line 5: `servers` is not a valid first word"),
    ] {
        let text =
            format!("title A\nwithout fast-backup\n{}", lines.replace("AGAIN", "again with fast-backup"));
        let error = Scenario::parse(&text).expect_err(lines).to_string();
        assert!(error.contains(why), "{lines}\ngives\n{error}");
    }
    let error = parse("title A\nprotocol paxos\ncheckpoint\nagain with fast-backup\nheal").unwrap_err();
    assert!(error.to_string().contains("has no rules to switch on"), "{error}");
}
