// Sharing: a link holds the visit, another page opens it with the same hash beside its own visit,
// damaged links say so, and random visits are the same in the page as natively.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

import { api } from "../api.mjs";
import { nativeHash } from "../native-hash.mjs";
import { ROOT } from "../browser.mjs";
import { nativeBinary } from "../tools.mjs";
import { Visitor } from "../visitor.mjs";
import { compare } from "../visits-in-page.mjs";

const SEEDS = 10;

const notice = (visitor) => visitor.notice().innerText();

async function shared(visitor) {
  await visitor.pause();
  await visitor.type("etcdctl put hello '<b>world</b>'");
  await visitor.exec("sim kill infra1");
  await visitor.advance(2_345.678);
}

async function linkAndBack(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await shared(visitor);
  const hash = await visitor.hash();
  await visitor.button("Share").click();
  const field = visitor.page.getByRole("textbox", { name: "Link" });
  await field.waitFor();
  const link = await field.inputValue();
  const dialog = visitor.page.getByRole("dialog", { name: "Share this session" });
  assert.match(await dialog.innerText(), /2 commands, 1 branch\. Current time: \d+:\d\d\.\d+\. \d+ characters\./);
  await visitor.button("Copy link").click();
  await visitor.page.waitForURL(link);
  assert.equal(await api(visitor.page).link(), link);
  await visitor.page.keyboard.press("Escape");

  const other = await Visitor.open(browser, base, { mode: "workbench" });
  await other.pause();
  await other.exec("etcdctl put mine 1");
  const own = await other.hash();
  await other.page.evaluate((it) => (location.hash = it), new URL(link).hash);
  await other.button("Back to my session").waitFor();
  assert.equal(await other.hash(), hash, "the same visit");
  assert.equal(await other.page.getByRole("log").locator("b").count(), 0, "values are text");
  assert.match(await other.page.getByRole("log").innerText(), /<b>world<\/b>/);
  await other.exec("etcdctl put theirs 2 --endpoints=127.0.0.1:22379");
  const theirs = await other.hash();
  await other.button("Back to my session").click();
  assert.equal(await other.hash(), own, "nothing of it was touched");
  await other.button("Menu").click();
  await other.page.getByRole("menuitem", { name: "Back to the shared session" }).click();
  assert.equal(await other.hash(), theirs, "nor of what was done there");
  await other.leave();
  await visitor.leave();
}

/** What the dialog shares is of the moment at which it opened, even if a script advances the time. */
async function frozen(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put k v", "OK");
  await visitor.button("Share").click();
  const dialog = visitor.page.getByRole("dialog", { name: "Share this session" });
  const field = dialog.getByRole("textbox", { name: "Link" });
  await field.waitFor();
  const moment = async () => /Current time: [\d:.]+/.exec(await dialog.innerText())[0];
  const [first, link] = [await moment(), await field.inputValue()];
  const { time } = await visitor.state();
  await visitor.advance(500);
  await dialog.getByRole("button", { name: "QR code" }).click();
  await dialog.getByRole("img", { name: "QR code" }).waitFor();
  assert.equal(await field.inputValue(), link);
  assert.equal(await moment(), first, "the moment moved on");
  const shared = await field.inputValue();
  const other = await Visitor.open(browser, base, { mode: "workbench" });
  await api(other.page).open(shared);
  assert.ok((await other.state()).time <= time, "the link shows a later moment");
  await other.leave();
  await visitor.leave();
}

