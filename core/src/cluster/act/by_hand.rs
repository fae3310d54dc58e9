//! The actions that drive a cluster by hand.

use super::translate::{Cluster, Translated, reconfigure};
use crate::cluster::config::{Config, MapReduce};
use crate::cluster::nodes::{AnyNode, AnyNodeConfig, Kind};
use crate::cluster::rules::AllRules;
use crate::node::NodeId;
use crate::protocols::kv::clerk;
use crate::sim::{Action, Cause, Fault, FlightAction, Found, Step};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

impl Config {
    /// By hand, a leader sends as Figure 2 says, so that each move can be looked up there.
    pub(super) fn driven(&self, by_hand: bool) -> Config {
        Config { pipelining: self.pipelining && !by_hand, ..self.clone() }
    }

    pub(super) fn is_paper(&self) -> bool {
        self.map_reduce == MapReduce::Paper
    }
}

impl Step<AnyNode> {
    /// Returns a server's setting `pipelining`, if this step has changed it.
    pub(in crate::cluster) fn new_pipelining(&self) -> Option<bool> {
        let Cause::Action(Action::Configure(_, AnyNodeConfig::Server(new))) = &self.cause else {
            return None;
        };
        let Some(Found::Config(old)) = &self.found else { return None };
        let AnyNodeConfig::Server(old) = &**old else { return None };
        (old.raft.pipelining != new.raft.pipelining).then_some(new.raft.pipelining)
    }
}

impl Cluster<'_> {
    pub(super) fn switch_by_hand(&self, on: bool) -> Result<Vec<Action<AnyNode>>, String> {
        if self.config.servers + self.config.workers == 0 || self.config.program.is_some() {
            return Err("only a cluster with the built-in Raft or with workers can be driven by hand".into());
        }
        let mut actions = reconfigure(&self.config.driven(on), self.world, &AllRules::of(self.world));
        actions.push(Fault::ByHand { on }.into());
        Ok(actions)
    }

    pub(super) fn deliver_all(&self, between: Option<(NodeId, NodeId)>) -> Translated {
        self.check_waiting(between)?;
        Ok(Fault::DeliverAll { between }.into())
    }

    /// Each message is dropped in a step of its own, so that the diagram and its request's path show the loss.
    pub(super) fn drop_all(&self, between: Option<(NodeId, NodeId)>) -> Result<Vec<Action<AnyNode>>, String> {
        self.check_waiting(between)?;
        let drop = |flight| Fault::Flight { flight, fate: FlightAction::Drop }.into();
        Ok(self.world.flights_between(between).map(drop).collect())
    }

    pub(super) fn send_to(&self, client: NodeId, server: NodeId) -> Translated {
        self.check_by_hand()?;
        if self.roster.kind(server) != Some(Kind::Server) {
            return Err(format!("{} is not a server", self.roster.name(server)));
        }
        self.call_client(client, clerk::Request::SendTo(server))
    }

    pub(super) fn check_by_hand(&self) -> Result<(), String> {
        if !self.world.is_by_hand() {
            return Err(
                "messages wait only in a cluster that is driven by hand: switch `by-hand` on first".into()
            );
        }
        Ok(())
    }

    fn check_waiting(&self, between: Option<(NodeId, NodeId)>) -> Result<(), String> {
        self.check_by_hand()?;
        match between {
            Some((one, other)) if one == other || self.roster.kind(one.max(other)).is_none() => {
                Err("name two different nodes of this cluster".into())
            }
            _ => Ok(()),
        }
    }
}
