// Measures how a large database opens in the built page.
//
//   node tests/browser/large.mjs FILE [RIVAL.mjs] [ROUNDS]     3 rounds
//
// RIVAL.mjs exports `fills(file)`, which reads the same file in the same browser and gives what it
// took as `ms`. It has no imports.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";

import { launch, serveDist } from "./browser.mjs";
import { parts, viewer } from "./databases.mjs";
import { Visitor } from "./visitor.mjs";

const [file, ...others] = process.argv.slice(2);
const rival = others.find((it) => it.endsWith(".mjs"));
const rounds = Number(others.find((it) => it !== rival) ?? 3);
const LOOK_MS = 100;

/** What the largest of this browser's page processes takes, in MB. */
async function taken(browsers) {
  const { processInfo } = await browsers.send("SystemInfo.getProcessInfo");
  const pages = processInfo.filter((it) => it.type === "renderer").map((it) => it.id);
  const sizes = execFileSync("ps", ["-o", "rss=", "-p", pages.join()], { encoding: "utf8" });
  return Math.max(...sizes.trim().split("\n").map(Number)) * 1024 / 1e6;
}

/** Presses something and gives the milliseconds until the page shows what belongs to it. */
const press = (button, shows) => button.evaluate((button, shows) => new Promise((done) => {
  const start = performance.now();
  const root = button.getRootNode();
  const look = () => root.querySelector(shows) && done(performance.now() - start);
  new MutationObserver(look).observe(root, { childList: true, subtree: true });
  button.click();
}), shows);

/** Opens the file in a fresh page; what that took. */
async function open(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await page.evaluate(() => void window.etcdscopeView());
  const input = viewer(page).locator("input[type=file]").first();
  await input.waitFor({ state: "attached" });
  const browsers = await browser.newBrowserCDPSession();
  const before = await taken(browsers);
  let most = 0;
  const looks = setInterval(async () => { most = Math.max(most, await taken(browsers)); }, LOOK_MS);
  // The first bar that has live values in it is the estimate.
  await input.evaluate((input) => {
    const root = input.getRootNode();
    input.addEventListener("change", () => { window.begun = performance.now(); }, { capture: true });
    const look = () => {
      const space = root.querySelector('[data-testid="space"]');
      const live = Number(space?.querySelector('[data-part="live"][data-bytes]')?.dataset.bytes);
      if (live > 0) window.estimated ??= performance.now() - window.begun;
      if (space?.dataset.exact === "true") window.exact ??= performance.now() - window.begun;
    };
    new MutationObserver(look).observe(root, { attributes: true, childList: true, subtree: true });
  });
  await input.setInputFiles(file);
  await parts(page);
  const { estimated, exact } = await page.evaluate(() => ({ estimated: window.estimated, exact: window.exact }));
  const tab = viewer(page).getByRole("tab", { name: "Recent writes" });
  const writes = await press(tab, ".latest tbody button");
  const object = await press(viewer(page).locator(".latest tbody button").first(), ".object pre");
  clearInterval(looks);
  most = Math.max(most, await taken(browsers));
  await visitor.leave();
  return { estimated, exact, writes, object, memory: most - before };
}

/** The same file, read by the other program in an empty page. */
async function beside(browser) {
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.setContent("<input type=file>");
  await page.locator("input").setInputFiles(file);
  const ms = await page.evaluate(async (text) => {
    const { fills } = await import(URL.createObjectURL(new Blob([text], { type: "text/javascript" })));
    return (await fills(document.querySelector("input").files[0])).ms;
  }, readFileSync(rival, "utf8"));
  await context.close();
  return ms;
}

const server = await serveDist();
const browser = await launch();
console.log(`machine: ${cpus().length} × ${cpus()[0].model}, load ${loadavg()[0].toFixed(1)}`);
for (let round = 0; round < rounds; round += 1) {
  const { estimated, exact, writes, object, memory } = await open(browser, server.url);
  const ms = rival ? await beside(browser) : undefined;
  const ratio = rival ? `; the other program ${ms} ms, ratio ${(exact / ms).toFixed(2)}` : "";
  console.log(`estimate ${estimated.toFixed(0)} ms, all ${exact.toFixed(0)} ms, ` +
    `${memory.toFixed(0)} MB more, last writes ${writes.toFixed(0)} ms, ` +
    `an object ${object.toFixed(0)} ms${ratio}`);
}
await browser.close();
server.close();
