//! The cost model: the time that a message needs because of its size, other traffic, and the distance between
//! sites.
//!
//! A message passes up to four ports: out of its sender, out of that site, into the receiver's site, and into
//! the receiver. Its packets flow through all of them at once, so the port that finishes last decides. The
//! time is reserved when the message leaves, and never revised. So a message takes one event, however large
//! it is. `docs/reference/costs.md` says what that leaves out.

use super::backlog::Backlog;
use crate::base::time::{Span, Time};
use crate::node::NodeId;
use alloc::rc::Rc;
use alloc::vec;
use alloc::vec::Vec;
use serde::Serialize;

/// The bytes that are added to each payload: 66 of Ethernet, IP and TCP, and some for the message's small
/// fields.
const HEADER_BYTES: u64 = 100;

/// Messages are classed by size: below 256 bytes, below 4 KiB, and so on by factors of 16.
const SIZE_CLASSES: usize = 6;

/// The limits and distances of a world. Bandwidths are bytes per second, and none means no limit.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Costs {
    /// The bandwidth of each node, in each direction.
    pub bandwidth: Option<u64>,
    /// The bandwidth of each disk.
    pub disk_bandwidth: Option<u64>,
    /// The bandwidth between a site and all others, in each direction.
    pub uplink: Option<u64>,
    /// The site of each node. Missing nodes are in site 0.
    pub sites: Vec<u16>,
    /// The round trip between each two sites. Missing ones take no time.
    pub round_trips: Vec<Vec<Span>>,
    /// A node that stands for many machines, such as a distributed file system. No bandwidth limits its disk
    /// or its end of a link, and its writes overlap.
    pub unlimited: Option<NodeId>,
    /// The time that each of `servers` takes for a message that arrives. It handles one at a time.
    pub service_time: Span,
    /// The nodes that have a service time.
    pub servers: Vec<NodeId>,
    /// True if a message uses no bandwidth while an equal one is still waiting on its connection.
    pub merges_retries: bool,
}

impl Default for Costs {
    fn default() -> Costs {
        Costs {
            bandwidth: None,
            disk_bandwidth: None,
            uplink: None,
            sites: Vec::new(),
            round_trips: Vec::new(),
            unlimited: None,
            service_time: Span::ZERO,
            servers: Vec::new(),
            merges_retries: true,
        }
    }
}

impl Costs {
    fn site(&self, node: NodeId) -> usize {
        self.sites.get(node.index()).map_or(0, |&site| site.into())
    }
}

/// The state of the cost model: until when ports and connections are busy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Traffic {
    costs: Rc<Costs>,
    nodes: usize,
    /// The outgoing and the incoming port of each node, and then of each site.
    ports: Vec<[Port; 2]>,
    /// For each link, the connection that carries its requests, and the one that carries its replies.
    connections: Vec<[Connection; 2]>,
    backlog: Backlog,
}

/// A message, as far as its time depends on it.
pub(super) struct Transfer {
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) is_reply: bool,
    pub(super) payload: u64,
    /// The message's class and the position of its payload, by which a retry is recognised.
    pub(super) position: Option<(u8, u64)>,
    /// The latency that was drawn for it.
    pub(super) latency: Span,
    /// The longest latency of its link. Only a reordered message draws more.
    pub(super) max_latency: Span,
}

impl Traffic {
    pub(super) fn new(costs: Costs, nodes: usize) -> Traffic {
        let sites = costs.sites.iter().max().map_or(1, |&last| usize::from(last) + 1);
        Traffic {
            costs: Rc::new(costs),
            nodes,
            ports: vec![Default::default(); nodes + sites],
            connections: vec![Default::default(); nodes * nodes],
            backlog: Backlog::default(),
        }
    }

    /// Returns half of the round trip between the sites of two nodes.
    pub(super) fn distance(&self, from: NodeId, to: NodeId) -> Span {
        let row = self.costs.round_trips.get(self.costs.site(from));
        row.and_then(|row| row.get(self.costs.site(to))).map_or(Span::ZERO, |trip| Span(trip.0 / 2))
    }

