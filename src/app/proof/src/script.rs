//! Worlds and faults in the words of the terminal.

use session::commands::spelled;
use sim::{Config, Fault};

pub use session::script::config;

/// The words that do what the fault does.
pub fn words(config: &Config, fault: &Fault) -> String {
    let names: Vec<String> = config
        .members
        .iter()
        .map(|member| member.name.clone())
        .collect();
    spelled(fault, &names)
}
