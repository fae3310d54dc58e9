//! The records of one file of a job, or the groups of one reduce task, decoded for people.

use super::files::{self, decoded, pair_bytes, text_of};
use super::snapshot::Snapshot;
use serde::{Deserialize, Serialize};
use splitbrain::base::fingerprint::Fingerprint;
use splitbrain::protocols::mapreduce::{File, Phase, Rule, StoredFile, TaskId, inspect, keys};
use tsify::Tsify;

/// The most values of a group that are shown.
pub(super) const VALUES_SHOWN: usize = 50;

/// A place in a job that has records.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize, Tsify)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub(super) enum RecordSource {
    /// The lines of a map's input.
    Split {
        map: u32,
    },
    /// The pairs of a map before the combiner.
    Emitted {
        map: u32,
    },
    Intermediate {
        map: u32,
        reduce: u32,
    },
    Temporary {
        #[tsify(type = "\"map\" | \"reduce\"")]
        phase: Phase,
        number: u32,
        attempt: u32,
        part: u32,
    },
    /// The groups of the files that a reduce task has fetched.
    Groups {
        reduce: u32,
    },
    /// One output file, or all. In a job without reduce tasks, `reduce` is the number of a map.
    Output {
        reduce: Option<u32>,
    },
}

/// A line of a split, a pair, a group or a record of output.
#[derive(Clone, Default, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct RecordRow {
    /// For a split: `file:line`.
    pub(super) key: String,
    /// For a split: the line. For a group: its first values, with commas.
    pub(super) value: String,
    /// `value` with quotes around each text that looks like a number, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub(super) quoted: Option<String>,
    /// For a split: the line's number in its file.
    pub(super) line: Option<u64>,
    pub(super) partition: Option<u32>,
    /// For a group: its first 50 values.
    pub(super) values: Option<Vec<String>>,
    /// `values` with quotes around each text that looks like a number, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub(super) quoted_values: Option<Vec<String>>,
    /// For a group: the number of its values.
    pub(super) count: Option<u64>,
    /// For a record that reduce has emitted: the key of that call. Such a record has a tab before its value.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub(super) group: Option<String>,
}

/// All records of a source, in the order of its files.
#[derive(Default)]
pub(super) struct Records {
    pub(super) name: String,
    pub(super) exists: bool,
    pub(super) bytes: u64,
    /// True if a file ends in a part of a record.
    pub(super) torn: bool,
    pub(super) rows: Vec<RecordRow>,
    /// For output: the line of its file on which each record begins.
    pub(super) output_lines: Vec<u64>,
}

impl From<File> for RecordSource {
    fn from(file: File) -> RecordSource {
        match file {
            File::Split(map) => RecordSource::Split { map },
            File::Intermediate { map, reduce } => RecordSource::Intermediate { map, reduce },
            File::Output(reduce) => RecordSource::Output { reduce: Some(reduce) },
            File::Temporary { task: TaskId { phase, number }, attempt, part } => {
                RecordSource::Temporary { phase, number, attempt, part }
            }
        }
    }
}

impl RecordSource {
    /// Returns the file that holds these records; none if no single file does.
    pub(super) fn file(self) -> Option<File> {
        match self {
            RecordSource::Split { map } => Some(File::Split(map)),
            RecordSource::Intermediate { map, reduce } => Some(File::Intermediate { map, reduce }),
            RecordSource::Output { reduce } => reduce.map(File::Output),
            RecordSource::Temporary { phase, number, attempt, part } => {
                Some(File::Temporary { task: TaskId { phase, number }, attempt, part })
            }
            RecordSource::Emitted { .. } | RecordSource::Groups { .. } => None,
        }
    }

    /// Returns a number that changes whenever the records of this source change. No file is read for it.
    pub(super) fn stamp(self, job: &Snapshot) -> u64 {
        let mut stamp = Fingerprint::default();
        stamp.absorb(&(job.view.id, job.view.job.hash(), job.rules()));
        let hash = |file: Option<&StoredFile>| file.map(StoredFile::hash);
        match self {
            RecordSource::Split { .. } => {}
            RecordSource::Emitted { map } => stamp.absorb(&job.has_mapped(map)),
            RecordSource::Intermediate { map, reduce } => {
                stamp.absorb(&hash(job.file(File::Intermediate { map, reduce })))
            }
            RecordSource::Temporary { phase, number, attempt, part } => {
                stamp.absorb(&hash(job.temporary(File::Temporary {
                    task: TaskId { phase, number },
                    attempt,
                    part,
                })));
            }
            RecordSource::Groups { reduce } => {
                let file = |map| (map, hash(job.file(File::Intermediate { map, reduce })));
                stamp.absorb(
                    &job.fetched_by(reduce).map(|maps| maps.into_iter().map(file).collect::<Vec<_>>()),
                );
            }
            RecordSource::Output { reduce } => {
                outputs(job, reduce).for_each(|reduce| stamp.absorb(&hash(job.file(File::Output(reduce)))));
            }
        }
        stamp.value()
    }

