//! Tests of what a world knows of a program. A small machine takes the place of the page's: the real one is
//! tested with it.

use super::machines::{Instance, Machine, Program, Saved};
use super::process::Process;
use super::record::{encode, report};
use super::{Bytes, Record, gob};
use crate::base::fingerprint::Fingerprint;
use crate::base::rng::KeyedRng;
use crate::base::time::Time;
use alloc::boxed::Box;
use alloc::format;
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::cell::Cell;

/// A machine whose programs answer with a number that depends on everything that has happened to them.
#[derive(Clone, Default)]
struct Counting {
    /// How many events were given to any instance.
    events_fed: Rc<Cell<u64>>,
}

#[derive(Clone)]
struct Running {
    machine: Counting,
    state: u64,
}

impl Machine for Counting {
    fn boot(&self, seed: u32) -> Box<dyn Instance> {
        Box::new(Running { machine: self.clone(), state: seed.into() })
    }
}

impl Instance for Running {
    fn feed(&mut self, at: Time, event: &[u8]) -> Vec<u8> {
        self.machine.events_fed.set(self.machine.events_fed.get() + 1);
        self.state = after(self.state, at, event);
        let record = encode(report::TEXT, [self.state as i64, 0, 0], &[]);
        [&(record.len() as u32).to_le_bytes(), record.as_slice()].concat()
    }

    fn save(&mut self) -> Rc<dyn Saved> {
        Rc::new(self.clone())
    }
}

impl Saved for Running {
    fn restore(&self) -> Box<dyn Instance> {
        Box::new(self.clone())
    }

    /// So much that only a few copies are kept.
    fn bytes(&self) -> u64 {
        30 << 20
    }
}

fn after(state: u64, at: Time, event: &[u8]) -> u64 {
    let mut next = Fingerprint::default();
    [state, at.0].into_iter().for_each(|word| next.word(word));
    next.bytes(event);
    next.value()
}

fn answered(records: &[Record]) -> u64 {
    records.iter().map(|record| record.a as u64).sum()
}

#[test]
fn a_process_answers_alike_however_often_it_is_copied_branched_and_taken_up_again() {
    for rewinds in [true, false] {
        let machine = Counting::default();
        let program = Program::new("program", Rc::new(machine), rewinds);
        // Each process with the state that it must have.
        let mut all: Vec<(Process, u64, Time)> =
            (0..4).map(|seed| (Process::new(program.clone(), seed), seed.into(), Time::ZERO)).collect();
        let rng = KeyedRng::new(7);
        for turn in 0..3_000 {
            let draw = |n, max| rng.key(turn).key(n).below(max);
            let index = draw(1, all.len() as u32) as usize;
            if draw(2, 20) == 0 {
                let copy = all[index].clone();
                let over = draw(3, all.len() as u32) as usize;
                if all.len() < 12 {
                    all.push(copy)
                } else {
                    all[over] = copy
                }
                continue;
            }
            let (process, state, now) = &mut all[index];
            *now = Time(now.0 + u64::from(draw(4, 400_000)));
            // Few different events, so that branches often go on alike.
            let event = Bytes::new(&[draw(5, 3) as u8]);
            *state = after(*state, *now, event.as_slice());
            assert_eq!(answered(&process.feed(*now, event)), *state);
        }
    }
}

#[test]
fn going_back_and_forth_runs_nothing_and_asking_changes_nothing() {
    let machine = Counting::default();
    let start = Process::new(Program::new("program", Rc::new(machine.clone()), true), 1);
    let run = || {
        let mut process = start.clone();
        (0..500).map(|n| answered(&process.feed(Time(n * 50_000), Bytes::default()))).for_each(drop);
        process
    };
    let (first, events_fed) = (run(), machine.events_fed.get());
    assert!(run() == first && machine.events_fed.get() == events_fed);
    let question = Bytes::new(&[1]);
    let answer = first.query(Time(0), &question);
    assert_eq!(first.query(Time(0), &question), answer);
    assert!(run() == first && machine.events_fed.get() == events_fed + 2);
}

