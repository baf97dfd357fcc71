// New builds of the published page over a visitor's old one: no load mixes two of them, and one that
// was bad is gone once another is published.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { cpSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { api } from "../api.mjs";
import { distPath } from "../build.mjs";
import { host } from "../post.mjs";

const digest = (data) => `sha256-${createHash("sha256").update(data).digest("base64")}`;

/** The page as another build would have it: the same files under names of its own. */
function version(mark, change = (text) => text) {
  const folder = mkdtempSync(join(tmpdir(), "etcdscope-version-"));
  cpSync(distPath(), folder, { recursive: true });
  const glue = readdirSync(folder).find((it) => /^etcdscope-[0-9a-f]{8,16}\.js$/.test(it));
  const old = glue.slice("etcdscope-".length, -".js".length);
  for (const file of readdirSync(folder).filter((it) => it.includes(old))) {
    renameSync(join(folder, file), join(folder, file.replace(old, mark)));
  }
  const edit = (file, by) => writeFileSync(join(folder, file), by(readFileSync(join(folder, file), "utf8")));
  edit("index.html", (text) => text.replaceAll(old, mark));
  edit(`etcdscope-${mark}.js`, (text) => change(text.replaceAll(old, mark)));
  edit("sw.js", (text) => {
    const [build, files, ...rest] = text.replaceAll(old, mark).split("\n");
    const all = JSON.parse(files.slice("const FILES = ".length, -1));
    const now = all.map(([it]) => [it, digest(readFileSync(join(folder, it === "./" ? "index.html" : it.replace(/\?.*/, ""))))]);
    return [build.replace(/"[^"]+"/, `"${mark}"`), `const FILES = ${JSON.stringify(now)};`, ...rest].join("\n");
  });
  return folder;
}

/** Which builds the files of this load belong to. */
const marks = (page) => page.evaluate(() => {
  const names = performance.getEntriesByType("resource").map((it) => it.name);
  return [...new Set(names.flatMap((it) => it.match(/(?<=etcdscope-)[0-9a-f]{8,16}/) ?? []))];
});

async function versions(browser) {
  const [a, b, c] = ["a", "b", "c"].map((it) => it.repeat(16));
  const good = version(a);
  const folders = { "/x/": good };
  const site = await host(folders);
  const context = await browser.newContext({ serviceWorkers: "allow" });
  const page = await context.newPage();
  const load = async () => {
    await page.goto(`${site.url}x/`);
    await page.waitForFunction(() => document.querySelector("[data-boot=stands], .boot[role=alert]"));
  };
  const stands = async (mark) => {
    assert.deepEqual(await marks(page), [mark]);
    const put = await api(page).exec("etcdctl put hello world");
    assert.equal(put.stdout, "OK\n");
  };
  const isKept = (mark) => page.waitForFunction(async (mark) => {
    await navigator.serviceWorker.ready;
    return (await caches.keys()).some((it) => it.endsWith(mark));
  }, mark);
  await load();
  await stands(a);
  await isKept(a);
  const session = await context.newCDPSession(page);
  const { installabilityErrors } = await session.send("Page.getInstallabilityErrors");
  // A private window, which this is, installs nothing.
  assert.deepEqual(installabilityErrors.map((it) => it.errorId).filter((it) => it !== "in-incognito"), []);

  folders["/x/"] = version(b, () => "throw new Error('a bad build');");
  await load();
  await page.locator(".boot[role=alert]").waitFor();
  await isKept(b);
  folders["/x/"] = version(c);
  await load();
  await stands(c);
  folders["/x/"] = good;
  await load();
  await stands(a);

  // An empty cache would later be taken for the previous build's.
  const incomplete = "d".repeat(16);
  folders["/x/"] = version(incomplete);
  rmSync(join(folders["/x/"], "icon.png"));
  const cacheNames = await page.evaluate(async (mark) => {
    const { installing } = await navigator.serviceWorker.register(`sw.js?${mark}`);
    while (installing.state !== "redundant") await new Promise((done) => (installing.onstatechange = done));
    return caches.keys();
  }, incomplete);
  assert.deepEqual(cacheNames.filter((it) => it.endsWith(incomplete)), []);
  await context.close();
  site.close();
}

/** Iframes and plain HTTP sites have no service worker. */
async function openPageAfterUpdate(browser) {
  const folders = { "/x/": distPath() };
  const site = await host(folders);
  const page = await browser.newPage({ serviceWorkers: "block" });
  await page.goto(`${site.url}x/?lang=en`);
  await page.locator("[data-rest=here]").waitFor();
  const parts = await page.locator("html").getAttribute("data-parts");
  const loadParts = () => page.evaluate(async () => {
    const lesson = window.etcdscopeFetchPart("lessons/core-transactions.story").then(({ ok }) => ok || Promise.reject());
    const results = await Promise.allSettled([window.etcdscopeFetchEditor(), window.etcdscopeFetchGo(), lesson]);
    return results.map(({ status }) => status);
  });

  const [updated, otherParts] = [version("e".repeat(16)), `parts-${"e".repeat(16)}`];
  renameSync(join(updated, parts), join(updated, otherParts));
  writeFileSync(join(updated, "index.html"), readFileSync(join(updated, "index.html"), "utf8").replace(parts, otherParts));
  folders["/x/"] = updated;
  assert.deepEqual(await loadParts(), ["rejected", "rejected", "rejected"]);
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Reload" }).click()]);
  await page.locator("[data-rest=here]").waitFor();
  assert.deepEqual(await loadParts(), ["fulfilled", "fulfilled", "fulfilled"]);
  await page.close();
  site.close();
}

export const visits = [
  ["versions: a new build, a bad one, and back", versions, { published: true }],
  ["versions: an open page loads nothing of a newer build, and offers a reload", openPageAfterUpdate, { published: true }],
];
