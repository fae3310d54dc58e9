//! Writes a drawing as text.

use super::line::{client_name, is_pipe, width};
use super::{Bar, Drawing, MAX_COLUMNS, too_wide};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

impl Drawing {
    /// Returns the drawing with one row for each client that has bars. Where a label does not fit into its bar,
    /// columns are inserted into all rows, so the same bars overlap as before.
    ///
    /// # Errors
    /// If the bars of a client overlap, or a name or a label would be read as something else.
    pub fn to_text(&self) -> Result<String, String> {
        self.check_layout()?;
        let breaks_row = |c: char| is_pipe(c) || c.is_control();
        if let Some(bar) = self.bars.iter().find(|bar| bar.label.contains(breaks_row)) {
            return Err(format!("the label “{}” cannot contain | or a line break", bar.label));
        }

        let bars = widened(&self.bars);
        let mut text = self.initial.as_ref().map(|value| format!("initial: {value}\n")).unwrap_or_default();
        for (client, name) in (0..).zip(&self.clients) {
            if *name != client_name(name) {
                return Err(format!("“{name}” cannot be the name of a client. Use letters and digits"));
            }
            // A name alone could be taken for a heading.
            if bars.iter().all(|bar| bar.client != client) {
                continue;
            }
            let mut row = format!("{name}:");
            for bar in bars.iter().filter(|bar| bar.client == client) {
                row.extend((width(&row)..self.margin() + bar.start).map(|_| ' '));
                row += &format_bar(bar);
            }
            if width(&row).max(row.chars().count() as u32) > MAX_COLUMNS {
                return Err(too_wide());
            }
            text += &row;
            text.push('\n');
        }
        Ok(text)
    }
}

/// Returns the bars from left to right, each wide enough for its label between two dashes.
fn widened(bars: &[Bar]) -> Vec<Bar> {
    let mut bars = bars.to_vec();
    // The columns that are inserted for a bar also widen those around it, which end later.
    bars.sort_by_key(|bar| bar.end);
    for index in 0..bars.len() {
        let Bar { start, end: Some(end), ref label, .. } = bars[index] else { continue };
        let missing = (width(label) + 3).saturating_sub(end - start);
        let shifted = |column: u32| if column >= end { column + missing } else { column };
        for bar in &mut bars {
            bar.start = shifted(bar.start);
            bar.end = bar.end.map(shifted);
        }
    }
    bars.sort_by_key(|bar| bar.start);
    bars
}

fn format_bar(Bar { label, start, end, .. }: &Bar) -> String {
    let Some(end) = end else { return format!("|--{label}--...") };
    let dashes = (end - start - 1 - width(label)) as usize;
    format!("|{}{label}{}|", "-".repeat(dashes / 2), "-".repeat(dashes.div_ceil(2)))
}
