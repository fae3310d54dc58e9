//! Runs the calls of a user's program. Each call has a JavaScript engine of its own.
//!
//! At the end of a call, the first record or group is processed a second time in the same engine. A program
//! that keeps state between its functions' calls then gives a different answer, and gets an error that
//! explains the problem. Otherwise the output of the job could differ from run to run.

use std::cell::RefCell;
use std::rc::Rc;

use rquickjs::Function;
use serde::Deserialize;
use splitbrain::protocols::mapreduce::keys;
use splitbrain::protocols::mapreduce::script::{Answer, Call, Failure, FailureKind, Printed};
use splitbrain::protocols::mapreduce::user_program::{Details, Module};

use crate::console::Console;
use crate::failure::{failure, of_limit, shown, with_advice};
use crate::limits::{Limits, WEIGHT_OF_A_TEXT};
use crate::meter::{Limit, Meter};
use crate::module::{advice, map_output, settings};
use crate::output::Output;
use crate::program::{Functions, Program, ProgramResult};
use crate::sandbox::engine;
use crate::shortcuts::Shortcuts;

/// Loads the program `code` into a new JavaScript engine, and answers `call` with it, within limits that grow
/// with the input. Also returns what the program printed, even if it failed.
pub fn run_with_console(code: &str, call: &Call<'_>) -> (Result<Answer, Failure>, Printed) {
    let Outcome { answer, printed, .. } = run_quickly(code, None, call, Errors::Plain);
    (answer, printed)
}

/// Makes a call with shortcuts, and again without them if they fail. `code` is a script, or that of `module`.
pub(crate) fn run_quickly(code: &str, module: Option<&Module>, call: &Call<'_>, errors: Errors) -> Outcome {
    let quick = Some(run(code, module, call, errors, true)).filter(|quick| !quick.shortcuts_failed);
    quick.unwrap_or_else(|| run(code, module, call, errors, false))
}

/// How a call reports its failure.
#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Errors {
    /// As a task does. The text and the place can be part of a run's fingerprint, so they never change.
    #[default]
    Plain,
    /// With the cause and its place, for the author of the program.
    Explained,
}

pub(crate) struct Outcome {
    pub(crate) answer: Result<Answer, Failure>,
    pub(crate) details: Details,
    pub(crate) printed: Printed,
    /// True if the other fields are void.
    shortcuts_failed: bool,
}

fn run(
    code: &str,
    module: Option<&Module>,
    call: &Call<'_>,
    errors: Errors,
    with_shortcuts: bool,
) -> Outcome {
    let limits = module.map_or_else(|| Limits::of(code, call), |module| Limits::of_module(module, call));
    let meter = Rc::new(Meter::new(limits));
    let output = Rc::new(if module.is_some() { Output::of_module(meter) } else { Output::new(meter) });
    let details = RefCell::new(Details::default());
    let console = Rc::new(Console::default());
    let shortcuts = with_shortcuts.then(|| Shortcuts::new(Rc::clone(&output), limits.steps));
    // Setting up an engine can fail only for lack of memory.
    let out_of_memory = |_| of_limit(Limit::Memory);
    let outcome_of = |answer: Result<Answer, Failure>| {
        let exceeded = module.and(output.meter.exceeded());
        let mut details = details.take();
        details.notes = output.take_notes();
        Outcome {
            answer: answer.map_err(|failure| with_advice(failure, exceeded, limits)),
            details,
            printed: console.take(),
            shortcuts_failed: shortcuts.as_ref().is_some_and(|shortcuts| shortcuts.have_failed(code)),
        }
    };
    let outcome = engine(&output.meter).map_err(out_of_memory).and_then(|engine| {
        engine.with(|ctx| {
            console.install(&ctx, &output.meter).map_err(out_of_memory)?;
            let (program, functions) = Program::read(&ctx, code, module, &output, shortcuts.as_ref())?;
            let session =
                Session { program, module, output: Rc::clone(&output), console: &console, details: &details };
            let mut outcome = outcome_of(session.answer(&functions, call));

            // The outcome is settled by now, so the steps and the memory that advice takes cannot change it.
            if output.meter.exceeded().is_none() {
                output.meter.refuel(limits.steps);
                outcome.details.advice.extend(advice::on_call(&session.program, call, &outcome.answer));
            }
            if errors == Errors::Explained && output.meter.exceeded().is_none() {
                outcome.answer =
                    outcome.answer.map_err(|failure| advice::explained(&session.program, call, failure));
            }
            Ok(outcome)
        })
    });
    outcome.unwrap_or_else(|failure| outcome_of(Err(failure)))
}

