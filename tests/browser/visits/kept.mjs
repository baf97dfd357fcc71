// Nothing prepared is lost: a reload, a closed tab and a page that stopped bring the visit back,
// each tab its own; an address that asks for a world gets it, and where nothing can be stored,
// nothing is said.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import { api } from "../api.mjs";
import { watchedPage } from "../browser.mjs";
import { savedToDatabase } from "../my-work.mjs";
import { Visitor } from "../visitor.mjs";

const said = (visitor) => visitor.byTestId("kept");

/** Another tab of the same browser. */
async function tab(visitor, query = "?lang=en") {
  const page = await visitor.context.newPage();
  page.setDefaultTimeout(60_000);
  page.on("pageerror", (error) => visitor.troubles.push(error.message));
  await page.goto(`${visitor.base}${query}`);
  const { context, troubles, base } = visitor;
  const other = new Visitor({ page, context, troubles, requests: [] }, "en", base);
  await other.settled();
  return other;
}

async function reload(visitor) {
  await visitor.page.reload();
  await visitor.settled();
}

/** Waits until the terminal shows a command of the restored session. */
function restored(visitor, command = "put hello world") {
  return visitor.page.getByRole("log").getByText(command).first().waitFor({ state: "attached" });
}

/** Waits until the page has kept what it shows: its inputs have come to rest. */
const kept = (visitor, wanted) => savedToDatabase(visitor.page, wanted);

/** Changes the text of the saved sessions, and keeps this page from saving them again. */
const spoil = (visitor, wanted, replacement) => visitor.page.evaluate(async ([wanted, replacement]) => {
  const [store, write] = [etcdscopeStore, etcdscopeStore.write.bind(etcdscopeStore)];
  store.write = () => {};
  for (const summary of store.summaries()) {
    const id = new URLSearchParams(summary).get("id");
    await write(id, summary, (await store.read(id)).replace(wanted, replacement));
  }
}, [wanted, replacement]);

async function wholeVisit(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put hello world", "OK");
  await visitor.newShell();
  await visitor.type("etcdctl watch hello");
  await visitor.chooseShell("shell 1");
  await visitor.type("sim kill infra3");
  await visitor.pause();
  await visitor.exec("sim seek 5.2s");
  await visitor.exec("sim fork experiment");
  await visitor.types("etcdctl put only here", "OK");
  await visitor.exec("sim back");
  await visitor.prompt().focus();
  await visitor.page.keyboard.type("etcdctl put half 'a li");
  const describe = () => Promise.all(["hash", "position", "branches"].map((method) => api(visitor.page)[method]()));
  const before = await describe();
  await reload(visitor);
  await restored(visitor);
  const after = await describe();
  assert.deepEqual(after, before);
  assert.equal(await visitor.prompt().inputValue(), "etcdctl put half 'a li");
  await visitor.button(visitor.names.play).waitFor();
  await visitor.leave();
}

async function tabs(browser, base) {
  const one = await Visitor.open(browser, base, { mode: "workbench" });
  await one.types("etcdctl put mine one", "OK");
  await kept(one, "mine one");
  const two = await tab(one);
  await two.types("etcdctl get mine", "mine", "one");
  await two.types("etcdctl put mine two", "OK");
  await reload(one);
  await reload(two);
  await one.types("etcdctl get mine", "mine", "one");
  await two.types("etcdctl get mine", "mine", "two");
  await two.page.close({ runBeforeUnload: true });
  await one.until(() => two.page.isClosed(), "the tab stays");
  const three = await tab(one);
  await three.types("etcdctl get mine", "mine", "two");
  await one.leave();
}

/** A link's visit stands beside one's own, and neither is lost. */
async function linked(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put whose link", "OK");
  const link = await api(visitor.page).link();
  const other = await Visitor.open(browser, base, { mode: "workbench" });
  await other.types("etcdctl put whose mine", "OK");
  await kept(other, "whose mine");
  await other.page.goto("about:blank");
  await other.page.goto(link);
  await other.button("Back to my session").waitFor();
  await other.types("etcdctl get whose", "whose", "link");
  await other.types("etcdctl put whose changed", "OK");
  await reload(other);
  await other.types("etcdctl get whose", "whose", "changed");
  await other.button("Back to my session").click();
  await other.types("etcdctl get whose", "whose", "mine");
  await other.leave();
  await visitor.leave();
}

/** An address that asks for a world gets it. */
async function worlds(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put hello world", "OK");
  await visitor.page.goto(`${base}?lang=en&members=5`);
  await visitor.settled();
  assert.equal((await visitor.state()).members.length, 5);
  await visitor.types("etcdctl put five members", "OK");
  await reload(visitor);
  await visitor.types("etcdctl get five", "five", "members");
  assert.equal((await visitor.state()).members.length, 5);
  await visitor.leave();
}

/** The course goes on where it was, and so does the visit that waits for its end. */
async function lesson(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put mine 1", "OK");
  await visitor.openLessons();
  await visitor.byTestId("lesson-article").click();
  await visitor.finishStep();
  const done = () => visitor.until(
    async () => (await visitor.byTestId("step-1").getAttribute("data-state")) === "done",
    "the first step is not done");
  await done();
  await reload(visitor);
  await done();
  await visitor.openPlayground();
  await visitor.types("etcdctl get mine", "mine", "1");
  await visitor.leave();
}

