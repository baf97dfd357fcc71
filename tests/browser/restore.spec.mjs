// Restoring the saved sessions of a browser tab.

import { exec, savedToDatabase, sessionRows, sessionTitles } from "./my-work.mjs";
import { watchErrors } from "./page-errors.mjs";
import { expect, test } from "./playwright/fixtures.mjs";
import { download } from "./submissions.mjs";

test("restore: a slow restore shows only the session that Back leads to", async ({ page }) => {
  await page.goto("?mode=playground&lang=en");
  await exec(page, "etcdctl put my/own 1");
  // A script can finish before the first frame, in which the history entry gets its session.
  await page.waitForFunction(() => history.state);
  await page.goto("?lang=en&run=etcdctl+put+my/link+1%0Aetcdctl+put+my/link+2");
  await exec(page, "etcdctl put my/more 1");
  await page.addInitScript(() => {
    // The restore uses up its time at startup, and continues in the background.
    const now = performance.now.bind(performance);
    let skipped = 0;
    performance.now = () => {
      if (document.documentElement?.dataset.boot !== "stands") skipped += 1000;
      return now() + skipped;
    };
    // On a slow device, Yew lets the browser paint between a render and its effects.
    Date.now = () => (skipped += 20);
    window.shown = new Set();
    const record = () => window.shown.add(document.querySelector("[data-testid=health-revision]")?.textContent);
    new MutationObserver(record).observe(document, { subtree: true, childList: true, characterData: true });
  });
  await page.goBack();
  await expect(page.getByTestId("health-revision")).toHaveText("r2");
  expect(await page.evaluate(() => [...window.shown])).not.toContain("r4");
});

test("restore: a scene's link opens the scene for a user who last chose the Workbench", async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem("etcdscope.mode", "workbench"));
  await page.goto("?scene=lock&lang=en");
  await expect(page.getByTestId("scene-task")).toBeVisible();
});

test("restore: each tab has its own session, and a returning user gets the latest", async ({ context }) => {
  const openTab = async (query) => {
    const page = await context.newPage();
    watchErrors(page);
    await page.goto(`?lang=en&${query}`);
    return page;
  };
  const first = await openTab("mode=playground");
  await exec(first, "etcdctl put tab first");
  await savedToDatabase(first, "put tab first");
  const second = await openTab("mode=playground");
  await exec(second, "etcdctl put tab second");
  await first.reload();
  expect(await exec(first, "etcdctl get tab --print-value-only")).toBe("first\n");
  await savedToDatabase(first, "get tab");
  await exec(second, "etcdctl put last 1");
  await savedToDatabase(second, "put last 1");
  // Closing a tab does not make its session the latest.
  for (const tab of [second, first]) await tab.goto("about:blank");

  const page = await openTab("mode=playground");
  await expect(page.getByRole("log")).toContainText("put tab second");
  await page.getByTestId("kept").getByRole("button", { name: "My work" }).click();
  await expect(sessionRows(page)).toHaveText([/put last 1/, /get tab/]);
  await page.getByRole("button", { name: "Rename: put tab first" }).last().click();
  await page.keyboard.type("<b>第一\n");
  await page.getByRole("button", { name: "Delete: put tab first" }).click();
  await expect(sessionTitles(page)).toHaveText(["<b>第一"]);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(sessionRows(page)).toHaveCount(2);
  await page.getByRole("button", { name: "Delete: put tab first" }).click();
  await expect(sessionRows(page)).toHaveCount(1);
  await page.reload();
  await sessionRows(page).click();
  await expect(page.getByRole("log")).toContainText("get tab");
});

test("restore: full storage is reported at once, and saving resumes when there is room", async ({ page }) => {
  await page.goto("?mode=playground&lang=en");
  await exec(page, "etcdctl put saved 1");
  await savedToDatabase(page, "put saved 1");
  await page.evaluate(() => {
    window.put = IDBObjectStore.prototype.put;
    IDBObjectStore.prototype.put = () => {
      throw new DOMException("", "QuotaExceededError");
    };
  });
  await exec(page, "etcdctl put unsaved 2");
  await expect(page.getByTestId("kept")).toContainText("storage is full or blocked");
  expect(await download({ page }, "Export everything")).toContain("put unsaved 2");
  await page.evaluate(() => (IDBObjectStore.prototype.put = window.put));
  await exec(page, "etcdctl get saved");
  await savedToDatabase(page, "put unsaved 2");
  await expect(page.getByTestId("kept")).toHaveAttribute("data-shown", "false");
});