// Each way to take a visit away is a file, made in the page as natively.
async function takenAway(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await shared(visitor);
  await visitor.share();
  const saved = async (name, file) => {
    const download = visitor.page.waitForEvent("download");
    await visitor.chooseExport(name);
    assert.equal((await download).suggestedFilename(), file);
    return readFileSync(await (await download).path());
  };
  const script = String(await saved("Shell script", "session.sh"));
  assert.match(script, /^etcdctl put hello '<b>world<\/b>'$[^$]*^# infra1 killed$/m);
  const program = String(await saved("Go program", "main.go"));
  assert.match(program, /done\(cli\.Put\(withTimeout\(\), "hello", "<b>world<\/b>"\)\)/);
  const page = String(await saved("Save as a page", "session.html"));
  assert.match(page, /<td>hello<\/td><td>&lt;b&gt;world&lt;\/b&gt;<\/td><td>2<\/td>/);
  const database = await saved("Snapshot", "snapshot.db");
  assert.equal(database.length % 4096, 32, "pages, and their digest");
  await visitor.leave();
}

async function damaged(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await shared(visitor);
  const [hash, link] = [await visitor.hash(), await api(visitor.page).link()];
  const fails = (address) => visitor.page.evaluate(
    async (it) => (await window.etcdscopeReady).open(it).then(() => "opened", (error) => error.message), address);
  for (const [address, wanted, said] of [
    ["#v9,AAAA", /version 9/, /format v9/],
    ["#v1,A*", /truncated or corrupt: invalid encoding/, /incomplete or corrupted/],
    [link.slice(0, -20), /./, /incomplete or corrupted/],
    ["#main", /does not contain a session/, /^$/],
    ["+1 $ put a 1\n+1 nobody ^C\n", /line 2: there is no shell named nobody/, /line 2 of the shared session/],
    ["+5x0 $ put a 1\n", /line 1: \+5x0 is not a valid time/, /line 1 .*: \+5x0 is not a valid time/],
    ["+1 dance\n", /line 1: expected an action/, /line 1 of the shared session/],
  ]) {
    assert.match(await fails(address), wanted, address);
    assert.match((await notice(visitor)).trim(), said, address);
    assert.equal(await visitor.hash(), hash, "the visit stays");
  }
  assert.equal(await fails("etcdscope 9 release=3.7\n5s $ etcdctl put b hel"), "opened");
  await visitor.notice().getByText("may have been cut off at line 2").waitFor();
  await visitor.button(visitor.names.language).click();
  await fails("#v9,AAAA");
  assert.match(await notice(visitor), /此链接使用 v9 格式/);
  await visitor.leave();
}

async function fresh(browser, base) {
  const text = (path) => readFileSync(join(ROOT, path), "utf8");
  for (const name of readdirSync(join(ROOT, "tests/scripts/links"))) {
    const file = `tests/scripts/links/${name}`;
    const hash = nativeHash(text(file));
    const visitor = await Visitor.open(browser, base, { mode: "workbench", query: text(file).split("\n")[0] });
    await visitor.button("Hide").waitFor();
    assert.equal(await visitor.hash(), hash, `a link of an earlier day: ${file}`);
    assert.match(await notice(visitor), /^This session is from an earlier release/);
    await visitor.leave();
  }
}

async function random(browser, base) {
  const native = nativeBinary("etcdscope");
  const words = ["time-travel", "--seeds", String(SEEDS), "--json"];
  const stdio = ["ignore", "pipe", "ignore"];
  const told = execFileSync(native, words, { encoding: "utf8", stdio, maxBuffer: 1 << 28 });
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  for (const line of told.trim().split("\n")) {
    const visit = JSON.parse(line);
    assert.deepEqual(await compare((...it) => visitor.page.evaluate(...it), visit, 12), [], `seed ${visit.seed}`);
  }
  await visitor.leave();
}

export const visits = [
  ["share: a link opens beside one's own visit", linkAndBack, { replay: true }],
  ["share: the moment stands, typing stays, and one press draws the code", frozen, { full: true }],
  ["share: a visit is taken away in four forms", takenAway],
  ["share: damaged links say so and change nothing", damaged, { replay: true }],
  ["share: a link of an earlier day opens in a fresh page", fresh, { replay: true }],
  [`share: ${SEEDS} random visits, in the page as natively`, random, { full: true, replay: true }],
];
