//! Tests of reading, ordering, checking and patterns. The lines are written for these tests, in the formats
//! of the programs that they name.

mod formats;
mod systems;
mod files;
mod exporters;
mod exports;
mod rearranged;
mod joined;
mod clocks;
mod properties;
mod pitfalls;
mod harmless_causes;
mod incidents;
mod ongoing;
mod assumptions;
mod simulated;
mod second_hand;
mod errors;
mod hashicorp;
mod layouts;
mod excerpts;
mod missing_lines;
mod narration;
mod identities;
mod clusters;
mod guesses;
mod patterns;

use splitbrain_logs::Logs;
use splitbrain_logs::report::{Finding, Outcome};

fn read_with(patterns: &str, files: &[(&str, &str)]) -> Logs {
    let mut logs = Logs::default();
    logs.set_patterns(patterns).unwrap();
    files.iter().for_each(|(name, text)| logs.add(name, text.as_bytes()).unwrap());
    logs.finish();
    logs
}

fn read(text: &str) -> Logs {
    read_with("", &[("server.log", text)])
}

/// Returns a file of `tests/logs/cases`.
fn case(name: &str) -> String {
    std::fs::read_to_string(format!("{}/../../../tests/logs/cases/{name}", env!("CARGO_MANIFEST_DIR")))
        .unwrap()
}

/// Reads the logs of the servers `srv1`, `srv2` and so on.
fn read_servers(texts: &[String]) -> Logs {
    let names: Vec<String> = (1..=texts.len()).map(|number| format!("srv{number}.log")).collect();
    read_with("", &names.iter().zip(texts).map(|(name, text)| (&**name, &**text)).collect::<Vec<_>>())
}

/// Returns each leader with its term, if that is known.
fn leaders(logs: &Logs) -> Vec<String> {
    let leaders = logs.report().incident.leaders.into_iter();
    leaders.map(|one| one.term.map_or(one.server.clone(), |term| format!("{} {term}", one.server))).collect()
}

/// Returns the facts of the chosen part in words.
fn descriptions(logs: &Logs) -> Vec<String> {
    (0..logs.part().facts.len()).map(|fact| logs.part().describe(fact)).collect()
}

/// Returns a letter for each property: `H` if it holds, `B` if it is broken, `?` for a finding that can have
/// a harmless cause, and `-` if nothing was seen.
fn outcomes(logs: &Logs) -> String {
    let letter = |(outcome, findings): (Outcome, usize)| match outcome {
        Outcome::Holds => 'H',
        Outcome::Broken => 'B',
        Outcome::Unknown if findings > 0 => '?',
        Outcome::Unknown => '-',
    };
    logs.report().verdicts.iter().map(|verdict| letter((verdict.outcome, verdict.findings.len()))).collect()
}

/// Returns the first finding of a property, after checking that its rule and its story exist.
fn finding(logs: &Logs, property: &str) -> Finding {
    let verdict = logs.report().verdicts.into_iter().find(|verdict| verdict.property == property).unwrap();
    let finding = verdict.findings.first().unwrap_or_else(|| panic!("{}", verdict.sentence)).clone();
    let core = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let rules = std::fs::read_to_string(core.join("src/protocols/raft/rules.rs")).unwrap();
    assert!(rules.contains(&format!("\"{}\"", finding.rule.as_ref().unwrap())));
    assert!(core.join(format!("scenarios/{}.txt", finding.story.as_ref().unwrap())).exists());
    finding
}

fn lines(finding: &Finding) -> Vec<u32> {
    finding.places.iter().map(|place| place.line).collect()
}

/// Returns a log of etcd from lines such as `12.5 aaa1 became leader at term 2`, which begin with their
/// seconds.
fn etcd(lines: &[&str]) -> String {
    let line = |line: &&str| {
        let (seconds, message) = line.split_once(' ').unwrap();
        let (whole, part) = seconds.split_once('.').unwrap_or((seconds, "0"));
        format!(
            "{{\"level\":\"info\",\"ts\":{}.{part},\"msg\":\"{message}\"}}\n",
            1_700_000_000 + whole.parse::<u64>().unwrap()
        )
    };
    lines.iter().map(line).collect()
}
