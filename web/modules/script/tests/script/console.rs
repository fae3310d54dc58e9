//! What a program prints, and that printing changes no answer.

use serde_json::{Value, json};
use splitbrain::protocols::mapreduce::script::{Call, Level};
use splitbrain_script::{answer, run_with_console};

const MAP: Call<'_> = Call::Map { records: &[("a", "one"), ("b", "two")], skipping: false };

fn with_map(body: &str) -> String {
    format!(
        "function map(key, value, emit) {{ {body} }}\nfunction reduce(key, values) {{ console.warn(values); return 0 }}"
    )
}

#[test]
fn each_line_names_its_record_and_comes_once() {
    let code = with_map("console.log(key, value); emit(key, 1)") + "\nconsole.info('loaded')";
    let (answer, printed) = run_with_console(&code, &MAP);
    let lines: Vec<_> = printed.lines.iter().map(|line| (line.record, line.level, &*line.text)).collect();
    assert_eq!(
        lines,
        [(None, Level::Info, "loaded"), (Some(0), Level::Log, "a one"), (Some(1), Level::Log, "b two")]
    );
    assert_eq!(answer, run_with_console(&with_map("emit(key, 1)"), &MAP).0);
    let reduce = Call::Reduce { groups: &[("a", vec!["1", "x"])], skipping: false };
    let line = &run_with_console(&code, &reduce).1.lines[1];
    assert_eq!((line.record, line.level, &*line.text), (Some(0), Level::Warn, "[ 1, 'x' ]"));
}

#[test]
fn values_look_as_in_node() {
    for (value, text) in [
        ("", ""),
        ("1.5, -0, 2n, null, undefined, NaN, Symbol('s')", "1.5 -0 2n null undefined NaN Symbol(s)"),
        ("{ a: [], 'b c': { d: 'x\\n' } }", r"{ a: [], 'b c': { d: 'x\n' } }"),
        ("new Map([['a', 1]]), new Set([1, 2])", "Map(1) { 'a' => 1 } Set(2) { 1, 2 }"),
        ("map, /a/g, new TypeError('no')", "[Function: map] /a/g TypeError: no"),
        ("(a => (a.push(a), a))([]), [[[[[1]]]]]", "[ [Circular] ] [ [ [ [ [Array] ] ] ] ]"),
        (
            "{ get a() { throw 1 }, toString() { throw 1 } }",
            "{ a: [Getter], toString: [Function: toString] }",
        ),
        (r"'\ud800'", "\u{fffd}"),
    ] {
        let (answer, printed) = run_with_console(&with_map(&format!("console.log({value})")), &MAP);
        assert!(answer.is_ok(), "{value}: {answer:?}");
        assert_eq!(printed.lines[0].text, text);
    }
}

#[test]
fn lines_are_limited_in_number_and_length() {
    let code =
        with_map("console.log(Array(1e9)); for (let i = 1; i < 600; i++) console.log('é'.repeat(2000))");
    let (answer, printed) = run_with_console(&code, &MAP);
    assert!(answer.is_ok(), "{answer:?}");
    assert_eq!((printed.lines.len(), printed.omitted), (1000, 200));
    assert!(printed.lines.iter().all(|line| line.text.len() <= 1003 && line.text.ends_with('…')));
}

#[test]
fn a_request_gets_the_lines_only_if_it_asks_even_after_a_failure() {
    let code = with_map("console.error(value); throw 1");
    let ask = |request: Value| serde_json::from_str::<Value>(&answer(&request.to_string())).unwrap();
    let quiet = ask(json!({ "code": code, "call": MAP }));
    assert_eq!(quiet.as_object().unwrap().keys().collect::<Vec<_>>(), ["failed"]);
    let printed = json!({ "lines": [{ "record": 0, "level": "error", "text": "one" }], "omitted": 0 });
    let told = ask(json!({ "code": code, "call": MAP, "console": true }));
    assert_eq!(told, json!({ "failed": quiet["failed"], "printed": printed }));
}

#[test]
fn a_program_may_have_a_console_of_its_own() {
    for declaration in ["const", "var"] {
        let code = format!("{declaration} console = {{ log() {{}} }}\n{}", with_map("console.log(1)"));
        let (answer, printed) = run_with_console(&code, &MAP);
        assert!(answer.is_ok() && printed.lines.is_empty());
    }
}
