//! Tests that whatever could change a verdict is used, noted, or refused with its line.

use super::file_tests::report_of;
use super::*;
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;

const YES: &str = "linearizable";
const NO: &str = "not linearizable";

/// Checks how the report or the error begins, and that it has `words`. Without words there must be no note
/// about the reading. No sentence may be repeated.
#[track_caller]
fn check(text: &str, beginning: &str, words: &str) {
    let report = report_of(text, &Options::default());
    let is_plain = |line: &str| {
        !line.starts_with("note") || line.contains("By its calls") || line.contains("the other way")
    };
    let has_words = if words.is_empty() { report.lines().all(is_plain) } else { report.contains(words) };
    assert!(report.starts_with(beginning) && has_words, "{text}\n{report}");

    let mut seen = BTreeSet::new();
    assert!(
        report.lines().flat_map(|line| line.split(". ")).all(|sentence| seen.insert(sentence)),
        "{report}"
    );
}

/// Makes a table of rows that are separated by ` / `.
fn table(columns: &str, rows: &str) -> String {
    format!("process,type,f,{columns}\n{}\n", rows.replace(" / ", "\n"))
}

fn timed(rows: &str) -> String {
    table("value,time", rows)
}

#[test]
fn events_that_stand_client_by_client_are_ordered_by_their_times() {
    let note = "The time goes back at line 4, so the events are ordered by their times";
    check(&timed("0,invoke,read,,500 / 0,ok,read,,600 / 1,invoke,write,1,100 / 1,ok,write,1,200"), NO, note);
    check(
        &timed("0,invoke,read,,500 / 0,ok,read,1,600 / 1,invoke,write,1,100 / 1,ok,write,1,200"),
        YES,
        note,
    );
    // The operations only overlap, and the write never ends.
    check(&timed("0,invoke,read,,0.2 / 0,ok,read,1,0.3 / 1,invoke,write,1,0.1"), YES, note);
    // Each operation was written when it had ended.
    check(
        &timed(
            "0,invoke,read,,2 / 0,ok,read,1,3 / 1,invoke,write,1,1 / 1,ok,write,1,4 / 0,invoke,read,,5 / 0,ok,read,1,6",
        ),
        YES,
        note,
    );
    let log = "2024-05-01 12:00:05,000{GMT}\tINFO\tjepsen.util: 0\t:invoke\t:read\tnil\n\
        2024-05-01 12:00:06,000{GMT}\tINFO\tjepsen.util: 0\t:ok\t:read\tnil\n\
        2024-05-01 12:00:01,000{GMT}\tINFO\tjepsen.util: 1\t:invoke\t:write\t1\n\
        2024-05-01 12:00:02,000{GMT}\tINFO\tjepsen.util: 1\t:ok\t:write\t1\n";
    check(log, NO, "The time goes back at line 3");
}

#[test]
fn equal_times_keep_the_order_of_one_client_and_invent_none_between_two() {
    let late = "2,invoke,write,9,90 / 2,ok,write,9,91";
    check(
        &timed(&format!("{late} / 0,invoke,write,1,1 / 0,ok,write,1,5 / 0,invoke,read,,5 / 0,ok,read,,6")),
        NO,
        "ordered by",
    );
    check(
        &timed(&format!("{late} / 0,invoke,write,1,1 / 0,ok,write,1,5 / 1,invoke,read,,5 / 1,ok,read,,6")),
        YES,
        "ordered by",
    );
}

#[test]
fn a_clock_that_is_read_a_moment_early_does_not_change_the_order_of_a_file() {
    let stale = |time: u32| {
        timed(&format!(
            "1,invoke,read,,10 / 0,invoke,write,1,9 / 1,ok,read,,21 / 0,ok,write,1,20 / 1,invoke,read,,22 / 1,ok,read,1,23 / 0,invoke,read,,{time} / 0,ok,read,,40"
        ))
    };
    check(&stale(30), NO, "");
    check(&stale(22), NO, "The time goes back at line 8, but only so far");
    let by_key = "0,invoke,write,1,5,a / 0,ok,write,1,6,a / 0,invoke,read,,1,b / 0,ok,read,,2,b";
    check(&table("value,time,key", by_key), YES, "");
}

