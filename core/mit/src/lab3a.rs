//! The tests of lab 3A, a key/value service without snapshots.

use super::cause::Cause;
use super::generic::with_users;
use super::harness::TestResult;
use super::primitives::RAFT_ELECTION_TIMEOUT;
use super::report::Figures;
use super::service::ServiceTester;
use super::user::Work;
use super::{ServiceLab, Test, appends};
use alloc::format;
use alloc::vec::Vec;
use splitbrain::base::time::Span;
use splitbrain::protocols::kv::Op;

const LAB: ServiceLab = ServiceLab::of("3A", None);

/// How long MIT's tester waits for the put of a minority after the partition is healed.
const HEAL_TIMEOUT: Span = Span::secs(3);

pub(super) const TESTS: &[Test] = &[
    LAB.users("Test: one client (3A)", "TestBasic3A", with_users(1)).handout(Figures {
        took: Span::millis(15_500),
        rpcs: 4_576,
        bytes: None,
        commits: 903,
    }),
    LAB.test("Test: ops complete fast enough (3A)", "TestSpeed3A", 1, fast_enough)
        .measures_speed()
        .handout(Figures { took: Span::millis(15_700), rpcs: 3_022, bytes: None, commits: 0 })
        .servers(3),
    LAB.users("Test: many clients (3A)", "TestConcurrent3A", with_users(5)).handout(Figures {
        took: Span::millis(15_900),
        rpcs: 5_884,
        bytes: None,
        commits: 1_160,
    }),
    LAB.users("Test: unreliable net, many clients (3A)", "TestUnreliable3A", with_users(5))
        .handout(Figures { took: Span::millis(19_200), rpcs: 3_083, bytes: None, commits: 441 })
        .unreliable(),
    LAB.test(
        "Test: concurrent append to same key, unreliable (3A)",
        "TestUnreliableOneKey3A",
        6,
        append_to_one_key,
    )
    .handout(Figures { took: Span::millis(2_500), rpcs: 218, bytes: None, commits: 52 })
    .servers(3)
    .unreliable(),
    LAB.test("Test: progress in majority (3A)", "TestOnePartition3A", 4, |t| {
        progress_in_majority(t).map(drop)
    })
    .handout(Figures { took: Span::millis(1_700), rpcs: 103, bytes: None, commits: 2 }),
    LAB.test("Test: no progress in minority (3A)", "TestOnePartition3A", 4, |t| {
        no_progress_in_minority(t, minority_put())
    })
    .handout(Figures { took: Span::millis(1_000), rpcs: 102, bytes: None, commits: 3 }),
    LAB.test("Test: completion after heal (3A)", "TestOnePartition3A", 4, |t| {
        no_progress_in_minority(t, minority_put())?;
        heal(t, HEAL_TIMEOUT)?;
        let client = t.client(ALL);
        t.check(client, "1", "15")
    })
    .handout(Figures { took: Span::millis(1_200), rpcs: 70, bytes: None, commits: 3 }),
    LAB.users(
        "Test: partitions, one client (3A)",
        "TestManyPartitionsOneClient3A",
        with_users(1).partitions(),
    )
    .handout(Figures { took: Span::millis(23_800), rpcs: 4_501, bytes: None, commits: 765 }),
    LAB.users(
        "Test: partitions, many clients (3A)",
        "TestManyPartitionsManyClients3A",
        with_users(5).partitions(),
    )
    .handout(Figures { took: Span::millis(23_500), rpcs: 5_692, bytes: None, commits: 974 }),
    LAB.users("Test: restarts, one client (3A)", "TestPersistOneClient3A", with_users(1).restarts())
        .handout(Figures { took: Span::millis(22_200), rpcs: 4_721, bytes: None, commits: 908 }),
    LAB.users("Test: restarts, many clients (3A)", "TestPersistConcurrent3A", with_users(5).restarts())
        .handout(Figures { took: Span::millis(22_500), rpcs: 5_490, bytes: None, commits: 1_033 }),
    LAB.users(
        "Test: unreliable net, restarts, many clients (3A)",
        "TestPersistConcurrentUnreliable3A",
        with_users(5).restarts(),
    )
    .handout(Figures { took: Span::millis(26_500), rpcs: 3_532, bytes: None, commits: 474 })
    .unreliable(),
    LAB.users(
        "Test: restarts, partitions, many clients (3A)",
        "TestPersistPartition3A",
        with_users(5).restarts().partitions(),
    )
    .handout(Figures { took: Span::millis(29_700), rpcs: 6_122, bytes: None, commits: 1_060 }),
    LAB.users(
        "Test: unreliable net, restarts, partitions, many clients (3A)",
        "TestPersistPartitionUnreliable3A",
        with_users(5).restarts().partitions(),
    )
    .handout(Figures { took: Span::millis(32_900), rpcs: 2_967, bytes: None, commits: 317 })
    .unreliable(),
    LAB.users(
        "Test: unreliable net, restarts, partitions, random keys, many clients (3A)",
        "TestPersistPartitionUnreliableLinearizable3A",
        with_users(15).restarts().partitions().random_keys(),
    )
    .handout(Figures { took: Span::millis(35_000), rpcs: 8_249, bytes: None, commits: 746 })
    .servers(7)
    .unreliable(),
];

