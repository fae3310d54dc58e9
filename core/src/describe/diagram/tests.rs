use super::*;
use crate::cluster::{Act, Config};
use crate::sim::Fault;
use crate::sim::timeline::SavedRun;

fn at(millis: u64) -> Target {
    Target { at: Time(millis * 1_000), step: None }
}

fn act(run: &mut Timeline<Monitor>, act: impl Into<Act>) {
    assert_eq!(run.act(act), Ok(()));
}

/// Creates a run of two seconds in which a server crashes and starts again, links are cut and messages are
/// lost. It ends while a message is on its way.
fn lively() -> Timeline<Monitor> {
    let config = Config { seed: 7, loss: 100, duplication: 50, ..Config::default() };
    let mut run = Timeline::open(config).expect("the config is sound");
    run.seek(at(800), &mut || true);
    act(&mut run, Fault::Crash { node: NodeId(1) });
    act(&mut run, Fault::Isolate { node: NodeId(2) });
    run.seek(at(1_500), &mut || true);
    act(&mut run, Fault::Restart { node: NodeId(1) });
    run.seek(at(2_000), &mut || true);
    while run.world().flights().all(|flight| flight.lost) {
        assert!(run.step(Time(3_000_000)), "a leader sends heartbeats");
    }
    run
}

/// Returns a copy of a run at its beginning.
fn again(run: &Timeline<Monitor>) -> Timeline<Monitor> {
    let json = run.saved_run().to_json().expect("the run can be written down");
    Timeline::from_saved_run(SavedRun::from_json(&json).expect("it can be read")).expect("it can be opened")
}

fn diagram(run: &Timeline<Monitor>) -> Diagram {
    let mut diagram = Diagram::new(again(run));
    assert!(diagram.advance(Target { at: run.now().at, step: Some(run.now().step) }, u64::MAX));
    diagram
}

fn events(diagram: &Diagram, from: u64, to: u64) -> Vec<Event> {
    match diagram.between(Time(from * 1_000), Time(to * 1_000)) {
        Window::Events(events) => events,
        Window::Counts(_) => panic!("these are few events"),
    }
}

#[test]
fn every_step_is_an_event_and_every_message_ends_once() {
    let run = lively();
    let diagram = diagram(&run);
    let all = events(&diagram, 0, 3_000);
    let is_step = |event: &&Event| !matches!(event.what, EventKind::Lose | EventKind::Fly);
    let steps: Vec<u64> = all.iter().filter(is_step).map(|event| event.step).collect();
    assert_eq!(steps, (1..=run.now().step).collect::<Vec<_>>());

    let mut sent = 0;
    run.replay_between(Time::ZERO, run.now().at, &mut |world| {
        sent += world
            .last_step()
            .events
            .iter()
            .filter(|event| matches!(event, WorldEvent::Departed { .. }))
            .count();
    });
    // A message that will be lost is drawn as such from its sending on.
    assert_eq!(all.iter().filter(|event| event.message.is_some()).count(), sent);
    for what in [
        EventKind::Crash,
        EventKind::Start,
        EventKind::Timeout,
        EventKind::Write,
        EventKind::Lose,
        EventKind::Fly,
    ] {
        assert!(all.iter().any(|event| event.what == what), "{what:?}");
    }
    let [outage] = diagram.outages() else { panic!("one node was down") };
    assert_eq!((outage.node, outage.from), (NodeId(1), Time(800_000)));
    assert!(outage.to.is_some_and(|to| to >= Time(1_500_000)));
}

#[test]
fn a_replay_gives_the_events_that_are_no_longer_kept() {
    let mut diagram = diagram(&lively());
    let kept = events(&diagram, 700, 1_200);
    assert!(kept.iter().any(|event| event.at > Time(1_200_000)), "a message is on its way at the end");
    diagram.latest.clear();
    diagram.since = Time(2_000_001);
    assert_eq!(events(&diagram, 700, 1_200), kept);
}

#[test]
fn a_diagram_goes_on_with_a_run_that_was_changed_at_its_end_and_begins_again_after_a_change_in_the_past() {
    let mut run = lively();
    let mut diagram = diagram(&run);
    let (before, last) = (events(&diagram, 0, 1_900), diagram.now());
    act(&mut run, Fault::Heal);
    run.seek(at(2_500), &mut || true);
    diagram.follow(again(&run));
    assert_eq!(diagram.now(), last);
    diagram.advance(at(2_500), u64::MAX);
    assert_eq!(events(&diagram, 0, 1_900), before);
    assert_eq!(diagram.run().world().fingerprint(), run.world().fingerprint());

    run.seek(at(900), &mut || true);
    act(&mut run, Fault::Heal);
    diagram.follow(again(&run));
    assert_eq!(diagram.now().at, Time::ZERO);
}

#[test]
fn a_sentence_tells_of_a_step_or_of_a_message_that_was_lost_in_it() {
    let diagram = diagram(&lively());
    let all = events(&diagram, 0, 2_000);
    let description = |what| {
        let event = all.iter().find(|event| event.what == what).expect("there is one");
        let to = event.message.map(|path| path.other);
        diagram.describe(event.step, to).expect("it can be told").text
    };
    assert!(description(EventKind::Lose).contains(" was lost"), "{}", description(EventKind::Lose));
    let crash = all.iter().find(|event| event.what == EventKind::Crash).expect("a server crashed");
    assert!(
        diagram.describe(crash.step, None).is_some_and(|description| description.text.contains("crashed"))
    );
}
