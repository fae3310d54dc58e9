//! Lists of free blocks by size, in front of another memory allocator.
//!
//! A step of the engine takes about six small blocks and frees as many of the same sizes. A general allocator
//! splits and merges them each time. Here a freed block goes to the front of the list for its size, and is
//! the next one of that size to be handed out.
//!
//! The price: memory that has held small blocks serves only blocks of that size from then on.
#![no_std]

#[cfg(target_arch = "wasm32")]
mod grow_ahead;

#[cfg(target_arch = "wasm32")]
pub use grow_ahead::GrowAhead;

use core::alloc::{GlobalAlloc, Layout};
use core::cell::Cell;
use core::ptr;

/// Sizes are rounded up to a multiple of this many bytes. It is also the alignment of each block, and holds a
/// pointer.
const GRAIN: usize = 8;

/// The size of the largest block that is kept in a list. Larger ones are left to the other allocator.
const MAX_BLOCK_BYTES: usize = 512;

/// An empty list is refilled with blocks of about this many bytes together.
const REFILL: usize = 8192;

/// An allocator for one thread that serves small blocks from lists, and all others from `A`.
pub struct FreeLists<A> {
    general: A,
    /// The first free block of each size, or null. A free block begins with the address of the next one.
    first: [Cell<*mut u8>; MAX_BLOCK_BYTES / GRAIN + 1],
}

// SAFETY: WebAssembly without atomics has only one thread.
#[cfg(all(target_family = "wasm", not(target_feature = "atomics")))]
unsafe impl<A> Sync for FreeLists<A> {}

/// Returns the size of a layout in grains, which is the number of its list; none if no list has such blocks.
#[inline]
fn size_in_grains(layout: Layout) -> Option<usize> {
    (layout.size() <= MAX_BLOCK_BYTES && layout.align() <= GRAIN).then(|| layout.size().div_ceil(GRAIN))
}

impl<A: GlobalAlloc> FreeLists<A> {
    /// Creates empty lists that take their memory from `general`.
    pub const fn new(general: A) -> Self {
        FreeLists { general, first: [const { Cell::new(ptr::null_mut()) }; _] }
    }

    /// Puts a block at the front of its list. The block must be unused, aligned to a grain and `grains` long.
    #[inline]
    unsafe fn push(&self, block: *mut u8, grains: usize) {
        // SAFETY: such a block has room and alignment for a pointer.
        unsafe { block.cast::<*mut u8>().write(self.first[grains].replace(block)) }
    }

    /// Takes memory for many blocks, returns the first and lists the others. Returns null if there is no
    /// memory.
    #[cold]
    #[inline(never)]
    fn refill(&self, grains: usize) -> *mut u8 {
        let size = grains * GRAIN;
        let count = REFILL / size;
        // SAFETY: the size is between one grain and `REFILL`, and each block lies inside the new memory at a
        // multiple of a grain.
        unsafe {
            let blocks = self.general.alloc(Layout::from_size_align_unchecked(size * count, GRAIN));
            if !blocks.is_null() {
                (1..count).rev().for_each(|place| self.push(blocks.add(place * size), grains));
            }
            blocks
        }
    }
}

// SAFETY: a block is in at most one list, and only while it is free. Its layout decides, the same way each
// time, who takes it back.
unsafe impl<A: GlobalAlloc> GlobalAlloc for FreeLists<A> {
    #[inline]
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        // SAFETY: the caller's promises are passed on, and `push` has written an address into each block of a
        // list.
        unsafe {
            let Some(grains) = size_in_grains(layout) else { return self.general.alloc(layout) };
            let block = self.first[grains].get();
            if block.is_null() {
                return self.refill(grains);
            }
            self.first[grains].set(block.cast::<*mut u8>().read());
            block
        }
    }

    #[inline]
    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        // SAFETY: the caller got the block with this layout, and no longer uses it.
        unsafe {
            match size_in_grains(layout) {
                Some(grains) => self.push(block, grains),
                None => self.general.dealloc(block, layout),
            }
        }
    }

    unsafe fn realloc(&self, block: *mut u8, old: Layout, size: usize) -> *mut u8 {
        // SAFETY: the caller got the block with the old layout, and promises that the new size is valid for
        // its alignment.
        unsafe {
            let new = Layout::from_size_align_unchecked(size, old.align());
            if size_in_grains(old).is_none() && size_in_grains(new).is_none() {
                return self.general.realloc(block, old, size); // It may grow in place.
            }
            let moved = self.alloc(new);
            if !moved.is_null() {
                ptr::copy_nonoverlapping(block, moved, size.min(old.size()));
                self.dealloc(block, old);
            }
            moved
        }
    }
}

#[cfg(test)]
mod tests {
    extern crate std;
    use super::*;
    use std::alloc::System;
    use std::vec::Vec;

    #[test]
    fn blocks_are_aligned_and_keep_their_bytes_while_others_come_grow_and_go() {
        let lists = FreeLists::new(System);
        let mut state = 1u64;
        let mut below = |limit: usize| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (state >> 33) as usize % limit
        };
        let mut used: Vec<(*mut u8, Layout, u8)> = Vec::new();
        for turn in 0..50_000 {
            let size = 1 + below(2 * MAX_BLOCK_BYTES);
            // SAFETY: each block is used with its own layout, and is filled before it is read.
            unsafe {
                let holds = |block, size, byte| {
                    std::slice::from_raw_parts(block, size).iter().all(|one: &u8| *one == byte)
                };
                let (block, layout) = if used.len() <= below(2_000) {
                    let layout = Layout::from_size_align(size, 1 << below(6)).unwrap();
                    (lists.alloc(layout), layout)
                } else {
                    let (block, old, byte) = used.swap_remove(below(used.len()));
                    assert!(holds(block, old.size(), byte));
                    if below(2) == 0 {
                        lists.dealloc(block, old);
                        continue;
                    }
                    let moved = lists.realloc(block, old, size);
                    assert!(holds(moved, size.min(old.size()), byte));
                    (moved, Layout::from_size_align(size, old.align()).unwrap())
                };
                assert_eq!(block.addr() % layout.align(), 0);
                block.write_bytes(turn as u8, size);
                used.push((block, layout, turn as u8));
            }
        }
    }

    #[test]
    fn a_freed_block_is_the_next_of_its_size() {
        let (lists, layout) = (FreeLists::new(System), Layout::new::<[u64; 5]>());
        // SAFETY: the block is freed once, with its layout.
        unsafe {
            let block = lists.alloc(layout);
            lists.dealloc(block, layout);
            assert_eq!(lists.alloc(layout), block);
        }
    }
}
