//! The doubt about a verdict, as JavaScript gets it.

use serde::Serialize;
use splitbrain::addons::histories::{Doubt, Remedy};
use tsify::Tsify;

/// An assumption that the user should confirm or correct.
#[derive(Serialize, Tsify)]
pub(super) struct HistoryDoubt {
    /// A code for programs, such as `initial` or `key`.
    kind: &'static str,
    /// What an undecided verdict depends on, as a clause.
    summary: String,
    text: String,
    /// The initial value that would remove the doubt, if it is about that.
    initial: Option<String>,
    /// The options that settle it. There are none if only a change of the file does.
    remedies: Vec<HistoryRemedy>,
}

/// An option that settles a doubt.
#[derive(Serialize, Tsify)]
struct HistoryRemedy {
    /// Its name in the command. `HistoryOptions` has the same names, but `nilIsUnknown` for `nil`.
    #[tsify(type = r#""model" | "initial" | "nil" | "key" | "time" | "ignore" | "values""#)]
    option: &'static str,
    value: String,
    /// What it does, as the label of a button.
    label: String,
}

impl From<Doubt> for HistoryDoubt {
    fn from(doubt: Doubt) -> HistoryDoubt {
        let initial = doubt.initial().map(String::from);
        let Doubt { kind, summary, text, remedies, .. } = doubt;
        let remedy = |Remedy { option, value, label, .. }| HistoryRemedy { option, value, label };
        HistoryDoubt { kind, summary, text, initial, remedies: remedies.into_iter().map(remedy).collect() }
    }
}
