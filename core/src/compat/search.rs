//! Earlier names in [`crate::search`].

use crate::base::time::Span;
use crate::cluster::Watch;
use crate::search::random::{FaultCategory, Options, RandomRun, StartState};
use crate::search::searchable::Searchable;
use crate::sim::timeline::SavedRun;

/// The earlier name of [`random`](crate::search::random).
pub mod futures {
    pub use crate::search::random::{
        Costs, FaultCategory as Trouble, Options as Terms, RandomRun as Future, StartState as Here,
    };
}

/// The earlier name of [`guided`](crate::search::guided).
pub mod hunt {
    pub use crate::search::guided::GuidedSearch as Hunt;
}

/// The earlier name of [`model_checking`](crate::search::model_checking).
pub mod orders {
    pub use crate::search::model_checking::{
        Checker as Judge, Counterexample as Found, Event, Limits, ModelChecker as Orders, Part, Progress,
        Search,
    };
}

impl StartState {
    renamed_methods! {
        fn future(self: &Self, terms: &Options, seed: u64) -> RandomRun = random_run;
        fn script(self: &Self, terms: &Options, seed: u64) -> SavedRun<Watch> = saved_run;
    }
}

impl<S: Searchable> crate::search::attack::Attack<S> {
    renamed_methods! {
        fn script(self: &Self) -> SavedRun<S> = saved_run;
        fn strike(self: &mut Self, seed: u64, lasts: Span, troubles: &[FaultCategory]) = inject;
        fn calm(self: &mut Self, latency: (Span, Span)) = recover;
    }
}

impl crate::search::guided::GuidedSearch {
    renamed_methods! { fn script(self: &Self) -> Option<SavedRun<Watch>> = saved_run; }
}

impl crate::search::long_wait::LongWait {
    renamed_methods! { fn script(self: &Self) -> Option<SavedRun<Watch>> = saved_run; }
}

impl<S: Searchable> crate::search::shrink::Shrink<S> {
    renamed_methods! { fn script(self: &Self) -> SavedRun<S> = saved_run; }
}
