//! A run as the page uses it. [`crate::Playground`] adds the conversion from and to JavaScript.

pub mod moment;
pub mod steps;
pub mod step_messages;
pub mod step_result;
pub mod explanation;
pub mod marks;
pub mod checks;
pub mod rules;
pub mod achievements;
mod deferred;
mod lines;
mod waits;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod replay_tests;

use crate::addons::guest::current_guest;
use crate::addons::protocol::{has_interpreter, runtime};
use crate::javascript::error::{CallError, Code};
use crate::javascript::files::read_saved_run;
use crate::kv::reply_drop::ReplyDrop;
use crate::mapreduce::interpreter::engine;
use crate::mapreduce::job::JobInput;
use crate::run::deferred::Deferred;
use crate::run::moment::{Moment, Progress};
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::{Act, AnyNode, Config, Monitor};
use splitbrain::describe::{describe_step, last_move};
use splitbrain::protocols::mapreduce::{Bytes, Hash, JobError};
use splitbrain::scenario::Session;
use splitbrain::sim::timeline::{MAX_TIME, SavedRun, StepObserver, Target, Timeline};
use splitbrain::sim::{Status, World};
use std::collections::BTreeSet;

/// If nothing happens for this long, the run has no next step.
const MAX_IDLE: Span = Span::secs(3_600);

/// A run, with some data for the page that the timeline does not keep.
pub struct Run {
    timeline: Deferred,
    /// The action with which each branch began, except for the first branch.
    labels: Vec<String>,
    /// The hashes of the texts that are bundled with the page. A saved run contains only the hashes of these
    /// texts.
    bundled: BTreeSet<Hash>,
    unfinished_seek: Option<Seek>,
    /// The request to drop the next reply, until a reply was dropped.
    reply_drop: Option<ReplyDrop>,
    /// None until lines of a story are played on this run.
    session: Option<Box<Session>>,
}

/// A seek that may take several calls.
struct Seek {
    to: Target,
    /// The time and step at which the seek began, to show its progress.
    from: (Time, u64),
}

impl Run {
    /// Creates a new run. It gives `config` what runs users' code: the interpreter of MapReduce programs
    /// (`engine`), a user's own Raft (`guests`) and the interpreter of protocols (`runtime`). Fails if the
    /// config is invalid.
    pub fn open(mut config: Config) -> Result<Run, CallError> {
        config.engine = engine();
        config.guests = current_guest();
        config.runtime = runtime();
        check_interpreter(&config).map_err(|why| Code::InvalidArgument.because(why))?;
        let timeline = Deferred::open(config).map_err(|why| Code::InvalidArgument.because(why))?;
        Ok(Run::from_timeline(timeline, BTreeSet::new()))
    }

    /// Opens a saved run at its beginning. If the saved run contains only the hash of a text, the text is
    /// taken from `texts`. If the saved run contains a user's MapReduce program and `programs` is false, no
    /// user's MapReduce program runs in this run, not even one that is submitted later.
    pub fn from_saved_run(json: &str, texts: Vec<String>, programs: bool) -> Result<Run, CallError> {
        let mut saved = read_saved_run(json)?;
        // A job has `code` only if a user wrote its program. Unless they are set below, `engine` and
        // `runtime` have no interpreter.
        let has_program = |act: &Act| matches!(act, Act::Submit { job } if job.spec().app.code().is_some());
        if programs || !saved.acts.iter().any(|recorded| has_program(&recorded.act)) {
            saved.config.engine = engine();
        }
        if programs {
            check_interpreter(&saved.config).map_err(|why| Code::InvalidSavedRun.because(why))?;
            saved.config.runtime = runtime();
        }
        saved.config.guests = current_guest();
        let bundled = resolve_texts(&mut saved, texts)?;
        let timeline = Timeline::from_saved_run_with(saved, deferred::with_records)
            .map_err(|why| Code::InvalidSavedRun.because(why))?;
        Ok(Run::from_timeline(timeline.into(), bundled))
    }

