//! Facts about the assumptions of a protocol: `the assumption links is broken`, `all assumptions hold`.

use crate::addons::workshop::breaches::Breaches;
use crate::addons::workshop::scripted::{AssumptionId, Program};
use crate::base::unknown_word;
use crate::scenario::{Fact, ProtocolFact};
use alloc::boxed::Box;
use alloc::format;
use alloc::string::{String, ToString as _};
use alloc::vec::Vec;

/// The fact that this assumption has been broken; with none, that any has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Broken(Option<AssumptionId>);

impl Broken {
    pub(in crate::scenario) fn is_true(self, breaches: &Breaches) -> bool {
        self.0.map_or(!breaches.is_empty(), |id| breaches.of(id).is_some())
    }

    /// Returns the subject of a sentence about it.
    pub(in crate::scenario) fn subject(self) -> String {
        self.0.map_or("an assumption".into(), |id| format!("the assumption `{id}`"))
    }

    /// Returns the clause that says that it is not so.
    pub(in crate::scenario) fn denial(self) -> String {
        self.0.map_or("all assumptions hold".into(), |id| format!("the assumption `{id}` holds"))
    }

    fn fact(self) -> Fact {
        Fact::Protocol(ProtocolFact::Assumption(self))
    }
}

/// Parses a fact about the assumptions of this program; none for a text of another syntax.
pub(in crate::scenario) fn parse(text: &str, program: &Program) -> Option<Result<Fact, String>> {
    let holds = |broken: Broken| Fact::Not(Box::new(broken.fact()));
    if text == "all assumptions hold" {
        return Some(Ok(holds(Broken(None))));
    }
    let rest = text.strip_prefix("the assumption ")?;
    let (name, predicate) = rest.split_once(' ').unwrap_or((rest, ""));
    let stated = || program.assumptions().list().iter().map(|assumption| assumption.id);
    let Some(id) = stated().find(|id| id.to_string() == name) else {
        let known: Vec<String> = stated().map(|id| id.to_string()).collect();
        return Some(Err(unknown_word("an assumption of this protocol", name, &known)));
    };
    Some(match predicate {
        "is broken" => Ok(Broken(Some(id)).fact()),
        "holds" => Ok(holds(Broken(Some(id)))),
        _ => Err(format!("write `the assumption {id} is broken` or `the assumption {id} holds`")),
    })
}

/// Describes the first breach of each broken assumption, for the error about a fact that does not hold.
pub(in crate::scenario) fn describe(breaches: &Breaches) -> impl Iterator<Item = String> {
    breaches.first().map(|breach| {
        format!("the assumption `{}` was broken at {}: {}", breach.id, breach.moment.at, breach.why)
    })
}
