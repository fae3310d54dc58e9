//! A branch of a run: one sequence of actions, and the position at which it left its parent branch.

use super::branch_list::BranchList;
use super::live::Live;
use super::{BranchData, Recorded, SavedPosition, SavedRun, System, Target, Timeline};
use crate::base::time::Time;
use alloc::string::String;
use alloc::vec::Vec;

/// A position in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunPosition {
    /// The virtual time.
    pub at: Time,
    /// The number of the last step taken.
    pub step: u64,
    /// The branch, from 0.
    pub branch: u32,
}

/// A branch of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Branch {
    /// The branch from which it started; none for the first branch.
    pub parent: Option<u32>,
    /// Where it left that branch.
    pub forked_at: Option<RunPosition>,
    /// The furthest moment it has reached.
    pub end: RunPosition,
}

impl Branch {
    /// Returns the first branch of a run, which has no parent and no steps yet.
    pub(super) fn root() -> Branch {
        Branch { parent: None, forked_at: None, end: RunPosition { at: Time::ZERO, step: 0, branch: 0 } }
    }
}

impl RunPosition {
    /// Returns the later of two moments of one branch.
    #[must_use]
    pub(crate) fn max_of(self, other: RunPosition) -> RunPosition {
        if (other.step, other.at) > (self.step, self.at) { other } else { self }
    }
}

impl<S: System> Timeline<S> {
    /// Starts a new branch at `now` and makes it the current one. It inherits the actions, checkpoints and
    /// marks up to that moment.
    pub(super) fn fork(&mut self, now: RunPosition) {
        let branch = self.branches.len() as u32;
        let parent = &mut self.branches[self.current];
        let kept = parent.marks.partition_point(|&(step, _)| step <= now.step);
        let track = BranchData {
            about: Branch {
                parent: Some(self.current as u32),
                forked_at: Some(now),
                end: RunPosition { branch, ..now },
            },
            acts: parent.acts.fork(self.live.done),
            checkpoints: parent.checkpoints.up_to(now.step),
            marks: parent.marks.fork(kept),
        };
        self.branches.push(track);
        self.make_current(branch as usize);
    }

    /// Returns a branch, its parent, and so on up to the first branch.
    fn lineage(&self, branch: usize) -> impl Iterator<Item = &BranchData<S>> {
        let parent_of = |track: &&BranchData<S>| self.branches.get(track.about.parent? as usize);
        core::iter::successors(self.branches.get(branch), parent_of)
    }

    pub(super) fn acts_of(&self, branch: usize) -> Vec<Recorded<S::Act>> {
        BranchList::join(self.lineage(branch).map(|track| &track.acts))
    }

    /// Makes a branch the current one, and thins out the checkpoints of all others.
    fn make_current(&mut self, current: usize) {
        self.current = current;
        let idle_branches = self.branches.len() - 1;
        for (index, track) in self.branches.iter_mut().enumerate() {
            if index != current {
                track.checkpoints.set_aside(idle_branches);
            }
        }
    }

    /// Makes `branch` the current branch and goes to time zero; the caller can seek from there. Fails if
    /// there is no such branch.
    pub fn switch(&mut self, branch: u32) -> Result<(), String> {
        let known = self.branches.len();
        let index = branch as usize;
        if index >= known {
            return Err(alloc::format!("there is no branch {branch}: this run has {known}, numbered from 0"));
        }

        let acts = self.acts_of(index);
        let marks = BranchList::join(self.lineage(index).map(|track| &track.marks));
        self.branches[self.current].acts.set_aside();
        self.branches[self.current].marks.set_aside();
        self.branches[index].acts.restore(acts);
        self.branches[index].marks.restore(marks);
        self.make_current(index);

        // The expected fingerprints and the list of recent steps (`trace`) belong to the old branch.
        self.expected.clear();
        self.trace.take();
        self.live = Live::clone(self.branches[index].checkpoints.before(0));
        Ok(())
    }

    /// Adds `saved` to this run as a new current branch, and goes to the moment at which it begins to differ
    /// from the old one: the caller can seek from there. Fails if the saved run has another configuration
    /// than this run.
    pub fn branch(&mut self, saved: SavedRun<S>) -> Result<(), String>
    where
        S::Config: PartialEq,
        S::Act: PartialEq,
    {
        if saved.config != self.config {
            return Err("this is a run of another cluster, so it cannot be a branch of this one".into());
        }
        let acts = &self.branches[self.current].acts;
        let same = acts.iter().zip(&saved.acts).take_while(|(ours, theirs)| ours == theirs).count();
        // The fork is at the earliest of these: the first differing action of either run, this branch's end,
        // and the saved run's end.
        let end = SavedPosition { at: self.end().at, step: self.end().step };
        let next = [acts.get(same), saved.acts.get(same)].into_iter().flatten();
        let positions =
            next.map(|act| SavedPosition { at: act.at, step: act.after }).chain([end, saved.saved]);
        let Some(index) = positions.min_by_key(|index| (index.at, index.step)) else { return Ok(()) };
        self.seek(Target { at: index.at, step: Some(index.step) }, &mut || true);
        self.fork(self.now());
        let done = self.live.done;
        self.branches[self.current].acts.extend(saved.acts.into_iter().skip(done));
        self.expected.clear();
        Ok(())
    }

    /// Replaces the actions that are still to come by those of `saved`, and returns true. Returns false, and
    /// changes nothing, if the saved run differs from this run up to this moment, or ends before it.
    pub fn continue_as(&mut self, saved: &SavedRun<S>) -> bool
    where
        S::Config: PartialEq,
        S::Act: PartialEq,
    {
        // The saved run must begin with the same actions, and its next action must not be in the past.
        let (now, done) = (self.now(), self.live.done);
        let acts = &self.branches[self.current].acts;
        let same = saved.config == self.config
            && (saved.saved.step, saved.saved.at) >= (now.step, now.at)
            && saved.acts.get(..done) == Some(&acts[..done])
            && saved.acts.get(done).is_none_or(|next| next.at >= now.at && next.after >= now.step);
        if !same {
            return false;
        }

        // Later branches may have inherited the actions that are replaced.
        let (earlier, later) = self.branches.split_at_mut(self.current + 1);
        let acts = &mut earlier[self.current].acts;
        for child in later.iter_mut().filter(|track| track.about.parent == Some(now.branch)) {
            child.acts.inherit_at_most(done, acts);
        }
        acts.inherit_at_most(done, &[]);
        acts.truncate(done);
        acts.extend_from_slice(&saved.acts[done..]);
        true
    }
}
