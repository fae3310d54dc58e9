//! A request to drop the next reply to a client. The run waits for that reply, and then records ordinary
//! faults.

use crate::javascript::error::{CallError, Code};
use serde::{Deserialize, Serialize};
use splitbrain::cluster::Roster;
use splitbrain::cluster::nodes::{AnyNode, Message, View};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{self, message::Outcome};
use splitbrain::sim::{Fault, FlightAction, World};
use tsify::Tsify;

/// Says which reply to drop.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Tsify)]
#[serde(deny_unknown_fields)]
pub struct ReplyDrop {
    /// The client; any client if it is left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub client: Option<NodeId>,
    /// True if the server that answered is also cut off. The next leader then does not know that the entry is
    /// committed, so it puts the retry into its log too.
    #[serde(default)]
    #[tsify(optional)]
    pub isolate: bool,
}

impl ReplyDrop {
    /// Fails if the cluster has no such client.
    pub(crate) fn check(self, roster: Roster) -> Result<(), CallError> {
        match self.client {
            _ if roster.clients().any(|client| self.is_for(client)) => Ok(()),
            Some(node) => {
                Err(Code::Refused
                    .because(format!("{} is not a client: name one, such as C1", roster.name(node))))
            }
            None => Err(Code::Refused.because("this cluster has no client whose reply could be dropped")),
        }
    }

    /// Returns the faults that drop the reply; none unless an answer for which its client waits is in flight.
    pub(crate) fn faults(self, world: &World<AnyNode>) -> Option<Vec<Fault>> {
        let reply = world.flights().find(|flight| match (&flight.body, world.view(flight.to)) {
            (
                Message::Kv(kv::Message::Reply { session, number, outcome: Outcome::Done(_) }),
                Some(View::Client(client)),
            ) => {
                let is_awaited = client.session == *session
                    && client.pending.as_ref().is_some_and(|pending| pending.sent_as == *number);
                is_awaited && !flight.lost && self.is_for(flight.to)
            }
            _ => false,
        })?;
        // The drop comes last, so that the headline tells it.
        let isolation = self.isolate.then_some(Fault::Isolate { node: reply.from });
        Some(
            isolation
                .into_iter()
                .chain([Fault::Flight { flight: reply.id, fate: FlightAction::Drop }])
                .collect(),
        )
    }

    fn is_for(self, client: NodeId) -> bool {
        self.client.is_none_or(|wanted| wanted == client)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kv::operations;
    use crate::kv::state_machines::{MachineQuery, state_machines};
    use crate::raft::logs;
    use crate::run::Run;
    use crate::run::marks;
    use splitbrain::base::time::Time;
    use splitbrain::cluster::service::replicas::ApplyResult::{Executed, Skipped};
    use splitbrain::cluster::{Act, Config};

    /// Returns a run in which the answer to an append was dropped, and the retry has returned.
    fn retried(seed: u64, isolate: bool) -> Run {
        let mut run = Run::open(Config { servers: 3, workers: 0, seed, ..Config::default() }).unwrap();
        run.run_until(Time(2_000_000), || true).unwrap();
        run.drop_next_reply(Some(ReplyDrop { client: None, isolate })).unwrap();
        run.act(Act::Append { client: NodeId(3), key: "x".into(), value: "b".into() }).unwrap();
        while !run.run_until(Time(8_000_000), || false).unwrap().done {}
        assert_eq!(run.reply_drop(), None);
        assert_eq!(operations::operations(&run, 1)[0].returned.as_ref().unwrap().kind, "ok");
        run
    }

    #[test]
    fn the_retry_of_a_dropped_reply_takes_effect_once_and_is_logged_again_only_by_a_new_leader() {
        for (seed, isolate) in (0..30).flat_map(|seed| [(seed, false), (seed, true)]) {
            let run = retried(seed, isolate);
            let row = logs::logs(&run, 1, 9).into_iter().max_by_key(|row| row.last_index).unwrap();
            let outcomes: Vec<_> = row.entries.iter().filter_map(|entry| entry.outcome).collect();
            assert_eq!(outcomes, [Executed, Skipped][..1 + usize::from(isolate)], "seed {seed}");
            let query = MachineQuery { keys: 1, ..MachineQuery::default() };
            assert!(state_machines(&run, &query).iter().all(|machine| machine.keys[0].value == "b"));
            let kinds: Vec<_> = marks::marks(&run, 0).iter().map(|mark| mark.kind).collect();
            assert!(
                ["lost-reply", "retry", "duplicate"].iter().all(|kind| kinds.contains(kind)),
                "{kinds:?}"
            );
        }
    }

    #[test]
    fn only_the_reply_to_the_named_client_is_dropped() {
        let [other, named] = [NodeId(3), NodeId(4)];
        let mut run = Run::open(Config { servers: 3, workers: 0, ..Config::default() }).unwrap();
        run.run_until(Time(2_000_000), || true).unwrap();
        run.drop_next_reply(Some(ReplyDrop { client: Some(named), isolate: false })).unwrap();
        for (client, until, is_dropped) in [(other, 5_000_000, false), (named, 8_000_000, true)] {
            run.act(Act::Append { client, key: "x".into(), value: "b".into() }).unwrap();
            while !run.run_until(Time(until), || false).unwrap().done {}
            assert_eq!(run.reply_drop().is_none(), is_dropped, "{client:?}");
        }
    }

    #[test]
    fn a_dropped_reply_is_replayed_and_going_back_withdraws_a_request() {
        let mut run = retried(1, true);
        let mut again = Run::from_saved_run(&run.saved_run().unwrap(), Vec::new(), false).unwrap();
        again.run_until(Time(8_000_000), || true).unwrap();
        assert_eq!(again.timeline().world().fingerprint(), run.timeline().world().fingerprint());
        assert!(run.drop_next_reply(Some(ReplyDrop { client: Some(NodeId(0)), isolate: false })).is_err());
        run.drop_next_reply(Some(ReplyDrop::default())).unwrap();
        run.step_back();
        assert_eq!(run.reply_drop(), None);
    }
}
