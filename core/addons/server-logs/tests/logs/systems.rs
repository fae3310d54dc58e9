//! The wordings of each system and version. The runs are invented, and the wordings are those of the systems'
//! sources and of real logs.

use crate::{outcomes, read, read_with};
use splitbrain_logs::{Fact, Kind, Logs};

/// Returns the facts of the chosen part as `S1 votes 7 S2`: the writer, the kind, the term and the other
/// server.
fn facts(logs: &Logs) -> Vec<String> {
    let name = |server: u32| logs.part().servers[server as usize].clone();
    let brief = |fact: &Fact| {
        let actual = [name(fact.server), Kind::NAMES[fact.kind as usize].into()];
        let more = fact.term.map(|term| term.to_string()).into_iter().chain(fact.other.map(name));
        actual.into_iter().chain(more).collect::<Vec<_>>().join(" ")
    };
    logs.part().facts.iter().map(brief).collect()
}

/// Reads the right sides of rows such as `leads 2 => …` as one server's log, 10 ms apart, and compares its
/// facts with the left sides. `-` stands for no fact.
fn check(format: &str, prefix: &str, rows: &str) {
    let rows = rows.trim().lines().map(|row| row.trim().split_once(" => ").unwrap());
    let line = |(index, (_, text))| format!("2025-03-04 10:00:00.{index:02}0 {prefix}{text}\n");
    let logs = read(&rows.clone().enumerate().map(line).collect::<String>());
    let facts = facts(&logs);
    let found: Vec<_> = facts.iter().map(|fact| fact.split_once(' ').unwrap().1).collect();
    assert_eq!(found, rows.map(|(fact, _)| fact).filter(|&fact| fact != "-").collect::<Vec<_>>());
    assert_eq!(logs.report().files[0].format.as_deref(), Some(format));
}

#[test]
fn etcd_warns_in_the_words_of_capnslog_and_of_zap() {
    let rows = r#"
        recovers => I | etcdserver: forcing restart of member aaa1 in cluster ccc1 at commit index 9
        leads 2 => I | raft: aaa1 became leader at term 2
        slow-disk => W | wal: sync duration of 1.2s, expected less than 1s
        slow-disk => {"msg":"slow fdatasync","took":"1.2s","expected-duration":"1s"}
        overloaded => W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 20ms)
        unreachable bbb2 => I | rafthttp: the connection with bbb2 became inactive
        unreachable bbb2 => W | rafthttp: health check for peer bbb2 could not connect: i/o timeout
        unreachable bbb2 => {"msg":"prober detected unhealthy status","remote-peer-id":"bbb2"}
        wrong-cluster => E | rafthttp: request cluster ID mismatch (got ccc2 want ccc1)
        loses-quorum => W | raft: aaa1 stepped down to follower since quorum is not active
        - => I | raft: aaa1 [commit: 9] restored snapshot [index: 9, term: 2]
        no-leader 2 => I | raft: aaa1 no leader at term 2; dropping index reading msg
        times-out 2 => I | raft: aaa1 is starting a new election at term 2
        transfers 2 => I | raft: aaa1 [term 2] received MsgTimeoutNow from bbb2 and starts an election to get leadership.
        - => I | raft: aaa1 is starting a new election at term 2
        probes 2 bbb2 => aaa1 [logterm: 2, index: 9] sent MsgPreVote request to bbb2 at term 2
        sends 2 ddd3 => aaa1 [logterm: 2, index: 9] sent MsgPreVote request to ddd3 at term 2
        votes 3 bbb2 => aaa1 [logterm: 2, index: 9, vote: 0] cast MsgRequestVote for bbb2 [logterm: 2, index: 9] at term 3"#;
    check("etcd", "", rows);
}

#[test]
fn raft_rs_tells_why_it_has_no_leader() {
    let rows = r#"
        transfers 6 => ["[term 6] starts to transfer leadership to 22"] [lead_transferee=22] [raft_id=21] [region_id=20]
        loses-quorum => ["stepped down to follower since quorum is not active"] [raft_id=21] [region_id=20]
        no-leader 6 => ["no leader at term 6; dropping proposal"] [term=6] [raft_id=21] [region_id=20]
        times-out 6 => ["starting a new election"] [term=6] [raft_id=21] [region_id=20]"#;
    check("raft-rs", "[INFO] [raft.rs:1517] ", rows);
}

