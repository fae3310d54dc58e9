//! A test harness for a single node. The test plays its network, its clock and the other nodes.

use super::*;
use crate::node::FileOp;
use alloc::collections::BTreeMap;

pub(super) const W1: NodeId = NodeId(2);
pub(super) const W2: NodeId = NodeId(3);
pub(super) const W3: NodeId = NodeId(4);
/// The second of two replicated coordinators.
pub(super) const OTHER: NodeId = NodeId(90);

pub(super) const SPLIT: FileName = FileName { job: JobId(1), file: File::Split(0) };

/// A node under test. A test gives it one input at a time and looks at all effects of the last input.
pub(super) struct Harness<N: Node> {
    pub(super) node: N,
    pub(super) at: Time,
    pub(super) effects: Vec<Effect<N>>,
    /// Its files. A write is durable at once.
    disk: Files<N>,
    /// Every message since it booted, with its addressee.
    history: Vec<(NodeId, Message)>,
    /// The number of requests that the harness has made in the name of workers.
    requests: u64,
}

impl<N: Node<Message = Message, Timer = Timer, Config = Config, Note = Note>> Harness<N> {
    /// Boots a node with an empty disk.
    pub(super) fn new(config: &Config) -> Harness<N> {
        Harness::boot(config, &Files::<N>::new())
    }

    /// Boots a node with the files of this disk.
    pub(super) fn boot(config: &Config, files: &Files<N>) -> Harness<N> {
        Harness::boot_at(Time::ZERO, config, files)
    }

    pub(super) fn boot_at(at: Time, config: &Config, files: &Files<N>) -> Harness<N> {
        let node = N::boot(config, files);
        let mut harness =
            Harness { node, at, effects: Vec::new(), disk: files.clone(), history: Vec::new(), requests: 0 };
        harness.feed(Input::Start);
        harness
    }

    /// Returns the node as it would be after a crash and a restart.
    pub(super) fn restarted(&self, config: &Config) -> Harness<N> {
        Harness::boot_at(self.at, config, &self.disk)
    }

    pub(super) fn feed(&mut self, input: Input<N>) {
        self.effects.clear();
        self.node.handle(self.at, input, &mut self.effects);
        self.history.extend(self.sent());
        for effect in self.effects.clone() {
            if let Effect::Write(batch) = effect {
                batch.into_iter().for_each(|op| self.write(op));
            }
        }
    }

    fn write(&mut self, op: FileOp<N::File, N::Content>) {
        match op {
            FileOp::Put(name, content) => self.disk.insert(name, content),
            FileOp::Remove(name) => drop(self.disk.remove(&name)),
            FileOp::Rename(old, new) => {
                let content = self.disk.remove(&old).expect("what is renamed is there");
                self.disk.insert(new, content);
            }
        }
    }

    pub(super) fn hear(&mut self, from: NodeId, body: Message) {
        self.feed(Input::Message { from, body });
    }

    pub(super) fn ring(&mut self, timer: Timer) {
        self.feed(Input::Timer(timer));
    }

    /// Returns the messages that the node sent because of the last input, with their addressees.
    pub(super) fn sent(&self) -> Vec<(NodeId, Message)> {
        let sent = self.effects.iter().filter_map(|effect| match effect {
            Effect::Send { to, body } => Some((*to, body.clone())),
            _ => None,
        });
        sent.collect()
    }

    /// Returns the messages that the node sent because of the last input.
    pub(super) fn said(&self) -> Vec<Message> {
        self.sent().into_iter().map(|(_, body)| body).collect()
    }

    pub(super) fn said_to(&self, node: NodeId) -> Vec<Message> {
        self.sent().into_iter().filter(|(to, _)| *to == node).map(|(_, body)| body).collect()
    }

    /// Returns the delay with which the last input set a timer; none if it did not set that timer.
    pub(super) fn timer(&self, timer: Timer) -> Option<(Span, Span)> {
        self.effects.iter().find_map(|effect| match effect {
            Effect::SetTimer { which, within } if *which == timer => Some(*within),
            _ => None,
        })
    }

