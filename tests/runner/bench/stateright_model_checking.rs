//! The tiny protocol of `model_checking` as a model for the crate `stateright`.

use crate::model_checking::{VOTERS, VoteMessage, Voter};
use stateright::actor::{Actor, ActorModel, Id, Network, Out, model_timeout};
use stateright::{Checker, Expectation, Model};
use std::borrow::Cow;

impl Actor for Voter {
    type Msg = VoteMessage;
    type Timer = ();
    type State = Voter;
    type Storage = ();
    type Random = ();

    fn on_start(&self, _: Id, _: &Option<()>, out: &mut Out<Self>) -> Voter {
        out.set_timer((), model_timeout());
        *self
    }

    fn on_msg(&self, _: Id, state: &mut Cow<Voter>, from: Id, message: VoteMessage, out: &mut Out<Self>) {
        if let Some(answer) = state.to_mut().handle_message(message) {
            out.send(from, answer);
        }
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<Voter>, _: &(), out: &mut Out<Self>) {
        let (message, again) = state.to_mut().campaign();
        (0..usize::from(VOTERS)).for_each(|to| out.send(Id::from(to), message));
        if again {
            out.set_timer((), model_timeout());
        }
    }
}

/// Returns the number of states that it finds, and how many in a CPU second.
pub(crate) fn states() -> (usize, f64) {
    let model = ActorModel::new((), ())
        .actors((0..VOTERS).map(|_| Voter::default()))
        .init_network(Network::new_unordered_nonduplicating([]))
        // Without a property to look for, it would not search at all.
        .property(Expectation::Always, "true", |_, _| true);
    // It searches in threads of its own, so its time is that of the whole process.
    let start = cpu_time::ProcessTime::now();
    let checker = model.checker().threads(1).spawn_bfs().join();
    let states = checker.unique_state_count();
    (states, states as f64 / start.elapsed().as_secs_f64())
}
