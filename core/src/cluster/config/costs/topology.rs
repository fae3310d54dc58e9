//! The sites in which the nodes of a cluster stand. A site is a rack or a region.

use crate::base::tagged::is_null;
use crate::base::time::Span;
use crate::base::unknown_word;
use crate::cluster::{Config, Kind, Roster};
use crate::node::NodeId;
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use serde::{Deserialize, Serialize};

/// The most sites of a cluster.
const MAX_SITES: usize = 32;

/// The sites of a cluster, the delays between them, and the site of each node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[non_exhaustive]
pub struct Topology {
    /// The names of 1 to 32 sites. A site is a rack or a region.
    pub sites: Vec<String>,
    /// The round trip between each two sites: the same in both directions, and 0 within a site. Half of it is
    /// added to the latency of a message.
    pub round_trips: Vec<Vec<Span>>,
    /// The sites of nodes, both by name. Otherwise the first node of each kind is in the first site, the
    /// second in the second, and so on.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub placement: BTreeMap<String, String>,
    /// The bytes that a site can send to all others in a second, and also receive from them; left out for no
    /// limit.
    #[serde(default, skip_serializing_if = "is_null")]
    pub bandwidth: Option<u64>,
}

impl Topology {
    /// Creates sites with these names, without delays between them.
    pub fn new(sites: Vec<String>) -> Topology {
        Topology {
            round_trips: vec![vec![Span::ZERO; sites.len()]; sites.len()],
            sites,
            ..Topology::default()
        }
    }

    /// Creates `Rack 1`, `Rack 2` and so on, without delays between them.
    pub fn racks(count: u16) -> Topology {
        Topology::new((1..=count).map(|number| format!("Rack {number}")).collect())
    }

    /// Returns the index of the site with this name. The error offers the nearest names.
    pub(crate) fn site(&self, name: &str) -> Result<usize, String> {
        let index = self.sites.iter().position(|site| site == name);
        index.ok_or_else(|| unknown_word("a site", name, &self.sites))
    }

    /// Sets the round trip between the sites with these indexes, in both directions.
    pub(crate) fn set_round_trip(&mut self, one: usize, other: usize, round_trip: Span) {
        self.round_trips[one][other] = round_trip;
        self.round_trips[other][one] = round_trip;
    }

    /// Checks the names, the round trips and the placement. The error says what is allowed.
    pub(super) fn check(&self, roster: Roster) -> Result<(), String> {
        let count = self.sites.len();
        check_count(count)?;
        if self.round_trips.len() != count || self.round_trips.iter().any(|row| row.len() != count) {
            return Err(format!(
                "`roundTrips` needs a row and a column for each site: use {count} by {count}"
            ));
        }
        for (one, name) in self.sites.iter().enumerate() {
            if !is_name(name) || self.sites[..one].contains(name) {
                return Err(format!(
                    "a site cannot be called `{name}`: use a unique name of up to 40 letters, digits, hyphens and single spaces"
                ));
            }
            for (other, &trip) in self.round_trips[one].iter().enumerate() {
                let most = Span::secs(if one == other { 0 } else { 60 });
                if trip > most || trip != self.round_trips[other][one] {
                    return Err(format!(
                        "the round trip from {name} to {} is {trip}: use 0 within a site, and otherwise up to 60 s, the same in both directions",
                        self.sites[other]
                    ));
                }
            }
        }
        let nodes: Vec<String> = (0..roster.len()).map(|node| roster.name(NodeId(node))).collect();
        for (node, site) in &self.placement {
            if !nodes.contains(node) {
                return Err(unknown_word("a node that can be placed in a site", node, &nodes));
            }
            self.site(site)?;
        }
        Ok(())
    }
}

/// Checks the number of sites.
pub(crate) fn check_count(count: usize) -> Result<(), String> {
    match count {
        1..=MAX_SITES => Ok(()),
        _ => Err(format!("a cluster cannot have {count} sites: use 1 to {MAX_SITES}")),
    }
}

/// Returns true if a site can have this name. A story must be able to write it without quotes.
fn is_name(name: &str) -> bool {
    // This accepts more than `is_alphanumeric`, and saved runs may have such names.
    let is_letter = |c: char| c.is_ascii_alphanumeric() || (c >= 'À' && !c.is_whitespace());
    let is_word = |word: &str| !word.is_empty() && word.chars().all(is_letter);
    name.chars().count() <= 40 && name.split([' ', '-']).all(is_word)
}

impl Config {
    /// Returns the index of each node's site, in the order of the ids. Without a topology all are 0.
    pub fn sites(&self) -> Vec<u16> {
        let roster = self.roster();
        let mut sites = vec![0; roster.len().into()];
        let Some(topology) = &self.topology else { return sites };
        for &kind in Kind::ALL {
            for (position, node) in roster.all(kind).enumerate() {
                let site_name = topology.placement.get(&roster.name(node));
                let placed = site_name.and_then(|name| topology.site(name).ok());
                let usual = position % topology.sites.len().max(1);
                sites[node.index()] = placed.unwrap_or(usual) as u16;
            }
        }
        sites
    }

    /// Returns the two groups of the partition that cuts a site off: its nodes, and all others.
    pub(crate) fn site_and_others(&self, name: &str) -> Result<Vec<Vec<NodeId>>, String> {
        let topology =
            self.topology.as_ref().ok_or("this cluster has no sites: begin with `sites` or `preset`")?;
        let cut_off = topology.site(name)?;

        let mut inside = Vec::new();
        let mut outside = Vec::new();
        for (node, site) in (0..).zip(self.sites()) {
            let group = if usize::from(site) == cut_off { &mut inside } else { &mut outside };
            group.push(NodeId(node));
        }
        if inside.is_empty() || outside.is_empty() {
            return Err(format!("{name} cannot be cut off: place a node in it, and one in another site"));
        }
        Ok(vec![inside, outside])
    }

    /// Returns this configuration, whose nodes are those of `larger` that `is_kept` selects, with each node
    /// in the site that it had there.
    pub(crate) fn with_sites_of(mut self, larger: &Config, is_kept: &dyn Fn(NodeId) -> bool) -> Config {
        let Some(topology) = &mut self.topology else { return self };
        topology.placement.clear();
        let mut topology = topology.clone();

        // Only a node that would otherwise stand in another site needs a placement.
        let kept = (0..).zip(larger.sites()).filter(|&(node, _)| is_kept(NodeId(node)));
        for ((node, usual), (_, site)) in (0..).zip(self.sites()).zip(kept) {
            if site != usual {
                let site_name = topology.sites[usize::from(site)].clone();
                topology.placement.insert(self.roster().name(NodeId(node)), site_name);
            }
        }
        Config { topology: Some(topology), ..self }
    }
}
