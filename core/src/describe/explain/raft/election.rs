//! The checks of RequestVote and of its reply.

use super::{Views, check_reply_term, check_request_term, note, with_role};
use crate::cluster::nodes::phrases::Names;
use crate::describe::explain::draft::{Draft, Question};
use crate::describe::explain::explanation::CheckCode;
use crate::describe::majority::Tally;
use crate::node::NodeId;
use crate::protocols::raft::{Index, Note, Role, Rule, Term, Vote};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

pub(super) fn check_request(
    draft: &mut Draft<'_>,
    views: Views<'_>,
    candidate: NodeId,
    term: Term,
    candidate_end: (Index, Term),
) {
    draft.stop_at(note(Note::VoteRefusedLeaderHeard));
    check_request_term(draft, views, term, Note::VoteRefusedStaleTerm);
    check_vote_is_free(draft, views, candidate);

    let (own_name, candidate) = (draft.own_name(), draft.name(candidate));
    let own_end = (views.before.log.last_index(), views.before.log.last_term());
    let facts = match (describe_end(candidate_end), describe_end(own_end)) {
        (_, _) if own_end.0 == 0 && candidate_end.0 == 0 => "both logs are empty".into(),
        (theirs, ours) => format!("{candidate}'s log {theirs}, and {own_name}'s {ours}"),
    };
    let question = format!("Is {candidate}'s log at least as up to date?");
    let question = Question::new(CheckCode::LogUpToDate, question, facts)
        .value("lastLogIndex", candidate_end.0)
        .value("lastLogTerm", candidate_end.1)
        .value("ownLastIndex", own_end.0)
        .value("ownLastTerm", own_end.1);
    draft.check(question.rule(Rule::ElectionRestriction).fails_with(note(Note::VoteRefusedLogBehind)));

    if candidate_end == own_end {
        draft.rules(&[Rule::VoteForEqualLog]);
    }
}

fn check_vote_is_free(draft: &mut Draft<'_>, views: Views<'_>, candidate: NodeId) {
    // A new term clears the vote before the check. Only a vote that the server still has afterwards was kept.
    let is_kept = !views.has_new_term() || views.after.voted_for.is_some_and(|voted| voted != candidate);
    let voted_for = views.before.voted_for.filter(|_| is_kept);
    let facts = match voted_for {
        None => format!("it has not voted in term {}", views.after.current_term),
        Some(voted) if Some(voted) == draft.step.node() => "it has voted for itself".into(),
        Some(voted) => format!("it has voted for {}", draft.name(voted)),
    };

    let name_of = |node| draft.name(node);
    let question =
        Question::new(CheckCode::VoteFree, format!("Is its vote free for {}?", name_of(candidate)), facts)
            .value("votedFor", Names(&name_of).maybe(voted_for));
    draft.check(question.rule(Rule::OneVoteATerm).fails_with(note(Note::VoteRefusedAlreadyVoted)));
}

fn describe_end((index, term): (Index, Term)) -> String {
    if index == 0 { "is empty".into() } else { format!("ends with entry {index} of term {term}") }
}

pub(super) fn check_reply(draft: &mut Draft<'_>, views: Views<'_>, voter: NodeId, term: Term) {
    check_reply_term(draft, views, term, Note::VoteReplyOfOtherTerm);
    let question = with_role(CheckCode::IsCandidate, "Is it still a candidate?", views.before);
    draft.check(question.fails_with(note(Note::VoteReplyAfterElection)));
    draft.stop_at(note(Note::VoteReplyFromStranger));
    draft.rules(&[Rule::CountEachVoterOnce]);

    // A leader no longer has its votes, so they are those from before, and this one.
    let has_won = matches!(views.after.role, Role::Leader { .. });
    let mut voters = supporters(if has_won { &views.before.role } else { &views.after.role });
    if has_won && !voters.contains(&voter) {
        voters.push(voter);
    }
    let tally = Tally::of(&draft.roster.members_in(Some(&views.before.log)), &voters);
    let mut facts = format!("it has the votes of {tally}");
    if draft.is_off(Rule::CountEachVoterOnce) && supporters(&views.before.role).contains(&voter) {
        facts = format!("it counts {}'s vote again", draft.name(voter));
    }
    let question = Question::new(CheckCode::MajorityOfVotes, "Has a majority voted for it?", facts)
        .value("votes", voters.len() as u64);
    draft.check(question.rule(Rule::MajorityToWin).fails_if(!has_won));
}

fn supporters(role: &Role) -> Vec<NodeId> {
    let Role::Candidate { votes } = role else { return Vec::new() };
    votes.iter().filter(|(_, vote)| *vote == Vote::Granted).map(|&(voter, _)| voter).collect()
}
