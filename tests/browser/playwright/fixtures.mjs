// The `test` that every spec imports. Its `appUrl` and `baseURL` are the build under test.

import { test as base } from "@playwright/test";

import { LAUNCH_OPTIONS, serveDist } from "../browser.mjs";
import { checkErrors, reportIllegibleText, watchErrors } from "../page-errors.mjs";
import { watchPlaces } from "../steadiness.mjs";

export { expect } from "@playwright/test";

export const test = base.extend({
  launchOptions: [LAUNCH_OPTIONS, { scope: "worker" }],
  appUrl: [
    // eslint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
    async ({}, use) => {
      const server = await serveDist();
      await use(server.url);
      server.close();
    },
    { scope: "worker" },
  ],
  baseURL: ({ appUrl }, use) => use(appUrl),
  page: async ({ page }, use) => {
    watchErrors(page);
    await page.addInitScript(watchPlaces);
    await use(page);
    await reportIllegibleText(page);
  },
  // A page left open would keep simulating, and slow down the tests that follow.
  checkAndClosePages: [
    async ({ browser }, use) => {
      await use();
      for (const context of browser.contexts()) await Promise.all(context.pages().map(reportIllegibleText));
      await Promise.all(browser.contexts().map((context) => context.close()));
      checkErrors();
    },
    { auto: true },
  ],
});
