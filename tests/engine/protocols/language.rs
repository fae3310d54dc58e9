//! What the words of a protocol do.

use super::*;
use splitbrain::describe::describe_step;
use splitbrain::sim::Fault;

const STORE: &str = r#"
const kept = disk({ value: null });
const lost = memory({ value: null, starts: 0 });
start(() => lost.starts++);
ask("put", (value, request) => {
  kept.value = value;
  lost.value = structuredClone(value);
  send(others, "seen", { value });
  answer(request, me);
});
on("seen", ({ value }) => { lost.value = value; });
"#;

#[test]
fn a_crash_takes_the_memory_and_leaves_the_disk() {
    let mut run = Run::of(STORE);
    run.ask(N1, "put", "7").wait(100).act(Fault::Crash { node: N1 });
    assert_eq!([run.field(N1, "kept.value"), run.field(N1, "lost.value")], ["7", "null"]);
    run.act(Fault::Restart { node: N1 }).wait(1);
    assert_eq!([run.field(N1, "kept.value"), run.field(N1, "lost.starts")], ["7", "1"]);
    run.act(Fault::Crash { node: N1 }).act(Fault::Wipe { node: N1 });
    assert_eq!(run.field(N1, "kept.value"), "null");
}

#[test]
fn no_message_leaves_before_the_disk_has_what_its_handler_changed() {
    let mut run = Run::of(STORE);
    run.act(Fault::Stall { node: N1 }).ask(N1, "put", "7").wait(500);
    assert_eq!([run.field(N1, "kept.value"), run.field(N2, "lost.value")], ["7", "null"]);
    run.act(Fault::Unstall { node: N1 }).wait(100);
    assert_eq!(run.field(N2, "lost.value"), "7");
}

#[test]
fn a_value_comes_back_from_state_and_messages_as_it_went_in() {
    let values = [
        r#"{a: [1, 2.5, -0, 1e+21, NaN, -Infinity], "b c": undefined, __proto__: {}, 7: true}"#,
        r#"[, 1, , undefined, , ]"#,
        r#""quote \" slash \\ line \n zero \u0000 é 🐳""#,
        "[[], {}, null, 4294967296]",
    ];
    for value in values {
        let mut run = Run::of(STORE);
        run.ask(N1, "put", value).wait(100);
        // JavaScript puts keys that are numbers first.
        let expected = value.replace(", 7: true", "").replace("{a:", "{7: true, a:");
        assert_eq!([run.field(N1, "kept.value"), run.field(N2, "lost.value")], [&*expected; 2]);
    }
}

#[test]
fn a_request_that_cannot_be_made_says_why_and_changes_nothing() {
    let mut run = Run::of(STORE);
    let mut refusal = |what: &str, value: &str| {
        run.0.act(Act::Request { node: N1, what: what.into(), value: value.into(), once: false }).unwrap_err()
    };
    assert!(
        refusal("put", "red").starts_with("the value cannot be read at `red`: write it as in JavaScript")
    );
    assert!(refusal("put", "[1, 2").contains("at its end"));
    assert!(refusal("put", &"[".repeat(100_000)).contains("cannot be read"));
    assert_eq!(refusal("get", "1"), "`get` is not a request of this protocol: use `put`");
    assert!(run.0.act(Fault::Crash { node: CLIENT }).unwrap_err().contains("the client cannot crash"));
    assert!(run.0.done().is_empty());
}

