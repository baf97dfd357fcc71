//! The web app's client for the Go runner ([`gorun`]). The Go compiler and virtual machine must
//! stay out of the app's own bundle.

mod client;

pub use client::{
    add_main_if_missing, compile_errors, complete_member, completions, export_zip, is_loaded,
    load_runner, needs_loading, needs_loading_for, register_runner, sample_programs,
    sample_programs_in, syntax_highlight_spans,
};
