//! Mathematical functions such as sine, with exactly the same results on every machine.
//!
//! QuickJS calls the functions of the C library, and C libraries round differently: glibc chooses an implementation by
//! processor, and WebAssembly is linked with another library. The JavaScript standard allows that. So this module defines
//! functions with the same names, which the linker uses instead on every target, also for `Math.pow` and the operator `**`.
//! Functions that IEEE 754 defines exactly (`sqrt`, `floor`, `fmod`) are not replaced.
#![allow(unsafe_code)] // C finds a function by its name: it must be `no_mangle`.

/// Defines C functions of one argument with these names, each of which calls its portable version in the crate `libm`.
macro_rules! of_one {
    ($($name:ident)*) => { $(
        #[unsafe(no_mangle)]
        extern "C" fn $name(x: f64) -> f64 {
            libm::$name(x)
        }
    )* };
}

/// Like `of_one`, for functions of two arguments.
macro_rules! of_two {
    ($($name:ident)*) => { $(
        #[unsafe(no_mangle)]
        extern "C" fn $name(x: f64, y: f64) -> f64 {
            libm::$name(x, y)
        }
    )* };
}

of_one! { sin cos tan asin acos atan sinh cosh tanh asinh acosh atanh exp expm1 log log2 log10 log1p cbrt }
of_two! { pow atan2 hypot }

/// Makes the linker include this module's functions, by referring to them; it computes nothing. Some linkers include only what was already
/// requested, and without this call they would take the C library's functions for the engine.
pub(crate) fn link() {
    let one: [extern "C" fn(f64) -> f64; 19] = [
        sin, cos, tan, asin, acos, atan, sinh, cosh, tanh, asinh, acosh, atanh, exp, expm1, log, log2, log10,
        log1p, cbrt,
    ];
    let two: [extern "C" fn(f64, f64) -> f64; 3] = [pow, atan2, hypot];
    std::hint::black_box((one, two));
}
