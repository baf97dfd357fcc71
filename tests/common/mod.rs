//! Helpers that the `native` and `recorded` test binaries share.

pub(crate) mod bash;
pub(crate) mod go;
