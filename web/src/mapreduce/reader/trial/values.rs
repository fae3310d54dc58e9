//! Varies the values that reduce gets for each key: their order, and how often a combiner has run on them.

use super::compare::{Comparison, Difference, compare};
use super::number_texts::has_only_number_texts;
use super::report::{Counterexample, Diagnosis, FindingKind};
use super::step::{Group, Output, Step};
use super::subject::{CannotTell, Outcome, Subject, Tried};
use crate::mapreduce::reader::files::{all_quoted_if_needed, cut_to, first, shown};
use splitbrain::base::rng::KeyedRng;
use splitbrain::base::sort;
use splitbrain::check::mapreduce::harmless::Harmless;
use splitbrain::protocols::mapreduce::script::Failure;
use std::cell::LazyCell;
use std::rc::Rc;

const VALUES_SHOWN: usize = 5;
const VALUE_LENGTH: usize = 40;

type Reorder = fn(&mut [Rc<str>]);

/// The two sorted orders change the first and the last value of every group that has different ones.
const ORDERS: [(&str, Reorder); 4] = [
    ("With the values reversed", |values| values.reverse()),
    ("With the values sorted", |values| sort::ascending(values)),
    ("With the values sorted downwards", |values| sort::by(values, |one, other| other.cmp(one))),
    ("With the values shuffled", shuffle),
];

type Combine = fn(&Step, &[Group]) -> Result<Vec<Group>, Failure>;

/// The parts are uneven, because a mean of means is right for equal parts. The first value can happen to be
/// the mean of the others, so the last is set apart too.
const COMBINATIONS: [(&str, Combine); 5] = [
    ("With the combiner", |step, groups| combine_parts(step, groups, |_| 1)),
    ("With the combiner", |step, groups| combine_parts(step, groups, |values| values - 1)),
    ("With the combiner run again on its own output", |step, groups| {
        step.combine(&combine_parts(step, groups, |_| 1)?)
    }),
    ("With the combiner run again on its own output", |step, groups| step.combine(&step.combine(groups)?)),
    ("With the combiner run on only some of the values", |step, groups| {
        let (first, rest) = divide(groups, |_| 1);
        Ok(join(&first, &step.combine(&rest)?))
    }),
];

const COMBINER: Diagnosis = Diagnosis {
    kind: FindingKind::Combiner,
    title: "The output depends on how often the combiner runs",
    remedy: "A cluster runs it any number of times, or never, on any part of the values. It must keep the key, \
             and give values of the form that it takes, such as a sum and a count in place of a mean.",
};

pub(super) fn vary_order(subject: &Subject) -> Tried {
    subject.usual_lines()?;
    let step = subject.step.unsorted();
    let usual = &subject.sample.groups;
    let usual_condition = if step.details.streaming {
        "With the values sorted, as in a pipe"
    } else {
        "With the values in the order of the input"
    };

    let mut outcome =
        if subject.sample.lacks_different_values { Err(CannotTell) } else { Ok(Outcome::NotApplicable) };
    for (condition, reorder) in ORDERS {
        let varied = reordered(usual, reorder);
        // Under shuffle settings, different keys can compare as equal. The interpreter reverses those.
        if varied == *usual && step.details.shuffle.is_empty() {
            continue;
        }
        let change = Change { subject, step: &step, usual, varied: &varied };
        if let Some(example) = change.counterexample(&step.reduce(&varied), [usual_condition, condition])? {
            return subject.found(order_diagnosis(&step, &example), example);
        }
        outcome = outcome.and(Ok(Outcome::Passed));
    }
    outcome
}

