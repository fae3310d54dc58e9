//! The facts about events: each is true after its event, and false after something that is only like it.

use splitbrain::scenario::{Linter, Scenario, language};

/// S1 leads.
const RAFT: &str = "title T\nservers 3\nclients 2\nelection-timeout 2 s to 4 s\nsnapshot-near 5000 bytes\n\
    fire S1 election\nuntil S1 leads\nwait 200 ms\n> The counts begin here.\n";

const JOB: &str = "title T\nservers 0\nclients 0\nworkers 2\ntask-timeout 3 s\n\
    text a: the whale\ntext b: a ship\ntext c: a sea\nsubmit word-count into 1\nuntil an assignment to W1 is on its way\n";

/// Lines after which a leader has replaced the entry 1 that `first` has left on S1.
fn overwriting(first: &str) -> String {
    format!(
        "partition S1 C1 | others; {first}; wait 100 ms; crash C1; fire S2 election; put C2 y 1; wait 15 s; heal"
    )
}

fn play(start: &str, lines: &str) -> Result<(), String> {
    let text = format!("{start}{}\n", lines.replace("; ", "\n"));
    Scenario::parse(&text).map_err(|error| error.why)?.run().map(drop).map_err(|failure| failure.why)
}

#[test]
fn each_event_is_told_from_what_is_only_like_it() {
    let with_backups = JOB.replace("task-timeout 3 s", "task-timeout 60 s\nbackup-after 1 s");
    let with_pre_vote = RAFT.replace("servers 3", "servers 3\npre-vote on");
    let in_task = "wait 20 ms; crash W1";
    let lost_reply = "put C1 x 1; until x on S1 is 1; drop every answer to C1";
    let lagging = "crash S3; put C1 x 1; until not C1 waits; ask S1 snapshot";
    let twice_in_log = "cut S2 S3 -> S1; cut S1 -> C1; put C1 x 1; until saved log of S2 is 1 and saved log of S3 is 1; \
        crash S1; fire S2 election";
    let split = "crash S1; fire S2 S3 election; wait 100 ms; pause S2 S3";
    // The start, the event, the same with a node, lines that cause it, and lines that do not.
    let cases: [(&str, &str, &str, &str, &str); 22] = [
        (JOB, "a task ran again", "a task ran again on W2", in_task, "drop the assignment to W1"),
        (JOB, "a task timed out", "a task timed out", in_task, "wait 20 ms; pause W1; wait 1 s; resume W1"),
        (
            &with_backups,
            "a backup won",
            "a backup won on W2",
            "wait 20 ms; pause W1",
            "wait 20 ms; pause W1; until coordinator noted backed-up; pause W2; resume W1",
        ),
        (JOB, "a worker crashed during a task", "W1 crashed during a task", in_task, "crash W1"),
        (JOB, "a worker crashed", "a worker crashed once", "crash W1", "pause W1"),
        (JOB, "a job finished", "a job finished", "wait 1 ms", "crash W1 W2"),
        (RAFT, "a server crashed", "a server crashed once", "crash S2", "crash C1"),
        (
            &with_pre_vote,
            "an election was started",
            "an election was started by S2",
            "transfer S1 to S2",
            "fire S2 election",
        ),
        (RAFT, "a vote was granted", "a vote was granted by S3", "fire S2 election", split),
        (RAFT, "a vote was refused", "a vote was refused by S3", split, "fire S2 election"),
        (RAFT, "a leader was elected", "S2 was elected", "fire S2 election", split),
        (RAFT, "a leader stepped down", "S1 stepped down", "fire S2 election", "crash S1"),
        (RAFT, "an entry was appended", "a write was appended by S1", "put C1 x 1", "isolate C1; put C1 x 1"),
        (
            RAFT,
            "an entry was committed",
            "a write was committed by S1",
            "put C1 x 1",
            "crash S2 S3; put C1 x 1",
        ),
        (
            RAFT,
            "an entry was overwritten",
            "entry 1 was overwritten on S1",
            &overwriting("put C1 x 1"),
            "stall S1; put C1 x 1; until log of S1 is 1; crash S1; unstall S1; restart S1; expect log of S1 is 0",
        ),
        (RAFT, "a snapshot was taken", "a snapshot was taken by S1", lagging, "put C1 x 1"),
        (
            RAFT,
            "a snapshot was installed",
            "a snapshot was installed by S3",
            &format!("{lagging}; restart S3"),
            lagging,
        ),
        (
            RAFT,
            "a request was answered",
            "a request of C1 was answered",
            "get C1 x",
            "cut others -> C1; get C1 x",
        ),
        (
            RAFT,
            "a request was retried",
            "a request was retried by C1",
            lost_reply,
            "fire S2 election; wait 1 s; get C1 x",
        ),
        (RAFT, "a reply was lost", "a reply from S1 was lost", lost_reply, "cut C1 -> S1; put C1 x 1"),
        (
            RAFT,
            "a reply was repeated",
            "a reply was repeated by S2",
            lost_reply,
            "put C1 x 1; drop the request from C1",
        ),
        (RAFT, "a duplicate was skipped", "a duplicate was skipped by S2", twice_in_log, lost_reply),
    ];

    let listed = language().into_iter().find(|chapter| chapter.title == "Events").unwrap().entries;
    assert_eq!(Vec::from_iter(listed.iter().map(|entry| &*entry.example)), cases.map(|(_, event, ..)| event));
    let mut failures = Vec::new();
    for (start, event, with_node, hit, miss) in cases {
        let caused = play(start, &format!("{hit}; wait 20 s; expect {event} and {with_node}"));
        let missed = play(start, &format!("{miss}; wait 20 s; expect not {event}"));
        failures.extend(
            [caused, missed].into_iter().filter_map(Result::err).map(|why| format!("{event}: {why}")),
        );
    }
    assert_eq!(failures, [""; 0]);
}

