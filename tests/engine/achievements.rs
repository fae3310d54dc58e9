//! Tests of the achievements of free play. Each is recognised in the step in which it happens, once in a run,
//! and only if the user has acted.

use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::achievements::ACHIEVEMENTS;
use splitbrain::cluster::monitor::Lane;
use splitbrain::cluster::{Act, Config, MarkKind, Monitor};
use splitbrain::describe::describe_step;
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::{Input, Job, Program};
use splitbrain::scenario::Scenario;
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::{Target, Timeline};

/// S1 leads three servers, which have one entry.
const SERVERS: &str = "
servers 3
clients 1
latency 10 ms
disk 2 ms
election-timeout 1 s to 2 s
snapshot-near 512 bytes

fire S1 election
until S1 leads
put C1 x 1
until all logs are equal and log of S3 is 1
wait 100 ms
";

/// S3 hears S1 first, and S4 hears S2.
const FOUR: &str = "
servers 4
clients 0
seed 1

link S1 -> S4 takes 60 ms
link S2 -> S3 takes 60 ms
";

/// A worker has just begun with a map.
const JOB: &str = "
servers 1
clients 0
workers 2
seed 4
backup-after 500 ms
task-timeout 2 s

text one: the cat and the dog
text two: the dog and the bird
text three: the bird and the cat
submit word-count into 2
until a worker is busy
name BUSY a busy worker
";

/// A feat, a script that brings it about, and the step in which it happens.
struct Case(&'static str, &'static str, &'static str, &'static str);

const CASES: [Case; ACHIEVEMENTS.len()] = [
    Case("old-leader-steps-down", SERVERS, "fire S2 election\nwait 1 s", "S1 learned of term 2 from S2"),
    Case("two-leaders", SERVERS, "isolate S1\nwait 5 s", "S2 sends heartbeats"),
    Case(
        "five-seconds-without-a-leader",
        SERVERS,
        "crash S1 S2\nwait 10 s",
        "S3 timed out waiting for a leader",
    ),
    Case(
        "split-vote",
        FOUR,
        "wait 100 ms\nfire S1 election\nfire S2 election\nwait 1 s",
        "S3 timed out waiting for a leader",
    ),
    Case(
        "majority-is-back",
        SERVERS,
        "crash S2 S3\nput C1 x 2\nwait 1 s\nrestart S2 S3\nwait 5 s",
        "“put x 2” is committed",
    ),
    Case(
        "overwritten-entry",
        SERVERS,
        "partition S1 C1 | S2 S3\nput C1 x 2\nwait 200 ms\npartition S1 | C1 S2 S3\nwait 5 s\nheal\nwait 500 ms",
        "S1 dropped conflicting entry 2",
    ),
    Case(
        "snapshot-for-a-follower",
        SERVERS,
        "crash S3\nload C1 every 15 ms over 3 keys\nuntil snapshot of S1 is at least 2\nrestart S3\nwait 1 s",
        "S3 installed S1's snapshot",
    ),
    Case(
        "sent-twice-executed-once",
        SERVERS,
        "cut S1 -> C1\nappend C1 x 2\nwait 10 s",
        "S2 has already executed C1's request 2",
    ),
    Case("job-survives-a-crash", JOB, "crash BUSY\nwait 20 s", "That was the last task: the job is done."),
    Case(
        "late-result",
        JOB,
        "pause BUSY\nuntil a reduce has begun\nresume BUSY\nwait 5 s",
        "which was already complete",
    ),
    Case("backup-wins", JOB, "slow BUSY by 1 s\nwait 20 s", "W2 finished map 0"),
    Case("broken-property", SERVERS, "wipe S2\nrestart S2\nwait 1 s", "S2 was restarted"),
];

fn run(Case(name, head, script, _): &Case) -> Timeline<Monitor> {
    let breaks = if *name == "broken-property" { "breaks only-forward restarts-from-disk" } else { "" };
    let text = format!("title {name}\npaper §5\n{breaks}\n{head}\n{script}\n");
    let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
    scenario.run().unwrap_or_else(|failure| panic!("{name}: {failure}")).timeline
}

