//! Jobs whose workers can reach the coordinator, but not all of each other.

use super::play;
use splitbrain::base::time::Span;
use splitbrain::protocols::mapreduce::JobView;
use splitbrain::scenario::Scenario;

const DESIGNS: [&str; 3] = ["intermediate local", "intermediate local\nlong-poll on", "mapreduce paper"];
const TASK_TIMEOUT: Span = Span::secs(10);

struct Cluster {
    workers: u32,
    maps: u32,
    reduces: u32,
}

impl Cluster {
    /// Returns a story in which a job runs after the lines `faults`.
    fn story(&self, settings: &str, seed: u32, faults: &str) -> String {
        let Cluster { workers, maps, reduces } = self;
        let texts: String = (0..*maps).map(|map| format!("text f{map}: a b c d e f g h{map}\n")).collect();
        format!(
            "title A\nservers 0\nclients 0\nworkers {workers}\nseed {seed}\n{settings}\n{texts}{faults}\n\
             submit word-count into {reduces}\nuntil the job is done within 600 s\n\
             expect the output equals the sequential run"
        )
    }
}

fn job_of(story: &str) -> JobView {
    play(story).system().known_job(None).unwrap().clone()
}

fn duration(story: &str) -> Span {
    let job = job_of(story);
    job.done_at.unwrap().since(job.submitted_at)
}

fn names(numbers: impl Iterator<Item = u32>) -> String {
    numbers.map(|number| format!("W{number}")).collect::<Vec<_>>().join(" ")
}

/// Cuts the first `count` workers off from the others, and compares that with their crash.
fn assert_costs_little_more_than_a_crash(cluster: &Cluster, count: u32, seeds: u32) {
    let (first, others) = (names(1..=count), names(count + 1..=cluster.workers));
    for design in DESIGNS {
        for seed in 1..=seeds {
            let crashed = duration(&cluster.story(design, seed, &format!("crash {first}")));
            let story = cluster.story(design, seed, &format!("cut {first} <-> {others}"));
            let (took, limit) = (duration(&story), Span(3 * crashed.0 + 2 * TASK_TIMEOUT.0));
            assert!(took <= limit, "{took} against {crashed}:\n{story}");
        }
    }
}

#[test]
fn one_worker_that_is_cut_off_costs_little_more_than_its_crash() {
    assert_costs_little_more_than_a_crash(&Cluster { workers: 3, maps: 9, reduces: 4 }, 1, 8);
    assert_costs_little_more_than_a_crash(&Cluster { workers: 8, maps: 60, reduces: 1 }, 1, 2);
}

#[test]
fn so_does_a_cut_between_the_only_two_workers() {
    assert_costs_little_more_than_a_crash(&Cluster { workers: 2, maps: 9, reduces: 4 }, 1, 8);
    assert_costs_little_more_than_a_crash(&Cluster { workers: 2, maps: 40, reduces: 1 }, 1, 2);
}

#[test]
fn so_do_two_workers_that_are_cut_off_and_two_halves() {
    assert_costs_little_more_than_a_crash(&Cluster { workers: 5, maps: 12, reduces: 4 }, 2, 4);
    assert_costs_little_more_than_a_crash(&Cluster { workers: 4, maps: 12, reduces: 4 }, 2, 4);
    assert_costs_little_more_than_a_crash(&Cluster { workers: 32, maps: 64, reduces: 2 }, 16, 1);
}

#[test]
fn only_the_output_of_the_worker_that_is_cut_off_is_lost() {
    let cluster = Cluster { workers: 3, maps: 9, reduces: 4 };
    for (seed, cut) in (1..=8).zip(["cut W1 <-> W2 W3", "cut W3 -> W1 W2"].into_iter().cycle()) {
        assert!(job_of(&cluster.story(DESIGNS[0], seed, cut)).lost <= 4, "seed {seed}");
    }
}

#[test]
fn a_slow_network_loses_no_output() {
    let cluster = Cluster { workers: 3, maps: 3, reduces: 2 };
    for links in ["links take 1100 ms", "links take 2500 ms"] {
        assert_eq!(job_of(&cluster.story(DESIGNS[0], 1, links)).lost, 0, "{links}");
    }
}

#[test]
fn the_last_worker_finishes_the_job_although_it_was_blamed_for_the_crash_of_the_others() {
    let cluster = Cluster { workers: 4, maps: 8, reduces: 2 };
    let story = cluster.story(DESIGNS[0], 1, "");
    let crash = "until 8 maps are done\ncrash W2 W3 W4\nuntil coordinator noted worker-admitted within 30 s\nuntil the job";
    play(&story.replace("until the job", crash));
}

#[test]
fn an_excluded_worker_takes_over_from_workers_that_only_answer_pings() {
    let cluster = Cluster { workers: 3, maps: 9, reduces: 4 };
    for stall in ["stall W2 W3", "stall W2\ncrash W3"] {
        let story = cluster.story("mapreduce paper\nbackup-after 2 s", 1, "cut W1 <-> W2 W3");
        let faults = format!("until coordinator noted worker-excluded within 30 s\n{stall}\nuntil the job");
        play(&story.replace("until the job", &faults));
    }
}

#[test]
fn a_saved_run_of_revision_3_keeps_its_endless_job() {
    let story = Cluster { workers: 3, maps: 3, reduces: 2 }.story(
        "intermediate local\nrevision 3",
        1,
        "links take 1100 ms",
    );
    assert!(Scenario::parse(&story.replace("600 s", "120 s")).unwrap().run().is_err());
}
