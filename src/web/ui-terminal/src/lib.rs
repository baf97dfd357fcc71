//! The web app's terminal, Go editor and list of requests.

pub mod program;
pub mod requests;
pub mod terminal;
