//! Decodes and formats the messages between guests: calls of each other's methods, and the replies.

use super::gob::{self, Field};
use crate::base::bytes::Bytes;
use crate::protocols::raft::log::Term;
use crate::protocols::raft::message::{Call, RpcKind};
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

impl Call {
    /// Creates the call of `method` with the gob-encoded arguments `body`. The process `caller` matches the
    /// reply by `number`.
    pub(super) fn new(caller: u64, number: u64, method: Rc<str>, body: Bytes) -> Call {
        Call::decode(caller, number, method, body, None)
    }

    /// Creates the reply to this call, with the gob-encoded result `body`.
    pub(super) fn reply(&self, body: Bytes) -> Call {
        let reply = Call::decode(self.caller, self.number, self.method.clone(), body, Some(self.term));
        if self.kind == RpcKind::Call && reply.kind != RpcKind::Reply { reply.outside_raft() } else { reply }
    }

    /// Returns this message as one of the service and not of Raft: nothing in it counts as a vote, an entry
    /// or a term.
    pub(super) fn outside_raft(self) -> Call {
        let kind = if self.kind.is_reply() { RpcKind::Reply } else { RpcKind::Call };
        Call { kind, term: Term(0), ..self }
    }

    /// Creates a call or a reply: decodes `body`, and guesses the message's kind and term from the names in
    /// it. `request_term` is none for a call, and for a reply the term of its call.
    fn decode(caller: u64, number: u64, method: Rc<str>, body: Bytes, request_term: Option<Term>) -> Call {
        // A body that is no gob-encoded struct has no fields, so its kind is guessed from the method alone.
        let fields = gob::fields(body.as_slice()).unwrap_or_default();
        let is_reply = request_term.is_some();
        let kind = guess_kind(&method, &fields, is_reply);
        let (term, asked_in) = (guess_term(&fields), request_term.unwrap_or_default());
        Call { caller, number, method, body, kind, term, asked_in, fields: fields.into() }
    }

    /// Formats the method and all fields, with the guest's own names.
    pub fn describe(&self) -> String {
        self.format_with(self.fields.iter())
    }

    /// Formats the method and only the fields that say where in the log the request begins.
    pub fn outline(&self) -> String {
        self.format_with(self.position_fields())
    }

    /// Returns true if this request looks like a retry of `other`: it has the same method, terms and log
    /// indexes. It may carry more entries or another commit index.
    pub fn repeats(&self, other: &Call) -> bool {
        self.method == other.method && self.position_fields().eq(other.position_fields())
    }

    /// Returns the fields that hold a term or a log index, except for the commit index.
    fn position_fields(&self) -> impl Iterator<Item = &Field> {
        self.fields.iter().filter(|(name, _)| {
            let name = normalised(name);
            ["term", "index", "idx"].iter().any(|end| name.ends_with(end)) && !name.contains("commit")
        })
    }

    /// Formats the method with these fields: `AppendEntries Term=2`.
    fn format_with<'a>(&self, fields: impl Iterator<Item = &'a Field>) -> String {
        let fields = fields.map(|(name, value)| alloc::format!("{name}={value}"));
        let method = self.method.rsplit('.').next().unwrap_or_default();
        core::iter::once(method.into()).chain(fields).collect::<Vec<String>>().join(" ")
    }
}

/// Guesses the kind of a call or a reply from the name of its method and from its fields.
fn guess_kind(method: &str, fields: &[Field], is_reply: bool) -> RpcKind {
    // The value of the first field whose name contains `name`. Gob leaves out fields that are zero, false or
    // empty.
    let value = |name: &str| {
        fields.iter().find(|(field, _)| normalised(field).contains(name)).map(|(_, value)| value.as_str())
    };
    let any_is_true = |names: &[&str]| names.iter().any(|name| value(name) == Some("true"));
    match (is_reply, normalised(method).as_str()) {
        (false, method) if method.contains("vote") => RpcKind::VoteRequest,
        (true, method) if method.contains("vote") => {
            // Users name their fields freely. These are parts of the usual names, such as `VoteGranted`;
            // "entr" below finds `Entries`.
            if any_is_true(&["grant", "vote", "success", "ok"]) {
                RpcKind::Vote
            } else {
                RpcKind::RefusedVote
            }
        }
        (false, method) if method.contains("snapshot") => RpcKind::Snapshot,
        (true, method) if method.contains("snapshot") => RpcKind::SnapshotReply,
        (false, method) if method.contains("append") || method.contains("heart") => {
            let entries = value("entr").or_else(|| value("logs"));
            if entries.is_some() { RpcKind::Entries } else { RpcKind::Heartbeat }
        }
        (true, method) if method.contains("append") || method.contains("heart") => {
            if any_is_true(&["succe", "ok"]) { RpcKind::Acknowledgement } else { RpcKind::Refusal }
        }
        (false, _) => RpcKind::Call,
        (true, _) => RpcKind::Reply,
    }
}

/// Guesses the sender's term: the field `Term` or `CurrentTerm`, or else the first field whose name ends in
/// "term"; 0 if there is none.
fn guess_term(fields: &[Field]) -> Term {
    let exact = fields.iter().find(|(field, _)| matches!(normalised(field).as_str(), "term" | "currentterm"));
    let field = exact.or_else(|| fields.iter().find(|(field, _)| normalised(field).ends_with("term")));
    Term(field.and_then(|(_, value)| value.parse().ok()).unwrap_or_default())
}

/// Returns a name in lower case and without underscores, because these differ between programs.
fn normalised(name: &str) -> String {
    name.chars().filter(|letter| *letter != '_').map(|letter| letter.to_ascii_lowercase()).collect()
}
