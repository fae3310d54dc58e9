//! Whole jobs as in the paper, in the tests' simulator.

use super::*;
use crate::protocols::mapreduce::tests::simulator::{Simulator, Weather};

#[test]
fn the_last_worker_finishes_a_job_after_the_two_others_have_failed_for_good() {
    for seed in 0..12 {
        let mut sim = Simulator::new(seed, 3, &paper());
        sim.weather = Weather::ROUGH;
        sim.submit(&job(Program::WordCount, 2));
        // The first worker fails after one, two or three maps, and the second as soon as all maps are
        // completed.
        for (worker, maps) in [(W1, 1 + seed as u32 % 3), (W2, 4)] {
            let has_enough_maps = |job: JobView| job.maps_completed >= maps;
            let reached = sim.run_to(|sim| sim.job().is_some_and(has_enough_maps));
            assert!(reached.is_some(), "seed {seed}");
            sim.crash(worker, Span::ZERO);
        }
        assert!(sim.run_to(|sim| sim.is_done(1)).is_some(), "seed {seed}");
        assert_eq!(sim.lines(1), counted(), "seed {seed}");
        assert_eq!(sim.job().unwrap().counters.get(Counters::MAP_RECORDS), 4, "seed {seed}");
    }
}
