//! The interface between a key/value server and a guest: a user's own Raft program, which runs in place of
//! our Raft.
//!
//! This module does not depend on the code that runs a guest (the add-on `go`). The caller who opens the run
//! supplies that code, so an engine for our own Raft alone stays small.

use crate::base::time::Time;
use crate::node::{Effect, Input};
use crate::protocols::kv::session::Command;
use crate::protocols::kv::store::{Op, Reply};
use crate::protocols::raft::{self, HardState, Raft, View};
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::{self, Debug};
use serde::{Deserialize, Serialize};

/// One server's running instance of a user's own Raft program.
pub trait Guest: Debug {
    /// Passes one input of Raft, such as a message or a timer, to the guest at the time `at`, and appends its
    /// effects to `out`.
    fn handle(&mut self, at: Time, input: Input<Raft<Command>>, out: &mut Vec<Effect<Raft<Command>>>);
    /// Returns the state that checkers and the page see.
    fn view(&self) -> &View<Command>;
    /// Returns the size of the state that it saved last, without the snapshot, in bytes.
    fn state_size(&self) -> u64;
    /// Returns two texts for debugging: the guest's state, and the stacks of its goroutines. The run does not
    /// change.
    fn dump(&self, at: Time) -> [String; 2];
    /// If the guest has held a lock for long, describes what each goroutine holds and waits for. The text
    /// follows the server's name: `is deadlocked:`, and then a line for each goroutine.
    fn held_locks(&self, _at: Time) -> Option<String> {
        None
    }
    /// Returns the index that `Start` has last returned together with `true`. Unlike that of the output, it
    /// can be negative.
    fn started_at(&self) -> Option<i64> {
        None
    }
    /// Clones the guest. A trait object cannot require `Clone`.
    fn copy(&self) -> Box<dyn Guest>;
    /// Returns a hash of the program and of all its inputs so far. It identifies the guest's state, so guests
    /// are compared by it.
    fn chain(&self) -> u64;
    /// Sets the options with which the guest is run. It is called before the first input.
    fn set_options(&mut self, _options: GuestOptions) {}
    /// Returns the last two texts that the guest printed, each with its [`chain`](Guest::chain) after
    /// printing.
    fn printed(&self) -> &[(u64, Rc<str>)] {
        &[]
    }
    /// As a client of a user's own service, begins an operation. `boots` counts the client's boots from 1.
    fn ask(&mut self, _at: Time, _boots: u64, _op: &Op, _out: &mut Vec<Effect<Raft<Command>>>) {}
    /// Returns the reply to `op`, the operation that was asked last, once; none while the guest has not
    /// returned from it.
    fn take_reply(&mut self, _op: &Op) -> Option<Reply> {
        None
    }
    /// Switches off the timeouts of the guest's calls. A call without a reply then ends only by
    /// [`fail_call`](Guest::fail_call).
    fn wait_for_replies(&mut self, _at: Time, _out: &mut Vec<Effect<Raft<Command>>>) {}
    /// Lets the guest's call with this number return false.
    fn fail_call(&mut self, _at: Time, _number: u64, _out: &mut Vec<Effect<Raft<Command>>>) {}
}

/// A guest's program, from which instances can be booted.
pub trait Program {
    /// Returns the hash of its file.
    fn hash(&self) -> &str;
    /// Boots an instance for one server, from its saved state `durable`, if any. All its random numbers come
    /// from the seed.
    fn boot(&self, config: &raft::Config, seed: u64, durable: Option<&HardState<Command>>) -> Box<dyn Guest>;
}

/// The options with which a guest is run. The default is for saved runs that have no options; new runs use
/// [`GuestOptions::new`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
#[non_exhaustive]
pub struct GuestOptions {
    /// True if the dates of the servers differ by about an hour each. Students seed their generator with the
    /// date in seconds. In MIT's tests all servers share one generator; here equal dates would give all of
    /// them the same election timeouts.
    pub dates_apart: bool,
    /// True if `Snapshot` is called by the goroutine that reads the `applyCh`, between two commands, as in
    /// MIT's tests.
    pub snapshots_between: bool,
    /// True if the program is a whole key/value service: the servers run its server, and the clients its
    /// `Clerk`.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub service: bool,
    /// True if a goroutine that waits in a loop without blocking is parked. Otherwise such a loop ends the
    /// program.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub parks_busy_waits: bool,
    /// True if the seed delays goroutines at their start, at locks and at channels. It needs
    /// `parks_busy_waits`.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub delays_goroutines: bool,
    /// The size of Raft's state near which such a service is asked to take a snapshot. It is copied from the
    /// cluster's configuration.
    #[serde(skip)]
    pub(crate) max_raft_state: Option<u64>,
}

impl GuestOptions {
    /// Returns the options for a new run. `snapshots` is true if the service takes snapshots.
    pub fn new(snapshots: bool) -> GuestOptions {
        GuestOptions {
            dates_apart: true,
            snapshots_between: snapshots,
            parks_busy_waits: true,
            ..GuestOptions::default()
        }
    }

    /// Returns the options for a new run in which the guest is a whole key/value service.
    pub fn of_service() -> GuestOptions {
        GuestOptions { service: true, ..GuestOptions::new(false) }
    }

    /// Returns true for the default options, which a saved run omits.
    pub(crate) fn is_default(&self) -> bool {
        *self == GuestOptions::default()
    }
}

/// The guest program that all servers of a run use, with its seed and options. Programs are compared by their
/// hashes.
#[derive(Clone)]
pub struct Guests {
    program: Rc<dyn Program>,
    seed: u64,
    options: GuestOptions,
}

impl Guests {
    /// Creates the settings for servers that run `program`, with seed 0 and the default options.
    pub fn new(program: Rc<dyn Program>) -> Guests {
        Guests { program, seed: 0, options: GuestOptions::default() }
    }

    /// Returns a copy with this seed.
    #[must_use]
    pub fn with_seed(&self, seed: u64) -> Guests {
        Guests { seed, ..self.clone() }
    }

    /// Returns the same program and seed, with these options for running each guest.
    #[must_use]
    pub fn with_options(self, options: GuestOptions) -> Guests {
        Guests { options, ..self }
    }

    /// Returns the options with which each guest is run.
    pub fn options(&self) -> GuestOptions {
        self.options
    }

    /// Boots the guest of the node that `config` describes, from its saved state `durable`, if any.
    pub fn boot(&self, config: &raft::Config, durable: Option<&HardState<Command>>) -> Box<dyn Guest> {
        let mut guest = self.program.boot(config, self.seed, durable);
        guest.set_options(self.options);
        guest
    }

    /// Returns the hash of the program's file.
    pub fn program(&self) -> &str {
        self.program.hash()
    }
}

impl PartialEq for Guests {
    fn eq(&self, other: &Guests) -> bool {
        (self.program(), self.seed, self.options) == (other.program(), other.seed, other.options)
    }
}

impl Eq for Guests {}

impl Debug for Guests {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the program #{}", self.program())
    }
}

impl Clone for Box<dyn Guest> {
    fn clone(&self) -> Self {
        self.copy()
    }
}

impl PartialEq for dyn Guest {
    /// Two guests are equal if they run the same program and have had the same inputs.
    fn eq(&self, other: &dyn Guest) -> bool {
        self.chain() == other.chain()
    }
}

impl Eq for dyn Guest {}
