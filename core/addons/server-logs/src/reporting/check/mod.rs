//! Checks the facts of all parts against four properties of Raft.
//!
//! A property is violated only by lines that contradict each other. A line that is missing proves nothing,
//! and neither does the order between the lines of two servers. A contradiction that can have a harmless
//! cause is a finding with a [`HarmlessCause`], and the answer is then "cannot tell".

mod monotonic;
mod elections;
mod entries;
mod harmless_cause;
mod recovery;

use crate::model::fact::Part;
use crate::model::prose::count;
use crate::model::report::{Alert, Finding, Outcome, Verdict};
use harmless_cause::HarmlessCause;
use recovery::Recoveries;
use std::collections::BTreeMap;

/// The most findings that are listed for one property.
const MAX_FINDINGS: usize = 50;

struct Property {
    name: &'static str,
    title: &'static str,
    check: fn(&Part, Option<HarmlessCause>) -> Check,
    /// Returns the sentence for "holds", given the number of cases that were checked.
    holds: fn(usize) -> String,
    /// Says what the logs lack.
    missing: &'static str,
    /// True if the property is not meant to hold where a term can have several leaders.
    needs_one_leader: bool,
}

const PROPERTIES: [Property; 4] = [
    Property {
        name: "election-safety",
        title: "At most one server leads a term",
        check: elections::leaders,
        holds: |seen| format!("A leader is named for {}, and never two.", count(seen, "term")),
        missing: "no understood line names a leader together with its term",
        needs_one_leader: true,
    },
    Property {
        name: "single-vote",
        title: "A server votes once in a term",
        check: elections::votes,
        holds: |seen| {
            format!(
                "The lines show {} for another server, and never two by one server in one term.",
                count(seen, "vote")
            )
        },
        missing: "no understood line shows who voted for whom in which term",
        needs_one_leader: true,
    },
    Property {
        name: "only-forward",
        title: "Terms never fall, nor does the commit index while a server is up",
        check: monotonic::check,
        holds: |seen| {
            format!(
                "A server's term or commit index was compared with its previous one {}, and never fell.",
                count(seen, "time")
            )
        },
        missing: "no two understood lines show the term of one server",
        needs_one_leader: false,
    },
    Property {
        name: "state-machine-safety",
        title: "No two servers apply different commands at one index",
        check: entries::check,
        holds: |seen| {
            format!(
                "An applied command was compared with another at its index {}, and never differed.",
                count(seen, "time")
            )
        },
        missing: "no two understood lines show the command that was applied at one index",
        needs_one_leader: false,
    },
];

/// What the check of one property found in one part.
struct Check {
    recoveries: Recoveries,
    seen: usize,
    violations: Vec<Violation>,
    /// For each subject, such as a term, the index of its violation.
    subjects: BTreeMap<(u32, u64, bool), usize>,
}

struct Violation {
    sentence: String,
    /// The indexes of the earlier fact and of the one that contradicts it.
    facts: [usize; 2],
    /// The index of the recovery or restore that can explain them.
    recovery: Option<usize>,
    cause: Cause,
    harmless_cause: Option<HarmlessCause>,
    repeats: u32,
}

/// The likely cause of a violation: a rule of ours, the story that shows it, and what to check.
#[derive(Clone, Copy)]
struct Cause {
    rule: &'static str,
    story: &'static str,
    advice: &'static str,
}

impl Check {
    fn of(part: &Part) -> Check {
        Check { recoveries: Recoveries::of(part), seen: 0, violations: Vec::new(), subjects: BTreeMap::new() }
    }

    /// Adds a violation, or counts it as a repetition if its subject has one that is as certain.
    fn add(
        &mut self,
        part: &Part,
        (server, number): (u32, u64),
        harmless_cause: Option<HarmlessCause>,
        facts: [usize; 2],
        describe: impl FnOnce() -> (String, Cause),
    ) {
        let recovery = self.recoveries.before(part, facts);
        let harmless_cause = recovery.map(|_| HarmlessCause::Recovered).or(harmless_cause);
        let known = self.subjects.get(&(server, number, true)).or(self.subjects.get(&(
            server,
            number,
            harmless_cause.is_none(),
        )));
        if let Some(&index) = known {
            self.violations[index].repeats += 1;
            return;
        }
        self.subjects.insert((server, number, harmless_cause.is_none()), self.violations.len());
        let (mut sentence, cause) = describe();
        sentence.extend(recovery.map(|fact| recovery::clause(part, fact)));
        self.violations.push(Violation { sentence, facts, recovery, cause, harmless_cause, repeats: 0 });
    }
}

/// Returns the verdicts, and for each part whether a property is violated in it. `guessed` says why the
/// writer of some lines is not known.
pub(crate) fn check_parts(
    parts: &[Part],
    guessed: Option<&str>,
    alerts: &[Alert],
) -> (Vec<Verdict>, Vec<bool>) {
    let harmless_causes: Vec<Option<HarmlessCause>> = parts.iter().map(harmless_cause::of_part).collect();
    let mut broken = vec![false; parts.len()];
    let verdicts = PROPERTIES.iter().map(|property| {
        let (mut seen, mut violations) = (0, Vec::new());
        for (index, part) in
            parts.iter().enumerate().filter(|(_, part)| !(property.needs_one_leader && part.shares_terms))
        {
            let mut check = (property.check)(part, harmless_causes[index]);
            for Violation { facts, harmless_cause, .. } in &mut check.violations {
                *harmless_cause = harmless_cause
                    .or(facts.iter().any(|&fact| part.facts[fact].is_cut).then_some(HarmlessCause::Cut));
            }
            seen += check.seen;
            broken[index] |= check.violations.iter().any(|violation| violation.harmless_cause.is_none());
            violations.extend(check.violations.into_iter().map(|violation| (index, violation)));
        }
        retract_if_uncertain(verdict(property, parts, seen, violations), guessed, alerts)
    });
    (verdicts.collect(), broken)
}

