// *Why?* in a browser. tests/native/session/explanations checks what explanations say.

import { readFileSync } from "node:fs";

import { violations } from "./axe.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

const open = (browser, appUrl, { query = "", ...options } = {}) =>
  Learner.open(browser, appUrl, { query: `&mode=playground${query}`, reducedMotion: "reduce", ...options });
const whyButton = (user, text) => user.page.locator(".entry", { hasText: text }).locator(".entry__why").last();
const answer = (user) => user.byTestId("why").getByRole("heading", { level: 3 });

test("explanations: the keyboard opens one, reads a definition and returns", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl);
  const { page } = user;
  await user.enter("put a 1", "OK");
  await whyButton(user, "put a 1").press("Enter");
  await expect(answer(user)).toContainText("2 of 3 voting members");
  await expect(user.byTestId("store")).toBeHidden();
  const { time } = await user.state();
  expect(await violations(page)).toEqual([]);
  await user.keepDrawing(300);
  expect((await user.state()).time).toBe(time);

  await page.keyboard.press("Tab");
  await expect(page.locator("#explanation")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.locator("#explanation")).toBeHidden();
  await page.keyboard.press("Escape");
  await expect(user.byTestId("store")).toBeVisible();
  await expect(whyButton(user, "put a 1")).toBeFocused();
  await expect(user.byTestId("time-label")).toHaveText(/^Running/);
  await user.leave();
});

test("explanations: Back leaves a cause, and a reload and a link reopen it", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl);
  const { page } = user;
  await user.type("etcdctl lease grant 5; etcdctl put a 1 --lease=$LEASE; sim kill infra1");
  await user.advance(12_000);
  await whyButton(user, "expired").click();
  await user.byTestId("explanation").getByRole("button", { name: "See the election" }).click();
  await expect(answer(user)).toContainText("won term 3");
  await page.goBack();
  await expect(answer(user)).toContainText("The lease outlived");
  await page.reload();
  await expect(answer(user)).toContainText("The lease outlived");

  await user.button("Share").click();
  const field = page.locator("#share input[readonly]").first();
  await expect(field).toHaveValue(/why=\d+#v1/);
  const link = new URL(await field.inputValue());
  const recipient = await Learner.open(browser, appUrl, { query: `&${link.search.slice(1)}${link.hash}` });
  await expect(answer(recipient)).toContainText("The lease outlived");
  await recipient.leave();

  await page.keyboard.press("Escape");
  await page.goBack();
  await expect(user.byTestId("why")).toHaveCount(0);
  await user.leave();
});

test("explanations: a phone shows seven members on the whole screen", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, { query: "&members=7", lang: "zh", colorScheme: "dark", ...PHONE });
  await user.enter("put a 1", "OK");
  await whyButton(user, "put a 1").tap();
  await expect(answer(user)).toContainText("7 个投票成员中已有 4 个");
  await expect(user.prompt()).toBeHidden();
  for (const name of ["infra1", "infra7"])
    await expect(user.page.locator(".sequence__names").getByText(name)).toBeInViewport({ ratio: 1 });
  expect(await violations(user.page)).toEqual([]);
  await user.button("关闭").tap();
  await expect(user.prompt()).toBeVisible();
  await user.leave();
});

test("explanations: the clicker reveals each row, and the answer last", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, { query: "&present" });
  const rows = user.byTestId("explanation").getByRole("listitem");
  await user.enter("get a --consistency=s; echo done", "done");
  await whyButton(user, "get a").click();
  await expect(rows).toHaveCount(1);
  await user.page.keyboard.press("PageDown");
  await expect(rows).toHaveCount(2);
  await expect(answer(user)).toHaveCount(0);
  await user.page.keyboard.press("ArrowRight");
  await expect(answer(user)).toBeInViewport();
  await user.page.keyboard.press("PageDown");
  await user.page.keyboard.press("PageUp");
  await expect(answer(user)).toHaveCount(0);
  await expect(rows).toHaveCount(2);
  await user.leave();
});

test("explanations: a saved picture has every row, even those out of view", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, { viewport: { width: 1366, height: 420 } });
  await user.enter("put a 1 --endpoints=127.0.0.1:22379", "OK");
  await whyButton(user, "put a 1").click();
  await user.openPictureDialog();
  await expect(user.page.locator(".save-picture li")).toHaveCount(1);
  const download = user.page.waitForEvent("download");
  await user.page.locator(".save-picture li").getByText("SVG").click();
  const svg = readFileSync(await (await download).path(), "utf8");
  for (const text of ["voting members", "forward", "infra2 replied to the client"]) expect(svg).toContain(text);
  await user.leave();
});
