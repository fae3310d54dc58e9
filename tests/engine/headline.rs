//! The headline against the trace: over random runs with faults, nothing that matters waits for its headline.
//!
//! What happened is read from the steps here, and not from what the lab remembers of them.

use crate::violations::seriousness;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::nodes::View;
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::describe::{Headline, headline};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::Program;
use splitbrain::protocols::mapreduce::job::{Input, Job};
use splitbrain::protocols::raft::Role;
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain::sim::{Cause, Fault};
use splitbrain::swarm::rng::Rng;
use std::collections::BTreeSet;

/// A second of what a viewer sees: at its default speed the page shows a twentieth of real time.
const SECOND: Span = Span::millis(50);

/// How long a run is.
const END: Time = Time(4_000_000);

/// What must be told, the most important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Matter {
    Broken,
    Elected,
    Overwritten,
    Committed,
}

#[derive(Clone, Copy, Debug)]
struct Event {
    matter: Matter,
    at: Time,
    step: u64,
    node: Option<NodeId>,
    told: bool,
}

struct Viewer {
    timeline: Timeline<Monitor>,
    events: Vec<Event>,
    broken: usize,
    /// The values that were put, each until it is committed.
    asked: Vec<String>,
}

impl Viewer {
    fn headline(&self) -> Headline {
        headline(self.timeline.world(), self.timeline.system())
    }

    /// Reads the last step: what happened in it that must be told?
    fn read(&mut self) {
        let step = self.timeline.world().last_step().clone();
        // Once the latest winner has crashed or stepped down, no election is news any more.
        let winner =
            self.events.iter().rfind(|event| event.matter == Matter::Elected).and_then(|event| event.node);
        let leads = |role: &Role| matches!(role, Role::Leader { .. });
        let world = self.timeline.world();
        let still_leads =
            |node| matches!(world.view(node), Some(View::Server(view)) if leads(&view.raft.role));
        if winner.is_some_and(|winner| !still_leads(winner)) {
            self.events.retain(|event| event.matter != Matter::Elected || step.at.since(event.at) >= SECOND);
        }
        // The headline tells an action at once, even right after an entry was overwritten.
        if matches!(step.cause, Cause::Action(_)) {
            self.events
                .retain(|event| event.matter != Matter::Overwritten || step.at.since(event.at) >= SECOND);
        }
        let mut happened = |matter| {
            self.events.push(Event { matter, at: step.at, step: step.number, node: step.node(), told: false })
        };
        let violations = self.timeline.system().verdicts().violations();
        let highest = |from: usize| violations[from..].iter().map(|one| seriousness(one.property)).max();
        if violations.len() > self.broken && highest(self.broken) == highest(0) {
            happened(Matter::Broken);
        }
        self.broken = violations.len();
        let Some((before, Some(View::Server(after)))) = step.change.as_ref().map(|change| change.views())
        else {
            return;
        };
        let before = if let Some(View::Server(before)) = before { Some(&before.raft) } else { None };
        if leads(&after.raft.role) && !before.is_some_and(|before| leads(&before.role)) {
            happened(Matter::Elected);
        }
        if before
            .is_some_and(|before| before.log.last_common_index(&after.raft.log) < before.log.last_index())
        {
            happened(Matter::Overwritten);
        }
        for index in before.map_or(0, |before| before.commit_index) + 1..=after.raft.commit_index {
            let value = after.raft.log.entry(index).and_then(|entry| entry.command()?.op.value());
            if let Some(place) =
                self.asked.iter().position(|asked| value.is_some_and(|value| value.as_str() == asked))
            {
                self.asked.remove(place);
                happened(Matter::Committed);
            }
        }
    }

    /// Looks at the page at this moment.
    fn look(&mut self) -> Result<(), String> {
        let (now, last, shown) =
            (self.timeline.world().now(), self.timeline.world().steps(), self.headline());
        for event in self.events.iter_mut().filter(|event| shown.step == Some(event.step)) {
            event.told = true;
        }
        let recent = self.events.iter().rev().take_while(|event| now.since(event.at) < SECOND);
        let Some(event) = recent.min_by_key(|event| (event.matter, std::cmp::Reverse(event.step))) else {
            return Ok(());
        };
        // Something that was done since then may be told instead of a committed operation.
        let later = event.matter == Matter::Committed && event.step < last && shown.step > Some(event.step);
        match shown.step == Some(event.step) || later {
            true => Ok(()),
            false => Err(format!("at {now} the headline is {shown:?}, but this is what matters: {event:?}")),
        }
    }

    fn run_until(&mut self, end: Time) -> Result<(), String> {
        while self.timeline.world().now() < end {
            let next = (self.timeline.world().now() + Span::millis(10)).min(end);
            while self.timeline.step(next) {
                self.read();
                self.look()?;
            }
            self.look()?;
        }
        Ok(())
    }
}

fn random_action(rng: &mut Rng, nth: u32) -> Act {
    let node = NodeId(rng.below(5) as u16);
    match rng.below(10) {
        0 | 1 => Fault::Crash { node }.into(),
        2 | 3 => Fault::Restart { node }.into(),
        4 => Fault::Isolate { node }.into(),
        5 => Fault::Heal.into(),
        6 => Fault::Fire { node, timer: "election".into() }.into(),
        _ => Act::Put {
            client: NodeId(5 + (node.0 & 1)),
            key: "x".into(),
            value: format!("value {nth}").as_str().into(),
        },
    }
}