#[test]
fn an_event_is_counted_by_node_by_entry_and_since_the_last_narration() {
    for lines in [
        "fire S2 election; wait 1 s; expect a vote was granted twice and not a vote was granted once and a vote was granted at least once",
        "expect no vote was refused and no entry was appended; put C1 x 1; wait 1 s; expect not no write was appended",
        "by-hand on; send-to C1 S1; put C1 x 1; deliver-all C1 <-> S1; expect no request was retried; send-to C1 S1; expect a request was retried once",
        "fire S2 election; wait 1 s; expect a vote was granted by S1 once and not a vote was granted by S2",
        "fire S2 election; wait 1 s; > Again; expect not a leader was elected",
        "get C1 x; wait 1 s; expect an entry was committed and not a write was committed",
        &format!(
            "{}; wait 1 s; expect an entry was overwritten and not a write was overwritten",
            overwriting("get C1 x")
        ),
        &format!(
            "{}; wait 1 s; expect a write was overwritten and not entry 2 was overwritten",
            overwriting("put C1 x 1")
        ),
        // A snapshot can take the place of an entry too.
        &format!(
            "{}; wait 1 s; expect a snapshot was installed by S1 and entry 1 was overwritten on S1",
            overwriting("put C1 x 1").replace("heal", "ask S2 snapshot; heal")
        ),
        // After a restart, a leader commits the old entries once more.
        "put C1 x 1; wait 1 s; > Again; crash S1 S2 S3; restart S1 S2 S3; wait 1 ms; fire S1 election; get C1 x; \
         until C1 has the answer 1; expect an entry was committed and not a write was committed",
    ] {
        assert_eq!(play(RAFT, lines), Ok(()), "{lines}");
    }
}

