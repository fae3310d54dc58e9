//! Compares two outputs as collections of lines. The order of the lines does not count.

use super::step::{Line, Output};
use splitbrain::base::sort;
use splitbrain::check::mapreduce::harmless::{self, Harmless, LineComparer};
use splitbrain::protocols::mapreduce::keys;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Lines that differ by rounding keep about their places, so only this many candidates are compared.
const MAX_CANDIDATES: usize = 20;

pub(super) enum Comparison {
    Equal,
    /// With one example.
    Harmless(Harmless, Difference),
    Different(Difference),
}

/// The lines that only one of two outputs has, or the failure of one.
pub(super) struct Difference {
    pub(super) usual: Output,
    pub(super) varied: Output,
    /// The first line that differs.
    first: Option<Line>,
    /// The whole varied output, which has the real order of its lines.
    whole_varied: Option<Vec<Line>>,
}

pub(super) fn compare(usual: &Output, varied: &Output) -> Comparison {
    compare_among(usual.as_deref().unwrap_or_default(), usual, varied)
}

/// Returns true if the outputs would differ only in the order of items, were those not taken for columns.
pub(super) fn only_swaps_columns(usual: &Output, varied: &Output) -> bool {
    matches!(compare_among(&[], usual, varied), Comparison::Harmless(Harmless::ItemOrder, _))
}

/// `lines` are those that decide whether the output has columns.
fn compare_among(lines: &[Line], usual: &Output, varied: &Output) -> Comparison {
    let (whole_usual, whole_varied) = match (usual, varied) {
        (Ok(usual), Ok(varied)) => (usual, varied),
        (Err(_), Err(_)) => return Comparison::Equal,
        _ => return Comparison::Different(Difference::new(usual.clone(), varied.clone())),
    };
    let usual = without(whole_usual, whole_varied);
    let varied = without(whole_varied, whole_usual);

    let keyed_lines = lines.iter().map(|line| (keys::text(&line.group.key), line.text.as_str()));
    let mut comparer = LineComparer::new(keyed_lines);
    let difference_of = |usual, varied| Difference {
        whole_varied: Some(whole_varied.clone()),
        ..Difference::of_lines(usual, varied)
    };

    let mut candidates_by_shape: BTreeMap<Vec<u8>, VecDeque<usize>> = BTreeMap::new();
    for (index, line) in varied.iter().enumerate() {
        candidates_by_shape.entry(harmless::shape(&line.text)).or_default().push_back(index);
    }

    let mut example: Option<(Harmless, Difference)> = None;
    let mut only_usual = Vec::new();
    for line in &usual {
        let candidates = candidates_by_shape.entry(harmless::shape(&line.text)).or_default();
        let counterpart = (0..MAX_CANDIDATES).zip(candidates.iter()).find_map(|(at, &index)| {
            Some((at, index, comparer.cause(&line.record(), &varied[index].record())?))
        });
        let Some((at, index, cause)) = counterpart else {
            only_usual.push(line.clone());
            continue;
        };
        candidates.remove(at);
        if example.as_ref().is_none_or(|(known, _)| *known < cause) {
            example = Some((cause, difference_of(vec![line.clone()], vec![varied[index].clone()])));
        }
    }

    let mut unmatched: Vec<usize> = candidates_by_shape.into_values().flatten().collect();
    sort::ascending(&mut unmatched);
    let only_varied: Vec<Line> = unmatched.into_iter().map(|index| varied[index].clone()).collect();
    if only_usual.is_empty() && only_varied.is_empty() {
        return example.map_or(Comparison::Equal, |(cause, lines)| Comparison::Harmless(cause, lines));
    }
    Comparison::Different(difference_of(only_usual, only_varied))
}

/// Returns `lines` with one copy of each line of `removed` taken out.
pub(super) fn without(lines: &[Line], removed: &[Line]) -> Vec<Line> {
    let mut copies: BTreeMap<&str, usize> = BTreeMap::new();
    for line in removed {
        *copies.entry(&line.text).or_default() += 1;
    }

    let mut kept = Vec::new();
    for line in lines {
        match copies.get_mut(line.text.as_str()) {
            Some(left @ 1..) => *left -= 1,
            _ => kept.push(line.clone()),
        }
    }
    kept
}

impl Comparison {
    /// Returns the difference, unless it is harmless.
    pub(super) fn difference(self) -> Option<Difference> {
        match self {
            Comparison::Different(difference) => Some(difference),
            Comparison::Equal | Comparison::Harmless(..) => None,
        }
    }
}

impl Difference {
    pub(super) fn new(usual: Output, varied: Output) -> Difference {
        let first = usual.iter().chain(&varied).flatten().next().cloned();
        Difference { usual, varied, first, whole_varied: None }
    }

    pub(super) fn of_lines(usual: Vec<Line>, varied: Vec<Line>) -> Difference {
        Difference::new(Ok(usual), Ok(varied))
    }

    pub(super) fn first_line(&self) -> Option<&Line> {
        self.first.as_ref()
    }

    /// Returns the key of the first line that differs; none after a failure, or if that line has none.
    pub(super) fn key(&self) -> Option<&str> {
        self.first_line().filter(|_| self.usual.is_ok() && self.varied.is_ok()).and_then(key_of)
    }

    /// Returns all lines of the first key on both sides. Lines of other keys stay only if they may have
    /// replaced those, as in a top ten.
    pub(super) fn in_context(mut self, whole_usual: &Output) -> Difference {
        let Some(key) = self.key().map(String::from) else {
            self.add_shared(whole_usual, |_| true);
            return self;
        };
        let has_key = |line: &Line| key_of(line) == Some(&key);
        self.add_shared(whole_usual, has_key);
        if self.varied.as_ref().is_ok_and(|lines| lines.is_empty() || lines.iter().any(has_key)) {
            self.retain(has_key);
        }
        self
    }

    /// Adds some of the lines that both outputs have, each in its real place, so that each side reads as a
    /// whole result.
    pub(super) fn add_shared(&mut self, whole_usual: &Output, is_added: impl Fn(&Line) -> bool) {
        let (Ok(whole_usual), Some(whole_varied)) = (whole_usual, &self.whole_varied) else { return };
        let (Ok(usual), Ok(varied)) = (&mut self.usual, &mut self.varied) else { return };
        for (lines, whole) in [(usual, whole_usual), (varied, whole_varied)] {
            let differing: BTreeSet<&str> = sort::inserted(lines.iter().map(|line| line.text.as_str()));
            let shown = whole.iter().filter(|line| is_added(line) || differing.contains(line.text.as_str()));
            *lines = shown.cloned().collect();
        }
    }

    pub(super) fn retain(&mut self, is_kept: impl Fn(&Line) -> bool) {
        for lines in self.usual.iter_mut().chain(&mut self.varied) {
            lines.retain(&is_kept);
        }
    }
}

/// Returns the key that a reader sees in a line of output; none in a line such as a grand total.
fn key_of(line: &Line) -> Option<&str> {
    let text = line.text.trim_end();
    if let Some((key, _)) = text.split_once('\t') {
        return Some(key);
    }
    let of_group = keys::text(&line.group.key);
    if text.strip_prefix(of_group).is_some_and(|rest| rest.is_empty() || rest.starts_with(' ')) {
        return Some(of_group);
    }
    text.split_once([' ', ',']).map(|(word, _)| word)
}
