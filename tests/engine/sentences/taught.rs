//! What the headline says in the situations that are taught most.

use super::steady_load;
use splitbrain::base::time::Span;
use splitbrain::cluster::config::MapReduce;
use splitbrain::cluster::roster::{leader, server};
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::describe::{Focus, Headline, HeadlineKind, describe_step, headline, headline_for};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::Service;
use splitbrain::protocols::kv::server::Reads;
use splitbrain::protocols::mapreduce::job::{Input, Job};
use splitbrain::protocols::mapreduce::{MapOutput, Phase, Program, TaskId};
use splitbrain::scenario::Scenario;
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::Timeline;

struct Lab(Timeline<Monitor>);

impl Lab {
    /// A cluster after two seconds, and its leader.
    fn open(config: Config) -> (Lab, NodeId) {
        let mut lab = Lab(
            Timeline::open(Config { workers: 0, seed: 5, ..config }).expect("the configuration is sound")
        );
        lab.play(2_000);
        let leader = leader(lab.0.world()).unwrap_or(NodeId(0));
        (lab, leader)
    }

    fn play(&mut self, millis: u64) -> Headline {
        let until = self.0.world().now() + Span::millis(millis);
        while self.0.step(until) {}
        headline(self.0.world(), self.0.system())
    }

    /// Plays for some time, and returns each headline once, with its kind.
    fn watch(&mut self, millis: u64) -> Vec<(String, HeadlineKind)> {
        let mut narration = Vec::new();
        for _ in 0..=millis {
            let (headline, kind) = headline_for(self.0.world(), self.0.system(), None);
            narration.push((headline.text, kind));
            self.play(1);
        }
        narration.dedup();
        narration
    }

    /// A cluster with three workers and no servers, which has just been given a job.
    fn with_job() -> Lab {
        Lab::with_job_in(Config::default())
    }

    fn with_job_in(config: Config) -> Lab {
        let config = Config { servers: 0, clients: 0, workers: 3, ..config };
        let mut lab = Lab(Timeline::open(config).expect("a cluster for jobs needs no servers"));
        let narration = lab.play(2_000);
        assert_eq!(
            (&*narration.text, &*narration.hint),
            (
                "The workers are waiting for a job.",
                "Try this: run a job, and crash a worker while it has a task."
            )
        );
        let inputs = (0..6).map(|i| Input::new(&format!("text-{i}"), &"some words ".repeat(10_000)));
        lab.act(Act::Submit { job: Job::new(Program::WordCount, 2, inputs) });
        lab
    }

    /// Plays until the headline begins with these words.
    fn play_until(&mut self, words: &str) -> Headline {
        let narration = (0..6_000).map(|_| self.play(10)).find(|narration| narration.text.starts_with(words));
        narration.unwrap_or_else(|| panic!("no headline begins with {words:?}"))
    }

    fn named(&self, name: &str) -> NodeId {
        self.0.system().roster().named(name).expect("there is such a node")
    }

    fn act(&mut self, act: impl Into<Act>) {
        self.0.act(act).expect("it is possible");
    }

    fn put(&mut self, key: &str) {
        self.act(Act::Put { client: NodeId(5), key: key.into(), value: "1".into() });
    }
}

#[test]
fn an_isolated_leader_only_thinks_that_it_leads_and_the_others_need_no_help() {
    let patient = (Span::millis(600), Span::millis(900));
    let (mut lab, node) = Lab::open(Config { election_timeout: patient, ..Config::default() });
    lab.act(Fault::Isolate { node });
    assert_eq!(lab.play(1).hint, "Wait: the others will elect a leader.");
    let narration = lab.play(260);
    assert!(
        narration.text.ends_with("still thinks it is leader, but cannot reach a majority."),
        "{narration:?}"
    );
}

#[test]
fn after_all_servers_restarted_what_was_committed_is_said_to_be() {
    let (mut lab, _) = Lab::open(Config::default());
    lab.put("x");
    lab.play(1_000);
    (0..5).map(NodeId).for_each(|node| lab.act(Fault::Crash { node }));
    (0..5).map(NodeId).for_each(|node| lab.act(Fault::Restart { node }));
    let narration = lab.play(3_000);
    assert!(narration.text.starts_with("“put x 1” is committed, but S"), "{narration:?}");
    assert!(narration.hint.ends_with("To see that, put a key."), "{narration:?}");
    lab.put("y");
    let narration = lab.play(1_000);
    assert!(narration.text.contains("Its heartbeats keep the others"), "{narration:?}");
}

