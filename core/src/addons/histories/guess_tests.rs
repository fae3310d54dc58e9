//! Tests that no guess decides a verdict, and that the option which the report names settles it.

use super::file_tests::report_of;
use super::*;
use crate::check::linearizable::Specification;
use alloc::format;
use alloc::string::String;

const YES: &str = "linearizable";
const NO: &str = "not linearizable";

/// Makes a table of rows that are separated by ` / `.
fn table(columns: &str, rows: &str) -> String {
    format!("process,type,f,{columns}\n{}\n", rows.replace(" / ", "\n"))
}

/// Makes a table in which one client makes calls such as `write 1`, and gets their values as the answers.
fn sequential_history(calls: &[&str]) -> String {
    let rows = calls.iter().map(|call| {
        let (f, value) = call.split_once(' ').unwrap();
        format!("0,invoke,{f},{}\n0,ok,{f},{value}\n", if matches!(f, "read" | "poll") { "" } else { value })
    });
    table("value", &rows.collect::<String>())
}

/// Parses options such as `--key k --ignore id`.
fn options(words: &str) -> Options {
    let mut options = Options::default();
    let words: Vec<&str> = words.split_whitespace().collect();
    for pair in words.chunks(2) {
        let value = String::from(pair[1]);
        match pair[0] {
            "--key" => options.key = Some(value),
            "--time" => options.time = Some(value),
            "--ignore" => options.ignore = Some(value),
            "--values" => options.values = Values::named(&value),
            "--model" => options.model = model_named(&value),
            other => panic!("{other}"),
        }
    }
    options
}

/// Checks that the file is undecided for the `reason`, and that the report names each option, which then
/// gives its verdict.
#[track_caller]
fn is_undecided(text: &str, reason: &str, remedies: &[(&str, &str)]) {
    let report = report_of(text, &Options::default());
    let headline = report.lines().next().unwrap();
    assert!(headline.starts_with("undecided") && headline.ends_with(reason), "{text}\n{report}");
    for (option, verdict) in remedies {
        assert!(report.contains(&format!("add {option}.")), "{report}");
        let settled = report_of(text, &options(option));
        assert!(settled.starts_with(verdict), "{text}\n{option}\n{settled}");
    }
}

#[track_caller]
fn is_decided(text: &str, verdict: &str) {
    let report = report_of(text, &Options::default());
    assert!(report.starts_with(verdict), "{text}\n{report}");
}

#[test]
fn a_verdict_that_depends_on_times_under_another_name_is_undecided() {
    let stale = "0,invoke,write,1,1 / 0,ok,write,1,2 / 0,invoke,read,,7 / 0,ok,read,1,8 / 1,invoke,write,2,3 / 1,ok,write,2,4";
    let remedies = [("--time timestamp", NO), ("--ignore timestamp", YES)];
    is_undecided(&table("value,Timestamp", stale), "the field `timestamp` may be the time", &remedies);

    let correct = r#"{"process":0,"type":"invoke","f":"read","value":null,"At":"2024-05-01T12:00:05Z"}
        {"process":0,"type":"ok","f":"read","value":2,"At":"2024-05-01T12:00:06Z"}
        {"process":1,"type":"invoke","f":"write","value":2,"At":"2024-05-01T12:00:01Z"}
        {"process":1,"type":"ok","f":"write","value":2,"At":"2024-05-01T12:00:02Z"}"#
        .replace("read", "dequeue")
        .replace("write", "enqueue");
    is_undecided(&correct, "the field `At` may be the time", &[("--time At", YES), ("--ignore At", NO)]);
}

#[test]
fn times_under_another_name_that_cannot_be_used_do_not_leave_the_verdict_to_the_lines() {
    let unreadable = "0,invoke,read,,30 ms / 0,ok,read,,40 ms / 1,invoke,write,2,10 ms / 1,ok,write,2,20 ms";
    let contradicting = "0,invoke,write,1,50 / 0,ok,write,1,60 / 1,invoke,read,,10 / 1,ok,read,1,20 / 0,invoke,read,,70 / 0,ok,read,1,80";
    for rows in [unreadable, contradicting] {
        is_undecided(
            &table("value,ts", rows),
            "may be the time",
            &[("--time ts", "line "), ("--ignore ts", YES)],
        );
    }
}

#[test]
fn a_verdict_that_depends_on_a_key_under_another_name_is_undecided() {
    let stale = "0,invoke,write,x,1 / 0,ok,write,x,1 / 0,invoke,write,y,2 / 0,ok,write,y,2 / 1,invoke,read,x, / 1,ok,read,x,2";
    is_undecided(
        &table("k,value", stale),
        "the field `k` may be the key",
        &[("--key k", NO), ("--ignore k", YES)],
    );

    let correct = r#"{"process":0,"call":{"write":1},"called":0,"returned":[1,"done"],"row":7}
        {"process":0,"call":"read","called":2,"returned":[3,{"value":null}],"row":8}"#;
    is_undecided(correct, "the field `row` may be the key", &[("--key row", YES), ("--ignore row", NO)]);
}

