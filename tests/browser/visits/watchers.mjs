// Watchers on their axes: one that catches up from the past, one whose member falls behind; an event
// is followed through all panels by the keyboard.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const WORDS = {
  en: { tab: "Watchers", behind: "member is behind: at r3, latest is r4", all: "up to date" },
  zh: { tab: "监听", behind: "所连成员落后：当前 r3，最新 r4", all: "已收到全部事件" },
};

const shown = (lang, options = {}) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang, ...options });
  const { page } = visitor;
  if (options.viewport) await visitor.showTab("revisions");
  await page.locator("#tab-revisions").focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  const tab = page.getByRole("tab", { selected: true, name: words.tab });
  await tab.waitFor();

  await visitor.exec("put job/1 wash");
  await visitor.exec("put job/2 paint");
  await page.evaluate(async () => {
    void (await window.etcdscopeReady).exec("watch job/ --prefix --rev=2", { shell: "near" });
    void (await window.etcdscopeReady).exec("watch job/2 --endpoints=127.0.0.1:32379", { shell: "far" });
  });
  const watchers = visitor.byTestId("watchers").locator(".watcher");
  await visitor.until(async () => (await watchers.count()) === 2, "two watchers are shown");
  await visitor.exec("sim isolate infra3");
  await visitor.exec("put job/2 done");
  const far = watchers.filter({ hasText: words.behind });
  await far.waitFor();
  assert.equal(await far.locator('[data-got="false"]').count(), 1, "what it lacks is marked");
  const near = watchers.filter({ hasText: words.all });
  await near.waitFor();
  assert.equal(await near.locator('[data-got="true"]').count(), 3);

  // The newest event comes first; it is followed by the keyboard.
  const event = visitor.byTestId("watchers").getByRole("button", { name: "r4" });
  await event.focus();
  await page.keyboard.press("Enter");
  await event.and(page.locator("[aria-pressed=true]")).waitFor();
  const wide = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(wide <= page.viewportSize().width, "the page scrolls sideways");
  await visitor.leave();
};

export const visits = [
  ["watchers: near and far, in English", shown("en")],
  ["watchers: near and far, in Chinese on a telephone", shown("zh", { viewport: { width: 390, height: 844 } }), { full: true }],
];