    /// Creates a branch named `label` with the actions of a saved run, and goes to the moment at which it
    /// leaves the present branch. The saved run must have the same config as this run.
    pub fn branch(&mut self, json: &str, texts: Vec<String>, label: String) -> Result<Moment, CallError> {
        let mut saved = read_saved_run(json)?;
        // JSON cannot hold what runs users' code (see `open`), so the saved run gets that from this run.
        let config = self.timeline.bare().config();
        saved.config.engine = config.engine.clone();
        saved.config.guests = config.guests.clone();
        saved.config.runtime = config.runtime.clone();
        self.bundled.extend(resolve_texts(&mut saved, texts)?);
        self.unfinished_seek = None;
        self.reply_drop = None;
        self.timeline.recorded_mut().branch(saved).map_err(|why| Code::InvalidSavedRun.because(why))?;
        self.labels.push(label);
        Ok(self.now())
    }

    /// Returns the timeline, and drops the data for the page.
    pub fn into_timeline(self) -> Timeline<Monitor> {
        self.timeline.into_recorded()
    }

    /// Wraps a timeline that has only its first branch. `bundled` has the hashes of the page's own texts that
    /// its jobs read.
    fn from_timeline(timeline: Deferred, bundled: BTreeSet<Hash>) -> Run {
        Run { timeline, labels: Vec::new(), bundled, unfinished_seek: None, reply_drop: None, session: None }
    }

    /// Returns the timeline of the run, with its marks and records. The first call may have to replay the
    /// run.
    pub fn timeline(&self) -> &Timeline<Monitor> {
        self.timeline.recorded()
    }

    /// Returns the timeline without a replay, for a caller that needs no marks and no records.
    pub(crate) fn bare_timeline(&self) -> &Timeline<Monitor> {
        self.timeline.bare()
    }

    /// Returns the present moment.
    pub fn now(&self) -> Moment {
        self.timeline.bare().now().into()
    }

    /// Returns the time before which no step is taken, unless the user acts. It is at most `MAX_TIME`.
    pub fn next_event_at(&self) -> Time {
        let timeline = self.timeline.bare();
        let is_drop_due = self.reply_drop.is_some_and(|how| how.faults(timeline.world()).is_some());
        if is_drop_due {
            return timeline.now().at;
        }
        timeline.next_event_at().map_or(MAX_TIME, |at| at.min(MAX_TIME))
    }

    /// Takes one step. Does nothing if no step will ever follow.
    pub fn step(&mut self) -> Moment {
        self.step_observed(&mut |_| {})
    }

    /// Like [`Run::step`], but calls `observer` with the world after each step, since an action can be several.
    fn step_observed(&mut self, observer: StepObserver<'_, Monitor>) -> Moment {
        if self.drop_reply_in_flight(observer) {
            return self.now();
        }
        let (now, end) = (self.timeline.bare().now(), self.timeline.bare().end());
        // Recorded actions may come up to the end of the branch.
        let limit = limit_of_next_step(self.timeline.bare().world()).unwrap_or(now.at).max(end.at);
        // A recorded action that is no longer possible is passed over without a step.
        while self.timeline.bare_mut().step_observed(limit, observer)
            && self.timeline.bare().now().step == now.step
        {}
        self.now()
    }

    /// Goes back by exactly one step.
    pub fn step_back(&mut self) -> Moment {
        self.reply_drop = None;
        self.timeline.recorded_mut().step_back();
        self.now()
    }

    /// Runs forward to a time, for as long as `keep_going` returns true. A time in the past counts as the
    /// present.
    pub fn run_until(&mut self, at: Time, keep_going: impl FnMut() -> bool) -> Result<Progress, CallError> {
        let at = at.max(self.timeline.bare().now().at);
        self.seek(Target { at, step: None }, keep_going)
    }

    /// Moves towards any moment of this branch for as long as `keep_going` returns true, and returns how far
    /// it came. Fails if the time is after `MAX_TIME`, the limit of all runs.
    pub fn seek(&mut self, to: Target, mut keep_going: impl FnMut() -> bool) -> Result<Progress, CallError> {
        if to.at > MAX_TIME {
            return Err(Code::InvalidArgument.because(format!(
                "{} is too late: a run goes on for a day at most, until {MAX_TIME}",
                to.at
            )));
        }
        let now = self.timeline.bare().now();
        let is_in_the_past = to.at < now.at || to.step.is_some_and(|step| step < now.step);
        // `from` only serves to measure the progress. A seek that takes several calls keeps it; a seek into
        // the past counts from time 0.
        let from = match self.unfinished_seek.take() {
            Some(seek) if seek.to == to => seek.from,
            _ if is_in_the_past => (Time::ZERO, 0),
            _ => (now.at, now.step),
        };
        if is_in_the_past {
            self.reply_drop = None;
            self.timeline.recorded_mut();
        }
        let done = self.advance_until_dropped(to, &mut keep_going)
            && self.timeline.bare_mut().seek(to, &mut keep_going);
        // The seek has started over, because the checkers need what they had forgotten.
        let from = if self.timeline.bare().now().step < from.1 { (Time::ZERO, 0) } else { from };
        let thousandths = if done { 1_000 } else { self.progress_in_thousandths(from, to) };
        self.unfinished_seek = (!done).then_some(Seek { to, from });
        Ok(Progress { done, moment: self.now(), thousandths })
    }

