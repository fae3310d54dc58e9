//! Reads a type from plain data. An error names the place of the error, such as `acts[3].act.node`.
//!
//! Libraries that add the place wrap every reader of every type, and this took a tenth of the engine's code.
//! Here each list and each object adds its own step to an error that comes out of it. Functions are cold and
//! never inlined, because each type that is read gets its own copy of them.

use crate::base::{units, unknown_word};
use alloc::borrow::ToOwned;
use alloc::boxed::Box;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec;
use core::fmt::{self, Display};
use serde::de::value::StringDeserializer;
use serde::de::{
    DeserializeSeed, Deserializer, EnumAccess, Expected, IntoDeserializer, MapAccess, SeqAccess, Unexpected,
    VariantAccess, Visitor,
};
use serde::forward_to_deserialize_any;
use serde_json::{Value, map};

/// Why a text could not be read, and where the error is.
///
/// The format `{:#}` names an expected type as Rust does, in place of its unit. That text can enter a
/// fingerprint, so it must not change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error(Box<Details>);

/// The contents of an [`Error`]. They are boxed, because the reader of every type moves errors.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Details {
    /// The place in the data; empty if it is the whole.
    path: String,
    why: String,
    /// Serde's name for the type that a wrong value should have.
    expected: Option<String>,
    is_out_of_range: bool,
    is_cut_off: bool,
}

impl Error {
    /// Creates an error with the message `why` and an empty path. `within` adds the path later.
    pub(super) fn new(why: impl Display) -> Error {
        Error::of_text(why.to_string())
    }

    #[inline(never)]
    fn of_text(why: String) -> Error {
        Error(Box::new(Details { why, ..Details::default() }))
    }

    fn expecting(mut self, expected: &dyn Expected) -> Error {
        self.0.expected = Some(expected.to_string());
        self
    }

    /// Creates the error for a text that could not be parsed as JSON.
    pub(super) fn of_syntax(error: serde_json::Error) -> Error {
        let cause = if error.is_eof() { "it is empty or cut off" } else { "it cannot be read as JSON" };
        let why = format!("{cause}: {error}");
        Error(Box::new(Details { why, is_cut_off: error.is_eof(), ..Details::default() }))
    }

    /// Returns true if the text ends before its value does.
    pub(crate) fn is_cut_off(&self) -> bool {
        self.0.is_cut_off
    }

    /// Puts `step`, a field's name or an index such as `[3]`, at the front of the error's path.
    #[cold]
    #[inline(never)]
    pub(crate) fn within(mut self, step: &str) -> Error {
        let path = &mut self.0.path;
        let joint = if path.is_empty() || path.starts_with('[') { "" } else { "." };
        *path = [step, joint, path].concat();
        self
    }
}

impl Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Details { path, why, expected, is_out_of_range, .. } = &*self.0;
        if !path.is_empty() {
            write!(f, "`{path}`: ")?;
        }
        f.write_str(why)?;

        let Some(expected) = expected else { return Ok(()) };
        if f.alternate() {
            return write!(f, ", expected {expected}");
        }
        if *is_out_of_range {
            f.write_str(" is out of range")?;
        }
        write!(f, ", expected {}", describe_type(expected, path))
    }
}

/// Replaces serde's name of a type by words for the author of the text, with the unit of the field at `path`.
fn describe_type<'a>(name: &'a str, path: &str) -> &'a str {
    let unit = path.rsplit('.').next().and_then(units::of_field);
    match name {
        "u8" | "u16" | "u32" | "u64" | "usize" | "i32" | "i64" => unit.unwrap_or(units::NONE),
        "a nonzero u32" => "a whole number from 1",
        "a tuple of size 2" => unit.unwrap_or("a list of two values"),
        "a sequence" => "a list",
        "a map" => "an object",
        _ => name,
    }
}

impl core::error::Error for Error {}

impl serde::de::Error for Error {
    fn custom<T: Display>(why: T) -> Error {
        Error::new(why)
    }

    fn invalid_type(found: Unexpected<'_>, expected: &dyn Expected) -> Error {
        // The names of Rust's structs mean nothing to the author of the text.
        match (found, expected.to_string().starts_with("struct ")) {
            (Unexpected::Seq, true) => Error::new("it is a JSON list, not an object"),
            (_, true) => Error::new(format_args!("it is {}, not an object", describe(found))),
            _ => Error::new(format_args!("invalid type: {}", describe(found))).expecting(expected),
        }
    }

    fn invalid_value(found: Unexpected<'_>, expected: &dyn Expected) -> Error {
        let mut error = Error::new(format_args!("invalid value: {}", describe(found))).expecting(expected);
        error.0.is_out_of_range = matches!(found, Unexpected::Signed(_) | Unexpected::Unsigned(_));
        error
    }

