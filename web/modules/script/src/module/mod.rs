//! Hosts the scripts of this folder, which implement the programming model of a module. `host.d.ts` is their contract.

use std::rc::Rc;

use rquickjs::{Ctx, Function, Object, Result, Value};
use splitbrain::protocols::mapreduce::{Module, keys};

use crate::direct::{OwnScript, add_date};
use crate::failure::shortened;
use crate::output::Output;
use crate::program::{add_pair, looks_like_json, quoted};
use crate::sandbox::{called, complain, program, script};

static LOAD: OwnScript = OwnScript::new(include_str!("load.js"));
static PREPARE: OwnScript = OwnScript::new(include_str!("step.js"));
static UTC_DATE: OwnScript = OwnScript::new(include_str!("date.js"));

/// The engine cuts off a message after 255 bytes.
const MAX_REFUSAL_BYTES: usize = 250;

const NOT_RUNNING: &str = "emit can be called only while the function runs that it was given to";

type Text<'js> = rquickjs::String<'js>;

/// Runs a module's top-level code, and returns its present step.
pub(crate) fn load<'js>(ctx: &Ctx<'js>, module: &Module, output: &Rc<Output>) -> Result<Object<'js>> {
    let host = Object::new(ctx.clone())?;
    macro_rules! define {
        ($name:literal, $output:ident, $function:expr) => {
            let $output = Rc::clone(output);
            host.set($name, Function::new(ctx.clone(), $function)?)?;
        };
    }
    define!("evaluate", output, move |ctx: Ctx<'js>, code: String| -> Result<Value<'js>> {
        output.meter.within(|| ctx.eval_with_options(code, program()))
    });
    define!("refuse", output, move |ctx: Ctx<'js>, message: String| -> Result<()> {
        Err(complain(&ctx, &output, shortened(&message, MAX_REFUSAL_BYTES)))
    });
    define!("note", output, move |text: String| output.note(text));
    define!("givePair", output, move |ctx: Ctx<'js>,
                                      key: Text<'js>,
                                      is_json_key: bool,
                                      value: Text<'js>,
                                      is_json_value: bool| {
        called(&ctx, &output, NOT_RUNNING)?;
        let (key, value) = (text(&output, &key)?, encode(text(&output, &value)?, is_json_value));
        add_pair(&ctx, &output, if is_json_key { keys::of_json(&key) } else { key }, is_json_key, value)
    });
    define!("giveLine", output, move |ctx: Ctx<'js>, line: Text<'js>| {
        called(&ctx, &output, NOT_RUNNING)?;
        add_pair(&ctx, &output, String::new(), false, text(&output, &line)? + "\n")
    });
    // A word of a comment may be no valid name.
    let look_up = |ctx: Ctx<'js>, name: String| -> Option<Value<'js>> {
        let code = format!("typeof {name} === 'undefined' ? undefined : {name}");
        ctx.eval_with_options(code, script("splitbrain", false)).inspect_err(|_| drop(ctx.catch())).ok()
    };
    host.set("lookUp", Function::new(ctx.clone(), look_up)?)?;
    host.set("module", ctx.json_parse(serde_json::to_string(module).expect("texts are always JSON"))?)?;
    add_date(ctx)?;
    let step_of: Function = PREPARE.evaluate(ctx)?.call((host.clone(),))?;
    let loaded: Value = LOAD.evaluate(ctx)?.call((host, UTC_DATE.evaluate(ctx)?))?;
    step_of.call((loaded,))
}

pub(crate) fn text(output: &Output, text: &Text<'_>) -> Result<String> {
    let message = "a string has half a surrogate pair in it, which toWellFormed() replaces";
    text.to_string().map_err(|_| complain(text.ctx(), output, message.into()))
}

/// Returns a value as an intermediate file holds it.
pub(crate) fn encode(text: String, is_json: bool) -> String {
    if !is_json && (looks_like_json(&text) || text == "null") { quoted(&text) } else { text }
}
