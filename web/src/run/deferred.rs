//! A timeline that makes its marks and records only from the first time that they are needed.
//!
//! Marks and records take a fifth of a step of the key/value service, and a program that only asks for the
//! verdicts has no use for them. The first question about them replays the run once. The page asks at the
//! beginning, when there is nothing to replay.

use crate::kv::state_machines::MAX_RECENT_ENTRIES;
use splitbrain::cluster::{Config, Monitor};
use splitbrain::sim::timeline::{Target, Timeline};
use std::cell::OnceCell;

/// A timeline whose marks and records are made on demand.
///
/// At least one of the two timelines exists. If both do, `recorded` is the run, and `unrecorded` waits to be
/// dropped.
pub(crate) struct Deferred {
    /// The timeline with marks and records, once they were needed.
    recorded: OnceCell<Timeline<Monitor>>,
    /// The timeline without them. It has one branch, and stands at its end unless a seek has started over.
    unrecorded: Option<Timeline<Monitor>>,
}

impl From<Timeline<Monitor>> for Deferred {
    fn from(recorded: Timeline<Monitor>) -> Deferred {
        Deferred { recorded: recorded.into(), unrecorded: None }
    }
}

impl Deferred {
    /// Creates a run at time zero. Only a run of our key/value service defers its records: elsewhere they
    /// cost little, and a replay could run a user's program again.
    pub(crate) fn open(config: Config) -> Result<Deferred, String> {
        let has_service = config.clients > 0 && config.servers > 0;
        let runs_user_code = config.program.is_some() || config.protocol.is_some();
        if !has_service || runs_user_code {
            return Timeline::open_with(config, with_records).map(Deferred::from);
        }
        let unrecorded = Timeline::open_with(config, without_records)?;
        Ok(Deferred { recorded: OnceCell::new(), unrecorded: Some(unrecorded) })
    }

    /// Returns the timeline, which may lack its marks and records.
    pub(crate) fn bare(&self) -> &Timeline<Monitor> {
        self.recorded.get().or(self.unrecorded.as_ref()).expect("one of the timelines exists")
    }

    /// Returns the timeline without a replay, to go forwards or to act. To go back in time, call
    /// [`Deferred::recorded_mut`] first.
    pub(crate) fn bare_mut(&mut self) -> &mut Timeline<Monitor> {
        if self.recorded.get().is_some() {
            self.unrecorded = None;
        }
        self.recorded.get_mut().or(self.unrecorded.as_mut()).expect("one of the timelines exists")
    }

    /// Returns the timeline with its marks and records, which it keeps from now on.
    pub(crate) fn recorded(&self) -> &Timeline<Monitor> {
        self.recorded.get_or_init(|| replay(self.bare()))
    }

    /// Returns the timeline with its marks and records, to change it in any way.
    pub(crate) fn recorded_mut(&mut self) -> &mut Timeline<Monitor> {
        self.recorded();
        self.bare_mut()
    }

    pub(crate) fn into_recorded(mut self) -> Timeline<Monitor> {
        self.recorded.take().unwrap_or_else(|| replay(self.bare()))
    }
}

/// Prepares checkers that record all that the page draws. Of the entries in a snapshot they keep those from
/// which the page finds a server's recent writes.
pub(super) fn with_records(monitor: Monitor) -> Monitor {
    monitor.forgetting(MAX_RECENT_ENTRIES)
}

fn without_records(monitor: Monitor) -> Monitor {
    monitor.only_checks().forgetting(MAX_RECENT_ENTRIES)
}

/// Returns the same run at the same moment, with its marks and records.
fn replay(run: &Timeline<Monitor>) -> Timeline<Monitor> {
    let mut recorded = Timeline::open_with(run.config().clone(), with_records)
        .expect("a run has been opened with this config");
    let took_actions = recorded.continue_as(&run.saved_run());
    assert!(took_actions, "a run at time zero can take any actions");

    let now = run.now();
    recorded.seek(Target { at: now.at, step: Some(now.step) }, &mut || true);
    recorded
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::frame;
    use crate::kv::reply_drop::ReplyDrop;
    use crate::kv::state_machines::{MachineQuery, state_machines};
    use crate::kv::{history, operations};
    use crate::raft::logs;
    use crate::run::Run;
    use crate::run::{achievements, checks, marks, moment, steps};
    use splitbrain::base::time::Span;
    use splitbrain::base::time::Time;
    use splitbrain::cluster::Act;
    use splitbrain::node::NodeId;
    use splitbrain::sim::Fault;

    fn config() -> Config {
        Config { servers: 3, clients: 1, workers: 0, ..Config::default() }
    }

    fn wait(run: &mut Run, millis: u64) {
        run.run_until(Time(run.now().at + 1_000 * millis), || true).unwrap();
    }

    fn act(run: &mut Run, act: impl Into<Act>) {
        run.act(act.into()).unwrap();
    }

    /// Returns the answers to all questions about the present moment.
    fn answers(run: &Run) -> serde_json::Value {
        serde_json::json!([
            frame::frame(run, None),
            marks::marks(run, 0),
            operations::operations_with(run, 256, Default::default()),
            crate::kv::latency::service(run),
            history::between(run.timeline().system(), Time::ZERO, Time(run.now().at), 2_000, false),
            state_machines(run, &MachineQuery { keys: 10, ..MachineQuery::default() }),
            logs::logs(run, 1, 100),
            achievements::achievements(run),
            checks::checks(run),
            moment::branches(run),
            steps::since(run, 0, Some(20)),
            run.saved_run().unwrap(),
        ])
    }

    #[test]
    fn the_answers_are_the_same_whenever_the_first_question_comes() {
        const LOAD: Act = Act::Load {
            client: NodeId(3),
            every: Span::ZERO,
            keys: 2,
            writes: 700,
            hot: 0,
            cas: 0,
            deletes: 0,
            locks: 0,
            readable: true,
        };
        let story: [fn(&mut Run); 12] = [
            |run| act(run, LOAD),
            |run| wait(run, 1_000),
            |run| run.drop_next_reply(Some(ReplyDrop::default())).unwrap(),
            |run| wait(run, 1_000),
            |run| act(run, Act::TakeSnapshot { node: NodeId(0) }),
            |run| act(run, Act::Rule { rule: "duplicate-detection".into(), on: false }),
            |run| _ = run.step(),
            |run| act(run, Fault::Crash { node: NodeId(1) }),
            |run| _ = run.seek(Target { at: Time(1_500_000), step: None }, || true).unwrap(),
            |run| act(run, Fault::Crash { node: NodeId(2) }),
            |run| run.switch(0).unwrap(),
            |run| wait(run, 2_200),
        ];
        let play = |first_question: usize| {
            let mut run = Run::open(config()).unwrap();
            let mut all_answers = Vec::new();
            for (position, event) in story.iter().enumerate() {
                event(&mut run);
                if position >= first_question {
                    all_answers.push(answers(&run));
                }
            }
            all_answers
        };

        let expected = play(0);
        for first_question in 1..story.len() {
            assert!(play(first_question) == expected[first_question..], "after event {first_question}");
        }
    }

    #[test]
    fn a_run_that_is_only_checked_keeps_no_records() {
        let mut run = Run::open(config()).unwrap();
        act(&mut run, Act::Put { client: NodeId(3), key: "x".into(), value: "1".into() });
        wait(&mut run, 1_000);
        assert!(checks::checks(&run).iter().all(|check| check.holds));
        assert!(run.saved_run().is_ok());
        assert_eq!(run.bare_timeline().system().operations().iter().count(), 0);
        assert_eq!(run.timeline().system().operations().iter().count(), 1);
    }
}
