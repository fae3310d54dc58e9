//! Writes a counterexample as a regression test: a story that fails while the protocol has the bug, and
//! passes after the fix.
//!
//! The fixed protocol takes other steps. So the story waits only for lengths of time, never for a fact, and
//! it merely tries the actions on messages and timers.

use crate::addons::workshop::checker::NO_NODE_FAILS;
use crate::base::time::Span;
use crate::cluster::act::Act;
use crate::cluster::monitor::Monitor;
use crate::scenario::write::{Narration, Writer};
use crate::scenario::write_head::head_lines;
use crate::sim::Fault;
use crate::sim::timeline::{SavedPosition, SavedRun};
use alloc::format;
use alloc::string::{String, ToString as _};

/// How long a test runs on after the moment at which an invariant was violated, since a wrong fix may only
/// put the violation off.
const GRACE: Span = Span::secs(5);

/// Writes a run that violates the property `broken` as a story with `protocol given`, which fails if that
/// property is violated, is missing, or a node fails. The narration `narration` becomes a comment, because it is
/// not true of the fixed protocol.
///
/// # Errors
/// If the nodes run no protocol, or the story would not violate the property.
pub fn write_regression_test(
    script: &SavedRun<Monitor>,
    narration: &[Narration],
    broken: &str,
) -> Result<String, String> {
    let program = script.config.loaded().map_err(|error| error.to_string())?;
    let program = program.ok_or("only a run of a protocol can be written as a regression test")?;
    let mut writer = Writer::open(&script.config, &[])?;
    // A node that throws does nothing more, which satisfies most invariants.
    let also = if broken == NO_NODE_FAILS { String::new() } else { format!(" \"{NO_NODE_FAILS}\"") };
    writer.write_line(&format!("check only \"{broken}\"{also}"))?;
    for recorded in script.acts.iter().take_while(|recorded| recorded.after < script.saved.step) {
        write_wait(&mut writer, SavedPosition { at: recorded.at, step: recorded.after })?;
        let line = writer.line_for(&recorded.act)?;
        let prefix = if may_become_impossible(&recorded.act, writer.run().system()) { "try " } else { "" };
        writer.write_line(&format!("{prefix}{line}"))?;
    }
    if program.outline().claims.iter().any(|claim| claim.name == broken && !claim.is_always) {
        writer.write_line("settle")?;
    } else {
        let seconds = (script.saved.at + GRACE).since(writer.run().now().at).0.div_ceil(1_000_000);
        writer.write_time(Span::secs(seconds), false)?;
    }
    if writer.run().system().verdicts().named(broken).is_none() {
        return Err(format!("`{broken}` holds in this run"));
    }
    writer.write_line(&format!("> The property “{broken}” has held."))?;

    let mut text = format!("title Regression test of “{broken}”\n");
    text += "# Run it with: splitbrain story THIS_FILE --protocol YOUR_PROTOCOL.js\nprotocol given\n";
    // The first line of the head has the program.
    let settings = head_lines(&script.config).into_iter().skip(1);
    text.extend(settings.filter(|line| program.cluster().is_none() || !line.starts_with("nodes ")));
    if !narration.is_empty() {
        text += "\n# With the bug:\n";
        text.extend(
            narration.iter().map(|narration| format!("#   {}\n", narration.text.replace(['\n', '\r'], " "))),
        );
    }
    Ok(format!("{text}\n{}", writer.text))
}

/// Writes and runs the lines that advance the run to `position`. They take the same time whatever the
/// protocol does.
fn write_wait(writer: &mut Writer<'_>, position: SavedPosition) -> Result<(), String> {
    let has_more_steps = writer.look_ahead(position).has_more_steps;
    writer.write_time(position.at.since(writer.run().now().at), has_more_steps)?;
    match position.step.saturating_sub(writer.run().now().step) {
        0 => Ok(()),
        steps if has_more_steps => writer.write_line(&format!("wait up to {steps} steps")),
        _ => writer.write_line("wait 0 s"),
    }
}

/// Returns true if a fix may take away what the action needs. A request is never skipped: without it, the
/// story would test nothing.
fn may_become_impossible(act: &Act, monitor: &Monitor) -> bool {
    match act {
        Act::Fault(Fault::Flight { .. } | Fault::Fire { .. } | Fault::Postpone { .. }) => true,
        // The node may be down only because of the bug.
        Act::Fault(Fault::Restart { .. }) => monitor.verdicts().named(NO_NODE_FAILS).is_some(),
        _ => false,
    }
}
