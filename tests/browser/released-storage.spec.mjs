// Every session that a release left in several tabs is in My work after an update. See record-storage.mjs.

import { readFileSync, readdirSync } from "node:fs";

import { api, apiReady } from "./api.mjs";
import { sessionRows } from "./my-work.mjs";
import { watchErrors } from "./page-errors.mjs";
import { expect, test } from "./playwright/fixtures.mjs";
import { clusterOf, fillStorage, tierOf } from "./recordings.mjs";

const RECORDINGS = new URL("../data/browser-storage/", import.meta.url);
const OLD_KEY = /^etcdscope\.(visit|earlier|before|open|closed(-\d)?|saved-(details-)?1\.cluster=.*)$/;

const oldKeysOf = async (page) =>
  (await page.evaluate(() => [localStorage, sessionStorage].flatMap(Object.keys))).filter((key) => OLD_KEY.test(key));

for (const file of readdirSync(RECORDINGS).filter((name) => name.endsWith("-tabs.json"))) {
  test(`released storage: each session in ${file} is listed once, and opens whole`, tierOf(file), async ({ page }) => {
    const { tabs, sessions, ...shared } = JSON.parse(readFileSync(new URL(file, RECORDINGS), "utf8"));
    await fillStorage(page, shared);
    for (const { url, session } of tabs) {
      const tab = await page.context().newPage();
      watchErrors(tab);
      await fillStorage(tab, { session });
      await tab.goto(`./${url}`);
      await expect.poll(() => oldKeysOf(tab)).toEqual([]);
      await tab.close();
    }

    await page.goto("?lang=en&work");
    await apiReady(page);
    const rows = sessionRows(page);
    await expect(rows).toHaveCount(sessions.length);
    const opened = [];
    for (let index = 0; index < sessions.length; index += 1) {
      await rows.nth(index).click();
      await expect(page.getByTestId("my-work")).toBeHidden();
      // A tab can crash while a command runs.
      const shellStates = async () => (await api(page).state()).shells.map(({ state }) => state);
      await expect.poll(shellStates).not.toContain("running");
      opened.push({
        cluster: await clusterOf(page),
        draft: (await page.locator("#command").inputValue()) || undefined,
      });
      await page.goBack();
    }
    expect(opened).toEqual(expect.arrayContaining(sessions.map(({ cluster, draft }) => ({ cluster, draft }))));
  });
}
