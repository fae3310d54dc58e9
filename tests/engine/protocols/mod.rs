//! Protocols that users write in JavaScript: their language, their mistakes, their claims, and the searches
//! on the example protocols.

mod language;
mod errors;
mod properties;
mod declarations;
mod linearizable;
mod long_fields;
mod released;
mod searches;
mod fault_models;
mod within_assumptions;
mod causes;
mod textbook;

use splitbrain::addons::workshop::scripted::{Protocol, Runtime};
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain_script::Protocols;
use std::rc::Rc;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
const CLIENT: NodeId = NodeId(3);

/// Returns a cluster that runs `code` in an interpreter of its own.
fn cluster(code: &str, nodes: u16) -> Config {
    Config::of_protocol(Protocol::new(code, nodes), &Runtime::new(Rc::new(Protocols::default())))
}

/// A run of three nodes.
struct Run(Timeline<Monitor>);

impl Run {
    fn of(code: &str) -> Run {
        Run(Timeline::open(cluster(code, 3)).unwrap())
    }

    fn wait(&mut self, millis: u64) -> &mut Run {
        self.go_to(self.0.now().at + Span::millis(millis))
    }

    fn go_to(&mut self, at: Time) -> &mut Run {
        self.0.seek(Target { at, step: None }, &mut || true);
        self
    }

    fn act(&mut self, act: impl Into<Act>) -> &mut Run {
        self.0.act(act).unwrap();
        self
    }

    fn ask(&mut self, node: NodeId, what: &str, value: &str) -> &mut Run {
        self.act(Act::Request { node, what: what.into(), value: value.into(), once: false })
    }

    /// Returns the text of a node's field, as the claims see it.
    fn field(&self, node: NodeId, name: &str) -> String {
        let claims = self.0.system().claims().unwrap();
        let place = claims.program().outline().fields.iter().position(|field| field.name == name).unwrap();
        claims.states()[node.index()].0[place].text().to_string()
    }

    /// Returns each broken claim with its reason.
    fn broken(&self) -> Vec<String> {
        let violations = self.0.system().verdicts().violations().iter();
        violations.map(|violation| format!("{}: {}", violation.name(), violation.why)).collect()
    }
}
