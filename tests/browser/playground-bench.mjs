// Benchmarks the playground by typing and clicking: its first minute on an emulated slow phone, loops,
// the cost of idling, and a cluster that was left running. Given a baseline, it also measures that build's
// loops, idling and memory.
//
//   node tests/browser/playground-bench.mjs [--dist DIR] [--baseline DIR] [--only REGEX]

import { cpus, loadavg } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";

import { api } from "./api.mjs";
import { ROOT, keepMemory, megabytes } from "./browser.mjs";
import { serveSlowly, slowDown, withPage } from "./slow-phone.mjs";

const { values: options } = parseArgs({
  options: {
    baseline: { type: "string" },
    dist: { type: "string", default: join(ROOT, "dist") },
    only: { type: "string", default: "" },
  },
});
const IDLE_MS = 5000;
const seconds = (ms) => `${(ms / 1000).toFixed(1)} s`;

async function timed(work) {
  const start = Date.now();
  await work();
  return Date.now() - start;
}

async function enter(page, line) {
  await page.locator("#command").fill(line);
  await page.keyboard.press("Enter");
}

const reached = (page, revision) =>
  page.waitForFunction(
    (revision) => document.querySelector("[data-testid=health-revision]")?.textContent.replace(/\D/g, "") >= revision,
    revision,
  );

async function openComplete(page, site) {
  await page.goto(`${site.url}?mode=playground`);
  await page.locator("[data-rest=here]").waitFor();
}

async function firstMinute(page, site) {
  await slowDown(page, site);
  const [start, marks] = [Date.now(), []];
  const step = async (name, work) => marks.push(await work().then(() => `${name} at ${seconds(Date.now() - start)}`));
  const answer = (line, text) => () => enter(page, line).then(() => page.getByRole("log").getByText(text).waitFor());
  await page.goto(`${site.url}?mode=playground`, { waitUntil: "commit" });
  const previews = page.locator("[data-rest=here]").waitFor();
  const previewsMs = previews.then(() => Date.now() - start);
  await page.locator("[data-boot=stands]").waitFor();
  await step("scene", () =>
    page
      .getByRole("button", { name: /Config history/ })
      .click()
      .then(() => reached(page, 5)),
  );
  await step("inspector", () =>
    page
      .getByTestId("rev-5-0")
      .click()
      .then(() => page.getByTestId("selection").waitFor()),
  );
  await step("lease", answer("etcdctl lease grant 60", /granted with TTL/));
  await step("watch", answer("etcdctl watch /config/ --prefix --rev=6", /^PUT/));
  const pauses = await page.evaluate(() => performance.getEntriesByName("etcdscope-pause").length);
  return `${marks.join(", ")}; pauses for code: ${pauses}; previews work at ${seconds(await previewsMs)}`;
}

const loop = (puts) => async (page, site) => {
  await openComplete(page, site);
  const line = `for i in {1..${puts}}; do etcdctl put /shop/g$((i % 5))/$i '{"n":'$i'}'; done`;
  const loopMs = await timed(() => enter(page, line).then(() => reached(page, puts + 1)));
  const metrics = await page.context().newCDPSession(page);
  await metrics.send("Performance.enable");
  const busyMs = async () =>
    1000 * (await metrics.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration").value;
  await page.waitForTimeout(IDLE_MS);
  const before = await busyMs();
  await page.waitForTimeout(IDLE_MS);
  const idle = Math.round((100 * ((await busyMs()) - before)) / IDLE_MS);
  const reloadMs = await timed(() => page.reload().then(() => reached(page, puts + 1)));
  return `loop ${seconds(loopMs)}, idle ${idle}% busy, reload ${seconds(reloadMs)}`;
};

async function eightHours(page, site) {
  await page.addInitScript(keepMemory);
  await openComplete(page, site);
  const app = api(page);
  for (const name of ["a", "b", "c"]) {
    const lease = (await app.exec("etcdctl lease grant 10")).stdout.split(" ")[1];
    await app.exec(`etcdctl put /services/${name} up --lease=${lease}`);
    await app.exec(`etcdctl lease keep-alive ${lease}`, { shell: name });
  }
  await app.exec("etcdctl watch /services/ --prefix", { shell: "watch" });
  const memory = [];
  for (let hour = 1; hour <= 8; hour++) {
    await api(page).advance(3_600_000);
    memory.push(Math.round(await megabytes(page)));
  }
  const putMs = await timed(() => api(page).exec("etcdctl put late 1"));
  const link = await api(page).link();
  const reloadMs = await timed(() => page.reload().then(() => reached(page, 5)));
  await page.goto("about:blank");
  const linkMs = await withPage((other) => timed(() => other.goto(link).then(() => reached(other, 5))));
  return (
    `memory ${memory[0]} MB after one hour and ${memory[7]} MB after eight, put ${seconds(putMs)}, ` +
    `reload ${seconds(reloadMs)}, link of ${link.length} characters opens in ${seconds(linkMs)}`
  );
}

const BENCHMARKS = {
  "first minute": { run: firstMinute },
  ...Object.fromEntries([50, 500, 5000].map((puts) => [`${puts} puts`, { run: loop(puts), hasBaseline: true }])),
  "eight hours": { run: eightHours, hasBaseline: true },
};

console.log(`machine: ${cpus().length} × ${cpus()[0].model}, load ${loadavg()[0].toFixed(1)}`);
const [own, baseline] = await Promise.all([options.dist, options.baseline].filter(Boolean).map(serveSlowly));
for (const [name, { run, hasBaseline }] of Object.entries(BENCHMARKS).filter(([name]) => name.match(options.only))) {
  console.log(`${name}: ${await withPage((page) => run(page, own))}`);
  own.isSlow = false;
  if (baseline && hasBaseline) console.log(`${name}, baseline: ${await withPage((page) => run(page, baseline))}`);
}
