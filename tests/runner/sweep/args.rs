//! The command line of `cargo sweep`.

use super::profiles::{self, Driver, SweepProfile, Tier};
use crate::args::{CommonArgs, rule};
use lexopt::prelude::*;
use lexopt::{Error, Parser};
use std::path::PathBuf;

pub(crate) const USAGE: &str = "\
cargo sweep --from SEED --count N --seconds S   run N seeds of S simulated seconds each under swarm faults
  --without RULE     switch a rule off (repeatable)
  --profile NAME     use another fault profile; `recovery` checks that all work ends once the faults stop
  --threads T        use T threads (2)
  --json             print the report as JSON
  --resume FILE      record progress in FILE, and continue from it
  --shard N          record progress every N seeds (500)
cargo sweep --tier test|proofs                   sweep every profile, with the seeds of make test-all or make proofs
cargo sweep --prove                              mutation test: switch off each rule in turn and check that this is detected
  --from SEED        search from this seed on, and not first at the rule's recorded seed
  --record           record the seeds that were found
  --only RULE        test only this rule
  --most N           try at most N seeds besides the recorded one (2000)
cargo sweep --shrink [--only RULE]               switch off each safety rule in turn, and shrink a counterexample
cargo sweep --rules                              list the rules
cargo sweep --script --from SEED --seconds S [--without RULE]
                                                 print one seed's run as a saved run, which the page opens
cargo sweep --fingerprints --from SEED --count N --seconds S
                                                 list each seed's fingerprint
";

#[derive(Default)]
pub(super) struct Args {
    pub(super) common: CommonArgs,
    pub(super) command: Command,
    pub(super) seconds: u32,
    pub(super) sweep_profile: Option<&'static SweepProfile>,
    /// The file in which finished seeds are recorded.
    pub(super) resume: Option<PathBuf>,
    /// The number of seeds in each record.
    pub(super) shard: u32,
    /// The only rule to switch off.
    pub(super) only: Option<String>,
    /// The limit of seeds for each rule that is switched off.
    pub(super) max_seeds: u64,
    /// True if the seeds that prove the rules are to be recorded.
    pub(super) record: bool,
}

#[derive(Default)]
pub(super) enum Command {
    #[default]
    Sweep,
    Tier(Tier),
    Prove,
    Shrink,
    Rules,
    SavedRun,
    Fingerprints,
    Help,
}

impl Args {
    pub(super) fn parse(parser: Parser) -> Result<Args, Error> {
        let mut args = Args { seconds: 20, shard: 500, max_seeds: 2_000, ..Args::default() };
        args.common = CommonArgs::parse(parser, 100, |flag, parser| args.read(flag, parser))?;
        if !(1..=100_000).contains(&args.seconds) {
            return Err("use 1 to 100000 --seconds".into());
        }
        if matches!(args.command, Command::Prove) && !matches!(args.sweep_profile().driver, Driver::Swarm) {
            return Err("--prove runs only swarms: sweep this profile with --without RULE instead".into());
        }
        Ok(args)
    }

    fn read(&mut self, flag: &str, parser: &mut Parser) -> Result<bool, Error> {
        match flag {
            "seconds" => self.seconds = parser.value()?.parse()?,
            "only" => self.only = Some(rule(parser)?),
            "most" => self.max_seeds = parser.value()?.parse()?,
            "profile" => self.sweep_profile = Some(profile_named(&parser.value()?.string()?)?),
            "shard" => self.shard = parser.value()?.parse::<u32>()?.max(1),
            "resume" => self.resume = Some(parser.value()?.into()),
            "record" => self.record = true,
            "tier" => self.command = Command::Tier(tier_named(&parser.value()?.string()?)?),
            "prove" => self.command = Command::Prove,
            "shrink" => self.command = Command::Shrink,
            "rules" => self.command = Command::Rules,
            "script" => self.command = Command::SavedRun,
            "fingerprints" => self.command = Command::Fingerprints,
            "help" => self.command = Command::Help,
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Returns the profile from the command line, or the one with all kinds of fault.
    pub(super) fn sweep_profile(&self) -> &'static SweepProfile {
        self.sweep_profile.or(SweepProfile::named("swarm")).expect("there is such a profile")
    }
}

fn profile_named(name: &str) -> Result<&'static SweepProfile, Error> {
    SweepProfile::named(name).ok_or_else(|| {
        let names: Vec<&str> = profiles::ALL.iter().map(|sweep_profile| sweep_profile.profile.name).collect();
        format!("there is no profile `{name}`: there are {}", names.join(", ")).into()
    })
}

fn tier_named(name: &str) -> Result<Tier, Error> {
    match name {
        "test" | "test-all" => Ok(Tier::Test),
        "proofs" => Ok(Tier::Proofs),
        _ => Err(format!("there is no tier `{name}`: use test or proofs").into()),
    }
}
