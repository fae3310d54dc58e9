//! Tests of the sharded key/value service: it holds under faults, it needs each of its rules, and what is
//! said of it is true.

use splitbrain::base::time::Span;
use splitbrain::check::Property;
use splitbrain::cluster::rules::AnyRule;
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::describe::headline;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::Service;
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};
use splitbrain::swarm::mutation::MutationTest;
use splitbrain::swarm::{Plan, Run, profile};

struct Lab(Timeline<Monitor>);

impl Lab {
    /// Returns a cluster with two groups, two controllers and one user, after two seconds.
    fn open(without: &[&str]) -> Lab {
        let without = without.iter().map(|&rule| rule.into()).collect();
        let mut lab = Lab(Timeline::open(Config { without, ..Config::sharded(2, 2, 1) }).unwrap());
        lab.play(2_000);
        lab
    }

    fn node(&self, name: &str) -> NodeId {
        self.0.system().roster().named(name).unwrap()
    }

    fn act(&mut self, act: impl Into<Act>) {
        self.0.act(act).unwrap();
    }

    /// Lets time pass, and returns the headline and the hint.
    fn play(&mut self, millis: u64) -> (String, String) {
        let until = self.0.world().now() + Span::millis(millis);
        while self.0.step(until) {}
        let narration = headline(self.0.world(), self.0.system());
        (narration.text, narration.hint)
    }
}

#[test]
fn runs_under_faults_break_nothing_and_replay_to_the_same_fingerprint() {
    for seed in 1..=6 {
        let (outcome, script) = Run::new(Plan::draw(seed, &profile::SHARDS, 8)).trial();
        assert_eq!(outcome.violations, [], "seed {seed}");
        let script = SavedRun::<Monitor>::from_json(&script.to_json().unwrap()).unwrap();
        let mut again = Timeline::from_saved_run(script).unwrap();
        assert!(again.seek(Target { at: outcome.at, step: Some(outcome.steps) }, &mut || true));
        assert_eq!(again.world().fingerprint(), outcome.fingerprint, "seed {seed}");
        assert!(again.system().sharding().unwrap().current().number > 1, "seed {seed}: no group has joined");
    }
}

#[test]
fn each_rule_is_needed() {
    for rule in AnyRule::all().filter(|rule| matches!(rule, AnyRule::Shards(_))) {
        let proof = MutationTest::of(rule);
        let seed = (1..=100).find(|&seed| proof.without(seed).1.is_some());
        let seed = seed.unwrap_or_else(|| panic!("nothing fails without {}", rule.name()));
        assert_eq!(proof.with(seed).err(), None, "{} on seed {seed}", rule.name());
    }
}

#[test]
fn raft_is_checked_in_each_group_under_the_names_of_its_replicas() {
    let mut lab = Lab::open(&[]);
    let replicas = ["G2a", "G2b", "G2c"].map(|name| lab.node(name));
    lab.act(Act::Join { node: lab.node("K1"), group: 2 });
    lab.play(3_000);
    replicas.into_iter().for_each(|node| lab.act(Fault::Wipe { node }));
    replicas.into_iter().for_each(|node| lab.act(Fault::Restart { node }));
    lab.act(Act::Leave { node: lab.node("K1"), group: 2 });
    lab.play(3_000);
    let violation =
        lab.0.system().verdicts().violations().first().expect("Raft does not survive empty disks");
    assert!(violation.why.contains("G2") && !violation.why.contains('S'), "{violation}");
}

#[test]
fn two_controllers_win_the_same_change_only_if_they_overwrite_each_other() {
    for without in [&[][..], &["configuration-put-at-version"]] {
        let without_rule = without.iter().map(|&rule| rule.into()).collect();
        let mut lab =
            Lab(Timeline::open(Config { without: without_rule, ..Config::sharded(3, 2, 0) }).unwrap());
        lab.play(2_000);
        lab.act(Act::Join { node: lab.node("K1"), group: 2 });
        lab.act(Act::Join { node: lab.node("K2"), group: 3 });
        let (narration, _) = lab.play(10_000);
        assert_eq!(lab.0.system().verdicts().of(Property::OneChangeWins).is_none(), without.is_empty());
        assert_eq!(
            narration == "Configuration 3: groups 1, 2 and 3 share the 12 shards.",
            without.is_empty(),
            "{narration}"
        );
    }
}

#[test]
fn the_headline_follows_a_change_whose_controller_crashes() {
    let mut lab = Lab::open(&[]);
    assert_eq!(lab.play(0).0, "Configuration 1: group 1 has all 12 shards.");
    let (first, second) = (lab.node("K1"), lab.node("K2"));
    let replicas = ["G2a", "G2b"].map(|name| lab.node(name));
    lab.act(Fault::Isolate { node: replicas[0] });
    lab.act(Fault::Isolate { node: replicas[1] });
    lab.act(Act::Join { node: first, group: 2 });
    lab.play(500);
    lab.act(Fault::Crash { node: first });
    replicas.into_iter().for_each(|node| lab.act(Fault::Crash { node }));
    lab.act(Fault::Crash { node: lab.node("G2c") });
    assert_eq!(lab.play(1_000).0, "Group 2 has no leader: 0 of 3 replicas are up.");
    lab.act(Fault::Heal);
    replicas.into_iter().for_each(|node| lab.act(Fault::Restart { node }));
    let (narration, hint) = lab.play(3_000);
    assert_eq!(
        narration,
        "The change to configuration 2 is in progress: 0 of 6 shards arrived in the new group."
    );
    assert!(hint.starts_with("No controller is working"), "{hint}");
    lab.act(Act::Ask { node: second, what: "recover".into() });
    assert_eq!(lab.play(4_000).0, "Configuration 2: groups 1 and 2 share the 12 shards.");
}

#[test]
fn settings_and_actions_that_do_not_fit_are_refused_with_a_reason() {
    let sharded = || Config::sharded(2, 1, 1);
    let with = |kind: &str, count| {
        let mut config = sharded();
        config.others.insert(kind.into(), count);
        config
    };
    for (config, why) in [
        (with("replica", 4), "groups of three replicas"),
        (with("controller", 0), "needs a controller"),
        (Config { service: Service::Sessions, ..sharded() }, "the service with versions"),
        (Config { clients: 1, ..sharded() }, "use 0 clients"),
    ] {
        assert!(Timeline::<Monitor>::open(config).is_err_and(|error| error.contains(why)), "{why}");
    }
    let mut lab = Lab::open(&[]);
    let (controller, client) = (lab.node("K1"), lab.node("U1"));
    for (act, why) in [
        (Act::Join { node: controller, group: 3 }, "there is no group 3: use 1 to 2"),
        (Act::Leave { node: client, group: 1 }, "U1 is not a controller"),
        (Act::Lock { client, key: "l".into() }, "have no locks"),
    ] {
        assert!(lab.0.act(act).is_err_and(|error| error.to_string().contains(why)), "{why}");
    }
}
