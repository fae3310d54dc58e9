//! Configurations: which group serves which shard.

use crate::protocols::kv::text::Text;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::cmp::Reverse;
use serde::Serialize;

/// A shard's number, from 0.
pub type Shard = u8;

/// A group's number, from 1.
pub type Group = u8;

/// The number of shards.
pub const SHARDS: u8 = 12;

/// The number of replicas in a group.
pub const GROUP_SIZE: u16 = 3;

/// The key of the configuration that users follow, in the store of configurations.
pub const CURRENT: &str = "current";

/// The key of the configuration that controllers move the shards to. A change is *open* while its number is
/// above the current one.
pub(crate) const NEXT: &str = "next";

/// Returns the shard of a key: its 32-bit FNV-1a hash, modulo the number of shards.
pub fn shard_of(key: &Text) -> Shard {
    let hash = key
        .as_str()
        .bytes()
        .fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    (hash % u32::from(SHARDS)) as Shard
}

/// An assignment of all shards to groups. The groups that have a shard are its *members*.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Configuration {
    /// Its number. Each change adds one.
    pub number: u64,
    /// The group of each shard.
    pub owners: [Group; SHARDS as usize],
}

impl Configuration {
    /// The configuration with which a cluster begins: group 1 has all shards.
    pub const FIRST: Configuration = Configuration { number: 1, owners: [1; SHARDS as usize] };

    /// Returns the group of a shard.
    pub fn owner(&self, shard: Shard) -> Group {
        self.owners[usize::from(shard)]
    }

    /// Returns the members, in order.
    pub fn members(&self) -> Vec<Group> {
        (1..=SHARDS).filter(|group| self.owners.contains(group)).collect()
    }

    /// Returns the shards that have another group in `next`, in order.
    pub fn moves_to(&self, next: &Configuration) -> impl Iterator<Item = Shard> {
        (0..SHARDS).filter(|&shard| self.owner(shard) != next.owner(shard))
    }

    /// Returns the next configuration, in which `group` is a member too; none if it is one already.
    pub fn with(&self, group: Group) -> Option<Configuration> {
        let mut members = self.members();
        members.push(group);
        (!self.owners.contains(&group)).then(|| self.balanced(&members))
    }

    /// Returns the next configuration, in which `group` has no shard; none if it has none now, or is the only
    /// member.
    pub fn without(&self, group: Group) -> Option<Configuration> {
        let mut members = self.members();
        members.retain(|&member| member != group);
        (self.owners.contains(&group) && !members.is_empty()).then(|| self.balanced(&members))
    }

    /// Returns the next configuration, in which the numbers of shards of `members` differ by at most one. As
    /// few shards as possible move.
    fn balanced(&self, members: &[Group]) -> Configuration {
        let mut owners = self.owners;
        loop {
            let count = |group: Group| owners.iter().filter(|&&owner| owner == group).count();
            let poorest = members.iter().copied().min_by_key(|&group| count(group)).unwrap_or(1);
            let richest = members.iter().copied().min_by_key(|&group| Reverse(count(group))).unwrap_or(1);
            let orphan = owners.iter().position(|owner| !members.contains(owner));
            let surplus = owners
                .iter()
                .rposition(|&owner| owner == richest)
                .filter(|_| count(richest) > count(poorest) + 1);
            match orphan.or(surplus) {
                Some(shard) => owners[shard] = poorest,
                None => return Configuration { number: self.number.saturating_add(1), owners },
            }
        }
    }

    /// Encodes the configuration for the store of configurations: its number, then the group of each shard,
    /// as in `2: 1 1 2 …`.
    pub fn text(&self) -> Text {
        let owners: Vec<String> = self.owners.iter().map(|owner| format!("{owner}")).collect();
        format!("{}: {}", self.number, owners.join(" ")).into()
    }

    /// Decodes the result of [`Configuration::text`]; none for any other text.
    pub(crate) fn of_text(text: &Text) -> Option<Configuration> {
        let (number, owners) = text.as_str().split_once(": ")?;
        let owners: Vec<Group> = owners.split(' ').map(|owner| owner.parse().ok()).collect::<Option<_>>()?;
        Some(Configuration { number: number.parse().ok()?, owners: owners.try_into().ok()? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn groups_join_and_leave_with_even_shares_and_only_their_own_shards_move() {
        let mut now = Configuration::FIRST;
        for (group, joins) in (2..=10).map(|group| (group, true)).chain((1..=9).map(|group| (group, false))) {
            let next = if joins { now.with(group) } else { now.without(group) }.unwrap();
            let share = |member: Group| next.owners.iter().filter(|&&owner| owner == member).count();
            let shares: Vec<usize> = next.members().into_iter().map(share).collect();
            assert!(shares.iter().max().unwrap() - shares.iter().min().unwrap() <= 1, "{next:?}");
            assert_eq!((next.number, next.owners.contains(&group)), (now.number + 1, joins));
            assert!(now.moves_to(&next).all(|shard| [now.owner(shard), next.owner(shard)].contains(&group)));
            assert_eq!(Configuration::of_text(&next.text()), Some(next));
            now = next;
        }
        assert_eq!([now.with(10), now.without(10), now.without(1)], [None; 3]);
    }
}