#[test]
fn the_fields_of_a_message_are_read_by_their_names() {
    // As Go 1.27 writes them.
    let vote = "4b7f03010104566f746501ff8000010401045465726d010400010b43616e6469646174654964010400010c4c6173744c6f67496e64\
                6578010400010b4c6173744c6f675465726d01040000000dff800106010201fe0258010300";
    let reply = "2cff81030101055265706c7901ff8200010201045465726d010400010b566f74654772616e746564010200000007ff820106010100";
    let empty =
        "2cff81030101055265706c7901ff8200010201045465726d010400010b566f74654772616e746564010200000003ff8200";
    let all_kinds = "ff9cff83030101044172677301ff8400010d01045465726d01040001084c65616465724964010400010c507265764c6f67496e64\
                     6578010400010745\
                     6e747269657301ff88000104446f6e6501020001044e616d65010c00010444617461010a00010553686172650108000103\
                     4d617001ff8a0001045768656e01ff8c0001044e65787401ff8600010453697a650106000105466978656401ff8e000000\
                     1eff870201010f5b5d6d61696e2e4c6f67456e74727901ff880001ff8600002bff85030101084c6f67456e74727901ff86\
                     00010201045465726d0104000107436f6d6d616e6401100000001eff890401010e6d61705b737472696e675d696e7401ff\
                     8a00010c0104000010ff8b0501010454696d6501ff8c00000016ff8d010101065b325d696e7401ff8e0001040104000063\
                     ff84010e02fd0222e0010201060106737472696e670c090007707574207820310001080103696e74040200220001010102\
                     c3a9010301020301fee03f0101016102010f010000000e7791f7000000000000000101020001fa01000000000001020204\
                     00";
    assert_eq!(read(vote).as_deref(), Some("Term=3 CandidateId=1 LastLogIndex=300 LastLogTerm=-2"));
    assert_eq!(read(reply).as_deref(), Some("Term=3 VoteGranted=true"));
    assert_eq!(read(empty).as_deref(), Some(""));
    assert_eq!(
        read(all_kinds).as_deref(),
        Some(
            "Term=7 PrevLogIndex=70000 Entries=2 of them Done=true Name=é Data=3 bytes Share=a fraction Map=1 of them \
             When=15 bytes Next=Term=1 Size=1099511627776 Fixed=2 of them"
        )
    );
    assert_eq!(read("0cff8f020102ff90000104000005ff90000102"), None, "a list has no fields");
}

#[test]
fn what_is_no_message_has_no_fields_and_does_no_harm() {
    let whole = bytes(
        "4b7f03010104566f746501ff8000010401045465726d010400010b43616e6469646174654964010400010c4c6173744c6f67496e64\
         6578010400010b4c6173744c6f675465726d01040000000dff800106010201fe0258010300",
    );
    for length in 0..whole.len() {
        assert_eq!(gob::fields(&whole[..length]), None);
    }
    let rng = KeyedRng::new(1);
    for turn in 0..20_000 {
        let mut other = whole.clone();
        for change in 0..=rng.key(turn).below(3) {
            let draw = rng.key(turn).key(change.into());
            other[draw.key(1).below(whole.len() as u32) as usize] = draw.key(2).below(256) as u8;
        }
        drop(gob::fields(&other));
    }
}

fn read(hex: &str) -> Option<alloc::string::String> {
    let fields = gob::fields(&bytes(hex))?;
    Some(fields.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" "))
}

fn bytes(hex: &str) -> Vec<u8> {
    let digit = |digit: u8| (digit as char).to_digit(16).unwrap() as u8;
    let digits: Vec<u8> = hex.bytes().filter(|byte| !byte.is_ascii_whitespace()).collect();
    digits.chunks(2).map(|pair| digit(pair[0]) << 4 | digit(pair[1])).collect()
}
