//! The profiles with newer settings, and the list of all profiles, which ends with them.

mod costs;
mod paper;

pub use costs::{BATCHING, CONCURRENT, REGIONS, UNSAVED};
pub use paper::{LONG_POLLS, PAPER, PAPER_STANDBYS, PLACEMENT};

use super::{Profile, SWARM, WITHOUT_SWITCH};
use crate::cluster::Config;
use crate::swarm::rng::Rng;

/// All profiles.
pub const ALL: &[&Profile] = &{
    let mut all = [&SWARM; WITHOUT_SWITCH.len() + WITH_SWITCH.len()];
    let (first, rest) = all.split_at_mut(WITHOUT_SWITCH.len());
    first.copy_from_slice(WITHOUT_SWITCH);
    rest.copy_from_slice(WITH_SWITCH);
    all
};

const WITH_SWITCH: &[&Profile] =
    &[&NO_OPS, &BATCHING, &UNSAVED, &CONCURRENT, &REGIONS, &LONG_POLLS, &PAPER, &PAPER_STANDBYS, &PLACEMENT];

/// Like [`SWARM`], with leaders that begin their terms with a no-op entry.
pub const NO_OPS: Profile = Profile { name: "no-ops", no_op: true, ..SWARM };

impl Profile {
    /// Sets the newer settings of `config`: some as this profile has them, and the costs by random draws.
    pub(in crate::swarm) fn draw_newer_settings(&self, config: &mut Config, rng: &mut Rng) {
        config.no_op = self.no_op;
        config.map_reduce = self.scheduling.unwrap_or_default();
        config.long_poll = self.scheduling.is_some();
        self.draw_costs(config, rng);
    }
}
