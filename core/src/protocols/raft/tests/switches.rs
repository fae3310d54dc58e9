//! Tests of the rules that can be switched off: their names, and that a server with rules off never panics
//! under random messages. `without_rules.rs` shows the failure that each rule prevents.

use super::rules::Named;
use super::*;
use crate::base::rng::KeyedRng;
use alloc::rc::Rc;

#[test]
fn the_rules_that_everybody_speaks_of_have_the_names_that_everybody_uses() {
    let names = [
        "vote-persisted",
        "one-vote-a-term",
        "election-restriction",
        "log-consistency-check",
        "current-term-commit",
        "step-down-on-higher-term",
    ];
    for name in names {
        assert_eq!(Rule::from_name(name).map(Named::name), Some(name));
    }
}

/// Returns a random message. Most of its values are close to plausible ones.
fn nonsense(rng: KeyedRng) -> Message<u64> {
    let draw = |key, below| u64::from(rng.key(key).below(below));
    let index = |key| if draw(key + 50, 40) == 0 { u64::MAX } else { draw(key, 9) };
    let term = |key| if draw(key + 50, 2_000) == 0 { u64::MAX } else { draw(key, 6) + draw(90, 40) };
    let terms: Vec<u64> = (0..draw(1, 8)).map(|position| term(10 + position)).collect();
    match draw(2, 14) {
        0 => request_vote(term(3), index(4), term(5)),
        1 => vote(term(3), draw(4, 2) == 0),
        2 => matched(term(3), index(4), index(5)),
        3 => too_short(term(3), index(4), index(5)),
        4 => conflict(term(3), index(4), term(5), index(6)),
        5 => reply(term(3), index(4), Appended::Stale),
        6 => Message::InstallSnapshot {
            term: Term(term(3)),
            last_included_index: index(4),
            last_included_term: Term(term(5)),
            last_included_chain: if draw(7, 2) == 0 { log(&terms).chain() } else { draw(8, 9) },
            members: None,
            offset: index(6) / 2,
            data: ["", "a", "some bytes"][draw(9, 3) as usize].into(),
            done: draw(92, 2) == 0,
            round: index(93),
        },
        7 => received(term(3), index(4), index(5), Received::Installed),
        9 => request_pre_vote(term(3), index(4), term(5)),
        10 => {
            Message::PreVoteReply { term: Term(term(3)), asked_in: Term(term(5)), granted: draw(4, 2) == 0 }
        }
        11 => Message::TimeoutNow { term: Term(term(3)) },
        8 => received(term(3), index(4), index(5), Received::Upto(index(6))),
        _ => {
            let mut entries = log(&terms);
            if draw(94, 4) == 0 {
                let some = |id: &u16| draw(95 + u64::from(*id), 2) == 0;
                let (all, next) = ([0, 1, 2, 3, 4, 5], [2, 3, 4, 5, 6, 7]);
                let mut members = Members::new(all.into_iter().filter(some).map(NodeId));
                if draw(103, 2) == 0 {
                    members = members.joint(next.into_iter().filter(some).map(NodeId));
                }
                entries
                    .push(Entry { term: entries.last_term(), content: Content::Members(Rc::new(members)) });
            }
            Message::AppendEntries {
                term: Term(term(3)),
                prev_log_index: index(4),
                prev_log_term: Term(term(5)),
                entries,
                leader_commit: index(6),
                round: draw(91, 4),
            }
        }
    }
}

#[test]
fn whatever_arrives_under_whatever_rules_no_server_panics_or_floods_the_network() {
    for seed in 0..300 {
        let rng = KeyedRng::new(seed);
        let off = |rules: Rules, &rule: &Rule| match rng.key(1).key(rule as u64).below(4) {
            0 => rules.without(rule),
            _ => rules,
        };
        let of = [1, 3, 4, 5][rng.key(2).below(4) as usize];
        let mut server =
            follower(S1, of, saved(2, &[1, 1, 2])).keeping(Rule::ALL.iter().fold(Rules::ALL, off));
        server.told(|config| {
            config.pre_vote = rng.key(4).below(2) == 0;
            config.check_quorum = rng.key(5).below(2) == 0;
            config.lease_drift = (rng.key(6).below(2) == 0).then_some(rng.key(7).below(2_000_000));
            config.snapshot_chunk = (rng.key(8).below(2) == 0).then_some(rng.key(9).below(6));
            config.entries_per_message = (rng.key(11).below(2) == 0).then_some(rng.key(12).below(3));
            config.lease_check_interval =
                (rng.key(13).below(2) == 0).then_some(Span::millis(rng.key(14).below(400).into()));
        });
        for n in 0..300 {
            server.waits(u64::from(rng.key(10).key(n).below(80)));
            let now = rng.key(3).key(n);
            match now.below(12) {
                0 => server.times_out(),
                1 => server.heartbeat_is_due(),
                2 if now.key(4).below(2) == 0 => {
                    let applied = server.raft.last_applied;
                    server.takes_a_snapshot(applied + u64::from(now.key(5).below(3)), "a state")
                }
                2 if now.key(4).below(3) == 0 => server.is_asked(match now.key(5).below(4) {
                    3 => {
                        let some = |id: &u16| now.key(7).key(u64::from(*id)).below(2) == 0;
                        let voters = (0..6).filter(some).map(NodeId).collect();
                        Request::Change { voters, joint: now.key(8).below(2) == 0 }
                    }
                    0 => Request::Transfer { to: NodeId(now.key(6).below(6) as u16) },
                    1 => Request::CondInstall { term: Term(n % 5), index: n % 7 },
                    _ => Request::Read { read: n },
                }),
                2 if now.key(4).below(3) == 1 => {
                    server.input(Input::Timer([Timer::Quorum, Timer::Transfer][(n % 2) as usize]))
                }
                2 => server.is_given(n),
                3 if now.key(1).below(8) == 0 => server.crashes_and_restarts(),
                _ => server.hears(NodeId(now.key(2).below(6) as u16), nonsense(now.key(3))),
            };
            assert!(server.sent().len() <= 3 * 6, "{:?}", server.sent());
            assert_eq!(server.raft.view(), server.raft.clone().view());
        }
    }
}
