// Benchmarks the load times of the build in dist/, and prints the size of every download. Given a
// baseline build, it alternates between the two and prints the ratios.
//
//   node tests/browser/load.mjs [--baseline DIR] [--dist DIR] [--runs N] [--only TEXT]

import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { cpus, loadavg } from "node:os";
import { extname, join } from "node:path";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";

import { ROOT, launch } from "./browser.mjs";

const { values: options } = parseArgs({
  options: {
    baseline: { type: "string" },
    dist: { type: "string", default: join(ROOT, "dist") },
    runs: { type: "string", default: "5" },
    only: { type: "string", default: "" },
  },
});
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".wasm": "application/wasm" };
const SLOW_NETWORK = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 93_750 };
const CPU_SLOWDOWN = 4;
const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

/** Serves a directory gzipped, as static hosts do. `files` has the sizes of what was requested. */
async function serveGzipped(directory) {
  const files = new Map();
  const server = createServer((request, response) => {
    const name = new URL(request.url, "http://localhost").pathname.slice(1) || "index.html";
    try {
      if (!files.has(name)) {
        const bytes = readFileSync(join(directory, name));
        files.set(name, { size: bytes.length, gzipped: gzipSync(bytes, { level: 9 }) });
      }
      response.writeHead(200, { "content-type": TYPES[extname(name)] ?? "text/plain", "content-encoding": "gzip" });
      response.end(files.get(name).gzipped);
    } catch {
      response.writeHead(404).end();
    }
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { url: `http://127.0.0.1:${server.address().port}/`, files, close: () => server.close() };
}

// These functions run in the page, and return milliseconds since navigation.

async function putThroughApi() {
  while (!window.etcdscope?.exec) await new Promise((resolve) => setTimeout(resolve, 2));
  const { stdout } = await window.etcdscope.exec("etcdctl put hello world");
  if (stdout !== "OK\n") throw new Error(`the put printed ${stdout}`);
  return performance.now();
}

/** Presses Run as soon as it is shown. The time includes the animation of the write. */
async function pressRun() {
  const find = async (selector) => {
    while (!document.querySelector(selector)) await new Promise(requestAnimationFrame);
    return document.querySelector(selector);
  };
  (await find("#tour-button, .first-line")).click();
  await find('[role=log] [data-kind="out"]');
  return performance.now();
}

async function firstScreen() {
  while (!document.querySelector(".app, .learn")) await new Promise(requestAnimationFrame);
  // The second callback runs after the first frame has been painted.
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  return performance.now();
}

const MEASUREMENTS = [
  { name: "First put, full speed", measure: putThroughApi },
  { name: "First put, slow phone", measure: putThroughApi, slowNetwork: true, slowCpu: true },
  { name: "Run pressed until OK, full speed", measure: pressRun },
  { name: "Run pressed until OK, slow phone", measure: pressRun, slowNetwork: true, slowCpu: true },
  { name: "First screen, slow phone", measure: firstScreen, slowNetwork: true, slowCpu: true },
  { name: "First put in the Workbench, slow phone", measure: putThroughApi, slowNetwork: true, slowCpu: true, query: "?mode=workbench" },
  { name: "First put in a lesson, slow phone", measure: putThroughApi, slowNetwork: true, slowCpu: true, query: "?lesson=election" },
  { name: "First put on a second visit, offline, slow CPU", measure: putThroughApi, slowCpu: true, cached: true },
];

/** Visits the app once, and returns whether it has cached itself for offline use. */
async function cacheApp(context, url) {
  const page = await context.newPage();
  await page.goto(url);
  const isCached = await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.register("sw.js", { updateViaCache: "none" });
    const worker = registration.installing ?? registration.waiting ?? registration.active;
    while (!["activated", "redundant"].includes(worker.state)) await new Promise((resolve) => (worker.onstatechange = resolve));
    return worker.state === "activated";
  });
  await page.close();
  return isCached;
}

/** Runs one measurement in a new browser. Returns NaN for a second visit to a build that cannot be cached. */
async function measureOnce(url, { measure, slowNetwork, slowCpu, cached, query = "" }) {
  const browser = await launch();
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, serviceWorkers: cached ? "allow" : "block" });
  if (cached && !(await cacheApp(context, url))) return browser.close().then(() => NaN);
  await context.setOffline(Boolean(cached));
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await devtools.send("Network.enable");
  if (slowNetwork) await devtools.send("Network.emulateNetworkConditions", SLOW_NETWORK);
  if (slowCpu) await devtools.send("Emulation.setCPUThrottlingRate", { rate: CPU_SLOWDOWN });
  await page.goto(url + query, { waitUntil: "commit" });
  const milliseconds = await page.evaluate(measure);
  await browser.close();
  return Math.round(milliseconds);
}

/** Prints the downloads in three groups, by when the app needs them. */
async function printDownloads({ url, files }) {
  const browser = await launch();
  const context = await browser.newContext({ serviceWorkers: "block" });
  const page = await context.newPage();
  await page.route("**/*_rest.wasm*", () => {});
  await page.goto(url);
  await page.evaluate(putThroughApi);
  const beforeFirstPut = [...files.keys()];
  await cacheApp(await browser.newContext(), url);
  await browser.close();
  const later = [...files.keys()].filter((name) => !beforeFirstPut.includes(name));
  const isLarge = (name) => name.includes(".wasm");
  const row = (label, names) => {
    const kilobytes = (size) => Math.round(names.reduce((sum, name) => sum + size(files.get(name)), 0) / 1000);
    return [label, { kB: kilobytes((file) => file.size), "kB gzipped": kilobytes((file) => file.gzipped.length) }];
  };
  const small = later.filter((name) => !isLarge(name));
  console.table(Object.fromEntries([
    ...beforeFirstPut.map((name) => row(name, [name])),
    row("TOTAL BEFORE THE FIRST PUT", beforeFirstPut),
    ...later.filter(isLarge).map((name) => row(name, [name])),
    row(`${small.length} lessons and other small files`, small),
    row("TOTAL FOR OFFLINE USE", [...files.keys()]),
  ]));
}

console.log(`machine: ${cpus().length} × ${cpus()[0].model}, load ${loadavg()[0].toFixed(1)}`);
console.log(`slow phone: 1.6 Mbit/s, 150 ms of latency, and a CPU slowed by a factor of ${CPU_SLOWDOWN}`);
const servers = await Promise.all([options.dist, options.baseline].filter(Boolean).map(serveGzipped));
// This also compresses every file, so that no measurement includes that time.
for (const [index, server] of servers.entries()) {
  console.log(index ? "Downloads of the baseline:" : "Downloads:");
  await printDownloads(server);
}
for (const measurement of MEASUREMENTS.filter(({ name }) => name.includes(options.only))) {
  const times = servers.map(() => []);
  for (let run = 0; run < Number(options.runs); run++) {
    const order = [...servers.keys()];
    for (const index of run % 2 ? order.reverse() : order) times[index].push(await measureOnce(servers[index].url, measurement));
  }
  const [own, baseline] = times.map((each) => `${median(each)} ms [${each.join(" ")}]`);
  const comparison = baseline ? `, baseline ${baseline}, ratio ${(median(times[0]) / median(times[1])).toFixed(2)}` : "";
  console.log(`${measurement.name}: ${own}${comparison}`);
}
for (const server of servers) server.close();
