//! Runs a node of a user in the simulated world.

use serde::Serialize;
use splitbrain::base::time::{Span, Time};
use splitbrain::node::{Content, FileOp, Files, Input, Kind, Message, Node, NodeId, Outbox};
use splitbrain::sim::{Action, ActionError, Fault, Quality, Settings, World};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Hello;

impl Message for Hello {
    fn kind(&self) -> &'static Kind {
        const { &Kind::request(0, "hello", "H") }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
struct Count(u32);

impl Content for Count {}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Greeter(Count);

impl Node for Greeter {
    type Config = ();
    type Message = Hello;
    type Timer = ();
    type Request = NodeId;
    type Output = ();
    type File = &'static str;
    type Content = Count;
    type View = u32;
    type Note = ();

    fn boot(_: &(), disk: &Files<Self>) -> Self {
        Greeter(disk.get(&"greetings").copied().unwrap_or_default())
    }

    fn handle(&mut self, _: Time, input: Input<Self>, out: &mut impl Outbox<Self>) {
        match input {
            Input::Call { request: friend, .. } => out.send(friend, Hello),
            Input::Message { .. } => {
                self.0.0 += 1;
                out.write(vec![FileOp::Put("greetings", self.0)]);
            }
            Input::Start | Input::Timer(()) | Input::Configure(()) => {}
        }
    }

    fn view(&self) -> u32 {
        self.0.0
    }
}

fn main() -> Result<(), ActionError> {
    let settings = Settings {
        seed: 1,
        quality: Quality::perfect((Span::millis(1), Span::millis(9))),
        disk_latency: (Span::millis(2), Span::millis(2)),
    };
    let mut world: World<Greeter> = World::new(vec![(), ()], settings);
    let (anna, ben) = (NodeId(0), NodeId(1));
    while world.step_until(Time(1_000)).is_some() {}
    world.act(Action::Call(anna, ben))?;
    while world.step_until(Time(100_000)).is_some() {}
    world.act(Fault::Crash { node: ben }.into())?;
    world.act(Fault::Restart { node: ben }.into())?;
    assert_eq!(world.view(ben), Some(&1));
    Ok(())
}
