//! The trial of a finished job: would a real cluster give the same output?
//!
//! The sequential run cannot tell, because it shares the program's assumptions. So the trial calls the program
//! again on a sample of the job's own data, and varies one thing at a time that a cluster is free to choose.
//! It makes only the calls that a worker makes, so it is the same for every language. No run depends on it.

mod sample;
mod subject;
mod later;
mod values;
mod splits;
mod reduce_tasks;
mod last_key;
mod trailing_tab;
mod hash_seed;
mod sorting;
mod number_texts;
mod pipe;
mod step;
mod compare;
mod report;
mod verdict;

pub(super) use pipe::needs_whole_files;
pub(super) use report::{JobTrial, TrialProgress};

use super::advice::CommonAdvice;
use super::chain::position;
use super::files;
use super::notes::Notes;
use super::snapshot::Snapshot;
use later::LaterJobs;
use report::{FindingKind, JobFinding};
use sample::{Gathered, Sample};
use splitbrain::base::sort;
use splitbrain::check::mapreduce::harmless::Harmless;
use splitbrain::protocols::mapreduce::{Counters, Engine, Job, JobView};
use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use step::Step;
use subject::{CannotTell, Outcome, Subject, Tried};
use verdict::Verdict;

/// The most jobs of a chain that are tried.
const MAX_JOBS: usize = 6;
/// The engine's cache holds the pairs of about this much input. Of a larger one, only some splits are read.
const MAX_GATHERED_BYTES: usize = 16 << 20;
const FILES_ALWAYS_GATHERED: usize = 8;

/// Something that a cluster may do differently.
struct Variation {
    /// Follows “Varied” in the verdict.
    name: &'static str,
    run: fn(&Subject) -> Tried,
    needs_shuffle: bool,
    /// It is left out after a finding of one of these kinds, whose cause it would only report again.
    explained_by: &'static [FindingKind],
}

const VARIATIONS: [Variation; 7] = [
    Variation {
        name: "the last key",
        run: last_key::check,
        needs_shuffle: true,
        explained_by: &[FindingKind::LastKey],
    },
    Variation {
        name: "the order of values",
        run: values::vary_order,
        needs_shuffle: true,
        explained_by: &[FindingKind::ValueOrder],
    },
    Variation {
        name: "the splits",
        run: splits::vary,
        needs_shuffle: false,
        explained_by: &[FindingKind::Split],
    },
    Variation {
        name: "the number of reduce tasks",
        run: reduce_tasks::vary,
        needs_shuffle: true,
        explained_by: &[FindingKind::ReduceTasks, FindingKind::NoTab, FindingKind::LastKey],
    },
    Variation {
        name: "how often the combiner runs",
        run: values::vary_combiner,
        needs_shuffle: true,
        explained_by: &[FindingKind::Combiner],
    },
    Variation {
        name: "the tab after a key",
        run: trailing_tab::check,
        needs_shuffle: true,
        explained_by: &[FindingKind::NoTab],
    },
    Variation {
        name: "the hash seed",
        run: hash_seed::vary,
        needs_shuffle: false,
        explained_by: &[FindingKind::HashSeed],
    },
];

/// A piece of a trial, after which its caller may show progress or stop.
#[derive(Clone, Copy)]
enum Work {
    Gather { map: u32 },
    Sample,
    Vary(&'static Variation),
}

/// A trial that is under way.
pub(super) struct Trial {
    jobs: Vec<JobView>,
    engine: Engine,
    /// Each piece with the index of its job.
    work: Vec<(usize, Work)>,
    done: usize,
    gathered: Gathered,
    /// The advice that all gathered map tasks have got.
    map_advice: CommonAdvice,
    has_empty_output: bool,
    subject: Option<Subject>,
    findings: Vec<JobFinding>,
    remarks: BTreeMap<&'static str, String>,
    reorders: bool,
    texts_matter: bool,
    notes: Notes,
    verdict: Verdict,
}

impl Trial {
    pub(super) fn new(snapshot: &Snapshot, notes: Notes) -> Trial {
        let jobs: Vec<JobView> = snapshot.jobs().cloned().collect();
        let mut work = Vec::new();
        for index in tried_jobs(&jobs) {
            work.extend(work_for(&jobs[index].job).into_iter().map(|piece| (index, piece)));
        }
        Trial {
            verdict: Verdict::new(jobs.len()),
            jobs,
            engine: snapshot.engine().clone(),
            work,
            done: 0,
            gathered: Gathered::default(),
            map_advice: CommonAdvice::default(),
            has_empty_output: snapshot.has_empty_output(),
            subject: None,
            findings: Vec::new(),
            remarks: BTreeMap::new(),
            reorders: false,
            texts_matter: false,
            notes,
        }
    }

    pub(super) fn is_of(&self, snapshot: &Snapshot) -> bool {
        self.jobs.iter().map(|view| &view.job).eq(snapshot.jobs().map(|view| &view.job))
    }

    #[expect(clippy::float_arithmetic, reason = "no run depends on the trial")]
    pub(super) fn fraction(&self) -> f64 {
        self.done as f64 / self.work.len() as f64
    }

    /// Does the next piece of work. Returns false if there was none.
    pub(super) fn advance(&mut self) -> bool {
        let Some(&(index, work)) = self.work.get(self.done) else { return false };
        self.done += 1;
        let Some(step) = Step::of(&self.jobs[index].job, &self.engine) else { return true };
        match work {
            Work::Gather { map } => {
                self.gathered.add(&step, map);
                if let Some(details) = files::map_details(&step.job, map, &self.engine) {
                    self.notes.add(&details);
                    if !details.emitted.is_empty() {
                        self.map_advice.add(&details.advice);
                    }
                }
            }
            Work::Sample => self.take_sample(step, index),
            Work::Vary(variation) => self.vary(variation),
        }
        true
    }

