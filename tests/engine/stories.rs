//! Tests of the scenarios: each runs as it says, and gives the same text each time.
//!
//! The facts are asserted in the scenarios themselves; the text is compared with a golden file. If a change
//! should change the text, check the difference and run with `UPDATE_GOLDEN=1`. `STORY=figure-8` runs only
//! the scenarios with that in their names, and also shows their text if `--nocapture` is given.

use splitbrain::cluster::nodes::Note;
use splitbrain::protocols::{kv, raft};
use splitbrain::scenario::{Directive, Scenario, Transcript, note_name};
use splitbrain_tests::stories::parse;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Returns the scenarios to run: all of them, or those that `STORY` names.
pub(crate) fn scenarios() -> Vec<PathBuf> {
    let rooms = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/scenarios");
    let wanted = std::env::var("STORY").unwrap_or_default();
    let mut found = Vec::new();
    let rooms = fs::read_dir(rooms).expect("there are scenarios").flatten();
    for room in rooms.filter(|room| room.path().is_dir()) {
        let files = fs::read_dir(room.path()).expect("a room is a folder").flatten().map(|file| file.path());
        found.extend(files.filter(|file| file.extension().is_some_and(|kind| kind == "txt")));
    }
    found.retain(|path| name(path).contains(&wanted));
    found.sort();
    assert!(!wanted.is_empty() || found.len() >= 50, "{} stories found", found.len());
    found
}

pub(crate) fn name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// Returns true for a story that only shows a rule. It has no golden file and is not in the course.
pub(crate) fn is_only_for_a_rule(path: &Path) -> bool {
    path.parent().is_some_and(|folder| folder.ends_with("rules"))
}

/// Returns true for the story of a demonstration. The page lists those, and not the course.
pub(crate) fn is_demonstration(path: &Path) -> bool {
    path.parent().is_some_and(|folder| folder.ends_with("demonstrations"))
}

fn run(path: &Path) -> Result<Transcript, String> {
    let text = fs::read_to_string(path).map_err(|error| error.to_string())?;
    let scenario = parse(&text).map_err(|error| error.to_string())?;
    scenario.run().map_err(|failure| failure.to_string())
}

#[test]
fn every_scenario_runs_as_it_says_and_tells_the_same_story() {
    let mut failures = String::new();
    for path in scenarios() {
        let name = name(&path);
        let telling = match run(&path) {
            Ok(telling) => telling,
            Err(failure) => {
                failures.push_str(&format!("{name}, {failure}\n"));
                continue;
            }
        };
        if std::env::var_os("STORY").is_some() {
            println!("{}", telling.text);
        }
        if is_only_for_a_rule(&path) {
            continue;
        }
        let golden = path.with_extension("golden");
        if std::env::var_os("UPDATE_GOLDEN").is_some() {
            fs::write(&golden, &telling.text).expect("a golden file can be written");
        }
        let known = fs::read_to_string(&golden).unwrap_or_default();
        if let Some((line, (was, is))) =
            known.lines().zip(telling.text.lines()).enumerate().find(|(_, (was, is))| was != is)
        {
            failures
                .push_str(&format!("{name}, line {} of its telling:\n  was {was}\n  is  {is}\n", line + 1));
        } else if known.lines().count() != telling.text.lines().count() {
            failures.push_str(&format!("{name}: its telling became longer or shorter\n"));
        }
    }
    assert!(failures.is_empty(), "\n{failures}");
}

#[test]
fn every_answer_of_our_questions_is_explained() {
    let mut failures = String::new();
    for path in scenarios() {
        let scenario = parse(&fs::read_to_string(&path).unwrap()).unwrap();
        for line in &scenario.lines {
            let Directive::Question(question) = &line.directive else { continue };
            for choice in &question.choices {
                // A reason that has to be scrolled is not read, and one that repeats the answer says nothing.
                let fits = |why: &String| (40..=240).contains(&why.chars().count()) && *why != choice.text;
                if !choice.why.as_ref().is_some_and(fits) {
                    let name = name(&path);
                    failures.push_str(&format!(
                        "{name}, line {}: `because` for “{}”\n",
                        line.number, choice.text
                    ));
                }
            }
        }
    }
    assert!(failures.is_empty(), "these answers need a reason of 40 to 240 characters:\n{failures}");
}

