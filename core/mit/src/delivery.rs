//! The commands that the servers have delivered to the tester, and the checks on them.
//!
//! Like MIT's tester, this one remembers what each server delivered, also across restarts. It checks that no
//! two servers deliver different commands at the same index, and that no server skips an index. Of MIT's
//! tests, only those with snapshots check that a server delivers every index once and in order after each
//! boot. Here all tests check that.

use super::cause::{Cause, UnmetCondition};
use alloc::format;
use alloc::vec;
use alloc::vec::Vec;
use splitbrain::base::bytes::Bytes;
use splitbrain::check::Property;
use splitbrain::cluster::tester;
use splitbrain::protocols::kv::{Command, Text};
use splitbrain::protocols::raft::log::Index;
use splitbrain::protocols::raft::{Output, Snapshot};

/// What MIT's tester asks of the index of a delivered command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Order {
    /// Without snapshots: the server has delivered the index before it at some time.
    NoGaps,
    /// With snapshots in 2021: like `NoGaps`, but an index up to the last one since the boot is ignored.
    IgnoresRepeats,
    /// With snapshots since 2022: it follows the last one.
    Consecutive,
}

const OUT_OF_ORDER: Cause = Cause::Property(Property::InOrder);
const DISAGREEMENT: Cause = Cause::Property(Property::StateMachineSafety);

#[derive(Clone, Debug)]
pub(super) struct Deliveries {
    order: Order,
    /// True if only MIT's conditions decide.
    course_only: bool,
    /// The command at each index, from index 1, as the first server delivered it.
    agreed: Vec<Text>,
    /// The highest index that each server has ever delivered.
    highest: Vec<Index>,
    /// The index that each server delivered last since it booted.
    last: Vec<Index>,
}

impl Deliveries {
    /// Creates the record for a cluster of `servers` servers that have delivered nothing.
    pub(super) fn new(servers: u16, order: Order, course_only: bool) -> Deliveries {
        let zeros = vec![0; usize::from(servers)];
        Deliveries { order, course_only, agreed: Vec::new(), highest: zeros.clone(), last: zeros }
    }

    /// Checks and records a command or a snapshot that a server delivers. With `may_repeat`, a snapshot may
    /// end exactly at the index that was delivered last. Returns false if MIT's tester would ignore the
    /// output.
    pub(super) fn record_output(
        &mut self,
        server: usize,
        output: &Output<Command>,
        may_repeat: bool,
    ) -> Result<bool, UnmetCondition> {
        match output {
            Output::Apply { index, .. } if self.course_only && self.is_ignored(server, *index) => {
                return Ok(false);
            }
            // The tester proposes each of its commands as the value of a key/value write.
            Output::Apply { index, command, .. } => match command.op.value() {
                Some(value) => self.record_command(server, *index, value),
                None => Err(Cause::WrongCommand
                    .because(format!("S{} delivered a command that the tester never submitted", server + 1))),
            },
            Output::Snapshot { index, data, .. } => {
                let last = self.last[server];
                if !self.course_only && (*index < last || *index == last && !may_repeat) {
                    let why =
                        format!("S{} delivered a snapshot up to {index} after index {last}", server + 1);
                    return Err(OUT_OF_ORDER.extra_because(why));
                }
                self.record_snapshot(server, *index, data)
            }
            // The other outputs deliver nothing to the tester.
            _ => Ok(()),
        }
        .map(|()| true)
    }

    /// Returns true if MIT's tester takes no notice of a command at this index.
    fn is_ignored(&self, server: usize, index: Index) -> bool {
        match self.order {
            Order::NoGaps => index == 0,
            Order::IgnoresRepeats => index <= self.last[server],
            Order::Consecutive => false,
        }
    }

