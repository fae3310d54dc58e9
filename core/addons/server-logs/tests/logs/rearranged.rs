//! A property: merging, reversing, rotating, exporting or damaging logs keeps each verdict, or makes it
//! "cannot tell" with the reason.

use crate::exporters::{EXPORTERS, Entry, cut, iso, wrapped};
use crate::{outcomes, read_with};
use splitbrain::base::rng::KeyedRng;
use splitbrain_logs::Logs;
use std::cmp::Reverse;

const IDS: [&str; 3] = ["8e9e05c52164694d", "91bc3c398fb3c146", "fd422379fda50e48"];
const FIRST_TERM: u64 = 408;

struct Random(KeyedRng);

impl Random {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.key(1);
        self.0.below(limit as u32) as usize
    }

    fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())]
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Fault {
    None,
    TwoLeaders,
    LostTerm,
    /// No bug: the clock of one server is set back.
    ClockStep,
}

#[derive(Clone, Copy, PartialEq)]
enum Logger {
    Zap,
    /// Its stamps are whole seconds.
    Capnslog,
    /// Its lines do not name their server.
    VaultJson,
}

struct Run {
    logger: Logger,
    clocks: [u64; 3],
    entries: Vec<Entry>,
}

impl Run {
    fn random(random: &mut Random, fault: Fault) -> Run {
        let loggers = [Logger::Zap, Logger::Capnslog, Logger::VaultJson];
        let logger = random.pick(&loggers[..if fault == Fault::LostTerm { 2 } else { 3 }]);
        let mut run = Run { logger, clocks: [600_000; 3], entries: Vec::new() };
        let terms = 3 + random.below(4);
        let faulty = FIRST_TERM + 1 + random.below(terms - 1) as u64;
        for term in (FIRST_TERM..).take(terms) {
            let leader = if term < FIRST_TERM + 2 { term as usize % 3 } else { random.below(3) };
            run.elect(leader, (leader + 1) % 3, term, random);
            match fault {
                _ if term != faulty => {}
                Fault::None => {}
                Fault::TwoLeaders => run.elect((leader + 2) % 3, (leader + 1) % 3, term, random),
                Fault::LostTerm => {
                    run.wait(2000);
                    run.log(
                        leader,
                        &format!("newRaft $ [peers: [], term: {}, commit: 9]", FIRST_TERM - 5),
                        "",
                    );
                }
                Fault::ClockStep => run.clocks[leader] -= random.pick(&[700, 5000, 12_000, 300_000]),
            }
            run.wait(random.pick(&[300, 1500, 4000, 9000]));
        }
        run
    }

