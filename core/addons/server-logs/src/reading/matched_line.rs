//! Turns the marks of a pattern into a fact.

use super::example::Marks;
use super::meaning::{Field, Meaning};
use super::names::{Name, Names};
use super::patterns::{Pattern, message_named};
use super::text::checksum;
use crate::model::fact::{Detail, Fact, Kind, Message, Role};

/// The words with which Go, Java and the C library report each failure of a connection. DNS is first, because
/// a name server can refuse a connection or time out too.
const CONNECTION_ERRORS: [(Detail, &[&str]); 5] = [
    (Detail::Dns, &[": lookup ", "no such host", "unknownhost", "name resolution", "host not found"]),
    (Detail::Certificate, &["x509", "certificate"]),
    (Detail::Refused, &["connection refused", "actively refused"]),
    (Detail::NoRoute, &["no route to host", "network is unreachable"]),
    (Detail::TimedOut, &[" timeout", "timed out", "deadline exceeded"]),
];

/// The values with which programs say that there is no such server.
const NO_SERVER: [&str; 5] = ["-1", "none", "nil", "null", "nobody"];

/// A message that a pattern has matched, with the places of the pattern's fields in it.
pub(super) struct MatchedLine<'a> {
    pub(super) text: &'a str,
    pub(super) marks: Marks,
}

impl MatchedLine<'_> {
    /// Returns what the line says; none if the pattern states no fact, or if a server that the fact needs is
    /// missing.
    pub(super) fn fact(&self, pattern: &Pattern, names: &mut Names) -> Option<Fact> {
        let kind = pattern.meaning.kind()?;
        let other = other_server_field(kind, pattern.meaning).and_then(|field| self.server(field, names));
        if other.is_none() && matches!(kind, Kind::Votes | Kind::Counts | Kind::Sends | Kind::Receives) {
            return None;
        }

        let writer_term = self.writer_term();
        let message_term = self.number(Field::MessageTerm);
        let term = match kind {
            Kind::Votes | Kind::Counts => message_term.or(writer_term),
            _ => writer_term,
        };
        let is_writer_term = term == writer_term;
        let is_current = term.is_some() && is_writer_term && shows_current_term(kind, message_term.is_some());

        // In etcd's trace, a vote of 0 means that the server has not voted.
        let has_voted = self.value(Field::Voted) != Some("0");
        let voted = self.server(Field::Voted, names).filter(|_| is_writer_term && has_voted);

        let message = self.message(kind, pattern);
        let entry = self.value(Field::Entry);
        Some(Fact {
            kind,
            detail: self.detail(pattern.meaning),
            term,
            is_current,
            role: self.role(kind).filter(|_| is_writer_term),
            other,
            message,
            message_term: message.and(message_term.or(writer_term)).into(),
            voted: voted.into(),
            commit: self.number(Field::Commit).into(),
            index: self.number(Field::Index).into(),
            entry: entry.map(checksum).into(),
            is_pointer: entry.is_some_and(is_pointer),
            ..Fact::default()
        })
    }

    /// Returns the term of the server that wrote the line.
    fn writer_term(&self) -> Option<u64> {
        // Some candidates write their line before they raise the term.
        let raised = || self.number(Field::TermBefore)?.checked_add(1);
        self.number(Field::Term).or_else(raised)
    }

    /// Returns the kind of Raft message that the line is about.
    fn message(&self, kind: Kind, pattern: &Pattern) -> Option<Message> {
        let named = || self.value(Field::Message).map(message_named);
        match kind {
            Kind::Votes | Kind::Refuses | Kind::Counts => Some(Message::VoteReply),
            // The dialect of hashicorp/raft has to tell the wordings of one meaning apart.
            Kind::Stands | Kind::Follows => named(),
            Kind::Sends | Kind::Receives => Some(named().unwrap_or(pattern.message)),
            _ => None,
        }
    }

    fn detail(&self, meaning: Meaning) -> Option<Detail> {
        match meaning {
            Meaning::NotVoter => Some(Detail::NotVoter),
            Meaning::HigherTerm => Some(Detail::HigherTerm),
            Meaning::Announces => Some(Detail::Announced),
            Meaning::Unreachable => self.connection_error(),
            Meaning::Leads if self.tally() == Some(1) => Some(Detail::OneVote),
            _ => None,
        }
    }

    /// Returns the number of votes with which a server of hashicorp/raft has won.
    fn tally(&self) -> Option<u64> {
        let (_, rest) = self.text.split_once("tally=").or_else(|| self.text.split_once("Tally: "))?;
        rest.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
    }

    fn connection_error(&self) -> Option<Detail> {
        let text = self.text.to_ascii_lowercase();
        let is_in_text = |phrase: &&str| text.contains(phrase);
        let (detail, _) = CONNECTION_ERRORS.iter().find(|(_, phrases)| phrases.iter().any(is_in_text))?;
        Some(*detail)
    }

    /// Returns the writer's role, if the kind of fact implies one or the line names one.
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

    /// Returns the server that the line is about, and tells `names` how the line spells it.
    pub(super) fn who(&self, names: &mut Names) -> Option<Name> {
        let name = self.server(Field::Who, names)?;
        let place = self.marks.place(Field::Who)?;
        // The spelling includes the letters directly before the value, such as the `S` of `S1`.
        let letters = self.text[..place.start].bytes().rev().take_while(u8::is_ascii_alphabetic).count();
        names.record_spelling(name, &self.text[place.start - letters..place.end]);
        Some(name)
    }

    /// Returns the server that a field names. Returns none for values such as `-1` or `nil`, and for an
    /// address such as `0.0.0.0`, which every server can have.
    fn server(&self, field: Field, names: &mut Names) -> Option<Name> {
        let place = self.marks.place(field)?;
        let before = &self.text[..place.start];
        let after = &self.text[place.end..];
        let value = &self.text[place];

        let is_no_server = NO_SERVER.iter().any(|word| word.eq_ignore_ascii_case(value));
        let is_any_server =
            value.starts_with("0.0.0.0") || before.ends_with("[::]:") || before.ends_with("at :");
        // In `leader-address= leader-id=` a value is empty, and the next key is not that value.
        let is_key = after.starts_with('=');
        if is_no_server || is_any_server || is_key { None } else { Some(names.of(value)) }
    }

    pub(super) fn number(&self, field: Field) -> Option<u64> {
        self.value(field)?.parse().ok()
    }

    pub(super) fn value(&self, field: Field) -> Option<&str> {
        Some(&self.text[self.marks.place(field)?])
    }
}

