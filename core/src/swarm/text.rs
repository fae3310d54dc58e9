//! Random MapReduce jobs and their input texts. Probabilities are in thousandths: `dice.happens(400)` is true in 40% of the calls.

use super::dice::Dice;
use crate::protocols::mapreduce::{Input, Job, Program, Records, Spec};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// There are enough words so that some are in every input and some are not.
const WORDS: [&str; 40] = [
    "a",
    "the",
    "of",
    "whale",
    "sea",
    "ship",
    "captain",
    "harpoon",
    "boat",
    "white",
    "deep",
    "wind",
    "sail",
    "mast",
    "rope",
    "oil",
    "lamp",
    "night",
    "morning",
    "island",
    "shore",
    "story",
    "letter",
    "ledger",
    "vote",
    "term",
    "leader",
    "log",
    "entry",
    "commit",
    "crash",
    "restart",
    "partition",
    "heal",
    "quorum",
    "client",
    "worker",
    "map",
    "reduce",
    "split",
];

/// Addresses that are sometimes placed among the words.
const ADDRESSES: [&str; 4] = [
    "http://ship.example/log",
    "http://ship.example/crew",
    "https://shore.example/",
    "https://sea.example/deep",
];

/// Draws a MapReduce job over a few random texts of up to about `longest` bytes each. The programs of MIT's lab 1 that only spend time are
/// left out: their results are trivial, they take longer than tasks may take here, and the tests of lab 1 run them.
pub(super) fn job(dice: &mut Dice, longest: u32) -> Job {
    let app = match dice.below(9) {
        0..3 => Program::WordCount,
        3 => Program::InvertedIndex,
        4 => Program::Sort,
        5 => Program::UrlFrequency,
        6 => Program::ReverseLinks,
        7 => Program::Crash,
        _ => Program::Grep { pattern: WORDS[dice.below(WORDS.len() as u32) as usize].into() },
    };
    // A record, the input of one call of map, is either one line or a whole text.
    let records = if dice.happens(500) { Records::Lines } else { Records::Whole };
    // Without this, a bad record fails the job.
    let skip_bad_records = dice.happens(400);
    let inputs: Vec<Input> = (0..dice.between(2, 6))
        .map(|n| {
            let bytes = dice.between(longest.min(100), longest);
            let is_bad = skip_bad_records && dice.happens(400);
            Input::new(&format!("chapter-{n}"), &text(dice, bytes as usize, is_bad))
        })
        .collect();
    // The number is that of the reduce tasks.
    let job = Job::new(app, dice.between(1, 5), inputs);
    Job::from(Spec { records, combine: dice.happens(500), skip_bad_records, ..job.spec().clone() })
}

/// Draws a text of about `bytes` bytes. With `is_bad`, one or two of its lines end in U+FFFD, which makes them invalid records.
fn text(dice: &mut Dice, bytes: usize, is_bad: bool) -> String {
    let mut text = String::with_capacity(bytes + 32);
    // Some inputs have few different words, so some reduce tasks get none.
    let words = dice.between(3, WORDS.len() as u32);
    while text.len() < bytes {
        let address = if dice.happens(50) { dice.pick(&ADDRESSES) } else { None };
        text.push_str(address.unwrap_or(WORDS[dice.below(words) as usize]));
        text.push(if dice.happens(100) { '\n' } else { ' ' });
    }
    if is_bad {
        let lines = text.lines().count() as u32;
        let bad = [dice.below(lines), dice.below(lines)];
        let spoiled = (0..).zip(text.lines()).map(|(place, line)| {
            if bad.contains(&place) { format!("{line} \u{fffd}\n") } else { format!("{line}\n") }
        });
        text = spoiled.collect();
    }
    text
}
