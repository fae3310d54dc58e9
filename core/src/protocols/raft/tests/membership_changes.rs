//! Tests of changes of the members (§6).

use super::cluster::{Cluster, spares};
use super::*;
use alloc::vec;

/// Returns servers of which only the first `members` are members, with S1 as their leader and one committed
/// command.
fn led(of: u16, members: u16) -> Cluster {
    let mut cluster = spares(of, members);
    cluster.elect(S1);
    cluster.propose(S1, 1);
    cluster.settle();
    cluster
}

fn change(cluster: &mut Cluster, leader: NodeId, voters: &[NodeId], joint: bool) -> Vec<Note> {
    cluster.give_input(
        leader,
        Input::Call { request: Request::Change { voters: voters.into(), joint }, key: 0 },
    );
    cluster.at(leader).noted()
}

fn heartbeat(cluster: &mut Cluster, leader: NodeId) {
    for _ in 0..4 {
        cluster.heartbeat(leader);
        cluster.settle();
    }
}

/// Lets so much time pass that no server hears a leader any more, and then elects this one.
fn elect_later(cluster: &mut Cluster, id: NodeId) {
    cluster.servers.iter_mut().for_each(|server| _ = server.waits(1_000));
    cluster.elect(id);
}

fn voters(cluster: &mut Cluster, id: NodeId) -> Vec<NodeId> {
    assert_eq!(cluster.at(id).raft.members.next, None, "{id} is in the middle of a change");
    cluster.at(id).raft.members.voters.to_vec()
}

#[test]
fn three_servers_become_five_and_then_three_others() {
    let mut cluster = led(8, 3);
    assert_eq!(change(&mut cluster, S1, &[S1, S2, S3, S4, S5], true), []);
    heartbeat(&mut cluster, S1);
    for id in [S1, S2, S3, S4, S5] {
        assert_eq!(voters(&mut cluster, id), [S1, S2, S3, S4, S5], "{id}");
        assert_eq!(cluster.at(id).log_terms(), [1, 1, 1]);
    }
    // Two of five are no majority any more.
    cluster.cut = vec![S3, S4, S5];
    cluster.propose(S1, 2);
    cluster.settle();
    assert_eq!(cluster.at(S1).committed(), 3);
    cluster.cut.clear();
    heartbeat(&mut cluster, S1);

    let others = [NodeId(5), NodeId(6), NodeId(7)];
    assert_eq!(change(&mut cluster, S1, &others, true), []);
    heartbeat(&mut cluster, S1);
    assert!(cluster.at(S1).follows(), "the leader is no member and steps down");
    elect_later(&mut cluster, NodeId(6));
    cluster.propose(NodeId(6), 3);
    cluster.settle();
    heartbeat(&mut cluster, NodeId(6));
    for id in others {
        assert_eq!(voters(&mut cluster, id), others);
        assert_eq!(cluster.at(id).committed(), 7);
    }
    // The removed servers stand for no election.
    cluster.at(S2).waits(1_000);
    cluster.times_out(S2);
    assert_eq!(cluster.at(S2).sent(), []);
}

#[test]
fn a_removed_server_that_does_not_know_it_deposes_no_leader() {
    let mut cluster = led(4, 4);
    cluster.cut = vec![S4];
    change(&mut cluster, S1, &[S1, S2, S3], false);
    heartbeat(&mut cluster, S1);
    cluster.cut.clear();
    cluster.at(S4).waits(1_000);
    cluster.times_out(S4);
    cluster.settle();
    assert!(cluster.at(S4).stands() && cluster.at(S1).leads());
    // A leader that no majority answers any more does give way.
    elect_later(&mut cluster, S2);
    assert!(cluster.at(S1).follows());
}

#[test]
fn a_server_that_never_became_a_member_deposes_no_leader() {
    let mut cluster = led(4, 3);
    cluster.cut = vec![S2, S3];
    change(&mut cluster, S1, &[S1, S2, S3, S4], false);
    heartbeat(&mut cluster, S1);
    assert_eq!(voters(&mut cluster, S4), [S1, S2, S3, S4], "only S1 and S4 know of the change");
    cluster.cut = vec![S1];
    elect_later(&mut cluster, S2);
    cluster.cut = vec![S1, S2];
    for _ in 0..2 {
        cluster.at(S4).waits(1_000);
        cluster.times_out(S4);
        cluster.settle();
    }
    assert!(cluster.at(S4).stands());
    let term = cluster.at(S2).raft.persistent.current_term;
    assert_eq!(cluster.at(S3).raft.persistent.current_term, term, "S3 hears S2 and stays with it");
}

