//! The inputs of a Raft server, and the checks that several of them share. The other modules follow the files of
//! `protocols::raft`.

mod election;
mod replication;
mod snapshot;
mod reactions;

pub(in crate::describe) use reactions::deleted_entries;
pub(super) use reactions::{describe_messages, describe_state, installs_snapshot};

use super::draft::{Draft, Question};
use super::explanation::{CheckCode, Field, ReactionCode};
use super::fields::name_and_fields;
use crate::cluster::nodes::client::op;
use crate::cluster::nodes::phrases::Names;
use crate::cluster::nodes::{self, Note as AnyNote};
use crate::node::NodeId;
use crate::protocols::kv::{self, Command};
use crate::protocols::raft::{self, Message, Note, Request, Role, Rule, Term, Timer};
use crate::sim::{Action, Cause};
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use core::cmp::Ordering;

type View = raft::View<Command>;

/// A server's state before and after a step.
#[derive(Clone, Copy)]
pub(super) struct Views<'a> {
    pub(super) before: &'a View,
    pub(super) after: &'a View,
}

impl Views<'_> {
    fn has_new_term(self) -> bool {
        self.after.current_term > self.before.current_term
    }

    fn commits(self) -> bool {
        self.after.commit_index > self.before.commit_index
    }
}

/// Wraps a note of Raft as a step has it.
pub(super) fn note(note: Note) -> AnyNote {
    kv::Note::Raft(note).into()
}

pub(super) fn explain_restart(draft: &mut Draft<'_>, booted: &View) {
    let name_of = |node| draft.name(node);
    let fields = vec![
        Field::new("currentTerm", booted.current_term),
        Field::new("votedFor", Names(&name_of).maybe(booted.voted_for)),
        Field::new("last log index", booted.log.last_index()),
    ];
    draft.begin(" restarts".into(), "", fields, "Figure 2");
    draft.rules(&[Rule::TermPersisted, Rule::VotePersisted, Rule::EntriesPersisted, Rule::SnapshotWithState]);
    draft.rules(&[kv::Rule::RestoreBeforeDelivery, kv::Rule::SessionsInSnapshot]);

    let saved = if booted.snapshot.is_some() { "term, vote, snapshot and log" } else { "term, vote and log" };
    let is_blank = booted.current_term == Term(0) && booted.log.last_index() == 0;
    let found =
        if is_blank { "finds no term and no log on".into() } else { format!("reads its {saved} from") };
    draft.react(ReactionCode::Restore, format!("{found} its disk"));
    let role = nodes::server::raft::role(&booted.role);
    draft.react(
        ReactionCode::NewRole,
        format!("restarts as a {role} with commitIndex {}", booted.commit_index),
    );
}

/// Adds the title and the checks, if the step's input is one of Figure 2 or Figure 13.
pub(super) fn explain_input(draft: &mut Draft<'_>, views: Views<'_>) {
    if let Some((from, message)) = draft.step.raft_arrival() {
        return explain_message(draft, views, from, message);
    }
    match &draft.step.cause {
        Cause::Timeout { timer: nodes::Timer::Server(timer), .. } => explain_timer(draft, views, *timer),
        Cause::Action(Action::Call(_, nodes::Request::Server(Request::Propose(command)))) => {
            let fields = vec![Field::new("command", format!("“{}”", op(&command.op)))];
            draft.begin(" is given a command".into(), "the command", fields, "Figure 2");
            draft.check(is_leader(views.before).fails_with(note(Note::ProposalWithoutLeading)));
            if views.after.log == views.before.log {
                draft.react(ReactionCode::Ignore, "does not accept the command");
            }
        }
        _ => {}
    }
}

fn explain_timer(draft: &mut Draft<'_>, views: Views<'_>, timer: Timer) {
    match timer {
        // A pre-vote has its usual sentence, as an extension.
        Timer::Election if views.has_new_term() => {
            draft.begin("'s election timer fires".into(), "", Vec::new(), "§5.2");
            draft.rules(&[Rule::RandomElectionTimeout, Rule::StandAgain, Rule::MajorityToWin]);
        }
        Timer::Heartbeat => {
            draft.begin("'s heartbeat timer fires".into(), "the timer", Vec::new(), "§5.2");
            draft.rules(&[Rule::Retry]);
        }
        Timer::Saved if views.commits() => replication::check_commit(draft, views, views.after.commit_index),
        _ => {}
    }
}

