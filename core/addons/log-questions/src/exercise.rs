//! Generated exercises.

use crate::safety::Future;
use crate::{Drawing, Reachability, Safety};
use splitbrain::base::rng::KeyedRng;
use splitbrain::cluster::initial::ServerState;

const SERVERS: usize = 5;

impl Drawing {
    /// Returns five logs with a conflict and an entry on a bare majority, for which each question has a definite answer. Half of the seeds give a state that cannot arise,
    /// if that is allowed.
    pub fn exercise(seed: u64, may_be_impossible: bool) -> Drawing {
        let mut draws = 0;
        let mut below = |bound: usize| {
            draws += 1;
            KeyedRng::new(seed).key(draws).below(bound as u32) as usize
        };
        let is_impossible = may_be_impossible && below(2) == 0;
        loop {
            let mut drawing = after_random_terms(&mut below);
            let verdicts = drawing.entry_verdicts();
            let has = |safety| verdicts.iter().any(|verdict| verdict.safety == safety);
            let has_conflict = verdicts.windows(2).any(|pair| pair[1].columns.0 <= pair[0].columns.1);
            let copies = |entry: &[u64]| drawing.those(|s| drawing.servers[s].log.starts_with(entry)).len();
            let is_close = drawing.entries().into_iter().any(|entry| copies(entry) == drawing.majority());
            let log = &mut drawing.servers[below(SERVERS)].log;
            if !has_conflict || !is_close || !has(Safety::Safe) || has(Safety::Unknown) || log.is_empty() {
                continue;
            }
            if is_impossible {
                let at = below(log.len());
                log[at] = 1 + below(4) as u64;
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
}

fn after_random_terms(below: &mut impl FnMut(usize) -> usize) -> Drawing {
    let mut future = Future {
        logs: vec![Vec::new(); SERVERS],
        terms: vec![0; SERVERS],
        leaders: Vec::new(),
        campaigns: Vec::new(),
    };
    while future.campaigns.len() < 4 {
        let (leader, appends, reached) = (below(SERVERS), 1 + below(2), below(1 << SERVERS));
        let length = (future.logs[leader].len() + appends).saturating_sub(below(3));
        let is_first = future.campaigns.is_empty();
        future = future
            .clone()
            .lead(leader, appends, Some(length), |s, _| is_first || reached >> s & 1 == 1)
            .unwrap_or(future);
    }
    let mut servers = vec![ServerState::default(); SERVERS];
    servers.iter_mut().zip(future.logs).for_each(|(server, log)| server.log = log);
    Drawing { names: (1..=SERVERS).map(|n| format!("S{n}")).collect(), servers, indexes: Vec::new() }
}
