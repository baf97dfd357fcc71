//! `sim bench`, which measures how many puts this machine simulates per second of wall-clock time.
//!
//! It runs a separate simulation in time slices, so the UI stays responsive and the user's cluster
//! is unaffected.

use super::{FRAME_BUDGET_MS, Host};
use proof::bench::Bench;
use session::view::LineKind;
use sim::Config;
use ui_base::platform::browser;

/// The number of simulation events between checks of the wall clock.
const EVENTS_PER_CLOCK_CHECK: u32 = 500;

impl Host {
    /// Runs the benchmark in the background and prints the result in `shell`.
    pub(super) fn spawn_benchmark(&self, shell: &str, puts: u64, in_flight: u64) {
        let (host, shell) = (self.clone(), shell.to_owned());
        if browser::window().is_none() {
            return;
        }
        wasm_bindgen_futures::spawn_local(async move {
            let text = run_benchmark(puts, in_flight).await;
            host.print_line(&shell, LineKind::Out, &text);
            host.notify_changed();
        });
    }
}

/// Runs the benchmark and returns its result as a line of text.
pub async fn run_benchmark(puts: u64, in_flight: u64) -> String {
    let mut bench = Bench::new(Config::tutorial(), puts, in_flight);
    let mut computing_ms = 0.0;
    loop {
        let slice_start = browser::wall_ms();
        let mut done = false;
        while !done && browser::wall_ms() - slice_start < FRAME_BUDGET_MS {
            done = bench.run(EVENTS_PER_CLOCK_CHECK);
        }
        computing_ms += browser::wall_ms() - slice_start;
        if done {
            return format_benchmark_result(&bench, in_flight, computing_ms);
        }
        browser::sleep_ms(0).await;
    }
}

/// Formats the line that `sim bench` prints.
#[allow(
    clippy::cast_precision_loss,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "counts of puts are far below 2^53"
)]
fn format_benchmark_result(bench: &Bench, in_flight: u64, computing_ms: f64) -> String {
    let per_second =
        (bench.answered_put_count() as f64 * 1_000.0 / computing_ms.max(0.1)).round() as u64;
    let hundredths = (computing_ms / 10.0).round() as u64;
    let mut text = format!(
        "{} puts through 3 members, {in_flight} in flight: {per_second} puts/s \
         ({}.{:02} s of real time for {}.{:03} s of simulated time)",
        bench.answered_put_count(),
        hundredths / 100,
        hundredths % 100,
        bench.simulated_time().as_secs(),
        bench.simulated_time().as_ms() % 1_000,
    );
    if bench.failed_put_count() > 0 {
        text.push_str(&format!(", {} rejected", bench.failed_put_count()));
    }
    text
}
