//! A job, and what the page shows of a run, are written as lines of a story and read back unchanged.

use splitbrain::base::time::Time;
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::protocols::mapreduce::user_program::Language;
use splitbrain::protocols::mapreduce::{Engine, Input, Job, Module, Program, Records, Spec};
use splitbrain::scenario::{Directive, Head, Scenario, Shown, write, write_showing};
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};
use splitbrain_script::QuickJs;
use std::rc::Rc;

const CODE: &str =
    "const stop = readFile(\"stop\");\n/*\n---\n*/\nconst map = (_, text, emit) => emit(text, stop);";

#[rustfmt::skip]
const AWKWARD: [&str; 22] = [
    "", " ", "\n", "a\n", "a\n\n", "\na", "a\nb", " a\t", "a  b\u{a0}c", "a\r\nb\r", "---", "a ---", "---\n ---- no newline\n", "a: b",
    "\"a\" \"b\"", "it's", "# a\n> b\nfollow c\n", "\u{feff}a\u{1a}", "a from line 2", "a into 3", "\\\0", "鯨 <b>",
];

fn engine() -> Engine {
    Engine::new(Rc::new(QuickJs))
}

fn run_of(job: Job) -> SavedRun<Monitor> {
    let config = Config { servers: 0, clients: 0, workers: 2, engine: engine(), ..Config::default() };
    let mut run: Timeline<Monitor> = Timeline::open(config).unwrap();
    run.act(Act::Submit { job }).unwrap();
    run.seek(Target { at: Time(3_000_000), step: None }, &mut || true);
    run.saved_run()
}

fn replay(story: &str) -> u64 {
    let mut scenario = Scenario::parse(story).unwrap_or_else(|error| panic!("{error}\n{story}"));
    scenario.config.engine = engine();
    scenario.run().unwrap_or_else(|error| panic!("{error}\n{story}")).timeline.world().fingerprint()
}

/// Returns the story of a job, which must have a `submit` line and take the same steps, also with the line
/// ends of Windows.
fn round_trip(job: Job) -> String {
    let run = run_of(job);
    let story = write(&run, "A").unwrap();
    assert!(story.contains("\nsubmit "), "{story}");
    for text in [&story, &story.replace('\n', "\r\n")] {
        assert_eq!(Some(replay(text)), run.fingerprint, "{text}");
    }
    story
}

fn fox(app: Program) -> Job {
    Job::new(app, 2, [Input::new("a", "the quick\nfox")])
}

fn own_module() -> Module {
    let mut module = Module::new(CODE.into());
    module.files.insert("stop".into(), "the\n".into());
    module
}

#[test]
fn a_written_job_can_be_edited() {
    let spec = Spec {
        records: Records::Lines,
        combine: true,
        skip_bad_records: true,
        ..fox(Program::WordCount).spec().clone()
    };
    let story = round_trip(spec.into());
    let lines =
        "text a ---\nthe quick\nfox\n--- no newline\nsubmit word-count by lines combining skipping into 2\n";
    assert!(story.contains(lines), "{story}");
    replay(&(story.replace("fox", "fox\njumps") + "expect the job counted 3 map-input-records"));
}

#[test]
fn any_text_can_be_an_input_a_name_a_pattern_or_a_parameter() {
    for text in AWKWARD {
        let name = text.replace(['\n', '\r'], "");
        let line = 7.try_into().unwrap();
        let inputs = [("a", text), (&name, "b"), (&name, "b\n"), (&name, text)]
            .map(|(name, text)| [Input::new(name, text), Input::split(name, line, text)]);
        round_trip(Job::new(Program::Grep { pattern: text.into() }, 1, inputs.concat()));
        let mut module = own_module();
        module.params.extend([("k".into(), text.into()), (text.into(), "v".into())]);
        round_trip(fox(module.into()));
    }
}

#[test]
fn an_example_is_named_and_any_other_program_needs_consent() {
    let own_programs = |story: &str| Scenario::parse(story).unwrap().own_job_programs().unwrap();
    assert_eq!(own_programs(&round_trip(fox(own_module().into()))), [CODE]);
    let example =
        round_trip(fox(Module::new(include_str!("../../core/example-jobs/anagrams.js").into()).into()));
    assert!(example.contains("\nsubmit anagrams by files into 2\n"), "{example}");
    assert!(own_programs(&example).is_empty());
}

#[test]
fn an_example_that_states_its_language_is_named_too() {
    let mut module = Module::new(include_str!("../../core/example-jobs/anagrams.js").into());
    module.language = Some(Language::JavaScript);
    let story = round_trip(fox(module.into()));
    assert!(story.contains("\nsubmit anagrams by files into 2 in javascript\n"), "{story}");
    assert!(Scenario::parse(&story.replace("javascript", "java")).is_err());
}

#[test]
fn a_job_that_submit_cannot_express_is_written_without_hashes() {
    let mut module = own_module();
    module.files.insert("unread".into(), "a".into());
    let run = run_of(fox(module.into()));
    let story = write(&run, "A").unwrap();
    assert_eq!(Some(replay(&story)), run.fingerprint);
    assert_ne!(Some(replay(&story.replace("fox", "dog"))), run.fingerprint);
}

#[test]
fn an_input_without_its_text_is_refused_with_the_remedy() {
    let mut run = run_of(fox(Program::WordCount));
    run.acts[0].act = Act::Submit { job: fox(Program::WordCount).without_texts(|_| false) };
    assert!(write(&run, "A").unwrap_err().contains("share this run as a link"));
}

#[test]
fn quotes_are_a_part_of_a_plain_text_and_of_a_followed_key() {
    let story = "title A\nfollow \"\"\ntext \"a\" \"b: c\"";
    assert_eq!(Head::read(story).unwrap().shown.follow.unwrap(), "\"\"");
    let directive = Scenario::parse(story).unwrap().lines.remove(0).directive;
    assert!(matches!(directive, Directive::Text(input) if input.text == Some("c\"".into())));
}

#[test]
fn a_story_carries_what_is_shown() {
    let run = run_of(Job::new(Program::WordCount, 1, [Input::new("a", "follow me\npicture this\n")]));
    let mut shown = Shown::default();
    for key in AWKWARD {
        (shown.picture, shown.select, shown.follow) =
            (Some("flow".into()), Some("W1".into()), Some(key.into()));
        let story = write_showing(&run, "A", &shown).unwrap();
        assert_eq!(Head::read(&story).unwrap().shown, shown);
        assert_eq!(Some(replay(&story)), run.fingerprint);
    }
    let picture = |head| Head::read(head).unwrap().shown.picture.unwrap();
    assert_eq!(["panel kv", "picture logs\npanel kv"].map(picture), ["service", "logs"]);
    let wrong = Scenario::parse("title A\npicture pie").unwrap_err().to_string();
    assert_eq!(wrong, "line 2: `pie` is not a picture: use `ring`, `logs`, `service`, `flow` or `diagram`");
}

#[test]
fn the_sentence_of_a_write_counts_several_messages_to_one_node() {
    let story = "title A\nservers 0\nclients 0\nworkers 1\ntell quiet\ntext a: rain\ntext b: sun\n\
        submit word-count into 1\nwait 10 ms";
    let text = Scenario::parse(story).unwrap().run().unwrap().text;
    assert!(text.contains("The coordinator has saved its state, and now sends the 2 messages"), "{text}");
}
