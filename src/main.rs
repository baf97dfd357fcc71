//! The entry point: the web app when built for wasm, the command-line tool otherwise.

#[cfg(target_arch = "wasm32")]
fn main() {
    ui::mount();
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    etcdscope::cli::main()
}
