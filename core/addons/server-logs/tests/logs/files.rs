//! Files as people save them, rotate them and give them twice.

use crate::{descriptions, etcd, outcomes, read, read_with};
use splitbrain_logs::Logs;

const TEXT: &str = "é\r\naaa1 became leader at term 2\r\n";

#[test]
fn every_encoding_gives_the_same_lines() {
    let wide = |mark: &[u8], bytes: fn(u16) -> [u8; 2]| {
        mark.iter().copied().chain(TEXT.encode_utf16().flat_map(bytes)).collect::<Vec<_>>()
    };
    let marked = format!("\u{feff}{TEXT}").into_bytes();
    let coloured = TEXT.replace("leader", "\x1b[1;31mleader\x1b[0m").into_bytes();
    let pasted = TEXT.replace(' ', "\u{a0}").into_bytes();
    let old_mac = TEXT.replace('\n', "").into_bytes();
    for bytes in [
        marked,
        coloured,
        pasted,
        old_mac,
        wide(b"\xff\xfe", u16::to_le_bytes),
        wide(b"\xfe\xff", u16::to_be_bytes),
    ] {
        let mut logs = Logs::default();
        logs.add("a.log", &bytes).unwrap();
        logs.finish();
        assert_eq!(logs.lines(0, 0, 9), ["é", "aaa1 became leader at term 2"]);
        assert_eq!(logs.part().facts[0].place.line, 2);
    }
}

#[test]
fn other_bytes_are_replaced_with_a_remark_and_other_files_are_refused() {
    let mut logs = Logs::default();
    assert_eq!(
        logs.add("a.gz", b"\x1f\x8b\x08").unwrap_err(),
        "a.gz is a file compressed with gzip: unpack it first."
    );
    assert_eq!(
        logs.add("a.png", b"\x89PNG\r\n\x1a\n\0\0\0\x01\x02").unwrap_err(),
        "a.png is a picture, not a text."
    );
    let tar = [b"s1.log", &[0; 251][..], b"ustar  \0", &[0; 247], TEXT.as_bytes()].concat();
    assert_eq!(logs.add("all.tar", &tar).unwrap_err(), "all.tar is a tar archive: unpack it first.");
    for binary in [&b"\x7fELF\x02\x01\x01\0\0\0\0"[..], b"a\0b\0c\0", &[0; 100]] {
        assert!(logs.add("a", binary).unwrap_err().starts_with("a is a binary file"));
    }
    logs.add("a.log", b"\0\0\0\0caf\xe9 aaa1 became leader at term 2").unwrap();
    logs.finish();
    assert_eq!((logs.report().files.len(), descriptions(&logs).len()), (1, 1));
    assert!(logs.lines(0, 1, 1)[0].contains("caf�"));
    assert!(logs.report().remarks[0].starts_with("a.log: Line 1 has bytes that are not text."));
}

#[test]
fn a_log_is_read_past_the_zero_bytes_of_a_crash() {
    let before = etcd(&["1 aaa1 became candidate at term 2"]);
    let after = etcd(&["2 aaa1 became leader at term 2"]);
    let zeros = "\0".repeat(5_000);
    let whole = descriptions(&read(&format!("{before}\n{after}")));
    assert_eq!(whole.len(), 2);
    for damaged in [format!("{before}\n{zeros}{after}"), format!("{before}\n{after}\n{zeros}")] {
        assert_eq!(descriptions(&read(&damaged)), whole);
    }
}

#[test]
fn rotated_overlapping_and_repeated_files_give_the_facts_of_the_whole() {
    let lines = [
        "1 aaa1 became follower at term 1",
        "2 aaa1 became candidate at term 2",
        "3 aaa1 became leader at term 2",
        "4 aaa1 became follower at term 3",
    ];
    let (whole, old, new, overlapping) =
        (etcd(&lines), etcd(&lines[..2]), etcd(&lines[2..]), etcd(&lines[1..]));
    for files in [
        [&old, &new],
        [&new, &old],
        [&overlapping, &old],
        [&whole, &whole],
        [&etcd(&[lines[1], lines[3]]), &etcd(&[lines[0], lines[2]])],
    ] {
        let logs = read_with("", &[("a.log", files[0]), ("a.log.1", files[1])]);
        assert_eq!((descriptions(&logs), outcomes(&logs)), (descriptions(&read(&whole)), "H-H-".into()));
    }
    assert_eq!(
        read_with("", &[("a", &whole), ("b", &whole)]).report().remarks,
        ["b has the same text as a, and is read once."]
    );
}

