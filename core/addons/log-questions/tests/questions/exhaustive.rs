//! A model of three servers, written from Figure 2 and explored in every order of its steps. It shares no code with the answers.

use super::*;
use std::collections::{HashMap, HashSet};

#[derive(Clone, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
struct Server {
    log: Vec<u64>,
    term: u64,
    leads: bool,
}

/// Sorted, because the servers are interchangeable.
type State = [Server; 3];

fn would_vote(voter: &Server, candidate: &Server) -> bool {
    if voter.log.last() == candidate.log.last() {
        voter.log.len() <= candidate.log.len()
    } else {
        voter.log.last() < candidate.log.last()
    }
}

fn successors(state: &State, max_term: u64, max_length: usize) -> Vec<State> {
    let mut all = Vec::new();
    let mut step = |change: &dyn Fn(&mut State)| {
        let mut next = state.clone();
        change(&mut next);
        next.sort();
        all.push(next);
    };
    for (a, one) in state.iter().enumerate() {
        step(&|next| next[a].leads = false);
        if !one.leads && one.term < max_term {
            step(&|next| next[a].term += 1);
        }
        if one.leads && one.log.len() < max_length {
            step(&|next| next[a].log.push(one.term));
        }
        for (b, other) in
            state.iter().enumerate().filter(|(b, other)| *b != a && !other.leads && other.term <= one.term)
        {
            if one.term < max_term && would_vote(other, one) {
                step(&|next| {
                    (next[a].leads, next[a].term, next[b].term) = (true, one.term + 1, one.term + 1)
                });
            }
            let matched = one.log.iter().zip(&other.log).take_while(|(x, y)| x == y).count();
            if one.leads && matched < one.log.len() {
                step(&|next| (next[b].term, next[b].log) = (one.term, one.log[..=matched].into()));
            }
        }
    }
    all
}

fn reachable(max_length: usize) -> HashSet<State> {
    let (mut seen, mut open) = (HashSet::from([State::default()]), vec![State::default()]);
    while let Some(state) = open.pop() {
        open.extend(successors(&state, 3, max_length).into_iter().filter(|next| seen.insert(next.clone())));
    }
    seen
}

fn bit(index: usize, term: u64) -> u64 {
    1 << (8 * index as u64 + term)
}

/// The entries that some log has in every future of up to five terms.
fn always_kept(state: &State, known: &mut HashMap<State, u64>) -> u64 {
    known.get(state).copied().unwrap_or_else(|| {
        let held = state
            .iter()
            .flat_map(|one| (1..).zip(&one.log))
            .fold(0, |all, (index, &term)| all | bit(index, term));
        let kept = successors(state, 5, 4)
            .iter()
            .filter(|&next| next != state)
            .fold(held, |kept, next| kept & always_kept(next, known));
        known.insert(state.clone(), kept);
        kept
    })
}

fn drawing_of(state: &State) -> Drawing {
    let row = |Server { log, term, leads }: &Server| {
        format!("{log:?} term {term} {}", if *leads { "leader" } else { "" })
    };
    draw(&state.each_ref().map(row).join("/"))
}

/// Every state with up to three terms and three entries in which each log is in order.
fn small_states() -> Vec<State> {
    let mut servers = Vec::new();
    for code in 0..512 {
        let log: Vec<u64> =
            [code & 3, code >> 2 & 3, code >> 4 & 3].into_iter().filter(|&term| term > 0).collect();
        servers.push(Server { log, term: code >> 6 & 3, leads: code >> 8 == 1 });
    }
    servers.retain(|one| one.log.is_sorted() && one.log.last() <= Some(&one.term));
    servers.sort();
    servers.dedup();
    let triples = (0..servers.len()).flat_map(|c| (0..=c).flat_map(move |b| (0..=b).map(move |a| [a, b, c])));
    triples.map(|triple| triple.map(|at| servers[at].clone())).collect()
}

#[test]
fn a_small_state_can_arise_exactly_if_the_model_reaches_it() {
    // On the way, a log may be longer than three entries.
    let reached = reachable(5);
    for state in small_states().into_iter().step_by(stride()) {
        let drawing = drawing_of(&state);
        assert_eq!(can_arise(&drawing), Some(reached.contains(&state)), "{drawing}");
    }
}

#[test]
fn the_winners_and_the_safe_entries_are_those_of_the_model() {
    let mut known = HashMap::new();
    let mut states = Vec::from_iter(reachable(3));
    states.sort();
    for state in states.into_iter().step_by(stride()) {
        let (drawing, kept) = (drawing_of(&state), always_kept(&state, &mut known));
        for (server, candidacy) in state.iter().zip(drawing.candidacies()) {
            assert_eq!(
                candidacy.wins,
                state.iter().filter(|voter| would_vote(voter, server)).count() >= 2,
                "{drawing}"
            );
            for (index, term) in (1..).zip(&server.log) {
                let expected = if kept & bit(index, *term) == 0 { Safety::CanBeLost } else { Safety::Safe };
                assert!(entries(&drawing, expected).contains(&(index, *term)), "{drawing}{index} {term}");
            }
        }
        play_all(&drawing);
    }
}
