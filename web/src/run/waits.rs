//! Lets a run wait as a `Simulation` of the core does, while it also drops a reply on request.

use super::Run;
use splitbrain::base::time::Time;
use splitbrain::cluster::Monitor;
use splitbrain::sim::timeline::{MAX_TIME, Timeline};
use splitbrain::simulation::waits::Waits;

impl Waits for Run {
    fn present(&self) -> &Timeline<Monitor> {
        self.timeline.bare()
    }

    fn step_until(&mut self, deadline: Time) -> bool {
        if deadline < MAX_TIME {
            return self.drop_reply_in_flight(&mut |_| {}) || self.timeline.bare_mut().step(deadline);
        }
        // If nothing will ever happen, a wait without a limit must not use up the rest of the run's day.
        let before = self.now().step;
        self.step().step > before
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kv::reply_drop::ReplyDrop;
    use splitbrain::cluster::{Act, Config};
    use splitbrain::node::NodeId;
    use splitbrain::protocols::kv::Reply;
    use splitbrain::sim::Fault;

    const CLIENT: NodeId = NodeId(3);

    fn open() -> Run {
        Run::open(Config { servers: 3, clients: 1, workers: 0, ..Config::default() }).unwrap()
    }

    #[test]
    fn a_wait_ends_at_its_deadline() {
        let mut run = open();
        assert!(run.wait_for_leader(Time(10_000)).is_err());
        assert_eq!(run.now().at, 10_000);
    }

    #[test]
    fn a_wait_without_a_limit_ends_with_the_last_step() {
        let mut run = open();
        for node in (0..3).map(NodeId) {
            run.act(Fault::Crash { node }.into()).unwrap();
        }
        assert!(run.wait_for_leader(Time(u64::MAX)).is_err());
        assert!(run.now().at < 1_000_000);
    }

    #[test]
    fn a_reply_that_is_dropped_during_a_wait_comes_after_a_retry() {
        let mut run = open();
        let deadline = Time(9_000_000);
        run.wait_for_leader(deadline).unwrap();
        run.drop_next_reply(Some(ReplyDrop::default())).unwrap();
        let put = run.act(Act::Put { client: CLIENT, key: "x".into(), value: "1".into() }).unwrap();

        assert_eq!(run.wait_for_reply(CLIENT, put.step, deadline).unwrap(), Reply::Done);
        assert!(matches!(run.present().done()[1].act, Act::Fault(Fault::Flight { .. })));
    }
}
