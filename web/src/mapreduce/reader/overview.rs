//! Overviews of a job's data: all records of a small job, and the heaviest keys of a partition.

use super::files::{self, cut, pair_bytes, text_of};
use super::records::{RecordRow, RecordSource};
use super::snapshot::Snapshot;
use serde::Serialize;
use splitbrain::base::sort;
use splitbrain::protocols::mapreduce::{Bytes, Counters, File, Phase, TaskId, keys};
use std::collections::BTreeMap;
use tsify::Tsify;

/// A small job has at most this many bytes of input for each line that it may have.
const BYTES_PER_LINE: usize = 100;

/// Every record of a job. A list is null if its file or its groups do not exist at this moment.
#[derive(Serialize, Tsify)]
pub(super) struct AllRecords {
    version: String,
    /// By map.
    splits: Vec<Vec<SplitLine>>,
    /// By map, before the combiner.
    emitted: Vec<Option<Vec<JobPair>>>,
    /// By map, and then by reduce task.
    intermediate: Vec<Vec<Option<Vec<JobPair>>>>,
    temporary: Vec<TemporaryRecords>,
    /// By reduce task. They grow during the shuffle.
    groups: Vec<Option<Vec<JobGroup>>>,
    /// By reduce task, or by map if there is none.
    outputs: Vec<Option<Vec<JobPair>>>,
    /// Null if the program fails in a map task.
    sizes: Option<FinalSizes>,
}

/// A line of a split, with its number in its file.
#[derive(Serialize, Tsify)]
struct SplitLine {
    line: u64,
    text: String,
}

/// A key and a value.
#[derive(Serialize, Tsify)]
struct JobPair {
    key: String,
    value: String,
    /// `value` in quotes, if it is a text that looks like a number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    quoted: Option<String>,
    /// As in `RecordRow`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    group: Option<String>,
}

/// A key with its first values, and the number of all.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct JobGroup {
    key: String,
    values: Vec<String>,
    /// `values` with quotes around each text that looks like a number, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    quoted_values: Option<Vec<String>>,
    count: u64,
}

/// The records of a temporary file.
#[derive(Serialize, Tsify)]
struct TemporaryRecords {
    #[tsify(type = "\"map\" | \"reduce\"")]
    phase: Phase,
    number: u32,
    attempt: u32,
    part: u32,
    pairs: Vec<JobPair>,
}

/// The numbers of pairs and groups that the job will have in the end, for a layout that does not jump.
#[derive(Serialize, Tsify)]
struct FinalSizes {
    intermediate: Vec<Vec<u64>>,
    groups: Vec<u64>,
    outputs: Vec<u64>,
}

