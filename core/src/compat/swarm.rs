//! Earlier names in [`crate::swarm`].

use crate::check::Verdicts;
use crate::cluster::{Member, Watch};
use crate::node::NodeId;
use crate::sim::{World, timeline::SavedRun};
use alloc::string::String;

/// The earlier name of [`rng`](crate::swarm::rng).
pub mod dice {
    pub use crate::swarm::rng::{Rng as Dice, Spans};
}

/// The earlier name of [`trigger`](crate::swarm::trigger).
pub mod moment {
    pub use crate::swarm::trigger::{Trigger as Moment, after};
}

/// The earlier name of [`recovery`](crate::swarm::recovery).
pub mod calm {
    pub use crate::swarm::recovery::{
        P99_ELECTION_TIME as MOSTLY, Recovery as Calm, StableLeader as Standing, bounds,
    };
}

/// The earlier name of [`mutation`](crate::swarm::mutation).
pub mod proof {
    pub use crate::swarm::mutation::{Budget, Evidence as Notice, MutationTest as Proof};
}

pub(crate) mod play {
    pub use crate::swarm::play::Observer as Onlooker;
}

impl crate::swarm::adversary::Adversary {
    renamed_methods! { fn is_calm(self: &Self) -> bool = is_recovering; }
}

impl crate::swarm::play::Play {
    renamed_methods! {
        fn strike(self: &mut Self, seed: u64, at: Option<NodeId>) = inject;
        fn script(self: &Self) -> SavedRun<Watch> = saved_run;
    }
}

impl crate::swarm::Run {
    renamed_methods! { fn script(self: Self) -> SavedRun<Watch> = saved_run; }
}

impl crate::swarm::recovery::Recovery {
    renamed_methods! { fn judge(self: &mut Self, world: &World<Member>, verdicts: &mut Verdicts) = check; }
}

impl crate::swarm::mutation::MutationTest {
    renamed_methods! { fn told(self: &Self, spent: u64) -> String = describe; }
}