fn order_diagnosis(step: &Step, example: &Counterexample) -> Diagnosis {
    let remedy = if example.has_only_number_texts {
        "Number(…) may be missing: the values are texts, so + joins them, and < compares their characters. If \
         you mean numbers, emit Number(…) in map. If the order still matters, sort the values in reduce, \
         breaking all ties: a cluster sorts only the keys."
    } else if step.details.streaming {
        "Hadoop sorts only the keys. Collect a key's values and sort them in the reducer, or use a secondary \
         sort: add a field to the key with stream.num.map.output.key.fields, and partition by the first."
    } else if step.is_python() {
        "A cluster sorts only the keys. Collect the values and sort them in the reducer, breaking all ties, or \
         set SORT_VALUES = True for a secondary sort."
    } else {
        "A cluster sorts only the keys. Sort the values in reduce, breaking all ties, or use a secondary sort: \
         an array as the key, with a function partition."
    };
    Diagnosis { kind: FindingKind::ValueOrder, title: "The output depends on the order of values", remedy }
}

fn reordered(groups: &[Group], reorder: Reorder) -> Vec<Group> {
    let reorder_group = |group: &Group| {
        let mut values = group.values.to_vec();
        reorder(&mut values);
        group.with_values(values)
    };
    groups.iter().map(reorder_group).collect()
}

fn shuffle(values: &mut [Rc<str>]) {
    let random = KeyedRng::new(values.len() as u64);
    for index in 1..values.len() {
        values.swap(index, random.key(index as u64).below(index as u32 + 1) as usize);
    }
}

pub(super) fn vary_combiner(subject: &Subject) -> Tried {
    let Subject { step, sample, .. } = subject;
    if !step.has_combiner {
        return Ok(Outcome::NotApplicable);
    }

    // Items that no order of the values moves have fixed places, as a sum and a count do.
    let has_fixed_places = LazyCell::new(|| {
        let mut outputs = ORDERS.iter().map(|&(_, reorder)| step.reduce(&reordered(&sample.groups, reorder)));
        outputs.all(|output| match compare(&subject.usual, &output) {
            Comparison::Equal => true,
            Comparison::Harmless(cause, _) => cause != Harmless::ItemOrder,
            Comparison::Different(_) => false,
        })
    });
    for (condition, combine) in COMBINATIONS {
        let conditions = ["Without the combiner", condition];
        let example = match combine(step, &sample.groups) {
            Ok(varied) => {
                let output = step.reduce(&varied);
                if let Some(lines) = moved_items(subject, &output).filter(|_| *has_fixed_places) {
                    return subject.found(COMBINER, Counterexample::new(&lines, conditions));
                }
                Change { subject, step, usual: &sample.groups, varied: &varied }
                    .counterexample(&output, conditions)?
            }
            Err(failure) => failed_combination(subject, combine, failure, conditions)?,
        };
        if let Some(example) = example {
            return subject.found(COMBINER, example);
        }
    }
    subject.usual_lines().map(|_| Outcome::Passed)
}

/// Returns an example if the last job's output differs from the usual one only in the order of items.
fn moved_items(subject: &Subject, output: &Output) -> Option<Difference> {
    match compare(&subject.usual, output) {
        Comparison::Harmless(Harmless::ItemOrder, lines) if subject.later.is_empty() => Some(lines),
        _ => None,
    }
}

/// Finds a group on which the combiner itself fails.
fn failed_combination(
    subject: &Subject,
    combine: Combine,
    failure: Failure,
    conditions: [&str; 2],
) -> Result<Option<Counterexample>, CannotTell> {
    let Subject { step, sample, usual, .. } = subject;
    let Some(difference) = subject.difference(usual, &Err(failure), conditions)? else { return Ok(None) };
    let group = bisect(&sample.groups, |groups| combine(step, groups).is_err()).ok_or(CannotTell)?;
    Ok(Some(Counterexample::of_group(group, difference, conditions)))
}

/// Combines the two parts of each group apart. `cut` gives the size of the first from the number of values.
fn combine_parts(step: &Step, groups: &[Group], cut: fn(usize) -> usize) -> Result<Vec<Group>, Failure> {
    let (first, second) = divide(groups, cut);
    Ok(join(&step.combine(&first)?, &step.combine(&second)?))
}

