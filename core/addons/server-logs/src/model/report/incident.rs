//! The incident report, as the page and the command get it.

use serde::Serialize;

use self::{Basis as LogBasis, Cause as LogCause, LeaderChange as LogLeaderChange, Length as LogLength};
use self::{Moment as LogMoment, Outage as LogOutage, Period as LogPeriod, Scope as LogScope};
use self::{Statement as LogStatement, UnmatchedError as LogUnmatchedError, Warning as LogWarning};
use super::report_types;
use crate::model::fact::Location as LogPlace;

report_types! {
    "LogIncident"
    /// When a part had no leader, and why.
    #[derive(Default)]
    pub struct Incident {
        /// A short form of the first sentence, if it matters more than any outage that has ended.
        pub headline: Option<String>,
        /// The sentences of the first paragraph.
        pub summary: Vec<LogStatement>,
        /// From the first to the last understood line. `None` without time stamps.
        pub period: Option<LogPeriod>,
        /// The leaders, oldest first. Of very many, the first and the last ones.
        pub leaders: Vec<LogLeaderChange>,
        /// The number of leaders that `leaders` leaves out.
        pub leaders_omitted: u32,
        /// The periods without a leader, oldest first. Of very many, the longest ones and the last.
        pub outages: Vec<LogOutage>,
        /// The number of periods that `outages` leaves out.
        pub outages_omitted: u32,
        /// The warnings that belong to none of `outages`.
        pub warnings: Vec<LogWarning>,
        /// Sentences that name the lines or logs that would tell more.
        pub missing: Vec<String>,
        /// The errors of all files that no pattern matches: the fatal ones, and then the most frequent.
        pub errors: Vec<LogUnmatchedError>,
        /// The number of lines with such errors that `errors` leaves out.
        pub errors_omitted: u32,
    }

    "LogUnmatchedError"
    /// Lines at the level ERROR or above that differ only in numbers and ids.
    pub struct UnmatchedError {
        /// Who logged it, how often and when, with one quotation.
        pub sentence: String,
        /// The number of lines.
        pub count: u32,
        /// The quoted line.
        pub place: LogPlace,
    }

    "LogBasis"
    /// How a sentence follows from its lines.
    #[derive(Copy)]
    #[serde(rename_all = "lowercase")]
    pub enum Basis {
        /// The lines say it.
        Logged,
        /// The lines suggest it.
        Inferred,
    }

    "LogStatement"
    /// A sentence with its evidence.
    pub struct Statement {
        /// The sentence.
        pub sentence: String,
        /// How it follows from the lines.
        pub basis: LogBasis,
        /// A few of these lines. A sentence about what the logs lack has none.
        pub places: Vec<LogPlace>,
    }

    "LogMoment"
    /// The time of a line.
    pub struct Moment {
        /// Such as `06:04:50.123`, with the date if the part covers several days. Without time stamps, such
        /// as `line 12`.
        pub text: String,
        /// The time in the diagram: microseconds since the part's first fact.
        pub at: u64,
        /// The index of the line's fact.
        pub fact: u32,
        /// The line.
        pub place: LogPlace,
    }

    "LogPeriod"
    /// The time that a part covers.
    pub struct Period {
        /// Its first fact.
        pub from: LogMoment,
        /// Its last fact.
        pub to: LogMoment,
        /// Such as `2024-05-01 06:04:12 to 06:05:30 (78 s)`.
        pub text: String,
    }

    "LogLeaderChange"
    /// The first line that shows a leader.
    pub struct LeaderChange {
        /// The leader's name.
        pub server: String,
        /// Its term, if the lines tell it.
        pub term: Option<u64>,
        /// The line's time.
        pub time: LogMoment,
        /// Such as `s1 became leader in term 3.`, without the time.
        pub sentence: String,
    }

    "LogScope"
    /// Who had no leader.
    #[derive(Copy)]
    #[serde(rename_all = "lowercase")]
    pub enum Scope {
        /// The whole cluster.
        Cluster,
        /// The outage's `servers`. Other servers may have had one.
        Servers,
    }

    "LogOutage"
    /// A period without a leader.
    pub struct Outage {
        /// Who had no leader, when and for how long.
        pub sentence: String,
        /// Whether that is known of the cluster.
        pub scope: LogScope,
        /// The servers whose lines show it.
        pub servers: Vec<String>,
        /// The first line that shows it.
        pub from: LogMoment,
        /// The last line that shows the old leader alive, if no line tells when it failed. The outage began
        /// between this and `from`.
        pub earliest: Option<LogMoment>,
        /// The line that ends it. `None` if the logs end first.
        pub to: Option<LogMoment>,
        /// The line that ends it, or else the last one that shows it.
        pub until: LogMoment,
        /// Its position if the gravest outage comes first, from 0.
        pub rank: u32,
        /// `None` without time stamps.
        pub length: Option<LogLength>,
        /// Why it began.
        pub cause: LogCause,
        /// What else contributed, or made it last.
        pub factors: Vec<LogCause>,
        /// The warnings shortly before it and during it.
        pub warnings: Vec<LogWarning>,
    }

    "LogLength"
    /// The length of an outage, in microseconds.
    pub struct Length {
        /// Such as `10.8 s` or `at least 20 ms`.
        pub text: String,
        /// From the first line that shows the outage to its end, or to the last line.
        pub least: u64,
        /// `None` if its beginning or its end is outside the logs.
        pub most: Option<u64>,
        /// An estimate, if the leader failed without a line: `least` and the election timeout in which its
        /// followers waited.
        pub likely: Option<u64>,
    }

    "LogCause"
    /// A reason for an outage.
    pub struct Cause {
        /// Such as `lost-quorum` or `unknown`. `docs/addons/incidents.md` lists them.
        pub id: String,
        /// Such as `lost quorum`.
        pub title: String,
        /// What the lines say.
        pub sentence: String,
        /// How the cause follows from the lines.
        pub basis: LogBasis,
        /// A few of these lines.
        pub places: Vec<LogPlace>,
        /// The name of the story that shows it, such as `raft/check-quorum`.
        pub lesson: String,
        /// What to check.
        pub advice: String,
    }

    "LogWarning"
    /// The warnings of one kind by one server about one peer.
    pub struct Warning {
        /// The lines' meaning, such as `slow-disk`.
        pub id: String,
        /// The server that wrote them.
        pub server: String,
        /// Such as `s1 could not reach s2 (14 lines).`, without the times.
        pub sentence: String,
        /// The number of lines.
        pub count: u32,
        /// The first of them.
        pub from: LogMoment,
        /// The last of them.
        pub to: LogMoment,
        /// A few of them.
        pub places: Vec<LogPlace>,
    }
}
