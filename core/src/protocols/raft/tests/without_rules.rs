//! For each rule that can be switched off, a few messages cause a failure with the rule off and none with it
//! on.

use super::cluster::cluster;
use super::*;
use crate::protocols::raft::rules::Named;
use alloc::rc::Rc;

/// Returns true if, under these rules, the failure happens that the rule `without` prevents.
fn goes_wrong(without: Rule, rules: Rules) -> bool {
    let follows = |log: &[u64]| follower(S1, 3, saved(3, log)).keeping(rules);
    let leads = |log: &[u64]| leader(S1, 3, saved(3, log)).keeping(rules);
    let three = || {
        let mut servers = cluster(&[&[], &[], &[]]);
        servers.servers = servers.servers.into_iter().map(|server| server.keeping(rules)).collect();
        servers
    };
    match without {
        Rule::OneVoteATerm => {
            let mut s1 = follows(&[]);
            s1.hears(S2, request_vote(4, 0, 0)).hears(S3, request_vote(4, 0, 0));
            s1.sent() == [(S3, vote(4, true))]
        }
        Rule::VotePersisted => {
            let mut s1 = follows(&[]);
            s1.hears(S2, request_vote(4, 0, 0)).crashes_and_restarts().hears(S3, request_vote(4, 0, 0));
            s1.sent() == [(S3, vote(4, true))]
        }
        Rule::MajorityToWin => follows(&[]).times_out().leads(),
        Rule::ElectionRestriction => follows(&[1, 3]).hears(S2, request_vote(4, 1, 1)).voted_for().is_some(),
        Rule::StepDownOnHigherTerm => {
            let mut s1 = leads(&[]);
            s1.hears(S2, append(5, &[], 0, 0));
            s1.leads() && s1.term() == 5
        }
        Rule::RandomElectionTimeout => {
            let (shortest, longest) = follows(&[]).times_out().set(Timer::Election).unwrap();
            shortest == longest
        }
        Rule::StaleRequestsRefused => follows(&[1]).hears(S2, append(2, &[2], 0, 1)).log_terms() == [2],
        Rule::StaleRepliesIgnored => {
            let mut s1 = follows(&[]);
            s1.times_out().times_out().hears(S2, vote(4, true)).leads()
        }
        Rule::LogConsistencyCheck => {
            follows(&[1]).hears(S2, append(3, &[1, 2, 3, 3], 3, 0)).log_terms() == [1, 3]
        }
        Rule::TruncateOnlyOnConflict => {
            follows(&[1, 3, 3]).hears(S2, append(3, &[1], 1, 0)).log_terms() == [1]
        }
        Rule::EntriesPersisted => {
            let mut s1 = follows(&[]);
            s1.hears(S2, append(3, &[1, 3], 0, 0));
            s1.sent() == [(S2, matched(3, 0, 2))] && s1.on_disk().log.last_index() == 0
        }
        Rule::CommitOnlyVerified => follows(&[1, 2]).hears(S2, append(3, &[1], 1, 2)).committed() == 2,
        Rule::MajorityToCommit => {
            let mut servers = three();
            servers.elect(S1);
            servers.cut.push(S1);
            servers.propose(S1, 7);
            servers.at(S1).committed() == 1
        }
        Rule::CurrentTermCommit => {
            let mut s1 = leads(&[1, 2]);
            s1.hears(S2, matched(4, 2, 2)).committed() == 2
        }
        Rule::NewTermNewVote => {
            let mut s1 = follows(&[]);
            s1.hears(S2, request_vote(4, 0, 0)).hears(S3, request_vote(5, 0, 0));
            s1.sent() == [(S3, vote(5, false))]
        }
        Rule::TermPersisted => {
            follows(&[]).hears(S2, request_vote(4, 0, 0)).crashes_and_restarts().term() < 4
        }
        Rule::CountEachVoterOnce => {
            let mut s1 = follower(S1, 5, saved(3, &[])).keeping(rules);
            s1.times_out().hears(S2, vote(4, true)).hears(S2, vote(4, true)).leads()
        }
        Rule::ResetTimerOnlyWhen => {
            follows(&[1, 3]).hears(S2, request_vote(4, 0, 0)).set(Timer::Election).is_some()
        }
        Rule::StandAgain => follows(&[]).times_out().set(Timer::Election).is_none(),
        Rule::HeartbeatsChecked => {
            let mut s1 = follows(&[1]);
            s1.hears(S2, append(3, &[1, 3, 3], 3, 0)).sent() == [(S2, matched(3, 3, 3))]
        }
        Rule::MatchFromRequest => {
            let mut s1 = leads(&[1]);
            s1.is_given(7).hears(S2, matched(4, 1, 1)).progress_of(S2).match_index == 2
        }
        Rule::ProgressResetAtElection => {
            let mut s1 = leads(&[1, 1]);
            s1.hears(S2, matched(4, 2, 2)).hears(S3, append(5, &[1], 1, 0)).times_out();
            s1.hears(S3, vote(6, true)).progress_of(S2).match_index == 2
        }
        Rule::Retry => {
            let mut s1 = leads(&[1]);
            s1.hears(S2, too_short(4, 1, 0)).heartbeat_is_due();
            span_of(&s1.sent_to(S2)[0]) == (0, 0)
        }
        Rule::ApplyOnlyCommitted => {
            let mut s1 = follows(&[1, 3]);
            s1.hears(S2, append(3, &[1, 3], 2, 1)).applied() == [1, 2]
        }
        Rule::PreVoteNeedsSilence => {
            let mut s1 = follows(&[]);
            s1.hears(S2, append(3, &[], 0, 0)).hears(S3, request_pre_vote(3, 0, 0));
            s1.sent() == [(S3, pre_vote(3, true))]
        }
        Rule::ReadsConfirmed => {
            let mut s1 = leads(&[]);
            s1.is_given(7).hears(S2, matched(4, 1, 1)).is_asked(Request::Read { read: 1 }).let_pass() == [1]
        }
        Rule::ReadAfterOwnCommit => {
            let mut s1 = leads(&[1]);
            s1.is_asked(Request::Read { read: 1 }).hears(S2, answers(4, 1, 2)).let_pass() == [1]
        }
        Rule::LeaseRefusesVotes => {
            let mut s1 = follows(&[]);
            s1.told(|config| config.lease_drift = Some(0)).hears(S2, append(3, &[], 0, 0));
            s1.hears(S3, request_vote(4, 0, 0)).voted_for() == Some(S3)
        }
        Rule::LeaseFromSendTime => {
            let mut s1 = follows(&[]);
            s1.told(|config| config.lease_drift = Some(0)).waits(1_000).times_out().hears(S2, vote(4, true));
            s1.waits(50).hears(S2, answers(4, 0, 1)).raft.view().lease == Some(Time(1_350_000))
        }
        Rule::LeaseEndsAtTransfer => {
            let mut s1 = follows(&[]);
            s1.told(|config| config.lease_drift = Some(0)).waits(1_000).times_out().hears(S2, vote(4, true));
            s1.is_given(7).hears(S2, answers(4, 1, 1)).is_asked(Request::Transfer { to: S2 });
            s1.is_asked(Request::Read { read: 1 }).let_pass() == [1]
        }
        Rule::SnapshotWithState => {
            let mut s1 = follows(&[1, 3]);
            s1.hears(S2, append(3, &[1, 3], 2, 2)).takes_a_snapshot(1, "one");
            let before = s1.disk.clone();
            s1.takes_a_snapshot(2, "two");
            // The server's first write becomes durable, and then the server crashes.
            if let Some(apart) = before.get(&File::Snapshot).filter(|_| s1.wrote() == 2) {
                s1.disk.insert(File::Snapshot, apart.clone());
            }
            s1.crashes_and_restarts().snapshot() == Some((2, "one"))
        }
        Rule::SnapshotOnlyApplied => {
            let mut s1 = follows(&[1, 3]);
            s1.hears(S2, append(3, &[1, 3], 2, 1)).takes_a_snapshot(1, "one").base() == 2
        }
        Rule::SnapshotMonotone => {
            let mut s1 = follows(&[1, 3]);
            s1.hears(S2, append(3, &[1, 3], 2, 2)).hears(S2, install(3, &[1], 0, "one", true)).committed()
                == 1
        }
        Rule::KeepTailAfterSnapshot => {
            let mut s1 = follows(&[1, 3]);
            s1.hears(S2, append(3, &[1, 3], 2, 0)).hears(S2, install(3, &[1], 0, "one", true));
            s1.base() == 1 && s1.log_terms().is_empty()
        }
        Rule::ChunkAtItsOffset => {
            let mut s1 = follows(&[]);
            s1.hears(S2, install(3, &[1], 0, "o", false)).hears(S2, install(3, &[1], 0, "o", false));
            s1.hears(S2, install(3, &[1], 1, "ne", true)).snapshot() == Some((1, "oone"))
        }
        Rule::BothMajorities => {
            let mut s1 = leader(S1, 5, saved(3, &[])).keeping(rules);
            let (voters, joint) = ([S1, S2].into(), true);
            s1.commits_one().is_asked(Request::Change { voters, joint }).heartbeat_is_due();
            s1.hears(S2, matched(4, 1, 2)).committed() == 2
        }
        Rule::OneChangeAtATime => {
            let mut s1 = leads(&[]);
            s1.commits_one().is_asked(change(&[S1, S2])).heartbeat_is_due();
            s1.is_asked(change(&[S1])).heartbeat_is_due().log_terms().len() == 3
        }
        Rule::ChangeAfterOwnCommit => {
            leads(&[1]).is_asked(change(&[S1, S2])).heartbeat_is_due().raft.members.voters.len() == 2
        }
        Rule::MembersInSnapshot => {
            let mut snapshot = install(3, &[1], 0, "one", true);
            if let Message::InstallSnapshot { members, .. } = &mut snapshot {
                *members = Some(Rc::new(Members::new([S1, S2])));
            }
            follows(&[]).hears(S2, snapshot).raft.members.voters.len() == 3
        }
        Rule::NewcomersCatchUp => {
            let mut s1 = leads(&[]);
            s1.commits_one().is_asked(change(&[S1, S2, S3, S4])).heartbeat_is_due().log_terms().len() == 2
        }
        Rule::RemovedDisturbNobody => {
            let mut sent = append(3, &[], 0, 0);
            if let Message::AppendEntries { entries, .. } = &mut sent {
                entries
                    .push(Entry { term: Term(3), content: Content::Members(Members::new([S1, S2]).into()) });
            }
            follows(&[]).hears(S2, sent).hears(S3, request_vote(4, 9, 3)).term() == 4
        }
        Rule::JointChangeEnds => {
            let mut s1 = leads(&[]);
            s1.commits_one()
                .is_asked(Request::Change { voters: [S1, S2].into(), joint: true })
                .heartbeat_is_due();
            s1.hears(S2, matched(4, 1, 2)).heartbeat_is_due().raft.members.next.is_some()
        }
        Rule::HandOverEnds => {
            let mut effects = Vec::new();
            let input = Input::Call { request: Request::Transfer { to: S2 }, key: 0 };
            leads(&[]).raft.handle(Time::ZERO, input, &mut effects);
            !effects.iter().any(|effect| matches!(effect, Effect::SetTimer { which: Timer::Transfer, .. }))
        }
        Rule::VoteOutlivesStepDown => {
            let mut s1 = follows(&[]);
            s1.told(|config| config.pre_vote = true).hears(S2, request_vote(4, 0, 0)).times_out();
            s1.hears(S2, append(4, &[], 0, 0)).hears(S3, request_vote(4, 0, 0)).sent()
                == [(S3, vote(4, true))]
        }
        Rule::HeartbeatAnswerDurable => {
            let config = follows(&[]).raft.config;
            assert!(!Raft::leaves_early(&config, &matched(3, 0, 1)), "the answer to entries always waits");
            Raft::leaves_early(&config, &matched(3, 1, 1))
        }
        Rule::ReadNeedsOwnRound => {
            let mut s1 = leads(&[]);
            let round = s1.commits_one().is_asked(Request::Read { read: 1 }).raft.round;
            s1.is_asked(Request::Read { read: 2 }).hears(S2, answers(4, 1, round)).let_pass() == [1, 2]
        }
        Rule::PreVoteAcrossTerms => {
            let refusal = Message::PreVoteReply { term: Term(5), asked_in: Term(3), granted: false };
            follows(&[]).told(|config| config.pre_vote = true).times_out().hears(S2, refusal).term() == 3
        }
        Rule::MembersAfterSnapshot => {
            let mut s1 = leads(&[]);
            s1.commits_one().is_asked(change(&[S1, S2])).heartbeat_is_due();
            !s1.hears(S3, install(5, &[4, 5, 5], 0, "a state", true)).raft.members.contains(S3)
        }
        Rule::BatchesMoveOn => {
            follows(&[1, 1, 2]).hears(S2, append(3, &[1, 1], 1, 0)).sent() == [(S2, matched(3, 1, 1))]
        }
        Rule::LeaseLastsToNextLook => {
            let mut s1 = leads(&[]);
            s1.told(|config| {
                (config.lease_drift, config.lease_check_interval) = (Some(0), Some(Span::millis(200)))
            });
            let round = s1.commits_one().heartbeat_is_due().raft.round;
            // The lease ends after 300 ms, between two looks.
            s1.hears(S2, answers(4, 1, round)).waits(350).is_asked(Request::Read { read: 1 }).let_pass()
                == [1]
        }
        Rule::OwnEntryDurable => {
            let mut s1 = follows(&[]).writing(false, true);
            s1.times_out().hears(S2, vote(4, true)).is_given(7).hears(S2, matched(4, 0, 1)).committed() == 1
        }
        Rule::BatchAnswerDurable => {
            let mut s1 = follows(&[]).writing(true, false);
            !s1.hears(S2, append(3, &[3], 0, 0)).hears(S2, append(3, &[3, 3], 1, 0)).sent().is_empty()
        }
        Rule::MajorityIsEnough => {
            let mut s1 = leads(&[]);
            let waits = s1.is_given(7).hears(S2, matched(4, 0, 1)).committed() == 0;
            assert_eq!(s1.hears(S3, matched(4, 0, 1)).committed(), 1);
            waits
        }
        Rule::VoteForEqualLog => {
            assert_eq!(follows(&[1, 3]).hears(S2, request_vote(4, 3, 3)).voted_for(), Some(S2));
            follows(&[1, 3]).hears(S2, request_vote(4, 2, 3)).voted_for().is_none()
        }
        Rule::VoteSavedWithTerm => {
            let mut s1 = follows(&[]);
            s1.hears(S2, request_vote(4, 0, 0));
            let mut effects = Vec::new();
            let input = Input::Message { from: S2, body: request_vote(5, 0, 0) };
            s1.raft.handle(Time::ZERO, input, &mut effects);

            // Only the first write becomes durable before the crash.
            let first = effects.iter().find_map(|effect| match effect {
                Effect::Write(ops) => ops.first(),
                _ => None,
            });
            let Some(FileOp::Put(file, state)) = first else { panic!("a new term is saved") };
            s1.disk.insert(*file, state.clone());
            s1.crashes_and_restarts().hears(S3, request_vote(4, 0, 0)).sent() == [(S3, vote(4, true))]
        }
        Rule::CommitPastOlderTerms => {
            assert_eq!(leads(&[]).is_given(7).hears(S2, matched(4, 0, 1)).committed(), 1);
            leads(&[1]).is_given(7).hears(S2, matched(4, 1, 2)).committed() == 0
        }
        Rule::SendOnlyAsLeader => {
            let mut s1 = leads(&[]);
            assert!(!s1.is_given(7).hears(S2, request_vote(5, 0, 0)).leads());
            s1.sent_to(S3).iter().any(|sent| sent.term() == Term(5) && span_of(sent) == (0, 1))
        }
        Rule::FastBackup => {
            let mut s1 = leads(&[1, 1, 1, 1, 1]);
            s1.hears(S2, too_short(4, 5, 0)).progress_of(S2).next_index == 5
        }
    }
}

#[test]
fn what_a_rule_prevents_happens_without_it_and_only_without_it() {
    for &rule in Rule::ALL {
        assert!(!goes_wrong(rule, Rules::ALL), "{} is on", rule.name());
        assert!(goes_wrong(rule, Rules::ALL.without(rule)), "{} is off", rule.name());
    }
}
