//! Converts between terminal syntax and the simulator's cluster settings and faults.

use session::commands::format_fault;
use sim::{Config, Fault};

pub use session::script::parse_config;

/// Returns the terminal command that injects `fault`, using the member names in `config`.
pub fn fault_command(config: &Config, fault: &Fault) -> String {
    let names: Vec<String> = config
        .members
        .iter()
        .map(|member| member.name.clone())
        .collect();
    format_fault(fault, &names)
}
