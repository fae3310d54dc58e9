//! The flags that `cargo sweep` and `cargo labs` share.

use lexopt::prelude::*;
use lexopt::{Error, Parser};
use splitbrain::cluster::rules::AnyRule;

#[derive(Default)]
pub(crate) struct CommonArgs {
    pub(crate) from: u64,
    /// True if the command line has `--from`.
    pub(crate) has_from: bool,
    pub(crate) count: u64,
    pub(crate) threads: u32,
    pub(crate) without: Vec<String>,
    pub(crate) json: bool,
}

impl CommonArgs {
    /// Reads the command line. `read_own` reads any other flag, and returns false if the subcommand does not
    /// have it either.
    pub(crate) fn parse(
        mut parser: Parser,
        default_count: u64,
        mut read_own: impl FnMut(&str, &mut Parser) -> Result<bool, Error>,
    ) -> Result<CommonArgs, Error> {
        let mut args = CommonArgs { from: 1, count: default_count, threads: 2, ..CommonArgs::default() };
        while let Some(argument) = parser.next()? {
            let flag = match argument {
                Long(flag) => flag.to_owned(),
                Short('h') => "help".into(),
                other => return Err(other.unexpected()),
            };
            match flag.as_str() {
                "from" => {
                    args.from = parser.value()?.parse()?;
                    args.has_from = true;
                }
                "count" => args.count = parser.value()?.parse()?,
                "threads" => args.threads = parser.value()?.parse()?,
                "without" => args.without.push(rule(&mut parser)?),
                "json" => args.json = true,
                own if read_own(own, &mut parser)? => {}
                unknown => return Err(Long(unknown).unexpected()),
            }
        }
        if args.count == 0 || args.from.checked_add(args.count).is_none() {
            return Err("there are no such seeds: give --count at least 1 and a smaller --from".into());
        }
        if !(1..=256).contains(&args.threads) {
            return Err("use 1 to 256 --threads".into());
        }
        Ok(args)
    }
}

/// Reads the name of a rule.
pub(crate) fn rule(parser: &mut Parser) -> Result<String, Error> {
    let name = parser.value()?.string()?;
    match AnyRule::named(&name) {
        Ok(rule) => Ok(rule.name().into()),
        Err(_) => Err(format!("there is no rule `{name}`: cargo sweep --rules lists them").into()),
    }
}
