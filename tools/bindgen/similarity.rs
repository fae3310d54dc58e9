//! Orders pieces of code so that each follows those with which it shares the most sequences of bytes.

use std::collections::HashMap;

/// The length of the sequences that are compared.
const SEQUENCE: usize = 6;
/// A sequence that is in more pieces is within gzip's reach in any order.
const MAX_OWNERS: usize = 64;
/// A piece of this many bytes halves the weight of all that came before it.
const HALVING_BYTES: f64 = 16_000.0;

/// Returns the indexes of the pieces in their new order.
pub fn order(pieces: &[&[u8]]) -> Vec<usize> {
    let mut owners: HashMap<&[u8], Vec<usize>> = HashMap::new();
    let mut sequences = vec![Vec::new(); pieces.len()];
    for (index, piece) in pieces.iter().enumerate() {
        for sequence in piece.windows(SEQUENCE) {
            let owners = owners.entry(sequence).or_default();
            if owners.last() != Some(&index) {
                owners.push(index);
                sequences[index].push(sequence);
            }
        }
    }

    // A piece's score is the share of its sequences that were placed lately. Rare sequences weigh more.
    let mut scores = vec![0.0_f64; pieces.len()];
    let mut left: Vec<usize> = (0..pieces.len()).collect();
    let mut order = Vec::new();
    while let Some(best) = (0..left.len()).max_by(|&a, &b| scores[left[a]].total_cmp(&scores[left[b]])) {
        let next = left.remove(best);
        order.push(next);

        let decay = HALVING_BYTES / (HALVING_BYTES + pieces[next].len() as f64);
        scores.iter_mut().for_each(|score| *score *= decay);
        let shared = sequences[next].iter().map(|sequence| &owners[sequence]);
        for owners in shared.filter(|owners| owners.len() <= MAX_OWNERS) {
            for &owner in owners {
                scores[owner] += 1.0 / (owners.len() * sequences[owner].len()) as f64;
            }
        }
    }
    order
}
