// All that a visitor brings to the viewer besides a sound snapshot: folders, archives, what is too
// large to play on, what is damaged; and a network that fails.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { ROOT } from "../browser.mjs";
import { drop, packed, parts, snapshot, viewer } from "../databases.mjs";
import { expectError } from "../page-errors.mjs";
import { Visitor } from "../visitor.mjs";

/** A damaged copy ends within this, in ms. */
const PATIENCE = 5_000;

/** A member's whole folder, dropped as a file manager does it: the log's last writes are there. */
async function folder(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  const place = mkdtempSync(join(tmpdir(), "etcdscope-"));
  execFileSync("tar", ["-xzf", join(ROOT, "tests/data/snapshots/killed-member-3.6.tar.gz"), "-C", place]);
  const browsers = await visitor.context.newCDPSession(page);
  const data = { items: [], files: [join(place, "member")], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"]) {
    await browsers.send("Input.dispatchDragEvent", { type, x: 600, y: 300, data });
  }
  await parts(page);
  await viewer(page).getByRole("tab", { name: "member/" }).waitFor();
  await viewer(page).getByRole("tab", { name: "Recent writes" }).click();
  await viewer(page).getByRole("row", { name: /\/late\/7.*from the WAL/ }).waitFor();
  await visitor.leave();
  rmSync(place, { recursive: true });
}

/** The example, and a second file beside it by the button. */
async function example(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  await page.evaluate(() => void window.etcdscopeView());
  await viewer(page).getByRole("button", { name: "Open an example" }).click();
  await parts(page);
  const another = viewer(page).locator("label").filter({ hasText: "Compare with another file…" });
  const buffer = snapshot("kubernetes-new-3.5.db");
  const mimeType = "application/octet-stream";
  await another.locator("input").setInputFiles({ name: "new.db", mimeType, buffer });
  await visitor.byTestId("compared").getByText(/^Changes to keys between new\.db and shop\.db\.gz: /).waitFor();
  await visitor.leave();
}

/** The program that reads doesn't come: the page says so, and the next try succeeds. */
async function offline(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  const file = ["plain.db", snapshot("plain-3.7.db")];
  for (const part of ["view.js", "viewer_bg.wasm"]) {
    await page.route(`**/${part}*`, (route) => route.abort("connectionreset"));
    await drop(page, file);
    const notice = page.getByText("Couldn't load the snapshot viewer");
    await notice.waitFor();
    await page.unroute(`**/${part}*`);
    expectError(new RegExp(part));
    await visitor.button("Hide").click();
    await notice.waitFor({ state: "hidden" });
  }
  await drop(page, file);
  await parts(page);
  await visitor.leave();
}

/** Archives: a torn one shows what came and says so; unpacking a large one is stopped. */
async function archives(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  const whole = packed("kubernetes-full-3.7.db.gz");
  await drop(page, ["torn.db.gz", whole.subarray(0, whole.length * 0.8)]);
  await viewer(page).getByText("this archive is truncated").waitFor();
  await visitor.byTestId("headline").waitFor();
  const database = [...snapshot("plain-3.7.db").subarray(0, -32)];
  await page.evaluate((bytes) => {
    // A gzip file of blocks that are stored as they are: a database, and a gibibyte of zeros.
    const stored = (length) => [0, length & 0xff, length >> 8, ~length & 0xff, (~length >> 8) & 0xff];
    const block = new Uint8Array(5 + 0xffff);
    block.set(stored(0xffff));
    const some = new Blob(Array(64).fill(block));
    const head = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3, ...stored(bytes.length), ...bytes];
    void window.etcdscopeView(new File([new Uint8Array(head), ...Array(256).fill(some)], "large.gz"));
  }, database);
  await viewer(page).getByText(/^Extracting the archive: \d/).waitFor();
  await viewer(page).getByRole("button", { name: "Stop", exact: true }).click();
  await viewer(page).getByText("Extraction was canceled.").waitFor();
  await visitor.leave();
}

/** Of a file that is too large to play on, a part is. The viewer speaks the page's language. */
async function part(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  const bytes = snapshot("kubernetes-full-3.7.db").subarray(0, -32).toString("base64");
  await page.evaluate((text) => {
    const database = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
    // As a member's own file has them behind its last page.
    const zeros = new Uint8Array(61 << 20);
    window.large = new File([database, zeros], "large.db");
    void window.etcdscopeView(window.large);
  }, bytes);
  await parts(page);
  const part = visitor.byTestId("part");
  await part.getByText("all keys: 359 keys, 407 kB").waitFor();
  await part.getByRole("textbox").fill("nothing");
  await part.getByText("No keys match nothing.").waitFor();
  assert.ok(await part.getByRole("button", { name: "Rehearse on a copy" }).isDisabled());
  await part.getByRole("textbox").fill("pods");
  await part.getByText("/registry/pods/: 13 keys, 41 kB").waitFor();
  await viewer(page).getByRole("button", { name: "中文" }).click();
  await part.getByText("/registry/pods/：13 个 key，41 kB").waitFor();
  const refused = await page.evaluate(async () => (await window.etcdscopeReady).play(window.large).catch((why) => why.message));
  assert.match(refused, /最多只能加载 60 MiB/);
  const saved = page.waitForEvent("download");
  await part.getByRole("button", { name: "保存所选的 key" }).click();
  assert.equal((await saved).suggestedFilename(), "part-of-large.db");
  await part.getByRole("button", { name: "在副本上演练" }).click();
  await viewer(page).waitFor({ state: "hidden" });
  const { stdout } = await visitor.exec("etcdctl get / --prefix --keys-only");
  const keys = stdout.split("\n").filter(Boolean);
  assert.equal(keys.length, 13);
  assert.ok(keys.every((key) => key.startsWith("/registry/pods/")));
  await visitor.leave();
}

/** Cut or with flipped bytes, by a seed: each copy ends in a sentence or an answer. */
async function damaged(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  const { page } = visitor;
  let seed = 39;
  const below = (limit) => {
    seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((seed / 2 ** 32) * limit);
  };
  const whole = snapshot("plain-3.7.db");
  for (let copy = 0; copy < 100; copy += 1) {
    const bytes = Buffer.from(whole);
    // Most of the file is free: what is in use lies before.
    for (let left = below(20); left > 0; left -= 1) bytes[below(16_384)] ^= 1 + below(255);
    const name = `copy-${copy}.db`;
    await drop(page, [name, bytes.subarray(0, copy % 3 ? bytes.length : below(bytes.length))]);
    const ends = '.headline[role="alert"], [data-testid="space"][data-exact="true"]';
    await page.waitForFunction(([name, ends]) => {
      const shown = document.querySelector('.viewer > header [aria-selected="true"]');
      return shown?.textContent === name && document.querySelector(ends);
    }, [name, ends], { timeout: PATIENCE });
  }
  await visitor.leave();
}

export const visits = [
  ["viewer: a member's folder is dropped", folder],
  ["viewer: the example, and another file beside it", example, { full: true }],
  ["viewer: without a network the page says what to do", offline, { full: true }],
  ["viewer: archives are torn, or stopped", archives, { full: true }],
  ["viewer: members play on a part, in the page's language", part, { full: true }],
  ["viewer: a hundred damaged copies end soon", damaged, { full: true }],
];