    /// Checks and records a command that a server delivers. The error says what is wrong with it.
    fn record_command(&mut self, server: usize, index: Index, command: &Text) -> Result<(), UnmetCondition> {
        let name = server + 1;
        let expected = self.last[server] + 1;
        let is_allowed = self.order != Order::Consecutive && index <= self.highest[server] + 1;
        if index != expected && !(is_allowed && self.course_only) {
            let mut why =
                format!("S{name} delivered index {index}; it should have delivered index {expected}");
            if is_allowed && index < expected {
                why += ". An old index is harmless only if the service ignores it, as the course's tester does here";
            }
            return Err(UnmetCondition { cause: OUT_OF_ORDER, is_extra: is_allowed, why });
        }
        match self.at(index) {
            Some(agreed) if agreed != command => {
                return Err(DISAGREEMENT.because(format!(
                    "at index {index} S{name} delivered {command}, but another had delivered {agreed}"
                )));
            }
            Some(_) => {}
            None => self.agreed.push(command.clone()),
        }
        self.last[server] = index;
        self.highest[server] = self.highest[server].max(index);
        Ok(())
    }

    /// Records that a server boots. It continues after its snapshot, or begins with the first index if it has
    /// no snapshot.
    pub(super) fn booted(
        &mut self,
        server: usize,
        snapshot: Option<&Snapshot>,
    ) -> Result<(), UnmetCondition> {
        self.last[server] = 0;
        snapshot.map_or(Ok(()), |snapshot| self.record_snapshot(server, snapshot.index, &snapshot.data))
    }

    /// Checks and records a snapshot, which replaces the commands that a server delivered. It must contain
    /// every command up to its index.
    fn record_snapshot(&mut self, server: usize, index: Index, data: &Bytes) -> Result<(), UnmetCondition> {
        let name = server + 1;
        // The tester's snapshots contain their last index, and then every command from index 1 on.
        let Some((upto, commands)) = tester::read(data) else {
            return Err(Cause::WrongSnapshot
                .because(format!("the snapshot of S{name} up to {index} is not one that the tester took")));
        };
        if upto != index || commands.len() as u64 != index {
            return Err(Cause::WrongSnapshot.because(format!(
                "the snapshot of S{name} up to {index} says {upto} and holds {} commands",
                commands.len()
            )));
        }
        for (index, command) in (1..).zip(commands) {
            match self.at(index) {
                Some(agreed) if *agreed != command => {
                    return Err(DISAGREEMENT.because(format!(
                        "the snapshot of S{name} has {command} at index {index}, where {agreed} was delivered"
                    )));
                }
                Some(_) => {}
                None => self.agreed.push(command),
            }
        }
        self.last[server] = index;
        self.highest[server] = self.highest[server].max(index);
        Ok(())
    }

    pub(super) fn committed(&self, index: Index) -> usize {
        self.highest.iter().filter(|&&highest| highest >= index).count()
    }

    pub(super) fn at(&self, index: Index) -> Option<&Text> {
        self.agreed.get(usize::try_from(index.checked_sub(1)?).ok()?)
    }

    /// Returns all delivered commands, from index 1.
    pub(super) fn all(&self) -> &[Text] {
        &self.agreed
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use splitbrain::node::NodeId;
    use splitbrain::protocols::kv::{Op, Session};
    use splitbrain::protocols::raft::log::Term;

    /// Lets one server deliver these indexes. Returns none if that is allowed, and else whether only a
    /// condition of ours forbids it.
    fn is_extra(order: Order, course_only: bool, indexes: &[Index]) -> Option<bool> {
        let mut deliveries = Deliveries::new(1, order, course_only);
        indexes.iter().find_map(|&index| {
            let op = Op::Put { key: Text::default(), value: format!("{index}").into() };
            let command = Command { session: Session::new(NodeId(0), 0), number: 0, op };
            let unmet =
                deliveries.record_output(0, &Output::Apply { index, term: Term(1), command }, true).err()?;
            Some(unmet.is_extra)
        })
    }

    #[test]
    fn a_repeat_fails_the_courses_test_only_with_snapshots_since_2022_and_a_gap_always() {
        for (order, is_allowed) in
            [(Order::NoGaps, true), (Order::IgnoresRepeats, true), (Order::Consecutive, false)]
        {
            assert_eq!(is_extra(order, false, &[1, 2, 3]), None);
            assert_eq!(is_extra(order, false, &[1, 2, 2, 3]), Some(is_allowed), "{order:?}");
            assert_eq!(is_extra(order, true, &[1, 2, 2, 3]).is_none(), is_allowed, "{order:?}");
            for course_only in [false, true] {
                assert_eq!(is_extra(order, course_only, &[1, 3]), Some(false), "{order:?}");
            }
        }
    }
}
