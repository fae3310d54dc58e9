//! Finds the two ends of a message in the lines of two servers.

use super::timed::Timed;
use crate::model::fact::{Fact, Kind, Message};
use std::collections::{BTreeMap, VecDeque};

/// Of several equal messages, those sent more than this many microseconds before one arrives are taken to be
/// lost.
const MAX_MESSAGE_DELAY: u64 = 50_000;

/// A fact's place among the streams of a part.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FactIndex {
    pub(crate) stream: usize,
    pub(crate) index: usize,
}

impl FactIndex {
    pub(crate) fn of<'a>(self, streams: &'a [&mut [Timed]]) -> &'a Timed {
        &streams[self.stream][self.index]
    }
}

/// The fields by which the lines of the sender and of the receiver of a message are matched.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct MessageKey {
    from: u32,
    /// `None` for the request of a candidate to all others.
    to: Option<u32>,
    message: Message,
    term: Option<u64>,
    index: Option<u64>,
}

impl MessageKey {
    fn new(from: u32, to: Option<u32>, message: Message, fact: &Fact) -> MessageKey {
        let index = fact.index.get().filter(|_| !matches!(message, Message::Vote | Message::VoteReply));
        MessageKey { from, to, message, term: term(fact), index }
    }

    fn sent_by(fact: &Fact) -> Option<MessageKey> {
        match fact.kind {
            Kind::Sends | Kind::Votes | Kind::Refuses => {
                Some(MessageKey::new(fact.server, Some(fact.other?), fact.message?, fact))
            }
            Kind::Stands => fact.term.map(|_| MessageKey::new(fact.server, None, Message::Vote, fact)),
            _ => None,
        }
    }

    /// A vote also tells that its request has arrived.
    fn received_by(fact: &Fact) -> Option<MessageKey> {
        let message = match fact.kind {
            Kind::Receives | Kind::Counts => fact.message?,
            Kind::Votes | Kind::Refuses => Message::Vote,
            _ => return None,
        };
        Some(MessageKey::new(
            fact.other.filter(|&other| other != fact.server)?,
            Some(fact.server),
            message,
            fact,
        ))
    }

    fn to_all(self) -> MessageKey {
        MessageKey { to: None, ..self }
    }
}

fn term(fact: &Fact) -> Option<u64> {
    fact.message_term.get().or(fact.term)
}

/// Returns pairs of facts of which the first must have happened before the second.
pub(crate) fn causal_pairs(streams: &[&mut [Timed]]) -> Vec<(FactIndex, FactIndex)> {
    let fact_indexes = streams
        .iter()
        .enumerate()
        .flat_map(|(stream, facts)| (0..facts.len()).map(move |index| FactIndex { stream, index }));
    let term = |fact_index: &FactIndex| term(&fact_index.of(streams).fact);
    let mut fact_indexes: Vec<_> = fact_indexes
        .filter(|fact_index| term(fact_index).is_some() && !fact_index.of(streams).fact.inferred)
        .collect();
    fact_indexes.sort_by_key(term);
    fact_indexes
        .chunk_by(|a, b| term(a) == term(b))
        .flat_map(|fact_indexes| causal_pairs_in_term(streams, fact_indexes))
        .collect()
}

fn causal_pairs_in_term(streams: &[&mut [Timed]], fact_indexes: &[FactIndex]) -> Vec<(FactIndex, FactIndex)> {
    let all = || fact_indexes.iter().map(|&fact_index| (fact_index, &fact_index.of(streams).fact));
    let (mut sent, mut wins) = (BTreeMap::new(), BTreeMap::new());
    for (fact_index, fact) in all() {
        // Heartbeats are all alike: if the line of the first is lost, a later one would be taken for it.
        let is_distinct = |key: &MessageKey| {
            key.term.is_some() && (key.message <= Message::VoteReply || key.index > Some(0))
        };
        if let Some(key) = MessageKey::sent_by(fact).filter(is_distinct) {
            sent.entry(key).or_insert(fact_index);
        }
        if let (Kind::Leads, Some(term)) = (fact.kind, fact.term) {
            wins.entry((fact.server, term)).or_insert(fact_index);
        }
    }
    let cause = |fact: &Fact| match MessageKey::received_by(fact) {
        Some(key) => sent.get(&key).or_else(|| sent.get(&key.to_all())),
        None => wins.get(&(fact.other.filter(|_| fact.kind == Kind::Follows)?, fact.term?)),
    };
    all().filter_map(|(fact_index, fact)| Some((*cause(fact)?, fact_index))).collect()
}

/// Gives each fact that receives a message the earlier fact that sent it.
pub(crate) fn link(facts: &mut [Fact]) {
    let mut in_flight: BTreeMap<MessageKey, VecDeque<u32>> = BTreeMap::new();
    // Both ends of a message have one term. Going term by term keeps few messages in flight.
    let is_end = |fact: &Fact| fact.message.is_some() || fact.kind == Kind::Stands;
    let mut ends: Vec<usize> = (0..facts.len()).filter(|&index| is_end(&facts[index])).collect();
    ends.sort_by_key(|&index| term(&facts[index]));
    let mut last_term = None;
    for index in ends {
        let fact = facts[index];
        if std::mem::replace(&mut last_term, term(&fact)) != last_term {
            in_flight.clear();
        }
        if let Some(key) = MessageKey::received_by(&fact) {
            facts[index].cause = match in_flight.get_mut(&key) {
                Some(queue) => {
                    while queue.len() > 1 && facts[queue[0] as usize].at + MAX_MESSAGE_DELAY < fact.at {
                        queue.pop_front();
                    }
                    queue.pop_front()
                }
                // If no line tells of the request itself, the line in which the candidate stands is taken for
                // it, once for each voter.
                None => in_flight.get(&key.to_all()).and_then(|queue| queue.back().copied()).inspect(
                    |&candidacy| {
                        facts[candidacy as usize].message = Some(Message::Vote);
                        in_flight.insert(key, VecDeque::new());
                    },
                ),
            };
        }
        if let Some(key) = MessageKey::sent_by(&fact) {
            in_flight.entry(key).or_default().push_back(index as u32);
        }
    }
}