    fn invalid_length(length: usize, expected: &dyn Expected) -> Error {
        Error::new(format_args!("invalid length {length}")).expecting(expected)
    }

    fn unknown_variant(name: &str, valid: &'static [&'static str]) -> Error {
        Error::of_text(unknown_word("a known name", name, valid))
    }

    fn unknown_field(name: &str, valid: &'static [&'static str]) -> Error {
        Error::of_text(unknown_word("a known field", name, valid))
    }
}

/// Describes an unexpected value for an error. Serde's own text is not used, because it would link in the
/// code that formats floats.
fn describe(found: Unexpected<'_>) -> String {
    match found {
        Unexpected::Bool(flag) => format!("boolean `{flag}`"),
        Unexpected::Unsigned(number) => format!("integer `{number}`"),
        Unexpected::Signed(number) => format!("integer `{number}`"),
        Unexpected::Float(_) => "a floating-point number".to_owned(),
        Unexpected::Str(text) => format!("string {text:?}"),
        Unexpected::Unit => "null".to_owned(),
        Unexpected::Seq => "a list".to_owned(),
        Unexpected::Map => "an object".to_owned(),
        Unexpected::Other(what) => what.to_owned(),
        _ => "another kind of value".to_owned(),
    }
}

/// Plain data from which a type is read.
pub(in crate::base) struct Data(pub(in crate::base) Value);

impl Data {
    /// The error for data of another kind than the reader expects.
    #[cold]
    #[inline(never)]
    fn wrong(&self, expected: &dyn Expected) -> Error {
        let found = match &self.0 {
            Value::Null => Unexpected::Unit,
            Value::Bool(flag) => Unexpected::Bool(*flag),
            Value::Number(number) => match (number.as_u64(), number.as_i64()) {
                (Some(number), _) => Unexpected::Unsigned(number),
                (None, Some(number)) => Unexpected::Signed(number),
                // The value does not matter, because `describe` does not print floats.
                (None, None) => Unexpected::Float(0.0),
            },
            Value::String(text) => Unexpected::Str(text),
            Value::Array(_) => Unexpected::Seq,
            Value::Object(_) => Unexpected::Map,
        };
        serde::de::Error::invalid_type(found, expected)
    }
}

/// Reads each type from the one kind of data that it is written as, so that no code is made for others.
/// In each row, the serde method on the left calls the method of `Data` on the right.
macro_rules! only {
    ($($method:ident($($more:ty),*) $from:ident;)+) => {$(
        fn $method<V: Visitor<'de>>(self, $(_: $more,)* visitor: V) -> Result<V::Value, Error> {
            self.$from(visitor)
        }
    )+};
}

impl<'de> Deserializer<'de> for Data {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.0 {
            Value::Null => visitor.visit_unit(),
            Value::Bool(flag) => visitor.visit_bool(flag),
            Value::Number(_) => self.number(visitor),
            Value::String(text) => visitor.visit_string(text),
            Value::Array(_) => self.list(visitor),
            Value::Object(_) => self.object(visitor),
        }
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if let Value::Bool(flag) = self.0 { visitor.visit_bool(flag) } else { Err(self.wrong(&visitor)) }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if self.0.is_null() { visitor.visit_none() } else { visitor.visit_some(self) }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_newtype_struct(self)
    }

    /// Reads an enum from a variant's name, or from an object whose only field is named after the variant.
    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        let variant = match self.0 {
            Value::String(name) => Variant { name, value: None },
            Value::Object(fields) if fields.len() == 1 => {
                let (name, value) = fields.into_iter().next().unwrap_or_default();
                Variant { name, value: Some(value) }
            }
            _ => return Err(self.wrong(&"a name, or an object with one field")),
        };
        visitor.visit_enum(variant)
    }

    only! {
        deserialize_i8() number;
        deserialize_i16() number;
        deserialize_i32() number;
        deserialize_i64() number;
        deserialize_u8() number;
        deserialize_u16() number;
        deserialize_u32() number;
        deserialize_u64() number;
        deserialize_f32() number;
        deserialize_f64() number;
        deserialize_char() text;
        deserialize_str() text;
        deserialize_string() text;
        deserialize_identifier() text;
        deserialize_seq() list;
        deserialize_tuple(usize) list;
        deserialize_tuple_struct(&'static str, usize) list;
        deserialize_map() object;
        deserialize_struct(&'static str, &'static [&'static str]) object;
    }

    forward_to_deserialize_any! { bytes byte_buf unit unit_struct ignored_any }
}

impl Data {
    /// Passes a number to `visitor` as the first of `u64`, `i64` and `f64` that fits. Other data is an error.
    #[cold]
    #[inline(never)]
    fn number<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match (self.0.as_u64(), self.0.as_i64(), self.0.as_f64()) {
            (Some(number), ..) => visitor.visit_u64(number),
            (_, Some(number), _) => visitor.visit_i64(number),
            (.., Some(number)) => visitor.visit_f64(number),
            _ => Err(self.wrong(&visitor)),
        }
    }

    /// Passes a string to `visitor`. Other data is an error.
    #[cold]
    #[inline(never)]
    fn text<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if let Value::String(text) = self.0 { visitor.visit_string(text) } else { Err(self.wrong(&visitor)) }
    }

    /// Passes an array's items to `visitor`. Other data is an error, and so are items that the visitor leaves
    /// unread.
    #[cold]
    #[inline(never)]
    fn list<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let Value::Array(items) = self.0 else { return Err(self.wrong(&visitor)) };
        let mut items = Items { items: items.into_iter(), read: 0 };
        let list = visitor.visit_seq(&mut items)?;
        match items.items.len() {
            0 => Ok(list),
            more => Err(Error::new(format_args!("{more} items more than expected"))),
        }
    }

    /// Passes an object's fields to `visitor`. Other data is an error.
    #[cold]
    #[inline(never)]
    fn object<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let Value::Object(fields) = self.0 else { return Err(self.wrong(&visitor)) };
        visitor.visit_map(Fields { fields: fields.into_iter(), value: None })
    }
}

