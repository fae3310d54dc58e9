//! Checks of progress: after faults have stopped, a leader is elected, every operation is answered, every
//! follower catches up and every job finishes, each within a time limit.
//!
//! Safety properties are checked all the time. These checks start when a majority of the servers and every
//! other node are up, their links are open and their disks work, and apply as long as that stays so. Before
//! that moment no protocol can promise progress (§5.6: "broadcastTime ≪ electionTimeout ≪ MTBF").

use super::{Property, Verdicts};
use crate::base::time::{Span, Time};
use crate::node::NodeId;
use crate::protocols::kv::session::{Caller, Session};
use crate::protocols::kv::view::ClerkView;
use crate::protocols::raft::log::{Command, Index, Term};
use crate::protocols::raft::view::{Role, View};
use alloc::collections::BTreeMap;
use alloc::format;

/// The time limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// From the end of faults to the election of a leader of the highest term.
    pub leader: Span,
    /// From an operation's call, or from the end of faults if that is later, to its return.
    pub answer: Span,
    /// From the moment when an entry is committed, or from the end of faults if that is later, until a
    /// follower knows it. After that, the follower must make progress within each half of this time.
    pub follower: Span,
    /// From a job's submission, or from the end of faults if that is later, to its end.
    pub job: Span,
}

/// The checker of progress, for a cluster whose faults have stopped.
#[derive(Clone, Debug)]
pub struct Liveness {
    bounds: Bounds,
    since: Time,
    /// The highest term of the servers in `followers`.
    highest_term: Term,
    /// The highest term that is known to have a leader.
    led_term: Option<Term>,
    /// When there was a leader of the highest term for the first time.
    led_at: Option<Time>,
    /// The operation that each client waits for, and since when.
    pending: BTreeMap<Caller, (Session, u64, Time)>,
    committed: Index,
    followers: BTreeMap<NodeId, Behind>,
    job: Option<Time>,
    /// Nothing can be overdue before this time.
    look_again: Time,
    /// True if a follower that is late gets more time while it makes progress.
    allows_slow_followers: bool,
}

/// How far a server has come, and how far it must come.
#[derive(Clone, Copy, Debug)]
struct Behind {
    /// The highest term that the server has had.
    term: Term,
    commit_index: Index,
    /// What was committed at `since`. When the server has reached it, it gets the next goal.
    goal: Index,
    since: Time,
    catch_up: CatchUp,
    progressed_at: Time,
}

/// The furthest that a server has come on its way to some index. It defines the progress of a follower: more
/// entries, more committed entries, or more of a snapshot. What is lost and received again does not count, nor
/// does anything beyond that index, so a livelock makes no progress.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CatchUp {
    last_index: Index,
    commit_index: Index,
    /// The index of a snapshot that is arriving, and the bytes that have arrived.
    snapshot: (Index, u64),
}

impl CatchUp {
    /// Records a server's state. Returns true if it is closer to the index `goal` than ever before.
    pub fn advance<C: Command>(&mut self, view: &View<C>, goal: Index) -> bool {
        let before = *self;
        self.last_index = self.last_index.max(view.log.last_index().min(goal));
        self.commit_index = self.commit_index.max(view.commit_index.min(goal));
        if let Some(receiving) = view.receiving {
            self.snapshot = self.snapshot.max((receiving.index.min(goal), receiving.bytes));
        }
        *self != before
    }
}

impl Liveness {
    /// Creates the checker at the end of faults, `since`. First report the current state of every server,
    /// every client and the job; after each step, report what the step changed; then call
    /// [`Liveness::check`].
    pub fn new(since: Time, bounds: Bounds) -> Liveness {
        Liveness {
            bounds,
            since,
            highest_term: Term(0),
            led_term: None,
            led_at: None,
            pending: BTreeMap::new(),
            committed: 0,
            followers: BTreeMap::new(),
            job: None,
            look_again: since,
            allows_slow_followers: true,
        }
    }

