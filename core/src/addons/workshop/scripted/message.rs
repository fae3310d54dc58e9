//! The messages between the nodes of a protocol, and those between them and the client.

use super::data::{Data, Name};
use super::program::CLASSES;
use crate::base::notes::notes;
use crate::node::{self, Kind};
use serde::{Serialize, Serializer};

/// The kind of the client's requests.
pub(crate) const REQUEST: Kind = Kind::request(CLASSES, "request", "?");

/// The kind of the answers to them.
pub(crate) const ANSWER: Kind = Kind::reply(CLASSES + 1, "answer", "+");

/// A message of a protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Message {
    /// What a handler has sent with `send` or `reply`.
    Own {
        /// Its kind, which has the name that the protocol gave it.
        #[serde(serialize_with = "by_name")]
        kind: &'static Kind,
        /// Its body.
        body: Data,
    },
    /// A request of the client.
    Request {
        /// Its number, from 1. It stays the same when the client asks again.
        number: u16,
        /// What is asked for.
        name: Name,
        /// Its value.
        value: Data,
    },
    /// The answer to a request.
    Answer {
        /// The number of the request.
        number: u16,
        /// The value that the handler gave to `answer`.
        value: Data,
    },
}

impl node::Message for Message {
    fn kind(&self) -> &'static Kind {
        match self {
            Message::Own { kind, .. } => kind,
            Message::Request { .. } => &REQUEST,
            Message::Answer { .. } => &ANSWER,
        }
    }
}

fn by_name<S: Serializer>(kind: &&'static Kind, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(kind.name)
}

notes! {
    NotWaiting "Ignored: the client does not wait for this answer.";
}