/** A damaged entry, a full storage and none at all: the page starts, and answers. */
async function badStorage(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put hello world", "OK");
  await kept(visitor, "hello world");
  await spoil(visitor, "etcdscope ", "dance ");
  await reload(visitor);
  await said(visitor).getByText("Couldn't read all of this session").waitFor();
  await visitor.types("etcdctl put hello again", "OK");
  await visitor.leave();

  const watched = await watchedPage(browser, base, { mode: "workbench" });
  await watched.context.addInitScript(() => {
    // Only web storage is full, and sessions don't need it.
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  const full = new Visitor(watched, "en", base);
  await full.page.goto(`${base}?lang=en`);
  await full.settled();
  await full.types("etcdctl put hello world", "OK");
  await kept(full, "hello world");
  await reload(full);
  await full.types("etcdctl get hello", "hello", "world");
  assert.ok(!(await said(full).isVisible()));
  await full.leave();
}

/** A Go shell comes back with all the rest, and opens elsewhere from a link. */
async function goShell(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put hello world", "OK");
  await visitor.chooseFromMenu("New Go shell: run clientv3 calls one line at a time");
  await visitor.type('cli.Put(ctx, "hello", "Go")');
  await visitor.pause();
  const before = await visitor.hash();
  await reload(visitor);
  await restored(visitor, "cli.Put");
  assert.equal(await visitor.hash(), before);
  const link = await api(visitor.page).link();
  const other = await Visitor.open(browser, base, { mode: "workbench", query: new URL(link).hash });
  await restored(other, "cli.Put");
  assert.equal(await other.hash(), before);
  await other.leave();
  await visitor.leave();
}

const DAMAGED = {
  en: { whole: "Couldn't read all of this session", open: "Restore up to line", save: "Save script",
    part: /only partly restored: line \d+/, bring: "Restore session" },
  zh: { whole: "无法完整读取", open: "恢复到第", save: "保存脚本", part: /脚本第 \d+ 行无效/, bring: "恢复会话" },
};

/** What cannot be read whole is not lost: it is opened as far as it can be, and saved. */
async function damaged(browser, base, lang) {
  const words = DAMAGED[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang });
  await visitor.types("etcdctl put first 1", "OK");
  await visitor.types("etcdctl put second 2", "OK");
  await kept(visitor, "put second 2");
  await spoil(visitor, "$ etcdctl put second", "dance second");
  const notice = said(visitor);
  await reload(visitor);
  await notice.getByText(words.whole).waitFor();
  // A second reload finds it still there.
  await reload(visitor);
  await notice.getByRole("button", { name: words.bring, exact: true }).click();
  await notice.getByText(words.whole).waitFor();
  const download = visitor.page.waitForEvent("download");
  await notice.getByRole("link", { name: words.save }).click();
  const saved = readFileSync(await (await download).path(), "utf8");
  assert.match(saved, /\$ etcdctl put first 1\n[^]*dance second 2\n/);
  await notice.getByRole("button", { name: words.open }).click();
  await notice.getByText(words.part).waitFor();
  await visitor.types("etcdctl get first", "first", "1");
  assert.equal((await visitor.exec("etcdctl get second")).stdout, "");
  await visitor.leave();
}

/** A visit that stopped its page is not played unasked. */
async function trouble(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put hello world", "OK");
  await kept(visitor, "hello world");
  await visitor.until(() => visitor.page.evaluate(() => /^v1,/.test(globalThis.etcdscopeKept ?? "")),
    "no fragment is handed out");
  await visitor.page.evaluate(() => {
    const error = new WebAssembly.RuntimeError("unreachable");
    dispatchEvent(new ErrorEvent("error", { error }));
  });
  await visitor.page.reload();
  await visitor.settled();
  await said(visitor).getByText("stopped responding").waitFor();
  assert.equal((await visitor.exec("etcdctl get hello")).stdout, "");
  await visitor.leave();
}

/** A visit too long to replay at once: the page can be used meanwhile, and the rest be stopped. */
async function long(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.pause();
  await visitor.types("etcdctl put hello world", "OK");
  await visitor.advance(3_600_000 * 12);
  await visitor.page.reload();
  await visitor.settled();
  await said(visitor).getByText(/Restoring your session… \d+%/).waitFor();
  await visitor.types("etcdctl put new one", "OK");
  await said(visitor).getByRole("button", { name: "Stop" }).click();
  await said(visitor).getByRole("button", { name: "Restore session" }).waitFor();
  await visitor.types("etcdctl get new", "new", "one");
  await visitor.leave();
}

export const visits = [
  ["kept: a reload brings the whole visit back", wholeVisit, { replay: true }],
  ["kept: each tab keeps its own, a new one gets the last", tabs, { full: true }],
  ["kept: a link's visit and one's own", linked, { full: true }],
  ["kept: an address that asks for a world gets it", worlds, { full: true }],
  ["kept: the course and what waits for its end", lesson, { full: true }],
  ["kept: damaged, full or no storage", badStorage, { full: true }],
  ["kept: a Go shell comes back, and opens from a link", goShell, { full: true, replay: true }],
  ["kept: what cannot be read whole is opened in part and saved", (...it) => damaged(...it, "en"), { full: true }],
  ["kept: a visit that stopped its page is offered, not played", trouble, { full: true }],
  ["kept: a long visit comes back while the page is used", long, { full: true, replay: true }],
];