    /// Gives followers a fixed time to catch up, as MIT's tests do.
    pub(crate) fn refuse_slow_followers(&mut self) {
        self.allows_slow_followers = false;
    }

    /// Returns the time from the end of faults to a leader of the highest term; none if there is no such
    /// leader yet.
    pub(crate) fn time_to_leader(&self) -> Option<Span> {
        self.led_at.map(|at| at.since(self.since))
    }

    /// Records the term, the role and the commit index of a server that is up and can be reached. Each server
    /// that has reached its last goal but lags behind the highest commit index gets that index as its new
    /// goal, with a new time limit.
    pub fn server<C: Command>(&mut self, now: Time, server: NodeId, view: &View<C>) {
        self.highest_term = self.highest_term.max(view.current_term);
        if matches!(view.role, Role::Leader { .. }) {
            self.leader(view.current_term);
        }
        let (term, commit_index) = (view.current_term, view.commit_index);
        let start = Behind {
            term,
            commit_index,
            goal: 0,
            since: now,
            catch_up: CatchUp::default(),
            progressed_at: now,
        };
        let behind = self.followers.entry(server).or_insert(start);
        behind.term = behind.term.max(term);
        behind.commit_index = commit_index;
        if self.allows_slow_followers && behind.catch_up.advance(view, behind.goal) {
            behind.progressed_at = now;
        }

        self.committed = self.committed.max(commit_index);
        for behind in self.followers.values_mut().filter(|behind| behind.commit_index >= behind.goal) {
            if behind.commit_index < self.committed {
                (behind.goal, behind.since) = (self.committed, now);
            }
        }
    }

    /// Records that a member leads `term`.
    pub(crate) fn leader(&mut self, term: Term) {
        self.led_term = self.led_term.max(Some(term));
    }

    /// Lowers all goals to `committed`, and keeps their time limits.
    pub(crate) fn lower_goals(&mut self, committed: Index) {
        self.committed = self.committed.min(committed);
        for behind in self.followers.values_mut() {
            behind.goal = behind.goal.min(committed);
        }
    }

    /// Keeps only the servers for which `servers` returns true. The others no longer have to catch up within
    /// the time limit, and their terms need no leader.
    pub fn keep(&mut self, servers: impl Fn(NodeId) -> bool) {
        self.followers.retain(|&server, _| servers(server));
        self.highest_term = self.followers.values().map(|behind| behind.term).max().unwrap_or_default();
    }

    /// Records which operation a client waits for. The time limit of a new operation starts now.
    pub(crate) fn clerk(&mut self, now: Time, clerk: NodeId, view: &ClerkView) {
        if let Some((_, stream)) = view.last_stream() {
            self.clerk(now, clerk, stream);
        }
        let clerk = (clerk, view.session.stream);
        // A session and a number identify an operation. Both stay the same when the client retries it.
        let waits = view.pending.as_ref().map(|pending| (view.session, pending.number));
        let known = self.pending.get(&clerk).map(|&(session, number, _)| (session, number));
        if waits == known {
            return;
        }
        match waits {
            Some((session, number)) => {
                self.pending.insert(clerk, (session, number, now));
            }
            None => {
                self.pending.remove(&clerk);
            }
        }
    }

    /// Records whether a submitted job is unfinished. Its time limit starts when that becomes true.
    pub fn job(&mut self, now: Time, unfinished: bool) {
        match (self.job, unfinished) {
            (None, true) => self.job = Some(now),
            (Some(_), false) => self.job = None,
            _ => {}
        }
    }

