//! The ways to make a run smaller. Each has places at which it can be applied, and leaves the run as it is where it has nothing to do.

use super::case::{Broken, Case, Planned};
use crate::base::time::{Span, Time};
use crate::cluster::{Act, Config, Kind};
use alloc::vec::Vec;

/// One way to make a run smaller.
#[derive(Clone, Copy, Debug)]
pub(super) enum Edit {
    /// Only the last few acts are kept, and they begin soon after the first election.
    End,
    /// One of so many equal parts of the acts is left out.
    Part(usize),
    /// One act is left out.
    Act,
    /// A client or a server is left out.
    Node(Kind),
    /// A setting is the usual one.
    Setting,
    /// Half of the pause before an act is left out.
    Pause,
    /// Messages, writes and time-outs take the usual time, and the acts are as much later.
    Pace,
}

impl Edit {
    /// All edits, in the order in which they are tried.
    pub(super) const ALL: &'static [Edit] = &[
        Edit::Setting,
        Edit::End,
        Edit::Part(2),
        Edit::Part(4),
        Edit::Part(8),
        Edit::Part(16),
        Edit::Part(32),
        Edit::Act,
        Edit::Node(Kind::Client),
        Edit::Node(Kind::Server),
        Edit::Pause,
        Edit::Pace,
    ];

    /// Returns how many other seeds to try with this edit: `usual`, or 12 more for `End`, whose runs are short and cheap.
    pub(super) fn seeds(self, usual: u64) -> u64 {
        if let Edit::End = self { usual + 12 } else { usual }
    }

    /// Returns the run `best` with this edit made at `place`, such as the index of the act to remove; none if there are no more places.
    pub(super) fn apply(self, best: &Broken, place: usize) -> Option<Case> {
        let case = &best.case;
        let count = case.acts.len();
        match self {
            Edit::End => {
                let kept = 2_usize << place;
                (kept < count).then(|| case.only_end(kept))
            }
            Edit::Part(parts) => {
                let size = count / parts;
                (size > 1 && place * size < count).then(|| case.without_acts(place * size, size))
            }
            Edit::Act => (place < count).then(|| case.without_acts(place, 1)),
            Edit::Node(kind) => {
                let node = case.config.roster().all(kind).nth(place)?;
                let mut config = case.config.clone();
                match kind {
                    Kind::Client => config.clients -= 1,
                    // A majority of two servers is both, and few people run such a cluster.
                    _ if config.servers > 3 => config.servers -= 1,
                    _ => return None,
                }
                Some(case.without(node, config))
            }
            Edit::Setting => {
                let mut config = case.config.clone();
                SETTINGS.get(place)?(&mut config);
                Some(Case { config, ..case.clone() })
            }
            Edit::Pause => {
                let begin = place.checked_sub(1).map_or(Time::ZERO, |before| case.acts[before].at);
                let pause = case.acts.get(place)?.at.since(begin);
                let less = if pause > Span::millis(20) { pause.0 / 2 } else { 0 };
                let mut case = case.clone();
                case.acts[place..].iter_mut().for_each(|act| act.at.0 -= less);
                case.end.0 -= less;
                Some(case)
            }
            Edit::Pace => {
                let Config { latency, disk_latency, heartbeat, election_timeout, .. } = Config::default();
                let (now, before) = (election_timeout.0.0, case.config.election_timeout.0.0);
                let later = |at: Time| Time(at.0 * now / before.max(1));
                let config =
                    Config { latency, disk_latency, heartbeat, election_timeout, ..case.config.clone() };
                let is_new = config != case.config;
                let acts =
                    case.acts.iter().map(|planned| Planned { at: later(planned.at), ..planned.clone() });
                (place == 0 && is_new).then(|| Case { acts: acts.collect(), config, end: later(case.end) })
            }
        }
    }
}

/// Each makes one setting the usual one.
const SETTINGS: &[fn(&mut Config)] = &[
    |config| config.loss = 0,
    |config| config.duplication = 0,
    |config| config.reordering = 0,
    |config| config.max_raft_state = None,
    |config| config.snapshot_chunk = None,
    |config| config.pre_vote = false,
    |config| config.check_quorum = false,
    |config| config.workers = 0,
    |config| {
        let Config { task_timeout, backup_after, intermediate, coordinator, .. } = Config::default();
        (config.task_timeout, config.backup_after) = (task_timeout, backup_after);
        (config.intermediate, config.coordinator) = (intermediate, coordinator);
    },
    |config| (config.reads, config.lease_drift) = (Config::default().reads, Config::default().lease_drift),
];

impl Case {
    /// Returns a copy without the `count` acts that begin at the index `from`.
    fn without_acts(&self, from: usize, count: usize) -> Case {
        let mut acts = self.acts.clone();
        acts.drain(from..(from + count).min(acts.len()));
        Case { config: self.config.clone(), acts, end: self.end }
    }

    /// Returns a copy with only the last `kept` acts and earlier client loads.
    /// The time before those acts shrinks to what an election needs.
    fn only_end(&self, kept: usize) -> Case {
        let (before, end) = self.acts.split_at(self.acts.len() - kept);
        let election = Time::ZERO + self.config.election_timeout.1 + self.config.election_timeout.0;
        let less = end[0].at.since(election).0;
        let mut acts: Vec<Planned> =
            before.iter().filter(|planned| matches!(planned.act, Act::Load { .. })).cloned().collect();
        acts.iter_mut().for_each(|planned| planned.at = planned.at.min(election));
        acts.extend(end.iter().map(|planned| Planned { at: Time(planned.at.0 - less), ..planned.clone() }));
        Case { config: self.config.clone(), acts, end: Time(self.end.0 - less) }
    }
}
