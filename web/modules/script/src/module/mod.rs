//! Hosts the scripts of this folder, which implement the programming model of a module. `host.d.ts` is their
//! contract.

pub(crate) mod settings;
pub(crate) mod map_output;
pub(crate) mod advice;

use std::rc::Rc;

use rquickjs::{Ctx, Function, Object, Result, Value};
use splitbrain::protocols::mapreduce::{Module, keys};

use crate::built_ins::{BuiltIns, refusal};
use crate::direct::{OwnScript, add_date};
use crate::output::Output;
use crate::program::{add_pair, looks_like_json, quoted};
use crate::sandbox::{called, complain, program, script};

static LOAD: OwnScript = OwnScript::new(include_str!("load.js"));
static PREPARE: OwnScript = OwnScript::new(include_str!("step.js"));
static ADVICE: OwnScript = OwnScript::new(include_str!("advice.js"));
static WATCH: OwnScript = OwnScript::new(include_str!("watch.js"));
static TABLE: OwnScript = OwnScript::new(include_str!("table.js"));

const NOT_RUNNING: &str = "emit can be called only while the function runs that it was given to";

type Text<'js> = rquickjs::String<'js>;

/// Runs a module's top-level code, and returns its present step.
pub(crate) fn load<'js>(ctx: &Ctx<'js>, module: &Module, output: &Rc<Output>) -> Result<Object<'js>> {
    let host = host(ctx, module, output)?;
    add_date(ctx)?;

    let step_of: Function = PREPARE.evaluate(ctx)?.call((host.clone(),))?;
    let tables = Function::new(ctx.clone(), table_reader)?;
    let date = BuiltIns::of(module.revision).date(ctx)?;
    let loaded: Value = LOAD.evaluate(ctx)?.call((host, date, tables))?;
    step_of.call((loaded,))
}

/// Creates the object that `host.d.ts` calls `Host`.
fn host<'js>(ctx: &Ctx<'js>, module: &Module, output: &Rc<Output>) -> Result<Object<'js>> {
    let host = Object::new(ctx.clone())?;

    let evaluate = {
        let output = Rc::clone(output);
        move |ctx: Ctx<'js>, code: String| -> Result<Value<'js>> {
            output.meter.within(|| ctx.eval_with_options(code, program()))
        }
    };
    host.set("evaluate", Function::new(ctx.clone(), evaluate)?)?;

    host.set("refuse", refusal(ctx, output)?)?;

    let note = {
        let output = Rc::clone(output);
        move |text: String| output.note(text)
    };
    host.set("note", Function::new(ctx.clone(), note)?)?;

    let give_pair = {
        let output = Rc::clone(output);
        move |ctx: Ctx<'js>, key: Text<'js>, is_json_key: bool, value: Text<'js>, is_json_value: bool| {
            called(&ctx, &output, NOT_RUNNING)?;
            let key = text(&output, &key)?;
            let value = encode(text(&output, &value)?, is_json_value);
            let key = if is_json_key { keys::of_json(&key) } else { key };
            add_pair(&ctx, &output, key, is_json_key, value)
        }
    };
    host.set("givePair", Function::new(ctx.clone(), give_pair)?)?;

    let give_line = {
        let output = Rc::clone(output);
        move |ctx: Ctx<'js>, line: Text<'js>| {
            called(&ctx, &output, NOT_RUNNING)?;
            let line = text(&output, &line)? + "\n";
            add_pair(&ctx, &output, String::new(), false, line)
        }
    };
    host.set("giveLine", Function::new(ctx.clone(), give_line)?)?;

    host.set("lookUp", Function::new(ctx.clone(), look_up)?)?;
    host.set("advisor", Function::new(ctx.clone(), advisor)?)?;

    let json = serde_json::to_string(module).expect("texts are always JSON");
    host.set("module", ctx.json_parse(json)?)?;
    Ok(host)
}

fn advisor(ctx: Ctx<'_>) -> Result<Value<'_>> {
    ADVICE.evaluate(&ctx)?.call((WATCH.evaluate(&ctx)?,))
}

fn table_reader(ctx: Ctx<'_>) -> Result<Value<'_>> {
    TABLE.evaluate(&ctx)?.call(())
}

/// Returns a top-level variable of the program. The name may come from a comment, and so may not be valid.
fn look_up(ctx: Ctx<'_>, name: String) -> Option<Value<'_>> {
    let code = format!("typeof {name} === 'undefined' ? undefined : {name}");
    let value = ctx.eval_with_options(code, script("splitbrain", false));
    if value.is_err() {
        // This clears the pending exception.
        ctx.catch();
    }
    value.ok()
}

/// Converts a JavaScript string. Throws an error to the program if the string is not valid Unicode.
pub(crate) fn text(output: &Output, text: &Text<'_>) -> Result<String> {
    let message = "a string has half a surrogate pair in it, which toWellFormed() replaces";
    text.to_string().map_err(|_| complain(text.ctx(), output, message.into()))
}

/// Returns a value as an intermediate file holds it.
pub(crate) fn encode(text: String, is_json: bool) -> String {
    if !is_json && (looks_like_json(&text) || text == "null") { quoted(&text) } else { text }
}
