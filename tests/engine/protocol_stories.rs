//! Tests of stories whose nodes run a protocol in JavaScript: their lines, their errors, and runs that are
//! written as such stories.

use serde_json::Value;
use splitbrain::addons::workshop::scripted::Protocol;
use splitbrain::base::time::Time;
use splitbrain::check::Property;
use splitbrain::cluster::examples::{self, EXAMPLES};
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::scenario::{
    EntryKind, GoalChecker, GoalState, Scenario, Source, acts, language, write, write_test,
};
use splitbrain::search::protocol::run as attack;
use splitbrain::search::shrink::Shrink;
use splitbrain::search::story::trial_of_story;
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain_tests::stories::{parse, runtime};

/// A node keeps the last value that it is given, and tells the others.
const BOX: &str = r#"const kept = disk({ value: null });
const seen = memory({ value: null, count: 0 });
ask("put", (value, request) => {
  kept.value = value;
  send(others, "echo", value);
  answer(request, value);
});
on("echo", (value) => {
  seen.value = value;
  seen.count++;
});
always("one: two and three within 5 s", () => everywhere(() => kept.value !== "bad").every(Boolean));
eventually("all have heard", () => everywhere(() => seen.count > 0).every(Boolean));
client(100, "N1", "put", "planned");"#;

/// The number of the first line after the program in [`with_box`].
const AFTER_THE_BOX: usize = 18;

fn with_box(lines: &str) -> String {
    format!("title A\nprogram ---\n{BOX}\n---\n{lines}")
}

/// Parses, tries and runs a story as the page does. Returns its error, or an empty text if it holds.
pub(super) fn verdict_with(text: &str, given: Option<&Protocol>) -> String {
    let tried = Scenario::parse_with(text, &runtime(), given)
        .and_then(|story| trial_of_story(&story).map(|()| story));
    match tried {
        Ok(story) => story.run().err().map(|failure| failure.to_string()).unwrap_or_default(),
        Err(error) => error.to_string(),
    }
}

fn verdict(text: &str) -> String {
    verdict_with(text, None)
}

pub(super) fn examples_json() -> Vec<Value> {
    serde_json::from_str(include_str!("../../core/example-protocols/index.json"))
        .expect("the index is a list")
}

fn open(protocol: Protocol) -> Timeline<Monitor> {
    Timeline::open(Config::of_protocol(protocol, &runtime())).expect("the protocol loads")
}

#[test]
fn stories_know_the_same_examples_as_the_page() {
    let listed = examples_json();
    let listed: Vec<_> = listed.iter().map(|one| (one["name"].as_str(), one["nodes"].as_u64())).collect();
    let known: Vec<_> = EXAMPLES.iter().map(|one| (Some(one.name), Some(one.nodes.into()))).collect();
    assert_eq!(known, listed);
}

#[test]
fn every_example_about_a_protocol_can_be_written() {
    let chapters =
        language().into_iter().filter(|chapter| chapter.title.to_lowercase().ends_with("a protocol"));
    // A fact can name only an assumption that the protocol states.
    let paxos =
        Protocol::new(&format!("{}assume({{ links: 'fifo' }});", examples::named("paxos").unwrap().code), 3);
    let mut tried = 0;
    for chapter in chapters {
        let prefix = if chapter.written == EntryKind::Facts { "expect " } else { "" };
        for entry in chapter.entries {
            let end = entry.example.strip_prefix("program ").unwrap_or_default();
            let text = format!("title A\n{prefix}{}\n{end}", entry.example);
            assert_eq!(Scenario::parse_with(&text, &runtime(), Some(&paxos)).err(), None, "{text}");
            tried += 1;
        }
    }
    assert!(tried >= 20, "{tried} examples");
}

