//! Parses the lines of the head that say which protocol the nodes run. They are read before all others,
//! because the other lines use the protocol's own names. Nothing here runs the program.

use super::syntax::{LineError, Syntax, parse_by_first_word};
use super::tokens::{number, split, switch};
use crate::addons::workshop::scripted::Protocol;
use crate::base::unknown_word;
use crate::cluster::examples::{self, EXAMPLES, Example};
use crate::scenario::addons::source::occurrences;
use crate::scenario::{ScenarioError, Source};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Follows the closing mark of a job's text or program that does not end with a line break.
pub(in crate::scenario) const NO_NEWLINE: &str = "no newline";

/// A line of a story that is neither empty nor a comment.
pub(in crate::scenario) struct StoryLine<'a> {
    /// Its number, from 1.
    pub(super) number: u32,
    /// The line with its block and the closing mark, as they are written.
    pub(super) written: &'a str,
    /// Its text, trimmed.
    pub(super) text: &'a str,
    /// After an opening mark, the text up to the closing mark.
    pub(super) block: Option<&'a str>,
}

/// What the head has said about the protocol so far.
#[derive(Default)]
pub(in crate::scenario) struct Head {
    /// The program, with the number of the line that names it.
    program: Option<(u32, ProgramOrigin)>,
    nodes: Option<u16>,
    /// Each change: the number of its line, the old text and the new one.
    changes: Vec<(u32, String, String)>,
    has_planned_requests: bool,
}

/// The ways in which a head names its program.
enum ProgramOrigin {
    /// `protocol paxos`: a built-in protocol.
    Example(&'static Example),
    /// `program ---`: code in the story itself.
    Block(String),
    /// `protocol given`: the caller supplies it.
    Given,
}

/// Parses what follows the first word of a line, and stores the result in the head.
type Setting = fn(&str, &StoryLine<'_>, &mut Head) -> Result<(), LineError>;

/// The syntax of the lines that describe a protocol.
pub(in crate::scenario) const PROGRAM: &[Syntax<Setting>] = &[
    Syntax::new("protocol paxos", "the nodes run this example protocol", protocol),
    Syntax::new(
        "protocol given",
        "the nodes run a program from outside the story: that of the element that shows the story, or that of `--protocol FILE`",
        protocol,
    ),
    Syntax::new(
        "program ---",
        "the program's code follows, up to a line that has only the mark `---`. You can use any word as the mark",
        |_, line, head| {
            let code = line.block.and_then(|block| block.strip_suffix('\n')).unwrap_or_default();
            head.set_program(line, ProgramOrigin::Block(code.into()))
        },
    ),
    Syntax::new(
        "nodes 5",
        "how many nodes run the program. The default is the number in `cluster(…)`, or else the example's own number, or else 3",
        |rest, _, head| {
            head.nodes = Some(number(rest)?);
            Ok(())
        },
    ),
    Syntax::new(
        r#"change "acceptor = disk" to "acceptor = memory""#,
        "replaces the first text with the second. The first must occur exactly once in the program. \
         Write each as a JSON string, or between single quotes without escapes",
        |rest, line, head| {
            let (from, rest) = quoted(rest).ok_or(LineError::Syntax)?;
            let (word, rest) = split(rest);
            match quoted(rest) {
                Some((to, "")) if word == "to" && !from.is_empty() => {
                    head.changes.push((line.number, from, to))
                }
                _ => return Err(LineError::Syntax),
            }
            Ok(())
        },
    ),
    Syntax::new(
        "planned-requests on",
        "the client also makes the requests that the program plans with `client(…)`; off by default",
        |rest, _, head| {
            head.has_planned_requests = switch(rest)?;
            Ok(())
        },
    ),
];

/// Splits a story into its lines, without empty lines and comments. A program or a text of several lines
/// becomes the `block` of its line. Fails if a block lacks its opening or closing mark.
pub(super) fn lines(text: &str) -> Result<Vec<StoryLine<'_>>, ScenarioError> {
    let (lines, error) = lines_until_error(text);
    error.map_or(Ok(lines), Err)
}

/// Like [`lines`], but also returns the lines before an error.
pub(super) fn lines_until_error(text: &str) -> (Vec<StoryLine<'_>>, Option<ScenarioError>) {
    let mut lines = Vec::new();
    let error = read_lines(text, &mut lines).err();
    (lines, error)
}

fn read_lines<'a>(text: &'a str, lines: &mut Vec<StoryLine<'a>>) -> Result<(), ScenarioError> {
    let mut end = 0;
    let mut numbered_lines = (1..).zip(text.split_inclusive('\n')).map(|(number, line)| {
        end += line.len();
        // U+FEFF is the byte order mark, and U+001A is the end-of-file mark of DOS.
        (number, line.trim_matches(['\u{feff}', '\u{1a}']).trim(), end - line.len()..end)
    });
    while let Some((number, line, byte_range)) = numbered_lines.next() {
        let failed = |why| ScenarioError { line: number, why };
        let is_mark = |word: &str| word.starts_with("---") && !word.ends_with(['"', '\'']);
        let dashes = line.rsplit_once(char::is_whitespace).filter(|(_, word)| is_mark(word));
        let (line, mark) = match (split(line), dashes) {
            (("program", ""), _) => {
                return Err(failed(
                    "a program goes between two marks: write `program ---`, the program, and `---`".into(),
                ));
            }
            (("program", mark), _) => (line, Some(("program", mark))),
            (("submit", _), Some((line, mark))) => (line.trim(), Some(("program", mark))),
            (("text", _), Some((line, mark))) if !line.contains(':') => (line.trim(), Some(("text", mark))),
            _ => (line, None),
        };
        let mut written_end = byte_range.end;
        let block = mark.map(|(what, mark)| {
            let is_of_job = split(line).0 != "program";
            let closing = numbered_lines
                .find(|(_, line, _)| *line == mark || (is_of_job && split(line) == (mark, NO_NEWLINE)));
            let (_, last_line, closing) = closing.ok_or_else(|| {
                failed(format!("this {what} has no end: write `{mark}` on a line after it"))
            })?;
            let block = &text[byte_range.end..closing.start];
            written_end = closing.end;
            Ok(if last_line == mark { block } else { block.trim_end_matches(['\r', '\n']) })
        });
        let block = block.transpose()?;
        if !line.is_empty() && !line.starts_with('#') {
            lines.push(StoryLine {
                number,
                written: &text[byte_range.start..written_end],
                text: line,
                block,
            });
        }
    }
    Ok(())
}