#[test]
fn vaults_json_has_three_servers_and_the_step_down_of_a_paused_leader() {
    let logs = read_with(
        "",
        &[
            ("s1.log", include_str!("../../../../../tests/logs/cases/json-facts-a.s1.log")),
            ("s2.log", include_str!("../../../../../tests/logs/cases/json-facts-a.s2.log")),
            ("s3.log", include_str!("../../../../../tests/logs/cases/json-facts-a.s3.log")),
        ],
    );
    let [first, _, third] = &logs.part().servers[..] else { panic!("{:?}", logs.part().servers) };
    let last = |fact: String| facts(&logs).iter().rposition(|one| *one == fact).unwrap();
    assert!(
        [format!("{third} leads 4"), format!("{first} leads 5"), format!("{third} follows")]
            .map(last)
            .is_sorted()
    );
    assert_eq!(outcomes(&logs), "HHH-");
}

#[test]
fn failed_elections_of_hashicorp_are_the_same_in_text_and_json() {
    let text = r#"
        times-out => heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=
        probes 4 => entering candidate state: node="Node at 10.0.0.1:8201 [Candidate]" term=4
        unreachable => failed to make requestVote RPC: target="{Voter b 10.0.0.2:8201}" error=EOF term=4
        probe-fails => pre-vote campaign failed, waiting for election timeout: term=4 tally=1 refused=2
        probes 4 => entering candidate state: node="Node at 10.0.0.1:8201 [Candidate]" term=4
        stands 4 => pre-vote successful, starting election: term=4 tally=2 refused=1
        follows => entering follower state: follower="Node at 10.0.0.1:8201 [Follower]" leader-address= leader-id="#;
    check("hashicorp/raft", "[INFO] storage.raft: ", text);
    let json = r#"
        times-out => "heartbeat timeout reached, starting election","last-leader-addr":"","last-leader-id":""}
        probes 4 => "entering candidate state","node":{},"term":4}
        unreachable => "failed to make requestVote RPC","target":{"Suffrage":0,"ID":"b","Address":"10.0.0.2:8201"},"term":4}
        probe-fails => "pre-vote campaign failed, waiting for election timeout","refused":2,"tally":1,"term":4}
        probes 4 => "entering candidate state","node":{},"term":4}
        stands 4 => "pre-vote successful, starting election","refused":1,"tally":2,"term":4}
        follows => "entering follower state","follower":{},"leader-address":"","leader-id":""}"#;
    check("hashicorp/raft", r#"{"@module":"storage.raft","@message":"#, json);
}

#[test]
fn an_early_consul_has_no_pre_votes() {
    let rows = r#"
        recovers => consul: found peers.json file, recovering Raft configuration...
        starts => raft: Initial configuration (index=1): [{Suffrage:Voter ID:a Address:10.0.0.1:8300}]
        times-out => raft: Heartbeat timeout from "" reached, starting election
        stands 4 => raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 4
        stands 5 => raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 5
        no-leader => agent: failed to sync remote state: No cluster leader
        - => http: Request GET /v1/kv?dc=other, error: rpc error making call: No cluster leader
        stops => agent: Gracefully shutting down agent..."#;
    check("hashicorp/raft", "[INFO] ", rows);
}

#[test]
fn a_deposed_consul_names_its_new_leader_once() {
    let rows = "
        state => peer 10.0.0.2:8300 has newer term, stopping replication
        follows => Node at 10.0.0.1:8300 [Follower] entering Follower state
        follows 10.0.0.2:8300 => Rejecting vote from 10.0.0.3:8300 since we have a leader: 10.0.0.2:8300
        state => rejecting pre-vote request since we have a leader: from=10.0.0.3:8300 leader=10.0.0.2:8300";
    check("hashicorp/raft", "[WARN] raft: ", rows);
    let of_a_dead_leader = "
        state => rejecting vote request since we have a leader: from=10.0.0.3:8300 leader=10.0.0.2:8300
        times-out => heartbeat timeout reached, starting election";
    check("hashicorp/raft", "[WARN] raft: ", of_a_dead_leader);
}

#[test]
fn a_zeebe_leader_that_finds_itself_stays_leader() {
    let text = include_str!("../../../../../tests/logs/cases/zeebe-a.log");
    let logs = read_with("", &[("brokerC.log", text)]);
    assert_eq!(facts(&logs), ["S1 follows", "S1 stands", "S1 leads", "S1 state"]);
    assert_eq!(outcomes(&logs), "----");
    let bare = read(&text.replace("[raft-server-1-raft-partition-partition-1]", ""));
    assert_eq!((bare.part().servers.len(), bare.part().facts.last().unwrap().kind), (1, Kind::Leads));
}

