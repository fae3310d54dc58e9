//! Finds the split brain that no property of Raft covers: servers that were meant to be one cluster, and are
//! several.
//!
//! Each such cluster obeys the rules, so its own part shows nothing wrong. The fault is seen only by
//! comparing the parts.

use crate::identity::servers::{Cluster, Servers};
use crate::model::fact::{Fact, Kind, Location, Part, Role};
use crate::model::prose::{count, list};
use crate::model::report::Alert;
use crate::ordering::parts::Sorted;
use crate::reading::file::File;
use crate::reading::names::{Name, Names};
use crate::reading::stamp::SECOND;
use std::collections::{BTreeMap, BTreeSet};

/// A leader writes nothing while all is well. It is taken to lead for this long after its cluster's last
/// line, if the clusters reject each other.
const MAX_SILENCE: i64 = 60 * SECOND;

const REJOIN_ADVICE: &str = "If they are meant to be one cluster, stop their clients, because each cluster accepts writes of its own. \
    Back up each, keep one, and add the other servers to it as new members with empty data directories. \
    Check the list of members with which each server first started.";

/// A part's cluster, and how far the clock of [`Part::origin`] is ahead of UTC.
struct ClusterPart<'a> {
    part: &'a Part,
    cluster: Option<Cluster>,
    utc_offset: i64,
}

/// The time during which a server leads.
struct Leadership<'a> {
    server: &'a str,
    cluster: Cluster,
    place: Location,
    from: i64,
    /// The time of its cluster's last line during the leadership.
    seen: i64,
    /// The time by which it has certainly ended.
    until: i64,
    has_clock: bool,
}

pub(crate) fn alerts(
    Sorted { parts, servers, clusters, .. }: &Sorted,
    files: &[File],
    names: &Names,
) -> Vec<Alert> {
    let cluster_parts = parts.iter().zip(clusters).map(|(part, &cluster)| {
        let first_file = part.facts.iter().map(|fact| fact.place.file as usize).min();
        ClusterPart { part, cluster, utc_offset: first_file.map_or(0, |file| files[file].reading.utc_offset) }
    });
    let parts: &[ClusterPart] = &cluster_parts.collect::<Vec<_>>();
    let (leaderships, rejections) = (leaderships(parts, servers, names), rejections(parts));
    let mut alerts = shared_ids(&leaderships, servers, names);
    alerts.extend(separate_clusters(&leaderships, rejections.as_ref(), names).or(rejections));
    alerts
}

/// Returns the leaderships in all parts that have a cluster, in the order of their beginnings.
fn leaderships<'a>(parts: &[ClusterPart<'a>], servers: &Servers, names: &Names) -> Vec<Leadership<'a>> {
    let (mut leaderships, mut arrivals) = (Vec::new(), BTreeMap::new());
    for &ClusterPart { part, cluster, utc_offset } in parts {
        let Some(cluster) = cluster else { continue };
        let mut current: Option<(u32, Leadership)> = None;
        for fact in &part.facts {
            let time = part.origin.map_or(0, |origin| origin - utc_offset + fact.at as i64);
            arrivals.entry((part.server(fact.server), cluster)).or_insert(time);
            if let Some((leader, leadership)) = &mut current {
                if ends_leadership(fact, *leader) {
                    leadership.until = time;
                    leaderships.extend(current.take().map(|(_, leadership)| leadership));
                } else {
                    leadership.seen = time;
                }
            }
            if let (None, Some(leader)) = (&current, leader_in(fact)) {
                let (server, place, has_clock) = (part.server(leader), fact.place, part.origin.is_some());
                current = Some((
                    leader,
                    Leadership { server, cluster, place, from: time, seen: time, until: i64::MAX, has_clock },
                ));
            }
        }
        leaderships.extend(current.map(|(_, leadership)| leadership));
    }
    // A server no longer leads once it has gone over to another cluster, or another member writes in its
    // place.
    let replaced: BTreeMap<String, i64> =
        servers.replacements().map(|(server, time)| (servers.shown(server, names), time)).collect();
    for leadership in &mut leaderships {
        let moves = arrivals.iter().filter(|&(&(server, cluster), &time)| {
            server == leadership.server && cluster != leadership.cluster && time >= leadership.from
        });
        let replacement = replaced.get(leadership.server).copied().filter(|&time| time >= leadership.from);
        leadership.until = moves.map(|(_, &time)| time).chain(replacement).fold(leadership.until, i64::min);
    }
    leaderships.sort_by_key(|leadership| leadership.from);
    leaderships
}

fn leader_in(fact: &Fact) -> Option<u32> {
    if fact.role == Some(Role::Leader) {
        Some(fact.server)
    } else {
        fact.other.filter(|_| fact.kind == Kind::Follows)
    }
}

