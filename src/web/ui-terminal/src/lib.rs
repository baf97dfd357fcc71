//! The web app's terminal, Go editor and list of requests.

mod keyboard;
pub mod program;
pub mod requests;
pub mod terminal;