#[test]
fn zeebes_brokers_in_one_file_are_told_apart_in_every_layout() {
    let layouts = [
        "TIME [] [raft-server-ID-raft-partition-partition-3] INFO  io.atomix.raft - RaftServer{raft-partition-partition-3} - TEXT",
        "TIME [] [raft-server-ID-raft-partition-partition-3] INFO \n      io.atomix.raft - RaftServer{raft-partition-partition-3} - TEXT",
        "TIME [Broker-ID] [raft-server-ID-3] [raft-server-3] INFO \n      io.atomix.raft - RaftServer{raft-partition-partition-3} - TEXT",
        "[TIME] [raft-server-ID-3] [{actor-name=raft-server-3, actor-scheduler=Broker-ID, partitionId=3}] INFO \n\tio.atomix.raft - TEXT",
    ];
    let events = [
        ("2", "Transitioning to CANDIDATE"),
        ("0", "Accepted VoteRequest{term=7, candidate=2, lastLogIndex=5, lastLogTerm=6}"),
        ("2", "Transitioning to LEADER"),
        ("2", "Found leader 2"),
        ("0", "Found leader 2"),
        ("0", "No heartbeat from 2 since 2500ms"),
    ];
    for layout in layouts {
        let line = |(index, (id, text)): (usize, (&str, &str))| {
            layout
                .replace("TIME", &format!("2025-03-04 10:00:0{index}.000"))
                .replace("ID", id)
                .replace("TEXT", text)
                + "\n"
        };
        let logs = read(&events.into_iter().enumerate().map(line).collect::<String>());
        let expected =
            ["S2 stands", "S0 votes 7 S2", "S2 leads", "S2 state", "S0 follows S2", "S0 times-out S2"];
        assert_eq!(facts(&logs), expected, "{layout}");
        assert_eq!(logs.part().name, "raft-partition-partition-3");
    }
}

#[test]
fn zeebes_broker_tells_the_term_and_an_exception_is_no_shutdown() {
    let rows = "
        no-leader => [raft-server-0-1] INFO io.atomix.raft - No heartbeat from a known leader since 2500ms
        leads 7 => [raft-server-0-1] INFO io.atomix.raft - Transitioning to LEADER
        state 7 => [Broker-0] [zb-actors-1] [ZeebePartition-1] INFO io.camunda - Transition to LEADER on term 7 requested.
        state => [raft-server-0-1] ERROR io.atomix.raft - An uncaught exception occurred, transition to inactive role
        follows => [raft-server-0-1] INFO io.atomix.raft - Transitioning to INACTIVE";
    check("Zeebe", "", rows);
}

#[test]
fn a_vote_of_nats_gets_its_candidate_and_term_from_its_request() {
    let rows = r#"
        receives Bb => Received a voteRequest &{term:5 lastTerm:1 lastIndex:6 candidate:Bb reply:$NRG.R.b}
        votes 5 Bb => Sending a voteResponse &{term:4 peer:Aa granted:true} -> "$NRG.R.b"
        receives Cc => Received a voteRequest &{term:5 lastTerm:1 lastIndex:6 candidate:Cc reply:$NRG.R.c}
        - => Sending a voteResponse &{term:5 peer:Aa granted:true} -> "$NRG.R.b"
        refuses Cc => Sending a voteResponse &{term:5 peer:Aa granted:false} -> "$NRG.R.c"
        stands 6 => Sending out voteRequest {term:6 lastTerm:1 lastIndex:6 candidate:Aa reply:}
        receives Bb => Received a voteResponse &{term:5 peer:Bb granted:true}
        counts 6 Cc => Received a voteResponse &{term:6 peer:Cc granted:true empty:false}
        leads 6 => Switching to leader"#;
    check("NATS JetStream", "[DBG] RAFT [Aa - _meta_] ", rows);
}

#[test]
fn each_stream_and_consumer_of_nats_is_a_part() {
    let logs = read(
        "[1] 2025/03/04 10:00:00.100000 [INF] Self is new JetStream cluster metadata leader
[1] 2025/03/04 10:00:01.100000 [INF] JetStream cluster new stream leader for '$G > orders'
[1] 2025/03/04 10:00:02.100000 [INF] JetStream cluster new consumer leader for '$G > orders > mail'
[1] 2025/03/04 10:00:30.100000 [WRN] JetStream cluster stream '$G > orders' has NO quorum, stalled",
    );
    let parts: Vec<_> = logs.report().parts.into_iter().map(|part| part.name).collect();
    assert_eq!(parts, ["metadata", "$G > orders", "$G > orders > mail"]);
}

#[test]
fn a_users_patterns_for_nats_are_used_alone() {
    let patterns = "stands: RAFT [{who=id} - _meta_] Sending out voteRequest {term:{term=1}";
    let logs =
        read_with(patterns, &[("s3.log", include_str!("../../../../../tests/logs/cases/guess-a.s3.log"))]);
    assert_eq!((facts(&logs), logs.report().parts.len()), (vec!["3ahZoO2Q stands 2".into()], 1));
}

