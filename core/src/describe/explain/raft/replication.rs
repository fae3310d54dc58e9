//! The checks of AppendEntries and of its reply, and those of a leader before it commits.

use super::{View, Views, check_reply_term, check_request_term, deleted_entries, is_leader, note};
use crate::cluster::nodes::phrases::entries as name_entries;
use crate::cluster::nodes::server::members::{known_holders, progress_of};
use crate::describe::explain::draft::{Draft, Question};
use crate::describe::explain::explanation::CheckCode;
use crate::describe::majority::Tally;
use crate::node::NodeId;
use crate::protocols::kv::Command;
use crate::protocols::raft::{Appended, Index, Log, Message, Note, Rule, Term};
use alloc::format;
use alloc::string::String;

pub(super) fn check_request(draft: &mut Draft<'_>, views: Views<'_>, request: &Message<Command>) {
    let &Message::AppendEntries { term, prev_log_index, prev_log_term, ref entries, leader_commit, .. } =
        request
    else {
        return;
    };
    let has_entries = entries.last_index() > prev_log_index;

    check_request_term(draft, views, term, Note::EntriesRefusedStaleTerm);
    draft.stop_at(note(Note::EntriesFromSecondLeader));

    let question = has_previous_entry(&views.before.log, prev_log_index, prev_log_term)
        .fails_with(note(Note::EntriesRefusedTooShort))
        .fails_with(note(Note::EntriesRefusedConflict))
        .rule(Rule::LogConsistencyCheck);
    draft.check(if has_entries { question } else { question.rule(Rule::HeartbeatsChecked) });

    let deletes = deleted_entries(draft.step, draft.applied).is_some();
    if has_entries || deletes {
        // Without this rule a follower deletes entries whether they conflict or not.
        let has_conflict = deletes && !draft.is_off(Rule::TruncateOnlyOnConflict);
        let question = has_no_conflict(&draft.own_name(), &views.before.log, entries, prev_log_index);
        draft.check(question.rule(Rule::TruncateOnlyOnConflict).fails_if(has_conflict).branches());
    }

    let last_confirmed = prev_log_index.max(entries.last_index());
    draft
        .check(can_commit(views.before, leader_commit, last_confirmed).fails_if(!views.commits()).optional());
    draft.rules(&[Rule::CommitOnlyVerified, Rule::ApplyOnlyCommitted, Rule::BatchesMoveOn]);
}

fn has_previous_entry(log: &Log<Command>, index: Index, term: Term) -> Question {
    let own_term = log.term_at(index);
    let facts = match own_term {
        _ if index == 0 => "prevLogIndex is 0, so no entry has to match".into(),
        _ if index < log.base_index() => format!("its snapshot goes up to entry {}", log.base_index()),
        Some(own_term) => format!("its entry {index} has term {own_term}"),
        None if log.last_index() == 0 => "its log is empty".into(),
        None => format!("its log ends at entry {}", log.last_index()),
    };
    let question = match index {
        0 => "Does its log match up to prevLogIndex?".into(),
        _ => format!("Does it have entry {index}, of term {term}?"),
    };

    let question = Question::new(CheckCode::PreviousEntry, question, facts)
        .value("prevLogIndex", index)
        .value("prevLogTerm", term)
        .value("ownLastIndex", log.last_index());
    match own_term {
        Some(own_term) => question.value("ownTerm", own_term),
        None => question,
    }
}

fn has_no_conflict(
    name: &str,
    log: &Log<Command>,
    entries: &Log<Command>,
    prev_log_index: Index,
) -> Question {
    let ask = |facts: String| {
        Question::new(CheckCode::NoConflict, format!("Do {name}'s entries agree with the new ones?"), facts)
    };
    let first = prev_log_index.max(log.base_index()) + 1;
    let last = log.last_index().min(entries.last_index());

    let terms_at = |index| Some((index, log.term_at(index)?, entries.term_at(index)?));
    match (first..=last).filter_map(terms_at).find(|(_, ours, theirs)| ours != theirs) {
        Some((index, ours, theirs)) => {
            let question =
                ask(format!("its entry {index} has term {ours}, and the leader's has term {theirs}"));
            question.value("index", index).value("ownTerm", ours).value("newTerm", theirs)
        }
        None if first <= last => ask(format!("the terms of {} are the same", name_entries(first, last))),
        None if entries.last_index() <= prev_log_index => ask("the request has no entries".into()),
        None => ask("its log holds none of their indexes".into()),
    }
}

