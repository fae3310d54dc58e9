//! Reads a message as Go's package `encoding/gob` writes it, as far as a picture of the cluster needs it: the fields of a struct
//! by name. The format describes its own types, so nothing needs to be known of the program.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The name of a field of the struct, and its value as a short text. Fields with the value zero are not sent.
pub(super) type Field = (String, String);

enum Type {
    Struct(Vec<(String, i64)>),
    List(i64),
    Map(i64, i64),
    /// A type that encodes itself: its values are bytes.
    SelfEncoding,
}

/// The ids of gob's built-in types.
const BOOL: i64 = 1;
const INT: i64 = 2;
const UINT: i64 = 3;
const FLOAT: i64 = 4;
const BYTES: i64 = 5;
const STRING: i64 = 6;
const INTERFACE: i64 = 8;

/// The kinds of type description. Any other kind describes a type that encodes itself.
const ARRAY: u64 = 1;
const SLICE: u64 = 2;
const STRUCT: u64 = 3;
const MAP: u64 = 4;

const MAX_DEPTH: u32 = 16;

/// Decodes a gob message into the names and values of its fields; none if it does not encode a struct.
pub(super) fn fields(bytes: &[u8]) -> Option<Vec<Field>> {
    let (mut types, mut rest) = (BTreeMap::new(), Reader(bytes));
    loop {
        let length = rest.uint()?;
        let mut message = Reader(rest.take(length)?);
        let id = message.int()?;
        // A negative id announces the description of the type `-id`. The value follows after all descriptions.
        if id >= 0 {
            let Some(Type::Struct(fields)) = types.get(&id) else { return None };
            return message.fields(fields, &types, 0);
        }
        types.insert(id.checked_neg()?, message.type_description()?);
    }
}

/// A reader over the bytes that have not been read yet. Each method returns none if the bytes end too early or are not valid gob.
struct Reader<'a>(&'a [u8]);

impl<'a> Reader<'a> {
    fn take(&mut self, length: u64) -> Option<&'a [u8]> {
        let (taken, rest) = self.0.split_at_checked(usize::try_from(length).ok()?)?;
        self.0 = rest;
        Some(taken)
    }

    /// Reads an unsigned number. Below 128 it is one byte; otherwise a byte with its negated length comes before its bytes.
    fn uint(&mut self) -> Option<u64> {
        let first = self.take(1)?[0];
        if first < 128 {
            return Some(first.into());
        }
        let bytes = self.take(u64::from(first.wrapping_neg()))?;
        (bytes.len() <= 8).then(|| bytes.iter().fold(0, |number, &byte| number << 8 | u64::from(byte)))
    }

    /// Reads a signed number. If the lowest bit is set, the other bits are inverted.
    fn int(&mut self) -> Option<i64> {
        let bits = self.uint()?;
        let number = (bits >> 1) as i64;
        Some(if bits & 1 == 1 { !number } else { number })
    }

    /// Reads a string: its length, then its bytes. Invalid UTF-8 becomes replacement characters.
    fn text(&mut self) -> Option<String> {
        let length = self.uint()?;
        Some(String::from_utf8_lossy(self.take(length)?).into_owned())
    }

    /// Advances `field` to the next field that is present, and returns false at the end of the struct. Gob sends the distance from the
    /// previous field, and zero for the end.
    fn next_field(&mut self, field: &mut u64) -> Option<bool> {
        let distance = self.uint()?;
        *field = field.checked_add(distance)?;
        Some(distance > 0)
    }

    /// Reads the description of a type, which gob sends before the values of that type. A description is itself a struct. Its field 1 names
    /// the type. Field 2 has a struct's fields, or the type id of a list's elements or of a map's keys. Field 3 has an array's length, or
    /// the type id of a map's values.
    fn type_description(&mut self) -> Option<Type> {
        let mut kind = 0;
        self.next_field(&mut kind)?;
        let (mut field, mut int_fields, mut struct_fields) = (0, [0; 4], Vec::new());
        while self.next_field(&mut field)? {
            match (kind, field) {
                // The type's own name and number.
                (_, 1) => self.name_and_id().map(drop)?,
                (STRUCT, 2) => {
                    for _ in 0..self.uint()? {
                        struct_fields.push(self.name_and_id()?);
                    }
                }
                (ARRAY | SLICE | STRUCT | MAP, 2 | 3) => int_fields[field as usize] = self.int()?,
                _ => return None,
            }
        }
        Some(match kind {
            ARRAY | SLICE => Type::List(int_fields[2]),
            STRUCT => Type::Struct(struct_fields),
            MAP => Type::Map(int_fields[2], int_fields[3]),
            _ => Type::SelfEncoding,
        })
    }

    /// Reads a struct of a name and a type id, which describes a type or a field, and returns both.
    fn name_and_id(&mut self) -> Option<(String, i64)> {
        let (mut field, mut name, mut id) = (0, String::new(), 0);
        while self.next_field(&mut field)? {
            match field {
                1 => name = self.text()?,
                2 => id = self.int()?,
                _ => return None,
            }
        }
        Some((name, id))
    }

    /// Reads the fields of a struct, each as its name and its formatted value. `declared` has the name and the type id of each field,
    /// `types` the types described so far, and `depth` is the level of nesting.
    fn fields(
        &mut self,
        declared: &[(String, i64)],
        types: &BTreeMap<i64, Type>,
        depth: u32,
    ) -> Option<Vec<Field>> {
        let (mut field_number, mut fields) = (0, Vec::new());
        while self.next_field(&mut field_number)? {
            // `next_field` counts fields from 1.
            let (name, id) = declared.get(usize::try_from(field_number).ok()? - 1)?;
            fields.push((name.clone(), self.value(*id, types, depth)?));
        }
        Some(fields)
    }

    /// Reads a value of the type `id` and formats it. Of lists, maps and bytes only the length is given. Returns none for an unknown type,
    /// or if `depth`, the level of nesting, has reached `MAX_DEPTH`.
    fn value(&mut self, id: i64, types: &BTreeMap<i64, Type>, depth: u32) -> Option<String> {
        if depth == MAX_DEPTH {
            return None;
        }
        // The text that stands for a list or a map with `count` elements.
        let many = |count: u64| format!("{count} of them");
        Some(match (id, types.get(&id)) {
            (BOOL, _) => (self.uint()? == 1).to_string(),
            (INT, _) => self.int()?.to_string(),
            (UINT, _) => self.uint()?.to_string(),
            (FLOAT, _) => {
                self.uint()?;
                "a fraction".into()
            }
            (BYTES, _) | (_, Some(Type::SelfEncoding)) => {
                let length = self.uint()?;
                self.take(length)?;
                format!("{length} bytes")
            }
            (STRING, _) => self.text()?,
            // An interface: the name of the type in it, the number of that type, and the value with its length.
            (INTERFACE, _) => {
                let name = self.text()?;
                if !name.is_empty() {
                    self.int()?;
                    let length = self.uint()?;
                    self.take(length)?;
                }
                name
            }
            (_, Some(Type::Struct(declared))) => {
                let fields = self.fields(declared, types, depth + 1)?;
                fields.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
            }
            (_, Some(Type::List(element))) => {
                let count = self.uint()?;
                for _ in 0..count {
                    self.value(*element, types, depth + 1)?;
                }
                many(count)
            }
            (_, Some(Type::Map(key, element))) => {
                let count = self.uint()?;
                for _ in 0..count {
                    self.value(*key, types, depth + 1)?;
                    self.value(*element, types, depth + 1)?;
                }
                many(count)
            }
            _ => return None,
        })
    }
}
