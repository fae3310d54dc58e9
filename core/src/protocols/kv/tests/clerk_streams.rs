//! Tests of a client with a concurrent load: its streams, their one timer, and crashes.

use super::harness::*;
use crate::base::time::{Span, Time};
use crate::node::{Effect, Input, Node, NodeId};
use crate::protocols::kv::clerk::{Clerk, ConcurrentLoad, Config, Output, Request, Timer};
use crate::protocols::kv::message::Outcome;
use crate::protocols::kv::{ClerkView, Message, Note, Op, Reply, Rules, Session};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

const DONE: Outcome = Outcome::Done(Reply::Done);
const TIMEOUT: Span = Span::millis(300);

fn puts(requests: u16) -> ConcurrentLoad {
    ConcurrentLoad { requests, writes: 1_000, value_bytes: 8 }
}

/// Returns a client whose streams have sent their first requests, a millisecond apart.
fn loaded(load: ConcurrentLoad) -> Harness<Clerk> {
    let mut clerk = Harness::clerk(Rules::ALL);
    clerk.config.retry = (TIMEOUT, TIMEOUT);
    clerk.happens(Input::Configure(clerk.config.clone()));
    clerk.begins(load);
    clerk
}

impl Harness<Clerk> {
    /// Starts a load, and lets the timer run out once for each stream that has to begin.
    fn begins(&mut self, load: ConcurrentLoad) -> Vec<Effect<Clerk>> {
        let mut effects = self.is_told(Request::Concurrent(load));
        for _ in self.node.view().open_requests()..load.requests {
            assert_eq!(timer(&effects), Some(Span::ZERO));
            effects.extend(self.timer_runs_out());
        }
        effects
    }

    fn timer_runs_out(&mut self) -> Vec<Effect<Clerk>> {
        self.happens(Input::Timer(Timer::Concurrent))
    }

    fn hears(&mut self, from: NodeId, session: Session, number: u64, outcome: Outcome) -> Vec<Effect<Clerk>> {
        self.receives(from, Message::Reply { session, number, outcome })
    }
}

/// Returns the requests among these effects: the server, the session and the number.
fn asked(effects: &[Effect<Clerk>]) -> Vec<(NodeId, Session, u64)> {
    let requests = said(effects).into_iter().filter_map(|(to, message)| match message {
        Message::Request { session, number, .. } => Some((to, session, number)),
        _ => None,
    });
    requests.collect()
}

fn returned(effects: &[Effect<Clerk>]) -> Vec<(Session, u64)> {
    let returned = outputs(effects).into_iter().filter_map(|output| match output {
        Output::Returned { session, number, .. } => Some((session, number)),
        Output::Called { .. } => None,
    });
    returned.collect()
}

/// Returns the delay to which these effects last set the streams' timer.
fn timer(effects: &[Effect<Clerk>]) -> Option<Span> {
    effects.iter().rev().find_map(|effect| match effect {
        Effect::SetTimer { which: Timer::Concurrent, within } => Some(within.0),
        _ => None,
    })
}

#[test]
fn each_stream_has_a_session_of_its_own_and_all_share_the_clients_numbers() {
    let mut clerk = loaded(puts(2));
    assert_eq!(asked(&clerk.done), [(S1, STREAM_1, 1), (S1, STREAM_2, 2)]);
    let own = clerk.node.view().session;
    assert_eq!(asked(&clerk.puts("x", "1")), [(S1, own, 3)]);
    assert_eq!(returned(&clerk.hears(S1, own, 3, DONE)), [(own, 3)]);
    assert_eq!(asked(&clerk.hears(S1, STREAM_1, 1, DONE)), [(S1, STREAM_1, 4)]);
    assert_eq!(clerk.node.view().open_requests(), 2);
}

#[test]
fn an_answer_ends_the_operation_of_its_own_stream_once() {
    let mut clerk = loaded(puts(2));
    assert_eq!(
        clerk.hears(S1, STREAM_1, 2, DONE),
        [Effect::Note(Note::ReplyOutlived)],
        "another stream's number"
    );
    let effects = clerk.hears(S3, STREAM_2, 2, DONE);
    assert_eq!((returned(&effects), asked(&effects)), ([(STREAM_2, 2)].into(), [(S3, STREAM_2, 3)].into()));
    assert_eq!(clerk.hears(S3, STREAM_2, 2, DONE), [Effect::Note(Note::ReplyOutlived)]);
}

#[test]
fn the_one_timer_lets_each_stream_retry_in_its_turn_under_its_own_number() {
    let mut clerk = loaded(puts(2));
    let mut delay = timer(&clerk.done);
    let began = clerk.now;
    for (to, session, number) in [(S2, STREAM_1, 1), (S2, STREAM_2, 2), (S3, STREAM_1, 1), (S3, STREAM_2, 2)]
    {
        // The harness adds a millisecond before each input.
        clerk.now += delay.expect("a request is open") - Span::millis(1);
        let effects = clerk.timer_runs_out();
        assert_eq!(asked(&effects), [(to, session, number)]);
        delay = timer(&effects);
    }
    assert_eq!(clerk.now, began + TIMEOUT + TIMEOUT);
}

