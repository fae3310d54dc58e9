//! The harmless causes of lines that contradict each other.

use super::monotonic::regressions;
use crate::model::fact::{Fact, Kind, Part};

/// The shortest time that a term can last, in microseconds.
const MIN_TERM_DURATION: u64 = 50_000;

/// If the terms before some term have this many lines, a second rise to that term would have left some lines
/// too.
const MIN_LINES_OF_EARLIER_TERMS: usize = 7;

/// The number of facts around a contradiction that are examined.
const MAX_NEARBY_FACTS: usize = 500;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum HarmlessCause {
    EarlierTest,
    NewTest,
    OldInstance,
    Wiped,
    Order,
    Unsaved,
    Restart,
    Inferred,
    TwoNames,
    LateVote,
    LateWin,
    TwoClusters,
    Parallel,
    OutOfOrder,
    Pointer,
    Negated,
    Cut,
    Recovered,
    Merged,
    SecondHand,
}

impl HarmlessCause {
    /// Completes the sentence "That is a bug, unless …".
    pub(super) fn unless(self) -> &'static str {
        self.texts().0
    }

    /// Says how the user can rule this cause out.
    pub(super) fn advice(self) -> &'static str {
        self.texts().1
    }

    fn texts(self) -> (&'static str, &'static str) {
        match self {
            HarmlessCause::EarlierTest => (
                "a server of an earlier test still writes",
                "Run one test for each file (go test -run …), and let every loop end when killed() is true.",
            ),
            HarmlessCause::NewTest => (
                "a new test began between the lines",
                "Run one test for each file (go test -run …), and keep the tester's own lines.",
            ),
            HarmlessCause::OldInstance => (
                "an instance of the server that was killed still writes",
                "Let every loop end when killed() is true.",
            ),
            HarmlessCause::Wiped => (
                "a server or the whole cluster began again with an empty disk, or was restored from a backup",
                "If data was deleted or restored on purpose, check the lines before and after that separately. \
                 A server without its data must join as a new member.",
            ),
            HarmlessCause::Order => (
                "the lines were not written in this order, or are of two runs",
                "Give the files of one run, with a date in each line.",
            ),
            HarmlessCause::Unsaved => (
                "the server crashed before it had saved this or sent it to another server",
                "Add the logs of the other servers, which show what they received from it.",
            ),
            HarmlessCause::Restart => (
                "the server restarted between the lines",
                "Log each start of a server, and add a `starts` pattern for that line.",
            ),
            HarmlessCause::Inferred => (
                "a term is wrong that was taken from an earlier line",
                "Write the term into each line about a vote or a leader.",
            ),
            HarmlessCause::TwoNames => (
                "two of these names are those of one server",
                "Write the server's own id into each line, and mark it as `who`.",
            ),
            HarmlessCause::LateWin => (
                "the line reports a majority that came too late, and the server did not become leader by it",
                "Write that line only after checking that the server is still a candidate in that term.",
            ),
            HarmlessCause::TwoClusters => (
                "the servers, which no line connects, are of two clusters or groups, or of a cluster that was created anew",
                "Give the files of one cluster, with their lines about votes. If the lines name their group, mark it as `group`.",
            ),
            HarmlessCause::Parallel => (
                "the lines are of two tests that ran at once",
                "Run one test for each file (go test -run …). If the lines name their test, mark it as `group`.",
            ),
            HarmlessCause::OutOfOrder => (
                "the lines happened in the order of their times, and not in that of the file",
                "Write each line while holding the lock, and give each line only once.",
            ),
            HarmlessCause::Cut => (
                "the part that is cut off from some lines explains it",
                "Save the whole lines, as with `journalctl --no-pager`.",
            ),
            HarmlessCause::Pointer => (
                "the lines show where a command is in memory, and not the command",
                "Print the command's value instead of a pointer to it.",
            ),
            HarmlessCause::Negated => (
                "a word such as `not`, `false` or `pre` in a line means that its server did not win",
                "Add a pattern that contains that word: `leads` if the server won, and `ignore` if not.",
            ),
            HarmlessCause::Recovered => (
                "this operation caused it: a server that goes on from old data can use a term again",
                "Writes that the old cluster committed after the state of that data are lost. Keep the old members down until their data is deleted, \
                 and check the lines before and after the operation separately.",
            ),
            HarmlessCause::Merged => (
                "lines of several servers were taken for those of one",
                "If they are, give each server a file of its own, or a column, label or prefix that names it. If not, add the logs of the other servers.",
            ),
            HarmlessCause::SecondHand => (
                "a server is wrong about another, whose own lines do not confirm it",
                "Add the log of the server that the line names, with its votes and wins.",
            ),
            HarmlessCause::LateVote => (
                "the line with the counted vote has the candidate's term, and the vote was of an earlier one",
                "Log the term in which the vote was asked for, and check that such a vote is not counted.",
            ),
        }
    }
}

