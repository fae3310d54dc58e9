//! Generated exercises.

use crate::safety::PlannedState;
use crate::{Drawing, Reachability, Safety};
use splitbrain::base::rng::KeyedRng;
use splitbrain::cluster::initial::ServerState;

const SERVERS: usize = 5;
const TERMS: usize = 4;

impl Drawing {
    /// Returns five logs with a conflict and an entry on a bare majority, for which each question has a
    /// definite answer. Half of the seeds give a state that cannot arise, if that is allowed.
    pub fn exercise(seed: u64, may_be_impossible: bool) -> Drawing {
        let mut draws = 0;
        let mut random_below = |bound: usize| {
            draws += 1;
            KeyedRng::new(seed).key(draws).below(bound as u32) as usize
        };
        let is_impossible = may_be_impossible && random_below(2) == 0;

        loop {
            let mut drawing = after_random_terms(&mut random_below);
            let row_to_corrupt = random_below(SERVERS);
            if !drawing.is_instructive() || drawing.servers[row_to_corrupt].log.is_empty() {
                continue;
            }

            if is_impossible {
                let log = &mut drawing.servers[row_to_corrupt].log;
                let column = random_below(log.len());
                log[column] = 1 + random_below(TERMS) as u64;
                // Decreasing terms would be too easy to spot.
                log.sort_unstable();
            }

            match drawing.reachability() {
                Reachability::Reachable { .. } if !is_impossible => return drawing,
                Reachability::Impossible { .. } if is_impossible => return drawing,
                _ => {}
            }
        }
    }

    /// Returns true if the logs have a conflict, a safe entry and an entry on a bare majority, and every
    /// entry has a definite verdict.
    fn is_instructive(&self) -> bool {
        let verdicts = self.entry_verdicts();
        let has_conflict = verdicts.windows(2).any(|pair| pair[1].columns.0 <= pair[0].columns.1);
        let has_safe_entry = verdicts.iter().any(|verdict| verdict.safety == Safety::Safe);
        let has_bare_majority =
            self.entries().iter().any(|entry| self.holders(entry).len() == self.majority());
        let is_definite = verdicts.iter().all(|verdict| verdict.safety != Safety::Unknown);
        has_conflict && has_safe_entry && has_bare_majority && is_definite
    }
}

/// Returns the logs after some terms, in each of which a random leader reaches random followers. The first
/// leader reaches all of them.
fn after_random_terms(random_below: &mut impl FnMut(usize) -> usize) -> Drawing {
    let mut planned = PlannedState {
        logs: vec![Vec::new(); SERVERS],
        terms: vec![0; SERVERS],
        majority: SERVERS / 2 + 1,
        leaders: Vec::new(),
        campaigns: Vec::new(),
    };
    while planned.campaigns.len() < TERMS {
        let leader = random_below(SERVERS);
        let appends = 1 + random_below(2);
        let reached_bits = random_below(1 << SERVERS);
        let unsent = random_below(3);

        let sent_length = (planned.logs[leader].len() + appends).saturating_sub(unsent);
        let is_first = planned.campaigns.is_empty();
        let reaches = |follower: usize, _: &[u64]| is_first || (reached_bits >> follower) & 1 == 1;
        if let Some(next) = planned.clone().lead(leader, appends, Some(sent_length), reaches) {
            planned = next;
        }
    }

    let mut servers = vec![ServerState::default(); SERVERS];
    for (server, log) in servers.iter_mut().zip(planned.logs) {
        server.log = log;
    }
    let names = (1..=SERVERS).map(|number| format!("S{number}")).collect();
    Drawing { names, servers, ..Drawing::default() }
}
