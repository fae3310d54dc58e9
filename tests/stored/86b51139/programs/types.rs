//! Writes out in full the types that are likely to grow: a new variant or field stops this program from compiling.

#![allow(dead_code, reason = "most functions only have to compile")]

use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::config::Coordination;
use splitbrain::cluster::{Config, Watch};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::server::{Host, Reads};
use splitbrain::protocols::kv::store::Service;
use splitbrain::protocols::mapreduce::Disks;
use splitbrain::protocols::raft;
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain_mit::{Failure, Figures, Options, Outcome, Report, Verdict};

fn main() -> Result<(), String> {
    let raft = raft::Config {
        id: NodeId(0),
        peers: [NodeId(0), NodeId(1), NodeId(2)].into(),
        heartbeat: Span::millis(50),
        election_timeout: (Span::millis(150), Span::millis(300)),
        snapshot_chunk: None,
        pre_vote: true,
        check_quorum: true,
        lease_drift: None,
        rules: raft::Rules::ALL,
        entries_per_message: Some(2),
        lease_look: None,
    };
    let config = Config {
        servers: 3,
        spares: 0,
        clients: 1,
        workers: 0,
        others: [("participant".to_owned(), 2)].into(),
        protocol: None,
        seed: 7,
        latency: (Span::millis(8), Span::millis(16)),
        loss: 0,
        duplication: 0,
        reordering: 0,
        disk_latency: (Span::millis(1), Span::millis(4)),
        heartbeat: raft.heartbeat,
        election_timeout: raft.election_timeout,
        max_raft_state: None,
        snapshot_chunk: raft.snapshot_chunk,
        entries_per_message: raft.entries_per_message,
        pre_vote: raft.pre_vote,
        check_quorum: raft.check_quorum,
        service: Service::Sessions,
        reads: Reads::Log,
        lease_drift: 10_000,
        lease_look: raft.lease_look,
        task_timeout: Span::secs(10),
        backup_after: None,
        intermediate: Disks::Shared,
        coordinator: Coordination::Plain,
        host: Host::Service,
        program: None,
        seating: Default::default(),
        without: Vec::new(),
        judged: Vec::new(),
        engine: Default::default(),
        guests: None,
        runtime: Default::default(),
    };
    let mut run: Timeline<Watch> = Timeline::open(config)?;
    run.seek(Target { at: Time(2_000_000), step: None }, &mut || true);
    assert!(splitbrain::cluster::roster::leader(run.world()).is_some());

    // The crate splitbrain-course.
    let test = splitbrain_mit::named("TestInitialElection2A").next().ok_or("there is no such test")?;
    let options = Options { without: Vec::new(), course_only: false, chapters: Vec::new() };
    let Outcome { report, script: _, history: _, trace: _ } = test.run(1, &options)?;
    let Report { name: _, suite, seed: _, verdict, figures, handout: _, steps: _ } = report;
    let Figures { took: _, rpcs, bytes: _, commits: _ } = figures;
    assert!(suite == "2A" && rpcs > 0);
    match verdict {
        Verdict::Passed => Ok(()),
        Verdict::Failed(Failure { why, at: _, step: _, unlucky: _, violation: _ }) => Err(why),
        Verdict::Unlucky(failure) => Err(failure.why),
    }
}

fn check_property(value: &splitbrain::check::Property) {
    use splitbrain::check::Property::*;
    match value {
        ElectionSafety | LeaderAppendOnly | LogMatching | LeaderCompleteness | StateMachineSafety | SingleVote
        | OnlyForward | InOrder | CommittedStays | PromisesDurable | TrueAcknowledgements | UpToDateVotes | RoleChanges
        | TimerResets | StaleChangesNothing | RemovedOnConflict | CommitsOwnTerm | DurableMajority | TrueProgress
        | RestartsFromDisk | TrueSnapshots | SameState | ExactlyOnce | FreshReads | OneLockHolder | TaskCommittedOnce
        | OutputEqualsSequential | CountersEqualSequential | NoTaskForgotten | SameDecision | EveryVoteCounts
        | LeaderInTime | AnswerInTime | FollowersInTime | JobInTime | LeaderStays | PacedRetries | KeepsRunning
        | ChangeInTime | HandOverInTime | Claim | OneGroupServes | OneChangeWins => {}
    }
}

