//! Checks of a server's log: it matches the other logs, its terms are in order, and it loses no entry that is
//! committed or, on a leader, its own.
//!
//! In all functions `past` is the longest log that any server has applied. It has the hashes of the entries
//! that a server has replaced by a snapshot, because a snapshot contains only applied entries. `terms` has,
//! for each term, the one log that contains all entries of the term.

use super::super::{Property, Server, Verdicts};
use super::past::Past;
use super::terms::Terms;
use super::{describe_entries, leads};
use crate::node::NodeId;
use crate::protocols::raft::log::{Command, Index, Link, Log, chain_hash};
use crate::protocols::raft::view::View;
use alloc::format;
use alloc::vec::Vec;

/// Checks Log Matching (§5.3) for the new entries of a server's log, and that their terms never fall. Extends
/// the logs in `terms` with them. `before` is the server's log before the step; none if the server was down.
/// Only the leader of a term creates entries of that term, in the order of their indexes. So each entry is
/// either on the log in `terms`, or is the next one to extend it. The hashes of new entries are computed
/// again, so that later the hashes in a node's view can be compared in place of its entries.
pub(super) fn check<C: Command>(
    terms: &mut Terms<C>,
    past: &Past<C>,
    server: NodeId,
    before: Option<&Log<C>>,
    after: &View<C>,
    verdicts: &mut Verdicts,
) {
    let unchecked = unchecked_links(terms, before, &after.log);
    let Some(first) = unchecked.first() else {
        return;
    };
    let mut term = after.log.term_at(first.index - 1).unwrap_or_default();
    let mut chain = after.log.chain_at(first.index - 1).unwrap_or_default();
    for (position, link) in unchecked.iter().enumerate() {
        if link.entry.term < term {
            verdicts.broken(Property::InOrder, &[server], || {
                format!(
                    "in the log of {} an entry of term {} follows one of term {term}, at index {}.",
                    Server(server),
                    link.entry.term,
                    link.index
                )
            });
        }
        term = link.entry.term;
        chain = chain_hash(chain, &link.entry);
        if chain != link.chain {
            verdicts.broken(Property::LogMatching, &[server], || {
                format!("the log of {} is not what its hash at index {} says.", Server(server), link.index)
            });
        }
        // If the last of several entries of a term is on that term's log, so are the others.
        let last_of_term = unchecked.get(position + 1).is_none_or(|next| next.entry.term != term);
        if last_of_term && !match_or_extend_term_log(terms, past, &after.log, link) {
            report_mismatch(terms, past, server, &after.log, link, verdicts);
        }
    }
}

/// Returns the links at the end of `after` that have not been checked yet, in order. A link is an entry with
/// its index and hash. Logs share links by pointer, so a link that is also in `before` or in `terms` has been
/// checked, with all before it.
fn unchecked_links<'a, C: Command>(
    terms: &Terms<C>,
    before: Option<&Log<C>>,
    after: &'a Log<C>,
) -> Vec<&'a Link<C>> {
    // True if `log` has this very link, the same in memory, at its index.
    let shares =
        |log: &Log<C>, link: &Link<C>| log.link(link.index).is_some_and(|known| core::ptr::eq(known, link));
    let mut new = Vec::new();
    for index in (after.base_index() + 1..=after.last_index()).rev() {
        let Some(link) = after.link(index) else {
            break;
        };
        let is_checked = terms.of(link.entry.term).is_some_and(|record| shares(&record.log, link))
            || before.is_some_and(|before| shares(before, link));
        if is_checked {
            break;
        }
        new.push(link);
    }
    new.reverse();
    new
}

/// Returns true if the entry in `link` agrees with the recorded log of its term. If the entry lies beyond
/// that log, and `log` continues that log, the record is extended up to the entry.
fn match_or_extend_term_log<C: Command>(
    terms: &mut Terms<C>,
    past: &Past<C>,
    log: &Log<C>,
    link: &Link<C>,
) -> bool {
    let record = terms.of_mut(link.entry.term);
    // `record.log` is the longest log seen so far that ends in an entry of this term, or the log that the
    // term's leader was elected with.
    if link.index <= record.log.last_index() {
        chain_at(past, &record.log, link.index) == Some(link.chain)
    } else if holds(past, log, &record.log) {
        record.log = log.prefix(link.index);
        true
    } else {
        false
    }
}

