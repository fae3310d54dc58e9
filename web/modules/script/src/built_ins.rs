//! The built-in functions that we replace, because QuickJS gives other results for them than users expect. The
//! scripts are in `module`, because `splitbrain stream` runs them too.
//!
//! A program of an earlier revision keeps the engine's own functions, so that its saved run keeps its results.

use std::rc::Rc;

use rquickjs::{Ctx, Function, Object, Result};
use splitbrain::protocols::mapreduce::script::{Failure, FailureKind};

use crate::direct::OwnScript;
use crate::failure::shortened;
use crate::output::Output;
use crate::sandbox::complain;

static BUILT_INS: OwnScript = OwnScript::new(include_str!("module/built-ins.js"));
static COLLATION: OwnScript = OwnScript::new(include_str!("module/collation.js"));
static NUMBER_FORMAT: OwnScript = OwnScript::new(include_str!("module/number-format.js"));
static DATE: OwnScript = OwnScript::new(include_str!("module/date.js"));
static EARLIER_DATE: OwnScript = OwnScript::new(include_str!("module/earlier-date.js"));

/// The length to which a refusal is shortened, because the engine cuts off a message after 255 bytes.
const MAX_REFUSAL_BYTES: usize = 250;

/// The start of each error with which QuickJS reports a limit of its own, and what we say in its place.
const LIMITS: [(&str, &str); 3] = [
    (
        "RangeError: too many arguments",
        "Splitbrain's interpreter allows 65,535 arguments in a call. Use a loop: for Math.max(...values), write \
         values.reduce((a, b) => Math.max(a, b))",
    ),
    (
        "RangeError: BigInt is too large",
        "Splitbrain's interpreter allows about a million bits in a BigInt. “splitbrain stream all” allows more",
    ),
    (
        "SyntaxError: too many captures",
        "Splitbrain's interpreter allows 254 groups in a regular expression. Write (?:…) for a group that you do not read",
    ),
];

/// The built-in functions that a program gets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BuiltIns {
    /// Those of QuickJS.
    Native,
    /// Each gives what the language requires, or an error.
    Checked,
}

impl BuiltIns {
    /// Returns the functions of a program with this revision.
    pub(crate) fn of(revision: Option<u32>) -> BuiltIns {
        if revision >= Some(2) { BuiltIns::Checked } else { BuiltIns::Native }
    }

    /// Replaces the functions in `ctx`, apart from `Date`.
    pub(crate) fn install<'js>(self, ctx: &Ctx<'js>, output: &Rc<Output>) -> Result<()> {
        if self == BuiltIns::Native {
            return Ok(());
        }
        let host = Object::new(ctx.clone())?;
        host.set("refuse", refusal(ctx, output)?)?;
        let collation = Function::new(ctx.clone(), |ctx: Ctx<'js>| COLLATION.evaluate(&ctx))?;
        let number_format = Function::new(ctx.clone(), |ctx: Ctx<'js>| NUMBER_FORMAT.evaluate(&ctx))?;
        BUILT_INS.evaluate(ctx)?.call((host, collation, number_format))
    }

    /// Returns the function that `host.d.ts` calls `UtcDate`.
    pub(crate) fn date<'js>(self, ctx: &Ctx<'js>) -> Result<Function<'js>> {
        match self {
            BuiltIns::Native => EARLIER_DATE.evaluate(ctx),
            BuiltIns::Checked => DATE.evaluate(ctx),
        }
    }

    /// Rewords a failure at a limit of QuickJS, so that the author does not look for a mistake in the program.
    pub(crate) fn name_limit(self, failure: Failure) -> Failure {
        let limit = LIMITS.iter().find(|(start, _)| failure.message.starts_with(start));
        match limit.filter(|_| self == BuiltIns::Checked) {
            // The record is not bad, so a job that skips bad records must not leave it out.
            Some(&(_, message)) => Failure { kind: FailureKind::Program, message: message.into(), ..failure },
            None => failure,
        }
    }
}

/// Returns the function that `host.d.ts` calls `refuse`.
pub(crate) fn refusal<'js>(ctx: &Ctx<'js>, output: &Rc<Output>) -> Result<Function<'js>> {
    let output = Rc::clone(output);
    Function::new(ctx.clone(), move |ctx: Ctx<'js>, message: String| -> Result<()> {
        Err(complain(&ctx, &output, shortened(&message, MAX_REFUSAL_BYTES)))
    })
}