    /// Reports a violation for each time limit that has passed, and records when the highest term first has a
    /// leader. Until the earliest limit is due, this only compares two times.
    pub fn check(&mut self, verdicts: &mut Verdicts) {
        let now = verdicts.now().at;
        if self.led_at.is_none() && self.led_term >= Some(self.highest_term) {
            self.led_at = Some(now);
        }
        if now <= self.look_again {
            return;
        }
        let leader_due = self.since + self.bounds.leader;
        if self.led_at.is_none() && now > leader_due {
            verdicts.broken(Property::LeaderInTime, &[], || {
                format!(
                    "faults stopped at {}, and {} later nobody has led the highest term, {}.",
                    self.since, self.bounds.leader, self.highest_term
                )
            });
        }
        for (&(clerk, _), &(_, number, called)) in &self.pending {
            if now > called + self.bounds.answer {
                verdicts.broken(Property::AnswerInTime, &[clerk], || {
                    format!(
                        "faults stopped at {}, but operation {number} of this client, pending since {called}, is \
                         not answered within {}.",
                        self.since, self.bounds.answer
                    )
                });
            }
        }
        for (&server, behind) in &self.followers {
            let due = self.due(behind);
            if behind.commit_index < behind.goal && now > due {
                let waited = due.since(behind.since.max(self.since));
                verdicts.broken(Property::FollowersInTime, &[server], || {
                    format!(
                        "faults stopped at {}, and index {} was committed at {}, but {waited} later this server knows of \
                         nothing after index {}.",
                        self.since, behind.goal, behind.since, behind.commit_index
                    )
                });
            }
        }
        if let Some(submitted) = self.job.filter(|&submitted| now > submitted + self.bounds.job) {
            verdicts.broken(Property::JobInTime, &[], || {
                format!(
                    "faults stopped at {}, but the job, unfinished at {submitted}, is not finished within {}.",
                    self.since, self.bounds.job
                )
            });
        }
        // Finds the earliest time at which a limit can pass.
        let leader_due = self.led_at.is_none().then_some(leader_due);
        let answers_due = self.pending.values().map(|&(.., called)| called + self.bounds.answer);
        let job_due = self.job.map(|submitted| submitted + self.bounds.job);
        let late = self.followers.values().filter(|behind| behind.commit_index < behind.goal);
        let followers_due = late.map(|behind| self.due(behind));
        // A limit that starts after now cannot pass before this time.
        let new_due = now + self.bounds.answer.min(self.bounds.job).min(self.bounds.follower);
        let due = answers_due.chain(followers_due).chain(leader_due).chain(job_due);
        self.look_again = due.chain([new_due]).min().unwrap_or(new_due);
    }

    /// Returns the time after which a follower that has not reached its goal is late.
    fn due(&self, behind: &Behind) -> Time {
        let limit = self.bounds.follower;
        let first_due = behind.since.max(self.since) + limit;
        first_due.max(behind.progressed_at + Span(limit.0 / 2))
    }

