//! All limits on a program, each with its reason.
//!
//! The limits on steps and output have exactly the same effect on every target. The limits on memory and
//! stack do not, because pointers and stack frames differ in size.

use splitbrain::protocols::mapreduce::Module;
use splitbrain::protocols::mapreduce::script::Call;

/// QuickJS calls its interrupt handler once per this many steps. Calls, backward jumps and the attempts of a
/// regular expression are steps.
pub(crate) const STEPS_A_TICK: u64 = 10_000;

/// The steps that every call may use. This is enough for a few million rounds of a loop that does some work,
/// but an endless loop is reported after a second or two, even on a slow machine.
pub(crate) const STEPS: u64 = 10_000_000;

/// The cost of a call into Rust and of a promise's job. They take hundreds of nanoseconds, and a step takes a
/// few.
pub(crate) const STEPS_A_CALL: u64 = 30;

/// The cost of creating an error. Recording its stack trace takes about two microseconds.
pub(crate) const STEPS_AN_ERROR: u64 = 30;

/// Additional steps for each byte of input. For example, a `split` by a regular expression tries to match at
/// each byte, which costs 110 steps.
const STEPS_A_BYTE: u64 = 400;

/// The memory that every call may use, in bytes. It holds a dictionary of all words of a large book, and a
/// phone has that much.
const MEMORY: usize = 64 << 20;

/// Additional memory for each byte of input. A list of short values takes about 60 bytes per value in the
/// engine, and each value counts as at least 25 bytes of input.
const MEMORY_A_BYTE: usize = 4;

/// The output that every call may produce, in bytes. An endless loop that emits pairs reaches this limit
/// before its steps run out, so that the error names the real problem.
const OUTPUT: usize = 12 << 20;

/// Additional output for each byte of input. A program may emit a pair for each character of a text, and such
/// a pair counts as 50 bytes.
const OUTPUT_A_BYTE: usize = 64;

/// Additional output for a module, which makes room for a million small pairs from any input.
const MODULE_OUTPUT: usize = 52 << 20;

/// From these steps, a module gets `STEPS` again after each record or group. So an endless loop is reported
/// as early as without them. They take about half a minute.
pub(crate) const SPARE_STEPS: u64 = 400_000_000;

/// Additional steps for each pair that a module emits. A loop that emits is stopped only by the limit on
/// output.
pub(crate) const STEPS_A_PAIR: u64 = 300;

/// The upper limit on memory and on output, for any size of input. A WebAssembly module has 4 GiB for
/// everything, and it traps if that is used up.
const MAX_BYTES: usize = 1 << 30;

/// The size of a text besides its bytes, so that empty texts are not free. This is about the memory that a
/// text needs.
pub(crate) const WEIGHT_OF_A_TEXT: usize = 24;

/// The size of the stack that the engine may use, in bytes.
///
/// In WebAssembly, this stack is in the module's memory and has 1 MiB. The browser has another stack of its
/// own, 984 KiB in Chrome. If that one runs out, the module ends without a warning. The engine's functions
/// that call a program need about two bytes of the browser's stack for each byte of this one.
#[cfg(target_arch = "wasm32")]
pub(crate) const STACK: usize = 160 << 10;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) const STACK: usize = 768 << 10;

/// The part of the stack that is available to recursion inside the engine, over nested data or code. Such
/// functions need up to thirteen bytes of the browser's stack for each byte of this one.
#[cfg(target_arch = "wasm32")]
pub(crate) const STACK_WITHIN: usize = 40 << 10;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) const STACK_WITHIN: usize = STACK;

/// If a promise is created with less than this much stack left, the stack counts as used up. Calling an
/// asynchronous function needs less than this.
pub(crate) const STACK_TO_PROMISE: usize = 8 << 10;

/// Additional stack for recording that the stack ran out.
pub(crate) const STACK_TO_NOTE: usize = 32 << 10;

/// The largest number of counters. People read them, so there is no use for more.
pub(crate) const MAX_COUNTERS: usize = 1_000;

pub(crate) const MAX_COUNTER_NAME_BYTES: usize = 100;

pub(crate) const MAX_MESSAGE_BYTES: usize = 1_000;

/// The lines of `console.log` that one call keeps. Further lines are only counted.
pub(crate) const MAX_PRINTED_LINES: usize = 1_000;

/// The limits of one call.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Limits {
    pub(crate) steps: u64,
    pub(crate) memory: usize,
    pub(crate) output: usize,
}

impl Limits {
    /// Returns the limits of a call, which grow with the size of the code and of the input.
    pub(crate) fn of(code: &str, call: &Call<'_>) -> Self {
        Limits::of_size(code.len() + input_bytes(call), OUTPUT)
    }

    /// Like `of`, with the side data as input.
    pub(crate) fn of_module(module: &Module, call: &Call<'_>) -> Self {
        let texts =
            module.files.values().chain(module.position.iter().map(|at| &at.output)).chain([&module.code]);
        // A program usually turns each line of a side file into an entry of a table.
        let weigh =
            |text: &[u8]| text.len() + 2 * WEIGHT_OF_A_TEXT * text.split(|&byte| byte == b'\n').count();
        let side: usize = texts.map(|text| weigh(text.as_slice())).sum();
        Limits::of_size(side + input_bytes(call), OUTPUT + MODULE_OUTPUT)
    }

    fn of_size(input_bytes: usize, output: usize) -> Self {
        Limits {
            steps: STEPS.saturating_add(STEPS_A_BYTE.saturating_mul(input_bytes as u64)),
            memory: MEMORY.saturating_add(MEMORY_A_BYTE.saturating_mul(input_bytes)).min(MAX_BYTES),
            output: output.saturating_add(OUTPUT_A_BYTE.saturating_mul(input_bytes)).min(MAX_BYTES),
        }
    }
}

/// Returns the size of the input in bytes. The first record or group counts twice, because it is processed
/// twice.
fn input_bytes(call: &Call<'_>) -> usize {
    // These three return the bytes that a text, a record and a group count for.
    let text = |text: &str| text.len() + WEIGHT_OF_A_TEXT;
    let record = |(key, value): &(&str, &str)| text(key) + text(value);
    let group =
        |(key, values): &(&str, Vec<&str>)| text(key) + values.iter().map(|value| text(value)).sum::<usize>();
    match call {
        Call::Check => 0,
        Call::Map { records, .. } => records.iter().chain(records.first()).map(record).sum(),
        Call::Partition { keys, .. } => keys.iter().chain(keys.first()).map(|key| text(key)).sum(),
        Call::Combine { groups } | Call::Reduce { groups, .. } => {
            groups.iter().chain(groups.first()).map(group).sum()
        }
    }
}
