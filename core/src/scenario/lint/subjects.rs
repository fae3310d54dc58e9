//! Warnings about `show` lines whose subject the reader will not see.
//!
//! The subject may not exist, the story's picture may lack it, or another paragraph may share its stop.

use super::Warning;
use super::values::{makes_up_values, written};
use crate::base::sort;
use crate::base::unknown_word;
use crate::cluster::nodes::View;
use crate::cluster::roster::server;
use crate::cluster::{Act, Config};
use crate::scenario::pictures::SubjectKind;
use crate::scenario::stage::Stage;
use crate::scenario::subject::{Item, Subject};
use crate::scenario::{Directive, Fact, Head, Line};
use crate::sim::timeline::RunPosition;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Follows the `show` lines of a story through its runs.
#[derive(Clone, Debug, Default)]
pub(super) struct SubjectChecker {
    /// The picture that the head chooses.
    chosen_picture: Option<String>,
    /// The kinds of subject so far that one picture can draw together, each with its first line.
    shown: Vec<(u32, SubjectKind)>,
    /// For the first line of each paragraph that has a subject: its first `show` line.
    show_lines: BTreeMap<u32, u32>,
    /// The moment and the first line of the latest paragraph that has a subject.
    last_paragraph: Option<(RunPosition, u32)>,
    /// The highest index that a log has had after any line.
    longest_log: u64,
    /// The lines that show an entry which no log has had yet, with its index. A story may point at an empty slot
    /// before it fills it.
    awaited_entries: BTreeSet<(u32, u64)>,
    warnings: Vec<Warning>,
}

impl SubjectChecker {
    pub(super) fn begin_run(&mut self, text: &str, lines: &[Line]) {
        self.chosen_picture = Head::read(text).ok().and_then(|head| head.shown.picture);
        self.last_paragraph = None;

        let mut first_show = None;
        for Line { number, directive } in lines {
            match directive {
                Directive::Show(_) => first_show = first_show.or(Some(*number)),
                Directive::Say(_) => self.show_lines.extend(first_show.take().map(|show| (*number, show))),
                _ => {}
            }
        }
    }

    /// Checks a line that has just been played. `planned` has the operations of all lines.
    pub(super) fn check_line(&mut self, Line { number, directive }: &Line, stage: &Stage, planned: &[Act]) {
        let timeline = &stage.timeline;
        let servers = timeline.system().roster().servers().filter_map(|node| server(timeline.world(), node));
        self.longest_log = servers.map(|view| view.raft.log.last_index()).fold(self.longest_log, u64::max);

        match directive {
            Directive::Show(showing) => {
                for item in &showing.items {
                    let warning = why_missing(item, stage, planned)
                        .or_else(|| self.check_picture(*number, item, timeline.config()));
                    self.warnings.extend(warning.map(|text| Warning { line: *number, text }));
                    if let Item::Entries { last, .. } = item
                        && timeline.config().servers > 0
                    {
                        self.awaited_entries.insert((*number, *last));
                    }
                }
            }
            Directive::Say(_) => self.check_stop(*number, timeline.now()),
            _ => {}
        }
    }

    pub(super) fn warnings(&self) -> impl Iterator<Item = Warning> {
        let longest = self.longest_log;
        let never_written = self.awaited_entries.iter().filter(move |(_, index)| *index > longest);
        let of_entries = never_written.map(move |&(line, index)| Warning {
            line,
            text: format!(
                "no log has an entry {index}, because the longest ends at index {longest}: show a lower index, or wait until the entry is written"
            ),
        });
        self.warnings.iter().cloned().chain(of_entries)
    }

    /// Warns if this paragraph and an earlier one have subjects of their own, but the same moment.
    fn check_stop(&mut self, line: u32, now: RunPosition) {
        let Some(&show_line) = self.show_lines.get(&line) else { return };
        if let Some((moment, earlier)) = self.last_paragraph.replace((now, line))
            && moment == now
        {
            let text = format!(
                "this paragraph and the one on line {earlier} are one stop with the subjects of both, \
                 because nothing happens between them: write `wait 1 ms` before this line"
            );
            self.warnings.push(Warning { line: show_line, text });
        }
    }