#[test]
fn times_that_contradict_an_order_that_is_meant_are_refused() {
    let goes_back = "a time that goes back";
    let interleaved = "0,invoke,write,1,50 / 0,ok,write,1,60 / 1,invoke,read,,10 / 1,ok,read,1,20 / 0,invoke,read,,70 / 0,ok,read,1,80";
    check(&timed(interleaved), "line 5", goes_back);
    check(&timed("0,invoke,write,1,50 / 0,ok,write,1,40"), "line 3", goes_back);
    // The error is not that a register has no appends.
    check(&timed("0,invoke,write,a,50 / 0,ok,write,a,40 / 0,invoke,append,b,60"), "line 3", goes_back);
    let indexed = "0,invoke,read,,5,0 / 0,ok,read,,6,1 / 1,invoke,write,1,1,2 / 1,ok,write,1,2,3";
    check(&table("value,time,index", indexed), "line 4", "while :index goes up");
    check(
        &timed("0,invoke,read,,5 / 0,ok,read,,6 / 1,invoke,write,1,1 / 1,ok,write,1,"),
        "line 4",
        "events without a time",
    );
    check(&timed("0,invoke,read,,noon / 0,ok,read,,later"), YES, "Line 2: the time is no plain number");
}

#[test]
fn times_that_cannot_be_read_are_refused_unless_the_order_is_known() {
    let stale = "0,invoke,read,,<30> / 0,ok,read,,<40> / 1,invoke,write,2,<10> / 1,ok,write,2,<20>";
    let with = |before: &str, after: &str| timed(&stale.replace('<', before).replace('>', after));
    check(&with("10000", ""), NO, "ordered by their times");
    for (before, after) in [("\"1,000,0", "\""), ("1 000 0", ""), ("", " ms"), ("1:00:", " PM")] {
        check(&with(before, after), "line 2", "remove them if the file's order is right");
    }
    let indexed = "0,invoke,read,,noon,0 / 0,ok,read,,noon,1 / 1,invoke,write,1,later,2";
    check(&table("value,time,index", indexed), YES, "Line 2: the time is no plain number");
}

#[test]
fn the_value_of_a_failed_write_is_not_taken_for_the_initial_value() {
    let read = "1,invoke,read, / 1,ok,read,7";
    for text in [
        table("value", &format!("0,invoke,write,7 / 0,fail,write,7 / {read}")),
        table("value", &format!("0,invoke,cas,[1 7] / {read} / 0,fail,cas,[1 7]")),
        table("value", &format!("0,invoke,cas,[1 7] / {read} / 0,ok,cas,false")),
        table("value", &format!("0,invoke,append,7 / 0,fail,append,7 / {read}")),
        timed("1,invoke,read,,30 / 1,ok,read,7,40 / 0,invoke,write,7,10 / 0,fail,write,7,20"),
    ] {
        check(&text, NO, "A write of 7 failed");
        assert!(!report_of(&text, &Options::default()).contains("--initial"), "{text}");
        assert!(
            report_of(&text, &Options { initial: Some("7".into()), ..Options::default() }).starts_with(YES)
        );
    }

    // These reads cannot have seen the write.
    for rows in [
        &format!("{read} / 0,invoke,write,7 / 0,fail,write,7"),
        "0,invoke,write,[a 7] / 0,fail,write,[a 7] / 1,invoke,read,[b nil] / 1,ok,read,[b 7]",
    ] {
        check(&table("value", rows), "undecided", "If it began empty, add --initial nil");
    }
}

#[test]
fn a_history_that_is_undecided_by_its_ties_says_how_to_let_the_lines_count() {
    for rows in [
        "0,invoke,write,1,5 / 0,ok,write,1,5 / 0,invoke,write,2,5 / 0,ok,write,2,5 / 1,invoke,read,,5 / 1,ok,read,1,5",
        "0,invoke,enqueue,1,5 / 0,ok,enqueue,1,5 / 1,invoke,dequeue,,5 / 1,ok,dequeue,,5",
    ] {
        check(&timed(rows), "undecided", "If the lines are in the right order, add --ignore time.");
        check(&table("value", &rows.replace(",5", "")), NO, "");
    }
}

#[test]
fn a_damaged_line_of_the_text_form_is_refused() {
    for prefix in ["", "INFO  jepsen.util - "] {
        let with =
            |line: &str| format!("{prefix}0 :invoke :write 1\n{prefix}1 :invoke :read nil\n{prefix}{line}\n");
        for line in ["reader :ok :read nil", ":reader :invoke :read nil", "1x :ok :read 1"] {
            check(&with(line), "line 3", "a client's number");
        }
        for line in ["1 ok read 2", "1 ok :read 2", "1 :ok read 2", "1 :ok"] {
            check(&with(line), "line 3", "expected an event such as");
        }
        check(&with(":ok :read 2"), "line 3", "expected");
        check(&with("1 :okay :read 2"), "line 3", ":invoke, :ok, :fail or :info");
        check(&with("1 :ok :read 1 2"), "line 3", "expected one value");
        check(&with("1 :fail :read nil\t2 :invoke :read nil"), "line 3", "one event on a line");
        check(&with("1\t:ok\t:read\tnil\t:not-found"), YES, "Line 3: the text after the value");
        check(&with("1 :ok :read"), YES, "Line 3: the answer has no value");
        check(&with("1\u{a0}:ok\u{a0}:read\u{a0}1 ; fine"), YES, "");
    }
    for line in ["1 ok read 2", "1 :o", "1,ok,read,2", "{:process 1, :type :ok, :f :read, :value 2}"] {
        check(&format!("1 :invoke :read nil\n{line}"), "line 2", "expected an event such as");
    }
}

