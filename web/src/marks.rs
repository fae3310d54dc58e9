//! The marks on the timeline: events that users may want to find.
//!
//! The timeline's *subject*, also called the *watch*, holds the checkers and records that observe the run. Its *roster* names the nodes.

use crate::moment::Micros;
use crate::run::Run;
use serde::Serialize;
use splitbrain::base::time::Time;
use splitbrain::cluster::Kind;
use splitbrain::cluster::watch::Lane;
use splitbrain::cluster::{Mark as CoreMark, MarkKind, Roster};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::Stage;
use splitbrain::sim::timeline::LATEST;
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
        type = "\"election\" | \"leader\" | \"term\" | \"commit\" | \"fault\" | \"violation\" | \"job\" | \"role\" | \"feat\""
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
}

/// A forecast of the run, which holds if the user does not act.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Ahead {
    /// The time up to which the forecast goes.
    pub until: Micros,
    /// The marks that the timeline will get.
    pub marks: Vec<Mark>,
}

/// Returns the marks that the run would get up to the time `at`, without moving the run. Stops earlier if `keep_going` returns false.
pub(crate) fn ahead(run: &Run, at: Time, mut keep_going: impl FnMut() -> bool) -> Ahead {
    // `LATEST` is the time limit of all runs.
    let (until, marks) = run.timeline().ahead(at.min(LATEST), &mut keep_going);
    let roster = run.timeline().subject().roster();
    Ahead { until: until.0, marks: marks.iter().map(|event| mark(event, roster)).collect() }
}

/// Returns the timeline's marks on the current branch of the run, without the first `since`, so that the page can fetch only new ones.
pub(crate) fn marks(run: &Run, since: u64) -> Vec<Mark> {
    let roster = run.timeline().subject().roster();
    let since = usize::try_from(since).unwrap_or(usize::MAX);
    run.timeline().marks().skip(since).map(|event| mark(event, roster)).collect()
}

/// Converts a mark for the page, and adds its text.
fn mark(event: &CoreMark, roster: Roster) -> Mark {
    let name = event.node.map_or_else(String::new, |node| roster.name(node));
    // Builds this event's mark without a term and a role.
    let basic_mark = |kind, text| Mark {
        at: event.at.0,
        step: event.step,
        kind,
        node: event.node,
        term: None,
        role: None,
        text,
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
                Lane::Candidate => ("election", format!("{name} stands for election in term {term}")),
                Lane::Leader => ("leader", format!("{name} leads term {term}")),
                Lane::Follower => ("role", format!("{name} follows in term {term}")),
                Lane::Down => ("role", format!("{name} is down")),
            };
            let term = (*role != Lane::Down).then_some(term.0);
            Mark { term, role: Some(*role), ..basic_mark(kind, text) }
        }
        MarkKind::Commit(index) => basic_mark("commit", format!("{name} committed up to entry {index}")),
        MarkKind::Act(description) => basic_mark("fault", description.clone()),
        MarkKind::Violation(property) => {
            basic_mark("violation", format!("{} is broken", property.replace('-', " ")))
        }
        MarkKind::Job(stage) => {
            let text = match stage {
                Stage::Loading => "a job was submitted",
                Stage::Map => "map tasks run",
                Stage::Reduce => "reduce tasks run",
                Stage::Done => "the job is done",
                Stage::Failed => "the job failed",
            };
            basic_mark("job", text.into())
        }
        MarkKind::Feat(sentence) => basic_mark("feat", (*sentence).into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use splitbrain::cluster::Config;

    #[test]
    fn the_end_of_a_job_says_whether_it_failed() {
        let text = |stage| {
            let event = CoreMark { at: Time(1), step: 1, node: None, kind: MarkKind::Job(stage) };
            mark(&event, Config::default().roster()).text
        };
        assert_eq!(text(Stage::Done), "the job is done");
        assert_eq!(text(Stage::Failed), "the job failed");
    }
}
