// No sequence of tabs, links, scripts, scenes and browser crashes loses a command.

import { readFileSync } from "node:fs";

import { chromium } from "playwright-core";

import { LAUNCH_OPTIONS } from "./browser.mjs";
import { exec, sessionRows } from "./my-work.mjs";
import { watchErrors } from "./page-errors.mjs";
import { expect, test } from "./playwright/fixtures.mjs";
import { startNewCluster } from "./visitor.mjs";

/** How long a result must have been on screen to survive a crash. */
const SAVE_DEADLINE_MS = 1000;
const MAX_TABS = 3;
const SCRIPT = "etcdscope 9 release=3.7\n5s $ etcdctl put script 1\nend 6s\n";

/** A browser on one profile, and the keys that its user has written. */
class Computer {
  marks = [];

  constructor(url, profile) {
    Object.assign(this, { url, profile });
  }

  async start() {
    const options = { ...LAUNCH_OPTIONS, serviceWorkers: "block", reducedMotion: "reduce" };
    this.context = await chromium.launchPersistentContext(this.profile, options);
    this.tabs = [];
  }

  async openTab(url = `${this.url}?lang=en&mode=playground`) {
    const page = await this.context.newPage();
    watchErrors(page);
    await this.visit(page, url);
    this.tabs.push(page);
    if (this.tabs.length > MAX_TABS) await this.close(this.tabs[0]);
    return page;
  }

  async visit(page, url) {
    await (url ? page.goto(url) : page.reload());
    await page.evaluate(() => window.etcdscopeReady.then(() => {}));
  }

  async close(page) {
    this.tabs.splice(this.tabs.indexOf(page), 1);
    await Promise.all([page.waitForEvent("close"), page.close({ runBeforeUnload: true })]);
  }

  async type(page) {
    const mark = `mark${this.marks.length}x`;
    await page.bringToFront();
    // A link opens paused.
    await page.evaluate(async () => (await window.etcdscopeReady).exec("sim play"));
    await page.locator("#command").fill(`etcdctl put ${mark} 1`);
    await page.keyboard.press("Enter");
    await expect(page.getByRole("log")).toContainText(new RegExp(`${mark} 1[^]*OK`));
    this.marks.push(mark);
    this.shownAt = Date.now();
  }

  /** Kills every process of the browser, as soon as the last result has to be safe. */
  async crash() {
    const session = await this.context.browser().newBrowserCDPSession();
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    await expect.poll(() => Date.now() - this.shownAt, { intervals: [10] }).toBeGreaterThan(SAVE_DEADLINE_MS);
    const closed = this.context.waitForEvent("close");
    for (const { id } of processInfo) {
      try {
        process.kill(id, "SIGKILL");
      } catch {
        // It has ended with its parent.
      }
    }
    await closed;
    await this.start();
  }
}

async function dropScript(page) {
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], "session.txt"));
    return transfer;
  }, SCRIPT);
  await page.dispatchEvent("body", "drop", { dataTransfer });
  await expect(page.getByRole("log")).not.toContainText("mark");
  await expect(page.getByRole("log")).toContainText("put script 1");
}

/** Opens each session in My work, and returns the marks that their clusters have. */
async function marksInMyWork(page) {
  const [count, marks] = [await sessionRows(page).count(), new Set()];
  for (let opened = 0; opened < count; opened++) {
    // An opened session moves to the top.
    await sessionRows(page).last().click();
    await page.getByTestId("my-work").waitFor({ state: "detached" });
    for (const mark of (await exec(page, "etcdctl get mark --prefix --keys-only")).match(/mark\d+x/g) ?? [])
      marks.add(mark);
    await page.locator("[popovertarget=menu]:visible").click();
    await page.getByRole("menuitem", { name: "My work" }).click();
    await expect(sessionRows(page)).toHaveCount(count);
  }
  return marks;
}

for (const [seed, rounds, tag] of [
  [1, 9, []],
  [2, 27, ["@full"]],
  [3, 27, ["@full"]],
]) {
  test(
    `saved work: tabs, links, scripts, scenes and crashes lose no command (seed ${seed})`,
    { tag },
    async ({ appUrl }) => {
      let state = seed;
      const below = (count) => (state = (state * 48271) % 0x7fffffff) % count;
      const computer = new Computer(appUrl, test.info().outputPath("profile"));
      await computer.start();
      try {
        const first = await computer.openTab();
        await exec(first, "etcdctl put shared 1");
        const { hash } = new URL(await first.evaluate(async () => (await window.etcdscopeReady).link()));
        const link = () => `${appUrl}?lang=en&mode=playground&visit=${state}${hash}`;
        await computer.type(first);
        // Each returns the tab to type in next, unless that is the one it was given.
        const moves = [
          () => computer.openTab(),
          () => computer.openTab(link()),
          (page) => computer.visit(page, link()),
          (page) => computer.visit(page, `${appUrl}?lang=en&scene=config`),
          (page) => computer.visit(page),
          dropScript,
          (page) => startNewCluster(page),
          async (page) => computer.close(page).then(() => computer.openTab()),
          async () => computer.crash().then(() => computer.openTab()),
        ];
        for (let round = 0, deck = []; round < rounds; round++) {
          if (!deck.length) deck = [...moves];
          const [page, [move]] = [computer.tabs[below(computer.tabs.length)], deck.splice(below(deck.length), 1)];
          await page.bringToFront();
          await computer.type((await move(page)) ?? page);
        }
        await computer.crash();

        const page = await computer.openTab(`${appUrl}?lang=en&work`);
        const [download] = await Promise.all([
          page.waitForEvent("download"),
          page.getByText("Export everything").click(),
        ]);
        const exported = readFileSync(await download.path(), "utf8");
        expect(computer.marks.filter((mark) => !exported.includes(`put ${mark}`))).toEqual([]);
        expect([...(await marksInMyWork(page))].sort()).toEqual(computer.marks.toSorted());
      } finally {
        await computer.context.close();
      }
    },
  );
}
