// The WebAssembly instructions that the rewriter looks at, and the operands of all others, so that it can pass over
// them.

import { MalformedModule, type Reader } from "./binary.js";

export const OP = {
  unreachable: 0x00,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  branch: 0x0c,
  branchIf: 0x0d,
  branchTable: 0x0e,
  return: 0x0f,
  call: 0x10,
  callIndirect: 0x11,
  localGet: 0x20,
  localSet: 0x21,
  localTee: 0x22,
  globalGet: 0x23,
  globalSet: 0x24,
  i64Load: 0x29,
  f32Load: 0x2a,
  f64Load: 0x2b,
  i64Store: 0x37,
  f32Store: 0x38,
  f64Store: 0x39,
  memorySize: 0x3f,
  memoryGrow: 0x40,
  i32Const: 0x41,
  i64Const: 0x42,
  i32Eqz: 0x45,
  i32Eq: 0x46,
  i32LtU: 0x49,
  i32GtU: 0x4b,
  i32LeS: 0x4c,
  i64Eq: 0x51,
  i64Ne: 0x52,
  i64LtS: 0x53,
  i32Add: 0x6a,
  i32Sub: 0x6b,
  i32And: 0x71,
  i32Or: 0x72,
  i64Add: 0x7c,
  i64Sub: 0x7d,
  i64And: 0x83,
  i32WrapI64: 0xa7,
} as const;

/** The type of a block without a result, and the types of numbers. */
export const EMPTY = 0x40;
export const I32 = 0x7f;
export const I64 = 0x7e;
export const F32 = 0x7d;
export const F64 = 0x7c;

const UNKNOWN = 255;
const BRANCH_TABLE = 254;
const TYPE_LIST = 253;
const BULK = 252;
const VECTOR = 251;
const BYTES = 16;

/**
 * The first and last opcode of a range, and the form of its operands: below `BYTES`, a count of LEB128 numbers;
 * `BYTES + n` for n raw bytes; or one of the special forms above.
 */
const OPERANDS: readonly (readonly [number, number, number])[] = [
  [0x00, 0x01, 0],
  [0x02, 0x04, 1],
  [0x05, 0x05, 0],
  [0x0b, 0x0b, 0],
  [0x0c, 0x0d, 1],
  [0x0e, 0x0e, BRANCH_TABLE],
  [0x0f, 0x0f, 0],
  [0x10, 0x10, 1],
  [0x11, 0x11, 2],
  [0x12, 0x12, 1],
  [0x13, 0x13, 2],
  [0x1a, 0x1b, 0],
  [0x1c, 0x1c, TYPE_LIST],
  [0x20, 0x26, 1],
  [0x28, 0x3e, 2],
  [0x3f, 0x42, 1],
  [0x43, 0x43, BYTES + 4],
  [0x44, 0x44, BYTES + 8],
  [0x45, 0xc4, 0],
  [0xd0, 0xd0, 1],
  [0xd1, 0xd1, 0],
  [0xd2, 0xd2, 1],
  [0xfc, 0xfc, BULK],
  [0xfd, 0xfd, VECTOR],
];

const operandFormatOf = new Uint8Array(256).fill(UNKNOWN);
for (const [from, to, operands] of OPERANDS) operandFormatOf.fill(operands, from, to + 1);

/**
 * Skips the operands of the instruction `op`, which has just been read. Throws `MalformedModule` for an unknown
 * instruction.
 */
export function skipOperands(op: number, code: Reader): void {
  const operands = operandFormatOf[op] ?? UNKNOWN;
  if (operands < BYTES) for (let i = 0; i < operands; i++) code.skipNumber();
  else if (operands < VECTOR) code.skip(operands - BYTES);
  else if (operands === BRANCH_TABLE) for (let i = code.number(); i >= 0; i--) code.skipNumber();
  else if (operands === TYPE_LIST) for (let i = code.number(); i > 0; i--) code.skipNumber();
  else if (operands === BULK) skipBulk(code);
  else if (operands === VECTOR) skipVector(code);
  else throw new MalformedModule(`the instruction 0x${op.toString(16)} is unknown`);
}

/**
 * Skips an instruction with the prefix 0xfc. Conversions that saturate have no operands; what moves a whole range of
 * memory or of a table has one or two.
 */
function skipBulk(code: Reader): void {
  const op = code.number();
  if (op > 17) throw new MalformedModule(`the instruction 0xfc ${op} is unknown`);
  // 0 to 7 are the saturating conversions.
  if (op < 8) return;
  code.skipNumber();
  // memory.init, memory.copy, table.init and table.copy have a second operand.
  if ([8, 10, 12, 14].includes(op)) code.skipNumber();
}

/**
 * Skips an instruction with the prefix 0xfd. Vectors of 128 bits: loads and stores have a place in memory, some
 * instructions a lane, and constants 16 bytes.
 */
function skipVector(code: Reader): void {
  const op = code.number();
  // 12 is v128.const, and 13 is i8x16.shuffle. 21 to 34 read or replace a lane, and 84 to 91 load or store one.
  const isConstant = op === 12 || op === 13;
  const isMemory = op <= 11 || (op >= 84 && op <= 93);
  const isLane = (op >= 21 && op <= 34) || (op >= 84 && op <= 91);
  if (isConstant) code.skip(16);
  if (isMemory) for (let i = 0; i < 2; i++) code.skipNumber();
  if (isLane) code.skip(1);
}
