//! Tests of files as people have them.

use super::*;
use alloc::format;
use alloc::string::{String, ToString};

const EDN: &str = "\
{:process 0, :type :invoke, :f :write, :value 10}
{:process 0, :type :ok, :f :write, :value 10}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 10 }
";

const JSON: &str = r#"[{"process":0,"type":"invoke","f":"write","value":10},
{"process":"0","type":"ok","f":"write","value":10}, {"process":"nemesis","type":"info"},
{"process":1.0,"type":"invoke","f":"read","value":null},
{"process":1,"type":"ok","f":"read","value":1.0E+1}]"#;

const LINES: &str = r#"{"process":0,"call":{"write":10},"called":0.25,"returned":[0.3,"done"]}
{"process":1,"call":"read","called":"0.31","returned":[1e1,{"value":"10"}]}"#;

const ETCD: &str = r#"{"ClientId":3,"Input":{"Type":"range","Range":{"Start":"a"},"Txn":null},"Call":1,"Output":{"Range":{"KVs":null},"Revision":1},"Return":2}"#;

/// Returns the report, or the error.
pub(super) fn report_of(text: impl AsRef<[u8]>, options: &Options) -> String {
    File::read(text.as_ref(), options).map_or_else(
        |why| why,
        |file| {
            let checked = file.check::<()>(u64::MAX, |checker| {
                checker.advance(1_000);
                Ok(())
            });
            checked.unwrap().report()
        },
    )
}

fn describe(bytes: &[u8]) -> Vec<String> {
    File::read(bytes, &Options::default())
        .unwrap()
        .history
        .operations
        .iter()
        .map(ToString::to_string)
        .collect()
}

#[test]
fn a_history_is_the_same_however_it_was_saved() {
    let nemesis = r#"{:process :nemesis, :offsets {"n1" -0.0012}, :e #object[a.B 0x1f "c"], :r [#"\d" ##Inf \( 1/2 #_ 3]}"#;
    for text in [
        format!("({EDN})"),
        format!("```edn\n{nemesis}\n{EDN}```"),
        EDN.replace("10 }", "10.0M :tstag 7}"),
        JSON.into(),
        JSON.replace("invoke", "Invoke").replace("read", "READ"),
        JSON.replace('"', "'").replace("null", "None"),
        LINES.into(),
        format!("[\n{}\n]", LINES.replace('\n', ",\n")),
        "Run 7\nProcess;Type;f;Value\n0;invoke;write;10\n0;ok;write;10\n;;;\n1;invoke;read;\n1;ok;read;\"10.00\"\n".into(),
        "0\t:invoke\t:write\t10\n0\t:ok\t:write\t10\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t10\n".into(),
    ] {
        let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        let [little, big] = [u16::to_le_bytes, u16::to_be_bytes].map(|unit| windows.encode_utf16().flat_map(unit).collect::<Vec<u8>>());
        for bytes in [text.as_bytes(), windows.as_bytes(), text.replace('\n', "\r").as_bytes(), &little, &big] {
            assert_eq!(describe(bytes), ["write 10", "read → 10"], "{text}");
        }
        // A file that is cut off anywhere gets a verdict or an error.
        (0..windows.len()).for_each(|end| _ = report_of(&windows.as_bytes()[..end], &Options::default()));
    }
    assert_eq!(describe(b"process;type;f;value\n0;invoke;write;1.000"), ["write 1.000 → ?"]);
    assert_eq!(describe(b"0 :invoke :write \"caf\xc3\xa9\\ud83d\\ude00\""), ["write café😀 → ?"]);
    // With their bytes replaced, these two values would be equal.
    let refusal = |bytes: &[u8]| File::read(bytes, &Options::default()).unwrap_err();
    assert!(
        refusal(b"0 :invoke :write \"\xe9\"\n0 :ok :write \"\xe8\"").contains("unknown encoding at line 1")
    );
    assert!(refusal(b"0 :invoke :write 1\n\0\0\0\0").contains("line 2 has zero bytes"));
    assert!(
        report_of(LINES.replace("\"10\"", "null"), &Options::default()).starts_with("not linearizable"),
        "0.3 is before 0.31"
    );
}