#[test]
fn an_action_without_effect_says_why() {
    let (mut lab, leader) = Lab::open(Config { reads: Reads::Lease, ..Config::default() });
    let node = NodeId((leader.0 + 1) % 5);
    lab.act(Fault::Fire { node, timer: "election".into() });
    let narration = lab.play(1).text;
    assert!(
        narration.ends_with(
            "election timer fired, but it heard from the leader too recently to start an election."
        ),
        "{narration}"
    );
    lab.play(500);
    lab.act(Fault::Heal);
    assert_eq!(lab.play(1).text, "Nothing changed: every link is open already.");
    lab.act(Act::Transfer { node, to: leader });
    assert!(lab.play(1).text.ends_with(", but only the leader can do that."));
}

#[test]
fn a_partition_with_one_side_is_not_called_a_split() {
    let side = [0, 1, 2, 4].map(NodeId).to_vec();
    // The tests of lab 2 reconnect a server with the first, and those of lab 3 can draw the second.
    for groups in [vec![side.clone()], vec![Vec::new(), side]] {
        let (mut lab, _) = Lab::open(Config::default());
        lab.act(Fault::Isolate { node: NodeId(4) });
        lab.act(Fault::Partition { groups: groups.clone() });
        assert_eq!(lab.play(0).text, "The links among S1 S2 S3 S5 were opened.");
        lab.act(Fault::Partition { groups });
        assert_eq!(lab.play(0).text, "Nothing changed: these nodes are connected already.");
    }
}

#[test]
fn a_split_vote_is_told_as_soon_as_nobody_can_win() {
    let (mut lab, leader) = Lab::open(Config::default());
    lab.act(Fault::Crash { node: leader });
    for node in (0..5).map(NodeId).filter(|&node| node != leader).take(3) {
        lab.act(Fault::Fire { node, timer: "election".into() });
    }
    let narration = lab.play(40).text;
    assert!(
        narration.starts_with("Split vote in term ") && narration.ends_with("No candidate has a majority."),
        "{narration}"
    );
}

#[test]
fn a_cluster_without_servers_lacks_no_majority() {
    let others = [("participant".into(), 3)].into();
    let (mut lab, _) = Lab::open(Config { servers: 0, clients: 0, others, ..Config::default() });
    assert_eq!(lab.play(1_000).text, "Nothing is happening right now.");
}

#[test]
fn while_the_members_change_both_majorities_are_named() {
    let (mut lab, node) = Lab::open(Config { spares: 3, clients: 0, ..Config::default() });
    // Long enough on the way for the headline to have told what was done.
    let latency = Some((Span::millis(140), Span::millis(140)));
    let (from, to, loss, duplication, reordering) = (None, None, None, None, None);
    lab.act(Fault::Quality { from, to, latency, loss, duplication, reordering });
    lab.act(Act::Members { node, voters: [5, 6, 7].map(NodeId).to_vec(), single: false });
    let mut narration = (0..200).map(|_| lab.play(10).text);
    assert!(
        narration
            .any(|text| text.starts_with("Membership is changing: ") && text.ends_with("and 2 of S6 S7 S8."))
    );
}

#[test]
fn a_rule_that_is_off_is_told_in_words() {
    let (mut lab, _) = Lab::open(Config::default());
    lab.act(Act::Rule { rule: "entries-persisted".into(), on: false });
    assert_eq!(
        lab.play(0).text,
        "The rule “Entries persisted” is off. It required that a server saves new entries before it acknowledges them."
    );
    lab.act(Act::Rule { rule: "reads-through-the-log".into(), on: false });
    assert!(lab.play(0).text.starts_with("The rule “No local reads” is off. It required that a read goes"));
    lab.act(Act::Rule { rule: "entries-persisted".into(), on: true });
    assert_eq!(lab.play(0).text, "The rule “Entries persisted” is on again.");
}

#[test]
fn a_slow_worker_does_not_mix_up_its_speed_and_the_rules() {
    let mut lab = Lab::with_job();
    let node = lab.named("W3");
    lab.act(Act::Speed { node, percent: 10 });
    lab.act(Act::Rule { rule: "atomic-rename".into(), on: false });
    assert!(lab.play(0).text.starts_with("The rule “Atomic rename” is off."));
    lab.act(Act::Speed { node, percent: 100 });
    assert_eq!(lab.play(0).text, "W3 works at its usual speed again.");
}

fn has(narration: &[(String, HeadlineKind)], text: &str, kind: HeadlineKind) -> bool {
    narration.iter().any(|one| one.0.contains(text) && one.1 == kind)
}

