//! Reads a message as Go's package `encoding/gob` writes it, as far as a picture of the cluster needs it: the
//! fields of a struct by name. The format describes its own types, so nothing needs to be known of the
//! program.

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
        // A negative id announces the description of the type `-id`. The value follows after all
        // descriptions.
        if id >= 0 {
            let Some(Type::Struct(fields)) = types.get(&id) else { return None };
            return message.fields(fields, &types, 0);
        }
        types.insert(id.checked_neg()?, message.type_description()?);
    }
}

/// A reader over the bytes that have not been read yet. Each method returns none if the bytes end too early
/// or are not valid gob.
struct Reader<'a>(&'a [u8]);

impl<'a> Reader<'a> {
    fn take(&mut self, length: u64) -> Option<&'a [u8]> {
        let (taken, rest) = self.0.split_at_checked(usize::try_from(length).ok()?)?;
        self.0 = rest;
        Some(taken)
    }

    /// Reads an unsigned number. Below 128 it is one byte; otherwise a byte with its negated length comes
    /// before its bytes.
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

    /// Reads a length, and then that many bytes.
    fn bytes(&mut self) -> Option<&'a [u8]> {
        let length = self.uint()?;
        self.take(length)
    }

    /// Reads a string. Invalid UTF-8 becomes replacement characters.
    fn text(&mut self) -> Option<String> {
        Some(String::from_utf8_lossy(self.bytes()?).into_owned())
    }

    /// Advances `field` to the next field that is present, and returns false at the end of the struct. Gob
    /// sends the distance from the previous field, and zero for the end.
    fn next_field(&mut self, field: &mut u64) -> Option<bool> {
        let distance = self.uint()?;
        *field = field.checked_add(distance)?;
        Some(distance > 0)
    }

    /// Reads the description of a type, which gob sends before the values of that type. A description is
    /// itself a struct. Its field 1 names the type. Field 2 has a struct's fields, or the type id of a list's
    /// elements or of a map's keys. Field 3 has an array's length, or the type id of a map's values.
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

    /// Reads the fields of a struct, each as its name and its formatted value. `declared` has the name and
    /// the type id of each field, `types` the types described so far, and `depth` is the level of nesting.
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

    /// Reads a value of the type `id` and formats it. Of lists, maps and bytes only the length is given.
    /// Returns none for an unknown type, or if `depth`, the level of nesting, has reached `MAX_DEPTH`.
    fn value(&mut self, id: i64, types: &BTreeMap<i64, Type>, depth: u32) -> Option<String> {
        if depth == MAX_DEPTH {
            return None;
        }
        // The value is read a second time from `start`, if its text has a name or a count that `skip` has
        // passed over.
        let mut start = Reader(self.0);
        Some(match (id, types.get(&id)) {
            (BOOL, _) => (self.uint()? == 1).to_string(),
            (INT, _) => self.int()?.to_string(),
            (UINT, _) => self.uint()?.to_string(),
            (FLOAT, _) => {
                self.uint()?;
                "a fraction".into()
            }
            (BYTES, _) | (_, Some(Type::SelfEncoding)) => format!("{} bytes", self.bytes()?.len()),
            (STRING, _) => self.text()?,
            // An interface begins with the name of the type in it.
            (INTERFACE, _) => {
                self.skip(id, types, depth)?;
                start.text()?
            }
            (_, Some(Type::Struct(declared))) => {
                let fields = self.fields(declared, types, depth + 1)?;
                fields.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
            }
            (_, Some(Type::List(_) | Type::Map(..))) => {
                self.skip(id, types, depth)?;
                format!("{} of them", start.uint()?)
            }
            _ => return None,
        })
    }

    /// Passes over a value as [`Reader::value`] does, but makes no text. A message can have thousands of log
    /// entries.
    fn skip(&mut self, id: i64, types: &BTreeMap<i64, Type>, depth: u32) -> Option<()> {
        if depth == MAX_DEPTH {
            return None;
        }
        match (id, types.get(&id)) {
            (BOOL | INT | UINT | FLOAT, _) => self.uint().map(drop),
            (BYTES | STRING, _) | (_, Some(Type::SelfEncoding)) => self.bytes().map(drop),
            // An interface: the name of the type in it, the number of that type, and the value with its
            // length.
            (INTERFACE, _) => {
                if !self.bytes()?.is_empty() {
                    self.int()?;
                    self.bytes()?;
                }
                Some(())
            }
            (_, Some(Type::Struct(declared))) => {
                let mut field_number = 0;
                while self.next_field(&mut field_number)? {
                    let (_, id) = declared.get(usize::try_from(field_number).ok()? - 1)?;
                    self.skip(*id, types, depth + 1)?;
                }
                Some(())
            }
            (_, Some(Type::List(element))) => {
                (0..self.uint()?).try_for_each(|_| self.skip(*element, types, depth + 1))
            }
            (_, Some(Type::Map(key, element))) => (0..self.uint()?).try_for_each(|_| {
                self.skip(*key, types, depth + 1)?;
                self.skip(*element, types, depth + 1)
            }),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_fields_behind_lists_maps_and_interfaces_are_read() {
        // What Go writes for `A{Log: []E{{1, "a"}, {2, nil}}, Map: map[string]int{"k": 1}, Any: 7, Data:
        // []byte("xy"), Term: 3}`.
        let message = b"\
            \x3a\x7f\x03\x01\x01\x01\x41\x01\xff\x80\x00\x01\x05\x01\x03\x4c\x6f\x67\x01\xff\x84\x00\x01\x03\
            \x4d\x61\x70\x01\xff\x86\x00\x01\x03\x41\x6e\x79\x01\x10\x00\x01\x04\x44\x61\x74\x61\x01\x0a\x00\
            \x01\x04\x54\x65\x72\x6d\x01\x04\x00\x00\x00\x17\xff\x83\x02\x01\x01\x08\x5b\x5d\x6d\x61\x69\x6e\
            \x2e\x45\x01\xff\x84\x00\x01\xff\x82\x00\x00\x1b\xff\x81\x03\x01\x01\x01\x45\x01\xff\x82\x00\x01\
            \x02\x01\x01\x54\x01\x04\x00\x01\x01\x43\x01\x10\x00\x00\x00\x1e\xff\x85\x04\x01\x01\x0e\x6d\x61\
            \x70\x5b\x73\x74\x72\x69\x6e\x67\x5d\x69\x6e\x74\x01\xff\x86\x00\x01\x0c\x01\x04\x00\x00\x2c\xff\
            \x80\x01\x02\x01\x02\x01\x06\x73\x74\x72\x69\x6e\x67\x0c\x03\x00\x01\x61\x00\x01\x04\x00\x01\x01\
            \x01\x6b\x02\x01\x03\x69\x6e\x74\x04\x02\x00\x0e\x01\x02\x78\x79\x01\x06\x00";
        let read: Vec<_> =
            fields(message).unwrap().iter().map(|(name, value)| format!("{name}={value}")).collect();
        assert_eq!(read, ["Log=2 of them", "Map=1 of them", "Any=int", "Data=2 bytes", "Term=3"]);
    }
}
