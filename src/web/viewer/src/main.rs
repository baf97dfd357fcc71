//! Starts the page's end or, in a worker, the end that reads; natively there is nothing to start.

fn main() {
    if cfg!(target_arch = "wasm32") {
        viewer::start();
    }
}