#[test]
fn a_key_and_a_time_that_only_matter_together_are_found() {
    // By the lines, the read precedes the write of x. With one key, it follows the write of nil.
    let rows = "0,invoke,read,,x,7 / 0,ok,read,,x,8 / 1,invoke,write,1,x,1 / 1,ok,write,1,x,2 / 1,invoke,write,,y,3 / 1,ok,write,,y,4";
    let text = table("value,k,ts", rows);
    is_undecided(&text, "the field `k` may be the key", &[("--key k", "undecided"), ("--ignore k", YES)]);
    assert!(report_of(&text, &options("--key k --time ts")).starts_with(NO));
}

#[test]
fn a_remedy_keeps_the_fields_that_are_ignored_already() {
    let text =
        table("value,a,b", "0,invoke,write,1,x,x / 0,ok,write,1,x,x / 0,invoke,read,,y,y / 0,ok,read,1,y,y");
    assert!(report_of(&text, &options("--ignore a")).contains("add --ignore a,b."));
    assert!(report_of(&text, &options("--ignore a,B")).starts_with(YES));
}

#[test]
fn fields_on_which_the_verdict_does_not_depend_leave_it_standing() {
    for (last_read, verdict) in [(5, YES), (4, NO)] {
        let mut rows = String::new();
        for value in 1..=5 {
            let seen = if value == 5 { last_read } else { value };
            rows += &format!(
                "0,invoke,write,{value},w{value},{value}1,{value}1,run / 0,ok,write,{value},w{value},{value}2,{value}1,run / \
                 1,invoke,read,,r{value},{value}3,{value}2,run / 1,ok,read,{seen},r{value},{value}4,{value}2,run / "
            );
        }
        is_decided(&table("value,request,timestamp,number,test", &rows), verdict);
    }

    // A file that has keys and times is not searched for others.
    let rows =
        "0,invoke,write,1,x,1,a,9 / 0,ok,write,1,x,2,a,10 / 1,invoke,read,,x,3,b,1 / 1,ok,read,1,x,4,b,2";
    is_decided(&table("value,key,time,host,local", rows), YES);
}

#[test]
fn keys_that_are_never_used_twice_can_still_explain_a_failure() {
    let pair =
        |n| format!("0,invoke,write,1,w{n} / 0,ok,write,1,w{n} / 0,invoke,read,,r{n} / 0,ok,read,,r{n} / ");
    let text = table("value,k", &(0..5).map(pair).collect::<String>());
    is_undecided(&text, "may be the key", &[("--key k", YES), ("--ignore k", NO)]);
}

#[test]
fn answers_that_may_be_in_another_field_leave_the_verdict_undecided() {
    let read = table("value,result", "0,invoke,read,, / 0,ok,read,,7");
    is_undecided(&read, "the field `result` may have the answers", &[("--ignore result", YES)]);
    let cas = table(
        "value,swapped",
        "0,invoke,write,1, / 0,ok,write,1, / 0,invoke,cas,[5 6], / 0,ok,cas,[5 6],false",
    );
    is_undecided(&cas, "the field `swapped` may have the answers", &[("--ignore swapped", NO)]);
}

#[test]
fn a_verdict_that_depends_on_whether_the_clock_wrapped_is_undecided() {
    let with = |[a, b, c, d]: [&str; 4], seen: &str| {
        table(
            "value,time",
            &format!("0,invoke,write,1,{a} / 0,ok,write,1,{b} / 1,invoke,read,,{c} / 1,ok,read,{seen},{d}"),
        )
    };
    for (times, reason) in [
        (["23:59:50", "23:59:55", "00:00:05", "00:00:06"], "the times may pass midnight"),
        (["12:59:50", "12:59:55", "1:00:05", "1:00:06"], "the times may pass midnight"),
        (["4294967290", "4294967294", "5", "6"], "the times may have wrapped"),
        (["2147483640", "2147483645", "-2147483640", "-2147483630"], "the times may have wrapped"),
    ] {
        is_undecided(&with(times, ""), reason, &[("--ignore time", NO)]);
    }

    // Sorting by the time of day has put the stale read first.
    let sorted =
        "1,invoke,read,,00:00:05 / 1,ok,read,,00:00:06 / 0,invoke,write,1,23:59:50 / 0,ok,write,1,23:59:55";
    is_undecided(&table("value,time", sorted), "may pass midnight", &[]);
    is_decided(&table("value,time", "0,invoke,write,1,23:59:50 / 0,ok,write,1,00:00:01"), "line 3");

    is_decided(&with(["10:00:50", "10:00:55", "10:00:05", "10:00:06"], ""), YES);
    is_decided(&with(["09:00:50", "09:00:55", "17:00:05", "17:00:06"], ""), NO);
    is_decided(
        &with(
            ["2024-05-01 23:59:50", "2024-05-01 23:59:55", "2024-05-02 00:00:05", "2024-05-02 00:00:06"],
            "",
        ),
        NO,
    );
}

