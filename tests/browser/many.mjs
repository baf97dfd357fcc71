// Measures the main thread's CPU time a frame with much data, from traces.
//
//   node tests/browser/many.mjs [REVISIONS] [KEYS]     100,000 revisions of 10,000 keys
//
// The page stands still; every instrument is scrolled, entries are selected, and moments all over
// the visit are gone to.

import { cpus, loadavg } from "node:os";

import { api } from "./api.mjs";
import { launch, serveDist } from "./browser.mjs";
import { measure } from "./trace.mjs";
import { Visitor } from "./visitor.mjs";

const revisions = Number(process.argv[2] ?? 100_000);
const keys = Number(process.argv[3] ?? 10_000);
const STEPS = 30;

/** Does something so many times, a frame or more apart. */
const each = (page, act) => async () => {
  for (let step = 0; step < STEPS; step += 1) {
    await act(step);
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  }
};

/** Scrolls whatever in the instrument has more than it shows. */
const scroll = (page) => (step) =>
  page.evaluate((step) => {
    const all = [document.querySelector("#instrument"), ...document.querySelectorAll("#instrument *")];
    for (const it of all) {
      const more = it.scrollHeight - it.clientHeight;
      if (more > 4 && getComputedStyle(it).overflowY !== "visible") it.scrollTop = (step * 97) % more;
    }
  }, step);

const server = await serveDist();
const browser = await launch();
console.log(`machine: ${cpus().length} × ${cpus()[0].model}, load ${loadavg()[0].toFixed(1)}`);
const visitor = await Visitor.open(browser, server.url, { mode: "workbench" });
const { page } = visitor;
const filled = await visitor.exec(`sim fill ${keys} keys ${revisions} revisions seed 7`);
console.log(filled.stdout.trim() || filled.stderr);
await visitor.pause();
const tell = (what, it) =>
  console.log(`${what.padEnd(24)} median ${it.median.toFixed(1)} ms, p95 ${it.p95.toFixed(1)} ms, ` +
    `longest task ${it.longest.toFixed(0)} ms`);
for (const tab of await page.locator(".picture-choice [role=tab]").all()) {
  const name = await tab.innerText();
  tell(`open ${name}`, await measure(browser, page, each(page, (step) => (step ? null : tab.click()))));
  tell(`scroll ${name}`, await measure(browser, page, each(page, scroll(page))));
}
await visitor.showTab("log");
const { end } = await api(page).position();
const seek = (step) =>
  api(page).seek(Math.round((end * ((step * 7) % STEPS)) / STEPS));
tell("seek", await measure(browser, page, each(page, seek)));
await api(page).seek(end);
// Every panel has had its turn then.
await each(page, () => null)();
const entries = page.locator(".log [data-index]");
const count = await entries.count();
const select = (step) => entries.nth((step * 3) % count).click();
tell("select an entry", await measure(browser, page, each(page, select)));
await browser.close();
server.close();