#[test]
fn a_put_is_told_from_its_commit_to_its_answer() {
    let (mut lab, _) = Lab::open(Config::default());
    lab.put("x");
    let narration = lab.watch(400);
    let places = ["“put x 1” is committed", "C1's “put x 1” is done."]
        .map(|text| narration.iter().position(|one| one.0.starts_with(text)));
    assert!(places[0].is_some() && places.is_sorted(), "{narration:#?}");
}

#[test]
fn a_lost_answer_a_time_out_and_a_duplicate_are_decisive() {
    let (mut lab, node) = Lab::open(Config { servers: 3, ..Config::default() });
    lab.act(Act::Append { client: NodeId(3), key: "x".into(), value: "b".into() });
    while lab.0.system().applied_log().last_index() == 0 {
        lab.play(1);
    }
    lab.act(Fault::Isolate { node });
    let narration = lab.watch(4_000);
    for text in [
        "answer to C1's “append x b” is lost.",
        "C1's “append x b” timed out",
        "C1's append is in the log twice, and takes effect once.",
    ] {
        assert!(has(&narration, text, HeadlineKind::Decisive), "{text}: {narration:#?}");
    }
}

#[test]
fn a_healed_network_gives_way_to_the_snapshot_that_follows() {
    let (mut lab, leader) = Lab::open(Config::default());
    // The client asks S1 first, and the follower's election timer must not run out.
    lab.act(Fault::Isolate { node: NodeId(if leader == NodeId(1) { 2 } else { 1 }) });
    lab.put("x");
    lab.play(120);
    lab.act(Act::TakeSnapshot { node: leader });
    assert!(has(
        &lab.watch(0),
        "took a snapshot, and dropped its log up to entry 1.",
        HeadlineKind::Decisive
    ));
    lab.act(Fault::Heal);
    let narration = lab.watch(300);
    assert!(has(&narration, "'s snapshot up to entry 1.", HeadlineKind::Decisive), "{narration:#?}");
    assert_eq!(narration.iter().filter(|one| one.0 == "The network healed.").count(), 1, "{narration:#?}");
}

#[test]
fn a_deposed_leader_cannot_answer_a_read_unless_it_reads_locally_and_then_the_read_is_stale() {
    for reads in [Reads::Log, Reads::ReadIndex, Reads::Lease, Reads::Local] {
        let (mut lab, old) = Lab::open(Config { reads, ..Config::default() });
        // After this put the first client asks the old leader first.
        lab.put("x");
        lab.play(500);
        let others = (0..7).map(NodeId).filter(|node| ![old, NodeId(5)].contains(node)).collect();
        lab.act(Fault::Partition { groups: vec![vec![old, NodeId(5)], others] });
        lab.act(Act::Put { client: NodeId(6), key: "x".into(), value: "2".into() });
        lab.play(4_000);
        lab.act(Act::Get { client: NodeId(5), key: "x".into() });
        let narration = lab.watch(100);
        let (text, kind) = match reads {
            Reads::Local => (
                "A stale read: C1's “get x” returned 1, which was already out of date.",
                HeadlineKind::Violation,
            ),
            _ => ("cannot answer C1's “get x”: it cannot reach a majority.", HeadlineKind::Decisive),
        };
        assert!(has(&narration, text, kind), "{reads:?}: {narration:#?}");
    }
}

#[test]
fn under_a_load_the_headline_stands_still() {
    let (mut lab, _) = Lab::open(Config::default());
    lab.act(steady_load(NodeId(5), Span::millis(20)));
    lab.play(500);
    let narration = lab.watch(2_000);
    assert!(
        narration.len() == 1
            && has(&narration, " and is serving steady traffic from C1.", HeadlineKind::State),
        "{narration:#?}"
    );
}

#[test]
fn a_suggestion_goes_away_once_it_is_followed() {
    let hint = |lab: &Lab| headline_for(lab.0.world(), lab.0.system(), Some(Focus::Raft)).0.hint;
    let (mut lab, node) = Lab::open(Config::default());
    assert!(hint(&lab).ends_with("Or send a command."));
    lab.put("x");
    assert!(hint(&lab).starts_with("An entry is committed once"));
    lab.play(1_000);
    assert!(hint(&lab).ends_with("watch an election."));
    lab.act(Fault::Crash { node });
    lab.act(Fault::Restart { node });
    lab.put("y");
    lab.play(5_000);
    assert!(!hint(&lab).contains("Try this"));
}

