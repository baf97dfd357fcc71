//! A program that uses the released Rust API in the ways that break most easily: it names every
//! deprecated alias, and matches every exhaustive public type exhaustively.
//!
//! The test is that this module compiles. If it does not, programs that use the library break too,
//! so change the library and not these files. See "The Rust API" in `docs/contributing.md`.

#![allow(deprecated, unused_imports, reason = "naming the aliases is the test")]

use std::iter::empty;

use etcdscope::{etcd::api, *};

/// Names a function, constant, type or module.
macro_rules! item {
    ($($segment:ident)::+) => {
        use $($segment)::+ as _;
    };
}

/// Names a method or an associated constant.
macro_rules! member {
    ($owner:ty, $name:ident) => {
        const _: fn() = || {
            let _member = <$owner>::$name;
        };
    };
}

/// Names a generic method. Its type arguments cannot be generated, so each one has a rule here.
#[rustfmt::skip]
macro_rules! generic_member {
    (@ $use:expr) => { const _: fn() = || { let _member = $use; }; };
    (Code, doubt) => { generic_member!(@ |code: shell::grammar::Code| code.doubt(|_| true)); };
    (Configuration, of) => { generic_member!(@ raft::Configuration::of([])); };
    (JobContext, $name:ident) => { generic_member!(@ |job: &mut ctl::context::JobContext| job.$name("")); };
    (Joint, committed) => { generic_member!(@ |joint: raft::Joint| joint.committed(|_| units::Index(0))); };
    (Map, from) => { generic_member!(@ units::Map::<u8, u8>::from::<u8>); };
    (Map, last_to) => { generic_member!(@ units::Map::<u8, u8>::last_to::<u8>); };
    (Map, $name:ident) => { member!(units::Map<u8, u8>, $name); };
    (PartialFile, ask) => { generic_member!(@ |file: &mut database::PartialFile| file.ask(|_| Err(()), |_| Ok(()))); };
    (Runner, $name:ident) => { member!(proof::harness::recorded::Runner<_>, $name); };
    (SharedList, $name:ident) => { member!(units::shared_list::SharedList<u8>, $name); };
    (State, founded) => { generic_member!(@ |state: etcd::State| state.founded(empty(), "")); };
    (Store, counts) => { generic_member!(@ |store: etcd::store::Store| store.counts(0..=0, 1, empty())); };
}

/// Destructures a struct without `..`.
macro_rules! fields {
    ($($segment:ident)::+ $(<$argument:ty>)?: {$($field:tt)*}) => {
        const _: () = {
            use $($segment)::+ as Released;
            fn _destructure(Released { $($field: _),* }: &Released $(<$argument>)?) {}
        };
    };
}

/// Matches an enum without a wildcard.
macro_rules! variants {
    ($($segment:ident)::+: $($variant:ident {$($field:tt)*})*) => {
        const _: () = {
            use $($segment)::+ as Released;
            fn _destructure(value: &Released) {
                match value {
                    $(Released::$variant { $($field: _),* })|* => {}
                }
            }
        };
    };
}

#[rustfmt::skip]
mod aliases;
mod conversions;
#[rustfmt::skip]
mod types;
