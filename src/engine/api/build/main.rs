//! Makes Rust of etcd's interface as `proto` describes it: a structure for each message, tables
//! that tell a message's fields by name, and what each call is. No `protoc`, nothing but `std`.
#![expect(
    clippy::disallowed_macros,
    clippy::disallowed_methods,
    reason = "a build script reads files and writes them, and talks to Cargo"
)]

mod calls;
mod read;
mod structures;
mod tables;

use std::path::PathBuf;
use std::{env, fs};

fn main() {
    println!("cargo::rerun-if-changed=build");
    println!("cargo::rerun-if-changed=proto");
    let folder = fs::read_dir("proto").expect("the descriptions lie beside the manifest");
    let mut paths: Vec<PathBuf> = folder.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    // It declares what the others say besides.
    paths.retain(|path| !path.ends_with("options.proto"));
    let mut interface = read::Interface::default();
    for path in paths {
        let text = fs::read_to_string(&path).expect("a description is UTF-8");
        interface.read(&text);
    }
    interface.resolve();
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo says where"));
    for (name, text) in [
        ("structures.rs", structures::write(&interface)),
        ("tables.rs", tables::write(&interface)),
        ("calls.rs", calls::write(&interface)),
    ] {
        fs::write(out.join(name), text).expect("Cargo's own folder can be written");
    }
}
