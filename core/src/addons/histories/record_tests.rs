//! Tests of records of tests: pages as Porcupine writes them, in both formats of times, with everything in
//! them invented.

use super::operation_text::{self, ParsedOperation};
use super::record::{Kind, Record, Times, is_this_format, read};
use crate::check::linearizable::{Call, Model, Reply, check};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

fn page(data: &str) -> String {
    format!(
        "<!doctype html>\n<script>\nfunction render(data) {{}}\nconst data = {data}\n\nrender(data)\n</script>"
    )
}

/// A test of the key/value service. `Start` and `End` are ranks.
fn service() -> String {
    page(
        r##"{"Partitions":[{"History":[
{"ClientId":0,"Start":200,"OriginalStart":"1700000000001000000","End":300,"OriginalEnd":"1700000000003000000","Description":"put('x', 'a', '0') -> ('OK')","Metadata":""},
{"ClientId":-1,"Start":500,"OriginalStart":"1700000000005000000","End":600,"OriginalEnd":"1700000000009000000","Description":"get('x') -> ('a', '1', 'OK')","Metadata":""}
],"PartialLinearizations":[],"Largest":{}}],
"Annotations":[
{"ClientId":0,"Tag":"$ Test Info","Start":0,"End":0,"Description":"TestBasic4B (5 servers)","Details":"TestBasic4B (5 servers)","Annotation":true,"TextColor":"","BackgroundColor":"#FAFAFA"},
{"ClientId":0,"Tag":"Server 2","Start":400,"End":400,"Description":"stepped down","Details":"term 7","Annotation":true,"TextColor":"","BackgroundColor":"#FFF176"}
]}"##,
    )
}

/// A test of Raft, which has only annotations.
const ELECTION: &str = r##"{"Partitions":[],"Annotations":[
{"Tag":"$ Failure","Start":200,"End":400,"Description":"partition = [0] [1 2]","Details":"partition = [0] [1 2]"},
{"Tag":"$ Failure","Start":0,"End":100,"Description":"","Details":""},
{"Tag":"$ Test Info","Start":0,"End":0,"Description":"TestReElection3A (3 servers)"},
{"Tag":"$ Checker","Start":100,"End":300,"Description":"no leader","Details":"looked for a leader: no leader","BackgroundColor":"#FFCDD2"},
{"Tag":"$ Failure","Start":500,"End":700,"Description":"partition = [0 1] / crash = [2]"},
{"Tag":"$ Checker","Start":600,"End":600,"Description":"one leader","BackgroundColor":"#C8E6C9"},
{"Tag":"$ Test Info","Start":800,"End":800,"Description":"test failed"}]}"##;

#[test]
fn a_page_has_operations_with_their_times_and_notes_between_them() {
    let Record { test, clients, bars, history, notes, times } = read(&service()).unwrap();
    assert_eq!((test.as_deref(), &clients[..], times), (Some("TestBasic4B"), &[-1, 0][..], Times::Estimated));
    let (model, operations) = history.unwrap();
    let descriptions: Vec<String> = operations.iter().map(ToString::to_string).collect();
    assert_eq!(descriptions, ["x: put a at version 0", "x: read → a (version 1)"]);
    assert_eq!((bars[0].client, bars[1].client), (1, 0));
    assert_eq!(bars[1].called - bars[0].called, 4_000_000);
    assert_eq!(check(&operations, model, 100).is_linearizable(), Some(true));
    let [first, own] = &notes[..] else { panic!("{notes:?}") };
    assert_eq!((first.kind, first.from, first.details.as_str()), (Kind::Test, 0, ""));
    assert_eq!((own.kind, own.tag.as_str(), own.details.as_str()), (Kind::Own, "Server 2", "term 7"));
    // Its time is not on the page: only that it is between the answer of the put and the call of the read.
    assert_eq!(own.from, bars[0].returned + 1_000_000);
}

#[test]
fn a_page_of_before_has_times_where_there_are_ranks_today() {
    let old = page(
        r#"{"Partitions":[{"History":[{"ClientId":3,"Start":1700000000001000000,"End":1700000000004000000,"Description":"append('x', 'a')"}]}],
"Annotations":[{"Tag":"S0","Start":1700000000002000000,"End":1700000000002000000,"Description":"leader"}]}"#,
    );
    let record = read(&old).unwrap();
    assert_eq!(
        (record.bars[0].called, record.bars[0].returned, record.notes[0].from),
        (0, 3_000_000, 1_000_000)
    );
    assert_eq!((record.history.unwrap().0, record.times), (Model::KeyValue, Times::Exact));
}

