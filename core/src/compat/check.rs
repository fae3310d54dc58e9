//! Earlier names in [`crate::check`].

use crate::check::Verdicts;

#[doc(no_inline)]
pub use crate::addons::go::goroutines;
#[doc(no_inline)]
pub use crate::addons::histories as history;
#[doc(no_inline)]
pub use crate::addons::workshop::{breaches as assumptions, checker as protocol};
pub use crate::check::StepTime as Moment;

/// The earlier name of [`checker`](crate::addons::workshop::checker).
pub mod claims {
    pub use crate::addons::workshop::checker::{
        NO_NODE_FAILS, ProtocolChecker as Claims, RECOVERY_TIME as CALM,
    };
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

pub(crate) mod linearizable {
    pub use crate::check::linearizable::{Checker as Judge, check as judge};
}

impl crate::check::liveness::Liveness {
    renamed_methods! { fn judge(self: &mut Self, verdicts: &mut Verdicts) = check; }
}
