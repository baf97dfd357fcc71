// *What if…* in a browser. tests/native/session/counterfactuals checks what replays do and say.

import { violations } from "./axe.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

const open = (browser, appUrl, { query = "", ...options } = {}) =>
  Learner.open(browser, appUrl, { query: `&mode=playground${query}`, reducedMotion: "reduce", ...options });
const entry = (user, text) => user.page.locator(".entry", { hasText: text }).first();
const effects = (user) => user.page.locator(".comparison__result > h3");
const drawnValues = (user, run) => user.page.getByRole("region", { name: run, exact: true }).locator(".store-text");

test("what if: an edit is compared, survives a reload and a link, and can be kept", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl);
  const { page } = user;
  await user.enter("put a old", "OK");
  await user.enter("get a --print-value-only", /^old$/);
  await entry(user, "put a old").locator(".entry__what-if").click();
  await page.keyboard.type(" '");
  await page.keyboard.press("Enter");
  await expect(page.locator(".what-if-editor__error")).toContainText("incomplete");
  await page.getByLabel("The changed command").fill("put a secret");
  await page.keyboard.press("Enter");
  await expect(effects(user)).toContainText("prints secret instead of old");
  await expect(drawnValues(user, "Original")).toHaveText(["old"]);
  await expect(drawnValues(user, "What if")).toHaveText(["secret"]);
  expect(await violations(page)).toEqual([]);
  await page.reload();
  await expect(effects(user)).toContainText("prints secret instead of old");

  await user.button("Share").click();
  const field = page.locator("#share input[readonly]").first();
  await expect(field).toHaveValue(/why=\d+-edit#v1/);
  const link = new URL(await field.inputValue());
  const recipient = await Learner.open(browser, appUrl, { query: `&${link.search.slice(1)}${link.hash}` });
  await expect(effects(recipient)).toContainText("prints secret instead of old");
  await recipient.leave();
  await page.keyboard.press("Escape");

  await user.button("Keep as a timeline").click();
  await user.printed(/^secret$/);
  await user.enter("put b 1", "OK");
  await page.reload();
  await user.printed(/^secret$/);
  await page.getByLabel("Timeline to show").selectOption("Original timeline");
  await user.printed(/^old$/);
  await user.leave();
});

test("what if: a presenter plays a crash, and Back returns to the column", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, { query: "&present" });
  const { page } = user;
  await user.enter("put a 1", "OK");
  await entry(user, "put a 1").locator(".entry__why").click();
  await user.button("What if the leader crashes?").click();
  await expect(page.locator(".crash").last()).toHaveText("OK · certain to survive");
  expect(await violations(page)).toEqual([]);
  await page.getByRole("button", { name: "before sending" }).click();
  await expect(effects(user)).toContainText("a does not exist");
  await page.keyboard.press("PageUp");
  await page.goBack();
  await expect(page.locator(".crash").last()).toBeVisible();
  await user.button("Close").click();
  await user.printed(/^OK$/);
  await user.leave();
});

test("what if: a phone needs no typing, and counts who wins", async ({ browser, appUrl }) => {
  const user = await open(browser, appUrl, { lang: "zh", colorScheme: "dark", ...PHONE });
  const { page } = user;
  await user.type("etcdctl lease grant 3\netcdctl put a 1 --lease=$LEASE\nsim kill infra1");
  await user.advance(10_000);
  await entry(user, "--lease").locator(".row[data-kind=command]").tap();
  await page.locator(".entry__actions").getByRole("button", { name: "假如…" }).tap();
  await user.button("不带租约").tap();
  await expect(effects(user)).toContainText("此刻 a 存在");
  await expect(drawnValues(user, "假如")).toHaveText(["1"]);
  await user.button("返回").tap();

  await entry(user, "当选").locator(".entry__why").tap();
  await user.button("每次都这样吗？").tap();
  await expect(user.byTestId("timings")).toContainText("重放了 100 次");
  expect(await violations(page)).toEqual([]);
  await user.byTestId("timings").getByRole("button", { name: "infra3 当选" }).tap();
  await expect(user.byTestId("explanation")).toContainText("infra3 在任期 3 当选");
  await user.leave();
});
