//! Collects the keys that a user may have meant by a key that does not occur.

use splitbrain::base::edit_distance;
use std::collections::{BTreeSet, HashSet};

const KEPT: usize = 8;

/// The keys that are nearest to a wanted one, among those that were offered.
pub(super) struct NearKeys {
    wanted: String,
    seen: HashSet<String>,
    /// Each key after its distance.
    nearest: BTreeSet<(usize, String)>,
}

impl NearKeys {
    pub(super) fn to(wanted: &str) -> NearKeys {
        NearKeys { wanted: wanted.trim().to_lowercase(), seen: HashSet::new(), nearest: BTreeSet::new() }
    }

    pub(super) fn offer(&mut self, key: &str) {
        if self.seen.contains(key) {
            return;
        }
        self.seen.insert(key.to_owned());
        if let Some(distance) = distance(&self.wanted, &key.to_lowercase()) {
            self.nearest.insert((distance, key.to_owned()));
            if self.nearest.len() > KEPT {
                self.nearest.pop_last();
            }
        }
    }

    pub(super) fn into_keys(self) -> Vec<String> {
        self.nearest.into_iter().map(|(_, key)| key).collect()
    }
}

/// Ranks a key: the same letters first, then keys that begin with the wanted one or differ by a typing error,
/// then keys that contain it.
fn distance(wanted: &str, key: &str) -> Option<usize> {
    let added = key.len().saturating_sub(wanted.len());
    if key.starts_with(wanted) {
        return Some(added);
    }
    let most_errors = (wanted.chars().count() / 3).min(2);
    let errors = edit_distance(wanted, key, most_errors);
    errors.map(|errors| 3 * errors).or_else(|| key.contains(wanted).then_some(10 + added))
}