#[test]
fn numbers_keep_every_digit() {
    for (written, plain) in [
        ("-0.0", "0"),
        ("+.50", "0.5"),
        ("12e-3", "0.012"),
        ("0xff", "255"),
        ("9007199254740993.0", "9007199254740993"),
    ] {
        assert_eq!(number::plain(written).as_deref(), Some(plain));
    }
    assert!(["", "-", ".", "e1", "1.2.3", "1,5", "1e999"].iter().all(|word| number::plain(word).is_none()));
}

#[test]
fn what_a_verdict_rests_on_is_said_and_can_be_changed() {
    let stale = EDN.replace("10 }", "nil}");
    let before = report_of(&stale, &Options::default());
    assert!(before.starts_with("not linearizable") && before.contains("add --nil unknown"), "{before}");
    assert!(
        report_of(&stale, &Options { nil_is_unknown: true, ..Options::default() })
            .starts_with("linearizable")
    );
    assert!(
        report_of("0 :invoke :read nil\n0 :fail :read nil", &Options::default())
            .contains("No operation succeeded")
    );
}

/// Writes the log of one client whose calls all succeed.
fn sequential_history(calls: &[&str]) -> String {
    calls.iter().map(|call| format!("0 :invoke :{call}\n0 :ok :{call}\n")).collect()
}

#[test]
fn a_history_that_fails_only_by_the_assumed_initial_value_is_undecided() {
    for text in [
        sequential_history(&["read 0", "write 3", "read 3"]),
        sequential_history(&["cas [0 1]", "read 1"]),
        sequential_history(&["read [a 0]", "read [b 0]"]),
        format!("1 :invoke :cas [0 1]\n{}1 :ok :cas [0 1]", sequential_history(&["read 1"])),
        // With nil, the open write explains the first read, and the second read is blamed.
        format!("1 :invoke :write 0\n{}", sequential_history(&["read 0", "write 1", "read 0"])),
    ] {
        let report = report_of(&text, &Options::default());
        assert!(report.starts_with("undecided") && report.contains("began with 0\n"), "{report}");
        assert!(report.contains("add --initial='0'"), "{report}");

        for (initial, verdict) in
            [("0.0", "linearizable"), ("nil", "not linearizable"), ("7", "not linearizable")]
        {
            let report = report_of(&text, &Options { initial: Some(initial.into()), ..Options::default() });
            assert!(report.starts_with(verdict) && !report.contains("--initial"), "{report}");
        }
    }
}

#[test]
fn a_wrong_answer_is_blamed_whatever_the_initial_value_was() {
    for (calls, line, is_inferred) in [
        (["read 0", "write 3", "read 0"], 6, true),
        (["write [b 1]", "read [b 2]", "read [a 0]"], 4, true),
        (["read nil", "read 0", "write 3"], 4, false),
        (["read [a 7]", "read [b nil]", "read [c nil]"], 2, false),
    ] {
        let report = report_of(sequential_history(&calls), &Options::default());
        assert!(report.contains(&format!("nothing explains line {line}:")), "{report}");
        assert_eq!(report.contains("The initial value is taken as 0"), is_inferred, "{report}");
    }
}

