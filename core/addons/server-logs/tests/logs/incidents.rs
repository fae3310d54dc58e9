//! Periods without a leader: who had none, for how long, and why.

use crate::{etcd, read, read_with};
use splitbrain_logs::report::{Basis, Incident, Scope};

const PATTERNS: &str = "leads: n{who=1} wins {term=2}
stands: n{who=1} stands {term=2}
probes: n{who=1} probes
follows: n{who=1} follows n{leader=2} in {term=2}
follows: n{who=1} yields
starts: n{who=1} starts {term=2}
stops: n{who=1} stops
loses-quorum: n{who=1} is alone
times-out: n{who=1} misses n{leader=2}
slow-disk: n{who=1} syncs slowly
unreachable: n{who=1} dials n{to=2}
transfers: n{who=1} hands to n{to=2}
recovers: n{who=1} is forced
also: shard {group=1}";

pub(crate) const LED: &str = "0.1 n1 wins 5; 0.2 n2 follows n1 in 5; 0.2 n3 follows n1 in 5";

/// Reads lines that begin with their seconds, and are separated by semicolons.
pub(crate) fn run(script: &str) -> Incident {
    read_with(PATTERNS, &[("all.log", &etcd(&script.split("; ").collect::<Vec<_>>()))]).report().incident
}

pub(crate) fn paragraph(incident: &Incident) -> String {
    incident.summary.iter().map(|statement| statement.sentence.as_str()).collect::<Vec<_>>().join(" ")
}

/// Returns each outage as `who, length, cause`.
pub(crate) fn outages(incident: &Incident) -> Vec<String> {
    let outages = incident.outages.iter().map(|outage| {
        let who = if outage.scope == Scope::Cluster { "cluster" } else { &outage.servers[0] };
        let length = outage.length.as_ref().map_or("no length", |length| &length.text);
        format!("{who}, {length}, {}{}", outage.cause.id, if outage.to.is_none() { ", open" } else { "" })
    });
    outages.collect()
}

#[test]
fn a_lost_quorum_is_reported_with_its_time_its_length_and_its_lines() {
    let incident = read(include_str!("../../../../../tests/logs/cases/outage-a.log")).report().incident;
    let text = paragraph(&incident);
    for words in [
        "2026-12-26 06:04:42.599 to 06:05:01.317",
        "the cluster had no leader for 10.8 s, from 06:04:50.479 to 06:05:01.317.",
        "stepped down as leader for lack of a quorum.",
        "asked for pre-votes 8 times in term 6 without success.",
        "became leader in term 7.",
    ] {
        assert!(text.contains(words), "{words} in {text}");
    }
    let cause = &incident.outages[1].cause;
    assert_eq!(
        (cause.basis, cause.places[0].line, cause.lesson.as_str()),
        (Basis::Logged, 10, "raft/check-quorum")
    );
}

#[test]
fn a_loop_of_pre_votes_is_one_servers_outage_with_or_without_stamps() {
    let round = ["aaa1 is starting a new election at term 9", "aaa1 became pre-candidate at term 9"];
    let lines: Vec<String> = (0..8).map(|line| format!("{}.5 {}", line / 2 * 2, round[line % 2])).collect();
    let report = read(&etcd(&lines.iter().map(String::as_str).collect::<Vec<_>>())).report();
    assert_eq!(outages(&report.incident), ["aaa1, at least 6 s, failed-pre-votes, open"]);
    assert!(paragraph(&report.incident).contains("The rest of the cluster may have had a leader"));
    assert!(report.story[0].sentence.starts_with("aaa1 asked for pre-votes 4 times."));

    assert_eq!(
        report.incident.summary[1].sentence,
        "It asked for pre-votes 4 times in term 9 with no sign of success."
    );

    let bare = read(&round.repeat(4).join("\n")).report().incident;
    assert_eq!(outages(&bare), ["aaa1, no length, failed-pre-votes, open"]);
    assert!(paragraph(&bare).contains("aaa1 knew no leader from line 1 to line 8"));
    assert!(bare.period.is_none() && bare.missing.iter().any(|lack| lack.contains("time stamps")));
}