    /// Returns the request to drop the next reply, until a reply was dropped.
    pub fn reply_drop(&self) -> Option<ReplyDrop> {
        self.reply_drop
    }

    /// Has the next reply to a client dropped as soon as it is in flight, or with none withdraws that
    /// request. Going back in time withdraws it too.
    pub fn drop_next_reply(&mut self, how: Option<ReplyDrop>) -> Result<(), CallError> {
        how.map_or(Ok(()), |how| how.check(self.timeline.bare().system().roster()))?;
        self.reply_drop = how;
        Ok(())
    }

    /// Takes single steps towards `to` while a reply is to be dropped. Returns false if `keep_going` stopped
    /// that.
    fn advance_until_dropped(&mut self, to: Target, keep_going: &mut dyn FnMut() -> bool) -> bool {
        while self.reply_drop.is_some()
            && to.step.is_none_or(|step| self.timeline.bare().now().step < step)
            && (self.drop_reply_in_flight(&mut |_| {}) || self.timeline.bare_mut().step(to.at))
        {
            if !keep_going() {
                return false;
            }
        }
        true
    }

    /// Drops the reply that was asked for, if it is in flight now. Returns true if it was.
    fn drop_reply_in_flight(&mut self, observer: StepObserver<'_, Monitor>) -> bool {
        let Some(faults) = self.reply_drop.and_then(|how| how.faults(self.timeline.bare().world())) else {
            return false;
        };
        self.reply_drop = None;
        // Only a run that has reached its limit of actions refuses these.
        faults.into_iter().all(|fault| self.act_observed(fault.into(), observer).is_ok())
    }

    /// Returns how much of the way from `from` (a time and a step number) to `to` is done, in thousandths. It
    /// is measured in steps if the target names a later step, otherwise in time.
    fn progress_in_thousandths(&self, from: (Time, u64), to: Target) -> u32 {
        let now = self.timeline.bare().now();
        let (from_time, from_step) = from;
        let (done, total) = match to.step {
            Some(step) if step > from_step => (now.step.saturating_sub(from_step), step - from_step),
            _ => (now.at.since(from_time).0, to.at.since(from_time).0),
        };
        (done.saturating_mul(1_000) / total.max(1)).min(1_000) as u32
    }

    /// Does an action at the present moment. In the past, this creates a new branch.
    pub fn act(&mut self, act: Act) -> Result<Moment, CallError> {
        self.act_observed(act, &mut |_| {})
    }

    /// Like [`Run::act`], but calls `observer` with the world after each step.
    fn act_observed(&mut self, act: Act, observer: StepObserver<'_, Monitor>) -> Result<Moment, CallError> {
        // A job's step can take seconds, which a replay must not spend again.
        let is_job = matches!(act, Act::Submit { .. });
        // Only a run with records can have branches.
        let is_in_the_past = self.timeline.bare().now().step < self.timeline.bare().end().step;
        let timeline =
            if is_job || is_in_the_past { self.timeline.recorded_mut() } else { self.timeline.bare_mut() };
        timeline.act_observed(act, observer).map_err(|why| Code::Refused.because(why))?;
        self.unfinished_seek = None;
        let branch = self.timeline.bare().now().branch as usize;
        // A branch without a label is new.
        if branch > self.labels.len() {
            self.labels.push(describe_last_action(self.timeline()));
        }
        Ok(self.now())
    }

    /// Submits a MapReduce job, and notes which of its texts come with the page, so that a saved run can name
    /// them by hash.
    pub fn submit(&mut self, input: &JobInput) -> Result<Moment, CallError> {
        let job = input.job();
        let moment = self.act(Act::Submit { job })?;
        self.bundled.extend(input.bundled());
        Ok(moment)
    }

    /// Returns a branch's label, which says how the branch began; an empty text if there is no such branch.
    pub fn label(&self, branch: u32) -> &str {
        match (branch as usize).checked_sub(1) {
            None => "Original run",
            Some(place) => self.labels.get(place).map_or("", String::as_str),
        }
    }

