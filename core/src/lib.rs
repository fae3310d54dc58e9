//! A simulated cluster that runs deterministically and without IO: Raft servers with a key/value service, its
//! clients, and a MapReduce system.
//!
//! The cluster lives in a simulated world, which goes from step to step. A step is one cause and everything
//! that it caused. After each step, checkers that were written from the papers judge it. A run consists of
//! its configuration, its seed and the list of what was done to the cluster. So it can be repeated exactly,
//! rewound, branched and saved.
//!
//! ```
//! use splitbrain::cluster::{Act, Config, Watch};
//! use splitbrain::sim::Fault;
//! use splitbrain::node::NodeId;
//! use splitbrain::base::time::Time;
//! use splitbrain::sim::timeline::{Target, Timeline};
//!
//! let mut run: Timeline<Watch> = Timeline::open(Config::default())?;
//! run.seek(Target { at: Time(2_000_000), step: None }, &mut || true);
//! let client = run.config().roster().named("C1").ok_or("no such node")?;
//! run.act(Act::Put { client, key: "x".into(), value: "1".into() })?;
//! run.act(Fault::Crash { node: NodeId(0) })?;
//! run.seek(Target { at: Time(9_000_000), step: None }, &mut || true);
//! assert!(run.subject().verdicts().all_hold());
//!
//! let fingerprint = run.world().fingerprint();
//! run.step_back();
//! run.seek(Target { at: Time(9_000_000), step: None }, &mut || true);
//! assert_eq!(run.world().fingerprint(), fingerprint);
//! # Ok::<(), String>(())
//! ```
//!
//! The crate's README also reads a client's reply, and runs a MapReduce job.
//!
//! # A node of your own
//!
//! The world runs any protocol. This node greets others, and counts on its disk how often it was greeted, so
//! that a crash loses nothing:
//!
//! ```
//! use serde::Serialize;
//! use splitbrain::base::time::{Span, Time};
//! use splitbrain::node::{Content, FileOp, Files, Input, Kind, Message, Node, NodeId, Outbox};
//! use splitbrain::sim::{Action, ActionError, Fault, Quality, Settings, World};
//!
//! #[derive(Clone, Debug, PartialEq, Eq, Serialize)]
//! struct Hello;
//!
//! impl Message for Hello {
//!     fn kind(&self) -> &'static Kind {
//!         const { &Kind::request(0, "hello", "H") }
//!     }
//! }
//!
//! #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
//! struct Count(u32);
//!
//! impl Content for Count {}
//!
//! #[derive(Clone, Debug, PartialEq, Eq)]
//! struct Greeter(Count);
//!
//! impl Node for Greeter {
//!     type Config = ();
//!     type Message = Hello;
//!     type Timer = ();
//!     type Request = NodeId;
//!     type Output = ();
//!     type File = &'static str;
//!     type Content = Count;
//!     type View = u32;
//!     type Note = ();
//!
//!     fn boot(_: &(), disk: &Files<Self>) -> Self {
//!         Greeter(disk.get(&"greetings").copied().unwrap_or_default())
//!     }
//!
//!     fn handle(&mut self, _: Time, input: Input<Self>, out: &mut impl Outbox<Self>) {
//!         match input {
//!             Input::Call { request: friend, .. } => out.send(friend, Hello),
//!             Input::Message { .. } => {
//!                 self.0.0 += 1;
//!                 out.write(vec![FileOp::Put("greetings", self.0)]);
//!             }
//!             _ => {}
//!         }
//!     }
//!
//!     fn view(&self) -> u32 {
//!         self.0.0
//!     }
//! }
//!
//! let settings = Settings {
//!     seed: 1,
//!     quality: Quality::perfect((Span::millis(1), Span::millis(9))),
//!     disk_latency: (Span::millis(2), Span::millis(2)),
//! };
//! let mut world: World<Greeter> = World::new(vec![(), ()], settings);
//! let (anna, ben) = (NodeId(0), NodeId(1));
//! while world.step_until(Time(1_000)).is_some() {}
//! world.act(Action::Call(anna, ben))?;
//! while world.step_until(Time(100_000)).is_some() {}
//! world.act(Fault::Crash { node: ben }.into())?;
//! world.act(Fault::Restart { node: ben }.into())?;
//! assert_eq!(world.view(ben), Some(&1));
//! # Ok::<(), ActionError>(())
//! ```
//!
//! To check such nodes after every step, under faults, implement [`search::own::System`].
//! [`search::own::find`] then looks for a run that breaks one of your properties and makes it small, and a
//! [`Timeline`](sim::timeline::Timeline) rewinds it.
//!
//! The modules are in reading order. [`base`] has the foundations, and [`node`] the interface between a
//! protocol and the world that runs it. [`protocols`] has the protocols, [`sim`] the simulated world and its
//! timeline, and [`check`] the checkers. [`cluster`] combines them into the playground's cluster,
//! [`describe`] presents its runs, and [`scenario`] scripts them. [`swarm`] tests the cluster under random
//! faults, and [`search`] looks for counterexamples and shrinks them. [`addons`] has further tools, which the
//! three systems do not need.
#![no_std]
extern crate alloc;

pub mod base;
pub mod node;
pub mod protocols;
pub mod sim;
pub mod check;
pub mod cluster;
pub mod describe;
pub mod scenario;
pub mod swarm;
pub mod search;
pub mod addons;
mod compat;

pub use crate::compat::root::*;

#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
