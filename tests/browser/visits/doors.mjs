// The doors of the course, and errors with their causes: what somebody needs is one press or one
// pasted text away, also at the next visit, in both languages, by keys and on a telephone.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const DOORS = {
  en: ["My cluster is broken", "I have an exam (CKA)", "I write Go", "I teach", "I just want to see"],
  zh: ["我的集群出故障了", "我在准备考试（CKA）", "我用 Go 写程序", "我要讲课", "我只想看看"],
};

const behind = (visitor, door) => visitor.page.locator(`[data-testid^="${door}-"]`);

const doors = (lang, size) => async (browser, base) => {
  const visitor = await Visitor.open(browser, base, { lang, viewport: size });
  if (size) await visitor.page.locator("[data-place=story]").click();
  const list = visitor.byTestId("story").locator(".doors h3 button");
  assert.deepEqual(await list.allInnerTexts(), DOORS[lang]);
  await visitor.byTestId("lesson-article").waitFor(); // Nobody has chosen yet: all lessons are there.
  const exam = visitor.byTestId("door-exam");
  await exam.focus();
  await visitor.page.keyboard.press("Enter");
  await behind(visitor, "exam").first().waitFor();
  const few = await behind(visitor, "exam").count();
  assert.ok(few >= 3 && few <= 10, `${few} lessons`);
  assert.equal(await visitor.byTestId("lesson-article").count(), 0, "the others wait");

  await visitor.page.reload();
  await visitor.settled();
  if (size) await visitor.page.locator("[data-place=story]").click();
  await behind(visitor, "exam").first().waitFor();
  assert.equal(await exam.getAttribute("aria-expanded"), "true");
  await visitor.page.locator(".lesson .all").click();
  await visitor.byTestId("lesson-article").waitFor();
  await visitor.byTestId("exam-members").click();
  await visitor.byTestId("step-1").waitFor();
  await visitor.leave();
};

/** Those who write Go and those who teach find more than lessons. */
async function besides(browser, base) {
  const visitor = await Visitor.open(browser, base, { query: "&door=go" });
  await visitor.button("Open the Go editor").click();
  await visitor.page.locator("#tab-program[aria-selected=true]").waitFor();
  await visitor.byTestId("door-teach").click();
  await visitor.button("Lab sheets").click();
  await visitor.byTestId("sheet-leader").waitFor();
  await visitor.button("View for a room").click();
  await visitor.page.locator("[data-lecture=true]").waitFor();
  await visitor.leave();
}

const LOG = `{"level":"warn","ts":"2026-02-03T02:14:07.1Z","msg":"served a response","error":"etcdserver: \
mvcc: database space exceeded"}
{"level":"info","ts":"2026-02-03T02:14:08.2Z","msg":"compacted Raft logs","compact-index":15002}`;

const errors = (lang, words) => async (browser, base) => {
  const visitor = await Visitor.open(browser, base, { lang });
  const seek = visitor.byTestId("seek");
  const found = visitor.byTestId("found");
  await seek.fill(LOG);
  const entry = visitor.byTestId("error-no-space");
  await entry.waitFor();
  assert.match(await entry.innerText(), words.quota);
  await entry.locator(".chip").first().click();
  assert.equal(await visitor.prompt().inputValue(), "etcdctl endpoint status --cluster -w table");
  // Half of it is like several.
  await seek.fill("request timed");
  await found.waitFor();
  assert.ok((await found.getByRole("button").count()) > 1);
  await seek.press("Enter");
  await visitor.page.locator(".error h2").waitFor();
  await visitor.button(words.lessons).click();
  await seek.fill("where are my keys");
  assert.match(await found.innerText(), words.nothing);
  await visitor.button(words.clear).click();
  await found.waitFor({ state: "detached" });
  assert.equal(await seek.inputValue(), "");
  await visitor.leave();
};

/** A command that fails offers the cause; so does an error that is typed as a command. */
async function failed(browser, base) {
  const visitor = await Visitor.open(browser, base);
  await visitor.type("etcdctl get a --rev=100");
  const cause = visitor.button("Find its cause");
  await cause.click();
  const known = visitor.byTestId("error-future-revision");
  await known.waitFor();
  await known.getByRole("button", { name: "Revisions, versions, compaction" }).click();
  await visitor.byTestId("step-1").waitFor();
  await visitor.button("Leave the lesson").click();
  await visitor.type("mvcc: database space exceeded");
  await visitor.until(async () => (await cause.count()) === 2, "what was typed is an error, too");
  await visitor.types("etcdctl put a 1", "OK");
  assert.equal(await cause.count(), 2);
  await visitor.leave();
}

/** By its name in the address, and as a page that leads back here. */
async function printed(browser, base) {
  const visitor = await Visitor.open(browser, base, { lang: "zh", query: "&error=no-leader" });
  await visitor.byTestId("error-no-leader").waitFor();
  await visitor.page.goto(`${base}errors/zh.html`);
  await visitor.page.getByRole("link", { name: "etcdserver: no leader" }).click();
  assert.match(await visitor.page.title(), /^etcdserver: no leader: 原因/);
  await visitor.page.getByRole("link", { name: /^在网页里打开/ }).click();
  await visitor.settled();
  await visitor.byTestId("error-no-leader").waitFor();
  await visitor.leave();
}

export const visits = [
  ["doors: the course by need, in English", doors("en")],
  ["doors: the course by need, in Chinese on a telephone", doors("zh", { width: 390, height: 844 }), { full: true }],
  ["doors: more than lessons for Go and for a class", besides, { full: true }],
  ["errors: a pasted log, half an error, none, in English",
    errors("en", { quota: /quota/, lessons: "Lessons", clear: "Clear the field", nothing: /isn't in the list/ })],
  ["errors: a pasted log, half an error, none, in Chinese",
    errors("zh", { quota: /配额/, lessons: "课程", clear: "清空输入框", nothing: /列表里没有/ }), { full: true }],
  ["errors: what fails in the terminal offers its cause", failed, { full: true }],
  ["errors: by address and as a page", printed, { full: true }],
];
