//! Numbers, times and lists in plain words.

use splitbrain::base::join_with_and;

/// Returns `1 term` or `3 terms`.
pub(crate) fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}

/// Returns `once` or `3 times`.
pub(crate) fn times(number: usize) -> String {
    match number {
        1 => "once".into(),
        2 => "twice".into(),
        _ => format!("{number} times"),
    }
}

/// Returns `a, b and c`. A long list ends with the number of the rest.
pub(crate) fn list<T: Into<String>>(items: impl IntoIterator<Item = T>) -> String {
    const MAX_ITEMS: usize = 9;
    let mut items = items.into_iter();
    let mut shown: Vec<String> = items.by_ref().take(MAX_ITEMS).map(Into::into).collect();
    shown.extend(Some(items.count()).filter(|&rest| rest > 0).map(|rest| format!("{rest} more")));
    join_with_and(&shown)
}

/// Returns a time in microseconds with a fitting unit.
pub(crate) fn duration(time: u64) -> String {
    let units = [
        (172_800_000_000, 86_400_000_000, "days"),
        (3_600_000_000, 3_600_000_000, "h"),
        (120_000_000, 60_000_000, "min"),
        (999_950, 1_000_000, "s"),
        (1000, 1000, "ms"),
    ];
    let Some((_, unit, name)) = units.into_iter().find(|(least, ..)| time >= *least) else {
        return format!("{time} µs");
    };
    let tenths = (time + unit / 20) / (unit / 10);
    if tenths.is_multiple_of(10) {
        format!("{} {name}", tenths / 10)
    } else {
        format!("{}.{} {name}", tenths / 10, tenths % 10)
    }
}
