//! Reads what Go prints of its goroutines, so that a sentence about a user's program can name a line of the
//! user's code.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// A goroutine that has the user's code on its stack.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Goroutine<'a> {
    /// What it waits for, in Go's words: `sleep`, `chan send`, `sync.Mutex.Lock`.
    pub waits: &'a str,
    /// The user's functions on its stack, the innermost first. There is at least one.
    pub frames: Vec<Frame<'a>>,
    /// True if the service or another server has called it; false if the program started it.
    #[serde(skip)]
    is_called: bool,
}

/// A place in the user's code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Frame<'a> {
    /// The function, without its package and its receiver: `ticker`.
    pub name: &'a str,
    /// The file and the line: `raft.go:210`.
    pub place: &'a str,
}

/// The beginning of the text about a program that was stopped in a loop.
const SPENT: &str = "the program went on without a pause";
/// The Go file that we add to the user's package to call it. Its frames are not the user's code.
const OUR_FILE: &str = "splitbrain_test.go";

/// The packages of Go that can stand between a Raft's code and a panic or a wait.
const STANDARD_PACKAGES: &str = "bufio bytes cmp container context crypto encoding errors fmt internal io log main maps math os panic reflect \
    runtime slices sort strconv strings sync syscall testing time";

/// Parses Go's stack traces, and returns the goroutines that have the user's code on their stack.
pub fn read(text: &str) -> Vec<Goroutine<'_>> {
    text.split("\n\n").filter_map(goroutine).collect()
}

/// Parses the stack trace of one goroutine; none if it has no frame in the user's code.
fn goroutine(block: &str) -> Option<Goroutine<'_>> {
    let mut lines = block.lines().skip_while(|line| !line.starts_with("goroutine "));
    // The first line is like `goroutine 7 [chan send, 2 minutes]:`.
    let waits = lines.next()?.split_once('[')?.1.split([',', ']']).next()?;
    // A function stands above its place: `6.5840/raft.(*Raft).ticker(0xc0000)`, then a tab and
    // `/src/raft/raft.go:210 +0x4`.
    let frames: Vec<_> =
        lines.clone().zip(lines.skip(1)).filter_map(|(call, place)| frame(call, place)).collect();
    (!frames.is_empty()).then(|| Goroutine { waits, frames, is_called: block.contains(OUR_FILE) })
}

/// Parses the two lines of a stack frame; none if the frame is not in the user's code.
fn frame<'a>(call: &'a str, place: &'a str) -> Option<Frame<'a>> {
    let place = place.strip_prefix('\t')?.rsplit('/').next()?.split(' ').next()?;
    let function = call.strip_suffix(')')?.rsplit_once('(')?.0;
    let root = function.split(['/', '.']).next()?;
    let (package, name) = function.rsplit('/').next()?.split_once('.')?;
    // `labrpc` and `labgob` are the packages for RPC and encoding that come with MIT's labs.
    let is_foreign =
        STANDARD_PACKAGES.split(' ').any(|one| one == root) || matches!(package, "labrpc" | "labgob");
    let is_user_code = !is_foreign && !place.starts_with(OUR_FILE) && place.contains(".go:");
    is_user_code.then_some(Frame { name: name.rsplit(").").next()?, place })
}

impl Goroutine<'_> {
    /// Returns the name of the file of the innermost frame.
    fn file(&self) -> Option<&str> {
        self.frames.first()?.place.split(':').next()
    }

    /// Describes the two innermost frames: `termAt (raft.go:101), called from replicate (raft.go:280)`.
    pub fn location(&self) -> String {
        self.innermost(2)
    }

    fn innermost(&self, frames: usize) -> String {
        let frames = self.frames.iter().take(frames).map(|Frame { name, place }| format!("{name} ({place})"));
        frames.collect::<Vec<_>>().join(", called from ")
    }
}

/// Describes why a Go program ended, and where in the user's code. `text` is all that it printed in its last
/// step.
pub fn ending(text: &str) -> String {
    let is_crash = |line: &&str| line.starts_with("panic: ") || line.starts_with("fatal error: ");
    let crash = text.lines().find(is_crash);
    let trace = crash.and_then(|crash| text.split_once(crash)).map_or(text, |(_, after)| after);
    let place =
        read(trace).first().map(|goroutine| format!(", in {}", goroutine.location())).unwrap_or_default();
    if text.starts_with(SPENT) {
        return format!(
            "a loop never waits{place}. Natively it keeps a core busy, and here it stops the clock. Let it sleep, or wait for a channel."
        );
    }
    // `log.Fatal` prints its reason last. Names of functions have no space.
    let reason =
        crash.or_else(|| text.lines().rfind(|line| line.contains(' '))).or_else(|| text.lines().next());
    format!("{}{place}.", reason.unwrap_or_default().trim_end_matches('.'))
}

