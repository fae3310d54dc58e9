//! Errors that no pattern matches, and those that keep a server from starting.

use crate::incidents::paragraph;
use crate::{case, etcd, outcomes, read, read_with};

fn listed(lines: &str) -> Vec<String> {
    let log = etcd(&["1 aaa1 became leader at term 2"]) + lines;
    read(&log).report().incident.errors.into_iter().map(|error| error.sentence).collect()
}

#[test]
fn a_repeated_error_is_quoted_with_its_count_and_period() {
    let log = case("unread-errors.log");
    let incident = read(&log).report().incident;
    let [error] = &incident.errors[..] else { panic!("{:?}", incident.errors) };
    assert!(error.sentence.contains("12 times, from 2026-03-04 10:20:10 to 10:20:43: “"));
    assert!(
        error.sentence.contains("no space left on device") && paragraph(&incident).contains(&error.sentence)
    );
    assert_eq!((error.count, error.place.line), (12, 6));
    assert!(
        read_with("ignore: failed to send snapshot", &[("a.log", &log)]).report().incident.errors.is_empty()
    );
}

#[test]
fn the_level_is_read_as_each_logger_writes_it() {
    for (line, is_error) in [
        (r#"{"level":"error","ts":1700000002.5,"msg":"disk full"}"#, true),
        (r#"{"@level":"info","@message":"error handler ready"}"#, false),
        (r#"{"severity":"ERROR","textPayload":"2023-11-14T22:13:22Z [INFO] on stderr"}"#, false),
        ("2023-11-14 22:13:22.000000 E | wal: disk full", true),
        ("E1114 22:13:22.000000 1 wal.go:9] disk full", true),
        ("2023-11-14T22:13:22.000Z\terror\twal/wal.go:9\tdisk full", true),
        ("[7] 2023/11/14 22:13:22.000000 [ERR] disk full", true),
        ("2023.11.14 22:13:22.000000 [ 41 ] {} <Error> RaftInstance: disk full", true),
        ("[2023-11-14 22:13:22,000] ERROR Encountered fatal fault (kafka.Kafka)", true),
        ("[2023-11-14 22:13:22,000] INFO Set the level to ERROR", false),
        ("there was no error", false),
        ("panic: index out of range", true),
    ] {
        assert_eq!(listed(line).len(), usize::from(is_error), "{line}");
    }
}

#[test]
fn an_error_that_may_have_stopped_a_server_is_listed_however_rare() {
    let word =
        |number: u32| number.to_string().bytes().map(|digit| char::from(digit + 56)).collect::<String>();
    let noise: String = (0..3000).map(|line| format!("[ERROR] cannot {}\n", word(line / 2))).collect();
    let start =
        etcd(&["9 newRaft aaa1 [peers: [], term: 2, commit: 5, applied: 0, lastindex: 5, lastterm: 2]"]);
    let errors = listed(&format!("[FATAL] port in use\n[ERROR] out of memory\n{start}{noise}"));
    assert_eq!(errors.len(), 7);
    assert!(errors[0].contains("this fatal error once") && errors[0].contains("port in use"));
    assert!(errors[6].ends_with("as the last one before a start: “[ERROR] out of memory”."));
}

fn alerts(log: &str) -> Vec<String> {
    read(log).report().alerts.into_iter().map(|alert| alert.sentence).collect()
}

fn journal(lines: &[&str]) -> String {
    lines.iter().map(|line| format!("Mar 05 10:00:00 box1 {line}\n")).collect()
}

const ETCD_EXITS: &str = "systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE";

#[test]
fn a_known_server_that_fails_to_start_gets_its_fatal_line() {
    let zap = r#"{"level":"fatal","ts":1700000002.5,"caller":"etcdmain/etcd.go:9","msg":"discovery failed","error":"in use","stacktrace":"main"}"#;
    let nomad = journal(&[
        "nomad[7]: ==> Starting Nomad agent...",
        "nomad[7]: ==> Error starting agent: in use",
        "nomad[7]: 2024-03-05T10:00:00.100Z [INFO]  nomad.raft: initial configuration: index=0 servers=[]",
        &ETCD_EXITS.replace("etcd", "nomad"),
    ]);
    for (beginning, line, log) in [
        ("etcd failed to start in server.log.", 4, case("cannot-start.log").as_str()),
        ("etcd failed", 1, zap),
        ("etcd failed", 1, "2024-03-05T10:00:00.100Z\tfatal\tetcdmain/etcd.go:9\tin use"),
        (
            "etcd failed",
            2,
            "etcd Version: 3.3.25\npanic: in use\n\t/src/etcdmain/etcd.go:9 +0x40\npanic: again",
        ),
        (
            "etcd exited with an error on box1.",
            1,
            &journal(&["etcd[7]: in use", "cron[8]: done", ETCD_EXITS]),
        ),
        ("Nomad failed to start on box1.", 2, &nomad),
        ("Consul failed", 2, "==> Starting Consul agent...\n==> Error starting agent: in use"),
        (
            "Consul failed",
            1,
            r#"{"@level":"error","@message":"Error starting agent","@module":"agent","error":"in use"}"#,
        ),
        ("Vault failed", 1, "Error initializing listener of type tcp: in use"),
        (
            "nats-server failed",
            3,
            "[INF] Starting nats-server\n[INF] Starting JetStream cluster\n[FTL] in use",
        ),
        ("TiKV failed", 2, "[INFO] [\"Welcome to TiKV\"]\n[FATAL] in use"),
        ("Kafka failed", 1, "ERROR Exiting Kafka due to fatal exception\njava.net.BindException: in use"),
    ] {
        let report = read(log).report();
        let [alert] = &report.alerts[..] else { panic!("{log}: {:?}", report.alerts) };
        assert!(alert.sentence.starts_with(beginning) && alert.sentence.contains("in use"), "{alert:?}");
        assert_eq!((alert.id.as_str(), alert.places[0].line), ("failed-start", line), "{log}");
    }
}

#[test]
fn other_errors_are_not_failed_starts() {
    let failed = case("cannot-start.log");
    let leads = "2024-03-05 11:00:00.000000 I | raft: aaa1 became leader at term 2\n";
    for log in [
        "[FATAL] in use\n==> Error starting agent: in use".into(),
        "==> Starting Consul agent...\n==> Consul agent running!\npanic: later".into(),
        format!("etcd Version: 3.3.25\n{leads}panic: later"),
        format!("{leads}2024-03-05T12:00:00.100Z\tfatal\tetcdmain/etcd.go:9\tlistener failed"),
        format!("{failed}{leads}"),
        format!("{leads}{failed}"),
        journal(&["etcd[7]: etcd Version: 3.3.25", "other[8]: [FATAL] in use"]),
        journal(&["etcd[7]: done", &ETCD_EXITS.replace("1/FAILURE", "0/SUCCESS")]),
        journal(&["consul[7]: [INFO] agent: shutdown complete", &ETCD_EXITS.replace("etcd", "consul")]),
        journal(&["etcd-backup[7]: in use", &ETCD_EXITS.replace("etcd", "etcd-backup")]),
    ] {
        assert_eq!(alerts(&log), [""; 0], "{log}");
    }
    assert!(read_with("ignore: already in use", &[("a.log", &failed)]).report().alerts.is_empty());
}

#[test]
fn failed_starts_beside_a_healthy_server_are_one_alert_and_change_no_verdict() {
    let healthy = etcd(&["1 aaa1 became leader at term 2"]);
    let failed = case("cannot-start.log");
    let other = failed.replace("10.0.0.1", "10.0.0.2");
    let logs = read_with("", &[("a.log", &healthy), ("c.log", &other), ("b.log", &failed)]);
    let report = logs.report();
    assert!(report.alerts[0].sentence.starts_with("etcd failed to start in b.log and in c.log."));
    assert_eq!(report.remarks, [""; 0]);
    assert_eq!(outcomes(&logs), outcomes(&read(&healthy)));
}

#[test]
fn a_failed_start_is_over_if_a_rotated_file_shows_the_server_running_later() {
    let failed = case("cannot-start.log");
    let undated = "etcd Version: 3.3.25\npanic: in use";
    for (failure, other_file, hour, expected) in [
        (failed.as_str(), "a/etcd.log", 11, 0),
        (&failed, "a/etcd.log", 9, 1),
        (&failed, "a/etcd.log.2", 11, 1),
        (&failed, "b/etcd.log", 11, 1),
        (undated, "a/etcd.log", 11, 1),
    ] {
        let leads = format!("2024-03-05 {hour:02}:00:00.000000 I | raft: aaa1 became leader at term 2");
        let report = read_with("", &[("a/etcd.log.1", failure), (other_file, &leads)]).report();
        assert_eq!(report.alerts.len(), expected, "{other_file} at {hour}");
    }
}
