//! The entry point of the web worker. It does nothing in a native build.

fn main() {
    if cfg!(target_arch = "wasm32") {
        // Replaying a session may run Go programs.
        goprogram::set_program_starter(goprogram::start_in_process);
        check_worker::serve();
    }
}