#[test]
fn a_stream_that_has_asked_every_server_pauses_and_then_goes_on() {
    let mut clerk = loaded(puts(1));
    assert_eq!(
        asked(&clerk.hears(S1, STREAM_1, 1, Outcome::NotLeader { leader: Some(S3) })),
        [(S3, STREAM_1, 1)]
    );
    clerk.timer_runs_out();
    let effects = clerk.hears(S1, STREAM_1, 1, Outcome::NotLeader { leader: None });
    assert_eq!((asked(&effects), timer(&effects)), ([].into(), Some(clerk.config.pause)));
    assert_eq!(asked(&clerk.timer_runs_out()), [(S2, STREAM_1, 1)]);
}

#[test]
fn a_late_answer_does_not_cost_a_stream_its_timeout() {
    let mut clerk = loaded(puts(1));
    clerk.hears(S1, STREAM_1, 1, DONE);
    assert_eq!(clerk.hears(S1, STREAM_1, 1, DONE), [Effect::Note(Note::ReplyOutlived)]);
    assert_eq!(asked(&clerk.timer_runs_out()), [(S2, STREAM_1, 2)]);
}

#[test]
fn the_timers_of_the_streams_leave_the_clients_own_retry_alone() {
    let mut clerk = loaded(puts(1));
    clerk.puts("x", "1");
    let is_own_timer = |effect: &Effect<Clerk>| {
        matches!(effect, Effect::SetTimer { which: Timer::Retry, .. } | Effect::CancelTimer(Timer::Retry))
    };
    assert!(!clerk.hears(S1, STREAM_1, 1, DONE).iter().any(is_own_timer));
}

#[test]
fn a_crash_ends_the_load_and_no_answer_from_before_it_counts_afterwards() {
    let mut clerk = loaded(puts(2));
    clerk.crashes_and_restarts();
    assert!(!clerk.node.view().is_loaded());
    assert_eq!(clerk.hears(S1, STREAM_1, 1, DONE), [Effect::Note(Note::ReplyOfOtherLife)]);

    assert_eq!(asked(&clerk.begins(puts(1))), [(S1, Session { incarnation: 2, ..STREAM_1 }, 1)]);
    for (session, number) in [(STREAM_1, 1), (STREAM_2, 2)] {
        assert_eq!(clerk.hears(S1, session, number, DONE), [Effect::Note(Note::ReplyOfOtherLife)]);
    }
}

#[test]
fn after_the_end_of_a_load_its_open_operations_go_on_until_they_return() {
    let mut clerk = loaded(puts(1));
    clerk.is_told(Request::Quiet);
    assert_eq!(asked(&clerk.timer_runs_out()), [(S2, STREAM_1, 1)]);
    let effects = clerk.hears(S2, STREAM_1, 1, DONE);
    assert_eq!((returned(&effects), asked(&effects)), ([(STREAM_1, 1)].into(), [].into()));
    assert!(effects.contains(&Effect::CancelTimer(Timer::Concurrent)));
    assert_eq!((clerk.node.view().is_loaded(), clerk.node.view().open_requests()), (false, 0));
}

#[test]
fn a_stream_whose_load_ends_before_it_has_begun_never_begins() {
    let mut clerk = Harness::clerk(Rules::ALL);
    clerk.is_told(Request::Concurrent(puts(1)));
    clerk.is_told(Request::Quiet);
    assert_eq!(clerk.timer_runs_out(), []);
}

#[test]
fn a_load_can_shrink_and_grow_and_a_stream_that_returns_keeps_its_session() {
    let mut clerk = loaded(puts(2));
    assert_eq!(clerk.begins(puts(1)), []);
    assert_eq!(asked(&clerk.hears(S1, STREAM_2, 2, DONE)), []);
    assert_eq!(asked(&clerk.hears(S1, STREAM_1, 1, DONE)), [(S1, STREAM_1, 3)]);
    assert_eq!(asked(&clerk.begins(puts(2))), [(S1, STREAM_2, 4)]);
}

#[test]
fn a_stream_that_is_answered_in_no_time_lets_the_clock_advance() {
    let mut clerk = loaded(puts(1));
    // The harness adds a millisecond before each input.
    clerk.now = Time(clerk.now.0 - Span::millis(1).0);
    let effects = clerk.hears(S1, STREAM_1, 1, DONE);
    assert_eq!((asked(&effects), timer(&effects)), ([].into(), Some(Span(1))));
    assert_eq!(asked(&clerk.timer_runs_out()), [(S1, STREAM_1, 2)]);
}

/// Lets all three servers turn away the first request of `session`, and returns the effects of the last refusal.
fn all_refuse(clerk: &mut Harness<Clerk>, session: Session) -> Vec<Effect<Clerk>> {
    let refusals =
        [S1, S2, S3].map(|server| clerk.hears(server, session, 1, Outcome::NotLeader { leader: None }));
    refusals.into_iter().next_back().unwrap()
}