    pub(super) fn read(self, job: &Snapshot) -> Records {
        let mut records = Records::default();
        match self {
            RecordSource::Split { map } => records.add_split(job, map),
            RecordSource::Emitted { map } => records.add_emitted(job, map),
            RecordSource::Intermediate { map, reduce } => {
                let name = File::Intermediate { map, reduce };
                records.name = name.to_string();
                records.add_pairs(job, job.file(name), reduce);
            }
            RecordSource::Temporary { phase, number, attempt, part } => {
                let name = File::Temporary { task: TaskId { phase, number }, attempt, part };
                records.name = name.to_string();
                if phase == job.view.job.last_phase() {
                    records.add_output(job, job.temporary(name), number);
                } else {
                    records.add_pairs(job, job.temporary(name), part);
                }
            }
            RecordSource::Groups { reduce } => records.add_groups(job, reduce),
            RecordSource::Output { reduce } => {
                records.name =
                    reduce.map_or_else(|| "mr-out-*".to_owned(), |reduce| File::Output(reduce).to_string());
                outputs(job, reduce)
                    .for_each(|reduce| records.add_output(job, job.file(File::Output(reduce)), reduce));
            }
        }
        records.rows.iter_mut().for_each(|row| row.key.truncate(keys::text(&row.key).len()));
        records
    }
}

fn outputs(job: &Snapshot, only: Option<u32>) -> impl Iterator<Item = u32> {
    (0..job.view.job.output_files()).filter(move |&reduce| only.is_none_or(|only| only == reduce))
}

fn pair_row(key: &str, value: &str, partition: Option<u32>) -> RecordRow {
    RecordRow { key: key.to_owned(), value: value.to_owned(), partition, ..RecordRow::default() }
}

/// Returns the row of a pair that is in the form of an intermediate file.
fn intermediate_row(job: &Snapshot, key: &str, value: &str, partition: Option<u32>) -> RecordRow {
    let quoted = files::quoted_if_needed(job.program(), value);
    RecordRow { quoted, ..pair_row(key, &decoded(job.program(), value), partition) }
}

impl Records {
    fn add_split(&mut self, job: &Snapshot, map: u32) {
        self.name = File::Split(map).to_string();
        let Some(input) = job.view.job.input(map) else { return };
        let text = text_of(input);
        (self.exists, self.bytes) = (true, text.len() as u64);
        self.rows.extend((u64::from(input.first_line.get())..).zip(text.lines()).map(|(line, text)| {
            RecordRow { line: Some(line), ..pair_row(&format!("{}:{line}", input.name), text, None) }
        }));
    }

    fn add_emitted(&mut self, job: &Snapshot, map: u32) {
        self.name = TaskId::map(map).to_string();
        let mut add = |key: &str, value: &str| {
            self.bytes += pair_bytes(key, value);
            self.rows.push(intermediate_row(job, key, value, None));
        };
        self.exists =
            job.has_mapped(map) && files::emitted(&job.view.job, map, job.engine(), &mut add).is_ok();
        if job.view.job.is_map_only() {
            return;
        }
        if !job.rules().obeys(Rule::PartitionByHash) {
            (0..)
                .zip(&mut self.rows)
                .for_each(|(index, row): (u32, _)| row.partition = Some(index % job.reduces()));
            return;
        }
        // The workers ask for the distinct keys in order, so this call is in the engine's cache.
        let mut keys: Vec<&str> = self.rows.iter().map(|row| &*row.key).collect();
        keys.sort_unstable();
        keys.dedup();
        let numbers =
            inspect::partitions(job.program(), &keys, job.reduces(), job.engine()).unwrap_or_default();
        let partition = |row: &RecordRow| numbers.get(keys.binary_search(&&*row.key).ok()?).copied();
        let partitions: Vec<Option<u32>> = self.rows.iter().map(partition).collect();
        self.rows.iter_mut().zip(partitions).for_each(|(row, partition)| row.partition = partition);
    }

    /// Adds the size of a file and returns its text.
    fn open(&mut self, file: Option<&StoredFile>) -> Option<String> {
        let text = file?.text();
        self.exists = true;
        self.bytes += file?.len();
        self.torn |= !text.is_empty() && !text.ends_with('\n');
        Some(text)
    }

    fn add_pairs(&mut self, job: &Snapshot, file: Option<&StoredFile>, partition: u32) {
        let Some(text) = self.open(file) else { return };
        let row = |(key, value): files::RawPair<'_>| intermediate_row(job, &key, &value, Some(partition));
        self.rows.extend(files::pairs(&text).map(row));
    }

    fn add_output(&mut self, job: &Snapshot, file: Option<&StoredFile>, reduce: u32) {
        let Some(text) = self.open(file) else { return };
        let complete = &text[..text.rfind('\n').map_or(0, |end| end + 1)];
        for record in job.output_records(reduce, complete) {
            self.rows
                .push(RecordRow { group: record.group, ..pair_row(record.key, record.value, Some(reduce)) });
            self.output_lines.push(record.line);
        }
    }

    fn add_groups(&mut self, job: &Snapshot, reduce: u32) {
        self.name = TaskId::reduce(reduce).to_string();
        let Some(fetched) = job.fetched_files(reduce) else { return };
        (self.exists, self.bytes) = (true, fetched.iter().map(|file| file.len() as u64).sum());
        let mut groups = job.groups(&fetched);
        // Only the interpreter knows the order of a comparator. A task sorts after it has fetched all files.
        if fetched.len() == job.maps() as usize
            && !job.shuffle_settings().is_empty()
            && let Some((_, details)) = files::reduce_answer(&job.view.job, reduce, &groups, job.engine())
        {
            groups = details.in_output_order(groups);
        }
        for (key, all) in groups {
            let first = files::first(&all, VALUES_SHOWN);
            let values: Vec<String> = first.iter().map(|value| files::shown(job.program(), value)).collect();
            let quoted_values = files::all_quoted_if_needed(job.program(), first);
            let row = pair_row(&key, &values.join(", "), Some(reduce));
            self.rows.push(RecordRow {
                quoted: quoted_values.as_ref().map(|values| values.join(", ")),
                quoted_values,
                values: Some(values),
                count: Some(all.len() as u64),
                ..row
            });
        }
    }
}
