//! Errors that no pattern matches.

use crate::incidents::paragraph;
use crate::{case, etcd, read, read_with};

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