fn ends_leadership(fact: &Fact, leader: u32) -> bool {
    match leader_in(fact) {
        Some(named) => named != leader,
        None => fact.server == leader && (fact.role.is_some() || fact.kind == Kind::Stops),
    }
}

fn separate_clusters(leaderships: &[Leadership], rejections: Option<&Alert>, names: &Names) -> Option<Alert> {
    let silence = if rejections.is_some() { MAX_SILENCE } else { 0 };
    let (mut open, mut best) = (BTreeMap::new(), (false, Vec::new()));
    for leadership in leaderships {
        let Cluster::Id(id) = leadership.cluster else { continue };
        open.retain(|_, earlier: &mut &Leadership| earlier.until > leadership.from);
        open.insert(id, leadership);
        let is_seen = open.values().all(|one| one.has_clock && one.seen + silence >= leadership.from);
        if open.len() > 1 && (is_seen, open.len()) > (best.0, best.1.len()) {
            best = (is_seen, open.iter().map(|(&id, &leadership)| (id, leadership)).collect());
        }
    }
    let (is_seen, mut leaders) = best;
    leaders.sort_by_key(|(_, leadership)| leadership.from);
    let first = leaders.first()?.1.server;
    let who = list(leaders.iter().map(|(_, leadership)| leadership.server));
    let ids = list(leaders.iter().map(|(id, _)| names.text(*id)));
    let mut sentence = if is_seen {
        format!(
            "These servers form separate clusters: {who} lead at the same time under different cluster ids, {ids}."
        )
    } else {
        format!(
            "These servers form separate clusters: {who} lead under different cluster ids, {ids}. \
            They may lead at the same time: the lines that were understood do not show that {first} had stopped by then."
        )
    };
    let mut places: Vec<Location> = leaders.iter().map(|(_, leadership)| leadership.place).collect();
    if let Some(rejections) = rejections {
        sentence = format!("{sentence} {}", rejections.sentence);
        places.extend(&rejections.places);
    }
    Some(Alert { id: "separate-clusters".into(), sentence, advice: REJOIN_ADVICE.into(), places })
}

fn rejections(parts: &[ClusterPart]) -> Option<Alert> {
    let (mut firsts, mut lines) = (BTreeMap::new(), 0);
    for ClusterPart { part, .. } in parts {
        for fact in part.facts.iter().filter(|fact| fact.kind == Kind::WrongCluster) {
            firsts.entry(part.server(fact.server)).or_insert(fact.place);
            lines += 1;
        }
    }
    (lines > 0).then(|| Alert {
        id: "wrong-cluster".into(),
        sentence: format!(
            "Servers reject each other for a cluster ID mismatch, in {} of {}.",
            count(lines, "line"),
            list(firsts.keys().copied())
        ),
        advice: format!(
            "The logs of all servers since their start show which clusters there are. {REJOIN_ADVICE}"
        ),
        places: firsts.into_values().collect(),
    })
}

fn shared_ids(leaderships: &[Leadership], servers: &Servers, names: &Names) -> Vec<Alert> {
    let ids: BTreeSet<Name> = servers
        .duplicates
        .values()
        .map(|duplicate| duplicate.id)
        .filter(|&id| !names.is_address(id))
        .collect();
    let alert = |id: Name| {
        let duplicates = || servers.duplicates.iter().filter(move |(_, duplicate)| duplicate.id == id);
        let who =
            list(duplicates().map(|(&server, _)| servers.shown(server, names)).collect::<BTreeSet<_>>());
        let lasts: Vec<&Leadership> = duplicates()
            .filter_map(|(&server, _)| {
                leaderships.iter().rfind(|leadership| leadership.cluster == Cluster::OfDuplicate(server))
            })
            .collect();
        let id = names.text(id);
        if lasts.len() < duplicates().count() {
            return Alert {
                id: "shared-id".into(),
                sentence: format!("{who} are different servers with one member id, {id}."),
                advice: "Give each server an id of its own. A copied disk or data directory has the id of the original.".into(),
                places: duplicates().map(|(_, duplicate)| duplicate.place).collect(),
            };
        }
        let overlap = |end: fn(&Leadership) -> i64| {
            lasts.iter().all(|one| lasts.iter().all(|other| end(one) > other.from))
        };
        let when = if overlap(|leadership| leadership.seen) {
            "They lead at the same time."
        } else if overlap(|leadership| leadership.until) {
            "They lead at the same time, unless one stopped without a line that was understood."
        } else {
            "They may also be one server that began again with an empty disk."
        };
        Alert {
            id: "shared-id".into(),
            sentence: format!(
                "{who} form separate clusters: each became leader under the same member id, {id}. {when}"
            ),
            advice: REJOIN_ADVICE.into(),
            places: lasts.iter().map(|leadership| leadership.place).collect(),
        }
    };
    ids.into_iter().map(alert).collect()
}