fn run(seed: u64) -> Result<[usize; 3], String> {
    let mut rng = Rng::new(seed, 1);
    let rule = rng.pick(&["majority-to-win", "majority-to-commit", "election-restriction", "vote-persisted"]);
    let without = rule.filter(|_| seed.is_multiple_of(2)).map(String::from).into_iter().collect();
    let config = Config { servers: 5, clients: 2, workers: 0, seed, without, ..Config::default() };
    let timeline = Timeline::<Monitor>::open(config)?;
    let mut viewer = Viewer { timeline, events: Vec::new(), broken: 0, asked: Vec::new() };
    let mut moments = Vec::new();
    let mut nth = 0;
    while viewer.timeline.world().now() < END {
        let pause = rng.within(Span::millis(1), Span::millis(400));
        viewer.run_until((viewer.timeline.world().now() + pause).min(END))?;
        let act = random_action(&mut rng, nth);
        nth += 1;
        if let Act::Put { value, .. } = &act {
            viewer.asked.push(value.as_str().into());
        }
        // Some acts are not possible at this moment, such as the crash of a server that is down.
        if viewer.timeline.act(act).is_ok() {
            viewer.read();
            viewer.look()?;
            let now = viewer.timeline.now();
            moments.push((Target { at: now.at, step: Some(now.step) }, viewer.headline()));
        }
    }
    viewer.run_until(END + SECOND)?;
    let untold = |event: &&Event| {
        let later = |other: &&Event| other.step > event.step && other.matter <= event.matter;
        !event.told && !viewer.events.iter().filter(later).any(|other| other.at.since(event.at) < SECOND)
    };
    if let Some(event) = viewer.events.iter().find(untold) {
        return Err(format!("never told: {event:?}"));
    }
    // The page shows the same after a look back.
    for (moment, shown) in moments.iter().rev().step_by(4) {
        viewer.timeline.seek(*moment, &mut || true);
        if viewer.headline() != *shown {
            return Err(format!("at {moment:?} it was {shown:?} first, and is {:?} now", viewer.headline()));
        }
    }
    let count = |matter| viewer.events.iter().filter(|event| event.matter == matter).count();
    Ok([Matter::Broken, Matter::Elected, Matter::Committed].map(count))
}

#[test]
fn nothing_that_matters_waits_for_its_headline_for_more_than_a_second() {
    let mut seen = [0; 3];
    let mut failures = Vec::new();
    for seed in 1..=crate::scaled(200) {
        match run(seed) {
            Ok(counts) => counts.iter().zip(&mut seen).for_each(|(count, seen)| *seen += count),
            Err(why) => failures.push(format!("seed {seed}: {why}")),
        }
    }
    assert!(failures.is_empty(), "{} runs fail\n{}", failures.len(), failures.join("\n"));
    assert!(
        seen.iter().all(|&count| count >= crate::scaled(50)),
        "too little happened to prove anything: {seen:?}"
    );
}

#[test]
fn while_the_texts_of_a_job_are_stored_the_headline_says_how_many_are() {
    let config = Config { servers: 1, clients: 0, workers: 2, seed: 1, ..Config::default() };
    let mut timeline = Timeline::<Monitor>::open(config).expect("the configuration is sound");
    let inputs = (0..40).map(|i| Input::new(&format!("text-{i}"), &"some words ".repeat(20_000)));
    let job = Job::new(Program::WordCount, 1, inputs);
    timeline.act(Act::Submit { job }).expect("there is a coordinator");
    let mut narration = BTreeSet::new();
    while timeline.world().now() < Time(2_000_000) && timeline.step(Time(2_000_000)) {
        narration.insert(headline(timeline.world(), timeline.system()).text);
    }
    let counts = narration
        .iter()
        .filter(|text| text.starts_with("The storage is loading the job's input files: it has "));
    assert!(counts.count() > 3, "{narration:?}");
}

#[test]
fn the_headline_tells_each_part_of_a_change_of_members() {
    let config = Config { servers: 3, spares: 3, clients: 0, workers: 0, seed: 1, ..Config::default() };
    let mut timeline = Timeline::<Monitor>::open(config).expect("the configuration is sound");
    let mut narration = Vec::new();
    let mut play = |timeline: &mut Timeline<Monitor>, until: Time| {
        while timeline.world().now() < until && timeline.step(until) {
            let text = headline(timeline.world(), timeline.system()).text;
            if narration.last() != Some(&text) {
                narration.push(text);
            }
        }
    };
    play(&mut timeline, Time(1_000_000));
    let leads = |node: &NodeId| matches!(timeline.world().view(*node), Some(View::Server(view)) if matches!(view.raft.role, Role::Leader { .. }));
    let leader = timeline.world().ids().find(leads).expect("a server leads after a second");
    let voters = [3, 4, 5].map(NodeId).to_vec();
    timeline.act(Act::Members { node: leader, voters, single: false }).expect("the leader is asked");
    play(&mut timeline, Time(4_000_000));
    let parts = ["to make S4 S5 S6 the members", "starts changing", "S4 S5 S6 the only members"];
    let places = parts.map(|part| narration.iter().position(|text| text.contains(part)));
    assert!(places.iter().all(Option::is_some) && places.is_sorted(), "{narration:#?}");
}
