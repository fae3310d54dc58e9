//! A generated text for the jobs of lab 1, in place of Moby Dick, which only npm installs.

use splitbrain::base::rng::KeyedRng;

/// Returns the chapters that the tests of a suite read. Together they are as long as the book: with less text
/// no map task reports late, and the crash test would miss two rules.
pub(crate) fn chapters_for(suite: &str) -> Vec<String> {
    if suite == "1" { (0..16).map(chapter).collect() } else { Vec::new() }
}

fn chapter(number: u64) -> String {
    let mut text = String::new();
    for position in 1..=15_000 {
        // With three letters there are 3,279 words, and each short one is frequent.
        let rng = KeyedRng::new(number).key(position);
        for letter in 0..=rng.below(7) {
            let offset = rng.key(letter.into()).below(3);
            text.push(char::from(b'a' + offset as u8));
        }
        text.push(if position % 12 == 0 { '\n' } else { ' ' });
    }
    text
}
