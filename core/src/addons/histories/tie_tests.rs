//! Compares the verdicts on files whose times are coarse, and often equal, with trying every order.

use super::file_tests::said;
use super::*;
use crate::base::rng::KeyedRng;
use alloc::format;
use alloc::string::{String, ToString};

#[derive(Clone, Copy)]
struct Drawn {
    process: u32,
    /// A write or an enqueue; otherwise a read or a dequeue.
    adds: bool,
    /// 0 stands for nil.
    value: u32,
    called: u32,
    returned: Option<u32>,
}

/// Draws the operations of one client after the other. With unique values, the checker first tries to decide
/// without a search.
fn drawn(seed: u64) -> Vec<Drawn> {
    let mut draws = 0..;
    let mut below = |n| KeyedRng::new(seed).key(draws.next().unwrap()).below(n);
    let is_unique = below(2) == 0;
    let mut written = 0;

    // The first operation makes the time go back, so that the times count and not the file's order.
    let mut all = Vec::from([Drawn { process: 9, adds: true, value: 99, called: 90, returned: Some(91) }]);
    for process in 0..2 + below(2) {
        let mut now = 0;
        for left in (0..=below(3)).rev() {
            let adds = below(2) == 0;
            let called = now + below(4) / 3;
            now = called + below(2);

            written += u32::from(adds);
            let value = match adds {
                true if is_unique => written,
                true => 1 + below(2),
                false => below(3),
            };
            // Only a client's last operation may lack an answer.
            let returned = (left > 0 || below(8) > 0).then_some(now);
            all.push(Drawn { process, adds, value, called, returned });
        }
    }
    all
}

/// Returns true if some order of the operations that are `left` is possible, in a register or a queue that
/// has the values `held`.
fn has_order(left: &[Drawn], held: &[u32], is_queue: bool, keeps_own_order: bool) -> bool {
    if left.iter().all(|one| one.returned.is_none()) {
        return true;
    }
    for (index, one) in left.iter().enumerate() {
        let follows_another = left.iter().filter_map(|other| other.returned).any(|at| at < one.called);
        let follows_its_own =
            keeps_own_order && left[..index].iter().any(|other| other.process == one.process);
        let fits = one.adds || one.returned.is_none() || one.value == *held.first().unwrap_or(&0);
        if follows_another || follows_its_own || !fits {
            continue;
        }

        let after = match (one.adds, is_queue) {
            (true, true) => [held, &[one.value]].concat(),
            (true, false) => [one.value].into(),
            (false, _) => held.iter().copied().skip(is_queue.into()).collect(),
        };
        let rest = [&left[..index], &left[index + 1..]].concat();
        if has_order(&rest, &after, is_queue, keeps_own_order) {
            return true;
        }
    }
    false
}

/// Writes the events as EDN, JSON, CSV and Jepsen's log, and the operations as JSON.
fn files(all: &[Drawn], is_queue: bool) -> [String; 5] {
    let mut files = ["", "", "process,type,f,value,time\n", "", ""].map(String::from);
    for &Drawn { process, adds, value, called, returned } in all {
        let f = [["read", "write"], ["dequeue", "enqueue"]][usize::from(is_queue)][usize::from(adds)];
        let text = |value: u32, nil: &str| if value == 0 { nil.into() } else { value.to_string() };
        let call = ("invoke", called, if adds { value } else { 0 });
        for (kind, time, value) in [call].into_iter().chain(returned.map(|at| ("ok", at, value))) {
            let (edn, json) = (text(value, "nil"), text(value, "null"));
            files[0] += &format!("{{:process {process} :type :{kind} :f :{f} :value {edn} :time {time}}}\n");
            files[1] +=
                &format!(r#"{{"process":{process},"type":"{kind}","f":"{f}","value":{json},"time":{time}}}"#);
            files[2] += &format!("{process},{kind},{f},{edn},{time}\n");
            files[3] += &format!(
                "2024-05-01 12:00:00,{time:03}{{GMT}}\tINFO\tjepsen.util: {process}\t:{kind}\t:{f}\t{edn}\n"
            );
        }

        let (call, reply) = match adds {
            true => (format!(r#"{{"{f}":{value}}}"#), r#""done""#.into()),
            false => (format!(r#""{f}""#), format!(r#"{{"value":{}}}"#, text(value, "null"))),
        };
        let returned = returned.map_or("null".into(), |at| format!("[{at},{reply}]"));
        files[4] +=
            &format!(r#"{{"process":{process},"call":{call},"called":{called},"returned":{returned}}}"#);
    }
    files
}

#[test]
fn each_format_with_tied_times_is_judged_as_by_trying_every_order() {
    let (mut linearizable, mut decided_by_own_order) = (0, 0);
    for seed in 0..4_000 {
        let all = drawn(seed);
        let is_queue = seed % 2 == 1;
        let expected = has_order(&all, &[], is_queue, true);
        for file in files(&all, is_queue) {
            let said = said(&file, &Options::default());
            assert!(
                said.starts_with(if expected { "linearizable" } else { "not linearizable" }),
                "{file}\n{said}"
            );
        }
        linearizable += u32::from(expected);
        decided_by_own_order += u32::from(expected != has_order(&all, &[], is_queue, false));
    }
    assert!(linearizable > 800 && decided_by_own_order > 200, "{linearizable}, {decided_by_own_order}");
}

#[test]
fn a_client_that_misses_its_own_write_is_found_although_another_shares_the_time() {
    let file = "process,type,f,value,time\n0,invoke,write,1,10\n0,ok,write,1,20\n0,invoke,read,,20\n0,ok,read,,30\n\
        1,invoke,read,,5\n1,ok,read,,20";
    assert!(said(file, &Options::default()).contains("nothing explains line 5: process 0"));
}

#[test]
fn a_client_with_several_open_calls_has_no_order_of_its_own() {
    let stale = r#"{"process":0,"call":{"write":1},"called":1,"returned":[5,"done"]}
        {"process":0,"call":"read","called":5,"returned":[9,{"value":null}]}"#;
    let parallel = r#"{"process":0,"call":"read","called":0,"returned":[3,{"value":null}]}"#;
    assert!(said(stale, &Options::default()).starts_with("not linearizable"));
    assert!(said([parallel, stale].concat(), &Options::default()).starts_with("linearizable"));
}
