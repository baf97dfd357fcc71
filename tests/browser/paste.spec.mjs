// Pasting several lines at the prompt.

import { expect, test } from "./playwright/fixtures.mjs";

test("paste: an Enter that reaches the prompt runs the pasted lines, not the text that they replace", async ({
  page,
}) => {
  await page.goto("?mode=workbench&lang=en");
  await page.evaluate(async () => void (await window.etcdscopeReady));
  const prompt = page.locator("#command");
  await prompt.fill("etcdctl put old 1");
  await prompt.fill("etcdctl put new 1\netcdctl put new 2");
  await expect(page.locator("#run-lines")).toBeVisible();
  await prompt.press("Enter");
  await expect.poll(() => page.evaluate(() => window.etcdscope.state().revision)).toBe(3);
  await expect(page.getByTestId("terminal")).not.toContainText("put old");
});
