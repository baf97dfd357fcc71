// Benchmarks each way into the app on an emulated slow phone, from navigation until the user sees the
// first screen, the first answer and the next one. Given a baseline build, it alternates between the two.
//
//   node tests/browser/load.mjs [--baseline DIR] [--dist DIR] [--runs N] [--only REGEX]

import { cpus, loadavg } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";

import { api, apiReady } from "./api.mjs";
import { ROOT } from "./browser.mjs";
import { serveSlowly, slowDown, withPage } from "./slow-phone.mjs";

const { values: options } = parseArgs({
  options: {
    baseline: { type: "string" },
    dist: { type: "string", default: join(ROOT, "dist") },
    runs: { type: "string", default: "3" },
    only: { type: "string", default: "" },
  },
});
const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

/** Runs in the page. Presses `button` whenever it is idle, until `count` visible elements match. */
async function waitInPage({ selector, count = 1, button }) {
  const visible = (query) =>
    [...document.querySelectorAll(query)].filter((element) => element.checkVisibility({ visibilityProperty: true }));
  while (visible(selector).length < count) {
    if (button && !document.querySelector("[aria-busy=true]")) visible(button)[0]?.click();
    await new Promise((resolve) => setTimeout(resolve, 30));
  }
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

const OUTPUT = "[role=log] [data-kind=out]";
const see = (selector) => (page) => page.evaluate(waitInPage, { selector });
const press = (scope) => async (page) =>
  page.evaluate(waitInPage, {
    selector: OUTPUT,
    count: 1 + (await page.locator(OUTPUT).count()),
    button: `${scope} #tour-button[data-playing=false]`,
  });
const type = (line) => async (page) => {
  const count = 1 + (await page.locator(OUTPUT).count());
  await see("[data-boot=stands] #command")(page);
  await page.locator("#command").fill(line);
  await page.keyboard.press("Enter");
  await page.evaluate(waitInPage, { selector: OUTPUT, count });
};
const exec = (line) => (page) => apiReady(page).then(() => api(page).exec(line));
const runBlock = (index) => async (page) => {
  await page.getByRole("button", { name: "Run" }).nth(index).click();
  await page.waitForFunction(
    (index) => /^(OK|world)/.test(document.querySelectorAll("etcd-scope > pre")[index]?.textContent),
    index,
    { polling: 30 },
  );
};

const [PUT, GET] = ["etcdctl put hi etcd", "etcdctl get hi"];
const STAGES = ["first screen", "first answer", "next answer"];
const ENTRIES = {
  "start page, API": { stages: [see(".tour h1"), exec(PUT), exec(GET)] },
  tour: { stages: [see(".tour h1"), press(".tour"), press(".tour")] },
  lesson: { query: "?lesson=leases", stages: [see(".player h1"), press(".player"), press(".player")] },
  "lesson without a starter": { query: "?lesson=backup", stages: [see(".player h1"), press(".player")] },
  "share link": {
    link: [PUT, "etcdctl lease grant 600", "etcdctl put b 1 --lease=$LEASE"],
    stages: [see(".learn"), see("[data-testid=rev-3-0]"), type(GET)],
  },
  "share link with jq": {
    link: [PUT, `${GET} -w json | jq .count`, PUT],
    stages: [see(".learn"), see("[data-testid=rev-3-0]")],
  },
  embed: { query: "post.html", stages: [see("button"), runBlock(0), runBlock(1)] },
  Workbench: { query: "?mode=workbench", stages: [see(".learn"), type(PUT), type("etcdctl lease grant 60")] },
  "first puzzle": {
    query: "?puzzle=one-more-revision",
    stages: [see(".puzzle h1"), type(PUT), type(PUT)],
  },
  "second visit, API": { isCached: true, stages: [see(".tour h1"), exec(PUT), exec(GET)] },
};

const createLink = (site, lines) =>
  withPage(async (page) => {
    await page.goto(site.url);
    for (const line of lines) await exec(line)(page);
    return new URL(await api(page).link()).hash;
  });

/** Returns the milliseconds from navigation to the end of each stage. */
const measure = (site, { query = "", stages, isCached }, isSlow) =>
  withPage(async (page) => {
    if (isCached) {
      await page.goto(site.url);
      await page.waitForFunction(() => navigator.serviceWorker.controller);
      await page.close();
      page = await page.context().newPage();
    }
    if (isSlow) await slowDown(page, site);
    const [start, times] = [Date.now(), []];
    await page.goto(site.url + query, { waitUntil: "commit" });
    for (const stage of stages) times.push(await stage(page).then(() => Date.now() - start));
    site.isSlow = false;
    return times;
  });

console.log(`machine: ${cpus().length} × ${cpus()[0].model}, load ${loadavg()[0].toFixed(1)}`);
const sites = await Promise.all([options.dist, options.baseline].filter(Boolean).map(serveSlowly));
for (const [name, entry] of Object.entries(ENTRIES).filter(([name]) => name.match(options.only))) {
  if (entry.link) entry.query = await createLink(sites.at(-1), entry.link);
  // This compresses the files, so that no measurement includes that time.
  for (const site of sites) await measure(site, { ...entry, stages: entry.stages.slice(0, 2) }, false);
  const runs = sites.map(() => []);
  for (let run = 0; run < Number(options.runs); run++) {
    const order = [...sites.keys()];
    for (const index of run % 2 ? order.reverse() : order) runs[index].push(await measure(sites[index], entry, true));
  }
  const columns = entry.stages.map((_, stage) => {
    const [own, baseline] = runs.map((all) => median(all.map((times) => times[stage])));
    return `${STAGES[stage]} ${(own / 1000).toFixed(1)} s${baseline ? ` (ratio ${(own / baseline).toFixed(2)})` : ""}`;
  });
  console.log(`${name}: ${columns.join(", ")}`);
}