#[test]
fn a_test_of_raft_has_only_notes_and_an_order() {
    let record = read(&page(ELECTION)).unwrap();
    assert_eq!(
        (record.test.as_deref(), record.times, record.bars.len()),
        (Some("TestReElection3A"), Times::Order, 0)
    );
    let descriptions: Vec<(u64, Kind, &str)> =
        record.notes.iter().map(|note| (note.from, note.kind, note.text.as_str())).collect();
    assert_eq!(
        descriptions,
        [
            (0, Kind::Test, "TestReElection3A (3 servers)"),
            (1, Kind::Failed, "no leader"),
            (2, Kind::Fault, "partition = [0] [1 2]"),
            (4, Kind::Fault, "healed: no partition and no crash"),
            (5, Kind::Fault, "partition = [0 1] / crash = [2]"),
            (6, Kind::Passed, "one leader"),
            (8, Kind::Test, "test failed"),
        ]
    );
}

#[test]
fn a_fault_has_healed_if_a_client_calls_after_it() {
    let describe = |end: u32| {
        let fault =
            format!(r#""Annotations":[{{"Tag":"$ Failure","Start":300,"End":{end},"Description":"crash"}},"#);
        let record = read(&service().replace("\"Annotations\":[", &fault)).unwrap();
        record
            .notes
            .iter()
            .filter(|note| note.kind == Kind::Fault)
            .map(|note| note.text.clone())
            .collect::<Vec<_>>()
    };
    assert_eq!(describe(450), ["crash", "healed: no partition and no crash"]);
    assert_eq!(describe(600), ["crash"]);
}

#[test]
fn descriptions_of_all_years_are_understood() {
    let describe = |text: &str| {
        operation_text::read(text).map(|ParsedOperation { key, call, reply }| (key, call, reply))
    };
    let x = || Some("x".into());
    let put = |version| Call::Put(Some("a, b".into()), version);
    for (text, call, reply) in [
        ("put('x', 'a, b', '3') -> ('OK')", put(3), Reply::Done),
        ("put('x', 'a, b', '3') -> ('ErrVersion')", put(3), Reply::Refused),
        ("put('x', 'a, b', '3') -> ('ErrMaybe')", put(3), Reply::Maybe),
        ("put('x', 'a, b', '3') -> ('ErrNoKey')", put(3), Reply::Value(None)),
        ("get('x') -> ('it's', '2', 'OK')", Call::Read, Reply::Versioned("it's".into(), 2)),
        ("get('x') -> ('v', '1', OK)", Call::Read, Reply::Versioned("v".into(), 1)),
        ("get('x') -> ('', '0', 'ErrNoKey')", Call::Read, Reply::Value(None)),
        ("get('x') -> 'x 0 0 y'", Call::Read, Reply::Value(Some("x 0 0 y".into()))),
        ("put('x', 'a')", Call::Write(Some("a".into())), Reply::Done),
        ("append('x', 'a')", Call::Append("a".into()), Reply::Done),
    ] {
        assert_eq!(describe(text), Some((x(), call, reply)), "{text}");
    }
    assert_eq!(describe("put('3')"), Some((None, Call::Write(Some("3".into())), Reply::Done)));
    let unclear = [
        "",
        "<invalid>",
        "put(",
        "get('x')",
        "put('x', 'a', 'b', 'c')",
        "put('x', 'a', '1') -> ('ErrWrongGroup')",
    ];
    for text in unclear {
        assert_eq!(describe(text), None, "{text}");
    }
}

#[test]
fn a_history_is_not_judged_without_an_operation_that_is_not_understood() {
    for (text, first) in [
        (service().replace("get('x') -> ('a', '1', 'OK')", "scan('x')"), "scan('x')"),
        // A test has one service: this put belongs to the older one.
        (service().replace("put('x', 'a', '0') -> ('OK')", "put('x', 'a')"), "put('x', 'a')"),
    ] {
        let record = read(&text).unwrap();
        let unclear = record.history.unwrap_err();
        assert_eq!((record.bars.len(), unclear.count, unclear.first.as_str()), (2, 1, first));
        assert!(unclear.to_string().starts_with("No verdict. One description is not understood"));
    }
}

#[test]
fn what_is_no_record_is_refused_with_what_would_be_one() {
    assert!(
        is_this_format(&service())
            && is_this_format("{\"Partitions\":[]}")
            && !is_this_format("{:process 0}")
    );
    for (text, expected, found) in [
        ("<html>const data = 7</html>".into(), "`const data = {…}`", "a page without it"),
        (
            page("{\"Partitions\":[{\"History\":[{\"ClientId\":0}]}]}"),
            "the data of Porcupine's page",
            "Partitions[0].History[0]",
        ),
        (page("{\"Partitions\":["), "the data of Porcupine's page", "in `Partitions[0]`: expected value"),
        (service().replace("1700000000009000000", "soon"), "whole numbers", "another text"),
        (
            service().replace("1700000000009000000", "1700000000004000000"),
            "operations that end after",
            "before",
        ),
        (
            service().replace("1700000000009000000", "1900000000000000000"),
            "times within fifty days",
            "further apart",
        ),
    ] {
        let wrong = read(&text).expect_err(&text);
        assert!(wrong.expected.contains(expected) && wrong.found.contains(found), "{wrong}");
    }
}
