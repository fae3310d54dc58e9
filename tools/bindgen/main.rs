//! Gives WebAssembly modules their JavaScript and their TypeScript types:
//! `splitbrain-bindgen FOLDER MODULE.wasm=NAME...` writes `NAME.js`, `NAME.d.ts` and `NAME_bg.wasm` into the
//! folder.

mod copies;
mod function_order;
mod similarity;

use std::error::Error;
use std::{fs, thread};
use wasm_bindgen_cli_support::Bindgen;

type Failure = Box<dyn Error + Send + Sync>;

/// The module that every visitor downloads. Sorting the others would only make the build longer.
const SORTED: &str = "splitbrain";
/// The module that keeps its copies. Its limits on recursion depend on the sizes of its stack frames.
const INTERPRETER: &str = "script";

fn main() -> Result<(), Failure> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let (folder, modules) = arguments.split_first().ok_or("name a folder to write into")?;
    thread::scope(|scope| {
        let jobs: Vec<_> = modules.iter().map(|module| scope.spawn(|| bind(module, folder))).collect();
        jobs.into_iter().try_for_each(|job| job.join().map_err(|_| "wasm-bindgen panicked")?)
    })
}

fn bind(argument: &str, folder: &str) -> Result<(), Failure> {
    let (module, name) = argument.split_once('=').ok_or("write MODULE.wasm=NAME")?;
    Bindgen::new()
        .input_path(module)
        .out_name(name)
        .web(true)?
        .typescript(true)
        .omit_default_module_path(false)
        .demangle(false) // it takes seconds, and the names are removed
        .remove_name_section(true)
        .remove_producers_section(true)
        .generate(folder)?;

    let path = format!("{folder}/{name}_bg.wasm");
    let mut wasm = fs::read(&path)?;
    if name != INTERPRETER {
        wasm = copies::expand(&wasm)?;
    }
    if name == SORTED {
        wasm = function_order::sort(&wasm)?;
    }
    Ok(fs::write(&path, wasm)?)
}
