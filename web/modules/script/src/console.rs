//! The `console` of a MapReduce program. It works alike whether or not anybody reads it, so a preview and a
//! job give the same answer.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use rquickjs::function::Rest;
use rquickjs::object::Property;
use rquickjs::{Ctx, Function, Object, Result, Value};
use splitbrain::protocols::mapreduce::script::{Level, Printed, PrintedLine};

use crate::failure::shortened;
use crate::limits::{MAX_MESSAGE_BYTES, MAX_PRINTED_LINES, STEPS_A_CALL};
use crate::meter::Meter;
use crate::sandbox::{script, stop};

const FORMAT: &str = include_str!("console.js");

const METHODS: [(&str, Level); 5] = [
    ("debug", Level::Debug),
    ("log", Level::Log),
    ("info", Level::Info),
    ("warn", Level::Warn),
    ("error", Level::Error),
];

/// Collects what one call prints.
#[derive(Default)]
pub(crate) struct Console {
    printed: RefCell<Printed>,
    record: Cell<Option<u32>>,
    is_closed: Cell<bool>,
}

impl Console {
    /// Defines the global `console`. This runs no JavaScript, so it does not move the step at which a program
    /// runs out of steps.
    pub(crate) fn install<'js>(self: &Rc<Self>, ctx: &Ctx<'js>, meter: &Rc<Meter>) -> Result<()> {
        let object = Object::new(ctx.clone())?;
        for (name, level) in METHODS {
            let (console, meter) = (Rc::clone(self), Rc::clone(meter));
            let print =
                move |ctx: Ctx<'js>, parts: Rest<Value<'js>>| console.print(&ctx, &meter, level, parts.0);
            object.set(name, Function::new(ctx.clone(), print)?.with_name(name)?)?;
        }
        // A program may still declare a `console` of its own.
        ctx.globals().prop("console", Property::from(object).writable().configurable())
    }

    /// Assigns the next lines to the record, group or key with this index.
    pub(crate) fn begin(&self, record: u32) {
        self.record.set(Some(record));
    }

    /// Ignores all further lines. The first record is processed a second time, and must not print twice.
    pub(crate) fn close(&self) {
        self.is_closed.set(true);
    }

    pub(crate) fn take(&self) -> Printed {
        self.printed.take()
    }

    fn print<'js>(&self, ctx: &Ctx<'js>, meter: &Meter, level: Level, parts: Vec<Value<'js>>) -> Result<()> {
        if !meter.charge(STEPS_A_CALL) {
            return Err(stop(ctx));
        }
        if self.is_closed.get() {
            return Ok(());
        }
        // Formatting can run a proxy's traps, which can print. So no borrow lasts across it, and the room is
        // checked after it as well.
        let has_room = || self.printed.borrow().lines.len() < MAX_PRINTED_LINES;
        let text: Option<String> =
            has_room().then(|| formatter(ctx, meter)?.call((parts, MAX_MESSAGE_BYTES))).transpose()?;
        let text = text.filter(|_| has_room()).map(|text| shortened(&text, MAX_MESSAGE_BYTES));
        let mut printed = self.printed.borrow_mut();
        match text {
            Some(text) => printed.lines.push(PrintedLine { record: self.record.get(), level, text }),
            None => printed.omitted = printed.omitted.saturating_add(1),
        }
        Ok(())
    }
}

/// Returns the function of console.js. It is compiled at its first use, because most programs print nothing.
fn formatter<'js>(ctx: &Ctx<'js>, meter: &Meter) -> Result<Function<'js>> {
    if let Some(known) = ctx.userdata::<Function<'js>>() {
        return Ok(known.clone());
    }
    let format: Function = meter.within(|| ctx.eval_with_options(FORMAT, script("splitbrain", true)))?;
    // If it cannot be stored, it is compiled again.
    let _ = ctx.store_userdata(format.clone());
    Ok(format)
}
