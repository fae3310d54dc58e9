//! The result of an attempt, as the worker holds it until the files are written.

use crate::base::bytes::Bytes;
use crate::base::time::Span;
use crate::protocols::mapreduce::compute::Computed;
use crate::protocols::mapreduce::counters::Counters;
use alloc::rc::Rc;
use alloc::vec::Vec;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Output {
    /// R files for a map, one file for a reduce.
    pub(super) files: Rc<[OutputFile]>,
    pub(super) counters: Rc<Counters>,
    /// How many records (map) or keys (reduce) were processed.
    pub(super) records: u64,
    /// Extra computing time, besides what the size of the data costs: at least and at most.
    pub(super) sleep: (Span, Span),
    /// True if every file that was read is valid to its end.
    pub(super) is_intact: bool,
}

/// A file that is cut into chunks already. The store will share these, so a checkpoint of the worker keeps no
/// second copy of the file alive.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct OutputFile {
    pub(super) len: u64,
    pub(super) chunks: Vec<Bytes>,
}

impl Output {
    /// Cuts the files of a task into chunks of `size` bytes.
    pub(super) fn new(
        Computed { files, counters, records, sleep, is_intact }: Computed,
        size: u32,
    ) -> Output {
        let cut = |file: &Bytes| {
            let chunks = (0..file.pieces(size)).filter_map(|index| file.piece(index, size)).collect();
            OutputFile { len: file.len(), chunks }
        };
        Output {
            files: files.iter().map(cut).collect(),
            counters: Rc::new(counters),
            records,
            sleep,
            is_intact,
        }
    }
}
