//! Runs our Raft under random faults, and records what was true and what etcd would have logged.

use splitbrain::base::rng::KeyedRng;
use splitbrain::node::NodeId;
use splitbrain::protocols::raft::Role;
use splitbrain::sim::Cause;
use splitbrain::simulation::{Config, Simulation, Span};

pub(super) const SECOND: u64 = 1_000_000;
pub(super) const MAX_TIMEOUT: u64 = 2 * SECOND;
const FAULTS: u64 = 14;

/// The state of one server. A server that is down has the default.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct State {
    pub(super) is_up: bool,
    pub(super) is_isolated: bool,
    pub(super) term: u64,
    pub(super) leader: Option<usize>,
    pub(super) is_candidate: bool,
    pub(super) is_pre_candidate: bool,
    vote: Option<usize>,
    /// The present step, if a timer of a pre-candidate caused it. A repeated pre-vote changes nothing else.
    round: Option<u64>,
}

pub(super) struct Line {
    pub(super) at: u64,
    pub(super) server: usize,
    pub(super) text: String,
}

pub(super) struct Run {
    pub(super) servers: usize,
    /// The states of all servers after each change, with its time.
    pub(super) history: Vec<(u64, Vec<State>)>,
    pub(super) lines: Vec<Line>,
}

pub(super) fn name(server: usize) -> String {
    format!("aaa{server}")
}

impl Run {
    pub(super) fn of(seed: u64) -> Run {
        let random = KeyedRng::new(seed);
        let servers = if seed.is_multiple_of(3) { 5 } else { 3 };
        let config = Config {
            seed,
            servers: servers as u16,
            clients: 0,
            workers: 0,
            heartbeat: Span::millis(400),
            election_timeout: (Span::secs(1), Span(MAX_TIMEOUT)),
            pre_vote: seed.is_multiple_of(2),
            check_quorum: true,
            ..Config::default()
        };
        let mut simulation = Simulation::open(config).unwrap();
        let mut run = Run { servers, history: vec![(0, vec![State::default(); servers])], lines: Vec::new() };
        let mut isolated = vec![false; servers];

        for round in 0..FAULTS {
            let random = random.key(round);
            // A short wait puts several elections into one second.
            let longest = if random.key(0).below(3) == 0 { Span::millis(300) } else { Span::secs(25) };
            let end = simulation.now().at + random.key(1).within((Span::millis(100), longest));
            simulation.set_timeout(end.since(simulation.now().at));
            let timeout = simulation.until(|simulation| {
                run.observe(simulation, &isolated);
                false
            });
            assert!(timeout.is_err());
            simulation.play(&run.choose_fault(random.key(2), &mut isolated)).unwrap();
        }
        run
    }

    /// Returns a fault or a repair, as a line of a story.
    fn choose_fault(&self, random: KeyedRng, isolated: &mut [bool]) -> String {
        let (_, states) = self.history.last().unwrap();
        let any = random.key(0).below(self.servers as u32) as usize;
        let target = states[any].leader.unwrap_or(any);
        let down = states.iter().position(|state| !state.is_up);
        match (random.key(1).below(7), down) {
            (0..=2, Some(down)) => format!("restart S{}", down + 1),
            (0..=1, None) if states[any].leader != Some(any) => format!("fire S{} election", any + 1),
            (3, _) if states[target].is_up => format!("crash S{}", target + 1),
            (4..=5, _) if !isolated[target] => {
                isolated[target] = true;
                format!("isolate S{}", target + 1)
            }
            _ => {
                isolated.fill(false);
                "heal".into()
            }
        }
    }

    fn observe(&mut self, simulation: &Simulation, isolated: &[bool]) {
        let at = simulation.now().at.0;
        let state = |server| state_of(simulation, server, isolated[server]);
        let states: Vec<State> = (0..self.servers).map(state).collect();
        let (_, before) = self.history.last().unwrap();
        if *before == states {
            return;
        }
        for server in 0..self.servers {
            let texts = messages(server, before[server], states[server], self.servers);
            self.lines.extend(texts.into_iter().map(|text| Line { at, server, text }));
        }
        self.history.push((at, states));
    }

