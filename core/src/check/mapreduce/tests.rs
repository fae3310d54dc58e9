//! Tests of the checker on jobs with many faults: it reports nothing if every rule is on, and detects each
//! rule that is off.

use super::*;
use crate::base::rng::KeyedRng;
use crate::base::rules::Promise;
use crate::base::time::{Span, Time};
use crate::check::StepTime;
use crate::protocols::mapreduce::rules::{Named, Rule};
use crate::protocols::mapreduce::tests::simulator::{COORDINATOR, STORE, Seen, Simulator, Weather, worker};
use crate::protocols::mapreduce::tests::{config, job};
use crate::protocols::mapreduce::{Config, Input, Job, Program, Records, Rules};
use alloc::vec;

/// Creates a job with a random program. Its inputs may include a text that is not valid.
fn random_job(rng: KeyedRng) -> Job {
    let index = rng.key(1).below(Program::PLAIN.len() as u32) as usize;
    let mut spec = job(Program::PLAIN[index].clone(), 1 + rng.key(2).below(6)).spec().clone();
    spec.combine = rng.key(3).below(2) == 0;
    spec.skip_bad_records = rng.key(4).below(2) == 0;
    spec.records = if rng.key(5).below(2) == 0 { Records::Whole } else { Records::Lines };
    if spec.skip_bad_records {
        let bad = Input::new("bad", "to see\n\u{fffd} is no text\nthe sea");
        spec.inputs = spec.inputs.iter().cloned().chain([bad]).collect();
    }
    Job::from(spec)
}

/// The outcome of two jobs with twenty seconds of faults, after which everything works until both are done.
struct Storm {
    verdicts: Verdicts,
    finished: bool,
    equal: Vec<Option<bool>>,
    reissued: u32,
}

fn storm(seed: u64, rules: Rules) -> Storm {
    let rng = KeyedRng::new(seed).key(77);
    let workers = 2 + rng.key(1).below(3) as u16;
    let chunk = [48, 400, 16 * 1024][rng.key(2).below(3) as usize];
    let map_output = if rng.key(11).below(2) == 0 { MapOutput::Shared } else { MapOutput::Local };
    let backup_after = (rng.key(12).below(2) == 0).then_some(Span::secs(1));
    let config = Config { chunk, rules, map_output, backup_after, timeout: Span::secs(3), ..config() };
    let mut simulator = Simulator::new(seed, workers, &config);
    let mut checker = Checker::new(Engine::default(), config.map_output);
    let mut verdicts = Verdicts::new();
    let mut steps = 0;
    let mut watch = |seen: Seen<'_>| {
        steps += 1;
        match seen {
            Seen::Coordinator { at, heard, before, after, store } => {
                let step = CoordinatorStep { heard, before, after, store };
                verdicts.begin_step(StepTime { step: steps, at });
                checker.observe_coordinator(COORDINATOR, step, &mut verdicts);
            }
            Seen::Store { at, touched, before, after } => {
                verdicts.begin_step(StepTime { step: steps, at });
                checker.observe_store(STORE, touched.iter().copied(), before, after, &mut verdicts);
            }
        }
    };
    simulator.weather = Weather::ROUGH;
    let mut wiped = Vec::new();
    for fault in 0..6 {
        let rng = rng.key(3).key(fault);
        let after = rng.key(1).within((Span::ZERO, Span::secs(15)));
        let length = rng.key(2).within((Span::millis(50), Span::secs(6)));
        let victim = worker(1 + rng.key(3).below(u32::from(workers)) as u16);
        match rng.key(4).below(6) {
            0 => {
                simulator.crash(STORE, after);
                simulator.restart(STORE, after + length);
            }
            1 => simulator.pause(victim, after, length),
            2 => simulator.speed(victim, 20),
            3 if map_output == MapOutput::Local => wiped.push((Time::ZERO + after, victim)),
            _ => {
                simulator.crash(victim, after);
                simulator.restart(victim, after + length);
            }
        }
    }
    let mut finished = 0;
    let mut now = Time::ZERO;
    for id in 1..=2 {
        simulator.submit(&random_job(rng.key(5).key(id)));
        for _ in 0..40 {
            now += Span::secs(3);
            for (_, victim) in wiped.extract_if(.., |(at, _)| *at < now) {
                simulator.wipe(victim);
                simulator.restart(victim, Span::millis(500));
            }
            if now > Time::ZERO + Span::secs(21) {
                simulator.weather = Weather::FAIR;
                (1..=workers).for_each(|number| simulator.restart(worker(number), Span::ZERO));
                simulator.restart(STORE, Span::ZERO);
            }
            simulator.run_until(now, &mut watch);
            if simulator.is_done(id as u32) {
                finished += 1;
                break;
            }
        }
    }
    // Slow workers finish.
    simulator.run_until(now + Span::secs(20), &mut watch);
    let reissued = simulator.job().map_or(0, |job| job.reissued);
    let equal = (1..=2).map(|id| checker.output_is_equal(JobId(id))).collect();
    Storm { verdicts, finished: finished == 2, equal, reissued }
}