#[test]
fn the_hint_suits_the_chosen_system() {
    let hint = |lab: &Lab, focus| headline_for(lab.0.world(), lab.0.system(), Some(focus)).0.hint;
    let (mut lab, _) = Lab::open(Config::default());
    assert!(hint(&lab, Focus::Raft).contains("the leader, and watch an election"));
    assert!(hint(&lab, Focus::Kv).starts_with("Try this: put a key"));
    lab.put("x");
    lab.play(1_000);
    assert!(hint(&lab, Focus::Kv).ends_with("The retry takes effect once."));
    let (mut lab, _) = Lab::open(Config { service: Service::Versions, ..Config::default() });
    lab.act(Act::Get { client: NodeId(5), key: "x".into() });
    lab.play(1_000);
    assert!(hint(&lab, Focus::Kv).ends_with("cannot tell if its put took effect."));
    let lab = Lab(Timeline::open(Config::default()).unwrap());
    assert!(hint(&lab, Focus::MapReduce).starts_with("Try this: run a job"));
}

#[test]
fn a_job_is_told_by_its_phases_and_by_what_it_waits_for() {
    let mut lab = Lab::with_job();
    let worker = lab.named("W1");
    while lab.0.system().attempts().iter().next().is_none() {
        lab.play(1);
    }
    lab.play(100);
    lab.act(Fault::Crash { node: worker });
    let mut narration = lab.watch(5_000);
    assert_eq!(
        lab.play(0).hint,
        "The coordinator cannot see a crash, so it waits up to 10 s. Only one attempt counts, so nothing is counted twice."
    );
    narration.extend(lab.watch(20_000));
    assert!(has(&narration, "timed out on W1", HeadlineKind::Decisive), "{narration:#?}");
    for phase in
        ["Map phase: ", ": its worker, W1, is down.", "Shuffle and reduce phase: ", "The job is done."]
    {
        assert!(has(&narration, phase, HeadlineKind::State), "{phase}: {narration:#?}");
    }
    assert!(narration.iter().all(|one| one.1 != HeadlineKind::Step), "{narration:#?}");
    assert!(lab.0.system().verdicts().violations().is_empty());
}

#[test]
fn a_task_that_runs_again_is_told_with_its_reason() {
    let mut lab = Lab::with_job();
    lab.play_until("Map phase: 3 of 6");
    lab.play(100);
    lab.act(Fault::Crash { node: lab.named("W1") });
    let narration = lab.play_until("After a timeout, W");
    assert!(
        !narration.text.contains("W1") && narration.hint.ends_with("so nothing is counted twice."),
        "{narration:?}"
    );
    assert!(lab.play_until("Shuffle and reduce phase").hint.starts_with("In the shuffle"));
    lab.play_until("The job is done.");
    let (narration, _) = headline_for(lab.0.world(), lab.0.system(), Some(Focus::MapReduce));
    assert!(narration.hint.starts_with("Try this: follow a key"), "{narration:?}");

    let mut lab = Lab::with_job_in(Config { backup_after: Some(Span::secs(1)), ..Config::default() });
    lab.act(Act::Speed { node: lab.named("W2"), percent: 5 });
    let narration = lab.play_until("A backup task on W");
    assert!(
        narration.text.contains(" races W2 for map ") && narration.hint.contains("straggler"),
        "{narration:?}"
    );

    let mut lab = Lab::with_job_in(Config { intermediate: MapOutput::Local, ..Config::default() });
    lab.play_until("Shuffle and reduce phase");
    lab.act(Fault::Crash { node: lab.named("W3") });
    let narration = lab.play_until("The output of map ");
    assert!(
        narration.text.contains(" on W3 was lost") && narration.hint.starts_with("Map output stays"),
        "{narration:?}"
    );
}

#[test]
fn a_job_as_in_the_paper_is_told_with_its_pings_and_its_early_shuffle() {
    let mut lab = Lab::with_job_in(Config { map_reduce: MapReduce::Paper, ..Config::default() });
    assert!(lab.play_until("Map phase: 0 of 6").hint.starts_with("A worker runs one map and one reduce"));
    lab.play_until("Map phase: 3 of 6");
    assert!(lab.play(100).hint.starts_with("Reduce tasks already fetch"));
    lab.act(Fault::Crash { node: lab.named("W1") });
    assert!(lab.play(100).hint.starts_with("The coordinator pings its workers"));
    let narration = lab.play_until("The coordinator marks W1 as failed");
    assert!(narration.hint.ends_with("all maps of a failed worker run again."), "{narration:?}");
    lab.play_until("The job is done.");
}

