// Times explanations and replays in dist/, from the click to the painted result.
//
//   node tests/browser/what-if-bench.mjs

import { cpus } from "node:os";

import { launch, serveDist } from "./browser.mjs";

const RUNS = 5;
const [server, browser] = [await serveDist(), await launch()];

/** Opens a playground, and runs each line, followed by its pause in milliseconds. */
async function play(lines) {
  const page = await (await browser.newContext({ viewport: { width: 1366, height: 650 } })).newPage();
  await page.goto(`${server.url}?mode=playground&lang=en`);
  await page.locator("[data-rest=here]").waitFor();
  await page.evaluate(async (lines) => {
    for (const [line, pause] of lines) {
      await (await window.etcdscopeReady).exec(line);
      await (await window.etcdscopeReady).advance(pause);
    }
  }, lines);
  return page;
}

/** Prints the median time from a click on `button` until `result` is painted. Escape undoes the click. */
async function measure(name, button, result) {
  const times = [];
  for (let run = 0; run < RUNS; run += 1) {
    const time = await button.evaluate(async (button, result) => {
      const start = performance.now();
      button.click();
      do await new Promise(requestAnimationFrame);
      while (!document.querySelector(result));
      await new Promise((done) => setTimeout(done));
      return performance.now() - start;
    }, result);
    times.push(time);
    await button.page().locator("#why-body").press("Escape");
    await button.page().locator(result).waitFor({ state: "detached" });
  }
  console.log(`${name}: ${times.toSorted((a, b) => a - b)[RUNS >> 1].toFixed(0)} ms (first: ${times[0].toFixed(0)})`);
}

const puts = (count) =>
  Array.from({ length: count }, (_, index) => [`etcdctl put key${index % 40} value${index}`, 2000]);

console.log(`machine: ${cpus().length} × ${cpus()[0].model}`);
for (const count of [30, 300, 3000]) {
  const page = await play([["etcdctl put first 1", 100], ...puts(count - 1)]);
  const earlier = page.locator(".console__earlier button");
  while (await earlier.count()) await earlier.evaluate((button) => button.click());
  await page.locator(".entry__what-if").first().click();
  await measure(
    `Comparison of ${count} commands`,
    page.getByRole("button", { name: "Leave it out" }),
    ".comparison__result",
  );
  await page.close();
}

const failover = await play([["sim kill infra1", 4000]]);
await failover.locator(".entry", { hasText: "is the leader" }).locator(".entry__why").click();
await measure("100 replays of an election", failover.getByText("Would it always?"), ".timings[aria-busy=false]");
await failover.close();

for (const [name, setup] of [
  ["at the start", []],
  [
    "after an hour with 5,000 keys",
    [["for i in $(seq 5000); do etcdctl put key$i value$i >/dev/null; done", 3_600_000]],
  ],
]) {
  const page = await play([...setup, ["etcdctl put a 1", 500]]);
  await measure(`A put's explanation ${name}`, page.locator(".entry__why").last(), ".sequence");
  await page.close();
}
await browser.close();
server.close();
