//! Earlier names in [`crate::cluster::member`].

pub use crate::cluster::member::{KindCheckers as Judges, phrases as words};
pub use crate::protocols::two_phase_commit;

use crate::cluster::member::phrases::{Names, Sentence};
use crate::cluster::{Kind, Member};
use crate::node::NodeId;
use crate::sim::Step;

impl Kind {
    renamed_methods! {
        fn tell(self: Self, step: &Step<Member>, node: NodeId, names: Names<'_>) -> Option<Sentence> = describe;
    }
}