#[test]
fn the_facts_that_goals_need_about_a_moment() {
    for lines in [
        "crash S2; expect S2 is down and 1 server is down; restart S2; expect not S2 is down and 0 servers are down",
        "crash S3; expect not S3 lacks an entry; put C1 x 1; wait 1 s; expect S3 lacks an entry and not S2 lacks an entry",
        "put C1 x 1; until a leader has an uncommitted entry; wait 1 s; expect not a leader has an uncommitted entry",
        "put C1 x 1; wait 1 s; expect term of entry 1 of S2 is 1 and not term of entry 2 of S2 is at most 1",
        "put C1 x 1; wait 1 s; ask S1 snapshot; put C1 x 2; wait 1 s; expect x in the snapshot of S1 is 1 and not x in the snapshot of S2 is 1",
        "isolate S1; fire S2 election; until S2 leads; expect not the same leader; wait 1 s; expect the same leader; \
         crash S2; expect a leader and not the same leader",
    ] {
        assert_eq!(play(RAFT, lines), Ok(()), "{lines}");
    }
}

#[test]
fn a_wrong_event_is_told_how_to_write_it() {
    for (lines, why) in [
        ("expect a vote was refused to S1", "write `a vote was refused by S1`"),
        ("expect S1 refused a vote", "`a vote was refused`"),
        ("expect the job finished", "`a job finished`"),
        ("goal G; reach a vote was refused; then that task ran again", "an event about the task"),
        ("expect entry 3 was committed", "`commit of S1 is at least 3`"),
        ("expect an entry was overwriten", "an entry was overwritten`?"),
        ("until that entry was overwritten", "belongs into a goal's line `then`"),
        ("goal G; reach a leader; then that entry was overwritten", "belongs into a goal's line `then`"),
        ("goal G; then a leader", "must follow a `reach` line"),
        ("goal G; reach a write was appended, then no leader", "a line of its own"),
    ] {
        let error = play(RAFT, lines).unwrap_err();
        assert!(error.contains(why), "{lines}: {error}");
    }
    for (fact, why) in
        [("a task ran again", "has no worker"), ("a request was retried by S1", "S1 is not a client")]
    {
        let text = format!("{RAFT}expect not {fact}");
        let mut linter = Linter::new(&text);
        linter.run(&Scenario::parse(&text).unwrap()).unwrap();
        assert!(linter.warnings()[0].text.contains(why), "{:?}", linter.warnings());
    }
}

#[test]
fn a_later_line_can_refer_to_what_an_earlier_event_was_about() {
    let refused = "crash S1; fire S2 S3 election; wait 100 ms";
    let retried = "cut others -> C1; put C1 x 1; until a request was retried";
    let in_task = "wait 20 ms; crash W1";
    for (start, first, second, hit, miss) in [
        (
            RAFT,
            "a vote was refused by S3",
            "that candidate was elected",
            format!("{refused}; fire S2 election"),
            format!("{refused}; fire S3 election"),
        ),
        (
            RAFT,
            "a request was retried",
            "that request was answered",
            format!("{retried}; heal"),
            format!("{retried}; put C2 y 1"),
        ),
        (
            JOB,
            "a worker crashed during a task",
            "that task ran again",
            in_task.into(),
            format!("{in_task}; pause W2"),
        ),
    ] {
        let task = |lines| {
            format!("goal G; reach {first}; then {second}; allow anything; solution; {lines}; wait 30 s")
        };
        assert_eq!(play(start, &task(hit)), Ok(()), "{second}");
        let why = play(start, &task(miss)).unwrap_err();
        assert!(why.contains("Still to do: that "), "{why}");
    }
}

#[test]
fn an_attempt_fails_when_something_forbidden_happens() {
    for (facts, why) in [
        ("no server crashed", "no server may crash."),
        ("not S2 crashed", "S2 must not crash."),
        ("a server crashed once", "a server must crash once (2 so far)."),
    ] {
        let lines = format!("goal G; reach no leader and {facts}; allow crash; solution; crash S2 S3 S1");
        let error = play(RAFT, &lines).unwrap_err();
        assert!(error.ends_with(&format!("the goal can no longer be reached: {why}")), "{error}");
    }
}

#[test]
fn a_value_may_look_like_an_event() {
    let lines = "put C1 x a vote was refused; wait 1 s; expect x on S1 is a vote was refused; \
        put C1 x 2 servers are down; get C1 x; wait 1 s; expect C1 has the answer 2 servers are down";
    assert_eq!(play(RAFT, lines), Ok(()));
}
