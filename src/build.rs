//! Makes the linker write `etcdscope.map` next to the optimized wasm module. The tool that splits
//! the module (`scripts/splitter`) reads the addresses of static data from it.

use std::{env, path::Path};

fn main() {
    println!("cargo::rerun-if-changed=src/build.rs");
    let variable = |name| env::var(name).unwrap_or_default();
    let out_dir = variable("OUT_DIR");
    // `OUT_DIR` is in `PROFILE_DIR/build`, at a depth that depends on Cargo's release.
    let build_dir = (Path::new(&out_dir).ancestors()).find(|dir| dir.ends_with("build"));
    if let Some(profile_dir) = build_dir.and_then(Path::parent)
        && variable("CARGO_CFG_TARGET_ARCH") == "wasm32"
        && variable("OPT_LEVEL") != "0"
    {
        let map = profile_dir.join("etcdscope.map");
        println!("cargo::rustc-link-arg-bins=-Map={}", map.display());
    }
}
