//! What the lines say about terms and voters outranks the order of the files and the report's defaults.

use crate::incidents::{LED, outages, paragraph, run};
use crate::{case, etcd, leaders, read, read_with};
use splitbrain_logs::report::Basis;

#[test]
fn terms_order_the_leaders_of_one_second_in_separate_and_in_joined_files() {
    let patterns = case("same-second/mine.patterns.txt");
    for order in [[1, 2, 3], [3, 2, 1], [2, 1, 3]] {
        let names = order.map(|peer| format!("same-second/peer{peer}.log"));
        let texts = names.each_ref().map(|name| case(name));
        let separate = read_with(&patterns, &[0, 1, 2].map(|file| (&*names[file], &*texts[file])));
        let joined = read_with(&patterns, &[("all.log", &texts.concat())]);
        for logs in [separate, joined] {
            assert_eq!(leaders(&logs), ["S2 1", "S3 2", "S1 3", "S2 4", "S3 5", "S1 6"]);
            assert!(
                paragraph(&logs.report().incident).contains("Last, at 14:30:03, S1 became leader in term 6.")
            );
        }
    }
}

#[test]
fn the_order_of_the_files_does_not_choose_the_group() {
    let one = etcd(&["1 [region 4] aaa1 became leader at term 2"]);
    let other = etcd(&["1 [region 7] aaa2 became leader at term 3"]);
    for files in [[("a.log", &*one), ("b.log", &*other)], [("b.log", &*other), ("a.log", &*one)]] {
        assert_eq!(leaders(&read_with("", &files)), ["aaa1 2"]);
    }
}

#[test]
fn terms_that_keep_rising_across_a_cut_are_one_outage() {
    let incident = read(&case("cut-middle.log")).report().incident;
    assert_eq!(outages(&incident), ["a1a1a1a1a1a1a1a1, 10 min, lost-quorum"]);
    assert_eq!(incident.summary[0].basis, Basis::Inferred);
    assert!(paragraph(&incident).contains("from term 5 to term 404"));

    let open = run("1 n1 stands 3; 8 n1 stands 4; 78 n1 stands 14");
    assert_eq!(outages(&open), ["n1, at least 77 s, failed-elections, open"]);
}

#[test]
fn terms_that_rise_slowly_across_a_cut_leave_room_for_leaders() {
    let before = format!("{LED}; 10 n1 is alone; 11 n1 stands 6; 12 n1 stands 7");
    let incident = run(&format!(
        "{before}; 600 n2 stands 20; 600 n1 stands 20; 601 n1 wins 20; 602 n2 yields; 602 n3 yields"
    ));
    assert_eq!(outages(&incident), ["n1, at least 2 s, lost-quorum, open", "cluster, at least 1 s, unknown"]);
    assert!(paragraph(&incident).contains("leaders and outages may be missing"));
}

#[test]
fn a_non_voter_is_not_part_of_a_majority() {
    let log = case("non-voter.log");
    let incident = read(&log).report().incident;
    assert_eq!(incident.headline, None);
    assert!(paragraph(&incident).contains("The rest of the cluster may have had a leader"));
    assert_eq!(
        incident.outages.iter().flat_map(|outage| &outage.servers).collect::<Vec<_>>(),
        ["consul-a-1", "consul-c-1"]
    );

    let list = log.lines().next().unwrap();
    let promotion = list.replace("Nonvoter", "Voter").replace("00.100Z", "00.105Z");
    let promoted = log.replace(list, &format!("{list}\n{promotion}"));
    assert!(read(&promoted).report().incident.headline.is_some());
}

#[test]
fn a_list_of_members_is_out_of_date_if_its_non_voter_wins() {
    let incident = read(&case("wrong-sentence-a.log")).report().incident;
    assert_eq!(outages(&incident), ["10.0.0.2:8201, at least 44 ms, unknown"]);
}

#[test]
fn two_servers_of_etcd_are_a_majority_only_as_two_of_three_voters() {
    for (members, is_majority) in
        [("(43681 43682 3)", true), ("(43681 3 4) learners=(43682)", false), ("(43681 43682 3 4 5)", false)]
    {
        let logs = read(&etcd(&[
            &format!("0 aaa1 switched to configuration voters={members}"),
            "1 aaa1 became candidate at term 6",
            "5 aaa2 no leader at term 5; dropping index reading msg",
        ]));
        assert_eq!(logs.report().incident.headline.is_some(), is_majority, "{members}");
    }
}

#[test]
fn a_single_voter_is_the_cluster_unless_it_has_peers() {
    let lone = etcd(&[
        "0 aaa1 switched to configuration voters=(43681)",
        "1 aaa1 became candidate at term 6",
        "2 aaa1 became leader at term 6",
    ]);
    for log in [&case("one-voter.log"), &lone] {
        let text = paragraph(&read(log).report().incident);
        assert!(text.starts_with("The cluster had no leader") && !text.contains("other servers"), "{text}");
    }
    let grown = lone + &etcd(&["3 peer bbb2 became inactive"]);
    assert!(
        paragraph(&read(&grown).report().incident).contains("The rest of the cluster may have had a leader")
    );
}
