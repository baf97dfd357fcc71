// The published manual. site.mjs checks its links.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { pathToFileURL } from "node:url";

import { violations } from "../axe.mjs";
import { serveDist, watchedPage } from "../browser.mjs";
import { distPath } from "../build.mjs";
import { Learner } from "../learn.mjs";
import { PHONE } from "../lessons.mjs";

async function openFirstResult(page, question) {
  await page.getByRole("searchbox").fill(question);
  await page.getByRole("search").getByRole("link").first().click();
  return page.locator(":target").innerText();
}

async function searchOffline(browser) {
  const server = await serveDist();
  const context = await browser.newContext({ serviceWorkers: "allow" });
  const page = await context.newPage();
  await page.goto(server.url);
  await page.evaluate(() => navigator.serviceWorker.ready);
  server.close();
  await context.setOffline(true);
  await page.goto(`${server.url}manual/en.html`);
  assert.equal(await openFirstResult(page, "How do I collect homework?"), "Collect homework");
  await context.close();
}

async function searchFromDisk(browser) {
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(pathToFileURL(distPath("manual/en.html")).href);
  await page.getByRole("searchbox").fill("(xyzzy[");
  await page.getByText("No results.").waitFor();
  await page.goto(pathToFileURL(distPath("manual/zh.html")).href);
  assert.equal(await openFirstResult(page, "怎么导出动图？"), "导出动图");
  await context.close();
}

async function linkFromTheApp(browser, base) {
  const teacher = await Learner.open(browser, base, { lang: "zh", query: "&submissions" });
  const [manual] = await Promise.all([
    teacher.page.context().waitForEvent("page"),
    teacher.page.getByRole("link", { name: "教师指南" }).click(),
  ]);
  assert.match(await manual.locator("h2:has(:target)").innerText(), /收.*作业/);
  assert.deepEqual(await violations(manual), []);
  await teacher.leave();
}

async function everyPageFits(browser, base) {
  const { page, context, troubles } = await watchedPage(browser, base, { mode: null, viewport: PHONE });
  for (const file of readdirSync(distPath("manual")).filter((file) => file.endsWith(".html"))) {
    await page.goto(`${base}manual/${file}`);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.width, file);
    assert.deepEqual(
      await page.locator("article :is(p, li):not(:has(code))", { hasText: "*" }).allInnerTexts(),
      [],
      `${file} has unparsed emphasis`,
    );
  }
  assert.deepEqual(troubles, []);
  await context.close();
}

export const visits = [
  ["manual: the search works offline", searchOffline, { full: true, published: true }],
  ["manual: the search works from a disk", searchFromDisk],
  ["manual: the app links to the right section in its language", linkFromTheApp],
  ["manual: every page fits a phone", everyPageFits, { full: true }],
];