    /// Returns for how long a condition held between two times.
    pub(super) fn time_with(&self, from: u64, to: u64, holds: impl Fn(&[State]) -> bool) -> u64 {
        let ends = self.history.iter().skip(1).map(|(at, _)| *at).chain([u64::MAX]);
        let periods = self.history.iter().zip(ends).filter(|((_, states), _)| holds(states));
        periods.map(|((start, _), end)| end.min(to).saturating_sub(from.max(*start))).sum()
    }
}

fn state_of(simulation: &Simulation, server: usize, is_isolated: bool) -> State {
    let Some(view) = simulation.server(NodeId(server as u16)) else { return State::default() };
    let raft = &view.raft;
    let index = |node: NodeId| usize::from(node.0);
    let leader = match raft.role {
        Role::Leader { .. } => Some(server),
        _ => raft.leader.map(index).filter(|_| raft.pre_votes.is_none()),
    };
    let step = simulation.timeline().unwrap().world().last_step();
    let is_timeout = matches!(step.cause, Cause::Timeout { node, .. } if index(node) == server);
    State {
        is_up: true,
        is_isolated,
        term: raft.current_term.0,
        leader,
        is_candidate: matches!(raft.role, Role::Candidate { .. }),
        is_pre_candidate: raft.pre_votes.is_some(),
        round: (is_timeout && raft.pre_votes.is_some()).then_some(step.number),
        vote: raft.voted_for.map(index),
    }
}

/// Returns what etcd logs for a change of state.
fn messages(server: usize, old: State, new: State, servers: usize) -> Vec<String> {
    let who = name(server);
    let term = new.term;
    let follows = format!("{who} became follower at term {term}");
    if !new.is_up {
        return Vec::new();
    }
    if !old.is_up {
        let voters: Vec<String> = (0..servers).map(|voter| (0xaaa0 + voter).to_string()).collect();
        let configuration = format!("{who} switched to configuration voters=({})", voters.join(" "));
        return vec![configuration, follows, format!("newRaft {who} [peers: [], term: {term}, commit: 0]")];
    }

    let mut lines = Vec::new();
    let times_out = format!("{who} is starting a new election at term {}", old.term);
    if new.round > old.round {
        lines.extend([times_out, format!("{who} became pre-candidate at term {term}")]);
    } else if new.is_candidate && term > old.term {
        lines.extend((!old.is_pre_candidate).then_some(times_out));
        lines.push(format!("{who} became candidate at term {term}"));
    } else if new.leader == Some(server) && old.leader != new.leader {
        lines.push(format!("{who} became leader at term {term}"));
    } else if term > old.term || (new.leader.is_some() && (old.is_candidate || old.is_pre_candidate)) {
        lines.push(follows);
    } else if old.leader == Some(server) && new.leader.is_none() {
        lines.extend([format!("{who} stepped down to follower since quorum is not active"), follows]);
    }

    let new_vote = new.vote.filter(|&vote| vote != server && (old.term, old.vote) != (term, new.vote));
    if let Some(vote) = new_vote.map(name) {
        let log = "logterm: 0, index: 0";
        lines.push(format!("{who} [{log}, vote: 0] cast MsgVote for {vote} [{log}] at term {term}"));
    }
    match (old.leader.map(name), new.leader.map(name)) {
        (Some(lost), None) => lines.push(format!("raft.node: {who} lost leader {lost} at term {term}")),
        (_, Some(found)) if (old.term, old.leader) != (term, new.leader) => {
            lines.push(format!("raft.node: {who} elected leader {found} at term {term}"));
        }
        _ => {}
    }
    lines
}
