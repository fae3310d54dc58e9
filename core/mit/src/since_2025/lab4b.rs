//! The tests of lab 4B since 2025: a replicated key/value service whose keys have versions, without
//! snapshots.

use crate::cause::Cause;
use crate::generic::with_users;
use crate::harness::TestResult;
use crate::lab3a::{ALL, MINORITY, heal, no_progress_in_minority, progress_in_majority};
use crate::report::Figures;
use crate::service::ServiceTester;
use crate::{ServiceLab, Test};
use alloc::format;
use splitbrain::base::time::Span;
use splitbrain::protocols::kv::{Op, Reply};

const LAB: ServiceLab = ServiceLab::of("4B", None).versions();

pub(crate) const TESTS: &[Test] = &[
    LAB.users("Test: one client (4B basic) (reliable network)", "TestBasic4B", with_users(1))
        .handout(Figures { took: Span::millis(3_500), rpcs: 395, bytes: None, commits: 122 }),
    LAB.test("Test: one client (4B speed) (reliable network)", "TestSpeed4B", 1, fast_enough).measures_speed()
        .handout(Figures { took: Span::millis(33_400), rpcs: 3_291, bytes: None, commits: 1_002 })
        .servers(3),
    LAB.users("Test: many clients (4B many clients) (reliable network)", "TestConcurrent4B", with_users(5))
        .handout(Figures { took: Span::millis(4_100), rpcs: 953, bytes: None, commits: 558 }),
    LAB.users("Test: many clients (4B many clients) (unreliable network)", "TestUnreliable4B", with_users(5))
        .handout(Figures { took: Span::millis(4_600), rpcs: 685, bytes: None, commits: 210 })
        .unreliable(),
    LAB.test(
        "Test: one client (4B progress in majority) (unreliable network)",
        "TestOnePartition4B",
        4,
        |t| progress_in_majority(t).map(drop),
    )
    .handout(Figures { took: Span::millis(4_900), rpcs: 231, bytes: None, commits: 4 })
    .unreliable(),
    LAB.test("Test: no progress in minority (4B) (unreliable network)", "TestOnePartition4B", 4, |t| {
        no_progress_in_minority(t, minority_put())
    })
    .handout(Figures { took: Span::millis(1_800), rpcs: 110, bytes: None, commits: 7 })
    .unreliable(),
    LAB.test("Test: completion after heal (4B) (unreliable network)", "TestOnePartition4B", 4, |t| {
        no_progress_in_minority(t, minority_put())?;
        // MIT's clients notice a lost message much sooner: see the crate's documentation.
        heal(t, Span::secs(10))?;
        // Another put has taken the version, so the client puts again.
        // `MINORITY[0]` is the client that sent the put to the minority. `ALL` is the client that reaches all
        // servers.
        let (writer, reader) = (t.client(MINORITY[0]), t.client(ALL));
        t.put(writer, "1", "15")?;
        t.check(reader, "1", "15")
    })
    .handout(Figures { took: Span::millis(1_100), rpcs: 43, bytes: None, commits: 4 })
    .unreliable(),
    LAB.users(
        "Test: partitions, one client (4B partitions, one client) (reliable network)",
        "TestManyPartitionsOneClient4B",
        with_users(1).partitions(),
    )
    .handout(Figures { took: Span::millis(9_400), rpcs: 520, bytes: None, commits: 114 }),
    LAB.users(
        "Test: partitions, many clients (4B partitions, many clients (4B)) (reliable network)",
        "TestManyPartitionsManyClients4B",
        with_users(5).partitions(),
    )
    .handout(Figures { took: Span::millis(16_100), rpcs: 1_271, bytes: None, commits: 558 }),
    LAB.users(
        "Test: restarts, one client (4B restarts, one client 4B ) (reliable network)",
        "TestPersistOneClient4B",
        with_users(1).restarts(),
    )
    .handout(Figures { took: Span::millis(8_400), rpcs: 311, bytes: None, commits: 62 }),
    LAB.users(
        "Test: restarts, many clients (4B restarts, many clients) (reliable network)",
        "TestPersistConcurrent4B",
        with_users(5).restarts(),
    )
    .handout(Figures { took: Span::millis(8_500), rpcs: 994, bytes: None, commits: 350 }),
    LAB.users(
        "Test: restarts, many clients (4B restarts, many clients ) (unreliable network)",
        "TestPersistConcurrentUnreliable4B",
        with_users(5).restarts(),
    )
    .handout(Figures { took: Span::millis(10_300), rpcs: 672, bytes: None, commits: 114 })
    .unreliable(),
    LAB.users(
        "Test: restarts, partitions, many clients (4B restarts, partitions, many clients) (reliable network)",
        "TestPersistPartition4B",
        with_users(5).restarts().partitions(),
    )
    .handout(Figures { took: Span::millis(14_300), rpcs: 804, bytes: None, commits: 94 }),
    LAB.users(
        "Test: restarts, partitions, many clients (4B restarts, partitions, many clients) (unreliable network)",
        "TestPersistPartitionUnreliable4B",
        with_users(5).restarts().partitions(),
    )
    .handout(Figures { took: Span::millis(22_000), rpcs: 1_229, bytes: None, commits: 102 })
    .unreliable(),
    LAB.users(
        "Test: restarts, partitions, random keys, many clients (4B restarts, partitions, random keys, many clients) (unreliable network)",
        "TestPersistPartitionUnreliableLinearizable4B",
        with_users(15).restarts().partitions().random_keys(),
    )
    .handout(Figures { took: Span::millis(24_100), rpcs: 4_464, bytes: None, commits: 444 })
    .servers(7)
    .unreliable(),
];

/// Returns the put that a client sends to the minority side of a partition. It names version 2, because two
/// puts were done before.
fn minority_put() -> Op {
    Op::PutAt { key: "1".into(), value: "15".into(), version: 2 }
}

/// Tests that a thousand puts in a row take, on average, at most a third of a heartbeat interval each.
pub(crate) fn fast_enough(t: &mut ServiceTester) -> TestResult<()> {
    let (puts, limit) = t.speed_limit();
    let puts = u64::from(puts);
    let client = t.client(0);
    // With this operation the client finds the leader.
    t.get(client, "x")?;
    let began = t.now();
    for version in 0..puts {
        if version == puts / 2 {
            t.open_page_here();
        }
        t.write(client, Op::PutAt { key: "k".into(), value: format!("{version}").into(), version })?;
    }
    let took = t.now().since(began);
    let reply = t.call(client, Op::Get { key: "k".into() })?;
    t.require(Cause::WrongAnswer, matches!(reply, Reply::Versioned(_, version) if version == puts), || {
        format!("after {puts} puts the key reads {reply:?}")
    })?;
    t.require(Cause::TooSlow, took <= limit, || format!("{puts} puts took {took}; the limit is {limit}"))
}