    /// Reserves the time for a message. Returns when its last byte leaves, and when it arrives.
    pub(super) fn reserve(&mut self, now: Time, transfer: &Transfer, body: &impl Serialize) -> (Time, Time) {
        let &Transfer { from, to, is_reply, latency, max_latency, .. } = transfer;
        let link = from.index() * self.nodes + to.index();
        let side = usize::from(is_reply);

        // A message with a position has a rule of its own, because its retry may carry more data.
        let can_merge = self.costs.merges_retries && transfer.position.is_none() && transfer.payload > 0;
        let is_retry = can_merge && self.backlog.contains(now, (from, to), body);
        let payload = if is_retry { 0 } else { self.connections[link][side].add_payload(now, transfer) };
        // A run may scale its data and its bandwidth down together. Heartbeats and pings do not shrink, and
        // must not fill such a network.
        let passed = match payload {
            0 => now,
            _ => self.pass_ports(now, (from, to), payload.saturating_add(HEADER_BYTES)),
        };

        let distance = self.distance(from, to);
        let connection = &mut self.connections[link][side];
        connection.sent_by = connection.sent_by.max(passed);
        if can_merge && !is_retry {
            self.backlog.add(now, connection.sent_by, (from, to), body);
        }
        let earliest = connection.sent_by + distance;
        if latency > max_latency {
            return (connection.sent_by, earliest + latency);
        }

        // The upper limit matters after a slow link is repaired: new messages do not wait for those that it
        // has delayed.
        connection.arrives_at = connection.arrives_at.min(earliest + max_latency).max(earliest + latency);
        (connection.sent_by, connection.arrives_at)
    }

    /// Returns when these bytes have passed all ports between two nodes.
    fn pass_ports(&mut self, now: Time, (from, to): (NodeId, NodeId), bytes: u64) -> Time {
        let costs = &*self.costs;
        let uplink = costs.uplink.filter(|_| costs.site(from) != costs.site(to));
        let mut passed = now;
        for (direction, node) in [from, to].into_iter().enumerate() {
            if from == to || costs.unlimited == Some(node) {
                continue;
            }
            let node_port = (node.index(), costs.bandwidth);
            let site_port = (self.nodes + costs.site(node), uplink);
            for (port, bandwidth) in [node_port, site_port] {
                if let Some(bandwidth) = bandwidth {
                    passed = passed.max(self.ports[port][direction].pass(now, bytes, bandwidth));
                }
            }
        }
        passed
    }

    /// Empties the outgoing queue of a node that has crashed.
    pub(super) fn clear_outgoing(&mut self, node: NodeId) {
        self.ports[node.index()][0] = Port::default();
        self.backlog.clear(node);
        self.connections[node.index() * self.nodes..][..self.nodes].fill(Default::default());
    }
}

/// The last message of a connection. The next one leaves and arrives no earlier, as with TCP. Pipelined
/// `AppendEntries` depend on that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Connection {
    sent_by: Time,
    arrives_at: Time,
    /// The position and the size of the last payload.
    position: Option<(u8, u64)>,
    payload: u64,
}

impl Connection {
    /// Records a payload, and returns how many of its bytes must be transmitted.
    ///
    /// A leader repeats unanswered entries with each heartbeat. A real one sees that its socket is still busy
    /// with them, but a node here cannot. If each retry were charged, two seconds of data would block the
    /// link for forty.
    fn add_payload(&mut self, now: Time, &Transfer { position, payload, .. }: &Transfer) -> u64 {
        let is_retry = self.sent_by > now && position.is_some() && position == self.position;
        let queued = if is_retry { self.payload } else { 0 };
        if payload > queued {
            self.position = position;
            self.payload = payload;
        }
        payload.saturating_sub(queued)
    }
}

/// One direction of a network card or an uplink.
///
/// A real port interleaves the packets of its connections, so an entry does not wait for another connection's
/// snapshot. Here a message waits only for its own size class and the smaller ones, and its time is charged
/// to the larger messages that follow.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Port {
    /// When the port is free for each size class, in nanoseconds, because a small message takes less than a
    /// microsecond.
    free_at: [u64; SIZE_CLASSES],
}

impl Port {
    /// Queues these bytes, and returns when the last has passed.
    fn pass(&mut self, now: Time, bytes: u64, bandwidth: u64) -> Time {
        let class = (bytes.ilog2() as usize / 4).clamp(1, SIZE_CLASSES) - 1;
        let now = now.0.saturating_mul(1_000);
        let duration = nanoseconds(bytes, bandwidth);

        for free_at in &mut self.free_at[class..] {
            *free_at = now.max(*free_at).saturating_add(duration);
        }
        Time(self.free_at[class] / 1_000)
    }
}

/// Returns the time that these bytes take at this bandwidth.
pub(super) fn nanoseconds(bytes: u64, bandwidth: u64) -> u64 {
    bytes.saturating_mul(1_000_000_000) / bandwidth.max(1)
}