/// Makes a thousand appends one after the other. The limit allows three appends per heartbeat of an idle
/// leader, so a server that sends new entries only with the next heartbeat is too slow.
pub(super) fn fast_enough(t: &mut ServiceTester) -> TestResult<()> {
    let (count, limit) = t.speed_limit();
    let client = t.client(0);
    // With this operation the client finds the leader.
    t.get(client, "x")?;
    let began = t.now();
    for j in 0..count {
        if j == count / 2 {
            t.open_page_here();
        }
        t.write(client, Op::Append { key: "x".into(), value: appends::text(0, j).into() })?;
    }
    let took = t.now().since(began);
    let value = t.get(client, "x")?;
    appends::check(value.as_str(), 0, count).or_else(|why| t.fail_at(Cause::WrongAnswer, || why))?;
    t.require(Cause::TooSlow, took <= limit, || format!("{count} appends took {took}; the limit is {limit}"))
}

/// Tests that no append is lost, repeated or reordered when five clients each append ten times to one key.
fn append_to_one_key(t: &mut ServiceTester) -> TestResult<()> {
    const USERS: u32 = 5;
    let reader = t.client(USERS);
    t.put(reader, "k", "")?;
    // Start five parallel clients, each of which appends ten numbered texts to the key "k".
    t.begin_users(USERS, Work::Append(10))?;
    t.sleep(Span::millis(100))?;
    t.open_page_here();
    t.join_clients()?;
    let value = t.get(reader, "k")?;
    for user in 0..USERS {
        appends::check(value.as_str(), user, 10).or_else(|why| t.fail_at(Cause::WrongAnswer, || why))?;
    }
    Ok(())
}

/// Returns the put that a client sends to the minority side of a partition.
fn minority_put() -> Op {
    Op::Put { key: "1".into(), value: "15".into() }
}

/// Divides the servers into a majority and a minority, in this order. The leader is the last server of the
/// minority.
fn make_partition(t: &ServiceTester) -> (Vec<usize>, Vec<usize>) {
    let leader = t.leader().unwrap_or_default();
    let mut majority: Vec<usize> = (0..t.servers()).filter(|&server| server != leader).collect();
    let mut minority = majority.split_off(t.servers() / 2 + 1);
    minority.push(leader);
    (majority, minority)
}

/// The clients of the partition tests: one that reaches all servers, one that reaches only the majority, and
/// two that reach only the minority.
pub(super) const ALL: u32 = 0;
pub(super) const MAJORITY: u32 = 1;
pub(super) const MINORITY: [u32; 2] = [2, 3];

