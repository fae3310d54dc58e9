//! The units of numbers, as an error about a wrong value names them.

pub(crate) const NONE: &str = "a whole number";
pub(crate) const MICROSECONDS: &str = "a whole number of microseconds";
pub(crate) const PER_THOUSAND: &str = "a whole number per thousand";
pub(crate) const PER_CENT: &str = "a whole number in per cent";
pub(crate) const PPM: &str = "a whole number of parts per million (ppm)";
pub(crate) const BYTES: &str = "a whole number of bytes";

/// Describes the value of a field of a config or an action, by its name in JSON. These fields are
/// plain integers and tuples, so their types cannot name a unit, as `Span` does.
pub(crate) fn of_field(name: &str) -> Option<&'static str> {
    Some(match name {
        "loss" | "duplication" | "reordering" | "writes" | "hot" | "cas" | "deletes" | "locks" => {
            PER_THOUSAND
        }
        "percent" => PER_CENT,
        "ppm" | "leaseDrift" => PPM,
        "bytes" | "valueBytes" | "maxRaftState" | "snapshotChunk" => BYTES,
        "bandwidth" | "diskBandwidth" => "a whole number of bytes per second",
        "latency" | "diskLatency" | "electionTimeout" => "[shortest, longest] in microseconds",
        _ => return None,
    })
}
