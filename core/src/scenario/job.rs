//! The jobs of a story whose programs are in JavaScript: an example, or a program in the story itself.

use super::{Directive, Scenario, Statement};
use crate::cluster::{Act, Config};
use crate::protocols::mapreduce::user_program::Language;
use crate::protocols::mapreduce::{Input, Job, Program, Spec};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

macro_rules! examples {
    ($($name:literal)*) => { &[$(($name, include_str!(concat!("../../example-jobs/", $name, ".js")))),*] };
}

/// The examples that are not built in, each with its code.
pub(super) const EXAMPLES: &[(&str, &str)] = examples!(
    "anagrams" "average-length" "breadth-first-search" "distinct" "filter" "grep"
    "join" "k-means" "lower-case-index" "lower-case-word-count" "matrix-product" "mean"
    "mutual-friends" "pagerank" "pairs" "requests-by-hour" "requests-by-page" "sales-by-product"
    "secondary-sort" "stop-words" "stripes" "tf-idf" "top-k"
);

/// The words by which `submit` states the language of a program.
pub(super) const LANGUAGES: [(&str, Language); 2] =
    [("javascript", Language::JavaScript), ("python", Language::Python)];

/// Completes a job with the story's texts. The texts that the program names in `readFile` are its side files.
/// They are not inputs too, unless no input would remain.
pub(super) fn with_texts(spec: &Spec, texts: Vec<Input>) -> Job {
    let mut spec = Spec { inputs: texts.into(), ..spec.clone() };
    let Some(mut module) = spec.app.module().cloned() else { return spec.into() };

    let code = module.code.text();
    let (side_files, inputs): (Vec<_>, Vec<_>) = spec
        .inputs
        .iter()
        .cloned()
        .partition(|input| input.first_line.get() == 1 && reads_file(&code, &input.name));
    for input in side_files {
        if let Some(text) = input.text {
            module.files.insert((*input.name).into(), text);
        }
    }

    spec.app = module.into();
    if !inputs.is_empty() {
        spec.inputs = inputs.into();
    }
    spec.into()
}

/// Returns the job as `submit` submits it. Its module has the revision that the run's revision came with.
pub(super) fn as_submitted(job: Job, config: &Config) -> Job {
    let job = job.with_defaults(&config.engine);
    let fixes = config.fixes();
    let Some(mut module) = job.spec().app.module().filter(|_| !fixes.checks_built_ins).cloned() else {
        return job;
    };
    let has_revision = fixes.seeds_python_tasks && module.language == Some(Language::Python);
    module.revision = has_revision.then_some(1);
    Spec { app: module.into(), ..job.spec().clone() }.into()
}

/// Returns true if a line of `code` that is not a comment calls `readFile` with this name.
fn reads_file(code: &str, name: &str) -> bool {
    let double_quoted = format!("readFile(\"{name}\"");
    let single_quoted = format!("readFile('{name}'");
    let mut lines = code.lines().filter(|line| !line.trim_start().starts_with("//"));
    lines.any(|line| line.contains(&double_quoted) || line.contains(&single_quoted))
}

impl Scenario {
    /// Returns the program of each job that the story or its solution submits.
    pub fn job_programs(&self) -> Vec<&Program> {
        let solution = self.goal.iter().flat_map(|goal| &goal.solution);
        let lines = self.lines.iter().chain(solution);
        lines.filter_map(|line| submitted_program(&line.directive)).collect()
    }

    /// Returns none if the story submits no module, and so needs no `config.engine`. Otherwise returns the
    /// code of each of its MapReduce programs that is not an example.
    pub fn own_job_programs(&self) -> Option<Vec<String>> {
        let programs = self.job_programs();
        if programs.iter().all(|program| program.module().is_none()) {
            return None;
        }

        let codes = programs.iter().filter_map(|program| program.code()).map(|code| code.text().into_owned());
        Some(codes.filter(|code| example_with_code(code).is_none()).collect())
    }
}

/// Returns the name of the example that has exactly this code.
pub(super) fn example_with_code(code: &str) -> Option<&'static str> {
    EXAMPLES.iter().find(|&&(_, example)| example == code).map(|&(name, _)| name)
}

fn submitted_program(directive: &Directive) -> Option<&Program> {
    match directive {
        Directive::Do(Statement::Submit(spec)) => Some(&spec.app),
        Directive::Do(Statement::Plain(Act::Submit { job })) => Some(&job.spec().app),
        _ => None,
    }
}
