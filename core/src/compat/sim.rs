//! Earlier names in [`crate::sim`].

use crate::base::time::Time;
use crate::node::{Node, NodeId};
use crate::sim::timeline::{SavedRun, StepObserver, Subject, Timeline};
use crate::sim::{Action, ActionError, Fault, World};
use alloc::string::String;
use alloc::vec::Vec;

pub use crate::sim::{PendingWrite as Pending, WorldEvent as Deed, apply_batch as carry_out};

pub(crate) mod timeline {
    pub use crate::sim::timeline::{
        MAX_TIME as LATEST, RunPosition as Moment, SavePoint as Saved, SavedPosition as Place,
        SavedRun as Script, SavedRunError as ScriptError, StepObserver as Seen,
    };
}

impl<S: Subject> Timeline<S> {
    renamed_methods! {
        fn from_script(script: SavedRun<S>) -> Result<Self, String> = from_saved_run;
        fn script(self: &Self) -> SavedRun<S> = saved_run;
        fn script_of(self: &Self, branch: u32) -> Option<SavedRun<S>> = saved_run_of;
        fn step_seen(self: &mut Self, limit: Time, seen: StepObserver<'_, S>) -> bool = step_observed;
        fn ahead(self: &Self, limit: Time, keep_going: &mut dyn FnMut() -> bool) -> (Time, Vec<S::Mark>) = look_ahead;
    }
}

impl<S: Subject<Config: PartialEq, Act: PartialEq>> Timeline<S> {
    renamed_methods! { fn go_on_as(self: &mut Self, saved: &SavedRun<S>) -> bool = continue_as; }
}

impl<N: Node> World<N> {
    renamed_methods! { fn allows(self: &Self, action: &Action<N>) -> Result<(), ActionError> = validate; }
}

impl ActionError {
    renamed_methods! { fn told(self: &Self, name: &dyn Fn(NodeId) -> String) -> String = describe; }
}

impl Fault {
    renamed_methods! { fn told(self: &Self, name: &dyn Fn(NodeId) -> String) -> String = describe; }
}
