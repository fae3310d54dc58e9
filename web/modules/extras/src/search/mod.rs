//! The searches for a counterexample, and the shrinker.
//!
//! A search is a class. Its constructor takes the run to start from. Its method `advance` works for a time
//! budget and returns typed progress, with `done` and any counterexample as a saved run. To add a search,
//! implement `Search` and call `export_advance!`.
//!
//! Random runs are independent of each other, so [`random`] and [`protocol`] need no state: the caller
//! divides the seeds among its workers.

pub mod random;
pub mod protocol;
pub mod guided;
pub mod long_wait;
pub mod model_checking;
pub mod shrink;

use js_sys::Date;
use serde::Serialize;
use splitbrain_web::javascript::error::Code;
use wasm_bindgen::JsError;

trait Search {
    /// Does a small unit of work. Returns false when the search is over.
    fn step(&mut self) -> bool;

    fn progress(&self, done: bool) -> Result<impl Serialize, JsError>;
}

/// Exports the method `advance` of a `Search`. `$progress` is the TypeScript type of its progress.
macro_rules! export_advance {
    ($search:ident, $progress:tt) => {
        #[wasm_bindgen]
        impl $search {
            /// Continues the search for about `milliseconds` of real time, and returns its progress with any
            /// counterexample.
            ///
            /// # Errors
            /// If the counterexample cannot be replayed or saved, as when a protocol keeps state that the
            /// engine cannot see.
            #[wasm_bindgen(unchecked_return_type = $progress)]
            pub fn advance(&mut self, milliseconds: f64) -> Result<wasm_bindgen::JsValue, JsError> {
                let done = super::work_for(milliseconds, || self.step());
                crate::to_js(&self.progress(done)?)
            }
        }
    };
}
use export_advance;

/// Calls `step` until it returns false, for at most about this much real time. Returns true if the work is
/// done.
#[expect(clippy::float_arithmetic, reason = "real time decides how far a call gets, never what is found")]
fn work_for(milliseconds: f64, mut step: impl FnMut() -> bool) -> bool {
    let end = Date::now() + milliseconds;
    while step() {
        let has_time = Date::now() < end;
        if !has_time {
            return false;
        }
    }
    true
}

fn refused(why: impl AsRef<str>) -> JsError {
    Code::Refused.error(why)
}
