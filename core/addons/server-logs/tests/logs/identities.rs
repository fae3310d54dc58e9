//! Who wrote a line: servers that change their name or address, and files that do not say.

use crate::{descriptions, etcd, finding, outcomes, read, read_with};
use splitbrain_logs::{Kind, Logs};

/// Returns the three files of a case in `tests/logs/cases`.
pub(crate) fn case_texts(name: &str) -> [String; 3] {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/logs/cases");
    [1, 2, 3].map(|server| std::fs::read_to_string(format!("{folder}/{name}.s{server}.log")).unwrap())
}

pub(crate) fn as_files(texts: &[String]) -> Vec<(&str, &str)> {
    ["s1.log", "s2.log", "s3.log"].into_iter().zip(texts.iter().map(String::as_str)).collect()
}

pub(crate) fn read_servers(texts: &[String]) -> Logs {
    read_with("", &as_files(texts))
}

/// Returns a log of Vault from lines that begin with their seconds. `start 2` and `win 2 5` stand for the
/// lines of 10.0.0.2 that say so.
pub(crate) fn vault(lines: &[&str]) -> String {
    let member = |id: u32| format!("{{Suffrage:Voter ID:vault-{id} Address:10.0.0.{id}:8201}}");
    let mut text = String::new();
    for line in lines {
        let (seconds, message) = line.split_once(' ').unwrap();
        let messages = match message.split(' ').collect::<Vec<_>>()[..] {
            ["start", host] => vec![
                format!("initial configuration: index=1 servers=\"[{}]\"", [1, 2, 3].map(member).join(" ")),
                format!("entering follower state: follower=\"Node at 10.0.0.{host}:8201 [Follower]\""),
            ],
            ["win", host, term] => vec![
                format!(
                    "entering candidate state: node=\"Node at 10.0.0.{host}:8201 [Candidate]\" term={term}"
                ),
                format!("election won: term={term} tally=2"),
            ],
            _ => vec![message.into()],
        };
        for message in messages {
            text += &format!("2026-01-05T10:00:{seconds:0>2}.125Z [INFO]  storage.raft: {message}\n");
        }
    }
    text
}

/// Returns each win as its server and term.
pub(crate) fn wins(logs: &Logs) -> Vec<String> {
    let wins = logs.part().facts.iter().filter(|fact| fact.kind == Kind::Leads);
    wins.map(|fact| format!("{} {}", logs.part().servers[fact.server as usize], fact.term.unwrap_or(0)))
        .collect()
}

#[test]
fn a_server_that_is_first_at_its_id_and_then_at_its_address_is_one() {
    let mut texts = case_texts("two-names-a");
    for _ in ["with the list of members", "without it"] {
        let logs = read_servers(&texts);
        let report = logs.report();
        assert_eq!(wins(&logs), ["s1 2", "s1 3", "s2 4"]);
        assert_eq!((outcomes(&logs).as_str(), report.servers.len(), report.files[0].facts), ("H-H-", 3, 14));
        assert_eq!(report.identities[0].aliases, ["10.0.0.1:8201", "vault-1"]);
        let story: String = report.story.iter().map(|event| event.sentence.as_str()).collect();
        assert!(story.matches("s1 restarted").count() == 2 && !story.contains("deposed"), "{story}");
        texts = texts.map(|text| text.replace("Suffrage", ""));
    }
}

#[test]
fn servers_may_swap_their_addresses_at_a_restart() {
    let follows = |seconds: u32| {
        format!(
            "{seconds} entering follower state: follower=\"Node at 10.0.0.3:8201 [Follower]\" leader-address=10.0.0.1:8201"
        )
    };
    let stands = "5 entering candidate state: node=\"Node at 10.0.0.3:8201 [Candidate]\" term=2";
    let with = |last_win: &str| {
        [
            vault(&[
                "1 start 1",
                "5 win 1 2",
                "30 start 2",
                "50 win 2 6",
                "50 vote granted: from=vault-2 term=6 tally=3",
            ]),
            vault(&["2 start 2", "31 start 1", last_win]),
            vault(&["3 start 3", stands, &follows(6), "20 win 3 3", &follows(41)]),
        ]
    };
    let logs = read_servers(&with("40 win 1 4"));
    assert_eq!(wins(&logs), ["s1 2", "s3 3", "s2 4", "s1 6"]);
    assert_eq!((outcomes(&logs).as_str(), logs.part().servers.len()), ("HHH-", 3));
    let mut actual = descriptions(&logs);
    actual.retain(|fact| fact.contains("followed") || fact.contains("counted"));
    assert_eq!(actual, ["s3 followed s1.", "s3 followed s2.", "s1 counted the vote of s2 in term 6."]);
    // Both leaders of term 2 have the same address.
    let broken = read_servers(&with("40 win 1 2"));
    assert_eq!(finding(&broken, "election-safety").sentence, "Term 2 has two leaders, s1 and s2.");
}

