//! Reorders the functions of a module, so that it compresses better.
//!
//! gzip finds repetitions only within 32 KB. wasm-bindgen orders the functions by size, which scatters those
//! that have code in common.

use crate::{Failure, similarity};
use std::collections::BTreeMap;
use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{CodeSectionReader, FunctionSectionReader, SectionLimited};
use wasmparser::{FromReader, Parser, Payload, TypeRef};

/// Returns the module with similar functions next to each other.
pub fn sort(wasm: &[u8]) -> Result<Vec<u8>, Failure> {
    let mut sorted = Module::new();
    Order::of(wasm)?.parse_core_module(&mut sorted, Parser::new(0), wasm)?;
    Ok(sorted.finish())
}

/// The new index of each function that the module defines, by its old index. Imports keep their indexes.
struct Order(BTreeMap<u32, u32>);

impl Order {
    fn of(wasm: &[u8]) -> Result<Order, Failure> {
        let mut imported = 0;
        let mut bodies = Vec::new();
        for payload in Parser::new(0).parse_all(wasm) {
            match payload? {
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                    }
                }
                Payload::CodeSectionEntry(body) => bodies.push(&wasm[body.range()]),
                _ => {}
            }
        }

        let functions = similarity::order(&bodies).into_iter().map(|body| imported + body as u32);
        Ok(Order(functions.zip(imported..).collect()))
    }

    /// Returns the items of a section that has one for each defined function, in the new order.
    fn arrange<'a, T: FromReader<'a>>(&self, section: SectionLimited<'a, T>) -> Result<Vec<T>, Error> {
        let by_new_index: BTreeMap<_, _> = self.0.values().zip(section).collect();
        Ok(by_new_index.into_values().collect::<Result<_, _>>()?)
    }
}

impl Reencode for Order {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Result<u32, Error> {
        Ok(self.0.get(&old).copied().unwrap_or(old))
    }

    fn parse_function_section(
        &mut self,
        new: &mut FunctionSection,
        old: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        for type_index in self.arrange(old)? {
            new.function(type_index);
        }
        Ok(())
    }

    fn parse_code_section(&mut self, new: &mut CodeSection, old: CodeSectionReader<'_>) -> Result<(), Error> {
        self.arrange(old)?.into_iter().try_for_each(|body| self.parse_function_body(new, body))
    }
}
