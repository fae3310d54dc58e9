//! The ways in which people write logs.

use super::*;

#[test]
fn the_usual_notations_mean_the_same() {
    for rows in [
        "S1: 1 1 2/S2: 1",
        "\u{feff}S1,1,1,2\r/S2,1,,\r/",
        "\t1\t2\t3/a\t1\t1\t2/b\t1\t\t",
        "10 11 12 <- log entry #/ - S1: 1 1 2 <- leader/ - S2: 1",
        "Leader: 1 1 2 follower/term: 1",
        "Indices: 1 2 3/Leader 3: 1 1 2/follower 1",
        "(a) 1 1 2/(b) 1",
        "1) 1 1 2/2) 1",
        "1: [1][1][2]/2: [1]",
        "[[1, 1, 2], [1]]",
        "s1 = [t1, t1, t2]/s2=[T1]",
        "| index | 1 | 2 | 3 |/|---|---|---|---|/| S1 | 1 | 1 | 2 |/| S2 | 1 | | |",
        "log index 1 2 3/Server 1 1 1 2/Server 2: 1",
        "节点1：1，1，2/节点2：1",
    ] {
        let drawing = draw(rows);
        assert!(
            drawing.servers.iter().map(|server| &server.log[..]).eq([&[1, 1, 2][..], &[1]]),
            "{rows}: {drawing}"
        );
        assert_eq!(draw(&drawing.to_string()), drawing);
    }
}

#[test]
fn facts_can_stand_in_the_label_and_columns_can_be_numbered() {
    let drawing =
        draw("10 11 12/A(old leader, currentTerm=5): 3 3 5 commitIndex=11/B 3 3 voted for: a/C: crashed");
    assert_eq!(
        drawing.to_string(),
        "index: 10 11 12\nA: 3 3 5 leader term 5 commit 11\nB: 3 3 vote A\nC: crashed\n"
    );
    assert_eq!(drawing.servers[0].commit, 2);
    assert_eq!(draw("S1\t1\t\t2").servers[0].log, [1, 0, 2]);
}

#[test]
fn what_could_be_misread_is_refused() {
    for (text, error) in [
        ("1\nS2: 1 x=3", "Line 2: “x” is not a term"),
        ("S1: (1,1) (2,1)", "only the term"),
        ("S1: 1:1 2:1", "only the term"),
        ("example:\nS1: 1", "heading"),
        ("Figure 8:\nS1: 1", "heading"),
        ("S1: [1, 2] T3", "same way"),
        ("S1 (3): 1", "same way"),
        ("S1 (slow): 1", "“slow”"),
        ("server,1,2\n1,1,1", "label"),
        ("S1: 0 1", "start at 1"),
        ("a: 1\nA: 1", "already a row"),
        ("1 vote S4", "name of a server"),
        (&"1 ".repeat(201), "at most 200 entries"),
        (&"1\n".repeat(102), "1 to 101 servers"),
    ] {
        assert!(Drawing::parse(text).is_err_and(|why| why.contains(error)), "{text}");
    }
    assert!(
        matches!(draw(&"1/".repeat(10)).reachability(), Reachability::NotFound { why } if why.contains("at most 9 servers"))
    );
}
