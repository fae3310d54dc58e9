//! Drafts of patterns for real programs. Used unchanged, a draft must not tell a healthy cluster wrongly.

use crate::identities::{as_files, case_texts, wins};
use crate::{descriptions, outcomes, read, read_with};
use splitbrain_logs::Logs;

/// Reads the files with the guesses that a draft does not write as comments.
fn by_draft(texts: &[String]) -> Logs {
    let logs = read_with("", &as_files(texts));
    let sure = logs.sentences().iter().enumerate().filter(|(_, sentence)| sentence.guess.doubt.is_none());
    let lines = sure.filter_map(|(index, sentence)| {
        Some(logs.pattern_line(index, sentence.guess.meaning.as_ref()?, &sentence.guess.fields).unwrap())
    });
    read_with(&lines.collect::<Vec<_>>().join("\n"), &as_files(texts))
}

/// Checks the guess for each line: its meaning and its fields, `?` if it is doubtful, or `-` if there is
/// none.
#[track_caller]
fn check(prefix: &str, rows: &[(&str, &str)]) {
    let guess = |line: &str| {
        let sentence = read(&format!("{prefix}{line}")).sentences()[0].clone();
        let slots = sentence.pieces.iter().filter(|piece| piece.slot).zip(&sentence.guess.fields);
        let fields = slots.filter_map(|(slot, field)| Some(format!(" {}={}", field.as_ref()?, slot.text)));
        match (&sentence.guess.meaning, &sentence.guess.doubt) {
            (None, _) => "-".into(),
            (_, Some(_)) => "?".into(),
            (Some(meaning), None) => meaning.clone() + &fields.collect::<String>(),
        }
    };
    let wrong: Vec<_> = rows
        .iter()
        .filter(|(line, right)| guess(line) != *right)
        .map(|(line, _)| (line, guess(line)))
        .collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_received_vote_is_counted_and_not_given() {
    // With another word, no built-in format helps.
    let texts = case_texts("guess-a").map(|text| text.replace("RAFT", "MYRAFT"));
    assert!(read_with("", &as_files(&texts)).parts().is_empty());
    for texts in [texts, case_texts("guess-a")] {
        let logs = by_draft(&texts);
        assert_eq!(wins(&logs), ["k2My6qdB 1", "3ahZoO2Q 2", "noC8kOtg 3"]);
        assert_eq!((outcomes(&logs).as_str(), logs.part().servers.len()), ("HHH-", 3));
    }
    check(
        "[7] [DBG] RAFT [k2My6qdB - meta] ",
        &[
            (
                "Received a voteResponse &{term:1 peer:noC8kOtg granted:true}",
                "counts who=k2My6qdB group=meta term=1 from=noC8kOtg",
            ),
            ("Received a voteResponse &{term:1 peer:noC8kOtg granted:false}", "-"),
            ("Sending a voteResponse &{term:1 peer:k2My6qdB granted:true} -> \"$NRG.R.9FBg2EkM\"", "-"),
        ],
    );
}

#[test]
fn the_names_of_threads_and_classes_in_ratis_mean_nothing() {
    check(
        "10:00:01.5 [n1@group-AB12-LeaderElection7] INFO org.apache.ratis.server.impl.LeaderElection - n1@group-AB12: ",
        &[
            (
                "changes role from CANDIDATE to LEADER at term 4 for changeToLeader",
                "leads who=1 group=AB12 term=4",
            ),
            (
                "changes role from CANDIDATE to FOLLOWER at term 4 for candidate:n3",
                "follows who=1 group=AB12 term=4",
            ),
            (
                "change Leader from null to n3 at term 4, leader elected after 62ms",
                "follows who=1 group=AB12 leader=3 term=4",
            ),
            ("changes role from FOLLOWER to CANDIDATE at term 3 for changeToCandidate", "?"),
            ("PRE_VOTE round 0: submit vote requests at term 3", "probes who=1 group=AB12 term=3"),
            ("shutdown n1@group-AB12-LeaderElection7", "?"),
            ("Build channel for n2", "-"),
        ],
    );
    check(
        "",
        &[
            ("[become-leader-thread-3] INFO node 1 opens its log", "-"),
            ("[pool-2-thread-3] INFO node 1 wins term 4", "leads who=1 term=4"),
            ("[node-2] INFO wins term 4", "leads who=2 term=4"),
            ("[ 42 ] {} <Warning> RaftInstance: Election timeout, initiate leader election", "?"),
            ("[ 42 ] {} <Information> RaftInstance: [BECOME LEADER] term 3", "leads term=3"),
        ],
    );
}

#[test]
fn a_tablet_of_yugabyte_is_a_group_and_a_pre_election_is_no_win() {
    check(
        "I0605 05:58:53.8  5329 leader_election.cc:311] T d3cd0c4e P b939092e [term 6 FOLLOWER]: ",
        &[
            ("Leader election won for term 6", "leads group=d3cd0c4e who=b939092e term=6"),
            ("Leader pre-election won for term 7", "-"),
            ("Leader election lost for term 6", "-"),
            (
                "Leader election vote request: Granting yes vote for candidate 01a55761 in term 6.",
                "votes group=d3cd0c4e who=b939092e term=6 for=01a55761",
            ),
            ("Leader pre-election vote request: Granting yes vote for candidate 01a55761 in term 7.", "-"),
        ],
    );
}

#[test]
fn a_queue_of_rabbitmq_is_a_group() {
    let line = |queue: &str| {
        format!(
            "[notice] <0.544.0> queue '{queue}' in vhost '/': candidate -> leader in term: 3 machine version: 5"
        )
    };
    let logs = by_draft(&[line("orders"), line("mail.out")]);
    assert_eq!((logs.parts().len(), outcomes(&logs).as_str()), (2, "H---"));
    check(
        "[info] <0.544.0> queue 'orders' in vhost '/': ",
        &[
            ("leader -> follower in term: 4 machine version: 5", "follows group=orders term=4"),
            (
                "granting vote for {'%2F_orders',rabbit@east} with last indexterm {5,1} for term 2 previous term was 1",
                "?",
            ),
            ("detected a new leader {'%2F_orders',rabbit@east} in term 3", "?"),
        ],
    );
}

#[test]
fn a_doubtful_guess_is_flagged_and_offered_last() {
    check(
        "",
        &[
            ("S1 will try to become leader in T3", "?"),
            ("S1 sends its log to leader S2 in T3", "?"),
            ("S1 sees S2 elected in T3", "?"),
            ("S1 sends entries to follower 2 in T3", "?"),
            ("S1 state Leader to Follower in T3", "follows who=1 term=3"),
            ("S1 steps down as leader in T3", "follows who=1 term=3"),
            ("S1 wins T3 with the vote of S2", "leads who=1 term=3"),
            ("S1 restarts in term 3", "starts who=1 term=3"),
        ],
    );
    assert_eq!(read("S1 will become leader in T3\nS1 steps down in T4").sentences()[0].place.line, 2);
}

#[test]
fn a_marked_name_ends_where_the_pattern_goes_on() {
    for (pattern, line, fact) in [
        ("{who=n1}@group-AB12: wins", "east-2@group-CD34: wins", "east-2 became leader."),
        ("{who=n1}@{group=g1} wins", "n2@blue wins", "n2 became leader."),
        ("{who=db-1}-main wins", "db-2-main wins", "db-2 became leader."),
        ("{who=n1} wins", "rabbit@east wins", "rabbit@east became leader."),
    ] {
        assert_eq!(descriptions(&read_with(&format!("leads: {pattern}"), &[("a", line)])), [fact]);
    }
}