/// Cuts the leader off with a minority, and checks that the majority still writes and reads. Returns the
/// minority, whose last server is the old leader.
pub(super) fn progress_in_majority(t: &mut ServiceTester) -> TestResult<Vec<usize>> {
    let client = t.client(ALL);
    t.put(client, "1", "13")?;
    // Let these clients learn who the leader is, because a client needs too long to find it during the test.
    // The crate's documentation explains this under "Clients".
    if !t.is_mit_run() {
        MINORITY.into_iter().try_for_each(|client| t.check(t.client(client), "1", "13"))?;
    }
    t.begin_measuring();
    let (majority, minority) = make_partition(t);
    t.partition(&majority, &minority)?;
    t.open_page_here();
    let client = t.client_of(MAJORITY, &majority)?;
    t.put(client, "1", "14")?;
    t.check(client, "1", "14")?;
    Ok(minority)
}

/// Continues [`progress_in_majority`]: sends `write` and a read to the minority, and checks that neither is
/// answered while the majority goes on.
pub(super) fn no_progress_in_minority(t: &mut ServiceTester, write: Op) -> TestResult<()> {
    let minority = progress_in_majority(t)?;
    t.begin_measuring();
    let [writer, reader] = MINORITY;
    let (writer, reader) = (t.client_of(writer, &minority)?, t.client_of(reader, &minority)?);
    t.begin(writer, write)?;
    t.begin(reader, Op::Get { key: "1".into() })?;
    // Both requests must have reached the old leader. Otherwise the missing answers would prove nothing. If
    // messages are lost, the minority can end without a leader, and then no server there could answer.
    let old_leader = minority.last().copied().unwrap_or_default();
    let both_wait_or_deposed = |t: &ServiceTester| {
        t.view(old_leader).is_some_and(|view| view.waiting.len() == 2) || !t.leads(old_leader)
    };
    // It cannot be seen who waits in a user's own service, but in two seconds its clerks have asked every
    // server.
    let reached_leader = match t.has_own_service() {
        true if t.is_mit_run() => true,
        true => t.sleep(Span::secs(2)).map(|()| true)?,
        false => t.wait_until(t.now() + Span::secs(10), both_wait_or_deposed)?,
    };
    t.expect(reached_leader, || "the leader that was cut off does not let both clients wait".into())?;
    t.sleep(Span::secs(1))?;
    for client in [writer, reader] {
        t.require(Cause::AnswerFromMinority, t.answer(client).is_none(), || {
            format!("{} was answered by a minority", t.name(client))
        })?;
    }
    t.open_page_here();
    let client = t.client(MAJORITY);
    t.check(client, "1", "14")?;
    t.put(client, "1", "16")?;
    t.check(client, "1", "16")
}

/// Heals the partition and waits one election timeout. Both clients of the minority must then be answered
/// within `timeout`.
pub(super) fn heal(t: &mut ServiceTester, timeout: Span) -> TestResult<()> {
    t.begin_measuring();
    t.connect_all()?;
    t.open_page_here();
    let everybody: Vec<usize> = (0..t.servers()).collect();
    let clients = MINORITY.map(|client| t.client(client));
    for client in clients {
        t.connect_client(client, &everybody)?;
    }
    t.sleep(RAFT_ELECTION_TIMEOUT)?;
    // A user's clerk learns later than in MIT's tests that a call has failed. It gets the time to show that
    // it is only late.
    let timeout = if t.has_own_service() { timeout.max(Span::secs(10)) } else { timeout };
    let ([writer, reader], healed) = (clients, t.now());
    let unanswered = |t: &ServiceTester, client, span: Span| {
        format!("{} is not answered {span} after a healed partition had time for an election", t.name(client))
    };
    let returned = t.returns_by(writer, healed + timeout)?;
    t.require(Cause::NoAnswer, returned, || t.stalled(&unanswered(t, writer, timeout)))?;
    let is_late = t.has_own_service() && t.now() > healed + HEAL_TIMEOUT;
    let returned = t.returns_by(reader, healed + timeout)?;
    t.require_extra(Cause::NoAnswer, returned, || t.stalled(&unanswered(t, reader, timeout)))?;
    t.require(Cause::LateAnswer, !is_late, || unanswered(t, writer, HEAL_TIMEOUT))
}
