//! Earlier names of public items. Programs that were written against a release use them; this repository does
//! not.

pub use crate::own_service::ServiceVariant as Form;