/// Returns the reason to believe that the part's lines are not all from one run of one cluster.
pub(super) fn of_part(part: &Part) -> Option<HarmlessCause> {
    if part.follows_a_test {
        return Some(HarmlessCause::EarlierTest);
    }
    if part.has_cut_lines {
        return Some(HarmlessCause::Cut);
    }
    if part.is_parallel {
        return Some(HarmlessCause::Parallel);
    }
    if part.guessed.is_some() {
        return Some(HarmlessCause::Merged);
    }
    let mut regressions = regressions(part);
    regressions.retain(|regression| regression.harmless_cause != Some(HarmlessCause::OutOfOrder));
    let harmless_cause = regressions
        .iter()
        .filter_map(|regression| regression.harmless_cause)
        .find(|harmless_cause| !matches!(harmless_cause, HarmlessCause::Unsaved | HarmlessCause::LateWin));
    let have_several_regressed = regressions
        .iter()
        .any(|regression| part.facts[regression.to].server != part.facts[regressions[0].to].server);
    harmless_cause.or((have_several_regressed && !part.is_test).then_some(HarmlessCause::Wiped))
}

/// Returns a harmless cause if no lines connect the two servers.
pub(super) fn of_two_clusters(part: &Part, one: u32, other: u32) -> Option<HarmlessCause> {
    (part.components[one as usize] != part.components[other as usize]).then_some(HarmlessCause::TwoClusters)
}

/// Returns true if no new cluster could have reached `term` between the two facts.
pub(super) fn is_too_soon(part: &Part, earlier: &Fact, later: &Fact, term: Option<u64>) -> bool {
    part.has_clock && later.at - earlier.at < term.unwrap_or(0).saturating_mul(MIN_TERM_DURATION)
}

/// Returns a harmless cause if the two facts may be of two tests, between which the tester's lines are lost.
pub(super) fn of_two_tests(part: &Part, [earlier, later]: [usize; 2]) -> Option<HarmlessCause> {
    let (first, second) = (&part.facts[earlier], &part.facts[later]);
    let before = |index: usize| {
        part.facts[..=index].iter().rev().take(MAX_NEARBY_FACTS).filter(|fact| fact.term.is_some())
    };
    let term = before(earlier).next().and_then(|fact| fact.term).or(Some(1));
    // Tests that never leave the first term show no fall, so any log can be of such tests.
    let may_be_tests = part.is_test || (!part.is_verified_format && term <= Some(1));
    if !may_be_tests
        || !part.has_clock
        || first.place.file != second.place.file
        || is_too_soon(part, first, second, term)
    {
        return None;
    }
    let goes_on = before(later)
        .take_while(|fact| is_too_soon(part, fact, second, term))
        .any(|fact| fact.term > term && second.term.is_some());
    let has_seen_rise = before(earlier).filter(|fact| fact.term < term && fact.term > Some(0)).count()
        >= MIN_LINES_OF_EARLIER_TERMS;
    let rises_again = part.facts[earlier..later]
        .iter()
        .take(MAX_NEARBY_FACTS)
        .any(|fact| fact.term.is_some() && fact.term < term);
    // A server that starts in this term has it from its disk.
    let restarts = part.facts[earlier..later]
        .iter()
        .take(MAX_NEARBY_FACTS)
        .any(|fact| fact.kind == Kind::Starts && fact.term >= term);
    (!goes_on && !restarts && (!has_seen_rise || rises_again)).then_some(HarmlessCause::NewTest)
}
