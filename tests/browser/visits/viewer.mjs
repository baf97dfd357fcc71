// Somebody's database, dropped onto the page: what fills it, one object, and that nothing of it leaves.

import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";

import { watchedPage } from "../browser.mjs";
import { distPath } from "../build.mjs";
import { drop, packed, parts, snapshot, viewer } from "../databases.mjs";
import { Visitor } from "../visitor.mjs";

const object = (page) => page.getByTestId("object");

/** Finds a key by what is typed, and reads it. */
async function read(page, filter, name) {
  await viewer(page).getByRole("textbox").fill(filter);
  await viewer(page).getByRole("row", { name }).getByRole("button").click();
  await object(page).locator("pre").first().waitFor();
}

/** A full cluster: the bar adds up to the file, and nothing but the page's own files is asked for. */
async function full(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  const bytes = snapshot("kubernetes-full-3.7.db");
  // The program's second part is still on its way.
  await page.waitForFunction(() => document.documentElement.dataset.rest === "here");
  const before = visitor.requests.length;
  const sent = [];
  page.on("request", (request) => sent.push(...[request.postData()].filter(Boolean)));
  await drop(page, ["backup.db", bytes]);
  const space = await parts(page);
  assert.deepEqual([space.live, space.history, space.waste], [406_909, 2_714_253, 1_220_598]);
  assert.equal(Object.values(space).reduce((sum, it) => sum + it, 0), bytes.length);
  await page.getByTestId("facts").getByText("NOSPACE").waitFor();
  // What the first sentence names, it leads to.
  const named = page.getByTestId("headline").getByRole("button");
  await named.first().click();
  await viewer(page).locator(".path [aria-current]").filter({ hasText: "/" }).waitFor();
  await named.last().click();
  await object(page).locator("pre").first().waitFor();
  await page.getByTestId("advice").getByText("etcdctl compaction $(").waitFor();
  await page.locator('[data-digest="Right"]').waitFor();
  await read(page, "orders stuck", /stuck/);
  const asked = visitor.requests.slice(before).map((it) => new URL(it).pathname.replace(/.*\//, ""));
  const own = /^(view\.js|viewer\.js|viewer_bg\.wasm|[0-9a-f-]{36})$/;
  assert.deepEqual(asked.filter((it) => !own.test(it)), []);
  assert.deepEqual(sent, []);
  await visitor.leave();
}

/** A Secret stays covered, also in what changed, until it is asked for. */
async function secret(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await drop(page, ["backup.db.gz", packed("kubernetes-before-3.5.db.gz")]);
  await parts(page);
  await read(page, "secrets -n shop", /database-login/);
  const text = () => object(page).innerText();
  const password = "bm90LWEtcmVhbC1wYXNzd29yZA==";
  assert.match(await text(), /name: database-login/);
  assert.doesNotMatch(await text(), /not-a-real-password|bm90LWEtcmVhbC1wYXNzd29yZA/);
  await object(page).getByRole("button", { name: "Diff" }).click();
  assert.doesNotMatch(await text(), /not-a-real-password|bm90LWEtcmVhbC1wYXNzd29yZA/);
  await object(page).getByRole("button", { name: "Full value" }).click();
  await object(page).getByRole("button", { name: "Show secrets" }).click();
  await object(page).getByText(password).first().waitFor();
  await page.getByTestId("decoded").getByText("not-a-real-password", { exact: true }).waitFor();
  // Nobody who opens it again sees them by chance.
  await viewer(page).getByRole("button", { name: "Close" }).click();
  await visitor.openLessons();
  await page.getByRole("button", { name: "Open an etcd snapshot…" }).click();
  await object(page).getByRole("button", { name: "Show secrets" }).waitFor();
  assert.doesNotMatch(await text(), /bm90LWEtcmVhbC1wYXNzd29yZA/);
  await object(page).getByRole("button", { name: "Copy", exact: true }).click();
  await object(page).getByRole("button", { name: "Copied" }).waitFor();
  await object(page).getByRole("button", { name: "Copied" }).waitFor({ state: "detached" });
  await visitor.leave();
}

/** Clicks a copy button, and returns what it put on the clipboard. */
async function copiedBy(page, button) {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  // The button's name changes.
  const element = await button.elementHandle();
  await element.click();
  await page.waitForFunction((it) => it.textContent === "Copied", element);
  return page.evaluate(() => navigator.clipboard.readText());
}

async function deletedAndWriters(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await drop(page, ["backup.db", snapshot("kubernetes-full-3.7.db")]);
  await parts(page);
  await viewer(page).getByRole("tab", { name: "Writers" }).click();
  await page.getByTestId("writers").getByRole("row", { name: /^order-operator.* 298 / }).getByRole("button").click();
  await object(page).getByRole("heading", { name: /stuck/ }).waitFor();

  await viewer(page).getByRole("tab", { name: "Deleted" }).click();
  const deleted = page.getByTestId("deleted");
  await deleted.getByRole("row", { name: /payments/ }).first().waitFor();
  await deleted.getByRole("textbox").fill("cm -n shop");
  const yaml = await copiedBy(page, deleted.getByRole("button", { name: "Copy all as YAML (1)" }));
  assert.deepEqual(yaml.match(/^kind: .*/gm), ["kind: ConfigMap"]);
  assert.doesNotMatch(yaml, /resourceVersion|managedFields/);
  await deleted.getByRole("button", { name: "Copied" }).waitFor();
  await visitor.leave();
}

async function nothingCopied(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await drop(page, ["backup.db", snapshot("kubernetes-after-3.6.db")]);
  await parts(page);
  await viewer(page).getByRole("textbox").fill("secrets");
  await viewer(page).getByRole("row", { name: /api-key/ }).getByRole("button").click();
  await object(page).getByText("encrypted at rest").waitFor();
  assert.ok(await object(page).getByRole("button", { name: "Copy", exact: true }).isDisabled());

  await page.evaluate(() => {
    navigator.clipboard.write = () => Promise.reject();
    document.execCommand = () => false;
  });
  await viewer(page).getByRole("button", { name: "Copy this report" }).click();
  await viewer(page).getByRole("button", { name: "Couldn't copy" }).waitFor();
  await visitor.leave();
}

async function leaseLeak(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  const bytes = snapshot("leases-3.7.db");
  await drop(page, ["backup.db", bytes]);
  const space = await parts(page);
  assert.ok(space.leases > bytes.length / 2);
  assert.equal(Object.values(space).reduce((sum, part) => sum + part, 0), bytes.length);
  await page.getByTestId("headline").getByText(/leases use .* have no keys/).waitFor();
  await viewer(page).getByRole("tab", { name: "Leases" }).click();
  await viewer(page).getByText(/^Showing the first 1,000 of [\d,]+ leases/).waitFor();
  await visitor.leave();
}

/** Two files: what appeared and grew, the older one first in whatever order they come. */
async function two(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await drop(page, ["after.db", snapshot("kubernetes-full-3.7.db")]);
  await parts(page);
  await drop(page, ["before.db", snapshot("kubernetes-new-3.5.db")]);
  const compared = visitor.byTestId("compared");
  const tab = viewer(page).getByRole("tab", { name: "What changed" });
  await tab.waitFor();
  assert.equal(await compared.count(), 0, "the comparison has replaced the report");
  await tab.click();
  await compared.getByText(/^Changes to keys between before\.db and after\.db: /).waitFor();
  await compared.getByRole("row", { name: /stuck.*added/ }).first().waitFor();
  await visitor.leave();
}

/** One press, and the page's members have what the file holds. */
async function play(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await drop(page, ["plain.db", snapshot("plain-3.7.db")]);
  await parts(page);
  await viewer(page).getByRole("button", { name: "Rehearse on a copy" }).click();
  await viewer(page).waitFor({ state: "hidden" });
  await visitor.settled();
  assert.equal((await visitor.exec("etcdctl get /counters/visits --print-value-only")).stdout, "75\n");
  await visitor.leave();
}

/** What is no database is named for what it is; a text still opens where it did. */
async function others(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  for (const [name, says] of [["foreign-sqlite.db", /SQLite/], ["raft.snap", /Raft snapshot/]]) {
    await drop(page, [name, snapshot(name)]);
    await viewer(page).getByRole("alert").filter({ hasText: says }).waitFor();
  }
  await drop(page, ["post.md", Buffer.from("# Tea\n\n```\n$ etcdctl put tea green\nOK\n```\n")]);
  await visitor.byTestId("article").waitFor();
  await viewer(page).waitFor({ state: "hidden" });
  await visitor.leave();
}

/** From the menu, without a file: how to get one. */
async function empty(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await visitor.button("Menu").click();
  await page.getByRole("menuitem", { name: "Open an etcd snapshot…" }).click();
  await viewer(page).getByText("k3s etcd-snapshot save", { exact: true }).waitFor();
  await page.keyboard.press("Escape");
  await viewer(page).waitFor({ state: "hidden" });
  await visitor.types("etcdctl put a 1", "OK");
  await visitor.leave();
}

/** In Chinese on a phone: nothing is wider than the screen. */
async function phone(browser, base) {
  const viewport = { width: 390, height: 844 };
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang: "zh", viewport, hasTouch: true });
  const { page } = visitor;
  await visitor.button("菜单").click();
  await page.getByRole("menuitem", { name: "打开 etcd 快照……" }).click();
  await viewer(page).getByText("k3s etcd-snapshot save", { exact: true }).waitFor();
  const long = `${"backup-of-a-cluster-".repeat(8)}.db`;
  await drop(page, [long, snapshot("kubernetes-new-3.5.db")]);
  await parts(page);
  const name = viewer(page).getByRole("tab", { name: long }).locator("span");
  const [whole, seen] = await name.evaluate((it) => [it.scrollWidth, it.clientWidth]);
  assert.ok(whole > seen && seen < page.viewportSize().width, `${seen} of ${whole} are seen`);
  await viewer(page).getByText("文件只在浏览器本地读取，不会上传").waitFor();
  const body = viewer(page).locator(".viewer-body");
  const [inner, outer] = await body.evaluate((it) => [it.scrollWidth, it.clientWidth]);
  assert.ok(inner <= outer, `${inner} wide on ${outer}`);
  const top = async (found) => (await found.boundingBox()).y;
  assert.ok(await top(viewer(page).getByRole("button", { name: "关闭" })) < 20);
  assert.ok(await top(page.getByTestId("groups")) < await top(page.getByTestId("advice")));
  await visitor.leave();
}

