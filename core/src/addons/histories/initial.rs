//! Checks a file, and checks it again wherever the verdict may rest on what was only assumed: nil as the
//! initial value, the order of the lines among events with equal times, or a guess of the reader.

use super::{Doubt, File};
use crate::check::linearizable::{Call, Checker, Operation, Part, Reply, Specification, Value};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// The result of [`File::check`].
#[non_exhaustive]
pub struct Checked<'a> {
    /// The checker whose orders and failure are to be shown. It knows one reading of the file only, so take
    /// the verdict from [`Checked::is_linearizable`].
    pub checker: Checker<'a>,
    /// The initial value that replaced nil because it explains more answers, if there is one.
    pub inferred_initial: Value,
    /// True if the order of the lines failed, and `checker` lets events with equal times overlap.
    pub(super) overlaps_ties: bool,
    /// The doubt about a guess of the reader on which the verdict of `checker` depends.
    deciding_guess: Option<Doubt>,
    pub(super) file: &'a File,
}

impl<'a> Checked<'a> {
    fn new(file: &'a File, checker: Checker<'a>) -> Checked<'a> {
        Checked { checker, inferred_initial: None, overlaps_ties: false, deciding_guess: None, file }
    }

    /// Returns the verdict. It is none if the search has reached a limit, or if the verdict depends on
    /// something that the file does not say; [`Checked::doubt`] then names that.
    pub fn is_linearizable(&self) -> Option<bool> {
        self.checker.is_linearizable().filter(|_| self.deciding_doubt().is_none())
    }

    /// Returns the reason why a finished search has no verdict. With the verdict “not linearizable”, returns
    /// the convention by which the blamed answer is wrong, if an option can change that.
    pub fn doubt(&self) -> Option<Doubt> {
        self.deciding_doubt().or_else(|| self.convention())
    }

    pub(super) fn deciding_doubt(&self) -> Option<Doubt> {
        let holds = self.checker.is_linearizable()?;
        if holds && self.inferred_initial.is_some() {
            Some(Doubt::about_initial(&self.inferred_initial, self.checker.parts().len()).or_empty())
        } else if holds && self.overlaps_ties {
            Some(Doubt::about_ties(&self.file.guesses.options))
        } else {
            self.deciding_guess.clone()
        }
    }
}

/// A user's [`Specification`] without the type of its states.
trait OwnModel {
    fn checker<'a>(&'a self, operations: &'a [Operation]) -> Checker<'a>;
}

impl<S: Specification> OwnModel for S {
    fn checker<'a>(&'a self, operations: &'a [Operation]) -> Checker<'a> {
        Checker::with(operations, self)
    }
}

impl File {
    /// Checks the history. If it fails and no initial value was stated, tries the values that the first
    /// operations saw. If it still fails, lets events with equal times overlap, unless their order is known.
    /// Then checks every other way in which the file can be read. `run` advances each checker, whose states
    /// may take `memory` bytes.
    ///
    /// # Errors
    /// The first error of `run`.
    pub fn check<E>(
        &self,
        memory: u64,
        mut run: impl FnMut(&mut Checker<'_>) -> Result<(), E>,
    ) -> Result<Checked<'_>, E> {
        self.check_all_readings(None, memory, &mut run)
    }

    /// Checks the history like [`File::check`], against the user's own model.
    ///
    /// # Errors
    /// The first error of `run`.
    pub fn check_with<'a, E>(
        &'a self,
        specification: &'a impl Specification,
        memory: u64,
        mut run: impl FnMut(&mut Checker<'_>) -> Result<(), E>,
    ) -> Result<Checked<'a>, E> {
        self.check_all_readings(Some(specification), memory, &mut run)
    }

    fn check_all_readings<'a, E>(
        &'a self,
        own: Option<&'a dyn OwnModel>,
        memory: u64,
        run: &mut dyn FnMut(&mut Checker<'_>) -> Result<(), E>,
    ) -> Result<Checked<'a>, E> {
        let checked = self.check_ties(own, memory, run)?;
        let Some(verdict) = checked.is_linearizable() else { return Ok(checked) };

        let verdict_on = |other: &File| Ok(other.check_ties(own, memory, run)?.is_linearizable());
        let deciding_guess = self.deciding_guess(verdict, verdict_on)?;
        Ok(Checked { deciding_guess, ..checked })
    }

    /// Checks the operations in the order of their lines and, if that fails, with overlapping ties.
    fn check_ties<'a, E>(
        &'a self,
        own: Option<&'a dyn OwnModel>,
        memory: u64,
        run: &mut dyn FnMut(&mut Checker<'_>) -> Result<(), E>,
    ) -> Result<Checked<'a>, E> {
        let by_lines = self.check_initial_values(&self.history.operations, own, memory, run)?;
        let (Some((_, failure)), Some(overlapped)) = (by_lines.checker.failed(), &self.overlapped) else {
            return Ok(by_lines);
        };

        let by_times = self.check_initial_values(overlapped, own, memory, run)?;
        if by_times.checker.failed().is_some_and(|(_, other)| other.blamed == failure.blamed) {
            return Ok(by_lines);
        }
        Ok(Checked { overlaps_ties: true, ..by_times })
    }

    /// Checks `all`, the file's operations, with the initial value that explains most of them.
    fn check_initial_values<'a, E>(
        &'a self,
        all: &'a [Operation],
        own: Option<&'a dyn OwnModel>,
        memory: u64,
        run: &mut dyn FnMut(&mut Checker<'_>) -> Result<(), E>,
    ) -> Result<Checked<'a>, E> {
        let mut first = own.map_or_else(|| self.checker_of(all), |own| own.checker(all)).within(memory);
        run(&mut first)?;
        let Some((part, failure)) = first.failed().filter(|_| own.is_none() && self.assumes_initial()) else {
            return Ok(Checked::new(self, first));
        };

        let of_key = operations_of(all, part);
        let mut furthest = all[failure.blamed as usize].returned_at();
        let mut best = None;
        for value in candidates(&of_key, furthest) {
            if self.failed_writes.has(&of_key[0].key, value) {
                continue;
            }
            let time = first_wrong_answer(&of_key, value, memory, run)?;
            if time > furthest {
                furthest = time;
                best.clone_from(value);
            }
        }
        if best.is_none() {
            return Ok(Checked::new(self, first));
        }

        let mut second = Checker::starting_at(all, &best).within(memory);
        run(&mut second)?;
        // All keys begin with the same value, so another key that fits nil better refutes the new value.
        if let Some((other, failure)) = second.failed() {
            let with_nil = first_wrong_answer(&operations_of(all, other), &None, memory, run)?;
            if with_nil > all[failure.blamed as usize].returned_at() {
                return Ok(Checked::new(self, first));
            }
        }
        Ok(Checked { inferred_initial: best, ..Checked::new(self, second) })
    }

    /// Returns true if neither the user nor the format says what the object holds at first.
    pub(super) fn assumes_initial(&self) -> bool {
        self.depends_on_conventions() && self.initial.is_none() && !self.is_initial_stated
    }
}

