//! Short descriptions of operations, for the bars of a drawing.

use crate::check::linearizable::{Call, Operation, Reply, Value};
use core::fmt::{self, Display};

/// Writes the key, the call and the answer: `x: read → 1`. An unknown outcome is `→ ?`, and a plain "done" is
/// left out.
impl Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(key) = &self.key {
            write!(f, "{key}: ")?;
        }
        match &self.call {
            Call::Read => f.write_str("read")?,
            Call::Write(value) => write!(f, "write {}", ShortValue(value))?,
            Call::CompareAndSet(old, new) => write!(f, "cas {} to {}", ShortValue(old), ShortValue(new))?,
            Call::Append(more) => write!(f, "append {more}")?,
            Call::Delete => f.write_str("delete")?,
            Call::Enqueue(value) => write!(f, "enqueue {}", ShortValue(value))?,
            Call::Dequeue => f.write_str("dequeue")?,
            Call::Put(value, version) => write!(f, "put {} at version {version}", ShortValue(value))?,
            Call::Push(value) => write!(f, "push {}", ShortValue(value))?,
            Call::Insert(value) => write!(f, "insert {}", ShortValue(value))?,
            Call::Add(value) => write!(f, "add {}", ShortValue(value))?,
            Call::Remove(value) => write!(f, "remove {}", ShortValue(value))?,
            Call::Contains(value) => write!(f, "contains {}", ShortValue(value))?,
            Call::Pop => f.write_str("pop")?,
            Call::Poll => f.write_str("poll")?,
            Call::Peek => f.write_str("peek")?,
            Call::Acquire => f.write_str("acquire")?,
            Call::Release => f.write_str("release")?,
            Call::Etcd(request) => request.fmt(f)?,
            // A call of a user's own model has its argument as JSON, and `null` if there is none.
            Call::Own(name, argument) if argument.as_str() == "null" => name.fmt(f)?,
            Call::Own(name, argument) => write!(f, "{name} {argument}")?,
        }
        match self.reply() {
            None => f.write_str(" → ?"),
            // These are the words of MIT's labs, which students know.
            Some(Reply::Refused) if matches!(self.call, Call::Put(..)) => f.write_str(" → ErrVersion"),
            Some(Reply::Value(None)) if matches!(self.call, Call::Put(..)) => f.write_str(" → ErrNoKey"),
            Some(Reply::Maybe) => f.write_str(" → ErrMaybe"),
            Some(Reply::Versioned(value, version)) => {
                write!(f, " → {} (version {version})", ShortValue(&Some(value.clone())))
            }
            Some(Reply::Whether(answer)) => write!(f, " → {answer}"),
            Some(Reply::Values(values)) => {
                f.write_str(" → {")?;
                for (n, value) in values.iter().enumerate() {
                    write!(f, "{}{}", if n == 0 { "" } else { " " }, ShortValue(value))?;
                }
                f.write_str("}")
            }
            Some(Reply::Etcd(response)) => write!(f, " → {response}"),
            Some(Reply::Own(answer)) => write!(f, " → {answer}"),
            Some(Reply::Done) => Ok(()),
            Some(Reply::Refused) => f.write_str(" → refused"),
            Some(Reply::Value(value)) => write!(f, " → {}", ShortValue(value)),
        }
    }
}

/// A value, displayed as short text.
pub(super) struct ShortValue<'a>(pub(super) &'a Value);

impl Display for ShortValue<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            None => f.write_str("nil"),
            Some(text) if text.is_empty() => f.write_str("\"\""),
            Some(text) => write!(f, "{text}"),
        }
    }
}
