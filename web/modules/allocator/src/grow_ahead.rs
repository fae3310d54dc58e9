//! Grows the memory of a WebAssembly module in large steps.

use core::alloc::{GlobalAlloc, Layout};
use core::arch::wasm32::memory_size;

/// The bytes that are added for each page of 64 KiB that the module has: an eighth.
const AHEAD_A_PAGE: usize = 8 << 10;

/// Whenever `A` grows the memory, this makes it grow by another eighth. Allocators grow it by as little as
/// they can, but each growth makes the host replace the memory's buffer and often collect its garbage. A page
/// that is never written takes no real memory.
pub struct GrowAhead<A>(pub A);

impl<A: GlobalAlloc> GrowAhead<A> {
    fn after(&self, allocate: impl FnOnce() -> *mut u8) -> *mut u8 {
        let pages = memory_size::<0>();
        let block = allocate();
        if memory_size::<0>() != pages {
            self.grow(pages);
        }
        block
    }

    /// Takes a large block and gives it back, which leaves it with `A`.
    #[cold]
    fn grow(&self, pages: usize) {
        let Ok(layout) = Layout::array::<u8>(pages.max(1) * AHEAD_A_PAGE) else { return };
        // SAFETY: the layout is not empty, and the block is freed with it.
        unsafe {
            // Without `black_box`, the compiler may remove an allocation that is not used.
            let block = core::hint::black_box(self.0.alloc(layout));
            if !block.is_null() {
                self.0.dealloc(block, layout);
            }
        }
    }
}

// SAFETY: every block comes from `A` and goes back to it, with the caller's layout.
unsafe impl<A: GlobalAlloc> GlobalAlloc for GrowAhead<A> {
    #[inline(never)]
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        // SAFETY: the caller's promises are passed on.
        self.after(|| unsafe { self.0.alloc(layout) })
    }

    #[inline]
    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        // SAFETY: the caller's promises are passed on.
        unsafe { self.0.dealloc(block, layout) }
    }

    #[inline(never)]
    unsafe fn realloc(&self, block: *mut u8, old: Layout, size: usize) -> *mut u8 {
        // SAFETY: the caller's promises are passed on.
        self.after(|| unsafe { self.0.realloc(block, old, size) })
    }
}
