//! The tests of lab 2 since 2025: a key/value server whose keys have versions, and a lock that clients build
//! on it. There is one server, which never crashes.

use crate::cause::Cause;
use crate::harness::TestResult;
use crate::report::Figures;
use crate::service::{MAX_PUT_TRIES, ServiceTester};
use crate::user::{Work, WriteCounts};
use crate::{ServiceLab, Test, versioned_writer};
use LockStep::{Acquire, Release};
use alloc::format;
use splitbrain::base::time::Span;
use splitbrain::protocols::kv::state_machine::StateMachine;
use splitbrain::protocols::kv::{Op, Reply, Rules, snapshot};

const LAB: ServiceLab = ServiceLab::of("2", None).versions();

/// Declares a test of lab 2 with one server, `clients` clients and the body `program`.
/// `name` is the title that MIT's tester prints, and `function` is the name of the test in MIT's code.
const fn test(
    name: &'static str,
    function: &'static str,
    clients: u16,
    program: fn(&mut ServiceTester) -> TestResult<()>,
) -> Test {
    LAB.test(name, function, clients, program).servers(1)
}

pub(crate) const TESTS: &[Test] = &[
    test("One client and reliable Put (reliable network)", "TestReliablePut", 1, reliable_put)
        .handout(Figures { took: Span::millis(0), rpcs: 5, bytes: None, commits: 5 }),
    test(
        "Test: many clients racing to put values to the same key (reliable network)",
        "TestPutConcurrentReliable",
        11,
        race,
    )
    .handout(Figures { took: Span::millis(6_300), rpcs: 11_025, bytes: None, commits: 22_050 }),
    test(
        "Test: memory use many put clients (reliable network)",
        "TestMemPutManyClientsReliable",
        20,
        memory_of_many_clients,
    )
    .handout(Figures { took: Span::millis(29_000), rpcs: 50_000, bytes: None, commits: 50_000 }),
    test("One client (unreliable network)", "TestUnreliableNet", 1, unreliable_puts)
        .handout(Figures { took: Span::millis(4_000), rpcs: 268, bytes: None, commits: 422 })
        .unreliable(),
    test("Test: a single Acquire and Release (reliable network)", "TestReliableBasic", 1, |t| {
        locks(t, &[(Acquire, "a"), (Release, "a")])
    })
    .handout(Figures { took: Span::millis(0), rpcs: 4, bytes: None, commits: 4 }),
    test("Test: one client, two locks (reliable network)", "TestReliableNested", 1, |t| locks(t, &NESTED))
        .handout(Figures { took: Span::millis(100), rpcs: 17, bytes: None, commits: 17 }),
    test("Test: 1 lock clients (reliable network)", "TestOneClientReliable", 1, users_of_locks)
        .handout(Figures { took: Span::millis(2_000), rpcs: 477, bytes: None, commits: 477 }),
    test("Test: 10 lock clients (reliable network)", "TestManyClientsReliable", 10, users_of_locks)
        .handout(Figures { took: Span::millis(2_200), rpcs: 5_704, bytes: None, commits: 5_704 }),
    test("Test: 1 lock clients (unreliable network)", "TestOneClientUnreliable", 1, users_of_locks)
        .handout(Figures { took: Span::millis(2_100), rpcs: 66, bytes: None, commits: 57 })
        .unreliable(),
    test("Test: 10 lock clients (unreliable network)", "TestManyClientsUnreliable", 10, users_of_locks)
        .handout(Figures { took: Span::millis(4_100), rpcs: 778, bytes: None, commits: 617 })
        .unreliable(),
];

fn put(key: &str, value: &str, version: u64) -> Op {
    Op::PutAt { key: key.into(), value: value.into(), version }
}

fn get(key: &str) -> Op {
    Op::Get { key: key.into() }
}

/// Runs `op` on the first client, and fails the test unless the reply equals `expected`.
fn expect(t: &mut ServiceTester, op: Op, expected: &Reply) -> TestResult<()> {
    let client = t.client(0);
    let description = format!("{op:?}");
    let reply = t.call(client, op)?;
    t.require(Cause::WrongAnswer, reply == *expected, || {
        format!("{description} returned {reply:?}; it should return {expected:?}")
    })
}

/// Tests that a put succeeds only at the key's current version, and that a refused put creates no key.
fn reliable_put(t: &mut ServiceTester) -> TestResult<()> {
    // A put at version 0 creates a key. `NotEqual` is MIT's `ErrVersion`, and `Value(None)` is its
    // `ErrNoKey`.
    expect(t, put("k", "6.5840", 0), &Reply::Done)?;
    expect(t, get("k"), &Reply::Versioned("6.5840".into(), 1))?;
    t.open_page_here();
    expect(t, put("k", "6.5840", 0), &Reply::NotEqual)?;
    expect(t, put("y", "6.5840", 1), &Reply::Value(None))?;
    expect(t, get("y"), &Reply::Value(None))
}

/// Ten clients put one key for a second. The key's version must then be the number of puts that were done.
fn race(t: &mut ServiceTester) -> TestResult<()> {
    const USERS: u32 = 10;
    t.course_checks_history();
    // All users put the same key, `versioned_writer::key(0)`.
    let_users_work(t, USERS, Work::Put(1), Span::millis(500))?;
    let mut written = WriteCounts::default();
    t.written().iter().for_each(|user| written.add(user));
    let version = t.version(t.client(USERS), versioned_writer::key(0))?;
    t.require(Cause::WrongAnswer, version == u64::from(written.done) && version > 0, || {
        format!("the key has version {version} after {} puts", written.done)
    })
}