fn limit_retries(clerk: &mut Harness<Clerk>, bandwidth: u64) {
    clerk.happens(Input::Configure(Config { retry_bandwidth: Some(bandwidth), ..clerk.config.clone() }));
}

#[test]
fn a_client_backs_off_only_if_its_retries_would_exceed_their_bandwidth() {
    let pause = |bandwidth| {
        let mut clerk = Harness::clerk(Rules::ALL);
        limit_retries(&mut clerk, bandwidth);
        clerk.puts("x", &"v".repeat(899));
        all_refuse(&mut clerk, session(C1)).pop().unwrap()
    };
    let up_to =
        |millis| Effect::SetTimer { which: Timer::Retry, within: (Span::millis(100), Span::millis(millis)) };
    assert_eq!(pause(1_000_000), up_to(100));
    // A round takes 3 s. Twice that is added to the pause, less the timeout.
    assert_eq!(pause(1_000), up_to(100 + 6_000 - 400));
}

#[test]
fn a_retry_gets_a_longer_timeout_only_if_it_would_exceed_its_bandwidth() {
    let up_to =
        |millis| Effect::SetTimer { which: Timer::Retry, within: (Span::millis(300), Span::millis(millis)) };
    // At 1,000 bytes a second, the request takes 1 s.
    for (bandwidth, paces_retries, longest) in
        [(1_000_000, true, 400), (1_000, true, 2_000), (1_000, false, 400)]
    {
        let mut clerk = Harness::clerk(Rules::ALL);
        let retry_bandwidth = Some(bandwidth);
        clerk.happens(Input::Configure(Config { retry_bandwidth, paces_retries, ..clerk.config.clone() }));
        assert_eq!(clerk.puts("x", &"v".repeat(899)).pop(), Some(up_to(400)), "the first request");
        assert_eq!(clerk.hears_nothing().pop(), Some(up_to(longest)));
    }
}

#[test]
fn an_answer_ends_the_backoff_of_another_stream() {
    let mut clerk = loaded(puts(2));
    limit_retries(&mut clerk, 1);
    clerk.is_told(Request::Quiet);
    all_refuse(&mut clerk, STREAM_1);

    assert_eq!(timer(&clerk.hears(S1, STREAM_2, 2, DONE)), Some(Span::ZERO));
    assert_eq!(asked(&clerk.timer_runs_out()), [(S1, STREAM_1, 1)]);
}

#[test]
fn a_stream_begins_at_the_clients_leader_and_follows_a_new_configuration() {
    let mut clerk = Harness::clerk(Rules::ALL);
    clerk.puts("x", "1");
    clerk.is_answered(S3, 1, DONE);
    assert_eq!(asked(&clerk.begins(puts(1))), [(S3, STREAM_1, 2)]);
    clerk.happens(Input::Configure(Config { servers: [S2, S3].into(), ..clerk.config.clone() }));
    assert_eq!(asked(&clerk.timer_runs_out()), [(S2, STREAM_1, 2)]);
}

#[test]
fn a_load_mixes_gets_and_puts_of_different_values_as_asked_over_as_many_keys_as_streams() {
    let mut clerk = loaded(ConcurrentLoad { writes: 250, ..puts(3) });
    clerk.hears(S1, STREAM_1, 1, DONE);
    for number in 4..200 {
        clerk.hears(S1, STREAM_1, number, DONE);
    }
    let ops = outputs(&clerk.done).into_iter().filter_map(|output| match output {
        Output::Called { op, .. } => Some(op),
        Output::Returned { .. } => None,
    });
    let ops: Vec<Op> = ops.collect();
    let keys: BTreeSet<&str> = ops.iter().map(|op| op.key().as_str()).collect();
    assert_eq!(keys, ["k0", "k1", "k2"].into());

    let values: Vec<&str> = ops.iter().filter_map(|op| Some(op.value()?.as_str())).collect();
    assert!((30..70).contains(&values.len()), "{} puts among 200", values.len());
    assert!(values.iter().all(|value| value.len() == 8));
    assert_eq!(BTreeSet::from_iter(&values).len(), values.len());
}

#[test]
fn a_checker_sees_the_stream_that_a_step_has_changed() {
    let mut clerk = loaded(puts(2));
    let before = clerk.node.view();
    clerk.hears(S1, STREAM_1, 1, Outcome::Done(Reply::TooLong));
    let after = clerk.node.view();
    let (old, new) = ClerkView::of_changed_session(&before, &after);
    assert_eq!((old.session, old.pending.as_ref().map(|pending| pending.number)), (STREAM_1, Some(1)));
    assert_eq!(new.history.last().map(|last| (last.number, &last.reply)), Some((1, &Reply::TooLong)));
    clerk.hears(S1, STREAM_1, 1, DONE);
    assert_eq!(clerk.node.view(), after, "a late answer changes no stream");
}