    fn elect(&mut self, leader: usize, voter: usize, term: u64, random: &mut Random) {
        let (leader_id, voter_id) = (IDS[leader], IDS[voter]);
        let steps = [
            (
                leader,
                "$ became candidate".into(),
                format!(r#""entering candidate state","node":{{}},"term":{term}"#),
            ),
            (voter, "$ became follower".into(), String::new()),
            (
                voter,
                format!(
                    "$ [logterm: 1, index: 9, vote: 0] cast MsgVote for {leader_id} [logterm: 1, index: 9]"
                ),
                String::new(),
            ),
            (
                leader,
                format!("$ received MsgVoteResp from {voter_id}"),
                format!(r#""vote granted","from":"raft-{voter}","tally":2,"term":{term}"#),
            ),
            (leader, "$ became leader".into(), format!(r#""election won","tally":2,"term":{term}"#)),
        ];
        for (server, etcd, vault) in steps {
            self.wait(random.pick(&[0, 0, 1, 30]));
            self.log(server, &format!("{etcd} at term {term}"), &vault);
        }
    }

    fn wait(&mut self, milliseconds: u64) {
        self.clocks = self.clocks.map(|clock| clock + milliseconds);
    }

    fn log(&mut self, server: usize, etcd: &str, vault: &str) {
        let (at, message) = (self.clocks[server], etcd.replace('$', IDS[server]));
        let line = match self.logger {
            Logger::Zap => format!(r#"{{"level":"info","ts":"{}","msg":"{message}"}}"#, iso(at)),
            Logger::Capnslog => format!("raft2024/03/05 {} INFO: {message}", &iso(at)[11..19]),
            Logger::VaultJson if vault.is_empty() => return,
            Logger::VaultJson => {
                format!(r#"{{"@level":"info","@timestamp":"{}","@message":{vault}}}"#, iso(at))
            }
        };
        self.entries.push(Entry { host: format!("raft-{server}"), at, line });
    }

    fn of_each_server(&self) -> Vec<(String, Vec<Entry>)> {
        let own = |host: String| {
            (format!("{host}.log"), self.entries.iter().filter(|entry| entry.host == host).cloned().collect())
        };
        (0..3).map(|server| own(format!("raft-{server}"))).collect()
    }
}

type Files = Vec<(String, String)>;

fn plain(entries: &[Entry]) -> String {
    entries.iter().map(|entry| entry.line.clone() + "\n").collect()
}

fn read(files: &Files) -> Logs {
    read_with("", &files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect::<Vec<_>>())
}

fn rearranged(run: &Run, fault: Fault, random: &mut Random) -> Files {
    let is_merged = random.below(2) == 0;
    let exporter = (is_merged || random.below(3) == 0).then(|| &EXPORTERS[random.below(EXPORTERS.len())]);
    let sources =
        if is_merged { vec![("all.log".into(), run.entries.clone())] } else { run.of_each_server() };
    // After a clock was set back, only the order of the file tells the truth. Sorting or rotating it loses
    // that.
    let (arrangement, mut files) =
        (random.below(if fault == Fault::ClockStep { 2 } else { 6 }), Files::new());
    let write =
        |entries: &[Entry]| exporter.map_or_else(|| plain(entries), |exporter| exporter.write(entries));
    for (name, mut entries) in sources.into_iter().filter(|(_, entries)| !entries.is_empty()) {
        let split = random.below(entries.len());
        let overlap = random.pick(&[0, 0, 1, 4]).min(split);
        match arrangement {
            0 => {}
            1 => entries.reverse(),
            2 => entries.sort_by_key(|entry| Reverse(entry.at)),
            3 => entries = [&entries[split - overlap..], &entries[..split]].concat(),
            4 => entries = [&entries[..split], &entries[split - overlap..]].concat(),
            _ => {
                files.push((format!("{name}.1"), write(&entries[..split])));
                entries.drain(..split - overlap);
            }
        }
        files.insert(0, (name, write(&entries)));
    }
    files
}

fn damaged(run: &Run, _: Fault, random: &mut Random) -> Files {
    let (width, is_cut, has_journal) = (60 + random.below(100), random.below(2) == 0, random.below(2) == 0);
    let journal = EXPORTERS.iter().find(|exporter| exporter.name == "journalctl").unwrap();
    let file = |(name, entries): (String, Vec<Entry>)| {
        let text = if has_journal { journal.write(&entries) } else { plain(&entries) };
        (name, if is_cut { cut(&text, width, ">") } else { wrapped(&text, width) })
    };
    run.of_each_server().into_iter().map(file).collect()
}

/// Checks the property for this many seeds, or for `LOG_SEEDS`. Returns the percentage of cases in which no
/// verdict changed.
fn check(seeds: u64, change: fn(&Run, Fault, &mut Random) -> Files, reasons: &[&str]) -> u64 {
    let seeds = std::env::var("LOG_SEEDS").map_or(seeds, |seeds| seeds.parse().unwrap());
    let mut same = 0;
    for seed in 0..seeds {
        let random = &mut Random(KeyedRng::new(seed));
        let fault = random.pick(&[Fault::None, Fault::TwoLeaders, Fault::LostTerm, Fault::ClockStep]);
        let run = Run::random(random, fault);
        let before = outcomes(&read(
            &run.of_each_server().into_iter().map(|(name, entries)| (name, plain(&entries))).collect(),
        ));
        let files = change(&run, fault, random);
        let logs = read(&files);
        let (after, report) = (outcomes(&logs), logs.report());
        let texts: String = files.iter().flat_map(|(name, text)| [name, "\n", text]).collect();
        let case = format!("seed {seed}: {before} became {after}, {:?}\n{texts}", report.remarks);
        assert_eq!(
            before.contains(['B', '?']),
            matches!(fault, Fault::TwoLeaders | Fault::LostTerm),
            "{case}"
        );
        for ((old, new), verdict) in before.chars().zip(after.chars()).zip(&report.verdicts) {
            // A collector's finer stamps can prove that a clock was set back, where the server's own leave it
            // open.
            let is_settled = fault == Fault::ClockStep && verdict.property == "only-forward" && new == 'H';
            let has_reason = reasons.iter().any(|reason| verdict.sentence.contains(reason))
                || (report.parts.is_empty() && report.remarks.iter().any(|remark| remark.contains("cut")));
            assert!(
                old == new || is_settled || (verdict.sentence.starts_with("Cannot tell") && has_reason),
                "{} {case}",
                verdict.sentence
            );
        }
        assert!(report.servers.len() <= 3, "{:?} {case}", report.servers);
        for fact in logs.part().facts.iter().filter(|fact| !fact.inferred) {
            let line = logs.lines(fact.place.file as usize, fact.place.line, 1)[0];
            assert!(
                fact.term.is_none_or(|term| term > 400 && line.contains(&term.to_string())),
                "{line} {case}"
            );
        }
        same += u64::from(before == after);
    }
    println!("{same} of {seeds} cases keep all verdicts");
    100 * same / seeds
}

#[test]
fn merging_reversing_rotating_and_exporting_never_turn_a_verdict() {
    assert!(check(400, rearranged, &["order"]) >= 90);
}

#[test]
fn cutting_and_wrapping_never_turn_a_verdict() {
    assert!(check(200, damaged, &["cut off"]) >= 50);
}
