// A watch's inspector says how far its member has got: for one that has caught up, and for one whose member
// falls behind.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const WORDS = {
  en: { behind: "member is behind: at rev 3, latest is rev 4", all: "up to date" },
  zh: { behind: "所连成员落后：当前 rev 3，最新 rev 4", all: "已收到全部事件" },
};

const shown = (lang, options = {}) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang, query: "&clock=manual", ...options });
  const { page } = visitor;
  await visitor.exec("put job/1 wash");
  await visitor.exec("put job/2 paint");
  await visitor.exec("watch job/ --prefix --rev=2", { shell: "near" });
  await visitor.exec("watch job/2 --endpoints=127.0.0.1:32379", { shell: "far" });
  await visitor.exec("sim isolate infra3");
  await visitor.exec("put job/2 done");
  await visitor.advance(200);
  const seen = [];
  for (const watch of await page.locator(".store-watch-status").all()) {
    await watch.click({ force: true });
    const progress = visitor.byTestId("selection").locator("[data-field=progress]");
    await visitor.until(async () => !seen.includes(await progress.innerText()), "the other watch is still shown");
    seen.push(await progress.innerText());
  }
  assert.deepEqual(seen.toSorted(), [words.all, words.behind].map((text) => `synced · ${text}`).toSorted());
  await visitor.leave();
};

export const visits = [
  ["watchers: near and far, in English", shown("en")],
  ["watchers: near and far, in Chinese on a telephone", shown("zh", { viewport: { width: 390, height: 844 } }), { full: true }],
];
