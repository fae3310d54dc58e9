//! Percentiles, throughput and the parts of an operation's latency, in cases that can be computed by hand.

use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::Monitor;
use splitbrain::cluster::periods::Periods;
use splitbrain::describe::operation_time;
use splitbrain::scenario::Scenario;
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain::swarm::{Plan, Run, profile};

/// Plays `lines` in a cluster in which a message takes 10 ms and a write 2 ms. They begin at 1 s, when S1
/// leads and has committed an entry.
pub(crate) fn play(settings: &str, lines: &str) -> Timeline<Monitor> {
    let servers = if settings.contains("servers") { "" } else { "servers 3" };
    let story = format!(
        "title T; {servers}; clients 3; {settings}; latency 10 ms; disk 2 ms; heartbeat 200 ms; \
         wait 301 ms; fire S1 election; wait 199 ms; put C3 x 0; wait 500 ms; expect S1 leads; {lines}"
    );
    let scenario = Scenario::parse(&story.replace("; ", "\n")).unwrap();
    scenario.run().unwrap_or_else(|failure| panic!("{story}: {failure}")).timeline
}

/// Returns the milliseconds of network, disk and waiting of the operation that was called last, which must be
/// C1's.
fn parts(settings: &str, lines: &str) -> [u64; 3] {
    let run = play(settings, &format!("{lines}; until not C1 waits; wait 1 s"));
    let operation = run.system().operations().latest().next().unwrap();
    let time = operation_time(&run, operation.returned.as_ref().unwrap().1.step).unwrap();
    assert_eq!(operation_time(&run, operation.called.step), None);
    [time.network, time.disk, time.waiting].map(|part| part.0.div_ceil(1_000))
}

#[test]
fn a_latency_is_split_along_the_critical_path() {
    let behind_two = "put C2 y 1; put C3 z 1; wait 1 ms; put C1 x 1";
    let slow_leader = "disk S1 takes 50 ms; put C1 x 1";
    for (settings, lines, expected) in [
        ("", "put C1 x 1", [40, 4, 0]),
        ("", "disk S2 takes 9 ms; disk S3 takes 30 ms; put C1 x 1", [40, 11, 0]),
        ("", "transfer S1 to S2; wait 100 ms; put C1 x 1", [60, 4, 0]),
        ("", "pause S1; put C1 x 1; wait 25 ms; resume S1", [40, 4, 15]),
        ("", behind_two, [40, 4, 3]),
        ("batching on", behind_two, [40, 4, 1]),
        ("batching on; parallel-write on", behind_two, [40, 2, 1]),
        ("", slow_leader, [40, 52, 0]),
        ("parallel-write on", slow_leader, [40, 2, 0]),
        ("parallel-write on", &format!("crash S3; {slow_leader}"), [20, 50, 0]),
        ("servers 1; batching on", "put C1 x 1", [20, 2, 0]),
        ("", "get C1 x", [40, 4, 0]),
        ("reads read-index", "get C1 x", [40, 0, 0]),
        ("reads read-index", "get C2 x; wait 5 ms; get C1 x", [40, 0, 15]),
        ("reads read-index", "put C2 y 1; get C1 x", [40, 0, 4]),
        ("reads lease", "get C1 x", [20, 0, 0]),
        ("reads local", "get C1 x", [20, 0, 0]),
        (
            "sites A, B, C; round-trip A, B: 70 ms; round-trip A, C: 90 ms; round-trip B, C: 150 ms; place C1 in C",
            "put C1 x 1",
            [200, 4, 0],
        ),
    ] {
        assert_eq!(parts(settings, lines), expected, "{settings}: {lines}");
    }
}

