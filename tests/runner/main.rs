//! The developer's runner behind `cargo sweep`, `cargo labs` and `cargo protocol`.
//!
//! Each subcommand exits with 0 if all is well, with 1 if it found a failure, and with 2 if it could not run.

mod args;
mod pool;
mod sweep;
mod labs;
mod protocol;

use lexopt::Parser;
use std::io::{self, Write};
use std::process::ExitCode;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Whether all is well, or why the subcommand could not run. A [`lexopt::Error`] is a usage error.
type Status = Result<bool, Box<dyn std::error::Error>>;

fn main() -> ExitCode {
    let mut parser = Parser::from_env();
    let name = parser.value().unwrap_or_default();
    let (status, usage) = match name.to_str() {
        Some("sweep") => (sweep::run(parser), sweep::USAGE),
        Some("labs") => (labs::run(parser), labs::USAGE),
        Some("protocol") => (protocol::run(parser), protocol::USAGE),
        _ => {
            eprintln!("usage: runner sweep|labs|protocol [FLAGS]");
            return ExitCode::from(2);
        }
    };
    match status {
        Ok(is_well) => ExitCode::from(u8::from(!is_well)),
        // The program that reads the output may have ended early, for example `head`.
        Err(error) if error.downcast_ref().map(io::Error::kind) == Some(io::ErrorKind::BrokenPipe) => {
            ExitCode::SUCCESS
        }
        Err(error) => {
            eprintln!("{}: {error}", name.display());
            if error.is::<lexopt::Error>() {
                eprintln!("\n{usage}");
            }
            ExitCode::from(2)
        }
    }
}

/// Writes to the standard output. Unlike `print!`, it does not panic if the pipe is closed.
fn print(text: &str) -> Status {
    io::stdout().lock().write_all(text.as_bytes())?;
    Ok(true)
}
