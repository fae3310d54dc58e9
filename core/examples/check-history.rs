//! Checks whether a recorded history of operations is linearizable. The history may come from any system.
//!
//! ```text
//! cargo run --release -p splitbrain --example check-history -- --model register FILE
//! ```

use splitbrain::addons::histories::{self, File, Options, Values, porcupine};
use splitbrain::check::linearizable::Model;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const USAGE: &str = "\
check-history [OPTIONS] FILE
  FILE              Jepsen's events (EDN, JSON, CSV or its log), a line of JSON for each operation, a page of Porcupine, or
                    etcd's operations.json or the folder of its report; up to 512 MiB and 1,000,000 operations
  --model NAME      register, kv, queue, stack, set, priority-queue, max-priority-queue, lock, versions or etcd;
                    without it, the calls in the file decide
  --initial VALUE   what a register, or each key of a store, holds at first (nil)
  --nil MEANING     what a read of nil says: absent (there was no value), or unknown as in Jepsen
  --key FIELD       the field that says which object a call is about (key)
  --time FIELD      the field that says when an event happened (time)
  --ignore FIELDS   the fields that do not matter, separated by commas
  --values HOW      compare values as text, or parsed as numbers and nil
  --steps N         give up after so many steps (100,000,000; each tries one operation in one place)
  --memory MIB      the memory for the states of the search (1024)
  --porcupine OUT   write what Porcupine's page draws to this file
Ends with 0 if the history is linearizable, 1 if it is not, 2 if it is undecided, 3 if there is no history to check.
";

struct Args {
    options: Options,
    /// The memory limit of the search, in MiB.
    memory: u64,
    steps: u64,
    porcupine: Option<PathBuf>,
    file: PathBuf,
}

fn main() -> ExitCode {
    match parse_args().and_then(|args| check(&args)) {
        Ok((report, code)) => {
            print!("{report}");
            ExitCode::from(code)
        }
        Err(why) => {
            eprintln!("check-history: {why}");
            ExitCode::from(3)
        }
    }
}

/// Parses the command line, whose options are `--flag value` or `--flag=value`. The error is a message for
/// the user.
fn parse_args() -> Result<Args, String> {
    let (mut options, mut steps, mut memory, mut porcupine, mut file) =
        (Options::default(), 100_000_000, 1024, None, None);
    let mut args = std::env::args_os().skip(1);
    while let Some(argument) = args.next() {
        let Some(flag) = argument.to_str().filter(|flag| flag.starts_with("--")) else {
            if file.replace(argument.into()).is_some() {
                return Err(format!("one file at a time\n\n{USAGE}"));
            }
            continue;
        };
        let (flag, value) = flag
            .split_once('=')
            .map_or_else(|| (flag, args.next()), |(flag, value)| (flag, Some(value.into())));
        let value = value.ok_or_else(|| format!("{flag} needs a value\n\n{USAGE}"));
        let text = || value.clone().map(|value| value.display().to_string());
        let number = || {
            text()
                .and_then(|text| text.parse().map_err(|_| format!("{flag} is a whole number, not `{text}`")))
        };
        match flag {
            "--model" => options.model = Some(parse_model(&text()?)?),
            "--initial" => options.initial = Some(text()?),
            "--nil" if matches!(text()?.as_str(), "absent" | "unknown") => {
                options.nil_is_unknown = text()? == "unknown"
            }
            "--nil" => return Err(format!("--nil is absent or unknown, not `{}`", text()?)),
            "--key" => options.key = Some(text()?),
            "--time" => options.time = Some(text()?),
            "--ignore" => options.ignore = Some(text()?),
            "--values" => options.values = Some(Values::named(&text()?).ok_or("--values is text or parsed")?),
            "--steps" => steps = number()?,
            "--memory" => memory = number()?,
            "--porcupine" => porcupine = Some(value?.into()),
            _ => return Err(format!("there is no {flag}\n\n{USAGE}")),
        }
    }
    let file = file.ok_or_else(|| format!("which file?\n\n{USAGE}"))?;
    Ok(Args { options, memory, steps, porcupine, file })
}

fn parse_model(name: &str) -> Result<Model, String> {
    histories::model_named(name).ok_or_else(|| {
        format!(
            "there is no model `{name}`: there are {}. A model in JavaScript needs `splitbrain check`",
            histories::model_names()
        )
    })
}

/// Reads a file, or joins the files of all clients in the folder of a report of etcd. Stops soon after the
/// limit of size.
fn read_history(path: &Path) -> io::Result<Vec<u8>> {
    let mut files = vec![path.to_owned()];
    if path.is_dir() {
        files = path
            .read_dir()?
            .map(|entry| Ok(entry?.path().join("operations.json")))
            .collect::<io::Result<_>>()?;
        files.retain(|file| file.exists());
        files.sort();
    }
    if files.is_empty() {
        return Err(io::Error::other(
            "this folder has no */operations.json, as a report of etcd has: name a file",
        ));
    }
    let mut bytes = Vec::new();
    for file in files {
        // Read one byte more than the size limit `MAX_FILE_BYTES`, so that `File::read` notices a file that
        // is too long.
        let bytes_left = histories::MAX_FILE_BYTES + 1 - bytes.len();
        std::fs::File::open(file)?.take(bytes_left as u64).read_to_end(&mut bytes)?;
    }
    Ok(bytes)
}

/// Checks the history and returns the text to print and the exit code.
fn check(args: &Args) -> Result<(String, u8), String> {
    let shown = args.file.display();
    let bytes = read_history(&args.file).map_err(|why| format!("{shown}: {why}"))?;
    let file = File::read(&bytes, &args.options).map_err(|why| format!("{shown}: {why}"))?;
    drop(bytes);
    // The checker searches for a linearization. Its memory is limited in bytes, and `advance` runs at most
    // the given number of steps.
    let checked = file.check::<String>(args.memory.saturating_mul(1 << 20), |checker| {
        checker.advance(args.steps);
        Ok(())
    })?;
    if let Some(out) = &args.porcupine {
        let drawing = porcupine::write(&file.history.operations, &checked.checker);
        std::fs::write(out, drawing).map_err(|why| format!("{}: {why}", out.display()))?;
    }
    let code = match checked.is_linearizable() {
        Some(true) => 0,
        Some(false) => 1,
        None => 2,
    };
    Ok((checked.report(), code))
}
