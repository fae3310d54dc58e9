//! Reading of JSON that comes from outside: saved runs, links, histories, and arguments from the page.
//!
//! `serde_json` makes plain data of a text, and `data` reads a type from that. An error names its place, such
//! as `acts[3].act.node`, because a person has to find the error in a long text.

pub(super) mod data;

pub use data::Error;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::cell::Cell;
use core::fmt;
use data::Data;
use serde::de::{DeserializeOwned, DeserializeSeed, Deserializer, Error as _, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Number, Value};

/// Parses a JSON text into a `T`. Fails if anything follows the value, or if it is nested deeper than 128
/// levels. A byte order mark before it is ignored.
pub fn read<T: DeserializeOwned>(text: &str) -> Result<T, Error> {
    let mut reader = serde_json::Deserializer::from_str(text.trim_start_matches('\u{feff}'));
    // No limits of our own: `serde_json` itself refuses more than 128 levels.
    let limits = Limits { levels: u32::MAX, values: u32::MAX, nulls: true };
    let data = plain(&mut reader, limits).and_then(|data| reader.end().map(|()| data));
    understand(data.map_err(Error::of_syntax)?)
}

/// Deserialises a `T` from parsed JSON. All outside input goes through here, so each type's reader is
/// compiled only once.
pub fn understand<T: DeserializeOwned>(data: Value) -> Result<T, Error> {
    T::deserialize(Data(data))
}

/// Limits on data from outside.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The most levels of nesting.
    pub levels: u32,
    /// The most values, over all levels.
    pub values: u32,
    /// False if a field that is null is taken as left out.
    pub nulls: bool,
}

/// Deserialises any data into a JSON value. Fails if the data is nested deeper, or has more values, than
/// `limits` allows.
pub fn plain<'de, D: Deserializer<'de>>(data: D, limits: Limits) -> Result<Value, D::Error> {
    Plain { limits, left: &Cell::new(limits.values) }.deserialize(data)
}

/// The reader of data of any shape.
#[derive(Clone, Copy)]
struct Plain<'a> {
    limits: Limits,
    /// How many values are still allowed.
    left: &'a Cell<u32>,
}

impl<'de> DeserializeSeed<'de> for Plain<'_> {
    type Value = Value;

    /// Reads one value and counts it against the limits. Fails if it is nested too deep, or if it is one
    /// value too many.
    fn deserialize<D: Deserializer<'de>>(self, value: D) -> Result<Value, D::Error> {
        let levels = self.limits.levels.checked_sub(1);
        let levels = levels.ok_or_else(|| D::Error::custom("it is nested too deep"))?;
        let left = self.left.get().checked_sub(1);
        self.left.set(left.ok_or_else(|| D::Error::custom("it is far too large"))?);
        value.deserialize_any(Plain { limits: Limits { levels, ..self.limits }, ..self })
    }
}

impl<'de> Visitor<'de> for Plain<'_> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("plain data")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, flag: bool) -> Result<Value, E> {
        Ok(flag.into())
    }

    fn visit_i64<E>(self, number: i64) -> Result<Value, E> {
        Ok(u64::try_from(number).map_or_else(|_| number.into(), Value::from))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Value, E> {
        Ok(number.into())
    }

    /// Accepts a floating-point number only if it is finite.
    fn visit_f64<E: serde::de::Error>(self, number: f64) -> Result<Value, E> {
        // `serde_json` would turn it into `null`, which in some fields means "all", such as every link.
        let number = Number::from_f64(number);
        number.map(Value::Number).ok_or_else(|| E::custom("a number in it is not finite"))
    }

    fn visit_str<E>(self, text: &str) -> Result<Value, E> {
        Ok(text.into())
    }

    fn visit_string<E>(self, text: String) -> Result<Value, E> {
        Ok(text.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        let mut list = Vec::new();
        while let Some(item) = items.next_element_seed(self)? {
            list.push(item);
        }
        Ok(list.into())
    }

    /// Reads an object. A repeated field is an error, and null fields are dropped unless the limits allow
    /// nulls.
    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<Value, A::Error> {
        let mut object = Map::new();
        while let Some(name) = fields.next_key::<String>()? {
            if object.contains_key(&name) {
                return Err(A::Error::custom(format!("duplicate field `{name}`")));
            }
            let value = fields.next_value_seed(self)?;
            if self.limits.nulls || !value.is_null() {
                object.insert(name, value);
            }
        }
        Ok(object.into())
    }
}

#[cfg(test)]
mod tests;
