//! Random MapReduce jobs and their input texts. Probabilities are in thousandths.

use super::rng::Rng;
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

/// Draws a MapReduce job over a few random texts of up to about `longest` bytes each. The programs of MIT's
/// lab 1 that only spend time are left out: their results are trivial, they take longer than tasks may take
/// here, and the tests of lab 1 run them.
pub(super) fn job(rng: &mut Rng, longest: u32) -> Job {
    let app = match rng.below(9) {
        0..3 => Program::WordCount,
        3 => Program::InvertedIndex,
        4 => Program::Sort,
        5 => Program::UrlFrequency,
        6 => Program::ReverseLinks,
        7 => Program::Crash,
        _ => Program::Grep { pattern: WORDS[rng.below(WORDS.len() as u32) as usize].into() },
    };
    // A record, the input of one call of map, is either one line or a whole text.
    let records = if rng.happens(500) { Records::Lines } else { Records::Whole };
    // Without this, a bad record fails the job.
    let skip_bad_records = rng.happens(400);
    let inputs: Vec<Input> = (0..rng.between(2, 6))
        .map(|n| {
            let bytes = rng.between(longest.min(100), longest);
            let is_bad = skip_bad_records && rng.happens(400);
            Input::new(&format!("chapter-{n}"), &text(rng, bytes as usize, is_bad))
        })
        .collect();
    // The number is that of the reduce tasks.
    let job = Job::new(app, rng.between(1, 5), inputs);
    Job::from(Spec { records, combine: rng.happens(500), skip_bad_records, ..job.spec().clone() })
}

/// Draws a text of about `bytes` bytes. With `is_bad`, one or two of its lines end in U+FFFD, which makes
/// them invalid records.
fn text(rng: &mut Rng, bytes: usize, is_bad: bool) -> String {
    let mut text = String::with_capacity(bytes + 32);
    // Some inputs have few different words, so some reduce tasks get none.
    let words = rng.between(3, WORDS.len() as u32);
    while text.len() < bytes {
        let address = if rng.happens(50) { rng.pick(&ADDRESSES) } else { None };
        text.push_str(address.unwrap_or(WORDS[rng.below(words) as usize]));
        text.push(if rng.happens(100) { '\n' } else { ' ' });
    }
    if is_bad {
        let lines = text.lines().count() as u32;
        let bad = [rng.below(lines), rng.below(lines)];
        let spoiled = (0..).zip(text.lines()).map(|(index, line)| {
            if bad.contains(&index) { format!("{line} \u{fffd}\n") } else { format!("{line}\n") }
        });
        text = spoiled.collect();
    }
    text
}
