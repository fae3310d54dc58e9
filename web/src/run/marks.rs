//! The marks on the timeline: events that users may want to find.

use crate::run::Run;
use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::addons::workshop::scripted::AssumptionId;
use splitbrain::base::tagged::Tagged;
use splitbrain::base::time::Time;
use splitbrain::cluster::monitor::{Highlight, Lane};
use splitbrain::cluster::nodes::phrases::upper;
use splitbrain::cluster::{Act, Kind, Mark as CoreMark, MarkKind, Roster};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::Stage;
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::MAX_TIME;
use tsify::Tsify;

/// A mark on the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Mark {
    /// The time of the event.
    pub at: Micros,
    /// The step of the event.
    pub step: u64,
    /// The kind of event.
    #[tsify(
        type = "\"election\" | \"leader\" | \"term\" | \"commit\" | \"fault\" | \"violation\" | \"job\" \
                | \"role\" | \"achievement\" | \"duplicate\" | \"snapshot\" | \"install\" | \"retry\" \
                | \"lost-reply\" | \"task-timeout\" | \"worker-failed\" | \"breach\" | \"stale-snapshot\""
    )]
    pub kind: &'static str,
    /// The node, if the event concerns a single node.
    pub node: Option<NodeId>,
    /// The server's term after the event, if its term or role changed.
    pub term: Option<u64>,
    /// The server's role after the event, if its role or term changed.
    #[tsify(type = "\"follower\" | \"candidate\" | \"leader\" | \"down\" | null")]
    pub role: Option<Lane>,
    /// The event in a few words.
    pub text: String,
    /// Its subject and verb only, for a place with little room: `S2 crashed`.
    pub label: String,
    /// For the kind `fault`, the `do` of the action that caused it, such as `crash` or `rule`. For a
    /// `snapshot` that an action asked for, `take-snapshot`.
    pub action: Option<&'static str>,
}

/// A forecast of the run, which holds if the user does not act.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Ahead {
    /// The time up to which the forecast goes.
    pub until: Micros,
    /// The marks that the timeline will get.
    pub marks: Vec<Mark>,
}

/// Returns the marks that the run would get up to the time `at`, without moving the run. Stops earlier if
/// `keep_going` returns false.
pub(crate) fn forecast(run: &Run, at: Time, mut keep_going: impl FnMut() -> bool) -> Ahead {
    let (until, marks) = run.timeline().look_ahead(at.min(MAX_TIME), &mut keep_going);
    Ahead { until: until.0, marks: marks.iter().map(|event| mark_with_action(run, event)).collect() }
}

/// Returns the timeline's marks on the current branch of the run, without the first `since`, so that the page
/// can fetch only new ones.
pub(crate) fn marks(run: &Run, since: u64) -> Vec<Mark> {
    let since = usize::try_from(since).unwrap_or(usize::MAX);
    run.timeline().marks().skip(since).map(|event| mark_with_action(run, event)).collect()
}

fn mark_with_action(run: &Run, event: &CoreMark) -> Mark {
    let timeline = run.timeline();
    let action = match event.kind {
        MarkKind::Highlight(_) => timeline.action_at(event.step),
        _ => timeline.action_before(event.step, event.at),
    };
    mark(event, action, timeline.system().roster())
}

