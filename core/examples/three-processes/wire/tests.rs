use super::*;
use splitbrain::base::bytes::Bytes;
use splitbrain::base::rng::KeyedRng;
use splitbrain::protocols::raft::{Appended, Entry, Log, Received};

fn put(key: &str) -> Put {
    Put { key: key.into(), value: "white".into() }
}

/// Returns one message of each kind, and with each outcome.
fn messages() -> Vec<Message<Put>> {
    let (term, round) = (Term(7), 3);
    let mut entries = Log::starting_after(4, Term(2), 77);
    for (term, key) in [(2, "whale"), (7, "")] {
        entries.push(Entry::of(Term(term), put(key)));
    }
    let heartbeat = Log::starting_after(4, Term(2), 77);
    let append = |entries| Message::AppendEntries {
        term,
        prev_log_index: 4,
        prev_log_term: Term(2),
        entries,
        leader_commit: 5,
        round,
    };
    let reply = |outcome| Message::AppendReply { term, prev_log_index: 4, outcome, round };
    let snapshot_reply =
        |outcome| Message::SnapshotReply { term, last_included_index: 4, offset: 100, outcome, round };
    vec![
        Message::RequestVote { term, last_log_index: 6, last_log_term: Term(7), transfer: true },
        Message::VoteReply { term, granted: true },
        append(entries),
        append(heartbeat),
        reply(Appended::Match(6)),
        reply(Appended::TooShort { last_index: 2 }),
        reply(Appended::Conflict { term: Term(1), first_index: 2 }),
        reply(Appended::Stale),
        Message::InstallSnapshot {
            term,
            last_included_index: 4,
            last_included_term: Term(2),
            last_included_chain: 77,
            members: None,
            offset: 100,
            data: Bytes::from("the map"),
            done: true,
            round,
        },
        snapshot_reply(Received::Installed),
        snapshot_reply(Received::Upto(107)),
        snapshot_reply(Received::Stale),
        Message::RequestPreVote { term, last_log_index: 6, last_log_term: Term(7) },
        Message::PreVoteReply { term, asked_in: Term(6), granted: true },
        Message::TimeoutNow { term },
    ]
}

#[test]
fn a_message_arrives_as_it_was_sent_and_a_part_of_it_not_at_all() {
    for message in messages() {
        let bytes = encode_message(message.clone());
        assert_eq!(decode_message(&bytes).unwrap(), message);
        for len in 0..bytes.len() {
            assert!(decode_message(&bytes[..len]).is_err(), "{len} bytes of {message:?}");
        }
        assert!(decode_message(&[&bytes[..], &[0]].concat()).is_err(), "one byte more than {message:?}");
    }
}

#[test]
fn only_the_entries_after_the_previous_one_travel() {
    let mut log = Log::new();
    for term in 1..=9 {
        log.push(Entry::of(Term(term), put("whale")));
    }
    let sent = Message::AppendEntries {
        term: Term(9),
        prev_log_index: 7,
        prev_log_term: Term(7),
        entries: log.clone(),
        leader_commit: 0,
        round: 0,
    };
    let Ok(Message::AppendEntries { entries, .. }) = decode_message(&encode_message(sent)) else {
        panic!("it is sound")
    };
    assert_eq!((entries.base_index(), entries.last_index()), (7, 9));
    assert_eq!(entries.chain(), log.chain());
}

#[test]
fn entries_from_the_future_or_out_of_order_are_refused() {
    let append = |prev: u64, base: u64, terms: &[u64]| {
        let entries: Vec<_> = terms.iter().map(|&term| Entry::of(Term(term), put("whale"))).collect();
        let log = encode(&(base, 2, 0, None::<()>, entries));
        let log = str::from_utf8(&log).unwrap();
        let message = format!(
            r#"{{"AppendEntries":{{"term":5,"prev_log_index":{prev},"prev_log_term":2,"entries":{log},"leader_commit":0,"round":0}}}}"#
        );
        decode_message(message.as_bytes())
    };
    assert!(append(4, 4, &[2, 3, 5]).is_ok());
    for terms in [&[6][..], &[1], &[3, 2]] {
        assert!(append(4, 4, terms).is_err(), "{terms:?}");
    }
    assert!(append(4, 3, &[2]).is_err() && append(u64::MAX, u64::MAX, &[2]).is_err());
}

#[test]
fn what_clients_and_servers_say_arrives_as_it_was_said() {
    let mut store = Store::default();
    store.apply(put("whale"));
    let status = Status { leads: true, term: Term(3), applied: 9, chain: 77, base: 4, installed: 1, store };
    let answers = [
        Answer::Done(9),
        Answer::NotLeader(Some(NodeId(2))),
        Answer::NotLeader(None),
        Answer::Lost,
        Answer::Status(status),
    ];
    for answer in answers {
        assert_eq!(decode::<Answer>(&encode(&answer)).unwrap(), answer);
    }
    for ask in [ClientRequest::Put(put("whale")), ClientRequest::Status] {
        assert_eq!(decode::<ClientRequest>(&encode(&ask)).unwrap(), ask);
    }
    for hello in [Hello::Client, Hello::Peer(NodeId(2))] {
        assert_eq!(decode::<Hello>(&encode(&hello)).unwrap(), hello);
    }
}

/// Changes some bytes of valid messages at random, and decodes them. If the result is still a message, a
/// server gets it and must not panic.
#[test]
fn no_bytes_make_a_decoder_or_a_server_panic() {
    use splitbrain::base::time::Time;
    use splitbrain::node::{Files, Input, Node};
    use splitbrain::protocols::raft::{Config, Raft};
    let valid = messages().into_iter().map(encode_message).collect::<Vec<_>>();
    let config = Config::new(NodeId(0), (0..3).map(NodeId).collect());
    for round in 0..200 {
        let mut server = Raft::boot(&config, &Files::<Raft<Put>>::new());
        for n in 0..100 {
            let rng = KeyedRng::new(round).key(n);
            let mut bytes = valid[rng.key(0).below(valid.len() as u32) as usize].clone();
            for change in 0..u64::from(rng.key(1).below(4)) {
                let index = rng.key(2).key(change).below(bytes.len() as u32) as usize;
                // Another digit often leaves a valid message.
                let digit = b'0' + rng.key(3).key(change).below(10) as u8;
                bytes[index] =
                    if bytes[index].is_ascii_digit() { digit } else { rng.key(4).key(change).draw() as u8 };
            }
            let (_, _, _) =
                (decode::<ClientRequest>(&bytes), decode::<Answer>(&bytes), decode::<Hello>(&bytes));
            if let Ok(body) = decode_message(&bytes) {
                let from = NodeId(1 + (n % 2) as u16);
                server.handle(Time(n), Input::Message { from, body }, &mut Vec::new());
            }
        }
    }
}
