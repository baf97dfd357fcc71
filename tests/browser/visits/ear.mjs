// Press these keys, hear these words: each script of tests/browser/ear, in both languages. And what no
// script can tell: a link that is long to play, and which language each part is marked as.

import assert from "node:assert/strict";

import { api } from "../api.mjs";
import { Ear, hears, scripts } from "../ear.mjs";
import { Visitor } from "../visitor.mjs";

/** However many percentages one sees, two sentences tell it. */
async function opens(browser, base) {
  const author = await Visitor.open(browser, base, { mode: "workbench" });
  for (let count = 0; count < 40; count += 1) await author.exec(`etcdctl put k ${count}`);
  await author.advance(120_000);
  const link = await api(author.page).link();
  await author.leave();
  const ear = await Ear.visit(browser, base, { link });
  await ear.visitor.health("revision", /r41$/);
  const words = await ear.words(1);
  const told = words.filter((it) => it.startsWith("polite"));
  assert.ok(told.length <= 2 && !words.some((it) => /%|Revision/.test(it)), words.join("\n"));
  await ear.visitor.leave();
}

/** Texts with Chinese letters that an English voice would read. */
const misread = (page) => page.evaluate(() => {
  const found = [];
  const walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walk.nextNode(); node; node = walk.nextNode()) {
    const lang = node.parentElement.closest("[lang]").lang;
    if (/[\u4e00-\u9fff]/.test(node.data) && !lang.startsWith("zh")) found.push(node.data);
  }
  return found;
});

/** Whatever shows on the Chinese page, its own words are marked as Chinese. */
async function parts(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang: "zh" });
  const lines = ["get nothing", "put", "help", "sim kill infra3", "get k --lease=1", "put --lease=99 a b",
    "etcdctl put hello world", "lease grant 60", "no-such-program"];
  for (const line of lines) {
    await visitor.type(line);
    if ((await visitor.shellState()) !== "idle") await visitor.page.keyboard.press("Control+C");
    assert.deepEqual(await misread(visitor.page), [], line);
  }
  for (const tab of await visitor.page.locator(".picture-choice [role=tab]").all()) {
    await tab.click();
    assert.deepEqual(await misread(visitor.page), [], await tab.innerText());
  }
  await api(visitor.page).seek("back");
  await api(visitor.page).seek((await api(visitor.page).position()).end - 3_000_000);
  await visitor.page.locator('.time-bar[data-past="true"]').waitFor();
  assert.deepEqual(await misread(visitor.page), [], "in the past");
  await visitor.leave();
}

/** Runs in the page: how often something changes within so many milliseconds that a screen reader has. */
const changes = (ms) => new Promise((done) => {
  let count = 0;
  const observer = new MutationObserver((all) => {
    const heard = all.filter(({ target, type, attributeName }) =>
      !(target.closest ? target : target.parentElement)?.closest("[aria-hidden=true]")
      && (type !== "attributes" || attributeName.startsWith("aria-")));
    count += heard.length;
  });
  observer.observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
  setTimeout(() => done(count), ms);
});

/** Time that runs is no flood of changes: a screen reader that gets one drops answers. */
async function calm(browser, base) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench" });
  await visitor.types("etcdctl put hello world", "OK");
  await visitor.keepDrawing(1_000);
  const count = await visitor.page.evaluate(changes, 3_000);
  assert.ok(count < 60, `${count} changes in 3 seconds`);
  await visitor.pause();
  await visitor.page.locator(":not([aria-hidden]) > .messages").waitFor({ state: "attached" });
  await visitor.leave();
}

export const visits = [
  ...scripts().flatMap((name) =>
    ["en", "zh"].map((lang) => [`by ear: ${name}, ${lang}`, hears(name, lang), {
      full: lang !== "en" || !/^[13]-/.test(name),
      matrix: lang !== "en" && !/^1-/.test(name),
    }]),
  ),
  ["by ear: a link is played in two sentences", opens, { full: true }],
  ["by ear: a running clock floods no screen reader", calm, { full: true }],
  ["by ear: the page's own words are marked as its language", parts, { full: true }],
];