#[test]
fn kraft_3_is_read_by_the_new_state_of_each_transition() {
    let rows = "
        starts 4 => Completed transition to ResignedState(localId=1, epoch=4, voters=[1, 2, 3]) from null
        follows 5 => Completed transition to Voted(epoch=5, votedId=2, voters=[1, 2, 3]) from Unattached(epoch=5, voters=[1, 2, 3])
        votes 5 S2 => Vote request VoteRequestData(partitions=[PartitionData(candidateEpoch=5, candidateId=2)]) with epoch 5 is granted
        refuses S3 => Vote request VoteRequestData(partitions=[PartitionData(candidateEpoch=5, candidateId=3)]) with epoch 5 is rejected
        follows 5 S2 => Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=5, leaderId=2) from Voted(epoch=5, votedId=2)
        unreachable S2 => Connection to node 2 (kafka-2/10.0.0.2:9093) could not be established. Broker may not be available.
        times-out => Become candidate due to fetch timeout
        stands 6 => Completed transition to CandidateState(localId=1, epoch=6, retries=1) from FollowerState(fetchTimeoutMs=2000, epoch=5)
        leads 6 => Completed transition to Leader(localId=1, epoch=6, epochStartOffset=90) from CandidateState(localId=1, epoch=6)
        loses-quorum => Did not receive fetch request from the majority of the voters within 3000ms. Current fetched voters are [].
        follows 6 => Completed transition to ResignedState(localId=1, epoch=6) from Leader(localId=1, epoch=6)
        stops => Beginning graceful shutdown";
    check("KRaft", "INFO [RaftManager id=1] ", rows);
    check("KRaft", "INFO [RaftManager nodeId=1] ", rows);
}

#[test]
fn the_pre_votes_of_kraft_4_are_no_votes_and_find_no_leader() {
    let rows = "
        - => Vote request VoteRequestData(partitions=[PartitionData(replicaEpoch=4, replicaId=3, preVote=true)]) with epoch 4 is granted
        votes 5 S2 => Vote request VoteRequestData(partitions=[PartitionData(replicaEpoch=5, replicaId=2, preVote=false)]) with epoch 5 is granted
        probes 5 => Completed transition to ProspectiveState(epoch=5, leaderId=OptionalInt[2]) from FollowerState(fetchTimeoutMs=2000, epoch=5)
        probe-fails => Election timed out before receiving sufficient vote responses to become candidate.
        - => Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=5, leader=2) from ProspectiveState(epoch=5)
        times-out => Transitioning to Prospective state due to fetch timeout
        probes 5 => Completed transition to ProspectiveState(epoch=5, leaderId=OptionalInt[2]) from FollowerState(fetchTimeoutMs=2000, epoch=5)
        - => Attempting durable transition to CandidateState(localId=1, localDirectoryId=a_B9, epoch=6) from ProspectiveState(epoch=5)
        stands 6 => Completed transition to CandidateState(localId=1, localDirectoryId=a_B9, epoch=6) from ProspectiveState(epoch=5)
        leads 6 => Completed transition to Leader(localReplicaKey=ReplicaKey(id=1, directoryId=a_B9), epoch=6) from CandidateState(epoch=6)";
    check("KRaft", "INFO [RaftManager id=1] ", rows);
}

#[test]
fn clickhouse_keeper_is_read_without_its_pre_votes_and_thread_numbers() {
    let rows = "
        starts => === INIT RAFT SERVER ===
        votes 3 S2 => decision: O (grant), voted_for 2, term 3
        - => pre-vote decision: O (grant)
        probe-fails => [PRE-VOTE] rejected by quorum, count 1
        - => [PRE-VOTE] rejected by quorum, count 2
        times-out => Election timeout, initiate leader election
        probe-fails 3 => total 1 nodes (including this node) responded for pre-vote (term 3, live 0, dead 1), at least 2 nodes should respond
        probes 3 => [PRE-VOTE INIT] my id 1, my role candidate, term 3, log idx 9, log term 3
        unreachable S2 => failed to send prevote request: peer 2 (keeper-2:9234) is busy
        - => [PRE-VOTE RESP] peer 3 (O), term 3, resp term 3, my role follower, dead 2, live 0
        stands 4 => [VOTE INIT] my id 1, my role candidate, term 4, log idx 9, log term 3
        - => [VOTE RESP] peer 2 (X), resp term 4, my role candidate, granted 1, responded 2
        counts 4 S3 => [VOTE RESP] peer 3 (O), resp term 4, my role candidate, granted 2, responded 3
        leads 4 => Server is elected as leader for term 4
        state => [BECOME LEADER] appended new config at 10
        loses-quorum => will yield the leadership of this node
        follows 4 => [BECOME FOLLOWER] term 4";
    check("ClickHouse Keeper", "[ 65 ] {} <Information> RaftInstance: ", rows);
}