/// Converts a mark for the page, and adds its text. `action` is the latest one before the event.
fn mark(event: &CoreMark, action: Option<&Act>, roster: Roster) -> Mark {
    let name = event.node.map_or_else(String::new, |node| roster.name(node));
    // Builds this event's mark without a term and a role.
    let basic_mark = |kind, text: String| Mark {
        at: event.at.0,
        step: event.step,
        kind,
        node: event.node,
        term: None,
        role: None,
        label: first_clause(&text),
        text,
        action: None,
    };
    let runs_user_protocol = roster.all(Kind::Scripted).next().is_some();
    match &event.kind {
        // A node of a user's protocol has no Raft role. Its marks use `Follower` to say that it is up.
        MarkKind::Role(Lane::Follower, _) if runs_user_protocol => {
            Mark { role: Some(Lane::Follower), ..basic_mark("role", format!("{name} is up")) }
        }
        MarkKind::Violation(claim) if runs_user_protocol => {
            basic_mark("violation", format!("“{claim}” is broken"))
        }
        MarkKind::Role(role, term) => {
            let (kind, text) = match role {
                Lane::Candidate => ("election", format!("{name} starts an election for term {term}")),
                Lane::Leader => ("leader", format!("{name} leads term {term}")),
                Lane::Follower => ("role", format!("{name} follows in term {term}")),
                Lane::Down => ("role", format!("{name} is down")),
            };
            let term = (*role != Lane::Down).then_some(term.0);
            Mark { term, role: Some(*role), ..basic_mark(kind, text) }
        }
        MarkKind::Commit(index) => basic_mark("commit", format!("{name} committed up to entry {index}")),
        MarkKind::Act(description) => {
            let mut mark = basic_mark("fault", description.clone());
            mark.action = action.map(Act::name);
            // Between a leader's name and the verb, the description has its title.
            if let Some(Act::Fault(fault @ Fault::Crash { node })) = action
                && Some(*node) != roster.store()
            {
                mark.label = first_clause(&fault.describe(&|node| roster.name(node)));
            }
            mark
        }
        // On screen this property has the name of its rule.
        MarkKind::Violation("single-vote") => {
            basic_mark("violation", "the property “One vote per term” is violated".into())
        }
        MarkKind::Violation(property) => basic_mark(
            "violation",
            format!("the property “{}” is violated", upper(&property.replace('-', " "))),
        ),
        MarkKind::Job(stage) => {
            let text = match stage {
                Stage::Loading => "a job was submitted",
                Stage::Map => "map tasks run",
                Stage::Reduce => "reduce tasks run",
                Stage::Done => "the job is done",
                Stage::Failed => "the job failed",
                _ => "a step is done",
            };
            basic_mark("job", text.into())
        }
        MarkKind::Highlight(highlight) => {
            let (kind, text) = match highlight {
                Highlight::DuplicateSkipped => ("duplicate", format!("{name} skipped a duplicate")),
                Highlight::RetryRemembered => ("duplicate", format!("{name} recognised a retry")),
                Highlight::SnapshotTaken => ("snapshot", format!("{name} took a snapshot")),
                Highlight::SnapshotInstalled => ("install", format!("{name} installed a snapshot")),
                Highlight::SnapshotIgnored => ("stale-snapshot", format!("{name} ignored a stale snapshot")),
                Highlight::ReplyLost => ("lost-reply", format!("the reply to {name} was lost")),
                Highlight::RequestTimedOut => ("retry", format!("{name}'s request timed out")),
                Highlight::TaskTimedOut => ("task-timeout", "a task timed out".into()),
                Highlight::WorkerFailed => ("worker-failed", "a worker was marked as failed".into()),
            };
            let asked = action.filter(|act| matches!(act, Act::TakeSnapshot { .. }) && kind == "snapshot");
            Mark { action: asked.map(Act::name), ..basic_mark(kind, text) }
        }
        MarkKind::Breach(id) => {
            basic_mark("breach", format!("outside the assumptions: {}", describe_breach(*id)))
        }
        MarkKind::Achievement(sentence) => basic_mark("achievement", (*sentence).into()),
    }
}

fn describe_breach(assumption: AssumptionId) -> &'static str {
    match assumption {
        AssumptionId::Links => "a message overtook another",
        AssumptionId::Loss => "a message was lost",
        AssumptionId::Duplicates => "a message was duplicated",
        AssumptionId::Crashes => "a node failed",
        AssumptionId::Restarts => "a failure is not crash-stop",
        AssumptionId::Pauses => "a node was paused or slowed down",
        AssumptionId::Partitions => "the network has a partition",
        AssumptionId::Delay => "a message is late",
        AssumptionId::Timers => "a timer is early or late",
        AssumptionId::Drift => "a clock does not keep its rate",
        AssumptionId::Offset => "two clocks differ too much",
        AssumptionId::Own(_) => "the protocol's own condition is false",
    }
}

/// Cuts a text at the first punctuation mark that ends a word.
fn first_clause(text: &str) -> String {
    let ends_word = |&(at, _): &(usize, &str)| text[at + 1..].chars().next().is_none_or(char::is_whitespace);
    text[..text.match_indices([',', ':', '.']).find(ends_word).map_or(text.len(), |(at, _)| at)].into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use splitbrain::cluster::Config;
    use splitbrain::sim::timeline::Target;

    #[test]
    fn the_end_of_a_job_says_whether_it_failed() {
        let text = |stage| {
            let event = CoreMark { at: Time(1), step: 1, node: None, kind: MarkKind::Job(stage) };
            mark(&event, None, Config::default().roster()).text
        };
        assert_eq!(text(Stage::Done), "the job is done");
        assert_eq!(text(Stage::Failed), "the job failed");
    }

    #[test]
    fn a_fault_has_the_code_of_its_action_and_a_short_label_also_before_it_is_replayed() {
        let mut run = Run::open(Config::default()).unwrap();
        run.run_until(Time(3_000_000), || true).unwrap();
        let node = marks(&run, 0).iter().rfind(|mark| mark.kind == "leader").unwrap().node.unwrap();
        for fault in
            [Fault::Pause { node }, Fault::Resume { node }, Fault::Isolate { node }, Fault::Crash { node }]
        {
            run.act(fault.into()).unwrap();
        }
        run.seek(Target { at: Time(1), step: None }, || true).unwrap();
        let expected = forecast(&run, Time(4_000_000), || true).marks;
        for marks in [marks(&run, 0), expected] {
            let faults: Vec<_> = marks.iter().filter(|mark| mark.kind == "fault").collect();
            let actions: Vec<_> = faults.iter().filter_map(|mark| mark.action).collect();
            assert_eq!(actions, ["pause", "resume", "isolate", "crash"]);
            let name = format!("S{}", node.0 + 1);
            assert!(faults[3].text.contains("the leader of term"));
            assert_eq!(faults[3].label, format!("{name} crashed"));
            assert!(faults.iter().all(|mark| mark.label.starts_with(&format!("{name} "))), "{faults:?}");
        }
    }
}
