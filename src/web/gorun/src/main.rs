//! Starts the end that runs Go programs; natively there is nothing to start.

fn main() {
    if cfg!(target_arch = "wasm32") {
        gorun::serve();
    }
}
