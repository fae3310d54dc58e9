//! Clusters with sites and bandwidths: their times, their stories, their errors, and the searches in them.

use splitbrain::base::time::{Span, Time};
use splitbrain::check::Property;
use splitbrain::cluster::roster::server;
use splitbrain::cluster::{Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::scenario::write;
use splitbrain::search::model_checking::{Limits, Search};
use splitbrain::search::shrink::Shrink;
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};
use splitbrain_tests::stories::parse;

fn try_run(story: &str) -> Result<Timeline<Monitor>, String> {
    let scenario = parse(&format!("title T\n{story}")).map_err(|error| error.to_string())?;
    scenario.run().map(|telling| telling.timeline).map_err(|failure| failure.why)
}

/// Runs a story with one server in each of three regions.
fn in_regions(story: &str) -> Timeline<Monitor> {
    try_run(&format!("servers 3\npreset three-regions\n{story}")).unwrap()
}

#[test]
fn a_put_takes_a_round_trip_to_the_leader_and_one_to_its_nearest_follower() {
    for (leader, millis) in [("S1", 73), ("S2", 73 + 73), ("S3", 85 + 85)] {
        in_regions(&format!(
            "fire {leader} election\nuntil {leader} leads\nput C1 x 1\nuntil not C1 waits\n\
             put C1 x 2\nwait {millis} ms\nexpect C1 waits\nwait 2 ms\nexpect not C1 waits"
        ));
    }
}

#[test]
fn a_region_that_is_cut_off_takes_its_clients_with_it() {
    in_regions(
        "clients 3\nplace C3 in East US\nfire S1 election\nuntil S1 leads\nisolate-site East US\nput C1 x 1\nput C2 y 2\nput C3 z 3\n\
         wait 15 s\nexpect C1 waits and C3 waits and not C2 waits\nheal\nuntil not C1 waits and not C3 waits",
    );
}

/// The model checker may deliver any message in flight, so its replay depends on `deliver`.
#[test]
fn an_entry_that_a_crash_interrupts_arrives_only_if_it_is_delivered_by_hand() {
    let run = in_regions(
        "bandwidth 1 kB/s\nhost tester\nfire S1 election\nuntil S1 leads\nstart S1 x\nwait 10 ms\ncrash S1\n\
         deliver the last message from S1 to S2\nwait 900 ms",
    );
    let entries = |node| server(run.world(), NodeId(node)).unwrap().raft.log.last_index();
    assert_eq!([1, 2].map(entries), [1, 0]);
}

#[test]
fn a_follower_catches_up_in_the_time_of_its_data_although_heartbeats_repeat_it() {
    let puts = (0..20).map(|key| format!("put C1 k{key} {}\nuntil not C1 waits\n", "v".repeat(900)));
    let puts = puts.collect::<Vec<_>>().concat();
    for snapshots in ["", "snapshot-near 5000 bytes\n"] {
        try_run(&format!(
            "servers 3\nbandwidth 10 kB/s\nelection-timeout 5 s to 6 s\n{snapshots}fire S1 election\nuntil S1 leads\ncrash S3\n{puts}\
             wait 50 ms\nrestart S3\nwait 1 s\nexpect not all logs are equal\nwait 3 s\nput C1 x 1\nuntil x on S3 is 1 within 1 s"
        )).unwrap();
    }
}

#[test]
fn every_setting_survives_saving_writing_as_a_story_and_rewinding() {
    let mut run = try_run(
        "workers 2\nsites Zürich, us-east-1, Rack 3\nround-trip Rack 3, Zürich: 12.345 ms\nplace coordinator in Rack 3\n\
         bandwidth 123457 B/s\ndisk-bandwidth 2 MB/s\nuplink 3 Mbit/s\nbatching on\nparallel-write on\nmapreduce paper\nlong-poll on\n\
         service-time 2 ms\nload C1 every 20 ms over 5 keys\nwait 2 s\nisolate-site us-east-1\nwait 1 s",
    ).unwrap();
    assert_eq!(run.config().sites(), [0, 1, 2, 0, 1, 0, 2, 0, 0, 1]);
    let (saved, world) = (run.saved_run(), run.world().clone());
    assert_eq!(
        SavedRun::<Monitor>::from_json(&saved.to_json().unwrap()).unwrap().config.topology,
        saved.config.topology
    );
    let story = write(&saved, "T").unwrap();
    assert!(story.contains("uplink 3 Mbit/s\n"), "{story}");
    assert_eq!(try_run(&story).unwrap().saved_run().to_json(), saved.to_json());
    for at in [Time::ZERO + Span::secs(1), world.now()] {
        run.seek(Target { at, step: None }, &mut || true);
    }
    assert!(*run.world() == world);
}

