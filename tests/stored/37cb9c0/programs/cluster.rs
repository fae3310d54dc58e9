//! Runs the cluster of the playground, crashes a server and goes back in time.

use splitbrain::base::time::Time;
use splitbrain::lab::{Config, Watch};
use splitbrain::node::NodeId;
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::{Target, Timeline};

fn main() -> Result<(), String> {
    let mut run: Timeline<Watch> = Timeline::open(Config { servers: 3, ..Config::default() })?;
    run.seek(Target { at: Time(2_000_000), step: None }, &mut || true);
    run.act(Fault::Crash { node: NodeId(0) })?;
    run.seek(Target { at: Time(9_000_000), step: None }, &mut || true);
    assert!(run.subject().verdicts().all_hold());

    let fingerprint = run.world().fingerprint();
    run.step_back();
    run.seek(Target { at: Time(9_000_000), step: None }, &mut || true);
    assert_eq!(run.world().fingerprint(), fingerprint);
    Ok(())
}