fn explain_message(draft: &mut Draft<'_>, views: Views<'_>, from: NodeId, message: &Message<Command>) {
    let Some((name, fields)) = name_and_fields(message) else { return };
    let sender = draft.name(from);
    let section = match message {
        Message::InstallSnapshot { .. } | Message::SnapshotReply { .. } => "Figure 13",
        _ => "Figure 2",
    };
    if crate::node::Message::kind(message).is_reply {
        draft.begin(format!(" receives {sender}'s {name}"), "the reply", fields, section);
    } else {
        draft.begin(format!(" receives {name} from {sender}"), "the request", fields, section);
    }

    match *message {
        Message::RequestVote { term, last_log_index, last_log_term, .. } => {
            election::check_request(draft, views, from, term, (last_log_index, last_log_term));
        }
        Message::VoteReply { term, .. } => election::check_reply(draft, views, from, term),
        Message::AppendEntries { .. } => replication::check_request(draft, views, message),
        Message::AppendReply { .. } => replication::check_reply(draft, views, from, message),
        Message::InstallSnapshot { .. } => snapshot::check_request(draft, views, message),
        Message::SnapshotReply { .. } => snapshot::check_reply(draft, views, from, message),
        _ => {}
    }
}

/// Step 1 of every receiver in Figures 2 and 13.
fn check_request_term(draft: &mut Draft<'_>, views: Views<'_>, term: Term, refusal: Note) {
    let facts = compare_terms("the request's", term, draft, views);
    let question = Question::new(CheckCode::RequestTerm, "Is the request's term current?", facts)
        .value("term", term)
        .value("currentTerm", views.before.current_term);
    draft.check(question.rule(Rule::StaleRequestsRefused).fails_with(note(refusal)));
    describe_rules_of_new_term(draft, views);
}

/// A reply of a later term fails this check too: the server takes only the term from it.
fn check_reply_term(draft: &mut Draft<'_>, views: Views<'_>, term: Term, refusal: Note) {
    describe_rules_of_new_term(draft, views);
    let facts = compare_terms("the reply's", term, draft, views);
    // A leader of a later term can get a refusal of a request that it had sent in an earlier one.
    let facts = match draft.has_note(note(refusal)) && term == views.before.current_term {
        true => format!("it refuses a request from before term {term}"),
        false => facts,
    };
    let question = Question::new(CheckCode::ReplyTerm, "Does the reply belong to its term?", facts)
        .value("term", term)
        .value("currentTerm", views.before.current_term)
        .rule(Rule::StaleRepliesIgnored);
    draft.check(question.fails_with(note(refusal)).fails_if(views.has_new_term()));
}

fn describe_rules_of_new_term(draft: &mut Draft<'_>, views: Views<'_>) {
    if views.has_new_term() {
        draft.rules(&[Rule::NewTermNewVote, Rule::VoteSavedWithTerm]);
        if views.before.role != Role::Follower {
            draft.rules(&[Rule::StepDownOnHigherTerm, Rule::SendOnlyAsLeader]);
        }
    }
}

fn compare_terms(whose: &str, term: Term, draft: &Draft<'_>, views: Views<'_>) -> String {
    let (name, own) = (draft.own_name(), views.before.current_term);
    match term.cmp(&own) {
        Ordering::Less => format!("{whose} term {term} is below {name}'s term {own}"),
        Ordering::Equal => format!("both have term {term}"),
        Ordering::Greater => format!("{whose} term {term} is above {name}'s term {own}"),
    }
}

pub(super) fn is_leader(view: &View) -> Question {
    with_role(CheckCode::IsLeader, "Is it the leader?", view)
}

pub(super) fn with_role(code: CheckCode, question: &str, view: &View) -> Question {
    let (role, term) = (nodes::server::raft::role(&view.role), view.current_term);
    let facts = match view.role {
        Role::Leader { .. } => format!("it leads term {term}"),
        _ => format!("it is a {role} in term {term}"),
    };
    Question::new(code, question, facts).value("role", String::from(role)).value("currentTerm", term)
}