    pub(super) fn finish(mut self) -> JobTrial {
        while self.advance() {}

        let Notes { mut notes, warnings, advice, harmless } = self.notes;
        let combiner_reorders = harmless.is_some_and(|cause| cause != Harmless::Rounding);
        if let Some(cause) = harmless {
            self.remarks.remove(subject::note_on(cause));
        }
        notes.extend(self.remarks.iter().map(|(note, example)| format!("{note} {example}")));
        self.findings.extend(warnings.into_iter().map(JobFinding::of_warning));
        JobTrial {
            findings: self.findings,
            varied: self.verdict.sentences(),
            conclusive: self.verdict.is_conclusive(),
            notes: notes.into_iter().collect(),
            advice: advice.into_iter().collect(),
            reorders: self.reorders || combiner_reorders,
            texts_matter: self.texts_matter,
            coverage: self.verdict.coverage,
        }
    }

    fn take_sample(&mut self, step: Step, index: usize) {
        let gathered = mem::take(&mut self.gathered);
        let sample = if step.job.is_map_only() { Sample::default() } else { gathered.sample(&step) };
        let later = LaterJobs::new(&self.jobs[index + 1..], &self.engine);
        let map_advice = mem::take(&mut self.map_advice);
        let subject = Subject::new(step, sample, later, !map_advice.sentences().is_empty());
        let Subject { step, sample, .. } = &subject;

        let JobView { counters, stage, .. } = &self.jobs[index];
        self.verdict.count(&subject, counters);
        if let Ok((lines, details)) = step.reduce_task(&sample.groups, 0, 1) {
            self.notes.add(&details);
            // A reduce that gives nothing here may give something for the groups that a sample lacks.
            if !lines.is_empty() || sample.is_whole || self.has_empty_output {
                self.notes.advice.extend(details.advice.iter().cloned());
            }
        }
        if subject.has_wrong_map {
            self.notes.advice.extend(map_advice.sentences().iter().cloned());
        } else if step.is_python() && stage.has_output() && counters.get(Counters::MAP_PAIRS) == 0 {
            self.notes.notes.insert("The mapper prints nothing, so the reducer does not start.".into());
        }
        if sample.is_whole && !sample.groups.is_empty() && subject.usual.as_ref().is_ok_and(Vec::is_empty) {
            self.notes.notes.insert("The reducer gets values, but writes nothing for any key.".into());
        }
        if !subject.has_wrong_map {
            self.notes.notes.extend(pipe::notes(step));
        }
        self.notes.notes.extend(sorting::notes(&subject, counters));
        if let Some(note) = number_texts::note(&subject) {
            self.notes.notes.insert(note);
            self.texts_matter = true;
        }
        self.subject = Some(subject);
    }

    fn vary(&mut self, variation: &Variation) {
        let is_explained = self.findings.iter().any(|finding| variation.explained_by.contains(&finding.kind));
        let Some(subject) = self.subject.as_ref().filter(|_| !is_explained) else { return };
        subject.later.begin_variation();
        subject.step.has_drawn.set(false);
        match (variation.run)(subject) {
            Ok(Outcome::NotApplicable) => {}
            Ok(Outcome::Passed) => self.verdict.add_varied(variation.name),
            // Any variation gives the random numbers to other records, which may be the whole cause.
            Ok(Outcome::Found(_)) if may_be_random(subject, variation) => {
                self.verdict.add_random(variation.name)
            }
            Ok(Outcome::Found(finding)) => {
                self.verdict.add_varied(variation.name);
                self.findings.push(*finding);
            }
            Err(CannotTell) => self.verdict.add_untried(variation.name),
        }
        self.remarks.extend(subject.remarks.take());
        self.reorders |= subject.reorders.get();
    }
}

/// Returns true if the variation that has just run drew random numbers, and other ones change either output.
fn may_be_random(subject: &Subject, variation: &Variation) -> bool {
    let Subject { step, sample, later, .. } = subject;
    if !step.has_drawn.get() {
        return false;
    }
    later.begin_variation();
    step.depends_on_randomness(|| step.reduce(&sample.groups))
        || step.depends_on_randomness(|| (variation.run)(subject))
}

/// Returns the indexes of the jobs to try: the first round of each of the first steps, and the last job.
fn tried_jobs(jobs: &[JobView]) -> Vec<usize> {
    let last = jobs.len() - 1;
    let first_rounds = (0..last).filter(|&index| position(&jobs[index]).1 == 0);
    first_rounds.take(MAX_JOBS - 1).chain([last]).collect()
}

fn work_for(job: &Job) -> Vec<Work> {
    let stride = splits::bytes_of(&job.spec().inputs).div_ceil(MAX_GATHERED_BYTES).max(1);
    let mut maps: BTreeSet<u32> = sort::inserted((0..job.map_tasks()).step_by(stride));
    // The small table of a join must not fall between two of those.
    let mut first_map = 0;
    for splits in splits::by_file(job).take(FILES_ALWAYS_GATHERED) {
        maps.insert(first_map);
        first_map += splits.len() as u32;
    }

    let mut work: Vec<Work> = maps.into_iter().map(|map| Work::Gather { map }).collect();
    work.push(Work::Sample);
    let variations = VARIATIONS.iter().filter(|variation| !job.is_map_only() || !variation.needs_shuffle);
    work.extend(variations.map(Work::Vary));
    work
}
