//! Tests for the web app's rules, without a browser. They act on a `Host` as the controls do, and
//! read the HTML that the app then renders.
//!
//! Rendering to a string runs no effects and no event handlers, so each feature also keeps a test
//! in `tests/browser`.

mod clock;
mod cluster_picture;
mod commands;
mod console;
mod demonstrations;
mod element;
mod explanations;
mod lessons;
mod pictures;
mod selection;
mod skip;
mod starting_over;
mod switching_sessions;
mod time_travel;
mod undo;
mod user;
mod what_if;