#[test]
fn what_cannot_be_judged_is_named() {
    for (text, why) in [
        ("", "the history is empty"),
        ("0 :invoke :enqueue 1\n1 :invoke :drain", "a :drain that lists its values"),
        ("[] ; nothing", "the history is empty"),
        ("{:valid? true}", "Jepsen's results.edn"),
        ("JEPSEN\0\0", "Jepsen's test.jepsen"),
        (r#"{"caller":"raft.go:1"}"#, "a trace of etcd's Raft"),
        ("{:process 1 :type :invoke :value [[:append 4 1]]}", "found a transaction"),
        ("{:process 1 :type :invoke :f :txn :value [[:r 9 nil] [:append 9 1]]}", "found a transaction"),
        ("0 :invoke :write [[:w 9 1] [:w 8 1]]", "found a transaction"),
        (
            r#"{"process":0,"type":"invoke","f":"txn","value":[["r",9,null],["w",9,1]]}"#,
            "found a transaction",
        ),
        (&EDN.replace(":value", ":val"), "if `val` or another field has the values"),
        (&LINES.replace("returned", "return"), "if `return` or another field has the answers"),
        (&ETCD.replace("\"Start\"", "\"Prefix\""), "`Prefix` is not a known field"),
        (&ETCD.replace("\"Revision\":1", "\"Revision\":[]"), "a list in place of a whole number"),
    ] {
        let error = File::read(text.as_bytes(), &Options::default()).expect_err(text);
        assert!(error.contains(why), "{error}");
    }
}

#[test]
fn each_model_is_recognised_by_its_calls_and_read_again_as_it_is_written() {
    let log = |calls: &[[&str; 3]]| {
        calls
            .iter()
            .map(|[f, asked, got]| format!("0 :invoke :{f} {asked}\n0 :ok :{f} {got}\n"))
            .collect::<String>()
    };
    for (model, text) in [
(Model::Queue, log(&[["enqueue", "1", "1"], ["drain", "", "[1]"], ["dequeue", "", "nil"]])),
        (Model::Stack, log(&[["push", "1", "1"], ["push", "2", "2"], ["peek", "", "2"], ["pop", "", "2"]])),
        (Model::PriorityQueue, log(&[["insert", "10", ""], ["insert", "9", ""], ["poll", "", "9"]])),
        (Model::Set, log(&[["add", "1", "1"], ["remove", "2", "false"], ["contains", "1", "[1 true]"], ["read", "", "#{1}"]])),
        (Model::Lock, log(&[["acquire", "", ""], ["acquire", "", "false"], ["release", "", ""]])),
        (Model::Etcd, ETCD.into()),
        (Model::KeyValue, r#"<script>const data = [{"History":[{"ClientId":0,"Start":1,"End":2,"Description":"put('x', 'a')"}]}]"#.into()),
    ] {
        let file = File::read(text.as_bytes(), &Options::default()).unwrap();
        assert!(file.model == model && report_of(&text, &Options::default()).starts_with("linearizable"), "{text}");
        let operations = file.history.operations;
        assert_eq!(read(&lines::write(&operations), model).unwrap().operations, operations);
        assert!(model == Model::Etcd || describe(jepsen::write(&operations).as_bytes()) == describe(text.as_bytes()));
    }
    let own = read(&log(&[["move", "{:to :b}", "[1.50 9007199254740993]"]]), Model::Own).unwrap().operations;
    assert_eq!(own[0].to_string(), r#"move {"to":"b"} → [1.5,"9007199254740993"]"#);
    assert_eq!(read(&lines::write(&own), Model::Own).unwrap().operations, own);
}

#[test]
fn a_column_of_keys_is_found_in_any_case_and_leading_zeros_count() {
    let table = "Process,Type,F,Value,Account\n0,invoke,write,007,a\n0,ok,write,007,a\n";
    let options = Options { key: Some("Account".into()), ..Options::default() };
    let file = File::read(table.as_bytes(), &options).unwrap();
    assert_eq!(file.history.operations[0].to_string(), "a: write 007");
}

#[test]
fn a_write_that_ends_with_another_key_is_refused() {
    let text =
        "{:process 0 :type :invoke :f :write :value [1 5]}\n{:process 0 :type :ok :f :write :value [2 5]}";
    assert!(report_of(text, &Options::default()).contains("the key of the call"));
}

#[test]
fn a_client_that_calls_again_before_its_answer_is_saved_as_events_that_can_be_read() {
    let mut operations = File::read(EDN.as_bytes(), &Options::default()).unwrap().history.operations;
    (operations[0].returned, operations[1].process) = (None, 0);
    let mut again = describe(jepsen::write(&operations).as_bytes());
    again.sort();
    assert_eq!(again, ["read → 10", "write 10 → ?"]);
}