/// The notes that no story can produce, because no node in these clusters sends such a message: one from
/// outside, or one with a number that no run reaches. `raft::tests::notes` sends each directly.
const UNREACHED: &[raft::Note] = &[
    raft::Note::VoteReplyFromStranger,
    raft::Note::NoTermLeft,
    raft::Note::SnapshotBeyondCounting,
    raft::Note::SnapshotReplyFromStranger,
    raft::Note::ReadWithoutLeading,
    raft::Note::TimerOutOfPlace,
    raft::Note::MembershipIsFixed,
];

#[test]
fn every_reason_that_raft_gives_is_given_in_a_story() {
    let mut given = BTreeSet::new();
    for telling in scenarios().iter().filter_map(|path| run(path).ok()) {
        given.extend(telling.notes.iter().filter_map(|note| match note {
            Note::Kv(kv::Note::Raft(note)) => Some(*note),
            _ => None,
        }));
    }
    let wrong = raft::Note::all().filter(|note| given.contains(note) == UNREACHED.contains(note));
    let wrong: Vec<String> = wrong.map(|note| note_name(Note::Kv(kv::Note::Raft(note)))).collect();
    assert!(
        wrong.is_empty() || std::env::var_os("STORY").is_some(),
        "no story gives these reasons, or one does that is thought not to: {}",
        wrong.join(", ")
    );
}

#[test]
fn a_story_is_a_run_that_can_be_walked_and_shared() {
    let text = include_str!("../../core/scenarios/raft/rejoin.txt");
    let Ok(telling) = Scenario::parse(text).expect("it is a scenario").run() else { panic!("it runs") };
    let script = telling.timeline.saved_run();
    let mut again = splitbrain::sim::timeline::Timeline::from_saved_run(script).expect("it opens");
    assert!(again.seek(telling.end(), &mut || true));
    assert_eq!(again.world().fingerprint(), telling.timeline.world().fingerprint());
}

#[test]
fn a_name_is_replaced_in_narration_without_spaces() {
    let head =
        "title 崩溃\nservers 3\nfire S1 election\nuntil a leader\nname OLD the leader\nname 旧主 the leader";
    for (written, told) in [
        ("节点OLD已经崩溃。", "节点S1已经崩溃。"),
        ("サーバーOLDが停止、OLD가 멈췄다", "サーバーS1が停止、S1가 멈췄다"),
        ("旧主 崩溃", "S1 崩溃"),
        ("节点BOLD和OLD2和OLD_X, OLDé", "节点BOLD和OLD2和OLD_X, OLDé"),
    ] {
        let telling = parse(&format!("{head}\ncrash OLD\n> {written}")).unwrap().run().unwrap();
        assert_eq!(telling.narration[0].1, told);
    }
}

