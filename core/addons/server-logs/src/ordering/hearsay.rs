//! What a follower says about its leader yields to that server's own log.
//!
//! Old versions of etcd take the sender of any message with a higher term for the leader, even of a reply.

use crate::model::fact::{Fact, Kind, Message, Part, Role};
use std::collections::BTreeMap;

/// Removes the leader from each fact that names a server which did not lead.
pub(super) fn drop_false_leaders(part: &mut Part) {
    let led = own_accounts(part);
    // For each writer: the sender and the term of a reply that it has just received, and the false leader that it believes in.
    let (mut replies, mut believed) = (vec![None; part.servers.len()], vec![None; part.servers.len()]);
    for fact in &mut part.facts {
        let (reply, believed) = (&mut replies[fact.server as usize], &mut believed[fact.server as usize]);
        match (fact.kind, fact.other.zip(fact.term)) {
            (Kind::Follows, Some(claim)) => {
                let has_only_replied = reply.take() == Some(claim);
                *believed = fact.other.take_if(|_| led.get(&claim).map_or(has_only_replied, |led| !led));
                part.false_leaders += usize::from(believed.is_some());
            }
            (Kind::Receives, _) => {
                *reply = fact.other.zip(fact.message_term.get()).filter(|_| is_higher_reply(fact))
            }
            (Kind::NoLeader | Kind::TimesOut, _) => {
                *reply = None;
                fact.other.take_if(|lost| believed.take() == Some(*lost));
            }
            (Kind::Votes | Kind::Refuses, _) => *reply = None,
            _ => {}
        }
    }
}

fn is_higher_reply(fact: &Fact) -> bool {
    matches!(fact.message, Some(Message::AppendReply | Message::VoteReply))
        && fact.message_term.get() > fact.term
}

/// Returns for a server and a term whether the server led it, if its own lines tell.
fn own_accounts(part: &Part) -> BTreeMap<(u32, u64), bool> {
    let shows_wins = part.facts.iter().any(|fact| fact.kind == Kind::Leads);
    let (mut led, mut lasts) = (BTreeMap::new(), vec![None::<&Fact>; part.servers.len()]);
    for fact in part.facts.iter().filter(|fact| fact.role.is_some() || fact.kind == Kind::Votes) {
        let last = lasts[fact.server as usize].replace(fact);
        let Some(term) = fact.term else { continue };
        if fact.role == Some(Role::Leader) {
            led.insert((fact.server, term), true);
            continue;
        }
        let left = last.and_then(|last| last.term).filter(|&left| left < term && fact.is_current);
        let yields = match fact.kind {
            Kind::Votes => !fact.inferred && fact.other != Some(fact.server),
            Kind::Follows => fact.other.is_some() || (shows_wins && left.is_some()),
            _ => false,
        };
        let lost = left.filter(|_| shows_wins && last.is_some_and(|last| last.kind == Kind::Stands));
        for term in yields.then_some(term).into_iter().chain(lost) {
            led.entry((fact.server, term)).or_insert(false);
        }
    }
    led
}