    pub(super) fn noted(&self, note: Note) -> bool {
        self.effects.contains(&Effect::Note(note))
    }

    pub(super) fn is_silent(&self) -> bool {
        self.said().is_empty()
    }

    /// Returns the node's latest message for which `pick` returns something.
    pub(super) fn latest<T>(&self, pick: impl Fn(NodeId, &Message) -> Option<T>) -> T {
        self.history.iter().rev().find_map(|(to, body)| pick(*to, body)).expect("it has sent such a message")
    }
}

/// Lets a store answer all requests of a node, and the requests that follow from these answers, until there
/// are no more. Returns the requests.
pub(super) fn served<N: Node<Message = Message, Timer = Timer, Config = Config, Note = Note>>(
    asker: &mut Harness<N>,
    store: &mut Harness<Store>,
) -> Vec<FileRequest> {
    let mut requests = Vec::new();
    let mut said = asker.said();
    while let Some(message) = said.pop() {
        if let Message::File { request, .. } = &message {
            requests.push(request.clone());
            store.hear(NodeId(9), message);
            for answer in store.said() {
                asker.hear(STORE, answer);
                said.extend(asker.said());
            }
        }
    }
    requests
}

pub(super) fn store_with_split(text: &str) -> Harness<Store> {
    let disk = [(Chunk { file: SPLIT, index: 0 }, Bytes::from(text))].into();
    Harness::boot(&config(), &disk)
}

impl Harness<Coordinator> {
    /// Returns a coordinator that works alone and has loaded this job. No worker has sent a request yet.
    pub(super) fn loaded(job: &Job, config: &Config) -> Harness<Coordinator> {
        let mut coordinator = Harness::<Coordinator>::new(config);
        coordinator.loads(job);
        coordinator
    }

    pub(super) fn submit(&mut self, job: &Job) {
        self.feed(Input::Call { request: Request::Submit(job.clone()), key: 0 });
    }

    /// Submits a job and lets a store take its inputs.
    pub(super) fn loads(&mut self, job: &Job) {
        self.submit(job);
        Stores::new().serve(self);
    }

    pub(super) fn job(&self) -> JobView {
        self.node.view().job.expect("a job was submitted")
    }

    /// Returns the workers that are running a task.
    pub(super) fn workers_of(&self, task: TaskId) -> Vec<NodeId> {
        self.job().task(task).expect("the job has this task").runs().map(|run| run.worker).collect()
    }

    pub(super) fn outputs(&self) -> Vec<Output> {
        let outputs = self.effects.iter().filter_map(|effect| match effect {
            Effect::Output(output) => Some(output.clone()),
            _ => None,
        });
        outputs.collect()
    }

    /// Returns the number of a new request of any worker in its first incarnation.
    pub(super) fn new_call(&mut self) -> Call {
        self.requests += 1;
        Call::new(1, self.requests)
    }

    /// Returns its answer to the request for a task that was the last input.
    pub(super) fn answer(&self) -> Answer {
        let answer = self.said().into_iter().find_map(|message| match message {
            Message::Answer { answer, .. } => Some(answer),
            _ => None,
        });
        answer.expect("a worker that asks is answered")
    }

    /// Lets a worker make a new request for a task.
    pub(super) fn is_asked(&mut self, worker: NodeId) -> Answer {
        let call = self.new_call();
        self.hear(worker, Message::Ask { call });
        self.answer()
    }

    /// Lets a worker make a new request for a task, which it must get.
    #[track_caller]
    pub(super) fn hands_out(&mut self, worker: NodeId) -> Assignment {
        assigned(self.is_asked(worker))
    }

