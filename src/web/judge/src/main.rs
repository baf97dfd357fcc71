//! Starts the worker's end of the work beside the page; natively there is nothing to start.

fn main() {
    if cfg!(target_arch = "wasm32") {
        // A visit may have run a program of Go.
        goprogram::starts(goprogram::start);
        judge::serve();
    }
}
