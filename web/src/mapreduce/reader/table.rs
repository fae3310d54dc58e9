//! Searches, sorts and pages the records of a source. The last few sources stay decoded, so that scrolling
//! reads no file again.

use super::files::cut;
use super::records::{RecordRow, RecordSource, Records};
use super::snapshot::Snapshot;
use serde::{Deserialize, Serialize};
use splitbrain::base::sort;
use splitbrain::protocols::mapreduce::keys;
use tsify::Tsify;

/// The number of sources that stay decoded.
const KEPT: usize = 4;

/// Asks for some records of a source.
#[derive(Deserialize, Tsify)]
#[serde(deny_unknown_fields)]
pub(super) struct RecordQuery {
    source: RecordSource,
    /// Only records with this text in their key or value, in upper or lower case. Those whose key equals it
    /// come first.
    #[serde(default)]
    search: String,
    /// `value` compares numbers as numbers, and groups by their size.
    #[serde(default)]
    #[tsify(optional, type = "\"file\" | \"key\" | \"value\"")]
    sort: Sort,
    #[serde(default)]
    descending: bool,
    #[serde(default)]
    offset: u32,
    /// The default is 100.
    #[tsify(optional)]
    limit: Option<u64>,
    /// True if long values are not cut.
    #[serde(default)]
    whole: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Sort {
    #[default]
    File,
    Key,
    Value,
}

/// Some records of a source.
#[derive(Serialize, Tsify)]
pub(super) struct RecordPage {
    version: String,
    /// The name of the file or the task.
    name: String,
    exists: bool,
    /// For emitted pairs: their size in the format of intermediate files.
    bytes: u64,
    /// The number of all records.
    total: u64,
    /// The number of those that match the search.
    matching: u64,
    /// True if the file ends in a part of a record.
    torn: bool,
    rows: Vec<RecordRow>,
}

struct Table {
    source: RecordSource,
    stamp: u64,
    records: Records,
    /// The last search and order, with the indexes of the rows that it gave.
    order: Option<((String, Sort, bool), Vec<u32>)>,
}

/// The sources that were read last, oldest first.
#[derive(Default)]
pub(super) struct Tables(Vec<Table>);

impl Tables {
    fn table(&mut self, job: &Snapshot, source: RecordSource) -> &mut Table {
        let stamp = source.stamp(job);
        let known = self.0.iter().position(|table| table.source == source).map(|index| self.0.remove(index));
        if self.0.len() >= KEPT {
            self.0.remove(0);
        }
        let known = known.filter(|table| table.stamp == stamp);
        self.0.push(known.unwrap_or_else(|| Table { source, stamp, records: source.read(job), order: None }));
        let last = self.0.len() - 1;
        &mut self.0[last]
    }

    pub(super) fn records(&mut self, job: &Snapshot, source: RecordSource) -> &Records {
        &self.table(job, source).records
    }

    pub(super) fn page(&mut self, job: &Snapshot, query: &RecordQuery) -> RecordPage {
        let Table { records, order, .. } = self.table(job, query.source);
        let wanted = (query.search.clone(), query.sort, query.descending);
        order.take_if(|(known, _)| *known != wanted);
        let (_, order) = order.get_or_insert_with(|| (wanted, ordered(&records.rows, query)));
        let limit = usize::try_from(query.limit.unwrap_or(100)).unwrap_or(usize::MAX);
        let rows = order.iter().skip(query.offset as usize).take(limit).map(|&index| {
            let mut row = records.rows[index as usize].clone();
            if !query.whole {
                row.value = cut(&row.value);
                row.quoted = row.quoted.as_deref().map(cut);
            }
            row
        });
        RecordPage {
            version: job.version(),
            name: records.name.clone(),
            exists: records.exists,
            bytes: records.bytes,
            total: records.rows.len() as u64,
            matching: order.len() as u64,
            torn: records.torn,
            rows: rows.collect(),
        }
    }
}

/// Returns the indexes of the rows that match a query, in its order.
fn ordered(rows: &[RecordRow], query: &RecordQuery) -> Vec<u32> {
    let search = query.search.to_lowercase();
    let contains = |text: &str| text.to_lowercase().contains(&search);
    // The key of a line is only its place, and the name of its file would match every line.
    let matches = |row: &RecordRow| {
        search.is_empty() || contains(&row.value) || row.line.is_none() && contains(&row.key)
    };
    let mut found: Vec<(u32, Option<f64>)> = (0..)
        .zip(rows)
        .filter(|(_, row)| matches(row))
        .map(|(index, row)| (index, number(row, query.sort)))
        .collect();
    let row = |index: u32| &rows[index as usize];
    let sort_key = |row: &RecordRow| {
        let is_array = row.group.is_some() && row.key.starts_with('[');
        is_array.then(|| keys::sort_key(&keys::of_json(&row.key)))
    };
    let arrays: Vec<_> = rows.iter().map(sort_key).collect();
    found.sort_by(|&(one, one_number), &(other, other_number)| {
        let by_number = one_number.zip(other_number).map(|(one, other)| one.total_cmp(&other));
        let by_text = || match query.sort {
            Sort::File => one.cmp(&other),
            Sort::Key => {
                (&arrays[one as usize], &row(one).key).cmp(&(&arrays[other as usize], &row(other).key))
            }
            Sort::Value => row(one).value.cmp(&row(other).value),
        };
        let order = by_number.unwrap_or_else(by_text);
        // Numbers come before texts in both directions, and equal values are in the order of their keys.
        let kinds = one_number.is_none().cmp(&other_number.is_none());
        kinds
            .then(if query.descending { order.reverse() } else { order })
            .then_with(|| row(one).key.cmp(&row(other).key))
    });
    let mut order: Vec<u32> = found.into_iter().map(|(index, _)| index).collect();
    if !search.is_empty() {
        let rank = |key: &str| (key != query.search, key.to_lowercase() != search);
        sort::by_key(&mut order, |&index| rank(&row(index).key));
    }
    order
}

/// Returns the number by which a row is sorted; none if it is sorted as a text. A value such as
/// `3 moby,omoo,typee` counts as 3.
fn number(row: &RecordRow, sort: Sort) -> Option<f64> {
    match sort {
        Sort::File => None,
        Sort::Key => row.line.map(|line| line as f64).or_else(|| parsed(&row.key)),
        Sort::Value => row.count.map(|count| count as f64).or_else(|| parsed(row.value.split(' ').next()?)),
    }
}

/// Reads a finite decimal number.
fn parsed(text: &str) -> Option<f64> {
    text.parse().ok().filter(|number: &f64| number.is_finite())
}