/// Retracts a "holds" that depends on how the lines were assigned to servers and clusters.
fn retract_if_uncertain(verdict: Verdict, guessed: Option<&str>, alerts: &[Alert]) -> Verdict {
    let sentence = match guessed {
        _ if !verdict.findings.is_empty() => return verdict,
        // The wins may be the very lines that were left out, so "no line names a leader" would be wrong.
        _ if verdict.outcome != Outcome::Holds && (guessed.is_none() || verdict.property != "election-safety") => return verdict,
        Some(reason) => format!("Cannot tell, because {reason}. {}", HarmlessCause::Merged.advice()),
        None if verdict.property == "election-safety" && !alerts.is_empty() => {
            "Cannot tell, because the servers are not distinct members of one cluster, and Raft promises one leader only among those.".into()
        }
        None => return verdict,
    };
    Verdict { outcome: Outcome::Unknown, sentence, ..verdict }
}

fn verdict(
    property: &Property,
    parts: &[Part],
    seen: usize,
    mut violations: Vec<(usize, Violation)>,
) -> Verdict {
    let is_broken = violations.iter().any(|(_, violation)| violation.harmless_cause.is_none());
    violations.sort_by_key(|(_, violation)| violation.harmless_cause.is_some());
    let (outcome, mut sentence) = match violations.first() {
        Some((_, violation)) if is_broken => (Outcome::Broken, violation.description()),
        Some((_, violation)) => (
            Outcome::Unknown,
            format!("Cannot tell, because the lines allow two readings. {}", violation.description()),
        ),
        None if property.needs_one_leader && parts.iter().any(|part| part.shares_terms) => (
            Outcome::Unknown,
            "Cannot tell, because openraft may elect several leaders in one term by design.".into(),
        ),
        None if parts.iter().any(|part| part.has_cut_lines) => {
            (Outcome::Unknown, "Cannot tell, because lines are cut off, as by a pager.".into())
        }
        None if property.name == "only-forward" && parts.iter().any(|part| part.disorders.may_hide_a_regression()) => (
            Outcome::Unknown,
            "Cannot tell, because a term falls in the order of the time stamps, and none in that of the file.".into(),
        ),
        None if seen == 0 => (Outcome::Unknown, format!("Cannot tell, because {}.", property.missing)),
        None => (Outcome::Holds, format!("{} {}", (property.holds)(seen), coverage(parts))),
    };
    let has_commits = || parts.iter().flat_map(|part| &part.facts).any(|fact| fact.commit.get().is_some());
    if property.name == "only-forward" && outcome == Outcome::Holds && !has_commits() {
        sentence += " No understood line has a commit index, so only the terms are checked.";
    }
    if violations.len() > MAX_FINDINGS {
        sentence += &format!(" The first {MAX_FINDINGS} of {} findings are listed.", violations.len());
    }
    let findings = violations
        .iter()
        .take(MAX_FINDINGS)
        .map(|(index, violation)| violation.finding(&parts[*index], *index))
        .collect();
    Verdict { property: property.name.into(), title: property.title.into(), outcome, sentence, findings }
}

/// Says whose lines were checked.
fn coverage(parts: &[Part]) -> String {
    let [part] = parts else { return format!("This is over all {} parts.", parts.len()) };
    match (part.writer_names().len(), part.servers.len()) {
        (writers, named) if writers == named => format!("{} wrote these lines.", count(writers, "server")),
        (writers, named) => {
            format!("Only {writers} of the {named} servers that are named wrote these lines.")
        }
    }
}

impl Violation {
    fn description(&self) -> String {
        match self.harmless_cause {
            Some(harmless_cause) => {
                format!("{}. That is a bug, unless {}.", self.sentence, harmless_cause.unless())
            }
            None => format!("{}.", self.sentence),
        }
    }

    fn finding(&self, part: &Part, index: usize) -> Finding {
        Finding {
            sentence: self.description(),
            places: [self.facts[0]]
                .into_iter()
                .chain(self.recovery)
                .chain([self.facts[1]])
                .map(|fact| part.facts[fact].place)
                .collect(),
            part: index as u32,
            fact: self.facts[1] as u32,
            repeats: self.repeats,
            rule: Some(self.cause.rule.into()),
            story: Some(self.cause.story.into()),
            advice: match self.harmless_cause {
                // The operator of a recovered cluster has no code to check.
                Some(HarmlessCause::Recovered) => HarmlessCause::Recovered.advice().into(),
                Some(harmless_cause) => {
                    format!("{} Otherwise: {}", harmless_cause.advice(), self.cause.advice)
                }
                None => self.cause.advice.into(),
            },
        }
    }
}