/// The feats of a run up to this moment, by name, with their steps.
fn earned(run: &Timeline<Monitor>) -> Vec<(&'static str, u64)> {
    run.system()
        .achievements()
        .iter()
        .filter_map(|(achievement, told)| Some((achievement.name, told?.step)))
        .collect()
}

fn step_of(name: &str, run: &Timeline<Monitor>) -> u64 {
    let found = earned(run).into_iter().find(|(achievement, _)| *achievement == name);
    found.unwrap_or_else(|| panic!("{name} was not recognised, only {:?}", earned(run))).1
}

#[test]
fn each_achievement_is_told_once_in_the_step_in_which_it_happens() {
    for (case, achievement) in CASES.iter().zip(&ACHIEVEMENTS) {
        assert_eq!(case.0, achievement.name);
        let run = run(case);
        let step = step_of(achievement.name, &run);
        let told = describe_step(&run.step_at(step).expect("it happened"), run.system().roster()).text;
        assert!(told.contains(case.3), "{}: {told}", achievement.name);
        let marks = run.marks().filter(|mark| mark.kind == MarkKind::Achievement(achievement.sentence));
        assert_eq!(marks.map(|mark| mark.step).collect::<Vec<_>>(), [step], "{}", achievement.name);
    }
}

#[test]
fn a_seek_a_step_back_and_a_branch_know_the_achievements_of_their_moment() {
    for case in &CASES {
        let mut run = run(case);
        let (end, all, step) = (run.now(), earned(&run), step_of(case.0, &run));
        let at = run.step_at(step).expect("it happened").at;
        run.seek(Target { at, step: Some(step) }, &mut || true);
        assert_eq!(step_of(case.0, &run), step);
        run.step_back();
        assert!(earned(&run).iter().all(|(achievement, _)| *achievement != case.0), "{}", case.0);
        run.seek(Target { at: end.at, step: Some(end.step) }, &mut || true);
        assert_eq!(earned(&run), all);
        // On another branch nothing has happened yet.
        run.seek(Target { at: Time(1_000), step: None }, &mut || true);
        run.act(Fault::Heal).expect("links can always be opened");
        assert_eq!((run.branches().count(), earned(&run)), (2, Vec::new()));
        assert!(run.marks().all(|mark| !matches!(mark.kind, MarkKind::Achievement(_))));
    }
}

#[test]
fn what_happens_by_itself_is_nobodys_achievement() {
    let mut elections = 0;
    for seed in 0..crate::scaled(100) {
        let lossy = Config { loss: 250, backup_after: Some(Span::millis(200)), seed, ..Config::default() };
        let mut run = Timeline::<Monitor>::open(lossy).expect("the config is sound");
        let inputs = ["a b", "b c"].map(|text| Input::new(text, text));
        run.act(Act::Submit { job: Job::new(Program::WordCount, 2, inputs) })
            .expect("a job can be submitted");
        let client = NodeId(5);
        run.act(Act::Put { client, key: "x".into(), value: "1".into() }).expect("a client can put a key");
        while run.step(Time(8_000_000)) {}
        elections += run.marks().filter(|mark| matches!(mark.kind, MarkKind::Role(Lane::Leader, _))).count();
        assert_eq!(earned(&run), [], "seed {seed}");
    }
    assert!(elections > crate::scaled(120), "leaders were replaced without a fault: {elections}");
}

#[test]
fn a_run_in_which_a_rule_was_off_has_no_achievements() {
    let Case(name, head, script, _) = CASES[0];
    let script = format!("rule fast-backup off\nrule fast-backup on\n{script}");
    let text = format!("title {name}\npaper §5\n{head}\n{script}\n");
    let telling = Scenario::parse(&text).expect("it is well formed").run().expect("it runs");
    assert_eq!(earned(&telling.timeline), []);
}
