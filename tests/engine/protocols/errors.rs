//! Every mistake in a protocol ends in a sentence with its line. In each program here, the line to blame ends
//! with `//!`.

use super::*;
use splitbrain::addons::workshop::scripted::ProtocolError;
use splitbrain::search::protocol::trial;
use splitbrain::sim::{Fault, Status};

pub(super) fn assert_blames(code: &str, words: &str, mistake: Option<ProtocolError>) {
    let line = code.lines().position(|line| line.ends_with("//!")).map(|place| place as u32 + 1);
    let mistake = mistake.unwrap_or_else(|| panic!("nothing is wrong with\n{code}"));
    assert!(mistake.message.contains(words) && mistake.line == line, "{mistake} in\n{code}");
}

#[test]
fn a_protocol_that_does_not_load_or_hides_state_is_refused() {
    for (code, words) in [
        ("\nstart(() => { ) }); //!", "SyntaxError"),
        (
            "// let us count\nlet count = 0; //!\nstart(() => count++);",
            "count is a variable outside of all handlers",
        ),
        ("\nvar a = 1, b; //!", "is a variable outside"),
        ("\nlet act = () => 1; //!", "act is a variable outside"),
        ("\nconst blanks = / /g; //!", "remembers its place"),
        (
            "{ let calls = 0;\nstart(() => after(10, 'tick'));\ntimer('tick', () => { if (++calls === 20) throw 'now'; after(10, 'tick'); }); } //!",
            "two runs diverge in timer(\"tick\", …)",
        ),
        ("\nconst seen = new Set(); //!", "seen holds a Set"),
        ("\nconst box = { inner: [new Map()] }; //!", "box holds a Map"),
        ("function* count() {}\nconst numbers = count(); //!", "numbers holds a Generator"),
        (
            "\nconst state = disk({ votes: new Set() }); //!",
            "votes holds a Set, which is no plain data: use a list",
        ),
        ("\nconst state = disk([]); //!", "disk takes an object"),
        (
            "const state = disk({ a: 1 });\nconst first = state.a; //!",
            "differs from node to node: use it in a handler",
        ),
        ("\nsend(nodes, 'a'); //!", "send works only in a handler"),
        ("on('a', () => {});\non('a', () => {}); //!", "there is on(\"a\", …) already"),
        ("\non('a b', () => {}); //!", "takes a name"),
        ("\non('a'); //!", "a function is missing"),
        ("\non('a', async () => {}); //!", "a handler cannot wait"),
        ("\nclient(1, 'N1', 'put'); //!", "client: there is no ask(\"put\", …)"),
        (
            "ask('put', () => {});\nclient(1, 'N4', 'put'); //!",
            "there is no node \"N4\"; the nodes are \"N1\" to \"N3\"",
        ),
        ("\nwhile (true); //!", "it ran for too long"),
        ("\nDate.now(); //!", "now() gives"),
        (
            "const state = memory({ id: 0 });\nconst next = (() => { let n = 0; return () => ++n; })();\n\
             start(() => after(10, 'tick'));\ntimer('tick', () => { state.id = next(); }); //!",
            "two runs diverge in timer(\"tick\", …)",
        ),
        (
            // One handler writes and another reads, so a call that is only repeated at once gives the same
            // answer.
            "const state = memory({ seen: null });\n{ let shared = 0;\nstart(() => { after(10, 'read'); after(20, 'write'); });\n\
             timer('read', () => { state.seen = shared; }); //!\ntimer('write', () => { shared = 1; }); }",
            "two runs diverge in timer(\"read\", …)",
        ),
    ] {
        assert_blames(code, words, trial(&cluster(code, 3)).err());
    }
}