#[test]
fn each_cause_is_found_and_is_logged_only_if_a_line_states_it() {
    for (before, after, id, basis) in [
        ("99 n1 is alone", "", "lost-quorum", Basis::Logged),
        ("99 n1 stops", "", "shutdown", Basis::Logged),
        ("99 n1 stops; 99.1 n1 hands to n2; 99.2 n1 yields", "", "shutdown", Basis::Logged),
        ("99 n1 hands to n2; 99.2 n1 yields", "", "transfer", Basis::Logged),
        ("99 n2 is forced", "", "recovery", Basis::Logged),
        ("100 n2 misses n1", "", "missed-heartbeats", Basis::Logged),
        ("100 n2 misses n1", "; 130 n1 starts 5", "restart", Basis::Inferred),
        ("98 n1 syncs slowly", "", "slow-disk", Basis::Inferred),
        ("100 n2 misses n1", "; 102 n1 syncs slowly", "slow-disk", Basis::Inferred),
        ("99 n2 dials n1", "", "unreachable-peer", Basis::Inferred),
        ("99 n1 yields", "", "unknown", Basis::Inferred),
        // These lines are too old, or about another server.
        ("50 n1 syncs slowly; 51 n1 hands to n3", "", "missed-heartbeats", Basis::Inferred),
        ("98 n3 syncs slowly; 99 n3 stops; 99 n2 dials n3", "", "missed-heartbeats", Basis::Inferred),
    ] {
        let incident = run(&format!("{LED}; {before}; 100 n2 stands 6; 100.5 n2 wins 6{after}"));
        let found: Vec<_> =
            incident.outages.iter().map(|one| (one.scope, one.cause.id.as_str(), one.cause.basis)).collect();
        assert_eq!(found, [(Scope::Cluster, id, basis)], "{before}");
    }
}

#[test]
fn a_start_is_the_first_only_in_a_new_clusters_term() {
    let start = |term| {
        outages(&run(&format!(
            "1 n1 starts {term}; 1 n2 starts {term}; 2 n2 probes; 2 n1 stands 8; 3 n1 wins 8"
        )))
    };
    assert_eq!(start(0), ["cluster, at least 2 s, first-start"]);
    assert_eq!(start(7), ["cluster, at least 2 s, restart"]);
}

#[test]
fn a_silent_leaders_outage_has_bounds_and_an_estimate() {
    let incident = run(&format!("{LED}; 10.2 n2 stands 6; 12.2 n2 stands 7; 13.2 n2 wins 7"));
    let length = incident.outages[0].length.clone().unwrap();
    assert_eq!((length.least, length.likely, length.most), (3_000_000, Some(5_000_000), Some(13_000_000)));
    assert_eq!(incident.summary[0].basis, Basis::Inferred);
    let unmeasured = run(&format!("{LED}; 10 n2 stands 6; 10.5 n2 wins 6"));
    assert_eq!(outages(&unmeasured), ["cluster, 500 ms plus about one election timeout, missed-heartbeats"]);
}

#[test]
fn a_server_that_is_cut_off_is_no_outage_of_the_cluster() {
    let cut_off = format!("{LED}; 10 n3 probes; 30 n3 probes; 50 n3 probes");
    assert_eq!(
        outages(&run(&format!("{cut_off}; 51 n3 follows n1 in 5"))),
        ["n3, at least 41 s, missed-heartbeats"]
    );
    assert_eq!(outages(&run(&cut_off)), ["n3, at least 40 s, missed-heartbeats, open"]);
    let then_failed = run(&format!("{cut_off}; 60 n2 stands 6; 61 n2 wins 6"));
    assert_eq!(then_failed.outages[1].length.as_ref().unwrap().least, 1_000_000);
    // The others may have elected n2 at once.
    let leader = run("1 n1 wins 5; 10 n1 is alone; 20 n1 probes; 30 n1 follows n2 in 6");
    assert_eq!(outages(&leader), ["n1, 20 s, lost-quorum"]);
}

