//! Repeats the published benchmarks of LogCabin and etcd. docs/reference/costs.md has the sources of the parameters,
//! and must have our results.

use splitbrain::scenario::Scenario;

const LOGCABIN: &str = "disk 250 us\nservice-time 36 us";
const ETCD: &str = "servers 3\nbandwidth 16 Gbit/s\ndisk-bandwidth 24 MB/s\nservice-time 4 us";
const BOTH: &str = "batching on\nparallel-write on";

/// Runs `load`, and returns the answers per second and their mean latency in the last `periods` of 20 ms, as
/// the manual writes them. As many periods before them are the warm-up.
fn measure(head: &str, load: &str, periods: usize) -> String {
    let story = format!(
        "title A benchmark\npreset one-data-centre\nclients 1\n{head}\ntell fault\nfire S1 election\nwait 20 ms\n{load}\nwait {} ms",
        2 * 20 * periods
    );
    let run = Scenario::parse(&story).unwrap().run().unwrap_or_else(|failure| panic!("{failure}")).timeline;
    let all = run.system().operations().periods();
    assert_eq!(all.length().0, 20_000);
    let last = all.iter().skip(run.now().at.0 as usize / 20_000 - periods).take(periods);
    let (answers, waited) =
        last.fold((0, 0), |sum, one| (sum.0 + u64::from(one.answers), sum.1 + one.waited.0));
    let mut rate = (answers * 50 / periods as u64).to_string();
    for comma in (1..rate.len()).rev().skip(2).step_by(3) {
        rate.insert(comma, ',');
    }
    let hundredths = (waited / answers + 5) / 10;
    format!("{rate}/s, {}.{:02} ms", hundredths / 100, hundredths % 100)
}

#[test]
fn the_manual_has_our_figures_beside_the_published_ones() {
    let mut rows = Vec::new();
    let loads = if crate::is_proof() { &[(1, 1), (100, 1_000)][..] } else { &[(1, 1)] };
    for &(threads, clients) in loads {
        for servers in 1..=5 {
            let head = format!("{LOGCABIN}\n{BOTH}\nservers {servers}");
            let ours = measure(&head, &format!("concurrent C1 {threads} puts of 1024 bytes"), 10);
            rows.push(format!("| {servers} | {threads} | {ours} |"));
        }
        let puts = format!("concurrent C1 {clients} puts of 256 bytes");
        // The gets must find values.
        let gets = format!("concurrent C1 1000 puts of 256 bytes\nwait 100 ms\nconcurrent C1 {clients} gets");
        let periods_of_gets = if clients == 1 { 10 } else { 2 };
        for (name, settings, load, periods) in [
            ("put", BOTH, &puts, 50),
            ("put, only `batching`", "batching on", &puts, 50),
            ("put, only `parallelWrite`", "parallel-write on", &puts, 50),
            ("linearizable get", &format!("{BOTH}\nreads read-index"), &gets, periods_of_gets),
            ("local get", &format!("{BOTH}\nreads local"), &gets, periods_of_gets),
        ] {
            rows.push(format!(
                "| {name} | {clients} | {} |",
                measure(&format!("{ETCD}\n{settings}"), load, periods)
            ));
        }
    }
    rows.retain(|row| !include_str!("../../docs/reference/costs.md").contains(row));
    assert!(rows.is_empty(), "docs/reference/costs.md lacks these rows:\n{}", rows.join("\n"));
}
