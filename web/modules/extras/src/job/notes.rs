//! Notes on a module's job that has run. Each step is examined on the beginning of its input, so the cost is bounded.

use super::chain::position;
use super::files::{self, borrowed, text_of};
use super::snapshot::Snapshot;
use splitbrain::check::mapreduce::combiner::try_uneven_parts;
use splitbrain::cluster::Watch;
use splitbrain::protocols::mapreduce::script::Call;
use splitbrain::protocols::mapreduce::{Counters, Engine, Job};
use std::collections::BTreeSet;

const EXAMINED_SPLITS: usize = 12;
const EXAMINED_KEYS: usize = 100;

pub(super) fn of_chain(snapshot: &Snapshot, watch: &Watch) -> Vec<String> {
    let (engine, combines) = (snapshot.engine(), snapshot.view.job.spec().combine);
    let Some(first) = snapshot.program().module().and(snapshot.jobs().next()) else { return Vec::new() };
    let (mut notes, mut has_combiner) = (BTreeSet::new(), false);
    for view in snapshot.jobs().filter(|view| position(view).1 == 0) {
        notes.extend(of_calls(&view.job, engine));
        if engine.ask_program(&view.job.spec().app, &Call::Check).is_ok_and(|defined| defined.combine) {
            has_combiner = true;
            // A real difference is reported as a violation.
            if watch.output_is_equal(view.id) == Some(true) {
                notes.extend(try_uneven_parts(&view.job, engine));
            }
        }
    }
    for view in &snapshot.earlier {
        let ((step, round), skipped) = (position(view), view.counters.get(Counters::SKIPPED));
        if skipped > 0 {
            notes.insert(format!(
                "Bad records skipped in step {}, round {}: {skipped}.",
                step + 1,
                round + 1
            ));
        }
    }
    if combines && !has_combiner {
        notes.insert("The combiner is on, but the program has no function combine.".into());
    }
    notes.extend(watch.rounding(first.id).map(|example| {
        format!("The output equals the sequential run's up to rounding, because the combiner adds fractions in another order: {example}.")
    }));
    notes.into_iter().collect()
}

fn of_calls(job: &Job, engine: &Engine) -> Vec<String> {
    let ask = |call: &Call<'_>| {
        engine.details(&job.spec().app, call).map(|details| details.notes.clone()).unwrap_or_default()
    };
    let mut notes = ask(&Call::Check);
    for input in job.spec().inputs.iter().take(EXAMINED_SPLITS) {
        let text = text_of(input);
        let records = job.spec().records.of(&input.name, &text);
        notes.extend(ask(&Call::Map { records: &borrowed(&records), skipping: job.spec().skip_bad_records }));
    }
    let written = files::written_by(job, 0, engine);
    let mut groups = files::groups(&written, true);
    groups.truncate(EXAMINED_KEYS);
    notes.extend(ask(&Call::Reduce { groups: &files::borrowed_groups(&groups), skipping: true }));
    notes
}