fn cluster_act(value: &splitbrain::cluster::Act) {
    use splitbrain::cluster::Act::*;
    match value {
        Speed { node: _, percent: _ } | Get { client: _, key: _ } | Put { client: _, key: _, value: _ }
        | Append { client: _, key: _, value: _ } | Cas { client: _, key: _, expected: _, value: _ }
        | Delete { client: _, key: _ } | PutAt { client: _, key: _, value: _, version: _ } | Lock { client: _, key: _ }
        | Unlock { client: _, key: _ }
        | Load { client: _, every: _, keys: _, writes: _, hot: _, cas: _, deletes: _, locks: _ } | Quiet { client: _ }
        | Start { node: _, command: _ } | Snapshot { node: _, index: _ } | Transfer { node: _, to: _ }
        | Members { node: _, voters: _, single: _ } | Ask { node: _, what: _ } | Request { node: _, what: _, value: _ }
        | Network { mode: _ } | Submit { job: _ } | Rule { rule: _, on: _ } | Join { node: _, group: _ }
        | Leave { node: _, group: _ } | Fault(_) => {}
    }
}

fn sim_fault(value: &splitbrain::sim::Fault) {
    use splitbrain::sim::Fault::*;
    match value {
        Crash { node: _ } | Restart { node: _ } | Pause { node: _ } | Resume { node: _ } | Slow { node: _, by: _ }
        | Drift { node: _, ppm: _ } | Fire { node: _, timer: _ } | Postpone { node: _, timer: _, by: _ }
        | Link { from: _, to: _, state: _ }
        | Quality { from: _, to: _, latency: _, loss: _, duplication: _, reordering: _ } | Partition { groups: _ }
        | Isolate { node: _ } | Heal | Flight { flight: _, fate: _ } | Disk { node: _, latency: _ } | Stall { node: _ }
        | Unstall { node: _ } | Wipe { node: _ } | Lie { node: _ } | Flush | Reseed { seed: _ } => {}
    }
}

fn cluster_kind(value: &splitbrain::cluster::Kind) {
    use splitbrain::cluster::Kind::*;
    match value {
        Server | Client | Coordinator | Store | Worker | Manager | Participant | Scripted | Caller | Replica
        | Controller | User => {}
    }
}

fn swarm_kind(value: &splitbrain::swarm::Kind) {
    use splitbrain::swarm::Kind::*;
    match value {
        CrashServer | CrashAllServers | CrashClient | CrashWorker | WipeWorker | SlowWorker | CrashCoordinator
        | CrashStore | LostWrites | TornPut | Restart | Pause | Slow | FireTimer | PostponeTimer | Drift | Transfer
        | AddMember | RemoveMember | ReplaceMembers | Partition | Minority | Bridge | Isolate | Sever | Deafen
        | CutOneWay | HoldLink | Latency | Loss | Duplication | Reordering | DropOne | DuplicateOne | CorruptOne
        | DeliverOne | HoldOne | DelayOne | DiskLatency | Stall | LyingDisk | CrashTransaction | CrashReplica
        | CrashController | CrashUser => {}
    }
}

fn linearizable_call(value: &splitbrain::check::linearizable::Call) {
    use splitbrain::check::linearizable::Call::*;
    match value {
        Read | Write(_) | CompareAndSet(_, _) | Append(_) | Delete | Enqueue(_) | Dequeue | Put(_, _) | Push(_) | Pop
        | Insert(_) | Poll | Peek | Add(_) | Remove(_) | Contains(_) | Acquire | Release | Etcd(_) | Own(_, _) => {}
    }
}

fn linearizable_model(value: &splitbrain::check::linearizable::Model) {
    use splitbrain::check::linearizable::Model::*;
    match value {
        Register | KeyValue | Queue | Versions | Stack | Set | PriorityQueue | MaxPriorityQueue | Lock | Etcd
        | Own => {}
    }
}

fn linearizable_reply(value: &splitbrain::check::linearizable::Reply) {
    use splitbrain::check::linearizable::Reply::*;
    match value {
        Done | Refused | Value(_) | Versioned(_, _) | Maybe | Whether(_) | Values(_) | Etcd(_) | Own(_) => {}
    }
}

