//! Compares the verdicts on files whose times are coarse, and often equal, with trying every order.

use super::file_tests::report_of;
use super::*;
use crate::base::cases::scaled;
use crate::base::rng::KeyedRng;
use alloc::format;
use alloc::string::{String, ToString};

#[derive(Clone, Copy)]
struct RandomOperation {
    process: u32,
    /// A write, an enqueue or a push; otherwise a read, a dequeue or a pop.
    adds: bool,
    /// 0 stands for nil.
    value: u32,
    called: u32,
    returned: Option<u32>,
}

/// Draws the operations of one client after the other. With unique values, the checker first tries to decide
/// without a search.
fn random_operations(seed: u64) -> Vec<RandomOperation> {
    let mut draws = 0..;
    let mut below = |n| KeyedRng::new(seed).key(draws.next().unwrap()).below(n);
    let is_unique = below(2) == 0;
    let mut written = 0;

    // The first operation makes the time go back, so that the times count and not the file's order.
    let mut all =
        Vec::from([RandomOperation { process: 9, adds: true, value: 99, called: 90, returned: Some(91) }]);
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
            all.push(RandomOperation { process, adds, value, called, returned });
        }
    }
    all
}

/// Returns true if some order of the operations that are `left` is possible, in an object that
/// has the values `held`.
fn has_order(left: &[RandomOperation], held: &[u32], model: Model, keeps_own_order: bool) -> bool {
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

        let after = match (one.adds, model) {
            (true, Model::Stack) => [&[one.value], held].concat(),
            (true, Model::Queue) => [held, &[one.value]].concat(),
            (true, _) => [one.value].into(),
            (false, _) => held.iter().copied().skip(usize::from(model != Model::Register)).collect(),
        };
        let rest = [&left[..index], &left[index + 1..]].concat();
        if has_order(&rest, &after, model, keeps_own_order) {
            return true;
        }
    }
    false
}

