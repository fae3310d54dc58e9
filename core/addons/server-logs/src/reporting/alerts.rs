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

const REJOIN: &str = "If they are meant to be one cluster, stop their clients, because each cluster accepts writes of its own. \
    Back up each, keep one, and add the other servers to it as new members with empty data directories. \
    Check the list of members with which each server first started.";

/// A part's cluster, and how far the clock of [`Part::origin`] is ahead of UTC.
struct Placed<'a> {
    part: &'a Part,
    cluster: Option<Cluster>,
    ahead: i64,
}

/// The time during which a server leads.
struct Reign<'a> {
    server: &'a str,
    cluster: Cluster,
    place: Location,
    from: i64,
    /// The time of its cluster's last line during the reign.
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
    let placed = parts.iter().zip(clusters).map(|(part, &cluster)| {
        let first_file = part.facts.iter().map(|fact| fact.place.file as usize).min();
        Placed { part, cluster, ahead: first_file.map_or(0, |file| files[file].reading.ahead) }
    });
    let parts: &[Placed] = &placed.collect::<Vec<_>>();
    let (reigns, rejections) = (reigns(parts, servers, names), rejections(parts));
    let mut alerts = shared_ids(&reigns, servers, names);
    alerts.extend(separate_clusters(&reigns, rejections.as_ref(), names).or(rejections));
    alerts
}

/// Returns the reigns in all parts that have a cluster, in the order of their beginnings.
fn reigns<'a>(parts: &[Placed<'a>], servers: &Servers, names: &Names) -> Vec<Reign<'a>> {
    let (mut reigns, mut arrivals) = (Vec::new(), BTreeMap::new());
    for &Placed { part, cluster, ahead } in parts {
        let Some(cluster) = cluster else { continue };
        let mut current: Option<(u32, Reign)> = None;
        for fact in &part.facts {
            let time = part.origin.map_or(0, |origin| origin - ahead + fact.at as i64);
            arrivals.entry((part.server(fact.server), cluster)).or_insert(time);
            if let Some((leader, reign)) = &mut current {
                if ends_reign(fact, *leader) {
                    reign.until = time;
                    reigns.extend(current.take().map(|(_, reign)| reign));
                } else {
                    reign.seen = time;
                }
            }
            if let (None, Some(leader)) = (&current, leader_in(fact)) {
                let (server, place, has_clock) = (part.server(leader), fact.place, part.origin.is_some());
                current = Some((
                    leader,
                    Reign { server, cluster, place, from: time, seen: time, until: i64::MAX, has_clock },
                ));
            }
        }
        reigns.extend(current.map(|(_, reign)| reign));
    }
    // A server no longer leads once it has gone over to another cluster, or another member writes in its
    // place.
    let replaced: BTreeMap<String, i64> =
        servers.replacements().map(|(server, time)| (servers.shown(server, names), time)).collect();
    for reign in &mut reigns {
        let moves = arrivals.iter().filter(|&(&(server, cluster), &time)| {
            server == reign.server && cluster != reign.cluster && time >= reign.from
        });
        let replacement = replaced.get(reign.server).copied().filter(|&time| time >= reign.from);
        reign.until = moves.map(|(_, &time)| time).chain(replacement).fold(reign.until, i64::min);
    }
    reigns.sort_by_key(|reign| reign.from);
    reigns
}

fn leader_in(fact: &Fact) -> Option<u32> {
    if fact.role == Some(Role::Leader) {
        Some(fact.server)
    } else {
        fact.other.filter(|_| fact.kind == Kind::Follows)
    }
}

fn ends_reign(fact: &Fact, leader: u32) -> bool {
    match leader_in(fact) {
        Some(named) => named != leader,
        None => fact.server == leader && (fact.role.is_some() || fact.kind == Kind::Stops),
    }
}

fn separate_clusters(reigns: &[Reign], rejections: Option<&Alert>, names: &Names) -> Option<Alert> {
    let silence = if rejections.is_some() { MAX_SILENCE } else { 0 };
    let (mut open, mut best) = (BTreeMap::new(), (false, Vec::new()));
    for reign in reigns {
        let Cluster::Id(id) = reign.cluster else { continue };
        open.retain(|_, earlier: &mut &Reign| earlier.until > reign.from);
        open.insert(id, reign);
        let is_seen = open.values().all(|one| one.has_clock && one.seen + silence >= reign.from);
        if open.len() > 1 && (is_seen, open.len()) > (best.0, best.1.len()) {
            best = (is_seen, open.iter().map(|(&id, &reign)| (id, reign)).collect());
        }
    }
    let (is_seen, mut leaders) = best;
    leaders.sort_by_key(|(_, reign)| reign.from);
    let first = leaders.first()?.1.server;
    let who = list(leaders.iter().map(|(_, reign)| reign.server));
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
    let mut places: Vec<Location> = leaders.iter().map(|(_, reign)| reign.place).collect();
    if let Some(rejections) = rejections {
        sentence = format!("{sentence} {}", rejections.sentence);
        places.extend(&rejections.places);
    }
    Some(Alert { id: "separate-clusters".into(), sentence, advice: REJOIN.into(), places })
}

fn rejections(parts: &[Placed]) -> Option<Alert> {
    let (mut firsts, mut lines) = (BTreeMap::new(), 0);
    for Placed { part, .. } in parts {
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
        advice: format!("The logs of all servers since their start show which clusters there are. {REJOIN}"),
        places: firsts.into_values().collect(),
    })
}

fn shared_ids(reigns: &[Reign], servers: &Servers, names: &Names) -> Vec<Alert> {
    let ids: BTreeSet<Name> =
        servers.twins.values().map(|twin| twin.id).filter(|&id| !names.is_address(id)).collect();
    let alert = |id: Name| {
        let twins = || servers.twins.iter().filter(move |(_, twin)| twin.id == id);
        let who = list(twins().map(|(&server, _)| servers.shown(server, names)).collect::<BTreeSet<_>>());
        let lasts: Vec<&Reign> = twins()
            .filter_map(|(&server, _)| reigns.iter().rfind(|reign| reign.cluster == Cluster::OfTwin(server)))
            .collect();
        let id = names.text(id);
        if lasts.len() < twins().count() {
            return Alert {
                id: "shared-id".into(),
                sentence: format!("{who} are different servers with one member id, {id}."),
                advice: "Give each server an id of its own. A copied disk or data directory has the id of the original.".into(),
                places: twins().map(|(_, twin)| twin.place).collect(),
            };
        }
        let overlap =
            |end: fn(&Reign) -> i64| lasts.iter().all(|one| lasts.iter().all(|other| end(one) > other.from));
        let when = if overlap(|reign| reign.seen) {
            "They lead at the same time."
        } else if overlap(|reign| reign.until) {
            "They lead at the same time, unless one stopped without a line that was understood."
        } else {
            "They may also be one server that began again with an empty disk."
        };
        Alert {
            id: "shared-id".into(),
            sentence: format!(
                "{who} form separate clusters: each became leader under the same member id, {id}. {when}"
            ),
            advice: REJOIN.into(),
            places: lasts.iter().map(|reign| reign.place).collect(),
        }
    };
    ids.into_iter().map(alert).collect()
}
