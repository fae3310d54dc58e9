//! A guest: a user's own Raft, which runs as the servers. It is a WebAssembly module of its own, which the
//! page runs beside this one. This module gets it as an object that starts, feeds and copies processes.

use splitbrain::addons::go::machines::{Instance, Machine, Program, Saved};
use splitbrain::base::time::Time;
use splitbrain::protocols::kv::Guests;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::wasm_bindgen;

#[cfg(feature = "page")]
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = include_str!("guest.d.ts");

#[wasm_bindgen]
extern "C" {
    /// A program, as the page runs it.
    #[wasm_bindgen(typescript_type = "GuestProgram")]
    #[derive(Clone)]
    pub type GuestProgram;
    /// Starts a new process of the user's program. All its random numbers come from `seed`.
    #[wasm_bindgen(method)]
    fn boot(this: &GuestProgram, seed: u32) -> GuestInstance;
    /// Creates a process that continues from a saved copy of its memory.
    #[wasm_bindgen(method)]
    fn restore(this: &GuestProgram, saved: &GuestSaved) -> GuestInstance;

    #[wasm_bindgen(typescript_type = "GuestInstance")]
    type GuestInstance;
    /// Delivers an encoded event at the time `at` (microseconds), and returns the program's encoded answer.
    #[wasm_bindgen(method)]
    fn feed(this: &GuestInstance, at: f64, event: &[u8]) -> Vec<u8>;
    /// Copies the memory of the process, so that it can be restored later.
    #[wasm_bindgen(method)]
    fn save(this: &GuestInstance) -> GuestSaved;
    /// Notifies the page that this process is no longer needed.
    #[wasm_bindgen(method)]
    fn release(this: &GuestInstance);

    #[wasm_bindgen(typescript_type = "GuestSaved")]
    type GuestSaved;
    /// Returns the number of bytes that this copy of the memory does not share with earlier copies.
    #[wasm_bindgen(method, getter)]
    fn bytes(this: &GuestSaved) -> f64;
}

thread_local! {
    /// The program that the page has passed, with the hash of its file.
    static PROGRAM: RefCell<Option<(String, GuestProgram)>> = const { RefCell::new(None) };
    /// The runner of that program which all runs of a `Playground` share.
    static RUNNER: RefCell<Option<Guests>> = const { RefCell::new(None) };
}

/// Registers the user's Raft program for later runs. `hash` is the hash of its file, by which saved runs
/// refer to it.
#[cfg(feature = "page")]
#[wasm_bindgen(js_name = setGuestProgram)]
pub fn set_guest_program(hash: String, program: GuestProgram) {
    PROGRAM.set(Some((hash, program)));
    // Runs that the page opens from now on use this runner. They can go back in time, so it caches states.
    RUNNER.set(guests(true));
}

/// Returns the program that was registered last.
#[must_use]
pub fn registered_program() -> Option<GuestProgram> {
    PROGRAM.with_borrow(Option::clone).map(|(_, program)| program)
}

/// Returns the shared runner of the registered program; none if there is none.
pub(crate) fn current_guest() -> Option<Guests> {
    RUNNER.with_borrow(Option::clone)
}

/// Returns a runner for the registered program; none if there is none. With `rewinds`, it caches states so
/// that runs can go back fast.
#[must_use]
pub fn guests(rewinds: bool) -> Option<Guests> {
    let registered = PROGRAM.with_borrow(Option::clone);
    registered.map(|(hash, program)| {
        Guests::new(Rc::new(Program::new(&hash, Rc::new(JsProgram(program)), rewinds)))
    })
}

struct JsProgram(GuestProgram);

impl Machine for JsProgram {
    /// Starts a new process of the user's program. All its random numbers come from `seed`.
    fn boot(&self, seed: u32) -> Box<dyn Instance> {
        Box::new(JsProcess { program: self.0.clone(), instance: self.0.boot(seed) })
    }
}

struct JsProcess {
    program: GuestProgram,
    instance: GuestInstance,
}

impl Instance for JsProcess {
    /// Delivers an encoded event to the process, and returns the program's encoded answer.
    fn feed(&mut self, at: Time, event: &[u8]) -> Vec<u8> {
        self.instance.feed(at.0 as f64, event)
    }

    fn save(&mut self) -> Rc<dyn Saved> {
        Rc::new(JsSavedProcess { program: self.program.clone(), saved: self.instance.save() })
    }
}

impl Drop for JsProcess {
    fn drop(&mut self) {
        self.instance.release();
    }
}

struct JsSavedProcess {
    program: GuestProgram,
    saved: GuestSaved,
}

impl Saved for JsSavedProcess {
    fn restore(&self) -> Box<dyn Instance> {
        Box::new(JsProcess { program: self.program.clone(), instance: self.program.restore(&self.saved) })
    }

    /// Returns the number of bytes that this copy of the memory does not share with earlier copies.
    fn bytes(&self) -> u64 {
        self.saved.bytes() as u64
    }
}
