//! Chooses the groups on which a job is tried. They are whole groups, with the values from all inputs, because
//! a part of a group can lack what the reducer needs, such as one side of a join.

use super::step::{Group, Step};
use crate::mapreduce::reader::files;
use splitbrain::base::fingerprint::fingerprint;
use splitbrain::base::sort;
use splitbrain::protocols::mapreduce::keys;
use std::collections::BTreeMap;
use std::rc::Rc;

// A group's cost is about the work of reducing it, in pairs.
const COST_OF_A_KEY: usize = 3;
const BYTES_PER_COST: usize = 50;
/// A job of up to this cost is tried on all of its groups.
const MAX_WHOLE_COST: usize = 50_000;
/// A larger job is tried on its first groups up to this cost, and on as much from among the others.
const MAX_PART_COST: usize = 10_000;
/// A job whose groups are all large is tried on the smallest, up to this cost.
const MAX_LARGE_COST: usize = 300_000;

const LAST_GROUPS: usize = 3;
const VALUES_OF_A_LAST_GROUP: usize = 1_000;

/// Some groups of a job, in the order of their keys.
#[derive(Default)]
pub(super) struct Sample {
    pub(super) groups: Vec<Group>,
    /// The number of `groups` before the first one that was left out.
    pub(super) leading: usize,
    /// The job's last groups, each with its first values.
    pub(super) last: Vec<Group>,
    /// True if no group was left out.
    pub(super) is_whole: bool,
    /// True if the job has groups with different values, but all of them were too large.
    pub(super) lacks_different_values: bool,
}

/// The pairs that a job's maps have emitted, by key.
#[derive(Default)]
pub(super) struct Gathered(BTreeMap<Rc<str>, Values>);

/// The values of a key. They share one string, because a job can have millions.
#[derive(Default)]
struct Values {
    text: String,
    ends: Vec<usize>,
    first_map: u32,
    last_map: u32,
}

impl Values {
    fn iter(&self) -> impl Iterator<Item = &str> {
        let starts = [0].into_iter().chain(self.ends.iter().copied());
        starts.zip(&self.ends).map(|(start, &end)| &self.text[start..end])
    }

    fn cost(&self, key: &str) -> usize {
        COST_OF_A_KEY + self.ends.len() + (key.len() + self.text.len()) / BYTES_PER_COST
    }

    fn are_all_equal(&self) -> bool {
        self.iter().zip(self.iter().skip(1)).all(|(one, next)| one == next)
    }

    fn group(&self, key: &Rc<str>, most: usize) -> Group {
        Group { key: key.clone(), values: self.iter().take(most).map(Rc::from).collect() }
    }
}

impl Gathered {
    /// Adds the pairs of a map task. The engine usually has them in its cache.
    pub(super) fn add(&mut self, step: &Step, map: u32) {
        let mut add_pair = |key: &str, value: &str| {
            let values = match self.0.get_mut(key) {
                Some(values) => values,
                None => self.0.entry(key.into()).or_insert(Values { first_map: map, ..Values::default() }),
            };
            values.text.push_str(value);
            values.ends.push(values.text.len());
            values.last_map = map;
        };
        // A map that fails adds nothing, and the job itself reports that.
        let _ = files::emitted(&step.job, map, &step.engine, &mut add_pair);
    }

    pub(super) fn sample(self, step: &Step) -> Sample {
        let mut all: Vec<_> = self.0.into_iter().collect();
        keys::sort(&mut all, |(key, _)| key);
        let is_chosen = choose(&all, step);

        let chosen = all.iter().zip(&is_chosen).filter(|(_, is_chosen)| **is_chosen);
        let last = &all[all.len().saturating_sub(LAST_GROUPS)..];
        let has_different = |(_, values): &(_, Values)| !values.are_all_equal();
        Sample {
            is_whole: !is_chosen.contains(&false),
            lacks_different_values: all.iter().any(has_different)
                && !chosen.clone().any(|(group, _)| has_different(group)),
            groups: chosen.map(|((key, values), _)| values.group(key, usize::MAX)).collect(),
            leading: is_chosen.iter().take_while(|is_chosen| **is_chosen).count(),
            last: last.iter().map(|(key, values)| values.group(key, VALUES_OF_A_LAST_GROUP)).collect(),
        }
    }
}

/// Returns for each group whether it is in the sample.
fn choose(all: &[(Rc<str>, Values)], step: &Step) -> Vec<bool> {
    let costs: Vec<usize> = all.iter().map(|(key, values)| values.cost(key)).collect();
    if costs.iter().sum::<usize>() <= MAX_WHOLE_COST {
        return vec![true; all.len()];
    }
    let mut is_chosen = vec![false; all.len()];

    // A reducer may carry a total from one key to the next, so the first groups are taken without a gap.
    let mut room = MAX_PART_COST;
    for (index, &cost) in costs.iter().enumerate() {
        let Some(left) = room.checked_sub(cost) else { break };
        room = left;
        is_chosen[index] = true;
    }

    // Groups with different values can show the most, above all if those come from different files.
    let file_of = |map| step.job.input(map).map(|input| &*input.name);
    let mut others: Vec<usize> = (0..all.len()).filter(|&index| !is_chosen[index]).collect();
    sort::by_key(&mut others, |&index| {
        let (key, values) = &all[index];
        (values.are_all_equal(), file_of(values.first_map) == file_of(values.last_map), fingerprint(&&**key))
    });
    room += MAX_PART_COST;
    for &index in &others {
        let Some(left) = room.checked_sub(costs[index]) else { continue };
        room = left;
        is_chosen[index] = true;
    }

    // Two groups with several values are the least with which everything can be varied.
    let mut with_several: Vec<usize> = (0..all.len()).filter(|&index| all[index].1.ends.len() > 1).collect();
    sort::by_key(&mut with_several, |&index| (all[index].1.are_all_equal(), !is_chosen[index], costs[index]));
    room = MAX_LARGE_COST;
    for index in with_several.into_iter().take(2) {
        let Some(left) = room.checked_sub(costs[index]) else { break };
        room = left;
        is_chosen[index] = true;
    }
    is_chosen
}
