//! Checks a file again with another initial value, if it fails with the nil that was only assumed.

use super::{Doubt, File};
use crate::check::linearizable::{Call, Checker, Operation, Part, Reply, Value};
use alloc::vec::Vec;

/// The result of [`File::check`].
#[non_exhaustive]
pub struct Checked<'a> {
    /// The checker whose orders and failure are to be shown. Its verdict rests on `inferred_initial`.
    pub checker: Checker<'a>,
    /// The initial value that replaced nil because it explains more answers, if there is one.
    pub inferred_initial: Value,
    pub(super) file: &'a File,
}

impl<'a> Checked<'a> {
    /// Takes the result of a checker of `file` as it is.
    pub fn new(file: &'a File, checker: Checker<'a>) -> Checked<'a> {
        Checked { checker, inferred_initial: None, file }
    }

    /// Returns the verdict. It is none also if the history is linearizable only with an inferred value.
    pub fn is_linearizable(&self) -> Option<bool> {
        self.checker.is_linearizable().filter(|&holds| !holds || self.inferred_initial.is_none())
    }

    /// Returns the assumption that the user should check.
    pub fn doubt(&self) -> Option<Doubt> {
        self.file.doubt_with(&self.checker, &self.inferred_initial)
    }
}

impl File {
    /// Checks the history. If it fails and no initial value was stated, tries the values that the first
    /// operations saw. `run` advances each checker, whose states may take `memory` bytes.
    ///
    /// # Errors
    /// The first error of `run`.
    pub fn check<E>(
        &self,
        memory: u64,
        mut run: impl FnMut(&mut Checker<'_>) -> Result<(), E>,
    ) -> Result<Checked<'_>, E> {
        let mut first = self.checker().within(memory);
        run(&mut first)?;
        let Some((part, failure)) = first.failed().filter(|_| self.assumes_initial()) else {
            return Ok(Checked::new(self, first));
        };

        let all = &self.history.operations;
        let of_key = self.operations_of(part);
        let mut furthest = all[failure.blamed as usize].returned_at();
        let mut best = None;
        for value in candidates(&of_key, furthest) {
            let time = first_wrong_answer(&of_key, value, memory, &mut run)?;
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
            let with_nil = first_wrong_answer(&self.operations_of(other), &None, memory, &mut run)?;
            if with_nil > all[failure.blamed as usize].returned_at() {
                return Ok(Checked::new(self, first));
            }
        }
        Ok(Checked { checker: second, inferred_initial: best, file: self })
    }

    /// Returns true if neither the user nor the format says what the object holds at first.
    pub(super) fn assumes_initial(&self) -> bool {
        self.can_doubt() && self.initial.is_none() && !self.is_initial_stated
    }

    fn operations_of(&self, part: &Part) -> Vec<Operation> {
        part.operations.iter().map(|&index| self.history.operations[index as usize].clone()).collect()
    }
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
    run: &mut impl FnMut(&mut Checker<'_>) -> Result<(), E>,
) -> Result<u64, E> {
    let mut checker = Checker::starting_at(operations, initial).within(memory);
    run(&mut checker)?;
    Ok(checker.failed().map_or(u64::MAX, |(_, failure)| operations[failure.blamed as usize].returned_at()))
}
