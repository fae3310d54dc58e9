//! Facts about a user's protocol: the fields of its nodes, its properties, and the answers that its client
//! has received.

use super::assumptions::{self, Broken};
use crate::addons::workshop::checker::ProtocolChecker;
use crate::addons::workshop::scripted::Data;
use crate::addons::workshop::scripted::client::Asked;
use crate::base::sort;
use crate::cluster::nodes::Kind;
use crate::scenario::NodeName;
use crate::scenario::fact::{ClusterMoment, Fact};
use crate::scenario::flights::in_flight;
use crate::scenario::quotes::split_outside;
use alloc::format;
use alloc::string::{String, ToString as _};
use alloc::vec::Vec;

/// The length at which a sentence cuts a value off, in bytes.
const MAX_SHOWN_BYTES: usize = 200;

/// The number of requests that an error lists.
const REQUESTS_LISTED: usize = 8;

/// A statement about a cluster whose nodes run a protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProtocolFact {
    /// A field of a node, or a part of that field, has a value. A node that is down is seen as it would start
    /// again.
    Field {
        /// The node.
        node: NodeName,
        /// The full name of the field, such as `acceptor.promised`.
        field: String,
        /// The keys that lead to the part.
        path: Vec<String>,
        /// The value that it must have.
        is: Expected,
    },
    /// This property has been broken.
    Broken(&'static str),
    /// This property is true at this moment, whether it has to be or not.
    True(&'static str),
    /// The request with this number has no answer yet. Without a number: some request has none.
    Waits(Option<u16>),
    /// A request has been answered.
    Answered {
        /// Its number, from 1; none for the latest request.
        request: Option<u16>,
        /// The answer as text; none for any.
        with: Option<String>,
    },
    /// An assumption of the protocol has been broken.
    Assumption(Broken),
}

/// The values that a fact accepts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expected {
    /// The value with this text. The order of the keys in an object does not count.
    Exactly(String),
    /// This number or a larger one.
    AtLeast(i64),
    /// This number or a smaller one.
    AtMost(i64),
}

impl Expected {
    /// Returns true if `value` is as expected. A value that is not a number is never at least or at most a
    /// limit.
    fn accepts(&self, value: &Data) -> bool {
        // Compares the value with `limit`; none if the value is not a number.
        // Both sides are doubled, so that a fraction can be compared as an integer.
        let compare_with = |limit: i64| Some(parse_doubled(value.text())?.cmp(&(2 * i128::from(limit))));
        match self {
            Expected::Exactly(expected) => equals_ignoring_key_order(expected, value),
            Expected::AtLeast(least) => compare_with(*least).is_some_and(|order| order.is_ge()),
            Expected::AtMost(most) => compare_with(*most).is_some_and(|order| order.is_le()),
        }
    }
}

impl ProtocolFact {
    /// Returns the subject and the predicate of a sentence that tells the user what a goal needs: `r2` must
    /// `be answered`. `name` gives the text for a node.
    pub(in crate::scenario) fn demand(&self, name: &dyn Fn(&NodeName) -> String) -> (String, String) {
        // Names the request with this number, or the client if there is no number.
        let request = |number: &Option<u16>| {
            number.map_or("the client".into(), |number| format!("the request r{number}"))
        };
        match self {
            ProtocolFact::Assumption(broken) => (broken.subject(), "be broken".into()),
            ProtocolFact::Field { node, field, path, is } => {
                let value = match is {
                    Expected::Exactly(value) => shorten(value),
                    Expected::AtLeast(least) => format!("at least {least}"),
                    Expected::AtMost(most) => format!("at most {most}"),
                };
                (format!("{} of {}", format_path(field, path), name(node)), format!("be {value}"))
            }
            ProtocolFact::Broken(claim) => (format!("the property “{claim}”"), "be violated".into()),
            ProtocolFact::True(claim) => (format!("the property “{claim}”"), "be true".into()),
            ProtocolFact::Waits(number) => (request(number), "wait for an answer".into()),
            ProtocolFact::Answered { request: number, with: None } => {
                (request(number), "get an answer".into())
            }
            ProtocolFact::Answered { request: number, with: Some(value) } => {
                (request(number), format!("get the answer {}", shorten(value)))
            }
        }
    }
}