#[test]
fn whatever_crashes_stalls_or_is_lost_every_job_finishes_with_the_output_of_a_sequential_run() {
    let mut reissued = 0;
    for seed in 0..150 {
        let storm = storm(seed, Rules::ALL);
        assert!(storm.verdicts.all_hold(), "seed {seed}: {}", storm.verdicts.violations()[0]);
        assert!(storm.finished, "seed {seed}: a job does not finish");
        assert_eq!(storm.equal, vec![Some(true); 2], "seed {seed}");
        reissued += storm.reissued;
    }
    assert!(reissued > 50, "the storm is too mild: {reissued} tasks reissued");
}

#[test]
fn a_number_that_was_lost_with_its_coordinator_is_given_to_another_job() {
    let mut checker = Checker::new(Engine::default(), MapOutput::Shared);
    let mut verdicts = Verdicts::new();
    let mut see = |simulator: &Simulator| {
        let (after, store) = (simulator.coordinator(), simulator.files());
        let step =
            CoordinatorStep { heard: None, before: None, after: after.as_ref(), store: store.as_ref() };
        checker.observe_coordinator(COORDINATOR, step, &mut verdicts);
    };
    let mut lost = Simulator::new(1, 2, &config());
    lost.submit(&job(Program::WordCount, 3));
    see(&lost);
    let mut simulator = Simulator::new(1, 2, &config());
    simulator.run_for(Span::millis(1));
    simulator.submit(&job(Program::InvertedIndex, 2));
    simulator.run_to(|simulator| simulator.is_done(1)).expect("the job finishes");
    see(&simulator);
    assert!(verdicts.all_hold(), "{}", verdicts.violations()[0]);
    assert_eq!(checker.output_is_equal(JobId(1)), Some(true));
}

#[test]
fn every_rule_that_is_switched_off_is_noticed_by_its_consequence() {
    // These rules are tested elsewhere: one saves only time, one needs servers that keep the shared state,
    // and the others apply only to jobs as in the paper (tests/engine/paper_jobs.rs).
    let shown_elsewhere =
        ["backup-tasks", "kept-before-counted", "reset-dead-workers", "maps-near-input", "early-shuffle"];
    for &rule in Rule::ALL.iter().filter(|rule| !shown_elsewhere.contains(&rule.name())) {
        let noticed = (0..50).any(|seed| {
            let storm = storm(seed, Rules::ALL.without(rule));
            match rule.about().promise {
                Promise::Safety => !storm.verdicts.all_hold(),
                Promise::Liveness | Promise::Cost => !storm.finished,
            }
        });
        assert!(noticed, "nobody noticed that `{}` is off", rule.name());
    }
}

#[test]
fn a_difference_names_its_key() {
    let cases: [(&[&str], &[&str], &str); 8] = [
        (&["and 3"], &["and 4"], r#""and": expected 4, got 3"#),
        (&["New York\t3"], &["New York\t4"], r#""New York": expected 4, got 3"#),
        (&["sea 3"], &["and 4"], r#""and": the line "and 4" is missing"#),
        (&["and 4"], &["and 4", "sea 3"], r#""sea": the line "sea 3" is missing"#),
        (&["and 4", "sea 3"], &["sea 3"], r#""and": the line "and 4" is extra"#),
        (&["sea 2"], &["sea 1", "sea 2"], r#""sea": the line "sea 1" is missing"#),
        (&["sea 1", "sea 1"], &["sea 1"], r#""sea": the line "sea 1" is extra"#),
        (&[], &["sea"], r#""sea": the line "sea" is missing"#),
    ];
    for (lines, expected, description) in cases {
        let expected: Vec<String> = expected.iter().copied().map(String::from).collect();
        assert_eq!(describe_difference(lines, &expected), description);
    }
}