#[test]
fn the_hint_of_a_job_names_the_node_that_is_missing() {
    let mut lab = Lab::with_job();
    lab.play(100);
    let mut after = |fault: fn(NodeId) -> Fault, names: &[&str]| {
        names.iter().for_each(|name| lab.act(fault(lab.named(name))));
        let narration = lab.play(300);
        [narration.text, narration.hint]
    };
    let (crash, restart) = (|node| Fault::Crash { node }, |node| Fault::Restart { node });
    assert!(after(crash, &["store"])[1].starts_with("Restart the storage"));
    after(restart, &["store"]);
    assert!(after(crash, &["W1", "W2"])[1].starts_with("A worker runs one task at a time"));
    assert_eq!(
        after(crash, &["coordinator"]),
        [
            "The coordinator is down, so no worker gets a task.",
            "Restart the coordinator: no job runs without it."
        ]
    );
    assert_eq!(
        after(restart, &["coordinator"]),
        ["The job was lost when its coordinator crashed.", "Try this: run a job."]
    );
    assert_eq!(after(crash, &["W3"])[1], "Restart a worker: no task runs without one.");
}

/// Returns the headline and the hint at the end of a story, after the news of its last action.
fn after(lines: &str) -> (String, String) {
    let story = format!("title A\nservers 3\nworkers 2\n{lines}");
    let mut lab = Lab(Scenario::parse(&story).unwrap().run().unwrap().timeline);
    let narration = (0..300)
        .map(|_| lab.play(10))
        .find(|narration| narration.step.is_none() && narration.text.contains(" waiting"));
    narration.map(|narration| (narration.text, narration.hint)).unwrap_or_default()
}

#[test]
fn after_a_heal_the_overwritten_entries_of_the_old_leader_are_told_for_long_enough() {
    for (servers, faults, expected) in [
        (
            3,
            "partition S1 C1 | S2 S3 C2\nput C1 x 1",
            "Entry 2 of term 1 (C1's “put x 1”) is overwritten on S1.",
        ),
        (
            5,
            "partition S1 S3 C1 C3 | S2 S4 S5 C2\nput C1 x 1\nput C3 z 1",
            "Entries 2 to 3 of term 1 are overwritten on S1 and S3.",
        ),
    ] {
        let story = format!(
            "title A\nservers {servers}\nclients 3\nfire S1 election\nuntil S1 leads\nput C1 x 0\nuntil not C1 waits\n\
             {faults}\nwait 30 ms\nfire S2 election\nuntil S2 leads\nput C2 y 1\nuntil not C2 waits\nheal"
        );
        let mut lab = Lab(Scenario::parse(&story).unwrap().run().unwrap().timeline);
        let narration: Vec<Headline> =
            (0..1_000).map(|_| lab.play(1)).filter(|narration| narration.text == expected).collect();
        // The page slows down to stretch 45 ms over the time for reading.
        assert!(narration.len() >= 50, "{expected} was shown for {} ms", narration.len());
        assert_eq!(
            narration[0].hint,
            "S2 leads term 2, and its log wins. Only committed entries are safe from this."
        );
    }
}

#[test]
fn a_job_that_cannot_go_on_says_what_it_waits_for() {
    let any_worker = "a worker that is running and can reach the coordinator and the storage";
    for (faults, what, hint) in [
        ("pause store", "the storage, which is paused", "To end the wait, resume the storage."),
        (
            "stall store",
            "the storage, which has a stalled disk",
            "To end the wait, resume the storage's disk.",
        ),
        ("isolate store", "the storage, which cannot be reached", "To end the wait, heal the network."),
        (
            "isolate coordinator",
            "the coordinator, which cannot be reached",
            "To end the wait, heal the network.",
        ),
        ("pause W1\ncrash W2", any_worker, "To end the wait, resume W1."),
        ("crash W1 W2", any_worker, "Restart a worker: no task runs without one."),
    ] {
        let narration = after(&format!(
            "text a: the whale\nwait 1 s\nsubmit word-count into 1\nuntil a worker is busy\n{faults}"
        ));
        assert_eq!(narration, (format!("The job is waiting for {what}."), hint.into()), "{faults}");
    }
}

#[test]
fn the_storage_is_not_said_to_be_loading_while_nothing_is_loaded() {
    for fault in ["links lose 1000", "slow store by 30 s"] {
        let (text, _) =
            after(&format!("text a: the whale\nwait 1 s\n{fault}\nsubmit word-count into 1\nwait 5 s"));
        assert_eq!(text, "The job is waiting for its input: no file was loaded for 5 s.", "{fault}");
    }
}

