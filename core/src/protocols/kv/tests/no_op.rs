//! Tests of a server that applies a no-op entry.

use crate::protocols::kv::tests::server::assert_a_waiting_client_is_sent_elsewhere_by;
use crate::protocols::raft::Content;

#[test]
fn a_client_whose_place_in_the_log_went_to_a_no_op_is_sent_elsewhere() {
    assert_a_waiting_client_is_sent_elsewhere_by(Content::NoOp);
}
