//! Why a test of a user's program ends early: each kind of condition, with a stable name by which a table can
//! count failures.

use alloc::string::String;
use splitbrain::check::Property;

/// How a cause relates to MIT's tests and to the simulated network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// The program did what no delay excuses.
    Wrong,
    /// The program made no progress for seconds.
    Stall,
    /// The program exceeded a limit on time, messages or bytes. Our delays count against such a limit too.
    Budget,
    /// The tester cannot decide.
    Undecided,
}

/// Declares the causes: `Variant Kind "name";` for each.
macro_rules! causes {
    ($($cause:ident $kind:ident $name:literal;)+) => {
        /// A condition that did not hold.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(super) enum Cause {
            /// A checker found a violation.
            Property(Property),
            $($cause,)+
        }

        impl Cause {
            pub(super) fn name(self) -> String {
                match self {
                    Cause::Property(Property::KeepsRunning) => "panic".into(),
                    Cause::Property(property) => property.name().replace('-', " "),
                    $(Cause::$cause => $name.into(),)+
                }
            }

            pub(super) fn kind(self) -> Kind {
                match self {
                    Cause::Property(_) => Kind::Wrong,
                    $(Cause::$cause => Kind::$kind,)+
                }
            }
        }
    };
}

causes! {
    LeaderWithoutMajority Wrong "leader without a majority";
    WrongTerm Wrong "wrong term";
    NeedlessElection Wrong "election without a failure";
    WrongIndex Wrong "wrong index";
    WrongCommand Wrong "wrong command delivered";
    LostCommand Wrong "lost command";
    CommitWithoutMajority Wrong "commit without a majority";
    WrongSnapshot Wrong "wrong snapshot";
    NeedlessSnapshot Wrong "snapshot that was not asked for";
    NotLinearizable Wrong "linearizability";
    WrongAnswer Wrong "wrong answer";
    AnswerFromMinority Wrong "answer from a minority";
    NeverMaybe Wrong "no ErrMaybe";
    SnapshotTooLarge Wrong "snapshot too large";
    // The tests that only the built-in programs take do not name their conditions.
    Unnamed Wrong "a condition of the test";
    NoLeader Stall "no leader in time";
    NoAgreement Stall "no agreement in time";
    StartHangs Stall "Start does not return";
    NoAnswer Stall "no answer in time";
    StartRefused Stall "leader refuses a command";
    TermsDiffer Budget "terms differ";
    TooManyElections Budget "too many elections";
    TooManyRpcs Budget "too many RPCs";
    TooManyBytes Budget "too many bytes";
    LogTooLarge Budget "log too large";
    TooSlow Budget "operations too slow";
    LateAnswer Budget "late answer after a partition";
    TestTooLong Budget "test longer than 120 s";
    HistoryTooHard Undecided "history too hard to check";
    TooManySteps Undecided "too many steps";
    ActionRefused Undecided "the tester cannot go on";
}

/// A condition that did not hold, before the tester adds the moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct UnmetCondition {
    pub(super) cause: Cause,
    /// True if MIT's test does not have this condition.
    pub(super) is_extra: bool,
    pub(super) why: String,
}

impl Cause {
    /// Returns true if a correct program never fails in this way, however its goroutines are scheduled.
    pub(super) fn is_safety_violation(self) -> bool {
        use Cause::{LostCommand, NotLinearizable, Property, WrongCommand, WrongSnapshot};
        matches!(self, Property(_) | WrongCommand | LostCommand | WrongSnapshot | NotLinearizable)
    }

    /// Returns this cause as the failure of a condition that MIT's test has.
    pub(super) fn because(self, why: String) -> UnmetCondition {
        UnmetCondition { cause: self, is_extra: false, why }
    }

    /// Returns this cause as the failure of a condition that we added.
    pub(super) fn extra_because(self, why: String) -> UnmetCondition {
        UnmetCondition { cause: self, is_extra: true, why }
    }
}

impl From<String> for UnmetCondition {
    fn from(why: String) -> UnmetCondition {
        Cause::Unnamed.because(why)
    }
}