/// Lines that are wrong in a handler, each with the words that say why.
const IN_A_HANDLER: &[(&str, &str)] = &[
    ("while (true);", "it ran for too long"),
    ("while (state.a < 1) state.b++;", "it ran for too long"),
    ("for (;;) try { while (true); } catch {}", "it ran for too long"),
    ("const again = () => again() + 1; again();", "the limit of Splitbrain's interpreter on nesting"),
    ("state.a = 'x'.repeat(10e6);", "state.a is too large"),
    ("state.a = 'x'.repeat(40e3); state.b = 'y'.repeat(30e3);", "state.a is too large"),
    ("for (let i = 0; i < 1e6; i++) send(others, 'ping');", "too much in one step"),
    ("send(me, 'ping', 'x'.repeat(1e5));", "the message is too large"),
    ("Date.now();", "there is no real clock here"),
    ("Math.random();", "use random(n)"),
    ("setTimeout(() => {}, 1);", "after(100, \"name\") starts a timer"),
    ("fetch('/');", "nodes reach only each other"),
    ("state.a = state.b = [];", "hold the same list"),
    ("state.a = Array(2).fill({});", "state.a holds the same object twice"),
    ("shared.push(1);", "what stands outside of the handlers is constant"),
    ("globalThis.hidden = 1;", "what stands outside of the handlers is constant"),
    ("Array.prototype.hidden = 1;", "what stands outside of the handlers is constant"),
    ("helper.hidden = 1;", "what stands outside of the handlers is constant"),
    ("state.a = new Map();", "state.a holds a Map"),
    ("state.a = { f() {} };", "state.a holds a function"),
    ("state.a = new (class Vote {})();", "state.a holds a Vote"),
    ("state.a = []; state.a.N1 = true;", "a list with a key that is no index"),
    ("const loop = {}; loop.loop = loop; send(me, 'ping', loop);", "the message holds itself"),
    ("state.c = 1;", "state has no field c: it has a, b"),
    ("if (state.c) note('never');", "state has no field c"),
    ("send(me, 'pong');", "send: there is no on(\"pong\", …)"),
    ("send('N9', 'ping');", "there is no node \"N9\""),
    ("reply('ping');", "reply works only while a message is handled"),
    ("answer(null);", "null is no request"),
    ("after(0.5, 'tick');", "after takes whole milliseconds"),
    ("everywhere(() => 1);", "a node knows only its own state"),
    ("memory({});", "belongs outside of all handlers"),
    ("throw new Error('no quorum');", "Error: no quorum"),
];

#[test]
fn a_handler_with_an_error_crashes_its_node_and_the_others_go_on() {
    for (line, words) in IN_A_HANDLER {
        let code = format!(
            "const state = memory({{ a: 0, b: 0 }}), shared = [], helper = () => 1;\non('ping', () => {{}});\nstart(() => after(10, 'tick'));\n\
             timer('tick', () => {{\nif (me !== 'N2') {{ state.b++; return after(10, 'tick'); }}\n{line} //!\n}});"
        );
        assert_blames(&code, words, trial(&cluster(&code, 3)).unwrap());
        let mut run = Run::of(&code);
        run.wait(25).act(Fault::Restart { node: N2 }).wait(30);
        assert_eq!((run.0.world().status(N2), &*run.field(N1, "state.b")), (Status::Down, "5"), "{line}");
        let [broken] = &run.broken()[..] else { panic!("{line}: {:?}", run.broken()) };
        assert!(
            broken.starts_with("no node fails: N2 crashed: line 6: ") && broken.contains(words),
            "{broken}"
        );
    }
}

#[test]
fn an_error_without_a_line_of_its_own_has_that_of_its_handler_or_property() {
    for (code, words) in [
        ("\neventually('a list', () => everywhere(() => true)); //!", "add .every(Boolean)"),
        ("\nstart(() => { //!\nthrow 'only a text';\n});", "only a text"),
        ("\nstart(() => { //!\nPromise.resolve().then(() => {});\n});", "there are no promises"),
        ("const later = async () => missing;\nstart(() => { //!\nlater();\n});", "there are no promises"),
        (
            "start(() => send(nodes, 'more'));\non('more', () => { //!\nsend(nodes, 'more');\n});",
            "messages that cause more messages",
        ),
    ] {
        assert_blames(code, words, trial(&cluster(code, 3)).unwrap());
    }
}

#[test]
fn a_handler_near_the_limit_of_steps_ends_the_same_whatever_ran_before() {
    // N1 first uses a part of the interpreter's unit of steps, which differs from run to run.
    let code = "ask('warm', (n, r) => { for (let i = 0; i < n; i++); answer(r); }); ask('work', (n, r) => { for (let i = 0; i < n; i++); answer(r); });";
    let fails = |warm: u32, work: u32| {
        let mut run = Run::of(code);
        !run.ask(N1, "warm", &warm.to_string())
            .wait(100)
            .ask(N2, "work", &work.to_string())
            .wait(100)
            .broken()
            .is_empty()
    };
    let (mut passes, mut too_much) = (1, 2_000_000);
    while too_much - passes > 1 {
        let middle = (passes + too_much) / 2;
        *if fails(0, middle) { &mut too_much } else { &mut passes } = middle;
    }
    for warm in [1_000, 2_500, 4_000] {
        assert!(!fails(warm, passes) && fails(warm, too_much), "{passes} rounds after {warm}");
    }
}

#[test]
fn a_cluster_that_cannot_run_a_protocol_says_why() {
    let why = |config| Timeline::<Monitor>::open(config).err().unwrap();
    assert_eq!(why(cluster("", 26)), "26 nodes cannot run a protocol: use 1 to 25");
    assert!(why(cluster(&" ".repeat(70_000), 3)).contains("70000 bytes"));
    assert!(why(Config { servers: 3, ..cluster("", 3) }).contains("no other nodes"));
}
