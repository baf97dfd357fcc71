// Measures the simulation speed of the build in dist/: simulated seconds per second when idle, and
// puts per second.
//
//   node tests/browser/measure.mjs [RUNS]         medians of RUNS runs (5)

import { cpus, loadavg } from "node:os";

import { launch, serveDist } from "./browser.mjs";
import { Visitor } from "./visitor.mjs";

const runs = Number(process.argv[2] ?? 5);
const IDLE_MS = 3_000;
const middle = (numbers) => [...numbers].sort((a, b) => a - b)[Math.floor(numbers.length / 2)];

/** Simulated seconds per second of an idle cluster of three. */
async function idle(visitor) {
  return visitor.page.evaluate(async (span) => {
    const app = await window.etcdscopeReady;
    const start = performance.now();
    const from = (await app.state()).time;
    while (performance.now() - start < span) await app.advance(200_000);
    const simulated = ((await app.state()).time - from) / 1e6;
    return simulated / ((performance.now() - start) / 1000);
  }, IDLE_MS);
}

const server = await serveDist();
const browser = await launch();
console.log(`machine: ${cpus().length} × ${cpus()[0].model}, load ${loadavg()[0].toFixed(1)}`);
console.log(`browser: Chromium ${browser.version()}, headless; Node.js ${process.version}`);

const visitor = await Visitor.open(browser, server.url, { mode: "workbench" });
await visitor.pause();
const rates = [];
for (let run = 0; run < runs; run += 1) rates.push(await idle(visitor));
console.log(`idle: ${middle(rates).toFixed(0)} simulated seconds a second, median of ${runs}`);
for (let run = 0; run < Math.min(runs, 3); run += 1) {
  await visitor.type("sim bench puts 100000 --in-flight 100");
  let said = [];
  // The page measures between frames; what it finds stands below the line in the end.
  await visitor.until(async () => {
    said = (await visitor.lastAnswer()).all.map(([, text]) => text);
    return said.some((it) => /puts/.test(it));
  }, () => `the bench said ${said}`);
  console.log(`bench: ${said.join(" / ")}`);
}
await browser.close();
server.close();
