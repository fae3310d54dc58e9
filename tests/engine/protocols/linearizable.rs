//! `linearizable(…)` in a property.

use super::*;

/// Checks a list of `[name, value, began, ended, answer]`.
fn checked(history: &str, options: &str) -> Run {
    let mut run = Run::of(&format!(
        "for (const name of ['put', 'get', 'cas']) ask(name, () => {{}}); \
         const history = [{history}].map(([name, value, began, ended, answer], index) => \
           ({{ request: `r${{index + 1}}`, by: 'N2', name, value, began, ended, answer, answered: ended > 0 }})); \
         always('p', () => linearizable(history, {{ write: 'put', read: 'get', {options} }}));"
    ));
    run.wait(10);
    run
}

const KEYS: &str = "key: (one) => one.value[0], value: (one) => one.value[1]";

#[test]
fn linearizable_histories_pass() {
    for (history, options) in [
        ("['put', 1, 1], ['get', 0, 2, 3, null], ['get', 0, 4, 5, 1], ['get', 0, 6]", ""),
        ("['put', { a: 1, b: 2 }, 1, 2], ['get', 0, 3, 4, { b: 2, a: 1 }], ['other', 0, 5, 6]", ""),
        (
            "['cas', [0, 1], 1, 2, true], ['cas', [0, 2], 3, 4, false], ['get', 0, 5, 6, 1]",
            "cas: 'cas', initial: 0",
        ),
        ("['put', ['x', 1], 1, 2], ['get', ['y'], 3, 4, null]", KEYS),
    ] {
        assert_eq!(checked(history, options).broken(), [""; 0], "{history}");
    }
}

#[test]
fn a_wrong_answer_or_a_wrong_use_is_explained() {
    for (history, options, words) in [
        (
            "['put', 1, 1, 2], ['put', 2, 3], ['get', 0, 4, 5, null], ['put', 3, 6, 7]",
            "",
            "get (r3) returned the stale value null from N2; it could have returned 1 or 2",
        ),
        (
            "['put', 1, 1], ['get', 0, 2, 3, 1], ['get', 0, 4, 5, null]",
            "",
            "(r3) returned the stale value null",
        ),
        ("['put', 1, 1, 2], ['get', 0, 3, 4, '1']", "", "\"1\" from N2, which no request had written"),
        ("['put', ['x', 1], 1, 2], ['get', ['x'], 3, 4, null]", KEYS, "get of \"x\" (r2)"),
        (
            "['cas', [0, 1], 1, 2, true]",
            "cas: 'cas'",
            "cas from 0 to 1 (r1) returned true from N2; it could have returned false",
        ),
        ("['cas', [0, 1], 1, 2, 'ok']", "cas: 'cas'", "must be true or false"),
        ("['cas', 1, 1]", "cas: 'cas'", "must be [expected, new]"),
        ("['put', 1, 1]", KEYS, "key gives undefined for put 1"),
        ("", "read: 'gte'", "there is no ask(\"gte\", …)"),
        ("", "read: 'put'", "must be different"),
        ("", "inital: 0", "no option \"inital\""),
    ] {
        let broken = checked(history, options).broken().concat();
        assert!(broken.contains(words), "{history} {options}: {broken}");
    }
}

#[test]
fn the_requests_of_a_run_are_checked() {
    let mut run = Run::of(
        "cluster(['A', 'B', 'C']); const s = memory({ x: null });
         ask('put', (x, request) => { s.x = x; answer(request); }); ask('get', (_, request) => answer(request, s.x));
         always('p', () => linearizable(asked, { write: 'put', read: 'get' }));",
    );
    run.ask(N1, "put", "7").wait(200).ask(N1, "get", "null").wait(200).ask(N2, "get", "null").wait(200);
    assert_eq!(run.broken(), ["p: get (r3) returned the stale value null from B; it could have returned 7"]);
}

#[test]
fn a_history_that_is_too_hard_gets_no_verdict() {
    // Each read needs a write of its own, and one is missing. The search tries the equal writes in every
    // combination.
    let history = "...Array.from({ length: 40 }, (_, i) => ['put', i % 2, i + 1]), \
                   ...Array.from({ length: 41 }, (_, i) => ['get', 0, 100 + 2 * i, 101 + 2 * i, i % 2])";
    let run = checked(history, "");
    let claims = run.0.system().claims().unwrap();
    assert_eq!(run.broken(), [""; 0]);
    assert_eq!(claims.undecided().map(|(name, _)| name).collect::<Vec<_>>(), ["p"]);
    assert!(claims.error().unwrap().message.starts_with("cannot tell"));
}

/// The head of a story whose property `p` is too hard to decide.
const UNDECIDED_STORY: &str = "title A
program ---
for (const name of ['put', 'get']) ask(name, () => {});
const puts = Array.from({ length: 40 }, (_, i) => ({ name: 'put', value: i % 2, began: i + 1, answered: false }));
const gets = Array.from({ length: 41 }, (_, i) => ({ name: 'get', began: 100 + 2 * i, ended: 101 + 2 * i, answer: i % 2, answered: true }));
const history = [...puts, ...gets].map((one, i) => ({ request: `r${i + 1}`, by: 'N2', value: 0, ...one }));
always('p', () => linearizable(history, { write: 'put', read: 'get' }));
always('q', () => true);
---
";

#[test]
fn a_story_does_not_hold_with_a_property_that_is_undecided() {
    let failure = |lines: &str| {
        splitbrain_tests::stories::parse(&format!("{UNDECIDED_STORY}{lines}")).unwrap().run().err()
    };
    assert_eq!(failure("check only \"q\"\nwait 10 ms\nexpect \"q\" holds"), None);

    for lines in [
        "wait 10 ms",
        "check only \"q\"\nwait 10 ms\nexpect \"p\" holds",
        "check only \"q\"\nwait 10 ms\nexpect all properties hold",
    ] {
        let failure = failure(lines).expect(lines);
        assert!(failure.why.starts_with("“p” is undecided: cannot tell"), "{failure}");
    }
}