#[test]
fn a_verdict_that_depends_on_whether_the_times_or_the_lines_overlap_is_undecided() {
    let rows = "0,invoke,write,1,10 / 1,invoke,read,,25 / 0,ok,write,1,20 / 1,ok,read,,30";
    let later = "0,invoke,read,,40 / 0,ok,read,1,41 / 1,invoke,read,,42 / 1,ok,read,1,43";
    let text = table("value,time", &format!("{rows} / {later}"));
    is_undecided(&text, "the times and the order of the lines disagree", &[("--ignore time", YES)]);
}

#[test]
fn rounded_times_do_not_make_a_history_linearizable() {
    let stale = r#"{"process":0,"call":{"write":1},"called":1.7E+12,"returned":[1.7E+12,"done"]}
        {"process":1,"call":"read","called":1.7E+12,"returned":[1.7E+12,{"value":null}]}"#;
    is_undecided(stale, "the times may be rounded", &[]);
    let rows =
        "0,invoke,read,,1.7E+12 / 0,ok,read,,1.7E+12 / 1,invoke,write,1,1.7E+12 / 1,ok,write,1,1.7E+12";
    is_undecided(&table("value,time", rows), "the times may be rounded", &[("--ignore time", YES)]);
    is_decided(&stale.replace("1.7E+12", "1.700000000123E12"), YES);
}

#[test]
fn a_verdict_that_depends_on_which_spellings_are_equal_is_undecided() {
    let remedies = [("--values text", NO), ("--values parsed", YES)];
    for (calls, reason) in [
        (&["write 5M", "read 5L"][..], "`5M` may be a number or a text"),
        (&["write 12e3", "read 12e03"], "`12e3` may be a number or a text"),
        (&["write 1.1", "write 1.10", "read 1.1"], "`1.10` may be a number or a text"),
        (&["write NA", "read None"], "`NA` may be nil or a text"),
        (&["write 007", "read 7"], "`007` may be a number or a text"),
        (&["write \"1,500\"", "read 1500"], "`1,500` may be a number or a text"),
    ] {
        is_undecided(&sequential_history(calls), reason, &remedies);
    }
    let log = "0 :invoke :write 5M\n0 :ok :write 5M\n0 :invoke :read nil\n0 :ok :read 5L";
    is_undecided(log, "`5L` may be a number or a text", &remedies);

    is_decided(&sequential_history(&["write 5M", "read 5M", "write 007", "read 007"]), YES);
    is_decided(&sequential_history(&["write 5M", "read 6M"]), NO);
    is_decided(&sequential_history(&["write 10", "read 10.0"]), YES);
    is_decided(&sequential_history(&["read None", "write None", "read None"]), YES);
}

#[test]
fn a_failure_that_rests_on_what_the_file_leaves_out_is_undecided() {
    let cut = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read";
    is_undecided(cut, "an answer has no value", &[]);
    is_decided(&cut.replace(" nil", ""), NO);

    let largest = sequential_history(&["insert 1", "insert 2", "poll 2"]);
    is_undecided(
        &largest,
        "largest value first",
        &[("--model max-priority-queue", YES), ("--model priority-queue", NO)],
    );
    is_decided(&sequential_history(&["insert 1", "insert 2", "insert 3", "poll 2"]), NO);

    let etcd = r#"{"ClientId":3,"Input":{"Type":"range","Range":{"Start":"a"}},"Call":1,"Output":{"Range":{},"Revision":5},"Return":2}"#;
    is_undecided(etcd, "the other clients are missing", &[]);
    is_decided(&format!("{etcd}{}", etcd.replace(":3", ":4")), NO);
}

#[test]
fn an_option_that_fits_no_field_is_refused() {
    let text = sequential_history(&["write 1"]);
    assert!(report_of(&text, &options("--time ts")).contains("events with their time in `ts`"));
    assert!(report_of(&text, &options("--ignore value")).contains("a field that can be ignored"));
}

/// A flag that `set` raises, and that `get` reads as true.
struct Flag;

impl Specification for Flag {
    type State = bool;

    fn initial(&self) -> bool {
        false
    }

    fn step(&self, &is_set: &bool, operation: &Operation) -> Option<bool> {
        let text = format!("{operation}");
        if text.contains("set") { Some(true) } else { (text.ends_with("true") == is_set).then_some(is_set) }
    }
}

#[test]
fn a_model_of_the_user_gets_the_same_doubts() {
    for (column, [set, get], kind) in [("ts", [[1, 2], [0, 1]], "time"), ("time", [[1, 2], [2, 3]], "ties")] {
        let rows = format!(
            "0,invoke,set,1,{} / 0,ok,set,1,{} / 1,invoke,get,,{} / 1,ok,get,false,{}",
            set[0], set[1], get[0], get[1]
        );
        let options = Options { model: Some(Model::Own), ..Options::default() };
        let file = File::read(table(&format!("value,{column}"), &rows).as_bytes(), &options).unwrap();
        let checked = file.check_with::<()>(&Flag, u64::MAX, |checker| {
            checker.advance(1_000);
            Ok(())
        });

        let checked = checked.unwrap();
        assert_eq!((checked.is_linearizable(), checked.doubt().map(|doubt| doubt.kind)), (None, Some(kind)));
    }
}