/// A thousand clients put a long value, one after the other. The server must not remember them.
fn memory_of_many_clients(t: &mut ServiceTester) -> TestResult<()> {
    const CLIENTS: u64 = 1_000;
    const VALUE_BYTES: usize = 1_000;
    // What MIT's tester allows for each client.
    const OVERHEAD_BYTES: u64 = 200;
    let value = "v".repeat(VALUE_BYTES);
    // This read waits until the server leads. An earlier put would be resent, and could return “maybe”.
    t.get(t.client(0), "k")?;
    // A put at version 1 is refused, because the key does not exist yet.
    expect(t, put("k", "", 1), &Reply::Value(None))?;
    for version in 0..CLIENTS {
        let client = t.client((version % 20) as u32);
        // There are only 20 client nodes. A restart makes one a new client to the server.
        if version >= 20 {
            t.renew_client(client)?;
        }
        let reply = t.call(client, put("k", &value, version))?;
        t.expect(reply == Reply::Done, || format!("the put at version {version} returned {reply:?}"))?;
        if version == CLIENTS / 2 {
            t.open_page_here();
        }
    }
    // Measure the server's state as the size of a snapshot. With all rules on, the snapshot includes the
    // clients' sessions.
    let state_bytes = t.view(0).map_or(0, |view| {
        let machine = StateMachine { store: view.store.clone(), sessions: view.sessions.clone() };
        snapshot::encode(&machine, Rules::ALL).len()
    });
    t.expect(state_bytes <= VALUE_BYTES as u64 + OVERHEAD_BYTES, || {
        format!("after {CLIENTS} clients the server keeps {state_bytes} bytes; one value has {VALUE_BYTES}")
    })
}

/// A client puts a key a hundred times, each time until it knows that the put was done. Only it writes, so a
/// “maybe” means that the put was done.
fn unreliable_puts(t: &mut ServiceTester) -> TestResult<()> {
    let client = t.client(0);
    t.course_checks_history();
    let mut maybe_replies = 0;
    for version in 0..100 {
        if version == 50 {
            t.open_page_here();
        }
        let mut tries = 0;
        loop {
            let reply = t.call(client, put("k", &format!("{tries}"), version))?;
            if reply != Reply::Maybe {
                // After a “maybe” the first try was done, so a later try finds another version and is
                // refused.
                let expected = if tries == 0 { Reply::Done } else { Reply::NotEqual };
                t.require(Cause::WrongAnswer, reply == expected, || {
                    format!("try {tries} of the put at version {version} returned {reply:?}")
                })?;
                break;
            }
            tries += 1;
            maybe_replies += 1;
            t.require(Cause::WrongAnswer, tries < MAX_PUT_TRIES, || {
                format!("{tries} puts in a row at version {version} returned “maybe”")
            })?;
        }
        expect(t, get("k"), &Reply::Versioned("0".into(), version + 1))?;
    }
    t.require(Cause::NeverMaybe, maybe_replies > 0, || {
        "no put returned “maybe”, although messages are lost".into()
    })
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum LockStep {
    Acquire,
    Release,
}

/// Lets the first client take and release the named locks in order, and waits for each step to finish.
fn locks(t: &mut ServiceTester, program: &[(LockStep, &str)]) -> TestResult<()> {
    use splitbrain::cluster::Act;
    let client = t.client(0);
    for &(step, lock) in program {
        let takes = step == Acquire;
        let key = lock.into();
        t.act(if takes { Act::Lock { client, key } } else { Act::Unlock { client, key } })?;
        // `has_lock` is none once the client neither holds the lock nor wants it.
        let expected = takes.then_some(true);
        let latest = t.now() + Span::secs(10);
        let done = t.wait_until(latest, |t| t.has_lock(client, lock) == expected)?;
        t.expect(done, || {
            format!("the lock {lock} is not {} after ten seconds", if takes { "taken" } else { "free" })
        })?;
        if takes {
            t.open_page_here();
        }
    }
    Ok(())
}

/// Two locks, each held while the other is taken and given back.
const NESTED: [(LockStep, &str); 10] = [
    (Acquire, "a"),
    (Acquire, "b"),
    (Release, "b"),
    (Release, "a"),
    (Acquire, "b"),
    (Acquire, "a"),
    (Release, "a"),
    (Acquire, "a"),
    (Release, "b"),
    (Release, "a"),
];

/// Tests that no two clients hold a lock at once, while all clients compete for it for two seconds.
fn users_of_locks(t: &mut ServiceTester) -> TestResult<()> {
    let_users_work(t, t.config().clients.into(), Work::Lock, Span::secs(1))
}

/// Lets users work for twice the time `half`, and waits until they have finished. The page opens the run in
/// the middle.
fn let_users_work(t: &mut ServiceTester, users: u32, work: Work, half: Span) -> TestResult<()> {
    t.begin_users(users, work)?;
    t.sleep(half)?;
    t.open_page_here();
    t.sleep(half)?;
    t.clients_stop = true;
    t.join_clients()
}
