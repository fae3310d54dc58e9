//! A message with the names that Figures 2 and 13 of the Raft paper give to its fields.

use serde::Serialize;
use splitbrain::cluster::member::Message;
use splitbrain::cluster::member::phrases::upper;
use splitbrain::describe::explain::name_and_fields;
use splitbrain::node::Message as _;
use splitbrain::protocols::kv;
use tsify::Tsify;

/// A request or a reply, as the Raft paper writes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Rpc {
    /// Its name, such as `AppendEntries`.
    pub name: String,
    /// Its fields, each like `prevLogIndex 2`. A message that the paper lacks has one line of text.
    pub fields: Vec<String>,
}

pub(super) fn rpc(message: &Message) -> Rpc {
    if let Message::Kv(kv::Message::Raft(message)) = message
        && let Some((name, fields)) = name_and_fields(message)
    {
        return Rpc { name: name.into(), fields: fields.iter().map(ToString::to_string).collect() };
    }
    Rpc { name: upper(message.kind().name), fields: vec![message.describe()] }
}
