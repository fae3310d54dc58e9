//! What each sentence about a step claims, judged by what the step changed and by the state that came of it.

use super::reading::Reading;
use super::states::Gaps;
use splitbrain::cluster::AnyNode;
use splitbrain::cluster::nodes::{Message, View};
use splitbrain::cluster::quorum::durable;
use splitbrain::node::{Effect, NodeId};
use splitbrain::protocols::kv::{self, Command};
use splitbrain::protocols::raft::{self, Role};
use splitbrain::sim::{Action, Cause, Fault, LinkState, Step, WorldEvent};
use std::rc::Rc;

/// A step that the headline tells of, and the moment at which it does.
pub(crate) struct Event<'a> {
    pub(crate) now: &'a Reading<'a>,
    pub(crate) step: &'a Step<AnyNode>,
    /// The steps of the run, up to this one.
    pub(crate) trace: &'a [Rc<Step<AnyNode>>],
    /// Whether every link and every disk was as before it.
    pub(crate) is_idle: bool,
}

pub(crate) type Judgement = (&'static str, fn(&Event<'_>, &Gaps<'_>) -> bool);

pub(crate) type Raft = raft::View<Command>;

impl Event<'_> {
    fn fault(&self) -> Option<&Fault> {
        if let Cause::Action(Action::Fault(fault)) = &self.step.cause { Some(fault) } else { None }
    }

    /// Whether the step happened at the node that the sentence names first.
    pub(crate) fn at(&self, gaps: &Gaps<'_>) -> bool {
        self.step.node().is_some() && self.step.node() == gaps.node(self.now, 0)
    }

    fn did(&self, gaps: &Gaps<'_>, fault: fn(NodeId) -> Fault) -> bool {
        !self.is_idle && self.at(gaps) && self.fault() == self.step.node().map(fault).as_ref()
    }

    /// Whether the last steps, at one instant, did this fault to exactly these nodes.
    fn did_to(&self, mut nodes: Vec<NodeId>, fault: fn(NodeId) -> Fault) -> bool {
        let is_such = |step: &&Rc<Step<AnyNode>>| {
            let is_fault = matches!(&step.cause, Cause::Action(Action::Fault(done)) if Some(done) == step.node().map(fault).as_ref());
            is_fault && step.at == self.step.at
        };
        let mut struck: Vec<NodeId> =
            self.trace.iter().rev().take_while(is_such).filter_map(|step| step.node()).collect();
        struck.sort_unstable();
        nodes.sort_unstable();
        struck == nodes
    }

    fn did_to_each(&self, gaps: &Gaps<'_>, fault: fn(NodeId) -> Fault) -> bool {
        self.did_to([gaps.nodes(self.now, 0), gaps.nodes(self.now, 1)].concat(), fault)
    }

    fn did_to_all(&self, gaps: &Gaps<'_>, fault: fn(NodeId) -> Fault) -> bool {
        let servers: Vec<NodeId> = self.now.roster.servers().collect();
        servers.len() as u64 == gaps.number(0) && self.did_to(servers, fault)
    }

    /// The number of groups with nodes, if the step is a partition.
    fn sides(&self) -> usize {
        let Some(Fault::Partition { groups }) = self.fault() else { return 0 };
        groups.iter().filter(|group| !group.is_empty()).count()
    }

    fn linked(&self, gaps: &Gaps<'_>, link_state: LinkState) -> bool {
        let (from, to) = (gaps.node(self.now, 0).unwrap(), gaps.node(self.now, 1).unwrap());
        !self.is_idle && self.fault() == Some(&Fault::Link { from, to, state: link_state })
    }

    pub(crate) fn was(&self) -> Option<&Raft> {
        raft(self.step.change.as_ref()?.views().0)
    }

    pub(crate) fn is(&self) -> Option<&Raft> {
        raft(self.step.change.as_ref()?.views().1)
    }

    pub(crate) fn is_timeout(&self) -> bool {
        matches!(self.step.cause, Cause::Timeout { .. })
    }

    /// Whether the message came from the node that fills this gap.
    pub(crate) fn heard(&self, gaps: &Gaps<'_>, place: usize) -> bool {
        matches!(self.step.cause, Cause::Arrival { from, .. } if Some(from) == gaps.node(self.now, place))
    }

    fn is_called(&self, gaps: &Gaps<'_>) -> bool {
        matches!(self.step.cause, Cause::Action(Action::Call(..))) && self.at(gaps)
    }

    /// Whether a server was asked for what only a leader does, and whether it led.
    fn asked_a_leader(&self, gaps: &Gaps<'_>, led: bool) -> bool {
        let now =
            self.now.raft(self.step.node().unwrap()).filter(|_| self.step.number == self.now.world.steps());
        let view = self.was().or(now);
        self.is_called(gaps) && view.is_none_or(|view| leads(view) == led)
    }

    fn stands(&self, gaps: &Gaps<'_>, term: usize) -> bool {
        let is = self.is().unwrap();
        self.at(gaps) && matches!(is.role, Role::Candidate { .. }) && is.current_term.0 == gaps.number(term)
    }

    /// Whether the leader committed up to an index, which is on the disks of as many members as the sentence
    /// says, and these are a majority.
    fn committed(&self, index: u64, holders: u64, all: u64) -> bool {
        let (was, is) = (self.was().unwrap(), self.is().unwrap());
        let holds = |&node: &NodeId| {
            let log = durable(self.now.world, node).log;
            log.base_index() >= index
                || log.chain_at(index).is_some() && log.chain_at(index) == is.log.chain_at(index)
        };
        let held = self.now.all().iter().filter(|node| holds(node)).count() as u64;
        leads(is)
            && was.commit_index < index
            && is.commit_index >= index
            && held >= holders
            && holders * 2 > all
    }

    fn applied(&self, gaps: &Gaps<'_>, last: usize) -> bool {
        self.at(gaps)
            && self.is().unwrap().commit_index == gaps.number(last)
            && self.was().unwrap().commit_index < gaps.number(last)
    }

    fn sends(&self) -> bool {
        self.step.effects.iter().any(|effect| matches!(effect, Effect::Send { .. }))
    }

    fn is_of_job(&self) -> bool {
        matches!(&self.step.cause, Cause::Arrival { body: Message::MapReduce(_), .. }) || self.is_timeout()
    }
}

