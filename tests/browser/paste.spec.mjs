// Pasting several lines at the prompt.

import { api } from "./api.mjs";
import { Learner } from "./learn.mjs";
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
  await expect.poll(async () => (await api(page).state()).revision).toBe(3);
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
    const read = async () => (await api(page).exec("get '' --prefix", { shell: "reader" })).stdout;
    await expect.poll(read).toBe(keys);
  }
});

test("paste: a here-document runs beside a watch, and is one history entry", async ({ browser, appUrl }) => {
  const user = await Learner.open(browser, appUrl, { query: "&mode=playground" });
  const { page } = user;
  const [prompt, terminal] = [page.locator("#command"), page.getByTestId("terminal")];
  const transaction = `etcdctl txn <<'END'\nmod("a") = "0"\n\nput a green\n\nget a\n\nEND`;
  await prompt.fill("etcdctl watch a");
  await prompt.press("Enter");
  await expect(terminal.page().locator("[data-job]")).toHaveCount(1);
  await user.paste(transaction);
  await expect.soft(page.locator(".paste li:visible")).toHaveCount(8);
  await page.locator("#run-lines").click();
  await expect(terminal).toContainText("SUCCESS");
  await expect.soft(terminal.page().locator("[data-job]")).toHaveCount(1);
  await expect.soft(terminal).toContainText("PUT");

  await prompt.press("ArrowUp");
  await expect(prompt).toHaveValue(transaction);
  await page.keyboard.press("Enter");
  await expect(terminal).toContainText("FAILURE");

  await page.reload();
  await expect(terminal).toContainText("FAILURE");
  await prompt.press("ArrowUp");
  await expect(prompt).toHaveValue(transaction);
  await page.keyboard.press("ArrowUp");
  await expect(prompt).toHaveValue("etcdctl watch a");
  await user.leave();
});
