//! Random chains of jobs, and their comparison with a local run.
//!
//! The cluster's checker compares each job of a chain alone, and accepts any failure of a user's program. So
//! it notices neither a chain that ends early, nor one that loses its side files or counters between two
//! jobs.

use splitbrain::cluster::Monitor;
use splitbrain::protocols::mapreduce::{
    Engine, Job, JobView, Module, Records, Spec, Stage, StoreView, chain, local,
};
use splitbrain::swarm::rng::Rng;

/// A chain whose last output depends on all that a step can read: the side file, a parameter, and the
/// previous output and counters.
const PROGRAM: &str = r#"
const skipped = () => readFile("skipped.txt");
const sum = (word, counts) => counts.reduce((total, one) => total + Number(one), 0);

function words(_, line, emit) {
  for (const word of line.split(" ")) if (word && word !== skipped()) emit(word, 1);
}

function again(_, line, emit) {
  const [word, times] = line.split("\t");
  const round = (previous.counters.round ?? 0) + 1;
  if (word === "rounds") count("round", round);
  emit(word, Number(times) + skipped().length + round);
}

function original(_, line, emit) {
  emit(String(line.length % 3), previous.lines.join(" ") + skipped());
}

export const steps = [
  { map: (key, line, emit) => words(key, line + " rounds", emit), reduce: sum },
  { map: again, reduce: sum, until: (counters) => counters.round >= param("rounds", 0) },
  { map: original, reduce: (key, texts) => texts.length + " " + texts[0], input: "original" },
];"#;

/// Draws a chain of three or four jobs, over two inputs of `like`. The jobs are small, because each task
/// starts an interpreter.
pub(super) fn draw(like: &Job, rng: &mut Rng) -> Job {
    let mut module = Module::new(PROGRAM.into());
    let skipped = rng.pick(&["a", "the", "of"]).expect("there are words");
    module.files.insert("skipped.txt".into(), skipped.into());
    module.params.insert("rounds".into(), rng.between(1, 2).to_string());
    let job = Job::new(module.into(), 2, like.spec().inputs.iter().take(2).cloned());
    Spec { records: Records::Lines, ..job.spec().clone() }.into()
}

/// Checks that a chain whose last job is `last` has ended with the output files and the counters of a local
/// run.
pub(super) fn compare(
    last: &JobView,
    store: &StoreView,
    monitor: &Monitor,
    engine: &Engine,
) -> Result<(), String> {
    let first = chain::first_job(&last.job.spec().app).unwrap_or(last.id);
    let submitted = &monitor.known_job(Some(first)).expect("the checker has seen every job").job;
    let expected = local::run(submitted, engine)
        .map_err(|failure| format!("the local run of the chain from {first} fails: {failure}"))?;
    if last.stage != Stage::Done {
        return Err(format!("the chain from {first} has failed in {}, and a local run does not.", last.id));
    }
    let outputs: Vec<String> = store.outputs(last.id).map(|(_, file)| file.text()).collect();
    let expected_outputs: Vec<String> = expected.outputs.iter().map(|file| file.text().into()).collect();
    if outputs != expected_outputs || *last.counters != expected.counters {
        return Err(format!(
            "the chain from {first} ends in {} with another result than a local run.",
            last.id
        ));
    }
    Ok(())
}