fn member_message(value: &splitbrain::cluster::member::Message) {
    use splitbrain::cluster::member::Message::*;
    match value {
        Kv(_) | MapReduce(_) | TwoPhaseCommit(_) | Scripted(_) | Shards(_) => {}
    }
}

fn member_view(value: &splitbrain::cluster::member::View) {
    use splitbrain::cluster::member::View::*;
    match value {
        Server(_) | Client(_) | Coordinator(_) | Store(_) | Worker(_) | Manager(_) | Participant(_) | Scripted(_)
        | Caller(_) | Replica(_) | Controller(_) | User(_) => {}
    }
}

fn scenario_fact(value: &splitbrain::cluster::scenario::Fact) {
    use splitbrain::cluster::scenario::Fact::*;
    match value {
        Not(_) | All(_) | Leader { but: _ } | NoLeader | TwoLeaders | OneLeaderATerm | Leads(_) | Follows(_) | Stands(_)
        | SplitVote | Crashed(_) | VotedFor { node: _, candidate: _ } | Terms { node: _, terms: _ }
        | Members { node: _, members: _ } | EqualLogs | Flight { flights: _, held: _ }
        | Noted { node: _, note: _, times: _ } | Broken(_) | Number { what: _, node: _, least: _, most: _ }
        | Value { key: _, node: _, value: _ } | Shows(_, _) | Waits(_) | Holds { client: _, lock: _ }
        | Answer { client: _, answer: _ } | BusyWorker | Reissued | MapsDone(_) | ReduceBegun
        | Counted { name: _, value: _ } | JobDone | OutputEquals | AllHold | Protocol(_) | Configuration(_)
        | Shard { group: _, shard: _, state: _ } => {}
    }
}

fn scenario_node_deed(value: &splitbrain::cluster::scenario::NodeDeed) {
    use splitbrain::cluster::scenario::NodeDeed::*;
    match value {
        Fault(_) | Speed(_) | Ask(_) | Load(_, _) | Quiet | Lock(_) | Unlock(_) | Please(_) | Start(_) | Snapshot(_)
        | Request { what: _, value: _ } | Join(_) | Leave(_) => {}
    }
}

fn scenario_beat(value: &splitbrain::cluster::scenario::Beat) {
    use splitbrain::cluster::scenario::Beat::*;
    match value {
        Say(_) | Tell { topics: _, notes: _ } | Name(_, _) | Wait(_) | Steps(_) | Until(_, _) | Expect(_)
        | Text { name: _, text: _ } | Question(_) | Answered | Do(_) | WaitUpTo(_) => {}
    }
}

fn raft_rule(value: &splitbrain::protocols::raft::Rule) {
    use splitbrain::protocols::raft::Rule::*;
    match value {
        OneVoteATerm | NewTermNewVote | TermPersisted | VotePersisted | MajorityToWin | CountEachVoterOnce
        | ElectionRestriction | StepDownOnHigherTerm | RandomElectionTimeout | ResetTimerOnlyWhen | StandAgain
        | StaleRequestsRefused | StaleRepliesIgnored | LogConsistencyCheck | HeartbeatsChecked | TruncateOnlyOnConflict
        | EntriesPersisted | MatchFromRequest | ProgressResetAtElection | Retry | CommitOnlyVerified | MajorityToCommit
        | CurrentTermCommit | ApplyOnlyCommitted | SnapshotWithState | SnapshotOnlyApplied | SnapshotMonotone
        | KeepTailAfterSnapshot | ChunkAtItsOffset | PreVoteNeedsSilence | ReadsConfirmed | ReadAfterOwnCommit
        | LeaseRefusesVotes | LeaseFromSendTime | LeaseEndsAtTransfer | BothMajorities | OneChangeAtATime
        | ChangeAfterOwnCommit | MembersInSnapshot | NewcomersCatchUp | RemovedDisturbNobody | FastBackup
        | JointChangeEnds | HandOverEnds | VoteOutlivesStepDown | HeartbeatAnswerDurable | ReadNeedsOwnRound
        | PreVoteAcrossTerms | MembersAfterSnapshot | BatchesMoveOn | LeaseLastsToNextLook => {}
    }
}

