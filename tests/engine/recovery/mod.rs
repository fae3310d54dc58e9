//! Runs that must go on after their faults, and the revision with which saved runs keep their steps.

mod cut_workers;
mod floods;
mod lost_requests;

use splitbrain::base::time::Time;
use splitbrain::check::Property;
use splitbrain::cluster::config::Coordination;
use splitbrain::cluster::roster::server;
use splitbrain::cluster::{Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::Stage;
use splitbrain::scenario::Scenario;
use splitbrain::sim::timeline::{SavedRun, Timeline};

const FAR_BEHIND: &str = include_str!("never-catches-up.txt");

fn play(story: &str) -> Timeline<Monitor> {
    Scenario::parse(story).unwrap().run().unwrap_or_else(|failure| panic!("{failure}\n{story}")).timeline
}

/// Adds settings to the head of a story.
fn with(settings: &str, story: &str) -> String {
    story.replacen("\nservers", &format!("\n{settings}\nservers"), 1)
}

#[test]
fn a_job_ends_although_its_successor_has_left_a_deposed_coordinator_in_charge() {
    for story in [include_str!("deposed.txt"), include_str!("deposed-coordinator.txt")] {
        for design in ["mapreduce lab", "mapreduce paper"] {
            play(&with(design, story));
            play(&with(design, story).replace("restart standby\n", ""));
        }
    }
}

#[test]
fn a_report_of_an_unknown_job_deposes_a_coordinator_in_every_revision() {
    play(&with("revision 0", include_str!("deposed.txt")));
}

#[test]
fn a_job_stays_done_when_a_deposed_coordinator_goes_on_with_it() {
    let run = play(
        "title A\nservers 3\nworkers 2\ncoordinator replicated\ntext a: the whale\ntext b: the ship\nwait 2 s\n\
         submit word-count into 1\nuntil a worker is busy\npause coordinator\nwait 20 s\nresume coordinator\nwait 5 s",
    );
    assert_eq!(run.system().known_job(None).unwrap().stage, Stage::Done);
}

#[test]
fn a_worker_that_reuses_its_incarnation_gets_tasks_again() {
    for design in ["mapreduce lab", "mapreduce paper"] {
        play(&with(design, include_str!("worker-boots.txt")));
    }
}

#[test]
fn a_worker_that_hears_nothing_is_marked_as_failed_from_revision_3_on() {
    let cut = include_str!("deaf-worker.txt");
    for story in [cut, &cut.replace("cut coordinator", "hold coordinator")] {
        play(story);
        assert!(Scenario::parse(&with("revision 2", story)).unwrap().run().is_err(), "{story}");
    }
}

#[test]
fn a_repeated_report_does_not_complete_a_lost_map_from_revision_3_on() {
    let story = include_str!("repeated-report.txt");
    for design in ["mapreduce lab", "mapreduce paper"] {
        let story = with(design, story);
        play(&story);
        let failure = Scenario::parse(&with("revision 2", &story)).unwrap().run().err().unwrap().to_string();
        assert!(failure.contains("within 600 s"), "{failure}");
    }
}

/// Returns the story of the follower that is far behind, with a hundredth of its bytes and of its bandwidth.
fn far_behind_in_small(settings: &str) -> String {
    let lines = format!("bandwidth 10 Mbit/s\n{settings}\nbatching on");
    FAR_BEHIND.replace("batching on", &lines).replace("100 puts of 16000", "10 puts of 1600")
}

#[test]
fn a_follower_that_lacks_many_entries_catches_up() {
    play(FAR_BEHIND);
}

#[test]
fn a_removed_server_does_not_interrupt_the_transfer_of_a_snapshot() {
    play(include_str!("removed-server.txt"));
}

/// Plays a story that needs revision 2.
fn assert_fixed_in_revision_2(story: &str) {
    play(story);
    assert!(Scenario::parse(&with("revision 1", story)).unwrap().run().is_err(), "{story}");
}

#[test]
fn a_server_that_was_removed_after_the_snapshot_does_not_interrupt_its_transfer() {
    assert_fixed_in_revision_2(&include_str!("removed-after-snapshot.txt").replace("300 s", "30 s"));
}

#[test]
fn a_distant_or_slow_server_joins_under_load() {
    let story = include_str!("add-under-load.txt");
    play(story);
    for seed in 1..=5 {
        let concurrent = story.replace("load C1 every 10 ms over 5 keys", "concurrent C1 10 puts");
        play(&with(&format!("seed {seed}"), &concurrent));
    }
    let near = story.replace("preset five-regions\n", "").replace("every 10 ms", "every 100 ms");
    play(&near.replace("wait 2 s", "slow S4 by 200 ms"));
}

#[test]
fn retries_do_not_block_a_healed_cluster() {
    let story = include_str!("retries-clog.txt");
    assert_fixed_in_revision_2(story);

    // Four clients can fill the ports of all servers, even with one copy of each request for each server.
    let for_each_client =
        |line: &str| (1..=4).map(|client| line.replace("C1", &format!("C{client}"))).collect::<String>();
    let load = "concurrent C1 100 puts of 2000 bytes\n";
    let crowded =
        story.replace(load, &for_each_client(load)).replace("quiet C1\n", &for_each_client("quiet C1\n"));
    play(&with("clients 4", &crowded));
}

#[test]
fn replies_to_retries_do_not_pile_up() {
    let appends = format!("append C1 x {}\n", "v".repeat(5_000)).repeat(20);
    let gets = "get C1 x\n".repeat(20);
    assert_fixed_in_revision_2(&format!(
        "title A\nservers 3\nbandwidth 100 kB/s\n{appends}until not C1 waits within 60 s\n{gets}until not C1 waits within 90 s"
    ));
}

#[test]
fn entries_for_a_slow_follower_do_not_block_its_link() {
    assert_fixed_in_revision_2(include_str!("slow-link.txt"));
}

#[test]
fn a_reduce_task_waits_until_the_loss_of_its_input_is_stored() {
    let attempts = |revision: u32| {
        let run = play(&with(&format!("revision {revision}"), include_str!("lost-output.txt")));
        run.system().known_job(None).unwrap().reduces.get(&0).unwrap().attempts
    };
    assert!(attempts(1) > 20 && attempts(2) <= 3, "{} and {}", attempts(1), attempts(2));
}

#[test]
fn a_follower_that_catches_up_steadily_is_not_late() {
    play(include_str!("slow-but-steady.txt"));
}

#[test]
fn a_follower_that_lacks_a_large_snapshot_catches_up() {
    let story = far_behind_in_small("snapshot-near 100000 bytes");
    let puts: String = (0..60).map(|key| format!("put C1 k{key} {}\n", "v".repeat(16_000))).collect();
    let story = story.replace("quiet C1\nwait 1 s", &format!("quiet C1\n{puts}wait 5 s"));
    let run = play(&story);
    assert!(server(run.world(), NodeId(2)).unwrap().raft.snapshot.as_ref().unwrap().data.len() > 800_000);
    assert!(Scenario::parse(&with("revision 0", &story)).unwrap().run().is_err());
}

#[test]
fn elections_do_not_extend_the_time_of_a_follower_that_makes_no_progress() {
    let is_late = |revision: u32| {
        let story = far_behind_in_small(&format!("revision {revision}\njudge followers-in-time"));
        let mut run = play(&story[..story.find("until log of S3").unwrap()].replace("wait 1 s", "wait 3 s"));
        while run.step(Time(30_000_000)) {}
        run.system().verdicts().of(Property::FollowersInTime).is_some()
    };
    assert_eq!([0, 1].map(is_late), [true, false]);
}

fn idle_for_a_minute(config: Config) -> Timeline<Monitor> {
    let mut run = Timeline::open(config).unwrap();
    while run.step(Time(60_000_000)) {}
    run
}

#[test]
fn a_saved_run_keeps_its_revision_and_its_steps() {
    let fingerprints = [0, 1].map(|revision| {
        let run = idle_for_a_minute(Config {
            revision,
            coordinator: Coordination::Replicated,
            ..Config::default()
        });
        let json = run.saved_run().to_json().unwrap();
        let saved = SavedRun::<Monitor>::from_json(&json).unwrap();
        assert_eq!(saved.to_json().unwrap(), json);
        assert_eq!(idle_for_a_minute(saved.config).world().fingerprint(), run.world().fingerprint());
        run.world().fingerprint()
    });
    assert_ne!(fingerprints[0], fingerprints[1]);
}