#[test]
fn a_new_address_may_begin_a_rotated_file() {
    let [old, new, other] =
        [["1 start 1", "5 win 1 2"], ["30 start 9", "40 win 9 4"], ["2 start 2", "20 win 2 3"]]
            .map(|lines| vault(&lines));
    assert_eq!(
        wins(&read_with("", &[("a.log", &new), ("a.log.1", &old), ("b.log", &other)])),
        ["a 2", "b 3", "a 4"]
    );
}

#[test]
fn members_that_start_in_turn_in_one_file_stay_apart() {
    assert_eq!(outcomes(&read(&vault(&["1 start 1", "2 win 1 2", "3 start 2", "4 win 2 2"]))), "B-H-");
}

#[test]
fn a_member_that_replaces_another_in_its_file_gets_the_later_lines() {
    let logs = read(&etcd(&[
        "1 aaa1 became follower at term 2",
        "9 newRaft bbb2 [peers: [], term: 0, commit: 0",
        "12 received signal; shutting down",
    ]));
    let last = logs.part().facts.last().unwrap();
    assert_eq!((last.kind, logs.part().servers[last.server as usize].as_str()), (Kind::Stops, "bbb2"));
}

#[test]
fn an_id_that_a_file_states_is_no_further_server() {
    let without = |text: &String| text.replace("voting for self", "");
    let [s1, s2, s3] = case_texts("json-facts-a");
    let all = read_servers(&[s1.clone(), s2.clone(), s3.clone()]);
    let identity = &all.report().identities[1];
    assert_eq!((identity.source.as_str(), identity.guessed), ("file", false));
    assert_eq!(identity.aliases, ["10.0.0.2:8201", "vault-2"]);
    let one = read_servers(&[s1.clone(), without(&s2), without(&s3)]);
    assert_eq!(one.report().identities, all.report().identities);
    let none = read_servers(&[&s1, &s2, &s3].map(without));
    assert!(none.report().identities[1].aliases.is_empty());
    for logs in [all, one, none] {
        assert_eq!(logs.part().servers, ["s1", "s2", "s3"]);
    }
}

#[test]
fn a_container_with_a_new_name_is_known_by_its_id() {
    let log_of = |name: &str, term: u32| {
        let lines = vault(&[
            &format!("{term} voting for self: term={term} id=vault-1"),
            &format!("{term} election won: term={term} tally=2"),
        ]);
        lines.lines().map(|line| format!("{name} | {line}\n")).collect::<Vec<_>>().concat()
    };
    let logs = read(&(log_of("task-old", 2) + &log_of("task-new", 7)));
    assert_eq!(wins(&logs), ["task-old 2", "task-old 7"]);
    assert_eq!(logs.report().identities[0].source, "prefix");
}

#[test]
fn nothing_holds_if_a_file_may_be_merged() {
    let won = |seconds: u32, term: u32| vault(&[&format!("{seconds} election won: term={term} tally=2")]);
    assert_eq!(outcomes(&read_servers(&[won(1, 4) + &won(9, 6), won(5, 5)])), "H-H-");
    for (logs, reason) in [
        (read(&(won(1, 4) + &won(5, 5))), "name no server"),
        (read_servers(&[won(1, 4) + &won(5, 4), won(9, 5)]), "two wins of term 4"),
        (read(&case_texts("json-facts-a").concat()), "has lines of vault-1, vault-2 and vault-3"),
        (read(&vault(&["1 start 1", "2 win 1 2", "9 start 8", "10 win 8 3"])), "changes at a start"),
    ] {
        let report = logs.report();
        assert!(!outcomes(&logs).contains(['H', 'B']), "{reason}");
        assert!(report.verdicts[0].sentence.contains(reason), "{}", report.verdicts[0].sentence);
        assert!(report.identities[0].guessed && report.identities[0].sentence.contains(reason));
    }
    assert!(finding(&read(&(won(1, 5) + &won(5, 4))), "only-forward").sentence.contains("several servers"));
}

#[test]
fn nothing_holds_if_a_win_has_no_writer() {
    let logs = read(&vault(&["1 start 1", "2 start 2", "3 win 1 2", "5 win 2 3", "7 win 1 4"]));
    assert_eq!(outcomes(&logs), "----");
    assert!(logs.report().verdicts[0].sentence.contains("line 6 names no writer"));
}

#[test]
fn servers_that_all_listen_on_one_address_are_compared() {
    let logs = read_servers(&[vault(&["1 start 1", "5 win 1 2"]), vault(&["2 start 1", "7 win 1 2"])]);
    assert!(finding(&logs, "election-safety").sentence.starts_with("Term 2 has two leaders, s1 and s2."));
}
