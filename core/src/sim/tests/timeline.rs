//! Tests of the timeline's list of recorded actions.

use super::N0;
use crate::base::time::Time;
use crate::cluster::{Act, Config, Monitor};
use crate::sim::Fault;
use crate::sim::timeline::{Target, Timeline};

#[test]
fn a_step_finds_the_action_before_it_also_after_a_rewind() {
    let mut run: Timeline<Monitor> = Timeline::open(Config::default()).unwrap();
    let at = Time(1_000_000);
    run.seek(Target { at, step: None }, &mut || true);
    let step = run.now().step;
    let faults = [Fault::Crash { node: N0 }, Fault::Restart { node: N0 }];
    for fault in &faults {
        run.act(fault.clone()).unwrap();
    }
    run.seek(Target { at: Time::ZERO, step: None }, &mut || true);
    let [crash, restart] = faults.map(Act::Fault);
    assert_eq!(run.action_before(step, at), None);
    assert_eq!(run.action_before(step + 1, at), Some(&crash));
    assert_eq!(run.action_before(step + 2, at), Some(&restart));
}