/// Reports that a server's log differs from the log of a term, although it has an entry of that term.
fn report_mismatch<C: Command>(
    terms: &Terms<C>,
    past: &Past<C>,
    server: NodeId,
    log: &Log<C>,
    link: &Link<C>,
    verdicts: &mut Verdicts,
) {
    let term = link.entry.term;
    let record = terms.of(term);
    let nodes: &[NodeId] = match record.and_then(|record| record.leader) {
        Some(leader) if leader != server => &[server, leader],
        _ => &[server],
    };
    verdicts.broken(Property::LogMatching, nodes, || {
        let empty = Log::new();
        let theirs = record.map_or(&empty, |record| &record.log);
        let index = first_difference(past, theirs, log).min(link.index);
        let (here, there) = describe_entries(log, theirs, index);
        format!(
            "{} shares index {} and term {term} with another log, but at index {index} it has {here} where that log has {there}.",
            Server(server),
            link.index
        )
    });
}

/// Checks that a running server loses no entry that must stay: on a leader its whole log (Leader Append-Only,
/// §5.3), on any server what it knows is committed.
pub(super) fn nothing_lost<C: Command>(
    past: &Past<C>,
    server: NodeId,
    before: &View<C>,
    after: &View<C>,
    verdicts: &mut Verdicts,
) {
    if holds(past, &after.log, &before.log) {
        return;
    }
    let index = first_difference(past, &before.log, &after.log);
    if leads(before) && leads(after) && before.current_term == after.current_term {
        verdicts.broken(Property::LeaderAppendOnly, &[server], || {
            let (was, is) = describe_entries(&before.log, &after.log, index);
            format!(
                "{} leads term {} and had {was} at index {index} of its own log; now it has {is} there.",
                Server(server),
                after.current_term
            )
        });
    }
    if index <= before.commit_index {
        verdicts.broken(Property::CommittedStays, &[server], || {
            let (was, is) = describe_entries(&before.log, &after.log, index);
            format!(
                "{} knew that entries up to index {} were committed, but where it had {was}, at index {index}, it now has \
                 {is}.",
                Server(server),
                before.commit_index
            )
        });
    }
}

/// Returns the hash of all entries of a log up to an index, if the log is long enough. For entries that a
/// snapshot has replaced, the hash comes from `past`.
pub(super) fn chain_at<C: Command>(past: &Past<C>, log: &Log<C>, index: Index) -> Option<u64> {
    log.chain_at(index)
        .or_else(|| if index < log.base_index() { past.at(index).chain_at(index) } else { None })
}

/// Returns true if `other` is a prefix of `log`, counting entries that a snapshot has replaced.
pub(super) fn holds<C: Command>(past: &Past<C>, log: &Log<C>, other: &Log<C>) -> bool {
    chain_at(past, log, other.last_index()) == Some(other.chain())
}

/// Returns true if two logs have the same entries up to an index, or if both end before it.
pub(super) fn agree_at<C: Command>(past: &Past<C>, one: &Log<C>, other: &Log<C>, index: Index) -> bool {
    index < past.first_comparable(one, other) || chain_at(past, one, index) == chain_at(past, other, index)
}

/// Returns the first index at which two logs differ or one of them ends.
pub(super) fn first_difference<C: Command>(past: &Past<C>, one: &Log<C>, other: &Log<C>) -> Index {
    // A binary search: the logs are equal up to `same`, and not up to `differ`.
    let (mut same, mut differ) = (0, one.last_index().min(other.last_index()) + 1);
    while differ - same > 1 {
        let middle = same + (differ - same) / 2;
        if agree_at(past, one, other, middle) { same = middle } else { differ = middle }
    }
    differ
}
