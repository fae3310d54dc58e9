//! Notes on a module's job that has run. Each step is examined on the beginning of its input, so the cost is
//! bounded.

use super::chain::position;
use super::files::{self, borrowed, text_of};
use super::snapshot::Snapshot;
use splitbrain::check::mapreduce::combiner::try_uneven_parts;
use splitbrain::cluster::Watch;
use splitbrain::protocols::mapreduce::script::Call;
use splitbrain::protocols::mapreduce::{Counters, Engine, Job, JobView};
use std::collections::BTreeSet;

const EXAMINED_SPLITS: usize = 12;
const EXAMINED_KEYS: usize = 100;

/// Returns the notes on all jobs of the chain so far, sorted and without repetitions.
pub(super) fn of_chain(snapshot: &Snapshot, watch: &Watch) -> Vec<String> {
    if snapshot.program().module().is_none() {
        return Vec::new();
    }
    let engine = snapshot.engine();
    let mut notes = BTreeSet::new();

    let mut has_combiner = false;
    for view in snapshot.jobs().filter(|view| is_first_round(view)) {
        notes.extend(of_calls(&view.job, engine));
        if defines_combine(&view.job, engine) {
            has_combiner = true;
            // A real difference is reported as a violation.
            if watch.output_is_equal(view.id) == Some(true) {
                notes.extend(try_uneven_parts(&view.job, engine));
            }
        }
    }
    if snapshot.view.job.spec().combine && !has_combiner {
        notes.insert("The combiner is on, but the program has no function combine.".into());
    }

    notes.extend(snapshot.earlier.iter().filter_map(of_skipped_records));

    let first_job = snapshot.earlier.first().unwrap_or(&snapshot.view);
    if let Some(example) = watch.rounding(first_job.id) {
        notes.insert(format!(
            "The output equals the sequential run's up to rounding, because the combiner adds fractions in \
             another order: {example}."
        ));
    }
    notes.into_iter().collect()
}

fn is_first_round(view: &JobView) -> bool {
    let (_, round) = position(view);
    round == 0
}

fn defines_combine(job: &Job, engine: &Engine) -> bool {
    engine.ask_program(&job.spec().app, &Call::Check).is_ok_and(|defined| defined.combine)
}

fn of_skipped_records(view: &JobView) -> Option<String> {
    let skipped = view.counters.get(Counters::SKIPPED);
    let (step, round) = position(view);
    (skipped > 0)
        .then(|| format!("Bad records skipped in step {}, round {}: {skipped}.", step + 1, round + 1))
}

/// Returns the interpreter's notes on loading the program, on its first maps, and on reducing the first keys
/// of the first map.
fn of_calls(job: &Job, engine: &Engine) -> Vec<String> {
    let spec = job.spec();
    let notes_of = |call: &Call<'_>| match engine.details(&spec.app, call) {
        Ok(details) => details.notes.clone(),
        Err(_) => Vec::new(),
    };
    let mut notes = notes_of(&Call::Check);

    for input in spec.inputs.iter().take(EXAMINED_SPLITS) {
        let text = text_of(input);
        let records = spec.records.of(&input.name, &text);
        notes.extend(notes_of(&Call::Map { records: &borrowed(&records), skipping: spec.skip_bad_records }));
    }

    let written = files::written_by(job, 0, engine);
    let mut groups = files::groups(&written, true);
    groups.truncate(EXAMINED_KEYS);
    notes.extend(notes_of(&Call::Reduce { groups: &files::borrowed_groups(&groups), skipping: true }));
    notes
}
