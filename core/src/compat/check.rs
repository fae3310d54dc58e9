//! Earlier names in [`crate::check`].

use crate::check::Verdicts;
use crate::check::linearizable::Checker;
use crate::protocols::scripted::ProtocolError;

#[doc(no_inline)]
pub use crate::addons::go::goroutines;
pub use crate::check::StepTime as Moment;

/// The earlier name of [`protocol`](crate::check::protocol).
pub mod claims {
    pub use crate::check::protocol::{NO_NODE_FAILS, ProtocolChecker as Claims, RECOVERY_TIME as CALM};
}

/// The earlier name of [`stability`](crate::check::stability).
pub mod stays {
    pub use crate::check::stability::{LeaderStability as Together, PreVoteStability as Stays};
}

/// The earlier path of [`addons::go::check`](crate::addons::go::check).
pub mod guest {
    pub use crate::addons::go::check::{
        CHECKED, CHECKED as JUDGED, CHECKED_IN_A_SERVICE, CHECKED_IN_A_SERVICE as JUDGED_IN_A_SERVICE,
        Checker,
    };
}

pub(crate) mod history {
    pub use crate::check::history::{MAX_FILE_BYTES as LONGEST, MAX_OPERATIONS as MOST};
}

pub(crate) mod linearizable {
    pub use crate::check::linearizable::{Checker as Judge, check as judge};
}

impl crate::check::protocol::ProtocolChecker {
    renamed_methods! {
        fn judge_always(self: &mut Self, verdicts: &mut Verdicts) = check_invariants;
        fn judge_eventually(self: &mut Self, verdicts: &mut Verdicts) = check_liveness;
        fn mistake(self: &Self) -> Option<ProtocolError> = error;
    }
}

impl crate::check::liveness::Liveness {
    renamed_methods! { fn judge(self: &mut Self, verdicts: &mut Verdicts) = check; }
}

impl crate::check::history::File {
    renamed_methods! { fn judge(self: &Self) -> Checker<'_> = checker; }
}
