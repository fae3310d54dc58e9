//! What the headline says in the situations that are taught most.

use splitbrain::base::time::Span;
use splitbrain::cluster::roster::leader;
use splitbrain::cluster::{Act, Config, Watch};
use splitbrain::describe::{Headline, headline};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::server::Reads;
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::Timeline;

struct Lab(Timeline<Watch>);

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
        headline(self.0.world(), self.0.subject())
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
    let said = lab.play(260);
    assert!(said.text.ends_with("still thinks that it leads, but it reaches no majority."), "{said:?}");
}

#[test]
fn after_all_servers_restarted_what_was_committed_is_said_to_be() {
    let (mut lab, _) = Lab::open(Config::default());
    lab.put("x");
    lab.play(1_000);
    (0..5).map(NodeId).for_each(|node| lab.act(Fault::Crash { node }));
    (0..5).map(NodeId).for_each(|node| lab.act(Fault::Restart { node }));
    let said = lab.play(3_000);
    assert!(said.text.starts_with("“put x 1” is committed, but S"), "{said:?}");
    assert!(said.hint.ends_with("Let a client put a key."), "{said:?}");
    lab.put("y");
    let said = lab.play(1_000);
    assert!(said.text.contains("Its heartbeats keep the others"), "{said:?}");
}

#[test]
fn an_action_without_effect_says_why() {
    let (mut lab, leader) = Lab::open(Config { reads: Reads::Lease, ..Config::default() });
    let node = NodeId((leader.0 + 1) % 5);
    lab.act(Fault::Fire { node, timer: "election".into() });
    let said = lab.play(1).text;
    assert!(said.ends_with("election timer ran out. But it hears a leader, so it does not stand."), "{said}");
    lab.play(500);
    lab.act(Fault::Heal);
    assert_eq!(lab.play(1).text, "Nothing changed: every link is open already.");
    lab.act(Act::Transfer { node, to: leader });
    assert!(lab.play(1).text.ends_with(", but only a leader does that."));
}

#[test]
fn a_split_vote_is_told_as_soon_as_nobody_can_win() {
    let (mut lab, leader) = Lab::open(Config::default());
    lab.act(Fault::Crash { node: leader });
    for node in (0..5).map(NodeId).filter(|&node| node != leader).take(3) {
        lab.act(Fault::Fire { node, timer: "election".into() });
    }
    let said = lab.play(40).text;
    assert!(
        said.starts_with("Split vote in term ") && said.ends_with("No candidate has a majority."),
        "{said}"
    );
}

#[test]
fn a_cluster_without_servers_lacks_no_majority() {
    let others = [("participant".into(), 3)].into();
    let (mut lab, _) = Lab::open(Config { servers: 0, clients: 0, others, ..Config::default() });
    assert_eq!(lab.play(1_000).text, "Nothing happens at this moment.");
}

#[test]
fn while_the_members_change_both_majorities_are_named() {
    let (mut lab, node) = Lab::open(Config { spares: 3, clients: 0, ..Config::default() });
    // Long enough on the way for the headline to have told what was done.
    let latency = Some((Span::millis(140), Span::millis(140)));
    let (from, to, loss, duplication, reordering) = (None, None, None, None, None);
    lab.act(Fault::Quality { from, to, latency, loss, duplication, reordering });
    lab.act(Act::Members { node, voters: [5, 6, 7].map(NodeId).to_vec(), single: false });
    let mut said = (0..200).map(|_| lab.play(10).text);
    assert!(said.any(|text| text.starts_with("The members change: ") && text.ends_with("and with 2 of S6 S7 S8.")));
}

#[test]
fn a_rule_that_is_off_is_told_in_words() {
    let (mut lab, _) = Lab::open(Config::default());
    lab.act(Act::Rule { rule: "entries-persisted".into(), on: false });
    assert_eq!(
        lab.play(0).text,
        "The servers no longer keep this rule: a server saves new entries before it acknowledges them."
    );
}
