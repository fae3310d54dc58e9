//! The records that only the page needs. No verdict depends on them.

use super::marks::{self, Mark};
use crate::check::Violation;
use crate::cluster::achievements::Achievements;
use crate::cluster::attempts::Attempts;
use crate::cluster::config::Config;
use crate::cluster::losses::Losses;
use crate::cluster::member::Member;
use crate::cluster::news::News;
use crate::cluster::operations::Operations;
use crate::cluster::roster::Roster;
use crate::sim::World;
use alloc::rc::Rc;
use alloc::vec::Vec;

#[derive(Clone, Debug, Default)]
pub(super) struct Records {
    pub(super) operations: Operations,
    pub(super) losses: Losses,
    pub(super) attempts: Attempts,
    pub(super) news: News,
    pub(super) achievements: Achievements,
    is_stopped: bool,
}

impl Records {
    /// Returns records that ignore all further steps.
    pub(super) fn stopped(self) -> Records {
        // A search copies its `Watch` often, and the operations are the largest part.
        Records { is_stopped: true, operations: Operations::default(), ..self }
    }

    /// Records the world's last step, which has caused `violations`, and appends its marks.
    pub(super) fn observe(
        &mut self,
        config: &Config,
        roster: Roster,
        world: &World<Member>,
        violations: &[Rc<Violation>],
        marks: &mut Vec<Mark>,
    ) {
        if self.is_stopped {
            return;
        }
        let first = marks.len();
        let answered = self.operations.observe(world);
        self.attempts.observe(world);
        marks::append(world.last_step(), roster, violations, marks);
        self.news.observe(world, roster, &marks[first..], answered);
        // The log of a guest is not known, and what a user's program does is no achievement of the user.
        if config.program.is_none() && config.protocol.is_none() {
            self.losses.observe(world);
            self.achievements.observe(world, roster, &self.operations, marks, first);
        }
    }
}