/// Describes where a stuck program waits for a lock, and where it waits to send on a channel, perhaps while
/// holding that lock. `text` has the stack traces of its goroutines. Returns none if no goroutine waits for a
/// lock.
pub(crate) fn blocked(text: &str) -> Option<String> {
    let all = read(text);
    // Go does not record who holds a lock. A call from outside that waits deep in the code tells most: it may
    // hold the lock itself.
    let waiting = all.iter().rev().filter(|one| one.waits.contains("Mutex") || one.waits == "semacquire");
    let first = waiting.max_by_key(|one| (one.is_called, one.frames.len()))?;
    // A service and its Raft each have a lock. A goroutine that holds this one is most likely in the same
    // file as the one that waits.
    let senders = all.iter().filter(|one| one.waits.starts_with("chan send"));
    let sender = senders.min_by_key(|one| one.file() != first.file());
    let sends = sender.map(|one| format!(", and another goroutine waits to send in {}", one.location()));
    Some(format!("waits for a lock in {}{}", first.location(), sends.unwrap_or_default()))
}

/// Describes each different stack in one line, with the user's frames only:
/// `3 × sync.Mutex.Lock in GetState (raft.go:80)`.
pub(crate) fn grouped(text: &str) -> Vec<String> {
    let mut groups: Vec<(Goroutine<'_>, u32)> = Vec::new();
    for one in read(text) {
        match groups.iter_mut().find(|(known, _)| *known == one) {
            Some((_, count)) => *count += 1,
            None => groups.push((one, 1)),
        }
    }
    groups
        .iter()
        .map(|(one, count)| format!("{count} × {} in {}", one.waits, one.innermost(usize::MAX)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const PANIC: &str = "S1 commits\npanic: index out of range [-1]\n\ngoroutine 9 [running]:\n\
        panic({0x1, 0x2})\n\truntime/panic.go:8 +0x1\n\
        sort.Slice({0x1}, 0x2)\n\t/opt/go/src/sort/slice.go:3 +0x1\n\
        6.5840/raft.(*Raft).termAt(...)\n\tD:/my labs/raft/log.go:12\n\
        _/labs/src/raft.(*Raft).lead.func1(0x1)\n\t/labs/src/raft/raft.go:70 +0x4\n\
        created by 6.5840/raft.(*Raft).lead in goroutine 1\n\t/labs/src/raft/raft.go:66 +0x2";

    #[test]
    fn an_ending_has_the_reason_and_the_lines_of_the_user() {
        let expected =
            "panic: index out of range [-1], in termAt (log.go:12), called from lead.func1 (raft.go:70).";
        assert_eq!(ending(PANIC), expected);
        assert_eq!(read(PANIC)[0].frames.len(), 2, "where a goroutine was started is not where it stands");
        assert_eq!(ending("S1 starts\n12:00 cannot decode"), "12:00 cannot decode.");
        assert_eq!(ending("unreachable\nraft.Make"), "unreachable.");
    }

    #[test]
    fn a_wait_for_a_lock_is_described_with_the_send_that_may_hold_it() {
        let sends = "goroutine 7 [chan send, 2 minutes]:\nraft.(*Raft).applier(0x1)\n\traft/raft.go:40 +0x1";
        let ticks = "goroutine 6 [sync.Mutex.Lock]:\nraft.(*Raft).ticker(0x1)\n\traft/raft.go:20 +0x1";
        let called = "goroutine 1 [sync.Mutex.Lock]:\nraft.(*Raft).Snapshot(0x1)\n\traft/raft.go:50 +0x1\n\
            raft.(*splitbrain).apply(0x1)\n\traft/splitbrain_test.go:9 +0x1";
        assert_eq!(blocked(sends), None);
        assert_eq!(
            blocked(&[ticks, sends, called].join("\n\n")).as_deref(),
            Some(
                "waits for a lock in Snapshot (raft.go:50), and another goroutine waits to send in applier (raft.go:40)"
            )
        );
    }
}
