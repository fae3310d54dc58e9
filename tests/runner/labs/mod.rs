//! `cargo labs`: runs the course's tests, of all years, on any number of seeds.

mod args;
mod chapters;
mod table;

pub(crate) use args::USAGE;

use crate::{Status, pool, print};
use args::{Args, Command};
use cpu_time::ProcessTime;
use splitbrain_course::{Options, Test};
use table::Table;

pub(crate) fn run(parser: lexopt::Parser) -> Status {
    let args = Args::parse(parser)?;
    match args.command {
        Command::Help => print(USAGE),
        Command::List => print(&list(&args)),
        Command::Run => run_tests(&args, &options(&args)?),
        Command::SavedRun => print_saved_run(&args),
    }
}

/// Reads the chapters only if tests of lab 1 were requested.
fn options(args: &Args) -> Result<Options, String> {
    let has_lab_1 = args.tests.iter().any(|test| test.suite == "1");
    let chapters = if has_lab_1 { chapters::moby_dick()? } else { Vec::new() };
    Ok(Options { without: args.common.without.clone(), course_only: args.course_only, chapters })
}

fn list(args: &Args) -> String {
    args.tests.iter().map(|test| format!("{:32} {}\n", test.function, test.name)).collect()
}

fn run_tests(args: &Args, options: &Options) -> Status {
    let started = ProcessTime::now();
    let mut table = Table::new(args);
    let outcomes = pool::each(args.common.from, args.common.count, args.common.threads, |seed| {
        let report = |test: &&Test| Ok(test.run(seed, options)?.report);
        args.tests.iter().map(report).collect::<Result<Vec<_>, String>>()
    });
    for reports in outcomes {
        reports?.into_iter().for_each(|report| table.add(report));
    }
    print(&if args.common.json { table.json.clone() } else { table.text(started.elapsed()) })?;
    Ok(table.has_passed())
}

fn print_saved_run(args: &Args) -> Status {
    let [test] = args.tests[..] else {
        let why = format!("--script needs one test, but {} are selected: use --test", args.tests.len());
        return Err(lexopt::Error::from(why).into());
    };
    print(&(test.run(args.common.from, &options(args)?)?.script.to_json()? + "\n"))
}