/// The items of an array that are not read yet. `read` counts the others, for the index in an error.
struct Items {
    items: vec::IntoIter<Value>,
    read: usize,
}

impl<'de> SeqAccess<'de> for &mut Items {
    type Error = Error;

    /// Reads the next item of the array, and adds its index to the path of an error.
    #[cold]
    #[inline(never)]
    fn next_element_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<Option<T::Value>, Error> {
        let Some(item) = self.items.next() else { return Ok(None) };
        let path = self.read;
        self.read += 1;
        seed.deserialize(Data(item)).map(Some).map_err(|error| error.within(&format!("[{path}]")))
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.items.len())
    }
}

/// The fields of an object that are not read yet.
struct Fields {
    fields: map::IntoIter,
    /// The field whose name was read last.
    value: Option<(String, Value)>,
}

impl Fields {
    /// Goes to the next field, and returns its name; none after the last field.
    #[inline(never)]
    fn next_name(&mut self) -> Option<String> {
        self.value = self.fields.next();
        self.value.as_ref().map(|(name, _)| name.clone())
    }
}

impl<'de> MapAccess<'de> for Fields {
    type Error = Error;

    #[cold]
    #[inline(never)]
    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, Error> {
        self.next_name().map(|name| seed.deserialize(name_of(name))).transpose()
    }

    /// Reads the value of the current field, and adds the field's name to the path of an error.
    #[cold]
    #[inline(never)]
    fn next_value_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<T::Value, Error> {
        let (name, value) = self.value.take().unwrap_or_default();
        seed.deserialize(Data(value)).map_err(|error| error.within(&name))
    }
}

/// A variant of an enum, with its content if it has any.
struct Variant {
    name: String,
    value: Option<Value>,
}

impl<'de> EnumAccess<'de> for Variant {
    type Error = Error;
    type Variant = Self;

    fn variant_seed<V: DeserializeSeed<'de>>(self, seed: V) -> Result<(V::Value, Self), Error> {
        Ok((seed.deserialize(name_of(self.name.clone()))?, self))
    }
}

impl Variant {
    /// Returns the variant's name and its value; an error if only the name was given.
    fn content(self) -> Result<(String, Data), Error> {
        let value = self.value.ok_or_else(|| Error::new(format_args!("`{}` needs a value", self.name)))?;
        Ok((self.name, Data(value)))
    }
}

impl<'de> VariantAccess<'de> for Variant {
    type Error = Error;

    /// Accepts a variant without content. A value other than null is an error.
    fn unit_variant(self) -> Result<(), Error> {
        match self.value {
            None | Some(Value::Null) => Ok(()),
            Some(_) => Err(Error::new(format_args!("`{}` has no value", self.name))),
        }
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Result<T::Value, Error> {
        let (name, value) = self.content()?;
        seed.deserialize(value).map_err(|error| error.within(&name))
    }

    fn tuple_variant<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, Error> {
        let (name, value) = self.content()?;
        value.list(visitor).map_err(|error| error.within(&name))
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        let (name, value) = self.content()?;
        value.object(visitor).map_err(|error| error.within(&name))
    }
}

/// Returns a deserialiser that yields the name of a field or of a variant.
fn name_of(name: String) -> StringDeserializer<Error> {
    name.into_deserializer()
}