    /// Switches to the beginning of another branch.
    pub fn switch(&mut self, branch: u64) -> Result<(), CallError> {
        self.unfinished_seek = None;
        self.reply_drop = None;
        let known = self.timeline.bare().branches().count();
        match u32::try_from(branch) {
            Ok(branch) => {
                self.timeline.recorded_mut().switch(branch).map_err(|why| Code::InvalidArgument.because(why))
            }
            Err(_) => Err(Code::InvalidArgument
                .because(format!("there is no branch {branch}: this run has {known}, numbered from 0"))),
        }
    }

    /// Returns the current branch as a saved run, the JSON from which a run is replayed. Its field `saved` is
    /// the present moment.
    pub fn saved_run(&self) -> Result<String, CallError> {
        self.json_of(self.timeline.bare().saved_run())
    }

    /// Returns any branch as a saved run, with its furthest moment as `saved`.
    pub fn saved_run_of(&self, branch: u32) -> Result<String, CallError> {
        let saved = self.timeline.bare().saved_run_of(branch);
        self.json_of(
            saved.ok_or_else(|| Code::InvalidArgument.because(format!("there is no branch {branch}")))?,
        )
    }

    /// Writes a saved run as JSON, with hashes in place of the bundled texts.
    fn json_of(&self, mut saved: SavedRun<Monitor>) -> Result<String, CallError> {
        for recorded in &mut saved.acts {
            if let Act::Submit { job } = &mut recorded.act {
                // The closure says which texts to keep. The other inputs keep only their hash.
                *job = job.without_texts(|input| !self.bundled.contains(&input.hash));
            }
        }
        Ok(saved.to_json()?)
    }
}

/// Returns a time by which the world takes its next step; none if it takes none within `MAX_IDLE`.
fn limit_of_next_step(world: &World<AnyNode>) -> Option<Time> {
    let limit = MAX_TIME.min(world.now() + MAX_IDLE);
    let fires =
        |node| world.status(node) == Status::Up && world.timers(node).any(|(_, timer)| timer.due < limit);
    if !world.is_by_hand() && world.ids().any(fires) {
        return Some(limit);
    }
    // The remaining events may all be void, and time must then stand still. A copy finds out, at the cost of
    // several steps.
    world.clone().step_until(limit).map(|step| step.at)
}

/// Describes the action that a run has just done, with the number of its move or else its time.
fn describe_last_action(timeline: &Timeline<Monitor>) -> String {
    if let Some(last) = last_move(timeline) {
        return format!("Move {}: {}", last.number, last.headline.text.trim_end_matches('.'));
    }
    let step = timeline.trace().next_back();
    let text = step.map(|step| describe_step(step, timeline.system().roster()).text).unwrap_or_default();
    format!("{} ({})", text.trim_end_matches('.'), timeline.now().at)
}

/// Fails with the remedy if the nodes run a protocol, and JavaScript has not passed its interpreter.
fn check_interpreter(config: &Config) -> Result<(), &'static str> {
    if config.protocol.is_some() && !has_interpreter() {
        return Err(
            "a protocol needs its interpreter: pass `runProtocol` of splitbrain/script to `setProtocolInterpreter` first",
        );
    }
    Ok(())
}

/// Adds to the jobs of a saved run those of `texts` that it names only by their hashes, and returns these
/// hashes. Fails if a text is missing.
pub(crate) fn resolve_texts(
    saved: &mut SavedRun<Monitor>,
    texts: Vec<String>,
) -> Result<BTreeSet<Hash>, CallError> {
    let texts: Vec<Bytes> = texts.iter().map(|text| Bytes::from(text.as_str())).collect();
    let mut bundled = BTreeSet::new();
    for recorded in &mut saved.acts {
        if let Act::Submit { job } = &mut recorded.act {
            // `resolved` calls the closure only for the inputs that have no text.
            *job = job.resolved(|_, hash| {
                bundled.insert(hash);
                texts.iter().find(|text| text.hash() == hash).cloned()
            });
            if let Err(JobError::MissingText(name)) = job.check(&saved.config.engine) {
                return Err(Code::InvalidSavedRun.because(format!(
                    "this run names the text of `{name}` without holding it, and it is not among the texts that are here: add it"
                )));
            }
        }
    }
    Ok(bundled)
}
