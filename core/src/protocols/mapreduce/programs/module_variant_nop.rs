//! The twin of `module_variant`, for a build without the feature `modules` or the switch for newer settings.

use super::program::Program;
use super::user_program::Module;

pub(super) const EXISTS: bool = false;

impl Program {
    /// Returns the module, if the program is one. In this build no program is.
    #[inline]
    pub fn module(&self) -> Option<&Module> {
        None
    }
}

impl From<Module> for Program {
    /// This build has no modules, so the code runs as a `Script`, which fails where it needs more.
    fn from(module: Module) -> Program {
        Program::Script { code: module.code }
    }
}
