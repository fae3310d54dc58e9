//! Exports of log stores and journals, files in another order, and lines from a terminal.

use crate::exporters::{EXPORTERS, Entry, cut, iso, wrapped};
use crate::{descriptions, etcd, outcomes, read, read_with};
use splitbrain_logs::{Kind, Logs};

fn input(path: &str) -> String {
    std::fs::read_to_string(format!("{}/../../../tests/logs/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn leaders(logs: &Logs) -> Vec<(&str, u64)> {
    let wins = logs.part().facts.iter().filter(|fact| fact.kind == Kind::Leads);
    wins.filter_map(|fact| Some((logs.part().servers[fact.server as usize].as_str(), fact.term?))).collect()
}

#[track_caller]
fn remarked(logs: &Logs, words: &str) {
    let remarks = logs.report().remarks;
    assert!(remarks.iter().any(|remark| remark.contains(words)), "{remarks:?}");
}

fn wins(wins: &[(&str, u64)]) -> Vec<Entry> {
    let entry = |(&(host, term), at): (&(&str, u64), u64)| Entry {
        host: host.into(),
        at,
        line: format!(
            r#"{{"@message":"election won","@timestamp":"{}","by":"é","tally":2,"term":{term}}}"#,
            iso(at)
        ),
    };
    wins.iter().zip((0..).step_by(5000)).map(entry).collect()
}

#[test]
fn a_merged_export_has_the_servers_of_its_column() {
    let logs = read(&input("cases/merged-json-a.csv"));
    assert_eq!(logs.part().servers, ["vault-1", "vault-2", "vault-3"]);
    assert_eq!(
        leaders(&logs),
        [("vault-1", 2), ("vault-1", 3), ("vault-3", 4), ("vault-1", 5), ("vault-1", 6)]
    );
    assert_eq!(outcomes(&logs), "H-H-");
}

#[test]
fn every_export_shows_a_second_leader_at_its_line() {
    let expected = [("vault-1", 3), ("vault-2", 4), ("vault-1", 4)];
    for exporter in &EXPORTERS {
        let mut entries = wins(&expected);
        // Without a line that connects them, the two leaders could be of two clusters.
        let line = entries[2]
            .line
            .replace("election won", "vote granted")
            .replace(r#""by":"é""#, r#""from":"vault-2""#);
        entries.insert(2, Entry { line, ..entries[2].clone() });
        let logs = read(&exporter.write(&entries));
        assert_eq!(
            (leaders(&logs), outcomes(&logs)),
            (expected.to_vec(), "B?H-".into()),
            "{}",
            exporter.name
        );
        for fact in logs.part().facts.iter().filter(|fact| fact.kind == Kind::Leads) {
            let line = logs.lines(0, fact.place.line, 1)[0];
            assert!(
                line.matches("election won").count() == 1 && line.contains(&iso(fact.at / 1000)),
                "{line}"
            );
        }
        assert_eq!(logs.sentences()[0].meaning.as_deref(), Some("leads"), "{}", exporter.name);
    }
}

#[test]
fn an_export_that_breaks_off_anywhere_gives_no_wrong_term() {
    for exporter in &EXPORTERS {
        let (text, mut logs) =
            (exporter.write(&wins(&[("vault-1", 412), ("vault-2", 413)])), Logs::default());
        for end in (0..text.len()).filter(|&end| text.is_char_boundary(end)) {
            logs.add("export", &text.as_bytes()[..end]).unwrap();
        }
        logs.finish();
        let mut terms =
            logs.parts().iter().flat_map(|part| &part.facts).filter_map(|fact| fact.term).peekable();
        assert!(terms.peek().is_some() && terms.all(|term| term >= 412), "{}", exporter.name);
    }
}

#[test]
fn a_message_may_have_line_breaks_or_colours() {
    let logs = read(
        "time,message,host\n10:00:01,\"election won:\nterm=2 tally=2\n\",a\n10:00:05,election won: term=3 tally=2,b\n",
    );
    assert_eq!((leaders(&logs), logs.part().facts[1].place.line), (vec![("a", 2), ("b", 3)], 5));
    let bytes = b"election \x1b[1mwon\x1b[0m: term=2 tally=2";
    let journal =
        format!(r#"{{"__REALTIME_TIMESTAMP":"1709632800000000","_HOSTNAME":"a","MESSAGE":{bytes:?}}}"#);
    assert_eq!(leaders(&read(&journal)), [("a", 2)]);
}

#[test]
fn patterns_may_mark_a_column_or_a_prefix() {
    for (pattern, text) in [
        ("leads: n{who=1},wins {term=2}", "time,node,message\n10:00:01,n1,wins 2\n10:00:01,n2,wins 2\n"),
        ("leads: kv-{who=1} app wins {term=2}", "kv-1 app 10:00:01 wins 2\nkv-2 app 10:00:01 wins 2\n"),
    ] {
        assert_eq!(outcomes(&read_with(pattern, &[("a", text)])), "B---", "{pattern}");
    }
}

#[test]
fn the_programs_of_a_journal_are_clusters_of_their_own() {
    let journal = |lines: &[(&str, &str)]| {
        read(
            &lines
                .iter()
                .map(|(writer, message)| format!("Mar 05 10:00:01 {writer}[7]: {message}\n"))
                .collect::<String>(),
        )
    };
    let (two, three) = ("election won: term=2 tally=2", "election won: term=3 tally=2");
    let logs = journal(&[
        ("a consul", three),
        ("a nomad", two),
        ("b nomad", three),
        ("b etcd", "aaa1 became leader at term 3"),
    ]);
    let parts: Vec<_> = logs.parts().iter().map(|part| (part.name.as_str(), part.facts.len())).collect();
    assert_eq!((parts, outcomes(&logs)), (vec![("consul", 1), ("nomad", 2), ("etcd", 1)], "H---".into()));
    remarked(&logs, "consul, etcd and nomad");
    assert_eq!(
        leaders(&journal(&[("a vault1", two), ("a vault2", two)])),
        [("a/vault1", 2), ("a/vault2", 2)]
    );
}

#[test]
fn newest_first_is_read_oldest_first() {
    let logs = read(&input("cases/newest-first-a.csv"));
    assert_eq!((leaders(&logs), outcomes(&logs)), (vec![("s3", 2), ("s1", 3)], "HHH-".into()));
    remarked(&logs, "oldest first");
}

#[test]
fn a_recorded_log_tells_the_same_when_it_is_reversed_rotated_or_wrapped() {
    for sample in ["etcd-zap", "etcd-plain", "nomad"] {
        let text = input(&format!("samples/{sample}/s1.log"));
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        let (whole, half) = (descriptions(&read(&text)), lines.len() / 2);
        for (changed, note) in [
            (lines.iter().rev().copied().collect(), "newest lines first"),
            (lines[half..].concat() + &lines[..half].concat(), "sorted by their time stamps"),
            (text.clone() + &lines[half..].concat(), "read once"),
            (wrapped(&text, 120), "wrapped at 120 columns"),
            (wrapped(&text, 80), "wrapped at 80 columns"),
        ] {
            let logs = read(&changed);
            assert_eq!(descriptions(&logs), whole, "{sample}, {note}");
            remarked(&logs, note);
        }
    }
}

#[test]
fn a_clock_that_is_set_back_makes_no_term_fall() {
    let lines = [(50, 2), (60, 3), (70, 4), (55, 5), (65, 6), (75, 7)]
        .map(|(at, term)| format!("{at} aaa1 became leader at term {term}"));
    let logs = read(&etcd(&lines.each_ref().map(String::as_str)));
    assert_eq!(outcomes(&logs), "H-H-");
    remarked(&logs, "steps back at line 4");
    // A log store has sorted the lines, so the step cannot be seen.
    let sorted =
        "time,message\n10:00:00.1,aaa1 became leader at term 5\n10:00:00.2,aaa1 became leader at term 4\n";
    assert_eq!(outcomes(&read(sorted)), "H-?-");
}

#[test]
fn a_term_that_a_pager_cut_is_not_used() {
    let texts = ["s1", "s2", "s3"].map(|name| (name, input(&format!("cases/cut-lines-a.{name}.log"))));
    let logs = read_with("", &texts.each_ref().map(|(name, text)| (*name, text.as_str())));
    assert_eq!((outcomes(&logs), logs.part().servers.len()), ("----".into(), 3));
    assert!(logs.part().facts.iter().all(|fact| fact.term.is_none()));
    remarked(&logs, "A pager cut 3 lines of s1");
}

#[test]
fn other_cuts_are_noticed_too() {
    let first = "Mar 05 10:00:01 box etcd[7]: aaa1 became leader at term 412\nMar 05 10:00:05 box etcd[7]: aaa1 became leader at term ";
    for end in ["41", "4...3\n", "4…3\n"] {
        let logs = read(&format!("{first}{end}"));
        assert_eq!(leaders(&logs), [("aaa1", 412)]);
        remarked(&logs, "cut off");
    }
    assert_eq!(outcomes(&read(&format!("{first}413 error=<nil>\n"))), "H-H-");
    assert_eq!(outcomes(&read(&format!("{first}413 for $JS.API.>\n"))), "H-H-");
    let logs = read(&cut(&input("samples/etcd-plain/s1.log"), 80, ""));
    assert_eq!(outcomes(&logs), "----");
    remarked(&logs, "cut off");
}