#[test]
fn a_leader_of_the_past_gives_way_to_a_member_that_it_does_not_know() {
    let mut cluster = led(4, 3);
    cluster.cut = vec![S1];
    elect_later(&mut cluster, S2);
    cluster.propose(S2, 2);
    cluster.settle();
    change(&mut cluster, S2, &[S1, S2, S4], true);
    heartbeat(&mut cluster, S2);
    assert_eq!(voters(&mut cluster, S4), [S1, S2, S4]);
    cluster.cut = vec![S2, S3];
    elect_later(&mut cluster, S4);
    assert!(cluster.at(S4).leads() && cluster.at(S1).follows());
}

#[test]
fn one_server_is_added_or_removed_with_a_single_entry() {
    let mut cluster = led(4, 3);
    change(&mut cluster, S1, &[S1, S2, S3, S4], false);
    heartbeat(&mut cluster, S1);
    assert_eq!(voters(&mut cluster, S4), [S1, S2, S3, S4]);
    change(&mut cluster, S1, &[S2, S3, S4], false);
    heartbeat(&mut cluster, S1);
    assert_eq!(voters(&mut cluster, S4), [S2, S3, S4]);
    assert_eq!(cluster.at(S4).log_terms(), [1, 1, 1]);
    assert!(cluster.at(S1).follows());
}

/// Returns the heartbeat at which S4 joins, if the heartbeats are this far apart and S4 misses one entry at each.
fn heartbeat_of_joining(millis: u64) -> Option<u64> {
    let mut cluster = led(4, 3);
    change(&mut cluster, S1, &[S1, S2, S3, S4], false);
    cluster.settle();
    (1..30).find(|&command| {
        cluster.cut = vec![S4];
        cluster.propose(S1, command);
        cluster.settle();
        cluster.cut.clear();
        cluster.at(S1).waits(millis);
        cluster.heartbeat(S1);
        cluster.settle();
        cluster.at(S1).raft.members.contains(S4)
    })
}

#[test]
fn a_server_that_is_always_behind_joins_after_ten_rounds_if_they_are_shorter_than_an_election_timeout() {
    assert_eq!([100, 599, 600].map(heartbeat_of_joining), [Some(10), Some(10), None]);
}

#[test]
fn a_change_is_refused_with_its_reason() {
    let mut cluster = led(5, 3);
    assert_eq!(change(&mut cluster, S2, &[S1], true), [Note::ChangeWithoutLeading]);
    assert_eq!(change(&mut cluster, S1, &[], true), [Note::ChangeOfNothing]);
    assert_eq!(change(&mut cluster, S1, &[S3, S2, S1], true), [Note::ChangeOfNothing]);
    assert_eq!(change(&mut cluster, S1, &[S1, S2, S4], false), [Note::ChangeTooLarge]);
    // A change that still waits for its new server can be replaced.
    assert_eq!(change(&mut cluster, S1, &[S1, S2, S3, S4], false), []);
    assert_eq!(change(&mut cluster, S1, &[S1, S2], false), []);
    cluster.heartbeat(S1);
    assert_eq!(change(&mut cluster, S1, &[S1, S2, S3], false), [Note::ChangeUnderWay]);
    heartbeat(&mut cluster, S1);
    // A new leader has committed nothing yet.
    elect_later(&mut cluster, S2);
    assert_eq!(change(&mut cluster, S2, &[S1, S2, S3], false), [Note::ChangeWaitsForCommit]);
}

#[test]
fn a_server_uses_the_latest_members_in_its_log_also_after_a_crash_and_from_a_snapshot() {
    let mut cluster = led(5, 3);
    change(&mut cluster, S1, &[S1, S2, S3, S4], false);
    heartbeat(&mut cluster, S1);
    let index = cluster.at(S1).committed();
    cluster.at(S1).takes_a_snapshot(index, "all");
    assert_eq!(cluster.at(S1).base(), index);
    cluster.at(S2).crashes_and_restarts();
    assert_eq!(voters(&mut cluster, S2), [S1, S2, S3, S4]);
    // S5 gets the snapshot, and with it the members before it is one itself.
    change(&mut cluster, S1, &[S1, S2, S3, S4, S5], false);
    heartbeat(&mut cluster, S1);
    assert_eq!(cluster.at(S5).snapshot(), Some((index, "all")));
    assert_eq!(voters(&mut cluster, S5), [S1, S2, S3, S4, S5]);
    cluster.at(S5).crashes_and_restarts();
    assert_eq!(voters(&mut cluster, S5), [S1, S2, S3, S4, S5]);
}