impl ClusterMoment<'_> {
    /// Fails if the checker has given up on a property that a fact is about. Neither the fact nor its denial
    /// is known then.
    pub(in crate::scenario) fn require_decided(
        &self,
        is_meant: impl Fn(&'static str) -> bool,
    ) -> Result<(), String> {
        let mut undecided = self.monitor.claims().into_iter().flat_map(ProtocolChecker::undecided);
        match undecided.find(|(name, _)| is_meant(name)) {
            Some((name, why)) => Err(format!("“{name}” is undecided: {}", why.message)),
            None => Ok(()),
        }
    }

    /// Returns true if a fact about the protocol holds. Fails if the cluster runs no protocol, or the fact
    /// names an unknown node or field.
    pub(in crate::scenario) fn is_of_protocol(&self, fact: &ProtocolFact) -> Result<bool, String> {
        let claims = self.monitor.claims().ok_or("the nodes of this cluster run no protocol")?;
        let (client, verdicts) = (claims.client(), self.monitor.verdicts());
        Ok(match fact {
            ProtocolFact::Assumption(broken) => broken.is_true(self.monitor.breaches()),
            ProtocolFact::Field { node, field, path, is } => {
                is.accepts(&self.field_value(claims, node, field, path)?)
            }
            ProtocolFact::Broken(claim) => {
                self.require_decided(|name| name == *claim)?;
                verdicts.named(claim).is_some()
            }
            ProtocolFact::True(claim) => {
                self.require_decided(|name| name == *claim)?;
                // The checker identifies a property by its index in the program's list of properties.
                match (0..=u8::MAX).zip(claims.program().properties()).find(|(_, name)| *name == claim) {
                    Some((index, _)) => claims.is_true(index),
                    // `no node fails` has no function in the program.
                    None => verdicts.named(claim).is_none(),
                }
            }
            // `answers` and `requests` are counts. Requests are numbered from 1, so `requests` is also the
            // latest one's number.
            ProtocolFact::Waits(None) => client.answers < client.requests,
            ProtocolFact::Waits(Some(number)) => {
                client.asked.get(number).is_some_and(|asked| asked.answer.is_none())
            }
            ProtocolFact::Answered { request, with } => {
                let asked = client.asked.get(&request.unwrap_or(client.requests));
                let answer = asked.and_then(|asked| asked.answer.as_ref());
                answer.is_some_and(|answer| {
                    with.as_ref().is_none_or(|with| equals_ignoring_key_order(with, &answer.value))
                })
            }
        })
    }

    /// Describes the run for the error about a fact `instead_of` that does not hold: the values that the fact
    /// names, the nodes that are down, the latest requests, the violations and the broken assumptions.
    pub(in crate::scenario) fn describe_protocol(
        &self,
        claims: &ProtocolChecker,
        instead_of: &Fact,
    ) -> String {
        let roster = self.monitor.roster();
        let mut parts = Vec::new();
        self.describe_named_state(claims, instead_of, &mut parts);
        parts.dedup();
        let down = self.world.ids().filter(|&node| self.world.view(node).is_none());
        parts.extend(down.map(|node| format!("{} is down", roster.name(node))));
        // Describes one request with its answer, or says that it waits.
        let describe_request = |(number, Asked { request, answer, .. }): (&u16, &Asked)| {
            let answer = answer
                .as_ref()
                .map(|answer| format!("has the answer {}", answer.value.short(MAX_SHOWN_BYTES)));
            format!("r{number} ({}) {}", request.short(MAX_SHOWN_BYTES), answer.as_deref().unwrap_or("waits"))
        };
        let mut latest: Vec<String> =
            claims.client().asked.iter().rev().take(REQUESTS_LISTED).map(describe_request).collect();
        latest.reverse();
        parts.extend(if latest.is_empty() { ["the client has asked nothing".into()].into() } else { latest });
        parts.extend(self.monitor.verdicts().violations().iter().map(|violation| violation.to_string()));
        parts.extend(assumptions::describe(self.monitor.breaches()));
        format!("At {}: {}.", self.world.now(), parts.join("; "))
    }

    /// Adds to `parts` a clause with the actual state of each field, property or message that a fact names,
    /// for an error message.
    fn describe_named_state(&self, claims: &ProtocolChecker, fact: &Fact, parts: &mut Vec<String>) {
        match fact {
            Fact::Not(fact) => self.describe_named_state(claims, fact, parts),
            Fact::All(facts) => facts.iter().for_each(|fact| self.describe_named_state(claims, fact, parts)),
            Fact::InFlight { .. } => {
                parts.push(format!("in flight are: {}", in_flight(self.world, self.monitor.roster())))
            }
            Fact::Shows(node, _) => {
                parts.extend(self.shown(node).ok().flatten().map(|role| format!("{} is {role}", node.0)))
            }
            Fact::Protocol(ProtocolFact::Assumption(broken)) => {
                let is_kept = !broken.is_true(self.monitor.breaches());
                parts.extend(is_kept.then(|| broken.denial()));
            }
            Fact::Protocol(ProtocolFact::Field { node, field, path, .. }) => {
                let value =
                    self.field_value(claims, node, field, path).map(|value| value.short(MAX_SHOWN_BYTES));
                parts.extend(
                    value.ok().map(|value| format!("{} {} is {value}", node.0, format_path(field, path))),
                );
            }
            Fact::Protocol(ProtocolFact::Broken(claim)) if self.monitor.verdicts().named(claim).is_none() => {
                parts.push(format!("“{claim}” holds"));
            }
            Fact::Protocol(fact @ ProtocolFact::True(claim)) => {
                parts.push(format!("“{claim}” is {}", self.is_of_protocol(fact) == Ok(true)));
            }
            _ => {}
        }
    }

    /// Returns the value of a field of the node named `word`, or the part of it to which the keys in `path`
    /// lead. Fails if the node or the field is unknown, or the node is the client.
    fn field_value(
        &self,
        claims: &ProtocolChecker,
        word: &NodeName,
        field: &str,
        path: &[String],
    ) -> Result<Data, String> {
        let (node, program) = ((self.resolve)(word)?, claims.program());
        if self.monitor.roster().kind(node) == Some(Kind::Caller) {
            return Err("the client has no fields: write `client waits` or `client has the answer 1`".into());
        }
        // A node's state is a list of values, in the order in which the program declares its fields.
        let fields = program.outline().fields.iter().zip(&*claims.states()[node.index()].0);
        let value = fields.into_iter().find(|(known, _)| known.name == field).map(|(_, value)| value);
        let value = value.ok_or_else(|| format!("this protocol has no field {field}"))?;
        if path.is_empty() {
            return Ok(value.clone());
        }
        let path: Vec<&str> = path.iter().map(String::as_str).collect();
        // Values are stored as JavaScript text, so the interpreter must parse the text to follow the path.
        program.read(value.text(), &path).map_err(|error| error.message)
    }
}

