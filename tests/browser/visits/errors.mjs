// Errors with their causes: found by a pasted text, from a failed command, and by URL.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const LOG = `{"level":"warn","ts":"2026-02-03T02:14:07.1Z","msg":"served a response","error":"etcdserver: \
mvcc: database space exceeded"}
{"level":"info","ts":"2026-02-03T02:14:08.2Z","msg":"compacted Raft logs","compact-index":15002}`;

const errors = (lang, words) => async (browser, base) => {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang });
  await visitor.openLessons();
  const seek = visitor.byTestId("seek");
  const found = visitor.byTestId("found");
  const lessons = visitor.byTestId("story").getByRole("button", { name: words.lessons, exact: true });
  await seek.fill(LOG);
  await found.waitFor();
  await seek.press("Enter");
  const entry = visitor.byTestId("error-no-space");
  await entry.waitFor();
  assert.match(await entry.innerText(), words.quota);
  await entry.locator(".chip--line").first().click();
  assert.equal(await visitor.prompt().inputValue(), "etcdctl endpoint status --cluster -w table");
  await lessons.click();
  // Half of it is like several.
  await seek.fill("request timed");
  await found.waitFor();
  assert.ok((await found.getByRole("button").count()) > 1);
  await found.locator("[data-found=timed-out] button").click();
  await visitor.page.locator(".error h2").waitFor();
  await lessons.click();
  await seek.fill("xyzzy");
  assert.match(await found.innerText(), words.nothing);
  await visitor.button(words.clear).click();
  await found.waitFor({ state: "detached" });
  assert.equal(await seek.inputValue(), "");
  await visitor.leave();
};

/** A command that fails offers the cause; so does an error that is typed as a command. */
async function failed(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.type("etcdctl get a --rev=100");
  const cause = visitor.button("Explain this error");
  await cause.click();
  const known = visitor.byTestId("error-future-revision");
  await known.waitFor();
  await known.getByRole("button", { name: "What is a revision?" }).click();
  await visitor.byTestId("step-1").waitFor();
  await visitor.openPlayground();
  await visitor.type("mvcc: database space exceeded");
  await visitor.until(async () => (await cause.count()) === 2, "what was typed is an error, too");
  await visitor.types("etcdctl put a 1", "OK");
  assert.equal(await cause.count(), 2);
  await visitor.leave();
}

/** By its name in the address, and as a page that leads back here. */
async function printed(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang: "zh", query: "&error=no-leader" });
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
  ["errors: a pasted log, half an error, none, in English",
    errors("en", { quota: /quota/, lessons: "All lessons", clear: "Clear the search", nothing: /Nothing found/ })],
  ["errors: a pasted log, half an error, none, in Chinese",
    errors("zh", { quota: /配额/, lessons: "全部课程", clear: "清空搜索", nothing: /没有找到/ }), { full: true }],
  ["errors: what fails in the terminal offers its cause", failed, { full: true }],
  ["errors: by address and as a page", printed, { full: true }],
];