    /// Returns true if there has been a leader and no operation or job is pending.
    #[cfg(test)]
    fn is_satisfied(&self) -> bool {
        self.led_at.is_some() && self.pending.is_empty() && self.job.is_none()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::StepTime;
    use crate::protocols::kv::store::Op;
    use crate::protocols::raft::Receiving;
    use alloc::rc::Rc;
    use alloc::vec::Vec;

    const BOUNDS: Bounds = Bounds {
        leader: Span::secs(5),
        answer: Span::secs(10),
        follower: Span::secs(20),
        job: Span::secs(60),
    };
    const STOPPED: Time = Time(2_000_000);
    const S1: NodeId = NodeId(0);
    const S2: NodeId = NodeId(1);
    const C1: NodeId = NodeId(3);

    fn server(term: u64, leads: bool) -> View<u64> {
        let progress = Rc::new(Vec::new());
        View {
            role: if leads { Role::Leader { progress } } else { Role::Follower },
            current_term: Term(term),
            ..View::default()
        }
    }

    fn clerk(number: Option<u64>) -> ClerkView {
        ClerkView::example(C1, 9, number.map(|number| (number, Op::Get { key: "x".into() })))
    }

    /// Returns the properties that are violated at this many seconds of the run.
    fn broken_at(liveness: &mut Liveness, seconds: u64) -> Vec<Property> {
        let mut verdicts = Verdicts::new();
        verdicts.begin_step(StepTime { step: seconds, at: Time(seconds * 1_000_000) });
        liveness.check(&mut verdicts);
        verdicts.violations().iter().map(|violation| violation.property).collect()
    }

    #[test]
    fn a_leader_of_the_highest_term_is_due_within_its_bound() {
        let mut liveness = Liveness::new(STOPPED, BOUNDS);
        liveness.server(STOPPED, S1, &server(4, false));
        liveness.server(STOPPED, S1, &server(3, true));
        assert_eq!(broken_at(&mut liveness, 7), []);
        assert_eq!(broken_at(&mut liveness, 8), [Property::LeaderInTime], "a stale leader does not count");
        let mut liveness = Liveness::new(STOPPED, BOUNDS);
        liveness.server(STOPPED, S1, &server(4, false));
        assert_eq!(broken_at(&mut liveness, 6), []);
        liveness.server(STOPPED, S1, &server(5, true));
        assert_eq!(broken_at(&mut liveness, 7), []);
        liveness.server(STOPPED, S1, &server(6, false));
        assert_eq!(broken_at(&mut liveness, 99), []);
    }

    #[test]
    fn the_term_of_a_removed_server_needs_no_leader() {
        for (is_removed, broken) in [(true, [].as_slice()), (false, &[Property::LeaderInTime])] {
            let mut liveness = Liveness::new(STOPPED, BOUNDS);
            liveness.server(STOPPED, S2, &server(9, false));
            liveness.server(STOPPED, S1, &server(5, true));
            liveness.keep(|server| server == S1 || !is_removed);
            assert_eq!(broken_at(&mut liveness, 8), broken);
        }
    }

    #[test]
    fn a_leader_counts_although_its_followers_have_not_heard_of_its_term() {
        let mut liveness = Liveness::new(STOPPED, BOUNDS);
        liveness.server(STOPPED, S2, &server(4, false));
        liveness.leader(Term(5));
        assert_eq!(broken_at(&mut liveness, 8), []);
    }

    #[test]
    fn how_long_it_took_to_a_leader_is_told_from_the_end_of_faults() {
        let mut liveness = Liveness::new(STOPPED, BOUNDS);
        liveness.server(STOPPED, S1, &server(4, false));
        assert_eq!((broken_at(&mut liveness, 3), liveness.time_to_leader()), (Vec::new(), None));
        liveness.server(STOPPED, S1, &server(5, true));
        assert_eq!(broken_at(&mut liveness, 4), []);
        liveness.server(STOPPED, S1, &server(6, true));
        assert_eq!(broken_at(&mut liveness, 5), []);
        assert_eq!(liveness.time_to_leader(), Some(Span::secs(2)));
    }

    #[test]
    fn an_operation_that_was_pending_is_due_within_its_bound() {
        let mut liveness = Liveness::new(STOPPED, BOUNDS);
        liveness.server(STOPPED, S1, &server(1, true));
        liveness.clerk(STOPPED, C1, &clerk(Some(7)));
        assert_eq!(broken_at(&mut liveness, 3), []);
        assert!(!liveness.is_satisfied());
        liveness.clerk(Time(11_000_000), C1, &clerk(Some(7)));
        assert_eq!(broken_at(&mut liveness, 12), []);
        assert_eq!(broken_at(&mut liveness, 13), [Property::AnswerInTime]);
        liveness.clerk(Time(14_000_000), C1, &clerk(None));
        assert_eq!(broken_at(&mut liveness, 14), []);
        assert!(liveness.is_satisfied());
    }

    #[test]
    fn an_operation_that_begins_later_has_its_own_bound() {
        let mut liveness = Liveness::new(STOPPED, BOUNDS);
        liveness.server(STOPPED, S1, &server(1, true));
        liveness.clerk(STOPPED, C1, &clerk(Some(7)));
        assert_eq!(broken_at(&mut liveness, 3), []);
        liveness.clerk(Time(11_000_000), C1, &clerk(Some(8)));
        assert_eq!(broken_at(&mut liveness, 21), []);
        assert_eq!(broken_at(&mut liveness, 22), [Property::AnswerInTime]);
    }

    #[test]
    fn an_operation_is_not_overlooked_while_a_job_is_waited_for() {
        let mut liveness = Liveness::new(STOPPED, BOUNDS);
        liveness.server(STOPPED, S1, &server(1, true));
        liveness.job(STOPPED, true);
        assert_eq!(broken_at(&mut liveness, 3), []);
        liveness.clerk(Time(4_000_000), C1, &clerk(Some(7)));
        assert_eq!(broken_at(&mut liveness, 14), []);
        assert_eq!(broken_at(&mut liveness, 15), [Property::AnswerInTime]);
    }

    #[test]
    fn a_follower_learns_what_is_committed_within_its_bound() {
        let mut liveness = Liveness::new(STOPPED, BOUNDS);
        let commits = |liveness: &mut Liveness, seconds: u64, server, commit_index| {
            let view: View<u64> = View { commit_index, ..View::default() };
            liveness.server(Time(seconds * 1_000_000), server, &view);
        };
        liveness.server(STOPPED, S1, &server(1, true));
        commits(&mut liveness, 1, S2, 4);
        commits(&mut liveness, 1, S1, 9);
        assert_eq!(broken_at(&mut liveness, 22), [], "the time begins at the end of faults");
        assert_eq!(broken_at(&mut liveness, 23), [Property::FollowersInTime]);
        commits(&mut liveness, 24, S2, 9);
        assert_eq!(broken_at(&mut liveness, 90), [], "nothing new was committed");
        commits(&mut liveness, 91, S1, 10);
        commits(&mut liveness, 100, S1, 11);
        assert_eq!(broken_at(&mut liveness, 111), []);
        assert_eq!(
            broken_at(&mut liveness, 112),
            [Property::FollowersInTime],
            "more entries give no more time"
        );
    }

    #[test]
    fn a_follower_gets_more_time_only_for_progress_that_it_has_not_made_before() {
        fn receiving(bytes: u64) -> View<u64> {
            View { receiving: Some(Receiving { index: 50, bytes }), ..View::default() }
        }
        // Returns the first second in which S2 is late, if it has this state in each second.
        let late_at = |is_strict: bool, state: fn(u64) -> View<u64>| {
            let mut liveness = Liveness::new(STOPPED, BOUNDS);
            if is_strict {
                liveness.refuse_slow_followers();
            }
            liveness.server(STOPPED, S1, &View { commit_index: 100, ..server(1, true) });
            (2..90).find(|&second| {
                liveness.server(Time(second * 1_000_000), S2, &state(second));
                !broken_at(&mut liveness, second).is_empty()
            })
        };
        assert_eq!(late_at(false, |second| View { commit_index: second, ..View::default() }), None);
        assert_eq!(late_at(false, receiving), None);
        assert_eq!(late_at(false, |second| receiving(second.min(40))), Some(51));
        assert_eq!(late_at(false, |second| receiving(second % 5)), Some(23), "the transfer begins again");
        assert_eq!(late_at(true, receiving), Some(23));
    }

    #[test]
    fn a_job_is_due_within_its_bound_of_its_submission() {
        let mut liveness = Liveness::new(STOPPED, BOUNDS);
        liveness.server(STOPPED, S1, &server(1, true));
        assert_eq!(broken_at(&mut liveness, 3), []);
        liveness.job(Time(30_000_000), true);
        for second in 31..=90 {
            liveness.job(Time(second * 1_000_000), true);
            assert_eq!(broken_at(&mut liveness, second), []);
        }
        assert_eq!(broken_at(&mut liveness, 91), [Property::JobInTime]);
        liveness.job(Time(92_000_000), false);
        assert_eq!(broken_at(&mut liveness, 92), []);
    }
}
