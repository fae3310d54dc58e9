//! The failures that the rules of the service prevent.

use super::harness::*;
use crate::base::time::Span;
use crate::node::{Effect, Node};
use crate::protocols::kv::clerk::{Request, Timer};
use crate::protocols::kv::{Rule, Rules};

#[test]
fn only_a_put_returns_without_an_answer_and_only_without_the_rule() {
    let hasty = without(Rule::PutWaitsForAnswer);
    let at_once = Effect::SetTimer { which: Timer::Retry, within: (Span(1), Span(1)) };
    let cases = [(hasty, put("x", "1"), true), (hasty, get("x"), false), (Rules::ALL, put("x", "1"), false)];
    for (rules, op, returns) in cases {
        let mut clerk = Harness::clerk(rules);
        let effects = clerk.is_told(Request::Do(op));
        assert_eq!(said(&effects).len(), 1, "the request is sent in any case");
        assert_eq!(effects.contains(&at_once), returns);

        clerk.hears_nothing();
        assert_eq!(clerk.node.view().history.count() == 1, returns);
    }
}