/// A loaded program that answers one call.
struct Session<'a, 'js> {
    program: Program<'a, 'js>,
    module: Option<&'a Module>,
    output: Rc<Output>,
    console: &'a Console,
    details: &'a RefCell<Details>,
}

impl<'js> Session<'_, 'js> {
    /// Runs the function of the program that a call names, and collects its results and counters.
    fn answer(&self, functions: &Functions<'js>, call: &Call<'_>) -> ProgramResult<Answer> {
        let mut answer = Answer::default();
        match call {
            // A check only loads the program, and reports which of the optional functions it defines.
            Call::Check => {
                let mut details = self.program.check()?;
                if let Some(module) = self.module {
                    settings::apply(&module.settings, &mut details.steps, &self.output)?;
                }
                self.details.replace(details);
                answer.combine = functions.combine.is_some();
                answer.partition = functions.partition.is_some();
            }
            Call::Map { records, skipping } => self.map(&functions.map, records, *skipping, &mut answer)?,
            Call::Partition { keys, reduces } => {
                self.partition(required("partition", &functions.partition)?, keys, *reduces, &mut answer)?
            }
            Call::Combine { groups } => {
                let (combine, skipping) = (required("combine", &functions.combine)?, false);
                self.combine_or_reduce("combine", combine, groups, skipping, &mut answer)?
            }
            Call::Reduce { groups, skipping } => {
                self.combine_or_reduce("reduce", &functions.reduce, groups, *skipping, &mut answer)?
            }
        }
        answer.counters = self.output.take_counters();
        Ok(answer)
    }

    /// Calls `map` for each record, and puts the emitted pairs into `answer`. With `skipping`, a record that
    /// fails is left out.
    fn map(
        &self,
        map: &Function<'js>,
        records: &[(&str, &str)],
        skipping: bool,
        answer: &mut Answer,
    ) -> ProgramResult<()> {
        let emit = self.program.emit()?;
        // Maps one record, and returns its output lines. If that fails, removes what it has emitted and
        // counted.
        let map_record = |&(key, value): &(&str, &str)| {
            let pairs_before = self.output.pairs();
            let returned = self.program.call("map", map, (key, value, emit.clone()));
            returned
                .and_then(|returned| match self.program.kind(&returned)?.as_deref() {
                    Some("[object Generator]" | "[object AsyncGenerator]") => Err(failure(
                        FailureKind::Wrong,
                        "map returned a generator, which has not run: it calls emit instead of yield",
                    )),
                    _ => self.output_lines(pairs_before),
                })
                .inspect_err(|_| self.output.discard(pairs_before))
        };
        let mut pairs_of_first = 0;
        for (index, record) in (0..).zip(records) {
            self.console.begin(index);
            let pairs_before = self.output.pairs();
            let lines = self.finish_item(map_record(record), index, skipping, answer)?;
            answer.texts.extend(lines.into_iter().flatten());
            self.details.borrow_mut().emitted.push((self.output.pairs() - pairs_before) as u32);
            if index == 0 {
                pairs_of_first = self.output.pairs();
            }
        }
        answer.pairs = self.output.take_pairs(0);
        self.console.close();
        let Some(first) = records.first() else { return Ok(()) };
        self.check_same_answer("map", first.0, answer, map_record(first), |_, answer| {
            self.output.take_pairs(0) == answer.pairs[..pairs_of_first]
        })
    }

    /// Returns the output lines of a map's pairs after the first `from`; none if the job has reduce tasks.
    fn output_lines(&self, from: usize) -> ProgramResult<Vec<String>> {
        match self.module.and_then(|module| module.task) {
            Some(task) if task.reduces == 0 => {
                self.output.pairs_after(from).iter().map(map_output::line).collect()
            }
            _ => Ok(Vec::new()),
        }
    }

    /// Calls the program's `partition` for each key to learn which reduce task gets it, and puts the tasks'
    /// numbers into `answer`. Each must be below `reduces`, the number of reduce tasks.
    fn partition(
        &self,
        partition: &Function<'js>,
        keys: &[&str],
        reduces: u32,
        answer: &mut Answer,
    ) -> ProgramResult<()> {
        // Returns the number of the reduce task for one key.
        let partition_key = |key: &&str| {
            let returned = self.program.call("partition", partition, (self.program.key(key)?, reduces))?;
            let number = returned
                .as_number()
                .filter(|number| number.fract() == 0.0 && *number >= 0.0 && *number < f64::from(reduces));
            number.map(|number| number as u32).ok_or_else(|| {
                let key = shown(keys::text(key));
                let sentence = format!(
                    "partition of \"{key}\" is no whole number from 0 to n - 1, which is {}",
                    i64::from(reduces) - 1
                );
                failure(FailureKind::Wrong, sentence)
            })
        };
        for (index, key) in (0..).zip(keys) {
            self.console.begin(index);
            let number = self.finish_item(partition_key(key), index, false, answer)?;
            answer.numbers.extend(number);
        }
        self.console.close();
        let Some(first) = keys.first() else { return Ok(()) };
        self.check_same_answer("partition", first, answer, partition_key(first), |number, answer| {
            answer.numbers.first() == Some(&number)
        })
    }

    /// Calls `combine` or `reduce`, as `name` says, for each group, and puts the results into `answer`. With
    /// `skipping`, a group that fails is left out.
    fn combine_or_reduce(
        &self,
        name: &str,
        function: &Function<'js>,
        groups: &[(&str, Vec<&str>)],
        skipping: bool,
        answer: &mut Answer,
    ) -> ProgramResult<()> {
        // Returns the result for one group as text, with the number of records that it emitted. Those are
        // charged to the limit on output already.
        let process_group = |(key, values): &(&str, Vec<&str>)| {
            let values = self.program.list(values)?;
            let returned = self
                .program
                .call(name, function, (self.program.key(key)?, values))
                .inspect_err(|_| self.output.discard(0))?;
            let emitted = self.output.pairs() as u32;
            let text = match name {
                // A combine's result goes into an intermediate file, and may be a list or an object. A
                // reduce's result is plain text.
                "combine" => self.program.value(&returned)?,
                _ => self.program.text(key, &returned)?,
            };
            // Each text also counts for a fixed number of bytes, so that empty texts are not free.
            match emitted > 0 || self.output.meter.put_out(text.len() + WEIGHT_OF_A_TEXT) {
                true => Ok((text, emitted)),
                false => Err(of_limit(Limit::Output)),
            }
        };
        for (index, group) in (0..).zip(groups) {
            self.console.begin(index);
            let (text, emitted) = self.finish_item(process_group(group), index, skipping, answer)?.unzip();
            self.details.borrow_mut().emitted.push(emitted.unwrap_or(0));
            answer.texts.extend(text);
        }
        self.console.close();
        // After a secondary sort, reduce may keep a running total.
        let Some(first) = groups.first().filter(|(key, _)| keys::json(key).is_none()) else { return Ok(()) };
        self.check_same_answer(name, first.0, answer, process_group(first), |(text, _), answer| {
            answer.texts.first() == Some(&text)
        })
    }

    /// Finishes the record or group at `index`: adds its counts to the counters and returns its result. If
    /// the program failed on it, returns that failure; with `skipping`, a failure that this record alone
    /// caused is listed in `answer` and gives none.
    fn finish_item<T>(
        &self,
        outcome: ProgramResult<T>,
        index: u32,
        skipping: bool,
        answer: &mut Answer,
    ) -> ProgramResult<Option<T>> {
        match outcome {
            Ok(result) => {
                // `keep` adds this record's counts to the totals. `exceeded` names an exceeded limit, here
                // that on the number of counters.
                self.output.keep();
                if self.output.meter.exceeded().is_some() {
                    return Err(Failure { record: Some(index), ..of_limit(Limit::Counters) });
                }
                Ok(Some(result))
            }
            Err(failure) if skipping && failure.kind.is_of_a_record() => {
                // Drops only the record's counts. `map` has removed its pairs already.
                self.output.discard(self.output.pairs());
                answer.skipped.push(index);
                Ok(None)
            }
            Err(failure) => Err(Failure { record: Some(index), ..failure }),
        }
    }

    /// Fails if the function `name` keeps state between its calls. The caller has run it a second time on the
    /// first record or group, and passes that result as `outcome`. `is_same` compares it with the first
    /// result, which is in `answer`. `key` is for the error message.
    fn check_same_answer<T>(
        &self,
        name: &str,
        key: &str,
        answer: &Answer,
        outcome: ProgramResult<T>,
        is_same: impl FnOnce(T, &Answer) -> bool,
    ) -> ProgramResult<()> {
        // If the first record was left out because it failed, it must fail the second time too.
        let was_left_out = answer.skipped.first() == Some(&0);
        let same = match outcome {
            Ok(result) => !was_left_out && is_same(result, answer),
            Err(failure) if failure.kind.is_of_a_record() => was_left_out,
            Err(failure) => return Err(Failure { record: Some(0), ..failure }),
        };
        if same {
            return Ok(());
        }
        let key = shown(keys::text(key));
        let sentence = format!(
            "{name} gave two answers for the key \"{key}\": a program must not keep anything between calls, since any of them may \
             be made again, in another order and elsewhere"
        );
        Err(Failure { record: Some(0), ..failure(FailureKind::Nondeterministic, sentence) })
    }
}

