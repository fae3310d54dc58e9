//! Earlier names in [`crate::sim`].

use crate::node::NodeId;
use crate::sim::timeline::{SavedRun, Subject, Timeline};
use crate::sim::{ActionError, Fault};
use alloc::string::String;

pub use crate::sim::WorldEvent as Deed;

pub(crate) mod timeline {
    pub use crate::sim::timeline::{
        MAX_TIME as LATEST, RunPosition as Moment, SavedPosition as Place, SavedRun as Script,
        SavedRunError as ScriptError,
    };
}

impl<S: Subject> Timeline<S> {
    renamed_methods! {
        fn from_script(script: SavedRun<S>) -> Result<Self, String> = from_saved_run;
        fn script(self: &Self) -> SavedRun<S> = saved_run;
        fn script_of(self: &Self, branch: u32) -> Option<SavedRun<S>> = saved_run_of;
    }
}

impl ActionError {
    renamed_methods! { fn told(self: &Self, name: &dyn Fn(NodeId) -> String) -> String = describe; }
}

impl Fault {
    renamed_methods! { fn told(self: &Self, name: &dyn Fn(NodeId) -> String) -> String = describe; }
}