/// Writes the events as EDN, JSON, CSV and Jepsen's log, and the operations as JSON.
fn files(all: &[RandomOperation], model: Model) -> [String; 5] {
    let mut files = ["", "", "process,type,f,value,time\n", "", ""].map(String::from);
    for &RandomOperation { process, adds, value, called, returned } in all {
        let names = match model {
            Model::Queue => ["dequeue", "enqueue"],
            Model::Stack => ["pop", "push"],
            _ => ["read", "write"],
        };
        let f = names[usize::from(adds)];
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
    let seeds = scaled(0..6_000);
    for seed in seeds.clone() {
        let all = random_operations(seed);
        let model = [Model::Register, Model::Queue, Model::Stack][seed as usize % 3];
        let expected = has_order(&all, &[], model, true);
        let fits_initial = |value| model == Model::Register && has_order(&all, &[value], model, true);
        let verdict = match expected {
            true => "linearizable",
            false if (1..=2).any(fits_initial) => "undecided",
            false => "not linearizable",
        };
        for file in files(&all, model) {
            let report = report_of(&file, &Options::default());
            assert!(report.starts_with(verdict), "{file}\n{report}");
        }
        linearizable += u64::from(expected);
        decided_by_own_order += u64::from(expected != has_order(&all, &[], model, false));
    }
    assert!(linearizable > seeds.end * 2 / 15, "{linearizable} of {seeds:?}");
    assert!(decided_by_own_order > seeds.end / 30, "{decided_by_own_order} of {seeds:?}");
}

/// Draws a correct history of five clients, one client after the other. An operation takes up to 100 units of
/// time, and the clock shows only whole ticks of `tick` units.
fn correct(model: Model, operations: u32, tick: u32, seed: u64) -> Vec<RandomOperation> {
    let mut draws = 0..;
    let mut below = |n| KeyedRng::new(seed).key(draws.next().unwrap()).below(n);
    let mut clocks = [0; 5];
    let mut all = Vec::new();
    for value in 1..=operations {
        let process = value % 5;
        let called = clocks[process as usize];
        let effect = called + 1 + below(50);
        let returned = effect + below(50);
        clocks[process as usize] = returned;
        // With an odd seed the collection grows long.
        let adds = below(10) < 5 + seed as u32 % 2;
        all.push((
            effect,
            RandomOperation { process, adds, value, called: called / tick, returned: Some(returned / tick) },
        ));
    }

    all.sort_by_key(|&(effect, _)| effect);
    let mut held = alloc::collections::VecDeque::new();
    for (_, one) in &mut all {
        match (one.adds, model) {
            (true, Model::Queue) => held.push_back(one.value),
            (true, _) => held.push_front(one.value),
            (false, _) => one.value = held.pop_front().unwrap_or(0),
        }
    }
    all.sort_by_key(|(_, one)| one.process);
    all.into_iter().map(|(_, one)| one).collect()
}

fn report_within(text: &str, steps: u64, memory: u64) -> String {
    let file = File::read(text.as_bytes(), &Options::default()).unwrap();
    let checked = file.check::<()>(memory, |checker| {
        checker.advance(steps);
        Ok(())
    });
    checked.unwrap().report()
}

#[test]
fn the_search_for_tied_times_obeys_the_limits_of_steps_and_memory() {
    for model in [Model::Queue, Model::Stack] {
        let [file, ..] = files(&correct(model, 300, 100, 1), model);
        for (steps, memory, expected) in
            [(100_000, 1 << 22, "linearizable"), (10, 1 << 22, "--steps"), (100_000, 1 << 10, "--memory")]
        {
            let report = report_within(&file, steps, memory);
            assert!(report.contains(expected) && !report.starts_with("not"), "{report}");
        }
    }
}

#[test]
fn a_long_queue_or_stack_with_tied_times_gets_its_verdict_in_each_order_of_lines() {
    for model in [Model::Queue, Model::Stack] {
        for (seed, tick) in (0..).zip([30, 30, 100, 100]) {
            let mut all = correct(model, 2_000, tick, seed);
            let [_, by_client, table, ..] = files(&all, model);
            let mut by_time: Vec<&str> = table.lines().collect();
            by_time.sort_by_key(|line| line.rsplit(',').next().unwrap().parse::<u32>().ok());
            all.sort_by_key(|one| core::cmp::Reverse(one.called));
            let [.., backwards] = files(&all, model);

            for file in [by_client, by_time.join("\n"), backwards] {
                let report = report_within(&file, 5_000_000, u64::MAX);
                assert!(report.starts_with("linearizable"), "{model:?} {seed}: {report}");
            }
        }
    }
}

#[test]
fn a_queue_or_stack_with_two_answers_swapped_is_judged_as_by_trying_every_order() {
    for seed in 0..1_000 {
        let model = if seed % 4 < 2 { Model::Queue } else { Model::Stack };
        let mut all = correct(model, 9, 60, seed);
        let mut uses_alternative = all.iter_mut().filter(|one| !one.adds);
        if let (Some(one), Some(other)) = (uses_alternative.next(), uses_alternative.next()) {
            core::mem::swap(&mut one.value, &mut other.value);
        }
        let [.., file] = files(&all, model);
        let operations = read(&file, model).unwrap().operations;
        let verdict = crate::check::linearizable::check(&operations, model, u64::MAX).is_linearizable();
        assert_eq!(verdict, Some(has_order(&all, &[], model, true)), "{file}");
    }
}

#[test]
fn a_client_that_misses_its_own_write_is_found_although_another_shares_the_time() {
    let file = "process,type,f,value,time\n0,invoke,write,1,10\n0,ok,write,1,20\n0,invoke,read,,20\n0,ok,read,,30\n\
        1,invoke,read,,5\n1,ok,read,,20";
    assert!(report_of(file, &Options::default()).contains("nothing explains line 5: process 0"));
}

#[test]
fn a_client_with_several_open_calls_has_no_order_of_its_own() {
    let stale = r#"{"process":0,"call":{"write":1},"called":1,"returned":[5,"done"]}
        {"process":0,"call":"read","called":5,"returned":[9,{"value":null}]}"#;
    let parallel = r#"{"process":0,"call":"read","called":0,"returned":[3,{"value":null}]}"#;
    assert!(report_of(stale, &Options::default()).starts_with("not linearizable"));
    assert!(report_of([parallel, stale].concat(), &Options::default()).starts_with("linearizable"));
}

#[test]
fn a_file_that_is_sorted_by_time_fails_only_if_no_order_of_its_ties_fits() {
    let mut undecided = 0;
    for seed in 0..1_500 {
        let all = random_operations(seed);
        let model = [Model::Register, Model::Queue, Model::Stack][seed as usize % 3];
        let [_, _, table, ..] = files(&all, model);
        let mut lines: Vec<&str> = table.lines().collect();
        lines.sort_by_key(|line| line.rsplit(',').next().unwrap().parse::<u32>().ok());

        let initial = (model == Model::Register).then(|| "nil".into());
        let report = report_of(lines.join("\n"), &Options { initial, ..Options::default() });
        assert_eq!(
            report.starts_with("not linearizable"),
            !has_order(&all, &[], model, true),
            "{lines:?}\n{report}"
        );
        undecided += u32::from(report.starts_with("undecided"));
    }
    assert!(undecided > 30, "{undecided}");
}

#[test]
fn the_lines_order_tied_events_in_jepsens_log_and_with_an_index() {
    let write = RandomOperation { process: 0, adds: true, value: 1, called: 1, returned: Some(2) };
    let read = RandomOperation { process: 1, adds: false, value: 0, called: 2, returned: Some(3) };
    let [edn, _, _, log, _] = files(&[write, read], Model::Register);
    assert!(report_of(&edn, &Options::default()).contains("linearizable if events with equal times overlap"));

    let with_index = |(index, line): (usize, &str)| line.replace('}', &format!(" :index {index}}}"));
    for file in [log, edn.lines().enumerate().map(with_index).collect()] {
        assert!(report_of(&file, &Options::default()).starts_with("not linearizable"), "{file}");
    }
}