#[test]
fn a_fall_between_two_files_is_broken_only_if_their_order_is_known() {
    let (high, low) = ("aaa1 became leader at term 5", "newRaft aaa1 [peers: [], term: 3, commit: 1");
    let dated = [etcd(&[&format!("1 {high}")]), etcd(&[&format!("9 {low}")])];
    assert_eq!(outcomes(&read_with("", &[("b", &dated[1]), ("a", &dated[0])])), "H-B-");
    assert_eq!(outcomes(&read_with("", &[("a", high), ("b", low)])), "H-H-");
    assert_eq!(
        outcomes(&read_with("", &[("a", &format!("10:00:01 {high}")), ("b", &format!("10:00:09 {low}"))])),
        "H-?-"
    );
    // Rotated files were joined in the wrong order.
    assert_eq!(
        outcomes(&read(&etcd(&["9 aaa1 became leader at term 5", "1 aaa1 became follower at term 4"]))),
        "H-H-"
    );
}

#[test]
fn reading_in_slices_gives_the_same_report() {
    let text = etcd(&[
        "1 aaa1 became leader at term 2",
        "2 bbb2 became leader at term 2",
        "3 bbb2 became follower at term 3",
    ]);
    let (mut logs, mut calls) = (Logs::default(), 1);
    logs.add("server.log", text.as_bytes()).unwrap();
    while logs.advance(1) {
        assert!(logs.report().verdicts.is_empty() && logs.progress().0 < text.len());
        calls += 1;
    }
    assert_eq!((calls, logs.report()), (3, read(&text).report()));
}

#[test]
fn damaged_lines_never_panic() {
    let sample = [
        "Mar  5 11:20:31 box etcd[8]: {\"ts\":\"2024-03-05T10:20:30.5+01:00\",\"msg\":\"aaa1 became leader at term 2\",\"a\":[\"\\u00e9\"]}",
        "I0305 10:20:30.1 [pod/a/b] node=a RAFT [x - y] S1 votes for S-1 in T2 10.0.0.1:80",
        "008256 VOTE S3 Granting Vote to S1 at T1 {1 2} 1712329729.6",
    ];
    let mut text = String::new();
    for line in sample {
        for at in 0..line.len() {
            for insert in ["é", "\\", "\"", "99999999999999999999", "18446744073709551615", "{", "…", ":"]
            {
                text += &format!("{0}{insert}{1}\n{0}{insert}\n{insert}{1}\n", &line[..at], &line[at..]);
            }
        }
    }
    let logs = read_with("", &[("a", &text), ("b", &text[..text.floor_char_boundary(text.len() / 2)])]);
    assert!(!logs.report().parts.is_empty());
    for index in 0..logs.sentences().len() {
        let _ = logs.pattern_line(index, "leads", &[Some("who".into()), Some("term".into())]);
    }
}

#[test]
fn numbered_files_with_different_facts_for_one_period_are_two_servers() {
    let log =
        |terms: [u32; 3]| terms.map(|term| format!("2024-03-05 10:00:0{term} won term {term}\n")).concat();
    for (terms, is_apart) in [([2, 4, 6], true), ([6, 7, 8], false), ([3, 5, 7], false)] {
        let logs = read_with(
            "leads: won term {term=1}",
            &[("node.log.1", &log([1, 3, 5])), ("node.log.2", &log(terms))],
        );
        let text = format!("{:?}", descriptions(&logs));
        assert_eq!(text.contains("node.log.2"), is_apart, "{text}");
    }
}
