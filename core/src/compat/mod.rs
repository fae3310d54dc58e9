//! Every earlier name and path of a public item. Programs that were written against a release use them; this
//! repository does not.
//!
//! Each module here has the earlier names of the module that it is named after, which re-exports them with
//! one line.

/// Defines earlier names of methods, each as `fn old(arguments) -> Result = new;`.
macro_rules! renamed_methods {
    ($(fn $old:ident($($argument:ident: $type:ty),*) $(-> $result:ty)? = $new:ident;)+) => {$(
        #[doc = concat!("The earlier name of [`Self::", stringify!($new), "`].")]
        pub fn $old($($argument: $type),*) $(-> $result)? {
            Self::$new($($argument),*)
        }
    )+};
}

pub(crate) mod base;
pub(crate) mod protocols;
pub(crate) mod sim;
pub(crate) mod check;
pub(crate) mod swarm;
pub(crate) mod search;
pub(crate) mod cluster;
pub(crate) mod act;
pub(crate) mod member;
pub(crate) mod histories;
pub(crate) mod workshop;
pub(crate) mod root;