    /// Warns if the story's picture does not draw an item. Without a chosen picture, the page takes one that fits.
    fn check_picture(&mut self, line: u32, item: &Item, config: &Config) -> Option<String> {
        let kind = item.kind(config);
        let SubjectKind { what, pictures, .. } = kind;
        let needed = pictures[0];
        // A run without servers has no ring, and gets the data flow.
        let chosen = self.chosen_picture.as_deref().filter(|&name| name != "ring" || config.servers > 0);
        if let Some(chosen) = chosen {
            return (!kind.is_on_screen_of(chosen)).then(|| {
                format!("the picture `{chosen}` does not draw {what}: write `picture {needed}` in the head")
            });
        }

        let Some((earlier, other)) = self.shown.iter().find(|(_, other)| !kind.shares_screen_with(*other))
        else {
            if self.shown.iter().all(|(_, other)| other.pictures != pictures) {
                self.shown.push((line, kind));
            }
            return None;
        };
        Some(format!(
            "this needs the picture `{needed}`, and line {earlier} needs `{}`, but a story has only one: make two stories",
            other.pictures[0]
        ))
    }
}

/// Returns why an item does not exist. A wrong node, message, task or file is an error of the line.
fn why_missing(item: &Item, stage: &Stage, planned: &[Act]) -> Option<String> {
    let config = stage.timeline.config();
    match item {
        Item::Entries { .. } | Item::Part { .. } if config.servers == 0 => {
            Some("this shows nothing, because the cluster has no server: show a node or a message".into())
        }
        Item::Plain(Subject::History) if config.clients == 0 && config.protocol.is_none() => {
            Some("the history is empty, because the cluster has no client: write `clients 1`".into())
        }
        Item::Plain(Subject::Key { key }) if config.workers == 0 => why_not_stored(key, stage, planned),
        Item::Plain(Subject::Key { key }) => why_not_in_job(key, stage)
            .filter(|_| config.servers == 0 || why_not_stored(key, stage, planned).is_some()),
        _ => None,
    }
}

fn why_not_stored(key: &str, stage: &Stage, planned: &[Act]) -> Option<String> {
    let timeline = &stage.timeline;
    let mut servers = timeline.system().roster().servers().filter_map(|node| server(timeline.world(), node));
    let is_stored = servers.any(|view| view.store.get(&key.into()).is_some());

    let acts = || planned.iter().chain(timeline.done().iter().map(|recorded| &recorded.act));
    let keys: BTreeSet<&str> = sort::inserted(acts().filter_map(written).map(|(key, _)| key));
    if is_stored || keys.contains(key) || acts().any(makes_up_values) {
        return None;
    }
    Some(if keys.is_empty() {
        format!("no store has the key `{key}`: write it first, as in `put C1 {key} 1`")
    } else {
        unknown_word("a key in any store", key, &Vec::from_iter(keys))
    })
}

/// A run records no keys, so this looks for the key's text in the program and in the job's input and output.
fn why_not_in_job(key: &str, stage: &Stage) -> Option<String> {
    let timeline = &stage.timeline;
    let View::Store(store) = timeline.world().view(timeline.system().roster().store()?)? else {
        return None;
    };
    let (is_loaded, code) = stage.with_cluster(|cluster| {
        let job = cluster.job()?;
        Some((job.maps_completed > 0, job.job.spec().app.code().map(|code| code.text().into_owned())))
    })?;
    // A user's program can compute a key, which only its output then has.
    if !is_loaded || code.is_some() && stage.holds(&Fact::JobDone) != Ok(true) {
        return None;
    }

    let wanted = key.to_ascii_lowercase();
    let mut texts = store.files.iter().map(|(_, file)| file.text()).chain(code);
    (!texts.any(|text| text.to_ascii_lowercase().contains(&wanted)))
        .then(|| format!("neither the job's input nor its output has `{key}`: show a key that a map emits"))
}
