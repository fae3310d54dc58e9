//! Tests of the interpreter, as one program so that QuickJS is linked once.

mod console;
mod corpus;
mod examples;
mod hostile;
mod portable;
mod programs;