#[test]
fn a_majority_without_a_leader_is_an_outage_that_may_go_on() {
    let incident = run(&format!("{LED}; 10 n2 probes; 11 n3 probes; 20 n2 probes; 21 n3 probes"));
    assert_eq!(outages(&incident), ["cluster, at least 11 s, missed-heartbeats, open"]);
}

#[test]
fn a_quiet_follower_may_have_had_a_leader() {
    for before in ["1 n1 starts 4", "1 n1 wins 4; 2 n1 yields", "1 n1 stands 4; 1.1 n1 yields"] {
        let incident = run(&format!("{before}; 20 n1 stands 6; 20.5 n1 wins 6"));
        assert_eq!(outages(&incident).last().unwrap(), "n1, at least 500 ms, unknown", "{before}");
    }
    assert_eq!(run("1 n1 probes; 2 n1 probes; 3600 n1 probes").outages.len(), 2);
}

#[test]
fn a_replaced_leader_that_wakes_up_begins_no_outage() {
    let incident =
        run(&format!("{LED}; 10 n2 stands 6; 11 n2 wins 6; 13 n1 is alone; 20 n3 stands 7; 21 n3 wins 7"));
    let lengths: Vec<u64> =
        incident.outages.iter().map(|outage| outage.length.as_ref().unwrap().least).collect();
    assert_eq!(lengths, [1_000_000, 1_000_000]);
}

#[test]
fn warnings_alone_are_counted_and_claim_no_outage() {
    let incident = run("1 n1 dials n7; 2 n1 dials n7; 3 n1 syncs slowly");
    let text = paragraph(&incident);
    assert!(incident.outages.is_empty());
    for words in [
        "do not show whether there was a leader",
        "It could not reach n7 (2 lines).",
        "fsync",
        "add the lines",
    ] {
        assert!(text.contains(words), "{words} in {text}");
    }
}

#[test]
fn an_outage_has_the_warnings_of_the_minute_before_it() {
    let incident =
        run(&format!("{LED}; 5 n1 dials n3; 70 n1 dials n3; 80 n1 dials n3; 99 n1 is alone; 100 n2 wins 6"));
    assert_eq!((incident.warnings[0].count, incident.outages[0].warnings[0].count), (1, 2));
}

#[test]
fn hundreds_of_outages_give_a_short_paragraph_with_the_longest() {
    let term = |term| {
        let (time, length) = (term * 100, if term == 77 { 9 } else { 1 });
        format!("; {time} n1 is alone; {time} n1 stands {term}; {} n1 wins {term}", time + length)
    };
    let incident = run(&format!("{LED}{}", (6..306).map(term).collect::<String>()));
    let text = paragraph(&incident);
    assert!(
        text.contains("300 times, each time with the same cause: lost quorum") && text.len() < 600,
        "{text}"
    );
    assert!(text.contains("for 9 s, from 2023-11-15 00:21:40.000"), "{text}");
    assert_eq!((incident.outages.len(), incident.outages_omitted), (50, 250));
    assert_eq!((incident.leaders.len(), incident.leaders_omitted), (100, 201));
}

#[test]
fn the_worst_of_many_groups_is_named() {
    let wins: String = (1..=40).map(|group| format!("1 n1 wins 5 shard {group}; ")).collect();
    let text = paragraph(&run(&format!(
        "{wins}5 n1 is alone shard 17; 6 n1 stands 6 shard 17; 9 n1 wins 6 shard 17"
    )));
    assert!(text.contains("The worst is group 17: the cluster had no leader for 4 s"), "{text}");
}

