//! Tests that each note is reachable: for each one there is a short sequence of inputs that causes it.

use super::harness::*;
use crate::node::{Input, Node};
use crate::protocols::kv::clerk::{Config, Request, Timer};
use crate::protocols::kv::message::Outcome;
use crate::protocols::kv::{Note, Reply, Rules};
use crate::protocols::raft::Log;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// Runs a sequence of inputs that causes this note, and returns the notes of the last input.
fn story_of(note: Note) -> Vec<Note> {
    let mut leader = Harness::leader(Rules::ALL);
    let mut clerk = Harness::clerk(Rules::ALL);
    let request = |number| crate::protocols::kv::Message::Request {
        session: session(C1),
        number,
        op: append("x", "1"),
    };
    let done = Outcome::Done(Reply::Done);
    match note {
        Note::Raft(_) => notes(&leader.happens(Input::Timer(crate::protocols::raft::Timer::Election))),
        Note::AnsweredBefore => {
            leader.receives(C1, request(1));
            leader.replicates();
            notes(&leader.receives(C1, request(1)))
        }
        Note::AlreadyWaiting => {
            leader.receives(C1, request(1));
            notes(&leader.receives(C1, request(1)))
        }
        Note::RequestOutlived => {
            leader.receives(C1, request(2));
            leader.replicates();
            notes(&leader.receives(C1, request(1)))
        }
        Note::SkippedDuplicate => {
            let twice = [(1, command(C1, 1, get("x"))), (1, command(C1, 1, get("x")))];
            notes(&leader.follows(2, log(&twice), 2))
        }
        Note::TurnedAwayAtIndex => {
            leader.receives(C1, request(1));
            notes(&leader.follows(2, log(&[(2, command(C2, 1, get("x")))]), 1))
        }
        Note::TurnedAwayFromTerm => {
            leader.receives(C1, request(1));
            notes(&leader.follows(2, Log::new(), 0))
        }
        Note::TurnedAwayBySnapshot => {
            leader.receives(C1, request(1));
            let whole = Harness::leader_with_snapshot().node.view().raft.snapshot.unwrap();
            notes(&leader.installs(2, &whole))
        }
        Note::SnapshotUnreadable => {
            let mut torn = (*Harness::leader_with_snapshot().node.view().raft.snapshot.unwrap()).clone();
            torn.data = torn.data.slice(0, 9);
            notes(&leader.installs(2, &torn))
        }
        Note::NotForServer => {
            let (_, answer) = not_leader(C1, 1, None);
            notes(&leader.receives(S2, answer))
        }
        Note::ReplyOfOtherLife => {
            clerk.crashes_and_restarts();
            let (_, answer) = not_leader(C1, 1, None);
            notes(&clerk.receives(S1, answer))
        }
        Note::ReplyOutlived => {
            clerk.puts("x", "1");
            clerk.is_answered(S1, 1, done.clone());
            notes(&clerk.is_answered(S1, 1, done))
        }
        Note::RedirectOutlived => {
            clerk.puts("x", "1");
            clerk.hears_nothing();
            notes(&clerk.is_answered(S1, 1, Outcome::NotLeader { leader: None }))
        }
        Note::ReplyFromStranger => {
            clerk.puts("x", "1");
            notes(&clerk.is_answered(C2, 1, done))
        }
        Note::NotForClerk => notes(&clerk.receives(C2, request(1))),
        Note::NobodyToAsk => {
            clerk.happens(Input::Configure(Config { servers: Rc::from([]), ..clerk_config(C1) }));
            notes(&clerk.puts("x", "1"))
        }
        Note::NoSuchLock => notes(&clerk.is_told(Request::Unlock { key: "a".into() })),
        Note::TimerOutOfPlace => notes(&clerk.happens(Input::Timer(Timer::Load))),
    }
}

#[test]
fn every_note_has_a_story() {
    for note in Note::all().filter(|note| !matches!(note, Note::Raft(_))) {
        assert!(story_of(note).contains(&note), "{note:?} is not said in its story");
    }
}

#[test]
fn what_the_raft_inside_has_to_say_is_passed_on() {
    let mut leader = Harness::leader(Rules::ALL);
    let note = crate::protocols::raft::Note::TimerOutOfPlace;
    assert!(
        notes(&leader.happens(Input::Timer(crate::protocols::raft::Timer::Election)))
            .contains(&Note::Raft(note))
    );
}