#[test]
fn other_lines_of_a_log_are_counted_if_they_could_be_events() {
    let log = |line: &str| format!("INFO - 0 :invoke :write 1\n{line}\nINFO - 0 :ok :write 1\n");
    for noise in [
        "INFO - Worker 0 starting",
        "INFO - :nemesis :info :start [1 :ok :x]",
        "  [clojure.lang.RestFn invoke RestFn.java 408]",
        "{:ok-count 3}",
    ] {
        check(&log(noise), YES, "");
    }
    for line in [
        "INFO - 1 ok or more",
        r#"{"process":1,"type":"ok"}"#,
        "INFO - {:count 5 :ok 3}",
        " :op {:process 1 :type :ok :f :read}",
        "  :type :ok,",
    ] {
        check(&log(line), YES, "Line 2: skipped");
    }
    check("Run 7\n# A comment.\n0 :invoke :write 1\n0 :ok :write 1\n...", YES, "Line 1 and 1 more: skipped");
}

#[test]
fn missing_values_are_refused_and_one_that_only_the_answer_has_is_used() {
    for rows in ["0,invoke,write\n0,ok,write", "0,invoke,read\n0,ok,read", "0,invoke,enqueue"] {
        check(&format!("process,type,f\n{rows}"), "line 1", "expected a column or field `value`");
    }
    check("process,type,f\n0,invoke,acquire\n0,ok,acquire", YES, "");
    let values = |rows: &str| table("value", rows);
    check(&values("0,invoke,write, / 0,ok,write,"), YES, "Every value in the file is nil");
    check(
        &values("0,invoke,write,1 / 0,ok,write,1 / 0,invoke,write / 0,ok,write"),
        "line 5",
        "a value in the call or its answer",
    );
    let late = "Line 3: the call has its value only in its answer";
    check(&values("0,invoke,write, / 0,ok,write,1 / 1,invoke,read, / 1,ok,read,"), NO, late);
    check(&values("0,invoke,enqueue / 0,ok,enqueue,1 / 1,invoke,dequeue / 1,ok,dequeue,1"), YES, late);
    check(
        &values("0,invoke,write, / 0,ok,write,1 / 0,invoke,write, / 0,info,write,"),
        "line 4",
        "this call is unclear",
    );
    check(
        &values("0,invoke,write,1 / 0,ok,write,OK / 0,invoke,write, / 0,ok,write,OK"),
        "line 3",
        "this call is unclear",
    );
    check(&values("0,invoke,write,1 / 0,ok,write,2"), YES, "Line 3: the answer has another value");
    check(&values("0,invoke,cas,[1 2] / 0,ok,cas,false"), YES, "taken as refused");
    check(
        r#"{"process":0,"call":"write","value":1,"called":0,"returned":[1,"done"]}"#,
        "line 1",
        "a call with its value",
    );
    check(r#"{"process":0,"call":"read","called":0}"#, YES, "Line 1: there is no field `returned`");
}

/// Makes a table in which one client calls `f` with a key and a value, and gets that value as the answer.
fn calls(calls: &[[&str; 3]]) -> String {
    let rows =
        calls.iter().map(|[f, key, value]| format!("0,invoke,{f},{key},{value}\n0,ok,{f},{key},{value}\n"));
    table("key,value", &rows.collect::<String>())
}

#[test]
fn the_text_of_a_cell_stays_whole() {
    for [first, second, both] in [
        ["\"a \"", "\" b\u{a0}\"", "\"a  b\u{a0}\""],
        ["\" \"", "\"a,\r\n\"\"\"", "\" a,\r\n\"\"\""],
        ["1.0", "1e3", "1.01e3"],
        ["[a]", "\"null\"", "[a]null"],
    ] {
        check(&calls(&[["append", "k", first], ["append", "k", second], ["get", "k", both]]), YES, "");
    }
    check(
        &calls(&[["append", "k", "a "], ["append", "k", "b"], ["get", "k", "a b"]]),
        YES,
        "Line 2 and 1 more: the blanks",
    );
    check(&calls(&[["write", "k", "\"a \""], ["read", "k", "a"]]), NO, "");
    check(&calls(&[["write", "k", " \"a\" "], ["read", " k", "a "]]), YES, "");
    for (text, other) in [("#1 fan", "#2 fan"), (r#""{""a"": 1}""#, r#""{""a"": 2}""#), ("(a)", "[a]")] {
        check(&format!("```csv\n{}```", calls(&[["write", "k", text], ["read", "k", text]])), YES, "");
        check(&calls(&[["write", "k", text], ["read", "k", other]]), NO, "");
    }
    check(&calls(&[["write", "k", "\"a\"b"]]), "line 2", "the end of the cell");
}

#[test]
fn a_list_in_a_cell_has_the_values_that_cells_have() {
    for cell in [r#""{""to"": [null, 1]}""#, "\"{'to': [None, 1]}\"", "{:to [nil 1]}"] {
        let own = read(&calls(&[["move", "k", cell]]), Model::Own).unwrap().operations;
        assert!(format!("{}", own[0]).starts_with(r#"k: move {"to":[null,1]}"#), "{cell}");
    }
    for nil in ["nil", "null", "NULL", "None", "NA", "#N/A", "NaN"] {
        check(&calls(&[["cas", "k", &format!("\"[{nil}, 007]\"")], ["read", "k", "007"]]), YES, "");
    }
    check(
        &calls(&[["write", "k", "a b"], ["cas", "k", "\"['a b', 'None']\""], ["read", "k", "\"None\""]]),
        YES,
        "",
    );
}

#[test]
fn keys_that_are_written_differently_stay_apart() {
    for (key, other) in [("1.1", "1.10"), ("1000", "1e3"), ("1L", "1M")] {
        check(&calls(&[["write", key, "1"], ["read", other, ""]]), YES, "are taken as two keys");
    }
    check(&calls(&[["write", "NA", "1"], ["read", "None", ""]]), YES, "");
    let log = |key: &str| {
        format!(
            "0 :invoke :write [1.1 5]\n0 :ok :write [1.1 5]\n0 :invoke :read [{key} nil]\n0 :ok :read [{key} nil]"
        )
    };
    check(&log("1.10"), YES, "The keys `1.1` and `1.10`");
    check(&log("1.1"), NO, "");
}

#[test]
fn no_part_of_a_file_hides_another() {
    let write = table("value", "0,invoke,write,1 / 0,ok,write,1");
    check(&format!("{write}\u{feff}value,f,type,process\n,read,invoke,1\n2,read,ok,1"), NO, "");
    check(&format!("Run 7\n1,invoke,write,2\n{write}"), "line 2", "an event above them");
    check(&format!("Run 7 ok\n{write}"), YES, "The lines above the names");
    check(&table("value,Value", "0,invoke,write,1,2"), "line 1", "`value` twice");
    check(r#"{:process 0 :type :invoke :f :write :value 1 "value" 2}"#, "line 1", "twice");
    let many: String = (0..40).map(|n| format!(":a{n} 0 ")).collect();
    check(&format!("{{{many} :process 0 :type :invoke :f :write :value 1 :value 2}}"), "line 1", "twice");
    check(":disk :info :fill\n:clock :info :skew\n0 :invoke :write 1", YES, "the events of `:clock`");
    check("{:process :reader :type :invoke :f :read}", "line 1", "a client's number");
    let (call, answer) =
        (r#"{"process":0,"type":"Invoke","f":"read"}"#, r#"{"process":0,"type":"ok","f":"read","value":1}"#);
    check(&format!("{call}; {answer}"), "undecided", "began with 1");
    check(&format!("```json {call} {answer} ```"), "undecided", "began with 1");
    let tables = table("value,table", "0,INVOKE,write,1,a / 1,INVOKE,read,,b / 1,OK,read,1,b");
    check(&tables, "undecided", "add --key table");
    let data = |what: &str| {
        format!(r#"[{{"History":[{{"ClientId":0,"Start":1,"End":2,"Description":"{what}"}}]}}]"#)
    };
    let put = data("put('x', 'a')");
    check(&format!("{put}\n{put}"), "line 1", "the data of one test");
    check(&format!("<script>const data = {put}</script>\n").repeat(2), "line 1", "the data of one test");
    check(&data("put('x', 'a') -> ('ErrLost')"), "No verdict", "ErrLost");
}

#[test]
fn a_value_cannot_add_a_line_to_the_report() {
    let text = "0 :invoke :read nil\n0 :ok :read \"\\u001b[2J\\nlinearizable\"";
    let undecided = report_of(text, &Options::default());
    assert!(undecided.lines().count() == 2 && !undecided.contains('\u{1b}'), "{undecided}");

    let report = report_of(text, &Options { initial: Some("nil".into()), ..Options::default() });
    assert!(report.contains("read → \\u{1b}[2J\\nlinearizable") && !report.contains('\u{1b}'), "{report}");
}
