//! State machine safety: all servers apply the same command at an index.

use super::harmless_cause::{HarmlessCause, of_two_clusters, of_two_tests};
use super::{Cause, Check};
use crate::model::fact::{Kind, Part};
use std::collections::BTreeMap;

const OTHER_COMMAND: Cause = Cause {
    rule: "current-term-commit",
    story: "raft/figure-8-rule-off",
    advice: "If a term has two leaders, fix that first. Then check that a leader counts replicas only for entries of its own term, that a vote \
             needs a log that is as up to date as the voter's, and that a follower commits only entries that the request has verified.",
};

pub(super) fn check(part: &Part, harmless_cause: Option<HarmlessCause>) -> Check {
    let (mut check, mut firsts) = (Check::of(part), BTreeMap::new());
    for (later, fact) in part.facts.iter().enumerate() {
        let (Kind::Applies, Some(index), Some(entry)) = (fact.kind, fact.index.get(), fact.entry.get())
        else {
            continue;
        };
        let earlier = *firsts.entry(index).or_insert(later);
        let first = &part.facts[earlier];
        check.seen += usize::from(earlier != later);
        if first.entry.get() != Some(entry) {
            // Once two servers differ they go on differing, so each server is one subject.
            check.add(
                part,
                (fact.server, 0),
                harmless_cause
                    .or((first.is_pointer || fact.is_pointer).then_some(HarmlessCause::Pointer))
                    .or_else(|| of_two_clusters(part, first.server, fact.server))
                    .or_else(|| of_two_tests(part, [earlier, later])),
                [earlier, later],
                || {
                    let (one, other) = (part.server(first.server), part.server(fact.server));
                    let who =
                        if first.server == fact.server { one.into() } else { format!("{one} and {other}") };
                    (format!("{who} applied different commands at index {index}"), OTHER_COMMAND)
                },
            );
        }
    }
    check
}
