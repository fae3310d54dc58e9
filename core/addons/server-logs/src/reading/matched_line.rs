//! Turns the marks of a pattern into a fact.

use super::example::Marks;
use super::meaning::{Field, Meaning};
use super::names::{Name, Names};
use super::patterns::{Pattern, message_named};
use super::text::checksum;
use crate::model::fact::{Detail, Fact, Kind, Message, Role};

/// The words of Go, Java and the C library. DNS is first, because a name server can refuse a connection or time out too.
const CONNECTION_ERRORS: [(Detail, &[&str]); 5] = [
    (Detail::Dns, &[": lookup ", "no such host", "unknownhost", "name resolution", "host not found"]),
    (Detail::Certificate, &["x509", "certificate"]),
    (Detail::Refused, &["connection refused", "actively refused"]),
    (Detail::NoRoute, &["no route to host", "network is unreachable"]),
    (Detail::TimedOut, &[" timeout", "timed out", "deadline exceeded"]),
];

/// Returns true for an address as Go, C and Rust print it (`0xc000123450`), or as Java does (`Put@1b6d3586`).
fn is_pointer(entry: &str) -> bool {
    let digits = entry.split_once("0x").or_else(|| entry.split_once('@')).map_or("", |(_, digits)| digits);
    digits.bytes().take_while(u8::is_ascii_hexdigit).count() >= 6
}

/// A message with its marks.
pub(super) struct MatchedLine<'a> {
    pub(super) text: &'a str,
    pub(super) marks: Marks,
}

impl MatchedLine<'_> {
    pub(super) fn fact(&self, pattern: &Pattern, names: &mut Names) -> Option<Fact> {
        let kind = pattern.meaning.kind()?;
        let other = match kind {
            Kind::Votes | Kind::Refuses => self.server(Field::For, names),
            Kind::Counts | Kind::Receives => self.server(Field::From, names),
            Kind::Sends | Kind::Unreachable | Kind::Transfers | Kind::WrongCluster => {
                self.server(Field::To, names)
            }
            Kind::Follows | Kind::TimesOut | Kind::NoLeader => self.server(Field::Leader, names),
            _ if pattern.meaning == Meaning::HigherTerm => self.server(Field::From, names),
            _ => None,
        };
        if other.is_none() && matches!(kind, Kind::Votes | Kind::Counts | Kind::Sends | Kind::Receives) {
            return None;
        }
        // Some candidates write their line before they raise the term.
        let raised = || self.number(Field::TermBefore)?.checked_add(1);
        let (own, carried) = (self.number(Field::Term).or_else(raised), self.number(Field::MessageTerm));
        let term = if matches!(kind, Kind::Votes | Kind::Counts) { carried.or(own) } else { own };
        // A lone term in a line about a message can be the message's, and a pre-vote can be for a term that never comes.
        let is_about_message = matches!(kind, Kind::Counts | Kind::Sends | Kind::Receives | Kind::Refuses);
        let is_current = term.is_some()
            && term == own
            && !matches!(kind, Kind::Probes | Kind::Applies)
            && !kind.is_circumstance()
            && (!is_about_message || carried.is_some());
        let message = match kind {
            Kind::Votes | Kind::Refuses | Kind::Counts => Some(Message::VoteReply),
            // The dialect of hashicorp/raft has to tell the wordings of one meaning apart.
            Kind::Stands | Kind::Follows => self.value(Field::Message).map(message_named),
            Kind::Sends | Kind::Receives => {
                Some(self.value(Field::Message).map_or(pattern.message, message_named))
            }
            _ => None,
        };
        Some(Fact {
            kind,
            detail: self.detail(pattern.meaning),
            term,
            is_current,
            role: self.role(kind).filter(|_| term == own),
            other,
            message,
            message_term: message.and(carried.or(own)).into(),
            // In etcd's trace, a vote of 0 means that the server has not voted.
            voted: self
                .server(Field::Voted, names)
                .filter(|_| term == own && self.value(Field::Voted) != Some("0"))
                .into(),
            commit: self.number(Field::Commit).into(),
            index: self.number(Field::Index).into(),
            entry: self.value(Field::Entry).map(checksum).into(),
            is_pointer: self.value(Field::Entry).is_some_and(is_pointer),
            ..Fact::default()
        })
    }

    fn detail(&self, meaning: Meaning) -> Option<Detail> {
        match meaning {
            Meaning::NotVoter => Some(Detail::NotVoter),
            Meaning::HigherTerm => Some(Detail::HigherTerm),
            Meaning::Announces => Some(Detail::Announced),
            Meaning::Unreachable => {
                let text = self.text.to_ascii_lowercase();
                let found =
                    CONNECTION_ERRORS.iter().find(|(_, all)| all.iter().any(|words| text.contains(words)));
                found.map(|&(detail, _)| detail)
            }
            _ => None,
        }
    }

    fn role(&self, kind: Kind) -> Option<Role> {
        match kind {
            Kind::Leads => return Some(Role::Leader),
            Kind::Stands => return Some(Role::Candidate),
            Kind::Follows | Kind::Probes | Kind::Starts => return Some(Role::Follower),
            _ => {}
        }
        match self.value(Field::Role)?.to_ascii_lowercase().trim_start_matches("state") {
            "leader" => Some(Role::Leader),
            "candidate" => Some(Role::Candidate),
            "follower" | "precandidate" | "prevotecandidate" => Some(Role::Follower),
            _ => None,
        }
    }

    pub(super) fn who(&self, names: &mut Names) -> Option<Name> {
        let (name, place) = (self.server(Field::Who, names)?, self.marks.place(Field::Who)?);
        let word = self.text[..place.start].bytes().rev().take_while(u8::is_ascii_alphabetic).count();
        names.saw_as(name, &self.text[place.start - word..place.end]);
        Some(name)
    }

    /// Returns the server that a field names. Returns none for values such as `-1` or `nil`, and for an address such as `0.0.0.0`,
    /// which every server can have.
    fn server(&self, field: Field, names: &mut Names) -> Option<Name> {
        let (value, before) = (self.value(field)?, &self.text[..self.marks.place(field)?.start]);
        let is_nobody =
            ["-1", "none", "nil", "null", "nobody"].iter().any(|word| word.eq_ignore_ascii_case(value));
        let is_everybody =
            value.starts_with("0.0.0.0") || before.ends_with("[::]:") || before.ends_with("at :");
        // In `leader-address= leader-id=` a value is empty, and the next key is not that value.
        let is_key = self.text[self.marks.place(field)?.end..].starts_with('=');
        (!is_nobody && !is_everybody && !is_key).then(|| names.of(value))
    }

    pub(super) fn number(&self, field: Field) -> Option<u64> {
        self.value(field)?.parse().ok()
    }

    pub(super) fn value(&self, field: Field) -> Option<&str> {
        Some(&self.text[self.marks.place(field)?])
    }
}
