// The design system's components, in the gallery and in the header.

import { violations } from "./axe.mjs";
import { Learner } from "./learn.mjs";
import { expect, test } from "./playwright/fixtures.mjs";

test("components: the gallery is accessible in both themes, and works by keyboard", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&gallery&theme=light", reducedMotion: "reduce" });
  const { page } = user;
  await page.getByRole("tab", { name: "Requests" }).press("ArrowLeft");
  await expect(page.getByRole("tab", { name: "Checks", selected: true })).toBeFocused();
  expect(await violations(page)).toEqual([]);

  await user.button("Menu").press("Enter");
  await expect(page.locator("#menu").getByRole("menuitem").first()).toBeFocused();
  for (const key of ["d", "Enter", "Escape"]) await page.keyboard.press(key);
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(user.button("Menu")).toBeFocused();
  expect(await violations(page)).toEqual([]);

  await user.button("Open the dialog").press("Enter");
  await expect(page.getByRole("dialog", { name: "Dialog" }).getByRole("button", { name: "Close" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(user.button("Open the dialog")).toBeFocused();
  await user.leave();
});

test("components: a phone's header fits, and the viewer that it opens switches language", async ({
  browser,
  appUrl,
}) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=lessons", viewport: { width: 360, height: 664 } });
  await expect(user.tab("Puzzles")).toBeInViewport({ ratio: 0.99 });
  await user.chooseFromMenu("Open an etcd snapshot…");
  await user.page.getByRole("dialog").getByRole("button", { name: "中文" }).click();
  await expect(user.page.getByRole("dialog").getByRole("button", { name: "English" })).toBeVisible();
  await user.leave();
});