pub(super) fn is_protocol_setting(word: &str) -> bool {
    PROGRAM.iter().any(|syntax| syntax.word() == word)
}

/// Returns the protocol that a story names, with its `change` lines applied; none if there is no protocol.
/// `given` is a protocol from outside. It replaces a program that the story has or takes from the examples,
/// and the `change` lines are then ignored.
pub(super) fn source(
    lines: &[StoryLine<'_>],
    given: Option<&Protocol>,
) -> Result<Option<Source>, ScenarioError> {
    let (mut head, mut first_protocol_line) = (Head::default(), None);
    for line in lines {
        let (word, rest) = split(line.text);
        if let Some(result) = parse_by_first_word(PROGRAM, word, |set| set(rest, line, &mut head)) {
            result.map_err(|why| ScenarioError { line: line.number, why })?;
            first_protocol_line.get_or_insert(line.number);
        }
    }
    let line = head.program.as_ref().map(|(line, _)| *line).or(first_protocol_line).unwrap_or(1);
    let failed = |why: &str| Err(ScenarioError { line, why: why.into() });
    let named = head.program.as_ref().map(|(_, named)| named);
    let (code, nodes) = match (named, given) {
        (_, Some(given)) => (&*given.script.code, given.nodes),
        (Some(ProgramOrigin::Example(example)), None) => (example.code, example.nodes),
        (Some(ProgramOrigin::Block(code)), None) => (code.as_str(), Source::DEFAULT_NODES),
        (Some(ProgramOrigin::Given), None) => {
            return failed("this story needs a program from outside, and none was given");
        }
        (None, None) if first_protocol_line.is_some() => {
            return failed("this line needs a protocol: add `protocol paxos`, or a `program`");
        }
        (None, None) => return Ok(None),
    };
    let is_block = matches!((named, given), (Some(ProgramOrigin::Block(_)), None));
    let is_replaced =
        given.is_some() && matches!(named, Some(ProgramOrigin::Example(_) | ProgramOrigin::Block(_)));
    let example = if let Some(ProgramOrigin::Example(example)) = named { Some(*example) } else { None };
    let mut source = Source {
        protocol: Protocol {
            // A quiet client leaves out the requests that the program plans with `client(…)`.
            quiet: !head.has_planned_requests,
            ..Protocol::new(code, head.nodes.unwrap_or(nodes))
        },
        example,
        has_nodes_line: head.nodes.is_some(),
        line,
        // The story's line for each line of the code, for error messages.
        origins: (1..)
            .zip(code.split('\n'))
            .map(|(code_line, _)| if is_block { line + code_line } else { line })
            .collect(),
    };
    for (line, from, to) in head.changes.iter().filter(|_| !is_replaced) {
        apply_change(&mut source, *line, from, to)?;
    }
    Ok(Some(source))
}

impl Head {
    /// Stores the program that a line names. Fails if an earlier line has named one.
    fn set_program(&mut self, line: &StoryLine<'_>, named: ProgramOrigin) -> Result<(), LineError> {
        match self.program.replace((line.number, named)) {
            Some((earlier, _)) => {
                Err(format!("all nodes run the same program, and line {earlier} has named it already").into())
            }
            None => Ok(()),
        }
    }
}

/// Parses the name after `protocol`, which is `given` or an example's name, and stores it in the head.
fn protocol(name: &str, line: &StoryLine<'_>, head: &mut Head) -> Result<(), LineError> {
    let named = examples::named(name)
        .map(ProgramOrigin::Example)
        .or((name == "given").then_some(ProgramOrigin::Given));
    let valid: Vec<&str> = EXAMPLES.iter().map(|example| example.name).chain(["given"]).collect();
    head.set_program(line, named.ok_or_else(|| unknown_word("an example protocol", name, &valid))?)
}

/// Parses a quoted text that ends its line.
pub(super) fn quoted_line(text: &str) -> Option<String> {
    quoted(text).and_then(|(inside, rest)| rest.is_empty().then_some(inside))
}

/// Parses a text in single quotes or a JSON string at the beginning of `text`, and returns it with what
/// follows it; none if there is neither.
pub(super) fn quoted(text: &str) -> Option<(String, &str)> {
    let text = text.trim_start();
    if let Some(rest) = text.strip_prefix('\'') {
        return rest.split_once('\'').map(|(inside, rest)| (inside.into(), rest.trim()));
    }
    let mut texts = serde_json::Deserializer::from_str(text).into_iter::<String>();
    let inside = texts.next()?.ok()?;
    Some((inside, text[texts.byte_offset()..].trim()))
}

/// Replaces `from` by `to` in the program. Fails unless `from` occurs exactly once.
/// An error in the changed lines is then reported at `line`, the line of the change in the story.
fn apply_change(source: &mut Source, line: u32, from: &str, to: &str) -> Result<(), ScenarioError> {
    let code = source.protocol.script.code.clone();
    let failed = |why| Err(ScenarioError { line, why });
    let offset = match occurrences(&code, from).collect::<Vec<_>>()[..] {
        [offset] => offset,
        [] => return failed(format!("`{from}` does not occur in the program")),
        ref all => {
            return failed(format!(
                "`{from}` occurs {} times in the program: quote more of its line",
                all.len()
            ));
        }
    };
    let line_breaks = |text: &str| text.matches('\n').count();
    let first_changed_line = line_breaks(&code[..offset]);
    // `origins` has the story's line for each line of the code. The lines of the new text all come from
    // `line`.
    source.origins.splice(
        first_changed_line..=first_changed_line + line_breaks(from),
        core::iter::repeat_n(line, line_breaks(to) + 1),
    );
    source.protocol.script.code = code.replacen(from, to, 1).into();
    Ok(())
}
