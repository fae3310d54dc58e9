//! What the first sentence of a report is about.

use crate::incidents::{LED, outages, paragraph, run};
use crate::joined::sample;
use crate::{case, etcd, read_servers, read_with};
use splitbrain_logs::report::{Basis, Incident};

fn two_down(edit: impl Fn(usize, String) -> String) -> Incident {
    read_servers(&[1, 2, 3].map(|server| edit(server, case(&format!("two-down/srv{server}.log")))))
        .report()
        .incident
}

#[test]
fn a_cluster_without_a_majority_probably_has_no_leader() {
    for (logged, actual) in [
        ("connect: connection refused", "connection refused"),
        ("i/o timeout", "timed out"),
        ("lookup srv on 192.0.2.53:53: read: connection refused", "DNS lookup failed"),
        ("x509: certificate has expired", "certificate error"),
        ("connect: no route to host", "no route to host"),
    ] {
        let incident = two_down(|_, text| text.replace("connect: connection refused", logged));
        let headline = "The cluster probably has no leader, and has had none since 10:20:20.000";
        assert_eq!(
            incident.summary[0].sentence,
            format!(
                "{headline}: srv2 and srv3, 2 of 3 servers, have stopped logging and cannot be reached ({actual})."
            )
        );
        assert_eq!(
            (incident.summary[0].basis, &incident.headline),
            (Basis::Inferred, &Some(format!("{headline}.")))
        );
        assert_eq!(outages(&incident)[1], "cluster, at least 26 s, lost-quorum, open");
    }
}

#[test]
fn a_shutdown_of_all_servers_at_the_end_ranks_below_the_incidents() {
    let main_cause = |incident: Incident| {
        assert_eq!(incident.outages.last().unwrap().cause.id, "shutdown");
        incident.outages.into_iter().find(|outage| outage.rank == 0).unwrap().cause.id
    };
    assert_ne!(main_cause(read_servers(&sample("etcd-zap")).report().incident), "shutdown");

    let last_stop_at = |seconds: u32| {
        let failover = "50 n2 misses n1; 50 n2 stands 6; 50.5 n2 wins 6; 50.6 n1 follows n2 in 6; 50.6 n3 follows n2 in 6";
        let stops = "100 n2 stops; 100.1 n1 stops; 101 n3 stands 7";
        let last_stop = format!("{seconds} n3 stands 8; {seconds}.5 n3 stops");
        main_cause(run(&format!("{LED}; {failover}; {stops}; {last_stop}")))
    };
    assert_eq!(last_stop_at(105), "missed-heartbeats");
    // A server that is left running without a majority is an incident.
    assert_eq!(last_stop_at(125), "shutdown");
}

#[test]
fn the_survivor_can_be_a_follower() {
    let survivor = etcd(&[
        "0.2 raft.node: aaa1 elected leader bbb2 at term 5",
        "60 peer bbb2 became inactive",
        "60 peer ccc3 became inactive",
        "61 aaa1 became candidate at term 6",
        "62 aaa1 became candidate at term 7",
    ]);
    let others = ["0.1 bbb2 became leader at term 5", "0.2 raft.node: ccc3 elected leader bbb2 at term 5"];
    let incident = read_servers(&[survivor, etcd(&others[..1]), etcd(&others[1..])]).report().incident;
    assert_eq!(outages(&incident), ["cluster, at least 2 s, no-majority, open"]);
    assert!(incident.summary[0].sentence.contains("since 22:14:20.000: bbb2 and ccc3"));
}

#[test]
fn servers_are_not_down_if_their_logs_go_on_or_nobody_fails_to_reach_them() {
    let later = "2026-03-04T10:20:40.000Z [INFO]  agent: Synced node info\n";
    let cut_off = two_down(|server, text| if server > 1 { text + later } else { text });
    let quiet = two_down(|_, text| text.replace("failed to make", "made"));
    for incident in [cut_off, quiet] {
        assert_eq!(incident.headline, None);
        assert!(paragraph(&incident).starts_with("srv1 knew no leader for at least 26 s"));
    }
}

#[test]
fn an_outage_that_goes_on_comes_before_a_longer_one() {
    let past =
        format!("{LED}; 10 n1 is alone; 30 n2 stands 6; 30.1 n2 wins 6; 50 n2 is alone; 50.5 n3 stands 7");
    let incident = run(&format!("{past}; 55 n2 stands 8"));
    assert!(incident.summary[0].sentence.ends_with("since 22:14:10.000 (cause: lost quorum)."));
    assert!(paragraph(&incident).contains("The longest: the cluster had no leader for 20.1 s"));
    assert_eq!(incident.outages[1].rank, 0);
    assert_eq!(run(&past).headline, None, "the logs may have been cut in an election");
    assert_eq!(run(&format!("{past}; 55 n2 stands 8; 900 all is well")).headline, None);
}

#[test]
fn a_pattern_for_leads_that_is_never_used_comes_first() {
    let log = etcd(&["1 n1 stands 1", "1.1 n1 wins 1", "5 n2 stands 2", "5.1 n2 wins 2"]);
    let first = |patterns: &str, log: &str| {
        let patterns = format!("stands: n{{who=1}} stands {{term=2}}\n{patterns}");
        read_with(&patterns, &[("all.log", log)]).report().incident.summary.remove(0).sentence
    };
    let typo = "leads: n{who=1} wnis {term=2}";
    assert!(first(typo, &log).starts_with("Your pattern for `leads` in line 2 matches no line"));
    assert!(
        first("ignore: wins\nleads: n{who=1} wins {term=2}", &log).contains("in line 3 matches only lines")
    );
    assert!(!first(typo, &case("control.log")).contains("pattern"), "these logs are of another program");
}