#[test]
fn a_time_has_no_more_than_its_stamp_tells() {
    for (stamp, shown) in [
        ("2024-02-29T23:59:58.250+02:00", "2024-02-29 23:59:58.250"),
        ("2023/12/31 10:00:01", "2023-12-31 10:00:01"),
        ("Mar 01 10:00:01 host etcd[7]:", "Mar 1 10:00:01"),
        ("10:00:01.500", "10:00:01.500"),
    ] {
        let period = read(&format!("{stamp} aaa1 became leader at term 2")).report().incident.period;
        assert_eq!(period.unwrap().text, shown);
    }
}

#[test]
fn lines_in_any_order_give_ordered_bounds_and_causes_with_lines() {
    let mut state = 1_u64;
    let mut below = |limit: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (state >> 33) % limit
    };
    let events = "wins T,stands T,probes,follows nP in T,yields,starts T,stops,is alone,misses nP,dials nP,hands to nP,is forced";
    let events: Vec<&str> = events.split(',').collect();
    let (mut lines, mut time) = (Vec::new(), 0);
    for line in 0..3000 {
        time += [0, 0, 1, 7, 40][below(5) as usize];
        let event = events[below(12) as usize]
            .replace('T', &below(4).to_string())
            .replace('P', &below(3).to_string());
        lines.push(format!("{time} n{} {event} shard {}", below(3), line / 15));
    }
    let text = etcd(&lines.iter().map(String::as_str).collect::<Vec<_>>());
    for lines in text.lines().collect::<Vec<_>>().chunks(150) {
        let mut logs = read_with(PATTERNS, &[("all.log", &lines.join("\n"))]);
        for part in 0..10 {
            logs.choose(part).unwrap();
            for outage in logs.report().incident.outages {
                let length = outage.length.as_ref().unwrap();
                assert!(
                    [Some(length.least), length.likely, length.most].iter().flatten().is_sorted(),
                    "{outage:?}"
                );
                assert!(!outage.cause.places.is_empty() && !outage.servers.is_empty(), "{outage:?}");
            }
        }
    }
}

#[test]
fn a_second_leader_of_a_term_is_no_outage_and_a_reign_is_no_election_timeout() {
    let logs = read(&etcd(&[
        "0 aaa3 became follower at term 1",
        "0 aaa2 became candidate at term 2",
        "0 aaa1 became leader at term 2",
        "20 aaa2 became candidate at term 3",
        "20.1 aaa2 became leader at term 3",
        "40 aaa3 became leader at term 3",
    ]));
    let outages = logs.report().incident.outages;
    let last = outages.last().unwrap().length.as_ref().unwrap();
    assert_eq!((last.least, last.likely), (100_000, None), "{outages:#?}");
}

#[test]
fn a_leader_that_wakes_in_the_second_of_the_election_was_lost_by_missed_heartbeats() {
    for (message, sender, term, cause, most) in [
        ("MsgHeartbeat", "aaa2", 4, "missed-heartbeats", 6_000_000),
        ("MsgVote", "aaa2", 4, "missed-heartbeats", 0),
        ("MsgAppResp", "aaa3", 4, "missed-heartbeats", 0),
        ("MsgVote", "aaa2", 9, "higher-term", 0),
    ] {
        let logs = read(&etcd(&[
            "0 aaa2 became follower at term 3",
            "0 aaa3 became follower at term 3",
            "0 aaa1 became leader at term 3",
            &format!("6 aaa2 is starting a new election at term {}", term - 1),
            &format!("6 aaa2 became candidate at term {term}"),
            &format!(
                "6 aaa1 [term: 3] received a {message} message with higher term from {sender} [term: {term}]"
            ),
            &format!("6 aaa1 became follower at term {term}"),
            &format!("6 aaa2 became leader at term {term}"),
        ]));
        let outage = logs.report().incident.outages.pop().unwrap();
        assert_eq!((&*outage.cause.id, outage.length.unwrap().most), (cause, Some(most)), "{message} {term}");
    }
}
