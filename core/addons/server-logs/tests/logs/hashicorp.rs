//! The lines of hashicorp/raft and Consul that give a cause or name a leader, in their present and their
//! early wordings.

use crate::{case, descriptions, leaders, read, read_servers};

#[test]
fn a_line_that_states_the_cause_gives_it() {
    for (file, present, early, cause) in [
        (
            "not-a-voter.log",
            "heartbeat timeout reached, not part of a stable configuration",
            "not part of stable configuration, aborting election",
            "not-voter",
        ),
        ("newer-term.log", "peer has newer term", "peer 192.0.2.3:8300 has newer term", "higher-term"),
        (
            "leader-leaves.log",
            "removed ourself, transitioning to follower",
            "Removed ourself, shutting down",
            "leader-left",
        ),
    ] {
        for log in [case(file), case(file).replace(present, early)] {
            assert_eq!(read(&log).report().incident.outages.last().unwrap().cause.id, cause);
        }
    }
}

#[test]
fn a_line_that_names_the_new_leader_ends_the_outage() {
    const ANNOUNCED: &str = "agent.server: New leader elected: payload=srv3";
    for (line, leader) in [
        (ANNOUNCED, "srv3"),
        ("consul: New leader elected: srv3", "srv3"),
        (
            "raft: entering follower state: follower=\"Node at 192.0.2.1:8300 [Follower]\" leader=192.0.2.3:8300",
            "192.0.2.3:8300",
        ),
        (
            "raft: Node at 192.0.2.1:8300 [Follower] entering Follower state (Leader: \"192.0.2.3:8300\")",
            "192.0.2.3:8300",
        ),
    ] {
        let logs = read(&case("found-leader.log").replace(ANNOUNCED, line));
        assert_eq!(leaders(&logs), [leader]);
        assert_eq!(logs.report().incident.outages[0].to.as_ref().unwrap().place.line, 5);
    }
}

#[test]
fn an_empty_leader_is_none() {
    for line in [
        "raft: Node at 192.0.2.1:8300 [Follower] entering Follower state (Leader: \"\")",
        "raft: entering follower state: follower=\"Node at 192.0.2.1:8300 [Follower]\" leader-address= leader-id=",
        r#"{"@message":"entering follower state","@module":"raft","follower":{},"leader":""}"#,
        "raft: Heartbeat timeout from \"\" reached, starting election",
        "raft: heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=",
    ] {
        let logs = read(line);
        assert_eq!((logs.part().facts[0].other, logs.part().facts[0].unknown_peer), (None, None), "{line}");
    }
}

#[test]
fn an_announced_name_is_the_server_that_won() {
    let announcement = "2026-03-04T10:20:12.100Z [INFO]  agent.server: New leader elected: payload=srv3\n";
    let win = "2026-03-04T10:20:12.000Z [INFO]  raft: entering leader state: leader=\"Node at 192.0.2.3:8300 [Leader]\"\n";
    let member = "2026-03-04T10:20:00.000Z [INFO]  agent.server: Adding LAN server: server=\"srv3 (Addr: tcp/192.0.2.3:8300) (DC: dc1)\"\n";
    for (winner, name) in [(format!("{win}{announcement}"), "srv2"), (format!("{member}{win}"), "srv3")] {
        let logs = read_servers(&[case("found-leader.log"), winner]);
        assert_eq!((leaders(&logs), logs.part().servers.len()), (vec![name.into()], 2));
    }
    let client = format!("{announcement}{}", announcement.replace("srv3", "srv2").replace(":12", ":40"));
    assert_eq!(leaders(&read(&client)), ["srv3", "srv2"]);
}

#[test]
fn an_error_about_a_name_is_not_a_name() {
    let log = case("name-conflict.log");
    for log in [log.replace("conflicts with", "will not be discoverable by"), log] {
        assert_eq!(leaders(&read(&log)), ["east-1 4"]);
    }
}

#[test]
fn rqlite_logs_its_shutdown_and_recovery() {
    let log = case("name-conflict.log")
        + "[rqlited] 2026/03/04 10:20:30 rqlite server stopped\n[store] 2026/03/04 10:20:40 attempting node recovery using /data/raft/peers.json";
    let actual = descriptions(&read(&log));
    assert_eq!(
        actual[actual.len() - 2..],
        ["east-1 stopped.", "east-1 was recovered with a forced membership."]
    );
}