#[test]
fn a_client_without_an_answer_asks_the_next_node_with_the_same_request() {
    let mut run = Run::of(
        r#"const seen = memory({ requests: [] });
        ask("go", (_, request) => { seen.requests.push(request); if (me === "N1") answer(request, 5); });
        client(100, "N2", "go");
        always("it waits", () => asked.every((one) => !one.answered || (note(one.node, one.by, one.answer, one.waited > 2000), false)));"#,
    );
    run.wait(1_500);
    assert_eq!([N1, N2, N3].map(|node| run.field(node, "seen.requests")), ["[]", r#"["r1"]"#, r#"["r1"]"#]);
    assert_eq!(run.wait(5_000).broken(), ["it waits: N2 N1 5 true"]);
    assert_eq!([N1, N2, N3].map(|node| run.field(node, "seen.requests")), [r#"["r1"]"#; 3]);
}

#[test]
fn timers_run_out_once_unless_they_are_stopped_or_started_again() {
    let mut run = Run::of(
        r#"const rang = memory({ at: [] });
        start(() => { after(100, "a"); after(200, "b"); after(300, "c"); });
        timer("a", () => { rang.at.push(now()); stop("b"); after(500, "c"); });
        timer("b", () => rang.at.push("b"));
        timer("c", () => rang.at.push(now()));"#,
    );
    assert_eq!(run.wait(2_000).field(N1, "rang.at"), "[100, 600]");
}

#[test]
fn chance_differs_between_nodes_steps_seeds_and_lives() {
    let code = r#"const drawn = disk({ all: [] });
        start(() => { drawn.all.push(random(1e9)); after(10, "again"); });
        timer("again", () => drawn.all.push(random(1e9)));"#;
    let mut all: Vec<String> = Vec::new();
    for seed in [1, 2] {
        let mut run = Run(Timeline::open(Config { seed, ..cluster(code, 3) }).unwrap());
        run.wait(100).act(Fault::Crash { node: N1 }).act(Fault::Restart { node: N1 }).wait(100);
        let lists = [N1, N2].map(|node| run.field(node, "drawn.all")).concat();
        all.extend(lists.split(['[', ']', ',', ' ']).filter(|word| !word.is_empty()).map(String::from));
    }
    all.sort();
    all.dedup();
    assert_eq!(all.len(), 2 * (4 + 2));
}

#[test]
fn a_run_that_goes_back_or_takes_another_way_sees_nothing_of_the_one_before() {
    let mut run = Run::of(include_str!("../../../core/example-protocols/paxos.js"));
    let first = run.wait(3_000).0.world().fingerprint();
    assert_ne!(run.field(N3, "learner.chosen"), "null");
    assert_eq!(run.go_to(Time(50_000)).field(N3, "learner.chosen"), "null");
    assert_eq!(run.go_to(Time(3_000_000)).0.world().fingerprint(), first);
    run.go_to(Time(50_000)).act(Fault::Isolate { node: N1 }).act(Fault::Isolate { node: N2 }).wait(5_000);
    assert_eq!(run.field(N3, "learner.chosen"), "null");
    assert_eq!(run.0.mismatch(), None);
}

#[test]
fn a_step_is_told_in_the_names_of_the_protocol() {
    let mut run = Run::of(&STORE.replace("answer(", "note('saving', value); answer("));
    run.ask(N1, "put", "'red'").wait(100);
    let told: Vec<_> = run.0.trace().map(|step| describe_step(step, run.0.system().roster())).collect();
    let has = |text: &str| {
        told.iter().find(|one| one.text.starts_with(text)).unwrap_or_else(|| panic!("{text}: {told:#?}"))
    };
    has(r#"The client asks N1: put "red"."#);
    let handled = has(
        r#"N1 got put "red" from the client. It set kept.value to "red" and lost.value to "red", and sent “seen” to N2 and N3"#,
    );
    assert_eq!((&*handled.changes[0], &*handled.notes[0]), (r#"kept.value null → "red""#, "saving red"));
    has(r#"The client got the answer "N1" to put "red" from N1."#);
}

#[test]
fn a_program_may_have_names_of_its_own_for_the_words_and_constants_of_any_plain_kind() {
    let mut run = Run::of(
        r#"const client = { limit: 2, names: ["a"] }, asked = [];
        function show(value) { return `${value}${client.limit}`; }
        class Pair { constructor(a) { this.a = a; } }
        const state = memory({ a: null, b: null, c: null });
        start(() => { state.a = show(new Pair(1).a); state.b = state.c = client.names; });"#,
    );
    assert_eq!([run.wait(1).field(N1, "state.a"), run.field(N1, "state.c")], [r#""12""#, r#"["a"]"#]);
    assert_eq!(run.broken(), [""; 0]);
}

#[test]
fn a_key_may_have_a_name_that_every_object_inherits_and_a_field_may_hold_a_copy_of_a_state() {
    let mut run = Run::of(
        r#"const other = disk({ x: 1 }), state = memory({ counts: {}, copy: null });
        start(() => { state.counts.constructor = Object.assign(new Error(), { name: "Late" }).name; state.copy = other; });"#,
    );
    assert_eq!(
        [run.wait(1).field(N1, "state.counts"), run.field(N1, "state.copy")],
        [r#"{constructor: "Late"}"#, "{x: 1}"]
    );
}

#[test]
fn the_example_of_the_manual_keeps_its_property() {
    let code = include_str!("../../../docs/addons/protocols.md")
        .split("```")
        .nth(1)
        .unwrap()
        .trim_start_matches("js");
    assert_eq!(Run::of(code).wait(12_000).field(N3, "heard.numbers"), "[7]");
    for seed in 1..=20 {
        assert_eq!(splitbrain::search::protocol::run(&cluster(code, 3), seed).unwrap().broken(), None);
    }
}

#[test]
fn a_saved_run_opens_only_with_an_interpreter_and_takes_the_steps_that_it_took_when_it_was_saved() {
    let mut script =
        splitbrain::sim::timeline::SavedRun::<Monitor>::from_json(include_str!("../../protocols/saved.json"))
            .unwrap();
    assert!(Timeline::from_saved_run(script.clone()).err().unwrap().contains("was not allowed to run"));
    script.config.runtime = cluster("", 1).runtime;
    let (saved, fingerprint) = (script.saved, script.fingerprint);
    let mut run = Timeline::from_saved_run(script).unwrap();
    run.seek(Target { at: saved.at, step: Some(saved.step) }, &mut || true);
    assert_eq!(Some(run.world().fingerprint()), fingerprint);
}
