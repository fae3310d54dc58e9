//! Finds a Streaming reducer that prints a key's result only when it reads the next key.

use super::compare::{Difference, without};
use super::report::{Counterexample, Diagnosis, FindingKind};
use super::step::{Group, Line, first_field};
use super::subject::{Outcome, Subject, Tried};

const LAST_KEY: Diagnosis = Diagnosis {
    kind: FindingKind::LastKey,
    title: "The last key has no output",
    remedy: "The reducer prints a result only when it reads the next key. Print once more after the loop, \
             whatever the last line was.",
};

const CONDITIONS: [&str; 2] = ["At the end of the input", "With another key after it"];

pub(super) fn check(subject: &Subject) -> Tried {
    if !subject.step.details.streaming {
        return Ok(Outcome::NotApplicable);
    }
    let Some((group, lines)) = before_made_up_key(subject).or_else(|| before_real_key(subject)) else {
        return Ok(Outcome::NotApplicable);
    };
    subject
        .found(LAST_KEY, Counterexample::of_group(group, Difference::of_lines(Vec::new(), lines), CONDITIONS))
}

/// Returns one of the last groups with the lines that it gives only if a made-up key follows. A reducer that
/// filters its keys gives the same for the real ones in both cases.
fn before_made_up_key(subject: &Subject) -> Option<(&Group, Vec<Line>)> {
    let last = &subject.sample.last;
    let last_field = first_field(&last.last()?.key);
    // The last group may be a header that the reducer skips, so the values are those of a group with output.
    let with_output = subject.usual.iter().flatten().next().map(|line| &line.group);
    let model = with_output.or(last.first())?;

    let alone = reduce(subject, last)?;
    let added_by = |prefix: &str| {
        let later_key = format!("{prefix}{}", model.key);
        let followed = reduce(subject, last.iter().chain([&model.with_key(&later_key)]))?;
        let mut added = without(&followed, &alone);
        added.retain(|line| !line.text.contains(first_field(&later_key)));
        without(&alone, &followed).is_empty().then_some(added)
    };
    let added = added_by(last_field)?;

    // The keys are tried from the end, because the result of one may happen to mention another.
    let is_lost = |group: &&Group| added.iter().any(|line| has_word(&line.text, first_field(&group.key)));
    let lost = last.iter().rev().find(is_lost)?;
    // A line that changes with the next key, such as the distance to it, rightly waits for that key.
    let by_other_key = added_by(&last_field.repeat(2))?;
    without(&added, &by_other_key).is_empty().then_some((lost, added))
}

/// Like `before_made_up_key`, for a reducer that parses or rewrites its keys. It ends the input early.
fn before_real_key(subject: &Subject) -> Option<(&Group, Vec<Line>)> {
    let [first, later @ ..] = &subject.sample.last[..] else { return None };
    let next = later.first()?;
    let gives_nothing = |group| reduce(subject, [group]).is_some_and(|lines| lines.is_empty());
    if !gives_nothing(first) || !gives_nothing(next) {
        return None;
    }

    // The lines are the first key's own if they stay the same whatever follows it.
    let lines = reduce(subject, [first, next]).filter(|lines| !lines.is_empty())?;
    let other = later.last()?;
    let doubled = other.with_values([&*other.values, &*other.values].concat());
    let before_other = reduce(subject, [first, &doubled])?;
    let is_same = lines.len() == before_other.len() && without(&lines, &before_other).is_empty();
    is_same.then_some((first, lines))
}

fn reduce<'a>(subject: &Subject, groups: impl IntoIterator<Item = &'a Group>) -> Option<Vec<Line>> {
    let groups: Vec<Group> = groups.into_iter().cloned().collect();
    Some(subject.step.reduce_task(&groups, 0, 1).ok()?.0)
}

fn has_word(line: &str, key: &str) -> bool {
    let is_bounded = |(start, _): (usize, &str)| {
        !line[..start].ends_with(char::is_alphanumeric)
            && !line[start + key.len()..].starts_with(char::is_alphanumeric)
    };
    !key.is_empty() && line.match_indices(key).any(is_bounded)
}
