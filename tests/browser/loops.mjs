// Measures what a loop typed at the prompt costs the page.
//
//   node tests/browser/loops.mjs [PUTS] [SECONDS]     10,000 puts at 1× and as fast as it can; then
//                                                     an endless loop for SECONDS (60) of wall time
//
// Frames: the main thread's CPU time from a trace, and the wall time between two animation frames.

import { cpus, loadavg } from "node:os";

import { keepMemory, launch, megabytes, serveDist } from "./browser.mjs";
import { measure } from "./trace.mjs";
import { Visitor } from "./visitor.mjs";

const puts = Number(process.argv[2] ?? 10_000);
const seconds = Number(process.argv[3] ?? 60);
const TRACED_MS = 5_000;

const server = await serveDist();
const browser = await launch();
const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
const page = await context.newPage();
page.setDefaultTimeout(60_000);
await page.addInitScript(keepMemory);
await page.goto(`${server.url}?mode=workbench&lang=en`);
const visitor = new Visitor({ page, context, troubles: [], requests: [] }, "en", server.url);
await visitor.settled();
console.log(`machine: ${cpus().length} × ${cpus()[0].model}, load ${loadavg()[0].toFixed(1)}`);

/** Types a line as a person does, and does not wait for its end. */
async function start(line) {
  await visitor.prompt().focus();
  await page.keyboard.type(line);
  await page.keyboard.press("Enter");
}

async function traced(name) {
  const it = await measure(browser, page, () => page.waitForTimeout(TRACED_MS));
  const { revision } = await page.evaluate(() => ({ revision: document.querySelector('[data-testid="health-revision"]').innerText }));
  console.log(`${name.padEnd(28)} ${it.frames} frames: ${it.median.toFixed(1)} ms CPU, p95 ${it.p95.toFixed(1)}; ` +
    `longest task ${it.longest.toFixed(0)}; a frame each ${it.wall.toFixed(1)} ms; revision ${revision.trim()}`);
}

/** Presses Ctrl-C; how long until the prompt is free. */
async function stop(name) {
  const took = await page.evaluate(async () => {
    const began = performance.now();
    const field = document.activeElement;
    field.dispatchEvent(new KeyboardEvent("keydown", { key: "c", code: "KeyC", ctrlKey: true, bubbles: true, cancelable: true }));
    while (document.querySelector("#shell-panel[data-running], [data-act=stop-job]") && performance.now() - began < 10_000) {
      await new Promise((done) => requestAnimationFrame(done));
    }
    return performance.now() - began;
  });
  console.log(`${name.padEnd(28)} Ctrl-C: idle after ${took.toFixed(0)} ms`);
}

const loop = `for i in $(seq ${puts}); do etcdctl put k$i v; done`;
await start(loop);
await page.waitForTimeout(1_000);
await traced("puts at 1×");
await stop("puts at 1×");

const began = Date.now();
const done = await visitor.exec(`${loop} | tail -n 1`, { shell: "fast" });
console.log(`all ${puts} puts by exec: ${done.stdout.trim()}, ${((Date.now() - began) / 1_000).toFixed(1)} s`);
await start(loop);
await page.waitForTimeout(500);
await traced("with those keys");
await stop("with those keys");

for (const line of ["while true; do etcdctl put k v; done", "while :; do echo again; done"]) {
  await start(line);
  const before = await megabytes(page);
  const grown = [];
  for (let part = 0; part < 4; part += 1) {
    await page.waitForTimeout((seconds * 1_000) / 4);
    grown.push(((await megabytes(page)) - before).toFixed(0));
  }
  await traced(line.slice(0, 28));
  console.log(`${" ".repeat(28)} memory after each quarter of ${seconds} s: +${grown.join(", +")} MB`);
  await stop(line.slice(0, 28));
}
await browser.close();
server.close();
