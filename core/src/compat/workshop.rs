//! Earlier names in [`crate::addons::workshop`].

use crate::addons::workshop::checker::ProtocolChecker;
use crate::addons::workshop::scripted::ProtocolError;
use crate::check::Verdicts;

pub(crate) mod scripted {
    pub use crate::addons::workshop::scripted::ProtocolError as Mistake;
}

pub(crate) mod scripted_client {
    pub use crate::addons::workshop::scripted::client::{
        MAX_REQUESTS as MOST_REQUESTS, RETRY_TIMEOUT as PATIENCE,
    };
}

pub(crate) mod scripted_interpreter {
    pub use crate::addons::workshop::scripted::interpreter::{
        DeclaredProperty as Claim, HandlerEffect as Deed, MAX_FIELDS as MOST_FIELDS, ProtocolError as Mistake,
    };
}

pub(crate) mod scripted_program {
    use crate::addons::workshop::scripted::{Program, ProtocolError, State, interpreter::Verdict};
    use alloc::{rc::Rc, vec::Vec};

    pub use crate::addons::workshop::scripted::program::MAX_NODES as MOST_NODES;

    /// Returns true, because every build can run users' protocols.
    pub fn is_used() -> bool {
        true
    }

    impl Program {
        renamed_methods! {
            fn claims(self: &Self) -> &[&'static str] = properties;
            fn judge(self: &Self, claims: &[u8], states: &[State], asked: &Rc<str>) -> Result<Vec<Verdict>, ProtocolError> = check;
        }
    }
}

impl ProtocolChecker {
    renamed_methods! {
        fn judge_always(self: &mut Self, verdicts: &mut Verdicts) = check_invariants;
        fn judge_eventually(self: &mut Self, verdicts: &mut Verdicts) = check_liveness;
        fn mistake(self: &Self) -> Option<ProtocolError> = error;
    }
}
