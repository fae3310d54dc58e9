//! The lists of members that etcd and hashicorp/raft log. A pattern cannot count the items of a list.

use super::line::Line;
use super::names::{Name, Names};

/// The members of a cluster, according to one line.
pub(crate) struct Configuration {
    pub(crate) time: i64,
    pub(crate) host: Option<Name>,
    pub(crate) voters: usize,
    pub(crate) non_voters: Vec<Name>,
}

impl Configuration {
    /// Returns the line's list, if it is whole and has a voter.
    pub(super) fn of(line: &Line, time: i64, names: &mut Names) -> Option<Configuration> {
        if !line.text.contains(" configuration") || line.intact.is_some() {
            return None;
        }
        let (voters, non_voters) = of_hashicorp(&line.text).or_else(|| of_etcd(&line.text))?;
        let host = (!line.host.is_empty()).then(|| names.of(&line.host));
        let non_voters = non_voters.iter().map(|name| names.of(name)).collect();
        (voters > 0).then_some(Configuration { time, host, voters, non_voters })
    }
}

/// Reads `[{Suffrage:Voter ID:a Address:host:1} {Suffrage:Nonvoter ID:b Address:host:2}]`.
fn of_hashicorp(text: &str) -> Option<(usize, Vec<String>)> {
    let members = between(text, "[{Suffrage:", "}]")?.split("} {Suffrage:");
    let (voters, others): (Vec<&str>, Vec<&str>) = members.partition(|member| member.starts_with("Voter"));
    let addresses = others.iter().filter_map(|member| member.split_once("Address:"));
    Some((voters.len(), addresses.map(|(_, address)| address.into()).collect()))
}

/// Reads `voters=(10 11) learners=(12)`. All other lines of etcd have these ids in hexadecimal.
fn of_etcd(text: &str) -> Option<(usize, Vec<String>)> {
    let voters = between(text, "switched to configuration voters=(", ")")?.split_whitespace();
    let learners = between(text, "learners=(", ")").unwrap_or_default().split_whitespace();
    let ids = learners.filter_map(|id| id.parse::<u64>().ok());
    Some((voters.count(), ids.map(|id| format!("{id:x}")).collect()))
}

fn between<'a>(text: &'a str, opening: &str, closing: &str) -> Option<&'a str> {
    let (_, rest) = text.split_once(opening)?;
    rest.split_once(closing).map(|(inside, _)| inside)
}
