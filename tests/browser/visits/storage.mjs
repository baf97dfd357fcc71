// A member's memory and disk, and the way of a request: read by eye and by keyboard, on a desktop and
// on a telephone.

import assert from "node:assert/strict";

import { Visitor } from "../visitor.mjs";

const WORDS = {
  en: {
    storage: "Storage",
    noMemory: /^This member is down\. It rebuilds the in-memory index/,
    value: "Value of rev 3",
    forwarded: "infra2 forwarded the request to infra1",
    renewed: "The leader infra1 restarted the lease’s countdown at 60 s",
    awaits: "infra2 accepted the watch",
  },
  zh: {
    storage: "磁盘",
    noMemory: /^该成员已宕机。启动时会根据 key bucket 重建内存索引/,
    value: "rev 3 的值",
    forwarded: "infra2 把请求转发给它认定的 Leader infra1",
    renewed: "Leader infra1 把租约的倒计时重置为 60 秒",
    awaits: "infra2 接受了对",
  },
};

/** Opens the page with a tab chosen by the keyboard. */
async function opened(browser, base, lang, tab, options) {
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang, ...options });
  const { page } = visitor;
  const wanted = page.getByRole("tab", { name: tab, exact: true });
  await wanted.focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowLeft");
  await visitor.until(async () => (await wanted.getAttribute("aria-selected")) === "true", "it is chosen");
  return visitor;
}

async function fits(page) {
  const wide = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(wide <= page.viewportSize().width, "the page scrolls sideways");
}

const disk = (lang, options = {}) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await opened(browser, base, lang, words.storage, options);
  const { page } = visitor;
  const storage = visitor.byTestId("storage");
  await visitor.exec("put job/1 wash");
  await visitor.exec("put job/1 paint");
  // The row's bytes are in the file once its batch is written.
  const row = storage.getByRole("button", { name: "rev 3 job/1" });
  await row.focus();
  await page.keyboard.press("Enter");
  const value = visitor.byTestId("bucket-value");
  await value.getByText(words.value).waitFor();
  assert.match(await value.locator('[data-field="value"]').innerText(), /70 61 69 6e 74[^]*"paint"/);
  assert.equal(await storage.locator(".tree-index").getByRole("button", { name: "rev 3" }).getAttribute("aria-pressed"), "true");
  await visitor.exec("sim kill infra2");
  await storage.getByRole("combobox").selectOption("infra2");
  await storage.getByText(words.noMemory).waitFor();
  await fits(page);
  await visitor.leave();
};

const way = (lang, options = {}) => async (browser, base) => {
  const words = WORDS[lang];
  const visitor = await Visitor.open(browser, base, { mode: "workbench", lang, ...options });
  const explains = async (line, text, shell) => {
    const { stdout } = await visitor.exec(line, { shell });
    await visitor.page.locator(".entry", { hasText: line }).locator(".entry__why").last().click();
    await visitor.byTestId("why").getByText(text).first().waitFor();
    await visitor.page.keyboard.press("Escape");
    return stdout;
  };
  await explains("put job/1 wash --endpoints=127.0.0.1:22379", words.forwarded);
  const granted = await visitor.exec("lease grant 60");
  await explains(`lease keep-alive ${granted.stdout.split(" ")[1]} --endpoints=127.0.0.1:22379`, words.renewed, "keeper");
  await explains("watch job/ --prefix --endpoints=127.0.0.1:22379", words.awaits, "watcher");
  await fits(visitor.page);
  await visitor.leave();
};

const phone = { viewport: { width: 390, height: 844 } };

export const visits = [
  ["storage: bytes, index and a killed member, in English", disk("en")],
  ["storage: bytes, index and a killed member, in Chinese on a telephone", disk("zh", phone), { full: true }],
  ["the way of a request, in English", way("en")],
  ["the way of a request, in Chinese on a telephone", way("zh", phone), { full: true }],
];
