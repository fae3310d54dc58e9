//! Mathematical functions such as sine, with exactly the same results on every machine.
//!
//! QuickJS calls the functions of the C library, and C libraries round differently: glibc chooses an
//! implementation by processor, and WebAssembly is linked with another library. The JavaScript standard
//! allows that. So this module defines functions with the same names, which the linker uses instead on every
//! target, also for `Math.pow` and the operator `**`. Functions that IEEE 754 defines exactly (`sqrt`,
//! `floor`, `fmod`) are not replaced.
#![allow(unsafe_code)] // C finds a function by its name: it must be `no_mangle`.

/// Defines C functions with these names and arguments, each of which calls its portable version in the crate
/// `libm`, and defines `link`.
macro_rules! portable {
    ($($name:ident($($argument:ident),+))*) => {
        $(
            #[unsafe(no_mangle)]
            extern "C" fn $name($($argument: f64),+) -> f64 {
                libm::$name($($argument),+)
            }
        )*

        /// Makes the linker include this module's functions, by referring to them; it computes nothing. Some
        /// linkers include only what was already requested, and without this call they would take the C
        /// library's functions for the engine.
        pub(crate) fn link() {
            std::hint::black_box([$($name as *const ()),*]);
        }
    };
}

portable! {
    sin(x) cos(x) tan(x) asin(x) acos(x) atan(x) sinh(x) cosh(x) tanh(x) asinh(x) acosh(x) atanh(x)
    exp(x) expm1(x) log(x) log2(x) log10(x) log1p(x) cbrt(x) pow(x, y) atan2(y, x) hypot(x, y)
}