#[test]
fn the_headline_names_both_sides_of_a_cut_between_workers() {
    let texts: String = (0..15).map(|map| format!("text f{map}: a b c d e f g h{map}\n")).collect();
    for (settings, cut, sides) in [
        (
            "workers 3\nintermediate local",
            "W1 <-> W2 W3",
            "W1, which could not exchange map output with W2 and W3.",
        ),
        (
            "workers 5\nmapreduce paper",
            "W4 W5 <-> W1 W2 W3",
            "W4 and W5, which could not exchange map output with W",
        ),
    ] {
        let story =
            format!("title A\nservers 0\nclients 0\n{settings}\n{texts}cut {cut}\nsubmit word-count into 4");
        let mut lab = Lab(Scenario::parse(&story).unwrap().run().unwrap().timeline);
        let narration: Vec<Headline> = (0..3_000).map(|_| lab.play(10)).collect();

        let about_cut = narration.iter().find(|narration| narration.text.contains(sides)).expect(sides);
        assert!(about_cut.hint.starts_with("An excluded worker gets no tasks"), "{about_cut:?}");
        assert_eq!(narration.last().unwrap().text, "The job is done.");
    }
}

#[test]
fn a_job_that_the_coordinator_in_charge_does_not_have_is_not_forgotten() {
    let (text, _) = after(
        "coordinator replicated\ntext a: the whale\nwait 2 s\nisolate coordinator\nuntil standby noted took-over\n\
         submit word-count into 1\nuntil a worker is busy\ncrash standby\nheal",
    );
    assert_eq!(text, "The job is waiting for a coordinator to take it over.");
}

#[test]
fn a_request_that_cannot_go_on_says_what_it_waits_for() {
    let start = "fire S1 election\nuntil S1 leads\nput C1 x 1";
    for (lines, what) in [
        (format!("{start}\nisolate C1"), "S1, which cannot be reached"),
        (format!("{start}\npause C1"), "C1, which is paused"),
        (
            format!("without retry-until-answered\n{start}\nisolate C1\nwait 100 ms\nheal"),
            "an answer from S1",
        ),
    ] {
        assert_eq!(after(&lines).0, format!("C1's “put x 1” is waiting for {what}."));
    }
}

#[test]
fn requests_without_an_answer_are_said_to_wait_under_either_load() {
    let lost_replies = "link S2 -> S1 loses 1000\nlink S3 -> S1 loses 1000";
    let no_commit = "S1 has committed nothing for 2";
    for (fault, what, hint) in [
        ("isolate C1", "S1, which cannot be reached.", "To end the wait, heal the network."),
        ("pause C1", "C1, which is paused.", "To end the wait, resume C1."),
        (lost_replies, "S1 to commit entry ", no_commit),
        ("slow S1 by 30 s", "S1 to commit entry ", no_commit),
    ] {
        let start = "fire S1 election\nuntil S1 leads";
        let (text, said_hint) =
            after(&format!("{start}\nconcurrent C1 10 puts\nwait 1 s\n{fault}\nwait 22 s"));
        assert!(text.starts_with("No answer for 2"), "{fault}: {text}");
        assert!(text.contains(&format!(" s: C1's requests are waiting for {what}")), "{fault}: {text}");
        assert!(said_hint.starts_with(hint), "{fault}: {said_hint}");

        let load = "load C1 every 20 ms over 5 keys\nwait 1 s\nuntil not C1 waits\nuntil C1 waits";
        let (text, _) = after(&format!("{start}\n{load}\n{fault}\nwait 22 s"));
        assert!(text.starts_with("C1's “") && text.contains("” is waiting for "), "{fault}: {text}");
    }
}

#[test]
fn a_change_of_the_members_that_cannot_begin_says_what_it_waits_for() {
    let start = "spares 1\nfire S1 election\nuntil S1 leads\nload C1 every 20 ms over 5 keys\nwait 500 ms";
    let rule = "A new server gets a vote once it has all committed entries, \
        or after ten rounds of catching up if the last took under 600 ms.";
    for (settings, lines, what, hint) in [
        ("", "crash S4\nadd S4 by S1", "S4, which is down.", "To end the wait, restart S4."),
        (
            "",
            "isolate S4\nadd S4 by S1",
            "S4, which cannot be reached.",
            "To end the wait, heal the network.",
        ),
        ("", "slow S4 by 2 s\nadd S4 by S1", "S4, which has acknowledged 0 of ", rule),
        ("", "slow S4 by 800 ms\nadd S4 by S1\nwait 30 s", "S4, which needed ", rule),
        (
            "snapshot-near 256 bytes\nchunks-of 1 bytes",
            "add S4 by S1",
            "S4, which is receiving a snapshot.",
            rule,
        ),
    ] {
        let narration = after(&format!("{settings}\n{start}\n{lines}"));
        assert!(
            narration.0.starts_with(&format!("The membership change is waiting for {what}")),
            "{narration:?}"
        );
        assert_eq!(narration.1, hint);
    }
}

