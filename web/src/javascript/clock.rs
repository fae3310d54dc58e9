//! The real clock. It only limits how long a call may work; a run never depends on it.

use wasm_bindgen::JsCast;
use web_sys::{Performance, Window, WorkerGlobalScope};

/// A moment of real time at which work should stop.
pub struct Deadline {
    clock: Option<Performance>,
    at: f64,
}

impl Deadline {
    /// Returns the deadline that is this many milliseconds from now.
    #[expect(clippy::float_arithmetic, reason = "real time decides how far a call gets, never what happens")]
    pub fn after(milliseconds: f64) -> Deadline {
        // In Node, looking for the clock takes longer than many steps.
        if milliseconds.is_infinite() {
            return Deadline { clock: None, at: milliseconds };
        }
        let clock = performance();
        let at = now(clock.as_ref()) + milliseconds;
        Deadline { clock, at }
    }

    /// Returns true if there is time left.
    pub fn has_time_left(&self) -> bool {
        self.at.is_infinite() || now(self.clock.as_ref()) < self.at
    }
}

/// Returns the real time in milliseconds, from `Date` if there is no better clock.
fn now(clock: Option<&Performance>) -> f64 {
    clock.map_or_else(js_sys::Date::now, Performance::now)
}

/// Returns the `performance` object of the worker or the window, if there is one.
fn performance() -> Option<Performance> {
    let global = js_sys::global();
    match global.dyn_ref::<WorkerGlobalScope>() {
        Some(worker) => worker.performance(),
        None => global.dyn_ref::<Window>().and_then(Window::performance),
    }
}