    /// Lets a worker report the end of an attempt, and returns the receipt that is due for the report.
    pub(super) fn hears_of(&mut self, worker: NodeId, run: &Assignment, ending: AttemptOutcome) -> Message {
        let call = self.new_call();
        self.hear(
            worker,
            Message::Report { call, job: run.job, task: run.task, attempt: run.attempt, ending },
        );
        Message::Reported { call }
    }

    /// Hands a task to a worker, which completes it and counts 1 under the name `tasks`.
    #[track_caller]
    pub(super) fn completes_a_task(&mut self, worker: NodeId) -> Assignment {
        let run = self.hands_out(worker);
        let mut counters = Counters::new();
        counters.add("tasks", 1);
        self.hears_of(worker, &run, AttemptOutcome::Completed(counters.into()));
        run
    }

    #[track_caller]
    pub(super) fn completes_tasks(&mut self, worker: NodeId, count: u32) {
        for _ in 0..count {
            self.completes_a_task(worker);
        }
    }
}

#[track_caller]
pub(super) fn assigned(answer: Answer) -> Assignment {
    let Answer::Run(run) = answer else { panic!("expected a task, not {answer:?}") };
    run
}

/// The two stores of a coordinator: the shared file system, and the replicated key/value store.
pub(super) struct Stores {
    pub(super) files: Harness<Store>,
    values: BTreeMap<Rc<str>, Rc<str>>,
}

impl Stores {
    pub(super) fn new() -> Stores {
        Stores { files: Harness::new(&config()), values: BTreeMap::new() }
    }

    /// Answers the requests among a coordinator's effects, and those that follow. Its `effects` then have all
    /// that it did meanwhile.
    pub(super) fn serve(&mut self, coordinator: &mut Harness<Coordinator>) {
        self.serve_at_most(usize::MAX, coordinator);
    }

    /// Answers a coordinator's requests late: it first gets the inputs of `meanwhile`, whose effects are
    /// dropped.
    pub(super) fn serve_after(
        &mut self,
        coordinator: &mut Harness<Coordinator>,
        meanwhile: impl FnOnce(&mut Harness<Coordinator>),
    ) {
        let unanswered = coordinator.effects.clone();
        meanwhile(coordinator);
        coordinator.effects = unanswered;
        self.serve(coordinator);
    }

    /// Answers the first `count` requests of a coordinator, and leaves the others unanswered.
    pub(super) fn serve_at_most(&mut self, mut count: usize, coordinator: &mut Harness<Coordinator>) {
        let mut effects = core::mem::take(&mut coordinator.effects);
        let mut next = 0;
        while next < effects.len() && count > 0 {
            if let Some(answer) = self.answer(effects[next].clone()) {
                coordinator.feed(answer);
                effects.append(&mut coordinator.effects);
                count -= 1;
            }
            next += 1;
        }
        coordinator.effects = effects;
    }

    /// Boots a replicated coordinator with an empty disk, and lets it take charge.
    pub(super) fn elect(&mut self, config: &Config) -> Harness<Coordinator> {
        let mut coordinator = Harness::new(config);
        self.put_in_charge(&mut coordinator);
        coordinator
    }

    pub(super) fn put_in_charge(&mut self, coordinator: &mut Harness<Coordinator>) {
        // A coordinator that finds an epoch that it did not know of waits for one more timeout.
        for _ in 0..2 {
            coordinator.ring(Timer::TakeOver);
            self.serve(coordinator);
            if coordinator.node.view().role == CoordinatorRole::InCharge {
                return;
            }
        }
        panic!("the coordinator does not take charge");
    }

    /// Returns a replicated coordinator that is in charge and has loaded this job.
    pub(super) fn start(&mut self, job: &Job, config: &Config) -> Harness<Coordinator> {
        let mut coordinator = self.elect(config);
        coordinator.submit(job);
        self.serve(&mut coordinator);
        coordinator
    }