fn raft_note(value: &splitbrain::protocols::raft::Note) {
    use splitbrain::protocols::raft::Note::*;
    match value {
        VoteRefusedStaleTerm | VoteRefusedAlreadyVoted | VoteRefusedLogBehind | VoteReplyOfOtherTerm
        | VoteReplyAfterElection | VoteReplyFromStranger | NoTermLeft | EntriesRefusedStaleTerm | EntriesRefusedTooShort
        | EntriesRefusedConflict | EntriesAlreadyHeld | EntriesFromSecondLeader | AppendReplyOfOtherTerm
        | AppendReplyAfterLeading | AppendReplyFromStranger | MatchBeyondLog | RefusalSettled | SnapshotOutdated
        | SnapshotOfUnapplied | SnapshotRefusedStaleTerm | SnapshotAlreadyHeld | SnapshotBeyondCounting
        | ChunkOutOfPlace | SnapshotReplyOfOtherTerm | SnapshotReplyAfterLeading | SnapshotReplyFromStranger
        | SnapshotReplySettled | ProposalWithoutLeading | ProposalWhileHandingOver | ReadWithoutLeading
        | VoteRefusedLeaderHeard | StandsNotYet | PreVoteRefusedStaleTerm | PreVoteRefusedLeaderHeard
        | PreVoteRefusedLogBehind | PreVoteReplyOutlived | NoQuorum | TransferWithoutLeading | TransferToNobody
        | TransferAbandoned | TimeoutNowOutlived | TimerOutOfPlace | ChangeWithoutLeading | ChangeOfNothing
        | ChangeTooLarge | ChangeUnderWay | ChangeWaitsForCommit | StandsNotOutside | RemovedFromCluster
        | MembershipIsFixed | PreVoteReplyOfOtherTerm => {}
    }
}

fn mapreduce_program(value: &splitbrain::protocols::mapreduce::Program) {
    use splitbrain::protocols::mapreduce::Program::*;
    match value {
        WordCount | InvertedIndex | Sort | UrlFrequency | ReverseLinks | MapTiming | ReduceTiming | JobCount | EarlyExit
        | Crash | Grep { pattern: _ } | Script { code: _ } => {}
    }
}

fn check_violation(value: splitbrain::check::Violation) {
    let splitbrain::check::Violation {
        property: _, claim: _, moment: _, nodes: _, why: _,
    } = value;
}

fn swarm_profile(value: splitbrain::swarm::Profile) {
    let splitbrain::swarm::Profile {
        name: _, servers: _, changes: _, service: _, locks: _, clients: _, participants: _, groups: _, mapreduce: _,
        workers: _, local: _, backups: _, standbys: _, speeds: _, longest_text: _, latency: _, disk: _, elections: _,
        heartbeats: _, think: _, writes: _, keys: _, hot: _, cas: _, deletes: _, snapshots: _, extras: _, reads: _,
        entries_per_message: _, lease_look: _, task_timeout: _, calm: _, absent: _, gap: _, keen: _, moments: _,
        kinds: _,
    } = value;
}

fn swarm_plan(value: splitbrain::swarm::Plan) {
    let splitbrain::swarm::Plan {
        seed: _, config: _, end: _, calm_from: _, absent: _, cut_off: _, kinds: _, gap: _, keen: _, moments: _,
        spans: _, loads: _, has_jobs: _, has_transactions: _, speeds: _, longest_text: _,
    } = value;
}

fn swarm_outcome(value: splitbrain::swarm::Outcome) {
    let splitbrain::swarm::Outcome {
        seed: _, steps: _, at: _, fingerprint: _, tally: _, costs: _, faults: _, led_after: _, violations: _, trace: _,
    } = value;
}

fn scenario_scenario(value: splitbrain::cluster::scenario::Scenario) {
    let splitbrain::cluster::scenario::Scenario {
        title: _, paper: _, report: _, panel: _, config: _, breaks: _, breaks_claims: _, source: _, lines: _, take: _,
        goal: _,
    } = value;
}

fn scenario_telling(value: splitbrain::cluster::scenario::Telling) {
    let splitbrain::cluster::scenario::Telling {
        text: _, said: _, questions: _, timeline: _, solution: _, notes: _, rules_off: _, corrected: _, names: _,
    } = value;
}

fn futures_future(value: splitbrain::search::futures::Future) {
    let splitbrain::search::futures::Future {
        seed: _, leader: _, answers: _, waited: _, broken: _, costs: _,
    } = value;
}
