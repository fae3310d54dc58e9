//! Any bytes are refused or opened as a history, and its operations survive being written and read again.

#![no_main]

use splitbrain::addons::histories::{File, Options, jepsen, lines};
use splitbrain::check::linearizable::Model;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    // A user's own model accepts any call, and each option takes another path through the readers.
    let own_model = Options { model: Some(Model::Own), key: Some("id".into()), ..Options::default() };
    let like_jepsen = Options { initial: Some("0".into()), nil_is_unknown: true, ..Options::default() };
    for options in [own_model, like_jepsen] {
        let _ = File::open(bytes, &options);
    }

    let Ok(file) = File::open(bytes, &Options::default()) else { return };
    if file.why_uncheckable().is_some() {
        return;
    }

    // EDN cannot hold every call, so only the lines of JSON must be read back.
    let _ = jepsen::read(&jepsen::write(&file.history.operations), file.model);
    let written = lines::write(&file.history.operations);
    let read_back = lines::read(&written, file.model).unwrap_or_else(|why| panic!("{written}{why}"));
    assert_eq!(sorted_lines(&lines::write(&read_back.operations)), sorted_lines(&written));
});

fn sorted_lines(text: &str) -> Vec<&str> {
    let mut lines: Vec<&str> = text.lines().collect();
    lines.sort_unstable();
    lines
}