    /// Lets a worker complete tasks, and records each completion.
    pub(super) fn complete_tasks(
        &mut self,
        coordinator: &mut Harness<Coordinator>,
        worker: NodeId,
        count: u32,
    ) {
        for _ in 0..count {
            coordinator.completes_a_task(worker);
            self.serve(coordinator);
        }
    }

    /// Returns a store's answer to an effect; none if the effect is not a request to a store.
    fn answer(&mut self, effect: Effect<Coordinator>) -> Option<Input<Coordinator>> {
        match effect {
            Effect::Output(Output::Keep(keep)) => {
                Some(Input::Call { request: Request::Kept(self.execute(keep)), key: 0 })
            }
            Effect::Send { to: STORE, body } => {
                self.files.hear(COORDINATOR, body);
                Some(Input::Message { from: STORE, body: self.files.said().remove(0) })
            }
            _ => None,
        }
    }

    fn execute(&mut self, keep: KvRequest) -> KvReply {
        match keep {
            KvRequest::Get { key } => return KvReply::Value(self.values.get(&key).cloned()),
            KvRequest::Change { key, expected, .. } if self.values.get(&key) != expected.as_ref() => {
                return KvReply::NotEqual;
            }
            KvRequest::Put { key, value } | KvRequest::Change { key, value, .. } => {
                self.values.insert(key, value)
            }
            KvRequest::Delete { key } => self.values.remove(&key),
        };
        KvReply::Done
    }
}

/// Returns the third attempt at a task of a word count with one map and two reduce tasks.
pub(super) fn assignment(task: TaskId) -> Assignment {
    let input = (task.phase == Phase::Map).then(|| crate::protocols::mapreduce::Input::new("p0", "").into());
    Assignment {
        job: JobId(1),
        recipe: single_split().recipe().clone(),
        task,
        attempt: 3,
        maps: 1,
        reduces: 2,
        input,
        sources: [].into(),
        skip: [].into(),
        backup: false,
    }
}

impl Harness<Worker> {
    /// Returns the number of the worker's latest `Ask`.
    pub(super) fn latest_ask(&self) -> Call {
        self.latest(|_, message| if let Message::Ask { call } = message { Some(*call) } else { None })
    }

    /// Answers the worker's latest `Ask`.
    pub(super) fn told(&mut self, answer: Answer) {
        self.hear(COORDINATOR, Message::Answer { call: self.latest_ask(), answer });
        assert!(!self.noted(Note::AnswerStale), "the worker has no open request for a task");
    }

    pub(super) fn given(&mut self, task: TaskId) {
        self.told(Answer::Run(assignment(task)));
    }

    pub(super) fn activity(&self) -> Activity {
        self.node.view().activity
    }

    /// Returns the chunks that the worker asked for because of the last input: the node, the file and the
    /// chunk's number.
    pub(super) fn requested(&self) -> Vec<(NodeId, File, u32)> {
        let requested = self.sent().into_iter().filter_map(|(to, message)| match message {
            Message::File { request: FileRequest::Read { file, chunk }, .. } => Some((to, file.file, chunk)),
            _ => None,
        });
        requested.collect()
    }

    /// Lets a node answer the worker's latest file request to it.
    pub(super) fn file_reply(&mut self, from: NodeId, outcome: FileOutcome) {
        let call = self.latest(|to, message| match message {
            Message::File { call, .. } if to == from => Some(*call),
            _ => None,
        });
        self.hear(from, Message::FileReply { call, outcome });
    }

    /// Lets a node answer the worker's latest read with a chunk of a file that has `of` chunks.
    pub(super) fn reads(&mut self, from: NodeId, text: &str, of: u32) {
        self.file_reply(from, FileOutcome::Chunk { bytes: Bytes::from(text), of });
    }

    /// Returns the ending that the worker reported because of the last input.
    pub(super) fn reported(&self) -> Option<AttemptOutcome> {
        self.said().into_iter().find_map(|message| match message {
            Message::Report { ending, .. } => Some(ending),
            _ => None,
        })
    }
}
