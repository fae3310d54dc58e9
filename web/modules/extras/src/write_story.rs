//! Writes a run as a story.

use splitbrain::cluster::Act;
use splitbrain::protocols::mapreduce::Program;
use splitbrain::scenario::write_showing;
use splitbrain::sim::timeline::Recorded;
use splitbrain_web::javascript::convert::from_js;
use splitbrain_web::javascript::error::Code;
use splitbrain_web::story::parse_script;
use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    /// What the page shows of a story.
    #[wasm_bindgen(
        typescript_type = "{ picture?: StoryPicture | undefined; select?: string | undefined; follow?: string | undefined }"
    )]
    pub type Shown;
}

/// Converts the run in `script` to the text of a scenario with this title, to which an author can add
/// explanations. `shown` becomes the lines `picture`, `select` and `follow`.
///
/// # Errors
/// If the saved run is not a run, or if the run cannot be written as a scenario that leads to the same state.
#[wasm_bindgen(js_name = writeStory)]
pub fn write_story(
    script: &str,
    title: &str,
    programs: Option<bool>,
    shown: Option<Shown>,
) -> Result<String, JsError> {
    let shown = match shown {
        Some(shown) => from_js("what a story shows", &shown)?,
        None => Default::default(),
    };
    let run = parse_script(script, programs)?;
    if programs == Some(true) {
        refuse_scripts(&run.acts)?;
    }
    write_showing(&run, title, &shown).map_err(|why| Code::Refused.error(why))
}

/// Fails if a job is a `script`. A story gets the interpreter only for a module, so it would not replay one.
pub(crate) fn refuse_scripts(acts: &[Recorded<Act>]) -> Result<(), JsError> {
    let is_script =
        |act: &Act| matches!(act, Act::Submit { job } if matches!(job.spec().app, Program::Script { .. }));
    if acts.iter().any(|recorded| is_script(&recorded.act)) {
        return Err(Code::Refused.error(
            "a story cannot run a job in the format of release 1.0: start a new run, and run the same \
             program there as a module",
        ));
    }
    Ok(())
}
