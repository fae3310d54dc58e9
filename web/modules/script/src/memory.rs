//! Counts the engine's memory.
//!
//! The engine has a memory limit of its own, but a program can catch its error and continue with an answer
//! that depends on the target. This allocator records in the meter that memory ran out, so that the call
//! fails.
#![allow(unsafe_code)] // QuickJS is written in C, and its allocator returns raw pointers.

use std::rc::Rc;

use rquickjs::allocator::{Allocator, RustAllocator};

use crate::meter::{Limit, Meter};

/// Allocations of this size or more fail at once, so that no addition in the allocator below can overflow. It
/// is larger than any limit and any possible allocation.
const TOO_MUCH: usize = (isize::MAX as usize) / 2;

/// Rust's allocator, with a meter that counts its allocations.
pub(crate) struct Counted(pub(crate) Rc<Meter>);

impl Counted {
    /// Returns the bytes that an allocation of `size` really takes: rounded up to 8, with an 8-byte header.
    /// None from `TOO_MUCH` on.
    fn size_with_header(size: usize) -> Option<usize> {
        (size < TOO_MUCH).then(|| size.next_multiple_of(8) + 8)
    }

    /// Charges the meter for `size` bytes and calls `allocate` to allocate them. Returns null if the meter
    /// refuses or `allocate` fails; the memory limit then counts as exceeded.
    fn charge_and_allocate(&mut self, size: usize, allocate: impl FnOnce() -> *mut u8) -> *mut u8 {
        let bytes = Self::size_with_header(size).unwrap_or(usize::MAX);
        if !self.0.allocate(bytes) {
            return std::ptr::null_mut();
        }
        let block = allocate();
        if block.is_null() {
            // The machine has less memory than the limit allows.
            self.0.free(bytes);
            self.0.exceed(Limit::Memory);
        }
        block
    }
}

// SAFETY: every returned pointer comes from `RustAllocator`, or is null, which means that the allocation
// failed. Every pointer that is passed in came from it and is passed on to it, and its size is read from the
// header that it has written.
unsafe impl Allocator for Counted {
    fn alloc(&mut self, size: usize) -> *mut u8 {
        self.charge_and_allocate(size, || RustAllocator.alloc(size))
    }

    /// Allocates zeroed memory for `count` items of `size` bytes, and charges the meter for it.
    fn calloc(&mut self, count: usize, size: usize) -> *mut u8 {
        // The allocator below returns null for an allocation of zero bytes, which would look like a failure.
        let bytes = count.saturating_mul(size).max(1);
        self.charge_and_allocate(bytes, || RustAllocator.calloc(1, bytes))
    }

    /// Frees an allocation, and gives its bytes and its header back to the meter.
    unsafe fn dealloc(&mut self, ptr: *mut u8) {
        unsafe {
            self.0.free(RustAllocator::usable_size(ptr) + 8);
            RustAllocator.dealloc(ptr);
        }
    }

    /// Resizes an allocation. The meter must have room for the new size before it gets the old size back.
    unsafe fn realloc(&mut self, ptr: *mut u8, new_size: usize) -> *mut u8 {
        if ptr.is_null() {
            return self.alloc(new_size);
        }
        let old = unsafe { RustAllocator::usable_size(ptr) } + 8;
        let block = self.charge_and_allocate(new_size, || unsafe { RustAllocator.realloc(ptr, new_size) });
        if !block.is_null() {
            self.0.free(old);
        }
        block
    }

    unsafe fn usable_size(ptr: *mut u8) -> usize {
        unsafe { RustAllocator::usable_size(ptr) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::Limits;

    #[test]
    fn a_machine_that_has_less_than_the_limit_has_passed_it() {
        let meter = Rc::new(Meter::new(Limits { steps: 0, memory: usize::MAX, output: 0 }));
        let mut memory = Counted(Rc::clone(&meter));
        assert!(!memory.alloc(8).is_null());
        assert_eq!(meter.exceeded(), None);
        assert!(memory.alloc(TOO_MUCH - 1).is_null());
        assert_eq!(meter.exceeded(), Some(Limit::Memory));
    }
}
