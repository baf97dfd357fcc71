// Measures the main thread's CPU time a frame while the page plays at 1×, from a trace.
//
//   node tests/browser/frames.mjs [SECONDS] [RUNS] [SHELLS]     5 s, 3 runs, 0 shells; the middle run counts
//
// Three members play; one shell keeps a lease alive and one writes once a second. Each of SHELLS
// more writes without a pause, some 50 times a second.

import { cpus, loadavg } from "node:os";

import { api } from "./api.mjs";
import { launch, serveDist } from "./browser.mjs";
import { measure } from "./trace.mjs";
import { Visitor } from "./visitor.mjs";

const seconds = Number(process.argv[2] ?? 5);
const runs = Number(process.argv[3] ?? 3);
const shells = Number(process.argv[4] ?? 0);

async function trace(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.exec("etcdctl lease grant 60");
  for (let key = 0; key < 10; key += 1) await visitor.exec(`etcdctl put key${key} value`);
  await visitor.page.evaluate(async ([shells, lines]) => {
    const line = (_, nth) => `put busy${nth % 50} value${nth}`;
    for (let shell = 1; shell <= shells; shell += 1) {
      await (await window.etcdscopeReady).exec("etcdctl get nothing", { shell: `load ${shell}` });
      await (await window.etcdscopeReady).type(`load ${shell}`, Array.from({ length: lines }, line).join("\n"));
    }
  }, [shells, seconds * 100]);
  await visitor.page.waitForTimeout(500);
  const result = await measure(browser, visitor.page, async () => {
    for (let second = 0; second < seconds; second += 1) {
      await api(visitor.page).type("shell 1", `put tick ${second}`);
      await visitor.page.waitForTimeout(1_000);
    }
  });
  await visitor.context.close();
  return result;
}

const server = await serveDist();
const browser = await launch();
console.log(`machine: ${cpus().length} × ${cpus()[0].model}, load ${loadavg()[0].toFixed(1)}`);
const results = [];
for (let run = 0; run < runs; run += 1) results.push(await trace(browser, server.url));
results.sort((a, b) => a.median - b.median);
for (const it of results) {
  console.log(`${it.frames} frames: median ${it.median.toFixed(2)} ms CPU, p95 ${it.p95.toFixed(2)} ms; ` +
    `${it.script.toFixed(2)} ms script; ` +
    `a frame each ${it.wall.toFixed(1)} ms (median)`);
}
await browser.close();
server.close();
