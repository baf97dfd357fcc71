//! Runs wasm-bindgen on one module. This compiles much faster than the official CLI, which also
//! includes a test runner and TLS.
//!
//! ```text
//! bindgen MODULE OUTPUT_DIR [--keep-names]
//! ```

use std::{env, error::Error};

use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let (module, output, keeps_names) = match arguments.as_slice() {
        [module, output] => (module, output, false),
        [module, output, flag] if flag == "--keep-names" => (module, output, true),
        _ => return Err("usage: bindgen MODULE OUTPUT_DIR [--keep-names]".into()),
    };
    Bindgen::new()
        .input_path(module)
        .web(true)?
        .typescript(false)
        .remove_name_section(!keeps_names)
        .demangle(keeps_names)
        .generate(output)?;
    Ok(())
}
