//! Each quick path gives what the plain way gives, on random text that is full of what a quick path could get
//! wrong.

use super::super::groups::Groups;
use super::super::intermediate;
use super::super::script::{self, Failure, Interpreter};
use super::*;
use crate::base::rng::KeyedRng;
use crate::check::mapreduce::sequential;
use alloc::collections::{BTreeMap, BTreeSet};
use unicode_normalization::char::is_combining_mark;

const PARTS: [&str; 24] = [
    "a",
    "b",
    "Z",
    "sea",
    "1",
    " ",
    "\"",
    "\\",
    "/",
    "\n",
    "\r",
    "\0",
    "\u{1f}",
    "\u{7f}",
    "é",
    "🐋",
    "\u{301}",
    "\u{200c}",
    "हि",
    "\u{2028}",
    "\",\"Value\":\"",
    "\"}\n",
    "{\"Key\":\"",
    "a-rather-long-word-of-many-bytes",
];

struct Generator(KeyedRng);

impl Generator {
    fn below(&mut self, n: usize) -> usize {
        self.0 = self.0.key(1);
        self.0.below(n as u32) as usize
    }

    fn text(&mut self, most_parts: usize) -> String {
        (0..self.below(most_parts + 1)).map(|_| PARTS[self.below(PARTS.len())]).collect()
    }

    fn pairs(&mut self, most: usize) -> Vec<(String, String)> {
        (0..self.below(most + 1)).map(|_| (self.text(3), self.text(2))).collect()
    }
}

fn generators(seeds: u64) -> impl Iterator<Item = Generator> {
    (0..seeds).map(|seed| Generator(KeyedRng::new(seed)))
}

#[derive(serde::Serialize, serde::Deserialize)]
#[serde(deny_unknown_fields, rename_all = "PascalCase")]
struct Pair {
    key: String,
    value: String,
}

fn assert_is_read_as_by_serde(file: &[u8]) {
    let mut expected = Vec::new();
    let mut stream = serde_json::Deserializer::from_slice(file).into_iter::<Pair>();
    let is_whole = stream.all(|pair| pair.map(|pair| expected.push((pair.key, pair.value))).is_ok());
    let mut pairs = Vec::new();
    let whole =
        intermediate::read(file, &mut |key, value| pairs.push((String::from(key), String::from(value))));
    assert_eq!((pairs, whole), (expected, is_whole), "{}", file.escape_ascii());
}

#[test]
fn an_intermediate_file_is_written_and_read_as_by_serde_even_if_it_is_damaged() {
    for mut generator in generators(300) {
        let (mut file, mut expected) = (Vec::new(), String::new());
        for (key, value) in generator.pairs(5) {
            intermediate::write(&key, &value, &mut file);
            expected.extend([&serde_json::to_string(&Pair { key, value }).unwrap(), "\n"]);
        }
        assert_eq!(file, expected.as_bytes());
        for at in 0..=file.len() {
            let (before, after) = file.split_at(at);
            assert_is_read_as_by_serde(before);
            assert_is_read_as_by_serde(after);
            let strays: [&[u8]; 8] = [b"\xff", b"\0", b" ", b"\n", b"\"", b"\\", b"\\ud800", br#"["a","b"]"#];
            assert_is_read_as_by_serde(&[before, strays[generator.below(strays.len())], after].concat());
        }
    }
}

#[test]
fn a_line_of_any_length_is_written_whole() {
    for key in (0..80).map(|length| "k".repeat(length)) {
        let mut file = Vec::new();
        intermediate::write(&key, "1", &mut file);
        assert_eq!(file, format!("{{\"Key\":\"{key}\",\"Value\":\"1\"}}\n").as_bytes());
    }
}

#[test]
fn groups_are_those_of_a_stable_sort() {
    for mut generator in generators(40) {
        let mut pairs = generator.pairs(2_000);
        let (mut by_key, mut as_they_come) = (Groups::default(), Groups::default());
        for (key, value) in &pairs {
            by_key.add(key, value);
            as_they_come.add_to_last(key, value);
        }
        for groups in [as_they_come, by_key] {
            let neighbours = pairs.chunk_by(|one, other| one.0 == other.0);
            let expected: Vec<(&str, Vec<&str>)> =
                neighbours.map(|group| (&*group[0].0, group.iter().map(|pair| &*pair.1).collect())).collect();
            assert_eq!(groups.list(), expected);
            pairs.sort_by(|one, other| one.0.cmp(&other.0));
        }
    }
}

#[test]
fn a_word_count_is_that_of_a_plain_split() {
    let is_in_word = |c: char| c.is_alphabetic() || is_combining_mark(c) || c == '\u{200c}';
    for mut generator in generators(100) {
        let texts = [generator.text(1_000), generator.text(1_000)];
        let (mut counts, mut combined) = (BTreeMap::<&str, u64>::new(), BTreeSet::new());
        for (input, text) in texts.iter().enumerate() {
            let runs = text
                .split(|c| !is_in_word(c))
                .map(|run| run.trim_start_matches(|c: char| !c.is_alphabetic()));
            for word in runs.filter(|word| !word.is_empty()) {
                *counts.entry(word).or_default() += 1;
                combined.insert((input, word));
            }
        }
        let expected: Vec<String> = counts.iter().map(|(word, count)| format!("{word} {count}")).collect();
        let job = Job::new(Program::WordCount, 1, texts.iter().map(|text| JobInput::new("text", text)));
        let job = Job::from(Spec { combine: true, ..job.spec().clone() });
        let sequential = sequential::run(&job, &Engine::default()).unwrap();
        assert_eq!(sequential.lines, expected);
        assert_eq!(sequential.counters.get(Counters::COMBINED_PAIRS), combined.len() as u64);
        let local = local::run(&job, &Engine::default()).unwrap();
        assert_eq!(local.outputs[0].text().lines().collect::<Vec<_>>(), expected);
        assert_eq!(local.counters, sequential.counters);
    }
}

#[test]
fn the_cache_gives_an_answer_back_as_it_was() {
    struct Always(script::Answer);
    impl Interpreter for Always {
        fn run(&self, _: &str, _: &script::Call<'_>) -> Result<script::Answer, Failure> {
            Ok(self.0.clone())
        }
    }
    for mut generator in generators(20) {
        let mut pairs = generator.pairs(50);
        pairs.extend([254, 255, 256, 510, 0].map(|length| ("k".repeat(length), "é".repeat(length))));
        let answer = script::Answer { pairs, skipped: [3].into(), ..script::Answer::default() };
        let engine = Engine::new(Rc::new(Always(answer.clone())));
        assert_eq!(*engine.ask(&"".into(), &script::Call::Check).unwrap(), answer);
    }
}
