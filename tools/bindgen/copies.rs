//! Replaces each short `memory.copy` of a fixed length by loads and stores.
//!
//! Rust moves values by copying them, and V8 leaves WebAssembly for `memory.copy`, which is slow. LLVM can
//! write loads and stores too, but with other locals and offsets in each place. Here all copies of one length
//! are the same bytes, so they compress to almost nothing.

use crate::Failure;
use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, Encode, Function, Instruction, MemArg, Module, ValType};
use wasmparser::{CodeSectionReader, FunctionBody, Operator, Parser, Payload};

/// The bytes of `memory.copy`. A function without them need not be parsed.
const COPY: [u8; 4] = [0xfc, 0x0a, 0, 0];
/// For more bytes, `memory.copy` is quicker.
const MAX_LENGTH: i32 = 256;
/// The locals that a copy needs: for its destination, and for its source.
const NEW_LOCALS: u32 = 2;

/// Returns the module with loads and stores in place of its short copies.
pub fn expand(wasm: &[u8]) -> Result<Vec<u8>, Failure> {
    let mut module = Module::new();
    Expansion::of(wasm)?.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

struct Expansion {
    /// The number of parameters of each function that the module defines.
    parameters: Vec<u32>,
}

impl Expansion {
    fn of(wasm: &[u8]) -> Result<Expansion, Failure> {
        let mut by_type = Vec::new();
        let mut parameters = Vec::new();
        for payload in Parser::new(0).parse_all(wasm) {
            match payload? {
                Payload::TypeSection(section) => {
                    for signature in section.into_iter_err_on_gc_types() {
                        by_type.push(signature?.params().len() as u32);
                    }
                }
                Payload::FunctionSection(section) => {
                    for type_index in section {
                        parameters.push(by_type[type_index? as usize]);
                    }
                }
                _ => {}
            }
        }
        Ok(Expansion { parameters })
    }

    /// Returns a function with its copies expanded. The new locals come right after its parameters, so that they
    /// have the same indexes in many functions.
    fn expanded(&mut self, body: &FunctionBody<'_>, parameters: u32) -> Result<Function, Error> {
        let mut locals = vec![(NEW_LOCALS, ValType::I32)];
        for group in body.get_locals_reader()? {
            let (count, kind) = group?;
            locals.push((count, self.val_type(kind)?));
        }
        let moved = |local| if local < parameters { local } else { local + NEW_LOCALS };

        let mut function = Function::new(locals);
        let mut operators = body.get_operators_reader()?.into_iter().peekable();
        while let Some(operator) = operators.next() {
            match operator? {
                Operator::I32Const { value: length @ 1..=MAX_LENGTH }
                    if operators.next_if(is_copy).is_some() =>
                {
                    function.raw(copy(length as u32, parameters))
                }
                Operator::LocalGet { local_index } => {
                    function.instruction(&Instruction::LocalGet(moved(local_index)))
                }
                Operator::LocalSet { local_index } => {
                    function.instruction(&Instruction::LocalSet(moved(local_index)))
                }
                Operator::LocalTee { local_index } => {
                    function.instruction(&Instruction::LocalTee(moved(local_index)))
                }
                other => function.instruction(&self.instruction(other)?),
            };
        }
        Ok(function)
    }
}

impl Reencode for Expansion {
    type Error = Infallible;

    fn parse_code_section(&mut self, new: &mut CodeSection, old: CodeSectionReader<'_>) -> Result<(), Error> {
        for (body, parameters) in old.into_iter().zip(self.parameters.clone()) {
            let body = body?;
            if body.as_bytes().windows(COPY.len()).any(|bytes| bytes == COPY) {
                new.function(&self.expanded(&body, parameters)?);
            } else {
                new.raw(body.as_bytes());
            }
        }
        Ok(())
    }
}

fn is_copy(operator: &wasmparser::Result<Operator<'_>>) -> bool {
    matches!(operator, Ok(Operator::MemoryCopy { dst_mem: 0, src_mem: 0 }))
}

/// Returns the code that copies `length` bytes between the two addresses on the stack. It loads all bytes before
/// it stores any, because the two ranges may overlap.
fn copy(length: u32, first_new_local: u32) -> Vec<u8> {
    let (destination, source) = (first_new_local, first_new_local + 1);
    // The last piece may overlap the one before it.
    let width = 1 << length.ilog2().min(3);
    let offsets = (0..length).step_by(width as usize).map(|offset| offset.min(length - width));
    let (loads, stores): (Vec<_>, Vec<_>) = offsets.map(|offset| load_and_store(width, offset)).unzip();

    let mut instructions = vec![Instruction::LocalSet(source), Instruction::LocalSet(destination)];
    for load in loads {
        instructions.extend([Instruction::LocalGet(destination), Instruction::LocalGet(source), load]);
    }
    instructions.extend(stores.into_iter().rev());

    let mut code = Vec::new();
    instructions.iter().for_each(|instruction| instruction.encode(&mut code));
    code
}

fn load_and_store(width: u32, offset: u32) -> (Instruction<'static>, Instruction<'static>) {
    let place = MemArg { offset: offset.into(), align: 0, memory_index: 0 };
    match width {
        1 => (Instruction::I32Load8U(place), Instruction::I32Store8(place)),
        2 => (Instruction::I32Load16U(place), Instruction::I32Store16(place)),
        4 => (Instruction::I32Load(place), Instruction::I32Store(place)),
        _ => (Instruction::I64Load(place), Instruction::I64Store(place)),
    }
}
