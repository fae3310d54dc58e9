//! The history of a run. A run keeps only its latest operations, so it is replayed from the beginning to
//! record all of them.

use crate::addons::histories::{History, Origin};
use js_sys::Function;
use splitbrain::check::StepTime;
use splitbrain::check::linearizable::Model;
use splitbrain::cluster::nodes::{AnyNode, Output};
use splitbrain::cluster::operations::seen_in_run;
use splitbrain::protocols::kv::{Op, Reply, Service, Session, clerk};
use splitbrain::sim::timeline::Timeline;
use splitbrain::sim::{Step, WorldEvent};
use splitbrain_web::addons::guest::guests;
use splitbrain_web::javascript::error::Code;
use splitbrain_web::saved_run::read;
use std::collections::BTreeMap;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The number of steps between two reports of progress.
const STEPS_PER_REPORT: u64 = 20_000;

#[wasm_bindgen]
impl History {
    /// Returns all operations that clients called in a run, up to the moment at which it was saved. If the
    /// saved run contains only the hash of a text, the text is taken from `texts`. Programs that users have
    /// written run only if `programs` is true. `progress` gets the number of steps taken as its first
    /// argument, and the number of all steps as both others.
    ///
    /// # Errors
    /// If the text is not a saved run, or any exception that `progress` throws.
    #[wasm_bindgen(js_name = ofRun)]
    pub fn of_run(
        script: &str,
        texts: Vec<String>,
        programs: bool,
        #[wasm_bindgen(unchecked_param_type = "HistoryProgress")] progress: &Function,
    ) -> Result<History, JsValue> {
        let mut script = read(script, &texts, programs)?;
        // A user's program in Go is not a part of the script. This run only goes forward, so it need not be
        // able to rewind.
        script.config.guests = script.config.program.as_ref().and_then(|_| guests(false));
        let saved = script.saved;
        let mut timeline =
            Timeline::from_saved_run(script).map_err(|why| Code::InvalidSavedRun.error(why))?;
        let mut calls = Calls::default();
        loop {
            let before = timeline.now().step;
            if before >= saved.step || !timeline.step(saved.at) {
                break;
            }
            // A recorded action that is no longer possible is skipped without a step.
            if timeline.now().step == before {
                continue;
            }
            calls.observe(timeline.world().last_step());
            if before % STEPS_PER_REPORT == 0 {
                let [done, all] = [before as f64, saved.step as f64].map(JsValue::from);
                progress.call3(&JsValue::NULL, &done, &all, &all)?;
            }
        }
        // An operation that the store refused as too long is left out.
        let with_origins =
            calls.all.iter().filter_map(|&Call { session, number, ref op, called, ref returned }| {
                let origin = Origin {
                    session,
                    number,
                    called,
                    returned: returned.as_ref().map(|&(_, moment)| moment),
                };
                Some((seen_in_run(session, op, called, returned.as_ref())?, origin))
            });
        let (operations, origins) = with_origins.unzip();
        let has_versions = timeline.config().service == Service::Versions;
        let model = if has_versions { Model::Versions } else { Model::KeyValue };
        Ok(History::with_origins(model, operations, origins))
    }
}

/// Every operation of every client. The records of a run have only the latest ones, and only a sample of a
/// concurrent load.
#[derive(Default)]
struct Calls {
    all: Vec<Call>,
    /// The position of each session's latest call.
    latest: BTreeMap<Session, usize>,
}

struct Call {
    session: Session,
    number: u64,
    op: Op,
    called: StepTime,
    returned: Option<(Reply, StepTime)>,
}

impl Calls {
    fn observe(&mut self, step: &Step<AnyNode>) {
        let now = StepTime { step: step.number, at: step.at };
        for event in &step.events {
            let WorldEvent::Handed { output: Output::Client(output), .. } = event else { continue };
            match output.clone() {
                clerk::Output::Called { session, number, op } => {
                    self.latest.insert(session, self.all.len());
                    self.all.push(Call { session, number, op, called: now, returned: None });
                }
                clerk::Output::Returned { session, reply, .. } => {
                    if let Some(&position) = self.latest.get(&session) {
                        self.all[position].returned = Some((reply, now));
                    }
                }
            }
        }
    }
}
