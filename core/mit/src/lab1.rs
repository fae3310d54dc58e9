//! The tests of lab 1, MapReduce.

use super::harness::TestResult;
use super::jobs::JobTester;
use super::{Program, Test};
use alloc::format;
use alloc::string::ToString;
use splitbrain::base::time::Time;
use splitbrain::protocols::mapreduce::{self, Phase};

/// Declares a test of lab 1 with the body `program`, in which `workers` workers run the application `app`.
/// `name` is the title that MIT's tester prints, and `function` is the name of the test in MIT's code.
const fn test(
    name: &'static str,
    function: &'static str,
    workers: u16,
    app: fn() -> mapreduce::Program,
    program: fn(&mut JobTester) -> TestResult<()>,
) -> Test {
    Test::new("1", name, function, Program::Jobs { workers, app, program })
}

/// The function names are the applications that MIT's script runs.
pub(super) const TESTS: &[Test] = &[
    test("wc test", "wc", 3, || mapreduce::Program::WordCount, same_output),
    test("indexer test", "indexer", 2, || mapreduce::Program::InvertedIndex, same_output),
    test("map parallelism test", "mtiming", 2, || mapreduce::Program::MapTiming, map_parallelism),
    test("reduce parallelism test", "rtiming", 2, || mapreduce::Program::ReduceTiming, reduce_parallelism),
    test("job count test", "jobcount", 4, || mapreduce::Program::JobCount, job_count),
    test("early exit test", "early_exit", 3, || mapreduce::Program::EarlyExit, same_output),
    test("crash test", "crash", 4, || mapreduce::Program::Crash, crash),
];

/// Checks that the output equals that of a sequential run, and that no worker stopped before the output was
/// complete.
fn same_output(t: &mut JobTester) -> TestResult<()> {
    let workers = t.config().workers;
    t.begin(usize::from(workers))?;
    t.until_done()?;
    t.check_all_exited()
}

/// Tests that both workers execute map tasks, and that some map calls overlap in time.
fn map_parallelism(t: &mut JobTester) -> TestResult<()> {
    same_output(t)?;
    let (executors, overlapping) = (t.executors(Phase::Map), t.overlapping_calls(Phase::Map));
    t.expect(executors == 2, || format!("{executors} workers executed maps; both should have"))?;
    t.expect(overlapping > 0, || "no two maps were executed at the same time".into())
}

/// Tests that at least two reduce calls begin while another worker also executes one.
fn reduce_parallelism(t: &mut JobTester) -> TestResult<()> {
    same_output(t)?;
    let overlapping = t.overlapping_calls(Phase::Reduce);
    t.expect(overlapping >= 2, || {
        format!("{overlapping} reduces were executed in parallel with another; there should be 2")
    })
}

/// Tests that each of the eight map tasks is executed exactly once if no worker fails.
fn job_count(t: &mut JobTester) -> TestResult<()> {
    t.begin(2)?;
    // The other two workers start after the first worker was told to stop. They find no work.
    t.wait_until(Time::ZERO + super::TEST_TIMEOUT, JobTester::has_any_exited)?;
    t.start(2..4)?;
    t.until_done()?;
    t.check_all_exited()?;
    let (maps, lines) = (t.executions(Phase::Map), t.lines());
    t.expect(maps == 8, || format!("maps were executed {maps} times; there are 8 files"))?;
    // Each call of map emits the key "a" once, and reduce counts the values of that key.
    t.expect(lines == ["a 8".to_string()], || format!("{} was printed; it should be 8", lines.join(", ")))
}

/// Tests that the job's output is correct although workers crash, or sleep for so long that other workers get
/// their tasks.
fn crash(t: &mut JobTester) -> TestResult<()> {
    t.begin(4)?;
    t.until_done()
}