fn raft(view: Option<&View>) -> Option<&Raft> {
    if let Some(View::Server(view)) = view { Some(&view.raft) } else { None }
}

fn leads(view: &Raft) -> bool {
    matches!(view.role, Role::Leader { .. })
}

fn is_held(event: &Event<'_>) -> bool {
    matches!(event.fault(), Some(Fault::Flight { .. }))
}

pub(crate) const STEPS: &[Judgement] = &[
    // What was done.
    ("{node} crashed.", |event, gaps| {
        event.did(gaps, |node| Fault::Crash { node }) && !event.was().is_some_and(leads)
    }),
    ("{nodes} and {node} crashed.", |event, gaps| event.did_to_each(gaps, |node| Fault::Crash { node })),
    ("All {count} servers crashed.", |event, gaps| event.did_to_all(gaps, |node| Fault::Crash { node })),
    ("{nodes} and {node} were restarted: they have only what was on disk.", |event, gaps| {
        event.did_to_each(gaps, |node| Fault::Restart { node })
    }),
    ("All {count} servers were restarted: they have only what was on disk.", |event, gaps| {
        event.did_to_all(gaps, |node| Fault::Restart { node })
    }),
    ("{nodes} and {node} were paused.", |event, gaps| event.did_to_each(gaps, |node| Fault::Pause { node })),
    ("{nodes} and {node} were resumed.", |event, gaps| {
        event.did_to_each(gaps, |node| Fault::Resume { node })
    }),
    ("{node}, the leader of term {term}, crashed.", |event, gaps| {
        let was = event.was().unwrap();
        event.did(gaps, |node| Fault::Crash { node }) && leads(was) && was.current_term.0 == gaps.number(1)
    }),
    ("{node} was restarted: it has only what was on disk.", |event, gaps| {
        event.did(gaps, |node| Fault::Restart { node })
    }),
    ("{node} was paused.", |event, gaps| event.did(gaps, |node| Fault::Pause { node })),
    ("{node} was resumed.", |event, gaps| event.did(gaps, |node| Fault::Resume { node })),
    ("{node} was cut off from all others.", |event, gaps| event.did(gaps, |node| Fault::Isolate { node })),
    ("{node}'s disk stalled.", |event, gaps| event.did(gaps, |node| Fault::Stall { node })),
    ("{node}'s disk resumed.", |event, gaps| event.did(gaps, |node| Fault::Unstall { node })),
    ("Forced an election timeout on {node}.", |event, gaps| {
        matches!(event.fault(), Some(Fault::Fire { .. })) && event.at(gaps)
    }),
    ("The network healed.", |event, _| !event.is_idle && event.fault() == Some(&Fault::Heal)),
    ("The link from {from} to {to} was cut.", |event, gaps| event.linked(gaps, LinkState::Cut)),
    ("The link from {from} to {to} was opened.", |event, gaps| event.linked(gaps, LinkState::Open)),
    ("The link from {from} to {to} now holds its messages.", |event, gaps| {
        event.linked(gaps, LinkState::Hold)
    }),
    ("The network was split: {groups}.", |event, _| !event.is_idle && event.sides() > 1),
    ("The links among {nodes} were opened.", |event, _| !event.is_idle && event.sides() == 1),
    ("Nothing changed: {so} already.", |event, _| event.is_idle && event.fault().is_some()),
    ("{message} from {from} to {to} was held back.", |event, _| is_held(event)),
    ("{message} from {from} to {to} were held back.", |event, _| is_held(event)),
    ("{node} sends “{operation}”.", |event, gaps| event.is_called(gaps) && event.sends()),
    ("{node} queues “{operation}”: a client runs one operation at a time.", |event, gaps| {
        event.is_called(gaps) && !event.sends()
    }),
    ("{node} was asked to hand leadership to {other}.", |event, gaps| event.asked_a_leader(gaps, true)),
    ("{node} was asked to hand leadership to {other}, but only the leader can do that.", |event, gaps| {
        event.asked_a_leader(gaps, false)
    }),
    (
        "{node} was asked to hand leadership to {other}, but the target must be another member.",
        |event, gaps| {
            let to = gaps.node(event.now, 1).unwrap();
            event.asked_a_leader(gaps, true)
                && (event.at(gaps) && event.step.node() == Some(to) || !event.now.all().contains(&to))
        },
    ),
    ("{node} was asked to make {others} the members of the cluster.", |event, gaps| {
        event.asked_a_leader(gaps, true)
    }),
    (
        "{node} was asked to make {others} the members of the cluster, but only the leader can do that.",
        |event, gaps| event.asked_a_leader(gaps, false),
    ),
    ("{node} was asked to make {others} the members of the cluster, but {reason}.", |event, gaps| {
        event.asked_a_leader(gaps, true)
    }),
    ("The {program} job was submitted with {maps} map tasks and {reduces} reduce tasks.", |event, _| {
        matches!(event.step.cause, Cause::Action(Action::Call(..)))
    }),
    ("{manager} began a transaction: it asks for votes.", |event, gaps| event.is_called(gaps)),
    // Elections.
    ("{node} timed out waiting for a leader, so it asks for votes in term {term}.", |event, gaps| {
        event.is_timeout() && event.stands(gaps, 1)
    }),
    ("{node} timed out waiting for a leader, so it starts a pre-vote.", |event, gaps| {
        event.is_timeout() && event.at(gaps) && event.is().unwrap().pre_votes.is_some()
    }),
    ("{node} timed out again, and repeats its pre-vote.", |event, gaps| event.is_timeout() && event.at(gaps)),
    ("A majority would vote for {node}, so it asks for votes in term {term}.", |event, gaps| {
        event.stands(gaps, 1)
    }),
    ("{node} takes over at {other}'s request: it starts an election for term {term}.", |event, gaps| {
        event.heard(gaps, 1) && event.stands(gaps, 2)
    }),
    ("{node} has {votes} of {all} votes, a majority: it leads term {term}.", |event, gaps| {
        let (is, votes) = (event.is().unwrap(), gaps.number(1));
        event.at(gaps) && leads(is) && is.current_term.0 == gaps.number(3) && votes == gaps.number(2) / 2 + 1
    }),
    (
        "{node} has the votes of a majority of the old members and of the new ones: it leads term {term}.",
        |event, gaps| {
            event.at(gaps)
                && leads(event.is().unwrap())
                && event.is().unwrap().log.members().unwrap().next.is_some()
        },
    ),
    ("{node} has {majority}: it leads term {term}. It appends a no-op as entry {index}.", |event, gaps| {
        let (was, is) = (event.was().unwrap(), event.is().unwrap());
        let entry = &is.log.link(gaps.number(3)).unwrap().entry;
        event.at(gaps)
            && leads(is)
            && was.log.last_index() + 1 == gaps.number(3)
            && (entry.term.0, &entry.content) == (gaps.number(2), &raft::Content::NoOp)
    }),
    ("{node} timed out and, with only its own vote, leads term {term}.", |event, gaps| {
        event.at(gaps) && leads(event.is().unwrap())
    }),
    ("{node} learned that {other} would vote for it.", |event, gaps| event.at(gaps) && event.heard(gaps, 1)),
    ("{node} learned that {other} would not vote for it.", |event, gaps| {
        event.at(gaps) && event.heard(gaps, 1)
    }),
    ("{node} now follows {leader}, the leader of term {term}.", |event, gaps| {
        let is = event.is().unwrap();
        event.at(gaps) && is.leader == gaps.node(event.now, 1) && is.current_term.0 == gaps.number(2)
    }),
    (
        "{node} learned of term {term} from {other}, so it steps down as leader of term {old}.",
        |event, gaps| {
            let (was, is) = (event.was().unwrap(), event.is().unwrap());
            let terms = (was.current_term.0, is.current_term.0);
            event.at(gaps)
                && event.heard(gaps, 2)
                && leads(was)
                && !leads(is)
                && terms == (gaps.number(3), gaps.number(1))
        },
    ),
    ("{node} found that {leader} leads term {term}, so it steps down as candidate.", |event, gaps| {
        let is = event.is().unwrap();
        event.at(gaps)
            && matches!((&event.was().unwrap().role, &is.role), (Role::Candidate { .. }, Role::Follower))
            && (is.leader, is.current_term.0) == (gaps.node(event.now, 1), gaps.number(2))
    }),
    ("{node} has not heard from a majority in time, so it steps down.", |event, gaps| {
        event.at(gaps) && leads(event.was().unwrap()) && !leads(event.is().unwrap())
    }),
    ("No server has taken over from {node} in time, so it remains the leader.", |event, gaps| {
        event.at(gaps) && leads(event.is().unwrap()) && event.is().unwrap().transfer.is_none()
    }),
    ("{node} is no longer a member. The change is committed, so it steps down.", |event, gaps| {
        event.at(gaps)
            && leads(event.was().unwrap())
            && !event.is().unwrap().log.members().unwrap().contains(event.step.node().unwrap())
    }),
    ("{node} timed out, but it is not a member, so it does not start an election.", |event, gaps| {
        event.is_timeout() && event.at(gaps) && !event.now.all().contains(&event.step.node().unwrap())
    }),
    // Members.
    (
        "{node} starts changing the membership from {old} to {new}. Until this is committed, it needs a majority of both.",
        |event, gaps| event.at(gaps) && event.is().unwrap().log.members().unwrap().next.is_some(),
    ),
    ("{node} makes {others} the only members.", |event, gaps| {
        event.at(gaps) && event.is().unwrap().log.members().unwrap().next.is_none()
    }),
    ("{node} writes to its log that {others} are the members.", |event, gaps| {
        event.at(gaps) && event.is().unwrap().log.last_index() > event.was().unwrap().log.last_index()
    }),
    ("{node} writes to its log that {others} is the only member.", |event, gaps| {
        event.at(gaps) && event.is().unwrap().log.members().unwrap().voters.len() == 1
    }),
    // Entries.
    (
        "“{operation}” is committed: with {node}, {some} of {all} servers hold entry {index}.",
        |event, gaps| event.committed(gaps.number(4), gaps.number(2), gaps.number(3)),
    ),
    (
        "Entries {first} to {last} are committed: with {node}, {some} of {all} servers hold them.",
        |event, gaps| event.committed(gaps.number(1), gaps.number(3), gaps.number(4)),
    ),
    (
        "{commit} hold {entry}. {node} saved a snapshot and dropped its entries up to {index}.",
        |event, gaps| event.is().unwrap().log.base_index() == gaps.number(3),
    ),
    ("{node} appended entry {index} from {leader}.", |event, gaps| {
        event.at(gaps) && event.heard(gaps, 2) && event.is().unwrap().log.last_index() == gaps.number(1)
    }),
    ("{node} appended entries {first} to {last} from {leader}.", |event, gaps| {
        event.at(gaps) && event.heard(gaps, 3) && event.is().unwrap().log.last_index() == gaps.number(2)
    }),
    ("{node} appended entry {index} from {leader} and applied entry {applied}.", |event, gaps| {
        event.heard(gaps, 2)
            && event.is().unwrap().log.last_index() == gaps.number(1)
            && event.applied(gaps, 3)
    }),
    ("{node} rejected {leader}'s AppendEntries: its log is too short.", |event, gaps| {
        let Cause::Arrival { body: Message::Kv(kv::Message::Raft(message)), .. } = &event.step.cause else {
            return false;
        };
        let last = event.is().unwrap().log.last_index();
        event.at(gaps)
            && event.heard(gaps, 1)
            && matches!(message, raft::Message::AppendEntries { prev_log_index, .. } if *prev_log_index > last)
    }),
    ("{node} learned that {follower}'s log ends at {index}, and backs up.", |event, gaps| {
        let Cause::Arrival { body: Message::Kv(kv::Message::Raft(message)), .. } = &event.step.cause else {
            return false;
        };
        let told = raft::Appended::TooShort { last_index: gaps.number(2) };
        event.at(gaps)
            && event.heard(gaps, 1)
            && matches!(message, raft::Message::AppendReply { outcome, .. } if *outcome == told)
    }),
    (
        "Entry {index} was delayed or lost on its way to {follower}, so {node} sends it again.",
        |event, gaps| {
            let was = event.was().unwrap();
            event.heard(gaps, 1) && event.sends() && was.log.term_at(gaps.number(0)) == Some(was.current_term)
        },
    ),
    ("{node} considers entry {index} committed.", |event, gaps| event.applied(gaps, 1)),
    ("{node} applied entry {index}.", |event, gaps| event.applied(gaps, 1)),
    ("{node} applied entries {first} to {last}.", |event, gaps| event.applied(gaps, 2)),
    (
        "{node} put {client}'s “{operation}” into its log, as entry {index} of term {term}.",
        |event, gaps| {
            let log = &event.is().unwrap().log;
            event.at(gaps)
                && event.heard(gaps, 1)
                && (log.last_index(), log.last_term().0) == (gaps.number(3), gaps.number(4))
        },
    ),
    ("{node} has saved its state, and now sends {message} to {others}.", |event, gaps| {
        event.at(gaps) && event.step.events.iter().any(|event| matches!(event, WorldEvent::Departed { .. }))
    }),
    ("“{operation}” is committed: with {node}, {some} servers hold entry {index}.", |event, gaps| {
        event.committed(gaps.number(3), gaps.number(2), gaps.number(2))
    }),
    (
        "{entries} committed, and {others} are now the members: with {node}, {some} of {all} servers hold {them}.",
        |event, gaps| leads(event.is().unwrap()) && gaps.number(3) * 2 > gaps.number(4),
    ),
    (
        "{node}'s election timer fired, but it heard from the leader too recently to start an election.",
        |event, gaps| event.is_timeout() && event.at(gaps) && event.step.change.is_none(),
    ),
    // Clients, and the manager of transactions.
    ("{client}'s “{operation}” is done.", |event, gaps| event.at(gaps)),
    ("{participant} aborts transaction {number}, as {manager} decided.", |event, gaps| {
        event.at(gaps) && event.heard(gaps, 2)
    }),
    ("{manager} has waited long enough: transaction {number} aborts.", |event, gaps| {
        event.is_timeout() && event.at(gaps)
    }),
    ("{client} got no reply, so it tries {server}: “{operation}”, attempt {attempt}.", |event, gaps| {
        event.is_timeout() && event.at(gaps)
    }),
    ("{client} has backed off, and tries {server}: “{operation}”, attempt {attempt}.", |event, gaps| {
        event.is_timeout() && event.at(gaps)
    }),
    ("{client} has tried every server without success, and backs off.", |event, gaps| {
        event.is_timeout() && event.at(gaps)
    }),
    ("{server} is not the leader, and told {client} to ask another server.", |event, gaps| {
        event.heard(gaps, 0)
    }),
    ("{server} is not the leader, and redirected {client} to {other}.", |event, gaps| event.heard(gaps, 0)),
    // Jobs.
    (
        "The coordinator marks {worker} as failed after unanswered pings: 1 completed map runs again.",
        |event, gaps| {
            event.is_timeout()
                && gaps.node(event.now, 0).is_some_and(|worker| event.now.world.view(worker).is_none())
        },
    ),
    ("{worker} begins {task}, attempt {attempt}.", |event, gaps| event.is_of_job() && event.at(gaps)),
    ("{worker} has computed {task} and writes the output.", |event, gaps| {
        event.is_timeout() && event.at(gaps)
    }),
    ("The coordinator gave {task} to {worker}.", |event, gaps| event.heard(gaps, 1)),
    ("{worker} finished {task}, and the coordinator marks it as done.", |event, gaps| event.heard(gaps, 0)),
    (
        "{worker} finished {task}, and the coordinator marks it as done. That was the last map: the reduce function can run.",
        |event, gaps| event.heard(gaps, 0),
    ),
    (
        "{worker} finished {task}, and the coordinator marks it as done. That was the last task: the job is done.",
        |event, gaps| event.heard(gaps, 0),
    ),
    ("{worker} reported {task}, attempt {attempt}, which was already complete.", |event, gaps| {
        event.heard(gaps, 0)
    }),
    ("The storage renamed {worker}'s files atomically: {old} → {new}, and {count} more.", |event, gaps| {
        event.heard(gaps, 0)
    }),
];
