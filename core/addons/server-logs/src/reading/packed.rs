//! A file's raw facts, at about a fifth of their size. Most fields of a fact are empty, and the others are
//! small numbers.

use super::raw_fact::{RawFact, Source};
use crate::model::fact::{Detail, Fact, Kind, Location, Message, Role};

#[derive(Default)]
pub(crate) struct PackedFacts {
    heads: Vec<Head>,
    /// The numbers of all facts, as varints.
    numbers: Vec<u8>,
    file: u32,
    pub(crate) last: Option<RawFact>,
}

/// The fields that every fact has.
#[derive(Clone, Copy)]
#[repr(Rust, packed)]
struct Head {
    time: i64,
    line: u32,
    fingerprint: u32,
    /// Where the fact's numbers begin.
    start: u32,
    /// A bit for each number that is there, and then one for each flag.
    bits: u16,
    kind: Kind,
    detail: Option<Detail>,
    role: Option<Role>,
    message: Option<Message>,
    source: Option<u8>,
}

const NUMBERS: usize = 11;

impl PackedFacts {
    /// WebAssembly never returns memory, so a list that grows step by step costs twice its size. Pages that
    /// stay unused cost nothing.
    pub(crate) fn reserve(&mut self, facts: usize) {
        self.heads.reserve_exact(facts);
        self.numbers.reserve_exact(8 * facts);
    }

    pub(crate) fn push(&mut self, raw: RawFact) {
        let (fact, wide) = (&raw.fact, |name: Option<u32>| name.map(u64::from));
        let numbers: [_; NUMBERS] = [
            wide(raw.who),
            wide(raw.host),
            wide(raw.group),
            wide(Some(raw.run).filter(|&run| run > 0)),
            wide(fact.other),
            wide(fact.voted.get()),
            wide(fact.entry.get()),
            fact.term,
            fact.message_term.get(),
            fact.commit.get(),
            fact.index.get(),
        ];
        let flags = [fact.is_current, fact.is_negated, fact.is_cut, fact.is_pointer];
        let mut bits = flags.iter().rfold(0, |bits, &flag| bits << 1 | u16::from(flag)) << NUMBERS;
        let start = self.numbers.len() as u32;
        for (bit, number) in numbers.iter().enumerate() {
            let Some(mut number) = *number else { continue };
            bits |= 1 << bit;
            while number > 0x7f {
                self.numbers.push(number as u8 | 0x80);
                number >>= 7;
            }
            self.numbers.push(number as u8);
        }
        let Fact { place: Location { file, line }, kind, detail, role, message, .. } = *fact;
        let source = raw.source.map(|format| format as u8);
        self.heads.push(Head {
            time: raw.time,
            line,
            fingerprint: raw.fingerprint,
            start,
            bits,
            kind,
            detail,
            role,
            message,
            source,
        });
        (self.file, self.last) = (file, Some(raw));
        debug_assert!(
            self.get(self.heads.len() as u32 - 1) == raw,
            "every field that a line can set is packed"
        );
    }

    #[inline]
    pub(crate) fn get(&self, index: u32) -> RawFact {
        let Head { time, line, fingerprint, start, bits, kind, detail, role, message, source } =
            self.heads[index as usize];
        let (mut numbers, mut at, mut left) = ([0; NUMBERS], start as usize, bits % (1 << NUMBERS));
        while left != 0 {
            let (mut number, mut shift) = (0, 0);
            while self.numbers[at] > 0x7f {
                number |= u64::from(self.numbers[at] & 0x7f) << shift;
                (at, shift) = (at + 1, shift + 7);
            }
            numbers[left.trailing_zeros() as usize] = number | u64::from(self.numbers[at]) << shift;
            (at, left) = (at + 1, left & (left - 1));
        }
        let has = |bit: usize| bits >> bit & 1 == 1;
        let number = |bit: usize| has(bit).then_some(numbers[bit]);
        let name = |bit: usize| has(bit).then_some(numbers[bit] as u32);
        RawFact {
            who: name(0),
            host: name(1),
            group: name(2),
            run: name(3).unwrap_or(0),
            fact: Fact {
                other: name(4),
                voted: name(5).into(),
                entry: name(6).into(),
                term: number(7),
                message_term: number(8).into(),
                commit: number(9).into(),
                index: number(10).into(),
                is_current: has(NUMBERS),
                is_negated: has(NUMBERS + 1),
                is_cut: has(NUMBERS + 2),
                is_pointer: has(NUMBERS + 3),
                place: Location { file: self.file, line },
                kind,
                detail,
                role,
                message,
                ..Fact::default()
            },
            time,
            fingerprint,
            source: source.map(usize::from),
        }
    }

    /// Returns each fact's index, source and kind, which is much quicker than unpacking it.
    pub(crate) fn outline(&self) -> impl Iterator<Item = (u32, Source, Kind)> {
        self.heads.iter().zip(0..).map(|(head, index)| (index, head.source.map(usize::from), head.kind))
    }

    pub(crate) fn set_last_time(&mut self, time: i64) {
        if let Some(head) = self.heads.last_mut() {
            head.time = time;
        }
    }

    pub(crate) fn set_times(&mut self, time: i64) {
        self.heads.iter_mut().for_each(|head| head.time = time);
    }
}
