// Measures the main thread's CPU time per frame while the read line is dragged over a large store.
//
//   node tests/browser/read-line.mjs [REVISIONS] [KEYS]     default: 100,000 revisions of 10,000 keys
//
// It drags twice: with the keys' common prefix open, which draws the most rows, and with it closed.

import { cpus, loadavg } from "node:os";

import { launch, serveDist } from "./browser.mjs";
import { measure } from "./trace.mjs";
import { Visitor } from "./visitor.mjs";

const revisions = Number(process.argv[2] ?? 100_000);
const keys = Number(process.argv[3] ?? 10_000);
const MOVES = 120;

const server = await serveDist();
const browser = await launch();
console.log(`machine: ${cpus().length} × ${cpus()[0].model}, load ${loadavg()[0].toFixed(1)}`);
const visitor = await Visitor.open(browser, server.url, { query: "&view=revisions" });
const { page } = visitor;
const filled = await visitor.exec(`sim fill ${keys} keys ${revisions} revisions seed 7`);
console.log(filled.stdout.trim() || filled.stderr);
await visitor.pause();
const handle = visitor.byTestId("read-line");

/** Drags back and forth across the history, one move per frame. */
async function drag() {
  const { x, y, width, height } = await handle.boundingBox();
  const [right, reach] = [x + width / 2, x * 0.6];
  await page.mouse.move(right, y + height / 2);
  await page.mouse.down();
  for (let move = 1; move <= MOVES; move += 1) {
    await page.mouse.move(right - reach * (1 - Math.abs((move % 30) / 15 - 1)), y + height / 2);
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
  await page.mouse.up();
}

async function report(name) {
  await handle.press("End");
  const rows = await page.locator(".store [data-key]").count();
  const { median, p95, frames } = await measure(browser, page, drag);
  console.log(`${name}, ${rows} rows: median ${median.toFixed(1)} ms, p95 ${p95.toFixed(1)} ms of ${frames} frames`);
}

await report("open");
await page.locator('.store [data-open="true"] .store-name').first().dispatchEvent("click");
await page.locator('.store [data-open="false"]').waitFor();
await report("closed");
await browser.close();
server.close();