#[test]
fn a_failed_job_names_the_task_that_failed() {
    let mut lab = Lab::with_job();
    assert_eq!(lab.play(30_000).text, "The job is done.");
    // The built-in programs fail on a record with a replacement character.
    let inputs = [Input::new("whole", "the cat"), Input::new("torn", "the \u{fffd} dog")];
    lab.act(Act::Submit { job: Job::new(Program::WordCount, 1, inputs) });
    let narration = lab.play(30_000);
    let task = TaskId { phase: Phase::Map, number: 1 };
    assert_eq!(narration.text, format!("The job failed: {task} failed too often."));
    assert!(narration.hint.starts_with("Try this: run a job"), "{narration:?}");
}

#[test]
fn a_crash_replaces_the_news_of_an_election_at_once() {
    let mut lab = Lab(Timeline::open(Config::default()).unwrap());
    while leader(lab.0.world()).is_none() {
        lab.play(1);
    }
    lab.act(Fault::Crash { node: leader(lab.0.world()).unwrap() });
    assert!(lab.play(0).text.contains("crashed"));
}

#[test]
fn a_fault_that_hits_several_nodes_at_once_names_them_all() {
    let (mut lab, _) = Lab::open(Config::default());
    (0..5).map(NodeId).for_each(|node| lab.act(Fault::Crash { node }));
    assert_eq!(lab.play(1).text, "All 5 servers crashed.");
    (0..3).map(NodeId).for_each(|node| lab.act(Fault::Restart { node }));
    assert_eq!(lab.play(1).text, "S1, S2 and S3 were restarted: they have only what was on disk.");
    lab.act(Fault::Restart { node: NodeId(3) });
    assert_eq!(lab.play(1).text, "S4 was restarted: it has only what was on disk.");
    lab.act(Fault::Restart { node: NodeId(4) });
    (0..7).map(NodeId).for_each(|node| lab.act(Fault::Pause { node }));
    assert_eq!(lab.play(1).text, "7 nodes were paused.");
}

#[test]
fn a_read_after_a_repeated_append_is_compared_with_a_correct_store() {
    let (mut lab, node) =
        Lab::open(Config { without: vec!["duplicate-detection".into()], ..Config::default() });
    let client = lab.named("C1");
    lab.act(Act::Append { client, key: "x".into(), value: "b".into() });
    while lab.0.system().applied_log().last_index() == 0 {
        lab.play(1);
    }
    lab.act(Fault::Isolate { node });
    lab.play(5_000);
    lab.act(Act::Get { client, key: "x".into() });
    let text = r#"Get x returned "bb", but a store that executes each write once has "b"."#;
    let narration = lab.watch(500);
    assert!(has(&narration, text, HeadlineKind::Violation), "{narration:#?}");
}

#[test]
fn a_queued_operation_is_not_said_to_be_sent() {
    let (mut lab, node) = Lab::open(Config::default());
    lab.act(Fault::Crash { node });
    lab.put("a");
    assert_eq!(lab.play(0).text, "C1 sends “put a 1”.");
    lab.act(Act::Get { client: lab.named("C1"), key: "a".into() });
    assert_eq!(lab.play(0).text, "C1 queues “get a”: a client runs one operation at a time.");
}

#[test]
fn a_client_that_finds_the_new_leader_is_decisive() {
    let (mut lab, old) = Lab::open(Config::default());
    lab.put("x");
    lab.play(500);
    // The client will ask the next server, so the one before must win.
    lab.act(Fault::Crash { node: old });
    lab.act(Fault::Fire { node: NodeId((old.0 + 4) % 5), timer: "election".into() });
    lab.put("y");
    let narration = lab.watch(1_000);
    assert!(
        has(&narration, "“not the leader”, so C1 sends “put y 1” to S", HeadlineKind::Decisive),
        "{narration:#?}"
    );
}

#[test]
fn an_entry_that_a_heartbeat_overtakes_is_no_repair_of_a_log() {
    let mut lab = Lab(Timeline::open(Config { seed: 9, workers: 0, ..Config::default() }).unwrap());
    lab.play(1_000);
    lab.put("x");
    let until = lab.0.world().now() + Span::millis(100);
    let mut told = String::new();
    while lab.0.step(until) {
        told += &describe_step(lab.0.world().last_step(), lab.0.system().roster()).text;
    }
    assert!(told.contains("Entry 1 was delayed or lost on its way to S4, so S3 sends it again."), "{told}");
}

