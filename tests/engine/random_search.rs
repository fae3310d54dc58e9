//! Tests of the search through the futures of a moment.

use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::Service;
use splitbrain::protocols::mapreduce::Program;
use splitbrain::protocols::mapreduce::job::{Input, Job};
use splitbrain::search::odds::share;
use splitbrain::search::random::{FaultCategory, Options, StartState};
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain::sim::{Fault, FlightAction};

fn run(config: Config, millis: u64) -> Timeline<Monitor> {
    let mut run = Timeline::open(config).expect("the config is sound");
    run.seek(Target { at: Time(millis * 1_000), step: None }, &mut || true);
    run
}

fn without(rule: &str) -> Config {
    Config { workers: 0, without: vec![rule.into()], ..Config::default() }
}

#[test]
fn a_random_run_that_breaks_a_property_opens_as_a_branch_and_breaks_it_there() {
    let terms = Options { lasts: Span::secs(5), fault_categories: FaultCategory::ALL.to_vec(), busy: true };
    for rule in ["majority-to-win", "log-consistency-check", "duplicate-detection", "reads-through-the-log"] {
        let mut run = run(without(rule), 2_000);
        let here = StartState::at(&run);
        let future =
            (1..100).map(|seed| here.random_run(&terms, seed)).find(|future| future.broken.is_some());
        let future = future.unwrap_or_else(|| panic!("{rule} is not missed"));
        let broken = future.broken.clone().expect("it was searched for");
        assert_eq!(here.random_run(&terms, future.seed), future, "the same again");
        let script = here.saved_run(&terms, future.seed);
        let end = script.saved;
        run.branch(script).expect("it began alike");
        run.seek(Target { at: end.at, step: Some(end.step) }, &mut || true);
        assert_eq!((run.mismatch(), run.now().step), (None, end.step));
        assert_eq!(run.system().verdicts().of(broken.property), Some(&broken));
    }
}

#[test]
fn a_correct_cluster_breaks_nothing_in_any_random_run() {
    let terms = Options { lasts: Span::secs(3), fault_categories: FaultCategory::ALL.to_vec(), busy: true };
    let here = StartState::at(&run(Config { max_raft_state: Some(1_000), ..Config::default() }, 1_000));
    for seed in 1..=crate::scaled(200) {
        assert_eq!(here.random_run(&terms, seed).broken, None, "seed {seed}");
    }
}

#[test]
fn the_random_runs_of_a_job_need_no_servers() {
    let terms = Options { lasts: Span::secs(3), fault_categories: FaultCategory::ALL.to_vec(), busy: true };
    let mut run = run(Config { servers: 0, clients: 0, ..Config::default() }, 1_000);
    let job = Job::new(Program::WordCount, 2, [Input::new("a", "sea whale"), Input::new("b", "sea")]);
    run.act(Act::Submit { job }).expect("there is a coordinator");
    let here = StartState::at(&run);
    for seed in 1..=100 {
        assert_eq!(here.random_run(&terms, seed).broken, None, "seed {seed}");
    }
}

#[test]
fn clients_of_either_service_are_busy_in_every_random_run() {
    let terms = Options { lasts: Span::secs(3), fault_categories: Vec::new(), busy: true };
    for service in [Service::Sessions, Service::Versions] {
        let here = StartState::at(&run(Config { service, ..Config::default() }, 1_000));
        for seed in 1..=crate::scaled(30) {
            let future = here.random_run(&terms, seed);
            assert!(future.answers > 10, "{service:?}, seed {seed}: {future:?}");
        }
    }
}

#[test]
fn the_odds_are_those_of_the_exact_distribution() {
    // S1 stands for election. Each server that gets its request answers, and each of these four messages
    // arrives or is lost. The candidate repeats no request within 100 ms.
    let candidate = |loss| {
        let config = Config { servers: 3, clients: 0, workers: 0, loss, ..Config::default() };
        let mut run = run(config, 1);
        run.act(Fault::Fire { node: NodeId(0), timer: "election".into() }).expect("it is running");
        run
    };
    let mut wins = 0;
    for lost in 0..16u32 {
        let mut run = candidate(0);
        let mut sent = 0;
        let mut seen = Vec::new();
        while run.step(Time(90_000)) {
            let new: Vec<_> =
                run.world().flights().map(|flight| flight.id).filter(|id| !seen.contains(id)).collect();
            for flight in new {
                seen.push(flight);
                if sent < 4 && lost >> sent & 1 == 1 {
                    run.act(Fault::Flight { flight, fate: FlightAction::Drop }).expect("it is in flight");
                }
                sent += 1;
            }
        }
        wins += u32::from(StartState::at(&run).leader() == Some(NodeId(0)));
    }
    assert_eq!(wins, 7, "S1 needs one of two votes, and each vote two messages");

    let terms = Options { lasts: Span::millis(89), fault_categories: Vec::new(), busy: false };
    let here = StartState::at(&candidate(500));
    let hits = (1..=2_000).filter(|&seed| here.random_run(&terms, seed).leader == Some(NodeId(0))).count();
    let odds = share(hits as u32, 2_000);
    let exact = 1_000 * wins / 16;
    assert!(odds.least <= exact && exact <= odds.most, "{exact} is not within {odds:?}");
}

#[test]
fn the_bounds_of_a_share_are_wilson_s() {
    // Computed with the formula and floating-point numbers, then rounded outwards to thousandths.
    for (hits, of, least, most) in
        [(10, 100, 55, 175), (0, 1_000, 0, 4), (5, 10, 236, 764), (2_000, 2_000, 998, 1_000)]
    {
        let share = share(hits, of);
        assert_eq!((share.seen, share.least, share.most), (1_000 * hits / of, least, most));
    }
}