/// Returns an optional function of the program, or the failure that it is missing.
fn required<'a, 'js>(name: &str, function: &'a Option<Function<'js>>) -> ProgramResult<&'a Function<'js>> {
    function.as_ref().ok_or_else(|| failure(FailureKind::Program, format!("the function {name} is missing")))
}

#[cfg(test)]
mod tests {
    use super::*;

    const MAP: Call<'_> = Call::Map { records: &[("a", "the whale é 🐋"), ("b", "")], skipping: false };

    fn with_map(body: &str) -> String {
        format!("function map(key, value, emit) {{ {body} }}\nfunction reduce() {{ return 0 }}")
    }

    #[test]
    fn shortcuts_give_the_ordinary_answer_or_give_up() {
        for (body, gives_up) in [
            (r"for (const [word] of value.matchAll(/\p{L}+/gu)) emit(word, 1)", false),
            (
                r"for (const v of [0, -7, 1.5, -0, '', 'x', '1', '-', 'true', 'a\n', '\0', [1], {}, true]) emit(value, v)",
                false,
            ),
            (
                "emit(1, 1); emit(true, 1); emit(value.repeat(99) + value.repeat(99), value.repeat(999).slice(1))",
                false,
            ),
            ("emit(emit.name + emit.length, /./.exec.name + /./.exec.length + /undefined/.exec())", false),
            ("emit(key, value.replace(/e/g, '$&$&').split(/ /)); throw new Error('mine')", false),
            (r"emit('a\nb', 1)", true),
            (r"emit('\ud800', 1)", true),
            (r"emit(key, '\ud800')", true),
            ("emit(key)", true),
            ("try { /a/.exec.call(1, value) } catch (error) { emit(key, error.stack) }", true),
            ("for (;;) emit(key, 1)", false),
            ("for (;;) [1].forEach((one) => emit(key, [one, value.repeat(99)]))", false),
            ("for (;;) try { emit(key, value.repeat(99)) } catch {}", true),
            ("for (;;) /e/.exec(value)", true),
            ("for (;;);", false),
        ] {
            let code = with_map(body);
            let (quick, ordinary) =
                (run(&code, None, &MAP, Errors::Plain, true), run(&code, None, &MAP, Errors::Plain, false));
            assert_eq!(quick.shortcuts_failed, gives_up, "{body}");
            assert!(gives_up || quick.answer == ordinary.answer, "{body}");
        }
    }

    #[test]
    fn shortcuts_never_let_a_program_do_more() {
        // The search takes no time, but costs 7.5 million steps. So few rounds use up the rest.
        let program = |work: &str, rounds: u32| {
            with_map(&format!(
                "if (key === 'b') {{ 'x'.repeat(4e3).indexOf('y'.repeat(3e4)); for (let i = 0; i < {rounds}; i++) {work} }}"
            ))
        };
        for work in ["/e/.exec(value)", "emit('', 1)"] {
            let (mut enough, mut too_many) = (0, 1 << 17);
            while too_many - enough > 100 {
                let rounds = (enough + too_many) / 2;
                match run(&program(work, rounds), None, &MAP, Errors::Plain, true).answer {
                    Ok(_) => enough = rounds,
                    Err(_) => too_many = rounds,
                }
            }
            assert!(enough > 10_000 && too_many < 1 << 17, "{work}: {enough}");
            assert!(run(&program(work, too_many), None, &MAP, Errors::Plain, false).answer.is_ok(), "{work}");
        }
    }
}