#[test]
fn elections_under_a_load_are_explained_and_batching_ends_them() {
    let under_load = |batching| {
        let config = Config { servers: 3, workers: 0, batching, ..Config::default() };
        let mut lab = Lab(Timeline::open(config).unwrap());
        lab.play(1_000);
        lab.act(Act::Concurrent { client: lab.named("C2"), requests: 1_000, writes: 1_000, value_bytes: 0 });
        lab
    };
    let blames_load = |narration: Headline| narration.hint.starts_with("The load causes elections");

    let mut lab = under_load(false);
    let narration = lab.play_until("S2 leads term 1, but is overloaded: ");
    assert!(narration.hint.starts_with("Each request is a disk write of its own"), "{narration:?}");
    assert!(blames_load(lab.play_until("S1 timed out: S2's heartbeats are stuck behind ")));
    let first_election = lab.0.world().now();
    assert!((0..100).all(|_| blames_load(lab.play(20))));
    lab.act(Act::Quiet { client: lab.named("C2") });
    assert!(!blames_load(lab.play(0)));

    let mut lab = under_load(false);
    lab.play(500);
    lab.act(Fault::Isolate { node: lab.named("S1") });
    assert!(!blames_load(lab.play_until("S1 timed out")));

    let mut lab = under_load(true);
    while lab.0.step(first_election) {}
    assert_eq!(lab.play(500).text, "S2 leads term 1 and is serving steady traffic from C2.");
}

#[test]
fn a_follower_that_lost_its_data_is_explained_until_a_new_leader_refills_it() {
    let node = NodeId(2);
    let wipe = (None, Fault::Wipe { node });
    let lying_disk = (Some(Fault::Lie { node }), Fault::Crash { node });
    for (preparation, loss) in [wipe, lying_disk] {
        let mut lab = Lab(Timeline::open(Config { workers: 0, seed: 4, ..Config::default() }).unwrap());
        let last_index = |lab: &Lab| server(lab.0.world(), node).unwrap().raft.log.last_index();
        lab.play(1);
        lab.act(Fault::Fire { node: NodeId(0), timer: "election".into() });
        lab.play(100);
        if let Some(fault) = preparation {
            lab.act(fault);
        }
        lab.put("x");
        lab.play(500);
        lab.act(loss);
        lab.act(Fault::Restart { node });
        lab.put("x");

        for millis in [1_000, 30, 30, 30, 30_000] {
            let narration = lab.play(millis);
            assert!(narration.text.starts_with("S1 does not refill S3: it never resends"), "{narration:?}");
            assert!(narration.hint.starts_with("Remove S3 and add a new server."), "{narration:?}");
        }
        assert_eq!(last_index(&lab), 0);

        lab.act(Fault::Crash { node: NodeId(0) });
        let narration = lab.play(3_000);
        assert_eq!(last_index(&lab), 2);
        assert!(!narration.text.contains("refill") && !narration.hint.contains("refill"), "{narration:?}");
    }
}

#[test]
fn a_majority_is_not_called_enough_while_the_leader_waits_for_all() {
    let (mut lab, leader) =
        Lab::open(Config { without: vec!["majority-is-enough".into()], ..Config::default() });
    assert!(!lab.play(1).hint.contains("waits for all"));
    lab.act(Fault::Crash { node: NodeId((leader.0 + 1) % 5) });
    assert!(lab.play(1_000).hint.contains("waits for all servers"));
}

#[test]
fn a_step_that_correct_runs_lack_is_told_as_it_happened() {
    for (story, sentence) in [
        ("rules/vote-for-equal-log", "S3 refused to vote for S2 in term 2: their logs are equal."),
        ("rules/send-only-as-leader", "and sends its entries with that term as it steps down."),
        ("rules/put-waits-for-answer", "C1's “put x new” returns without waiting for an answer."),
        ("rules/apply-only-committed", "S2 appended entry 1 from S1 and applied entry 1."),
        ("rules/reports-matched", "finished map 0, and the coordinator marks a reduce task as done."),
        ("raft/wiped-follower", "S1 ignored S3's rejection, which looks out of date."),
    ] {
        let path = format!("{}/../core/scenarios/{story}.txt", env!("CARGO_MANIFEST_DIR"));
        let text = std::fs::read_to_string(path).unwrap();
        // Every step is told, whichever topics the story has chosen.
        let text = text.replace("\ntell ", "\n# ").replacen(
            "\n\n",
            "\ntell election replication client mapreduce quiet\n",
            1,
        );
        let told = Scenario::parse(&text).unwrap().run().unwrap().text;
        assert!(told.contains(sentence), "{told}");
    }
}
