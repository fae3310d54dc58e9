//! Earlier names in [`crate::protocols`].

pub(crate) mod raft {
    /// The earlier path of [`addons::go`](crate::addons::go), and of the types that Raft and the key/value service share with it.
    pub mod guest {
        pub use crate::addons::go::{Program, WasmGuest, WasmGuest as Hosted, machines};
        pub use crate::protocols::kv::guest::{GuestOptions, GuestOptions as Seating};
        pub use crate::protocols::raft::message::{Call, Sort};
    }
}

pub(crate) mod kv {
    use crate::protocols::kv::guest::GuestOptions;

    #[doc(no_inline)]
    pub use crate::protocols::kv::guest as seat;

    impl crate::protocols::kv::Guests {
        renamed_methods! {
            fn with_seating(self: Self, options: GuestOptions) -> Self = with_options;
            fn seating(self: &Self) -> GuestOptions = options;
        }
    }
}

pub(crate) mod mapreduce {
    pub use crate::protocols::mapreduce::view::CoordinatorRole as Seat;
    #[doc(no_inline)]
    pub use crate::protocols::mapreduce::{
        interpreter_cache as engine, replicated_state as kept, user_program as module,
    };
}

pub(crate) mod scripted {
    pub use crate::protocols::scripted::ProtocolError as Mistake;
}

pub(crate) mod scripted_client {
    pub use crate::protocols::scripted::client::{MAX_REQUESTS as MOST_REQUESTS, RETRY_TIMEOUT as PATIENCE};
}

pub(crate) mod scripted_interpreter {
    pub use crate::protocols::scripted::interpreter::{
        DeclaredProperty as Claim, HandlerEffect as Deed, MAX_FIELDS as MOST_FIELDS, ProtocolError as Mistake,
    };
}

pub(crate) mod scripted_program {
    use crate::protocols::scripted::{Program, ProtocolError, State, interpreter::Verdict};
    use alloc::{rc::Rc, vec::Vec};

    pub use crate::protocols::scripted::program::MAX_NODES as MOST_NODES;

    impl Program {
        renamed_methods! {
            fn claims(self: &Self) -> &[&'static str] = properties;
            fn judge(self: &Self, claims: &[u8], states: &[State], asked: &Rc<str>) -> Result<Vec<Verdict>, ProtocolError> = check;
        }
    }
}
