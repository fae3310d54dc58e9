//! A WebAssembly module for the course's tests, the stories and the check of histories. It is separate from the page's main
//! module, so that the page loads it only when it is needed.
//!
//! A test or a story produces a script, which is the recorded run. The page opens it like any other script. So this module
//! neither draws nor steps through runs. It also reads, checks and writes histories, and lists the events of a run for its diagram.

mod check;
mod difference;
mod futures;
mod diagram;
mod guest;
mod history;
mod hunt;
mod inside;
mod orders;
mod own_model;
mod record;
mod run;
mod smaller;
mod story;
mod suite;
mod trial;

use serde::Serialize;
use wasm_bindgen::{JsError, JsValue};

pub use diagram::Diagram;
pub use difference::difference;
pub use futures::{future, futures, shares};
pub use guest::set_guest_program;
pub use history::History;
pub use hunt::Hunt;
pub use inside::{inside, printed};
pub use orders::Orders;
pub use own_model::OwnModel;
pub use smaller::Smaller;
pub use story::{acts, judge, language, story, write_story};
pub use suite::{run, tests};
pub use trial::trial;

/// Converts a value into a JavaScript value. What may be absent is `null`, and a map is a `Map`.
fn give<T: Serialize + ?Sized>(value: &T) -> Result<JsValue, JsError> {
    let serializer = serde_wasm_bindgen::Serializer::new().serialize_missing_as_null(true);
    value.serialize(&serializer).map_err(|error| JsError::new(&error.to_string()))
}
