//! The strings of the terminal and the Go editor, in English and Chinese. See [`ui_base::i18n`].

pub mod composer;
pub mod console;
pub mod explanations;
pub mod paste;
pub mod program;
pub mod requests;
pub mod terminal;
pub mod what_if;

ui_base::sections! {
    pub trait TerminalStrings;

    composer: Composer,
    console: Console,
    explanations: Explanations,
    /// Strings for the preview of pasted commands.
    paste: Paste,
    /// Strings for the Go editor and debugger.
    program: Program,
    /// Strings for a request's notations.
    requests: Requests,
    terminal: Terminal,
    what_if: WhatIf,
}
