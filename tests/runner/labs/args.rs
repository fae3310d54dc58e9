//! The command line of `cargo labs`.

use crate::args::CommonArgs;
use lexopt::prelude::*;
use lexopt::{Error, Parser};
use splitbrain_course::{self as mit, Test};

pub(crate) const USAGE: &str = "\
cargo labs [--from SEED] [--count N]     run the course's tests on N seeds
  --suite 1,2A,3B    run only these labs or parts of them
  --test NAME        run only tests whose title or function name contains NAME
  --without RULE     switch a rule off (repeatable)
  --course-only      ignore the checkers: only the course's own conditions decide
  --threads T        use T threads (2)
  --json             print one line of JSON for each test and seed
cargo labs --script --test NAME [--from SEED]
                     print one test's run as a saved run, which the page opens
cargo labs --list    list the tests
";

#[derive(Default)]
pub(super) struct Args {
    pub(super) common: CommonArgs,
    pub(super) command: Command,
    pub(super) tests: Vec<&'static Test>,
    pub(super) course_only: bool,
}

#[derive(Default)]
pub(super) enum Command {
    #[default]
    Run,
    SavedRun,
    List,
    Help,
}

impl Args {
    pub(super) fn parse(parser: Parser) -> Result<Args, Error> {
        let mut args = Args { tests: mit::all().collect(), ..Args::default() };
        args.common = CommonArgs::parse(parser, 1, |flag, parser| args.read(flag, parser))?;
        Ok(args)
    }

    fn read(&mut self, flag: &str, parser: &mut Parser) -> Result<bool, Error> {
        match flag {
            "suite" => self.keep_suites(&parser.value()?.string()?)?,
            "test" => self.keep_named(&parser.value()?.string()?)?,
            "course-only" => self.course_only = true,
            "script" => self.command = Command::SavedRun,
            "list" => self.command = Command::List,
            "help" => self.command = Command::Help,
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn keep_suites(&mut self, names: &str) -> Result<(), String> {
        let is_known = |name: &str| mit::ALL_SUITES.iter().any(|suite| suite.eq_ignore_ascii_case(name));
        if let Some(name) = names.split(',').find(|name| !is_known(name)) {
            return Err(format!("there is no suite `{name}`: there are {}", mit::ALL_SUITES.join(", ")));
        }
        self.tests.retain(|test| names.split(',').any(|name| test.suite.eq_ignore_ascii_case(name)));
        Ok(())
    }

    fn keep_named(&mut self, name: &str) -> Result<(), String> {
        self.tests.retain(|test| mit::named(name).any(|one| one.name == test.name));
        if self.tests.is_empty() {
            return Err(format!("no test has `{name}` in its name: cargo labs --list lists them"));
        }
        Ok(())
    }
}