#[test]
fn an_attempt_that_times_out_is_waiting() {
    for (lines, expected) in [
        // Both followers redirect the client before it asks S1 again.
        ("put C1 x 1; drop the request from C1", [80, 4]),
        // A follower answers from its session table.
        ("put C1 x 1; wait 40 ms; drop the answer to C1", [20, 0]),
    ] {
        let [network, disk, waiting] = parts("", lines);
        assert!([network, disk] == expected && waiting >= 300, "{lines}: {network} {disk} {waiting}");
    }
    // The first attempt succeeds after all, so the retries are not on the critical path.
    assert_eq!(parts("", "disk S2 takes 900 ms; crash S3; put C1 x 1"), [40, 902, 0]);
}

#[test]
fn under_random_faults_the_parts_add_up_to_the_latency() {
    let mut count = 0;
    for seed in 1..=if crate::is_proof() { 200 } else { 6 } {
        let mut run =
            Timeline::from_saved_run(Run::new(Plan::draw(seed, &profile::CONCURRENT, 2)).saved_run())
                .unwrap();
        run.seek(Target { at: Time(2_000_000), step: None }, &mut || true);
        for operation in run.system().operations().iter().step_by(10) {
            let Some((_, returned)) = operation.returned else { continue };
            let time = operation_time(&run, returned.step).unwrap();
            assert_eq!(
                time.network + time.disk + time.waiting,
                returned.at.since(operation.called.at),
                "seed {seed}"
            );
            assert!(time.network > Span::ZERO, "seed {seed}: a request and its reply cross the network");
            count += u32::from(time.disk > Span::ZERO);
        }
    }
    assert!(count > 10, "{count}");
}

#[test]
fn percentiles_are_within_two_per_cent_also_after_periods_have_merged() {
    let (mut periods, mut all) = (Periods::default(), Vec::new());
    for i in 0..50_000u64 {
        let latency = (i * 7_919 % 3_001).pow(2);
        periods.add(Time(i * 1_000), Span(latency));
        all.push(latency);
    }
    all.sort_unstable();
    let summary = periods.between(Time::ZERO, Time(u64::MAX), Time(50_000_000));
    assert_eq!((summary.answers, summary.throughput()), (50_000, 1_000));
    for (Span(found), exact) in [(summary.median, all[24_999]), (summary.p99, all[49_499])] {
        assert!(found.abs_diff(exact) * 50 < exact, "{found} for {exact}");
    }
}

#[test]
fn a_summary_counts_whole_periods_and_names_their_bounds() {
    let mut periods = Periods::default();
    (0..100).for_each(|i| periods.add(Time(i * 1_000), Span(i + 1)));
    assert!(periods.percentiles(50).eq([10, 30, 50, 70, 90].map(Span)));
    for (from, to, expected) in [
        (0, 500, [0, 99, 100, 50, 99]),
        (20, 60, [20, 60, 40, 40, 60]),
        (15, 45, [20, 60, 40, 40, 60]),
        (25, 30, [20, 40, 20, 30, 40]),
    ] {
        let found = periods.between(Time(from * 1_000), Time(to * 1_000), Time(99_000));
        assert_eq!(
            [found.from.0 / 1_000, found.to.0 / 1_000, found.answers, found.median.0, found.p99.0],
            expected
        );
    }
}

#[test]
fn a_long_wait_is_counted_however_many_operations_pass_it() {
    let run = play(
        "",
        "isolate C1; put C1 x 1; load C2 every 1 ms over 2 keys; wait 20 s; heal; until not C1 waits",
    );
    assert!(run.system().operations().periods().iter().any(|period| period.longest > Span::secs(20)));
}

#[test]
fn stories_can_expect_a_latency_and_a_throughput() {
    play(
        "",
        "expect not latency of C1 is at most 1 s; put C1 x 1; until not C1 waits; \
        expect latency of C1 is at least 44 ms and latency of C1 is at most 44 ms; \
        expect not latency of C1 is at least 45 ms and not latency of C1 is at most 43 ms",
    );
    play(
        "reads lease",
        "wait 1 ms; concurrent C1 10 gets; wait 199 ms; \
        expect throughput is at least 500 and throughput is at most 500; \
        expect not throughput is at least 501 and not throughput is at most 499",
    );
}