#[test]
fn a_story_can_expect_the_text_of_the_output() {
    let story = r#"title T
        servers 0
        clients 0
        workers 1
        text sea: whale ship whale
        submit word-count into 1
        until a worker is busy
        expect the output is ""
        until the job is done and the output is "ship 1\nwhale 2\n"
        expect the output is "ship and whale""#;
    let failure = parse(story).unwrap().run().err().expect("the last line is not true");
    assert_eq!(failure.line, 10, "{failure}");
    assert!(failure.why.contains(r#"the output is "ship 1\nwhale 2\n""#), "{failure}");
}

#[test]
fn a_story_can_expect_a_long_answer() {
    let value = "abcdefghijklmnopqrstuvwxyz0123";
    let read = format!("title A\nservers 3\nput C1 x {value}\nget C1 x\nuntil not C1 waits");
    let holds = |fact: &str| Scenario::parse(&format!("{read}\nexpect {fact}")).unwrap().run().is_ok();
    assert!(holds(&format!("C1 has the answer {value}")));
    assert!(!holds(&format!("not C1 has the answer {value}")));
    assert!(!holds(&format!("C1 has the answer {value}4")));
    assert!(holds("C1 has the answer abcdefghijklmnopqrstuvwx…"));
}

#[test]
fn every_kind_of_message_can_be_named_with_and_without_its_ends() {
    for kind in splitbrain::scenario::kinds() {
        for ends in ["", " from W1", " to W2", " from W1 to W2"] {
            assert_eq!(
                Scenario::parse(&format!("title T\ndrop the {kind}{ends}")).err(),
                None,
                "{kind}{ends}"
            );
        }
    }
}

#[test]
fn a_line_that_cannot_be_read_is_named_with_what_would_be_right() {
    let head = "title A\n";
    let cases = [
        ("servers 3\n", "line 1: a scenario needs a title"),
        ("title A\nservers many\n", "line 2: `many` is not a number"),
        ("title A\nservers 999\n", "line 1: a cluster cannot have 999 servers"),
        ("title A\nheal\nservers 3\n", "line 3: `servers 3` belongs to the beginning"),
        ("title A\nheal\ntickle S1\n", "line 3: `tickle` is not a valid first word, such as `crash`"),
        ("title A\nservres 3\n", "line 2: `servres` is not a valid first word: did you mean `servers`?"),
        ("title A\nexpect S1 sings\n", "line 2: `S1 sings` is not a fact, such as `a leader`"),
        ("title A\nuntil a leader within soon\n", "line 2: `soon` is not a length of time: write 300 ms"),
        ("title A\nwait 2 h\n", "is not a length of time"),
        ("title A\nwait 99999999999999999999 s\n", "is not a length of time"),
        ("title A\nwait 7200 s\n", "longer than an hour"),
        ("title A\ncrash\n", "line 2: a node is missing here"),
        ("title A\ncut S1 S2\n", "line 2: a link is given as `S1 -> S2`"),
        ("title A\nhold S1\n", "line 2: `S1` is not a message: say which, such as `the vote from S3 to S1`"),
        (
            "title A\nhold the postcard from S1\n",
            "line 2: `postcard` is not a kind of message, such as `message`, `vote",
        ),
        ("title A\ndelay the vote to S1\n", "line 2: `delay` is written like this: `delay the vote"),
        (
            "title A\nlinks stink\n",
            "line 2: `links` is written like this: `links take 5 ms to 9 ms` or `links lose 100`",
        ),
        ("title A\nlink S1 takes 5 ms\n", "line 2: a link is given as `S1 -> S2`"),
        ("title A\ndrift S1 by 3\n", "line 2: `drift` is written like this: `drift S1 by 100000 ppm`"),
        ("title A\nslow S1 20 ms\n", "line 2: `slow` is written like this: `slow S1 by 20 ms`"),
        (
            "title A\npostpone S1 election\n",
            "line 2: `postpone` is written like this: `postpone S1 election by 2 s`",
        ),
        ("title A\ndisk S1 takes ages\n", "line 2: `ages` is not a length of time"),
        ("title A\nsnapshot S1\n", "line 2: `snapshot` is written like this: `snapshot S1 at 5`"),
        (
            "title A\ncas C1 x 1\n",
            "line 2: `cas` is written like this: `cas C1 x 1 2` or `cas C1 x nothing 1`",
        ),
        ("title A\ntransfer S1\n", "line 2: `transfer` is written like this: `transfer S1 to S2`"),
        (
            "title A\nnetwork perfect\n",
            "line 2: `perfect` is not a kind of network: use `reliable`, `unreliable` or `reordering`",
        ),
        ("title A\npre-vote maybe\n", "line 2: `maybe` is not the state of a switch: use `on` or `off`"),
        (
            "title A\nreads minds\n",
            "line 2: `minds` is not a value of this setting: use `log`, `read-index`, `lease` or `local`",
        ),
        (
            "title A\nhost motel\n",
            "line 2: `motel` is not a value of this setting: use `service` or `tester`",
        ),
        ("title A\nwithout manners\n", "line 2: `manners` is not a rule"),
        ("title A\nbreaks hearts\n", "line 2: `hearts` is not a property, such as `election-safety`"),
        ("title A\nexpect S1 noted nothing\n", "line 2: `nothing` is not a note"),
        ("title A\nexpect S1 noted no-quorum often\n", "line 2: `often` is not how often: write `once`"),
        ("title A\nexpect hearts is broken\n", "line 2: `hearts` is not a property"),
        ("title A\nrule be-nice off\n", "`be-nice` is not a rule"),
        ("title A\nrule fast-backup maybe\n", "use `on` or `off`"),
        (
            "title A\nsubmit crossword into 3\n",
            "line 2: `crossword` is not an example job, such as `word-count`",
        ),
        ("title A\nexpect height of S1 is 3\n", "is not a fact"),
        ("title A\nname L the king\n", "is not a node that can be named: use `the leader`"),
        ("title A\ntell jokes\n", "`jokes` is not a topic"),
        ("title A\nanswer yes: a leader\n", "line 2: an answer follows its question"),
        ("title A\nquestion Who?\nanswer S1\n", "line 3: an answer is `answer its text: the fact"),
        ("title A\nquestion Who?\nanswer S1: S1 leads\nanswered\n", "line 2: a question needs two answers"),
        ("title A\nquestion Who?\nbecause It is first.\n", "line 3: a reason follows its answer"),
        (
            "title A\nquestion Who?\nanswer S1: S1 leads\nbecause It is.\nbecause It was.\n",
            "line 5: this answer has its reason already",
        ),
        ("title A\npanel log\n", "line 2: `log` is not a panel: did you mean `logs`?"),
        ("title A\nheal\npanel logs\n", "line 3: `panel logs` belongs to the beginning"),
        (
            "title A\nquestion Who?\nanswer a: S1 leads\nanswer b: no leader\n",
            "line 2: this question is never answered",
        ),
        (
            "title A\nquestion Who?\nanswer a: S1 leads\nanswer b: no leader\nquestion And?\n",
            "line 5: the question before is still open",
        ),
        ("title A\nanswered\n", "line 2: no question is open here"),
        ("title A\ngoal Win.\n", "line 2: a goal needs a fact: `reach no leader for 5 s`"),
        ("title A\ngoal Win.\nreach a leader\n", "line 2: a goal needs what is allowed"),
        ("title A\ngoal Win.\nreach a leader\nallow heal\n", "line 2: a goal needs a line `solution`"),
        (
            "title A\ngoal Win.\ncrash S1\n",
            "line 3: `crash` is not a line of a goal: use `reach`, `then`, `allow`",
        ),
        (
            "title A\ngoal Win.\nallow murder 2\n",
            "line 3: `murder` is not an action that can be allowed, such as `anything`, `open`, `cut`",
        ),
        ("title A\ngoal Win.\nallow crash often\n", "line 3: `often` is not a number"),
        ("title A\ngoal Win.\nsolution\nquestion Who?\n", "line 4: questions come before the goal"),
    ];
    for (text, why) in cases {
        let error = Scenario::parse(text).expect_err("it cannot be read").to_string();
        assert!(error.contains(why), "{text}gives\n{error}\nbut should say\n{why}");
    }
    let runs = [
        ("expect a leader\n", "line 2: this is not true. At 0.000 s, S1 is a follower in term 0; S2"),
        ("until S9 leads\n", "line 2: `S9` is not a node"),
        ("crash C7\n", "line 2: `C7` is not a node"),
        ("put S1 x 1\n", "line 2: S1 is not a client"),
        ("until S1 leads within 1 ms\n", "line 2: this did not become true within 1 ms"),
        ("name L the leader\n", "line 2: there is no leader to be called L"),
        ("restart S1\n", "already running"),
        (
            "drop the vote from S1\n",
            "line 2: there is no vote in flight for `the vote from S1`; in flight are: nothing",
        ),
        ("snapshot S1 at 1\n", "this cluster has no tester"),
        (
            "until a leader\nput C1 x 1\nuntil C1 has the answer done\nput C1 x 2\nexpect C1 has the answer done\n",
            "line 6: this is not true",
        ),
        ("expect heartbeats to S2 are held\n", "line 2: this is not true"),
        (
            "fire S1 quorum\n",
            "line 2: S1 has no timer `quorum` running at this moment; running are: election",
        ),
        ("until S1 voted for S9\n", "line 2: `S9` is not a node"),
        (
            "question Who?\nanswer S1: S1 leads\nanswer S2: S2 leads\nanswered\n",
            "line 5: exactly one answer must be true here, and true are: none",
        ),
        (
            "question Who?\nanswer no one: no leader\nanswer not S2: not S2 leads\nanswered\n",
            "and true are: no one; not S2. At 0.000 s",
        ),
        (
            "goal Win.\nreach a leader\nallow crash 1\nsolution\nwait 1 ms\n",
            "line 6: the solution does not reach the goal. Still to do: a server must lead.",
        ),
        (
            "goal Win.\nreach S1 leads\nallow crash 1\nsolution\nfire S1 election\nuntil S1 leads\n",
            "line 6: the solution does not reach the goal. To force a timeout is not allowed here. Allowed: crash a node once.",
        ),
    ];
    for (line, why) in runs {
        let scenario = Scenario::parse(&format!("{head}{line}")).expect("it can be read");
        let Err(failure) = scenario.run() else { panic!("{line} should fail") };
        assert!(failure.to_string().contains(why), "{line}gives\n{failure}\nbut should say\n{why}");
    }
}