fn divide(groups: &[Group], cut: fn(usize) -> usize) -> (Vec<Group>, Vec<Group>) {
    let parts_of = |group: &Group| {
        let (first, second) = group.values.split_at(cut(group.values.len()));
        (group.with_values(first), group.with_values(second))
    };
    groups.iter().map(parts_of).unzip()
}

fn join(first: &[Group], second: &[Group]) -> Vec<Group> {
    let parts = first.iter().zip(second);
    parts.map(|(first, second)| first.with_values([&*first.values, &*second.values].concat())).collect()
}

/// The same keys with two versions of their values.
struct Change<'a> {
    subject: &'a Subject,
    step: &'a Step,
    usual: &'a [Group],
    varied: &'a [Group],
}

impl Change<'_> {
    /// Returns a key whose changed values change the output; none if the output stays the same.
    fn counterexample(
        &self,
        output: &Output,
        conditions: [&str; 2],
    ) -> Result<Option<Counterexample>, CannotTell> {
        let Some(of_all) = self.subject.difference(&self.subject.usual, output, conditions)? else {
            return Ok(None);
        };
        let Some((index, mut difference)) = self.cause_of(&of_all) else {
            return Ok(Some(Counterexample::new(&of_all.in_context(&self.subject.usual), conditions)));
        };

        let groups = [&self.usual[index], &self.varied[index]];
        difference.add_shared(&self.subject.usual, |line| line.group.key == groups[0].key);
        let mut example = Counterexample::of_group(groups[0], difference, conditions);
        example.has_only_number_texts = has_only_number_texts(self.step, groups[0]);
        let program = &self.step.job.spec().app;
        for (result, group) in example.results.iter_mut().zip(groups) {
            let values = first(&group.values, VALUES_SHOWN);
            let plain = values.iter().map(|value| shown(program, value)).collect();
            result.values = as_list(plain, group);
            result.quoted_values = all_quoted_if_needed(program, values).map(|quoted| as_list(quoted, group));
        }
        Ok(Some(example))
    }

    /// Returns a group whose change alone makes a difference, with that difference. It need not be the group
    /// of the line that differs, because a reducer can keep state from one key to the next.
    fn cause_of(&self, of_all: &Difference) -> Option<(usize, Difference)> {
        if let Err(failure) = &of_all.usual {
            let index = Some(failure.record? as usize).filter(|&index| index < self.usual.len())?;
            return Some((index, Difference::new(of_all.usual.clone(), of_all.varied.clone())));
        }

        let changed: Vec<usize> =
            (0..self.usual.len()).filter(|&index| self.usual[index] != self.varied[index]).collect();
        let alone = |&index: &usize| Some((index, self.difference_with(&[index])?));
        let likely_key = of_all.first_line().map(|line| &line.group.key);
        let likely = changed.iter().find(|&&index| Some(&self.usual[index].key) == likely_key);
        likely
            .and_then(alone)
            .or_else(|| alone(bisect(&changed, |part| self.difference_with(part).is_some())?))
    }

    /// Returns the difference that changing only these groups makes.
    fn difference_with(&self, indexes: &[usize]) -> Option<Difference> {
        let mut groups = self.usual.to_vec();
        for &index in indexes {
            groups[index] = self.varied[index].clone();
        }
        compare(&self.subject.usual, &self.step.reduce(&groups)).difference()
    }
}

/// Shortens each of a group's first values to one line, and adds “…” if the group has more.
fn as_list(values: Vec<String>, group: &Group) -> Vec<String> {
    let lines =
        values.into_iter().map(|value| cut_to(&value.trim_matches('\n').replace('\n', "; "), VALUE_LENGTH));
    lines.chain((group.values.len() > VALUES_SHOWN).then(|| "…".into())).collect()
}

/// Narrows items that have an effect down to one, by halves.
fn bisect<T>(mut items: &[T], has_effect: impl Fn(&[T]) -> bool) -> Option<&T> {
    while items.len() > 1 {
        let (first, second) = items.split_at(items.len() / 2);
        items = if has_effect(first) { first } else { second };
    }
    items.first()
}