/// The values of failed writes. A read of one shows a bug, which an inferred initial value would hide.
#[derive(Debug, Default)]
pub(super) struct FailedWrites {
    /// The time of the first such call, by its key and value.
    first_calls: BTreeMap<(Value, Value), u64>,
}

impl FailedWrites {
    pub(super) fn add(&mut self, failed: &Operation) {
        let value = match &failed.call {
            Call::Write(value) | Call::CompareAndSet(_, value) => value.clone(),
            Call::Append(text) => Some(text.clone()),
            _ => return,
        };
        let first = self.first_calls.entry((failed.key.clone(), value)).or_insert(failed.called);
        *first = failed.called.min(*first);
    }

    /// Lets the calls precede all operations, for a file whose lines are not in the order of time.
    pub(super) fn forget_times(&mut self) {
        self.first_calls.values_mut().for_each(|called| *called = 0);
    }

    /// Adds the refused calls of the history, and removes each value that was seen before its write began.
    pub(super) fn compare_with(&mut self, history: &[Operation]) {
        for refused in history.iter().filter(|one| one.reply() == Some(&Reply::Refused)) {
            self.add(refused);
        }
        for operation in history {
            let Some(seen) = seen_by(operation) else { continue };
            let write = (operation.key.clone(), seen.clone());
            if self.first_calls.get(&write).is_some_and(|&called| operation.returned_at() < called) {
                self.first_calls.remove(&write);
            }
        }
    }

    pub(super) fn has(&self, key: &Value, value: &Value) -> bool {
        self.first_calls.contains_key(&(key.clone(), value.clone()))
    }
}

/// Returns the value that an operation's answer shows the object to have held.
pub(super) fn seen_by(operation: &Operation) -> Option<&Value> {
    match (&operation.call, operation.reply()?) {
        (Call::CompareAndSet(seen, _), Reply::Done) | (_, Reply::Value(seen)) => Some(seen),
        _ => None,
    }
}

fn operations_of(all: &[Operation], part: &Part) -> Vec<Operation> {
    part.operations.iter().map(|&index| all[index as usize].clone()).collect()
}

/// Returns the values that operations on one key may have seen before any write, up to the time `until`.
fn candidates(operations: &[Operation], until: u64) -> Vec<&Value> {
    let writes = operations.iter().filter(|one| one.reply() == Some(&Reply::Done));
    let until = writes.map(Operation::returned_at).fold(until, u64::min);

    let mut values = Vec::new();
    for operation in operations.iter().filter(|one| one.called <= until) {
        if let (Call::CompareAndSet(seen, _), None | Some(Reply::Done)) | (_, Some(Reply::Value(seen))) =
            (&operation.call, operation.reply())
            && seen.is_some()
            && !values.contains(&seen)
        {
            values.push(seen);
        }
    }
    values
}

/// Returns the time of the first wrong answer on a key that begins with `initial`; `u64::MAX` if none is found.
fn first_wrong_answer<E>(
    operations: &[Operation],
    initial: &Value,
    memory: u64,
    run: &mut dyn FnMut(&mut Checker<'_>) -> Result<(), E>,
) -> Result<u64, E> {
    let mut checker = Checker::starting_at(operations, initial).within(memory);
    run(&mut checker)?;
    Ok(checker.failed().map_or(u64::MAX, |(_, failure)| operations[failure.blamed as usize].returned_at()))
}