fn can_commit(view: &View, leader_commit: Index, last_confirmed: Index) -> Question {
    let mut facts = format!("leaderCommit is {leader_commit}, and its commitIndex is {}", view.commit_index);
    if last_confirmed < leader_commit {
        facts += &format!("; the request confirms its log only up to index {last_confirmed}");
    }
    Question::new(CheckCode::LeaderCommit, "Can it commit more?", facts)
        .value("leaderCommit", leader_commit)
        .value("commitIndex", view.commit_index)
}

pub(super) fn check_reply(
    draft: &mut Draft<'_>,
    views: Views<'_>,
    follower: NodeId,
    reply: &Message<Command>,
) {
    let &Message::AppendReply { term, prev_log_index, ref outcome, .. } = reply else { return };

    check_reply_term(draft, views, term, Note::AppendReplyOfOtherTerm);
    draft.check(is_leader(views.before).fails_with(note(Note::AppendReplyAfterLeading)));
    draft.stop_at(note(Note::AppendReplyFromStranger));

    let name = draft.name(follower);
    let facts = match *outcome {
        Appended::Match(index) => {
            draft.rules(&[Rule::MatchFromRequest]);
            return check_match(draft, views, follower, index);
        }
        Appended::TooShort { last_index: 0 } => format!("{name}'s log is empty"),
        Appended::TooShort { last_index } => format!("{name}'s log ends at entry {last_index}"),
        Appended::Conflict { term, .. } => format!("{name}'s entry {prev_log_index} has term {term}"),
        Appended::Stale => return,
    };
    let Some(known) = progress_of(views.before, follower) else { return };
    let (next_index, match_index) = (known.next_index, known.match_index);
    let facts = format!("{facts}; for {name}, nextIndex is {next_index} and matchIndex is {match_index}");
    let question = format!("Is the refusal of prevLogIndex {prev_log_index} news?");
    let question = Question::new(CheckCode::OpenRefusal, question, facts)
        .value("prevLogIndex", prev_log_index)
        .value("nextIndex", known.next_index)
        .value("matchIndex", known.match_index);
    draft.check(question.fails_with(note(Note::RefusalSettled)).fails_with(note(Note::SnapshotStillMissing)));
    draft.rules(&[Rule::FastBackup]);
}

/// Adds the checks of a leader whose follower has confirmed its log up to `index`.
pub(super) fn check_match(draft: &mut Draft<'_>, views: Views<'_>, follower: NodeId, index: Index) {
    draft.stop_at(note(Note::MatchBeyondLog));
    let match_index = |view| progress_of(view, follower).map_or(0, |known| known.match_index);
    let (old, new) = (match_index(views.before), match_index(views.after));

    let name = draft.name(follower);
    let facts = format!("{name} confirms index {index}, and matchIndex[{name}] is {old}");
    let question = Question::new(CheckCode::NewMatch, "Does the reply confirm new entries?", facts)
        .value("index", index)
        .value("matchIndex", old);
    draft.check(question.fails_if(new <= old).optional());

    if views.commits() {
        check_commit(draft, views, views.after.commit_index);
    } else if new > old.max(views.before.commit_index) {
        check_commit(draft, views, new);
    }
}

/// Adds the two conditions of Figure 2 for committing the entry at `index`.
pub(super) fn check_commit(draft: &mut Draft<'_>, views: Views<'_>, index: Index) {
    let Some(leader) = draft.step.node() else { return };
    let members = draft.roster.members_in(Some(&views.before.log));
    let holders = known_holders(views.after, leader, index);
    let tally = Tally::of(&members, &holders);

    // A leader that does not commit leaves no note, so its own count shows which condition has stopped it.
    let facts = format!("it counts {tally}");
    let question = Question::new(
        CheckCode::MajorityOfReplicas,
        format!("Does it know that a majority holds entry {index}?"),
        facts,
    )
    .value("index", index)
    .value("replicas", holders.len() as u64);
    let is_too_few = !views.commits() && !tally.is_majority() && !draft.is_off(Rule::MajorityToCommit);
    draft.check(question.rule(Rule::MajorityToCommit).fails_if(is_too_few));
    draft.rules(&[Rule::MajorityIsEnough, Rule::BothMajorities, Rule::CommitPastOlderTerms]);

    let (Some(term), current) = (views.before.log.term_at(index), views.before.current_term) else { return };
    let facts = format!("it has term {term}, and {} leads term {current}", draft.own_name());
    let question = Question::new(CheckCode::OwnTerm, format!("Is entry {index} of its own term?"), facts)
        .value("term", term)
        .value("currentTerm", current);
    let is_held_back = !views.commits() && term != current && !draft.is_off(Rule::CurrentTermCommit);
    draft.check(question.rule(Rule::CurrentTermCommit).fails_if(is_held_back));
}
