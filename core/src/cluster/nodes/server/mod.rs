//! A Raft server with its key/value store.
//!
//! This file configures the server and describes its steps in words. A `Turn` is one step of the server; a
//! note is the reason that the server gave for refusing or ignoring its input.

pub mod raft;
mod guest;
pub mod members;

use super::client::op;
use super::node_kind::{Naming, NodeKind, Setup, describe_routine};
use super::phrases::{Names, Sentence, Topic};
use super::turn::Turn;
use crate::cluster::config::Config;
use crate::node::{FileOp, Input, NodeId};
use crate::protocols::kv::message::Outcome;
use crate::protocols::kv::server::{Config as ServerConfig, Reads};
use crate::protocols::kv::{Command, Message, Note, Server, ServerView};
use crate::protocols::raft::{Config as RaftConfig, File, HardState, Request};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

impl NodeKind for Server {
    const NAMING: Naming = Naming::Letter('S');
    type Checker = ();

    fn count(config: &Config) -> u16 {
        config.servers + config.spares
    }

    /// Builds the settings of Raft and of the service for the server `id`. `guests` is set only if the
    /// servers run a user's own Raft program.
    fn config(id: NodeId, setup: &Setup<'_>) -> ServerConfig {
        let config = setup.config;
        let raft = RaftConfig {
            lease_drift: (config.reads == Reads::Lease).then_some(config.lease_drift),
            // The first members are all servers but the spares, which a membership change can add later.
            ..setup.raft(id, config.roster().first_members().voters)
        };
        let (max_raft_state, reads, guests) = (config.max_raft_state, config.reads, config.seated_guests());
        // A user's own service executes its commands itself, so ours must do as little as it does for a
        // tester.
        let host =
            if config.seating.service { crate::protocols::kv::server::Host::Tester } else { config.host };
        ServerConfig {
            raft,
            max_raft_state,
            service: config.service,
            reads,
            rules: setup.rules(),
            host,
            guests,
        }
    }

    fn rules_off(config: &ServerConfig) -> Vec<&'static str> {
        config.raft.rules.names_off().chain(config.rules.names_off()).collect()
    }

    /// Describes a disk write: the term, the vote and the end of the log. A hosted state was saved by a
    /// user's own Raft program, and only that program can read it.
    fn written(write: &FileOp<File, HardState<Command>>, names: Names<'_>) -> String {
        let FileOp::Put(_, state) = write else { return "its state".into() };
        if state.is_saved_by_guest() {
            return "what its program saves".into();
        }
        let vote =
            state.voted_for.map_or_else(|| "no vote".into(), |node| format!("vote for {}", names.of(node)));
        format!("term {}, {vote}, log to {}", state.current_term, state.log.last_index())
    }

    fn describe_turn(turn: &Turn<'_, Server>, names: Names<'_>) -> Sentence {
        match &turn.input {
            Input::Message { from, body: Message::Raft(message) } => {
                raft::describe_message(turn, names, *from, message)
            }
            Input::Message { from, body: Message::Request { op: asked, number, .. } } => {
                describe_client_request(turn, names, &names.of(*from), &op(asked), *number)
            }
            Input::Message { from, .. } => describe_routine(turn, names, *from),
            Input::Timer(timer) => raft::describe_timer(turn, names, *timer),
            Input::Call { request, .. } => describe_request(turn, names, request),
            Input::Start | Input::Configure(_) => Sentence::quiet(String::new()),
        }
    }

    /// Lists the fields of Raft's state that a step changed, each like `currentTerm 1 → 2`.
    fn changes(before: &ServerView, after: &ServerView, names: Names<'_>) -> Vec<String> {
        raft::changes(before, after, names)
    }
}

/// Describes what a server did with request `number` of the client named `client`. `asked` is the operation
/// as text.
fn describe_client_request(
    turn: &Turn<'_, Server>,
    names: Names<'_>,
    client: &str,
    asked: &str,
    number: u64,
) -> Sentence {
    let server = names.of(turn.node);
    if let Some((before, after)) = turn.both()
        && after.raft.log.last_index() > before.raft.log.last_index()
    {
        let (index, term) = (after.raft.log.last_index(), after.raft.current_term);
        let text =
            format!("{server} put {client}'s “{asked}” into its log, as entry {index} of term {term}.");
        return Sentence::new(Topic::Client, "§5.3", text);
    }
    let reply = turn.sent.iter().find_map(|(_, message)| match message {
        Message::Reply { outcome, .. } => Some(outcome),
        _ => None,
    });
    let note = turn.notes.first().copied();
    let text = match (reply, note) {
        (Some(Outcome::NotLeader { leader: Some(leader) }), _) => {
            format!(
                "{server} is not the leader, so it redirects {client}'s “{asked}” to {}.",
                names.of(*leader)
            )
        }
        (Some(Outcome::NotLeader { leader: None }), _) => {
            format!("{server} is not the leader and does not know who is: {client} must ask another server.")
        }
        (_, Some(Note::AnsweredBefore)) => {
            format!(
                "{server} has already executed {client}'s request {number}, so it just repeats the reply."
            )
        }
        (_, Some(Note::RequestOutlived)) => {
            format!(
                "{server} ignored {client}'s request {number}: it has executed a later one of the same session."
            )
        }
        (_, Some(Note::AlreadyWaiting)) => {
            format!("{server} already has {client}'s request {number} in its log.")
        }
        // A read that bypasses the log waits until a majority has confirmed the leader.
        (None, _) => {
            format!("{server} checks whether it is still leader before answering {client}'s “{asked}”.")
        }
        _ => format!("{server} answered {client}'s “{asked}”."),
    };
    Sentence::new(Topic::Client, "§8", text)
}

/// Describes a request of a user or a tester to a server, with the reason if the server refused it.
fn describe_request(turn: &Turn<'_, Server>, names: Names<'_>, request: &Request<Command>) -> Sentence {
    let name = names.of(turn.node);
    let asked = match request {
        Request::Propose(command) => format!("put “{}” into its log", op(&command.op)),
        Request::Snapshot { index, .. } => format!("replace its entries up to {index} with a snapshot"),
        Request::Transfer { to } => format!("hand leadership to {}", names.of(*to)),
        Request::Change { voters, .. } => {
            format!("make {} the members of the cluster", members::list(voters, names))
        }
        Request::Read { .. } => "say whether it may read".into(),
        Request::CondInstall { index, .. } => format!("install the snapshot up to {index}"),
    };
    let but =
        raft::note(turn).and_then(refusal_reason).map_or_else(String::new, |why| format!(", but {why}"));
    Sentence::plain(Topic::Client, format!("{name} was asked to {asked}{but}."))
}

/// Returns the reason for a refused request as a clause; none if the note is about something else.
fn refusal_reason(note: raft::Note) -> Option<&'static str> {
    use raft::Note;
    Some(match note {
        Note::ProposalWithoutLeading
        | Note::TransferWithoutLeading
        | Note::ChangeWithoutLeading
        | Note::ReadWithoutLeading => "only the leader can do that",
        Note::ProposalWhileHandingOver => "it is handing over its leadership",
        Note::TransferToNobody => "the target must be another member",
        Note::ChangeOfNothing => "that would change nothing",
        Note::ChangeTooLarge => "one server at a time can be added or removed",
        Note::ChangeUnderWay => "another change is not committed yet",
        Note::ChangeWaitsForCommit => "it must commit an entry of its own term first",
        Note::SnapshotOutdated => "it has a newer snapshot",
        Note::SnapshotOfUnapplied => "it has not applied all of them yet",
        _ => return None,
    })
}