/// Returns every record of a job; none if it has more than `limit` input lines or pairs.
pub(super) fn all_records(job: &Snapshot, limit: usize) -> Option<AllRecords> {
    let inputs = &job.view.job.spec().inputs;
    let bytes: u64 = inputs.iter().filter_map(|input| input.text.as_ref()).map(|text| text.len()).sum();
    let lines = || inputs.iter().map(|input| text_of(input).lines().count().max(1)).sum::<usize>();
    if bytes > limit.saturating_mul(BYTES_PER_LINE) as u64 || lines() > limit {
        return None;
    }
    let results: Vec<_> = (0..job.maps()).map(|map| job.repeat_map(map).ok()).collect();
    if results.iter().flatten().map(|result| result.counters.get(Counters::MAP_PAIRS)).sum::<u64>()
        > limit as u64
    {
        return None;
    }
    let sizes = results.into_iter().collect::<Option<Vec<_>>>().map(|results| {
        if job.view.job.is_map_only() {
            let outputs = results.iter().map(|map| map.counters.get(Counters::MAP_PAIRS)).collect();
            return FinalSizes { intermediate: vec![Vec::new(); results.len()], groups: Vec::new(), outputs };
        }
        let pairs = |file: &Bytes| files::pairs(&file.text()).count() as u64;
        let groups = |reduce: u32| {
            let files: Vec<String> =
                results.iter().map(|map| map.files[reduce as usize].text().into_owned()).collect();
            let groups = job.groups(&files);
            let records = job
                .program()
                .module()
                .and_then(|_| files::reduced(&job.view.job, reduce, &groups, job.engine()));
            (groups.len() as u64, records.map_or(groups.len(), |records| records.len()) as u64)
        };
        let (groups, outputs) = (0..job.reduces()).map(groups).unzip();
        FinalSizes {
            intermediate: results.iter().map(|map| map.files.iter().map(pairs).collect()).collect(),
            groups,
            outputs,
        }
    });
    if sizes.as_ref().is_some_and(|sizes| sizes.outputs.iter().sum::<u64>() > limit as u64) {
        return None;
    }

    let rows = |source: RecordSource| {
        Some(source.read(job)).filter(|records| records.exists).map(|records| records.rows.into_iter())
    };
    let pairs = |source| {
        Some(
            rows(source)?
                .map(|row| JobPair {
                    key: row.key,
                    value: cut(&row.value),
                    quoted: row.quoted,
                    group: row.group,
                })
                .collect(),
        )
    };
    let line = |row: RecordRow| SplitLine { line: row.line.unwrap_or(0), text: cut(&row.value) };
    let group = |row: RecordRow| JobGroup {
        key: row.key,
        values: row.values.unwrap_or_default(),
        quoted_values: row.quoted_values,
        count: row.count.unwrap_or(0),
    };
    let temporary = job.temporary_files().filter_map(|(_, name, _)| {
        let File::Temporary { task: TaskId { phase, number }, attempt, part } = name else { return None };
        let pairs = pairs(RecordSource::Temporary { phase, number, attempt, part })?;
        Some(TemporaryRecords { phase, number, attempt, part, pairs })
    });
    let (maps, reduces) = (|| 0..job.maps(), || 0..job.reduces());
    Some(AllRecords {
        version: job.version(),
        splits: maps()
            .map(|map| rows(RecordSource::Split { map }).into_iter().flatten().map(line).collect())
            .collect(),
        emitted: maps().map(|map| pairs(RecordSource::Emitted { map })).collect(),
        intermediate: maps()
            .map(|map| reduces().map(|reduce| pairs(RecordSource::Intermediate { map, reduce })).collect())
            .collect(),
        temporary: temporary.collect(),
        groups: reduces()
            .map(|reduce| {
                let has_fetched = job.fetched_by(reduce).is_some_and(|maps| !maps.is_empty());
                Some(rows(RecordSource::Groups { reduce }).filter(|_| has_fetched)?.map(group).collect())
            })
            .collect(),
        outputs: (0..job.view.job.output_files())
            .map(|reduce| pairs(RecordSource::Output { reduce: Some(reduce) }))
            .collect(),
        sizes,
    })
}

/// The keys of a partition, over those of its intermediate files that exist.
#[derive(Serialize, Tsify)]
pub(super) struct HeavyKeys {
    version: String,
    pairs: u64,
    keys: u64,
    bytes: u64,
    /// The keys with the most pairs.
    heaviest: Vec<HeavyKey>,
}

/// A key, with the number and the size of its pairs.
#[derive(Serialize, Tsify)]
struct HeavyKey {
    key: String,
    pairs: u64,
    bytes: u64,
}

pub(super) fn heaviest_keys(job: &Snapshot, reduce: u32, limit: usize) -> HeavyKeys {
    let mut weights: BTreeMap<String, (u64, u64)> = BTreeMap::new();
    for file in (0..job.maps()).filter_map(|map| job.file(File::Intermediate { map, reduce })) {
        for (key, value) in files::pairs(&file.text()) {
            let bytes = pair_bytes(&key, &value);
            match weights.get_mut(&*key) {
                Some(weight) => *weight = (weight.0 + 1, weight.1 + bytes),
                None => drop(weights.insert(key.into_owned(), (1, bytes))),
            }
        }
    }
    let (pairs, bytes) = weights.values().fold((0, 0), |sum, (pairs, bytes)| (sum.0 + pairs, sum.1 + bytes));
    let keys = weights.len() as u64;
    let mut weights: Vec<_> = weights.iter().collect();
    sort::by(&mut weights, |(_, one), (_, other)| other.cmp(one));
    let heaviest = weights
        .iter()
        .take(limit)
        .map(|&(key, &(pairs, bytes))| HeavyKey { key: keys::text(key).into(), pairs, bytes })
        .collect();
    HeavyKeys { version: job.version(), pairs, keys, bytes, heaviest }
}
