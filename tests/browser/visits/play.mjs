// "Play on a copy": members begin with somebody's database. Neither a reload nor a link holds the
// file: the page names it, asks for it, and plays the visit on.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";

import { api } from "../api.mjs";
import { ROOT } from "../browser.mjs";
import { savedToDatabase } from "../my-work.mjs";
import { Visitor } from "../visitor.mjs";

const unpacked = (name) => gunzipSync(readFileSync(join(ROOT, `tests/data/snapshots/${name}.gz`)));
const NAME = "plain-3.7.db";
const FILE = { name: NAME, mimeType: "application/octet-stream", buffer: unpacked(NAME) };
const OTHER = { ...FILE, name: "plain-3.6.db", buffer: unpacked("plain-3.6.db") };

/** What the viewer's button does. */
const play = (visitor, { name, buffer }) => visitor.page.evaluate(
  async ([name, text]) => {
    const bytes = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
    return (await window.etcdscopeReady).play(new File([bytes], name));
  },
  [name, buffer.toString("base64")],
);

const asked = (visitor) => visitor.page.getByText("This session needs the file plain-3.7.db (37 kB)");
const give = (visitor, file) => visitor.byTestId("borrowed").locator("input").setInputFiles(file);

async function changed(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put mine 1", "OK");
  await play(visitor, FILE);
  await visitor.settled();
  await visitor.types("etcdctl get /orders/1 --print-value-only", "tea again");
  await visitor.types("etcdctl put /orders/1 changed", "OK");
  return visitor;
}

async function reload(browser, base) {
  const visitor = await changed(browser, base);
  const hash = () => api(visitor.page).exec("etcdctl get '' --prefix -w json");
  const { stdout } = await hash();
  await savedToDatabase(visitor.page, "/orders/1 changed");
  const bytes = JSON.stringify(await visitor.context.storageState({ indexedDB: true })).length;
  assert.ok(bytes < 5_000, `${bytes} characters are kept: nothing of the file`);
  await visitor.page.reload();
  await asked(visitor).waitFor();
  await give(visitor, OTHER);
  await visitor.page.getByText("its SHA-256 differs").waitFor();
  await give(visitor, FILE);
  await visitor.button("Back to my session").waitFor();
  await visitor.types("etcdctl get /orders/1 --print-value-only", "changed");
  const keys = (text) => JSON.parse(text).kvs;
  assert.deepEqual(keys((await hash()).stdout), keys(stdout));
  await visitor.button("Back to my session").click();
  await visitor.types("etcdctl get mine --print-value-only", "1");
  await visitor.leave();
}

async function elsewhere(browser, base) {
  const visitor = await changed(browser, base);
  await visitor.pause();
  const link = await api(visitor.page).link();
  assert.ok(link.length < 1_000, `${link.length} characters: nothing of the file`);
  const other = await Visitor.open(browser, base, { mode: "workbench", link });
  await asked(other).waitFor();
  await give(other, FILE);
  await other.page.getByRole("log").getByText("changed").first().waitFor();
  assert.equal(await other.hash(), await visitor.hash());
  await other.leave();
  await visitor.leave();
}

async function unrelatedPage(browser, base) {
  const visitor = await changed(browser, base);
  await savedToDatabase(visitor.page, "/orders/1 changed");
  await visitor.page.reload();
  await asked(visitor).waitFor();
  for (const name of ["Puzzles", "No space left"]) await visitor.page.getByRole("link", { name }).click();
  await visitor.byTestId("task").waitFor();
  assert.equal(await asked(visitor).count(), 0);
  await visitor.leave();
}

export const visits = [
  ["play: a challenge does not ask for the saved session's file", unrelatedPage],
  ["play: a copy goes on after a reload, once its file is dropped again", reload, { full: true, replay: true }],
  ["play: a link names the file and does not hold it", elsewhere, { replay: true }],
];
