//! A limit on the steps of a simulated second. A node that tries again at once, or that answers one message
//! with two, can take so many steps that time hardly advances. The run would never end, and a sweep would not
//! name its seed.

use crate::check::{Property, StepTime, Verdicts};
use alloc::format;

/// The most steps in a simulated second. The busiest cluster of a sweep takes less than 30,000.
const MAX_STEPS_PER_SECOND: u64 = 200_000;

/// Counts the steps of the current second.
#[derive(Clone, Debug, Default)]
pub(super) struct StepLimit {
    /// The first step that was seen in this second.
    first: StepTime,
}

impl StepLimit {
    /// Reports a violation if the current simulated second has taken more than `MAX_STEPS_PER_SECOND` steps,
    /// and restarts the count in each new second. Call it after every step; it takes the step's number and
    /// time from `verdicts`.
    pub(super) fn see(&mut self, verdicts: &mut Verdicts) {
        let now = verdicts.now();
        // Times are in microseconds.
        let second_of = |moment: StepTime| moment.at.0 / 1_000_000;
        if second_of(now) > second_of(self.first) {
            self.first = now;
        } else if now.step - self.first.step > MAX_STEPS_PER_SECOND {
            let first = self.first;
            verdicts.broken(Property::PacedRetries, &[], || {
                format!("there were more than {MAX_STEPS_PER_SECOND} steps since {}, so this run might never end.", first.at)
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::time::Time;

    #[test]
    fn a_second_has_a_limited_number_of_steps() {
        // True if so many steps, each `micros` microseconds after the last, pass the limit.
        let is_broken = |micros: u64, steps: u64| {
            let (mut pace, mut verdicts) = (StepLimit::default(), Verdicts::new());
            for step in 1..=steps {
                verdicts.begin_step(StepTime { step, at: Time(step * micros) });
                pace.see(&mut verdicts);
            }
            verdicts.of(Property::PacedRetries).is_some()
        };
        assert!(is_broken(0, MAX_STEPS_PER_SECOND + 1) && !is_broken(0, MAX_STEPS_PER_SECOND));
        assert!(!is_broken(1_000_000 / MAX_STEPS_PER_SECOND + 1, 3 * MAX_STEPS_PER_SECOND));
    }
}