/// Returns the field that names the second server of a fact, such as the candidate of a vote.
fn other_server_field(kind: Kind, meaning: Meaning) -> Option<Field> {
    match kind {
        Kind::Votes | Kind::Refuses => Some(Field::For),
        Kind::Counts | Kind::Receives => Some(Field::From),
        Kind::Sends | Kind::Unreachable | Kind::Transfers | Kind::WrongCluster => Some(Field::To),
        Kind::Follows | Kind::TimesOut | Kind::NoLeader => Some(Field::Leader),
        _ if meaning == Meaning::HigherTerm => Some(Field::From),
        _ => None,
    }
}

/// Returns true if the term in a line of this kind is certainly the writer's current term.
fn shows_current_term(kind: Kind, has_message_term: bool) -> bool {
    match kind {
        // A pre-vote can be for a term that never comes, and an applied entry can be of an earlier term.
        Kind::Probes | Kind::Applies => false,
        _ if kind.is_diagnostic() => false,
        // A lone term in a line about a message can be the message's.
        Kind::Counts | Kind::Sends | Kind::Receives | Kind::Refuses => has_message_term,
        _ => true,
    }
}

/// Returns true for an address as Go, C and Rust print it (`0xc000123450`), or as Java does (`Put@1b6d3586`).
fn is_pointer(entry: &str) -> bool {
    let Some((_, digits)) = entry.split_once("0x").or_else(|| entry.split_once('@')) else { return false };
    digits.bytes().take_while(u8::is_ascii_hexdigit).count() >= 6
}
