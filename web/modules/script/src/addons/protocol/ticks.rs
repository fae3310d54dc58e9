//! Keeps the place at which a handler runs out of steps the same from release to release.
//!
//! QuickJS counts calls and jumps, and reports a tick after each 10,000 since the engine was made. A handler
//! ends at a tick, so every earlier step decides which line of an endless loop is blamed, and that line is
//! part of a saved run's fingerprint. So the set-up of later additions is hidden here. What api.js, state.js
//! and seal.js do for a saved run's protocol must keep its calls and jumps; `tests/engine/protocols/released.rs`
//! measures them.

use rquickjs::{Function, Result, Value};

use crate::limits::STEPS_A_TICK;
use crate::meter::Meter;

/// The steps that loading takes outside of [`uncounted`], beyond those of release 1.0.0.
pub(super) const ADDED_STEPS: u64 = 12;

/// Does `work` within `limit` steps. Then sets the engine's count back to what it was, and by `further` steps
/// more.
pub(super) fn uncounted<T>(
    meter: &Meter,
    swap_debt: &Function<'_>,
    limit: u64,
    further: u64,
    work: impl FnOnce() -> Result<T>,
) -> Result<T> {
    let nothing: Function = Function::prototype(swap_debt.ctx().clone()).into_value().get()?;
    let until_tick = run_to_tick(meter, &nothing)?;
    let debt: Value = swap_debt.call((0,))?;
    meter.refuel(limit);
    let result = work()?;
    swap_debt.call::<_, ()>((debt,))?;
    run_to_tick(meter, &nothing)?;
    (0..(2 * STEPS_A_TICK - until_tick - further) % STEPS_A_TICK).try_for_each(|_| nothing.call(()))?;
    Ok(result)
}

/// Takes steps until the next tick, and returns their number. QuickJS has no other way to read or set its
/// count.
fn run_to_tick(meter: &Meter, nothing: &Function<'_>) -> Result<u64> {
    meter.refuel(u64::MAX);
    let mut steps = 0;
    while meter.steps_left() == u64::MAX {
        nothing.call::<_, ()>(())?;
        steps += 1;
    }
    Ok(steps)
}