/** While files are dragged over the page it says what it takes; a report over it does so as well. */
async function dragged(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  const drags = (kind, type) =>
    page.evaluate(([kind, type]) => {
      const dataTransfer = new DataTransfer();
      if (type === "Files") dataTransfer.items.add(new File(["a"], "a.db"));
      else dataTransfer.items.add("a", type);
      const event = new DragEvent(kind, { dataTransfer, bubbles: true, cancelable: true });
      (document.querySelector("dialog[open]") ?? document.body).dispatchEvent(event);
    }, [kind, type]);
  const says = (element) =>
    page.evaluate((it) => getComputedStyle(document.querySelector(it), "::after").content, element);
  await drags("dragover", "text/plain");
  assert.equal(await says("body"), "none");
  await drags("dragover", "Files");
  assert.match(await says("body"), /an etcd snapshot, a lesson or a session script/);
  await drags("dragleave", "Files");
  assert.equal(await says("body"), "none");
  await visitor.openLessons();
  await page.getByRole("button", { name: "Open an etcd snapshot…" }).click();
  await viewer(page).waitFor();
  await drags("dragover", "Files");
  assert.match(await says("dialog[open]"), /an etcd snapshot/);
  await visitor.leave();
}

/** The single file from a disk reads databases as well. */
async function single(browser) {
  const base = `${pathToFileURL(distPath())}/`;
  const { page, context, troubles } = await watchedPage(browser, base, { mode: "workbench" });
  await page.goto(`${base}etcdscope.html`);
  await page.waitForFunction(() => document.documentElement.dataset.rest === "here");
  await drop(page, ["plain.db", snapshot("plain-3.7.db")]);
  const space = await parts(page);
  assert.equal(Object.values(space).reduce((sum, it) => sum + it, 0), 36_896);
  assert.deepEqual(troubles, []);
  await context.close();
}

export const visits = [
  ["viewer: a full cluster is dropped, and nothing of it leaves", full],
  ["viewer: a secret stays covered until it is asked for", secret],
  ["viewer: writers and deleted objects are listed, and the latter copied as YAML", deletedAndWriters],
  ["viewer: a button says Copied only when it copied something", nothingCopied, { full: true }],
  ["viewer: leases are a part of the size bar", leaseLeak, { full: true }],
  ["viewer: two databases are compared", two],
  ["viewer: members play on a copy", play, { full: true }],
  ["viewer: a wrong file is named, a text opens where it did", others, { full: true }],
  ["viewer: the empty place says how to get a file", empty, { full: true }],
  ["viewer: a database on a phone, in Chinese", phone, { full: true }],
  ["viewer: what is dragged over the page may be dropped", dragged, { full: true }],
  ["viewer: a database in the single file, from a disk", single, { full: true }],
];