#[test]
fn a_wrong_line_is_refused_with_its_remedy() {
    for (story, remedy) in [
        ("preset moon", "use `one-data-centre`"),
        ("bandwidth 2.5 GB/s", "a whole number and a unit"),
        ("bandwidth 99999999999999 GB/s", "is not a bandwidth"),
        ("disk-bandwidth 0 B/s", "use 1000 to"),
        ("service-time 61 s", "use 0 to 60 s"),
        ("protocol paxos\nservice-time 1 ms", "only the built-in Raft servers"),
        ("uplink 1 Gbit/s", "write `sites` or `preset` before"),
        ("sites A, A", "unique name"),
        ("sites A,", "unique name"),
        ("sites A, B\nround-trip A, C: 1 ms", "use `A` or `B`"),
        ("sites A, B\nround-trip A, A: 1 ms", "use 0 within a site"),
        ("sites A, B\nplace S9 in A", "`S9` is not a node that can be placed"),
        ("sites A\nisolate-site A", "one in another site"),
        ("isolate-site A", "has no sites"),
        ("protocol paxos\nsites A", "a protocol runs without the cost model"),
        ("clients 0\nservice versions\nreplicas 3\ncontrollers 1\npreset racks", "leave out the bandwidths"),
    ] {
        let why = try_run(story).err().expect(story);
        assert!(why.contains(remedy), "{story}: {why}");
    }
}

#[test]
fn a_wrong_topology_is_refused_with_its_remedy() {
    for (topology, remedy) in [
        (r#"{"sites": [], "roundTrips": []}"#, "use 1 to 32"),
        (r#"{"sites": ["A", "B"], "roundTrips": [[0, 1], [1]]}"#, "use 2 by 2"),
        (r#"{"sites": ["A", "B"], "roundTrips": [[0, 1], [2, 0]]}"#, "the same in both directions"),
        (r#"{"sites": ["A\ncrash S1"], "roundTrips": [[0]]}"#, "letters, digits"),
        (r#"{"sites": ["A"], "roundTrips": [[0]], "placement": {"S1": "B"}}"#, "`B` is not a site"),
    ] {
        let config = Config { topology: serde_json::from_str(topology).unwrap(), ..Config::default() };
        let why = config.check().unwrap_err();
        assert!(why.contains(remedy), "{topology}: {why}");
    }
}

/// No vote returns in time, and messages between the sites are always in flight. They must not count as
/// delayed by a fault.
#[test]
fn liveness_is_checked_across_sites_and_shrinking_keeps_the_sites_that_break_it() {
    let run = in_regions(
        "clients 2\nplace C2 in West Europe\nelection-timeout 20 ms to 30 ms\njudge leader-in-time\nbreaks leader-in-time\n\
         wait 100 ms\ncrash S1\nrestart S1\nuntil leader-in-time is broken within 1 s",
    );
    let mut shrink = Shrink::new(&run.saved_run(), Property::LeaderInTime).unwrap();
    while shrink.advance() {}
    let Config { clients, bandwidth, topology, .. } = shrink.saved_run().config;
    assert_eq!((clients, bandwidth, topology.map(|topology| topology.placement.len())), (0, None, Some(0)));
}

#[test]
fn a_counterexample_of_the_model_checker_replays_across_sites_and_with_a_service_time() {
    let run = in_regions("clients 0\nservice-time 1 ms\nwithout vote-persisted\nwait 1 ms");
    let limits = Limits { timeouts: Some(2), crashes: Some(1), ..Limits::default() };
    let mut search = Search::open(run, limits).unwrap();
    while !search.advance(1_000) {}
    assert!(search.found().unwrap().is_some());
}
