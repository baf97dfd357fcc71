//! The web app's client for the Go runner ([`gorun`]). The Go compiler and virtual machine must
//! stay out of the app's own bundle.

mod client;

pub use goprogram::earlier_fragments;

pub use client::{
    compile_errors, complete_member, completions, export_zip, is_loaded, load_runner,
    needs_loading, needs_loading_for, register_runner, sample_programs, sample_programs_in,
    syntax_highlight_spans,
};
