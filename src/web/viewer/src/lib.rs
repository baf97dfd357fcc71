//! Somebody's etcd database on the page: a program of its own, fetched when there is one.
//!
//! It runs twice. In a worker it reads the file where it lies ([`reader`]), and answers what
//! `database` can tell of it; over the page it shows that ([`panel`]). `view.js` fetches and starts
//! both. Nothing of a file goes anywhere but from one to the other.

mod panel;
mod reader;
mod wire;
pub mod words;

/// Begins the work that belongs to the place where the program runs.
pub fn start() {
    match ui::browser::window() {
        Some(_) => panel::serve(),
        None => reader::serve(),
    }
}
