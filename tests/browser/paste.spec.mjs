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

test("paste: lines replace the selection, also while the app is loading", async ({ page }) => {
  await page.goto("?mode=workbench&lang=en");
  await page.evaluate(async () => void (await window.etcdscopeReady));
  // The loader holds a paste while this attribute is set, and hands it to the app later.
  await page.locator("html").evaluate((root) => root.toggleAttribute("data-partial", true));
  for (const [pasted, keys] of [
    ["a 1\netcdctl put b", "a\n1\nb\nend\n"],
    ["c\n", "a\n1\nb\nend\nc\nend\n"],
  ]) {
    const prompt = page.locator("#command");
    await prompt.fill("etcdctl put old end");
    await prompt.evaluate((field) => field.setSelectionRange(12, 15));
    await page.keyboard.insertText(pasted);
    await (pasted.endsWith("\n") ? prompt.press("Enter") : page.locator("#run-lines").click());
    const read = async () => (await window.etcdscope.exec("get '' --prefix", { shell: "reader" })).stdout;
    await expect.poll(() => page.evaluate(read)).toBe(keys);
  }
});