/// Writes a field with a path: `proposer.promises.N2`.
fn format_path(field: &str, path: &[String]) -> String {
    path.iter().fold(field.into(), |text, key| format!("{text}.{key}"))
}

/// Parses the text of a JavaScript number, and returns twice its value as an integer; none if the text is no
/// number. Any fractional part counts as one half, so 2.1 and 2.9 both give 5. That is exact enough to
/// compare the number with integers, without floating point.
fn parse_doubled(number: &str) -> Option<i128> {
    let (sign, digits) = number.strip_prefix('-').map_or((1, number), |digits| (-1, digits));
    if !digits.starts_with(|first: char| first.is_ascii_digit()) && digits != "Infinity" {
        return None;
    }
    // JavaScript writes an exponent only below a millionth and from 10^21 on.
    let size = match digits {
        tiny if tiny.contains("e-") => 1,
        huge if huge.contains("e+") || huge == "Infinity" => i128::MAX,
        _ => 2 * digits.split('.').next()?.parse::<i128>().ok()? + i128::from(digits.contains('.')),
    };
    Some(sign * size)
}

/// Returns true if two values are equal, in whatever order their objects have got their keys.
fn equals_ignoring_key_order(expected: &str, value: &Data) -> bool {
    let text = &**value.text();
    // Another order of keys does not change the length, so texts of different lengths need no sorting.
    expected == text || expected.len() == text.len() && with_sorted_keys(expected) == with_sorted_keys(text)
}

fn shorten(value: &str) -> String {
    Data::new(value.into()).short(MAX_SHOWN_BYTES)
}

fn with_sorted_keys(value: &str) -> String {
    // The comma-separated items between these brackets; none if the value is not enclosed in them.
    let inside =
        |open, close| value.strip_prefix(open)?.strip_suffix(close).map(|inner| split_outside(inner, ", "));
    if let Some(items) = inside('[', ']') {
        return format!("[{}]", items.into_iter().map(with_sorted_keys).collect::<Vec<_>>().join(", "));
    }
    // Values have the interpreter's format, with `, ` between items and `: ` after a key.
    let Some(entries) = inside('{', '}') else { return value.into() };
    // One `key: value` of an object, with the objects inside it sorted too.
    let entry =
        |entry| split_outside(entry, ": ").into_iter().map(with_sorted_keys).collect::<Vec<_>>().join(": ");
    let mut entries: Vec<String> = entries.into_iter().map(entry).collect();
    sort::ascending(&mut entries);
    format!("{{{}}}", entries.join(", "))
}