#[test]
fn facts_are_true_exactly_when_the_run_makes_them_true() {
    let begin = "ask N1 put {b: [1, 2.5, -0.5], a: 'x and y', c: {d: 1, e: 2}}\nuntil client is answered\nwait 50 ms\nask N2 put\nwait 1 ms\n";
    let facts = [
        (
            r#"N1 kept.value is {c: {e: 2, d: 1}, a: "x and y", b: [1, 2.5, -0.5]}"#,
            r#"N1 kept.value is {c: {e: 1, d: 2}, a: "x and y", b: [1, 2.5, -0.5]}"#,
        ),
        ("N1 kept.value.b is [1,2.5,-0.5]", "N1 kept.value.b is [2.5,1,-0.5]"),
        (r#"N2 N3 seen.value.a is "x and y""#, r#"N2 N1 seen.value.a is "x and y""#),
        ("N2 count is 1 and N1 count is 0", "N2 count is 1 and N1 count is 1"),
        ("N1 kept.value.b.length is at least 3", "N1 kept.value.b.length is at least 4"),
        ("N1 kept.value.b[1] is at most 3", "N1 kept.value.b[1] is at most 2"),
        ("N1 kept.value.b.2 is at least -1", "N1 kept.value.b.2 is at least 0"),
        ("N1 kept.value.z.z is undefined", "N1 kept.value.a is at least 0"),
        (r#""one: two and three within 5 s""#, r#""all have heard""#),
        (r#""all have heard" holds"#, r#""all have heard" is broken"#),
        (r#""no node fails" and all properties hold"#, r#""no node fails" is broken"#),
        ("r1 is answered and r2 waits and client waits", "client is answered"),
        ("not r3 waits", "r1 has the answer 1"),
        ("a request from client to N2 is on its way", "an echo is on its way"),
        ("N2 is count 1", "N1 is count 1"),
    ];
    for (true_fact, false_fact) in facts {
        assert_eq!(verdict(&with_box(&format!("{begin}until {true_fact} within 0 s"))), "", "{true_fact}");
        let failure = verdict(&with_box(&format!("{begin}expect {false_fact}")));
        assert!(failure.contains("this is not true"), "{false_fact}: {failure}");
    }
}

/// Three named nodes and a fourth, which tell the time and assume that their clocks are close.
const CLOCKS: &str = r#"title A
program ---
cluster(["Lock", "stakes", "leader", "Bob"]);
assume({ crashes: 0, clocks: { offset: 200 } });
const seen = memory({ time: 0 });
ask("time", (_, request) => answer(request, (seen.time = now())));
---
latency 10 ms
"#;

#[test]
fn a_story_takes_the_names_and_the_number_of_its_nodes_from_the_program() {
    let lines = "link stakes -> Bob loses 5\nask leader time\nwait 1 s\nexpect leader time is 10 and Bob time is 0\ncrash Bob";
    let telling = parse(&format!("{CLOCKS}{lines}")).unwrap().run().unwrap();
    assert!(telling.text.contains("Bob crashed"), "{}", telling.text);
    let written = write(&telling.timeline.saved_run(), "A").unwrap();
    assert!(written.contains("link stakes -> Bob loses 5\n") && written.contains("crash Bob\n"), "{written}");
    assert!(
        verdict(&format!("{CLOCKS}crash N1")).ends_with("use `Lock`, `stakes`, `leader`, `Bob` or `client`")
    );
    assert!(verdict(&format!("{CLOCKS}nodes 3")).contains("cluster"));
}

#[test]
fn a_clock_is_set_by_a_line_and_written_as_that_line() {
    for (line, time) in [("clock Bob ahead by 200 ms", 1_210), ("clock Bob behind by 150 ms", 860)] {
        let text = format!("{CLOCKS}wait 1 s\n{line}\nask Bob time\nuntil client has the answer {time}");
        let run = parse(&text).unwrap().run().unwrap().timeline;
        assert!(write(&run.saved_run(), "A").unwrap().contains(line), "{line}");
    }
}

#[test]
fn facts_tell_which_assumptions_the_run_has_broken() {
    let lines = "clock Bob ahead by 200 ms\nexpect all assumptions hold\nclock Bob ahead by 201 ms\nclock Bob ahead by 0 ms\n\
        expect the assumption offset is broken and the assumption crashes holds and not all assumptions hold";
    assert_eq!(verdict(&format!("{CLOCKS}{lines}")), "");
    for (lines, why) in [
        (
            "crash Bob\nexpect all assumptions hold",
            "the assumption `crashes` was broken at 0.000 s: Bob crashed",
        ),
        ("expect the assumption offset is broken", "the assumption `offset` holds"),
        ("expect the assumption links holds", "use `crashes` or `offset`"),
        ("expect the assumption offset", "write `the assumption offset is broken`"),
        ("clock Bob behind by 1 s", "no clock shows a time before zero"),
        ("clock client ahead by 1 s", "choose a node that runs the protocol"),
        ("clock Bob by 1 s", "`clock` is written like this"),
    ] {
        let error = verdict(&format!("{CLOCKS}wait 0 s\n{lines}"));
        assert!(error.contains(why), "{lines}: {error}");
    }
}

#[test]
fn a_request_without_retry_stays_unanswered_when_it_is_lost() {
    for (line, fact) in [
        ("ask N1 put 1", "r1 is answered"),
        ("ask-once N1 put 1", "r1 waits"),
        ("ask-once N1 put", "r1 waits"),
    ] {
        let text = with_box(&format!("isolate N1\n{line}\nwait 5 s\nexpect {fact}"));
        let run = parse(&text).unwrap().run().unwrap().timeline;
        assert!(write(&run.saved_run(), "A").unwrap().contains(&format!("\n{line}\n")), "{line}");
    }
}

#[test]
fn a_node_that_is_down_has_what_its_disk_kept() {
    let lines = "ask N1 put 1\nask N2 put 2\nwait 1 s\nexpect N2 seen.value is 1\ncrash N2\nexpect N2 kept.value is 2 and N2 seen.value is null";
    assert_eq!(verdict(&with_box(lines)), "");
}

#[test]
fn planned_requests_are_made_only_if_the_head_says_so() {
    assert_eq!(verdict(&with_box("wait 1 s\nexpect N1 kept.value is null")), "");
    assert_eq!(verdict(&with_box("planned-requests on\nuntil client has the answer \"planned\"")), "");
}

#[test]
fn a_story_breaks_exactly_the_properties_that_it_names() {
    let (claim, bad) = ("\"one: two and three within 5 s\"", "ask N1 put \"bad\"\nwait 1 s");
    assert_eq!(verdict(&with_box(&format!("breaks {claim}\n{bad}"))), "");
    assert!(verdict(&with_box(bad)).contains("the property “one: two and three within 5 s” was violated"));
    let other = verdict(&with_box(&format!("breaks \"all have heard\"\n{bad}")));
    assert!(other.contains("the property “one: two"), "{other}");
    let both = format!("breaks {claim} \"all have heard\"\n{bad}");
    assert!(verdict(&with_box(&both)).contains("`all have heard` should be violated"));
    assert_eq!(verdict(&with_box(&format!("{both}\nuntil \"all have heard\" is broken within 12 s"))), "");
}

#[test]
fn an_error_names_its_line_and_what_exists() {
    let cases = [
        (
            "drop the vote to N1",
            "`vote` is not a kind of message: use `message`, `echo`, `request` or `answer`",
        ),
        ("ask N1 get", "`get` is not a request of this protocol: use `put`"),
        ("ask N1", "a request is written like this"),
        ("ask N9 put 1", "`N9` is not a node: did you mean `N1`, `N2` or `N3`?"),
        ("ask N1 put red", "cannot be read at `red`"),
        ("crash client", "the client cannot crash"),
        ("expect N1 kept.valeu is 1", "did you mean `kept.value`?"),
        ("expect N1 value is 1", "write kept.value or seen.value"),
        ("expect client count is 1", "the client has no fields"),
        ("expect N1 count is at least many", "`many` is not a number"),
        ("expect N1 count is 7", "N1 seen.count is 0; the client has asked nothing"),
        (
            "expect \"all is well\"",
            r#"use `"one: two and three within 5 s"`, `"all have heard"` or `"no node fails"`"#,
        ),
        ("expect \"all have heard\" is sad", "write `is broken`, `holds`"),
        ("until a leader", "is not a fact about a protocol"),
        ("breaks claim", "`claim` is not a property of this protocol"),
        ("protocol paxos", "line 2 has named it already"),
        ("protocol pixies", "`paxos`, `multi-paxos`"),
        ("change \"kept.value\" to \"x\"", "occurs 2 times"),
        ("change \"nowhere\" to \"x\"", "does not occur in the program"),
        ("change count to sum", "`change` is written like this"),
        ("change 'seen.count++' to 'seen.count+++'", "in line 10 of the program"),
        ("program ===", "write `===` on a line after it"),
    ];
    for (line, why) in cases {
        let error = verdict(&with_box(line));
        assert!(
            error.starts_with(&format!("line {AFTER_THE_BOX}: ")) && error.contains(why),
            "{line}: {error}"
        );
    }
    for (text, why) in [
        ("title A\nnodes 3", "line 2: this line needs a protocol"),
        ("title A\nprotocol given", "line 2: this story needs a program from outside"),
        ("title A\nprotocol paxos\nnodes 99", "99 nodes cannot run a protocol"),
        ("title A\nprotocol paxos\nservers 3", "a cluster with a protocol has no other nodes"),
        ("title A\nprotocol paxos\nheal\nnodes 4", "line 4: `nodes 4` belongs to the beginning"),
        ("title A\nbreaks claim", "line 2: `claim` is not a property"),
    ] {
        assert!(verdict(text).contains(why), "{text}: {}", verdict(text));
    }
}

#[test]
fn an_error_in_a_program_stands_at_its_line_of_the_story() {
    // The change before the mistake adds two lines to the program, and none to the story.
    let text = "title A\n\nprogram END\n// one\n\nnonsense(;\nEND\nchange \"// one\" to \"// one\\n// two\\n// three\"";
    assert!(verdict(text).starts_with("line 6: in line 5 of the program: "), "{}", verdict(text));
}

#[test]
fn hidden_state_is_refused_whether_the_plan_or_the_story_reaches_it() {
    let head = "title A\nprogram ---\nconst next = ((n) => () => ++n)(0);\nask(\"id\", (_, request) => answer(request, next()));";
    for rest in ["client(10, \"N1\", \"id\");\n---", "---\nask N1 id\nwait 1 s"] {
        let error = verdict(&format!("{head}\n{rest}"));
        assert!(error.starts_with("line 4: ") && error.contains("remembers"), "{error}");
    }
}

#[test]
fn the_program_of_a_story_is_known_before_any_of_it_runs() {
    let source = |head: &str| Source::read(&format!("title A\n{head}"), None).unwrap();
    assert_eq!(source("servers 3"), None);
    assert!(source("protocol paxos\nnodes 5").unwrap().is_ours());
    let changed = source("protocol paxos\nchange 'acceptor = disk' to 'acceptor = memory'").unwrap();
    assert!(!changed.is_ours() && changed.protocol.script.code.contains("acceptor = memory"));
    let endless = source("program ---\nfor (;;);\n---").unwrap();
    assert!(!endless.is_ours() && &*endless.protocol.script.code == "for (;;);");
    let refused = Scenario::parse("title A\nprotocol paxos").unwrap_err();
    assert!(refused.why.contains("not allowed to run"), "{refused}");
}

#[test]
fn a_program_from_outside_is_changed_by_a_story_that_has_none_and_replaces_any_other() {
    let given = Protocol::new(BOX, 4);
    let (change, asks) = ("change 'count++' to 'count += 7'", "ask N1 put 1\nwait 1 s\nexpect");
    for lines in [
        format!("{asks} N4 count is 1"),
        format!("protocol given\nnodes 5\n{change}\n{asks} N5 count is 7"),
        format!("protocol paxos\n{change}\n{asks} N4 count is 1"),
    ] {
        assert_eq!(verdict_with(&format!("title A\n{lines}"), Some(&given)), "", "{lines}");
    }
}

#[test]
fn a_question_and_a_goal_speak_of_properties_and_values() {
    let text = with_box(
        "breaks \"one: two and three within 5 s\"\nask N1 put {a: 1}\nquestion What does N2 see?\n\
         answer Nothing: it's too far: N2 seen.value is null\nanswer This: N2 seen.value is {a: 1}\nwait 1 s\nanswered\n\
         goal Spoil it.\nreach \"one: two and three within 5 s\" is broken and N3 count is at least 2\nallow ask 1\n\
         solution\nask N1 put \"bad\"\nwait 1 s",
    );
    let story = parse(&text).unwrap();
    let telling = story.run().unwrap();
    assert_eq!(telling.questions[0].right, 1);
    assert_eq!(telling.solution.unwrap().status.spent, [1]);
    let (mut checker, mut run) = (GoalChecker::new(&story).unwrap(), telling.timeline);
    assert_eq!(
        checker.check(&run.saved_run()).why,
        "Still to do: the property “one: two and three within 5 s” must be violated; seen.count of N3 must be at least 2."
    );
    for line in ["ask N2 put 2", "ask N2 put \"bad\""] {
        let [act] = &acts(run.saved_run(), line).unwrap()[..] else { panic!("{line} is one act") };
        run.act(act.clone()).unwrap();
    }
    let status = checker.check(&run.saved_run());
    assert_eq!(status.state, GoalState::Failed);
    assert_eq!(status.why, "That was too many actions. Allowed: ask a node for something once.");
}

#[test]
fn a_written_story_keeps_every_program_byte_for_byte() {
    let paxos = examples::named("paxos").unwrap().code;
    let programs = [
        (paxos.to_string(), "protocol paxos\nnodes 4"),
        (paxos.replace("\"red\"", "\"röd\""), "\nchange 'client(100"),
        (paxos.replace("timer(\"retry\"", "// it's\ntimer(\"retry\""), "' to \"// it's"),
        (format!("\n{paxos}"), "\nchange "),
        (format!("{paxos}\n"), "\nchange "),
        (paxos.replace('\n', "\r\n"), "program ---"),
        ("/*\n---\n  ----\t\n# no comment\ntitle B\n*/  \n\n".into(), "program -----"),
        (String::new(), "program ---"),
        ("\r".into(), "program ---"),
    ];
    for (code, form) in programs {
        let protocol = Protocol::new(&code, 4);
        let story = write(&open(protocol.clone()).saved_run(), "A").unwrap();
        assert!(story.contains(form), "{story}");
        assert_eq!(parse(&story).unwrap().config.protocol, Some(protocol));
    }
}

#[test]
fn requests_are_written_as_lines_whatever_their_values() {
    let mut run = open(Protocol { quiet: true, ..Protocol::new(BOX, 3) });
    for (ms, value) in [(100, "null"), (200, "{a: [1,\n2]}"), (300, "\"bad\"")] {
        run.act(Act::Request { node: NodeId(1), what: "put".into(), value: value.into(), once: false })
            .unwrap();
        run.seek(Target { at: Time(ms * 1_000), step: None }, &mut || true);
    }
    let story = write_test(&run.saved_run(), "A", &[], Property::Claim).unwrap();
    assert!(
        story.contains("ask N2 put\nuntil not client waits\n") && story.contains("ask N2 put \"bad\"\n"),
        "{story}"
    );
    assert!(story.ends_with("expect \"one: two and three within 5 s\" is broken\n"), "{story}");
    assert_eq!(
        parse(&story).unwrap().run().unwrap().timeline.world().fingerprint(),
        run.world().fingerprint()
    );
}

#[test]
fn an_action_that_goes_before_a_step_of_the_same_time_stays_before_it_in_the_story() {
    // The planned request is due at exactly 100 ms, and the client's first tick at 1 s.
    let lines = "planned-requests on\nwait up to 100 ms\nexpect not client waits\nisolate N1\nwait 0 s\nexpect client waits\n\
        wait up to 900 ms\nact {\"do\":\"fire\",\"node\":3,\"timer\":\"retry\"}\nwait 1 s";
    let run = parse(&with_box(lines)).unwrap().run().unwrap().timeline;
    let story = write(&run.saved_run(), "A").unwrap();
    assert_eq!(parse(&story).unwrap().run().unwrap().timeline.saved_run().acts, run.saved_run().acts);
}

#[test]
fn runs_under_faults_are_written_as_stories_that_lead_to_the_same_state() {
    for (seed, example) in (1..).zip(EXAMPLES) {
        let config = Config::of_protocol(Protocol::new(example.code, example.nodes), &runtime());
        let run = attack(&config, seed).unwrap();
        let story = write(&run.saved_run(), "A").unwrap_or_else(|why| panic!("{}: {why}", example.name));
        let telling = parse(&story).unwrap().run().unwrap_or_else(|failure| panic!("{failure}\n{story}"));
        assert_eq!(telling.timeline.world().fingerprint(), run.world.fingerprint(), "{story}");
    }
}

#[test]
fn a_shrunk_run_is_a_test_that_fails_once_the_program_is_mended() {
    let listed = examples_json();
    for (name, place) in
        [("paxos", 1), ("gossip", 0), ("counter", 0), ("token-ring", 0), ("two-phase-commit", 0)]
    {
        let example = examples::named(name).unwrap();
        let change = &listed.iter().find(|one| one["name"] == name).unwrap()["changes"][place];
        let [from, to, claim] = ["from", "to", "claim"].map(|field| change[field].as_str().unwrap());
        let config =
            Config::of_protocol(Protocol::new(&example.code.replace(from, to), example.nodes), &runtime());
        let mut runs = (1..=1_000).map(|seed| attack(&config, seed).unwrap());
        let broken =
            runs.find(|run| run.system.verdicts().named(claim).is_some()).expect("a seed breaks the claim");
        let mut shrink = Shrink::named(&broken.saved_run(), claim).unwrap();
        while shrink.tried() < 100 && shrink.advance() {}
        let test = shrink.test().unwrap();
        assert!(
            test.contains(&format!("protocol {name}\nchange "))
                && test.contains(&format!("\nexpect \"{claim}\" is broken")),
            "{test}"
        );
        assert_eq!(verdict(&test), "", "{test}");
        let mended: Vec<&str> = test.lines().filter(|line| !line.starts_with("change ")).collect();
        assert!(parse(&mended.join("\n")).unwrap().run().is_err(), "{test}");
    }
}

#[test]
fn a_lesson_is_true_of_the_example_protocol_and_its_challenge_needs_the_change() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../core/scenarios/protocols");
    for example in EXAMPLES {
        let text = std::fs::read_to_string(format!("{folder}/{}.txt", example.name)).unwrap();
        if Source::read(&text, None).unwrap().unwrap().is_ours() {
            continue;
        }
        let unchanged = Protocol::new(example.code, example.nodes);
        let story = Scenario::parse_with(&text, &runtime(), Some(&unchanged)).unwrap();
        let failure =
            story.run().err().unwrap_or_else(|| panic!("{} is solved without its change", example.name));
        assert!(failure.line > story.goal.unwrap().line, "{}, {failure}", example.name);
    }
}
