//! One incident gives one report, whatever a tool or a locale puts around its lines.

use crate::incidents::outages;
use crate::{case, outcomes, read};

fn essentials(log: &str) -> (String, Vec<Option<u64>>, Vec<String>, usize) {
    let logs = read(log);
    let incident = logs.report().incident;
    (
        outcomes(&logs),
        incident.leaders.iter().map(|leader| leader.term).collect(),
        outages(&incident),
        logs.part().servers.len(),
    )
}

/// Puts each line of the incident into a template.
fn exported(template: &str) -> String {
    let fill = |(index, line): (usize, &str)| {
        let (host, line) = line.split_once("  | ").unwrap();
        template
            .replace("TASK", &format!("x{index}q"))
            .replace('#', &host[5..])
            .replace("TIME", &line[11..19])
            .replace("LINE", line)
            + "\n"
    };
    case("control.log").lines().enumerate().map(fill).collect()
}

#[test]
fn each_layout_keeps_the_servers_apart() {
    let control = essentials(&case("control.log"));
    assert_eq!(control.1, [Some(4), Some(5)]);
    assert!(control.0.starts_with('H') && control.2.last().unwrap().ends_with("lost-quorum"));
    let table = case("stream-column.csv");
    let tables = [
        table.replace("stderr", "main"),
        table.replacen("stderr", "stdout", 3),
        table.replace("host", "service_instance_id"),
    ];
    let files = ["stream-column.csv", "journal-month.log", "journal-zone.log", "compose-short.log"].map(case);
    let others = [
        "déc. 14 TIME safe-# vault[41]: LINE",
        "10月 14 TIME safe-# vault[41]: LINE",
        "Mi 2026-10-14 TIME CEST safe-# vault[41]: LINE",
        "Wed 2026-10-14 TIME +04 safe-# vault[41]: LINE",
        "db# | LINE",
        "safe.#.TASK@worker    | LINE",
        "safe.0.TASK@worker-#    | LINE",
        "EVENTS\t3911\t1791964800000\tsafe/#\tLINE\t1791964800000",
    ];
    for log in files.into_iter().chain(tables).chain(others.map(exported)) {
        assert_eq!(essentials(&log), control, "{log}");
    }
}

#[test]
fn the_times_of_keepers_and_log4js_json_are_read() {
    let (log, keeper) = (case("keeper.ndjson"), r#""date_time":"1791964801.500000""#);
    for time in [
        keeper,
        r#""instant":{"epochSecond":1791964801,"nanoOfSecond":500000000}"#,
        r#""timeMillis":1791964801500"#,
    ] {
        assert_eq!(read(&log.replace(keeper, time)).report().incident.leaders[0].time.text, "08:00:01.500");
    }
}

#[test]
fn one_line_without_a_stamp_after_the_longest_is_not_a_wrapped_line() {
    let log = case("unread-errors.log").replacen('\n', "\nstarting up\n", 1);
    assert!(!read(&log).report().remarks.concat().contains("wrapped"));
}
